package io.yike.demo.city;

import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.demo.Tour;
import io.yike.demo.city.load.Workloads;
import io.yike.demo.city.samples.SampleStops;
import io.yike.demo.city.tours.GuidedDropOff;
import io.yike.demo.city.tours.GuidedLoan;
import io.yike.demo.city.tours.GuidedOrder;
import io.yike.demo.city.tours.GuidedTour;
import io.yike.demo.city.tours.TourCourier;
import io.yike.demo.city.tours.TourResident;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What the tours, the login links and the sample data share: the people that a visitor plays, and their places.
public final class VisitorRoles {

    private final Workloads city;
    private final TourResident resident;
    private final TourCourier courier;
    private final CommunityCentre centre;
    private final SimulatedBins bins;
    private final SampleStops stops;
    private @Nullable Map<String, Tour> tours;

    VisitorRoles(Workloads city, List<RecyclingCrews.Crew> crews, Registry registry, URI gateway) {
        var town = city.town();
        this.city = city;
        this.resident = new TourResident(town, gateway, registry.getClient(Players.RESIDENT_LOGIN));
        this.courier = new TourCourier(town, registry.getId(RegistryKeys.of(Players.rider(town.district()))));
        this.centre = new CommunityCentre(town, city.facilities());
        this.bins = new SimulatedBins(town, city.facilities(), city.binSensors());
        this.stops = new SampleStops(city, crews, bins.nearest(MaterialJson.TEXTILES));
    }

    /// Starts the tours, and returns them by name.
    synchronized Map<String, Tour> tours() {
        if (tours == null) {
            var town = city.town();
            var order = start(new GuidedOrder(town, city.workforce(), resident, courier));
            city.workforce().leaveAtFeaturedShop(orderId -> isVisitors(orderId, order));
            tours = Map.of(
                    "order", order,
                    "borrow", start(new GuidedLoan(town, resident, centre, city.facilities())),
                    "recycle", start(new GuidedDropOff(town, resident, bins, city.binSensors(), stops)));
        }
        return tours;
    }

    private GuidedTour start(GuidedTour.Script script) {
        var tour = new GuidedTour(city.town(), script);
        city.people().execute(tour);
        return tour;
    }

    /// Whether the simulated clerk must leave the order alone.
    private boolean isVisitors(UUID orderId, GuidedTour tour) {
        var state = tour.current();
        return orderId.equals(state.view().subjectId())
                ? state.step() != Tour.Step.OTHER_KIND
                : city.workforce().priority().visitorsOrders().contains(orderId);
    }

    /// Gives the courier a packed order at her store, unless she has work.
    public void orderForCourier(String language) {
        if (courier.reportForWork()) {
            new NearbyBuyer(
                            city.town(),
                            city.workforce().recipients(),
                            Players.shop(city.town().district()))
                    .orderAndPack(language, city.workforce().priority().visitorsOrders()::add);
        }
    }

    public TourResident resident() {
        return resident;
    }

    TourCourier courier() {
        return courier;
    }

    public CommunityCentre centre() {
        return centre;
    }

    public SimulatedBins bins() {
        return bins;
    }

    public SampleStops stops() {
        return stops;
    }
}
