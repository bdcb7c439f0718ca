package io.yike.benchmarks.dispatch;

import io.yike.benchmarks.dispatch.MealDelivery.Courier;
import io.yike.benchmarks.dispatch.MealDelivery.Order;
import io.yike.benchmarks.dispatch.MealDelivery.Place;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Item;
import io.yike.demo.city.district.SeededRandom;
import io.yike.demo.city.district.Shop;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Generates a problem instance from the demo city's shops, couriers and households, in simulated time. Each order goes
/// to the shop that could deliver it soonest and is below its load cap.
final class DemoDay {

    /// A speed of 5.5 m/s on streets that are 1.3 times as long as the straight line.
    private static final double METRES_PER_MINUTE = 5.5 * 60 / 1.3;

    private static final int HANDLING_MINUTES = 2;
    private static final int MAX_LINES = 3;
    private static final int OVERTIME_MINUTES = 120;

    private final District district;
    private final SeededRandom random;
    private final Map<Shop, List<Integer>> readyAt = new HashMap<>();

    private DemoDay(District district, SeededRandom random) {
        this.district = district;
        this.random = random;
    }

    /// @param ordersPerMinute the number of orders placed per minute
    static MealDelivery of(District district, int orders, int ordersPerMinute) {
        return new DemoDay(district, SeededRandom.of(district.seed(), "day/" + ordersPerMinute))
                .of(orders, ordersPerMinute);
    }

    private MealDelivery of(int number, int ordersPerMinute) {
        List<Order> orders = new ArrayList<>();
        for (int placed = 0; orders.size() < number; placed++) {
            order(placed / ordersPerMinute).ifPresent(orders::add);
        }
        int end = orders.getLast().placedAt() + OVERTIME_MINUTES;
        return new MealDelivery(
                "city, %d a minute".formatted(ordersPerMinute),
                METRES_PER_MINUTE,
                HANDLING_MINUTES,
                HANDLING_MINUTES,
                1,
                0,
                List.copyOf(orders),
                district.riders().stream()
                        .map(rider -> new Courier(rider.phone(), place(rider.home()), 0, end))
                        .toList());
    }

    /// Generates a random order. Returns empty if no shop can deliver its items.
    private Optional<Order> order(int minute) {
        Coordinate door = random.oneOf(district.households()).address().point();
        List<Item> orderedItems = random.sample(
                random.between(1, MAX_LINES),
                district.catalogue().stream().filter(item -> !item.scarce()).toList());
        return district.shops().stream()
                .filter(shop -> shop.neverCloses()
                        && reaches(shop, door)
                        && stocksAll(shop, orderedItems)
                        && isBelowLoadCap(shop, minute))
                .min(Comparator.comparingDouble(
                        shop -> preparation(shop) + shop.address().point().metresTo(door) / METRES_PER_MINUTE))
                .map(shop -> {
                    int ready = minute + preparation(shop);
                    readyAt.computeIfAbsent(shop, _ -> new ArrayList<>()).add(ready);
                    return new Order("", place(shop.address().point()), shop.key(), place(door), minute, ready);
                });
    }

    private static boolean reaches(Shop shop, Coordinate door) {
        return shop.reach() instanceof Shop.Reach.Radius(int metres)
                && shop.address().point().metresTo(door) <= metres;
    }

    private static boolean stocksAll(Shop shop, List<Item> orderedItems) {
        return shop.stock().stream().map(Shop.Stocked::item).toList().containsAll(orderedItems);
    }

    private boolean isBelowLoadCap(Shop shop, int minute) {
        return readyAt.getOrDefault(shop, List.of()).stream()
                        .filter(ready -> ready > minute)
                        .count()
                < shop.loadCap();
    }

    private static int preparation(Shop shop) {
        return (int) Math.ceil(shop.preparation().toSeconds() / 60.0);
    }

    private Place place(Coordinate point) {
        Coordinate centre = district.streets().centre();
        return new Place(
                (point.longitude() - centre.longitude())
                        * Earth.METRES_PER_DEGREE
                        * Math.cos(Math.toRadians(centre.latitude())),
                (point.latitude() - centre.latitude()) * Earth.METRES_PER_DEGREE);
    }
}
