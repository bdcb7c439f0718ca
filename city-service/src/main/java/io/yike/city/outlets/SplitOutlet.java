package io.yike.city.outlets;

import io.yike.city.outlets.Outlet.Profile;
import io.yike.city.outlets.Sources.Source;
import io.yike.city.outlets.Sources.Statement;
import io.yike.city.register.Entry;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Liveness;
import io.yike.kit.id.Ids;
import io.yike.kit.json.StoredJson;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/// Splits an outlet that was merged by mistake. One source becomes a new outlet, and the original is rebuilt from the
/// other sources. A listing on Yike takes its opening hours and its evidence of serving customers with it.
@Service
class SplitOutlet {

    private final Outlets outlets;
    private final Sources sources;
    private final Listings listings;
    private final Rulebooks rulebooks;
    private final JsonMapper json;
    private final Ids ids;
    private final Clock clock;

    SplitOutlet(
            Outlets outlets,
            Sources sources,
            Listings listings,
            Rulebooks rulebooks,
            JsonMapper json,
            Ids ids,
            Clock clock) {
        this.outlets = outlets;
        this.sources = sources;
        this.listings = listings;
        this.rulebooks = rulebooks;
        this.json = json;
        this.ids = ids;
        this.clock = clock;
    }

    /// The result of a split.
    sealed interface SplitResult {

        record Done(Outlet outlet) implements SplitResult {}

        record NoSuchOutlet() implements SplitResult {}

        /// The source is unknown, or is an operator's entry, which describes the whole outlet.
        record NoSuchSource() implements SplitResult {}

        record OnlySource() implements SplitResult {}
    }

    /// A source's statement with its parsed entry.
    private record ParsedSource(Statement statement, Entry entry) {}

    @Transactional
    public SplitResult split(UUID outletId, UUID sourceId) {
        Outlet outlet = outlets.lock(outletId).orElse(null);
        if (outlet == null) {
            return new SplitResult.NoSuchOutlet();
        }
        List<ParsedSource> parsedSources = sources.listOf(outletId).stream()
                .filter(statement -> statement.source() != Source.OPERATOR)
                .map(statement -> new ParsedSource(statement, StoredJson.read(json, statement.entry(), Entry.class)))
                .toList();
        ParsedSource detached = parsedSources.stream()
                .filter(source -> source.statement().id().equals(sourceId))
                .findFirst()
                .orElse(null);
        if (detached == null) {
            return new SplitResult.NoSuchSource();
        }
        List<ParsedSource> rest = parsedSources.stream()
                .filter(source -> !source.equals(detached))
                .toList();
        if (rest.isEmpty() && !outlet.edited()) {
            return new SplitResult.OnlySource();
        }
        Outlet created = newOutlet(outlet, detached);
        outlets.add(created);
        sources.move(detached.statement(), outletId, created.id());
        outlets.save(
                outlet,
                outlet.afterSplit(
                        outlet.edited() ? outlet.profile() : profile(outlet.profile(), rest),
                        rest.stream()
                                .anyMatch(source ->
                                        Boolean.TRUE.equals(source.entry().isChain())),
                        takesServiceEvidence(outlet, detached) ? remainingEvidence(rest, outlet) : outlet.evidence()));
        return new SplitResult.Done(created);
    }

    private Outlet newOutlet(Outlet outlet, ParsedSource detached) {
        Profile originalProfile = outlet.profile();
        Entry entry = detached.entry();
        Coordinate place = Objects.requireNonNullElse(entry.place(), originalProfile.point());
        Profile fromEntry = EntryProfiles.profile(withCategory(entry, originalProfile), place, rulebooks.rules());
        boolean isListing = detached.statement().source().isListing();
        Profile profile = isListing ? listingProfile(fromEntry, detached, originalProfile) : fromEntry;
        Evidence evidence = takesServiceEvidence(outlet, detached) ? outlet.evidence() : evidence(detached);
        Instant now = clock.instant();
        return new Outlet(
                ids.next(), profile, Boolean.TRUE.equals(entry.isChain()), false, evidence, null, null, 1, now);
    }

    /// Returns the entry, with the outlet's first category if it has none.
    private static Entry withCategory(Entry entry, Profile originalProfile) {
        return entry.kind() == null
                ? entry.withCategory(originalProfile.categories().getFirst())
                : entry;
    }

    private Profile listingProfile(Profile fromEntry, ParsedSource listingSource, Profile originalProfile) {
        return new Profile(
                fromEntry.name(),
                fromEntry.secondName(),
                fromEntry.address(),
                fromEntry.secondAddress(),
                fromEntry.point(),
                categories(fromEntry, List.of(listingSource)),
                fromEntry.skills(),
                fromEntry.phone(),
                fromEntry.squareMetres(),
                originalProfile.hours(),
                fromEntry.stops(),
                originalProfile.closedUntil());
    }

    /// Returns the profile's categories plus those of the sources' listings. An entry has only one category, but a
    /// listing can have several.
    private List<String> categories(Profile fromEntry, List<ParsedSource> parsedSources) {
        Set<String> categories = new LinkedHashSet<>(fromEntry.categories());
        parsedSources.forEach(source -> categories.addAll(listings.categories(
                source.statement().source(), source.statement().id().toString())));
        return List.copyOf(categories);
    }

    /// Rebuilds the profile from the remaining sources: the outlet's own listing first, then the others from oldest to
    /// newest.
    private Profile profile(Profile originalProfile, List<ParsedSource> rest) {
        ParsedSource first = rest.stream()
                .filter(source -> source.statement().source().isListing())
                .findFirst()
                .orElse(rest.getFirst());
        Coordinate place = Objects.requireNonNullElse(first.entry().place(), originalProfile.point());
        Rules rules = rulebooks.rules();
        Profile profile = EntryProfiles.profile(withCategory(first.entry(), originalProfile), place, rules);
        for (ParsedSource source : rest) {
            profile = EntryProfiles.complete(profile, source.entry(), rules);
        }
        boolean isListing = first.statement().source().isListing();
        return new Profile(
                profile.name(),
                profile.secondName(),
                profile.address(),
                profile.secondAddress(),
                profile.point(),
                categories(profile, rest),
                originalProfile.skills(),
                profile.phone(),
                profile.squareMetres(),
                isListing ? originalProfile.hours() : profile.hours(),
                originalProfile.stops(),
                isListing ? originalProfile.closedUntil() : null);
    }

    private static boolean takesServiceEvidence(Outlet outlet, ParsedSource detached) {
        return detached.statement().source().isListing()
                && outlet.evidence().kind().isService();
    }

    private Evidence remainingEvidence(List<ParsedSource> rest, Outlet outlet) {
        @Nullable ParsedSource last = rest.isEmpty() ? null : rest.getLast();
        return last == null ? Evidence.of(Evidence.Kind.INSPECTED, outlet.addedAt(), liveness()) : evidence(last);
    }

    private Evidence evidence(ParsedSource source) {
        return Evidence.of(
                source.statement().source().isListing() ? Evidence.Kind.LISTED : Evidence.Kind.REGISTERED,
                source.statement().reportedAt(),
                liveness());
    }

    private Liveness liveness() {
        return rulebooks.rules().liveness();
    }
}
