package io.yike.webhook.printing;

import io.yike.kit.loop.Activity;
import io.yike.kit.step.LeasedSteps;
import io.yike.messages.YilianyunClient;
import io.yike.messages.YilianyunSettings;
import java.time.Clock;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/// Runs the steps of the print jobs that are due. It does not start in a city without an account for printers.
@Component
public class PrintSteps implements SmartLifecycle {

    private static final LeasedSteps.Pace PACE =
            new LeasedSteps.Pace(16, Duration.ofSeconds(1), Duration.ofSeconds(15));

    /// A slower step does no harm, because the provider ignores a repeated ticket.
    private static final Duration LEASE = Duration.ofSeconds(30);

    private final LeasedSteps<PrintJob> steps;
    private final boolean isConfigured;

    PrintSteps(
            PrintJobs jobs,
            PrintTicket printTicket,
            YilianyunSettings account,
            ObjectProvider<YilianyunClient> provider,
            Clock clock,
            Activity activity) {
        this.isConfigured = account.isConfigured();
        if (isConfigured) {
            // Invalid settings then stop the start, and not the first ticket.
            provider.getObject();
        }
        this.steps = new LeasedSteps<>(
                "print-jobs",
                PACE,
                freeSlots -> jobs.lease(clock.instant(), clock.instant().plus(LEASE), freeSlots),
                printTicket::step,
                PrintJob::id);
        steps.skipIdleRounds(activity.untilChangeOr("select min(due_at) from print_job"));
    }

    /// Looks for due jobs after the current transaction commits, or immediately if there is none.
    public void wakeAfterCommit() {
        steps.wakeAfterCommit();
    }

    @Override
    public void start() {
        if (isConfigured) {
            steps.start();
        }
    }

    @Override
    public void stop() {
        steps.stop();
    }

    @Override
    public boolean isRunning() {
        return steps.isRunning();
    }
}
