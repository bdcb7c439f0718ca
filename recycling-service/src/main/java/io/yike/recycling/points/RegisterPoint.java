package io.yike.recycling.points;

import io.yike.kit.id.Ids;
import io.yike.kit.name.BilingualName;
import io.yike.kit.time.OpeningHours;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Registers, edits and retires recycling points.
@Component
public class RegisterPoint {

    public static final int MAX_BINS = 100;

    private final Points points;
    private final Ids ids;
    private final Clock clock;

    RegisterPoint(Points points, Ids ids, Clock clock) {
        this.points = points;
        this.ids = ids;
        this.clock = clock;
    }

    /// What a bin should be.
    ///
    /// @param schedule null to follow that of the material
    public record NewBin(
            CityMaterial material,
            int volumeLitres,
            @Nullable Schedule schedule) {

        Bin at(UUID pointId, UUID binId) {
            return new Bin(binId, pointId, material, volumeLitres, schedule);
        }
    }

    @Transactional
    public RecyclingPoint register(
            BilingualName names, Coordinate place, List<NewBin> newBins, OpeningHours hours, boolean isResidentsOnly) {
        UUID pointId = ids.next();
        List<Bin> bins =
                newBins.stream().map(bin -> bin.at(pointId, ids.next())).toList();
        RecyclingPoint point =
                new RecyclingPoint(pointId, names, place, bins, hours, isResidentsOnly, clock.instant(), 1, null);
        points.add(List.of(point));
        return point;
    }

    /// Edits a point. Its bins stay.
    ///
    /// @return empty if another request has edited the point since it was read
    @Transactional
    public Optional<RecyclingPoint> edit(Points.Edit edit, OpeningHours hours) {
        return points.edit(edit, hours) ? points.find(edit.pointId()) : Optional.empty();
    }

    /// Returns false if the point already has [#MAX_BINS].
    @Transactional
    public boolean addBin(UUID pointId, NewBin bin) {
        if (lock(pointId).bins().size() >= MAX_BINS) {
            return false;
        }
        points.addBins(List.of(bin.at(pointId, ids.next())));
        return true;
    }

    /// Returns false if the bin has been removed.
    @Transactional
    public boolean editBin(Bin before, NewBin after) {
        if (lock(before.pointId()).bins().stream().noneMatch(bin -> bin.id().equals(before.id()))) {
            return false;
        }
        points.updateBins(List.of(after.at(before.pointId(), before.id())));
        return true;
    }

    /// Removes a bin, if the point still has it. Returns empty if that is its last bin.
    @Transactional
    public Optional<RecyclingPoint> removeBin(UUID pointId, UUID binId) {
        RecyclingPoint point = lock(pointId);
        Optional<Bin> bin =
                point.bins().stream().filter(each -> each.id().equals(binId)).findFirst();
        if (bin.isPresent() && point.bins().size() == 1) {
            return Optional.empty();
        }
        bin.ifPresent(found -> points.remove(found, clock.instant()));
        return points.find(pointId);
    }

    private RecyclingPoint lock(UUID pointId) {
        points.touch(pointId);
        return points.find(pointId).orElseThrow();
    }

    /// Closes a point for drop-offs and retires its devices. Its schedules end, but crews still empty its full bins.
    @Transactional
    public RecyclingPoint retire(UUID pointId) {
        points.retire(pointId, clock.instant());
        return points.find(pointId).orElseThrow();
    }
}
