package io.yike.drills.chaos;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import io.yike.cli.engine.AmqpAddress;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.district.SeededRandom;
import io.yike.drills.history.Entry;
import io.yike.drills.history.History;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/// Consumes every event from the broker, records it in the history, and republishes some, at once or much later.
///
/// Its queue is durable, so it misses no event while it is disconnected or the broker is down.
public final class EventDuplicator implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(EventDuplicator.class.getName());

    private static final String EXCHANGE = "yike.events";
    private static final String QUEUE = "yike.chaos";
    private static final String REPUBLISHED_HEADER = "x-told-again";
    private static final double IMMEDIATE_REPUBLISH_PROBABILITY = 0.04;
    private static final double DELAYED_REPUBLISH_PROBABILITY = 0.02;
    private static final int MAX_REPUBLISH_DELAY_MILLIS = 45_000;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int PREFETCH_COUNT = 200;
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Supplier<AmqpAddress> broker;
    private final History history;
    private final SeededRandom random;
    private final Clock clock;
    private final CancellableWait republishing = new CancellableWait();
    private final CancellableWait listening = new CancellableWait();
    private final DelayQueue<Later> delayedEvents = new DelayQueue<>();
    private final AtomicInteger repeated = new AtomicInteger();
    private final Thread thread = Thread.ofVirtual().name("gossip").unstarted(this::run);

    private EventDuplicator(Supplier<AmqpAddress> broker, History history, long seed, Clock clock) {
        this.broker = broker;
        this.history = history;
        this.random = SeededRandom.of(seed, "gossip");
        this.clock = clock;
    }

    /// Starts consuming. Every event that is published from now on is recorded.
    static EventDuplicator listen(AmqpAddress broker, History history, long seed, Clock clock) throws IOException {
        return start(new EventDuplicator(() -> broker, history, seed, clock));
    }

    /// Records every event in the history, and republishes none.
    ///
    /// @param broker its current address, which may change when its stack restarts
    public static EventDuplicator recordOnly(Supplier<AmqpAddress> broker, History history, Clock clock)
            throws IOException {
        var recorder = new EventDuplicator(broker, history, 0, clock);
        recorder.stopRepublishing();
        return start(recorder);
    }

    private static EventDuplicator start(EventDuplicator duplicator) throws IOException {
        try (var connection = duplicator
                .connections()
                .newConnection(Address.parseAddresses(duplicator.broker.get().addresses()), "gossip")) {
            var channel = connection.createChannel();
            duplicator.declare(channel);
            channel.queuePurge(QUEUE);
        } catch (TimeoutException timeout) {
            throw new IOException("the broker does not respond", timeout);
        }
        duplicator.thread.start();
        return duplicator;
    }

    /// How many events it has republished.
    int repeated() {
        return repeated.get();
    }

    /// Stops republishing events, but keeps recording them.
    void stopRepublishing() {
        republishing.cancel();
        delayedEvents.clear();
    }

    @Override
    public void close() {
        listening.cancel();
        thread.interrupt();
    }

    private void run() {
        while (listening.isActive()) {
            try (var connection = connections()
                    .newConnection(Address.parseAddresses(broker.get().addresses()), "gossip")) {
                var channel = connection.createChannel();
                declare(channel);
                consume(channel);
            } catch (IOException | TimeoutException | ShutdownSignalException unavailable) {
                LOG.log(Level.DEBUG, "the broker is unavailable", unavailable);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            listening.wait(RETRY_DELAY);
        }
    }

    private void consume(Channel channel) throws IOException, InterruptedException {
        BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
        channel.basicQos(PREFETCH_COUNT);
        channel.basicConsume(QUEUE, false, new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
                deliveries.add(new Delivery(envelope, properties, body));
            }
        });
        while (channel.isOpen()) {
            var delivery = deliveries.poll(POLL.toMillis(), TimeUnit.MILLISECONDS);
            if (delivery != null) {
                onDelivery(channel, delivery);
            }
            for (var due = delayedEvents.poll(); due != null; due = delayedEvents.poll()) {
                republish(channel, due.delivery());
            }
        }
    }

    private void onDelivery(Channel channel, Delivery delivery) throws IOException {
        var event = JSON.readTree(delivery.getBody());
        history.append(new Entry.Published(
                clock.instant(),
                event.path("id").asString(""),
                event.path("type").asString(""),
                event.path("subject").asString(""),
                event.path("sequence").asLong()));
        var headers = delivery.getProperties().getHeaders();
        boolean first = headers == null || !headers.containsKey(REPUBLISHED_HEADER);
        if (first && republishing.isActive()) {
            if (random.chance(IMMEDIATE_REPUBLISH_PROBABILITY)) {
                republish(channel, delivery);
            }
            if (random.chance(DELAYED_REPUBLISH_PROBABILITY)) {
                delayedEvents.add(new Later(
                        delivery,
                        System.nanoTime()
                                + TimeUnit.MILLISECONDS.toNanos(random.between(1_000, MAX_REPUBLISH_DELAY_MILLIS))));
            }
        }
        channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
    }

    private void republish(Channel channel, Delivery delivery) throws IOException {
        Map<String, Object> headers = new HashMap<>();
        if (delivery.getProperties().getHeaders() != null) {
            headers.putAll(delivery.getProperties().getHeaders());
        }
        headers.put(REPUBLISHED_HEADER, "yes");
        channel.basicPublish(
                EXCHANGE,
                delivery.getEnvelope().getRoutingKey(),
                delivery.getProperties().builder().headers(headers).build(),
                delivery.getBody());
        repeated.incrementAndGet();
    }

    private void declare(Channel channel) throws IOException {
        channel.exchangeDeclare(EXCHANGE, "topic", true);
        // Uses a quorum queue in a cluster, where a classic queue would be unavailable while its node is down.
        boolean isCluster =
                broker.get().addresses().contains(",") && broker.get().quorumQueues();
        Map<String, Object> arguments = isCluster ? Map.of("x-queue-type", "quorum") : Map.of();
        channel.queueDeclare(QUEUE, true, false, false, arguments);
        channel.queueBind(QUEUE, EXCHANGE, "#");
    }

    private ConnectionFactory connections() {
        var factory = new ConnectionFactory();
        factory.setUsername(broker.get().user());
        factory.setPassword(broker.get().password());
        factory.setConnectionTimeout(TIMEOUT_MILLIS);
        factory.setHandshakeTimeout(TIMEOUT_MILLIS);
        factory.setAutomaticRecoveryEnabled(false);
        return factory;
    }

    /// An event to republish when it is due.
    private record Later(Delivery delivery, long dueNanos) implements Delayed {

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
