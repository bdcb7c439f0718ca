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
import io.yike.booking.reserving.domain.BookingState.Overdue;
import io.yike.booking.reserving.domain.BookingState.Requested;
import io.yike.booking.reserving.domain.BookingState.TurnedDown;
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
            new TurnedDown(KeeperRefusal.OTHER, null),
            new Cancelled(null, false),
            new NoShow());

    private static Booking in(BookingState state) {
        return new Booking(
                ID,
                ID,
                ID,
                null,
                null,
                SPAN,
                1,
                List.of(new Line(ID, 1)),
                state,
                "somebody",
                null,
                null,
                null,
                1,
                START);
    }

    @Test
    void theReadmeHasItsStates() throws IOException {
        Map<String, Function<Booking, Decision>> triggers = new LinkedHashMap<>();
        Span other = new Span(LATE, LATE.plusSeconds(60));
        triggers.put("confirmed", booking -> booking.confirm(null));
        triggers.put("confirmed, the keeper is asked", booking -> booking.confirm(START));
        triggers.put("approved", Booking::approve);
        triggers.put("refused", booking -> booking.refuse(KeeperRefusal.OTHER, null));
        triggers.put("another time", booking -> booking.move(other, null));
        triggers.put("another time, the keeper is asked", booking -> booking.move(other, START));
        triggers.put("another end", booking -> booking.endAt(LATE, false));
        triggers.put("another end, by the keeper", booking -> booking.endAt(LATE, true));
        triggers.put("left early, nothing is out", booking -> booking.leave(false));
        triggers.put("left early, items are out", booking -> booking.leave(true));
        triggers.put("cancelled", booking -> booking.cancel(START, false));
        triggers.put("door opened, or handed out", booking -> booking.begin(START));
        triggers.put("all taken back", Booking::complete);
        triggers.put("hold is over, or time to decide", booking -> booking.expire(LATE));
        triggers.put("not begun in time", booking -> booking.miss(LATE));
        triggers.put("handed out before that, told later", booking -> booking.hadBegun(START, LATE));
        triggers.put("time is over, nothing is out", booking -> booking.end(false, LATE));
        triggers.put("time is over, items are out", booking -> booking.end(true, LATE));

        String table = triggers.entrySet().stream()
                .flatMap(trigger -> STATES.stream()
                        .flatMap(state ->
                                row(state, trigger.getKey(), trigger.getValue().apply(in(state)))))
                .collect(Collectors.joining("\n"));

        assertThat(Files.readString(Path.of("README.md"))).contains("| from | trigger | to |\n|---|---|---|\n" + table);
    }

    /// Nothing for what stays as it is, or is refused.
    private static Stream<String> row(BookingState from, String trigger, Decision decision) {
        return decision instanceof Decision.Changed(Booking changed, var _)
                ? Stream.of("| `%s` | %s | `%s`%s |"
                        .formatted(
                                from.word(),
                                trigger,
                                changed.state().word(),
                                changed.state().word().equals(from.word()) ? ", changed" : ""))
                : Stream.of();
    }

    @Test
    void doesNotMindADeadlineOfAFormerTime() {
        assertThat(in(new Held(START)).expire(START.minusNanos(1))).isInstanceOf(Decision.Ignored.class);
        assertThat(in(new Confirmed()).miss(START.minusNanos(1))).isInstanceOf(Decision.Ignored.class);
        assertThat(in(new InUse(START)).end(false, SPAN.end().minusNanos(1))).isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void whoGivesBackWhatShouldHaveBegunHasNotCome() {
        assertThat(isLate(new Confirmed(), START, false)).isTrue();
        assertThat(isLate(new Confirmed(), START.minusNanos(1), false)).isFalse();
        assertThat(isLate(new Confirmed(), START, true)).isFalse();
        assertThat(isLate(new Held(LATE), START, false)).isFalse();
    }

    private static boolean isLate(BookingState state, Instant at, boolean byKeeper) {
        return in(state).cancel(at, byKeeper) instanceof Decision.Changed(Booking changed, var _)
                && changed.state() instanceof Cancelled(var _, boolean late)
                && late;
    }

    @Test
    void countsItsChanges() {
        Decision confirmed = in(new Held(START)).confirm(null);

        assertThat(confirmed).isInstanceOfSatisfying(Decision.Changed.class, changed -> {
            assertThat(changed.booking().version()).isEqualTo(2);
            assertThat(changed.event()).isEqualTo(BookingEvent.CONFIRMED);
        });
        assertThat(in(new Confirmed()).move(SPAN, null)).isEqualTo(new Decision.Ignored(in(new Confirmed())));
    }

    /// Where the keeper is asked about the other time, it is not certain any more: what was lost stays lost.
    @Test
    void keepsWhatWasDueBeforeItWasMoved() {
        Money fee = new Money(2000, "CNY");
        Charges charges = new Charges(fee, Money.zero("CNY"), List.of(), Money.zero("CNY"));
        Span later = new Span(START.plus(Duration.ofDays(30)), SPAN.end().plus(Duration.ofDays(30)));
        Instant before = START.minusSeconds(1);

        Booking moved =
                after(in(new Confirmed()).at(charges).withWhatIsDue(before).move(later, START));

        assertThat(after(moved.cancel(before, false)).state()).isEqualTo(new Cancelled(fee, false));
        assertThat(after(after(moved.approve()).cancel(before, false)).state()).isEqualTo(new Cancelled(fee, false));
        assertThat(in(new Requested(LATE, null))
                        .at(charges)
                        .withWhatIsDue(START)
                        .cancel(START, false)
                        .findBooking()
                        .orElseThrow()
                        .state())
                .isEqualTo(new Cancelled(Money.zero("CNY"), false));
    }

    private static Booking after(Decision decision) {
        return decision.findBooking().orElseThrow();
    }

    /// Whoever asks for another time has the present one until its keeper has approved.
    @Test
    void hasItsPresentTimeIfTheOtherIsRefused() {
        Span later = new Span(LATE, LATE.plusSeconds(60));
        Booking asked = after(in(new Confirmed()).move(later, START));

        assertThat(asked.times()).containsExactly(SPAN, later);
        Booking refused = after(asked.refuse(KeeperRefusal.OTHER, "no"));
        assertThat(refused.span()).isEqualTo(SPAN);
        assertThat(refused.state()).isEqualTo(new Confirmed(new TurnedDown(KeeperRefusal.OTHER, "no")));
        assertThat(refused.refuse(KeeperRefusal.OTHER, null)).isEqualTo(new Decision.Ignored(refused));
        assertThat(refused.approve())
                .as("a colleague was faster")
                .isEqualTo(new Decision.Denied(StateRefusal.BOOKING_NOT_REQUESTED));
        assertThat(after(asked.expire(START)).state())
                .isEqualTo(new Confirmed(new TurnedDown(KeeperRefusal.NOT_DECIDED_IN_TIME, null)));
        assertThat(after(asked.move(SPAN, START)).state())
                .as("thought better of it")
                .isEqualTo(new Confirmed());
        assertThat(after(asked.approve()).times()).containsExactly(later);
    }
}
