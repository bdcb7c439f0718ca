package io.yike.dispatch.couriers.domain;

import org.jspecify.annotations.Nullable;

/// What a courier carries things in.
///
/// @param vehicle null while it is not known: then they are asked for whatever there is to bring
/// @param coolBox whether cold goods stay cold with them
public record Equipment(@Nullable VehicleKind vehicle, boolean coolBox) {

    /// Of whom nobody has said anything.
    public static final Equipment UNKNOWN = new Equipment(null, true);

    /// With what is said now; null leaves it as it is.
    public Equipment with(@Nullable VehicleKind otherVehicle, @Nullable Boolean hasCoolBox) {
        return new Equipment(otherVehicle == null ? vehicle : otherVehicle, hasCoolBox == null ? coolBox : hasCoolBox);
    }
}
