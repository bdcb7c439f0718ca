package io.yike.booking.reserving.adapter;

import io.yike.booking.payments.Method;
import io.yike.booking.payments.Payment;
import io.yike.booking.payments.RefundParts;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.CounterPayments;
import io.yike.booking.reserving.Disruptions;
import io.yike.booking.reserving.Loans;
import io.yike.booking.reserving.Substitutions;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState.Cancelled;
import io.yike.booking.reserving.domain.BookingState.Confirmed;
import io.yike.booking.reserving.domain.BookingState.Held;
import io.yike.booking.reserving.domain.BookingState.NotApproved;
import io.yike.booking.reserving.domain.BookingState.Requested;
import io.yike.booking.reserving.domain.CancelTerms;
import io.yike.booking.reserving.domain.CancellationReason;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.PriceLimit;
import io.yike.booking.visits.Visits;
import io.yike.booking.visits.domain.Visit;
import io.yike.booking.wire.Prices;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.model.BookingCancellationReasonJson;
import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.BookingLineJson;
import io.yike.contracts.booking.model.BookingPaymentJson;
import io.yike.contracts.booking.model.BookingRefundJson;
import io.yike.contracts.booking.model.BookingStateJson;
import io.yike.contracts.booking.model.CancellationJson;
import io.yike.contracts.booking.model.CancellationTermsJson;
import io.yike.contracts.booking.model.ChargesJson;
import io.yike.contracts.booking.model.ClaimedUnitJson;
import io.yike.contracts.booking.model.ConsentJson;
import io.yike.contracts.booking.model.PaymentMethodJson;
import io.yike.contracts.booking.model.PriceJson;
import io.yike.contracts.booking.model.RefusalJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.paidfirst.CheckoutRefunds;
import io.yike.payments.paidfirst.RefundTotals;
import io.yike.payments.steps.Payments;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Maps bookings to their API types.
@Component
class BookingWire {

    private final Disruptions disruptions;
    private final Claims claims;
    private final Payments<Payment> payments;
    private final CounterPayments counterPayments;
    private final CheckoutRefunds checkoutRefunds;
    private final Visits visits;
    private final CurrentCaller currentCaller;
    private final Loans loans;
    private final Substitutions substitutions;
    private final Bookings stored;

    BookingWire(
            Disruptions disruptions,
            Claims claims,
            Payments<Payment> payments,
            CounterPayments counterPayments,
            CheckoutRefunds checkoutRefunds,
            Visits visits,
            CurrentCaller currentCaller,
            Loans loans,
            Substitutions substitutions,
            Bookings stored) {
        this.substitutions = substitutions;
        this.stored = stored;
        this.disruptions = disruptions;
        this.claims = claims;
        this.payments = payments;
        this.counterPayments = counterPayments;
        this.checkoutRefunds = checkoutRefunds;
        this.visits = visits;
        this.currentCaller = currentCaller;
        this.loans = loans;
    }

    BookingJson wire(Booking booking) {
        return wire(List.of(booking)).getFirst();
    }

    List<BookingJson> wire(List<Booking> bookings) {
        Map<UUID, List<Claim>> claimed =
                claims.latestOf(bookings.stream().map(Booking::id).toList());
        Map<UUID, List<Payment>> paid = payments.list(bookings.stream()
                .filter(it -> it.charges() != null)
                .map(Booking::id)
                .toList());
        Map<UUID, RefundTotals> refunds = checkoutRefunds.totals(paid.values().stream()
                .flatMap(List::stream)
                .filter(it -> it.method() == Method.CHECKOUT && it.state() instanceof PaymentState.Released)
                .map(Payment::id)
                .toList());
        Set<UUID> moved =
                disruptions.movedByKeeper(bookings.stream().map(Booking::id).toList());
        Set<UUID> relocated =
                disruptions.relocated(bookings.stream().map(Booking::id).toList());
        Set<UUID> delayed =
                disruptions.stillDelayed(bookings.stream().map(Booking::id).toList());
        Set<UUID> byDays = loans.byDays(bookings.stream().map(Booking::id).toList());
        Map<UUID, Visit> atHome = visits.of(
                bookings.stream().filter(Booking::isVisit).map(Booking::id).toList());
        Map<UUID, UUID> booked = substitutions.bookedResources(bookings);
        Map<UUID, Instant> lastDates = stored.lastDatesOfSeries(bookings.stream()
                .filter(Booking::isVisit)
                .map(Booking::seriesId)
                .filter(Objects::nonNull)
                .toList());
        return bookings.stream()
                .map(booking -> wire(
                                booking,
                                claimed.getOrDefault(booking.id(), List.of()),
                                paid.getOrDefault(booking.id(), List.of()),
                                refunds)
                        .movedByKeeper(moved.contains(booking.id()) ? true : null)
                        .relocated(relocated.contains(booking.id()) ? true : null)
                        .delayed(delayed.contains(booking.id()) ? true : null)
                        .byDays(byDays.contains(booking.id()) ? true : null)
                        .visit(
                                booking.isVisit()
                                        ? VisitWire.visit(
                                                        booking,
                                                        atHome.get(booking.id()),
                                                        paid.getOrDefault(booking.id(), List.of()),
                                                        currentCaller.get().subject())
                                                .bookedResourceId(booked.get(booking.id()))
                                                .lastDateAt(
                                                        booking.seriesId() == null
                                                                ? null
                                                                : WireValues.timeOrNull(
                                                                        lastDates.get(booking.seriesId())))
                                        : null))
                .toList();
    }

