package io.yike.city.addresses;

import io.yike.city.addresses.Place.Kind;
import io.yike.city.addresses.Place.Source;
import io.yike.osm.Feature;
import io.yike.osm.Features;
import io.yike.osm.Line;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads streets, house numbers, estates with their buildings, and named places from an OpenStreetMap
/// extract.
///
/// A place is also found by its other names, such as `alt_name`, and by `name:LANG` in the city's languages.
public final class ExtractAddresses {

    /// Reverse geocoding finds a street by points that are at most this far apart.
    private static final double STREET_STEP_METRES = 40;

    private static final Set<String> ESTATE_PLACES = Set.of("neighbourhood", "quarter", "hamlet", "village");
    private static final Set<String> TOWN_PLACES = Set.of("city", "town");
    private static final List<String> LANDMARK_KEYS =
            List.of("building", "amenity", "shop", "tourism", "office", "leisure");
    private static final List<String> ALIAS_KEYS = List.of("alt_name", "old_name", "short_name", "official_name");

    private final List<String> languages;
    private final AddressStyle style;
    private final AddressCollector collector;
    private final Map<PlaceNames, PlaceNames> distinctNames = new HashMap<>();

    private enum Role {
        STREET,
        ESTATE,
        BUILDING,
        OTHER
    }

    /// The address tags of an OpenStreetMap feature.
    ///
    /// @param street the name from `addr:street`
    /// @param place the name from `addr:place`, which is an estate or a village instead of a street
    private record Tagged(
            Role role,
            @Nullable PlaceNames names,
            @Nullable PlaceNames street,
            @Nullable PlaceNames place,
            String number) {}

    /// Creates a reader for a city's extract.
    ///
    /// @param languages the languages whose translated names are kept
    public ExtractAddresses(String country, List<String> languages, AddressCollector collector) {
        this.languages = languages;
        this.style = new AddressStyle(country, "");
        this.collector = collector;
    }

    /// Adds the places of an extract to the collector.
    ///
    /// @param maxPoints the limit for all points of the features that are read
    /// @throws io.yike.osm.UnreadableExtract if the file is no extract or has more points
    public void read(Path file, long maxPoints) throws IOException {
        List<Feature<Tagged>> features = Features.read(file, maxPoints, this::select);
        Outlines<PlaceNames> estates = new Outlines<>();
        for (Feature<Tagged> feature : features) {
            PlaceNames names = feature.value().names();
            if (feature.value().role() == Role.ESTATE && names != null) {
                estates.add(feature.lines(), names);
            }
        }
        features.forEach(feature -> add(feature, estates));
    }

    private @Nullable Tagged select(Feature.Kind kind, Map<String, String> tags) {
        Stream.ofNullable(tags.get(TOWN_PLACES.contains(tags.getOrDefault("place", "")) ? "name" : "addr:city"))
                .forEach(collector::addTown);
        Role role = role(kind, tags);
        PlaceNames names = role == null ? null : names(tags, tags.containsKey("name") ? "name" : "addr:housename");
        String number = tags.getOrDefault("addr:housenumber", "").strip();
        if (names == null && number.isEmpty()) {
            return null;
        }
        return new Tagged(
                role == null ? Role.OTHER : role, names, names(tags, "addr:street"), names(tags, "addr:place"), number);
    }

    private static @Nullable Role role(Feature.Kind kind, Map<String, String> tags) {
        String highway = tags.getOrDefault("highway", "");
        if (kind != Feature.Kind.NODE && !highway.isEmpty()) {
            return Set.of("platform", "proposed", "bus_stop").contains(highway) ? null : Role.STREET;
        }
        String place = tags.getOrDefault("place", "");
        if (place.equals("square")) {
            return Role.STREET;
        }
        if ("residential".equals(tags.get("landuse")) || ESTATE_PLACES.contains(place)) {
            return Role.ESTATE;
        }
        if (tags.containsKey("building")) {
            return Role.BUILDING;
        }
        boolean isLandmark =
                LANDMARK_KEYS.stream().anyMatch(tags::containsKey) || "station".equals(tags.get("railway"));
        // Information boards are not landmarks, because they carry the name of their street.
        return isLandmark && !"information".equals(tags.get("tourism")) ? Role.OTHER : null;
    }

    private @Nullable PlaceNames names(Map<String, String> tags, String key) {
        String name = tags.getOrDefault(key, "").strip();
        if (name.isEmpty()) {
            return null;
        }
        Map<String, String> translations = new HashMap<>();
        for (String language : languages) {
            String translation = tags.getOrDefault(key + ":" + language, name);
            if (!translation.equals(name) && !translation.isBlank()) {
                translations.put(language, translation);
            }
        }
        Stream<String> keys = key.equals("name") ? ALIAS_KEYS.stream() : Stream.empty();
        List<String> aliases =
                keys.flatMap(alias -> split(tags.getOrDefault(alias, ""))).toList();
        return distinctNames.computeIfAbsent(new PlaceNames(name, Map.copyOf(translations), aliases), names -> names);
    }

