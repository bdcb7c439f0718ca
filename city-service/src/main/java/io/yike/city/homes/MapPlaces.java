package io.yike.city.homes;

import io.yike.travel.Coordinate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The neighbourhoods and streets of a map, which name gaps and offer sites.
public final class MapPlaces {

    private static final double NEIGHBOURHOOD_METRES = 230;
    private static final double STREET_METRES = 400;

    /// Limits the time and memory of a site study.
    private static final int MAX_SITES = 400;

    private static final double MIN_SITE_SPACING_METRES = 80;
    private static final double SCORED_SQUARE_METRES = 100;

    /// The straight line that a walk of 1 m typically covers.
    private static final double STRAIGHT_SHARE = 0.75;

    private final Squares<Place> neighbourhoods;
    private final Squares<Place> streets;
    private final List<Coordinate> frontages;

    /// The centre of a neighbourhood, or a point on a street.
    record Place(Coordinate point, @Nullable MapName name) {}

    /// Indexes the places.
    ///
    /// @param frontages the points on streets at which an outlet could open
    MapPlaces(List<Place> neighbourhoods, List<Place> streets, List<Coordinate> frontages) {
        this.neighbourhoods = new Squares<>(neighbourhoods, Place::point, NEIGHBOURHOOD_METRES);
        this.streets = new Squares<>(streets, Place::point, STREET_METRES);
        this.frontages = List.copyOf(frontages);
    }

    /// Names a gap after the nearest neighbourhood or estate, or else the nearest street.
    ///
    /// @param taken the names of larger gaps, which are repeated only if no other name is near
    public Optional<MapName> nameOfGap(Coordinate centre, Set<String> taken) {
        List<MapName> names = Stream.concat(
                        nearestFirst(neighbourhoods, centre, NEIGHBOURHOOD_METRES),
                        nearestFirst(streets, centre, STREET_METRES))
                .toList();
        return names.stream()
                .filter(name -> !taken.contains(name.local()))
                .findFirst()
                .or(() -> names.stream().findFirst());
    }

    public Optional<MapName> nearestStreet(Coordinate point) {
        return nearestFirst(streets, point, STREET_METRES).findFirst();
    }

    private static Stream<MapName> nearestFirst(Squares<Place> places, Coordinate centre, double metres) {
        return places.near(centre, metres).stream()
                .sorted(Comparator.comparingDouble(place -> place.point().metresTo(centre)))
                .flatMap(place -> Stream.ofNullable(place.name()));
    }

    public boolean hasSites() {
        return !frontages.isEmpty();
    }

    private record Scored(Coordinate point, long people) {}

    /// Returns points on streets as the candidates of a site study. Each square of a grid offers its point with the
    /// most people nearby, and the squares grow until there are few enough.
    ///
    /// @param people the people of each place whom a new outlet should serve
    /// @param metres the longest acceptable walk
    public List<Coordinate> sitesFor(List<Coordinate> places, long[] people, int metres) {
        double radius = Math.max(SCORED_SQUARE_METRES, STRAIGHT_SHARE * metres);
        Squares<HomeGroup> groups = new Squares<>(
                HomeGroup.bySquare(places, people, Math.max(SCORED_SQUARE_METRES, radius / 6)),
                HomeGroup::centre,
                radius);
        List<Scored> useful = frontages.stream()
                .map(point -> new Scored(
                        point,
                        groups.near(point, radius).stream()
                                .mapToLong(HomeGroup::people)
                                .sum()))
                .filter(site -> site.people() > 0)
                .toList();
        for (double spacing = MIN_SITE_SPACING_METRES; ; spacing *= 1.2) {
            Squares<Scored> squares = new Squares<>(useful, Scored::point, spacing);
            if (squares.groups().size() <= MAX_SITES) {
                return squares.groups().stream()
                        .map(square -> square.stream()
                                .max(Comparator.comparingLong(Scored::people))
                                .orElseThrow()
                                .point())
                        .toList();
            }
        }
    }
}
