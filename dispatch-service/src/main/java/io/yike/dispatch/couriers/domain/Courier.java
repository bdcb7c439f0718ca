package io.yike.dispatch.couriers.domain;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Someone who brings deliveries, for a fleet or on their own.
///
/// @param phone E.164
/// @param capacity how many deliveries at a time
/// @param shiftStartedAt null when off shift
/// @param shiftEndsAt they fetch nothing after it; null if they did not say
/// @param lastHeardAt when anything was heard of them last
/// @param retired whether they have left
/// @param version counts the edits
public record Courier(
        UUID id,
        String name,
        @Nullable String phone,
        @Nullable UUID fleetId,
        int capacity,
        Equipment outfit,
        Instant registeredAt,
        @Nullable Instant shiftStartedAt,
        @Nullable Instant shiftEndsAt,
        @Nullable Instant lastHeardAt,
        boolean retired,
        long version) {

    public boolean onShift() {
        return shiftStartedAt != null;
    }

    public Courier edited(
            String newName, @Nullable String newPhone, int newCapacity, Equipment newOutfit, boolean hasLeft) {
        return new Courier(
                id,
                newName,
                newPhone,
                fleetId,
                newCapacity,
                newOutfit,
                registeredAt,
                shiftStartedAt,
                shiftEndsAt,
                lastHeardAt,
                hasLeft,
                version);
    }

    public Courier startShift(Instant now) {
        return onShift(now, null, now);
    }

    /// On shift until then.
    public Courier until(Instant end) {
        return onShift(shiftStartedAt, end, lastHeardAt);
    }

    public Courier endShift() {
        return onShift(null, null, lastHeardAt);
    }

    private Courier onShift(@Nullable Instant from, @Nullable Instant until, @Nullable Instant heardAt) {
        return new Courier(
                id, name, phone, fleetId, capacity, outfit, registeredAt, from, until, heardAt, retired, version);
    }

    /// Names and numbers may not reach a log.
    @Override
    public String toString() {
        return "Courier[" + id + "]";
    }
}
