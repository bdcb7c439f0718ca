package io.yike.city.projects;

import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.projects.Surveys.Survey;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.wire.ActingResident;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.contracts.city.api.SurveysApi;
import io.yike.contracts.city.model.NewSurveyJson;
import io.yike.contracts.city.model.SatisfactionJson;
import io.yike.contracts.city.model.SurveyAnswerJson;
import io.yike.contracts.city.model.SurveyJson;
import io.yike.contracts.city.model.SurveyListJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Capped;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for surveys.
@RestController
class SurveysController implements SurveysApi {

    private static final int MAX_LISTED = 500;

    /// A resident can be sampled for projects within this walking time.
    private static final int WALK_MINUTES = 15;

    /// The ratio of a walk along streets to the straight-line distance.
    private static final double DETOUR = 1.3;

    private final Surveys surveys;
    private final Projects projects;
    private final Rulebooks rulebooks;
    private final ActingResident actingResident;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    SurveysController(
            Surveys surveys,
            Projects projects,
            Rulebooks rulebooks,
            ActingResident actingResident,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.surveys = surveys;
        this.projects = projects;
        this.rulebooks = rulebooks;
        this.actingResident = actingResident;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<SurveyListJson> listSurveys(
            @Nullable UUID residentId, @Nullable Double lat, @Nullable Double lng) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT, Role.OPERATOR);
        Rules rules = rulebooks.rules();
        Capped<Survey> visible = Capped.of(
                MAX_LISTED,
                limit -> caller.has(Role.OPERATOR)
                        ? surveys.list(limit)
                        : surveysFor(
                                actingResident.resident(caller, residentId),
                                null,
                                Places.coordinate(lat, lng),
                                rules,
                                limit));
        return ResponseEntity.ok(
                new SurveyListJson(visible.map(survey -> json(survey, rules))).truncated(visible.truncated()));
    }

    private List<Survey> surveysFor(
            UUID residentId, @Nullable UUID surveyId, @Nullable Coordinate home, Rules rules, int limit) {
        double metres = Pace.USUAL.metresIn(WALK_MINUTES, rules) / DETOUR;
        return surveys.listFor(residentId, surveyId, home, metres, clock.instant(), limit);
    }

    @Override
    public ResponseEntity<SurveyJson> addSurvey(String idempotencyKey, NewSurveyJson survey) {
        currentCaller.get().require(Role.OPERATOR);
        return idempotency.once("addSurvey", idempotencyKey, survey, SurveyJson.class, () -> {
            UUID projectId = survey.getProjectId();
            String circleId = survey.getCircleId();
            if ((projectId == null) == (circleId == null)) {
                throw Refusals.malformed("projectId", "required", "a survey needs either a project or a circle");
            }
            if (projectId != null && projects.find(projectId).isEmpty()) {
                throw Refusals.unprocessable("project_unknown", "No such project", "projectId");
            }
            if (circleId != null && !surveys.circleExists(circleId)) {
                throw Refusals.unprocessable("circle_unknown", "No such circle", "circleId");
            }
            return ResponseEntity.status(HttpStatus.CREATED)
                    .body(json(surveys.start(
                            Stripped.text(survey.getQuestion(), "question"),
                            Stripped.optional(survey.getSecondQuestion()),
                            projectId,
                            circleId,
                            clock.instant())));
        });
    }

    @Override
    public ResponseEntity<SurveyJson> answerSurvey(
            UUID surveyId,
            SurveyAnswerJson answer,
            @Nullable UUID residentId,
            @Nullable Double lat,
            @Nullable Double lng) {
        UUID respondentId = actingResident.resident(currentCaller.get(), residentId);
        Survey survey = surveysFor(respondentId, surveyId, Places.coordinate(lat, lng), rulebooks.rules(), 1).stream()
                .findFirst()
                .orElseThrow(Refusals::notFound);
        if (!clock.instant().isBefore(survey.closesAt())) {
            throw Refusals.conflict("survey_over", "The survey has ended");
        }
        surveys.answer(surveyId, respondentId, answer.getSatisfied(), answer.getComment(), clock.instant());
        return ResponseEntity.ok(json(surveys.find(surveyId, respondentId).orElseThrow()));
    }

    private SurveyJson json(Survey survey) {
        return json(survey, rulebooks.rules());
    }

    private static SurveyJson json(Survey survey, Rules rules) {
        Satisfaction satisfaction = survey.satisfaction();
        boolean isAnswered = satisfaction.answers() > 0;
        return new SurveyJson()
                .surveyId(survey.id())
                .question(survey.question())
                .secondQuestion(survey.secondQuestion())
                .projectId(survey.projectId())
                .circleId(survey.circleId())
                .closesAt(time(survey.closesAt()))
                .answers(satisfaction.answers())
                .satisfied(satisfaction.satisfied())
                .satisfiedPercent(isAnswered ? satisfaction.percent() : null)
                .from(isAnswered ? satisfaction.lowerBound() : null)
                .to(isAnswered ? satisfaction.upperBound() : null)
                .verdict(SurveyJson.VerdictEnum.fromValue(wireValue(satisfaction.judge(rules.surveys()))))
                .answered(survey.answered());
    }

    static SatisfactionJson satisfaction(Satisfaction satisfaction) {
        boolean isAnswered = satisfaction.answers() > 0;
        return new SatisfactionJson()
                .answers(satisfaction.answers())
                .satisfiedPercent(isAnswered ? satisfaction.percent() : null)
                .from(isAnswered ? satisfaction.lowerBound() : null)
                .to(isAnswered ? satisfaction.upperBound() : null);
    }
}
