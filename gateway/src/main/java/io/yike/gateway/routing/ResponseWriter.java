package io.yike.gateway.routing;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.cloud.gateway.filter.headers.HttpHeadersFilter;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Writes a service's response to the client. A short response goes out in one write with its headers, if it is
/// JSON or states its length. Any other response is streamed.
@Component
final class ResponseWriter extends NettyWriteResponseFilter {

    private static final int SHORT_BYTES = 16 * 1024;

    ResponseWriter(GatewayProperties properties, ObjectProvider<List<HttpHeadersFilter>> headerFilters) {
        super(properties.getStreamingMediaTypes(), headerFilters);
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        if (HttpMethod.HEAD.equals(exchange.getRequest().getMethod())) {
            return super.filter(exchange, chain);
        }
        ServerHttpResponse joining = new ServerHttpResponseDecorator(exchange.getResponse()) {
            @Override
            public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
                long length = getHeaders().getContentLength();
                if (length < 0
                        && MediaType.APPLICATION_JSON.equalsTypeAndSubtype(
                                getHeaders().getContentType())) {
                    return writeWithLengthIfShort(getDelegate(), body);
                }
                return super.writeWith(length > 0 && length <= SHORT_BYTES ? DataBufferUtils.join(body) : body);
            }
        };
        return super.filter(exchange.mutate().response(joining).build(), _ -> chain.filter(exchange));
    }

    /// The services send JSON in chunks, and the server would compress even the shortest body of unknown length.
    private static Mono<Void> writeWithLengthIfShort(
            ServerHttpResponse response, Publisher<? extends DataBuffer> body) {
        var bytes = new AtomicLong();
        return Flux.<DataBuffer>from(body)
                .bufferUntil(buffer -> bytes.addAndGet(buffer.readableByteCount()) > SHORT_BYTES)
                .switchOnFirst((first, parts) -> {
                    if (!first.hasValue() || bytes.get() > SHORT_BYTES) {
                        return response.writeWith(parts.concatMapIterable(part -> part, 1));
                    }
                    response.getHeaders().remove(HttpHeaders.TRANSFER_ENCODING);
                    return response.writeWith(DataBufferUtils.join(parts.concatMapIterable(part -> part))
                            .doOnNext(whole -> response.getHeaders().setContentLength(whole.readableByteCount())));
                })
                .doOnDiscard(DataBuffer.class, DataBufferUtils::release)
                .then();
    }
}
