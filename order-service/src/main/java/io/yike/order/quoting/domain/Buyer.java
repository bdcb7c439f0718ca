package io.yike.order.quoting.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The owner of a quote or an order.
///
/// @param role the kind of party that placed it
/// @param id the id of that platform, resident or store
/// @param residentId the resident whom it is for; null if unknown
public record Buyer(Role role, UUID id, @Nullable UUID residentId) {

    public enum Role {
        PLATFORM,
        RESIDENT,
        /// A store that takes the order at its counter or by phone, or for which it is entered in a round.
        STORE
    }

    /// Returns whose prices the buyer pays.
    public PricedBy pricedBy() {
        return switch (role) {
            case PLATFORM -> PricedBy.PLATFORM;
            case RESIDENT, STORE -> PricedBy.STORE;
        };
    }

    public @Nullable UUID platformId() {
        return role == Role.PLATFORM ? id : null;
    }

    /// Returns the party as tokens and the ledger name it, such as `platform:ID`.
    public String party() {
        return switch (role) {
            case PLATFORM -> "platform:" + id;
            case RESIDENT -> "resident:" + id;
            case STORE -> "store:" + id;
        };
    }
}
