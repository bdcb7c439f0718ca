package io.yike.booking.reserving;

import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.availability.domain.TimeRules;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.reserving.domain.BookingRefusal.LineRefusal;
import io.yike.booking.reserving.domain.WaitingListEntry;
import io.yike.booking.reserving.domain.WaitingState;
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

/// Lets residents join and leave the waiting list. A resident who joins for a free time gets an offer at once.
@Component
public class ManageWaitingList {

    static final String PASSED = "waiting-passed";

    private final WaitingLists lists;
    private final FreedTimes freedTimes;
    private final Book book;
    private final FindFreeTimes findFreeTimes;
    private final Deadlines deadlines;
    private final Ids ids;
    private final Clock clock;

    ManageWaitingList(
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

    /// The outcome of joining the waiting list.
    public sealed interface JoinResult {

        record Joined(WaitingListEntry waiting) implements JoinResult {}

        /// The resident already waits for this resource and time.
        record AlreadyWaiting() implements JoinResult {}

        /// The resident cannot book the resource at any time.
        record NotBookable(LineRefusal why) implements JoinResult {}

        /// The resource's rules forbid the time, even if it becomes free.
        record BadTime(TimeRefusal why) implements JoinResult {}
    }

    /// What the resident entered for the booking that they wait for.
    public record Wish(
            Span span,
            int quantity,
            int people,
            @Nullable String residentName,
            @Nullable String sign) {}

    @Transactional
    public JoinResult join(Facility facility, Resource resource, UUID residentId, Wish wish) {
        Span span = wish.span();
        Instant now = clock.instant();
        Optional<TimeRefusal> refused = TimeRules.findRefusal(findFreeTimes.terms(facility, resource), span, now);
        if (refused.isPresent()) {
            return new JoinResult.BadTime(refused.get());
        }
        Optional<LineRefusal> lineRefusal =
                book.findPermanentRefusal(new RequestedResource(resource, wish.quantity()), wish.people(), residentId);
        if (lineRefusal.isPresent()) {
            return new JoinResult.NotBookable(lineRefusal.get());
        }
        WaitingListEntry waiting = new WaitingListEntry(
                ids.next(),
                facility.id(),
                resource.id(),
                residentId,
                wish.residentName(),
                span,
                wish.quantity(),
                wish.people(),
                wish.sign(),
                new WaitingState.Waiting(),
                now);
        if (!lists.add(waiting)) {
            return new JoinResult.AlreadyWaiting();
        }
        deadlines.set(PASSED, waiting.id().toString(), span.start());
        freedTimes.lockForOffers(facility.id(), span);
        freedTimes.offer(facility.id(), span);
        return new JoinResult.Joined(lists.find(waiting.id()).orElseThrow());
    }

    /// Ends an entry whose wanted time has started.
    void endPassedEntry(UUID waitingId) {
        lists.findLocked(waitingId).map(WaitingListEntry::passed).ifPresent(lists::save);
    }

    /// Takes an entry off the waiting list. Returns empty if it is no longer waiting.
    @Transactional
    public Optional<WaitingListEntry> leave(UUID waitingId) {
        return lists.findLocked(waitingId)
                .filter(waiting -> waiting.state() instanceof WaitingState.Waiting)
                .map(waiting -> {
                    WaitingListEntry left = waiting.left();
                    lists.save(left);
                    return left;
                });
    }
}
