package io.yike.gateway.routing;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.yike.gateway.GatewayProperties;
import io.yike.gateway.problem.Problem;
import io.yike.gateway.problem.ProblemWriter;
import io.yike.gateway.request.RequestIdentity;
import java.time.Duration;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.OrderedGatewayFilter;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/// Refuses new orders while [OrdersInFlight] has no room for them.
///
/// Refusing must leave the CPU to the orders already accepted. This filter therefore runs before sessions,
/// tokens and rate limits, and it counts its refusals instead of logging them.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 2)
final class OrderShedding implements WebFilter {

    /// The response header with which order-service reports that it refused an order because of overload. The
    /// gateway removes it.
    private static final String OVERLOADED = "Yike-Overloaded";

    /// The position of the counting filter: after the body has arrived and the token and the rate limit are checked, so
    /// that neither a slow upload nor a stranger takes up room.
    private static final int COUNTING_ORDER = 1;

    private static final Problem REFUSAL = Problem.unavailable(Duration.ofSeconds(2));

    private final ProblemWriter problems;
    private final Counter shedOrders;
    private final OrdersInFlight inFlight;

    OrderShedding(ProblemWriter problems, GatewayProperties properties, MeterRegistry meters) {
        this.inFlight = new OrdersInFlight(properties.limits().ordersInFlight(), System::nanoTime);
        this.problems = problems;
        this.shedOrders = Counter.builder("yike.gateway.orders.shed")
                .description("New orders that the gateway refused while order-service was overloaded")
                .register(meters);
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        return !isNewOrder(exchange.getRequest()) || inFlight.hasRoom() ? chain.filter(exchange) : refuse(exchange);
    }

    private Mono<Void> refuse(ServerWebExchange exchange) {
        shedOrders.increment();
        RequestIdentity.omitFromLog(exchange);
        return problems.write(exchange, REFUSAL, "Too many orders are waiting");
    }

    /// Returns the route filter that counts the orders in flight and reads order-service's overload reports.
    GatewayFilter counting() {
        return new OrderedGatewayFilter(this::count, COUNTING_ORDER);
    }

    private Mono<Void> count(ServerWebExchange exchange, GatewayFilterChain chain) {
        if (!isNewOrder(exchange.getRequest())) {
            return chain.filter(exchange);
        }
        return Mono.using(
                inFlight::tryBegin,
                order -> order.isPresent() ? forward(exchange, chain) : refuse(exchange),
                order -> order.ifPresent(OrdersInFlight.Forwarded::end));
    }

    private Mono<Void> forward(ServerWebExchange exchange, GatewayFilterChain chain) {
        return chain.filter(exchange).doOnSuccess(_ -> {
            if (exchange.getResponse().getHeaders().remove(OVERLOADED) != null) {
                inFlight.recordOverload();
            }
        });
    }

    private static boolean isNewOrder(ServerHttpRequest request) {
        return HttpMethod.POST.equals(request.getMethod())
                && request.getPath().value().equals("/v1/orders");
    }
}
