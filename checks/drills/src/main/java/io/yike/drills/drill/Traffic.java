package io.yike.drills.drill;

import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.RequestObserver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Measures the service as the city's clients see it, and passes each request on to the history.
final class Traffic implements RequestObserver {

    private static final int BODY_SHOWN = 200;

    private final RequestObserver next;
    private final Clock clock;
    private final Map<String, Instant> acknowledged = new HashMap<>();
    private final Set<String> decidedOrders = new HashSet<>();
    private final Set<String> waitingOrders = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private final List<String> failedRequests = new ArrayList<>();
    private final Map<Integer, Integer> retriedStatuses = new TreeMap<>();
    private @Nullable Instant waitingSince;
    private Duration longestWait = Duration.ZERO;
    private long attempts;
    private long retried;
    private boolean isClosed;

    /// @param failedOrders orders that were neither acknowledged nor refused for a business reason
    /// @param failedRequests requests of any kind that ended in a server error, or whose client stopped retrying
    /// @param retried attempts that got no response, or a status that asks for a retry
    /// @param retriedStatuses how many of them got each status; 0 stands for no response
    /// @param withoutService the longest time in which an order was waiting and none was accepted or refused
    record Totals(
            int acknowledged,
            int failedOrders,
            List<String> failedRequests,
            long attempts,
            long retried,
            Map<Integer, Integer> retriedStatuses,
            Duration withoutService) {}

    Traffic(RequestObserver next, Clock clock) {
        this.next = next;
        this.clock = clock;
    }

    @Override
    public Attempt sent(String clientId, String method, String path, @Nullable String idempotencyKey) {
        var attempt = next.sent(clientId, method, path, idempotencyKey);
        String order = method.equals("POST") && path.equals("/v1/orders") ? clientId + " " + idempotencyKey : null;
        onSent(order);
        return new Attempt() {
            @Override
            public void answered(int status, byte[] body) {
                attempt.answered(status, body);
                onResponse(method + " " + path, order, status, body);
            }

            @Override
            public void unanswered(IOException failure) {
                attempt.unanswered(failure);
                onRetry(0);
            }
        };
    }

    @Override
    public synchronized void gaveUp(String path, String reason) {
        if (!isClosed) {
            failedRequests.add(path + ": the client gave up: " + reason);
        }
    }

    @Override
    public Duration downtime() {
        return next.downtime();
    }

    synchronized int acknowledged() {
        return acknowledged.size();
    }

    synchronized List<Instant> acknowledgementTimes() {
        return List.copyOf(acknowledged.values());
    }

    /// The first time after `moment` at which an order was acknowledged for the first time.
    synchronized Optional<Instant> firstAcknowledgedAfter(Instant moment) {
        return acknowledged.values().stream().filter(moment::isBefore).min(Instant::compareTo);
    }

    /// Orders that are still waiting count as failed, so call this after the load has stopped.
    synchronized Totals totals() {
        var unserved = new HashSet<>(waitingOrders);
        unserved.addAll(failed);
        unserved.removeAll(decidedOrders);
        return new Totals(
                acknowledged.size(),
                unserved.size(),
                List.copyOf(failedRequests),
                attempts,
                retried,
                new TreeMap<>(retriedStatuses),
                longestWait);
    }

    /// Stops counting: the clients are about to be interrupted.
    synchronized void close() {
        if (!isClosed && !waitingOrders.isEmpty()) {
            endWait();
        }
        isClosed = true;
    }

    private synchronized void onSent(@Nullable String order) {
        attempts++;
        if (order != null && !decidedOrders.contains(order)) {
            waitingOrders.add(order);
            if (waitingSince == null) {
                waitingSince = clock.instant();
            }
        }
    }

    private synchronized void onRetry(int status) {
        if (!isClosed) {
            retried++;
            retriedStatuses.merge(status, 1, Integer::sum);
        }
    }

    private synchronized void onResponse(String request, @Nullable String order, int status, byte[] body) {
        if (isClosed) {
            return;
        }
        if (ApiClient.isRetried(status, body)) {
            onRetry(status);
        } else if (status >= 500) {
            var text = new String(body, 0, Math.min(body.length, BODY_SHOWN), StandardCharsets.UTF_8);
            failedRequests.add(request + " returned " + status + ": " + text);
            if (order != null && waitingOrders.remove(order)) {
                failed.add(order);
            }
        } else if (order != null && (status == 201 || status == 409 || status == 422) && decidedOrders.add(order)) {
            if (status == 201) {
                acknowledged.put(order, clock.instant());
            }
            waitingOrders.remove(order);
            if (decidedOrders.size() == 1) {
                // Ignores the first order's wait, which is caused by cold services and not by a fault.
                waitingSince = null;
            }
            endWait();
        } else if (order != null && status != 401 && waitingOrders.remove(order)) {
            // Any other refusal is a failure. A 401 is not, because the client retries with a new token.
            failed.add(order);
            failedRequests.add(request + " returned " + status + ": " + new String(body, StandardCharsets.UTF_8));
        }
    }

    private void endWait() {
        var now = clock.instant();
        if (waitingSince != null && Duration.between(waitingSince, now).compareTo(longestWait) > 0) {
            longestWait = Duration.between(waitingSince, now);
        }
        waitingSince = waitingOrders.isEmpty() ? null : now;
    }
}
