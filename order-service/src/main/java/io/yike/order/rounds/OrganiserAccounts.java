package io.yike.order.rounds;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderListener;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.rounds.domain.OrganiserFigures;
import io.yike.order.settlement.Codes;
import io.yike.payments.ledger.Journal;
import io.yike.payments.ledger.StatementPage.Position;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Keeps each organiser's account with the store. The ledger has none, because the store pays its organisers itself.
@Repository
public class OrganiserAccounts implements OrderListener {

    private final JdbcClient jdbc;

    OrganiserAccounts(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Position position() {
        return Position.PICKUP_POINT;
    }

    /// Books a bag that was handed over at a point to the organiser of this moment, if the point has one.
    @Override
    public void charged(Order order, Journal journal) {
        if (order.agreement().pickupPointId() != null && order.state() instanceof OrderState.Completed) {
            entry("""
                    select :journal, o.id, :order, :day, :at, r.share_basis_points, false, :storePrice,
                        case when joined.handed_over_by = 'organiser' then :cash else 0 end
                    from round_order joined
                        join round r on r.id = joined.round_id
                        join organiser o on o.pickup_point_id = r.pickup_point_id and o.until is null
                    where joined.order_id = :order
                    """, order, journal)
                    .param("storePrice", ofStore(order, journal, Codes.GOODS))
                    .param("cash", order.payBy().isAtTheDoor() ? order.total().amount() : 0)
                    .update();
        }
    }

    /// Books a refund to the organiser who earned the bag's share. The store pays the refund, also in cash.
    @Override
    public void refunded(Order order, Journal journal) {
        if (order.agreement().pickupPointId() != null) {
            entry("""
                    select :journal, organiser_id, order_id, :day, :at, share_basis_points, true, :storePrice, 0
                    from organiser_entry where order_id = :order and not is_refund
                    """, order, journal)
                    .param("storePrice", -ofStore(order, journal, Codes.REFUND))
                    .update();
        }
    }

    private JdbcClient.StatementSpec entry(String select, Order order, Journal journal) {
        return jdbc.sql("""
                        insert into organiser_entry (journal_id, organiser_id, order_id, day, posted_at,
                            share_basis_points, is_refund, store_price, cash_taken)
                        """ + select)
                .param("journal", journal.id())
                .param("order", order.id())
                .param("day", journal.day())
                .param("at", Row.utc(journal.postedAt()));
    }

    private static long ofStore(Order order, Journal journal, String code) {
        return journal.entries().stream()
                .filter(entry -> entry.code().equals(code) && entry.party().equals(OrderParties.store(order)))
                .mapToLong(entry -> entry.amount().amount())
                .sum();
    }

    /// Returns an organiser's figures by day, both days included.
    ///
    /// @param visibleFrom earlier entries belong to the store's former owner; null for all
    public SortedMap<LocalDate, OrganiserFigures> days(
            UUID organiserId, LocalDate from, LocalDate to, @Nullable Instant visibleFrom) {
        return jdbc
                .sql("""
                        select day::text, share_basis_points, (count(*) filter (where not is_refund))::int as bags,
                            coalesce(sum(store_price) filter (where not is_refund), 0)::bigint as goods,
                            coalesce(sum(store_price) filter (where is_refund), 0)::bigint as refunds,
                            sum(cash_taken)::bigint as cash_taken
                        from organiser_entry
                        where organiser_id = :id and day between :from and :to
                            and (:visibleFrom::timestamptz is null or posted_at >= :visibleFrom)
                        group by day, share_basis_points
                        """)
                .param("id", organiserId)
                .param("from", from)
                .param("to", to)
                .param("visibleFrom", WireValues.timeOrNull(visibleFrom))
                .query(Row.to(row -> Map.entry(
                        LocalDate.parse(row.text("day")),
                        OrganiserFigures.atRate(
                                row.integer("share_basis_points"),
                                row.integer("bags"),
                                row.number("goods"),
                                row.number("refunds"),
                                row.number("cash_taken")))))
                .list()
                .stream()
                .collect(
                        Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, OrganiserFigures::plus, TreeMap::new));
    }
}
