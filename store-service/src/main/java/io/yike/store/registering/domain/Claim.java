package io.yike.store.registering.domain;

import io.yike.store.registering.domain.Profile.HeldLicence;
import io.yike.travel.Coordinate;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A proposed address, location and set of licences for a store. It takes effect when an operator confirms it.
public record Claim(
        String address, @Nullable String secondAddress, Coordinate point, Map<Licence, HeldLicence> licences) {

    /// Points this close count as the same place, because converting between datums and back is not exact.
    private static final double SAME_PLACE_METRES = 5;

    public Claim {
        licences = Map.copyOf(licences);
    }

    public static Claim of(Profile profile) {
        return new Claim(profile.address(), profile.names().secondAddress(), profile.point(), profile.licences());
    }

    public boolean isSameAs(Claim other) {
        return isSamePlaceAs(other) && licences.equals(other.licences);
    }

    public boolean isSamePlaceAs(Claim other) {
        return address.equals(other.address)
                && Objects.equals(secondAddress, other.secondAddress)
                && point.metresTo(other.point) < SAME_PLACE_METRES;
    }

    public Claim withLicences(Map<Licence, HeldLicence> others) {
        return new Claim(address, secondAddress, point, others);
    }
}
