package io.yike.kit.testing;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import java.net.URI;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;

@TestConfiguration(proxyBeanMethods = false)
class ServiceTestBeans {

    private static final Logger log = LoggerFactory.getLogger(ServiceTestBeans.class);

    @Bean
    @Primary
    MutableClock clock(Environment environment) {
        return new MutableClock(environment.getProperty(MutableClock.START, MutableClock.DEFAULT_START));
    }

    @Bean
    SmartInitializingSingleton wakeLoopsOnClockAdvance(MutableClock clock, ObjectProvider<Loop> loops) {
        return () -> clock.onAdvance(() -> loops.forEach(Loop::wake));
    }

    @Bean
    static BeanPostProcessor watchStatements(ObjectProvider<Activity> activity) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof JdbcClient jdbc
                        ? new DirectWrites(
                                new RequestStatements(jdbc),
                                () -> activity.getObject().recordChange())
                        : bean;
            }
        };
    }

    /// Binds the queues early. The service would bind them some time after its start, and events published before that
    /// would be lost.
    @Bean
    SmartInitializingSingleton bindQueuesEarly(AmqpAdmin broker) {
        return () -> {
            try {
                broker.initialize();
            } catch (AmqpException unavailable) {
                log.info("This test begins without a broker: {}", unavailable.getMessage());
            }
        };
    }

    /// Lazy, because the port is known only once the server listens.
    @Bean
    @Lazy
    ApiClient apiClient(Environment environment, WebServerApplicationContext context) {
        int port = Objects.requireNonNull(context.getWebServer()).getPort();
        return ApiClient.of(
                environment.getRequiredProperty("spring.application.name"), URI.create("http://127.0.0.1:" + port));
    }

    @Bean
    PublishedEvents publishedEvents(Environment environment) {
        return new PublishedEvents(
                environment.getRequiredProperty("yike.events.exchange"),
                environment.getRequiredProperty("spring.application.name"));
    }

    @Bean
    EventSender eventSender(Environment environment, MutableClock clock, JdbcClient jdbc) {
        EventsInFlight inFlight = new EventsInFlight(jdbc);
        clock.beforeAdvance(inFlight::awaitConsumed);
        return new EventSender(environment.getRequiredProperty("yike.events.exchange"), clock, inFlight::add);
    }
}
