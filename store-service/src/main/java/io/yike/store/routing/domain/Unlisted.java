package io.yike.store.routing.domain;

/// Goods of a counter order that are no item of the store. They reserve nothing.
///
/// @param ageCheck whether the courier checks the recipient's age
/// @param needsNoLicence whether the store has confirmed that they are no alcohol, tobacco or medicine
public record Unlisted(String name, boolean ageCheck, boolean needsNoLicence) {}
