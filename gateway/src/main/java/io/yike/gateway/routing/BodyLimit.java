package io.yike.gateway.routing;

import io.yike.gateway.problem.PayloadTooLarge;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Rejects a body above its route's limit: by `Content-Length` before forwarding, or by counting the bytes of a chunked
/// body.
///
/// It then buffers the body for a retry, if the route allows that. This happens before the circuit breaker, so that a
/// slow or broken upload does not count against the service.
@Component
final class BodyLimit implements GlobalFilter, Ordered {

    /// The key of the route's metadata that holds its body limit in bytes, a [Long].
    static final String BYTES = "yike.body-limit";

    /// The key of the route's metadata that says whether the body is buffered for a retry, a [Boolean].
    static final String IS_BUFFERED = "yike.body-is-kept";

    /// This filter runs after Spring Cloud Gateway's filter that releases buffered bodies, and before all others.
    private static final int ORDER = Ordered.HIGHEST_PRECEDENCE + 500;

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        Route route = exchange.getRequiredAttribute(ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR);
        long limit = (long) Objects.requireNonNull(route.getMetadata().get(BYTES), route::getId);
        if (exchange.getRequest().getHeaders().getContentLength() > limit) {
            return Mono.error(PayloadTooLarge.mark(exchange, limit));
        }
        AtomicLong bytesRead = new AtomicLong();
        ServerHttpRequestDecorator countingRequest = new ServerHttpRequestDecorator(exchange.getRequest()) {
            @Override
            public Flux<DataBuffer> getBody() {
                return super.getBody().doOnNext(buffer -> {
                    if (bytesRead.addAndGet(buffer.readableByteCount()) > limit) {
                        DataBufferUtils.release(buffer);
                        throw PayloadTooLarge.mark(exchange, limit);
                    }
                });
            }
        };
        ServerWebExchange limited = exchange.mutate().request(countingRequest).build();
        return Boolean.TRUE.equals(route.getMetadata().get(IS_BUFFERED))
                ? ServerWebExchangeUtils.cacheRequestBody(
                        limited,
                        bufferedRequest -> chain.filter(
                                exchange.mutate().request(bufferedRequest).build()))
                : chain.filter(limited);
    }
}
