package io.yike.gateway.routing;

import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.yike.gateway.GatewayProperties;
import java.io.IOException;
import java.time.Duration;
import org.springframework.cloud.circuitbreaker.resilience4j.ReactiveResilience4JCircuitBreakerFactory;
import org.springframework.cloud.circuitbreaker.resilience4j.Resilience4JConfigBuilder;
import org.springframework.cloud.client.circuitbreaker.Customizer;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.server.ResponseStatusException;

@Configuration(proxyBeanMethods = false)
@LoadBalancerClients(defaultConfiguration = StaticInstances.class)
class RoutingConfiguration {

    /// A long poll holds its trial call while it waits. With only a few trials, a service that is back would stay
    /// unavailable to all other stores and couriers for that long. The breaker still decides after `calls` results.
    private static final int LONG_POLL_TRIALS = 10_000;

    /// Configures the circuit breakers. They count timeouts and broken connections, but no response of a service,
    /// not even 500. The timeout is set on the route instead, because one here would cut off long responses.
    @Bean
    Customizer<ReactiveResilience4JCircuitBreakerFactory> breakers(GatewayProperties properties) {
        GatewayProperties.Breaker breaker = properties.breaker();
        return factory -> factory.configureDefault(id -> new Resilience4JConfigBuilder(id)
                .circuitBreakerConfig(CircuitBreakerConfig.custom()
                        .slidingWindowSize(breaker.calls())
                        .minimumNumberOfCalls(breaker.calls())
                        .failureRateThreshold(breaker.failurePercent())
                        .slowCallDurationThreshold(Duration.ofHours(1))
                        .waitDurationInOpenState(breaker.open())
                        .permittedNumberOfCallsInHalfOpenState(
                                PlatformRoutes.LONG_POLLS.contains(id) ? LONG_POLL_TRIALS : breaker.trials())
                        .recordException(RoutingConfiguration::isTheServicesFault)
                        .build())
                .build());
    }

    private static boolean isTheServicesFault(Throwable failure) {
        return failure instanceof IOException
                || (failure instanceof ResponseStatusException status
                        && status.getStatusCode().is5xxServerError());
    }
}
