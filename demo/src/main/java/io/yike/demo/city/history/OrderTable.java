package io.yike.demo.city.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A table that holds rows of an order.
///
/// @param filter selects the rows of the order whose id is its one parameter
/// @param idColumn holds an id that belongs to this order alone, so a copy needs another
record OrderTable(
        String service,
        String name,
        String filter,
        @Nullable String idColumn) {

    static final String ORDER = "order-service";
    static final String STORE = "store-service";
    static final String DISPATCH = "dispatch-service";

    private static final String OF_ORDER = "order_id = ?::uuid";
    private static final String OF_DELIVERY =
            "delivery_id in (select delivery_id from delivery where " + OF_ORDER + ")";

    static final OrderTable ORDERS = new OrderTable(ORDER, "orders", "id = ?::uuid", "id");
    static final OrderTable PAYMENT = new OrderTable(ORDER, "payment", OF_ORDER, null);
    static final OrderTable OFFER = new OrderTable(STORE, "offer", OF_ORDER, "id");

    /// Whether rows can be changed. The ledger's cannot.
    boolean isUpdatable() {
        return !name.startsWith("ledger_");
    }

    /// All tables of an order, in insertion order: each comes after those that it references.
    static final List<OrderTable> ALL = List.of(
            ORDERS,
            PAYMENT,
            new OrderTable(ORDER, "order_line", OF_ORDER, null),
            new OrderTable(ORDER, "order_contact", OF_ORDER, null),
            new OrderTable(ORDER, "timeline_entry", OF_ORDER, null),
            new OrderTable(ORDER, "routing_attempt", OF_ORDER, "offer_id"),
            new OrderTable(ORDER, "routing_failure", OF_ORDER, null),
            new OrderTable(ORDER, "ledger_journal", "reference = ?", "id"),
            new OrderTable(
                    ORDER, "ledger_entry", "journal_id in (select id from ledger_journal where reference = ?)", null),
            new OrderTable(ORDER, "ledger_tax", "subject = ?", null),
            new OrderTable(
                    ORDER, "idempotency_key", "operation = 'placeOrder' and body::jsonb ->> 'orderId' = ?", null),
            new OrderTable(STORE, "routing", OF_ORDER, null),
            OFFER,
            new OrderTable(STORE, "stock_movement", OF_ORDER, null),
            new OrderTable(STORE, "unmet_demand", OF_ORDER, null),
            new OrderTable(DISPATCH, "delivery", OF_ORDER, "delivery_id"),
            new OrderTable(DISPATCH, "delivery_change", OF_DELIVERY, null),
            new OrderTable(DISPATCH, "courier_offer", OF_DELIVERY, "offer_id"),
            new OrderTable(DISPATCH, "earning", OF_DELIVERY, "entry_id"));
}
