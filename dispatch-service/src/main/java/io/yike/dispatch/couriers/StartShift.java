package io.yike.dispatch.couriers;

import io.yike.dispatch.couriers.domain.Courier;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Starts a courier's shift, during which they are offered deliveries.
@Component
public class StartShift {

    private final Couriers couriers;
    private final Clock clock;

    StartShift(Couriers couriers, Clock clock) {
        this.couriers = couriers;
        this.clock = clock;
    }

    /// The outcome of starting a shift.
    public sealed interface ShiftStart {
        record Started(Courier courier) implements ShiftStart {}

        /// The courier or their fleet is retired.
        record Retired() implements ShiftStart {}
    }

    /// Starts the shift, or changes only its end if it has already started. Returns empty for an unknown courier.
    ///
    /// @param until the end of the shift; null keeps the current end, or starts an open-ended shift
    @Transactional
    public Optional<ShiftStart> start(UUID courierId, @Nullable Instant until) {
        return couriers.findLocked(courierId).map(courier -> {
            if (courier.retired() || couriers.isOfRetiredFleet(courierId)) {
                return new ShiftStart.Retired();
            }
            if (courier.onShift() && until == null) {
                return new ShiftStart.Started(courier);
            }
            Courier started = courier.onShift() ? courier : courier.startShift(clock.instant());
            Courier withShiftEnd = until == null ? started : started.until(until);
            couriers.save(withShiftEnd);
            return new ShiftStart.Started(withShiftEnd);
        });
    }
}
