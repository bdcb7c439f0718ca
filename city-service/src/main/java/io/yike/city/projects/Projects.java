package io.yike.city.projects;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;
import static io.yike.kit.wire.WireValues.wireValueOrNull;

import io.yike.city.projects.Project.Plan;
import io.yike.city.projects.Project.State;
import io.yike.city.wishes.NotifyVoters;
import io.yike.contracts.event.ProjectChanged;
import io.yike.contracts.event.WishAnswered;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores needs and projects with their history, and publishes an event for each change.
@Repository
public class Projects {

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final NotifyVoters notifyVoters;

    Projects(JdbcClient jdbc, Outbox outbox, NotifyVoters notifyVoters) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.notifyVoters = notifyVoters;
    }

    /// One state change in a project's history.
    record Change(State state, Instant at, @Nullable String reason) {}

    void add(Project project) {
        bind(project, """
                INSERT INTO project (project_id, category, title, latitude, longitude, state, wish_id, study_id, version,
                                     made_at, state_at, second_title)
                VALUES (:id, :category, :title, :latitude, :longitude, :state, :wish, :study, :version, :madeAt, :stateAt,
                        :secondTitle)""")
                .param("category", project.category())
                .param("title", project.title())
                .param("secondTitle", project.secondTitle())
                .param("wish", project.wishId())
                .param("study", project.studyId())
                .param("madeAt", Row.utc(project.madeAt()))
                .update();
        recordChange(project, null);
    }

    void save(Project project, @Nullable String reason) {
        Plan plan = project.plan();
        bind(project, """
                UPDATE project
                   SET latitude = :latitude, longitude = :longitude, state = :state, version = :version, state_at = :stateAt,
                       space_id = :space, owner = :owner, due_on = :dueOn, promise = :promise, price_ceiling = :ceiling,
                       outlet_id = :outlet
                 WHERE project_id = :id""")
                .param("space", plan == null ? null : plan.spaceId())
                .param("owner", plan == null ? null : plan.owner())
                .param("dueOn", plan == null ? null : plan.dueOn(), Types.DATE)
                .param("promise", plan == null ? null : plan.promise())
                .param("ceiling", plan == null ? null : plan.priceCeiling())
                .param("outlet", project.outletId())
                .update();
        recordChange(project, reason);
    }

    private JdbcClient.StatementSpec bind(Project project, String sql) {
        return jdbc.sql(sql)
                .param("id", project.id())
                .param("latitude", project.point().latitude())
                .param("longitude", project.point().longitude())
                .param("state", wireValue(project.state()))
                .param("version", project.version())
                .param("stateAt", Row.utc(project.stateAt()));
    }

    private void recordChange(Project project, @Nullable String reason) {
        jdbc.sql("""
                        INSERT INTO project_change (project_id, version, state, at, reason)
                        VALUES (:id, :version, :state, :at, :reason)""")
                .param("id", project.id())
                .param("version", project.version())
                .param("state", wireValue(project.state()))
                .param("at", Row.utc(project.stateAt()))
                .param("reason", reason)
                .update();
        outbox.append(new OutgoingEvent(
                ProjectChanged.TYPE,
                project.id().toString(),
                project.version(),
                new ProjectChanged(
                        project.id(),
                        project.category(),
                        project.title(),
                        ProjectChanged.State.valueOf(project.state().name()),
                        project.stateAt())));
        UUID wishId = project.wishId();
        if (wishId != null) {
            notifyVoters.projectChanged(
                    wishId,
                    WishAnswered.State.valueOf(project.state().name()),
                    project.id(),
                    reason,
                    project.stateAt());
        }
    }

    Optional<Project> find(UUID projectId) {
        return jdbc.sql("SELECT * FROM project WHERE project_id = :id")
                .param("id", projectId)
                .query(Row.to(Projects::project))
                .optional();
    }

    boolean studyExists(UUID studyId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM site_study WHERE study_id = :id) AS found")
                .param("id", studyId)
                .query(Row.to(row -> row.flag("found")))
                .single();
    }

    /// Locks the row until the transaction ends.
    Optional<Project> lock(UUID projectId) {
        return jdbc.sql("SELECT * FROM project WHERE project_id = :id FOR UPDATE")
                .param("id", projectId)
                .query(Row.to(Projects::project))
                .optional();
    }

    /// Lists projects, newest first.
    ///
    /// @param lateOn returns only projects that are overdue on this day; null for all
    List<Project> list(@Nullable State state, @Nullable LocalDate lateOn, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                        SELECT * FROM project
                         WHERE (CAST(:state AS text) IS NULL OR state = :state)
                           AND (CAST(:today AS date) IS NULL OR state = 'project' AND due_on < :today)
                           AND (CAST(:at AS timestamptz) IS NULL OR (made_at, project_id) < (:at, CAST(:after AS uuid)))
                         ORDER BY made_at DESC, project_id DESC LIMIT :limit""")
                .param("state", wireValueOrNull(state))
                .param("today", lateOn, Types.DATE)
                .param("at", timeOrNull(after == null ? null : after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("after", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Projects::project))
                .list();
    }

    /// A project and the outlet that fulfils it.
    record Fulfilment(UUID projectId, UUID outletId, Instant servedAt) {}

    /// Finds the projects near which an outlet of their category has served a customer or was inspected since they were
    /// taken up.
    List<Fulfilment> listFulfilled(double metres) {
        return jdbc.sql("""
                        SELECT DISTINCT ON (p.project_id) p.project_id, o.outlet_id, o.sign_at
                          FROM project p JOIN outlet o
                            ON o.closed_at IS NULL AND p.category = ANY (o.categories) AND o.sign_at >= p.state_at
                           AND o.sign IN ('order_done', 'booking_done', 'drop_off_done', 'inspected')
                           AND o.latitude BETWEEN p.latitude - :degrees AND p.latitude + :degrees
                           AND o.longitude BETWEEN p.longitude - :degrees / greatest(0.01, cos(radians(p.latitude)))
                                               AND p.longitude + :degrees / greatest(0.01, cos(radians(p.latitude)))
                         WHERE p.state = 'project'
                         ORDER BY p.project_id, o.sign_at""")
                .param("degrees", metres / Earth.METRES_PER_DEGREE)
                .query(Row.to(
                        row -> new Fulfilment(row.uuid("project_id"), row.uuid("outlet_id"), row.instant("sign_at"))))
                .list();
    }

    /// Returns each project's changes, oldest first.
    Map<UUID, List<Change>> histories(List<UUID> projectIds) {
        return jdbc
                .sql("SELECT * FROM project_change WHERE project_id = ANY (:ids) ORDER BY version")
                .param("ids", projectIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(
                        row.uuid("project_id"),
                        new Change(
                                constant(State.class, row.text("state")),
                                row.instant("at"),
                                row.findText("reason").orElse(null)))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private static Project project(Row row) throws SQLException {
        String owner = row.findText("owner").orElse(null);
        return new Project(
                row.uuid("project_id"),
                row.text("category"),
                row.text("title"),
                row.findText("second_title").orElse(null),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                constant(State.class, row.text("state")),
                row.findUuid("wish_id").orElse(null),
                row.findUuid("study_id").orElse(null),
                owner == null
                        ? null
                        : new Plan(
                                row.findUuid("space_id").orElse(null),
                                owner,
                                LocalDate.parse(row.text("due_on")),
                                row.findText("promise").orElse(null),
                                row.findText("price_ceiling").orElse(null)),
                row.findUuid("outlet_id").orElse(null),
                row.integer("version"),
                row.instant("made_at"),
                row.instant("state_at"));
    }
}
