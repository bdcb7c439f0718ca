package io.yike.gateway.security;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.server.ServerWebExchange;

/// Adds the security headers to a response, unless the service or page has set its own, and removes the
/// headers that name the server software.
final class SecurityHeaders {

    /// The default policy, which allows no resources from other origins. It has no `form-action`, because a login
    /// ends with a redirect to the client's page, which browsers count as the form's target.
    private static final String CONTENT_SECURITY_POLICY = "default-src 'self'; style-src 'self' 'unsafe-inline'; "
            + "img-src 'self' data:; object-src 'none'; base-uri 'none'; frame-ancestors 'none'";

    private final boolean publicUrlIsHttps;

    /// Creates the header writer.
    /// @param publicUrlIsHttps whether browsers reach the gateway over HTTPS, directly or through a reverse proxy
    SecurityHeaders(boolean publicUrlIsHttps) {
        this.publicUrlIsHttps = publicUrlIsHttps;
    }

    void write(ServerWebExchange exchange) {
        HttpHeaders headers = exchange.getResponse().getHeaders();
        if (!HttpStatus.NOT_MODIFIED.equals(exchange.getResponse().getStatusCode())
                && !headers.containsHeader(HttpHeaders.CACHE_CONTROL)
                && !headers.containsHeader(HttpHeaders.PRAGMA)
                && !headers.containsHeader(HttpHeaders.EXPIRES)) {
            headers.add(HttpHeaders.CACHE_CONTROL, "no-cache, no-store, max-age=0, must-revalidate");
            headers.add(HttpHeaders.PRAGMA, "no-cache");
            headers.add(HttpHeaders.EXPIRES, "0");
        }
        addIfAbsent(headers, "X-Content-Type-Options", "nosniff");
        addIfAbsent(headers, "X-Frame-Options", "DENY");
        addIfAbsent(headers, "X-XSS-Protection", "0");
        addIfAbsent(headers, "Content-Security-Policy", CONTENT_SECURITY_POLICY);
        addIfAbsent(headers, "Referrer-Policy", "no-referrer");
        if (publicUrlIsHttps || "https".equals(exchange.getRequest().getURI().getScheme())) {
            headers.set("Strict-Transport-Security", "max-age=31536000; includeSubDomains");
        }
        headers.remove(HttpHeaders.SERVER);
        headers.remove("X-Powered-By");
        String type = headers.getFirst(HttpHeaders.CONTENT_TYPE);
        if (type != null && type.startsWith(MediaType.TEXT_EVENT_STREAM_VALUE)) {
            // Turn off nginx's buffering, which would hold events back until its buffer is full.
            headers.set("X-Accel-Buffering", "no");
        }
        if (type != null && type.contains("json") && !headers.getVary().contains(HttpHeaders.ACCEPT_ENCODING)) {
            // The server compresses JSON without saying so to caches.
            headers.add(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
        }
    }

    private static void addIfAbsent(HttpHeaders headers, String name, String value) {
        if (!headers.containsHeader(name)) {
            headers.add(name, value);
        }
    }
}
