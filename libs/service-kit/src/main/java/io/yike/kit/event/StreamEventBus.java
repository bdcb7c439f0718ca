package io.yike.kit.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.Declarable;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.Exchange;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.MessagingException;
import org.springframework.messaging.support.MessageBuilder;

/// Publishes events through Spring Cloud Stream's Rabbit binder.
///
/// A `true` from `StreamBridge` does not prove delivery. An event counts as published only if its publisher
/// confirm is an ack and the broker did not return it, because unroutable messages are also acked.
final class StreamEventBus implements EventBus {

    private static final Logger log = LoggerFactory.getLogger(StreamEventBus.class);

    /// The name of the output binding in `yike-kit.yaml`. The binding takes its routing key from `TYPE_HEADER`.
    private static final String BINDING = "events";

    private static final String TYPE_HEADER = "eventType";

    private final StreamBridge bridge;
    private final AmqpAdmin admin;
    private final Declarables topology;
    private final CloudEvents events;
    private final String source;
    private final Duration confirmWithin;

    StreamEventBus(
            StreamBridge bridge,
            AmqpAdmin admin,
            Declarables topology,
            CloudEvents events,
            String source,
            Duration confirmWithin) {
        this.bridge = bridge;
        this.admin = admin;
        this.topology = topology;
        this.events = events;
        this.source = source;
        this.confirmWithin = confirmWithin;
    }

    @Override
    public List<PublishResult> publish(List<PendingEvent> batch) {
        long end = System.nanoTime() + confirmWithin.toNanos();
        Map<UUID, PublishResult> results = new HashMap<>();
        for (List<PendingEvent> wave : waves(batch)) {
            boolean allResponded = publishWave(wave, end, results);
            if (!allResponded) {
                break;
            }
        }
        return batch.stream()
                .map(event -> results.getOrDefault(event.id(), new PublishResult.Unknown("Not sent after a failure")))
                .toList();
    }

    /// Splits the batch into waves with at most one event per subject. Publisher confirms use many
    /// channels, and the broker keeps no order across channels, so a subject's next event is sent only
    /// after the previous one is confirmed.
    private static List<List<PendingEvent>> waves(List<PendingEvent> batch) {
        List<List<PendingEvent>> waves = new ArrayList<>();
        Map<String, Integer> eventCountBySubject = new HashMap<>();
        for (PendingEvent event : batch) {
            int wave = eventCountBySubject.getOrDefault(event.subject(), 0);
            eventCountBySubject.put(event.subject(), wave + 1);
            if (wave == waves.size()) {
                waves.add(new ArrayList<>());
            }
            waves.get(wave).add(event);
        }
        return waves;
    }

    /// Publishes one wave and returns whether the broker responded for every event.
    private boolean publishWave(List<PendingEvent> wave, long end, Map<UUID, PublishResult> results) {
        Map<UUID, CorrelationData> sent = new LinkedHashMap<>();
        boolean allResponded = true;
        for (PendingEvent event : wave) {
            CorrelationData correlation = new CorrelationData(event.id().toString());
            try {
                bridge.send(BINDING, message(event, correlation));
            } catch (AmqpException | MessagingException unavailable) {
                results.put(event.id(), new PublishResult.Unknown(String.valueOf(unavailable.getMessage())));
                allResponded = false;
                break;
            }
            sent.put(event.id(), correlation);
        }
        for (Map.Entry<UUID, CorrelationData> waiting : sent.entrySet()) {
            PublishResult result = await(waiting.getValue(), end - System.nanoTime());
            results.put(waiting.getKey(), result);
            allResponded &= !(result instanceof PublishResult.Unknown);
        }
        return allResponded;
    }

    @Override
    public void declareQueues() {
        // Declare one by one: AmqpAdmin.initialize() stops at the first rejection, such as a queue of
        // another type.
        for (Declarable declarable : topology.getDeclarables()) {
            try {
                declare(declarable);
            } catch (AmqpException refused) {
                log.warn("The broker rejected the declaration of {}: {}", declarable, refused.getMessage());
            }
        }
    }

    private void declare(Declarable declarable) {
        switch (declarable) {
            case Exchange exchange -> admin.declareExchange(exchange);
            case Queue queue -> admin.declareQueue(queue);
            case Binding binding -> admin.declareBinding(binding);
            default -> throw new IllegalStateException("Not part of the topology: " + declarable);
        }
    }

    private Message<byte[]> message(PendingEvent event, CorrelationData correlation) {
        CloudEvent envelope = new CloudEvent(
                CloudEvent.SPEC_VERSION,
                event.id(),
                source,
                event.type(),
                event.subject(),
                event.occurredAt(),
                CloudEvent.DATA_CONTENT_TYPE,
                event.sequence(),
                event.traceparent(),
                event.requestId(),
                event.actor(),
                events.tree(event.data()));
        return MessageBuilder.withPayload(events.write(envelope))
                .setHeader(MessageHeaders.CONTENT_TYPE, CloudEvent.CONTENT_TYPE)
                .setHeader(AmqpHeaders.MESSAGE_ID, event.id().toString())
                .setHeader(AmqpHeaders.PUBLISH_CONFIRM_CORRELATION, correlation)
                .setHeader(TYPE_HEADER, event.type())
                .build();
    }

    private static PublishResult await(CorrelationData correlation, long nanos) {
        try {
            CorrelationData.Confirm confirm = correlation.getFuture().get(Math.max(nanos, 0), TimeUnit.NANOSECONDS);
            if (correlation.getReturned() != null) {
                return new PublishResult.Unroutable();
            }
            return confirm.ack()
                    ? new PublishResult.Confirmed()
                    : new PublishResult.Refused(orElse(confirm.reason(), "nack"));
        } catch (TimeoutException timeout) {
            return new PublishResult.Unknown("Timed out waiting for the publisher confirm");
        } catch (ExecutionException broken) {
            return new PublishResult.Unknown(String.valueOf(broken.getCause()));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new PublishResult.Unknown("Stopped while waiting for the confirm");
        }
    }

    private static String orElse(@Nullable String text, String otherwise) {
        return text == null ? otherwise : text;
    }
}
