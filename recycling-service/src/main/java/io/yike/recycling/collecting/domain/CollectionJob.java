package io.yike.recycling.collecting.domain;

import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.Material;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A visit to empty a recycling point's due bins of one material, or to collect one pickup.
///
/// @param pointId null for a pickup
/// @param pickupId null for a point
/// @param urgency from 1 to 10; 10 is a full bin or a missed pickup
/// @param unplanned why the latest plan left it out
/// @param notBefore the earliest time of the next attempt after a failed one
public record CollectionJob(
        UUID id,
        @Nullable UUID pointId,
        @Nullable UUID pickupId,
        JobState state,
        int urgency,
        List<Load> loads,
        @Nullable Unplanned unplanned,
        Instant raisedAt,
        Instant notBefore) {

    private static final int MAX_DAYS_COUNTED = 21;

    public CollectionJob {
        loads = List.copyOf(loads);
        if ((pointId == null) == (pickupId == null)) {
            throw new IllegalArgumentException("A job needs exactly one of a point and a pickup");
        }
    }

    /// The known or estimated contents of one bin.
    ///
    /// @param cause the most urgent one
    /// @param nextVisit its scheduled day; null without a schedule
    public record Load(
            UUID binId,
            CityMaterial cityMaterial,
            int volumeLitres,
            Cause cause,
            @Nullable LocalDate nextVisit,
            long grams,
            long litres) {

        /// Returns the family of its material.
        public Material material() {
            return cityMaterial.family();
        }
    }

    /// Whether one of its bins is full or requested.
    public boolean isUrgent() {
        return loads.stream().map(Load::cause).anyMatch(Cause::isUrgent);
    }

    public boolean isSoonFull() {
        return loads.stream().anyMatch(load -> load.cause() == Cause.SOON_FULL);
    }

    /// Returns the urgency for planning. Unlike the stored one, it keeps growing while a scheduled visit is overdue.
    public int urgencyOn(LocalDate today) {
        long daysLate = loads.stream()
                .flatMap(load -> Stream.ofNullable(load.nextVisit()))
                .mapToLong(day -> ChronoUnit.DAYS.between(day, today))
                .max()
                .orElse(0);
        return urgency < DueBin.MAX_URGENCY - 1 || isUrgent()
                ? urgency
                : urgency + Math.clamp(daysLate - 2, 0, MAX_DAYS_COUNTED);
    }

    public long grams() {
        return loads.stream().mapToLong(Load::grams).sum();
    }

    public long litres() {
        return loads.stream().mapToLong(Load::litres).sum();
    }
}
