package io.yike.demo.cli;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.yike.cli.engine.AmqpAddress;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Consumes events from a temporary queue on the broker, so that the tours can show them.
final class BusEvents implements AutoCloseable {

    private static final String EXCHANGE = "yike.events";
    private static final List<String> TYPES = List.of("order.#", "store.#", "delivery.#", "booking.#", "recycling.#");

    /// The fields that say what an event is about. The first that it has is its key.
    private static final List<String> KEY_FIELDS = List.of("orderId", "bookingId", "weighInId", "stopId", "crewId");

    private static final int KEYS_KEPT = 200;

    private final AmqpAddress broker;

    /// The events by key and event id. The key that was used last comes last.
    private final SequencedMap<String, Map<String, JsonNode>> byKey = new LinkedHashMap<>(KEYS_KEPT, 0.75f, true);

    private @Nullable Connection connection;

    BusEvents(AmqpAddress broker) {
        this.broker = broker;
    }

    /// Starts consuming, unless it has started already.
    synchronized void listen() throws IOException {
        if (connection != null) {
            return;
        }
        var factory = new ConnectionFactory();
        factory.setUsername(broker.user());
        factory.setPassword(broker.password());
        factory.setThreadFactory(Thread.ofPlatform().daemon().factory());
        try {
            var opened = factory.newConnection(Address.parseAddresses(broker.addresses()), "yike-tour");
            var channel = opened.createChannel();
            var queue = channel.queueDeclare().getQueue();
            for (var type : TYPES) {
                channel.queueBind(queue, EXCHANGE, type);
            }
            channel.basicConsume(
                    queue, true, (_, message) -> add(JsonMapper.shared().readTree(message.getBody())), _ -> {});
            connection = opened;
        } catch (TimeoutException timeout) {
            throw new IOException("the broker does not respond", timeout);
        }
    }

    private void add(JsonNode event) {
        synchronized (byKey) {
            byKey.computeIfAbsent(keyOf(event), _ -> new LinkedHashMap<>())
                    .putIfAbsent(event.path("id").asString(""), event);
            if (byKey.size() > KEYS_KEPT) {
                byKey.pollFirstEntry();
            }
        }
    }

    private static String keyOf(JsonNode event) {
        return KEY_FIELDS.stream()
                .map(field -> event.path("data").path(field).asString(""))
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// The events with these keys as CloudEvents, from the first event of the first key on.
    List<JsonNode> of(List<String> keys) {
        List<JsonNode> events;
        synchronized (byKey) {
            if (keys.isEmpty() || !byKey.containsKey(keys.getFirst())) {
                return List.of();
            }
            events = keys.stream()
                    .flatMap(key -> byKey.getOrDefault(key, Map.of()).values().stream())
                    .toList();
        }
        var begin = timeOf(events.getFirst());
        return events.stream()
                .filter(event ->
                        keyOf(event).equals(keys.getFirst()) || !timeOf(event).isBefore(begin))
                .toList();
    }

    private static Instant timeOf(JsonNode event) {
        return Instant.parse(event.path("time").asString());
    }

    @Override
    public synchronized void close() {
        if (connection != null) {
            connection.abort(1_000);
        }
    }
}
