package io.yike.local.city;

import io.yike.local.DemoCity.CityDay;
import io.yike.local.DemoCity.DayProgress;
import io.yike.local.DemoCity.Rushed;
import io.yike.local.city.api.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/// Many orders at once, with bookings and recycling beside them: for `--orders`, chaos runs and benchmarks.
record Workloads(
        Town town,
        Workforce workforce,
        Sharing sharing,
        BinWatch binWatch,
        CollectingFounding collecting,
        Connection connection,
        Executor people) {

    private static final int SHELVES_FILLED_AT_ONCE = 6;

    CityDay day(int orders, DayProgress progress) {
        String label = Names.ofRun("day", town.clock());
        stockUp();
        var neighbours = neighbours(label);
        CityDay day;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> neighbours.live(bookings(orders), dropOffs(orders), pickups(orders)));
            day = dayOfOrders(label, WalletPayers.ordinary(town)).run(orders, progress);
        }
        var summary = new ArrayList<>(neighbours.summary());
        summary.add(workforce.collected().summary(neighbours.pickups()));
        return day.with(summary);
    }

    CityDay ordersOnly(int orders) {
        return dayOfOrders(Names.ofRun("day", town.clock()), WalletPayers.none(town))
                .run(orders, (_, _) -> {});
    }

    /// @param time sets the number of bookings, drop-offs and pickups beside the orders
    Rushed rush(double ordersPerSecond, Duration time, Predicate<Duration> goesOn) {
        String label = Names.ofRun("rush", town.clock());
        town.pace().quicken(Pace.RUSH);
        int orders = Math.toIntExact(Math.round(ordersPerSecond * time.toSeconds()));
        people.execute(() -> neighbours(label).live(bookings(orders), dropOffs(orders), pickups(orders)));
        return new Rush(town, new Shopping(town.district(), label), customers(WalletPayers.troublesome(town)), people)
                .run(ordersPerSecond, goesOn);
    }

    SideLoad startRounds() {
        var customers = customers(WalletPayers.troublesome(town));
        var rounds = new RoundRush(town, customers, people, Names.ofRun("round", town.clock()));
        rounds.start();
        return rounds;
    }

    SideLoad startLunches() {
        return CanteenRush.start(town, Names.ofRun("lunch", town.clock()));
    }

    void stockUp() {
        workforce.awaitShifts();
        town.pace().quicken(Pace.DAY);
        String label = Names.ofRun("stock", town.clock());
        Together.each(town.shops().entrySet(), SHELVES_FILLED_AT_ONCE, entry -> {
            Founding.fillShelves(
                    town.tillOf(entry.getValue()), entry.getValue(), entry.getKey(), label + "-" + entry.getKey());
            return entry;
        });
    }

    private Day dayOfOrders(String label, WalletPayers payers) {
        return new Day(town, connection, new Shopping(town.district(), label), customers(payers));
    }

    private Customers customers(WalletPayers payers) {
        return new Customers(town, workforce.tills(), sharing.houseId(), payers);
    }

    private Neighbours neighbours(String label) {
        return new Neighbours(
                sharing,
                binWatch,
                () -> collecting.openSlot(label),
                town.district().streets(),
                town.clock(),
                town.district().seed(),
                label);
    }

    private static int bookings(int orders) {
        return Math.clamp(orders / 8, 4, 120);
    }

    /// Few enough that no resident exceeds the daily limit, above which an operator reviews the drop-off.
    private static int dropOffs(int orders) {
        return Math.clamp(orders / 5, 6, 90);
    }

    /// A resident may have only a few open pickups.
    private static int pickups(int orders) {
        return Math.clamp(orders / 6, 4, 24);
    }
}
