package io.yike.demo.city.load;

import io.yike.demo.DemoCity.DayProgress;
import io.yike.demo.DemoCity.DayResult;
import io.yike.demo.DemoCity.RushResult;
import io.yike.demo.city.BinSensors;
import io.yike.demo.city.OrderGenerator;
import io.yike.demo.city.Pace;
import io.yike.demo.city.Parallel;
import io.yike.demo.city.RegistryKeys;
import io.yike.demo.city.SharedFacilities;
import io.yike.demo.city.Town;
import io.yike.demo.city.Workforce;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.setup.CrewSetup;
import io.yike.demo.city.setup.StoreSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/// Generates many orders at once, together with bookings and recycling, for `--orders`, chaos runs and benchmarks.
public record Workloads(
        Town town,
        Workforce workforce,
        SharedFacilities facilities,
        BinSensors binSensors,
        CrewSetup collecting,
        Connection connection,
        Executor people) {

    private static final int SHELVES_FILLED_AT_ONCE = 6;

    public DayResult day(int orders, DayProgress progress) {
        String label = RegistryKeys.ofRun("day", town.clock());
        stockUp();
        var activities = residentActivities(label);
        DayResult day;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(
                    () -> activities.run(bookingCount(orders), dropOffCount(orders), pickupCount(orders), _ -> true));
            day = dayOfOrders(label, WalletPayers.ordinary(town)).run(orders, progress);
        }
        var summary = new ArrayList<>(activities.summary());
        summary.add(workforce.crewTotals().summary(activities.pickups()));
        return day.with(summary);
    }

    public DayResult ordersOnly(int orders) {
        return dayOfOrders(RegistryKeys.ofRun("day", town.clock()), WalletPayers.none(town))
                .run(orders, (_, _) -> {});
    }

    /// Places orders at a steady rate.
    ///
    /// @param time the expected duration, which determines how many bookings, drop-offs and pickups run beside the
    ///     orders
    /// @param spread the time within which the residents begin those, one after another
    public RushResult rush(double ordersPerSecond, Duration time, Duration spread, Predicate<Duration> shouldContinue) {
        String label = RegistryKeys.ofRun("rush", town.clock());
        town.pace().setSpeedUp(Pace.RUSH);
        int orders = Math.toIntExact(Math.round(ordersPerSecond * time.toSeconds()));
        people.execute(() -> residentActivities(label)
                .run(
                        bookingCount(orders),
                        dropOffCount(orders),
                        pickupCount(orders),
                        share -> town.waits().wait(Duration.ofMillis(Math.round(spread.toMillis() * share)))));
        return new Rush(
                        town,
                        new OrderGenerator(town.district(), label),
                        customers(WalletPayers.troublesome(town)),
                        people)
                .run(ordersPerSecond, shouldContinue);
    }

    public SideLoad startRounds() {
        var customers = customers(WalletPayers.troublesome(town));
        var rounds = new RoundRush(town, customers, people, RegistryKeys.ofRun("round", town.clock()));
        rounds.start();
        return rounds;
    }

    public SideLoad startLunches() {
        return CanteenRush.start(town, RegistryKeys.ofRun("lunch", town.clock()));
    }

    public ChargedFees chargedFees() {
        return new ChargedFees(town, facilities, collecting, RegistryKeys.ofRun("fee", town.clock()));
    }

    public VoucherRush startVouchers() {
        return VoucherRush.start(town, connection, RegistryKeys.ofRun("voucher", town.clock()));
    }

    /// Prepares the stores for a load: fills their shelves, and enters their accounts if they are paid directly.
    public void stockUp() {
        workforce.awaitShifts();
        WalletPayers.registerPayees(town);
        town.pace().setSpeedUp(Pace.DAY);
        String label = RegistryKeys.ofRun("stock", town.clock());
        Parallel.map(town.shops().entrySet(), SHELVES_FILLED_AT_ONCE, entry -> {
            StoreSetup.fillShelves(
                    town.storeClientOf(entry.getValue()),
                    entry.getValue(),
                    entry.getKey(),
                    label + "-" + entry.getKey());
            return entry;
        });
    }

    private SimulatedDay dayOfOrders(String label, WalletPayers payers) {
        return new SimulatedDay(town, connection, new OrderGenerator(town.district(), label), customers(payers));
    }

    private Customers customers(WalletPayers payers) {
        return new Customers(town, workforce.terminals(), facilities.houseId(), payers);
    }

    private ResidentActivities residentActivities(String label) {
        return new ResidentActivities(
                facilities,
                binSensors,
                () -> collecting.openSlot(label),
                town.district().streets(),
                town.clock(),
                town.district().seed(),
                label);
    }

    private static int bookingCount(int orders) {
        return Math.clamp(orders / 8, 4, 120);
    }

    /// The number of drop-offs for this many orders. It is low enough that no resident exceeds the daily limit,
    /// above which an operator reviews the drop-off.
    private static int dropOffCount(int orders) {
        return Math.clamp(orders / 5, 6, 90);
    }

    /// The number of pickups for this many orders. It is capped because a resident may have only a few open
    /// pickups.
    private static int pickupCount(int orders) {
        return Math.clamp(orders / 6, 4, 24);
    }
}
