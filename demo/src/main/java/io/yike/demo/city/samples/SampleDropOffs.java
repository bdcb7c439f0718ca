package io.yike.demo.city.samples;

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
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// Sample drop-offs of past days, and full bins for the simulated crew.
final class SampleDropOffs {

    private static final int PER_DAY = 5;
    private static final int FULL_BINS = 8;

    private final Town town;
    private final SharedFacilities facilities;
    private final SimulatedBins bins;
    private final BinSensors sensors;
    private final Backdating backdating;

    /// The drop-offs that the visitor's resident has begun, so that a retry continues them.
    private final Map<MaterialJson, JsonNode> ownDropOffs = new HashMap<>();

    /// Clothes are left to the visitor's crew and the tour.
    private final List<Bin> otherBins;

    SampleDropOffs(
            Town town, SharedFacilities facilities, SimulatedBins bins, BinSensors sensors, Backdating backdating) {
        this.backdating = backdating;
        this.town = town;
        this.facilities = facilities;
        this.bins = bins;
        this.sensors = sensors;
        this.otherBins = facilities.bins().stream()
                .filter(bin -> bin.material() != MaterialJson.TEXTILES)
                .toList();
    }

    /// Fills some bins, which the simulated crew then takes to the plant.
    ///
    /// @param start chooses the bins
    void fillBins(Instant start) {
        var random = SeededRandom.of(town.district().seed(), "full bins/" + start);
        random.sample(FULL_BINS, otherBins).forEach(sensors::fill);
    }

    /// Skips a drop-off that is refused, as at a point that a visitor has closed.
    void fillPastDay(LocalDate day) {
        var random = SeededRandom.of(town.district().seed(), "drop-offs/" + day);
        for (var resident : random.sample(PER_DAY, facilities.residents())) {
            var bin = random.oneOf(otherBins);
            var key = "sample-" + day + "-" + resident.id();
            var form = new NewDropOffJson(bin.pointId(), bin.material());
            if (resident.app().post("/v1/drop-offs", key, form, JsonNode.class)
                    instanceof Success<JsonNode>(var dropOff, var _)) {
                weigh(bin, dropOff, day, key);
            }
        }
    }

    /// Gives the resident that a visitor plays some credit.
    void addFor(TourResident resident, LocalDate today) {
        var day = today.minusDays(6);
        for (var material : List.of(MaterialJson.PAPER, MaterialJson.METAL, MaterialJson.PLASTIC)) {
            var bin = bins.nearest(material);
            var form = Map.of("pointId", bin.pointId(), "material", material.getValue());
            var dropOff = ownDropOffs.computeIfAbsent(material, _ -> resident.post("/v1/drop-offs", form));
            weigh(bin, dropOff, day, "own " + material);
            day = day.plusDays(2);
        }
    }

    /// Weighs the drop-off unless that has happened, and moves it to the day.
    private void weigh(Bin bin, JsonNode dropOff, LocalDate day, String key) {
        var random = SeededRandom.of(town.district().seed(), "weigh-in/" + key);
        int grams = 100 * random.between(8, 45);
        var at = day.atTime(random.between(7, 20), random.between(0, 59)).atZone(StoreRequests.ZONE);
        bins.weighed(UUID.fromString(dropOff.path("dropOffId").asString()))
                .or(() -> bins.dropOff(bin, dropOff.path("code").asString(""), grams))
                .ifPresent(weighed -> backdating.weighIn(weighed.weighInId(), at.toInstant()));
    }
}
