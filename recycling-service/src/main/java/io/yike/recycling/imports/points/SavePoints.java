package io.yike.recycling.imports.points;

import io.yike.kit.id.Ids;
import io.yike.kit.name.BilingualName;
import io.yike.kit.time.OpeningHours;
import io.yike.recycling.imports.points.ListedSite.ListedBin;
import io.yike.recycling.imports.points.PointChange.BinChange;
import io.yike.recycling.points.Materials;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.points.domain.Sensor;
import io.yike.recycling.sensors.ConnectSensor;
import io.yike.recycling.wire.Wire;
import io.yike.tables.lists.EarlierImports;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Writes the changes of an import, in the caller's transaction.
@Component
class SavePoints {

    private final Points points;
    private final Materials materials;
    private final SiteNumbers siteNumbers;
    private final ConnectSensor connectSensor;
    private final Ids ids;
    private final Clock clock;

    SavePoints(
            Points points,
            Materials materials,
            SiteNumbers siteNumbers,
            ConnectSensor connectSensor,
            Ids ids,
            Clock clock) {
        this.points = points;
        this.materials = materials;
        this.siteNumbers = siteNumbers;
        this.connectSensor = connectSensor;
        this.ids = ids;
        this.clock = clock;
    }

    /// Saves the materials and the points.
    ///
    /// @param editedMaterials those that are new, or get a schedule
    /// @param usualLitres the volume of a new bin that has none, by material
    void save(
            List<PointChange> changes,
            Collection<CityMaterial> editedMaterials,
            Map<String, Integer> usualLitres,
            EarlierImports earlier) {
        for (CityMaterial material : editedMaterials) {
            if (!materials.put(material)) {
                throw refused("The city would have too many materials");
            }
        }
        var writes = new Writes();
        for (PointChange change : changes) {
            RecyclingPoint point = change.point();
            UUID pointId = point == null ? ids.next() : point.id();
            List<Bin> bins = change.bins().stream()
                    .map(each -> bin(pointId, each, usualLitres))
                    .toList();
            if (point == null || change.changesAnything()) {
                add(pointId, change, bins, writes);
            }
            Map<String, String> said = change.site().values();
            for (int i = 0; i < bins.size(); i++) {
                said.putAll(change.bins().get(i).listed().valuesOf(bins.get(i).id()));
            }
            earlier.remember(change.site().key(), pointId, said);
        }
        points.add(writes.newPoints);
        // The edit also locks the points, and proves that their bins are as they were read.
        if (!points.edit(writes.edits)) {
            throw refused("A listed point has just been edited");
        }
        points.addBins(writes.newBins);
        points.updateBins(writes.editedBins);
        siteNumbers.put(writes.numbers);
        writes.sensors.forEach((bin, sensor) -> {
            if (!(connectSensor.connect(bin, sensor) instanceof ConnectSensor.Answer.Connected)) {
                throw refused("A listed sensor or its network has just been changed");
            }
        });
    }

    /// The rows of all changes, so that one statement writes each kind.
    private static final class Writes {
        final List<RecyclingPoint> newPoints = new ArrayList<>();
        final List<Points.Edit> edits = new ArrayList<>();
        final List<Bin> newBins = new ArrayList<>();
        final List<Bin> editedBins = new ArrayList<>();
        final Map<UUID, String> numbers = new HashMap<>();
        final Map<Bin, Sensor> sensors = new LinkedHashMap<>();
    }

    private void add(UUID pointId, PointChange change, List<Bin> bins, Writes writes) {
        RecyclingPoint point = change.point();
        ListedSite site = change.site();
        if (point == null) {
            writes.newPoints.add(new RecyclingPoint(
                    pointId,
                    new BilingualName(change.name(), null),
                    site.place(),
                    bins,
                    new OpeningHours(Map.of(), Map.of()),
                    change.isResidentsOnly(),
                    clock.instant(),
                    1,
                    null));
        } else {
            writes.edits.add(new Points.Edit(
                    pointId,
                    point.version(),
                    new BilingualName(change.name(), point.secondName()),
                    change.place(),
                    change.isResidentsOnly()));
        }
        for (int i = 0; i < bins.size(); i++) {
            BinChange each = change.bins().get(i);
            if (point != null && each.stored() == null) {
                writes.newBins.add(bins.get(i));
            } else if (each.editsBin()) {
                writes.editedBins.add(bins.get(i));
            }
            Sensor sensor = each.sensor();
            if (sensor != null) {
                writes.sensors.put(bins.get(i), sensor);
            }
        }
        String number = site.number();
        if (number != null && change.isNumberNew()) {
            writes.numbers.put(pointId, number);
        }
    }

    private Bin bin(UUID pointId, BinChange change, Map<String, Integer> usualLitres) {
        ListedBin listed = change.listed();
        Bin stored = change.stored();
        Integer litres = change.litres();
        return new Bin(
                stored == null ? ids.next() : stored.id(),
                pointId,
                listed.material(),
                litres != null
                        ? litres
                        : stored != null
                                ? stored.volumeLitres()
                                : Objects.requireNonNull(
                                        usualLitres.get(listed.material().code())),
                change.schedule() == null && stored != null ? stored.ownSchedule() : change.schedule());
    }

    private static RuntimeException refused(String why) {
        return Wire.unprocessable("nothing_imported", why, "body");
    }
}
