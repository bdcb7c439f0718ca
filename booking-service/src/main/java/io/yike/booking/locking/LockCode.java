package io.yike.booking.locking;

import io.yike.kit.time.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An access code at one lock.
///
/// @param number of the booking's codes: another code is another one at the lock, too
/// @param attempts of the present step
/// @param doubtfulUntil until when a setting that was asked for may still arrive at the lock; null if none was
/// @param problem why the code has not reached the lock; null while the keeper need not act
public record LockCode(
        UUID bookingId,
        int number,
        UUID resourceId,
        String lockId,
        Span valid,
        State state,
        int attempts,
        @Nullable Instant doubtfulUntil,
        @Nullable Problem problem) {

    /// With the backoff of [TakeLockStep], these take about four minutes.
    private static final int ATTEMPTS_BEFORE_ALERT = 9;

    /// An expired code opens nothing and only takes space, so its removal is given up after this time.
    private static final Duration REVOKED_WITHIN = Duration.ofDays(7);

    /// Why a code has not reached its lock.
    public enum Problem {
        LOCK_FULL,
        UNREACHABLE,
        REFUSED
    }

    public enum State {
        /// The lock is to know it.
        SETTING,
        SET,
        /// The lock is to forget it; it may never have known it.
        REVOKING,
        REVOKED,
        /// The provider will never set it.
        REFUSED
    }

    /// What a provider says to a step.
    public sealed interface Answer {

        /// It took effect, now or when it was asked for before.
        record Done() implements Answer {}

        /// It took no effect and never will.
        record Never(String reason) implements Answer {}

        /// The lock has no space for another code. A retry succeeds once a code has been removed.
        record Full() implements Answer {}

        /// Nobody knows: no answer, or none that could be understood. It may have taken effect.
        record Unknown(String cause) implements Answer {}
    }

    /// The code's name at the provider: a step with it has its effect once.
    public String reference() {
        return bookingId + "-" + number;
    }

    /// The provider's answer to the step of this state. What is revoked while a setting may still arrive is
    /// revoked again after that, see [#revokedAgainAt].
    public LockCode answered(Answer answer, Instant now) {
        return switch (state) {
            case SETTING ->
                switch (answer) {
                    case Answer.Done() -> in(State.SET);
                    case Answer.Never _ -> in(State.REFUSED).with(Problem.REFUSED);
                    case Answer.Full _ -> with(Problem.LOCK_FULL);
                    case Answer.Unknown _ ->
                        problem == null && attempts >= ATTEMPTS_BEFORE_ALERT ? with(Problem.UNREACHABLE) : this;
                };
            case REVOKING ->
                switch (answer) {
                    case Answer.Done(), Answer.Never _ -> isDoubtful(now) ? this : in(State.REVOKED);
                    case Answer.Full _, Answer.Unknown _ ->
                        now.isAfter(valid.end().plus(REVOKED_WITHIN)) ? in(State.REVOKED) : this;
                };
            case SET, REVOKED, REFUSED -> this;
        };
    }

    /// When it is revoked once more although the provider has said that it is; empty if that need not be.
    public Optional<Instant> revokedAgainAt(Answer answer, Instant now) {
        boolean isCertain = switch (answer) {
            case Answer.Done(), Answer.Never _ -> true;
            case Answer.Full _, Answer.Unknown _ -> false;
        };
        return state == State.REVOKING && isCertain && isDoubtful(now)
                ? Optional.ofNullable(doubtfulUntil)
                : Optional.empty();
    }

    private boolean isDoubtful(Instant now) {
        return doubtfulUntil != null && now.isBefore(doubtfulUntil);
    }

    private LockCode in(State next) {
        return new LockCode(bookingId, number, resourceId, lockId, valid, next, 0, doubtfulUntil, null);
    }

    private LockCode with(Problem found) {
        return new LockCode(bookingId, number, resourceId, lockId, valid, state, attempts, doubtfulUntil, found);
    }
}
