package io.yike.benchmarks.quiet;

import io.yike.demo.city.api.ApiClient;

/// A registered store, with the API client of its staff.
///
/// @param sku the product that only this store sells
/// @param delivers whether it delivers an order itself when no courier comes
record Store(String id, String name, Place place, String sku, boolean delivers, ApiClient api) {}
