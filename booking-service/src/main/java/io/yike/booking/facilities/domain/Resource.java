package io.yike.booking.facilities.domain;

import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A bookable room or kind of item.
///
/// @param parentId the room of which this room is a part; null for none
/// @param retired whether it can no longer be booked
/// @param units the physical pieces, if it is a kind of item
/// @param parts the rooms directly inside this room
/// @param version increases with each edit
public record Resource(
        UUID id,
        UUID facilityId,
        Kind kind,
        @Nullable UUID parentId,
        Profile profile,
        boolean retired,
        List<Unit> units,
        List<UUID> parts,
        int version,
        Instant createdAt) {

    /// The feature that makes items the stalls of a market.
    public static final String STALL = "stall";

    /// The feature that makes a room a care slot, such as a bath or a haircut.
    public static final String CARE = "care";

    /// The feature of a service at the resident's home, by which searches find it. See [#isVisit()].
    public static final String VISIT = "visit";

    public Resource {
        units = List.copyOf(units);
        parts = List.copyOf(parts);
    }

    public boolean isStall() {
        return kind == Kind.ITEMS && profile.features().contains(STALL);
    }

    /// The maximum number of units that one resident has at the same time. Stalls are scarce, so their default is one.
    public Optional<Integer> unitsPerResident() {
        return Optional.ofNullable(profile.rules().perResident())
                .or(() -> isStall() ? Optional.of(1) : Optional.empty());
    }

    /// Whether its units leave the facility with a borrower.
    public boolean isLent() {
        return kind == Kind.ITEMS && !isStall() && !isVisit();
    }

    /// Whether its bookings are visits. The radius decides, because an earlier release accepted any feature.
    public boolean isVisit() {
        return profile.rules().visitMetres() != null;
    }

    public boolean isCareSlot() {
        return kind == Kind.ROOM && profile.features().contains(CARE);
    }

    /// The fields of a resource that its keeper can edit.
    ///
    /// @param photos free-text photo references from the first release
    /// @param photoIds the ids of uploaded photos
    /// @param blackouts the periods in which it cannot be booked
    /// @param pricing null if it is free
    /// @param lockId the lock's id at the lock provider; null if there is no lock, or the lock calls this service
    /// @param hours the weekly hours of a home service, within its facility's; null for all of those
    public record Profile(
            String name,
            Description description,
            List<String> features,
            List<String> photos,
            List<UUID> photoIds,
            Rules rules,
            List<Span> blackouts,
            @Nullable Pricing pricing,
            @Nullable String lockId,
            @Nullable OpeningHours hours) {

        public Profile {
            features = List.copyOf(features);
            photos = List.copyOf(photos);
            photoIds = List.copyOf(photoIds);
            blackouts = List.copyOf(blackouts);
        }

        /// Returns the profile of a free resource without a description.
        public static Profile named(String name, Rules rules) {
            return new Profile(
                    name, Description.NONE, List.of(), List.of(), List.of(), rules, List.of(), null, null, null);
        }

        public Profile with(Description newDescription, Rules newRules, @Nullable Pricing newPricing) {
            return new Profile(
                    name, newDescription, features, photos, photoIds, newRules, blackouts, newPricing, lockId, hours);
        }
    }
}
