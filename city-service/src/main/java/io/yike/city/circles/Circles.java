package io.yike.city.circles;

import io.yike.city.outlets.Outlet;
import io.yike.city.rules.Rules.BilingualText;
import io.yike.city.rules.Rules.Tier;
import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores circles and every version of their public pages.
@Repository
class Circles {

    private static final String SELECT_LATEST = """
            SELECT c.*, v.version, v.page, v.at FROM circle c
              JOIN LATERAL (SELECT * FROM circle_version v WHERE v.circle_id = c.circle_id
                             ORDER BY version DESC LIMIT 1) v ON true
            """;

    private final JdbcClient jdbc;
    private final JsonMapper json;

    Circles(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /// The area within a walk of `minutes` from a point.
    record Circle(String id, BilingualText name, Coordinate point, int minutes) {}

    /// The number of outlets of one category in a circle.
    record CategoryCount(String category, Tier tier, int outlets) {}

    /// The content of a circle's public page. It is stored as JSON.
    ///
    /// @param grade null below the lowest grade, and while the coverage of too many people is unknown
    /// @param unknownPercent the share of the circle's people whose coverage is unknown
    /// @param figures null in versions that were stored before figures existed
    /// @param isPopulationEstimated true, or else null as in the versions of earlier releases
    record Page(
            int rulebookVersion,
            @Nullable String grade,
            List<CategoryCount> categories,
            long people,
            int unknownPercent,
            @Nullable Figures figures,
            @Nullable Boolean isPopulationEstimated) {

        Page {
            categories = List.copyOf(categories);
        }

        int countPresent(Tier tier) {
            return (int) categories.stream()
                    .filter(one -> one.tier() == tier && one.outlets() > 0)
                    .count();
        }

        int countCategories(Tier tier) {
            return (int) categories.stream().filter(one -> one.tier() == tier).count();
        }
    }

    /// A circle's indicators other than its categories.
    ///
    /// @param households estimated from the population
    /// @param chainPercent the share of outlets that belong to a chain; null if there are no outlets
    /// @param squareMetresPer100Households counts only outlets with a known floor area; null if there are none
    record Figures(
            int households,
            @Nullable Integer chainPercent,
            @Nullable Integer squareMetresPer100Households) {

        static Figures of(long households, Collection<Outlet> outlets) {
            long chains = outlets.stream().filter(Outlet::chain).count();
            long metres = outlets.stream()
                    .flatMap(outlet -> Stream.ofNullable(outlet.profile().squareMetres()))
                    .mapToLong(Integer::longValue)
                    .sum();
            return new Figures(
                    Math.toIntExact(households),
                    outlets.isEmpty() ? null : (int) Math.round(100.0 * chains / outlets.size()),
                    metres == 0 || households == 0 ? null : Math.toIntExact(100 * metres / households));
        }
    }

    /// One version of a circle's page.
    record Version(Circle circle, int number, Page page, Instant at) {}

    /// An entry in the version history of a circle's page.
    record HistoryEntry(int number, Instant at, @Nullable String grade, boolean isPopulationEstimated) {}

    void put(Circle circle) {
        jdbc.sql("""
                        INSERT INTO circle (circle_id, name_zh, name_en, latitude, longitude, minutes)
                        VALUES (:id, :zh, :en, :latitude, :longitude, :minutes)
                        ON CONFLICT (circle_id) DO UPDATE
                           SET name_zh = excluded.name_zh, name_en = excluded.name_en, latitude = excluded.latitude,
                               longitude = excluded.longitude, minutes = excluded.minutes""")
                .param("id", circle.id())
                .param("zh", circle.name().zh())
                .param("en", circle.name().en())
                .param("latitude", circle.point().latitude())
                .param("longitude", circle.point().longitude())
                .param("minutes", circle.minutes())
                .update();
    }

    /// Locks all circles until the transaction ends, so that their version numbers stay consecutive.
    List<Circle> lockAll() {
        return jdbc.sql("SELECT * FROM circle ORDER BY circle_id FOR UPDATE")
                .query(Row.to(Circles::circle))
                .list();
    }

    void add(Version version) {
        jdbc.sql("""
                        INSERT INTO circle_version (circle_id, version, grade, page, at)
                        VALUES (:id, :version, :grade, CAST(:page AS jsonb), :at)""")
                .param("id", version.circle().id())
                .param("version", version.number())
                .param("grade", version.page().grade())
                .param("page", json.writeValueAsString(version.page()))
                .param("at", Row.utc(version.at()))
                .update();
    }

    List<Version> list() {
        return jdbc.sql(SELECT_LATEST
                        + "ORDER BY lower(normalize(c.name_en, NFD) COLLATE pg_c_utf8), c.circle_id COLLATE pg_c_utf8")
                .query(Row.to(this::version))
                .list();
    }

    Optional<Version> find(String circleId) {
        return jdbc.sql(SELECT_LATEST + "WHERE c.circle_id = :id")
                .param("id", circleId)
                .query(Row.to(this::version))
                .optional();
    }

    /// Returns the given version of a circle's page.
    Optional<Version> find(String circleId, int version) {
        return jdbc.sql(
                        "SELECT * FROM circle JOIN circle_version USING (circle_id) WHERE circle_id = :id AND version = :version")
                .param("id", circleId)
                .param("version", version)
                .query(Row.to(this::version))
                .optional();
    }

    /// Returns the newest entries first.
    Map<String, List<HistoryEntry>> histories(List<String> circleIds) {
        return jdbc
                .sql("""
                        SELECT id, version, at, grade, page @> '{"isPopulationEstimated": true}' AS is_estimated
                          FROM unnest(CAST(:ids AS text[])) AS id,
                               LATERAL (SELECT * FROM circle_version WHERE circle_id = id ORDER BY version DESC LIMIT 1000) v
                         ORDER BY version DESC""")
                .param("ids", circleIds.toArray(String[]::new))
                .query(Row.to(row -> Map.entry(
                        row.text("id"),
                        new HistoryEntry(
                                row.integer("version"),
                                row.instant("at"),
                                row.findText("grade").orElse(null),
                                row.flag("is_estimated")))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private Version version(Row row) throws SQLException {
        return new Version(
                circle(row),
                row.integer("version"),
                StoredJson.read(json, row.text("page"), Page.class),
                row.instant("at"));
    }

    private static Circle circle(Row row) throws SQLException {
        return new Circle(
                row.text("circle_id"),
                new BilingualText(row.text("name_zh"), row.text("name_en")),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                row.integer("minutes"));
    }
}
