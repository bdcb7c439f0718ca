package io.yike.city.projects;

import static io.yike.kit.wire.WireValues.timeOrNull;

import io.yike.city.rules.Rulebooks;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores surveys and their answers.
@Repository
public class Surveys {

    static final String CLOSE_DEADLINE = "close-survey";

    /// A coordinate outside the valid range, which matches no project.
    private static final double UNMATCHABLE_DEGREES = 1_000;

    private static final String COLUMNS = """
            SELECT survey.*,
                   (SELECT count(*)::int FROM survey_answer a WHERE a.survey_id = survey.survey_id) AS answers,
                   (SELECT count(*)::int FROM survey_answer a WHERE a.survey_id = survey.survey_id AND satisfied) AS satisfied_answers,
                   EXISTS (SELECT FROM survey_answer a
                            WHERE a.survey_id = survey.survey_id AND a.resident_id = CAST(:resident AS uuid)) AS answered
              FROM survey
            """;

    private final JdbcClient jdbc;
    private final Deadlines deadlines;
    private final Rulebooks rulebooks;
    private final Ids ids;

    Surveys(JdbcClient jdbc, Deadlines deadlines, Rulebooks rulebooks, Ids ids) {
        this.jdbc = jdbc;
        this.deadlines = deadlines;
        this.rulebooks = rulebooks;
        this.ids = ids;
    }

    /// A survey about a project or a circle.
    ///
    /// @param answered whether the requesting resident has answered it
    record Survey(
            UUID id,
            String question,
            @Nullable String secondQuestion,
            @Nullable UUID projectId,
            @Nullable String circleId,
            Instant closesAt,
            Satisfaction satisfaction,
            boolean answered) {}

    Survey start(
            String question,
            @Nullable String secondQuestion,
            @Nullable UUID projectId,
            @Nullable String circleId,
            Instant now) {
        UUID surveyId = ids.next();
        Instant closesAt = now.plus(Duration.ofDays(rulebooks.rules().surveys().openDays()));
        jdbc.sql("""
                        INSERT INTO survey (survey_id, question, second_question, project_id, circle_id, asked_at, closes_at)
                        VALUES (:id, :question, :secondQuestion, :project, :circle, :now, :closesAt)""")
                .param("id", surveyId)
                .param("question", question)
                .param("secondQuestion", secondQuestion)
                .param("project", projectId)
                .param("circle", circleId)
                .param("now", Row.utc(now))
                .param("closesAt", Row.utc(closesAt))
                .update();
        deadlines.set(CLOSE_DEADLINE, surveyId.toString(), closesAt);
        return find(surveyId, null).orElseThrow();
    }

    Optional<Survey> find(UUID surveyId, @Nullable UUID residentId) {
        return jdbc.sql(COLUMNS + "WHERE survey_id = :id")
                .param("resident", residentId)
                .param("id", surveyId)
                .query(Row.to(Surveys::survey))
                .optional();
    }

    /// Returns the result of each project's latest survey, by the project's id.
    Map<UUID, Satisfaction> latestOfProjects(List<UUID> projectIds) {
        return jdbc
                .sql(COLUMNS + """
                        WHERE survey_id IN (SELECT DISTINCT ON (project_id) survey_id FROM survey
                                             WHERE project_id = ANY (:ids) ORDER BY project_id, asked_at DESC)""")
                .param("resident", null)
                .param("ids", projectIds.toArray(UUID[]::new))
                .query(Row.to(
                        row -> Map.entry(row.uuid("project_id"), survey(row).satisfaction())))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Whether a survey about the project closes after the given time.
    boolean hasSurveyOpenAfter(Instant time, UUID projectId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM survey WHERE project_id = :id AND closes_at > :time) AS asked")
                .param("id", projectId)
                .param("time", Row.utc(time))
                .query(Row.to(row -> row.flag("asked")))
                .single();
    }

    /// The area of a circle.
    ///
    /// @param metres how far the circle extends to each side of its centre
    public record Area(String circleId, Coordinate centre, double metres) {}