    private BookingJson wire(
            Booking booking, List<Claim> claimed, List<Payment> paid, Map<UUID, RefundTotals> refunds) {
        var charges = booking.charges();
        var consent = booking.consent();
        return new BookingJson(
                        booking.id(),
                        booking.facilityId(),
                        booking.residentId(),
                        WireValues.time(booking.span().start()),
                        WireValues.time(booking.span().end()),
                        booking.people(),
                        IntStream.range(0, booking.lines().size())
                                .mapToObj(line -> line(booking, line, claimed))
                                .toList(),
                        BookingStateJson.fromValue(booking.state().wireValue()),
                        booking.version(),
                        WireValues.time(booking.createdAt()))
                .residentName(booking.residentName())
                .sign(booking.sign())
                .deskCode(booking.deskCode())
                .heldUntil(booking.state() instanceof Held(var until) ? WireValues.time(until) : null)
                .decideBy(booking.state() instanceof Requested(var until, var _) ? WireValues.time(until) : null)
                .presentTime(
                        booking.state() instanceof Requested(var _, Span present) && present != null
                                ? new TimeWindowJson(WireValues.time(present.start()), WireValues.time(present.end()))
                                : null)
                .refused(booking.state() instanceof NotApproved refused ? refusal(refused) : null)
                .cancellationReason(
                        booking.state() instanceof Cancelled(var _, var _, var why) && why != null
                                ? BookingCancellationReasonJson.fromValue(WireValues.wireValue(why))
                                : null)
                .notMoved(booking.state() instanceof Confirmed(NotApproved why) && why != null ? refusal(why) : null)
                .consent(
                        consent == null
                                ? null
                                : new ConsentJson(
                                        ConsentJson.ByEnum.fromValue(WireValues.wireValue(consent.by())),
                                        WireValues.time(consent.at())))
                .bookedBy(consent == null ? null : booking.bookedBy())
                .seriesId(booking.seriesId())
                .charges(
                        charges == null
                                ? null
                                : new ChargesJson(Prices.of(charges.fee()), Prices.of(charges.deposit())))
                .canPayAtCounter(
                        (charges != null
                                        && booking.state() instanceof Held
                                        && counterPayments.isOffered(
                                                booking,
                                                Refusals.isKeeperOf(currentCaller.get(), booking.facilityId())))
                                ? true
                                : null)
                .dueAtCounter(
                        (charges != null && CounterPayments.isUnpaid(booking, paid))
                                ? Prices.of(charges.dueAtCounter())
                                : null)
                .kept(
                        booking.state() instanceof Cancelled(Money kept, var _, var _) && kept != null
                                ? Prices.of(kept)
                                : null)
                .payments(
                        charges == null
                                ? null
                                : paid.stream()
                                        .map(it -> payment(it, refunds.getOrDefault(it.id(), RefundTotals.NONE)))
                                        .toList());
    }

    private static RefusalJson refusal(NotApproved refused) {
        return new RefusalJson(RefusalJson.ReasonEnum.fromValue(WireValues.wireValue(refused.why())))
                .note(refused.note());
    }

