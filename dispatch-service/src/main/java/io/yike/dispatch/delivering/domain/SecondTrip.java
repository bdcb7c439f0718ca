package io.yike.dispatch.delivering.domain;

import java.time.Instant;
import java.util.UUID;

/// The decision to send a returned bag out again.
///
/// @param deliveryId the new delivery
/// @param dropoffEta when the bag can be at the door
/// @param byOperator false if the store decided
public record SecondTrip(UUID deliveryId, Instant dropoffEta, boolean byOperator) {}
