package io.yike.recycling.collecting;

import static io.yike.kit.jdbc.ManyRows.column;

import io.yike.contracts.event.RecyclingStopFinished;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.ManyRows;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.wire.Wire;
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

/// Stores the stops of routes. A job is on at most one route, and a crew is at one stop at a time.
@Repository
public class Stops {

    private final JdbcClient jdbc;
    private final Outbox outbox;

    Stops(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    /// Tries to take the planning lock until the transaction ends. Returns false if another instance is planning.
    public boolean tryLockPlanning() {
        return jdbc.sql("SELECT pg_try_advisory_xact_lock(hashtext('yike.recycling.plan'))")
                .query(Boolean.class)
                .single();
    }

    /// Returns the stop that the crew is at and its planned stops for that day, in route order.
    public List<Stop> listActive(UUID crewId, LocalDate day) {
        return listActive(Map.of(crewId, day)).getOrDefault(crewId, List.of());
    }

    /// Like [#listActive(UUID, LocalDate)], by crew. A crew without stops is omitted.
    Map<UUID, List<Stop>> listActive(Map<UUID, LocalDate> dayByCrewId) {
        return jdbc
                .sql("""
                        SELECT s.* FROM %s JOIN stop_seen s ON s.crew_id = c.id
                            AND (state = 'arrived' OR (state = 'planned' AND s.day = c.day))
                        ORDER BY state, planned_at, position
                        """.formatted(Crews.CREW_DAYS))
                .params(Crews.crewDays(dayByCrewId))
                .query(Row.to(Stops::stop))
                .list()
                .stream()
                .collect(Collectors.groupingBy(Stop::crewId));
    }

    /// Counts the open jobs that the latest plan expects the crew to do after unloading.
    public int countLater(UUID crewId) {
        return jdbc.sql("""
                SELECT count(*) FROM later_job l JOIN recycling_job j USING (job_id)
                WHERE l.crew_id = :crewId AND j.state = 'open'
                """).param("crewId", crewId).query(Integer.class).single();
    }

    public Optional<Stop> findStop(UUID stopId) {
        return jdbc.sql("SELECT * FROM stop_seen WHERE stop_id = :id")
                .param("id", stopId)
                .query(Row.to(Stops::stop))
                .optional();
    }

    public Optional<Stop> findStopLocked(UUID stopId) {
        jdbc.sql("SELECT FROM stop WHERE stop_id = :id FOR UPDATE")
                .param("id", stopId)
                .query((_, _) -> true)
                .list();
        return findStop(stopId);
    }

    /// Drops all planned stops, except these stops and those of these crews.
    ///
    /// @return the crews that lost a stop
    List<UUID> dropPlannedExcept(Collection<UUID> keptStopIds, Collection<UUID> keptCrewIds) {
        return jdbc.sql("""
                        UPDATE stop SET state = 'dropped'
                        WHERE state = 'planned' AND crew_id <> ALL (:crews) AND stop_id NOT IN (SELECT unnest(:kept::uuid[]))
                        RETURNING crew_id
                        """)
                .param("kept", keptStopIds.toArray(UUID[]::new))
                .param("crews", keptCrewIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("crew_id")))
                .list();
    }

    /// Drops a stop at which the crew has arrived but has nothing left to do.
    public void dropArrived(UUID stopId) {
        jdbc.sql("UPDATE stop SET state = 'dropped' WHERE stop_id = :id AND state = 'arrived'")
                .param("id", stopId)
                .update();
    }

    /// Drops all planned stops of a crew.
    public void dropPlannedOfCrew(UUID crewId) {
        jdbc.sql("UPDATE stop SET state = 'dropped' WHERE state = 'planned' AND crew_id = :id")
                .param("id", crewId)
                .update();
    }

    /// Drops all stops of a crew that are not finished.
    void dropActiveOfCrew(UUID crewId) {
        jdbc.sql("UPDATE stop SET state = 'dropped' WHERE state IN ('planned', 'arrived') AND crew_id = :id")
                .param("id", crewId)
                .update();
    }

