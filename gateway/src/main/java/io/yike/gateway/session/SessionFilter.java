package io.yike.gateway.session;

import io.yike.gateway.problem.Problem;
import io.yike.gateway.problem.ProblemException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpCookie;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerResponse;

/// Replaces a web app's session cookie with a bearer token, so that all later filters and the services handle only
/// tokens.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 3)
class SessionFilter implements WebFilter {

    /// A header that Yike's web apps always send, against CSRF. Another site can make a browser send the cookie, but
    /// not this header.
    static final String PAGE_HEADER = "X-Yike-Page";

    static final String END = "/session/end";

    private static final Set<HttpMethod> SAFE_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private final Renewal renewal;
    private final SessionCookies cookies;

    SessionFilter(Renewal renewal, SessionCookies cookies) {
        this.renewal = renewal;
        this.cookies = cookies;
    }

    /// The session of a request, with its key.
    record Login(SessionKey key, Session session) {}

    /// Returns the current request's session; null if the request has no valid session cookie.
    static @Nullable Login login(ServerWebExchange exchange) {
        return exchange.getAttribute(Login.class.getName());
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        HttpCookie cookie = request.getCookies().getFirst(cookies.name());
        if (cookie == null
                || !needsToken(request.getPath().value())
                || request.getHeaders().containsHeader(HttpHeaders.AUTHORIZATION)) {
            return chain.filter(exchange);
        }
        if (!request.getHeaders().containsHeader(PAGE_HEADER)) {
            if (!SAFE_METHODS.contains(request.getMethod())) {
                return Mono.error(
                        new ProblemException(new Problem(403, "forbidden", "Only Yike's web apps may do this", null)));
            }
            // Another site may have caused this request, and could learn a secret from compressed sizes (BREACH).
            ServerHttpResponseDecorator.<HttpServerResponse>getNativeResponse(exchange.getResponse())
                    .compression(false);
        }
        SessionKey key = new SessionKey(cookie.getValue());
        return renewal.current(key)
                .map(session -> withToken(exchange, new Login(key, session)))
                .defaultIfEmpty(exchange)
                .flatMap(chain::filter);
    }

    private static boolean needsToken(String path) {
        return path.startsWith("/v1/") || path.equals("/session") || path.equals(END);
    }

    private static ServerWebExchange withToken(ServerWebExchange exchange, Login login) {
        exchange.getAttributes().put(Login.class.getName(), login);
        if (exchange.getRequest().getPath().value().equals(END)) {
            // Add no token to a logout request. The token may have been revoked by a logout elsewhere, and
            // this logout must still work.
            return exchange;
        }
        return exchange.mutate()
                .request(request -> request.headers(headers -> {
                    headers.setBearerAuth(login.session().accessToken());
                    headers.remove(HttpHeaders.COOKIE);
                }))
                .build();
    }
}
