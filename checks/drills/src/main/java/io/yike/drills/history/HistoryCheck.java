package io.yike.drills.history;

import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.drills.check.StoredState;
import io.yike.drills.check.StoredState.PlacingKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Compares a history with the databases: everything that was acknowledged must be stored, exactly once and as
/// reported.
///
/// The history must begin before the first of its orders was placed. Orders that existed by then are left out.
public final class HistoryCheck {

    private static final List<Acknowledgement> ACKNOWLEDGEMENTS = List.of(
            new Acknowledgement(
                    "/v1/offers/",
                    "/accept",
                    StoredState::offers,
                    Set.of("accepted", "ready", "completed", "released")),
            new Acknowledgement("/v1/offers/", "/ready", StoredState::offers, Set.of("ready", "completed", "released")),
            new Acknowledgement("/v1/offers/", "/decline", StoredState::offers, Set.of("declined")),
            new Acknowledgement("/v1/courier-offers/", "/accept", StoredState::courierOffers, Set.of("accepted")),
            new Acknowledgement("/v1/courier-offers/", "/decline", StoredState::courierOffers, Set.of("declined")),
            new Acknowledgement(
                    "/v1/deliveries/",
                    "/pick-up",
                    StoredState::deliveries,
                    Set.of("picked_up", "at_dropoff", "delivered", "returning", "returned")),
            new Acknowledgement("/v1/deliveries/", "/hand-over", StoredState::deliveries, Set.of("delivered")),
            new Acknowledgement("/v1/deliveries/", "/return", StoredState::deliveries, Set.of("returned")),
            new Acknowledgement("/v1/orders/", "/cancel", StoredState::orders, Set.of("cancelled")),
            new Acknowledgement("/v1/orders/", "/collect", StoredState::orders, Set.of("completed")));

    private final Set<String> ordersBefore;
    private final Map<String, Set<String>> subscriptions;

    private final Map<Long, Entry.Sent> requestsInFlight = new HashMap<>();
    private final Map<PlacingKey, Placing> placings = new LinkedHashMap<>();
    private final Map<String, Acknowledgement> acknowledged = new LinkedHashMap<>();
    private final Map<String, Set<String>> endStatesByOrder = new LinkedHashMap<>();
    private final Map<String, Entry.Published> published = new LinkedHashMap<>();

    /// @param ordersBefore the orders that existed before the history began
    /// @param subscriptions the event types that each service consumes
    public HistoryCheck(Set<String> ordersBefore, Map<String, Set<String>> subscriptions) {
        this.ordersBefore = Set.copyOf(ordersBefore);
        this.subscriptions = Map.copyOf(subscriptions);
    }

    /// Processes the next entry of the history.
    public void accept(Entry entry) {
        switch (entry) {
            case Entry.Sent sent -> {
                requestsInFlight.put(sent.request(), sent);
                var key = placingKey(sent);
                if (key != null) {
                    placings.computeIfAbsent(key, _ -> new Placing()).sent++;
                }
            }
            case Entry.Answered answered -> {
                var sent = requestsInFlight.remove(answered.request());
                if (sent == null) {
                    throw new IllegalArgumentException("request " + answered.request() + " was never sent");
                }
                accept(sent, answered);
            }
            case Entry.Unanswered unanswered -> requestsInFlight.remove(unanswered.request());
            case Entry.Ended ended ->
                endStatesByOrder
                        .computeIfAbsent(ended.order(), _ -> new HashSet<>())
                        .add(ended.state());
            case Entry.Published event -> published.put(event.event(), event);
            case Entry.FaultInjected _ -> {
                // An injected fault excuses no violation.
            }
        }
    }

    /// How many orders were confirmed to clients.
    public int placed() {
        return (int) placings.values().stream()
                .filter(placing -> !placing.orders.isEmpty())
                .count();
    }

    public List<Invariant> check(StoredState stored) {
        return List.of(
                new Invariant(1, Harm.LOST, "An order that was confirmed is there", placed(), lost(stored)),
                new Invariant(
                        1,
                        Harm.LOST,
                        "Every acknowledged request has taken effect",
                        acknowledged.size(),
                        undone(stored)),
                new Invariant(
                        1,
                        Harm.DOUBLED,
                        "A request makes one order, however often it is sent",
                        placings.size(),
                        doubled(stored)),
                new Invariant(
                        1,
                        Harm.DOUBLED,
                        "Every order has a matching request",
                        stored.orders().size() - ordersBefore.size(),
                        unrequested(stored)),
                new Invariant(
                        1,
                        Harm.CONTRADICTED,
                        "A repeated request gets the same response",
                        placings.values().stream()
                                .filter(placing -> placing.sent > 1)
                                .count(),
                        inconsistentResponses()),
                new Invariant(
                        1,
                        Harm.CONTRADICTED,
                        "An order that has ended stays as it ended",
                        endStatesByOrder.size(),
                        changed(stored)),
                new Invariant(
                        5,
                        Harm.LOST,
                        "Every published event has reached its consumers",
                        published.size(),
                        missed(stored)));
    }

