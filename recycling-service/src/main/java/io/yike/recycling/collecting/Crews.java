package io.yike.recycling.collecting;

import io.yike.kit.jdbc.ManyRows;
import io.yike.kit.jdbc.Row;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.Loaded;
import io.yike.recycling.collecting.domain.Plant;
import io.yike.recycling.collecting.domain.Skill;
import io.yike.recycling.custody.KnownHolders;
import io.yike.recycling.custody.domain.Holder;
import io.yike.recycling.points.StoredOpenings;
import io.yike.recycling.points.StoredSchedules;
import io.yike.recycling.points.domain.Material;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores crews, their shifts and unloadings, and plants.
@Repository
public class Crews implements KnownHolders {

    private static final String SELECT_ALL = """
            SELECT *, array_to_string(materials, ',') AS material_list, array_to_string(skills, ',') AS skill_list,
                ARRAY(SELECT code || ':' || family FROM material WHERE code = ANY (material_codes)) AS codes
            FROM crew""";

    /// Matches the stops whose load is in the vehicle of the crew `:crewId`.
    private static final String ABOARD = """
            state = 'finished' AND outcome IN ('collected', 'partly') AND unloading_id IS NULL
            AND (carried_by = :crewId OR (crew_id = :crewId AND carried_by IS NULL))
            """;

    /// SQL for a table `c` of crews' ids, each with the day of its shift. [#crewDays] has its parameters.
    static final String CREW_DAYS = "unnest(:crewIds::uuid[], :days::date[]) AS c (id, day)";

    private final JdbcClient jdbc;

