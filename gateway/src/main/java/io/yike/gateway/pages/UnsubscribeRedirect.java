package io.yike.gateway.pages;

import java.net.URI;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/// Redirects a browser from an email's `List-Unsubscribe` URL to the unsubscribe page (RFC 8058, section 3.2). The
/// `GET` changes nothing, because mail scanners open links too.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 2)
class UnsubscribeRedirect implements WebFilter {

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        URI url = exchange.getRequest().getURI();
        if (!"/v1/announcement-opt-outs".equals(url.getRawPath())
                || !HttpMethod.GET.equals(exchange.getRequest().getMethod())) {
            return chain.filter(exchange);
        }
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        exchange.getResponse().setStatusCode(HttpStatus.SEE_OTHER);
        exchange.getResponse().getHeaders().setLocation(URI.create("/unsubscribe/" + query));
        return exchange.getResponse().setComplete();
    }
}
