package io.yike.benchmarks.orders;

import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.api.Connection;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Places orders through the gateway as a platform does. Each client sends its next order as soon as it has a response.
/// No store exists, so each order is paid, finds no store and ends.
final class Load implements AutoCloseable {

    private static final JsonNode ORDER = JsonMapper.shared().readTree("""
            {"fulfilment": "delivery",
             "lines": [
               {"sku": "6990000008141", "name": "Plum juice, 500 ml", "quantity": 1,
                "unitPrice": {"amount": 937, "currency": "CNY"}, "substitution": "allowed"},
               {"sku": "6990000036267", "name": "Shampoo, single", "quantity": 2,
                "unitPrice": {"amount": 2294, "currency": "CNY"}, "substitution": "allowed"}],
             "destination": {"point": {"lat": 31.2304, "lng": 121.4737}, "address": "95 Ninghai Road, room 104"},
             "recipient": {"name": "Gao Rui", "phone": "+8613800000000"},
             "payment": {"method": "provider", "token": "tok_ok"}}""");

    private final Connection connection;
    private final ApiClient platform;
    private final int clients;

    Load(StackAddresses stack, int clients) {
        this.connection = new Connection(stack.gateways(), Clock.systemUTC());
        this.platform = new ApiClient(connection, stack.platform());
        this.clients = clients;
    }

    /// Places orders for the given time, and returns how many were accepted.
    int place(Duration time) {
        long until = System.nanoTime() + time.toNanos();
        var accepted = new AtomicInteger();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < clients; client++) {
                threads.execute(() -> {
                    while (System.nanoTime() < until) {
                        var response =
                                platform.post("/v1/orders", UUID.randomUUID().toString(), ORDER, JsonNode.class);
                        if (!(response instanceof Success)) {
                            throw new IllegalStateException("an order was refused: " + response);
                        }
                        accepted.incrementAndGet();
                    }
                });
            }
        }
        return accepted.get();
    }

    /// Returns a load generator that sends the same order at a fixed rate, regardless of the responses. No store of
    /// the demo city has its items.
    FixedRateLoad atFixedRate() throws IOException, InterruptedException {
        return new FixedRateLoad(
                connection.gateway(), platform.bearer(), ORDER.toString().replace("699000", "none-"));
    }

    @Override
    public void close() {
        connection.close();
    }
}
