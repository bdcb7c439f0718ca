package io.yike.kit.event;

/// An event as received.
///
/// @param body the raw message, stored if the event is parked or becomes a dead letter
record Delivery(CloudEvent event, String body) {}
