package io.yike.city.projects;

import static io.yike.kit.wire.WireValues.constantOrNull;
import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.CitySettings;
import io.yike.city.projects.Project.Plan;
import io.yike.city.projects.Project.State;
import io.yike.city.projects.RunProject.StepResult;
import io.yike.city.rules.Rulebooks;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.city.wishes.Wishes;
import io.yike.contracts.city.api.ProjectsApi;
import io.yike.contracts.city.model.NewNeedJson;
import io.yike.contracts.city.model.ProjectChangeJson;
import io.yike.contracts.city.model.ProjectJson;
import io.yike.contracts.city.model.ProjectPageJson;
import io.yike.contracts.city.model.ProjectStateJson;
import io.yike.contracts.city.model.ProjectStepJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.net.URI;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for needs and projects. Reading needs no token.
@RestController
class ProjectsController implements ProjectsApi {

    private final Projects projects;
    private final RunProject runProject;
    private final Surveys surveys;
    private final Wishes wishes;
    private final Rulebooks rulebooks;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final CitySettings settings;
    private final Clock clock;

    ProjectsController(
            Projects projects,
            RunProject runProject,
            Surveys surveys,
            Wishes wishes,
            Rulebooks rulebooks,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            CitySettings settings,
            Clock clock) {
        this.projects = projects;
        this.runProject = runProject;
        this.surveys = surveys;
        this.wishes = wishes;
        this.rulebooks = rulebooks;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<ProjectPageJson> listProjects(
            @Nullable ProjectStateJson state, Boolean late, @Nullable String cursor, Integer limit) {
        Page<Project> page = Page.of(
                limit,
                fetchLimit -> projects.list(
                        constantOrNull(State.class, state == null ? null : state.getValue()),
                        late ? today() : null,
                        Page.after(cursor),
                        fetchLimit),
                last -> new Cursor(last.madeAt(), last.id()));
        return ResponseEntity.ok(new ProjectPageJson(json(page.items())).nextCursor(page.nextCursor()));
    }

    private LocalDate today() {
        return clock.instant().atZone(settings.zone()).toLocalDate();
    }

    @Override
    public ResponseEntity<ProjectJson> getProject(UUID projectId) {
        return ResponseEntity.ok(json(projects.find(projectId).orElseThrow(Refusals::notFound)));
    }

    @Override
    public ResponseEntity<ProjectJson> addNeed(String idempotencyKey, NewNeedJson need) {
        currentCaller.get().require(Role.OPERATOR);
        return idempotency.once("addNeed", idempotencyKey, need, ProjectJson.class, () -> {
            if (rulebooks.rules().find(need.getCategory()).isEmpty()) {
                throw Refusals.unknownCategory("category");
            }
            UUID wishId = need.getWishId();
            if (wishId != null && wishes.find(wishId).isEmpty()) {
                throw Refusals.unprocessable("wish_unknown", "No such wish", "wishId");
            }
            UUID studyId = need.getStudyId();
            if (studyId != null && !projects.studyExists(studyId)) {
                throw Refusals.unprocessable("study_unknown", "No such study", "studyId");
            }
            Project project = runProject.createNeed(
                    need.getCategory(),
                    Stripped.text(need.getTitle(), "title"),
                    Stripped.optional(need.getSecondTitle()),
                    Places.coordinate(need.getPoint()),
                    wishId,
                    studyId);
            return ResponseEntity.created(URI.create("/v1/projects/" + project.id()))
                    .body(json(project));
        });
    }

    @Override
    public ResponseEntity<ProjectJson> stepProject(UUID projectId, ProjectStepJson body) {
        currentCaller.get().require(Role.OPERATOR);
        StepResult step = switch (body.getStep()) {
            case TAKE_UP -> runProject.plan(projectId, State.NEED, plan(body), today());
            case CORRECT -> runProject.plan(projectId, State.PROJECT, plan(body), today());
            case REFUSE -> runProject.giveUp(projectId, State.NEED, required(body.getReason(), "reason"));
            case WITHDRAW -> runProject.giveUp(projectId, State.PROJECT, required(body.getReason(), "reason"));
        };
        return switch (step) {
            case StepResult.Done(Project project) -> ResponseEntity.ok(json(project));
            case StepResult.NoSuchProject() -> throw Refusals.notFound();
            case StepResult.WrongState() ->
                throw Refusals.conflict("step_not_possible", "The project's state does not allow this step");
            case StepResult.DueInThePast() ->
                throw Refusals.malformed("dueOn", "out_of_range", "must not be in the past");
            case StepResult.NoSuchSpace() ->
                throw Refusals.unprocessable("space_unknown", "No such vacant space", "spaceId");
        };
    }

    private static Plan plan(ProjectStepJson body) {
        return new Plan(
                body.getSpaceId(),
                required(body.getOwner(), "owner"),
                required(body.getDueOn(), "dueOn"),
                body.getPromise(),
                body.getPriceCeiling());
    }

    private static <T> T required(@Nullable T value, String field) {
        if (value == null) {
            throw Refusals.malformed(field, "required", "is required for this step");
        }
        return value;
    }

    private ProjectJson json(Project project) {
        return json(List.of(project)).getFirst();
    }

    private List<ProjectJson> json(List<Project> page) {
        List<UUID> ids = page.stream().map(Project::id).toList();
        var votes = wishes.votes(page.stream()
                .flatMap(project -> Stream.ofNullable(project.wishId()))
                .toList());
        var satisfactions = surveys.latestOfProjects(ids);
        var histories = projects.histories(ids);
        return page.stream()
                .map(project -> json(project, histories.getOrDefault(project.id(), List.of()))
                        .wishes(Optional.ofNullable(project.wishId())
                                .map(votes::get)
                                .orElse(0))
                        .satisfaction(Optional.ofNullable(satisfactions.get(project.id()))
                                .map(SurveysController::satisfaction)
                                .orElse(null)))
                .toList();
    }

    private ProjectJson json(Project project, List<Projects.Change> history) {
        Plan plan = project.plan();
        return new ProjectJson()
                .projectId(project.id())
                .category(project.category())
                .title(project.title())
                .secondTitle(project.secondTitle())
                .point(Places.point(project.point()))
                .state(ProjectStateJson.fromValue(wireValue(project.state())))
                .studyId(project.studyId())
                .spaceId(plan == null ? null : plan.spaceId())
                .owner(plan == null ? null : plan.owner())
                .dueOn(plan == null ? null : plan.dueOn())
                .promise(plan == null ? null : plan.promise())
                .priceCeiling(plan == null ? null : plan.priceCeiling())
                .outletId(project.outletId())
                .history(history.stream()
                        .map(change -> new ProjectChangeJson()
                                .state(ProjectStateJson.fromValue(wireValue(change.state())))
                                .at(time(change.at()))
                                .reason(change.reason()))
                        .toList())
                .isLate(project.isLate(today()))
                .version(project.version());
    }
}