    /// Lists the stops that the crew has finished in that day's shift, latest first.
    public List<Stop> listFinished(UUID crewId, LocalDate day) {
        return jdbc.sql(
                        "SELECT * FROM stop_seen WHERE crew_id = :crewId AND day = :day AND state = 'finished' ORDER BY finished_at DESC")
                .param("crewId", crewId)
                .param("day", day)
                .query(Row.to(Stops::stop))
                .list();
    }

    /// Finds the stop at which a crew reported the pickup's outcome.
    Optional<Stop> findFinishedOfPickup(UUID pickupId) {
        return jdbc.sql(
                        "SELECT * FROM stop_seen WHERE pickup_id = :id AND state = 'finished' ORDER BY finished_at DESC LIMIT 1")
                .param("id", pickupId)
                .query(Row.to(Stops::stop))
                .optional();
    }

    /// Returns a time before which the report of a finished stop was completely written: that of the crew's next
    /// report, and at most a minute after this one.
    Instant reportWrittenBefore(UUID crewId, Instant finishedAt) {
        return jdbc.sql("""
                SELECT coalesce(min(finished_at), :latest) AS until FROM stop
                WHERE crew_id = :crewId AND finished_at > :at AND finished_at < :latest
                """)
                .param("crewId", crewId)
                .param("at", Row.utc(finishedAt))
                .param("latest", Row.utc(finishedAt.plusSeconds(60)))
                .query(Row.to(row -> row.instant("until")))
                .single();
    }

    /// Where the load of a finished stop is.
    ///
    /// @param crewId the crew that carries or carried it
    /// @param unloadingId null while it is in the vehicle, like `plantId`
    record Whereabouts(
            UUID crewId,
            @Nullable UUID unloadingId,
            @Nullable UUID plantId) {}

    /// Returns where the stop's load is. For a stop without one, that is where it would be by now.
    Whereabouts whereabouts(UUID stopId) {
        return jdbc.sql("""
                SELECT coalesce(s.carried_by, s.crew_id) AS carrier, u.unloading_id, u.plant_id
                FROM stop s LEFT JOIN unloading u ON u.unloading_id = coalesce(s.unloading_id, (
                    SELECT later.unloading_id FROM unloading later
                    WHERE s.outcome IN ('refused', 'no_access') AND later.crew_id = coalesce(s.carried_by, s.crew_id)
                      AND later.at > s.finished_at
                    ORDER BY later.at LIMIT 1))
                WHERE s.stop_id = :id
                """)
                .param("id", stopId)
                .query(Row.to(row -> new Whereabouts(
                        row.uuid("carrier"),
                        row.findUuid("unloading_id").orElse(null),
                        row.findUuid("plant_id").orElse(null))))
                .single();
    }

    /// Replaces a stop's report, keeps the earlier one, and corrects the totals of its unloading.
    void saveCorrected(
            UUID correctionId, Stop before, Stop after, @Nullable UUID unloadingId, Actor actor, Instant at) {
        jdbc.sql("""
                WITH kept AS (
                    INSERT INTO stop_correction (correction_id, stop_id, previous_outcome, previous_grams, actor, reason, at)
                    VALUES (:correctionId, :id, :previousOutcome, :previousGrams, :actor, :reason, :at)
                ), totals AS (
                    UPDATE unloading
                    SET grams = grams + :grams - :previousGrams, litres = litres + :litres - :previousLitres
                    WHERE unloading_id = :unloadingId::uuid
                )
                UPDATE stop SET outcome = :outcome, grams = :grams, litres = :litres, reason = :reason, corrected = true,
                    weight_estimated = weight_estimated AND grams = :grams,
                    unloading_id = CASE WHEN :outcome IN ('collected', 'partly') THEN :unloadingId::uuid END
                WHERE stop_id = :id
                """)
                .param("correctionId", correctionId)
                .param("id", before.id())
                .param("previousOutcome", WireValues.wireValue(Objects.requireNonNull(before.outcome())))
                .param("previousGrams", before.grams())
                .param("previousLitres", before.litres())
                .param("outcome", WireValues.wireValue(Objects.requireNonNull(after.outcome())))
                .param("grams", after.grams())
                .param("litres", after.litres())
                .param("reason", after.reason(), Types.VARCHAR)
                .param("unloadingId", unloadingId, Types.OTHER)
                .param("actor", actor.subject())
                .param("at", Row.utc(at))
                .update();
    }

