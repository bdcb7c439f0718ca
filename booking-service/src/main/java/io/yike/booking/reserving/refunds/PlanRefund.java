package io.yike.booking.reserving.refunds;

import io.yike.booking.BookingSettings;
import io.yike.booking.payments.CashRefunds;
import io.yike.booking.payments.Method;
import io.yike.booking.payments.Payment;
import io.yike.booking.payments.Purpose;
import io.yike.booking.payments.RefundParts;
import io.yike.booking.payments.RefundParts.Bearer;
import io.yike.booking.payments.RefundParts.RefundPart;
import io.yike.booking.payments.RefundParts.Status;
import io.yike.booking.payments.RefundParts.Way;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.payments.RefundRefusal;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.PartyAccounts;
import io.yike.payments.refund.RefundChoice;
import io.yike.payments.refund.RefundPreview;
import io.yike.payments.refund.RefundableItem;
import io.yike.payments.refund.RefundedItem;
import io.yike.payments.steps.Payments;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Works out what a refund of a locked booking would take from where. A fee that is not charged yet is waived first,
/// and the rest comes from the captured payments.
@Component
public class PlanRefund {

    static final String FEE_ITEM = "fee";
    static final String DEPOSIT_ITEM = "deposit";
    public static final String FEWER_UNITS = "fewer_units";
    static final String CUT_SHORT = "cut_short";

    private final Bookings bookings;
    private final Payments<Payment> payments;
    private final RefundParts parts;
    private final BookingSettings settings;
    private final Clock clock;

    PlanRefund(
            Bookings bookings, Payments<Payment> payments, RefundParts parts, BookingSettings settings, Clock clock) {
        this.bookings = bookings;
        this.payments = payments;
        this.parts = parts;
        this.settings = settings;
        this.clock = clock;
    }

    /// A request by staff to refund.
    ///
    /// @param amount null for the price of the ticked items, or without any for all that is left
    /// @param bearer as in the API; null for the facility
    public record Request(
            List<RefundChoice.Ticked> ticked,
            @Nullable Money amount,
            String reason,
            @Nullable String bearer,
            boolean byOperator,
            String actor) {}

    /// Money of one purpose from one payment.
    ///
    /// @param payment null for a fee that is not charged yet
    public record Source(@Nullable Payment payment, Purpose purpose, Money amount) {

        Way way() {
            if (payment == null) {
                return Way.WAIVED;
            }
            return payment.method() == Method.CASH ? Way.CASH : Way.ORIGINAL_PAYMENT;
        }
    }

    /// A possible refund, or the reason against it.
    public sealed interface Answer {}

    /// A refund that is possible.
    ///
    /// @param pieces the number of booked units whose fee it refunds in full
    public record Plan(List<Source> sources, int pieces, Bearer bearer, RefundPreview preview) implements Answer {}

    public record Denied(RefundRefusal why) implements Answer {}

    /// Returns what the request would do.
    @Transactional
    public Answer preview(UUID bookingId, Request request) {
        return plan(bookings.findLocked(bookingId).orElseThrow(), request);
    }

    Answer plan(Booking booking, Request request) {
        List<RefundPart> earlier = earlierParts(booking);
        List<Source> available = available(booking, earlier);
        if (available.isEmpty()) {
            return new Denied(RefundRefusal.NOTHING_TO_REFUND);
        }
        if (!request.byOperator()
                && clock.instant().isAfter(bookings.lastUsedAt(booking.id()).plus(settings.refundsWithin()))
                && booking.state() instanceof BookingState.Ended) {
            return new Denied(RefundRefusal.REFUND_TOO_LATE);
        }
        // The city makes good only money that the facility has earned.
        List<Bearer> bearers = request.byOperator() && available.stream().allMatch(source -> source.payment() != null)
                ? List.of(Bearer.FACILITY, Bearer.CITY)
                : List.of(Bearer.FACILITY);
        Bearer bearer = bearers.stream()
                .filter(each ->
                        request.bearer() == null || WireValues.wireValue(each).equals(request.bearer()))
                .findFirst()
                .orElse(null);
        if (bearer == null) {
            return new Denied(RefundRefusal.BEARER_NOT_POSSIBLE);
        }
        Money left = available.stream().map(Source::amount).reduce(Money::plus).orElseThrow();
        List<RefundableItem> items = items(booking, available, earlier);
        RefundChoice.Chosen chosen;
        switch (RefundChoice.of(items, left, request.ticked(), request.amount())) {
            case RefundChoice.Chosen possible -> chosen = possible;
            case RefundChoice.Refused(var why) -> {
                return new Denied(why);
            }
        }
        long ofDeposit = Math.max(
                chosen.items().stream()
                        .filter(item -> item.id().equals(DEPOSIT_ITEM))
                        .mapToLong(RefundedItem::amount)
                        .sum(),
                chosen.amount().amount() - sum(available, Purpose.FEE));
        List<Source> sources = Stream.concat(
                        take(available, Purpose.FEE, chosen.amount().amount() - ofDeposit).stream(),
                        take(available, Purpose.DEPOSIT, ofDeposit).stream())
                .toList();
        if (sources.isEmpty()) {
            return new Denied(RefundRefusal.NOTHING_TO_REFUND);
        }
        return new Plan(
                sources,
                chosen.items().stream()
                        .filter(item -> item.id().equals(FEE_ITEM))
                        .mapToInt(RefundedItem::quantity)
                        .sum(),
                bearer,
                new RefundPreview(
                        left,
                        items,
                        chosen.amount(),
                        RefundPreview.Destination.valueOf(RefundParts.wayOf(
                                        sources.stream().map(Source::way).toList())
                                .name()),
                        WireValues.wireValue(bearer),
                        bearers.stream()
                                .map(each -> new RefundPreview.Bearer(
                                        WireValues.wireValue(each), PartyAccounts.party(account(booking, each))))
                                .toList(),
                        List.of(new Entry(
                                account(booking, bearer),
                                CashRefunds.REFUND,
                                chosen.amount().negated())),
                        false));
    }

