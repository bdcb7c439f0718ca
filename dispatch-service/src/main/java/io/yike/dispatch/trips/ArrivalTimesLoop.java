package io.yike.dispatch.trips;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import java.time.Duration;
import org.springframework.stereotype.Component;

/// Publishes changed arrival times every few seconds, while any delivery has a carrier.
@Component
class ArrivalTimesLoop extends Loop {

    private static final Duration EVERY = Duration.ofSeconds(5);

    private final PublishArrivalTimes arrivalTimes;

    ArrivalTimesLoop(PublishArrivalTimes arrivalTimes, Activity activity) {
        super("arrival-times");
        this.arrivalTimes = arrivalTimes;
        skipIdleRounds(activity.untilChangeOr(
                "SELECT min(least(pickup_eta, ready_at)) FROM delivery WHERE holder IS NOT NULL"));
    }

    @Override
    protected Duration round() {
        arrivalTimes.publish();
        return EVERY;
    }
}
