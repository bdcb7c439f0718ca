package io.yike.booking.reserving.adapter;

import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.domain.Booking.Consent;
import io.yike.booking.reserving.domain.Booking.Line;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.model.NewBookingJson;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// What is asked for.
final class BookingRequests {

    private BookingRequests() {}

    /// What a caller wants, for themselves or for a resident who consented.
    static Book.Request request(Caller caller, NewBookingJson wanted) {
        Set<UUID> own = own(caller, Role.RESIDENT, "resident");
        UUID named = wanted.getResidentId();
        boolean forThemselves = named == null ? !own.isEmpty() : own.contains(named);
        if (!forThemselves && !caller.has(Role.KEEPER) && !caller.has(Role.AGENT)) {
            throw named == null
                    ? residentRequired()
                    : Refusals.rule("resident_not_yours", "Residents can book only for themselves", "residentId");
        }
        if (named == null && own.size() != 1) {
            throw residentRequired();
        }
        var consent = wanted.getConsent();
        if (!forThemselves && consent == null) {
            throw Refusals.rule("consent_required", "The resident's consent is missing", "consent");
        }
        Predicate<UUID> mayBookAt =
                forThemselves || caller.has(Role.AGENT) ? _ -> true : facilityId -> Refusals.keeps(caller, facilityId);
        return new Book.Request(
                named == null ? own.iterator().next() : named,
                wanted.getResidentName(),
                wanted.getSign(),
                span(wanted.getStart(), wanted.getEnd()),
                Objects.requireNonNullElse(wanted.getPeople(), 1),
                wanted.getLines().stream()
                        .map(line -> new Line(line.getResourceId(), Objects.requireNonNullElse(line.getQuantity(), 1)))
                        .toList(),
                caller.subject(),
                forThemselves || consent == null
                        ? null
                        : new Consent(
                                WireValues.constant(
                                        Consent.By.class, consent.getBy().getValue()),
                                WireValues.instant("consent.at", consent.getAt())),
                mayBookAt);
    }

    private static ProblemException residentRequired() {
        return Refusals.rule("resident_required", "The resident must be specified", "residentId");
    }

    static Span span(OffsetDateTime start, OffsetDateTime end) {
        return Span.find(WireValues.instant("start", start), WireValues.instant("end", end))
                .orElseThrow(() -> Refusals.rule("end_before_start", "The time range ends before it starts", "end"));
    }

    /// Ids of the parties of this kind, if the caller has the role that goes with it.
    static Set<UUID> own(Caller caller, Role role, String kind) {
        return caller.has(role)
                ? caller.idsOf(kind).stream()
                        .flatMap(id -> BookingSight.id(id).stream())
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }
}
