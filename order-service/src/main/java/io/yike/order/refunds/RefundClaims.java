package io.yike.order.refunds;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.refunds.RefundClaim.State;
import io.yike.order.wire.Rows;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores refund claims.
@Repository
class RefundClaims {

    private static final String SELECT =
            "select r.*, o.currency, to_json(r.photo_ids) as photos, to_json(r.lines) as line_numbers "
                    + "from refund_claim r join orders o on o.id = r.order_id ";

    private final JdbcClient jdbc;

    RefundClaims(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void add(RefundClaim claim) {
        Money amount = claim.amount();
        jdbc.sql("""
                insert into refund_claim
                    (id, order_id, reason, amount, note, photo_ids, lines, claimed_by, claimed_at, state)
                values (:id, :orderId, :reason, :amount, :note, :photos, :lines, :claimedBy, :claimedAt, 'open')
                """)
                .param("id", claim.id())
                .param("orderId", claim.orderId())
                .param("reason", WireValues.wireValue(claim.reason()))
                .param("amount", amount == null ? null : amount.amount())
                .param("note", claim.note())
                .param("photos", claim.photoIds().toArray(UUID[]::new))
                .param("lines", claim.lines().toArray(Integer[]::new))
                .param("claimedBy", claim.claimedBy())
                .param("claimedAt", Row.utc(claim.claimedAt()))
                .update();
    }

    /// Saves the decision on a claim.
    void save(RefundClaim claim) {
        switch (claim.state()) {
            case State.Open _ -> throw new IllegalStateException("cannot save a claim without a decision");
            case State.Granted(UUID refundId, var at) -> save(claim.id(), "granted", refundId, null, Row.utc(at));
            case State.Declined(String answer, var at) -> save(claim.id(), "declined", null, answer, Row.utc(at));
        }
    }

    private void save(UUID id, String state, @Nullable UUID refundId, @Nullable String answer, OffsetDateTime at) {
        jdbc.sql("""
                update refund_claim
                set state = :state, refund_id = :refundId::uuid, answer = :answer::text, decided_at = :at
                where id = :id
                """)
                .param("id", id)
                .param("state", state)
                .param("refundId", refundId)
                .param("answer", answer)
                .param("at", at)
                .update();
    }

    public Optional<RefundClaim> find(UUID id) {
        return jdbc.sql(SELECT + "where r.id = :id")
                .param("id", id)
                .query(Row.to(RefundClaims::claim))
                .optional();
    }

    /// Lists an order's claims, newest first.
    public List<RefundClaim> of(UUID orderId) {
        return jdbc.sql(SELECT + "where r.order_id = :orderId order by r.claimed_at desc, r.id desc")
                .param("orderId", orderId)
                .query(Row.to(RefundClaims::claim))
                .list();
    }

    /// Lists the claims of all orders but test orders, newest first.
    ///
    /// @param state `open`, `granted` or `declined`; null for all
    /// @param storeId the store of the order; null for all
    public List<RefundClaim> list(@Nullable String state, @Nullable UUID storeId, @Nullable Cursor after, int limit) {
        return jdbc.sql(SELECT + """
                where (:state::text is null or r.state = :state) and num_nulls(o.agreement ->> 'testRun') <> 0
                    and (:storeId::uuid is null or o.store_id = :storeId::uuid)
                    and (:at::timestamptz is null or (r.claimed_at, r.id) < (:at::timestamptz, :after::uuid))
                order by r.claimed_at desc, r.id desc
                limit :limit
                """)
                .param("state", state)
                .param("storeId", storeId)
                .param("at", after == null ? null : Row.utc(after.at()))
                .param("after", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(RefundClaims::claim))
                .list();
    }

    private static RefundClaim claim(Row row) throws SQLException {
        String currency = row.text("currency");
        return new RefundClaim(
                row.uuid("id"),
                row.uuid("order_id"),
                WireValues.constant(RefundReason.class, row.text("reason")),
                row.findNumber("amount")
                        .map(amount -> new Money(amount, currency))
                        .orElse(null),
                row.findText("note").orElse(null),
                List.of(Rows.read(row.text("photos"), UUID[].class)),
                List.of(Rows.read(row.text("line_numbers"), Integer[].class)),
                row.text("claimed_by"),
                row.instant("claimed_at"),
                switch (row.text("state")) {
                    case "granted" -> new State.Granted(row.uuid("refund_id"), row.instant("decided_at"));
                    case "declined" -> new State.Declined(row.text("answer"), row.instant("decided_at"));
                    default -> new State.Open();
                });
    }
}
