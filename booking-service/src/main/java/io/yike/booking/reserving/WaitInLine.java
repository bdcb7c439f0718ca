package io.yike.booking.reserving;

import io.yike.booking.keeping.domain.Facility;
import io.yike.booking.keeping.domain.Resource;
import io.yike.booking.reserving.domain.BookingRefusal.LineRefusal;
import io.yike.booking.reserving.domain.Waiting;
import io.yike.booking.reserving.domain.WaitingState;
import io.yike.booking.timing.FindFreeTimes;
import io.yike.booking.timing.FindFreeTimes.Wanted;
import io.yike.booking.timing.domain.TimeRefusal;
import io.yike.booking.timing.domain.TimeRules;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Waits for a time that somebody else has. Who asks for one that is free is offered it at once.
@Component
public class WaitInLine {

    static final String PASSED = "waiting-passed";

    private final WaitingLists lists;
    private final FreedTimes freedTimes;
    private final Book book;
    private final FindFreeTimes findFreeTimes;
    private final Deadlines deadlines;
    private final Ids ids;
    private final Clock clock;

    WaitInLine(
            WaitingLists lists,
            FreedTimes freedTimes,
            Book book,
            FindFreeTimes findFreeTimes,
            Deadlines deadlines,
            Ids ids,
            Clock clock) {
        this.lists = lists;
        this.freedTimes = freedTimes;
        this.book = book;
        this.findFreeTimes = findFreeTimes;
        this.deadlines = deadlines;
        this.ids = ids;
        this.clock = clock;
    }

    /// What becomes of who asks for a place in line.
    public sealed interface Joining {

        record Waits(Waiting waiting) implements Joining {}

        /// They wait for that already.
        record Already() implements Joining {}

        /// They could never have it, at whatever time.
        record Never(LineRefusal why) implements Joining {}

        /// The time is not allowed, whoever has it.
        record BadTime(TimeRefusal why) implements Joining {}
    }

    @Transactional
    public Joining join(
            Facility facility, Resource resource, UUID residentId, Span span, int quantity, @Nullable String sign) {
        Instant now = clock.instant();
        Optional<TimeRefusal> refused = TimeRules.refuse(findFreeTimes.terms(facility, resource), span, now);
        if (refused.isPresent()) {
            return new Joining.BadTime(refused.get());
        }
        Optional<LineRefusal> never = book.never(new Wanted(resource, quantity), residentId);
        if (never.isPresent()) {
            return new Joining.Never(never.get());
        }
        Waiting waiting = new Waiting(
                ids.next(),
                facility.id(),
                resource.id(),
                residentId,
                span,
                quantity,
                sign,
                new WaitingState.InLine(),
                now);
        if (!lists.add(waiting)) {
            return new Joining.Already();
        }
        deadlines.set(PASSED, waiting.id().toString(), span.start());
        freedTimes.prepare(facility.id(), span);
        freedTimes.offer(facility.id(), span);
        return new Joining.Waits(lists.find(waiting.id()).orElseThrow());
    }

    /// Nobody waits any more for what has begun.
    void pass(UUID waitingId) {
        lists.findLocked(waitingId).map(Waiting::passed).ifPresent(lists::save);
    }

    /// Stops waiting; empty if they do not wait any more.
    @Transactional
    public Optional<Waiting> leave(UUID waitingId) {
        return lists.findLocked(waitingId)
                .filter(waiting -> waiting.state() instanceof WaitingState.InLine)
                .map(waiting -> {
                    Waiting left = waiting.left();
                    lists.save(left);
                    return left;
                });
    }
}
