package io.yike.city.addresses;

import io.yike.city.addresses.NameAligner.Alignment;
import io.yike.city.addresses.Place.Kind;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Searches addresses by text and by position. Immutable; made by [AddressCollector].
///
/// Only names are indexed, so the cost of a search grows with the number of streets and estates, not of
/// houses:
///
/// 1. [NameGrams] selects the names that share the most pieces with the text.
/// 2. [NameAligner] scores how well a part of the text spells each of them.
/// 3. [NumberSearch] looks up the number beside that part among the houses of the best sites.
/// 4. If that finds no house, steps 2 and 3 are repeated for other [WordOrders].
/// 5. [NumberedNames] adds the buildings whose short name was typed whole.
///
/// A text index of whole addresses would treat number 12 as a typo for 13, and a geocoder would be one more server.
public final class AddressIndex {

    /// Reverse geocoding returns places up to this distance.
    public static final double LOOKUP_METRES = 150;

    /// Within this distance, a house or building is taken for the address of a position.
    private static final double AT_HOUSE_METRES = 40;

    private static final int MAX_CANDIDATES = 150;
    private static final int MAX_SEARCHED_SITES = 30;

    /// The score penalty for a match that needs the typed words in another order.
    private static final double REORDER_PENALTY = 0.5;

    private final List<Phrase> names = new ArrayList<>();
    private final List<Site> siteByNameIndex = new ArrayList<>();
    private final NameGrams grams;
    private final NumberedNames numberedNames;
    private final PointGrid grid;
    private final Set<String> townKeys;

    AddressIndex(List<SiteDraft.Built> sites, NumberedNames numberedNames, Set<String> townKeys) {
        this.numberedNames = numberedNames;
        this.townKeys = Set.copyOf(townKeys);
        for (SiteDraft.Built built : sites) {
            for (String spelling : built.spellings()) {
                names.add(Phrase.of(spelling));
                siteByNameIndex.add(built.site());
            }
        }
        grams = new NameGrams(names);
        grid = new PointGrid(sites.stream().map(SiteDraft.Built::site).toList());
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    boolean hasTown(String key) {
        return townKeys.contains(key);
    }

    /// Returns the places that match a text, best first.
    ///
    /// @param near the position that breaks ties: of equally good matches, the nearer one ranks higher
    public List<Match> search(String text, @Nullable Coordinate near, AddressStyle style, int limit) {
        Query query = new Query(text);
        int[] candidates = grams.candidates(
                query.phrase(),
                MAX_CANDIDATES,
                name -> 2 * SiteMatch.distancePenalty(siteByNameIndex.get(name).centre(), near));
        List<Match> matches = new ArrayList<>();
        for (SiteMatch site : sites(query, candidates, near)) {
            matches.addAll(new NumberSearch(query.phrase(), site, style, near, limit).matches());
        }
        boolean hasHouse = matches.stream().anyMatch(AddressIndex::isExactHouse);
        for (String order : hasHouse ? List.<String>of() : WordOrders.of(query.phrase())) {
            Query other = new Query(order);
            sites(other, candidates, near).stream()
                    .filter(SiteMatch::isWhole)
                    .flatMap(site -> new NumberSearch(other.phrase(), site, style, near, limit).matches().stream())
                    .forEach(match -> matches.add(new Match(match.place(), match.score() - REORDER_PENALTY, false)));
        }
        Match best =
                matches.stream().max(Comparator.comparingDouble(Match::score)).orElse(null);
        matches.addAll(numberedNames.find(query, best, near, limit));
        return Match.relevant(matches, limit);
    }

    private static boolean isExactHouse(Match match) {
        Kind kind = match.place().kind();
        return match.isComplete() && (kind == Kind.HOUSE || kind == Kind.BUILDING);
    }

    /// The sites whose names the query spells best.
    private List<SiteMatch> sites(Query query, int[] candidates, @Nullable Coordinate near) {
        NameAligner aligner = new NameAligner(query);
        IdentityHashMap<Site, SiteMatch> bySite = new IdentityHashMap<>();
        for (int name : candidates) {
            Site site = siteByNameIndex.get(name);
            Alignment alignment = aligner.align(names.get(name));
            SiteMatch match = alignment == null ? null : SiteMatch.of(query, site, names.get(name), alignment, near);
            if (match != null) {
                bySite.merge(site, match, (one, other) -> one.score() >= other.score() ? one : other);
            }
        }
        return bySite.values().stream()
                .sorted(Comparator.comparingDouble(SiteMatch::score)
                        .reversed()
                        .thenComparing(match -> match.site().name())
                        .thenComparingDouble(match -> match.site().centre().latitude()))
                .limit(MAX_SEARCHED_SITES)
                .toList();
    }

    /// Returns the name of the nearest street that the place's own name does not contain.
    Optional<String> otherStreetAt(Place place, AddressStyle style) {
        TreeMap<Double, String> byDistance = new TreeMap<>();
        grid.visit(place.point(), 2 * LOOKUP_METRES, (site, point) -> {
            if (site.kind() == Kind.STREET && !place.name().contains(site.nameIn(style))) {
                byDistance.put(site.position(point).metresTo(place.point()), site.nameIn(style));
            }
        });
        return byDistance.values().stream().findFirst();
    }

    /// The places around a position, the most likely address first. A match is complete if it is a
    /// house or a building at that position.
    public List<Match> lookUp(Coordinate position, AddressStyle style, int limit) {
        List<Match> houses = new ArrayList<>();
        IdentityHashMap<Site, Match> others = new IdentityHashMap<>();
        grid.visit(position, LOOKUP_METRES, (site, point) -> {
            double metres = site.position(point).metresTo(position);
            if (metres > LOOKUP_METRES) {
                return;
            }
            boolean isAtPosition = point.number() != null && metres <= AT_HOUSE_METRES;
            // An estate's building ranks above the estate's street address, because it is more precise.
            double bonus = isAtPosition ? AT_HOUSE_METRES + (site.kind() == Kind.ESTATE ? 1 : 0) : 0;
            Match match = new Match(site.place(point, style, ""), bonus - metres, isAtPosition);
            if (point.number() == null) {
                others.merge(site, match, (one, other) -> one.score() >= other.score() ? one : other);
            } else {
                houses.add(match);
            }
        });
        houses.addAll(others.values());
        return Match.best(houses, limit);
    }
}
