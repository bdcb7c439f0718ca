package io.yike.demo.city;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.dispatch.model.CourierOfferJson;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.District;
import io.yike.local.ClientCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VisitorPriorityTest {

    private final UUID visitor = UUID.randomUUID();
    private final CourierOfferJson offer = new CourierOfferJson()
            .orderId(UUID.randomUUID())
            .deliveryId(UUID.randomUUID())
            .pickup(new GeoPointJson(31.0, 121.0));
    private HttpServer server;
    private Connection connection;
    private VisitorPriority priority;

    /// The visitor waits at the store, and has an offer of another order.
    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        respond("/oauth2/token", "{\"access_token\": \"token\", \"expires_in\": 600}");
        respond("/v1/couriers/" + visitor, """
                {"onShift": true, "openDeliveries": 1, "position": {"point": {"lat": 31, "lng": 121}, "ageSeconds": 1}}
                """);
        server.start();
        var clock = Clock.systemUTC();
        var address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        connection = new Connection(List.of(address), clock);
        var operator = new ApiClient(connection, new ClientCredentials("operator", "secret"));
        priority = new VisitorPriority(new Town(
                District.of(1),
                clock,
                new Pace(Pace.SHOWING),
                new CancellableWait(),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                operator,
                operator,
                operator));
        priority.courierIsVisitor(visitor);
    }

    @AfterEach
    void stop() {
        connection.close();
        server.stop(0);
    }

    @Test
    void keepsOnlyTheirOwnOrderForAVisitorWithAnotherOffer() {
        respond("/v1/courier-offers", "{\"items\": []}");
        assertThat(priority.isForVisitor(offer)).isFalse();

        priority.visitorsOrders().add(offer.getOrderId());

        assertThat(priority.isForVisitor(offer)).isTrue();
    }

    @Test
    void releasesTheirOwnOrderOnceItWasOfferedToThem() {
        respond("/v1/courier-offers", "{\"items\": [{\"courierId\": \"%s\"}]}".formatted(visitor));
        priority.visitorsOrders().add(offer.getOrderId());

        assertThat(priority.isForVisitor(offer)).isFalse();
    }

    private void respond(String path, String json) {
        server.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
            }
        });
    }
}
