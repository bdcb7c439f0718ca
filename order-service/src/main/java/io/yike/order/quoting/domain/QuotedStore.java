package io.yike.order.quoting.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The store that a quote is for.
///
/// @param name null in the quotes of a test platform
/// @param choice what the buyer asked for; unless any store was allowed, the order goes to this store only
/// @param ageRestricted true if the store lists some of the goods as alcohol or tobacco, and otherwise null
/// @param slot null if no limit applies to the window
public record QuotedStore(
        UUID id,
        @Nullable String name,
        @Nullable String secondName,
        StoreChoice choice,
        @Nullable Boolean ageRestricted,
        @Nullable SlotLimit slot) {}
