package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.demo.StackAddresses;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The state of the services' databases, for comparison with the responses that clients received.
///
/// @param orders the state that clients see, by order id
/// @param keys the id of the order that a request created, by client and idempotency key
/// @param offers the state of each offer to a store
/// @param courierOffers the state of each offer to a courier
/// @param deliveries the state of each delivery
/// @param consumedEvents the ids of the events that each service has consumed
public record StoredState(
        Map<String, String> orders,
        Map<PlacingKey, String> keys,
        Map<String, String> offers,
        Map<String, String> courierOffers,
        Map<String, String> deliveries,
        Map<String, Set<String>> consumedEvents) {

    private static final String PAIRS_OF_ORDERS = "select id, status from orders";

    /// The client and idempotency key with which an order was placed.
    public record PlacingKey(String client, String key) {}

    public StoredState {
        orders = Map.copyOf(orders);
        keys = Map.copyOf(keys);
        offers = Map.copyOf(offers);
        courierOffers = Map.copyOf(courierOffers);
        deliveries = Map.copyOf(deliveries);
        consumedEvents = Map.copyOf(consumedEvents);
    }

    public static StoredState read(StackAddresses stack) throws SQLException {
        try (var dispatch = Database.open(stack.database("dispatch-service"));
                var stores = Database.open(stack.database("store-service"));
                var orders = Database.open(stack.database("order-service"))) {
            Map<String, Set<String>> consumedEvents = new HashMap<>();
            for (var service : stack.databases().keySet()) {
                try (var database = Database.open(stack.database(service))) {
                    consumedEvents.put(service, consumedEvents(database));
                }
            }
            return read(dispatch, stores, orders, consumedEvents);
        }
    }

    static StoredState read(
            Database dispatch, Database stores, Database orders, Map<String, Set<String>> consumedEvents)
            throws SQLException {
        Map<PlacingKey, String> keys = new HashMap<>();
        orders.rows("""
                        select client, key, body::jsonb ->> 'orderId'
                          from idempotency_key where operation = 'placeOrder' and status = 201""", row -> Map.entry(new PlacingKey(row.text(1), row.text(2)), row.text(3)))
                .forEach(entry -> keys.put(entry.getKey(), entry.getValue()));
        return new StoredState(
                pairs(orders, PAIRS_OF_ORDERS),
                keys,
                // An offer that its store has passed on was accepted until then.
                pairs(
                        stores,
                        "select id, case when automatic and state = 'declined' then 'released' else state end from offer"),
                pairs(dispatch, "select offer_id, state from courier_offer"),
                pairs(dispatch, "select delivery_id, state from delivery"),
                consumedEvents);
    }

    private static Map<String, String> pairs(Database database, String sql) throws SQLException {
        Map<String, String> pairs = new HashMap<>();
        database.rows(sql, row -> Map.entry(row.text(1), row.text(2)))
                .forEach(entry -> pairs.put(entry.getKey(), entry.getValue()));
        return pairs;
    }

    /// The ids of the consumed events; none for a service without an inbox.
    static Set<String> consumedEvents(Database database) throws SQLException {
        if (database.count("select count(to_regclass('inbox_event'))") == 0) {
            return Set.of();
        }
        List<String> events = database.rows(
                "select event_id from inbox_event where outcome in ('applied', 'ignored')", row -> row.text(1));
        return new HashSet<>(events);
    }
}
