package io.yike.webhook.delivering;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.yike.kit.loop.Activity;
import io.yike.kit.step.LeasedSteps;
import io.yike.kit.wire.WireValues;
import io.yike.webhook.WebhookSettings;
import io.yike.webhook.delivering.Deliveries.Leased;
import io.yike.webhook.delivering.SendDelivery.Sent;
import io.yike.webhook.delivering.domain.CallResult;
import io.yike.webhook.delivering.domain.DeliveryState;
import java.time.Clock;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Sends due deliveries concurrently, and records their metrics.
@Configuration(proxyBeanMethods = false)
class DeliverySteps {

    /// SQL for the time at which the next delivery is due.
    static final String NEXT_DUE = "select min(due_at) from lane";

    private static final String TO_BE_RETRIED = "to_be_retried";
    private static final String DELIVERED = "delivered";
    private static final String GIVEN_UP = "given_up";
    private static final List<String> DELIVERY_OUTCOMES = List.of(TO_BE_RETRIED, DELIVERED, GIVEN_UP);

    private final MeterRegistry meters;

    DeliverySteps(MeterRegistry meters) {
        this.meters = meters;
        // Every series exists from the start, because an alert misses the first increase of a new counter.
        for (CallResult.CallOutcome outcome : CallResult.CallOutcome.values()) {
            callTimer(outcome);
        }
        DELIVERY_OUTCOMES.forEach(this::deliveryCounter);
    }

    /// Leases and sends due deliveries. A shutdown waits for running requests, which end within their timeout.
    @Bean
    LeasedSteps<Leased> dueDeliveries(
            Deliveries deliveries,
            SendDelivery sendDelivery,
            WebhookSettings settings,
            Clock clock,
            Activity activity) {
        WebhookSettings.Sending sending = settings.sending();
        return new LeasedSteps<Leased>(
                        "deliveries",
                        new LeasedSteps.Pace(
                                sending.atOnce(),
                                sending.pollEvery(),
                                sending.allWithin().plusSeconds(2)),
                        freeSlots -> deliveries.lease(clock.instant(), freeSlots),
                        leased -> sendDelivery.send(leased).ifPresent(this::count),
                        Leased::endpointId)
                .idling(activity.untilChangeOr(NEXT_DUE));
    }

    private void count(Sent sent) {
        callTimer(sent.result().outcome()).record(sent.result().latency());
        sent.state()
                .ifPresent(state -> deliveryCounter(
                                switch (state) {
                                    case DeliveryState.Pending _ -> TO_BE_RETRIED;
                                    case DeliveryState.Delivered _ -> DELIVERED;
                                    case DeliveryState.Failed _ -> GIVEN_UP;
                                })
                        .increment());
    }

    private Timer callTimer(CallResult.CallOutcome outcome) {
        return Timer.builder("yike.webhook.calls")
                .description("HTTP requests to webhook endpoints")
                .tag("outcome", WireValues.wireValue(outcome))
                .register(meters);
    }

    private Counter deliveryCounter(String outcome) {
        return meters.counter("yike.webhook.deliveries", "outcome", outcome);
    }
}
