package io.yike.order.overview;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.OverviewAttentionJson;
import io.yike.contracts.order.model.OverviewMoneyJson;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the overview's figures. Each query reads one day or the open items, never the whole history.
@Repository
class OverviewQueries {

    private static final int MAX_ATTENTION = 100;

    /// The SQL for the promised time that the buyer saw first, as in `Acceptance.firstPromiseAt`.
    private static final String PROMISE = """
            least((o.detail #>> '{acceptance,promiseAt}')::timestamptz,
                (o.detail #>> '{acceptance,shownPromiseAt}')::timestamptz)
            """;

    private static final String PLACED = "select " + PROMISE + """
                >= coalesce((o.delivery ->> 'atDropoffAt')::timestamptz, o.ended_at) is true as on_time,
                o.status, o.placed_at, o.ended_at, o.store_id, o.latitude, o.longitude,
                o.detail #>> '{acceptance,storeName}' as store_name,
                o.detail #>> '{acceptance,storeSecondName}' as store_second_name,
                o.status = 'completed' and o.fulfilment = 'delivery' as delivered,
                o.window_start is null as immediate,
                (select coalesce(-sum((select sum(amount) from ledger_entry
                        where journal_id = j.id and code = 'payment_held')), 0)::bigint
                    from ledger_journal j
                    where j.reference = o.id::text and j.kind in ('completion', 'cancellation', 'return')) as paid
            from orders o
            where o.placed_at >= :from and o.placed_at < :until and o.agreement ->> 'testRun' is null
            """;

    /// If there are too many items, each store's items of one kind take turns, so that no backlog hides other items.
    private static final String ATTENTION = """
            with open as (
                select o.id, (o.detail ->> 'readyAt')::timestamptz as ready_at,
                    o.status = 'ready' and o.fulfilment = 'delivery'
                        and coalesce(o.delivery ->> 'phase', 'PENDING') = 'PENDING'
                        and (o.detail ->> 'readyAt')::timestamptz < :now::timestamptz - interval '5 minutes' as waits,
            """ + PROMISE + """
                    as promise_at
                from orders o
                where o.ended_at is null and o.agreement ->> 'testRun' is null
                    and (o.status = 'accepted' or (o.status = 'ready' and o.fulfilment = 'delivery'))
                    and o.detail #>> '{acceptance,unattended}' is null
            ), item (kind, order_id, since, amount) as (
                select 'no_courier', id, ready_at, null::bigint from open where waits
                union all
                select 'late', id, promise_at, null from open where not waits and promise_at < :now
                union all
                select 'refund_claim', order_id, claimed_at, amount from refund_claim where state = 'open'
                union all
                select 'cash_refund', order_id, due_at, amount from cash_refund where settled_at is null
                union all
                select 'refund_refused', order_id, settled_at, amount from refund refused
                where status = 'refused' and settled_at > :now::timestamptz - interval '7 days'
                    and not exists (select from refund later where later.order_id = refused.order_id
                        and (later.requested_at, later.id) > (refused.requested_at, refused.id))
                union all
                select 'capture_refused', reference::uuid, posted_at,
                    (select -sum(amount)::bigint from ledger_entry where journal_id = j.id and code = 'payment_lost')
                from ledger_journal j where kind = 'unpaid' and day >= :today::date - 7
            ), listed as (
                select item.*, o.currency, o.detail #>> '{acceptance,storeName}' as store_name,
                    count(*) over () as total, o.detail #>> '{acceptance,storeSecondName}' as store_second_name,
            """ + PROMISE + """
                    as promise_at
                from item cross join lateral (select * from orders where id = item.order_id limit 1) o
                where o.agreement ->> 'testRun' is null
                order by row_number() over (partition by item.kind, o.store_id, o.kind order by item.since, o.id),
                    item.kind not in ('no_courier', 'late'), o.kind = 'counter', item.since, item.order_id
                limit :limit
            )
            select * from listed order by since, order_id
            """;

