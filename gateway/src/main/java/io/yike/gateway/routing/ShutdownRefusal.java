package io.yike.gateway.routing;

import io.yike.gateway.GatewayProperties;
import io.yike.gateway.problem.Problem;
import io.yike.gateway.problem.ProblemWriter;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/// Refuses new requests with 503 once the gateway is stopping.
///
/// Reactor Netty's graceful shutdown lists the running requests once, and waits only for those. A later request on an
/// open connection would reach its service, and then lose its response. The default lifecycle phase stops before the
/// web server does, so every request that passes this filter is on that list.
///
/// It runs before sessions, because refreshing a session must not be cut off either.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 2)
final class ShutdownRefusal implements WebFilter, SmartLifecycle {

    private final ProblemWriter problems;
    private final Problem refusal;
    private volatile boolean stopped;

    ShutdownRefusal(ProblemWriter problems, GatewayProperties properties) {
        this.problems = problems;
        this.refusal = Problem.unavailable(properties.retryAfter());
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        if (!stopped) {
            return chain.filter(exchange);
        }
        exchange.getResponse().getHeaders().setConnection("close");
        return problems.write(exchange, refusal, "The gateway is stopping");
    }

    @Override
    public void start() {
        stopped = false;
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public boolean isRunning() {
        return !stopped;
    }
}
