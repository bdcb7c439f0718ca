package io.yike.booking.reserving.domain;

import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingState.Ahead;
import io.yike.booking.reserving.domain.BookingState.Cancelled;
import io.yike.booking.reserving.domain.BookingState.Completed;
import io.yike.booking.reserving.domain.BookingState.Confirmed;
import io.yike.booking.reserving.domain.BookingState.Ended;
import io.yike.booking.reserving.domain.BookingState.Expired;
import io.yike.booking.reserving.domain.BookingState.Held;
import io.yike.booking.reserving.domain.BookingState.InUse;
import io.yike.booking.reserving.domain.BookingState.NoShow;
import io.yike.booking.reserving.domain.BookingState.Overdue;
import io.yike.booking.reserving.domain.BookingState.Requested;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One time for one or more resources of a facility.
///
/// @param residentName as the keeper calls them; null if nobody said it
/// @param sign what its stall offers, public once the keeper has approved; null for none
/// @param consent how the resident agreed, if somebody else booked
/// @param seriesId of which it is one time, or null
/// @param charges what it costs; null for nothing
/// @param version counts its changes; also the sequence of its events
public record Booking(
        UUID id,
        UUID facilityId,
        UUID residentId,
        @Nullable String residentName,
        @Nullable String sign,
        Span span,
        int people,
        List<Line> lines,
        BookingState state,
        String bookedBy,
        @Nullable Consent consent,
        @Nullable UUID seriesId,
        @Nullable Charges charges,
        long version,
        Instant createdAt) {

    /// Without I, L, O and U, as Crockford's base 32 has them.
    private static final String LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private static final int BITS = 5;
    private static final int DESK_CODE = 4;

    public Booking {
        lines = List.copyOf(lines);
    }

    /// So many of one resource.
    public record Line(UUID resourceId, int quantity) {}

    /// That a resident wants what somebody books for them.
    public record Consent(By by, Instant at) {

        public enum By {
            PHONE,
            IN_PERSON,
            IN_WRITING
        }
    }

    /// The resident wants it.
    ///
    /// @param decideBy until when the keeper approves; null if nobody has to
    public Decision confirm(@Nullable Instant decideBy) {
        return switch (state) {
            case Held _ ->
                decideBy == null
                        ? changed(new Confirmed(), BookingEvent.CONFIRMED)
                        : changed(new Requested(decideBy, null), BookingEvent.REQUESTED);
            case Requested _, Confirmed _, InUse _, Overdue _ -> new Decision.Ignored(this);
            case Ended _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// The keeper lets the resident have it. Another time that was refused meanwhile has to be asked for anew.
    public Decision approve() {
        return switch (state) {
            case Requested _ -> changed(new Confirmed(), BookingEvent.CONFIRMED);
            case Confirmed(var notMoved)
            when notMoved != null -> new Decision.Denied(StateRefusal.BOOKING_NOT_REQUESTED);
            case Confirmed _, InUse _, Overdue _ -> new Decision.Ignored(this);
            case Held _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_REQUESTED);
            case Ended _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// The keeper has received the cash for a booking that was confirmed unpaid, which also approves a request.
    public Decision paidAtCounter() {
        return state instanceof Confirmed ? changed(state, BookingEvent.CHANGED) : approve();
    }

    /// The keeper does not. What has a time already keeps that one.
    public Decision refuse(KeeperRefusal why, @Nullable String note) {
        return switch (state) {
            case Requested(var _, Span present) -> turnedDown(present, new BookingState.TurnedDown(why, note));
            case BookingState.TurnedDown _ -> new Decision.Ignored(this);
            case Confirmed(var notMoved) when notMoved != null -> new Decision.Ignored(this);
            case Held _, Confirmed _, InUse _, Overdue _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_REQUESTED);
            case Completed _, Expired _, Cancelled _, NoShow _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    private Decision turnedDown(@Nullable Span present, BookingState.TurnedDown why) {
        return present == null
                ? changed(why, BookingEvent.REFUSED)
                : moved(present, new Confirmed(why), BookingEvent.CHANGED);
    }

    /// The time that is certain; empty if none is.
    public Optional<Span> findPresent() {
        return switch (state) {
            case Confirmed _ -> Optional.of(span);
            case Requested(var _, Span present) -> Optional.ofNullable(present);
            case Held _, BookingState.Begun _, Ended _ -> Optional.empty();
        };
    }

    /// All that it keeps from others: while its keeper decides about another time, the present one, too.
    public List<Span> times() {
        return state instanceof Requested(var _, Span present) && present != null
                ? List.of(present, span)
                : List.of(span);
    }

    /// The same for another time, which has been claimed. It keeps the present one until its keeper approves.
    ///
    /// @param decideBy until when the keeper approves of that time; null if nobody has to
    public Decision move(Span to, @Nullable Instant decideBy) {
        return switch (state) {
            case Ahead _ when to.equals(span) -> new Decision.Ignored(this);
            case Held _ -> moved(to, state, BookingEvent.CHANGED);
            case Requested _, Confirmed _ ->
                decideBy == null || findPresent().filter(to::equals).isPresent()
                        ? moved(to, new Confirmed(), BookingEvent.CHANGED)
                        : moved(to, new Requested(decideBy, findPresent().orElse(null)), BookingEvent.REQUESTED);
            case InUse _, Overdue _, Ended _ -> new Decision.Denied(StateRefusal.NOT_CHANGEABLE);
        };
    }

    /// What has begun is over at another time. Overdue, its keeper leaves it longer.
    public Decision endAt(Instant end, boolean byKeeper) {
        return switch (state) {
            case InUse _ when end.equals(span.end()) -> new Decision.Ignored(this);
            case InUse _ -> moved(new Span(span.start(), end), state, BookingEvent.CHANGED);
            case Overdue(Instant since)
            when byKeeper -> moved(new Span(span.start(), end), new InUse(since), BookingEvent.CHANGED);
            case Ahead _, Overdue _, Ended _ -> new Decision.Denied(StateRefusal.NOT_CHANGEABLE);
        };
    }

    /// Whoever has it leaves before its time is over.
    ///
    /// @param out whether some of its items have not come back: those are handed back
    public Decision leave(boolean out) {
        return switch (state) {
            case InUse _ when !out -> changed(new Completed(), BookingEvent.COMPLETED);
            case InUse _, Overdue _ -> new Decision.Denied(StateRefusal.BOOKING_BEGUN);
            case Ahead _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_BEGUN);
            case Ended _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// Nobody wants it any more.
    ///
    /// @param byKeeper who keeps nothing of the fee then
    public Decision cancel(Instant now, boolean byKeeper) {
        return switch (state) {
            case Ahead _ -> {
                Optional<Span> present = findPresent();
                yield moved(
                        present.orElse(span),
                        new Cancelled(
                                charges == null ? null : kept(charges, now, byKeeper),
                                !byKeeper
                                        && present.filter(time -> !now.isBefore(time.start()))
                                                .isPresent()),
                        BookingEvent.CANCELLED);
            }
            case Cancelled _ -> new Decision.Ignored(this);
            case InUse _, Overdue _ -> new Decision.Denied(StateRefusal.BOOKING_BEGUN);
            case Completed _, Expired _, BookingState.TurnedDown _, NoShow _ ->
                new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// What is not certain yet is given back for nothing, but for what was lost before it was moved.
    private Money kept(Charges of, Instant now, boolean byKeeper) {
        if (byKeeper) {
            return Money.zero(of.fee().currency());
        }
        return findPresent()
                .map(time -> of.fee().minus(of.refundAt(now, time.start())))
                .orElse(of.due());
    }

    /// Its resident moves it: what the house would keep if they cancelled it now instead, it keeps at any time.
    public Booking withWhatIsDue(Instant now) {
        Optional<Span> present = findPresent();
        return charges == null || present.isEmpty()
                ? this
                : at(charges.movedAt(now, present.get().start()));
    }

    /// The same at another price.
    public Booking at(@Nullable Charges other) {
        return with(span, state, other, version);
    }

    /// What the resident shows at the desk, and the keeper finds in the list: four characters that nobody takes for
    /// others. It opens nothing.
    public String deskCode() {
        return IntStream.range(0, DESK_CODE)
                .map(place -> (int) (id.getLeastSignificantBits() >>> (place * BITS)) & (LETTERS.length() - 1))
                .mapToObj(letter -> LETTERS.substring(letter, letter + 1))
                .collect(Collectors.joining());
    }

    /// The door is opened, or the items are handed out.
    public Decision begin(Instant now) {
        return switch (state) {
            case Confirmed _ -> changed(new InUse(now), BookingEvent.STARTED);
            case InUse _, Overdue _ -> new Decision.Ignored(this);
            case Held _, Requested _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_CONFIRMED);
            case Ended _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// It had begun before it was taken for one to which nobody came.
    ///
    /// @param missedAt when it was
    public Decision hadBegun(Instant at, Instant missedAt) {
        return state instanceof NoShow && at.isBefore(missedAt)
                ? changed(new InUse(at), BookingEvent.STARTED)
                : new Decision.Denied(StateRefusal.BOOKING_ENDED);
    }

    /// All is back.
    public Decision complete() {
        return switch (state) {
            case InUse _, Overdue _ -> changed(new Completed(), BookingEvent.COMPLETED);
            case Ahead _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_BEGUN);
            case Ended _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// Its hold is over, or nobody has decided; a booking that was given more time meanwhile stays.
    public Decision expire(Instant now) {
        return switch (state) {
            case Held(Instant until) ->
                now.isBefore(until) ? new Decision.Ignored(this) : changed(new Expired(), BookingEvent.EXPIRED);
            case Requested(Instant until, Span present) ->
                now.isBefore(until)
                        ? new Decision.Ignored(this)
                        : turnedDown(present, new BookingState.TurnedDown(KeeperRefusal.NOT_DECIDED_IN_TIME, null));
            case Confirmed _, InUse _, Overdue _, Ended _ -> new Decision.Ignored(this);
        };
    }

    /// Nobody has begun it in time; one that was moved to a later time meanwhile stays.
    public Decision miss(Instant now) {
        return switch (state) {
            case Confirmed _ ->
                now.isBefore(span.start()) ? new Decision.Ignored(this) : changed(new NoShow(), BookingEvent.NO_SHOW);
            case Held _, Requested _, InUse _, Overdue _, Ended _ -> new Decision.Ignored(this);
        };
    }

    /// Its time is over.
    ///
    /// @param out whether some of its items have not come back
    public Decision end(boolean out, Instant now) {
        return switch (state) {
            case InUse _ when now.isBefore(span.end()) -> new Decision.Ignored(this);
            case InUse(Instant since) ->
                out
                        ? changed(new Overdue(since), BookingEvent.OVERDUE)
                        : changed(new Completed(), BookingEvent.COMPLETED);
            case Ahead _, Overdue _, Ended _ -> new Decision.Ignored(this);
        };
    }

    private Decision changed(BookingState to, BookingEvent event) {
        return moved(span, to, event);
    }

    private Decision moved(Span to, BookingState in, BookingEvent event) {
        return new Decision.Changed(with(to, in, chargesIn(to, in), version + 1), event);
    }

    /// The price of a requested time applies once that time is confirmed, and is dropped otherwise.
    private @Nullable Charges chargesIn(Span time, BookingState next) {
        if (charges == null || charges.requested() == null || next instanceof Requested) {
            return charges;
        }
        Charges unchanged = charges.requesting(null);
        return next instanceof Confirmed ? (time.equals(span) ? charges.approved() : unchanged).orNull() : unchanged;
    }

    private Booking with(Span time, BookingState next, @Nullable Charges price, long changes) {
        return new Booking(
                id,
                facilityId,
                residentId,
                residentName,
                sign,
                time,
                people,
                lines,
                next,
                bookedBy,
                consent,
                seriesId,
                price,
                changes,
                createdAt);
    }
}
