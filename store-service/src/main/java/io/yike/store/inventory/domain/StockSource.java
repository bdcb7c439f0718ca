package io.yike.store.inventory.domain;

/// Where a stock figure comes from.
public enum StockSource {
    /// A count of the shelf.
    SHELF,
    /// The till's running figure, which may lack Yike's orders and include goods that are missing.
    TILL,
    /// The till's figure right after a count of the shelf.
    TILL_RECOUNTED
}
