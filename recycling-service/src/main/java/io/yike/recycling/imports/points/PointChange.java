package io.yike.recycling.imports.points;

import io.yike.recycling.imports.points.ListedSite.ListedBin;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.Device;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.points.domain.Sensor;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// What a listed site changes.
///
/// @param point null for a new point
/// @param isNumberNew whether the site's number has to be stored
record PointChange(
        ListedSite site,
        @Nullable RecyclingPoint point,
        String name,
        Coordinate place,
        boolean isResidentsOnly,
        boolean isNumberNew,
        List<BinChange> bins) {

    /// A smaller difference is rounding.
    static final double MOVED_METRES = 2;

    /// A listed bin, and the stored one that it is.
    ///
    /// @param stored null for a new bin
    /// @param litres the volume to set; null to keep it
    /// @param schedule the schedule to set; null to keep it
    /// @param sensor the sensor to connect; null if the device stays as it is
    record BinChange(
            ListedBin listed,
            @Nullable Bin stored,
            @Nullable Integer litres,
            @Nullable Schedule schedule,
            @Nullable Sensor sensor) {

        BinChange(ListedBin listed, @Nullable Bin stored, @Nullable Sensor sensor) {
            this(listed, stored, listed.litres(), listed.schedule(), sensor);
        }

        /// Keeps only the changes of the stored bin that are in these fields of [ListedBin#valuesOf].
        BinChange within(Bin bin, Set<String> fields) {
            return new BinChange(
                    listed,
                    bin,
                    fields.contains(ListedBin.LITRES + bin.id()) ? litres : null,
                    fields.contains(ListedBin.SCHEDULE + bin.id()) ? schedule : null,
                    fields.contains(ListedBin.SENSOR + bin.id()) ? sensor : null);
        }

        boolean changesAnything() {
            return stored == null || editsBin() || sensor != null;
        }

        boolean editsBin() {
            return stored != null
                    && ((litres != null && litres != stored.volumeLitres())
                            || (schedule != null && !schedule.equals(stored.ownSchedule())));
        }
    }

    /// Pairs each listed bin with a stored one of its material: by sensor, then by all that the last file said
    /// about it, then by its present values, then by its volume in the last file, then by its present volume, then
    /// in order. A bin whose device opens and weighs is never given a sensor.
    ///
    /// Removed bins take part while the file still has more rows for a material than the point has bins. Their rows
    /// are left out of the result.
    ///
    /// @param devices by bin
    /// @param wasSaid whether the last import gave a field this value
    static List<BinChange> pair(
            ListedSite site,
            List<Bin> stored,
            List<Bin> removed,
            Map<UUID, Device> devices,
            BiPredicate<String, String> wasSaid) {
        BiPredicate<ListedBin, Bin> hasSensor = (one, bin) -> Optional.ofNullable(devices.get(bin.id()))
                .map(Device::sensor)
                .filter(sensor -> isSame(sensor, one.sensor()))
                .isPresent();
        BiPredicate<ListedBin, Bin> hadValues = (one, bin) -> {
            Set<Map.Entry<String, String>> values = one.valuesOf(bin.id()).entrySet();
            return !values.isEmpty() && values.stream().allMatch(each -> wasSaid.test(each.getKey(), each.getValue()));
        };
        BiPredicate<ListedBin, Bin> hadVolume = (one, bin) -> one.litres() != null
                && wasSaid.test(ListedBin.LITRES + bin.id(), one.litres().toString());
        BiPredicate<ListedBin, Bin> fits = (one, bin) -> !new BinChange(one, bin, null).editsBin();
        List<BiPredicate<ListedBin, Bin>> rules = List.of(
                hasSensor,
                hadValues,
                fits.and((one, _) -> one.litres() != null),
                hadVolume,
                (one, bin) -> one.litres() != null && one.litres() == bin.volumeLitres(),
                fits,
                (_, _) -> true);
        Map<String, Integer> spareRows = site.countEarlierBins(wasSaid);
        stored.forEach(bin -> spareRows.merge(ListedBin.fieldOf(bin.cityMaterial()), -1, Integer::sum));
        List<Bin> free = new ArrayList<>(stored);
        free.addAll(removed);
        free.sort(Comparator.comparing(Bin::id));
        List<ListedBin> listed = site.bins();
        Map<Integer, Bin> paired = new HashMap<>();
        for (BiPredicate<ListedBin, Bin> rule : rules) {
            for (int i = 0; i < listed.size(); i++) {
                ListedBin one = listed.get(i);
                boolean hasSpareRow = spareRows.getOrDefault(one.field(), 0) > 0;
                Bin bin = paired.containsKey(i)
                        ? null
                        : free.stream()
                                .filter(each ->
                                        ListedBin.fieldOf(each.cityMaterial()).equals(one.field()))
                                .filter(each -> (hasSpareRow || !removed.contains(each)) && rule.test(one, each))
                                .min(Comparator.comparing(
                                        each -> one.sensor() != null && devices.containsKey(each.id())))
                                .orElse(null);
                if (bin != null) {
                    paired.put(i, bin);
                    free.remove(bin);
                    spareRows.merge(one.field(), removed.contains(bin) ? -1 : 0, Integer::sum);
                }
            }
        }
        List<BinChange> changes = new ArrayList<>();
        for (int i = 0; i < listed.size(); i++) {
            Bin bin = paired.get(i);
            if (bin == null || !removed.contains(bin)) {
                Device device = bin == null ? null : devices.get(bin.id());
                changes.add(new BinChange(
                        listed.get(i), bin, toConnect(listed.get(i).sensor(), device)));
            }
        }
        return changes;
    }

    /// Returns the changes that an import applies. A material gains no more bins than the file has gained, so that a
    /// bin which was removed by hand stays removed. A stored bin gets only the values that are new in the file.
    ///
    /// @param fields those of [ListedSite#values] that have changed
    static List<BinChange> applied(
            ListedSite site, List<BinChange> listed, Set<String> fields, BiPredicate<String, String> wasSaid) {
        List<String> gained = new ArrayList<>();
        site.existenceFields().forEach((field, bin) -> {
            if (fields.contains(field)) {
                gained.add(bin.field());
            }
        });
        List<BinChange> applied = new ArrayList<>();
        for (BinChange bin : listed) {
            String field = bin.listed().field();
            Bin stored = bin.stored();
            if (stored != null) {
                Map<String, String> values = bin.listed().valuesOf(stored.id());
                values.entrySet().removeIf(value -> wasSaid.test(value.getKey(), value.getValue()));
                applied.add(bin.within(stored, fields.contains(field) ? values.keySet() : Set.of()));
            } else if (gained.remove(field)) {
                applied.add(bin);
            }
        }
        return applied;
    }

    private static boolean isSame(Sensor sensor, @Nullable Sensor other) {
        return other != null
                && sensor.networkId().equals(other.networkId())
                && sensor.externalId().equals(other.externalId());
    }

    /// A row without distances keeps those of its sensor.
    private static @Nullable Sensor toConnect(@Nullable Sensor listed, @Nullable Device device) {
        if (listed == null || device == null) {
            return listed;
        }
        Sensor current = device.sensor();
        return current == null
                        || current.equals(listed)
                        || (isSame(current, listed) && listed.emptyMillimetres() == null)
                ? null
                : listed;
    }

    boolean editsPoint() {
        return point != null
                && (!name.equals(point.name())
                        || !place.equals(point.place())
                        || isResidentsOnly != point.isResidentsOnly());
    }

    boolean changesAnything() {
        return editsPoint() || isNumberNew || bins.stream().anyMatch(BinChange::changesAnything);
    }
}
