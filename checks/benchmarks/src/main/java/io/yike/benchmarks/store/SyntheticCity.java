package io.yike.benchmarks.store;

import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.osm.Earth;
import io.yike.payments.Money;
import io.yike.store.ranking.CourierArrivals;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.Label;
import io.yike.store.ranking.Need;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Reach;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Coordinate;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Generates stores on a square from a seed. Each stocks some of the goods, and some are busy, paused, full, closed or
/// unlicensed. The density is always 25 stores per square kilometre: 5,000 on 14 by 14 km, or 100,000 on 63 by 63 km.
/// @param orders the orders to rank stores for, each with its own destination
record SyntheticCity(List<IndexedStore> outlets, CourierArrivals couriers, List<RankingRequest> orders) {

    static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    static final int GOODS = 40;

    private static final double STORES_PER_SQUARE_KILOMETRE = 25;
    private static final double SOUTH = 31.0;
    private static final double WEST = 121.0;
    private static final double LONGITUDE_SCALE = Math.cos(Math.toRadians(SOUTH));

    static SyntheticCity of(int stores, int orders, long seed) {
        Random random = new Random(seed);
        double side = Math.sqrt(stores / STORES_PER_SQUARE_KILOMETRE) * 1_000;
        List<IndexedStore> outlets = new ArrayList<>(stores);
        for (int i = 0; i < stores; i++) {
            outlets.add(outlet(i, () -> place(side, random), random));
        }
        List<RankingRequest> requests = new ArrayList<>(orders);
        for (int i = 0; i < orders; i++) {
            requests.add(order(() -> place(side, random), random));
        }
        return new SyntheticCity(outlets, new Areas(), requests);
    }

    /// Simulated courier arrival times of 1 to 8 minutes, constant within each area of about 1.2 km.
    static final class Areas implements CourierArrivals {

        @Override
        public Duration expectedArrival(Coordinate at) {
            long area = (long) Math.floor(at.latitude() * 90) * 31 + (long) Math.floor(at.longitude() * 90);
            return Duration.ofSeconds(60 + Math.floorMod(area * 97, 420));
        }

        @Override
        public Duration soonestArrival() {
            return Duration.ofSeconds(60);
        }
    }

    /// Generates a store within a kilometre of the place that is open all day.
    static Store openStore(int number, Coordinate near, Random random) {
        Coordinate point = new Coordinate(
                near.latitude() + (random.nextDouble() - 0.5) * 1_000 / Earth.METRES_PER_DEGREE,
                near.longitude() + (random.nextDouble() - 0.5) * 1_000 / Earth.METRES_PER_DEGREE / LONGITUDE_SCALE);
        return new Store(
                new UUID(random.nextLong() >>> 1, number),
                new Profile(
                        "Store " + number,
                        null,
                        "Street " + number,
                        point,
                        ZoneId.of("Asia/Shanghai"),
                        OpeningHours.always(),
                        Map.of(),
                        new Reach.Radius(3_000),
                        Map.of(),
                        Duration.ofMinutes(5),
                        10,
                        false,
                        0),
                new Availability(Availability.State.OPEN, null, NOW),
                1,
                NOW);
    }

    static IndexedStore outlet(int number, Supplier<Coordinate> place, Random random) {
        Availability.State state = switch (random.nextInt(20)) {
            case 0 -> Availability.State.BUSY;
            case 1 -> Availability.State.PAUSED;
            default -> Availability.State.OPEN;
        };
        Store store = new Store(
                new UUID(random.nextLong() >>> 1, number),
                new Profile(
                        "Store " + number,
                        null,
                        "Street " + number,
                        place.get(),
                        ZoneId.of("Asia/Shanghai"),
                        random.nextInt(10) == 0 ? evenings() : OpeningHours.always(),
                        Map.of(),
                        new Reach.Radius(1_000 + 500 * random.nextInt(5)),
                        random.nextBoolean()
                                ? Map.of(
                                        Licence.MEDICINE,
                                        new Profile.HeldLicence("M-" + number, LocalDate.of(2027, 1, 1), null))
                                : Map.of(),
                        Duration.ofSeconds(120 + 30 * random.nextInt(20)),
                        10,
                        false,
                        random.nextInt(3)),
                new Availability(state, null, NOW),
                1,
                NOW);
        Map<String, ShelfItem> shelf = new ConcurrentHashMap<>();
        for (int item = 0; item < GOODS; item++) {
            if (random.nextInt(100) < 60) {
                shelf.put(
                        "sku-" + item,
                        new ShelfItem(
                                random.nextInt(12),
                                new Money(500 + item, "CNY"),
                                null,
                                item % 10 == 0 ? Licence.MEDICINE : null,
                                Label.of("Item " + item, null, null)));
            }
        }
        return new IndexedStore(store, random.nextInt(12), shelf);
    }

    static RankingRequest order(Supplier<Coordinate> place, Random random) {
        TreeMap<String, Need> needs = new TreeMap<>();
        int lines = 1 + random.nextInt(3);
        while (needs.size() < lines) {
            needs.put("sku-" + random.nextInt(GOODS), Need.of(1 + random.nextInt(2)));
        }
        return new RankingRequest(Fulfilment.DELIVERY, needs, place.get(), null, NOW, Duration.ofMinutes(60), Map.of());
    }

    private static Coordinate place(double side, Random random) {
        double north = random.nextDouble() * side;
        double east = random.nextDouble() * side;
        return new Coordinate(
                SOUTH + north / Earth.METRES_PER_DEGREE, WEST + east / Earth.METRES_PER_DEGREE / LONGITUDE_SCALE);
    }

    private static OpeningHours evenings() {
        List<Opening> openings = List.of(new Opening(18 * 60, 2 * 60));
        return new OpeningHours(
                Arrays.stream(DayOfWeek.values()).collect(Collectors.toMap(Function.identity(), _ -> openings)),
                Map.of());
    }
}
