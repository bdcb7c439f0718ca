package io.yike.demo.city.samples;

import io.yike.demo.city.api.CancellableWait;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/// Adds the parts of the sample data one at a time. A part that fails waits for its retry while the others go on.
final class SampleParts {

    private static final System.Logger LOG = System.getLogger(SampleParts.class.getName());

    /// A piece of work that is run again after a failure, and must then create nothing twice.
    @FunctionalInterface
    interface Step {
        void run() throws IOException, SQLException, InterruptedException;
    }

    /// A part that is still incomplete after its last retry.
    record Failure(String part, String reason) {}

    private static final class Part {
        private final String name;
        private final Deque<Step> steps;
        private Instant dueAt = Instant.EPOCH;
        private int retries;

        Part(String name, List<Step> steps) {
            this.name = name;
            this.steps = new ArrayDeque<>(steps);
        }
    }

    private final Clock clock;
    private final CancellableWait waits;
    private final List<Duration> pauses;
    private final List<Part> pending = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();

    /// @param pauses the pause before each retry of a step
    SampleParts(Clock clock, CancellableWait waits, List<Duration> pauses) {
        this.clock = clock;
        this.waits = waits;
        this.pauses = pauses;
    }

    /// Appends a part. Each of its steps needs the ones before it, and a retry begins with the step that failed.
    SampleParts add(String name, Step... steps) {
        pending.add(new Part(name, List.of(steps)));
        return this;
    }

    /// Always runs the first part that is due, until each is complete or has no retry left.
    ///
    /// @throws InterruptedException if the city closes meanwhile
    List<Failure> run() throws InterruptedException {
        while (!pending.isEmpty()) {
            var now = clock.instant();
            var next = pending.stream()
                    .min(Comparator.comparing(part -> part.dueAt.isAfter(now) ? part.dueAt : now))
                    .orElseThrow();
            if (!waits.wait(next.dueAt.isAfter(now) ? Duration.between(now, next.dueAt) : Duration.ZERO)) {
                throw new InterruptedException("the city is closing");
            }
            attempt(next);
        }
        return List.copyOf(failures);
    }

    private void attempt(Part part) throws InterruptedException {
        try {
            while (!part.steps.isEmpty()) {
                part.steps.getFirst().run();
                part.steps.removeFirst();
                part.retries = 0;
            }
            pending.remove(part);
        } catch (IOException | SQLException | RuntimeException failure) {
            LOG.log(Level.DEBUG, () -> "adding the sample " + part.name + " failed", failure);
            if (part.retries < pauses.size()) {
                part.dueAt = clock.instant().plus(pauses.get(part.retries++));
            } else {
                pending.remove(part);
                var reason = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
                failures.add(new Failure(part.name, reason.strip()));
            }
        }
    }
}