    /// Maps a payment to its API type. A checkout payment is shown as released only once its refund has reached
    /// the payer.
    private static BookingPaymentJson payment(Payment payment, RefundTotals refunds) {
        return new BookingPaymentJson(
                        BookingPaymentJson.PurposeEnum.fromValue(WireValues.wireValue(payment.purpose())),
                        payment.method() == Method.CASH ? PaymentMethodJson.CASH : PaymentMethodJson.PROVIDER,
                        Prices.of(payment.amount()),
                        switch (payment.state()) {
                            case PaymentState.Pending _ -> BookingPaymentJson.StateEnum.PENDING;
                            case PaymentState.Authorised _ -> BookingPaymentJson.StateEnum.AUTHORISED;
                            case PaymentState.Refused _ -> BookingPaymentJson.StateEnum.REFUSED;
                            case PaymentState.Capturing _ -> BookingPaymentJson.StateEnum.CAPTURING;
                            case PaymentState.Captured _, PaymentState.Refunding _, PaymentState.Refunded _ ->
                                BookingPaymentJson.StateEnum.CAPTURED;
                            case PaymentState.CaptureRefused _ -> BookingPaymentJson.StateEnum.CAPTURE_REFUSED;
                            case PaymentState.Doubtful _, PaymentState.Releasing _ ->
                                BookingPaymentJson.StateEnum.RELEASING;
                            case PaymentState.Released _
                            when refunds.owed() > 0 -> BookingPaymentJson.StateEnum.RELEASING;
                            case PaymentState.Released _, PaymentState.NeverHeld _ ->
                                BookingPaymentJson.StateEnum.RELEASED;
                        })
                .until(WireValues.timeOrNull(payment.extendsTo()))
                .from(WireValues.timeOrNull(payment.startsAt()))
                .checkout(payment.method() == Method.CHECKOUT ? true : null)
                .neverPaid(
                        (payment.state() instanceof PaymentState.Doubtful
                                        || payment.state() instanceof PaymentState.NeverHeld)
                                ? true
                                : null)
                .payBy(payment.awaitsPayer() ? WireValues.timeOrNull(payment.payBy()) : null)
                .taken(
                        payment.taken().isZero() || payment.state() instanceof PaymentState.Capturing
                                ? null
                                : Prices.of(payment.taken()))
                .refunded(payment.refunded().isZero() ? null : Prices.of(payment.refunded()));
    }

    private static BookingLineJson line(Booking booking, int line, List<Claim> claimed) {
        return new BookingLineJson(
                booking.lines().get(line).resourceId(),
                booking.lines().get(line).quantity(),
                claimed.stream()
                        .filter(claim -> claim.line() == line && claim.blocked().overlaps(booking.span()))
                        .map(claim -> new ClaimedUnitJson(claim.unitId(), claim.out()))
                        .toList());
    }

    /// @param isForStaff whether the reader may see who recorded it
    static BookingRefundJson wire(RefundParts.BookingRefund refund, boolean isForStaff) {
        RefundParts.RefundPart first = refund.parts().getFirst();
        return new BookingRefundJson(
                        first.refundId(),
                        Prices.of(refund.amount()),
                        first.reason(),
                        WireValues.wireValue(first.bearer()),
                        WireValues.wireValue(refund.way()),
                        BookingRefundJson.StatusEnum.fromValue(WireValues.wireValue(refund.status())),
                        WireValues.time(first.at()))
                .by(isForStaff ? first.actor() : null);
    }

    static CancellationTermsJson wire(CancelTerms terms) {
        return new CancellationTermsJson(Prices.of(terms.refund()), Prices.of(terms.kept()), Prices.of(terms.deposit()))
                .changesAt(WireValues.timeOrNull(terms.changesAt()))
                .countsAsNoShow(terms.countsAsNoShow());
    }

    /// Returns the cancellation fee that the caller agreed to.
    static PriceLimit keptAtMost(@Nullable CancellationJson cancellation) {
        return limit(cancellation == null ? null : cancellation.getKeptAtMost());
    }

    static @Nullable CancellationReason reason(@Nullable CancellationJson cancellation) {
        var reason = cancellation == null ? null : cancellation.getReason();
        return reason == null ? null : WireValues.constant(CancellationReason.class, reason.getValue());
    }

    static PriceLimit limit(@Nullable PriceJson price) {
        return price == null ? PriceLimit.NO_CHARGE : new PriceLimit(new Money(price.getAmount(), price.getCurrency()));
    }
}
