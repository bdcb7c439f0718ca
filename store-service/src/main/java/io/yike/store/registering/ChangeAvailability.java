package io.yike.store.registering;

import io.yike.kit.deadline.Deadlines;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Store;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Takes in a store's word that it is open, busy, paused or closed, and returns it to open at the time it named.
@Service
@Transactional
public class ChangeAvailability {

    /// Kind of the deadline that returns a store to open.
    public static final String RETURN = "store-return";

    /// Kind of the deadline that takes an open offer back, whose id it has.
    public static final String WITHDRAW = "store-withdraw";

    /// The longest time that one heartbeat keeps an unattended store open, whatever its clock says.
    private static final Duration LONGEST_HEARTBEAT = Duration.ofMinutes(3);

    private final Stores stores;
    private final Deadlines deadlines;
    private final Clock clock;

    ChangeAvailability(Stores stores, Deadlines deadlines, Clock clock) {
        this.stores = stores;
        this.deadlines = deadlines;
        this.clock = clock;
    }

    public Store change(UUID storeId, Availability.State state, @Nullable Instant until) {
        Instant now = clock.instant();
        Store store = stores.lock(storeId).orElseThrow();
        Store changed = available(
                store, new Availability(state, until, now, store.availability().pausedAfter()));
        if (until == null) {
            deadlines.clear(RETURN, storeId.toString());
        } else {
            deadlines.set(RETURN, storeId.toString(), until);
        }
        if (state.withdrawsOffers()) {
            // Each in a transaction of its own: this one holds the store, and a routing is locked before its store.
            stores.openOffers(storeId).forEach(offerId -> deadlines.set(WITHDRAW, offerId.toString(), now));
        }
        return changed;
    }

    /// Records a heartbeat. The state stays as it is, so that a machine does not undo an operator's pause.
    public Store heartbeat(UUID storeId, Instant pausedAfter) {
        Store store = stores.lock(storeId).orElseThrow();
        Instant now = clock.instant();
        Instant latest = now.plus(LONGEST_HEARTBEAT);
        Instant expiry = pausedAfter.isAfter(latest) ? latest : pausedAfter.isBefore(now) ? now : pausedAfter;
        Availability set = store.availability();
        return available(store, new Availability(set.state(), set.until(), set.since(), expiry));
    }

    /// Does nothing if the store changed its word meanwhile.
    public void returnToOpen(UUID storeId, Instant now) {
        Store store = stores.lock(storeId).orElseThrow();
        Instant until = store.availability().until();
        if (until != null && !now.isBefore(until)) {
            available(
                    store,
                    new Availability(
                            Availability.State.OPEN,
                            null,
                            until,
                            store.availability().pausedAfter()));
        }
    }

    private Store available(Store store, Availability availability) {
        Store changed = new Store(store.id(), store.profile(), availability, store.version(), store.registeredAt());
        stores.save(changed);
        return changed;
    }
}
