package io.yike.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrdersInFlightTest {

    private long millis;
    private final OrdersInFlight orders = new OrdersInFlight(11, () -> millis * 1_000_000);
    private final List<OrdersInFlight.Forwarded> forwarded = new ArrayList<>();

    @Test
    void letsABurstPassButNotASustainedLoad() {
        assertThat(offer(200)).isEqualTo(200);

        millis += 250;
        assertThat(offer(200)).isZero();

        forwarded.subList(0, 195).forEach(OrdersInFlight.Forwarded::end);
        assertThat(offer(200)).isEqualTo(6);

        forwarded.forEach(OrdersInFlight.Forwarded::end);
        assertThat(offer(200)).isEqualTo(200);
    }

    @Test
    void pausesAfterAnOverloadAndThenRaisesTheLimitSlowly() {
        orders.recordOverload();
        millis += 999;
        assertThat(offer(200)).isZero();

        millis += 1;
        assertThat(offer(200)).isEqualTo(1);

        millis += 5_000;
        assertThat(offer(200)).isEqualTo(5);

        forwarded.forEach(OrdersInFlight.Forwarded::end);
        millis += 5_000;
        assertThat(offer(200)).isEqualTo(200);
    }

    private int offer(int count) {
        int before = forwarded.size();
        for (int order = 0; order < count; order++) {
            orders.tryBegin().ifPresent(forwarded::add);
        }
        return forwarded.size() - before;
    }
}
