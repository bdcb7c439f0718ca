package io.yike.kit.event;

import com.rabbitmq.client.Address;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.attention.AttentionController;
import io.yike.kit.attention.AttentionCounts;
import io.yike.kit.attention.AttentionQuery;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.InterruptedJobsController;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.id.Ids;
import io.yike.kit.importjob.ImportJobs;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.setup.BuiltInTexts;
import io.yike.kit.setup.ServiceSetupController;
import io.yike.kit.trace.TraceContexts;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitConnectionDetails;
import org.springframework.cloud.function.core.FunctionInvocationHelper;
import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.messaging.Message;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Configures the outbox and its relay for every service, and the inbox for services that consume events.
@AutoConfiguration(
        beforeName = "org.springframework.cloud.function.cloudevent.CloudEventsFunctionExtensionConfiguration",
        afterName = {
            "io.yike.kit.KitAutoConfiguration",
            "io.yike.kit.trace.TraceAutoConfiguration",
            "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
        })
@EnableConfigurationProperties(EventProperties.class)
class EventAutoConfiguration {

    @Bean
    InitializingBean brokerAcceptsLogin(CachingConnectionFactory broker, RabbitConnectionDetails details) {
        var addresses = details.getAddresses().stream()
                .map(address -> new Address(address.host(), address.port()))
                .toList();
        return () -> BrokerLogin.check(broker.getRabbitConnectionFactory(), addresses);
    }

    @Bean
    CloudEvents cloudEvents(JsonMapper json) {
        return new CloudEvents(json);
    }

    @Bean
    Outbox outbox(
            JdbcClient jdbc,
            DeferredWrites writes,
            CloudEvents events,
            TraceContexts traces,
            Ids ids,
            Clock clock,
            ObjectProvider<OutboxRelayLoop> relay) {
        return new Outbox(
                jdbc, writes, events, traces, ids, clock, () -> relay.ifAvailable(OutboxRelayLoop::wakeAfterCommit));
    }

    @Bean
    PublishedEventLog publishedEventLog(JdbcClient jdbc, Clock clock, EventProperties properties) {
        return new PublishedEventLog(jdbc, clock, properties.publishedRetention());
    }

    @Bean
    Recurring prunePublishedEvents(PublishedEventLog published) {
        return Deadlines.every(Duration.ofHours(1), "prune-published-events", _ -> published.prune());
    }

    @Bean
    Subscriptions subscriptions(
            EventProperties properties, JsonMapper json, @Value("${spring.application.name}") String service) {
        Subscriptions file = Subscriptions.read(properties.subscriptions(), json);
        if (file.knows(service) && !file.of(service).equals(properties.consumes())) {
            throw new IllegalStateException("yike.events.consumes and " + properties.subscriptions() + " differ: "
                    + EventHandlers.difference("only consumed", properties.consumes(), file.of(service))
                    + EventHandlers.difference("only in the file", file.of(service), properties.consumes()));
        }
        Map<String, Set<String>> all = new HashMap<>(file.typesByService());
        if (!properties.consumes().isEmpty()) {
            all.put(service, properties.consumes());
        }
        return new Subscriptions(all, file.isDefined());
    }

    @Bean
    Declarables eventTopology(EventProperties properties, Subscriptions subscriptions, Environment environment) {
        if (EventTopology.needsQuorumQueues(properties, environment)) {
            LoggerFactory.getLogger(EventTopology.class)
                    .warn("Events wait in classic queues, which RabbitMQ does not replicate: losing their node loses"
                            + " the queued events. On a cluster, set YIKE_AMQP_QUORUM=true.");
        }
        return EventTopology.declarables(properties, subscriptions);
    }

    /// Passes events through unchanged. Spring Cloud Function would otherwise unwrap the envelope, and a
    /// dead letter must keep the whole message.
    @Bean
    FunctionInvocationHelper<Message<?>> passThroughEventEnvelopes() {
        return new FunctionInvocationHelper<>() {};
    }

    @Bean
    EventBus eventBus(
            StreamBridge bridge,
            AmqpAdmin admin,
            Declarables eventTopology,
            CloudEvents events,
            EventProperties properties,
            @Value("${spring.application.name}") String service) {
        return new StreamEventBus(bridge, admin, eventTopology, events, "/" + service, properties.confirmWithin());
    }

    @Bean
    OutboxRelay outboxRelay(
            JdbcClient jdbc,
            TransactionTemplate transactions,
            EventBus bus,
            Subscriptions subscriptions,
            Clock clock,
            EventProperties properties,
            MeterRegistry meters) {
        OutboxRelay relay = new OutboxRelay(jdbc, transactions, bus, subscriptions, clock, properties.batch(), meters);
        Gauge.builder("yike.outbox.pending", relay, source -> source.status().pending())
                .register(meters);
        Gauge.builder(
                        "yike.outbox.age",
                        relay,
                        source -> source.status().age(clock.instant()).toSeconds())
                .baseUnit("seconds")
                .register(meters);
        return relay;
    }

    @Bean
    OutboxHealthIndicator outboxHealthIndicator(OutboxRelay relay, Clock clock) {
        return new OutboxHealthIndicator(relay, clock);
    }