    /// An order as the overview counts it.
    ///
    /// @param immediate it has no time window
    /// @param paid what the ledger charged the buyer, in minor units
    record Placed(
            String status,
            Instant placedAt,
            @Nullable Instant endedAt,
            @Nullable UUID storeId,
            @Nullable String storeName,
            @Nullable String storeSecondName,
            @Nullable Coordinate destination,
            boolean delivered,
            boolean onTime,
            boolean immediate,
            long paid) {}

    /// The listed items that need attention, and the number of all of them.
    record Attention(List<OverviewAttentionJson> items, long count) {}

    private final JdbcClient jdbc;
    private final OrderSettings settings;

    OverviewQueries(JdbcClient jdbc, OrderSettings settings) {
        this.jdbc = jdbc;
        this.settings = settings;
    }

    List<Placed> placed(Instant from, Instant until) {
        return jdbc.sql(PLACED)
                .param("from", Row.utc(from))
                .param("until", Row.utc(until))
                .query(Row.to(row -> new Placed(
                        row.text("status"),
                        row.instant("placed_at"),
                        row.findInstant("ended_at").orElse(null),
                        row.findUuid("store_id").orElse(null),
                        row.findText("store_name").orElse(null),
                        row.findText("store_second_name").orElse(null),
                        row.findReal("latitude").isEmpty()
                                ? null
                                : new Coordinate(row.real("latitude"), row.real("longitude")),
                        row.flag("delivered"),
                        row.flag("on_time"),
                        row.flag("immediate"),
                        row.number("paid"))))
                .list();
    }

    /// Reads the ledger's sums, which the caller brings up to date.
    OverviewMoneyJson money(LocalDate day) {
        return jdbc.sql("""
                select of_day.*, as_of_now.*
                from (
                    select -sum(amount) filter (
                            where code = 'payment_held' and kind in ('completion', 'cancellation', 'return'))::bigint
                            as paid,
                        -sum(amount) filter (where code in ('refund', 'coupon_refund', 'delivery_refund'))::bigint
                            as refunded,
                        sum(amount) filter (
                            where party = 'city' and code in ('commission', 'commission_refund'))::bigint as commission
                    from ledger_day_total where day = :day and currency = :currency) of_day, (
                    select -sum(amount) filter (where party ~ '^(fleet|courier):[^/]+$'
                            and code in ('payment_held', 'cash_hand_in'))::bigint as cash_held,
                        sum(amount) filter (where party = 'refunds_due')::bigint as refunds_due
                    from ledger_balance where currency = :currency) as_of_now
                """)
                .param("day", day)
                .param("currency", settings.currency())
                .query(Row.to(row -> new OverviewMoneyJson(
                        sum(row, "paid"),
                        sum(row, "refunded"),
                        sum(row, "commission"),
                        sum(row, "cash_held"),
                        sum(row, "refunds_due"))))
                .single();
    }

    Attention attention(Instant now) {
        List<Map.Entry<OverviewAttentionJson, Long>> rows = jdbc.sql(ATTENTION)
                .param("now", Row.utc(now))
                .param("today", LocalDate.ofInstant(now, settings.zone()))
                .param("limit", MAX_ATTENTION)
                .query(Row.to(row -> Map.entry(item(row), row.number("total"))))
                .list();
        return new Attention(
                rows.stream().map(Map.Entry::getKey).toList(),
                rows.isEmpty() ? 0 : rows.getFirst().getValue());
    }

    private static OverviewAttentionJson item(Row row) throws SQLException {
        Optional<Long> amount = row.findNumber("amount");
        return new OverviewAttentionJson(
                        OverviewAttentionJson.KindEnum.fromValue(row.text("kind")),
                        row.uuid("order_id"),
                        WireValues.time(row.instant("since")))
                .amount(amount.isEmpty() ? null : new MoneyJson(amount.get(), row.text("currency")))
                .storeName(row.findText("store_name").orElse(null))
                .storeSecondName(row.findText("store_second_name").orElse(null))
                .promiseAt(WireValues.timeOrNull(row.findInstant("promise_at").orElse(null)));
    }

    private MoneyJson sum(Row row, String column) throws SQLException {
        return new MoneyJson(row.findNumber(column).orElse(0L), settings.currency());
    }
}
