package io.yike.osm;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The importance of a street, most important first.
public enum RoadClass {
    MOTORWAY,
    PRIMARY,
    SECONDARY,
    STREET,
    SERVICE,
    PATH;

    /// The class of a way with these tags, or null if the way is not an existing street or path.
    public static @Nullable RoadClass of(Map<String, String> tags) {
        RoadClass kind = ofHighway(tags.getOrDefault("highway", ""));
        if (kind == null || !tags.getOrDefault("area", "").equals("yes")) {
            return kind;
        }
        // The outline of a paved area is not a street. Named squares are kept, because addresses use them.
        return tags.containsKey("name") ? PATH : null;
    }

    private static @Nullable RoadClass ofHighway(String highway) {
        return switch (highway) {
            case "motorway", "motorway_link" -> MOTORWAY;
            case "trunk", "trunk_link", "primary", "primary_link" -> PRIMARY;
            case "secondary", "secondary_link", "tertiary", "tertiary_link" -> SECONDARY;
            case "residential", "unclassified", "living_street", "pedestrian", "road" -> STREET;
            case "service", "track", "busway" -> SERVICE;
            case "footway", "path", "steps", "cycleway", "bridleway" -> PATH;
            default -> null;
        };
    }
}
