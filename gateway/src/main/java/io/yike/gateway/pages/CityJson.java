package io.yike.gateway.pages;

import reactor.core.publisher.Mono;

/// The content of `/city.json`.
public interface CityJson {

    /// Never fails.
    Mono<String> current();
}
