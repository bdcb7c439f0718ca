package io.yike.city.outlets;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.CityChanges;
import io.yike.city.outlets.Outlet.Closing;
import io.yike.city.outlets.Outlet.Profile;
import io.yike.city.outlets.Outlet.State;
import io.yike.city.outlets.Sources.Source;
import io.yike.city.rules.Rules.Liveness;
import io.yike.kit.jdbc.JdbcBatches;
import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import io.yike.kit.page.Cursor;
import io.yike.kit.time.OpeningHours;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores outlets.
@Repository
public class Outlets {

    private static final Duration RECENT = Duration.ofDays(30);

    /// Selects outlets with their category and skill arrays as space-separated text. The codes contain no spaces.
    private static final String COLUMNS = """
            SELECT outlet.*, array_to_string(categories, ' ') AS category_list, array_to_string(skills, ' ') AS skill_list
              FROM outlet
            """;

    /// SQL for the confidence from the outlet's evidence. The exponent is limited to avoid an underflow in PostgreSQL.
    private static final String CONFIDENCE = """
            (sign_strength * power(CAST(2 AS double precision), greatest(-1000,
                extract(epoch FROM sign_at - CAST(:now AS timestamptz))::double precision / 86400 / :halfLife)))""";

    private final JdbcClient jdbc;
    private final JdbcBatches batches;
    private final JsonMapper json;
    private final CityChanges changes;

    Outlets(JdbcClient jdbc, JdbcBatches batches, JsonMapper json, CityChanges changes) {
        this.jdbc = jdbc;
        this.batches = batches;
        this.json = json;
        this.changes = changes;
    }

    public void add(Outlet outlet) {
        addAll(List.of(outlet));
    }

    /// Inserts outlets in one batch.
    public void addAll(Collection<Outlet> added) {
        if (added.isEmpty()) {
            return;
        }
        changes.markChanged();
        batches.batchUpdate(
                """
                INSERT INTO outlet (outlet_id, name, address, latitude, longitude, categories, skills, phone, square_metres, hours, stops,
                                    closed_until, chain, edited, sign, sign_strength, sign_at, doubted_at, closed_at,
                                    closed_by_itself, version, added_at, second_name, second_address)
                VALUES (:id, :name, :address, :latitude, :longitude, CAST(:categories AS text[]), CAST(:skills AS text[]),
                        :phone, :squareMetres, CAST(:hours AS jsonb), CAST(:stops AS jsonb), :closedUntil, :chain, :edited, :sign,
                        :strength, :signAt, :doubtedAt, :closedAt, :byItself, :version, :addedAt, :secondName, :secondAddress)""", added.stream().map(outlet -> values(outlet).addValue("addedAt", Row.utc(outlet.addedAt()))));
    }

    /// Updates an outlet. `before` is its state when it was read, and decides whether cached maps are invalidated.
    public void save(Outlet before, Outlet outlet) {
        if (invalidatesMaps(before, outlet)) {
            changes.markChanged();
        }
        jdbc.sql("""
                UPDATE outlet
                   SET name = :name, address = :address, latitude = :latitude, longitude = :longitude,
                       categories = CAST(:categories AS text[]), skills = CAST(:skills AS text[]), phone = :phone,
                       square_metres = :squareMetres, second_name = :secondName, second_address = :secondAddress,
                       hours = CAST(:hours AS jsonb), stops = CAST(:stops AS jsonb), closed_until = :closedUntil,
                       chain = :chain, edited = :edited, sign = :sign, sign_strength = :strength, sign_at = :signAt,
                       doubted_at = :doubtedAt, told_doubt_at = CASE WHEN sign_at < :signAt THEN NULL ELSE told_doubt_at END,
                       closed_at = :closedAt, closed_by_itself = :byItself, version = :version
                 WHERE outlet_id = :id""").paramSource(values(outlet)).update();
    }

    /// Whether a change requires the cached maps to be rebuilt. New activity of a recently active outlet does not,
    /// so orders do not invalidate the maps.
    private static boolean invalidatesMaps(Outlet before, Outlet after) {
        return !before.profile().equals(after.profile())
                || (before.closing() == null) != (after.closing() == null)
                || before.evidence().at().plus(RECENT).isBefore(after.evidence().at());
    }

