package io.yike.recycling.points.domain;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A place with bins.
///
/// @param bins oldest first
/// @param hours empty if it is always open
/// @param isResidentsOnly whether it is for the residents of its building, and is not offered to others
/// @param version incremented by each edit
/// @param retiredAt null while it is active
public record RecyclingPoint(
        UUID id,
        BilingualName names,
        Coordinate place,
        List<Bin> bins,
        OpeningHours hours,
        boolean isResidentsOnly,
        Instant registeredAt,
        int version,
        @Nullable Instant retiredAt)
        implements Named {

    public RecyclingPoint {
        bins = List.copyOf(bins);
    }

    /// Returns the bins of the family, or only the one among them that has this id.
    public List<Bin> bins(Material material, @Nullable UUID binId) {
        return bins.stream()
                .filter(bin -> bin.material() == material && (binId == null || binId.equals(bin.id())))
                .toList();
    }

    public boolean isOpenAt(Instant at, ZoneId zone) {
        return retiredAt == null && (isAlwaysOpen() || hours.isOpenAt(at, zone));
    }

    /// Returns the periods within a span in which the bins are accessible, in order. A retired point still has them.
    public List<Span> openings(Span within, ZoneId zone) {
        return isAlwaysOpen() ? List.of(within) : hours.openings(within, zone);
    }

    private boolean isAlwaysOpen() {
        return hours.weekly().isEmpty();
    }
}
