package io.yike.gateway.problem;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.web.server.ServerWebExchange;

/// Marks an exchange whose request body exceeded the limit. The aborted forwarding ends with a connection error, which
/// must neither become the response nor count against the service.
public final class PayloadTooLarge {

    private static final String ATTRIBUTE = PayloadTooLarge.class.getName();

    private PayloadTooLarge() {}

    public static ProblemException mark(ServerWebExchange exchange, long limitBytes) {
        exchange.getAttributes()
                .put(ATTRIBUTE, String.format(Locale.ROOT, "The limit of this route is %,d bytes.", limitBytes));
        return new ProblemException(Problem.tooLarge());
    }

    /// Returns a sentence that names the limit; null if the exchange is not marked.
    static @Nullable String detail(ServerWebExchange exchange) {
        return exchange.getAttribute(ATTRIBUTE);
    }

    static boolean isMarked(ServerWebExchange exchange) {
        return detail(exchange) != null;
    }
}
