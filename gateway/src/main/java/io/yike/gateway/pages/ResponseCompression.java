package io.yike.gateway.pages;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/// Compresses the JSON that the web apps read, because lists of products and orders are slow on a weak signal.
///
/// Only requests with `X-Yike-Page` qualify. Another site cannot make a browser send that header, so it cannot learn a
/// secret from the compressed sizes (BREACH). Other API clients cost no CPU for compression.
@Component
final class ResponseCompression implements NettyServerCustomizer {

    private static final int SMALLEST_BYTES = 1024;

    @Override
    public HttpServer apply(HttpServer server) {
        return server.compress(ResponseCompression::qualifies);
    }

    private static boolean qualifies(HttpServerRequest request, HttpServerResponse response) {
        var headers = response.responseHeaders();
        boolean qualifies = request.requestHeaders().contains("X-Yike-Page")
                && request.method().equals(HttpMethod.GET)
                && headers.get(HttpHeaderNames.CONTENT_TYPE, "").startsWith(MediaType.APPLICATION_JSON_VALUE)
                && !headers.contains(HttpHeaderNames.CONTENT_ENCODING)
                && headers.getInt(HttpHeaderNames.CONTENT_LENGTH, SMALLEST_BYTES) >= SMALLEST_BYTES;
        if (qualifies) {
            headers.add(HttpHeaderNames.VARY, "Accept-Encoding");
        }
        return qualifies;
    }
}
