package io.yike.booking.reserving;

import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.availability.domain.TimeConstraints;
import io.yike.booking.facilities.Closures;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.reserving.ChangeBooking.Cause;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.KeeperRefusal;
import io.yike.booking.reserving.domain.WaitingListEntry;
import io.yike.contracts.event.BookingWaitingEnded;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Ends what was booked or awaited for something that an edit ends, in the edit's transaction. Bookings that have
/// started finish normally, and a loan that is due at a closed time becomes due on the next open day.
@Component
class SettleClosure implements Closures {

    private final Facilities facilities;
    private final Resources resources;
    private final Bookings bookings;
    private final WaitingLists lists;
    private final FreedTimes freedTimes;
    private final CancelBooking cancelBooking;
    private final ChangeBooking changeBooking;
    private final Outbox outbox;
    private final Clock clock;
    private final MoveBooking moveBooking;
    private final Claims claims;

    SettleClosure(
            Facilities facilities,
            Resources resources,
            Bookings bookings,
            WaitingLists lists,
            FreedTimes freedTimes,
            CancelBooking cancelBooking,
            ChangeBooking changeBooking,
            Outbox outbox,
            Clock clock,
            MoveBooking moveBooking,
            Claims claims) {
        this.facilities = facilities;
        this.resources = resources;
        this.bookings = bookings;
        this.lists = lists;
        this.freedTimes = freedTimes;
        this.cancelBooking = cancelBooking;
        this.changeBooking = changeBooking;
        this.outbox = outbox;
        this.clock = clock;
        this.moveBooking = moveBooking;
        this.claims = claims;
    }

    /// What bookings at a facility depend on.
    ///
    /// @param resources by id
    /// @param groups the groups of the member who is being edited, by resident id; otherwise empty
    private record Terms(Facility facility, Map<UUID, Resource> resources, Map<UUID, Set<String>> groups) {

        Resource resource(UUID id) {
            return Objects.requireNonNull(resources.get(id));
        }

        TimeConstraints times(UUID resourceId) {
            return FindFreeTimes.terms(facility, resource(resourceId), resources);
        }

        boolean admits(UUID resourceId, UUID residentId) {
            Set<String> own = groups.get(residentId);
            return own == null || resource(resourceId).profile().rules().admits(own);
        }
    }

    private record Edit(Terms before, Terms after) {

        private boolean ends(Predicate<Terms> condition) {
            return condition.test(before) && !condition.test(after);
        }

        /// Whether the resource existed before the edit. Another request may have added it meanwhile.
        private boolean knows(UUID resourceId) {
            return before.resources().containsKey(resourceId);
        }

        /// Whether the resident loses the resource at every time.
        boolean withdraws(UUID resourceId, UUID residentId) {
            return ends(terms -> !terms.facility().retired())
                    || ends(terms -> !terms.resource(resourceId).retired())
                    || ends(terms -> terms.admits(resourceId, residentId));
        }

        boolean closes(UUID resourceId, UUID residentId, Span span) {
            return knows(resourceId)
                    && (withdraws(resourceId, residentId)
                            || ends(terms -> terms.times(resourceId).isAvailable(span)));
        }

        boolean closes(Booking booking, Span span) {
            return booking.lines().stream().anyMatch(line -> closes(line.resourceId(), booking.residentId(), span));
        }

        /// Whether the booking is a loan, and the facility is no longer open when it is due.
        boolean closesReturn(Booking booking) {
            return booking.lines().stream()
                    .map(Booking.Line::resourceId)
                    .anyMatch(id -> knows(id)
                            && after.resource(id).isLent()
                            && ends(terms -> terms.times(id)
                                    .isOpenForReturn(booking.span().end())));
        }
    }

    @Override
    public boolean save(UUID facilityId, int cancelsAtMost, BooleanSupplier save) {
        return save(facilityId, null, cancelsAtMost, save);
    }

    @Override
    public void saveGroups(UUID facilityId, UUID residentId, int cancelsAtMost, Runnable save) {
        save(facilityId, residentId, cancelsAtMost, () -> {
            save.run();
            return true;
        });
    }

