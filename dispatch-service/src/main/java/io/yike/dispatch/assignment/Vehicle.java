package io.yike.dispatch.assignment;

import org.jspecify.annotations.Nullable;

/// What a courier can carry, and how fast.
///
/// @param coolBox whether cold goods stay cold in it
/// @param ways how long ways take on it, [TravelTimeMatrix#NONE] where it may not go; null: as long as everybody's
public record Vehicle(
        int millilitres,
        int grams,
        boolean coolBox,
        @Nullable TravelTimeMatrix ways) {

    /// Nothing is known of it: every bag fits, and stays cold.
    public static final Vehicle ANY = new Vehicle(Integer.MAX_VALUE, Integer.MAX_VALUE, true, null);
}
