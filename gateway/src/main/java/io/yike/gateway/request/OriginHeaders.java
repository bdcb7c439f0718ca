package io.yike.gateway.request;

import java.net.URI;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.gateway.filter.headers.HttpHeadersFilter;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;

/// Sets the `X-Forwarded-*` headers from [Origins], and removes the client's own forwarding headers, because the
/// services trust these headers.
@Component
class OriginHeaders implements HttpHeadersFilter, Ordered {

    private static final String X_FORWARDED = "X-Forwarded-";

    private static final List<String> LOOPBACK = List.of("127.0.0.1", "localhost", "[::1]");

    private final Origins origins;
    private final URI publicUrl;

    OriginHeaders(Origins origins, @Value("${yike.gateway.session.public-url}") URI publicUrl) {
        this.origins = origins;
        this.publicUrl = publicUrl;
    }

    @Override
    public HttpHeaders filter(HttpHeaders input, ServerWebExchange exchange) {
        ServerHttpRequest request = exchange.getRequest();
        boolean isPublic = cameThroughPublicUrl(request);
        URI uri = isPublic ? publicUrl : request.getURI();
        String scheme = isPublic ? "https" : origins.scheme(request);
        HttpHeaders headers = new HttpHeaders();
        input.forEach((name, values) -> {
            if (!isForwardingHeader(name)) {
                headers.addAll(name, values);
            }
        });
        headers.set("X-Forwarded-For", origins.address(request));
        headers.set("X-Forwarded-Proto", scheme);
        if (uri.getHost() != null) {
            headers.set("X-Forwarded-Host", uri.getHost());
        }
        int port = uri.getPort() != -1 ? uri.getPort() : scheme.equals("https") ? 443 : 80;
        headers.set("X-Forwarded-Port", Integer.toString(port));
        Route route = exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR);
        if (route != null) {
            headers.set(IntendedService.HEADER, route.getUri().getHost());
        }
        return headers;
    }

    private static boolean isForwardingHeader(String header) {
        return header.regionMatches(true, 0, X_FORWARDED, 0, X_FORWARDED.length())
                || header.equalsIgnoreCase("Forwarded")
                || header.equalsIgnoreCase("X-Real-Ip");
    }

    /// Whether the client used the public HTTPS URL. A proxy that terminates TLS often drops the port from `Host`,
    /// or replaces it with the gateway's loopback address, so services would redirect browsers to a wrong address.
    private boolean cameThroughPublicUrl(ServerHttpRequest request) {
        String host = request.getURI().getHost();
        return "https".equals(publicUrl.getScheme())
                && host != null
                && (host.equalsIgnoreCase(publicUrl.getHost())
                        || (LOOPBACK.contains(host) && origins.isFromTrustedProxy(request)));
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }
}
