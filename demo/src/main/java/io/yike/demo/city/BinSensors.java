package io.yike.demo.city;

import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.ReadingBatchJson;
import io.yike.contracts.recycling.model.ReadingJson;
import io.yike.contracts.recycling.model.ReadingsReceiptJson;
import io.yike.demo.city.SharedFacilities.Bin;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult.Refused;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.district.SeededRandom;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Simulates the sensors in the bins. Each reports its fill level about once a minute.
public final class BinSensors implements Runnable {

    private static final System.Logger LOG = System.getLogger(BinSensors.class.getName());

    /// The pause between the reports of two sensors, so sixty sensors take a minute.
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(1);

    private static final double GRAMS_IN_A_FULL_BIN = 60_000;
    private static final double NEARLY_FULL = 0.96;

    private final SharedFacilities facilities;
    private final Clock clock;
    private final CancellableWait waits;
    private final Map<Bin, Double> grams;

    BinSensors(SharedFacilities facilities, Clock clock, CancellableWait waits, long seed) {
        this.facilities = facilities;
        this.clock = clock;
        this.waits = waits;
        var random = SeededRandom.of(seed, "bins");
        this.grams = new ConcurrentHashMap<>(facilities.bins().stream()
                .collect(Collectors.toMap(bin -> bin, _ -> random.between(0.05, 0.9) * GRAMS_IN_A_FULL_BIN)));
    }

    /// Adds the weight of a drop-off to the bin.
    public void addDropOff(Bin bin, long weight) {
        grams.computeIfPresent(bin, (_, before) -> {
            double after = before + weight;
            return Math.min(after, GRAMS_IN_A_FULL_BIN);
        });
    }

    /// Fills the bin and reports it at once.
    public void fill(Bin bin) {
        fill(bin, NEARLY_FULL);
    }

    /// Fills a bin, and reports its level.
    ///
    /// @param share the new level, from 0 to 1
    public void fill(Bin bin, double share) {
        grams.put(bin, share * GRAMS_IN_A_FULL_BIN);
        report(bin);
    }

    int fillPercent(Bin bin) {
        return (int) Math.round(100 * grams.getOrDefault(bin, 0.0) / GRAMS_IN_A_FULL_BIN);
    }

    /// The weight in grams of the contents of a recycling point's bins for these materials.
    public long gramsInside(UUID pointId, Collection<MaterialJson> materials) {
        return Math.round(binsAt(pointId, materials)
                .mapToDouble(bin -> grams.getOrDefault(bin, 0.0))
                .sum());
    }

    /// Empties these bins after a crew's visit, and reports the new level.
    public void emptyBins(UUID pointId, Collection<MaterialJson> materials) {
        binsAt(pointId, materials).forEach(bin -> {
            grams.put(bin, 0.0);
            report(bin);
        });
    }

    private Stream<Bin> binsAt(UUID pointId, Collection<MaterialJson> materials) {
        return facilities.bins().stream()
                .filter(bin -> bin.pointId().equals(pointId) && materials.contains(bin.material()));
    }

    @Override
    public void run() {
        while (waits.isActive()) {
            for (var bin : facilities.bins()) {
                if (!waits.wait(BETWEEN_REPORTS)) {
                    return;
                }
                report(bin);
            }
        }
    }

    void report(Bin bin) {
        double gramsInside = grams.getOrDefault(bin, 0.0);
        var now = clock.instant().atOffset(ZoneOffset.UTC);
        var reading = new ReadingJson(now)
                .fillPercent(100 * gramsInside / GRAMS_IN_A_FULL_BIN)
                .weightGrams(Math.round(gramsInside))
                .temperatureCelsius(18.0)
                .tiltDegrees(0.0)
                .batteryPercent(90.0)
                .door(ReadingJson.DoorEnum.CLOSED);
        try {
            if (facilities
                            .devices()
                            .post(
                                    "/v1/devices/" + bin.deviceId() + "/readings",
                                    new ReadingBatchJson(now, List.of(reading)),
                                    ReadingsReceiptJson.class)
                    instanceof Refused<ReadingsReceiptJson> refused) {
                LOG.log(Level.WARNING, () -> "a reading was refused: " + refused);
            }
        } catch (ApiException failure) {
            LOG.log(Level.DEBUG, "a reading was lost", failure);
        }
    }
}
