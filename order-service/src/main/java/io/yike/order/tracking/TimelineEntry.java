package io.yike.order.tracking;

import io.yike.kit.wire.WireValues;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What is written down of something that happened to an order: what, when, by whom, and whatever else is known of it,
/// each under the name that the contract's `TimelineEntry` has for it. What is given another name is not shown.
///
/// @param facts by name; times, ids and amounts as they are
public record TimelineEntry(Map<String, Object> facts) {

    /// An entry with nothing but what every entry has.
    ///
    /// @param type e.g. `order.accepted`, as the contract lists them
    /// @param actorKind who did it, e.g. `store`
    public static TimelineEntry of(String type, Instant at, String actorKind, @Nullable String actorId) {
        return new TimelineEntry(new LinkedHashMap<>())
                .with("type", type)
                .with("at", at)
                .with("actorKind", actorKind)
                .with("actorId", actorId);
    }

    /// Adds what is known, and nothing if it is not.
    public TimelineEntry with(String name, @Nullable Object fact) {
        if (fact != null) {
            facts.put(name, fact instanceof Enum<?> constant ? WireValues.word(constant) : fact);
        }
        return this;
    }
}
