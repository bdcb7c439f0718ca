package io.yike.order.quoting.domain;

import java.time.Duration;

/// The cancellation part of a tariff, as a quote and its order keep it.
///
/// @param percentOfGoods the fee while the store prepares the order
/// @param atMost the upper limit of that fee, in minor units
/// @param laterAtMost the delay beyond the first promised time that the buyer must accept
public record CancellationRates(int percentOfGoods, long atMost, Duration laterAtMost) {}
