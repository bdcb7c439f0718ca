package io.yike.booking.reserving;

import io.yike.booking.payments.Method;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Decision;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Pays for all dates of a series at once, and lets the keeper decide on all of them at once.
@Component
public class ConfirmSeries {

    private final Bookings bookings;
    private final ConfirmBooking confirmBooking;
    private final ChangeBooking changeBooking;
    private final CounterPayments counterPayments;

    ConfirmSeries(
            Bookings bookings,
            ConfirmBooking confirmBooking,
            ChangeBooking changeBooking,
            CounterPayments counterPayments) {
        this.bookings = bookings;
        this.confirmBooking = confirmBooking;
        this.changeBooking = changeBooking;
        this.counterPayments = counterPayments;
    }

    /// Confirms every held date, and records a keeper's cash for the unpaid ones. All of them have the same resources,
    /// so a refusal of the first stops the rest.
    ///
    /// @param paymentChoice null if the dates are free, or are paid at the counter
    /// @return the refusal; empty on success
    @Transactional
    public Optional<BookingRefusal> confirm(
            UUID seriesId,
            ConfirmBooking.@Nullable PaymentChoice paymentChoice,
            boolean isPaidLater,
            boolean byKeeper) {
        List<Booking> series = bookings.lockSeries(seriesId);
        if (series.stream().allMatch(booking -> booking.state() instanceof BookingState.Ended)) {
            return Optional.of(StateRefusal.BOOKING_ENDED);
        }
        Set<UUID> paidNow = byKeeper && paymentChoice != null ? counterPayments.unpaid(series) : Set.of();
        for (Booking booking : series) {
            if (booking.state() instanceof BookingState.Held || paidNow.contains(booking.id())) {
                Optional<Decision> decision = isPaidLater
                        ? confirmBooking.confirmUnpaid(booking.id(), byKeeper)
                        : confirmBooking.confirm(booking.id(), paymentChoice, byKeeper);
                if (decision.orElseThrow() instanceof Decision.Denied(var why)) {
                    return Optional.of(why);
                }
            }
        }
        if (paymentChoice != null && paymentChoice.method() == Method.CHECKOUT) {
            bookings.payTogether(seriesId);
        }
        return Optional.empty();
    }

    /// Applies the keeper's decision to every date that awaits one.
    @Transactional
    public void decide(UUID seriesId, Function<Booking, Decision> decision) {
        bookings.lockSeries(seriesId).stream()
                .filter(booking -> booking.state() instanceof BookingState.Requested)
                .forEach(booking -> changeBooking.change(booking.id(), decision));
    }
}
