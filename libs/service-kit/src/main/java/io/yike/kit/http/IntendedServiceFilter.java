package io.yike.kit.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/// Refuses a request that is meant for another service, whose former address this instance may have received.
///
/// The response is a 503 without `Retry-After`, which callers treat as a refused connection. It closes the connection,
/// so that the caller resolves the name again.
final class IntendedServiceFilter extends OncePerRequestFilter {

    /// Names the service for which a request is meant. Gateways of all releases drop a client's headers with this
    /// prefix.
    static final String HEADER = "X-Forwarded-Service";

    private final String self;

    IntendedServiceFilter(String self) {
        this.self = self;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String intended = request.getHeader(HEADER);
        if (intended == null || intended.equals(self)) {
            chain.doFilter(request, response);
            return;
        }
        response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setHeader(HttpHeaders.CONNECTION, "close");
        response.setHeader(HEADER, self);
    }
}