    /// A stop that a plan assigns to a crew.
    ///
    /// @param position its index in the route
    record Planned(
            UUID stopId,
            UUID jobId,
            UUID crewId,
            LocalDate day,
            int position,
            Instant plannedAt,
            long grams,
            long litres) {}

    /// Inserts new stops and updates planned ones. Skips jobs that have ended or are on another route.
    void put(List<Planned> stops, Instant now) {
        ManyRows.expect(jdbc, stops.size());
        jdbc.sql("""
                INSERT INTO stop AS known (
                    stop_id, job_id, crew_id, day, position, planned_at, state, grams, litres, assigned_at)
                SELECT stop_id, job_id, crew_id, day, position, planned_at, 'planned', grams, litres, :now
                FROM unnest(:stops::uuid[], :jobs::uuid[], :crews::uuid[], :days::date[], :positions::int[],
                        :times::timestamptz[], :grams::bigint[], :litres::bigint[])
                    AS new (stop_id, job_id, crew_id, day, position, planned_at, grams, litres)
                    JOIN recycling_job j USING (job_id)
                WHERE j.state = 'open'
                ON CONFLICT (job_id) WHERE state IN ('planned', 'arrived') DO UPDATE SET
                    position = excluded.position, planned_at = excluded.planned_at,
                    grams = excluded.grams, litres = excluded.litres
                WHERE known.stop_id = excluded.stop_id AND known.state = 'planned'
                """)
                .param("now", Row.utc(now))
                .param("stops", column(stops, Planned::stopId))
                .param("jobs", column(stops, Planned::jobId))
                .param("crews", column(stops, Planned::crewId))
                .param("days", column(stops, Planned::day))
                .param("positions", column(stops, Planned::position))
                .param("times", column(stops, Planned::plannedAt))
                .param("grams", column(stops, Planned::grams))
                .param("litres", column(stops, Planned::litres))
                .update();
    }

    /// Whether the job of a dropped stop still had to be done at that time. An offline crew may arrive at a stop that
    /// the plan has dropped. It may also empty bins whose job was withdrawn, and that load must be recorded.
    public boolean wasStillOpenAt(Stop dropped, Instant at) {
        return jdbc.sql("""
                        SELECT (state = 'open' OR (state = 'void' AND point_id IS NOT NULL)
                            OR (ended_at > :at AND (point_id IS NOT NULL OR NOT EXISTS (
                                SELECT FROM stop WHERE job_id = j.job_id AND state = 'finished'))))
                            AND NOT EXISTS (
                                SELECT FROM stop WHERE job_id = j.job_id AND state = 'arrived' AND arrived_at <= :at)
                        FROM recycling_job j WHERE job_id = :id
                        """)
                .param("at", Row.utc(at))
                .param("id", dropped.jobId())
                .query(Boolean.class)
                .single();
    }

    /// Drops the job's planned stops, because one crew has arrived there or finished it.
    ///
    /// @return the other crews that lost a stop
    public List<UUID> dropOtherStopsOfJob(Stop stop) {
        return dropPlannedOfJobs(List.of(stop.jobId())).stream()
                .filter(crewId -> !crewId.equals(stop.crewId()))
                .toList();
    }