    private boolean save(UUID facilityId, @Nullable UUID memberId, int cancelsAtMost, BooleanSupplier save) {
        // Bookings come first in the lock order. The locks on the units then keep new bookings out.
        bookings.lockOpen(facilityId);
        freedTimes.lockWithUnits(facilityId, resources.list(facilityId).stream().map(Resource::id));
        Terms before = terms(facilityId, memberId);
        if (!save.getAsBoolean()) {
            return false;
        }
        Edit edit = new Edit(before, terms(facilityId, memberId));
        Instant now = clock.instant();
        List<Booking> open = bookings.lockOpen(facilityId).stream()
                .sorted(Comparator.comparing(booking -> booking.span().start()))
                .toList();
        List<WaitingListEntry> entries = lists.lockWaiting(facilityId, now).stream()
                .filter(entry -> edit.closes(entry.resourceId(), entry.residentId(), entry.span()))
                .toList();
        entries.forEach(entry -> end(entry, now));
        Map<Boolean, List<Booking>> byBeingPostponable = open.stream()
                .filter(booking -> isPostponable(booking, edit) || isClosed(booking, edit))
                .collect(Collectors.partitioningBy(booking -> isPostponable(booking, edit)));
        // The closed bookings go first, because a longer loan may need their time.
        List<Booking> affected = new ArrayList<>(byBeingPostponable.getOrDefault(false, List.of()));
        affected.forEach(booking -> settle(booking, edit, memberId != null));
        for (Booking loan : byBeingPostponable.getOrDefault(true, List.of())) {
            if (!postpone(loan, edit) && isClosed(loan, edit)) {
                settle(loan, edit, false);
                affected.add(loan);
            }
        }
        if (affected.size() + entries.size() > cancelsAtMost) {
            throw new BookingsAffected(
                    affected.stream()
                            .sorted(Comparator.comparing(
                                    booking -> booking.span().start()))
                            .map(Booking::id)
                            .toList(),
                    entries.size());
        }
        return true;
    }

    private static boolean isClosed(Booking booking, Edit edit) {
        return booking.state() instanceof BookingState.Upcoming
                && booking.times().stream().anyMatch(time -> edit.closes(booking, time));
    }

    private boolean isPostponable(Booking booking, Edit edit) {
        return edit.closesReturn(booking)
                && (booking.state() instanceof BookingState.Confirmed || claims.hasUnitsHandedOut(booking.id()));
    }

    /// Makes a loan due on the next open day. That fails if another booking needs its units, or if its start is
    /// closed too.
    private boolean postpone(Booking loan, Edit edit) {
        boolean isByDays = loan.lines().stream()
                .allMatch(line -> edit.after()
                                .resource(line.resourceId())
                                .profile()
                                .rules()
                                .loan()
                        != null);
        for (Instant end : LoanCalendar.of(edit.after().facility())
                .nextReturnTimes(loan.span().end(), isByDays)) {
            if (moveBooking.postponeReturn(loan, end)) {
                return true;
            }
        }
        return false;
    }

    private Terms terms(UUID facilityId, @Nullable UUID memberId) {
        Facility facility = facilities.find(facilityId).orElseThrow();
        return new Terms(
                facility,
                resources.list(facilityId).stream().collect(Collectors.toMap(Resource::id, resource -> resource)),
                memberId == null ? Map.of() : Map.of(memberId, facilities.groupsOf(facilityId, memberId)));
    }

    /// Cancels the booking. If only the time of a requested move was closed, refuses the move instead.
    private void settle(Booking booking, Edit edit, boolean endsMembership) {
        if (endsMembership) {
            cancelBooking.cancelAtAnyFee(booking.id(), true);
        } else if (edit.closes(booking, booking.findConfirmedTime().orElse(booking.span()))) {
            cancelBooking.cancelClosed(booking);
        } else {
            changeBooking.saveDecision(booking, Cause.CLOSURE, booking.refuse(KeeperRefusal.OTHER, null));
        }
    }

    private void end(WaitingListEntry entry, Instant now) {
        lists.save(entry.passed());
        outbox.append(new OutgoingEvent(
                BookingWaitingEnded.TYPE,
                entry.id().toString(),
                1,
                new BookingWaitingEnded(
                        entry.id(),
                        entry.facilityId(),
                        entry.residentId(),
                        now,
                        entry.span().start(),
                        entry.span().end())));
    }
}
