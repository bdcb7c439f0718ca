package io.yike.cli.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.yike.cli.process.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/// The behaviour that the services need from every broker.
abstract class BrokerContract {

    static final BrokerAccounts ACCOUNTS = new BrokerAccounts("secret", "another secret");

    private static final String EXCHANGE = "yike.events";
    private static final String QUEUE = "yike.events.store-service";
    private static final long CONFIRM_MILLIS = 10_000;

    /// The parts in their start order. The last is the broker.
    abstract Part[] parts() throws Exception;

    abstract AmqpAddress amqp(Part broker);

    abstract AmqpAddress bridge(Part broker);

    abstract Map<String, Object> queueArguments();

    /// The calls that this broker fails to refuse to a bridge.
    Set<String> unguarded() {
        return Set.of();
    }

    abstract RunningEngine start(Part... parts);

    /// The queue is declared in an earlier run of the broker, because RabbitMQ 3.10 stores a new quorum queue's
    /// name only a moment after its declaration.
    @Test
    void keepsConfirmedPersistentMessagesWhenItIsKilled() throws Exception {
        var parts = parts();
        var broker = parts[parts.length - 1];
        try (var running = start(parts);
                var connection = connect(amqp(broker));
                var channel = connection.createChannel()) {
            declare(channel);
            assertThat(running.events()).hasSize(parts.length);
        }

        try (var running = start(parts)) {
            try (var connection = connect(amqp(broker));
                    var channel = connection.createChannel()) {
                publishConfirmed(channel, "order.placed.v1", "one");
                publishConfirmed(channel, "order.accepted.v1", "two");
            }

            running.kill(broker);

            assertThat(take(amqp(broker))).isEqualTo("one");
            assertThat(take(amqp(broker))).isEqualTo("two");
        }
    }

    @Test
    void keepsPersistentMessagesAcrossARestart() throws Exception {
        var parts = parts();
        var broker = parts[parts.length - 1];
        try (var running = start(parts)) {
            try (var connection = connect(amqp(broker));
                    var channel = connection.createChannel()) {
                declare(channel);
                publishConfirmed(channel, "order.placed.v1", "one");
            }
            running.stop();
            assertThat(running.events())
                    .containsAll(Arrays.stream(parts)
                            .map(part -> part.name() + " stopped")
                            .toList());
        }

        try (var running = start(parts)) {
            assertThat(take(amqp(broker))).isEqualTo("one");
            assertThat(running.events()).hasSize(parts.length);
        }
    }

    @Test
    void returnsUnroutableMessages() throws Exception {
        var parts = parts();
        var returned = new ConcurrentLinkedQueue<String>();
        try (var running = start(parts);
                var connection = connect(amqp(parts[parts.length - 1]));
                var channel = connection.createChannel()) {
            channel.exchangeDeclare(EXCHANGE, BuiltinExchangeType.TOPIC, true);
            channel.confirmSelect();
            channel.addReturnListener(message -> returned.add(message.getRoutingKey()));

            channel.basicPublish(EXCHANGE, "nobody.wants.v1", true, MessageProperties.PERSISTENT_BASIC, new byte[0]);

            await().atMost(Duration.ofSeconds(10))
                    .untilAsserted(() -> assertThat(returned).containsExactly("nobody.wants.v1"));
            assertThat(running.events()).hasSize(parts.length);
        }
    }

    @Test
    void usesTheTelemetryExchangeOfTheContract() throws IOException {
        assertThat(Files.readString(Path.of("../contracts/telemetry.asyncapi.yaml")))
                .contains("exchange: {name: " + BrokerAccounts.TELEMETRY + ",");
    }

    @Test
    void letsABridgeWriteToItsExchangeAndDoNothingElse() throws Exception {
        var parts = parts();
        var broker = parts[parts.length - 1];
        try (var running = start(parts)) {
            new BridgeRights(amqp(broker), bridge(broker), queueArguments(), unguarded()).check();

            assertThat(running.events()).hasSize(parts.length);
        }
    }

    private void declare(Channel channel) throws Exception {
        channel.exchangeDeclare(EXCHANGE, BuiltinExchangeType.TOPIC, true);
        channel.queueDeclare(QUEUE, true, false, false, queueArguments());
        channel.queueBind(QUEUE, EXCHANGE, "order.#");
    }

    private static void publishConfirmed(Channel channel, String routingKey, String body) throws Exception {
        channel.confirmSelect();
        channel.basicPublish(
                EXCHANGE,
                routingKey,
                true,
                MessageProperties.PERSISTENT_TEXT_PLAIN,
                body.getBytes(StandardCharsets.UTF_8));
        channel.waitForConfirmsOrDie(CONFIRM_MILLIS);
    }

    /// Takes one message from the queue. Retries, because a restarted quorum queue closes connections until it has
    /// elected its leader.
    private static String take(AmqpAddress address) {
        return await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(
                        () -> {
                            try (var connection = connect(address);
                                    var channel = connection.createChannel()) {
                                var message = channel.basicGet(QUEUE, true);
                                return message == null ? "" : new String(message.getBody(), StandardCharsets.UTF_8);
                            }
                        },
                        body -> !body.isEmpty());
    }

    static Connection connect(AmqpAddress address) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri("amqp://" + address.addresses());
        factory.setUsername(address.user());
        factory.setPassword(address.password());
        factory.setAutomaticRecoveryEnabled(false);
        return factory.newConnection();
    }
}