    /// Records an arrival, and returns false if the crew is at another stop. If another crew has arrived for the job
    /// since, this stop keeps its state.
    public boolean saveArrived(Stop stop, Instant at) {
        return jdbc.sql("""
                        UPDATE stop SET arrived_at = :at, state = CASE
                            WHEN EXISTS (
                                SELECT FROM stop other WHERE other.job_id = stop.job_id AND other.state = 'arrived')
                            THEN state ELSE 'arrived' END
                        WHERE stop_id = :id
                          AND NOT EXISTS (
                              SELECT FROM stop other WHERE other.crew_id = stop.crew_id AND other.state = 'arrived')
                        """).param("at", Row.utc(at)).param("id", stop.id()).update() == 1;
    }

    /// Saves a stop's outcome and publishes its event.
    ///
    /// @param metres the distance driven to the stop
    public void saveFinished(Stop stop, long metres, Instant at) {
        Stop.StopOutcome outcome = Objects.requireNonNull(stop.outcome());
        jdbc.sql("""
                UPDATE stop SET state = 'finished', outcome = :outcome, grams = :grams, litres = :litres,
                    metres = :metres, reason = :reason, photo = :photo, photo_ids = :photoIds, finished_at = :at
                WHERE stop_id = :id
                """)
                .param("outcome", WireValues.wireValue(outcome))
                .param("grams", stop.grams())
                .param("litres", stop.litres())
                .param("metres", metres)
                .param("reason", stop.reason(), Types.VARCHAR)
                .param("photo", stop.photo(), Types.VARCHAR)
                .param("photoIds", stop.photoIds().toArray(UUID[]::new))
                .param("at", Row.utc(at))
                .param("id", stop.id())
                .update();
        outbox.append(new OutgoingEvent(
                RecyclingStopFinished.TYPE,
                stop.id().toString(),
                1,
                new RecyclingStopFinished(
                        stop.id(),
                        stop.jobId(),
                        stop.crewId(),
                        RecyclingStopFinished.Outcome.valueOf(outcome.name()),
                        Math.clamp(stop.grams(), 0, Integer.MAX_VALUE),
                        at)));
    }

    void markEstimated(UUID stopId) {
        jdbc.sql("UPDATE stop SET weight_estimated = true WHERE stop_id = :id")
                .param("id", stopId)
                .update();
    }

    /// Returns the ids of those stops whose reported weight is an estimate.
    public Set<UUID> findEstimated(List<Stop> stops) {
        UUID[] finished = stops.stream()
                .filter(stop -> stop.outcome() != null)
                .map(Stop::id)
                .toArray(UUID[]::new);
        return finished.length == 0
                ? Set.of()
                : jdbc.sql("SELECT stop_id FROM stop WHERE stop_id = ANY (:ids) AND weight_estimated")
                        .param("ids", finished)
                        .query(Row.to(row -> row.uuid("stop_id")))
                        .set();
    }

    /// Drops the planned stops of jobs that have changed or ended.
    ///
    /// @return the crews that lost one
    List<UUID> dropPlannedOfJobs(List<UUID> jobIds) {
        return jdbc.sql(
                        "UPDATE stop SET state = 'dropped' WHERE job_id = ANY (:ids) AND state = 'planned' RETURNING crew_id")
                .param("ids", jobIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("crew_id")))
                .list();
    }

    private static Stop stop(Row row) throws SQLException {
        return new Stop(
                row.uuid("stop_id"),
                row.uuid("job_id"),
                row.uuid("crew_id"),
                row.findUuid("point_id").orElse(null),
                row.findUuid("pickup_id").orElse(null),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                Stream.of(row.text("materials").split(",", -1))
                        .filter(word -> !word.isEmpty())
                        .map(word -> WireValues.constant(Material.class, word))
                        .toList(),
                row.instant("planned_at"),
                row.findInstant("arrived_at").orElse(null),
                row.findInstant("finished_at").orElse(null),
                WireValues.constant(Stop.State.class, row.text("state")),
                row.number("grams"),
                row.number("litres"),
                row.findText("outcome")
                        .map(word -> WireValues.constant(Stop.StopOutcome.class, word))
                        .orElse(null),
                row.findText("reason").orElse(null),
                row.findText("photo").orElse(null),
                Wire.ids(row.text("photo_words")));
    }
}
