package io.yike.store.inventory.domain;

/// What an update says about whether an item's stock is counted.
public enum Counting {
    /// A stock figure makes the item counted. Without one, it stays as it is.
    UNSTATED,
    /// The item is counted. If it was not, and the update has no figure, its stock is zero.
    COUNTED,
    /// The item is not counted. The update is refused if the item must be counted.
    UNCOUNTED,
    /// The item is not counted, unless it must be. This suits a row that a till marks as untracked.
    UNCOUNTED_IF_ALLOWED,
    /// Like [#UNCOUNTED_IF_ALLOWED], but an item that has had stock keeps it. This suits a row without a figure.
    UNCOUNTED_IF_NEW;

    public boolean mayEndCounting() {
        return this != UNSTATED && this != COUNTED;
    }

    /// Whether the item is sold without a count after the update.
    public boolean leavesUncounted(Item item, boolean hasFigure, boolean mustBeCounted) {
        boolean staysUncounted = item.isUncounted() && !hasFigure;
        boolean neverHadStock = item.countedAt() == null && item.stock().counted() == 0;
        return switch (this) {
            case UNSTATED -> staysUncounted;
            case COUNTED -> false;
            case UNCOUNTED -> true;
            case UNCOUNTED_IF_ALLOWED -> !mustBeCounted;
            case UNCOUNTED_IF_NEW -> staysUncounted || (neverHadStock && !hasFigure && !mustBeCounted);
        };
    }
}
