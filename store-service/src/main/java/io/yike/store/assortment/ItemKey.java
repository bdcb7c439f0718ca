package io.yike.store.assortment;

import java.util.UUID;

/// Names one item. A SKU alone does not, because it means something only inside its store.
public record ItemKey(UUID storeId, String sku) {}
