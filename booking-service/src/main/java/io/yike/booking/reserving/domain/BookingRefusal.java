package io.yike.booking.reserving.domain;

import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.visits.domain.VisitRefusal;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/// The reason why a booking cannot be created or changed.
public sealed interface BookingRefusal {

    /// The booking's state does not allow the command.
    enum StateRefusal implements BookingRefusal {
        BOOKING_ENDED,
        BOOKING_BEGUN,
        BOOKING_NOT_BEGUN,
        BOOKING_NOT_CONFIRMED,
        BOOKING_NOT_REQUESTED,
        NOT_CHANGEABLE,
        /// The booking's first payment is in progress, and the new time has a different price.
        PRICE_DIFFERS,
        /// The booking has no such step, or the step can no longer be undone.
        NOTHING_TO_CORRECT
    }

    /// Another booking has the room or the units before this one starts.
    record TooEarly(Instant freeFrom) implements BookingRefusal {}

    /// A line cannot be booked at any time.
    enum LineRefusal {
        RESOURCE_UNKNOWN,
        RESOURCE_TWICE,
        RESOURCE_RETIRED,
        QUANTITY_TOO_LARGE,
        TOO_MANY_PEOPLE,
        GROUP_REQUIRED
    }

    record BadLine(LineRefusal why, int line) implements BookingRefusal {}

    /// A resource's rules forbid the time.
    ///
    /// @param line the index of that resource's line
    record BadTime(TimeRefusal why, int line) implements BookingRefusal {}

    /// The time is already booked.
    ///
    /// @param next the next free times
    record Taken(List<Span> next) implements BookingRefusal {

        public Taken {
            next = List.copyOf(next);
        }
    }

    /// A fair-use rule refuses the booking.
    record FairUseViolated(FairUse.Violation why) implements BookingRefusal {}

    /// A rule of visits refuses the booking or the worker's step.
    record VisitRefused(VisitRefusal why) implements BookingRefusal {}

    enum PaymentRefusal implements BookingRefusal {
        /// The booking has a price, but the request names no payment method.
        PAYMENT_REQUIRED,
        PAYMENT_METHOD_NOT_OFFERED
    }

    /// The change costs this much extra, and the caller has not agreed to pay it.
    record CostsMore(Money extraFee) implements BookingRefusal {}

    /// The cancellation fee is higher than the one that the resident agreed to.
    record TermsChanged(Money kept) implements BookingRefusal {}

    enum UnitRefusal implements BookingRefusal {
        /// A unit of the booking is still handed out, and no other unit is free.
        UNIT_IS_OUT,
        /// Another booking needs the unit, and cannot get a different one.
        UNIT_NEEDED
    }

    /// The borrower has reserved the tool, so that booking is to be handed out.
    record ReservedAlready(UUID bookingId) implements BookingRefusal {}

    /// These records may be those of the new borrower.
    record BorrowerExists(List<UUID> residentIds) implements BookingRefusal {}

    enum LoanRefusal implements BookingRefusal {
        BORROWER_UNKNOWN,
        UNIT_OUT_OF_SERVICE,
        LOAN_DATES_INVALID,
        /// The booking is not a running loan of tools with `loanDays`.
        NOT_RENEWABLE,
        RENEWALS_USED,
        RENEWAL_OVERDUE,
        /// The renewal would not end when the caller expects.
        RENEWAL_CHANGED
    }

    enum ReportedTimeRefusal implements BookingRefusal {
        /// The reported time of the hand-out or return is impossible.
        HAPPENED_AT_INVALID
    }

    /// A named unit cannot be handed out for this booking, or is not handed out to it.
    ///
    /// @param index the unit's index in the request
    record UnitUnknown(int index) implements BookingRefusal {}
}
