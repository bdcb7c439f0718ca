package io.yike.order.ordering.domain;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The only store that may fulfil an order. A counter order has one only if it is paid directly.
///
/// @param name as in the order's quote; null without a quote
/// @param payee whether the buyer pays this store directly
/// @param except the stores that the order's quote left out
/// @param roundId the store's round that the order has joined; null for none
/// @param meal true if that round is a meal, and otherwise null
public record NamedStore(
        UUID id,
        @Nullable String name,
        boolean payee,
        List<UUID> except,
        @Nullable UUID roundId,
        @Nullable Boolean meal) {

    public NamedStore {
        except = List.copyOf(except);
    }

    public NamedStore inMeal() {
        return new NamedStore(id, name, payee, except, roundId, true);
    }
}
