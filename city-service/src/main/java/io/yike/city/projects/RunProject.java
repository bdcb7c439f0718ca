package io.yike.city.projects;

import io.yike.city.projects.Project.Plan;
import io.yike.city.projects.Project.State;
import io.yike.city.rules.Rulebooks;
import io.yike.city.sites.Spaces;
import io.yike.city.sites.Spaces.Space;
import io.yike.facts.CityFacts;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.id.Ids;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// Moves a project from a need to an opened outlet, and then surveys the residents about it:
///
/// ```
/// need ─ taken up ─► project ─ an outlet there has a customer  ─► opened ─ survey: enough are satisfied ─► satisfied
///  └─ refused with a reason ─► answered                             └────── survey: fewer are ─► need
/// ```
///
/// Until it opens, a project can be corrected, or withdrawn with a reason.
@Service
public class RunProject implements DeadlineHandler {

    static final String SURVEY_DEADLINE = "ask-about-project";

    /// An outlet within this distance of a project fulfils it.
    private static final double FULFILMENT_METRES = 150;

    private final Projects projects;
    private final Surveys surveys;
    private final Spaces spaces;
    private final Rulebooks rulebooks;
    private final Deadlines deadlines;
    private final TransactionTemplate transactions;
    private final CityFacts city;
    private final Ids ids;
    private final Clock clock;

    RunProject(
            Projects projects,
            Surveys surveys,
            Spaces spaces,
            Rulebooks rulebooks,
            Deadlines deadlines,
            TransactionTemplate transactions,
            CityFacts city,
            Ids ids,
            Clock clock) {
        this.projects = projects;
        this.surveys = surveys;
        this.spaces = spaces;
        this.rulebooks = rulebooks;
        this.deadlines = deadlines;
        this.transactions = transactions;
        this.city = city;
        this.ids = ids;
        this.clock = clock;
    }

    /// Checks for projects whose outlet has opened. The query is cheap, so it runs every few seconds.
    @Bean
    static Recurring openProjects(RunProject run) {
        return Deadlines.every(Duration.ofSeconds(5), "open-projects", _ -> run.openFulfilled())
                .onlyAfterChanges();
    }

    /// Creates a need in the caller's transaction.
    Project createNeed(
            String category,
            String title,
            @Nullable String secondTitle,
            Coordinate point,
            @Nullable UUID wishId,
            @Nullable UUID studyId) {
        Instant now = clock.instant();
        Project project = new Project(
                ids.next(), category, title, secondTitle, point, State.NEED, wishId, studyId, null, null, 1, now, now);
        projects.add(project);
        return project;
    }

    /// The result of an operator's step on a project.
    sealed interface StepResult {

        record Done(Project project) implements StepResult {}

        record NoSuchProject() implements StepResult {}

        /// The project's state does not allow the step.
        record WrongState() implements StepResult {}

        record NoSuchSpace() implements StepResult {}

        record DueInThePast() implements StepResult {}
    }

    /// Sets the plan of a need, or replaces that of a project. A late project may keep its due date.
    ///
    /// @param from the state that it must be in
    StepResult plan(UUID projectId, State from, Plan plan, LocalDate today) {
        return step(projectId, from, project -> {
            Plan before = project.plan();
            if (plan.dueOn().isBefore(today)
                    && !(from == State.PROJECT
                            && before != null
                            && before.dueOn().equals(plan.dueOn()))) {
                return new StepResult.DueInThePast();
            }
            Instant now = clock.instant();
            UUID spaceId = plan.spaceId();
            Space space = spaceId == null ? null : spaces.find(spaceId).orElse(null);
            if (spaceId != null && space == null) {
                return new StepResult.NoSuchSpace();
            }
            return done(project.takenUp(plan, space == null ? project.point() : space.point(), now), null);
        });
    }

    /// Refuses a need, or withdraws a project.
    StepResult giveUp(UUID projectId, State from, String reason) {
        return step(projectId, from, project -> done(project.to(State.ANSWERED, clock.instant()), reason));
    }

    private StepResult step(UUID projectId, State from, Function<Project, StepResult> action) {
        StepResult step = transactions.execute(_ -> {
            Project project = projects.lock(projectId).orElse(null);
            if (project == null) {
                return new StepResult.NoSuchProject();
            }
            return project.state() == from ? action.apply(project) : new StepResult.WrongState();
        });
        return step == null ? new StepResult.WrongState() : step;
    }

    private StepResult done(Project project, @Nullable String reason) {
        projects.save(project, reason);
        return new StepResult.Done(project);
    }

    /// Marks projects as opened once their outlet has served a customer, and schedules their surveys.
    void openFulfilled() {
        projects.listFulfilled(FULFILMENT_METRES)
                .forEach(fulfilment -> transactions.executeWithoutResult(_ -> projects.lock(fulfilment.projectId())
                        .filter(project -> project.state() == State.PROJECT)
                        .ifPresent(project -> {
                            Instant now = clock.instant();
                            projects.save(project.opened(fulfilment.outletId(), now), null);
                            deadlines.set(
                                    SURVEY_DEADLINE,
                                    project.id().toString(),
                                    now.plus(Duration.ofDays(
                                            rulebooks.rules().surveys().askAfterDays())));
                        })));
    }

    @Override
    public String kind() {
        return SURVEY_DEADLINE;
    }

    /// Starts the project's survey, unless an operator has already started one.
    @Override
    public void on(String id, Instant now) {
        UUID projectId = UUID.fromString(id);
        Project project = projects.lock(projectId).orElseThrow();
        if (project.state() == State.OPENED && !surveys.hasSurveyOpenAfter(project.stateAt(), projectId)) {
            var question = ProjectQuestion.of(project.title(), project.secondTitle(), city.languages());
            surveys.start(question.first(), question.second(), projectId, null, now);
        }
    }

    /// Applies the result of a project's survey. With too few answers, the project stays in its state.
    ///
    /// @param isSatisfied null if there were too few answers
    void applySurveyResult(UUID projectId, @Nullable Boolean isSatisfied, Instant now) {
        projects.lock(projectId)
                .filter(project -> project.state() == State.OPENED && isSatisfied != null)
                .ifPresent(project -> projects.save(
                        project.to(Boolean.TRUE.equals(isSatisfied) ? State.SATISFIED : State.NEED, now),
                        Boolean.TRUE.equals(isSatisfied) ? null : "not_satisfied"));
    }
}
