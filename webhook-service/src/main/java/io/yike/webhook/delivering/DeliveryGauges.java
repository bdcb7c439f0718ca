package io.yike.webhook.delivering;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.loop.Loop;
import io.yike.webhook.delivering.Deliveries.Overview;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.springframework.stereotype.Component;

/// What an operator watches: whether deliveries are late, and how many endpoints are disabled. It is looked at in
/// between, so that whoever scrapes does not wait for the database.
@Component
class DeliveryGauges extends Loop {

    private static final Duration EVERY = Duration.ofSeconds(5);

    private final Deliveries deliveries;
    private final Clock clock;
    private volatile Overview overview = new Overview(null, 0);

    DeliveryGauges(Deliveries deliveries, MeterRegistry meters, Clock clock) {
        super("delivery-gauges");
        this.deliveries = deliveries;
        this.clock = clock;
        Gauge.builder("yike.webhook.due.age", this, DeliveryGauges::secondsLate)
                .description("Age of the oldest due delivery")
                .baseUnit("seconds")
                .register(meters);
        Gauge.builder("yike.webhook.endpoints.disabled", this, it -> it.overview.disabled())
                .description("Number of disabled endpoints")
                .register(meters);
    }

    @Override
    protected Duration round() {
        overview = deliveries.overview(clock.instant());
        return EVERY;
    }

    private double secondsLate() {
        Instant oldest = overview.oldestDue();
        return oldest == null ? 0 : Duration.between(oldest, clock.instant()).toMillis() / 1000.0;
    }
}
