package io.yike.gateway.request;

import io.yike.gateway.GatewayProperties;
import java.util.Set;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/// Refuses a request that is meant for a service, whose former address the gateway may have received. The services
/// refuse each other's requests in the same way: with a 503 that has no `Retry-After` and closes the connection.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class IntendedService implements WebFilter {

    /// In a request, the service for which it is meant. In a refusal, the service that received it.
    public static final String HEADER = "X-Forwarded-Service";

    private final Set<String> services;

    IntendedService(GatewayProperties properties) {
        this.services = properties.services().keySet();
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        String intended = exchange.getRequest().getHeaders().getFirst(HEADER);
        if (intended == null || !services.contains(intended)) {
            return chain.filter(exchange);
        }
        var response = exchange.getResponse();
        response.setStatusCode(HttpStatus.SERVICE_UNAVAILABLE);
        response.getHeaders().setConnection("close");
        response.getHeaders().set(HEADER, "gateway");
        return response.setComplete();
    }
}
