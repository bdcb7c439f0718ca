package io.yike.city.outlets;

import io.yike.city.rules.Rules.Liveness;
import io.yike.kit.time.OpeningHours;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A shop, a service, a stall or a shared room.
///
/// @param edited whether an operator edited the profile, which then overrides other sources
/// @param evidence the strongest evidence that the outlet is active
/// @param doubtedAt when one resident reported it closed for good; later evidence outweighs the report
/// @param closing its permanent closure; null if none was reported
public record Outlet(
        UUID id,
        Profile profile,
        boolean chain,
        boolean edited,
        Evidence evidence,
        @Nullable Instant doubtedAt,
        @Nullable Closing closing,
        int version,
        Instant addedAt) {

    /// The description of an outlet.
    ///
    /// @param secondName the name in a second language; null for none
    /// @param secondAddress the address in a second language; null for none
    /// @param hours null if unknown
    /// @param stops the entries for a mobile outlet's stops, which [Timetable] interprets; empty for a fixed one
    public record Profile(
            String name,
            @Nullable String secondName,
            @Nullable String address,
            @Nullable String secondAddress,
            Coordinate point,
            List<String> categories,
            List<String> skills,
            @Nullable String phone,
            @Nullable Integer squareMetres,
            @Nullable OpeningHours hours,
            List<Stop> stops,
            @Nullable LocalDate closedUntil) {

        public Profile {
            categories = List.copyOf(categories);
            skills = List.copyOf(skills);
            stops = List.copyOf(stops);
        }

        /// Returns the second address if it still applies to that address.
        @Nullable String secondAddressFor(@Nullable String other) {
            return Objects.equals(address, other) ? secondAddress : null;
        }

        Profile withClosedUntil(@Nullable LocalDate day) {
            return new Profile(
                    name,
                    secondName,
                    address,
                    secondAddress,
                    point,
                    categories,
                    skills,
                    phone,
                    squareMetres,
                    hours,
                    stops,
                    day);
        }

        public Profile at(Coordinate other) {
            return new Profile(
                    name,
                    secondName,
                    address,
                    secondAddress,
                    other,
                    categories,
                    skills,
                    phone,
                    squareMetres,
                    hours,
                    stops,
                    closedUntil);
        }

        Profile withHours(OpeningHours newHours) {
            return new Profile(
                    name,
                    secondName,
                    address,
                    secondAddress,
                    point,
                    categories,
                    skills,
                    phone,
                    squareMetres,
                    newHours,
                    stops,
                    closedUntil);
        }

        Profile withStops(List<Stop> newStops) {
            return new Profile(
                    name,
                    secondName,
                    address,
                    secondAddress,
                    point,
                    categories,
                    skills,
                    phone,
                    squareMetres,
                    hours,
                    newStops,
                    closedUntil);
        }

        Profile withSkills(List<String> newSkills) {
            return new Profile(
                    name,
                    secondName,
                    address,
                    secondAddress,
                    point,
                    categories,
                    newSkills,
                    phone,
                    squareMetres,
                    hours,
                    stops,
                    closedUntil);
        }
    }

    /// The permanent closure of an outlet.
    ///
    /// @param byItself whether only the outlet's own listing reported it, so that a later listing can reopen
    ///     the outlet
    public record Closing(Instant at, boolean byItself) {}

    public enum State {
        ALIVE,
        TO_CHECK,
        DOUBTFUL,
        CLOSED
    }

    public State stateAt(Instant now, ZoneId zone, Liveness rules) {
        if (closing != null) {
            return State.CLOSED;
        }
        LocalDate closedUntil = profile.closedUntil();
        if (closedUntil != null
                && !now.atZone(zone).toLocalDate().isAfter(closedUntil.plusDays(rules.gracePeriodDays()))) {
            return State.ALIVE;
        }
        double confidence = evidence.confidence(now, rules.halfLifeDays());
        if (confidence < rules.checkFrom()) {
            return State.DOUBTFUL;
        }
        boolean isDoubted = doubtedAt != null && doubtedAt.isAfter(evidence.at());
        return confidence < rules.aliveFrom() || isDoubted ? State.TO_CHECK : State.ALIVE;
    }

    /// Whether the outlet is open; empty if its hours are unknown.
    public Optional<Boolean> isOpenAt(Instant time, ZoneId zone) {
        LocalDate closedUntil = profile.closedUntil();
        if (closing != null
                || (closedUntil != null && !time.atZone(zone).toLocalDate().isAfter(closedUntil))) {
            return Optional.of(false);
        }
        if (isMobile()) {
            return Optional.of(stopAt(time, zone).isPresent());
        }
        return Optional.ofNullable(profile.hours()).map(hours -> hours.isOpenAt(time, zone));
    }

    /// Returns the places at which the outlet counts for coverage. A mobile outlet's stop needs enough days a week.
    public List<Coordinate> places(Liveness rules) {
        return isMobile()
                ? timetable().stops().stream()
                        .filter(stop -> stop.daysPerWeek() >= rules.daysAtAStop())
                        .map(Stop::point)
                        .toList()
                : List.of(profile.point());
    }

    boolean isMobile() {
        return !profile.stops().isEmpty();
    }

    /// Returns the profile with all entries of one stop changed.
    Profile changingStop(Coordinate place, UnaryOperator<Stop> change) {
        return profile.withStops(timetable().changing(place, change));
    }

    Timetable timetable() {
        return new Timetable(profile.stops(), profile.hours(), profile.closedUntil());
    }

    public Outlet with(Profile other) {
        return new Outlet(id, other, chain, edited, evidence, doubtedAt, closing, version + 1, addedAt);
    }

    /// Returns a copy with the profile from the outlet's own listing.
    Outlet withListing(Profile other, boolean isChain) {
        return other.equals(profile) && isChain == chain
                ? this
                : new Outlet(id, other, isChain, edited, evidence, doubtedAt, closing, version + 1, addedAt);
    }

    /// Returns a copy with the profile that an operator entered.
    Outlet withOperatorEdit(Profile other) {
        return new Outlet(id, other, chain, true, evidence, null, closing, version + 1, addedAt);
    }

    /// Returns the outlet that remains after one of its sources was split off.
    Outlet afterSplit(Profile rest, boolean isChain, Evidence remainingEvidence) {
        return new Outlet(id, rest, isChain, edited, remainingEvidence, doubtedAt, closing, version + 1, addedAt);
    }

    /// Returns a copy with the stronger evidence. Serving a customer or passing an inspection reopens a closed outlet.
    public Outlet withEvidence(Evidence newEvidence, Instant now, int halfLifeDays) {
        boolean reopens = closing != null
                && newEvidence.kind().reopensOutlet()
                && newEvidence.at().isAfter(closing.at());
        return new Outlet(
                id,
                profile,
                chain,
                edited,
                evidence.stronger(newEvidence, now, halfLifeDays),
                doubtedAt,
                reopens ? null : closing,
                version,
                addedAt);
    }

    public Outlet doubted(Instant at) {
        return new Outlet(id, profile, chain, edited, evidence, at, closing, version, addedAt);
    }

    /// Closes the outlet on a trusted report: from an operator, a register or two residents.
    public Outlet closed(Instant at) {
        return with(new Closing(closing == null ? at : closing.at(), false));
    }

    /// Closes the outlet because its own listing reports it as gone.
    Outlet closedByListing(Instant at) {
        return closing == null ? with(new Closing(at, true)) : this;
    }

    /// Reopens the outlet if only its own listing had closed it.
    Outlet reopenedByListing() {
        return closing != null && closing.byItself() ? with((Closing) null) : this;
    }

    private Outlet with(@Nullable Closing other) {
        return new Outlet(id, profile, chain, edited, evidence, doubtedAt, other, version, addedAt);
    }

    /// Returns the stop at which the outlet is due at that time.
    Optional<Stop> stopAt(Instant time, ZoneId zone) {
        return timetable().stops().stream()
                .filter(stop -> stop.isServedAt(time, zone))
                .findFirst();
    }
}
