package io.yike.webhook.delivering;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import io.yike.webhook.delivering.Deliveries.GaugeValues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.springframework.stereotype.Component;

/// Gauges for the delay of deliveries and the number of disabled endpoints. They are refreshed in the background, so
/// that a scrape does not wait for the database.
@Component
class DeliveryGauges extends Loop {

    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

    private final Deliveries deliveries;
    private final Clock clock;
    private volatile GaugeValues values = new GaugeValues(null, 0);

    DeliveryGauges(Deliveries deliveries, MeterRegistry meters, Clock clock, Activity activity) {
        super("delivery-gauges");
        this.deliveries = deliveries;
        this.clock = clock;
        skipIdleRounds(activity.untilChangeOr(DeliverySteps.NEXT_DUE));
        Gauge.builder("yike.webhook.due.age", this, DeliveryGauges::secondsLate)
                .description("Age of the oldest due delivery")
                .baseUnit("seconds")
                .register(meters);
        Gauge.builder("yike.webhook.endpoints.disabled", this, it -> it.values.disabled())
                .description("Number of disabled endpoints")
                .register(meters);
    }

    @Override
    protected Duration round() {
        values = deliveries.gaugeValues(clock.instant());
        return REFRESH_INTERVAL;
    }

    private double secondsLate() {
        Instant oldest = values.oldestDue();
        return oldest == null ? 0 : Duration.between(oldest, clock.instant()).toMillis() / 1000.0;
    }
}
