package io.yike.booking.payments;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the refunds and waivers of bookings. A refund has one part for each payment that it comes from.
@Repository
public class RefundParts {

    /// How the resident gets the money.
    public enum Way {
        ORIGINAL_PAYMENT,
        CASH,
        WAIVED
    }

    public enum Bearer {
        FACILITY,
        CITY
    }

    public enum Status {
        PENDING,
        DONE,
        FAILED
    }

    /// The money that a refund takes from one payment, or waives.
    ///
    /// @param id also the refund's id at the provider
    /// @param paymentId null for a waiver
    /// @param pieces the number of booked units whose fee it refunds in full
    /// @param actorRole the role that granted it, for its event; null in a refund of an earlier release
    public record RefundPart(
            UUID id,
            UUID refundId,
            UUID bookingId,
            @Nullable UUID paymentId,
            Purpose purpose,
            Way way,
            Money amount,
            int pieces,
            String reason,
            Bearer bearer,
            Status status,
            String actor,
            @Nullable String actorRole,
            Instant at) {}

    /// A whole refund.
    ///
    /// @param parts at least one
    public record BookingRefund(List<RefundPart> parts) {

        public Status status() {
            if (parts.stream().anyMatch(part -> part.status() == Status.PENDING)) {
                return Status.PENDING;
            }
            return parts.stream().anyMatch(part -> part.status() == Status.DONE) ? Status.DONE : Status.FAILED;
        }

        /// Returns the amount without the parts that failed, unless all did.
        public Money amount() {
            return parts.stream()
                    .filter(part -> part.status() != Status.FAILED || status() == Status.FAILED)
                    .map(RefundPart::amount)
                    .reduce(Money::plus)
                    .orElseThrow();
        }

        public Way way() {
            return wayOf(parts.stream().map(RefundPart::way).toList());
        }
    }

    private final JdbcClient jdbc;

    RefundParts(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the way that describes a refund with such parts. Cash comes first, because the resident must collect
    /// it.
    public static Way wayOf(List<Way> ways) {
        return Stream.of(Way.CASH, Way.ORIGINAL_PAYMENT)
                .filter(ways::contains)
                .findFirst()
                .orElse(Way.WAIVED);
    }

    public void add(RefundPart part) {
        jdbc.sql("""
                        insert into refund_part (id, refund_id, booking_id, payment_id, purpose, way, amount, currency, pieces,
                            reason, bearer, status, actor, actor_role, at)
                        values (:id, :refundId, :bookingId, :paymentId::uuid, :purpose, :way, :amount, :currency, :pieces,
                            :reason, :bearer, :status, :actor, :actorRole, :at)
                        """)
                .param("id", part.id())
                .param("refundId", part.refundId())
                .param("bookingId", part.bookingId())
                .param("paymentId", part.paymentId())
                .param("purpose", WireValues.wireValue(part.purpose()))
                .param("way", WireValues.wireValue(part.way()))
                .param("amount", part.amount().amount())
                .param("currency", part.amount().currency())
                .param("pieces", part.pieces())
                .param("reason", part.reason())
                .param("bearer", WireValues.wireValue(part.bearer()))
                .param("status", WireValues.wireValue(part.status()))
                .param("actor", part.actor())
                .param("actorRole", part.actorRole())
                .param("at", Row.utc(part.at()))
                .update();
    }

    /// Deletes the booking's waivers for one reason from this time on, and returns their sum in minor units. A waiver
    /// has moved no money, and is not in the ledger.
    public long withdrawWaivers(UUID bookingId, String reason, Instant from) {
        return jdbc.sql("""
                        with withdrawn as (
                            delete from refund_part
                            where booking_id = :id and way = 'waived' and reason = :reason and at >= :from
                            returning amount)
                        select coalesce(sum(amount), 0)::bigint from withdrawn
                        """)
                .param("id", bookingId)
                .param("reason", reason)
                .param("from", Row.utc(from))
                .query(Long.class)
                .single();
    }

    /// Stores the outcome of a part, and returns the part.
    public RefundPart finish(UUID partId, Status outcome) {
        return jdbc.sql("update refund_part set status = :status where id = :id returning *")
                .param("status", WireValues.wireValue(outcome))
                .param("id", partId)
                .query(Row.to(RefundParts::part))
                .single();
    }

    /// Returns the parts of a booking's refunds, oldest first.
    public List<RefundPart> of(UUID bookingId) {
        return jdbc.sql("select * from refund_part where booking_id = :id order by at, id")
                .param("id", bookingId)
                .query(Row.to(RefundParts::part))
                .list();
    }

    /// Returns a booking's refunds by id, oldest first.
    public Map<UUID, BookingRefund> refundsOf(UUID bookingId) {
        return of(bookingId).stream()
                .collect(Collectors.groupingBy(
                        RefundPart::refundId,
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), BookingRefund::new)));
    }

    private static RefundPart part(Row row) throws SQLException {
        return new RefundPart(
                row.uuid("id"),
                row.uuid("refund_id"),
                row.uuid("booking_id"),
                row.findUuid("payment_id").orElse(null),
                WireValues.constant(Purpose.class, row.text("purpose")),
                WireValues.constant(Way.class, row.text("way")),
                new Money(row.number("amount"), row.text("currency")),
                row.integer("pieces"),
                row.text("reason"),
                WireValues.constant(Bearer.class, row.text("bearer")),
                WireValues.constant(Status.class, row.text("status")),
                row.text("actor"),
                row.findText("actor_role").orElse(null),
                row.instant("at"));
    }
}
