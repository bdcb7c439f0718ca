package io.yike.city.homes;

import io.yike.osm.Feature;
import io.yike.osm.RoadClass;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the tags of an OpenStreetMap feature say about homes.
///
/// @param floors the floors of a building; 0 if unknown
/// @param name the name of a street, neighbourhood or estate
record MapTags(Use use, double floors, @Nullable MapName name) {

    private static final Set<String> HOMES = Set.of(
            "residential",
            "apartments",
            "house",
            "dormitory",
            "detached",
            "semidetached_house",
            "terrace",
            "bungalow",
            "farm");

    private static final List<String> OTHER_USE_KEYS = List.of(
            "shop",
            "office",
            "amenity",
            "tourism",
            "leisure",
            "craft",
            "healthcare",
            "man_made",
            "power",
            "railway",
            "aeroway",
            "club",
            "government",
            "industrial",
            "military",
            "public_transport",
            "religion",
            "sport",
            "ruins",
            "abandoned:building");

    private static final Set<String> OFFICES = Set.of("office", "commercial");
    private static final Set<String> LODGINGS = Set.of("hotel", "hostel", "motel");

    private static final Map<String, Set<String>> LAND_WITHOUT_HOMES = Map.of(
            "amenity",
            Set.of("school", "kindergarten", "college", "university", "hospital", "grave_yard"),
            "leisure",
            Set.of("park", "stadium", "sports_centre"),
            "landuse",
            Set.of("cemetery", "commercial", "retail", "industrial", "railway", "port", "education", "allotments"));

    private static final Set<String> NEIGHBOURHOODS = Set.of("neighbourhood", "quarter", "suburb", "hamlet", "village");
    private static final Set<String> RESIDENTIAL_STREETS = Set.of("residential", "living_street");
    private static final Pattern FLOORS = Pattern.compile("[12]?\\d?\\d(\\.\\d+)?");

    enum Use {
        /// A building that is marked as a home.
        HOME,
        /// A building whose use the map does not state.
        UNMARKED_BUILDING,
        OFFICE_BUILDING,
        OTHER_BUILDING,
        RESIDENTIAL_LAND,
        LAND_WITHOUT_HOMES,
        NEIGHBOURHOOD,
        RESIDENTIAL_STREET,
        /// Another street on which an outlet could open.
        STREET,
        /// A way that only gives its name to places nearby.
        PATH
    }

    /// Returns null for a feature that says nothing about homes.
    static @Nullable MapTags of(Feature.Kind kind, Map<String, String> tags) {
        Use use = kind == Feature.Kind.NODE ? null : useOfWay(tags);
        if (use == null) {
            boolean isNeighbourhood = NEIGHBOURHOODS.contains(tags.getOrDefault("place", ""));
            return isNeighbourhood ? new MapTags(Use.NEIGHBOURHOOD, 0, MapName.of(tags)) : null;
        }
        return switch (use) {
            case HOME, UNMARKED_BUILDING -> {
                String floors = tags.getOrDefault("building:levels", "");
                yield new MapTags(use, FLOORS.matcher(floors).matches() ? Double.parseDouble(floors) : 0, null);
            }
            case OFFICE_BUILDING, OTHER_BUILDING, LAND_WITHOUT_HOMES -> new MapTags(use, 0, null);
            case RESIDENTIAL_LAND, NEIGHBOURHOOD, RESIDENTIAL_STREET, STREET, PATH ->
                new MapTags(use, 0, MapName.of(tags));
        };
    }

    private static @Nullable Use useOfWay(Map<String, String> tags) {
        String building = tags.getOrDefault("building", "no");
        if (!building.equals("no")) {
            return useOfBuilding(building, tags);
        }
        RoadClass road = RoadClass.of(tags);
        if (road != null) {
            return useOfRoad(road, tags);
        }
        if ("residential".equals(tags.get("landuse"))) {
            return Use.RESIDENTIAL_LAND;
        }
        boolean hasNoHomes = LAND_WITHOUT_HOMES.entrySet().stream()
                .anyMatch(land -> land.getValue().contains(tags.getOrDefault(land.getKey(), "")));
        return hasNoHomes ? Use.LAND_WITHOUT_HOMES : null;
    }

    /// Classifies a building. Its present use overrides the type that it was built as. A home may have a shop or an
    /// office in it, but a hotel takes the whole house.
    private static Use useOfBuilding(String type, Map<String, String> tags) {
        List<String> uses = List.of(tags.getOrDefault("building:use", type).split(" ?; ?", -1));
        if (uses.stream().anyMatch(HOMES::contains)) {
            return LODGINGS.contains(tags.getOrDefault("tourism", "")) ? Use.OTHER_BUILDING : Use.HOME;
        }
        if (uses.stream().anyMatch(OFFICES::contains) || has(tags, "office")) {
            return Use.OFFICE_BUILDING;
        }
        boolean isUnmarked = uses.contains("yes") && OTHER_USE_KEYS.stream().noneMatch(key -> has(tags, key));
        return isUnmarked ? Use.UNMARKED_BUILDING : Use.OTHER_BUILDING;
    }

    private static boolean has(Map<String, String> tags, String key) {
        return !tags.getOrDefault(key, "no").equals("no");
    }

    private static @Nullable Use useOfRoad(RoadClass road, Map<String, String> tags) {
        String highway = tags.getOrDefault("highway", "");
        boolean hasNoDoors = road == RoadClass.MOTORWAY
                || highway.startsWith("trunk")
                || highway.endsWith("_link")
                || !tags.getOrDefault("bridge", "no").equals("no")
                || tags.getOrDefault("tunnel", "no").equals("yes");
        if (hasNoDoors) {
            return null;
        }
        if (road == RoadClass.SERVICE || road == RoadClass.PATH) {
            return tags.containsKey("name") ? Use.PATH : null;
        }
        return RESIDENTIAL_STREETS.contains(highway) ? Use.RESIDENTIAL_STREET : Use.STREET;
    }
}
