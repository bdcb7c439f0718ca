package io.yike.dispatch.offering;

import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.couriers.domain.Courier;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.jdbc.Row;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Takes the couriers of a retired fleet off shift. One who has a delivery gets no more offers, and finishes it first.
/// Each courier has a deadline, and so a transaction, of their own, because deliveries are locked before couriers.
@Component
public class RetireFleet implements DeadlineHandler {

    private static final String KIND = "retired-fleet-shift";
    private static final Duration LOOK_AGAIN_AFTER = Duration.ofSeconds(30);

    private final Couriers couriers;
    private final EndShift endShift;
    private final Deadlines deadlines;
    private final JdbcClient jdbc;
    private final Clock clock;

    RetireFleet(Couriers couriers, EndShift endShift, Deadlines deadlines, JdbcClient jdbc, Clock clock) {
        this.couriers = couriers;
        this.endShift = endShift;
        this.deadlines = deadlines;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Records the retirement in the caller's transaction. It covers every courier, since one may be starting a shift.
    public void retire(UUID fleetId, Instant at) {
        record(fleetId, true, at);
        couriers.listOfFleet(fleetId)
                .forEach(courier -> deadlines.set(KIND, courier.id().toString(), clock.instant()));
    }

    /// Lets the fleet's couriers start shifts again.
    public void restore(UUID fleetId, Instant at) {
        record(fleetId, false, at);
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public void on(String id, Instant now) {
        UUID courierId = UUID.fromString(id);
        // A shift that the retirement cut short still ends if the fleet has been restored meanwhile.
        boolean isCutShort = couriers.find(courierId)
                .map(Courier::shiftEndsAt)
                .filter(end -> !end.isAfter(now))
                .isPresent();
        if ((isCutShort || couriers.isOfRetiredFleet(courierId))
                && endShift.end(courierId) instanceof EndShift.ShiftEnd.DeliveryUnderWay) {
            couriers.save(couriers.findLocked(courierId).orElseThrow().until(now));
            deadlines.set(KIND, id, now.plus(LOOK_AGAIN_AFTER));
        }
    }

    private void record(UUID fleetId, boolean isRetired, Instant at) {
        jdbc.sql("""
                INSERT INTO fleet_standing (fleet_id, retired, changed_at) VALUES (:fleet, :retired, :at)
                ON CONFLICT (fleet_id) DO UPDATE SET retired = EXCLUDED.retired, changed_at = EXCLUDED.changed_at
                WHERE fleet_standing.changed_at <= EXCLUDED.changed_at
                """)
                .param("fleet", fleetId)
                .param("retired", isRetired)
                .param("at", Row.utc(at))
                .update();
    }
}
