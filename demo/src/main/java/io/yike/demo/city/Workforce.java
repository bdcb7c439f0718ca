package io.yike.demo.city;

import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.load.Corrections;
import io.yike.demo.city.load.DeliveringStores;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// The simulated clerks, couriers and crews. Each works until the city closes or a visitor takes the role.
public final class Workforce {

    private static final System.Logger LOG = System.getLogger(Workforce.class.getName());

    private static final Duration SHIFTS_BEGIN_WITHIN = Duration.ofSeconds(20);

    private final Town town;
    private final Recipients recipients;
    private final Executor people;
    private final Map<String, StoreTerminal> terminals = new HashMap<>();

    /// Stops the simulation of a role, by the player's name.
    private final Map<String, Runnable> handOvers = new ConcurrentHashMap<>();

    private final CountDownLatch shifts;
    private final CrewShift.Totals crewTotals = new CrewShift.Totals();
    private final VisitorPriority priority;

    Workforce(Town town, Recipients recipients, Executor people) {
        this.town = town;
        this.recipients = recipients;
        this.people = people;
        this.priority = new VisitorPriority(town);
        this.shifts = new CountDownLatch(town.riders().size());
    }

    /// Starts the simulated clerks and couriers, unless they are already working.
    void startClerksAndCouriers() {
        if (!terminals.isEmpty()) {
            return;
        }
        var playersShop = Players.shop(town.district());
        town.shops().forEach((id, shop) -> {
            var terminal = new StoreTerminal(town, id, shop, recipients, people);
            terminals.put(shop.key(), terminal);
            if (shop.equals(playersShop)) {
                handOvers.put(Players.CLERK, () -> terminal.leaveAllBut(priority.sampleOrders()::contains));
            }
            people.execute(terminal);
        });
        var playersRider = Players.rider(town.district());
        town.riders().forEach((id, rider) -> {
            var shift = new CourierShift(town, id, rider, recipients, priority, shifts::countDown);
            if (rider.equals(playersRider)) {
                handOvers.put(Players.COURIER, () -> {
                    shift.leaveToVisitor();
                    priority.courierIsVisitor(id);
                });
            }
            people.execute(shift);
        });
    }

    DeliveringStores startDeliveringStores() {
        var stores = new DeliveringStores(town, recipients, people);
        stores.start();
        return stores;
    }

    Corrections corrections() {
        return new Corrections(town);
    }

    void startCrews(List<RecyclingCrews.Crew> crews, BinSensors bins) {
        people.execute(bins);
        crews.forEach(crew -> {
            var round = new CrewShift(crew, bins, town, crewTotals);
            if (crew.name().equals(Players.crew())) {
                handOvers.put(Players.CREW, round::leaveToVisitor);
            }
            people.execute(round);
        });
    }

    /// Stops simulating the player of that name.
    public void handOver(String player) {
        handOvers.getOrDefault(player, () -> {}).run();
    }

    /// Makes the featured store's simulated clerk leave these orders to a visitor.
    void leaveAtFeaturedShop(Predicate<UUID> orders) {
        Objects.requireNonNull(terminals.get(Players.shop(town.district()).key()))
                .leaveToVisitor(orders);
    }

    public VisitorPriority priority() {
        return priority;
    }

    public Recipients recipients() {
        return recipients;
    }

    /// The points of sale, by the name of their store.
    public Map<String, StoreTerminal> terminals() {
        return terminals;
    }

    public CrewShift.Totals crewTotals() {
        return crewTotals;
    }

    public void awaitShifts() {
        await(shifts);
    }

    /// Waits until the couriers are on shift, or logs how many are not.
    static void await(CountDownLatch couriers) {
        try {
            if (!couriers.await(SHIFTS_BEGIN_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.log(Level.WARNING, () -> "couriers who have not started their shift: " + couriers.getCount());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ApiException("interrupted", interrupted);
        }
    }
}
