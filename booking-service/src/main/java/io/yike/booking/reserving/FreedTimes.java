package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.WaitingListOffers;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Booking.Line;
import io.yike.booking.reserving.domain.BookingState.Cancelled;
import io.yike.booking.reserving.domain.BookingState.Confirmed;
import io.yike.booking.reserving.domain.BookingState.Ended;
import io.yike.booking.reserving.domain.BookingState.Held;
import io.yike.booking.reserving.domain.BookingState.InUse;
import io.yike.booking.reserving.domain.BookingState.Overdue;
import io.yike.booking.reserving.domain.BookingState.Requested;
import io.yike.booking.reserving.domain.CancellationReason;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.WaitingListEntry;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Offers a freed time to the waiting list in the transaction that frees it, so that no other booking can take it
/// first. An offer is a held booking; when its hold expires, the next entry gets an offer.
@Component
public class FreedTimes implements WaitingListOffers {

    /// The upper bound of a buffer between bookings, by which searches of the waiting list are widened.
    private static final Duration LONGEST_BUFFER = Duration.ofDays(1);

    /// The maximum time to accept an offer for a stall. It is long enough that an offer made at night is still
    /// open in the morning.
    private static final Duration LONGEST_STALL_OFFER = Duration.ofHours(12);

    private final WaitingLists lists;
    private final Book book;
    private final Resources resources;
    private final ResidentUsage usage;
    private final Claims claims;
    private final BookingSettings settings;
    private final Clock clock;

    FreedTimes(
            WaitingLists lists,
            Book book,
            Resources resources,
            ResidentUsage usage,
            Claims claims,
            BookingSettings settings,
            Clock clock) {
        this.lists = lists;
        this.book = book;
        this.resources = resources;
        this.usage = usage;
        this.claims = claims;
        this.settings = settings;
        this.clock = clock;
    }

    /// Takes the locks needed to free a booking's time: the waiting list, then its residents, then the units. [Book]
    /// takes the last two in the same order, which avoids deadlocks.
    public void lockForOffers(Booking booking) {
        lock(
                lists.lockWaiting(booking.facilityId(), withBuffers(coveringSpan(booking)), clock.instant()),
                booking.facilityId(),
                Stream.of(booking.residentId()),
                claims.of(booking.id()).stream().map(Claim::resourceId));
    }

    /// Takes the locks needed to make offers for a time that a resident starts waiting for.
    void lockForOffers(UUID facilityId, Span wanted) {
        lock(lists.lockWaiting(facilityId, withBuffers(wanted), clock.instant()), facilityId, Stream.of(), Stream.of());
    }

    /// Takes the locks needed to make offers for a resource that gains a unit.
    public void lockForOffers(UUID facilityId, UUID resourceId) {
        lock(entriesFor(facilityId, resourceId), facilityId, Stream.of(), Stream.of(resourceId));
    }

    /// Takes the locks needed to free any time of a facility, and locks the units of these resources.
    void lockWithUnits(UUID facilityId, Stream<UUID> resourceIds) {
        lock(lists.lockWaiting(facilityId, clock.instant()), facilityId, Stream.of(), resourceIds);
    }

    private void lock(
            List<WaitingListEntry> entries, UUID facilityId, Stream<UUID> residentIds, Stream<UUID> resourceIds) {
        Stream.concat(residentIds, entries.stream().map(WaitingListEntry::residentId))
                .distinct()
                .sorted()
                .forEach(residentId -> usage.lock(facilityId, residentId));
        claims.lockUnits(Stream.concat(
                        resourceIds,
                        entries.stream()
                                .map(WaitingListEntry::resourceId)
                                .distinct()
                                .flatMap(resourceId -> resources.resourcesToLock(resourceId).stream()))
                .distinct()
                .toList());
    }

    private static Span withBuffers(Span span) {
        return span.widened(LONGEST_BUFFER, LONGEST_BUFFER);
    }

