package io.yike.city.outlets;

import io.yike.city.CitySettings;
import io.yike.city.outlets.Outlet.Profile;
import io.yike.city.outlets.Sources.Source;
import io.yike.city.outlets.Sources.SourceEntry;
import io.yike.city.register.Entry;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules.Liveness;
import io.yike.kit.id.Ids;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Updates outlets from operators' edits, residents' reports and evidence of activity.
@Service
@Transactional
public class MaintainOutlets {

    /// Two residents who report the same within this period count as much as an inspection.
    private static final Duration CONFIRMATION_WINDOW = Duration.ofDays(90);

    private final Outlets outlets;
    private final Sources sources;
    private final Sightings sightings;
    private final FindDuplicate findDuplicate;
    private final Rulebooks rulebooks;
    private final CitySettings settings;
    private final Ids ids;
    private final Clock clock;

    MaintainOutlets(
            Outlets outlets,
            Sources sources,
            Sightings sightings,
            FindDuplicate findDuplicate,
            Rulebooks rulebooks,
            CitySettings settings,
            Ids ids,
            Clock clock) {
        this.outlets = outlets;
        this.sources = sources;
        this.sightings = sightings;
        this.findDuplicate = findDuplicate;
        this.rulebooks = rulebooks;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// The evidence strength of an outlet that only one resident reported. It counts after a second resident or an
    /// operator confirms it.
    private static final double UNCONFIRMED_STRENGTH = 0.2;

    /// Adds an outlet for an operator.
    public Outlet add(Profile profile) {
        Instant now = clock.instant();
        Outlet outlet = new Outlet(
                ids.next(),
                withDerivedSkills(profile),
                false,
                true,
                Evidence.of(Evidence.Kind.INSPECTED, now, liveness()),
                null,
                null,
                1,
                now);
        outlets.add(outlet);
        storeSource(Source.OPERATOR, outlet, now);
        return outlet;
    }

    /// Adds an outlet that a resident reports. If it is already known, the report counts as a sighting.
    ///
    /// @param mayConfirm the known outlets that the reporter may report on
    public Outlet report(UUID residentId, Profile profile, Predicate<Profile> mayConfirm) {
        Entry entry = entry(profile, false);
        UUID duplicateId = findDuplicate
                .find(profile.point(), entry)
                .or(() -> findDuplicate.findAtStop(profile.point(), entry))
                .flatMap(outlets::find)
                .filter(duplicate -> mayConfirm.test(duplicate.profile()))
                .map(Outlet::id)
                .orElse(null);
        if (duplicateId != null) {
            return recordSighting(duplicateId, residentId, Sightings.Seen.OPEN, null, null)
                    .orElseThrow();
        }
        Instant now = clock.instant();
        Evidence seen = new Evidence(Evidence.Kind.SEEN, UNCONFIRMED_STRENGTH, now);
        Outlet outlet = new Outlet(ids.next(), withDerivedSkills(profile), false, false, seen, null, null, 1, now);
        outlets.add(outlet);
        // The outlet starts as doubtful because it is unconfirmed, not inactive, so it needs no event.
        outlets.setDoubtPublished(outlet.id(), now);
        storeSource(Source.RESIDENT, outlet, now);
        sightings.put(outlet.id(), residentId, Sightings.Seen.OPEN, null, now);
        return outlet;
    }

    /// Derives skills from the name and categories, unless the profile already has skills.
    private Profile withDerivedSkills(Profile profile) {
        return profile.skills().isEmpty()
                ? profile.withSkills(
                        DerivedSkills.from(Stream.of(profile.name()), profile.categories(), rulebooks.rules()))
                : profile;
    }

    /// Applies an operator's edit, which also counts as an inspection.
    ///
    /// @return empty if the outlet is no longer at `version`
    public Optional<Outlet> edit(UUID outletId, int version, Profile profile) {
        Instant now = clock.instant();
        return outlets.lock(outletId)
                .filter(outlet -> outlet.version() == version)
                .map(outlet -> {
                    boolean onlySkills = changesOnlySkills(outlet.profile(), profile);
                    Outlet inspected = (onlySkills ? outlet.with(profile) : outlet.withOperatorEdit(profile))
                            .withEvidence(Evidence.of(Evidence.Kind.INSPECTED, now, liveness()), now, halfLife());
                    outlets.save(outlet, inspected);
                    if (!onlySkills) {
                        sightings.settle(outletId, null);
                        storeSource(Source.OPERATOR, inspected, now);
                    }
                    return inspected;
                });
    }

    /// Whether an edit changes only the skills, so that the outlet keeps following its store's name and hours.
    /// Removing a skill that the next listing would add again counts as a full edit.
    private boolean changesOnlySkills(Profile before, Profile after) {
        List<String> derived = DerivedSkills.from(Stream.of(before.name()), before.categories(), rulebooks.rules());
        return !after.equals(before)
                && after.equals(before.withSkills(after.skills()))
                && before.skills().stream()
                        .filter(skill -> derived.contains(skill) || skill.equals(ApplyListing.TOOL_LENDING_SKILL))
                        .allMatch(after.skills()::contains);
    }

    /// Stores the outlet's name and address as a source entry, so that registers and listings can match it.
    private void storeSource(Source source, Outlet outlet, Instant now) {
        SourceEntry sourceEntry =
                new SourceEntry(outlet.id(), outlet.version(), entry(outlet.profile(), outlet.chain()));
        sources.put(source, outlet.id().toString(), sourceEntry, now);
    }

    private static Entry entry(Profile profile, boolean isChain) {
        return Entry.fromProfile(
                profile.name(),
                profile.secondName(),
                profile.categories(),
                profile.address(),
                profile.secondAddress(),
                profile.point(),
                isChain);
    }

    /// Records a sighting. A resident's report that a mobile outlet has gone counts only for one stop, and only while
    /// the outlet is due there.
    ///
    /// @param residentId null for an operator, whose report needs no confirmation
    /// @param lookedAt where the reporter looked for a mobile outlet; null if not given
    public Optional<Outlet> recordSighting(
            UUID outletId,
            @Nullable UUID residentId,
            Sightings.Seen seen,
            @Nullable LocalDate closedUntil,
            @Nullable Coordinate lookedAt) {
        Instant now = clock.instant();
        return outlets.lock(outletId).map(outlet -> {
            // An outlet that is seen at any stop is in business, so such reports confirm each other.
            Coordinate stop = lookedAt == null || seen == Sightings.Seen.OPEN
                    ? null
                    : outlet.timetable().placeNear(lookedAt).orElse(null);
            boolean isConfirmed = true;
            if (residentId != null) {
                if (seen == Sightings.Seen.CLOSED_FOR_GOOD && outlet.isMobile()) {
                    stop = dueStop(outlet, stop, now);
                    if (stop == null) {
                        return outlet;
                    }
                }
                sightings.put(outletId, residentId, seen, stop, now);
                isConfirmed = sightings.count(outletId, seen, stop, now.minus(CONFIRMATION_WINDOW)) > 1;
            } else if (seen == Sightings.Seen.OPEN) {
                sightings.settle(outletId, null);
            }
            Outlet after = switch (seen) {
                case OPEN ->
                    outlet.withEvidence(
                            Evidence.of(isConfirmed ? Evidence.Kind.INSPECTED : Evidence.Kind.SEEN, now, liveness()),
                            now,
                            halfLife());
                case CLOSED_FOR_GOOD -> isConfirmed ? close(outlet, stop, now) : outlet.doubted(now);
                case CLOSED_FOR_NOW ->
                    closedUntil == null || !isConfirmed
                            ? outlet
                            : outlet.with(
                                    stop == null
                                            ? outlet.profile().withClosedUntil(closedUntil)
                                            : outlet.changingStop(stop, entry -> entry.withClosedUntil(closedUntil)));
            };
            outlets.save(outlet, after);
            return after;
        });
    }

    /// Returns the named stop if the outlet is due there, or without a name any stop where it is due; otherwise null.
    private @Nullable Coordinate dueStop(Outlet outlet, @Nullable Coordinate named, Instant now) {
        return outlet.timetable().stops().stream()
                .filter(stop -> stop.isServedAt(now, settings.zone()))
                .map(Stop::point)
                .filter(point -> named == null || point.equals(named))
                .findFirst()
                .orElse(null);
    }

    /// Discontinues a stop. Closes the outlet instead if no stop is named, or if the outlet serves no other.
    private Outlet close(Outlet outlet, @Nullable Coordinate stop, Instant now) {
        if (stop == null) {
            return outlet.closed(now);
        }
        sightings.settle(outlet.id(), stop);
        Outlet rest = outlet.with(outlet.changingStop(stop, Stop::discontinue));
        if (rest.timetable().stops().isEmpty()) {
            return outlet.closed(now);
        }
        return rest.profile().equals(outlet.profile()) ? outlet : rest;
    }

    /// Returns the stops of a mobile outlet at which a resident has recently missed it.
    List<Coordinate> missedStops(Outlet outlet) {
        return outlet.isMobile()
                ? sightings.missedStops(outlet.id(), clock.instant().minus(CONFIRMATION_WINDOW))
                : List.of();
    }

    /// Records that the outlet served a customer.
    public void recordService(Source source, UUID key, Evidence.Kind kind, Instant at) {
        Outlets.Serving serving = outlets.findServing(source, key.toString()).orElse(null);
        // Refreshes the outlet's last activity about once a day, to avoid writing the row for every order.
        if (serving != null && (serving.isAwaitedByProject() || needsUpdate(serving.outlet(), at))) {
            Outlet locked = outlets.lock(serving.outlet().id()).orElseThrow();
            outlets.save(locked, locked.withEvidence(Evidence.of(kind, at, liveness()), clock.instant(), halfLife()));
        }
    }

    private boolean needsUpdate(Outlet outlet, Instant at) {
        Evidence last = outlet.evidence();
        Instant doubtedAt = outlet.doubtedAt();
        return outlet.closing() != null
                || !last.kind().isService()
                || last.at().isBefore(at.minus(Duration.ofDays(1)))
                || (doubtedAt != null && doubtedAt.isAfter(last.at()));
    }

    private Liveness liveness() {
        return rulebooks.rules().liveness();
    }

    private int halfLife() {
        return liveness().halfLifeDays();
    }
}
