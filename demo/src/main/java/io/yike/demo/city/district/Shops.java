package io.yike.demo.city.district;

import io.yike.demo.city.district.Item.Shelf;
import io.yike.demo.city.district.Shop.Behaviour;
import io.yike.demo.city.district.Shop.Chain;
import io.yike.demo.city.district.Shop.Hours;
import io.yike.demo.city.district.Shop.Reach;
import io.yike.demo.city.district.Shop.Service;
import io.yike.demo.city.district.Shop.Stocked;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates the shops. The order of the random draws is fixed: existing data folders hold the same shops.
final class Shops {

    private static final int SHOPS = 60;

    /// The number of shops that never close, so that the city works at any hour. They are generated first.
    private static final int NEVER_CLOSING_SHOP_COUNT = 40;

    private static final List<Chain> CHAINS = List.of(Chain.values());
    private static final List<Hours> LIMITED_HOURS =
            List.of(new Hours(6, 23), new Hours(7, 22), new Hours(8, 20), new Hours(6, 14), new Hours(16, 24));

    /// Chinese numerals that distinguish a chain's shops in the same street.
    private static final List<String> BRANCHES = List.of("", "二", "三", "四", "五", "六", "七", "八", "九", "十");

    private static final int PIECES = 120;

    private final long seed;
    private final Streets streets;
    private final List<Item> catalogue;
    private final Map<String, Integer> branches = new HashMap<>();

    private Shops(long seed, Streets streets, List<Item> catalogue) {
        this.seed = seed;
        this.streets = streets;
        this.catalogue = catalogue;
    }

    static List<Shop> of(long seed, Streets streets, List<Item> catalogue) {
        var generator = new Shops(seed, streets, catalogue);
        var released = new ArrayList<Shop>();
        for (int number = 0; number < SHOPS; number++) {
            released.add(generator.shop(number));
        }
        var featured = featured(released);
        return released.stream()
                .map(shop -> shop.equals(featured) ? generator.withEverything(shop) : generator.withLaterItems(shop))
                .toList();
    }

    /// The shop in which a visitor is the clerk. It is always open, accepts orders manually, and packs quickly.
    static Shop featured(List<Shop> shops) {
        return shops.stream()
                .filter(each -> !each.autoAccept() && each.neverCloses() && each.reach() instanceof Reach.Radius)
                .min(Comparator.comparing(Shop::preparation)
                        .thenComparingInt(each -> -each.stock().size()))
                .orElseThrow();
    }

    private Shop shop(int number) {
        var address = streets.house(SeededRandom.of(seed, "shop/" + number));
        var random = SeededRandom.of(seed, "shop/" + number);
        var chain = CHAINS.get(number % CHAINS.size());
        var numbered = "%s %02d, ".formatted(chain.title(), number + 1);
        var key = numbered + ReleasedAddress.draw(random).street();
        var shelves = shelves(random);
        return new Shop(
                key,
                new Name(branch(chain.names().zh() + address.street()), numbered + address.englishStreet()),
                chain,
                address,
                shelves,
                number < NEVER_CLOSING_SHOP_COUNT ? List.of() : List.of(random.oneOf(LIMITED_HOURS)),
                services(random),
                Duration.ofSeconds(30L * random.between(4, 14)),
                random.between(8, 24),
                random.chance(0.25),
                reach(random, address),
                stock(random, shelves, catalogue.subList(0, Catalogue.FIRST_RELEASE_ITEM_COUNT)),
                new Behaviour(
                        random.between(0.0, 0.10),
                        random.chance(0.2) ? 0.02 : 0,
                        random.between(0.0, 0.05),
                        Duration.ofMillis(random.between(400, 2_500))));
    }

    private String branch(String chainAndStreet) {
        int count = branches.getOrDefault(chainAndStreet, 0) + 1;
        branches.put(chainAndStreet, count);
        return chainAndStreet + (count <= BRANCHES.size() ? BRANCHES.get(count - 1) : count) + "店";
    }

    private Shop withLaterItems(Shop shop) {
        var later = stock(
                SeededRandom.of(seed, "later items/" + shop.key()),
                shop.shelves(),
                catalogue.subList(Catalogue.FIRST_RELEASE_ITEM_COUNT, catalogue.size()));
        return shop.selling(
                shop.shelves(),
                Stream.concat(shop.stock().stream(), later.stream()).toList());
    }

    /// Adds every item that is not scarce, so that any basket of a visitor can go to this shop.
    private Shop withEverything(Shop shop) {
        var stockedItems = shop.stock().stream().map(Stocked::item).collect(Collectors.toSet());
        var missing = catalogue.stream()
                .filter(item -> !item.scarce() && !stockedItems.contains(item))
                .map(item -> new Stocked(item, PIECES, item.shelfPriceFen()));
        return shop.selling(
                EnumSet.allOf(Shelf.class),
                Stream.concat(shop.stock().stream(), missing).toList());
    }

    private static Set<Shelf> shelves(SeededRandom random) {
        var shelves = EnumSet.of(Shelf.DRINKS, Shelf.SNACKS, Shelf.HOUSEHOLD);
        if (random.chance(0.7)) {
            shelves.add(Shelf.BREAKFAST);
        }
        if (random.chance(0.7)) {
            shelves.add(Shelf.FRESH);
        }
        if (random.chance(0.4)) {
            shelves.add(Shelf.MEDICINE);
        }
        if (random.chance(0.6)) {
            shelves.add(Shelf.ALCOHOL);
        }
        return shelves;
    }

    private static Set<Service> services(SeededRandom random) {
        var services = EnumSet.noneOf(Service.class);
        for (var service : Service.values()) {
            if (random.chance(0.3)) {
                services.add(service);
            }
        }
        return services;
    }

    /// Most shops deliver within a radius. The others get a polygon: a diamond around the shop.
    private static Reach reach(SeededRandom random, Address address) {
        int metres = 50 * random.between(16, 34);
        if (random.chance(0.8)) {
            return new Reach.Radius(metres);
        }
        var at = address.point();
        double north = metres / Earth.METRES_PER_DEGREE;
        double east = north / Math.cos(Math.toRadians(at.latitude()));
        return new Reach.Polygon(List.of(
                new Coordinate(at.latitude() + north, at.longitude()),
                new Coordinate(at.latitude(), at.longitude() + east),
                new Coordinate(at.latitude() - north, at.longitude()),
                new Coordinate(at.latitude(), at.longitude() - east)));
    }

    private static List<Stocked> stock(SeededRandom random, Set<Shelf> shelves, List<Item> items) {
        var stock = new ArrayList<Stocked>();
        for (var item : items) {
            if (shelves.contains(item.shelf()) && random.chance(item.scarce() ? 0.15 : 0.85)) {
                int pieces = item.scarce() ? random.between(3, 8) : random.between(60, 240);
                boolean isOnOffer = random.between(0, 14) == 0;
                stock.add(new Stocked(item, pieces, isOnOffer ? discountedPriceFen(item) : item.shelfPriceFen()));
            }
        }
        return stock;
    }

    /// The item's price less a tenth, rounded down to ten fen.
    private static long discountedPriceFen(Item item) {
        return item.shelfPriceFen() * 9 / 100 * 10;
    }
}
