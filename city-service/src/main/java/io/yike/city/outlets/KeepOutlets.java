package io.yike.city.outlets;

import io.yike.city.CitySettings;
import io.yike.city.outlets.Outlet.Profile;
import io.yike.city.outlets.Sources.Said;
import io.yike.city.outlets.Sources.Source;
import io.yike.city.register.Entry;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules.Liveness;
import io.yike.kit.id.Ids;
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

/// What operators, residents and the outlets themselves say.
@Service
@Transactional
public class KeepOutlets {

    /// Two residents who saw the same within it are as good as an inspector.
    private static final Duration TOGETHER = Duration.ofDays(90);

    private final Outlets outlets;
    private final Sources sources;
    private final Sightings sightings;
    private final FindTwin findTwin;
    private final Rulebooks rulebooks;
    private final CitySettings settings;
    private final Ids ids;
    private final Clock clock;

    KeepOutlets(
            Outlets outlets,
            Sources sources,
            Sightings sightings,
            FindTwin findTwin,
            Rulebooks rulebooks,
            CitySettings settings,
            Ids ids,
            Clock clock) {
        this.outlets = outlets;
        this.sources = sources;
        this.sightings = sightings;
        this.findTwin = findTwin;
        this.rulebooks = rulebooks;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// Of an outlet that only one resident has seen: it counts once another one does, or an operator.
    private static final double ONE_WORD = 0.2;

    /// An operator adds it.
    public Outlet add(Profile profile) {
        Instant now = clock.instant();
        Outlet outlet = new Outlet(
                ids.next(),
                able(profile),
                false,
                true,
                Sign.of(Sign.Kind.INSPECTED, now, liveness()),
                null,
                null,
                1,
                now);
        outlets.add(outlet);
        know(Source.OPERATOR, outlet, now);
        return outlet;
    }

    /// A resident has seen what nobody knew; or it is known, and they have seen that.
    ///
    /// @param mayConfirm the known outlets that the reporter may report on
    public Outlet report(UUID residentId, Profile profile, Predicate<Profile> mayConfirm) {
        UUID known = findTwin.find(profile.point(), entry(profile, false))
                .flatMap(outlets::find)
                .filter(twin -> mayConfirm.test(twin.profile()))
                .map(Outlet::id)
                .orElse(null);
        if (known != null) {
            return see(known, residentId, Sightings.Seen.OPEN, null).orElseThrow();
        }
        Instant now = clock.instant();
        Sign seen = new Sign(Sign.Kind.SEEN, ONE_WORD, now);
        Outlet outlet = new Outlet(ids.next(), able(profile), false, false, seen, null, null, 1, now);
        outlets.add(outlet);
        // It has not been silent for long: it has not spoken yet.
        outlets.setDoubtTold(outlet.id(), now);
        know(Source.RESIDENT, outlet, now);
        sightings.put(outlet.id(), residentId, Sightings.Seen.OPEN, now);
        return outlet;
    }

    /// With what its name tells that it does, unless somebody has said it.
    private Profile able(Profile profile) {
        return profile.skills().isEmpty()
                ? profile.able(Skills.read(Stream.of(profile.name()), profile.categories(), rulebooks.rules()))
                : profile;
    }

    /// An operator says what it is, and that it is there.
    ///
    /// @return empty if somebody edited it since the version that was seen
    public Optional<Outlet> edit(UUID outletId, int version, Profile profile) {
        Instant now = clock.instant();
        return outlets.lock(outletId)
                .filter(outlet -> outlet.version() == version)
                .map(outlet -> {
                    boolean isOfSkills = changesOnlySkills(outlet.profile(), profile);
                    Outlet inspected = (isOfSkills ? outlet.with(profile) : outlet.editedTo(profile))
                            .after(Sign.of(Sign.Kind.INSPECTED, now, liveness()), now, halfLife());
                    outlets.save(outlet, inspected);
                    if (!isOfSkills) {
                        know(Source.OPERATOR, inspected, now);
                    }
                    return inspected;
                });
    }

    /// After such an edit, a store's outlet still follows the store's name and hours. Removing a skill that the
    /// next listing would add again is a full edit.
    private boolean changesOnlySkills(Profile before, Profile after) {
        List<String> derived = Skills.read(Stream.of(before.name()), before.categories(), rulebooks.rules());
        return !after.equals(before)
                && after.equals(before.able(after.skills()))
                && before.skills().stream()
                        .filter(skill -> derived.contains(skill) || skill.equals(ApplyListing.LENDS_TOOLS))
                        .allMatch(after.skills()::contains);
    }

    /// So that registers and the outlet itself find it under what people call it.
    private void know(Source source, Outlet outlet, Instant now) {
        Said said = new Said(outlet.id(), outlet.version(), entry(outlet.profile(), outlet.chain()));
        sources.put(source, outlet.id().toString(), said, now);
    }

    private static Entry entry(Profile profile, boolean isChain) {
        return Entry.told(profile.name(), profile.categories(), profile.address(), profile.point(), isChain);
    }

    /// Somebody was there. Of an outlet that moves, nobody can see that it is gone while it is elsewhere.
    ///
    /// @param residentId null for an operator, whose word is enough
    public Optional<Outlet> see(
            UUID outletId, @Nullable UUID residentId, Sightings.Seen seen, @Nullable LocalDate closedUntil) {
        Instant now = clock.instant();
        return outlets.lock(outletId).map(outlet -> {
            boolean isSure = true;
            if (residentId != null) {
                if (seen == Sightings.Seen.CLOSED_FOR_GOOD && outlet.isOnItsWayAt(now, settings.zone())) {
                    return outlet;
                }
                sightings.put(outletId, residentId, seen, now);
                isSure = sightings.count(outletId, seen, now.minus(TOGETHER)) > 1;
            }
            Outlet after = switch (seen) {
                case OPEN ->
                    outlet.after(
                            Sign.of(isSure ? Sign.Kind.INSPECTED : Sign.Kind.SEEN, now, liveness()), now, halfLife());
                case CLOSED_FOR_GOOD -> isSure ? outlet.closed(now) : outlet.doubted(now);
                case CLOSED_FOR_NOW ->
                    closedUntil == null || !isSure
                            ? outlet
                            : outlet.with(outlet.profile().awayUntil(closedUntil));
            };
            outlets.save(outlet, after);
            return after;
        });
    }

    /// Somebody was served there.
    public void serve(Source source, UUID key, Sign.Kind kind, Instant at) {
        Said said = sources.find(source, key.toString()).orElse(null);
        Outlet outlet = said == null ? null : outlets.find(said.outletId()).orElse(null);
        // Once a day is enough, and spares a row's change for each order.
        if (outlet != null && isNews(outlet, at)) {
            Outlet locked = outlets.lock(outlet.id()).orElseThrow();
            outlets.save(locked, locked.after(Sign.of(kind, at, liveness()), clock.instant(), halfLife()));
        }
    }

    private boolean isNews(Outlet outlet, Instant at) {
        Sign last = outlet.sign();
        Instant doubtedAt = outlet.doubtedAt();
        return outlet.closing() != null
                || !last.kind().isService()
                || last.at().isBefore(at.minus(Duration.ofDays(1)))
                || (doubtedAt != null && doubtedAt.isAfter(last.at()))
                || outlets.isAwaited(outlet);
    }

    private Liveness liveness() {
        return rulebooks.rules().liveness();
    }

    private int halfLife() {
        return liveness().halfLifeDays();
    }
}
