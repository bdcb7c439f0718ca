package io.yike.booking.reserving.adapter;

import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.model.ConsentJson;
import io.yike.contracts.booking.model.NewBookingJson;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.mandates.Mandates;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Decides who may read and change a booking: its resident, the facility's keeper, the agent who booked it, agents
/// with the resident's mandate, and the workers of a visit's service.
@Component
class BookingAccess {

    private final Bookings bookings;
    private final Mandates mandates;
    private final CurrentCaller currentCaller;

    BookingAccess(Bookings bookings, Mandates mandates, CurrentCaller currentCaller) {
        this.bookings = bookings;
        this.mandates = mandates;
        this.currentCaller = currentCaller;
    }

    /// Returns the caller who books. An agent who records no consent acts as the resident, if the agent has a mandate.
    Caller booker(NewBookingJson request) {
        return booker(request.getResidentId(), request.getConsent());
    }

    Caller booker(@Nullable UUID residentId, @Nullable ConsentJson consent) {
        Caller caller = currentCaller.get();
        return residentId == null || consent != null ? caller : mandates.actingFor(residentId, caller);
    }

    /// Returns the booking if the caller is its resident, its keeper or an operator; otherwise 404.
    Booking forOwnerOrOperator(UUID bookingId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER, Role.OPERATOR);
        return bookings.find(bookingId)
                .filter(booking -> caller.has(Role.OPERATOR) || isOwner(caller, booking))
                .orElseThrow(Refusals::notFound);
    }

    /// Returns the booking if the caller is its resident, an agent for it, its keeper or an operator; otherwise 404.
    Booking forOwnerAgentOrOperator(UUID bookingId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER, Role.OPERATOR, Role.AGENT);
        return bookings.find(bookingId)
                .filter(booking -> caller.has(Role.OPERATOR) || isOwnerOrAgent(withMandate(caller, booking), booking))
                .orElseThrow(Refusals::notFound);
    }

    /// Like [#forOwnerAgentOrOperator], but another service also gets any booking.
    Booking forReader(UUID bookingId) {
        return currentCaller.get().has(Role.SERVICE)
                ? bookings.find(bookingId).orElseThrow(Refusals::notFound)
                : forOwnerAgentOrOperator(bookingId);
    }

    /// Returns the booking if the caller is its resident, an agent for it or its keeper; otherwise 404.
    Booking forOwnerOrAgent(UUID bookingId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER, Role.AGENT);
        return bookings.find(bookingId)
                .filter(booking -> isOwnerOrAgent(withMandate(caller, booking), booking))
                .orElseThrow(Refusals::notFound);
    }

    /// Returns the booking if the caller is its resident or its keeper; otherwise 404.
    Booking forOwner(UUID bookingId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER);
        return bookings.find(bookingId)
                .filter(booking -> isOwner(caller, booking))
                .orElseThrow(Refusals::notFound);
    }

    /// Returns the booking if the caller is the keeper of its facility; otherwise 404.
    Booking forKeeper(UUID bookingId) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER);
        return bookings.find(bookingId)
                .filter(booking -> Refusals.isKeeperOf(caller, booking.facilityId()))
                .orElseThrow(Refusals::notFound);
    }

    /// Returns the booking if the caller is its keeper or an operator; otherwise 404.
    Booking forStaff(UUID bookingId) {
        currentCaller.get().require(Role.KEEPER, Role.OPERATOR);
        return bookings.find(bookingId).filter(this::isStaff).orElseThrow(Refusals::notFound);
    }

    /// Returns the booking if the caller is a worker of its home service, or else what the other rule returns.
    Booking forWorkerOr(Function<UUID, Booking> otherRule, UUID bookingId) {
        Caller caller = currentCaller.get();
        if (bookings.isVisitOf(bookingId, servicesOf(caller))) {
            return bookings.find(bookingId).orElseThrow();
        }
        try {
            return otherRule.apply(bookingId);
        } catch (ProblemException refusal) {
            // A worker's role permits the operation, so a colleague's visit is unknown rather than forbidden.
            throw caller.has(Role.WORKER) && refusal.problem().status() == HttpStatus.FORBIDDEN.value()
                    ? Refusals.notFound()
                    : refusal;
        }
    }

    /// Whether a caller who got the booking from [#forWorkerOr] has only a worker's rights to it.
    boolean isOnlyWorker(Booking booking) {
        return servicesOf(currentCaller.get())
                        .contains(booking.lines().getFirst().resourceId())
                && !isStaff(booking)
                && !isResidentOrAgent(booking);
    }

    static Set<UUID> servicesOf(Caller caller) {
        return BookingRequests.partyIds(caller, Role.WORKER, "resource");
    }

    /// Whether the caller is the keeper of the booking's facility, or an operator.
    boolean isStaff(Booking booking) {
        return Refusals.manages(currentCaller.get(), booking.facilityId());
    }

    /// Requires the caller to be the keeper of the series' facility; otherwise 404.
    void requireKeeperOfSeries(UUID seriesId) {
        currentCaller.get().require(Role.KEEPER);
        if (bookings.ofSeries(seriesId).stream().noneMatch(this::isKeeper)) {
            throw Refusals.notFound();
        }
    }

    /// Whether the caller is the booking's resident or keeper, or has the resident's mandate. Consent that an agent
    /// merely recorded is not enough.
    boolean isOwner(Booking booking) {
        return isOwner(mandates.actingFor(booking.residentId(), currentCaller.get()), booking);
    }

    /// Whether the caller is the booking's resident or an agent for it. Being its keeper is not enough.
    boolean isResidentOrAgent(Booking booking) {
        Caller caller = withMandate(currentCaller.get(), booking);
        return caller.is(Role.RESIDENT, booking.residentId()) || isBookedBy(caller, booking);
    }

    /// Whether the caller is the keeper of the booking's facility.
    boolean isKeeper(Booking booking) {
        return Refusals.isKeeperOf(currentCaller.get(), booking.facilityId());
    }

    /// Returns the bookings of a series if the caller is their resident, an agent for them, their keeper or an
    /// operator.
    List<Booking> readableSeries(UUID seriesId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER, Role.OPERATOR, Role.AGENT);
        return series(seriesId, caller, caller.has(Role.OPERATOR));
    }

    /// Returns the bookings of a series if the caller is their resident, an agent for them or their keeper.
    List<Booking> changeableSeries(UUID seriesId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER, Role.AGENT);
        return series(seriesId, caller, false);
    }

    private List<Booking> series(UUID seriesId, Caller caller, boolean mayReadAll) {
        List<Booking> found = bookings.ofSeries(seriesId);
        if (found.isEmpty()) {
            throw Refusals.notFound();
        }
        Caller acting = withMandate(caller, found.getFirst());
        if (!mayReadAll && !found.stream().allMatch(booking -> isOwnerOrAgent(acting, booking))) {
            throw Refusals.notFound();
        }
        return found;
    }

    /// Parses the id of a party. Returns empty if it is not a UUID.
    static Optional<UUID> parseId(String text) {
        try {
            return Optional.of(UUID.fromString(text));
        } catch (IllegalArgumentException notAUuid) {
            return Optional.empty();
        }
    }

    /// Returns the caller, with the resident's rights if the caller has a mandate. An agent's own booking needs no
    /// mandate check.
    private Caller withMandate(Caller caller, Booking booking) {
        return isBookedBy(caller, booking) ? caller : mandates.actingFor(booking.residentId(), caller);
    }

    private static boolean isOwnerOrAgent(Caller caller, Booking booking) {
        return isOwner(caller, booking) || isBookedBy(caller, booking);
    }

    /// Whether the caller is the agent who made this booking. The consent that the agent recorded covers only this
    /// booking, not the resident's others.
    private static boolean isBookedBy(Caller caller, Booking booking) {
        return caller.has(Role.AGENT)
                && booking.consent() != null
                && booking.bookedBy().equals(caller.subject());
    }

    private static boolean isOwner(Caller caller, Booking booking) {
        return caller.is(Role.RESIDENT, booking.residentId()) || Refusals.isKeeperOf(caller, booking.facilityId());
    }
}
