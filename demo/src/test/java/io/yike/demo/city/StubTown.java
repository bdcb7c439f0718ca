package io.yike.demo.city;

import com.sun.net.httpserver.HttpServer;
import io.yike.cli.ClientCredentials;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.District;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// A town whose API clients all call one stub server.
public final class StubTown implements AutoCloseable {

    public final Town town;
    private final HttpServer server;
    private final Connection connection;

    public StubTown() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        respond("/oauth2/token", "{\"access_token\": \"token\", \"expires_in\": 600}");
        server.start();
        var clock = Clock.systemUTC();
        var address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        connection = new Connection(List.of(address), clock);
        var operator = new ApiClient(connection, new ClientCredentials("operator", "secret"));
        town = new Town(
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
                operator);
    }

    public void respond(String path, String json) {
        respond(path, () -> json);
    }

    void respond(String path, Supplier<String> json) {
        respondWith(path, () -> new Response(200, json.get()));
    }

    public record Response(int status, String json) {}

    public void respondWith(String path, Supplier<Response> responses) {
        server.createContext(path, exchange -> {
            try (exchange) {
                var response = responses.get();
                byte[] body = response.json().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(response.status(), 0);
                exchange.getResponseBody().write(body);
            }
        });
    }

    @Override
    public void close() {
        town.waits().cancel();
        connection.close();
        server.stop(0);
    }
}
