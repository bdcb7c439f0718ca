package io.yike.booking.reserving.domain;

import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The state of a booking.
public sealed interface BookingState {

    /// Returns the state's value in the database and the API.
    String wireValue();

    /// Returns the deadline for the resident's confirmation or the keeper's decision, if the state has one.
    default Optional<Instant> findDeadline() {
        return switch (this) {
            case Held(Instant until) -> Optional.of(until);
            case Requested(Instant until, var _) -> Optional.of(until);
            case Confirmed _, Begun _, Ended _ -> Optional.empty();
        };
    }

    /// The states of a booking that has neither started nor ended.
    sealed interface Upcoming extends BookingState {}

    /// The states of a booking that has started and not ended.
    sealed interface Begun extends BookingState {

        Instant since();
    }

    /// The states of a booking that has ended, and so claims no unit.
    sealed interface Ended extends BookingState {}

    /// The time is reserved, and the resident must confirm the booking before `until`.
    record Held(Instant until) implements Upcoming {

        @Override
        public String wireValue() {
            return "held";
        }
    }

    /// The booking awaits the keeper's decision, which is due at `until`.
    ///
    /// @param confirmedTime the confirmed time that it keeps until the keeper approves a move; null for a new
    ///     booking
    record Requested(Instant until, @Nullable Span confirmedTime) implements Upcoming {

        @Override
        public String wireValue() {
            return "requested";
        }
    }

    /// The booking is confirmed and has not started.
    ///
    /// @param moveRefusal why the keeper refused the latest move; null if no move was refused
    record Confirmed(@Nullable NotApproved moveRefusal) implements Upcoming {

        public Confirmed() {
            this(null);
        }

        @Override
        public String wireValue() {
            return "confirmed";
        }
    }

    /// The door was opened, or the items were handed out.
    record InUse(Instant since) implements Begun {

        @Override
        public String wireValue() {
            return "in_use";
        }
    }

    /// The booked time is over, and items are not returned yet.
    record Overdue(Instant since) implements Begun {

        @Override
        public String wireValue() {
            return "overdue";
        }
    }

    record Completed() implements Ended {

        @Override
        public String wireValue() {
            return "completed";
        }
    }

    /// The resident did not confirm the booking in time.
    record Expired() implements Ended {

        @Override
        public String wireValue() {
            return "expired";
        }
    }

    /// The keeper refused the booking, or did not decide in time.
    ///
    /// @param note the keeper's message to the resident
    record NotApproved(KeeperRefusal why, @Nullable String note) implements Ended {

        @Override
        public String wireValue() {
            return "refused";
        }
    }

    /// The resident or the keeper cancelled the booking.
    ///
    /// @param kept the part of the fee that the facility keeps; null if the booking was free
    /// @param late whether the resident cancelled after the start time, which counts as a no-show
    /// @param why null unless staff gave a reason
    record Cancelled(
            @Nullable Money kept, boolean late, @Nullable CancellationReason why) implements Ended {

        public Cancelled(@Nullable Money kept, boolean late) {
            this(kept, late, null);
        }

        @Override
        public String wireValue() {
            return "cancelled";
        }
    }

    /// The resident did not start the booking in time.
    record NoShow() implements Ended {

        @Override
        public String wireValue() {
            return "no_show";
        }
    }
}
