package io.yike.store.registering;

import io.yike.store.registering.domain.Store;

/// The orders that stores hold for later. The package `routing` has them, and depends on this one.
public interface HeldOrders {

    /// Counts the orders that a store can serve now, but not after a change. A suspension or retirement cancels whole
    /// rounds, so their orders do not count then.
    int countExcluded(Store before, Store after);
}
