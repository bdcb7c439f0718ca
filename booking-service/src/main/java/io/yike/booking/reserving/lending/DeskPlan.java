package io.yike.booking.reserving.lending;

import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.DeskAllocation.Placement;
import io.yike.booking.reserving.domain.DeskLoan;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What becomes of the units that a keeper lends. Nothing of it is stored yet.
///
/// @param lendings in the order of the requests
public record DeskPlan(List<Lending> lendings, String currency) {

    /// A unit for a borrower whose record is new, or locked by the caller.
    public record Request(Borrower borrower, DeskLoan loan) {}

    /// What becomes of one unit.
    public sealed interface Lending {

        /// The unit is handed out.
        ///
        /// @param warnings the codes of the rules that would refuse a resident's own booking
        /// @param hasSuccessors whether other bookings are still to get units of the tool
        record Lent(Bookings.NewBooking steps, Placement placement, List<String> warnings, boolean hasSuccessors)
                implements Lending {

            public Booking booking() {
                return steps.booking();
            }
        }

        /// The unit stays where it is.
        ///
        /// @param end when it would have been due, if that is known
        /// @param latestEnd the latest end that other bookings allow, if they are the reason and allow any
        record NotLent(
                BookingRefusal why,
                @Nullable Instant end,
                @Nullable Instant latestEnd) implements Lending {

            NotLent(BookingRefusal why) {
                this(why, null, null);
            }
        }
    }

    public List<Lending.Lent> lent() {
        return lendings.stream()
                .filter(Lending.Lent.class::isInstance)
                .map(Lending.Lent.class::cast)
                .toList();
    }

    /// Returns why the first unit that is not lent is refused.
    Optional<BookingRefusal> findRefusal() {
        return lendings.stream()
                .flatMap(lending -> lending instanceof Lending.NotLent it ? Stream.of(it.why()) : Stream.empty())
                .findFirst();
    }

    /// Adds up the fees or the deposits of the units that are lent.
    public Money total(Function<Charges, Money> part) {
        return lent().stream()
                .flatMap(lent -> Stream.ofNullable(lent.booking().charges()))
                .map(part)
                .reduce(Money.zero(currency), Money::plus);
    }
}
