package io.yike.recycling.imports.points;

import io.yike.kit.jdbc.Row;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the operator's own numbers of points, and finds the point that a listed site already is.
@Repository
class SiteNumbers {

    /// First the same coordinates, and then those that another export has rounded differently.
    private static final List<Double> TOLERANCES_METRES = List.of(0.05, 2.0);

    private static final double DEGREES_SEARCHED = 0.00003;

    private final JdbcClient jdbc;

    SiteNumbers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// An existing point.
    record Known(UUID pointId, @Nullable String number, Coordinate place, boolean isRetired) {}

    /// A number that another point has stays with that point.
    void put(Map<UUID, String> numberByPointId) {
        jdbc.sql("""
                INSERT INTO site_number (number, point_id) SELECT * FROM unnest(:numbers::text[], :ids::uuid[])
                ON CONFLICT DO NOTHING
                """)
                .param("numbers", numberByPointId.values().toArray(String[]::new))
                .param("ids", numberByPointId.keySet().toArray(UUID[]::new))
                .update();
    }

    /// Returns the point of each site that has one, by the site's position. No point serves two sites.
    ///
    /// @param earlier the ids of the points that earlier imports made of the sites, by position
    /// @param hasMoved says whether a site is the distant point that has its number
    Map<Integer, Known> match(List<ListedSite> sites, Map<Integer, String> earlier, Predicate<ListedSite> hasMoved) {
        Map<String, Known> byNumber = new HashMap<>();
        Map<String, Known> byId = new HashMap<>();
        NavigableMap<Double, List<Known>> byLatitude = new TreeMap<>();
        for (Known point : list()) {
            byId.put(point.pointId().toString(), point);
            Optional.ofNullable(point.number()).ifPresent(number -> byNumber.put(number, point));
            byLatitude
                    .computeIfAbsent(point.place().latitude(), _ -> new ArrayList<>())
                    .add(point);
        }
        Map<Integer, Known> matches = new HashMap<>();
        Set<Known> taken = new HashSet<>();
        earlier.forEach((i, id) ->
                Optional.ofNullable(byId.get(id)).filter(taken::add).ifPresent(point -> matches.put(i, point)));
        for (int i = 0; i < sites.size(); i++) {
            ListedSite site = sites.get(i);
            Known point = byNumber.get(site.number());
            if (point != null
                    && !matches.containsKey(i)
                    && !taken.contains(point)
                    && (point.place().metresTo(site.place()) <= SiteReader.WIDEST_SITE_METRES || hasMoved.test(site))) {
                matches.put(i, point);
                taken.add(point);
            }
        }
        for (double tolerance : TOLERANCES_METRES) {
            for (int i = 0; i < sites.size(); i++) {
                ListedSite site = sites.get(i);
                double latitude = site.place().latitude();
                Known nearest = matches.containsKey(i)
                        ? null
                        : byLatitude.subMap(latitude - DEGREES_SEARCHED, latitude + DEGREES_SEARCHED).values().stream()
                                .flatMap(List::stream)
                                .filter(point -> point.place().metresTo(site.place()) <= tolerance
                                        && (point.number() == null || site.number() == null)
                                        && !taken.contains(point))
                                .min(Comparator.comparing(Known::isRetired))
                                .orElse(null);
                if (nearest != null) {
                    matches.put(i, nearest);
                    taken.add(nearest);
                }
            }
        }
        return matches;
    }

    private List<Known> list() {
        return jdbc.sql("""
                        SELECT point_id, number, latitude, longitude, retired_at IS NOT NULL AS is_retired
                        FROM recycling_point LEFT JOIN site_number USING (point_id) ORDER BY point_id
                        """)
                .query(Row.to(row -> new Known(
                        row.uuid("point_id"),
                        row.findText("number").orElse(null),
                        new Coordinate(row.real("latitude"), row.real("longitude")),
                        row.flag("is_retired"))))
                .list();
    }

    /// Returns the codes of the materials that have bins.
    Set<String> listMaterialsInUse() {
        return Set.copyOf(jdbc.sql("SELECT DISTINCT material_code FROM recycling_bin WHERE removed_at IS NULL")
                .query(Row.to(row -> row.text("material_code")))
                .list());
    }
}
