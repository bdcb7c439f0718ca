package io.yike.demo.city;

import io.yike.contracts.recycling.model.BinOpeningJson;
import io.yike.contracts.recycling.model.EnteredCodeJson;
import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.NewWeighInJson;
import io.yike.contracts.recycling.model.WeighInJson;
import io.yike.contracts.recycling.model.WeighInStateJson;
import io.yike.demo.Bins;
import io.yike.demo.city.SharedFacilities.Bin;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.api.ApiResult.Refused;
import io.yike.demo.city.api.ApiResult.Success;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Simulates the keypad, door and scale of each bin, with the API calls of a real device.
public final class SimulatedBins implements Bins {

    private final Town town;
    private final SharedFacilities facilities;
    private final BinSensors sensors;
    private final List<Bin> nearestFirst;

    /// By bin: the opening for which its door is open.
    private final Map<UUID, BinOpeningJson> openings = new ConcurrentHashMap<>();

    private final Map<UUID, Weighed> weighedByDropOff = new ConcurrentHashMap<>();

    SimulatedBins(Town town, SharedFacilities facilities, BinSensors sensors) {
        this.town = town;
        this.facilities = facilities;
        this.sensors = sensors;
        var home = Players.home(town.district()).point();
        this.nearestFirst = facilities.bins().stream()
                .sorted(Comparator.comparingDouble(
                        bin -> bin.point().address().point().metresTo(home)))
                .toList();
    }

    /// The bin for that material that is nearest to the resident's home.
    public Bin nearest(MaterialJson material) {
        return nearestFirst.stream()
                .filter(bin -> bin.material() == material)
                .findFirst()
                .orElseThrow();
    }

    public Optional<Bin> find(String pointId, String material) {
        return nearestFirst.stream()
                .filter(bin -> bin.pointId().toString().equals(pointId)
                        && bin.material().getValue().equals(material))
                .findFirst();
    }

    public Optional<Weighed> weighed(UUID dropOffId) {
        return Optional.ofNullable(weighedByDropOff.get(dropOffId));
    }

    @Override
    public List<Display> list() {
        return nearestFirst.stream().map(bin -> display(bin, null, null)).toList();
    }

    @Override
    public Display get(UUID binId) {
        return display(bin(binId), null, null);
    }

    @Override
    public Display enter(UUID binId, String code) {
        var bin = bin(binId);
        var opening = open(bin, code);
        if (opening instanceof Refused<BinOpeningJson> refused) {
            return display(bin, refused.code(), null);
        }
        openings.put(binId, opening.get());
        return display(bin, null, null);
    }

    @Override
    public synchronized Display putIn(UUID binId, int grams) {
        var bin = bin(binId);
        var opening = openings.get(binId);
        if (opening == null) {
            return display(bin, null, null);
        }
        var weighed = weigh(bin, opening, grams);
        openings.remove(binId);
        fill(bin, grams);
        return display(bin, null, weighed);
    }

    /// Makes a simulated resident's drop-off, which leaves the door that a visitor has opened as it is.
    ///
    /// @return empty if the code is refused
    public Optional<Weighed> dropOff(Bin bin, String code, int grams) {
        if (!(open(bin, code) instanceof Success<BinOpeningJson>(var opening, var _))) {
            return Optional.empty();
        }
        var weighed = weigh(bin, opening, grams);
        fill(bin, grams);
        return Optional.of(weighed);
    }

    private ApiResult<BinOpeningJson> open(Bin bin, String code) {
        return facilities
                .devices()
                .post("/v1/devices/" + bin.deviceId() + "/openings", new EnteredCodeJson(code), BinOpeningJson.class);
    }

    private Weighed weigh(Bin bin, BinOpeningJson opening, int grams) {
        var weighIn = facilities
                .devices()
                .post(
                        "/v1/devices/" + bin.deviceId() + "/weigh-ins",
                        "weigh-" + UUID.randomUUID(),
                        new NewWeighInJson(
                                opening.getDropOffId(),
                                (long) grams,
                                town.clock().instant().atOffset(ZoneOffset.UTC)),
                        WeighInJson.class)
                .get();
        var weighed = new Weighed(
                weighIn.getWeighInId(),
                weighIn.getWeightGrams(),
                weighIn.getCredited().getAmount(),
                weighIn.getState() == WeighInStateJson.HELD);
        weighedByDropOff.put(opening.getDropOffId(), weighed);
        return weighed;
    }

    private void fill(Bin bin, int grams) {
        sensors.addDropOff(bin, grams);
        sensors.report(bin);
    }

    private Bin bin(UUID binId) {
        return nearestFirst.stream()
                .filter(bin -> bin.deviceId().equals(binId))
                .findFirst()
                .orElseThrow();
    }

    private Display display(Bin bin, @Nullable String refusal, @Nullable Weighed weighed) {
        var opening = openings.get(bin.deviceId());
        return new Display(
                bin.deviceId(),
                bin.pointId(),
                bin.point().name().zh(),
                bin.point().name().en(),
                bin.material().getValue(),
                sensors.fillPercent(bin),
                opening != null
                        && opening.getOpenUntil()
                                .toInstant()
                                .isAfter(town.clock().instant()),
                refusal,
                weighed);
    }
}
