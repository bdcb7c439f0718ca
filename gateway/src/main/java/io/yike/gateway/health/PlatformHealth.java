package io.yike.gateway.health;

import io.yike.gateway.request.IntendedService;
import io.yike.gateway.request.ServiceConnections;
import io.yike.gateway.routing.Instances;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Checks the readiness of every instance of every service. The platform is up if each service has a ready instance.
@Component
class PlatformHealth {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Instances instances;
    private final WebClient http;

    PlatformHealth(Instances instances, WebClient.Builder http) {
        this.instances = instances;
        this.http = http.clientConnector(ServiceConnections.connector(TIMEOUT.multipliedBy(2)))
                .build();
    }

    record Report(String status, List<Service> services) {
        boolean isUp() {
            return status.equals("up");
        }
    }

    record Service(String name, String status, List<Instance> instances) {}

    /// @param reason why the instance is down
    record Instance(String name, String status, @Nullable String reason) {
        boolean isUp() {
            return status.equals("up");
        }
    }

    Mono<Report> check() {
        return Flux.fromIterable(instances.all().entrySet())
                .flatMap(service -> Flux.fromIterable(service.getValue())
                        .flatMapSequential(this::check)
                        .collectList()
                        .map(checked -> new Service(
                                service.getKey(), checked.stream().anyMatch(Instance::isUp) ? "up" : "down", checked)))
                .collectSortedList(Comparator.comparing(Service::name))
                .map(services -> new Report(
                        services.stream().allMatch(service -> service.status().equals("up")) ? "up" : "down",
                        services));
    }

    private Mono<Instance> check(ServiceInstance instance) {
        return http.get()
                .uri(instance.getUri().resolve("/actuator/health/readiness"))
                .header(IntendedService.HEADER, instance.getServiceId())
                .exchangeToMono(response -> response.releaseBody().thenReturn(read(instance, response)))
                .timeout(TIMEOUT)
                .onErrorResume(
                        failure -> failure instanceof WebClientRequestException || failure instanceof TimeoutException,
                        failure -> Mono.just(down(instance, reason(failure))));
    }

    private static Instance read(ServiceInstance instance, ClientResponse response) {
        if (!response.headers().header(IntendedService.HEADER).isEmpty()) {
            return down(instance, "another service has its address");
        }
        return response.statusCode().isSameCodeAs(HttpStatus.OK)
                ? new Instance(Instances.nameOf(instance), "up", null)
                : down(instance, "answers " + response.statusCode().value());
    }

    private static Instance down(ServiceInstance instance, String reason) {
        return new Instance(Instances.nameOf(instance), "down", reason);
    }

    private static String reason(Throwable failure) {
        if (failure instanceof TimeoutException) {
            return "silent for " + TIMEOUT.toSeconds() + " s";
        }
        return failure.getCause() instanceof ConnectException ? "refuses connections" : "the connection broke";
    }
}
