package io.yike.demo.city.tours;

import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.StopJson;
import io.yike.demo.Bins.Display;
import io.yike.demo.Bins.Weighed;
import io.yike.demo.Tour.Step;
import io.yike.demo.Tour.View;
import io.yike.demo.city.BinSensors;
import io.yike.demo.city.Players;
import io.yike.demo.city.SharedFacilities.Bin;
import io.yike.demo.city.SimulatedBins;
import io.yike.demo.city.Town;
import io.yike.demo.city.samples.SampleStops;
import io.yike.demo.city.tours.GuidedTour.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The tour of a drop-off: the resident's old clothes earn credit and fill a bin, which the crew then empties. Only the
/// visitor's crew carries clothes, so the bin joins its route.
public final class GuidedDropOff implements GuidedTour.Script {

    /// Just below the level at which a bin is collected.
    private static final double LEVEL_BEFORE = 0.78;

    private static final int CLOTHES_GRAMS = 11_400;
    private static final int LEFT_OVER_GRAMS = 500;

    /// @param grams what the resident brings
    /// @param stopsBefore how many stops the crew has before the bin
    /// @param kilogramsInside what the crew collects at the bin
    record Facts(Display bin, int grams, @Nullable Weighed weighed, int stopsBefore, long kilogramsInside) {}

    private final Town town;
    private final TourResident resident;
    private final SimulatedBins bins;
    private final BinSensors sensors;
    private final SampleStops crew;
    private final Bin bin;

    private String language = "en";
    private @Nullable UUID dropOffId;
    private boolean isOpenedByTour;
    private boolean isReviewed;
    private @Nullable UUID stopId;
    private boolean hasArrived;
    private int stopsBefore;
    private long kilogramsInside;

    public GuidedDropOff(Town town, TourResident resident, SimulatedBins bins, BinSensors sensors, SampleStops crew) {
        this.town = town;
        this.resident = resident;
        this.bins = bins;
        this.sensors = sensors;
        this.crew = crew;
        this.bin = bins.nearest(MaterialJson.TEXTILES);
    }

    @Override
    public void reset(Step reached, String visitorsLanguage) {
        language = visitorsLanguage;
        dropOffId = null;
        isOpenedByTour = false;
        isReviewed = false;
        stopId = null;
        hasArrived = false;
        stopsBefore = 0;
    }

    @Override
    public boolean prepare() {
        activeDropOff().ifPresent(this::finishEarlier);
        var stops = crew.stops();
        stops.stream().limit(indexOfBin(stops) + 1L).forEach(crew::collect);
        crew.topUp();
        sensors.fill(bin, LEVEL_BEFORE);
        return true;
    }

    /// A resident has one drop-off at a time, and cannot cancel it.
    private void finishEarlier(JsonNode earlier) {
        bins.find(earlier.path("pointId").asString(), earlier.path("material").asString())
                .ifPresent(other -> {
                    if (earlier.has("code")) {
                        bins.enter(other.deviceId(), earlier.path("code").asString());
                    }
                    bins.putIn(other.deviceId(), LEFT_OVER_GRAMS);
                });
    }

    @Override
    public Task nextTask(boolean isWatched) {
        var weighed = weighed();
        if (weighed.isPresent()) {
            return collectionTask(weighed.get());
        }
        var active = activeDropOff().orElse(null);
        if (active == null) {
            if (weighed().isPresent()) {
                return Task.waiting(Step.PLANNING_ROUTE);
            }
            // A code that has expired starts the tour again.
            isOpenedByTour |= dropOffId != null;
            dropOffId = null;
            return Task.of(Step.GET_CODE, () -> {
                resident.post(
                        "/v1/drop-offs",
                        Map.of(
                                "pointId",
                                bin.pointId(),
                                "material",
                                bin.material().getValue()));
                isOpenedByTour = true;
            });
        }
        dropOffId = UUID.fromString(active.path("dropOffId").asString());
        if (!bins.find(
                        active.path("pointId").asString(),
                        active.path("material").asString())
                .equals(Optional.of(bin))) {
            return Task.waiting(Step.OTHER_KIND);
        }
        if (active.path("state").asString().equals("opened")) {
            return Task.of(Step.PUT_IN, () -> bins.putIn(bin.deviceId(), CLOTHES_GRAMS));
        }
        var code = active.path("code").asString("");
        return new Task(Step.ENTER_CODE, () -> bins.enter(bin.deviceId(), code), null, code);
    }

    private Task collectionTask(Weighed weighed) {
        if (weighed.isHeld() && !isReviewed) {
            // Visitors may repeat the tour more often than the daily limit of drop-offs allows.
            town.operator()
                    .post(
                            "/v1/weigh-ins/" + weighed.weighInId() + "/review",
                            Map.of("decision", "release", "reason", "The demo's tour"),
                            JsonNode.class);
            isReviewed = true;
        }
        var stops = crew.stops();
        int index = indexOfBin(stops);
        if (index < 0) {
            // Replanning may also take a stop off the route for a moment, but not the first.
            if (hasArrived || (stopId != null && stopsBefore == 0)) {
                sensors.emptyBins(bin.pointId(), List.of(bin.material()));
                return Task.waiting(Step.EMPTIED);
            }
            return Task.waiting(Step.PLANNING_ROUTE);
        }
        var stop = stops.get(index);
        stopId = stop.getStopId();
        stopsBefore = index;
        hasArrived = stop.getState() == StopJson.StateEnum.ARRIVED;
        kilogramsInside = Math.round(sensors.gramsInside(bin.pointId(), stop.getMaterials()) / 1000.0);
        if (index > 0) {
            return Task.of(Step.EARLIER_STOPS, () -> stops.subList(0, index).forEach(crew::collect));
        }
        return hasArrived
                ? Task.of(Step.EMPTY_BIN, () -> crew.collect(stop))
                : Task.of(Step.ARRIVE, () -> crew.arrive(stop));
    }

    @Override
    public View view() {
        var residentPage = "/resident/away/" + Players.homeQuery(resident.home(), language)
                + (dropOffId == null
                        ? "#/point/%s/%s"
                                .formatted(bin.pointId(), bin.material().getValue())
                        : "#/drop-off/" + dropOffId);
        var weighed = weighed().orElse(null);
        var eventKeys = new ArrayList<String>();
        if (weighed != null) {
            eventKeys.addAll(
                    List.of(weighed.weighInId().toString(), crew.crewId().toString()));
        }
        if (stopId != null) {
            eventKeys.add(stopId.toString());
        }
        return new View(
                dropOffId,
                isOpenedByTour,
                Map.of(Players.RESIDENT_LOGIN, residentPage, Players.CREW, "/crew/"),
                eventKeys,
                new Facts(bins.get(bin.deviceId()), CLOTHES_GRAMS, weighed, stopsBefore, kilogramsInside));
    }

    private Optional<Weighed> weighed() {
        return Optional.ofNullable(dropOffId).flatMap(bins::weighed);
    }

    private Optional<JsonNode> activeDropOff() {
        return resident.get("/v1/drop-offs").path("items").valueStream().findFirst();
    }

    private int indexOfBin(List<StopJson> stops) {
        return stops.stream().map(StopJson::getPointId).toList().indexOf(bin.pointId());
    }
}