    private MapSqlParameterSource values(Outlet outlet) {
        Profile profile = outlet.profile();
        Closing closing = outlet.closing();
        return new MapSqlParameterSource()
                .addValue("id", outlet.id())
                .addValue("name", profile.name())
                .addValue("secondName", profile.secondName())
                .addValue("address", profile.address())
                .addValue("secondAddress", profile.secondAddress())
                .addValue("latitude", profile.point().latitude())
                .addValue("longitude", profile.point().longitude())
                .addValue("categories", profile.categories().toArray(String[]::new))
                .addValue("skills", profile.skills().toArray(String[]::new))
                .addValue("phone", profile.phone())
                .addValue("squareMetres", profile.squareMetres(), Types.INTEGER)
                .addValue("hours", profile.hours() == null ? null : json.writeValueAsString(profile.hours()))
                .addValue("stops", json.writeValueAsString(profile.stops()))
                .addValue("closedUntil", profile.closedUntil(), Types.DATE)
                .addValue("chain", outlet.chain())
                .addValue("edited", outlet.edited())
                .addValue("sign", wireValue(outlet.evidence().kind()))
                .addValue("strength", outlet.evidence().strength())
                .addValue("signAt", Row.utc(outlet.evidence().at()))
                .addValue("doubtedAt", timeOrNull(outlet.doubtedAt()), Types.TIMESTAMP_WITH_TIMEZONE)
                .addValue("closedAt", timeOrNull(closing == null ? null : closing.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .addValue("byItself", closing != null && closing.byItself())
                .addValue("version", outlet.version());
    }

    public Optional<Outlet> find(UUID outletId) {
        return jdbc.sql(COLUMNS + "WHERE outlet_id = :id")
                .param("id", outletId)
                .query(Row.to(this::outlet))
                .optional();
    }

    public Map<UUID, Outlet> findAll(List<UUID> outletIds) {
        return jdbc
                .sql(COLUMNS + "WHERE outlet_id = ANY (:ids)")
                .param("ids", outletIds.toArray(UUID[]::new))
                .query(Row.to(this::outlet))
                .list()
                .stream()
                .collect(Collectors.toMap(Outlet::id, outlet -> outlet));
    }

    /// An outlet that has served a customer.
    ///
    /// @param isAwaitedByProject whether a project in one of its categories started after its last recorded
    ///     activity. Such a project needs newer activity to count as opened
    record Serving(Outlet outlet, boolean isAwaitedByProject) {}

    /// Returns the outlet that the source's entry belongs to.
    Optional<Serving> findServing(Source source, String key) {
        return jdbc.sql("""
                        SELECT found.*, EXISTS (SELECT FROM project
                                                 WHERE project.state = 'project' AND project.category = ANY (found.categories)
                                                   AND project.state_at > found.sign_at) AS awaited
                          FROM (""" + COLUMNS + """
                        ) AS found
                         WHERE outlet_id = (SELECT outlet_id FROM outlet_source WHERE source = :source AND source_key = :key)""")
                .param("source", wireValue(source))
                .param("key", key)
                .query(Row.to(row -> new Serving(outlet(row), row.flag("awaited"))))
                .optional();
    }

    /// Locks the row until the transaction ends.
    public Optional<Outlet> lock(UUID outletId) {
        return jdbc.sql(COLUMNS + "WHERE outlet_id = :id FOR UPDATE")
                .param("id", outletId)
                .query(Row.to(this::outlet))
                .optional();
    }

    /// Lists outlets, newest first. The caller must filter by state again, because the SQL ignores temporary closures.
    ///
    /// @param query only its category, state and search text are used
    List<Outlet> list(OutletQuery query, Instant now, Liveness rules, @Nullable Cursor after, int limit) {
        State state = query.state();
        return jdbc.sql(COLUMNS + """
                         WHERE (CAST(:category AS text) IS NULL OR :category = ANY (categories))
                           AND (CAST(:search AS text) IS NULL
                                OR position(lower(:search COLLATE pg_c_utf8) IN lower(concat_ws(E'\\n', name, second_name, address, second_address) COLLATE pg_c_utf8)) > 0
                                OR stops <> '[]' AND EXISTS (SELECT FROM jsonb_array_elements(stops) stop
                                                              WHERE position(lower(:search COLLATE pg_c_utf8) IN lower((stop ->> 'place') COLLATE pg_c_utf8)) > 0))
                           AND (closed_at IS NOT NULL) = :isClosed
                           AND (:below > 1 OR :isToCheck AND doubted_at > sign_at OR""" + CONFIDENCE + """
                                 < :below)
                           AND (CAST(:at AS timestamptz) IS NULL OR (added_at, outlet_id) < (:at, CAST(:after AS uuid)))
                         ORDER BY added_at DESC, outlet_id DESC
                         LIMIT :limit""")
                .param("category", query.category())
                .param("search", query.search())
                .param("isClosed", state == State.CLOSED)
                .param("isToCheck", state == State.TO_CHECK)
                .param(
                        "below",
                        state == State.TO_CHECK ? rules.aliveFrom() : state == State.DOUBTFUL ? rules.checkFrom() : 2)
                .param("now", Row.utc(now))
                .param("halfLife", rules.halfLifeDays())
                .param("at", timeOrNull(after == null ? null : after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("after", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(this::outlet))
                .list();
    }

    /// Returns the outlets in a square that extends `metres` to each side, and all mobile outlets, in no order.
    ///
    /// @param category null for all categories
    List<Outlet> around(Coordinate place, double metres, @Nullable String category) {
        double north = metres / Earth.METRES_PER_DEGREE;
        double east = north / Math.max(0.01, Math.cos(Math.toRadians(place.latitude())));
        return jdbc.sql(COLUMNS + """
                         WHERE closed_at IS NULL
                           AND (latitude BETWEEN :south AND :north AND longitude BETWEEN :west AND :east OR stops <> '[]')
                           AND (CAST(:category AS text) IS NULL OR :category = ANY (categories))""")
                .param("category", category)
                .param("south", place.latitude() - north)
                .param("north", place.latitude() + north)
                .param("west", place.longitude() - east)
                .param("east", place.longitude() + east)
                .query(Row.to(this::outlet))
                .list();
    }

    /// Returns all outlets that are not permanently closed.
    public List<Outlet> listOpen() {
        return jdbc.sql(COLUMNS + "WHERE closed_at IS NULL ORDER BY outlet_id")
                .query(Row.to(this::outlet))
                .list();
    }

    /// Returns the outlets that have skills and are not permanently closed.
    List<Outlet> listWithSkills() {
        return jdbc.sql(COLUMNS + "WHERE closed_at IS NULL AND skills <> '{}' ORDER BY outlet_id")
                .query(Row.to(this::outlet))
                .list();
    }

    /// Locks and returns doubtful outlets for which no event was published yet.
    List<Outlet> listDoubtful(Instant now, LocalDate backBefore, Liveness rules, int limit) {
        return jdbc.sql(COLUMNS + """
                         WHERE closed_at IS NULL AND told_doubt_at IS NULL
                           AND (closed_until IS NULL OR closed_until < :backBefore)
                           AND""" + CONFIDENCE + """
                                 < :checkFrom
                         ORDER BY sign_at LIMIT :limit FOR UPDATE SKIP LOCKED""")
                .param("now", Row.utc(now))
                .param("backBefore", backBefore)
                .param("halfLife", rules.halfLifeDays())
                .param("checkFrom", rules.checkFrom())
                .param("limit", limit)
                .query(Row.to(this::outlet))
                .list();
    }

    /// Renews the evidence of outlets that a register lists again. Skips outlets that a resident has reported as
    /// closed.
    public void renew(Collection<UUID> outletIds, Evidence newEvidence, Liveness rules) {
        int renewedCount = jdbc.sql("""
                        UPDATE outlet SET sign = :sign, sign_strength = :strength, sign_at = :now, told_doubt_at = NULL
                         WHERE outlet_id = ANY (CAST(:ids AS uuid[])) AND closed_at IS NULL AND sign_at < :lately
                           AND (doubted_at IS NULL OR doubted_at < sign_at) AND""" + CONFIDENCE + " < :strength")
                .param("ids", outletIds.stream().map(UUID::toString).toArray(String[]::new))
                .param("sign", wireValue(newEvidence.kind()))
                .param("strength", newEvidence.strength())
                .param("now", Row.utc(newEvidence.at()))
                .param("lately", Row.utc(newEvidence.at().minus(RECENT)))
                .param("halfLife", rules.halfLifeDays())
                .update();
        if (renewedCount > 0) {
            changes.markChanged();
        }
    }

    void setDoubtPublished(UUID outletId, Instant at) {
        jdbc.sql("UPDATE outlet SET told_doubt_at = :at WHERE outlet_id = :id")
                .param("id", outletId)
                .param("at", Row.utc(at))
                .update();
    }

    private Outlet outlet(Row row) throws SQLException {
        String hours = row.findText("hours").orElse(null);
        Instant closedAt = row.findInstant("closed_at").orElse(null);
        return new Outlet(
                row.uuid("outlet_id"),
                new Profile(
                        row.text("name"),
                        row.findText("second_name").orElse(null),
                        row.findText("address").orElse(null),
                        row.findText("second_address").orElse(null),
                        new Coordinate(row.real("latitude"), row.real("longitude")),
                        codes(row.text("category_list")),
                        codes(row.text("skill_list")),
                        row.findText("phone").orElse(null),
                        row.findInteger("square_metres").orElse(null),
                        hours == null ? null : StoredJson.read(json, hours, OpeningHours.class),
                        Arrays.asList(StoredJson.read(json, row.text("stops"), Stop[].class)),
                        row.findText("closed_until").map(LocalDate::parse).orElse(null)),
                row.flag("chain"),
                row.flag("edited"),
                new Evidence(
                        constant(Evidence.Kind.class, row.text("sign")),
                        row.real("sign_strength"),
                        row.instant("sign_at")),
                row.findInstant("doubted_at").orElse(null),
                closedAt == null ? null : new Closing(closedAt, row.flag("closed_by_itself")),
                row.integer("version"),
                row.instant("added_at"));
    }

    private static List<String> codes(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(" ", -1));
    }
}
