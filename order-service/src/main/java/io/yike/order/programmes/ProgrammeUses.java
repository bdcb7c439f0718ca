package io.yike.order.programmes;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.order.OrderSettings;
import io.yike.order.settlement.Debts;
import java.sql.SQLException;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the orders under a programme, for the office and its auditors.
@Repository
public class ProgrammeUses {

    private static final String OF_MONTH = "u.programme_id = :programme and u.due_at >= :from and u.due_at < :until";

    private final JdbcClient jdbc;
    private final Debts debts;
    private final ZoneId zone;

    ProgrammeUses(JdbcClient jdbc, Debts debts, OrderSettings settings) {
        this.debts = debts;
        this.jdbc = jdbc;
        this.zone = settings.zone();
    }

    /// One order. Amounts are in minor units, and the member's fields are null after an erasure.
    public record Use(
            UUID orderId,
            String state,
            @Nullable UUID storeId,
            Instant dueAt,
            Instant placedAt,
            @Nullable Instant endedAt,
            String namedBy,
            @Nullable UUID residentId,
            @Nullable String name,
            @Nullable String reference,
            @Nullable String household,
            Map<String, Integer> pieces,
            long subsidy,
            long memberPays,
            long memberRefunded,
            long memberUnpaid) {

        public long memberPaid() {
            return Math.max(0, memberPays - memberRefunded - memberUnpaid);
        }

        public Cursor cursor() {
            return new Cursor(dueAt, orderId);
        }
    }

    /// The completed orders of a month, and the subsidies of all its ended orders in minor units.
    public record Totals(long completed, long subsidy) {}

    /// Lists a month's orders, latest hand-over first.
    public List<Use> list(UUID programmeId, YearMonth month, @Nullable Cursor after, int limit) {
        return ofMonth("""
                select u.*, o.status, o.store_id, o.placed_at, o.ended_at, m.resident_id, m.name, m.reference,
                    m.household, o.taken_at, o.resident_id as buyer_id,
                            o.pay_by in ('cash', 'card_at_door') and o.ended_at is not null
                                and o.status <> 'completed' as missed_paying,
                    coalesce((o.detail #>> '{ending,fee,amount}')::bigint,
                        coalesce((o.detail #>> '{acceptance,goodsTotal,amount}')::bigint, o.goods_total)
                            + o.delivery_fee) as member_pays,
                            (select coalesce(sum(r.amount), 0)::bigint from refund r
                                where r.order_id = o.id and r.status <> 'refused') as member_refunded
                from programme_order u
                join orders o on o.id = u.order_id
                left join programme_member m on m.id = u.member_id
                where %s
                  and (:afterId::uuid is null or (u.due_at, u.order_id) < (:afterAt::timestamptz, :afterId::uuid))
                order by u.due_at desc, u.order_id desc
                limit :limit
                """.formatted(OF_MONTH), programmeId, month)
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("limit", limit)
                .query(Row.to(this::use))
                .list();
    }

    public Totals totals(UUID programmeId, YearMonth month) {
        return ofMonth("""
                select count(*) filter (where o.state = 'completed') as completed,
                    coalesce(sum(u.subsidy), 0)::bigint as subsidy
                from programme_order u join orders o on o.id = u.order_id
                where %s and o.ended_at is not null
                """.formatted(OF_MONTH), programmeId, month)
                .query(Row.to(row -> new Totals(row.number("completed"), row.number("subsidy"))))
                .single();
    }

    private JdbcClient.StatementSpec ofMonth(String sql, UUID programmeId, YearMonth month) {
        return jdbc.sql(sql)
                .param("programme", programmeId)
                .param("from", month.atDay(1).atStartOfDay(zone).toOffsetDateTime())
                .param("until", month.plusMonths(1).atDay(1).atStartOfDay(zone).toOffsetDateTime());
    }

    private Use use(Row row) throws SQLException {
        return new Use(
                row.uuid("order_id"),
                row.text("status"),
                row.findUuid("store_id").orElse(null),
                row.instant("due_at"),
                row.instant("placed_at"),
                row.findInstant("ended_at").orElse(null),
                row.text("named_by"),
                row.findUuid("resident_id").orElse(null),
                row.findText("name").orElse(null),
                row.findText("reference").orElse(null),
                row.findText("household").orElse(null),
                Allowances.pieces(row.findText("handed_over").orElse(row.text("pieces"))),
                row.number("subsidy"),
                row.number("member_pays"),
                row.number("member_refunded"),
                unpaid(row));
    }

    /// Returns what was to be paid at a handover that failed. A store bears it for an order that it took itself.
    private long unpaid(Row row) throws SQLException {
        if (!row.flag("missed_paying")) {
            return 0;
        }
        Optional<UUID> debtor = row.findUuid("taken_at").isPresent() ? Optional.empty() : row.findUuid("buyer_id");
        return debtor.isEmpty()
                ? row.number("member_pays")
                : debts.of("resident:" + debtor.get(), row.uuid("order_id"));
    }
}
