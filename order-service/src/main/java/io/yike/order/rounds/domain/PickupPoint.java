package io.yike.order.rounds.domain;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.travel.Coordinate;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A place where a store's rounds are handed out.
///
/// @param organiser null if the store's own staff hand out the bags
/// @param invitedUntil when the unused invitation expires; null if there is none
public record PickupPoint(
        UUID id,
        UUID storeId,
        Terms terms,
        @Nullable Organiser organiser,
        @Nullable Instant invitedUntil,
        Instant createdAt,
        @Nullable Instant retiredAt,
        long version) {

    /// What the store sets.
    ///
    /// @param names public, like `point`
    /// @param directions private, because they name the organiser's door
    /// @param shareBasisPoints the organiser's share of the store's price, in hundredths of a percent
    public record Terms(
            BilingualName names, Coordinate point, @Nullable String directions, int shareBasisPoints) implements Named {

        /// Matches `606室`, `12号楼606`, `12-606` and `Flat 6`.
        private static final Pattern FLAT_NUMBER = Pattern.compile(
                "[0-9]{3,4} *室|(号楼?|栋|幢|座|单元) *[0-9]{3,4}(?![0-9弄号])|(?<![0-9])[0-9]{1,2}-[0-9]{3,4}(?![0-9弄号])"
                        + "|\\b(flat|apt|apartment|apartamento)\\.? *#?[0-9]",
                Pattern.CASE_INSENSITIVE);

        /// Whether a public name would reveal the organiser's door.
        public static boolean namesAFlat(@Nullable String name) {
            return name != null
                    && FLAT_NUMBER
                            .matcher(Normalizer.normalize(name, Normalizer.Form.NFKC))
                            .find();
        }

        public Terms withDirections(@Nullable String next) {
            return new Terms(names, point, next, shareBasisPoints);
        }

        @Override
        public String toString() {
            return "Terms[" + name() + "]";
        }
    }

    public boolean isRetired() {
        return retiredAt != null;
    }

    public boolean isOrganisedByAnyOf(Set<UUID> residentIds) {
        return organiser != null && organiser.isAnyOf(residentIds);
    }
}
