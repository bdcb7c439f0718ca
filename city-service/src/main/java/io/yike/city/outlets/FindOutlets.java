package io.yike.city.outlets;

import io.yike.city.CityChanges;
import io.yike.city.CitySettings;
import io.yike.city.outlets.Outlet.Profile;
import io.yike.city.outlets.Outlet.State;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Liveness;
import io.yike.city.skills.SkillIndex;
import io.yike.city.skills.SkillRequest;
import io.yike.city.skills.SkillVocabulary;
import io.yike.city.skills.SkilledOutlet;
import io.yike.search.SearchText;
import io.yike.search.TextSearch;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Finds outlets near a place by category, by search words, or by an object to repair or borrow.
@Service
class FindOutlets {

    /// The maximum search radius.
    private static final double MAX_RADIUS_METRES = 5_000;

    private static final double FIRST_RADIUS_METRES = 1_000;

    private static final int WALK_METRES = 1_050;

    /// Search words are matched against this many of the nearest outlets.
    private static final int TEXT_CANDIDATES = 5_000;

    private final Outlets outlets;
    private final Rulebooks rulebooks;
    private final CityChanges changes;
    private final CitySettings settings;
    private final Clock clock;
    private final SkillVocabulary vocabulary = SkillVocabulary.bundled();
    private CachedSkillIndex cachedIndex = new CachedSkillIndex("", SkillIndex.of(List.of()));

    FindOutlets(Outlets outlets, Rulebooks rulebooks, CityChanges changes, CitySettings settings, Clock clock) {
        this.outlets = outlets;
        this.rulebooks = rulebooks;
        this.changes = changes;
        this.settings = settings;
        this.clock = clock;
    }

    /// An outlet at one of its locations.
    ///
    /// @param stop null unless the outlet is mobile
    private record Location(Outlet outlet, @Nullable Stop stop) {

        static Stream<Location> of(Outlet outlet) {
            return outlet.isMobile()
                    ? outlet.timetable().stops().stream().map(stop -> new Location(outlet, stop))
                    : Stream.of(new Location(outlet, null));
        }

        Coordinate point() {
            return stop == null ? outlet.profile().point() : stop.point();
        }

        /// Returns empty if the opening hours are unknown.
        Optional<Boolean> isOpenAt(Instant time, ZoneId zone) {
            return stop == null ? outlet.isOpenAt(time, zone) : Optional.of(stop.isServedAt(time, zone));
        }
    }

    /// A search result with its straight-line distance.
    ///
    /// @param stop the stop that the result is about; null unless the outlet is mobile
    /// @param isOpen null if the opening hours are unknown
    record Nearby(
            Outlet outlet,
            @Nullable Stop stop,
            double metres,
            @Nullable Boolean isOpen) {}

    /// Returns outlets by distance. A search by object returns open outlets first.
    List<Nearby> near(Coordinate place, OutletQuery query, int limit) {
        if (query.object() != null) {
            return vocabulary
                    .find(query.object())
                    .map(request -> withSkill(place, request, query, limit))
                    .orElse(List.of());
        }
        Predicate<Outlet> matches = filter(query);
        List<Nearby> near = oncePerOutlet(within(place, FIRST_RADIUS_METRES, query, matches), limit);
        return near.size() < limit ? oncePerOutlet(within(place, MAX_RADIUS_METRES, query, matches), limit) : near;
    }

    /// Returns the outlets that match the search words, nearest first.
    ///
    /// If the words name a thing, such as a heel, outlets with the skill to repair it match too, unless the text
    /// matches only outlets without that skill: 包子 asks for buns, although it contains 包, a bag.
    List<Nearby> matching(String searchText, Coordinate place, OutletQuery query, int limit) {
        List<Nearby> near = within(place, MAX_RADIUS_METRES, query, filter(query))
                .limit(TEXT_CANDIDATES)
                .toList();
        Rules rules = rulebooks.rules();
        Set<Nearby> byText = Set.copyOf(
                TextSearch.everyday().rank(searchText, near, (nearby, text) -> describe(nearby, rules, text)));
        Optional<String> skill = vocabulary.find(searchText).map(SkillRequest::skill);
        Predicate<Nearby> hasSkill = nearby ->
                skill.filter(nearby.outlet().profile().skills()::contains).isPresent();
        boolean bySkill = byText.isEmpty() || byText.stream().anyMatch(hasSkill);
        return oncePerOutlet(
                near.stream().filter(nearby -> byText.contains(nearby) || (bySkill && hasSkill.test(nearby))), limit);
    }

