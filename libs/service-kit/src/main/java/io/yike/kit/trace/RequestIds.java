package io.yike.kit.trace;

import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/// The id that identifies a request in logs, responses and events.
public final class RequestIds {

    public static final String HEADER = "X-Request-Id";

    public static final String MDC_KEY = "requestId";

    private static final Pattern ACCEPTABLE = Pattern.compile("[A-Za-z0-9._:-]{1,64}");

    private RequestIds() {}

    /// The current thread's request id, or null if it has none.
    public static @Nullable String current() {
        return MDC.get(MDC_KEY);
    }

    /// Runs the work with the request id in the log context. A missing or invalid id is ignored.
    public static <T extends @Nullable Object> T with(@Nullable String requestId, Callable<T> work) throws Exception {
        if (requestId == null || !acceptable(requestId)) {
            return work.call();
        }
        try (var _ = MDC.putCloseable(MDC_KEY, requestId)) {
            return work.call();
        }
    }

    /// Like [#with], for work without a result.
    public static void run(@Nullable String requestId, Runnable work) {
        if (requestId == null || !acceptable(requestId)) {
            work.run();
            return;
        }
        try (var _ = MDC.putCloseable(MDC_KEY, requestId)) {
            work.run();
        }
    }

    public static boolean acceptable(String requestId) {
        return ACCEPTABLE.matcher(requestId).matches();
    }
}
