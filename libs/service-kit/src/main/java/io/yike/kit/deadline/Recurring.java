package io.yike.kit.deadline;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/// A recurring job, created by [Deadlines#every].
public final class Recurring {

    private final String kind;
    private final Duration every;
    private final Consumer<Instant> work;
    private final boolean followsChanges;

    Recurring(String kind, Duration every, Consumer<Instant> work, boolean followsChanges) {
        if (!every.isPositive()) {
            throw new IllegalArgumentException("The interval must be positive for recurring job " + kind);
        }
        this.kind = kind;
        this.every = every;
        this.work = work;
        this.followsChanges = followsChanges;
    }

    /// Marks a job that finds work only after the database has changed. While the service is idle, it runs once a
    /// minute.
    public Recurring onlyAfterChanges() {
        return new Recurring(kind, every, work, true);
    }

    boolean followsChanges() {
        return followsChanges;
    }

    String kind() {
        return kind;
    }

    Duration every() {
        return every;
    }

    void run(Instant now) {
        work.accept(now);
    }
}
