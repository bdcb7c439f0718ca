package io.yike.gateway.routing;

import io.yike.gateway.GatewayProperties.Limits;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.route.builder.BooleanSpec;
import org.springframework.cloud.gateway.route.builder.PredicateSpec;
import org.springframework.http.HttpMethod;
import org.springframework.util.unit.DataSize;

/// One row of [PlatformRoutes].
///
/// @param needsToken whether a token is required, except for the [PublicOperations]
/// @param time the timeout until the response begins; the body has no timeout
/// @param breaker the circuit breaker's name, or null for none; routes share one only if they fail together
record RouteSpec(
        String id,
        String service,
        Function<PredicateSpec, BooleanSpec> matches,
        boolean needsToken,
        Function<Limits, DataSize> body,
        Function<Limits, Duration> time,
        @Nullable String breaker) {

    /// A route with the usual limits and its service's circuit breaker.
    static RouteSpec route(String id, String service, String... paths) {
        return new RouteSpec(id, service, request -> request.path(paths), true, Limits::body, Limits::time, service);
    }

    RouteSpec only(HttpMethod... methods) {
        return narrowed(match -> match.and().method(methods));
    }

    RouteSpec except(String path) {
        return narrowed(match -> match.and().not(request -> request.path(path)));
    }

    /// The caller has other credentials than a token, such as a password or a signature.
    RouteSpec checkedByService() {
        return new RouteSpec(id, service, matches, false, body, time, breaker);
    }

    /// For server-sent events. They have no breaker, because they would hold its trial calls for hours.
    RouteSpec eventStream() {
        return only(HttpMethod.GET)
                .narrowed(match -> match.and().header("Accept", ".*text/event-stream.*"))
                .breaker(null);
    }

    /// For long polls and other requests that wait. They have their own breaker, because they hold trial calls long.
    RouteSpec slow() {
        return time(Limits::waitingTime).breaker(id);
    }

    RouteSpec upload(Function<Limits, DataSize> size) {
        return only(HttpMethod.POST).body(size).time(Limits::uploadTime).breaker(id);
    }

    RouteSpec body(Function<Limits, DataSize> size) {
        return new RouteSpec(id, service, matches, needsToken, size, time, breaker);
    }

    RouteSpec breaker(@Nullable String name) {
        return new RouteSpec(id, service, matches, needsToken, body, time, name);
    }

    private RouteSpec time(Function<Limits, Duration> timeout) {
        return new RouteSpec(id, service, matches, needsToken, body, timeout, breaker);
    }

    private RouteSpec narrowed(UnaryOperator<BooleanSpec> condition) {
        return new RouteSpec(id, service, matches.andThen(condition), needsToken, body, time, breaker);
    }
}
