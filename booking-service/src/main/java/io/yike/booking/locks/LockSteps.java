package io.yike.booking.locks;

import io.yike.kit.loop.Activity;
import io.yike.kit.step.LeasedSteps;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Runs the steps that set and revoke codes at locks, after the commit that scheduled them.
@Configuration(proxyBeanMethods = false)
class LockSteps {

    @Bean
    LeasedSteps<LockCode> dueLockSteps(
            LockCodes lockCodes, TakeLockStep takeLockStep, LockSettings settings, Clock clock, Activity activity) {
        return new LeasedSteps<LockCode>(
                        "lock-steps",
                        new LeasedSteps.Pace(settings.atOnce(), settings.pollEvery(), settings.lease()),
                        limit -> lockCodes.lease(clock.instant(), settings.lease(), settings.doubt(), limit),
                        takeLockStep::take,
                        LockCode::bookingId)
                .idling(activity.untilChangeOr("select min(step_due_at) from lock_code"));
    }
}
