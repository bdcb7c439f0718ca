package io.yike.booking.reserving.desk;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.facilities.domain.Pricing;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.BookingConsequences;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ChangeBooking;
import io.yike.booking.reserving.ChangeBooking.Cause;
import io.yike.booking.reserving.ClaimUnits;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.Corrections;
import io.yike.booking.reserving.CounterPayments;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.PaymentRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.ReportedTimeRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.UnitRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.UnitUnknown;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.CorrectionKind;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.refunds.PlanRefund;
import io.yike.booking.reserving.refunds.RefundBooking;
import io.yike.kit.id.Ids;
import io.yike.kit.time.ReportedTime;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Records that staff hand out units, or let a resident into a room. They may do so early, after a no-show, or with
/// fewer units than were booked, as long as no other booking needs the room or the units.
@Component
public class HandOutUnits {

    private final Bookings bookings;
    private final Claims claims;
    private final Book book;
    private final ChangeBooking changeBooking;
    private final UndoNoShow undoNoShow;
    private final CounterPayments counterPayments;
    private final BookingConsequences consequences;
    private final Corrections corrections;
    private final RefundBooking refundBooking;
    private final BookingSettings settings;
    private final Ids ids;
    private final Clock clock;

    HandOutUnits(
            Bookings bookings,
            Claims claims,
            Book book,
            ChangeBooking changeBooking,
            UndoNoShow undoNoShow,
            CounterPayments counterPayments,
            BookingConsequences consequences,
            Corrections corrections,
            RefundBooking refundBooking,
            BookingSettings settings,
            Ids ids,
            Clock clock) {
        this.bookings = bookings;
        this.claims = claims;
        this.book = book;
        this.changeBooking = changeBooking;
        this.undoNoShow = undoNoShow;
        this.counterPayments = counterPayments;
        this.consequences = consequences;
        this.corrections = corrections;
        this.refundBooking = refundBooking;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// A hand-out.
    ///
    /// @param units the units to hand out instead of the planned ones
    /// @param onlyNamed whether no other units go out, even if more are booked and free
    /// @param isCashReceived for a no-show: whether the keeper has received its deposit, and a fee that was never
    ///     paid
    /// @param happenedAt null for now
    public record Request(
            List<UUID> units,
            boolean onlyNamed,
            boolean isCashReceived,
            String actor,
            @Nullable Instant happenedAt) {}

    /// How the hand-out relates to the booked time.
    private enum Timing {
        ON_TIME,
        EARLY,
        /// It happened before the no-show deadline, and is reported after it.
        REPORTED_LATE,
        AFTER_NO_SHOW
    }

    /// The units that go out.
    ///
    /// @param given the claims with their units
    /// @param dropped the claims that get no unit
    /// @param refusal null if the hand-out is possible
    private record Choice(
            List<Claim> given,
            List<Claim> dropped,
            @Nullable BookingRefusal refusal) {

        static Choice refused(BookingRefusal why) {
            return new Choice(List.of(), List.of(), why);
        }
    }

    /// Hands out the units of a booking, and starts it. Returns empty if the booking does not exist.
    @Transactional
    public Optional<Decision> handOut(UUID bookingId, Request request) {
        return bookings.findLocked(bookingId)
                .map(booking -> ReportedTime.notBefore(request.happenedAt(), booking.createdAt(), clock.instant())
                        .map(at -> handOut(booking, request, at))
                        .orElseGet(() -> new Decision.Denied(ReportedTimeRefusal.HAPPENED_AT_INVALID)));
    }

    private Decision handOut(Booking booking, Request request, Instant at) {
        Timing timing = timing(booking, at);
        Decision begun = begin(booking, timing, at);
        if (begun instanceof Decision.Denied) {
            return begun;
        }
        boolean wasNoShow = booking.state() instanceof BookingState.NoShow;
        if (counterPayments.blocksHandOut(booking) && !(wasNoShow && request.isCashReceived())) {
            return new Decision.Denied(PaymentRefusal.PAYMENT_REQUIRED);
        }
        Set<UUID> resourceIds =
                claimsOf(booking).stream().map(Claim::resourceId).collect(Collectors.toSet());
        if (timing == Timing.REPORTED_LATE) {
            undoNoShow.lockOthers(resourceIds, booking);
        }
        Map<UUID, List<UUID>> units = claims.lockUnits(resourceIds);
        List<Claim> own = claimsOf(booking);
        List<Claim> wanted =
                own.stream().filter(claim -> !claim.out() && !claim.isOfRoom()).toList();
        if (wanted.isEmpty() && begun instanceof Decision.Ignored) {
            // This is a repeated request, such as a retry after a lost response.
            return own.stream().map(Claim::unitId).toList().containsAll(request.units())
                    ? begun
                    : new Decision.Denied(StateRefusal.BOOKING_BEGUN);
        }
        Choice choice = choose(wanted, units, request);
        Optional<BookingRefusal> refusal =
                Optional.ofNullable(choice.refusal()).or(() -> claim(own, choice, units, timing));
        if (refusal.isPresent()) {
            return new Decision.Denied(
                    timing == Timing.EARLY && refusal.get() instanceof UnitRefusal
                            ? tooEarly(booking, resourceIds)
                            : refusal.get());
        }
        choice.given().forEach(claim -> claims.handOut(ids.next(), claim, at, request.actor()));
        if (wasNoShow) {
            bookings.saveCharges(counterPayments.settleRevival(booking, request.isCashReceived()));
        }
        return start(booking, choice.dropped(), timing, at, request.actor());
    }

    private Timing timing(Booking booking, Instant at) {
        if (booking.state() instanceof BookingState.NoShow) {
            // A visit becomes a no-show by its worker's report, before the deadline.
            return !booking.isVisit() && at.isBefore(consequences.noShowDeadline(booking))
                    ? Timing.REPORTED_LATE
                    : Timing.AFTER_NO_SHOW;
        }
        return booking.state() instanceof BookingState.Confirmed
                        && at.isBefore(booking.span().start().minus(settings.handOutBefore()))
                ? Timing.EARLY
                : Timing.ON_TIME;
    }

    private Decision begin(Booking booking, Timing timing, Instant at) {
        return switch (timing) {
            case ON_TIME -> booking.begin(at);
            case EARLY -> booking.startingAt(at.truncatedTo(ChronoUnit.MINUTES)).begin(at);
            case REPORTED_LATE -> booking.undoNoShow(at, consequences.noShowDeadline(booking));
            case AFTER_NO_SHOW -> booking.revive(clock.instant());
        };
    }

    /// Assigns the named units to claims, and then free ones to the other claims.
    private Choice choose(List<Claim> wanted, Map<UUID, List<UUID>> units, Request request) {
        Set<UUID> unavailable = new HashSet<>(claims.bookingIdsByUnit(
                        units.values().stream().flatMap(List::stream).toList())
                .keySet());
        List<Claim> given = new ArrayList<>();
        List<Claim> unassigned = new ArrayList<>(wanted);
        for (int index = 0; index < request.units().size(); index++) {
            UUID unit = request.units().get(index);
            Optional<Claim> claim = unassigned.stream()
                    .filter(it -> units.getOrDefault(it.resourceId(), List.of()).contains(unit))
                    .min(Comparator.comparing(it -> !it.unitId().equals(unit)));
            if (claim.isEmpty() || request.units().indexOf(unit) < index) {
                return Choice.refused(new UnitUnknown(index));
            }
            if (!unavailable.add(unit)) {
                return Choice.refused(UnitRefusal.UNIT_IS_OUT);
            }
            unassigned.remove(claim.get());
            given.add(claim.get().withUnit(unit));
        }
        boolean namesSome = !given.isEmpty();
        List<Claim> dropped = new ArrayList<>();
        for (Claim claim : unassigned) {
            Optional<UUID> unit = units.getOrDefault(claim.resourceId(), List.of()).stream()
                    .filter(it -> !unavailable.contains(it) && !(namesSome && request.onlyNamed()))
                    .min(Comparator.comparing(it -> !it.equals(claim.unitId())));
            if (unit.isPresent()) {
                unavailable.add(unit.get());
                given.add(claim.withUnit(unit.get()));
            } else if (namesSome) {
                dropped.add(claim);
            } else {
                return Choice.refused(UnitRefusal.UNIT_IS_OUT);
            }
        }
        return new Choice(given, dropped, null);
    }

    /// Claims the chosen units and the rooms from now on, and gives other bookings other units where needed.
    ///
    /// @return the refusal; empty on success
    private Optional<BookingRefusal> claim(List<Claim> own, Choice choice, Map<UUID, List<UUID>> units, Timing timing) {
        Instant now = clock.instant();
        List<Claim> out = Stream.concat(choice.given().stream(), own.stream().filter(Claim::isOfRoom))
                .map(claim -> timing == Timing.AFTER_NO_SHOW
                                || now.isBefore(claim.blocked().start())
                        ? claim.withSpan(new Span(now, claim.blocked().end()))
                        : claim)
                .map(Claim::handedOut)
                .toList();
        Set<UUID> droppedIds = choice.dropped().stream().map(Claim::id).collect(Collectors.toSet());
        UnaryOperator<List<Claim>> others = all ->
                all.stream().filter(claim -> !droppedIds.contains(claim.id())).toList();
        List<Claim> active = others.apply(claims.expected(units.keySet(), now));
        if (timing == Timing.REPORTED_LATE) {
            if (!undoNoShow.claimAgain(units, active, out)) {
                return Optional.of(UnitRefusal.UNIT_NEEDED);
            }
            claims.remove(choice.dropped());
            return Optional.empty();
        }
        // Overdue units may leave too few for all planned bookings. Then the first resident who comes on time is
        // served.
        Optional<List<Claim>> changed = ClaimUnits.reallocate(units, active, out)
                .or(() -> timing == Timing.ON_TIME
                        ? ClaimUnits.reallocate(units, others.apply(claims.stored(units.keySet(), now)), out)
                        : Optional.empty());
        if (changed.isEmpty()) {
            return Optional.of(UnitRefusal.UNIT_NEEDED);
        }
        claims.remove(choice.dropped());
        claims.change(changed.get());
        if (timing == Timing.AFTER_NO_SHOW) {
            claims.restore(out);
        }
        return Optional.empty();
    }

    /// Records what differs from the plan, and starts the booking.
    private Decision start(Booking booking, List<Claim> dropped, Timing timing, Instant at, String actor) {
        if (timing == Timing.EARLY || timing == Timing.AFTER_NO_SHOW) {
            corrections.add(
                    booking, timing == Timing.EARLY ? CorrectionKind.LENT_EARLY : CorrectionKind.REVIVED, actor);
        }
        long waived = dropped.isEmpty() ? 0 : drop(bookings.find(booking.id()).orElseThrow(), dropped, actor);
        Booking current = bookings.find(booking.id()).orElseThrow();
        Decision begun = changeBooking.saveDecision(current, Cause.OTHER, begin(current, timing, at));
        if (timing != Timing.ON_TIME) {
            begun.findBooking().ifPresent(consequences::issueCode);
        }
        if (waived == 0) {
            return begun;
        }
        // A waiver before the start would release payments that are needed again if the hand-out is undone.
        refundBooking.giveBack(begun.findBooking().orElseThrow(), waived, PlanRefund.FEWER_UNITS, actor);
        return new Decision.Ignored(bookings.find(booking.id()).orElseThrow());
    }

    /// Lowers the booking's quantities, and returns the price of the dropped units. A line of which nothing is left
    /// keeps its quantity.
    private long drop(Booking booking, List<Claim> dropped, String actor) {
        dropped.stream().collect(Collectors.groupingBy(Claim::line)).forEach((line, ofLine) -> {
            int left = booking.lines().get(line).quantity() - ofLine.size();
            if (left > 0) {
                bookings.setQuantity(booking.id(), line, left);
            }
        });
        corrections.add(booking, CorrectionKind.FEWER_UNITS, actor);
        return priceOf(dropped, refundBooking.afterRefunds(booking));
    }

    /// Returns the share of the agreed price that these claims have, in minor units. Lines are weighted by the
    /// tariff.
    private long priceOf(List<Claim> dropped, Booking booking) {
        Charges charges = booking.charges();
        if (charges == null) {
            return 0;
        }
        List<RequestedResource> lines = book.requestedLines(booking);
        Pricing.Use use = book.useOf(booking);
        IntToLongFunction weight = line -> lines.size() == 1
                ? 1
                : Optional.ofNullable(lines.get(line).resource().profile().pricing())
                        .map(pricing -> pricing.fee(use).amount())
                        .orElse(0L);
        long whole = IntStream.range(0, lines.size())
                .mapToLong(line -> weight.applyAsLong(line) * lines.get(line).quantity())
                .sum();
        long part = dropped.stream().mapToInt(Claim::line).mapToLong(weight).sum();
        return whole == 0 ? 0 : Charges.share(charges.price().amount(), part, whole);
    }

    /// Names the end of the last booking that comes before this one.
    private BookingRefusal tooEarly(Booking booking, Set<UUID> resourceIds) {
        Instant now = clock.instant();
        Instant start = booking.span().start();
        return new BookingRefusal.TooEarly(claims.expected(resourceIds, now).stream()
                .map(claim -> claim.blocked().end())
                .filter(end -> end.isAfter(now) && !end.isAfter(start))
                .max(Comparator.naturalOrder())
                .orElse(start));
    }

    /// Returns the booking's claims for its time. For a no-show, these are the released claims.
    private List<Claim> claimsOf(Booking booking) {
        List<Claim> all = booking.state() instanceof BookingState.NoShow
                ? claims.latestOf(Set.of(booking.id())).getOrDefault(booking.id(), List.of())
                : claims.of(booking.id());
        return all.stream()
                .filter(claim -> claim.blocked().overlaps(booking.span()))
                .toList();
    }
}
