package io.yike.store.importing;

/// A request to import a store's file or a chain's catalogue.
///
/// @param hash the hash of the file and of the request's parameters
public record GoodsRequest(
        boolean isDryRun, String clientId, String key, String hash, ImportReview review, ImportMode mode) {}
