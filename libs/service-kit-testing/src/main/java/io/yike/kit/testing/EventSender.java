package io.yike.kit.testing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Publishes events as another service would. Except in [#sendRaw], they must match their schemas.
public final class EventSender implements AutoCloseable {

    /// Omits null fields, as the outbox does.
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
            .build();

    private final String exchange;
    private final Clock clock;
    private final Connection connection;
    private final Channel channel;
    private final Consumer<UUID> onSent;

    EventSender(String exchange, Clock clock, Consumer<UUID> onSent) {
        this.onSent = onSent;
        this.exchange = exchange;
        this.clock = clock;
        try {
            connection = AmqpConnections.connect("event-sender");
            channel = connection.createChannel();
            channel.exchangeDeclare(exchange, BuiltinExchangeType.TOPIC, true);
            channel.confirmSelect();
        } catch (IOException | TimeoutException e) {
            throw new IllegalStateException("cannot reach the broker", e);
        }
    }

    /// Publishes an event with a new ID.
    ///
    /// @param source the publishing service, such as `/store-service`
    /// @param data a record or map, serialised as JSON
    /// @return the event's ID
    public UUID send(String source, String type, Object subject, long sequence, Object data) {
        UUID id = UUID.randomUUID();
        send(id, source, type, subject, sequence, data);
        return id;
    }

    /// Publishes an event with the given ID. Use the same ID twice to simulate a redelivery.
    public void send(UUID id, String source, String type, Object subject, long sequence, Object data) {
        send(id, source, type, subject, sequence, data, null);
    }

    /// Publishes an event that a role has caused. Without one, it is like an event of an earlier release.
    public void send(
            UUID id, String source, String type, Object subject, long sequence, Object data, @Nullable String actor) {
        ObjectNode event = MAPPER.createObjectNode()
                .put("specversion", "1.0")
                .put("id", id.toString())
                .put("source", source)
                .put("type", type)
                .put("subject", subject.toString())
                .put("time", clock.instant().toString())
                .put("datacontenttype", "application/json")
                .put("sequence", sequence);
        if (actor != null) {
            event.put("actor", actor);
        }
        event.set("data", MAPPER.<JsonNode>valueToTree(data));
        List<String> faults = EventSchemas.violations(event);
        if (!faults.isEmpty()) {
            throw new AssertionError("The test event violates its schema: " + faults + "\n" + event);
        }
        publish(type, event.toString());
        onSent.accept(id);
    }

    /// Publishes any body without validation.
    public void sendRaw(String routingKey, String body) {
        publish(routingKey, body);
    }

    private synchronized void publish(String routingKey, String body) {
        try {
            channel.basicPublish(
                    exchange,
                    routingKey,
                    new AMQP.BasicProperties.Builder()
                            .contentType("application/cloudevents+json")
                            .deliveryMode(2)
                            .build(),
                    body.getBytes(StandardCharsets.UTF_8));
            channel.waitForConfirmsOrDie(5_000);
        } catch (IOException | TimeoutException e) {
            throw new IllegalStateException("the broker did not take the event", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
