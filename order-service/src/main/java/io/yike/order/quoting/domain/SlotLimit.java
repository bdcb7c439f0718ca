package io.yike.order.quoting.domain;

import java.util.UUID;

/// The most orders that a store sells for one time slot.
public record SlotLimit(UUID storeId, int capacity) {}
