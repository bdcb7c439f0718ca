package io.yike.booking.reserving.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.booking.reserving.domain.Booking.Line;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingState.Cancelled;
import io.yike.booking.reserving.domain.BookingState.Completed;
import io.yike.booking.reserving.domain.BookingState.Confirmed;
import io.yike.booking.reserving.domain.BookingState.Expired;
import io.yike.booking.reserving.domain.BookingState.Held;
import io.yike.booking.reserving.domain.BookingState.InUse;
import io.yike.booking.reserving.domain.BookingState.NoShow;
import io.yike.booking.reserving.domain.BookingState.NotApproved;
import io.yike.booking.reserving.domain.BookingState.Overdue;
import io.yike.booking.reserving.domain.BookingState.Requested;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BookingTest {

    private static final Instant START = Instant.parse("2026-11-26T10:00:00Z");
    private static final Span SPAN = new Span(START, START.plus(Duration.ofHours(1)));
    private static final Instant LATE = SPAN.end().plusSeconds(1);
    private static final UUID ID = new UUID(0, 1);

    private static final List<BookingState> STATES = List.of(
            new Held(START.minusSeconds(600)),
            new Requested(START.minusSeconds(600), null),
            new Confirmed(),
            new InUse(START),
            new Overdue(START),
            new Completed(),
            new Expired(),
            new NotApproved(KeeperRefusal.OTHER, null),
            new Cancelled(null, false),
            new NoShow());

    private static Booking inState(BookingState state) {
        return new Booking(
                ID,
                ID,
                ID,
                null,
                null,
                SPAN,
                1,
                List.of(new Line(ID, 1)),
                false,
                state,
                "somebody",
                null,
                null,
                null,
                1,
                START);
    }

    @Test
    void theReadmeListsEveryStateChange() throws IOException {
        Map<String, Function<Booking, Decision>> triggers = new LinkedHashMap<>();
        Span other = new Span(LATE, LATE.plusSeconds(60));
        triggers.put("confirmed", booking -> booking.confirm(null));
        triggers.put("confirmed, needs approval", booking -> booking.confirm(START));
        triggers.put("approved", Booking::approve);
        triggers.put("refused", booking -> booking.refuse(KeeperRefusal.OTHER, null));
        triggers.put("moved", booking -> booking.move(other, null));
        triggers.put("moved, needs approval", booking -> booking.move(other, START));
        triggers.put("end changed", booking -> booking.endAt(LATE, false));
        triggers.put("end changed by the keeper", booking -> booking.endAt(LATE, true));
        triggers.put("left early, no item is out", booking -> booking.leave(false));
        triggers.put("left early, items are out", booking -> booking.leave(true));
        triggers.put("cancelled", booking -> booking.cancel(START, false));
        triggers.put("door opened, or handed out", booking -> booking.begin(START));
        triggers.put("all taken back", Booking::complete);
        triggers.put("hold or approval period expired", booking -> booking.expire(LATE));
        triggers.put("not started in time", booking -> booking.markNoShow(LATE));
        triggers.put("earlier hand-out reported late", booking -> booking.undoNoShow(START, LATE));
        triggers.put("revived by staff", booking -> booking.revive(START));
        triggers.put("hand-out undone", booking -> booking.undoHandOut(START));
        triggers.put("time is over, no item is out", booking -> booking.end(false, LATE));
        triggers.put("time is over, items are out", booking -> booking.end(true, LATE));

        String table = triggers.entrySet().stream()
                .flatMap(trigger -> STATES.stream()
                        .flatMap(state ->
                                row(state, trigger.getKey(), trigger.getValue().apply(inState(state)))))
                .collect(Collectors.joining("\n"));

        assertThat(Files.readString(Path.of("README.md"))).contains("| from | trigger | to |\n|---|---|---|\n" + table);
    }

    /// Returns a row of the README's state table, or none if the trigger is ignored or refused.
    private static Stream<String> row(BookingState from, String trigger, Decision decision) {
        return decision instanceof Decision.Changed(Booking changed, var _)
                ? Stream.of("| `%s` | %s | `%s`%s |"
                        .formatted(
                                from.wireValue(),
                                trigger,
                                changed.state().wireValue(),
                                changed.state().wireValue().equals(from.wireValue()) ? ", changed" : ""))
                : Stream.of();
    }

    @Test
    void ignoresADeadlineThatFiresTooEarly() {
        assertThat(inState(new Held(START)).expire(START.minusNanos(1))).isInstanceOf(Decision.Ignored.class);
        assertThat(inState(new Confirmed()).markNoShow(START.minusNanos(1))).isInstanceOf(Decision.Ignored.class);
        assertThat(inState(new InUse(START)).end(false, SPAN.end().minusNanos(1)))
                .isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void marksAResidentsCancellationAfterTheStartAsLate() {
        assertThat(isLate(new Confirmed(), START, false)).isTrue();
        assertThat(isLate(new Confirmed(), START.minusNanos(1), false)).isFalse();
        assertThat(isLate(new Confirmed(), START, true)).isFalse();
        assertThat(isLate(new Held(LATE), START, false)).isFalse();
    }

    private static boolean isLate(BookingState state, Instant at, boolean byKeeper) {
        return inState(state).cancel(at, byKeeper) instanceof Decision.Changed(Booking changed, var _)
                && changed.state() instanceof Cancelled(var _, boolean late, var _)
                && late;
    }

    @Test
    void incrementsTheVersionWithEachChange() {
        Decision confirmed = inState(new Held(START)).confirm(null);

        assertThat(confirmed).isInstanceOfSatisfying(Decision.Changed.class, changed -> {
            assertThat(changed.booking().version()).isEqualTo(2);
            assertThat(changed.event()).isEqualTo(BookingEvent.CONFIRMED);
        });
        assertThat(inState(new Confirmed()).move(SPAN, null)).isEqualTo(new Decision.Ignored(inState(new Confirmed())));
    }

    /// A move that awaits approval does not restore a refund that had already expired.
    @Test
    void keepsTheNonRefundableFeeAfterAMove() {
        Money fee = new Money(2000, "CNY");
        Charges charges = new Charges(fee, Money.zero("CNY"), List.of(), Money.zero("CNY"));
        Span later = new Span(START.plus(Duration.ofDays(30)), SPAN.end().plus(Duration.ofDays(30)));
        Instant before = START.minusSeconds(1);

        Booking moved = after(inState(new Confirmed())
                .withCharges(charges)
                .withNonRefundableFee(before)
                .move(later, START));

        assertThat(after(moved.cancel(before, false)).state()).isEqualTo(new Cancelled(fee, false));
        assertThat(after(after(moved.approve()).cancel(before, false)).state()).isEqualTo(new Cancelled(fee, false));
        assertThat(inState(new Requested(LATE, null))
                        .withCharges(charges)
                        .withNonRefundableFee(START)
                        .cancel(START, false)
                        .findBooking()
                        .orElseThrow()
                        .state())
                .isEqualTo(new Cancelled(Money.zero("CNY"), false));
    }

    private static Booking after(Decision decision) {
        return decision.findBooking().orElseThrow();
    }

    /// A booking keeps its current time until the keeper approves the requested one.
    @Test
    void keepsItsCurrentTimeIfAMoveIsRefused() {
        Span later = new Span(LATE, LATE.plusSeconds(60));
        Booking requested = after(inState(new Confirmed()).move(later, START));

        assertThat(requested.times()).containsExactly(SPAN, later);
        Booking refused = after(requested.refuse(KeeperRefusal.OTHER, "no"));
        assertThat(refused.span()).isEqualTo(SPAN);
        assertThat(refused.state()).isEqualTo(new Confirmed(new NotApproved(KeeperRefusal.OTHER, "no")));
        assertThat(refused.refuse(KeeperRefusal.OTHER, null)).isEqualTo(new Decision.Ignored(refused));
        assertThat(refused.approve())
                .as("another keeper has already refused the move")
                .isEqualTo(new Decision.Denied(StateRefusal.BOOKING_NOT_REQUESTED));
        assertThat(after(requested.expire(START)).state())
                .isEqualTo(new Confirmed(new NotApproved(KeeperRefusal.NOT_DECIDED_IN_TIME, null)));
        assertThat(after(requested.move(SPAN, START)).state())
                .as("the resident moved it back to its current time")
                .isEqualTo(new Confirmed());
        assertThat(after(requested.approve()).times()).containsExactly(later);
    }
}
