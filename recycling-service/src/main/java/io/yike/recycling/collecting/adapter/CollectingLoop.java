package io.yike.recycling.collecting.adapter;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.IdleCheck;
import io.yike.kit.loop.Loop;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.CreateCollectionJobs;
import io.yike.recycling.collecting.PlanRoutes;
import io.yike.recycling.telemetry.Alarms;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Periodically finds silent sensors, creates jobs for bins and booked pickups, and plans them. It runs on every
/// instance; a database lock lets only one plan at a time.
@Component
class CollectingLoop extends Loop {

    private final CreateCollectionJobs createJobs;
    private final PlanRoutes planRoutes;
    private final Alarms alarms;
    private final RecyclingSettings settings;
    private final Clock clock;

    /// Until when every round runs, because work was found ahead.
    private Instant busyUntil = Instant.MIN;

    CollectingLoop(
            CreateCollectionJobs createJobs,
            PlanRoutes planRoutes,
            Alarms alarms,
            RecyclingSettings settings,
            Clock clock,
            Activity activity) {
        super("collecting");
        this.createJobs = createJobs;
        this.planRoutes = planRoutes;
        this.alarms = alarms;
        this.settings = settings;
        this.clock = clock;
        skipIdleRounds(activity.untilChangeOr(this::nextDue));
    }

    /// Runs the round's own conditions for the end of the longest skip. If any holds, no round is skipped.
    private Optional<Instant> nextDue() {
        Instant now = clock.instant();
        Instant then = now.plus(IdleCheck.LONGEST_SKIP);
        if (!now.isBefore(busyUntil) && hasWorkBy(then)) {
            busyUntil = then;
        }
        return now.isBefore(busyUntil) ? Optional.of(now) : Optional.empty();
    }

    private boolean hasWorkBy(Instant then) {
        return planRoutes.isNeededAt(then)
                || createJobs.hasWorkBy(then)
                || (settings.alarms().silentSensors()
                        && alarms.hasNewlySilentAt(then, settings.telemetry().staleAfter()));
    }

    @Override
    protected Duration round() {
        if (settings.alarms().silentSensors()) {
            alarms.updateSilent(clock.instant(), settings.telemetry().staleAfter());
        }
        createJobs.run();
        planRoutes.planIfNeeded(() -> !isRunning());
        return settings.collecting().every();
    }
}
