package io.yike.booking.stowing;

import io.yike.booking.BookingSettings;
import io.yike.booking.locking.LockCode;
import io.yike.booking.locking.LockProvider;
import io.yike.booking.stowing.domain.CellDecision;
import io.yike.booking.stowing.domain.CellHold;
import io.yike.booking.stowing.domain.CellUse;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Opens the door of a cell: by the code that was entered, or from afar.
@Component
public class OpenCell {

    private final CellHolds holds;
    private final WrongCodes wrongCodes;
    private final ChangeCellHold changeCellHold;
    private final LockProvider provider;
    private final BookingSettings settings;
    private final CellSettings cellSettings;
    private final Clock clock;

    OpenCell(
            CellHolds holds,
            WrongCodes wrongCodes,
            ChangeCellHold changeCellHold,
            LockProvider provider,
            BookingSettings settings,
            CellSettings cellSettings,
            Clock clock) {
        this.holds = holds;
        this.wrongCodes = wrongCodes;
        this.changeCellHold = changeCellHold;
        this.provider = provider;
        this.settings = settings;
        this.cellSettings = cellSettings;
        this.clock = clock;
    }

    /// What the keypad is answered.
    public sealed interface Answer {

        record Open(CellHold hold, CellUse use) implements Answer {}

        /// It opens nothing here now.
        record Wrong() implements Answer {}
    }

    /// Opens what the code is for. Runs in the caller's transaction.
    ///
    /// @param cellId the only cell that it is to open; null for any
    public Answer byCode(UUID facilityId, @Nullable UUID cellId, String code) {
        return holds.findByCodeLocked(facilityId, cellId, code, clock.instant())
                .<Answer>map(found -> switch (changeCellHold.openLocked(found.hold(), found.use())) {
                    case CellDecision.Changed(var opened, var _) -> new Answer.Open(opened, found.use());
                    case CellDecision.Ignored(var again) -> new Answer.Open(again, found.use());
                    case CellDecision.Denied() -> new Answer.Wrong();
                })
                .orElseGet(Answer.Wrong::new);
    }

    /// Until when a code is not tried at the facility; empty if it is. Wrong ones lock out whoever guesses, not
    /// who has a parcel there: whoever says which cell it is, is judged by the wrong codes for that cell alone,
    /// and a code that somebody has read a little while ago is tried all the same. Those are so few that
    /// guessing one is hopeless; the many that nobody has looked at for a day are what a guess would meet.
    ///
    /// One that opens nothing is counted before that is said, so that many at once are not more tries than one
    /// after the other.
    @Transactional
    public Optional<Instant> findLockedUntil(UUID facilityId, @Nullable UUID cellId, String code) {
        Instant now = clock.instant();
        Optional<Instant> read = holds.findRead(facilityId, cellId, code, now);
        if (read.filter(now.minus(cellSettings.readWithin())::isBefore).isPresent()) {
            return Optional.empty();
        }
        Optional<Instant> lockedSince = wrongCodes.findLocked(
                facilityId, cellId, settings.wrongCodes(), now.minus(settings.wrongCodesWithin()));
        if (lockedSince.isEmpty() && read.isEmpty()) {
            wrongCodes.add(facilityId, cellId, now);
        }
        return lockedSince.map(since -> since.plus(settings.wrongCodesWithin()));
    }

    /// What becomes of an opening from afar.
    public sealed interface Remote {

        record Open(CellHold hold) implements Remote {}

        /// It is not to be opened for this now.
        record NoCode() implements Remote {}

        record NoLock() implements Remote {}

        record LockRefuses() implements Remote {}

        /// Nobody knows whether it is open.
        record Unreachable() implements Remote {}
    }

    /// Opens the lock, and then does what the opening means. Not in a transaction: the lock is asked outside of
    /// it. Asked again within a few minutes, the lock opens again, and nothing more happens.
    ///
    /// @param byOfflineCode the lock was opened with what it knows by itself, after it could not be reached
    public Remote fromAfar(CellHold seen, CellUse use, boolean byOfflineCode) {
        Instant now = clock.instant();
        boolean isAgain = seen.opensAgain(use, now);
        if (!isAgain && seen.state().findUse().filter(use::equals).isEmpty()) {
            return new Remote.NoCode();
        }
        String lockId = seen.place().lockId();
        if (lockId == null) {
            return new Remote.NoLock();
        }
        if (byOfflineCode) {
            return isAgain || holds.isLockSilent(seen.id()) ? opened(seen, use) : new Remote.NoCode();
        }
        return switch (provider.open(lockId, seen.id() + "-" + now.toEpochMilli())) {
            case LockCode.Answer.Done() -> opened(seen, use);
            case LockCode.Answer.Never _, LockCode.Answer.Full _ -> new Remote.LockRefuses();
            case LockCode.Answer.Unknown _ -> {
                holds.lockIsSilent(seen.id());
                yield new Remote.Unreachable();
            }
        };
    }

    private Remote opened(CellHold seen, CellUse use) {
        return switch (changeCellHold.open(seen.id(), use).orElseThrow()) {
            case CellDecision.Changed(var hold, var _) -> new Remote.Open(hold);
            case CellDecision.Ignored(var hold) -> new Remote.Open(hold);
            case CellDecision.Denied() -> new Remote.NoCode();
        };
    }
}
