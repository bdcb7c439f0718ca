package io.yike.kit.problem;

import org.jspecify.annotations.Nullable;

/// Thrown when another service times out, returns a server error, or has an open circuit breaker.
///
/// The calling code should define a fallback. Without one, the request fails with 503.
public final class ServiceUnavailable extends RuntimeException {

    private final String service;

    public ServiceUnavailable(String service, @Nullable Throwable cause) {
        super(service + " is not available", cause);
        this.service = service;
    }

    public String service() {
        return service;
    }
}