    /// Returns the sources for a part of the fee, or for all that is left of it.
    List<Source> ofFee(Booking booking, long amount) {
        return take(available(booking, earlierParts(booking)), Purpose.FEE, amount);
    }

    /// Returns the ledger account of a bearer.
    public static String account(Booking booking, Bearer bearer) {
        return bearer == Bearer.CITY ? "yike" : "facility:" + booking.facilityId();
    }

    private List<RefundPart> earlierParts(Booking booking) {
        return parts.of(booking.id()).stream()
                .filter(part -> part.status() != Status.FAILED)
                .toList();
    }

    /// Returns all money that can still be waived or refunded, in the order in which it is used.
    private List<Source> available(Booking booking, List<RefundPart> earlier) {
        List<Payment> all = payments.lockAll(booking.id());
        Charges charges = booking.charges();
        Stream<Source> uncharged = charges == null
                ? Stream.of()
                : Stream.of(new Source(null, Purpose.FEE, waivable(booking, charges, all)));
        Stream<Source> captured = all.stream()
                .map(payment -> new Source(
                        payment,
                        payment.purpose(),
                        earlier.stream()
                                .filter(part -> payment.id().equals(part.paymentId()))
                                .map(RefundPart::amount)
                                .reduce(payment.taken(), Money::minus)));
        return Stream.concat(uncharged, captured)
                .filter(source -> source.amount().isPositive())
                .toList();
    }

    /// Returns the part of the fee that will be charged later. Nothing is waived while the price awaits a first
    /// payment or the keeper's decision about a move.
    private static Money waivable(Booking booking, Charges charges, List<Payment> all) {
        Money none = Money.zero(charges.fee().currency());
        if (booking.state() instanceof BookingState.Upcoming) {
            boolean isBeingPaid =
                    booking.state() instanceof BookingState.Held && all.stream().anyMatch(Payment::isActive);
            return isBeingPaid || charges.requested() != null ? none : charges.fee();
        }
        Money held = all.stream().filter(Payment::holdsFee).map(Payment::amount).reduce(none, Money::plus);
        return all.stream()
                .filter(payment -> payment.purpose() == Purpose.FEE)
                .map(Payment::taken)
                .reduce(charges.fee(), Money::minus)
                .min(held);
    }

    private static List<RefundableItem> items(Booking booking, List<Source> available, List<RefundPart> earlier) {
        // A refund for units that were not handed out has also lowered the quantity.
        List<RefundPart> ofFee = earlier.stream()
                .filter(part -> part.purpose() == Purpose.FEE && !part.reason().equals(FEWER_UNITS))
                .toList();
        int quantity = booking.lines().size() == 1 ? booking.lines().getFirst().quantity() : 1;
        long fee = sum(available, Purpose.FEE);
        return Stream.of(
                        new RefundableItem(
                                FEE_ITEM,
                                null,
                                null,
                                quantity,
                                fee
                                        + ofFee.stream()
                                                .mapToLong(part -> part.amount().amount())
                                                .sum(),
                                Math.max(
                                        1,
                                        quantity
                                                - ofFee.stream()
                                                        .mapToInt(RefundPart::pieces)
                                                        .sum()),
                                fee),
                        new RefundableItem(DEPOSIT_ITEM, null, null, 1, sum(available, Purpose.DEPOSIT)))
                .filter(item -> item.price() > 0)
                .toList();
    }

    private static long sum(List<Source> sources, Purpose purpose) {
        return sources.stream()
                .filter(source -> source.purpose() == purpose)
                .mapToLong(source -> source.amount().amount())
                .sum();
    }

    private static List<Source> take(List<Source> available, Purpose purpose, long amount) {
        List<Source> taken = new ArrayList<>();
        long rest = amount;
        for (Source source : available) {
            if (source.purpose() == purpose && rest > 0) {
                Money part = source.amount().min(new Money(rest, source.amount().currency()));
                taken.add(new Source(source.payment(), purpose, part));
                rest -= part.amount();
            }
        }
        return taken;
    }
}