    /// Returns one span that covers all times that the booking reserves.
    private Span coveringSpan(Booking booking) {
        List<Span> times = Stream.concat(booking.times().stream(), Stream.of(freedSpan(booking)))
                .toList();
        return new Span(
                times.stream().map(Span::start).min(Instant::compareTo).orElseThrow(),
                times.stream().map(Span::end).max(Instant::compareTo).orElseThrow());
    }

    /// Returns the time that the booking frees. An overdue booking also blocked the time until the end of the grace.
    private Span freedSpan(Booking booking) {
        Instant now = clock.instant();
        Span span = booking.span();
        return span.end().isBefore(now)
                ? new Span(span.start(), settings.overdueTerms().endOfGrace(now))
                : span;
    }

    private List<WaitingListEntry> entriesFor(UUID facilityId, UUID resourceId) {
        return lists.lockWaiting(facilityId, clock.instant()).stream()
                .filter(waiting -> waiting.resourceId().equals(resourceId))
                .toList();
    }

    @Override
    public void lockForOffers(UUID facilityId) {
        lock(lists.lockWaiting(facilityId, clock.instant()), facilityId, Stream.of(), Stream.of());
    }

    @Override
    public void offerFreeTimes(UUID facilityId) {
        offer(lists.lockWaiting(facilityId, clock.instant()));
    }

    /// Updates the waiting list after a booking has changed its state.
    void afterChange(Booking booking) {
        switch (booking.state()) {
            case Confirmed _ -> lists.findOffered(booking.id()).ifPresent(offered -> lists.save(offered.accepted()));
            case Ended _ -> {
                lists.findOffered(booking.id()).ifPresent(offered -> lists.save(offered.offerExpired()));
                // The unit is not marked as damaged yet. Saving it as usable makes the offers.
                if (!(booking.state() instanceof Cancelled(var _, var _, var why)
                        && why == CancellationReason.NOT_USABLE)) {
                    offer(booking);
                }
            }
            case Held _, Requested _, InUse _, Overdue _ -> {
                // These states free no time.
            }
        }
    }

    /// Makes offers for the time that a booking frees, also if only some of its units were returned.
    public void offer(Booking booking) {
        offer(booking.facilityId(), freedSpan(booking));
    }

    /// Makes offers to the entries that wait for a time near this one, oldest first. An entry whose time is still
    /// taken keeps waiting.
    void offer(UUID facilityId, Span freed) {
        offer(lists.lockWaiting(facilityId, withBuffers(freed), clock.instant()));
    }

    /// Makes offers to the entries that wait for a resource that has gained a unit.
    public void offer(UUID facilityId, UUID resourceId) {
        offer(entriesFor(facilityId, resourceId));
    }

    /// Returns how long the resident has to accept an offer. A stall gets up to half of the remaining time,
    /// because a market may be weeks ahead and residents do not watch the list that long.
    private Duration offerDuration(WaitingListEntry waiting) {
        if (resources.find(waiting.resourceId()).filter(Resource::isStall).isEmpty()) {
            return settings.offerFor();
        }
        Duration halfOfRemainingTime =
                Duration.between(clock.instant(), waiting.span().start()).dividedBy(2);
        return Collections.max(
                List.of(settings.offerFor(), Collections.min(List.of(halfOfRemainingTime, LONGEST_STALL_OFFER))));
    }

    private void offer(List<WaitingListEntry> entries) {
        for (WaitingListEntry waiting : entries) {
            Book.Request request = new Book.Request(
                    waiting.residentId(),
                    waiting.residentName(),
                    waiting.sign(),
                    waiting.span(),
                    waiting.people(),
                    List.of(new Line(waiting.resourceId(), waiting.quantity())),
                    "waiting-list",
                    null,
                    _ -> true,
                    false,
                    null);
            // If the time is still taken or a rule refuses it, the entry keeps waiting.
            book.offer(request, offerDuration(waiting))
                    .findBooking()
                    .ifPresent(offered -> lists.save(waiting.offered(offered.id())));
        }
    }
}
