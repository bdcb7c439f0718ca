package io.yike.demo.city;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.yike.cli.ClientCredentials;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.LocalDateTime;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// `CollectingIT` of recycling-service checks that a crew with these shifts gets its stops at midnight.
class CrewRosterTest {

    @Test
    void extendsTheShiftBeforeMidnightAndStartsTheNextOneAfterIt() throws IOException {
        var wholeDay = shift("00:00", "23:59");

        assertThat(shiftsStarted(
                        wholeDay, "2026-12-31T21:00", "2026-12-31T21:59", "2026-12-31T23:55", "2027-01-01T00:00"))
                .containsExactly(wholeDay, shift("10:00", "02:00"), wholeDay);
    }

    @Test
    void keepsTheHoursThatAVisitorHasSet() throws IOException {
        var own = shift("08:00", "17:00");

        assertThat(shiftsStarted(own, "2026-12-31T23:55")).containsExactly(own);
    }

    private static List<String> shiftsStarted(String first, String... times) throws IOException {
        var stored = new AtomicReference<>(first);
        List<String> started = new CopyOnWriteArrayList<>();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/oauth2/token", exchange -> reply(exchange, "{\"access_token\":\"t\",\"expires_in\":600}"));
        server.createContext("/v1/crews", exchange -> {
            if (exchange.getRequestMethod().equals("PUT")) {
                stored.set(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            } else if (exchange.getRequestURI().toString().endsWith("/shift/start")) {
                started.add(stored.toString());
            }
            reply(exchange, stored.toString());
        });
        server.start();
        var address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (var connection = new Connection(List.of(address), Clock.systemUTC())) {
            var client = new ApiClient(connection, new ClientCredentials("client", "secret"));
            var roster = new CrewRoster(new RecyclingCrews.Crew("Crew", new UUID(0, 1), client), client);
            for (String time : times) {
                roster.keepOnShift(
                        LocalDateTime.parse(time).atZone(StoreRequests.ZONE).toInstant());
            }
        } finally {
            server.stop(0);
        }
        return started;
    }

    private static String shift(String start, String end) {
        return "{\"shiftStart\":\"" + start + "\",\"shiftEnd\":\"" + end + "\"}";
    }

    private static void reply(HttpExchange exchange, String json) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("ETag", "\"1\"");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json.getBytes(UTF_8));
        }
    }
}
