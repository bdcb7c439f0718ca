package io.yike.store.registering.domain;

/// What the law asks of a store before it may sell an item.
public enum Licence {
    FOOD,
    FRESH_FOOD,
    MEDICINE,
    TOBACCO,
    ALCOHOL,
    PUBLICATIONS;

    /// Whether a person must hand the goods over, so that no unattended store may sell them.
    boolean needsStaff() {
        return this == MEDICINE || this == TOBACCO || this == ALCOHOL;
    }
}
