package io.yike.recycling.pickups.domain;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A type of item that crews collect.
///
/// @param picture the ID of an illustration
/// @param keywords other words that find it, separated by commas
/// @param twoPersons whether two people are needed to carry it
/// @param terms the price and credit for each accepted condition
/// @param retiredAt null while it can be booked
/// @param version incremented by each edit
public record CatalogueItem(
        String code,
        BilingualName names,
        @Nullable String picture,
        @Nullable String keywords,
        ItemKind kind,
        int litres,
        int grams,
        boolean twoPersons,
        Map<Condition, Terms> terms,
        @Nullable Instant retiredAt,
        int version)
        implements Named {

    public CatalogueItem {
        terms = Map.copyOf(terms);
    }

    /// Whether the item stands for anything of its size that is not listed.
    public boolean isSomethingElse() {
        return Set.of("other-small", "other-medium", "other-large").contains(code);
    }
}
