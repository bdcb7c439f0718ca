package io.yike.dispatch.delivering.domain;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What identifies a bag, and what is in it.
///
/// @param number the order's short number; null for orders of earlier releases
/// @param ageRestricted whether the bag has alcohol or tobacco
/// @param ageChecked whether the courier reported an age check at the handover
/// @param entered whether the store entered the order for a customer who may have no phone
public record BagLabel(
        @Nullable Integer number, List<Item> items, boolean ageRestricted, boolean ageChecked, boolean entered) {

    public static final BagLabel NONE = new BagLabel(null, List.of(), false, false, false);

    public BagLabel {
        items = List.copyOf(items);
    }

    /// One line of the bag.
    ///
    /// @param weightGrams null for an item that is sold by the piece
    public record Item(
            String sku,
            @Nullable String name,
            int quantity,
            @Nullable Integer weightGrams,
            @Nullable String secondName,
            @Nullable String picture,
            @Nullable String category) {}

    BagLabel withAgeChecked() {
        return new BagLabel(number, items, ageRestricted, true, entered);
    }
}