    private void describe(Nearby nearby, Rules rules, SearchText.Builder text) {
        Profile profile = nearby.outlet().profile();
        if (nearby.stop() != null) {
            text.context(nearby.stop().place());
        }
        text.name(profile.name())
                .name(profile.secondName())
                .context(profile.address())
                .context(profile.secondAddress());
        profile.categories().stream()
                .flatMap(code -> rules.find(code).stream())
                .forEach(category -> text.keyword(category.name().zh())
                        .keyword(category.name().en()));
        profile.skills().stream()
                .flatMap(skill -> vocabulary.tradeNames(skill).stream())
                .forEach(text::keyword);
    }

    /// Returns the matching locations within a radius, nearest first.
    private Stream<Nearby> within(Coordinate place, double metres, OutletQuery query, Predicate<Outlet> matches) {
        return outlets.around(place, metres, query.category()).stream()
                .filter(matches)
                .flatMap(Location::of)
                .map(location -> result(location, location.point().metresTo(place), query))
                .filter(nearby -> nearby.metres() <= metres && matchesAtItsStop(nearby, query))
                .sorted(Comparator.comparingDouble(Nearby::metres)
                        .thenComparing(nearby -> nearby.outlet().id()));
    }

    private Nearby result(Location location, double metres, OutletQuery query) {
        return new Nearby(
                location.outlet(),
                location.stop(),
                metres,
                location.isOpenAt(time(query), settings.zone()).orElse(null));
    }

    /// Whether the time and the search text, which the outlet matches somewhere, also match at this location.
    private static boolean matchesAtItsStop(Nearby nearby, OutletQuery query) {
        return (query.openAt() == null || Boolean.TRUE.equals(nearby.isOpen()))
                && matchesSearch(nearby.outlet().profile(), Stream.ofNullable(nearby.stop()), query.search());
    }

    /// Keeps the first location of each outlet.
    private static List<Nearby> oncePerOutlet(Stream<Nearby> results, int limit) {
        Set<UUID> seenOutletIds = new HashSet<>();
        return results.filter(nearby -> seenOutletIds.add(nearby.outlet().id()))
                .limit(limit)
                .toList();
    }

    private Instant time(OutletQuery query) {
        return query.openAt() == null ? clock.instant() : query.openAt();
    }

    Predicate<Outlet> filter(OutletQuery query) {
        Instant now = clock.instant();
        Liveness rules = rulebooks.rules().liveness();
        return outlet -> {
            State state = outlet.stateAt(now, settings.zone(), rules);
            boolean isInState =
                    query.state() == null ? state == State.ALIVE || state == State.TO_CHECK : state == query.state();
            Instant openAt = query.openAt();
            return isInState
                    && matchesSearch(outlet.profile(), outlet.profile().stops().stream(), query.search())
                    && (query.category() == null
                            || outlet.profile().categories().contains(query.category()))
                    && (openAt == null
                            || outlet.isOpenAt(openAt, settings.zone()).orElse(false));
        };
    }

    private static boolean matchesSearch(Profile profile, Stream<Stop> stops, @Nullable String search) {
        if (search == null) {
            return true;
        }
        Predicate<@Nullable String> matches =
                text -> text != null && text.toLowerCase(Locale.ROOT).contains(search.toLowerCase(Locale.ROOT));
        return Stream.of(profile.name(), profile.secondName(), profile.address(), profile.secondAddress())
                        .anyMatch(text -> matches.test(text))
                || stops.anyMatch(stop -> matches.test(stop.place()));
    }

    private List<Nearby> withSkill(Coordinate place, SkillRequest request, OutletQuery query, int limit) {
        Instant at = time(query);
        Predicate<Outlet> matches = filter(query);
        // The limit applies last, because the stops of one outlet would otherwise crowd out other outlets.
        return oncePerOutlet(
                currentIndex()
                        .index()
                        .search(
                                request.skill(),
                                place,
                                WALK_METRES,
                                location ->
                                        location.isOpenAt(at, settings.zone()).orElse(false),
                                Integer.MAX_VALUE)
                        .stream()
                        .map(found -> result(found.outlet(), found.metres(), query))
                        .filter(nearby -> matches.test(nearby.outlet()) && matchesAtItsStop(nearby, query)),
                limit);
    }

    /// The cached index of all outlets with skills. It is valid while `cacheKey` is current.
    private record CachedSkillIndex(String cacheKey, SkillIndex<Location> index) {}

    private synchronized CachedSkillIndex currentIndex() {
        String cacheKey = changes.cacheKey();
        if (!cacheKey.equals(cachedIndex.cacheKey())) {
            cachedIndex = new CachedSkillIndex(
                    cacheKey,
                    SkillIndex.of(outlets.listWithSkills().stream()
                            .flatMap(Location::of)
                            .map(location -> new SkilledOutlet<>(
                                    location,
                                    location.point(),
                                    Set.copyOf(location.outlet().profile().skills())))
                            .toList()));
        }
        return cachedIndex;
    }
}