    private void accept(Entry.Sent sent, Entry.Answered answered) {
        var key = placingKey(sent);
        if (key != null) {
            placings.computeIfAbsent(key, _ -> new Placing()).accept(answered);
        }
        if (sent.method().equals("POST") && answered.status() >= 200 && answered.status() < 300) {
            ACKNOWLEDGEMENTS.stream()
                    .filter(acknowledgement -> acknowledgement.concerns(sent.path()))
                    .forEach(acknowledgement -> acknowledged.put(sent.path(), acknowledgement));
        }
    }

    private static @Nullable PlacingKey placingKey(Entry.Sent sent) {
        return sent.key() != null && sent.method().equals("POST") && sent.path().equals("/v1/orders")
                ? new PlacingKey(sent.client(), sent.key())
                : null;
    }

    List<String> lost(StoredState stored) {
        var lost = new ArrayList<String>();
        placings.forEach((key, placing) -> placing.orders.stream()
                .filter(order -> !stored.orders().containsKey(order))
                .forEach(order ->
                        lost.add("order " + order + ", confirmed to " + describe(key) + ", is not in the books")));
        return lost;
    }

    private List<String> undone(StoredState stored) {
        var undone = new ArrayList<String>();
        acknowledged.forEach((path, acknowledgement) -> {
            var state = acknowledgement.rows().apply(stored).get(acknowledgement.id(path));
            if (state == null || !acknowledgement.states().contains(state)) {
                undone.add("POST " + path + " succeeded, and it is " + (state == null ? "not there" : state));
            }
        });
        return undone;
    }

    private List<String> doubled(StoredState stored) {
        var doubled = new ArrayList<String>();
        placings.forEach((key, placing) -> {
            var orders = new HashSet<>(placing.orders);
            var storedOrderId = stored.keys().get(key);
            if (storedOrderId != null) {
                orders.add(storedOrderId);
            }
            if (orders.size() > 1) {
                doubled.add(describe(key) + " made the orders "
                        + String.join(", ", orders.stream().sorted().toList()));
            }
        });
        return doubled;
    }

    private List<String> unrequested(StoredState stored) {
        var requested = new HashSet<String>();
        stored.keys().forEach((key, order) -> {
            if (placings.containsKey(key)) {
                requested.add(order);
            }
        });
        return stored.orders().keySet().stream()
                .filter(order -> !ordersBefore.contains(order) && !requested.contains(order))
                .sorted()
                .map(order -> "nobody asked for order " + order)
                .toList();
    }

    private List<String> inconsistentResponses() {
        var violations = new ArrayList<String>();
        placings.forEach((key, placing) -> {
            if (placing.answers.size() > 1) {
                violations.add(describe(key) + " was answered in " + placing.answers.size() + " ways: "
                        + String.join(", ", placing.answers));
            }
        });
        return violations;
    }

    private List<String> changed(StoredState stored) {
        var changed = new ArrayList<String>();
        endStatesByOrder.forEach((order, states) -> {
            var all = new HashSet<>(states);
            var now = stored.orders().get(order);
            all.add(now == null ? "not there" : now);
            if (all.size() > 1) {
                changed.add("order " + order + " was "
                        + String.join(" and ", states.stream().sorted().toList()) + ", and is "
                        + (now == null ? "not there" : now));
            }
        });
        return changed;
    }

    List<String> missed(StoredState stored) {
        var missed = new ArrayList<String>();
        published
                .values()
                .forEach(event -> subscriptions.forEach((service, types) -> {
                    if (types.contains(event.type())
                            && !stored.consumedEvents()
                                    .getOrDefault(service, Set.of())
                                    .contains(event.event())) {
                        missed.add(event.type() + " of " + event.subject() + ", number " + event.sequence()
                                + ", never had an effect in " + service);
                    }
                }));
        return missed;
    }

    private static String describe(PlacingKey key) {
        return "request " + key.key() + " of " + key.client();
    }

    /// All requests and responses with one idempotency key.
    private static final class Placing {

        private final Set<String> orders = new HashSet<>();
        private final Set<String> answers = new HashSet<>();
        private int sent;

        /// Records a response. Only 201 and 422 are compared between retries: the services also store 409, but
        /// the temporary "in progress" response has that status too.
        void accept(Entry.Answered answered) {
            if (answered.order() != null) {
                orders.add(answered.order());
            }
            if (answered.status() == 201 || answered.status() == 422) {
                answers.add(answered.status() + " " + answered.body());
            }
        }
    }

    /// The stored state that a successful request to a path implies.
    ///
    /// @param states the states that the resource may have from then on
    private record Acknowledgement(String before, String after, Rows rows, Set<String> states) {

        boolean concerns(String path) {
            return path.startsWith(before) && path.endsWith(after) && !id(path).contains("/");
        }

        String id(String path) {
            return path.substring(before.length(), path.length() - after.length());
        }
    }

    private interface Rows {
        Map<String, String> apply(StoredState stored);
    }
}