    Crews(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(Crew crew) {
        jdbc.sql("""
                INSERT INTO crew (
                    crew_id, name, second_name, latitude, longitude, plant_id, shift_start, shift_end, break_start,
                    break_minutes, max_kilograms, max_litres, materials, material_codes, skills, weekdays,
                    works_on_holidays, registered_at)
                VALUES (
                    :id, :name, :secondName, :latitude, :longitude, :plantId, :start, :end, :breakStart, :breakMinutes,
                    :kilograms, :litres, :materials, :codes, :skills, :weekdays, :onHolidays, :at)
                """)
                .params(columns(crew))
                .param("secondName", crew.secondName(), Types.VARCHAR)
                .param("at", Row.utc(crew.registeredAt()))
                .update();
    }

    /// Updates the row and increments its version. Returns false if the version is outdated or the row is retired.
    public boolean edit(Crew crew) {
        return jdbc.sql("""
                        UPDATE crew SET name = :name, latitude = :latitude, longitude = :longitude, plant_id = :plantId,
                            shift_start = :start, shift_end = :end, break_start = :breakStart,
                            break_minutes = :breakMinutes, max_kilograms = :kilograms, max_litres = :litres,
                            materials = :materials, material_codes = :codes, skills = :skills, weekdays = :weekdays,
                            works_on_holidays = :onHolidays, second_name = :secondName, version = version + 1
                        WHERE crew_id = :id AND version = :version AND retired_at IS NULL
                        """)
                        .params(columns(crew))
                        .param("secondName", crew.secondName(), Types.VARCHAR)
                        .param("version", crew.version())
                        .update()
                == 1;
    }

    public void retireCrew(UUID crewId, Instant at) {
        jdbc.sql("UPDATE crew SET retired_at = :at, version = version + 1 WHERE crew_id = :id AND retired_at IS NULL")
                .param("at", Row.utc(at))
                .param("id", crewId)
                .update();
    }

    private static Map<String, Object> columns(Crew crew) {
        return Map.ofEntries(
                Map.entry("id", crew.id()),
                Map.entry("name", crew.name()),
                Map.entry("latitude", crew.depot().latitude()),
                Map.entry("longitude", crew.depot().longitude()),
                Map.entry("plantId", crew.plantId()),
                Map.entry("start", crew.shift().opensMinute()),
                Map.entry("end", crew.shift().endMinute()),
                Map.entry("breakStart", crew.breakStart()),
                Map.entry("breakMinutes", crew.breakMinutes()),
                Map.entry("kilograms", crew.maxKilograms()),
                Map.entry("litres", crew.maxLitres()),
                Map.entry("materials", wireValues(crew.materials())),
                Map.entry("codes", crew.materialCodes().keySet().toArray(String[]::new)),
                Map.entry("weekdays", StoredSchedules.bits(crew.weekdays())),
                Map.entry("onHolidays", crew.worksOnHolidays()),
                Map.entry("skills", wireValues(crew.skills())));
    }

    private static String[] wireValues(Collection<? extends Enum<?>> constants) {
        return constants.stream().map(WireValues::wireValue).sorted().toArray(String[]::new);
    }

    @Override
    public boolean crewExists(UUID crewId) {
        return findCrew(crewId).isPresent();
    }

    public Optional<Crew> findCrew(UUID crewId) {
        return jdbc.sql(SELECT_ALL + " WHERE crew_id = :id")
                .param("id", crewId)
                .query(Row.to(Crews::crew))
                .optional();
    }

    /// Locks the crew until the transaction ends, which serialises its reports.
    public Optional<Crew> findCrewLocked(UUID crewId) {
        return jdbc.sql(SELECT_ALL + " WHERE crew_id = :id FOR UPDATE")
                .param("id", crewId)
                .query(Row.to(Crews::crew))
                .optional();
    }

    /// Locks all crews in id order until the transaction ends, which blocks their reports.
    public void lockAll() {
        lockAllExcept(Set.of());
    }

    void lockAllExcept(Set<UUID> crewIds) {
        jdbc.sql("SELECT FROM crew WHERE crew_id <> ALL (:ids) ORDER BY crew_id FOR NO KEY UPDATE")
                .param("ids", crewIds.toArray(UUID[]::new))
                .query((_, _) -> true)
                .list();
    }

    /// Lists all that are not retired, ordered by name.
    public List<Crew> listCrews() {
        return jdbc.sql(SELECT_ALL
                        + " WHERE retired_at IS NULL ORDER BY lower(normalize(name, NFD) COLLATE pg_c_utf8), crew_id")
                .query(Row.to(Crews::crew))
                .list();
    }

    static Map<String, Object> crewDays(Map<UUID, LocalDate> dayByCrewId) {
        return Map.of(
                "crewIds", dayByCrewId.keySet().toArray(UUID[]::new),
                "days", ManyRows.column(dayByCrewId.values(), day -> day));
    }

    /// A crew's shift on one day.
    ///
    /// @param suspendedFor why the crew was taken off the road, if it was
    public record ShiftState(Crew.Shift shift, @Nullable String suspendedFor) {}

    public Crew.Shift shift(UUID crewId, LocalDate day) {
        return Objects.requireNonNull(shifts(Map.of(crewId, day)).get(crewId)).shift();
    }

    /// Returns the shift of each of these crews.
    public Map<UUID, ShiftState> shifts(Map<UUID, LocalDate> dayByCrewId) {
        return byCrew(
                "SELECT * FROM " + CREW_DAYS + " LEFT JOIN crew_shift w ON w.crew_id = c.id AND w.day = c.day",
                crewDays(dayByCrewId),
                row -> new ShiftState(
                        row.findInstant("ended_at").isPresent()
                                ? Crew.Shift.ENDED
                                : row.findInstant("started_at").isPresent()
                                        ? Crew.Shift.STARTED
                                        : Crew.Shift.NOT_STARTED,
                        row.findText("suspended_for").orElse(null)));
    }

    /// Runs a query that returns at most one row for each crew, whose id is in the column `id`.
    private <T> Map<UUID, T> byCrew(String sql, Map<String, Object> parameters, Row.Mapping<T> value) {
        return jdbc
                .sql(sql)
                .params(parameters)
                .query(Row.to(row -> Map.entry(row.uuid("id"), value.map(row))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public void startShift(UUID crewId, LocalDate day, Instant at) {
        jdbc.sql("INSERT INTO crew_shift (crew_id, day, started_at) VALUES (:id, :day, :at)")
                .param("id", crewId)
                .param("day", day)
                .param("at", Row.utc(at))
                .update();
    }

    /// Records the end of a shift.
    ///
    /// @param metres the distance back to the depot
    public void endShift(UUID crewId, LocalDate day, long metres, Instant at) {
        jdbc.sql("UPDATE crew_shift SET ended_at = :at, metres = :metres WHERE crew_id = :id AND day = :day")
                .param("at", Row.utc(at))
                .param("metres", metres)
                .param("id", crewId)
                .param("day", day)
                .update();
    }

    /// Ends a shift at once, whether or not it has started.
    void suspendShift(UUID crewId, LocalDate day, String reason, Instant at) {
        jdbc.sql("""
                INSERT INTO crew_shift AS known (crew_id, day, started_at, ended_at, suspended_for)
                VALUES (:id, :day, :at, :at, :reason)
                ON CONFLICT (crew_id, day) DO UPDATE SET ended_at = greatest(:at, known.started_at), suspended_for = :reason
                """)
                .param("id", crewId)
                .param("day", day)
                .param("at", Row.utc(at))
                .param("reason", reason)
                .update();
    }

    void resumeShift(UUID crewId, LocalDate day) {
        jdbc.sql(
                        "UPDATE crew_shift SET ended_at = NULL, suspended_for = NULL, metres = 0 WHERE crew_id = :id AND day = :day")
                .param("id", crewId)
                .param("day", day)
                .update();
    }

    /// Why and since when a crew is off the road.
    public record Suspension(String reason, Instant at) {}

    public Optional<Suspension> findSuspension(UUID crewId, LocalDate day) {
        return jdbc.sql("SELECT * FROM crew_shift WHERE crew_id = :id AND day = :day AND suspended_for IS NOT NULL")
                .param("id", crewId)
                .param("day", day)
                .query(Row.to(row -> new Suspension(row.text("suspended_for"), row.instant("ended_at"))))
                .optional();
    }

    /// Returns the time of the crew's latest action in that day's shift; empty before the shift starts.
    public Optional<Instant> findLastActionTime(UUID crewId, LocalDate day) {
        return jdbc.sql("""
                SELECT greatest(
                    w.started_at, CASE WHEN w.suspended_for IS NULL THEN w.ended_at END,
                    (SELECT max(greatest(arrived_at, finished_at)) FROM stop WHERE crew_id = :id AND day = :day),
                    (SELECT max(at) FROM unloading WHERE crew_id = :id)) AS last
                FROM crew_shift w WHERE w.crew_id = :id AND w.day = :day
                """)
                .param("id", crewId)
                .param("day", day)
                .query(Row.to(row -> row.instant("last")))
                .optional();
    }

    /// Returns the load that the crew has collected since its last unloading.
    public Loaded loaded(UUID crewId) {
        return Objects.requireNonNull(loaded(Set.of(crewId)).get(crewId));
    }

    Map<UUID, Loaded> loaded(Set<UUID> crewIds) {
        return byCrew(
                """
                SELECT * FROM unnest(:ids::uuid[]) AS c (id), LATERAL (
                    SELECT coalesce(sum(grams), 0)::bigint AS grams, coalesce(sum(litres), 0)::bigint AS litres
                    FROM stop WHERE %s) AS aboard
                """.formatted(ABOARD.replace(":crewId", "c.id")),
                Map.of("ids", crewIds.toArray(UUID[]::new)),
                row -> new Loaded(row.number("grams"), row.number("litres")));
    }

    /// Returns how much more the crew's vehicle can carry.
    long freeGrams(UUID crewId) {
        return Math.max(
                0,
                findCrew(crewId).orElseThrow().maxKilograms() * 1000L
                        - loaded(crewId).grams());
    }

    /// Moves the whole load of one vehicle to another.
    void transferLoad(UUID fromCrewId, UUID toCrewId) {
        jdbc.sql("UPDATE stop SET carried_by = :to WHERE " + ABOARD)
                .param("to", toCrewId)
                .param("crewId", fromCrewId)
                .update();
    }

    /// Records an unloading of the whole vehicle.
    ///
    /// @param metres the distance driven to the plant
    public void addUnloading(UUID unloadingId, Crew crew, UUID plantId, Loaded loaded, long metres, Instant at) {
        jdbc.sql("""
                INSERT INTO unloading (unloading_id, crew_id, plant_id, grams, litres, metres, at)
                VALUES (:id, :crewId, :plantId, :grams, :litres, :metres, :at)
                """)
                .param("id", unloadingId)
                .param("crewId", crew.id())
                .param("plantId", plantId)
                .param("grams", loaded.grams())
                .param("litres", loaded.litres())
                .param("metres", metres)
                .param("at", Row.utc(at))
                .update();
        jdbc.sql("UPDATE stop SET unloading_id = :id WHERE " + ABOARD)
                .param("id", unloadingId)
                .param("crewId", crew.id())
                .update();
    }

    /// Returns the crew's latest location in that day's shift: a finished stop or its plant.
    public Optional<Coordinate> findLastPlace(UUID crewId, LocalDate day) {
        return Optional.ofNullable(findLastPlaces(Map.of(crewId, day)).get(crewId));
    }

    Map<UUID, Coordinate> findLastPlaces(Map<UUID, LocalDate> dayByCrewId) {
        return byCrew(
                """
                SELECT * FROM %s, LATERAL (
                    SELECT finished_at AS at, latitude, longitude FROM stop_seen
                    WHERE crew_id = c.id AND day = c.day AND state = 'finished'
                    UNION ALL
                    SELECT u.at, p.latitude, p.longitude FROM unloading u JOIN plant p USING (plant_id)
                    WHERE u.crew_id = c.id
                      AND u.at >= (SELECT started_at FROM crew_shift WHERE crew_id = c.id AND day = c.day)
                    ORDER BY at DESC LIMIT 1) AS visited
                """.formatted(CREW_DAYS),
                crewDays(dayByCrewId),
                row -> new Coordinate(row.real("latitude"), row.real("longitude")));
    }

    public void add(Plant plant) {
        jdbc.sql("""
                INSERT INTO plant (plant_id, name, second_name, latitude, longitude, registered_at)
                VALUES (:id, :name, :secondName, :latitude, :longitude, :at)
                """)
                .param("id", plant.id())
                .param("name", plant.name())
                .param("secondName", plant.secondName(), Types.VARCHAR)
                .param("latitude", plant.place().latitude())
                .param("longitude", plant.place().longitude())
                .param("at", Row.utc(plant.registeredAt()))
                .update();
    }

    /// Updates the row and increments its version. Returns false if the version is outdated or the row is retired.
    public boolean edit(Plant plant) {
        return jdbc.sql("""
                        UPDATE plant SET name = :name, second_name = :secondName, latitude = :latitude,
                            longitude = :longitude, version = version + 1
                        WHERE plant_id = :id AND version = :version AND retired_at IS NULL
                        """)
                        .param("name", plant.name())
                        .param("secondName", plant.secondName(), Types.VARCHAR)
                        .param("latitude", plant.place().latitude())
                        .param("longitude", plant.place().longitude())
                        .param("id", plant.id())
                        .param("version", plant.version())
                        .update()
                == 1;
    }

    /// Retires the plant. Returns false if an active crew still unloads there.
    public boolean retirePlant(UUID plantId, Instant at) {
        jdbc.sql("SELECT FROM plant WHERE plant_id = :id FOR UPDATE")
                .param("id", plantId)
                .query((_, _) -> true)
                .list();
        jdbc.sql("""
                UPDATE plant SET retired_at = :at, version = version + 1
                WHERE plant_id = :id AND retired_at IS NULL
                  AND NOT EXISTS (SELECT FROM crew c WHERE c.plant_id = plant.plant_id AND c.retired_at IS NULL)
                """).param("at", Row.utc(at)).param("id", plantId).update();
        return findPlant(plantId).filter(plant -> plant.retiredAt() != null).isPresent();
    }

    @Override
    public boolean plantExists(UUID plantId) {
        return findPlant(plantId).isPresent();
    }

    @Override
    public Optional<BilingualName> findNames(Holder holder) {
        return switch (holder.kind()) {
            case CREW, DEPOT -> findCrew(holder.id()).map(Named::names);
            case PLANT -> findPlant(holder.id()).map(Named::names);
            case RESIDENT, POINT, PROCESSOR -> Optional.empty();
        };
    }

    public Optional<Plant> findPlant(UUID plantId) {
        return jdbc.sql("SELECT * FROM plant WHERE plant_id = :id")
                .param("id", plantId)
                .query(Row.to(Crews::plant))
                .optional();
    }

    /// Lists all that are not retired, ordered by name.
    public List<Plant> listPlants() {
        return jdbc.sql(
                        "SELECT * FROM plant WHERE retired_at IS NULL ORDER BY lower(normalize(name, NFD) COLLATE pg_c_utf8), plant_id")
                .query(Row.to(Crews::plant))
                .list();
    }

    private static Plant plant(Row row) throws SQLException {
        return new Plant(
                row.uuid("plant_id"),
                row.names(),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                row.instant("registered_at"),
                row.integer("version"),
                row.findInstant("retired_at").orElse(null));
    }

    private static Crew crew(Row row) throws SQLException {
        return new Crew(
                row.uuid("crew_id"),
                row.names(),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                row.uuid("plant_id"),
                StoredOpenings.of(row.integer("shift_start"), row.integer("shift_end")),
                row.integer("break_start"),
                row.integer("break_minutes"),
                row.integer("max_kilograms"),
                row.integer("max_litres"),
                constants(Material.class, row.text("material_list")),
                row.texts("codes").stream()
                        .map(pair -> pair.split(":", -1))
                        .collect(Collectors.toMap(
                                pair -> pair[0], pair -> WireValues.constant(Material.class, pair[1]))),
                constants(Skill.class, row.text("skill_list")),
                StoredSchedules.weekdays(row.integer("weekdays")),
                row.flag("works_on_holidays"),
                row.instant("registered_at"),
                row.integer("version"),
                row.findInstant("retired_at").orElse(null));
    }

    private static <E extends Enum<E>> Set<E> constants(Class<E> type, String joinedValues) {
        return Stream.of(joinedValues.split(",", -1))
                .filter(wireValue -> !wireValue.isEmpty())
                .map(wireValue -> WireValues.constant(type, wireValue))
                .collect(Collectors.toUnmodifiableSet());
    }
}
