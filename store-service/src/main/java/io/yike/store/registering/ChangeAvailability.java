package io.yike.store.registering;

import io.yike.kit.deadline.Deadlines;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Standing;
import io.yike.store.registering.domain.Store;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Sets a store to open, busy, paused or closed, and reopens it at the time that it requested. Also applies an
/// operator's decision to suspend, retire or reinstate it.
@Service
@Transactional
public class ChangeAvailability {

    /// The kind of deadline that reopens a store.
    public static final String REOPEN = "store-return";

    /// The kind of deadline that withdraws an open offer. Its id is the offer's id.
    public static final String WITHDRAW = "store-withdraw";

    /// The kind of deadline that checks whether the store can still serve a held order. Its id is the order's id.
    public static final String RECHECK = "store-recheck";

    /// The kind of deadline that tells a buyer of the store's new place. Its id is the order's id.
    public static final String MOVED = "store-moved";

    /// The longest time that one heartbeat keeps an unattended store open, whatever its clock says.
    private static final Duration LONGEST_HEARTBEAT = Duration.ofMinutes(3);

    private final Stores stores;
    private final Deadlines deadlines;
    private final OwnerDepartures departures;
    private final Clock clock;

    ChangeAvailability(Stores stores, Deadlines deadlines, Clock clock, OwnerDepartures departures) {
        this.departures = departures;
        this.stores = stores;
        this.deadlines = deadlines;
        this.clock = clock;
    }

    /// Changes the state. A suspended or retired store is returned unchanged.
    public Store change(UUID storeId, Availability.State state, @Nullable Instant until) {
        Instant now = clock.instant();
        Store store = stores.lock(storeId).orElseThrow();
        return store.isActive()
                ? apply(
                        store,
                        new Availability(state, until, now, store.availability().pausedAfter()),
                        now)
                : store;
    }

    /// Suspends, retires or reinstates the store.
    public Store changeStanding(UUID storeId, Standing standing, @Nullable String reason) {
        Instant now = clock.instant();
        Store store = stores.lock(storeId).orElseThrow();
        if (standing == Standing.RETIRED && store.availability().standing() != Standing.RETIRED) {
            departures.publish(storeId, true, now);
        }
        return apply(store, store.availability().with(standing, reason, now), now);
    }

    private Store apply(Store store, Availability availability, Instant now) {
        UUID storeId = store.id();
        Availability.State state = availability.state();
        Instant until = availability.until();
        Store changed = saveAvailability(store, availability);
        if (until == null) {
            deadlines.clear(REOPEN, storeId.toString());
        } else {
            deadlines.set(REOPEN, storeId.toString(), until);
        }
        if (state == Availability.State.CLOSED || store.availability().stateAt(now) == Availability.State.CLOSED) {
            recheck(stores.packedOrders(storeId));
        }
        if (state.withdrawsOffers()) {
            // Withdraw each offer in its own transaction: this one has locked the store, and a routing must be locked
            // before its store.
            stores.openOffers(storeId).forEach(offerId -> deadlines.set(WITHDRAW, offerId.toString(), now));
            if (until != null || !changed.isActive()) {
                recheck(stores.heldOrders(storeId));
            }
        }
        return changed;
    }

    /// Closes the stores that follow the holidays on these dates, and opens them on all others.
    public void applyHolidays(Set<LocalDate> dates) {
        stores.setHolidays(dates).forEach(this::recheckOrders);
    }

    /// Has each order that the locked store holds or has packed checked against its new hours.
    void recheckOrders(UUID storeId) {
        recheck(stores.heldOrders(storeId));
        recheck(stores.packedOrders(storeId));
    }

    /// Has the buyers told who will collect an order at the locked store. A routing must be locked before its store, so
    /// each gets a transaction of its own.
    void announceMove(UUID storeId) {
        Instant now = clock.instant();
        stores.pickupOrders(storeId).forEach(orderId -> deadlines.set(MOVED, orderId.toString(), now));
    }

    /// Each order is checked in a transaction of its own.
    private void recheck(List<UUID> orderIds) {
        Instant now = clock.instant();
        orderIds.forEach(orderId -> deadlines.set(RECHECK, orderId.toString(), now));
    }

    /// Records a heartbeat. The state stays as it is, so that a machine does not undo an operator's pause.
    public Store heartbeat(UUID storeId, Instant pausedAfter) {
        Store store = stores.lock(storeId).orElseThrow();
        Instant now = clock.instant();
        Instant latest = now.plus(LONGEST_HEARTBEAT);
        Instant expiry = pausedAfter.isAfter(latest) ? latest : pausedAfter.isBefore(now) ? now : pausedAfter;
        return saveAvailability(store, store.availability().withHeartbeat(expiry));
    }

    /// Reopens the store. Does nothing if the store has changed its availability since the deadline was set.
    public void reopen(UUID storeId, Instant now) {
        Store store = stores.lock(storeId).orElseThrow();
        Instant until = store.availability().until();
        if (until != null && !now.isBefore(until)) {
            saveAvailability(
                    store,
                    new Availability(
                            Availability.State.OPEN,
                            null,
                            until,
                            store.availability().pausedAfter()));
        }
    }

    private Store saveAvailability(Store store, Availability availability) {
        Store changed = store.with(availability);
        stores.save(changed);
        return changed;
    }
}
