package io.yike.booking.reserving;

import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Booking.Consent;
import io.yike.booking.reserving.domain.Booking.Line;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.BookingState.Held;
import io.yike.booking.reserving.domain.CancellationReason;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.KeeperRefusal;
import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Maps bookings from and to the columns that [Bookings] reads and writes.
final class BookingRows {

    private BookingRows() {}

    static Booking booking(Row row) throws SQLException {
        Optional<String> consent = row.findText("consent");
        return new Booking(
                row.uuid("id"),
                row.uuid("facility_id"),
                row.uuid("resident_id"),
                row.findText("resident_name").orElse(null),
                row.findText("sign").orElse(null),
                new Span(row.instant("during_start"), row.instant("during_end")),
                row.integer("people"),
                lines(row),
                row.flag("is_visit"),
                state(row),
                row.text("booked_by"),
                consent.isEmpty()
                        ? null
                        : new Consent(
                                WireValues.constant(Consent.By.class, consent.get()), row.instant("consented_at")),
                row.findUuid("series_id").orElse(null),
                charges(row),
                row.number("version"),
                row.instant("created_at"));
    }

    /// Returns the values that a new booking is stored with.
    static Map<String, @Nullable Object> newRow(Booking booking, boolean isByDays) {
        Consent consent = booking.consent();
        Map<String, @Nullable Object> row = charges(booking);
        row.put("id", booking.id());
        row.put("facilityId", booking.facilityId());
        row.put("residentId", booking.residentId());
        row.put("residentName", booking.residentName());
        row.put("sign", booking.sign());
        row.put("isVisit", booking.isVisit());
        row.put("byDays", isByDays);
        row.put("start", booking.span().start());
        row.put("end", booking.span().end());
        row.put("people", booking.people());
        row.put("state", booking.state().wireValue());
        row.put("heldUntil", booking.state().findDeadline().orElse(null));
        row.put("begunAt", booking.state() instanceof BookingState.Begun begun ? begun.since() : null);
        row.put("version", booking.version());
        row.put("bookedBy", booking.bookedBy());
        row.put("consent", consent == null ? null : WireValues.wireValue(consent.by()));
        row.put("consentedAt", consent == null ? null : consent.at());
        row.put("createdAt", booking.createdAt());
        row.put("resources", booking.lines().stream().map(Line::resourceId).toList());
        row.put("quantities", booking.lines().stream().map(Line::quantity).toList());
        return row;
    }

    /// Returns the parameters for the columns of the booking's charges.
    static Map<String, @Nullable Object> charges(Booking booking) {
        Charges charges = booking.charges();
        List<Charges.Tier> tiers = charges == null ? List.of() : charges.refunds();
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("currency", charges == null ? null : charges.fee().currency());
        columns.put("fee", charges == null ? 0 : charges.fee().amount());
        columns.put("deposit", charges == null ? 0 : charges.deposit().amount());
        columns.put("due", charges == null ? 0 : charges.due().amount());
        columns.put("forfeited", charges == null ? 0 : charges.forfeited().amount());
        columns.put("freeMinutes", charges == null ? 0 : charges.freeMinutes());
        Charges.Change requested = charges == null ? null : charges.requested();
        columns.put("requestedPriceChange", requested == null ? null : requested.price());
        columns.put("requestedFeeChange", requested == null ? null : requested.fee());
        columns.put("requestedFreeMinutes", requested == null ? null : requested.freeMinutes());
        columns.put(
                "refundHours",
                tiers.stream()
                        .map(tier -> Math.toIntExact(tier.untilBefore().toHours()))
                        .toArray(Integer[]::new));
        columns.put(
                "refundAmounts",
                tiers.stream().map(tier -> tier.refund().amount()).toArray(Long[]::new));
        return columns;
    }

    private static @Nullable Charges charges(Row row) throws SQLException {
        Optional<String> currency = row.findText("currency");
        if (currency.isEmpty()) {
            return null;
        }
        List<Integer> hours = row.integers("refund_hours");
        List<Long> amounts = row.numbers("refund_amounts");
        return new Charges(
                new Money(row.number("fee"), currency.get()),
                new Money(row.number("deposit"), currency.get()),
                IntStream.range(0, hours.size())
                        .mapToObj(at -> new Charges.Tier(
                                Duration.ofHours(hours.get(at)), new Money(amounts.get(at), currency.get())))
                        .toList(),
                new Money(row.number("due"), currency.get()),
                new Money(row.number("forfeited"), currency.get()),
                row.integer("free_minutes"),
                row.findInteger("requested_free_minutes").isEmpty()
                        ? null
                        : new Charges.Change(
                                row.number("requested_price_change"),
                                row.number("requested_fee_change"),
                                row.integer("requested_free_minutes")));
    }

    private static @Nullable Money kept(Row row) throws SQLException {
        Optional<Long> kept = row.findNumber("kept");
        return kept.isEmpty() ? null : new Money(kept.get(), row.text("currency"));
    }

    private static List<Line> lines(Row row) throws SQLException {
        return row.children("lines")
                .map(line -> new Line(
                        UUID.fromString(line.path("resource_id").asString()),
                        line.path("quantity").asInt()))
                .toList();
    }

    private static BookingState.@Nullable NotApproved notMoved(Row row) throws SQLException {
        Optional<String> because = row.findText("not_moved_because");
        return because.isEmpty()
                ? null
                : new BookingState.NotApproved(
                        WireValues.constant(KeeperRefusal.class, because.get()),
                        row.findText("not_moved_note").orElse(null));
    }

    private static BookingState state(Row row) throws SQLException {
        String stateValue = row.text("state");
        return switch (stateValue) {
            case "held" -> new Held(row.instant("held_until"));
            case "requested" ->
                new BookingState.Requested(
                        row.instant("held_until"),
                        row.findInstant("present_start").isEmpty()
                                ? null
                                : new Span(row.instant("present_start"), row.instant("present_end")));
            case "confirmed" -> new BookingState.Confirmed(notMoved(row));
            case "in_use" -> new BookingState.InUse(row.instant("begun_at"));
            case "overdue" -> new BookingState.Overdue(row.instant("begun_at"));
            case "completed" -> new BookingState.Completed();
            case "expired" -> new BookingState.Expired();
            case "refused" ->
                new BookingState.NotApproved(
                        WireValues.constant(KeeperRefusal.class, row.text("refused_because")),
                        row.findText("refusal_note").orElse(null));
            case "cancelled" ->
                new BookingState.Cancelled(
                        kept(row),
                        row.flag("given_up_late"),
                        row.findText("cancelled_because")
                                .map(why -> WireValues.constant(CancellationReason.class, why))
                                .orElse(null));
            case "no_show" -> new BookingState.NoShow();
            default -> throw new SQLException("Unknown booking state: " + stateValue);
        };
    }
}
