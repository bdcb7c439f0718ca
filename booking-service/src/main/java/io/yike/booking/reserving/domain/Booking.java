package io.yike.booking.reserving.domain;

import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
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
import io.yike.booking.reserving.domain.BookingState.Upcoming;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A reservation of one or more resources of a facility for one time span.
///
/// @param residentName the name that the keeper sees; null if none was given
/// @param sign what its stall offers, public once the keeper has approved; null for none
/// @param isVisit whether a worker goes to the resident's home
/// @param consent how the resident agreed, if a keeper or agent booked
/// @param seriesId the series to which it belongs, or null
/// @param charges null if it is free
/// @param version increases with each change; also the sequence number of its events
public record Booking(
        UUID id,
        UUID facilityId,
        UUID residentId,
        @Nullable String residentName,
        @Nullable String sign,
        Span span,
        int people,
        List<Line> lines,
        boolean isVisit,
        BookingState state,
        String bookedBy,
        @Nullable Consent consent,
        @Nullable UUID seriesId,
        @Nullable Charges charges,
        long version,
        Instant createdAt) {

    /// Crockford's base 32 alphabet, which omits I, L, O and U.
    private static final String DESK_CODE_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private static final int BITS_PER_CHARACTER = 5;
    private static final int DESK_CODE_LENGTH = 4;

    public Booking {
        lines = List.copyOf(lines);
    }

    /// A booked quantity of one resource.
    public record Line(UUID resourceId, int quantity) {}

    /// How and when a resident agreed to a booking that a keeper or agent made.
    public record Consent(By by, Instant at) {

        public enum By {
            PHONE,
            IN_PERSON,
            IN_WRITING
        }
    }

    /// Confirms the booking, or requests the keeper's approval.
    ///
    /// @param decideBy the keeper's deadline; null if no approval is needed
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

    /// Applies the keeper's approval. A move that was already refused must be requested again.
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

    /// Records that the keeper has received the cash for an unpaid booking. A booking that awaits approval is also
    /// approved.
    public Decision paidAtCounter() {
        return state instanceof Confirmed ? changed(state, BookingEvent.CHANGED) : approve();
    }

    /// Applies the keeper's refusal. If a move is refused, the booking keeps its current time.
    public Decision refuse(KeeperRefusal why, @Nullable String note) {
        return switch (state) {
            case Requested(var _, Span currentTime) -> refused(currentTime, new BookingState.NotApproved(why, note));
            case BookingState.NotApproved _ -> new Decision.Ignored(this);
            case Confirmed(var notMoved) when notMoved != null -> new Decision.Ignored(this);
            case Held _, Confirmed _, InUse _, Overdue _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_REQUESTED);
            case Completed _, Expired _, Cancelled _, NoShow _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    private Decision refused(@Nullable Span currentTime, BookingState.NotApproved why) {
        return currentTime == null
                ? changed(why, BookingEvent.REFUSED)
                : moved(currentTime, new Confirmed(why), BookingEvent.CHANGED);
    }

    /// Returns the confirmed time of a booking that has not started, or empty if it has none.
    public Optional<Span> findConfirmedTime() {
        return switch (state) {
            case Confirmed _ -> Optional.of(span);
            case Requested(var _, Span currentTime) -> Optional.ofNullable(currentTime);
            case Held _, BookingState.Begun _, Ended _ -> Optional.empty();
        };
    }

    /// Returns all times that the booking reserves. While a move awaits approval, these are the current and the
    /// requested time.
    public List<Span> times() {
        return state instanceof Requested(var _, Span currentTime) && currentTime != null
                ? List.of(currentTime, span)
                : List.of(span);
    }

    /// Moves the booking to another time. It keeps its current time until the keeper approves.
    ///
    /// @param decideBy the keeper's deadline; null if no approval is needed
    public Decision move(Span to, @Nullable Instant decideBy) {
        return switch (state) {
            case Upcoming _ when to.equals(span) -> new Decision.Ignored(this);
            case Held _ -> moved(to, state, BookingEvent.CHANGED);
            case Requested _, Confirmed _ ->
                decideBy == null || findConfirmedTime().filter(to::equals).isPresent()
                        ? moved(to, new Confirmed(), BookingEvent.CHANGED)
                        : moved(to, new Requested(decideBy, findConfirmedTime().orElse(null)), BookingEvent.REQUESTED);
            case InUse _, Overdue _, Ended _ -> new Decision.Denied(StateRefusal.NOT_CHANGEABLE);
        };
    }

    /// Changes the end of a booking that has started. Only the keeper can extend an overdue booking.
    public Decision endAt(Instant end, boolean byKeeper) {
        return switch (state) {
            case InUse _ when end.equals(span.end()) -> new Decision.Ignored(this);
            case InUse _ -> moved(new Span(span.start(), end), state, BookingEvent.CHANGED);
            case Overdue(Instant since)
            when byKeeper -> moved(new Span(span.start(), end), new InUse(since), BookingEvent.CHANGED);
            case Upcoming _, Overdue _, Ended _ -> new Decision.Denied(StateRefusal.NOT_CHANGEABLE);
        };
    }

    /// Completes the booking before its end, because the resident leaves early.
    ///
    /// @param out whether items are still handed out; those must be returned instead
    public Decision leave(boolean out) {
        return switch (state) {
            case InUse _ when !out -> changed(new Completed(), BookingEvent.COMPLETED);
            case InUse _, Overdue _ -> new Decision.Denied(StateRefusal.BOOKING_BEGUN);
            case Upcoming _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_BEGUN);
            case Ended _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// Cancels a booking that has not started.
    ///
    /// @param byKeeper whether the keeper cancels, in which case no fee is kept
    public Decision cancel(Instant now, boolean byKeeper) {
        return cancel(now, byKeeper, null);
    }

    /// Cancels the booking with the reason that staff gave, if any.
    public Decision cancel(Instant now, boolean byKeeper, @Nullable CancellationReason why) {
        return switch (state) {
            case Upcoming _ -> {
                Optional<Span> currentTime = findConfirmedTime();
                yield moved(
                        currentTime.orElse(span),
                        new Cancelled(
                                charges == null ? null : cancellationFee(charges, now, byKeeper),
                                !byKeeper
                                        && currentTime
                                                .filter(time -> !now.isBefore(time.start()))
                                                .isPresent(),
                                why),
                        BookingEvent.CANCELLED);
            }
            case Cancelled _ -> new Decision.Ignored(this);
            case InUse _, Overdue _ -> new Decision.Denied(StateRefusal.BOOKING_BEGUN);
            case Completed _, Expired _, BookingState.NotApproved _, NoShow _ ->
                new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// Returns the cancellation fee. An unconfirmed booking costs only what became non-refundable in earlier moves.
    private Money cancellationFee(Charges current, Instant now, boolean byKeeper) {
        if (byKeeper) {
            return Money.zero(current.fee().currency());
        }
        return findConfirmedTime()
                .map(time -> current.fee().minus(current.refundAt(now, time.start())))
                .orElse(current.due());
    }

    /// Prepares a move by the resident: the fee that a cancellation would cost now stays due at any later time.
    public Booking withNonRefundableFee(Instant now) {
        Optional<Span> currentTime = findConfirmedTime();
        return charges == null || currentTime.isEmpty()
                ? this
                : withCharges(charges.movedAt(now, currentTime.get().start()));
    }

    /// Returns a copy with other charges.
    public Booking withCharges(@Nullable Charges other) {
        return with(span, state, other, version);
    }

    /// Returns four unambiguous characters that the resident shows at the desk, so that the keeper can find the
    /// booking. They open no door.
    public String deskCode() {
        return IntStream.range(0, DESK_CODE_LENGTH)
                .map(place -> (int) (id.getLeastSignificantBits() >>> (place * BITS_PER_CHARACTER))
                        & (DESK_CODE_ALPHABET.length() - 1))
                .mapToObj(letter -> DESK_CODE_ALPHABET.substring(letter, letter + 1))
                .collect(Collectors.joining());
    }

    /// Returns the last hexadecimal digits of the ids that have this desk code; empty if no id can have it.
    public static Optional<String> idEndingOf(String deskCode) {
        String code = deskCode.toUpperCase(Locale.ROOT).replace('O', '0').replaceAll("[IL]", "1");
        int bits = 0;
        for (int place = 0; place < code.length(); place++) {
            int letter = DESK_CODE_ALPHABET.indexOf(code.charAt(place));
            if (letter < 0) {
                return Optional.empty();
            }
            bits |= letter << (place * BITS_PER_CHARACTER);
        }
        return Optional.of("%05x".formatted(bits));
    }

    /// Starts the booking, when the door is opened or the items are handed out.
    public Decision begin(Instant now) {
        return switch (state) {
            case Confirmed _ -> changed(new InUse(now), BookingEvent.STARTED);
            case InUse _, Overdue _ -> new Decision.Ignored(this);
            case Held _, Requested _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_CONFIRMED);
            case Ended _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// Starts a no-show whose hand-out happened before the no-show deadline but was reported later.
    ///
    /// @param missedAt the no-show deadline
    public Decision undoNoShow(Instant at, Instant missedAt) {
        return state instanceof NoShow && at.isBefore(missedAt)
                ? changed(new InUse(at), BookingEvent.STARTED)
                : new Decision.Denied(StateRefusal.BOOKING_ENDED);
    }

    /// Starts a no-show whose resident has come after all, before the end of the booked time.
    public Decision revive(Instant now) {
        return state instanceof NoShow && now.isBefore(span.end())
                ? changed(new InUse(now), BookingEvent.STARTED)
                : new Decision.Denied(StateRefusal.BOOKING_ENDED);
    }

    /// Makes a booking a no-show again that was revived by mistake.
    public Decision undoRevival() {
        return state instanceof InUse
                ? changed(new NoShow(), BookingEvent.NO_SHOW)
                : new Decision.Denied(StateRefusal.NOTHING_TO_CORRECT);
    }

    /// Confirms a booking again whose start was recorded by mistake.
    ///
    /// @param start its start before that
    public Decision undoHandOut(Instant start) {
        return state instanceof InUse && start.isBefore(span.end())
                ? startingAt(start).changed(new Confirmed(), BookingEvent.CHANGED)
                : new Decision.Denied(StateRefusal.NOTHING_TO_CORRECT);
    }

    /// Returns a copy with another start and the same price. The added time is free.
    public Booking startingAt(Instant start) {
        long added = Duration.between(start, span.start()).toMinutes();
        return with(
                new Span(start, span.end()), state, charges == null ? null : charges.plusFreeMinutes(added), version);
    }

    /// Returns the change in charges if staff end the booking early: each lost minute costs its share of the price
    /// less. Minutes without charge are removed first.
    public Charges.Change cutShortAt(Instant end) {
        if (charges == null) {
            return new Charges.Change(0, 0, 0);
        }
        int booked = Math.toIntExact(span.length().toMinutes());
        int used = Math.clamp(Duration.between(span.start(), end).toMinutes(), 0, booked);
        return charges.shortened(booked, used, minutes -> minutes, charges.price());
    }

    /// Completes the booking, when all its items are returned.
    public Decision complete() {
        return switch (state) {
            case InUse _, Overdue _ -> changed(new Completed(), BookingEvent.COMPLETED);
            case Upcoming _ -> new Decision.Denied(StateRefusal.BOOKING_NOT_BEGUN);
            case Ended _ -> new Decision.Denied(StateRefusal.BOOKING_ENDED);
        };
    }

    /// Applies the end of the hold or of the keeper's approval period. Ignored if that deadline has moved to a later
    /// time.
    public Decision expire(Instant now) {
        return switch (state) {
            case Held(Instant until) ->
                now.isBefore(until) ? new Decision.Ignored(this) : changed(new Expired(), BookingEvent.EXPIRED);
            case Requested(Instant until, Span currentTime) ->
                now.isBefore(until)
                        ? new Decision.Ignored(this)
                        : refused(currentTime, new BookingState.NotApproved(KeeperRefusal.NOT_DECIDED_IN_TIME, null));
            case Confirmed _, InUse _, Overdue _, Ended _ -> new Decision.Ignored(this);
        };
    }

    /// Marks a confirmed booking as a no-show. Ignored if it has moved to a later time meanwhile.
    public Decision markNoShow(Instant now) {
        return switch (state) {
            case Confirmed _ ->
                now.isBefore(span.start()) ? new Decision.Ignored(this) : changed(new NoShow(), BookingEvent.NO_SHOW);
            case Held _, Requested _, InUse _, Overdue _, Ended _ -> new Decision.Ignored(this);
        };
    }

    /// Applies the end of the booked time.
    ///
    /// @param out whether items are still handed out, which makes the booking overdue
    public Decision end(boolean out, Instant now) {
        return switch (state) {
            case InUse _ when now.isBefore(span.end()) -> new Decision.Ignored(this);
            case InUse(Instant since) ->
                out
                        ? changed(new Overdue(since), BookingEvent.OVERDUE)
                        : changed(new Completed(), BookingEvent.COMPLETED);
            case Upcoming _, Overdue _, Ended _ -> new Decision.Ignored(this);
        };
    }

    private Decision changed(BookingState to, BookingEvent event) {
        return moved(span, to, event);
    }

    private Decision moved(Span to, BookingState next, BookingEvent event) {
        return new Decision.Changed(with(to, next, chargesIn(to, next), version + 1), event);
    }

    /// Returns the charges for the next state. The price change of a requested move applies once that time is
    /// confirmed, and is dropped otherwise.
    private @Nullable Charges chargesIn(Span time, BookingState next) {
        if (charges == null || charges.requested() == null || next instanceof Requested) {
            return charges;
        }
        Charges unchanged = charges.requesting(null);
        return next instanceof Confirmed ? (time.equals(span) ? charges.approved() : unchanged).orNull() : unchanged;
    }

    private Booking with(Span time, BookingState next, @Nullable Charges price, long nextVersion) {
        return new Booking(
                id,
                facilityId,
                residentId,
                residentName,
                sign,
                time,
                people,
                lines,
                isVisit,
                next,
                bookedBy,
                consent,
                seriesId,
                price,
                nextVersion,
                createdAt);
    }
}
