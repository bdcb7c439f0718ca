package io.yike.demo.city.tours;

import io.yike.demo.Tour;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs a tour. Every second it derives the step from the API, so it follows whatever the visitor does in the web apps.
public final class GuidedTour implements Tour, Runnable {

    private static final Duration POLL = Duration.ofSeconds(1);

    /// The tour accepts an offer itself when it has less time left than this.
    private static final Duration LAST_MOMENT = Duration.ofSeconds(8);

    /// A page that has not polled for this long no longer shows the tour.
    private static final Duration WATCHED_FOR = Duration.ofSeconds(30);

    /// The tour finishes a run itself if no page has shown it for this long.
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(15);

    private static final Set<Step> ENDS =
            EnumSet.of(Step.DELIVERED, Step.RETURNED, Step.EMPTIED, Step.CANCELLED, Step.OTHER_KIND);

    /// What one tour is about. Its methods are called one at a time.
    public interface Script {

        /// Ends what the previous run has left unfinished, and forgets that run.
        ///
        /// @param reached the step at which that run stood
        void reset(Step reached, String language);

        /// Takes a step towards the start of a run, and returns whether it can start.
        boolean prepare();

        /// Returns what is due now.
        ///
        /// @param isWatched whether a page shows the tour
        Task nextTask(boolean isWatched);

        View view();
    }

    /// A step, with the API call that does it.
    record Task(
            Step step,
            Runnable action,
            @Nullable OffsetDateTime expiresAt,
            @Nullable String code) {

        static Task waiting(Step step) {
            return of(step, () -> {});
        }

        static Task of(Step step, Runnable action) {
            return new Task(step, action, null, null);
        }
    }

    private final Town town;
    private final Script script;

    private volatile Instant watchedAt = Instant.EPOCH;
    private volatile boolean isLeft = true;
    private volatile State state;

    private int run;
    private Task task = Task.waiting(Step.PREPARING);
    private @Nullable Step rescued;

    public GuidedTour(Town town, Script script) {
        this.town = town;
        this.script = script;
        this.state = state(null);
    }

    @Override
    public synchronized void open(String language) {
        if (!isUnderWay()) {
            restart(language);
        }
    }

    @Override
    public synchronized void restart(String language) {
        watch();
        var reached = task.step();
        run++;
        task = Task.waiting(Step.PREPARING);
        rescued = null;
        attempt(() -> script.reset(reached, language));
    }

    @Override
    public State watch() {
        watchedAt = town.clock().instant();
        isLeft = false;
        return state;
    }

    @Override
    public void leave() {
        isLeft = true;
    }

    @Override
    public synchronized void perform(Step step) {
        attempt(() -> {
            update();
            if (task.step() == step) {
                rescued = null;
                task.action().run();
                update();
            }
        });
    }

    /// Returns the state, after looking for what the visitor may have started in the last second.
    public synchronized State current() {
        if (task.step() != Step.PREPARING && script.view().subjectId() == null && isWatched()) {
            attempt(this::update);
        }
        return state;
    }

    @Override
    public void run() {
        while (town.waits().wait(POLL)) {
            advance();
        }
    }

    private synchronized void advance() {
        if (ENDS.contains(task.step()) || (!isUnderWay() && !isWatched())) {
            return;
        }
        attempt(() -> {
            update();
            var now = town.clock().instant();
            var expiresAt = task.expiresAt();
            if (expiresAt != null && now.plus(LAST_MOMENT).isAfter(expiresAt.toInstant())) {
                task.action().run();
                rescued = task.step();
            } else if (watchedAt.plus(ABANDONED_AFTER).isBefore(now)) {
                task.action().run();
            }
        });
    }

    private void update() {
        if (task.step() != Step.PREPARING || script.prepare()) {
            task = script.nextTask(isWatched());
        }
        if (task.code() != null) {
            rescued = null;
        }
    }

    private boolean isUnderWay() {
        return script.view().subjectId() != null && !ENDS.contains(task.step());
    }

    private boolean isWatched() {
        return !isLeft && watchedAt.plus(WATCHED_FOR).isAfter(town.clock().instant());
    }

    private void attempt(Runnable calls) {
        try {
            calls.run();
            state = state(null);
        } catch (ApiException failure) {
            state = state(failure.getMessage());
        }
    }

    private State state(@Nullable String failure) {
        var view = script.view();
        var shown = task.step() == Step.PREPARING ? new View(null, false, Map.of(), List.of(), view.facts()) : view;
        return new State(run, task.step(), task.code(), rescued, shown, failure);
    }
}