    @Bean
    @ConditionalOnProperty(name = "yike.events.relay", matchIfMissing = true)
    OutboxRelayLoop outboxRelayLoop(OutboxRelay relay, EventProperties properties, Activity activity) {
        return new OutboxRelayLoop(relay, properties.poll(), properties.gatherFor(), activity);
    }

    /// Fails startup if handlers and subscriptions differ: a handler of an unsubscribed type would never
    /// run.
    @Bean
    SmartInitializingSingleton eventHandlersMatchSubscriptions(
            ObjectProvider<EventHandler<?>> handlers, EventProperties properties) {
        return () -> new EventHandlers(handlers.stream().toList(), properties.consumes());
    }

    /// Applies only to services that consume events. Other services get no queue.
    @Configuration(proxyBeanMethods = false)
    @Conditional(OnConsumedEvents.class)
    static class Consuming {

        @Bean
        ParkedEvents parkedEvents(JdbcClient jdbc, Clock clock, EventProperties properties) {
            return new ParkedEvents(jdbc, clock, properties);
        }

        @Bean
        Inbox inbox(
                JdbcClient jdbc,
                ParkedEvents parkedEvents,
                TransactionTemplate transactions,
                CloudEvents events,
                List<EventHandler<?>> handlers,
                ObjectProvider<BatchPreparation> preparations,
                Ids ids,
                Clock clock,
                EventProperties properties) {
            return new Inbox(
                    jdbc,
                    parkedEvents,
                    transactions,
                    events,
                    new EventHandlers(handlers, properties.consumes()),
                    preparations.stream().toList(),
                    ids,
                    clock,
                    properties);
        }

        @Bean
        EventInbox eventInbox(
                Inbox inbox,
                ParkedEvents parkedEvents,
                CloudEvents events,
                TraceContexts traces,
                MeterRegistry meters,
                EventProperties properties,
                ObjectProvider<ParkedEventsLoop> parked) {
            return new EventInbox(
                    inbox,
                    parkedEvents,
                    events,
                    traces,
                    meters,
                    properties.attempts(),
                    () -> parked.ifAvailable(Loop::wake));
        }

        @Bean
        EventConsumers eventConsumers(
                ConnectionFactory broker,
                EventBus bus,
                EventInbox inbox,
                EventProperties properties,
                @Value("${spring.application.name}") String service) {
            String queue = EventTopology.queueOf(properties.exchange(), service);
            return new EventConsumers(IntStream.range(0, properties.consumers())
                    .mapToObj(number ->
                            new EventConsumer(broker, bus, inbox, queue, properties, properties.consumers() - number))
                    .toList());
        }

        @Bean
        ParkedEventsLoop parkedEventsLoop(
                EventInbox inbox,
                ParkedEvents rows,
                Clock clock,
                EventProperties properties,
                MeterRegistry meters,
                Activity activity) {
            return new ParkedEventsLoop(inbox, rows, clock, properties.poll(), meters, activity);
        }

        @Bean
        DeadLetters deadLetters(
                JdbcClient jdbc, TransactionTemplate transactions, Inbox inbox, Clock clock, ParkedEventsLoop parked) {
            return new DeadLetters(jdbc, transactions, inbox, clock, parked::wakeAfterCommit);
        }

        @Bean
        DeadLettersController deadLettersController(
                DeadLetters deadLetters, CurrentCaller caller, @Value("${spring.application.name}") String service) {
            return new DeadLettersController(deadLetters, caller, service);
        }

        /// The rest of the operations contract, which a service serves completely or not at all.
        @Bean
        ServiceSetupController serviceSetupController(
                ConfigurableEnvironment environment, ObjectProvider<BuiltInTexts> texts, CurrentCaller caller) {
            return new ServiceSetupController(environment, texts, caller);
        }

        @Bean
        InterruptedJobsController interruptedJobsController(
                @Value("${spring.application.name}") String service,
                JdbcClient jdbc,
                Clock clock,
                CurrentCaller caller) {
            return new InterruptedJobsController(service, jdbc, clock, caller);
        }

        @Bean
        AttentionQuery openDeadLetters() {
            return new AttentionQuery(
                    "dead_letter",
                    "SELECT died_at AS since FROM dead_letter WHERE replayed_at IS NULL AND discarded_at IS NULL");
        }

        @Bean
        AttentionCounts attentionCounts(List<AttentionQuery> queries, JdbcClient jdbc, Clock clock) {
            return new AttentionCounts(queries, jdbc, clock);
        }

        @Bean
        AttentionController attentionController(
                ConfigurableEnvironment environment, AttentionCounts counts, CurrentCaller caller) {
            return new AttentionController(environment.getProperty("spring.application.name", ""), counts, caller);
        }

        @Bean
        ImportJobs importJobs(JdbcClient jdbc, JsonMapper json, CurrentCaller caller) {
            return new ImportJobs(jdbc, json, caller);
        }

        @Bean
        Recurring forgetOldEvents(Inbox inbox, Outbox outbox) {
            return Deadlines.every(Duration.ofHours(1), "forget-old-events", _ -> {
                inbox.deleteExpired();
                outbox.deleteExpiredStories();
            });
        }
    }
}
