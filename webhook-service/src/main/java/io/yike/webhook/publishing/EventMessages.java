package io.yike.webhook.publishing;

import io.yike.contracts.event.SandboxTold;
import io.yike.kit.event.BatchPreparation;
import io.yike.kit.event.Event;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.webhook.publishing.domain.EventType;
import io.yike.webhook.publishing.domain.PublicEvent;
import io.yike.webhook.publishing.domain.RecordResult;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.springframework.beans.factory.BeanRegistrar;
import org.springframework.beans.factory.BeanRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import tools.jackson.databind.JsonNode;

/// Consumes the public events of other services, with one handler per type.
@Configuration(proxyBeanMethods = false)
@Import(EventMessages.Handlers.class)
class EventMessages {

    static final class Handlers implements BeanRegistrar {

        @Override
        public void register(BeanRegistry registry, Environment environment) {
            for (EventType type : EventType.consumed()) {
                registry.registerBean(
                        "handlerOf." + type.wire(),
                        Handler.class,
                        bean -> bean.supplier(beans -> new Handler(type, beans.bean(RecordEvent.class))));
            }
        }
    }

    /// Records the events of one type. An early event waits under its order's id, which delivery events also carry.
    static final class Handler implements EventHandler<JsonNode> {

        private final EventType type;
        private final RecordEvent recordEvent;

        Handler(EventType type, RecordEvent recordEvent) {
            this.type = type;
            this.recordEvent = recordEvent;
        }

        @Override
        public String type() {
            return type.wire();
        }

        @Override
        public Class<JsonNode> dataType() {
            return JsonNode.class;
        }

        @Override
        public String key(Event<JsonNode> event) {
            return event.data().path("orderId").asString("");
        }

        @Override
        public EventOutcome on(Event<JsonNode> event) {
            PublicEvent publicEvent = new PublicEvent(
                    event.id(),
                    event.type(),
                    event.source(),
                    UUID.fromString(event.subject()),
                    event.sequence(),
                    event.time(),
                    EventData.read(event.data()),
                    false,
                    event.actor());
            return outcome(recordEvent.record(type, publicEvent));
        }
    }

    /// Loads the orders and deliveries of a whole batch with one query.
    @Bean
    BatchPreparation loadKnownParties(KnownParties knownParties) {
        return batch -> {
            Set<KnownParties.LoadKey> keys = new HashSet<>();
            for (JsonNode data : batch) {
                UUID orderId = BatchPreparation.id(data, "orderId");
                if (orderId != null) {
                    keys.add(new KnownParties.LoadKey(orderId, BatchPreparation.id(data, "deliveryId")));
                }
            }
            if (keys.size() > 1) {
                knownParties.load(keys);
            }
        };
    }

    /// Only this service consumes a test order's events. They arrive wrapped, and are recorded as tests.
    @Bean
    EventHandler<SandboxTold> ofTestOrders(RecordEvent recordEvent) {
        return EventHandler.of(SandboxTold.TYPE, SandboxTold.class, SandboxTold::orderId, event -> {
            SandboxTold wrapper = event.data();
            return EventType.find(wrapper.type())
                    .map(type -> outcome(recordEvent.record(
                            type,
                            new PublicEvent(
                                    event.id(),
                                    wrapper.type(),
                                    wrapper.source(),
                                    wrapper.subject(),
                                    wrapper.sequence(),
                                    event.time(),
                                    EventData.read(wrapper.data()),
                                    true,
                                    event.actor()))))
                    .orElseGet(() -> EventOutcome.ignored("unknown event type"));
        });
    }

    private static EventOutcome outcome(RecordResult recording) {
        return switch (recording) {
            case RecordResult.Recorded() -> EventOutcome.applied();
            case RecordResult.Early(String missing) -> EventOutcome.early("not known yet: " + missing);
            case RecordResult.Ignored(String why) -> EventOutcome.ignored(why);
        };
    }
}
