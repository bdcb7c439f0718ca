package io.yike.kit.event;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.yike.kit.loop.Loop;
import io.yike.kit.problem.ServiceUnavailable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.connection.RabbitUtils;

/// Consumes the service's queue. The messages received since the last round, up to a limit, form one batch
/// with one acknowledgement. An event after a quiet period is therefore not delayed, and the cost per event
/// falls under load.
///
/// Decision 0071 explains why it does not use Spring Cloud Stream.
final class EventConsumer extends Loop {

    private static final Logger log = LoggerFactory.getLogger(EventConsumer.class);

    private static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

    /// A queue consumer that lasts as long as its channel. Messages still unacknowledged then are
    /// redelivered.
    ///
    /// @param currentBatch the batch being processed; kept during a database outage, because quorum queues count
    ///     redeliveries
    private record ChannelState(Channel channel, BlockingQueue<Delivered> delivered, List<Delivered> currentBatch) {}

    private record Delivered(long tag, String body) {}

    private final ConnectionFactory broker;
    private final EventBus bus;
    private final EventInbox inbox;
    private final String queue;
    private final int maxBatchSize;
    private final int priority;
    private volatile @Nullable ChannelState current;

    /// Creates a consumer of the queue.
    /// @param priority the AMQP consumer priority: consumers with a lower one get messages only while this one's
    ///     buffer is full. Sharing evenly would halve the batches and reorder the events of an aggregate.
    EventConsumer(
            ConnectionFactory broker,
            EventBus bus,
            EventInbox inbox,
            String queue,
            EventProperties properties,
            int priority) {
        super("events-of-" + queue, properties.gatherFor());
        this.broker = broker;
        this.bus = bus;
        this.inbox = inbox;
        this.queue = queue;
        this.maxBatchSize = properties.takeAtOnce();
        this.priority = priority;
    }

    @Override
    protected Duration round() {
        ChannelState channelState = openChannelState();
        if (channelState.currentBatch().isEmpty()) {
            int count = channelState.delivered().drainTo(channelState.currentBatch(), maxBatchSize);
            if (count == 0) {
                return UNTIL_WOKEN;
            }
        }
        inbox.consume(channelState.currentBatch().stream().map(Delivered::body).toList());
        try {
            channelState
                    .channel()
                    .basicAck(channelState.currentBatch().getLast().tag(), true);
        } catch (IOException | RuntimeException gone) {
            // The broker redelivers the unacknowledged events, and the inbox deduplicates them.
            log.debug("Acknowledging processed events failed; the broker will redeliver them", gone);
            close(channelState);
        }
        boolean wasFull = channelState.currentBatch().size() == maxBatchSize;
        channelState.currentBatch().clear();
        // Continue at once if a full batch may be waiting. Otherwise sleep until a delivery or a closed
        // channel wakes the loop.
        return wasFull || channelState.delivered().size() >= maxBatchSize ? Duration.ZERO : UNTIL_WOKEN;
    }

    @Override
    public void stop() {
        super.stop();
        ChannelState last = current;
        if (last != null) {
            close(last);
        }
    }

    private ChannelState openChannelState() {
        ChannelState channelState = current;
        if (channelState == null || !channelState.channel().isOpen()) {
            channelState = open();
            current = channelState;
        }
        return channelState;
    }

    private ChannelState open() {
        // Use a plain channel: Spring's are shared, and a closed one reopens with new delivery tags.
        Connection connection = connection();
        try {
            Channel channel = Objects.requireNonNull(connection.createChannel(), "No broker channel is available");
            ChannelState channelState = new ChannelState(channel, new LinkedBlockingQueue<>(), new ArrayList<>());
            channel.addShutdownListener(_ -> wake());
            channel.basicQos(2 * maxBatchSize);
            channel.basicConsume(
                    queue,
                    false,
                    Map.<String, Object>of("x-priority", priority),
                    (_, delivery) -> {
                        channelState
                                .delivered()
                                .add(new Delivered(
                                        delivery.getEnvelope().getDeliveryTag(), CloudEvents.text(delivery.getBody())));
                        wake();
                    },
                    _ -> close(channelState));
            return channelState;
        } catch (IOException refused) {
            // Declare the queues again, because consuming fails if the queue has been deleted.
            bus.declareQueues();
            throw new ServiceUnavailable("the queue " + queue, refused);
        }
    }

    /// Returns an open broker connection. Spring replaces a closed connection only when a channel is requested, so
    /// this requests one.
    private Connection connection() {
        var cachedConnection = broker.createConnection();
        if (!cachedConnection.isOpen()) {
            RabbitUtils.closeChannel(cachedConnection.createChannel(false));
        }
        return Objects.requireNonNull(cachedConnection.getDelegate());
    }

    private static void close(ChannelState channelState) {
        try {
            channelState.channel().abort();
        } catch (IOException | RuntimeException gone) {
            log.debug("The channel was already closed", gone);
        }
    }
}
