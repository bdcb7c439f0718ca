package io.yike.kit.deadline;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.IdleCheck;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs recurring jobs, and postpones those that only follow changes while the service is idle. The postponed time is
/// stored in the job's row, so that the row is never overdue.
final class RecurringJobs {

    private final DeadlineRunner runner;
    private final Activity activity;
    private final Clock clock;
    private final Runnable wakeSweep;
    private final Map<String, IdleCheck> checksByKind = new ConcurrentHashMap<>();
    private final Map<String, Postponed> postponedByKind = new ConcurrentHashMap<>();

    /// @param usualDue when the job would be due if it had not been postponed
    private record Postponed(IdleCheck check, Instant usualDue) {}

    RecurringJobs(DeadlineRunner runner, Activity activity, Clock clock, Runnable wakeSweep) {
        this.runner = runner;
        this.activity = activity;
        this.clock = clock;
        this.wakeSweep = wakeSweep;
    }

    void run(DeadlineRunner.Next next, Recurring job) {
        if (job.followsChanges()) {
            runAndPostponeIfIdle(next, job);
        } else {
            runner.run(next, job, job::every);
            // The job may have written outside a transaction.
            activity.recordChange();
        }
    }

    private void runAndPostponeIfIdle(DeadlineRunner.Next next, Recurring job) {
        IdleCheck check = checksByKind.computeIfAbsent(job.kind(), _ -> activity.untilChange());
        var isPostponed = new AtomicBoolean();
        postponedByKind.remove(job.kind());
        check.beginPoll();
        try {
            runner.run(next, job, () -> {
                isPostponed.set(!check.isChanged() && job.every().compareTo(IdleCheck.LONGEST_SKIP) < 0);
                return isPostponed.get() ? IdleCheck.LONGEST_SKIP : job.every();
            });
        } finally {
            check.endPoll();
            if (isPostponed.get()) {
                postponedByKind.put(
                        job.kind(), new Postponed(check, clock.instant().plus(job.every())));
            }
        }
        // The sweep may have polled for a change before the job was listed as postponed.
        if (isPostponed.get() && check.isChanged()) {
            wakeSweep.run();
        }
    }

    /// Gives the postponed jobs their usual time again if something has changed.
    void resumeAfterChanges() {
        postponedByKind.forEach((kind, postponed) -> {
            if (postponed.check().isChanged()) {
                runner.bringForward(kind, postponed.usualDue());
                postponedByKind.remove(kind, postponed);
            }
        });
    }
}
