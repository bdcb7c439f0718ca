package io.yike.store.ranking;

import io.yike.store.registering.domain.Store;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The stores that a search considers. No other store appears in its result, not even as skipped.
///
/// Each leaf applies the scope before any visitor sees a store. Candidates, refusal reasons, missing items and time
/// slots come from different walks of the tree, so a filter in one of them would leave the others open.
public sealed interface StoreScope {

    StoreScope PUBLIC = new Public();
    StoreScope ALL = new All();

    /// Returns the stores of the chain, or the public stores for null.
    static StoreScope of(@Nullable UUID chainId) {
        return chainId == null ? PUBLIC : new OfChain(chainId);
    }

    boolean includes(Store store);

    /// The stores that take any buyer's orders.
    record Public() implements StoreScope {

        @Override
        public boolean includes(Store store) {
            return !store.profile().chainOnly();
        }
    }

    /// A chain's stores, including those that take only its orders.
    record OfChain(UUID chainId) implements StoreScope {

        @Override
        public boolean includes(Store store) {
            return chainId.equals(store.profile().chainId());
        }
    }

    /// Every store, for those who manage them.
    record All() implements StoreScope {

        @Override
        public boolean includes(Store store) {
            return true;
        }
    }
}
