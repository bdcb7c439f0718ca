package io.yike.drills.history;

import io.yike.demo.city.api.RequestObserver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Records the clients' requests and responses in the history.
public final class HistoryRecorder implements RequestObserver {

    private static final Pattern TIMELINE = Pattern.compile("/v1/orders/([0-9a-f-]{36})/events(\\?.*)?");
    private static final Set<String> ENDS =
            Set.of("order.completed", "order.cancelled", "order.unfulfilled", "order.returned");
    private static final JsonMapper JSON = JsonMapper.shared();

    private final History history;
    private final Clock clock;
    private final AtomicLong requests = new AtomicLong();
    private final Consumer<String> onConfirmed;

    public HistoryRecorder(History history, Clock clock) {
        this(history, clock, _ -> {});
    }

    /// @param onConfirmed receives the order's id from each confirmation, also from a repeated one
    public HistoryRecorder(History history, Clock clock, Consumer<String> onConfirmed) {
        this.onConfirmed = onConfirmed;
        this.history = history;
        this.clock = clock;
    }

    /// How many requests were sent so far.
    public long requests() {
        return requests.get();
    }

    @Override
    public Attempt sent(String clientId, String method, String path, @Nullable String idempotencyKey) {
        long request = requests.incrementAndGet();
        history.append(new Entry.Sent(request, clock.instant(), clientId, method, path, idempotencyKey));
        return new Attempt() {
            @Override
            public void answered(int status, byte[] body) {
                boolean placed = method.equals("POST") && path.equals("/v1/orders") && status == 201;
                String orderId = placed ? orderIn(body) : null;
                if (orderId != null) {
                    onConfirmed.accept(orderId);
                }
                history.append(new Entry.Answered(
                        request, clock.instant(), status, orderId, idempotencyKey == null ? null : fingerprint(body)));
                var timeline = TIMELINE.matcher(path);
                if (method.equals("GET") && status == 200 && timeline.matches()) {
                    endIn(body)
                            .ifPresent(state -> history.append(
                                    new Entry.Ended(clock.instant(), String.valueOf(timeline.group(1)), state)));
                }
            }

            @Override
            public void unanswered(IOException failure) {
                history.append(new Entry.Unanswered(request, clock.instant(), failure.toString()));
            }
        };
    }

    private static String orderIn(byte[] body) {
        try {
            return JSON.readTree(body).path("orderId").asString("");
        } catch (JacksonException unreadable) {
            // No order has this id, so the check will report the confirmed order as lost.
            return "unreadable: " + new String(body, StandardCharsets.UTF_8);
        }
    }

    private static Optional<String> endIn(byte[] timeline) {
        try {
            return JSON.readTree(timeline)
                    .path("items")
                    .valueStream()
                    .map(entry -> entry.path("type").asString(""))
                    .filter(ENDS::contains)
                    .map(type -> type.substring("order.".length()))
                    .findFirst();
        } catch (JacksonException unreadable) {
            return Optional.of("unreadable");
        }
    }

    private static String fingerprint(byte[] body) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body), 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
