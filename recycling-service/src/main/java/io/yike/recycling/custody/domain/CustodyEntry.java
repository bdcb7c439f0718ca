package io.yike.recycling.custody.domain;

import io.yike.travel.Coordinate;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One hand-over of material. Loads are merged and split, so its parents are all entries from which the goods may have
/// come.
///
/// An older entry that hashed a typed reason is redacted instead of hashed again, which would invalidate every later
/// entry and certificate.
///
/// @param item the description of a pickup's item; null for bulk material
/// @param pickupId the pickup that the item belongs to
/// @param reason why goods were refused or an entry was reversed
/// @param note the typed reason of a pickup's entry. It may name the resident, so it is not hashed and can be erased
/// @param proof a reference into the object store
/// @param hash SHA-256 of all fields but `note` and of the parents' hashes, so changing an entry invalidates its
///     descendants
public record CustodyEntry(
        UUID id,
        Holder giver,
        Holder taker,
        WasteStream stream,
        @Nullable String item,
        @Nullable UUID pickupId,
        long acceptedGrams,
        long refusedGrams,
        @Nullable String reason,
        @Nullable String note,
        @Nullable String proof,
        Coordinate place,
        Instant at,
        List<Parent> parents,
        String hash) {

    /// The hashed reason of a pickup's entry, in place of the typed one.
    public static final String REASON_OF_PICKUP = "Reported by staff";

    public CustodyEntry {
        parents = List.copyOf(parents);
    }

    /// An earlier entry from which the goods came.
    public record Parent(UUID entryId, String hash) {}

    /// The goods of a hand-over.
    public record Goods(
            WasteStream stream,
            @Nullable String item,
            @Nullable UUID pickupId,
            long acceptedGrams,
            long refusedGrams,
            @Nullable String reason,
            @Nullable String proof) {}

    /// Creates an entry and computes its hash.
    public static CustodyEntry of(
            UUID id, Holder giver, Holder taker, Goods goods, Coordinate place, Instant at, List<Parent> parents) {
        boolean hasNote = goods.pickupId() != null && goods.reason() != null;
        CustodyEntry unhashed = new CustodyEntry(
                id,
                giver,
                taker,
                goods.stream(),
                goods.item(),
                goods.pickupId(),
                goods.acceptedGrams(),
                goods.refusedGrams(),
                hasNote ? REASON_OF_PICKUP : goods.reason(),
                hasNote ? goods.reason() : null,
                goods.proof(),
                place,
                at,
                parents,
                "");
        return unhashed.withHash(unhashed.expectedHash());
    }

    /// Returns a copy with the given parents.
    public CustodyEntry withParents(List<Parent> newParents) {
        return new CustodyEntry(
                id,
                giver,
                taker,
                stream,
                item,
                pickupId,
                acceptedGrams,
                refusedGrams,
                reason,
                note,
                proof,
                place,
                at,
                newParents,
                hash);
    }

    private CustodyEntry withHash(String newHash) {
        return new CustodyEntry(
                id,
                giver,
                taker,
                stream,
                item,
                pickupId,
                acceptedGrams,
                refusedGrams,
                reason,
                note,
                proof,
                place,
                at,
                parents,
                newHash);
    }

    /// Computes the hash over the fields in this order, one per line, followed by the parents' sorted hashes.
    public String expectedHash() {
        List<String> lines = new ArrayList<>(List.of(
                id.toString(),
                giver.name(),
                taker.name(),
                stream.name(),
                text(item),
                pickupId == null ? "" : pickupId.toString(),
                Long.toString(acceptedGrams),
                Long.toString(refusedGrams),
                text(reason),
                text(proof),
                Double.toString(place.latitude()),
                Double.toString(place.longitude()),
                at.toString()));
        parents.stream().map(Parent::hash).sorted(Comparator.naturalOrder()).forEach(lines::add);
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("SHA-256 is not available", impossible);
        }
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value.replace('\n', ' ');
    }

    /// Returns the reason to show: the typed one, unless it was erased.
    public @Nullable String shownReason() {
        return note == null ? reason : note;
    }

    /// Returns the wrong entry that this one reverses; empty for a real hand-over. Only a reversal gives goods to a
    /// resident or a point.
    public Optional<UUID> reversedId() {
        return taker.kind() == Holder.Kind.RESIDENT || taker.kind() == Holder.Kind.POINT
                ? parents.stream().map(Parent::entryId).findFirst()
                : Optional.empty();
    }
}
