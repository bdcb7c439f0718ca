package io.yike.booking.keeping.domain;

import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A room, or a kind of items.
///
/// @param parentId the room that this is a part of
/// @param retired not booked any more
/// @param units of items
/// @param parts rooms in this room, one below
/// @param version counts edits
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

    public Resource {
        units = List.copyOf(units);
        parts = List.copyOf(parts);
    }

    public boolean isStall() {
        return kind == Kind.ITEMS && profile.features().contains(STALL);
    }

    public boolean isCareSlot() {
        return kind == Kind.ROOM && profile.features().contains(CARE);
    }

    /// What its keeper says about it.
    ///
    /// @param photos as the first release named them
    /// @param photoIds of photos that were uploaded
    /// @param blackouts when it cannot be had
    /// @param pricing null for nothing
    /// @param lockId at the lock provider; null if the door asks us, or there is none
    public record Profile(
            String name,
            Description description,
            List<String> features,
            List<String> photos,
            List<UUID> photoIds,
            Rules rules,
            List<Span> blackouts,
            @Nullable Pricing pricing,
            @Nullable String lockId) {

        public Profile {
            features = List.copyOf(features);
            photos = List.copyOf(photos);
            photoIds = List.copyOf(photoIds);
            blackouts = List.copyOf(blackouts);
        }
    }
}
