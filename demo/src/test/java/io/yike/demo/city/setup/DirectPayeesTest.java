package io.yike.demo.city.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.yike.cli.ClientCredentials;
import io.yike.demo.city.OrderGenerator;
import io.yike.demo.city.OrderRequests;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.District;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DirectPayeesTest {

    private static final UUID QUOTE = new UUID(0, 1);
    private static final UUID STORE = new UUID(0, 2);

    @Test
    void tiesAnOrderToAQuoteThatItRequestsWithAnIdempotencyKey() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/oauth2/token", exchange -> reply(exchange, 200, "{'access_token': 't', 'expires_in': 600}"));
        server.createContext("/v1/quotes", exchange -> {
            boolean hasKey = exchange.getRequestHeaders().containsKey("Idempotency-Key");
            reply(exchange, hasKey ? 201 : 400, "{'quoteId': '%s', 'storeId': '%s'}".formatted(QUOTE, STORE));
        });
        server.start();
        var planned = new OrderGenerator(District.of(1), "day").simpleOrder(1);
        var order = OrderRequests.order(planned, _ -> STORE, Instant.EPOCH);
        var address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (var connection = new Connection(List.of(address), Clock.systemUTC())) {
            var buyer = new ApiClient(connection, new ClientCredentials("platform", "secret"));

            DirectPayees.nameStore(buyer, planned.reference(), order);
        } finally {
            server.stop(0);
        }

        assertThat(order.getQuoteId()).isEqualTo(QUOTE);
        assertThat(order.getOnlyStoreId()).isEqualTo(STORE);
    }

    private static void reply(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            byte[] body = json.replace('\'', '"').getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
