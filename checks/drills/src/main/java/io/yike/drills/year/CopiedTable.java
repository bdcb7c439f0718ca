package io.yike.drills.year;

import java.util.List;
import java.util.Map;

/// A table whose rows are copied with their order. Its columns are read from the catalog.
///
/// @param link the condition that a row `t` belongs to the sample order `s`
/// @param overrides expressions that replace the usual copy of a column; `c` is the copy and `t` its
///     original
record CopiedTable(String name, String link, Map<String, String> overrides, Span span) {

    /// Which orders of the year get rows.
    enum Span {
        ALL,
        /// The orders whose details the city still stores.
        KEPT_DETAILS,
        /// The orders of the last month, because the table is read only by an order's key.
        RECENT
    }

    private static final String OF_ORDER = "t.order_id = s.order_id";
    private static final String OF_DELIVERY =
            "t.delivery_id = (select delivery_id from delivery where order_id = s.order_id)";
    private static final String OF_JOURNAL =
            "t.journal_id in (select id from ledger_journal where reference = s.order_id::text)";

    static final List<CopiedTable> ORDERS = List.of(
            all(
                    "orders",
                    "t.id = s.order_id",
                    Map.of(
                            "reference", "case when t.reference is not null then 'history-' || c.n end",
                            "resident_id", "case when t.buyer_role = 'platform' then c.resident end",
                            "buyer_id", "coalesce(t.taken_at, t.buyer_id)")),
            all("order_line", OF_ORDER, Map.of()),
            all("order_contact", OF_ORDER, Map.of()),
            all("payment", OF_ORDER, Map.of()),
            all("rating", OF_ORDER, Map.of()),
            all("recipient_reading", OF_ORDER, Map.of()),
            new CopiedTable("timeline_entry", OF_ORDER, Map.of(), Span.RECENT));

    static final List<CopiedTable> LEDGER = List.of(
            all("ledger_journal", "t.reference = s.order_id::text", Map.of("reference", "c.order_id::text")),
            all("ledger_entry", OF_JOURNAL, Map.of()),
            all("ledger_party_journal", OF_JOURNAL, Map.of()));

    static final List<CopiedTable> ROUTINGS = List.of(
            details(
                    "routing",
                    OF_ORDER,
                    Map.of("candidates", "case when c.age <= " + HistoryPlan.RECENT_DAYS + " then t.candidates end")),
            details("offer", OF_ORDER, Map.of("number", "case when t.number is not null then c.n end")),
            details("stock_movement", OF_ORDER, Map.of()),
            details("unmet_demand", OF_ORDER, Map.of()));

    static final List<CopiedTable> DELIVERIES = List.of(
            details(
                    "delivery",
                    OF_ORDER,
                    Map.of(
                            "resident_id", "case when t.platform_id is not null then c.resident end",
                            // Marks the address as already erased. Otherwise the service
                            // would begin to erase most of the history at its start.
                            "door_forgotten", "true")),
            details("courier_offer", OF_DELIVERY, Map.of()),
            all("earning", OF_DELIVERY, Map.of()),
            new CopiedTable("delivery_change", OF_DELIVERY, Map.of(), Span.RECENT));

    private static CopiedTable details(String name, String link, Map<String, String> overrides) {
        return new CopiedTable(name, link, overrides, Span.KEPT_DETAILS);
    }

    private static CopiedTable all(String name, String link, Map<String, String> overrides) {
        return new CopiedTable(name, link, overrides, Span.ALL);
    }
}
