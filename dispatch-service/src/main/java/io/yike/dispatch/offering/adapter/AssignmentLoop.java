package io.yike.dispatch.offering.adapter;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.offering.PlanBatch;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import java.time.Duration;
import org.springframework.stereotype.Component;

/// Runs an assignment round every few seconds. The next round makes up for a missed one, because waiting deliveries are
/// in the database.
@Component
class AssignmentLoop extends Loop {

    private final PlanBatch planBatch;
    private final Duration every;

    AssignmentLoop(PlanBatch planBatch, DispatchSettings settings, Activity activity) {
        super("batches");
        this.planBatch = planBatch;
        this.every = settings.assignment().every();
        skipIdleRounds(activity.untilChangeOr(
                "SELECT min(ready_at) - interval '%s milliseconds' FROM delivery WHERE state = 'pending'"
                        .formatted(settings.assignment().horizon().toMillis())));
    }

    @Override
    protected Duration round() {
        planBatch.plan(every.dividedBy(3));
        return every;
    }
}