    /// Splits an OpenStreetMap tag into its semicolon-separated values.
    private static Stream<String> split(String values) {
        return Stream.of(values.split(";", -1)).map(String::strip).filter(value -> !value.isEmpty());
    }

    private void add(Feature<Tagged> feature, Outlines<PlaceNames> estates) {
        Tagged tagged = feature.value();
        Coordinate point = new Coordinate(feature.latitude(), feature.longitude());
        PlaceNames names = tagged.names();
        PlaceNames street = tagged.street();
        String address = street == null ? "" : style.house(street.name(), tagged.number());
        if (street != null) {
            split(tagged.number()).forEach(number -> collector.addHouse(street, number, point, Source.EXTRACT));
        }
        if (names != null && tagged.role() == Role.STREET) {
            feature.lines()
                    .forEach(line ->
                            pointsAlong(line).forEach(on -> collector.addStreetPoint(names, on, Source.EXTRACT)));
        } else if (names != null && tagged.role() == Role.ESTATE) {
            collector.addEstate(names, address, point, Source.EXTRACT);
        } else {
            addBuilding(tagged, address, point, estates);
        }
    }

    private void addBuilding(Tagged tagged, String address, Coordinate point, Outlines<PlaceNames> estates) {
        PlaceNames names = tagged.names();
        boolean isBuilding = names != null && tagged.role() == Role.BUILDING;
        String number = tagged.street() == null ? tagged.number() : "";
        if (names != null && AddressParts.isNumber(names.name())) {
            number = isBuilding ? names.name() : number;
        } else if (names != null && isBuilding && AddressParts.endsInBuilding(names.name())) {
            AddressParts parts = AddressParts.of(names.name());
            if (!parts.number().isEmpty()) {
                collector.addBuilding(PlaceNames.of(parts.name()), "", parts.number(), point, Source.EXTRACT);
                return;
            }
        } else if (names != null) {
            collector.addNamedPlace(Kind.LANDMARK, names, address, point, Source.EXTRACT);
        }
        PlaceNames estate =
                number.isEmpty() ? null : tagged.place() == null ? estates.findContaining(point) : tagged.place();
        if (estate != null) {
            split(number).forEach(each -> collector.addBuilding(estate, "", each, point, Source.EXTRACT));
        }
        if (names != null && isBuilding) {
            addByOwnName(names, estate, tagged.number().isEmpty() ? "" : address, point);
        }
    }

    /// Adds what lets a building be found if its name is mostly a number.
    ///
    /// @param house the street with the house number; may be empty
    private void addByOwnName(PlaceNames names, @Nullable PlaceNames estate, String house, Coordinate point) {
        String name = names.name();
        boolean isNumber = AddressParts.isNumber(name);
        String shown = isNumber && estate != null ? style.building(estate.name(), name) : name;
        collector.addNumberedName(name, new Place(shown, house, Kind.BUILDING, point, Source.EXTRACT, ""));
        if (isNumber && estate == null && AddressParts.hasPrefix(name)) {
            collector.addNamedPlace(Kind.LANDMARK, names, house, point, Source.EXTRACT);
        }
        // A Chinese compound is often known only by its address, as in 成府路85号院2号楼.
        if (isNumber && !house.isEmpty() && Phrase.of(name).hasHan()) {
            collector.addBuilding(
                    new PlaceNames(house, Map.of(), List.of(house + "院")), "", name, point, Source.EXTRACT);
        }
    }

    private static List<Coordinate> pointsAlong(Line line) {
        List<Coordinate> points = new ArrayList<>(List.of(new Coordinate(line.latitude(0), line.longitude(0))));
        double metresSinceLastPoint = 0;
        for (int at = 1; at < line.size(); at++) {
            Coordinate from = new Coordinate(line.latitude(at - 1), line.longitude(at - 1));
            Coordinate to = new Coordinate(line.latitude(at), line.longitude(at));
            double length = from.metresTo(to);
            double next = STREET_STEP_METRES - metresSinceLastPoint;
            for (; next < length; next += STREET_STEP_METRES) {
                double share = next / length;
                points.add(new Coordinate(
                        from.latitude() + share * (to.latitude() - from.latitude()),
                        from.longitude() + share * (to.longitude() - from.longitude())));
            }
            metresSinceLastPoint = length - (next - STREET_STEP_METRES);
        }
        return points;
    }
}
