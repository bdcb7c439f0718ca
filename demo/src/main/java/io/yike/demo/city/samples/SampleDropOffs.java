package io.yike.demo.city.samples;

import io.yike.contracts.recycling.model.DropOffJson;
import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.NewDropOffJson;
import io.yike.demo.city.BinSensors;
import io.yike.demo.city.SharedFacilities;
import io.yike.demo.city.SharedFacilities.Bin;
import io.yike.demo.city.SimulatedBins;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.district.SeededRandom;
import io.yike.demo.city.history.Backdating;
import io.yike.demo.city.tours.TourResident;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Sample drop-offs of past days, and full bins for the simulated crew.
final class SampleDropOffs {

    private static final int PER_DAY = 5;
    private static final int FULL_BINS = 8;

    private final Town town;
    private final SharedFacilities facilities;
    private final SimulatedBins bins;
    private final BinSensors sensors;

    /// Clothes are left to the visitor's crew and the tour.
    private final List<Bin> otherBins;

    SampleDropOffs(Town town, SharedFacilities facilities, SimulatedBins bins, BinSensors sensors) {
        this.town = town;
        this.facilities = facilities;
        this.bins = bins;
        this.sensors = sensors;
        this.otherBins = facilities.bins().stream()
                .filter(bin -> bin.material() != MaterialJson.TEXTILES)
                .toList();
    }

    /// Fills some bins, which the simulated crew then takes to the plant.
    void fillBins() {
        var random = SeededRandom.of(
                town.district().seed(), "full bins/" + town.clock().instant());
        random.sample(FULL_BINS, otherBins).forEach(sensors::fill);
    }

    void fillPastDay(LocalDate day, Backdating backdating) throws SQLException {
        var random = SeededRandom.of(town.district().seed(), "drop-offs/" + day);
        for (var resident : random.sample(PER_DAY, facilities.residents())) {
            var bin = random.oneOf(otherBins);
            var form = new NewDropOffJson(bin.pointId(), bin.material());
            if (resident.app().post("/v1/drop-offs", "sample-" + UUID.randomUUID(), form, DropOffJson.class)
                    instanceof Success<DropOffJson>(var dropOff, var _)) {
                weigh(bin, String.valueOf(dropOff.getCode()), day, random, backdating);
            }
        }
    }

    /// Gives the resident that a visitor plays some credit.
    void addFor(TourResident resident, LocalDate today, Backdating backdating) throws SQLException {
        var random = SeededRandom.of(town.district().seed(), "own drop-offs");
        var day = today.minusDays(6);
        for (var material : List.of(MaterialJson.PAPER, MaterialJson.METAL, MaterialJson.PLASTIC)) {
            var bin = bins.nearest(material);
            var dropOff =
                    resident.post("/v1/drop-offs", Map.of("pointId", bin.pointId(), "material", material.getValue()));
            weigh(bin, dropOff.path("code").asString(), day, random, backdating);
            day = day.plusDays(2);
        }
    }

    private void weigh(Bin bin, String code, LocalDate day, SeededRandom random, Backdating backdating)
            throws SQLException {
        bins.enter(bin.deviceId(), code);
        var weighed = bins.putIn(bin.deviceId(), 100 * random.between(8, 45)).weighed();
        if (weighed != null) {
            var at = day.atTime(random.between(7, 20), random.between(0, 59)).atZone(StoreRequests.ZONE);
            backdating.weighIn(weighed.weighInId(), at.toInstant());
        }
    }
}