    /// Sums the answers to the latest survey about a circle and to the surveys about projects in it.
    ///
    /// @param until counts only earlier answers; null for all
    public Map<String, Satisfaction> ofCircles(List<Area> areas, @Nullable Instant until) {
        return jdbc
                .sql("""
                        SELECT area.id, answers, satisfied_answers
                          FROM unnest(CAST(:ids AS text[]), CAST(:latitudes AS float8[]), CAST(:longitudes AS float8[]),
                                      CAST(:degrees AS float8[])) AS area (id, latitude, longitude, degrees),
                               LATERAL (
                            SELECT count(*)::int AS answers, count(*) FILTER (WHERE satisfied)::int AS satisfied_answers
                              FROM survey_answer JOIN survey USING (survey_id) LEFT JOIN project USING (project_id)
                             WHERE survey_answer.at < coalesce(CAST(:until AS timestamptz), 'infinity')
                               AND (survey_id = (SELECT survey_id FROM survey
                                                  WHERE circle_id = area.id
                                                    AND asked_at < coalesce(CAST(:until AS timestamptz), 'infinity')
                                                  ORDER BY asked_at DESC LIMIT 1)
                                    OR abs(project.latitude - area.latitude) <= degrees
                                       AND abs(project.longitude - area.longitude) <= degrees / cos(radians(area.latitude)))
                               ) AS counted""")
                .param("until", timeOrNull(until), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("ids", areas.stream().map(Area::circleId).toArray(String[]::new))
                .param(
                        "latitudes",
                        areas.stream()
                                .mapToDouble(area -> area.centre().latitude())
                                .toArray())
                .param(
                        "longitudes",
                        areas.stream()
                                .mapToDouble(area -> area.centre().longitude())
                                .toArray())
                .param(
                        "degrees",
                        areas.stream()
                                .mapToDouble(area -> area.metres() / Earth.METRES_PER_DEGREE)
                                .toArray())
                .query(Row.to(row -> Map.entry(
                        row.text("id"), new Satisfaction(row.integer("answers"), row.integer("satisfied_answers")))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    boolean circleExists(String circleId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM circle WHERE circle_id = :id) AS found")
                .param("id", circleId)
                .query(Row.to(row -> row.flag("found")))
                .single();
    }

    /// Returns the newest entries first.
    List<Survey> list(int limit) {
        return jdbc.sql(COLUMNS + "ORDER BY asked_at DESC, survey_id LIMIT :most")
                .param("resident", null)
                .param("most", limit)
                .query(Row.to(Surveys::survey))
                .list();
    }

    /// Lists the surveys that a resident may answer: those about circles, about projects that they wished
    /// for, and a random sample of those about projects near their home. The sample is a hash of the survey
    /// and the resident, so it is stable and no home is stored.
    ///
    /// @param surveyId selects one survey, even a closed one; null for all open surveys
    /// @param home null if the resident sent no location
    /// @param metres the resident's walking range as a straight-line distance
    List<Survey> listFor(
            UUID residentId,
            @Nullable UUID surveyId,
            @Nullable Coordinate home,
            double metres,
            Instant now,
            int limit) {
        return jdbc.sql(COLUMNS + """
                        WHERE (survey_id = :survey OR CAST(:survey AS uuid) IS NULL AND closes_at > :now)
                          AND (circle_id IS NOT NULL
                               OR EXISTS (SELECT FROM project JOIN vote USING (wish_id)
                                           WHERE project.project_id = survey.project_id AND vote.resident_id = :resident)
                               OR EXISTS (SELECT FROM project
                                           WHERE project.project_id = survey.project_id
                                             AND latitude BETWEEN :latitude - :degrees AND :latitude + :degrees
                                             AND longitude BETWEEN :longitude - :degrees / greatest(0.01, cos(radians(:latitude)))
                                                               AND :longitude + :degrees / greatest(0.01, cos(radians(:latitude)))
                                             AND abs(hashtextextended(survey.survey_id || CAST(:resident AS text), 0) % 100)
                                                 < :sample))
                        ORDER BY asked_at DESC, survey_id LIMIT :most""")
                .param("resident", residentId)
                .param("survey", surveyId)
                .param("latitude", home == null ? UNMATCHABLE_DEGREES : home.latitude())
                .param("longitude", home == null ? UNMATCHABLE_DEGREES : home.longitude())
                .param("degrees", metres / Earth.METRES_PER_DEGREE)
                .param("sample", rulebooks.rules().surveys().sample())
                .param("now", Row.utc(now))
                .param("most", limit)
                .query(Row.to(Surveys::survey))
                .list();
    }

    /// Stores an answer, replacing the resident's earlier one.
    void answer(UUID surveyId, UUID residentId, boolean isSatisfied, @Nullable String comment, Instant now) {
        jdbc.sql("""
                        INSERT INTO survey_answer (survey_id, resident_id, satisfied, comment, at)
                        VALUES (:survey, :resident, :satisfied, :comment, :now)
                        ON CONFLICT (survey_id, resident_id)
                        DO UPDATE SET satisfied = excluded.satisfied, comment = excluded.comment, at = excluded.at""")
                .param("survey", surveyId)
                .param("resident", residentId)
                .param("satisfied", isSatisfied)
                .param("comment", comment)
                .param("now", Row.utc(now))
                .update();
    }

    private static Survey survey(Row row) throws SQLException {
        return new Survey(
                row.uuid("survey_id"),
                row.text("question"),
                row.findText("second_question").orElse(null),
                row.findUuid("project_id").orElse(null),
                row.findText("circle_id").orElse(null),
                row.instant("closes_at"),
                new Satisfaction(row.integer("answers"), row.integer("satisfied_answers")),
                row.flag("answered"));
    }
}
