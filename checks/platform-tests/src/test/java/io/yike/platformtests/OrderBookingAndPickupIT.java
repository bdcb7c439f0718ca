package io.yike.platformtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Wiring;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.stack.LocalStack;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// The three main flows through the gateway, all services and the embedded broker, without a browser.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class OrderBookingAndPickupIT {

    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
    private static final int MOST_DAYS = 5;

    @Test
    void deliversAnOrderConfirmsABookingAndCollectsAPickup() throws Exception {
        var data = new DataFolder(Path.of("target", "main-flows"));
        data.wipe();
        var stack = new LocalStack(
                CHECKOUT, data, Layout.QUICK, Map.of("YIKE_BROKER", "qpid"), new RecordingNarrator(), Wiring.DIRECT);
        try {
            var addresses = stack.start();
            try (var city = new SyntheticCity(addresses, 1, Clock.systemUTC())) {
                city.load();
                city.open();

                var output = new ArrayList<String>();
                boolean delivered = city.showOneOrder(output::add);
                // Repeats the day, because its residents book random times, which may all be outside
                // the opening hours.
                for (int day = 0; day < MOST_DAYS && !hasConfirmedBooking(addresses); day++) {
                    output.addAll(city.day(1, (_, _) -> {}).summary());
                }

                assertThat(delivered).as(String.join("\n", output)).isTrue();
                assertThat(states(addresses, "order-service", "orders")).contains("completed");
                assertThat(hasConfirmedBooking(addresses))
                        .as(String.join("\n", output))
                        .isTrue();
                await().atMost(Duration.ofMinutes(3))
                        .pollInterval(Duration.ofMillis(500))
                        .untilAsserted(() -> assertThat(states(addresses, "recycling-service", "pickup"))
                                .contains("collected"));
            }
        } finally {
            stack.stop();
        }
    }

    /// Whether a booking was confirmed. A completed one counts too, because a borrowed tool is returned at once.
    private static boolean hasConfirmedBooking(StackAddresses addresses) throws SQLException {
        var states = states(addresses, "booking-service", "booking");
        return states.contains("confirmed") || states.contains("completed");
    }

    private static List<String> states(StackAddresses addresses, String service, String table) throws SQLException {
        var database = addresses.database(service);
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select state from " + table)) {
            var states = new ArrayList<String>();
            while (rows.next()) {
                states.add(String.valueOf(rows.getString(1)));
            }
            return states;
        }
    }
}
