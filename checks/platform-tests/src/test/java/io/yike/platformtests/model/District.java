package io.yike.platformtests.model;

import static java.time.temporal.ChronoUnit.MINUTES;
import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The model of one history: two stores, a vending machine, a meal programme, coupons, two couriers, residents, and
/// their orders. Each district is out of reach of the others.
final class District {

    static final String OPERATOR = "operator";
    static final String WEIGHED = "apples";
    static final List<String> GROCERIES = List.of("rice", "milk", "tea", WEIGHED);
    static final List<String> MEALS = List.of("lunch", "soup");
    static final List<String> DRINKS = List.of("soda", "water");
    static final long SUBSIDY = 700;
    static final Map<String, String> RECIPIENT =
            Map.of("name", "Lin Meihua", "phone", "+8613812345678", "note", "Door code 4711");
    static final String ADDRESS = "88 Ninghai Road";

    private static final Map<String, Integer> PRICES = Map.of(
            "rice", 3001, "milk", 655, "tea", 333, WEIGHED, 1299, "lunch", 1200, "soup", 450, "soda", 400, "water",
            199);

    record Resident(int number, String id, String card) {
        String party() {
            return "resident:" + id;
        }
    }

    /// A courier, or a store that carries a bag.
    ///
    /// @param id the id with which it reports positions
    /// @param account the account that is paid for its trips
    record Carrier(String id, String caller, String account) {
        boolean isStore() {
            return account.startsWith("store:");
        }

        /// Returns the account that has a payment which was made at the door. A store has its own card terminal.
        String holderOf(String method) {
            return method.equals("cash") || isStore() ? account : "card_terminal";
        }

        /// A courier without a fleet is not blamed for an order that was late before they took it.
        boolean isPaidForFailedTrip(String fault) {
            return switch (fault) {
                case "courier" -> false;
                case "carrier" -> account.equals(caller) && !isStore();
                case "store" -> !isStore();
                default -> true;
            };
        }

        @Override
        public String toString() {
            return account.substring(0, account.indexOf(':'));
        }
    }

    record Round(String id, Instant closesAt, Instant start, int fewestBuyers, List<String> skus, boolean isAtPoint) {}

    final SteppedServices services;
    final Random random;
    final String platform = "platform:" + UUID.randomUUID();
    final String office;
    final String programmeId;
    final Shop grocer;
    final Shop kiosk;
    final Shop machine;
    final List<Carrier> couriers;
    final Coupons coupons;
    final Organisers organisers;
    final List<Resident> residents = new ArrayList<>();
    final Set<Resident> leaving = new LinkedHashSet<>();
    final Set<Resident> erased = new LinkedHashSet<>();
    final List<Sale> sales = new ArrayList<>();
    final Map<String, Round> rounds = new LinkedHashMap<>();
    final Set<String> cancelledRounds = new HashSet<>();
    final List<String> log = new ArrayList<>();

    /// What has happened at least once.
    final Set<String> covered = new TreeSet<>();

    private final double longitude;

    District(SteppedServices services, long seed) {
        this.services = services;
        coupons = new Coupons(this);
        // Random alone starts alike for neighbouring seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
        longitude = Math.floorMod(seed, 3500) / 10.0 - 175;
        List<String> goods = Stream.concat(GROCERIES.stream(), MEALS.stream()).toList();
        grocer = open(
                "grocer",
                31.232,
                Map.of("loadCap", 3, "slotCapacity", 3, "ownDelivery", anyOf(List.of("never", "optional", "always"))),
                goods);
        kiosk = open(
                "kiosk",
                31.237,
                Map.of("loadCap", 100, "autoAccept", random.nextBoolean(), "ownDelivery", "optional"),
                goods);
        machine = open("machine", 31.231, Map.of("unattended", true), DRINKS);
        couriers = List.of(hire("fleet:" + UUID.randomUUID()), hire(OPERATOR));
        UUID officeId = UUID.randomUUID();
        office = "platform:" + officeId;
        Map<String, Object> terms = Map.of(
                "name",
                "Lunch for older people",
                "platformId",
                officeId,
                "storeIds",
                List.of(grocer.id),
                "from",
                today(),
                "period",
                "day",
                "goods",
                List.of(Map.of("sku", "lunch", "mostPieces", 4), Map.of("sku", "soup")));
        programmeId = services.orders
                .post(OPERATOR, "/v1/programmes", terms)
                .ok()
                .path("programmeId")
                .asString();
        for (int count = 0; count < 4; count++) {
            addResident();
        }
        organisers = new Organisers(this);
    }

    private Shop open(String name, double latitude, Map<String, Object> settings, List<String> goods) {
        Map<String, Object> profile = new HashMap<>(settings);
        profile.put("name", name);
        profile.put("address", "1 Market Street");
        profile.put("point", Map.of("lat", latitude, "lng", longitude));
        profile.put("timeZone", Shop.ZONE.getId());
        profile.put("hours", Shop.hours(Set.of()));
        profile.put("reach", Map.of("radiusMetres", 2000));
        var shop = new Shop(
                services.stores
                        .post(OPERATOR, "/v1/stores", profile)
                        .ok()
                        .path("id")
                        .asString(),
                profile);
        goods.forEach(sku -> saveItem(shop, sku, listPrice(sku), Map.of("onHand", stock(sku, 500))));
        return shop;
    }

    private Carrier hire(String employer) {
        String id = services.dispatch
                .post(employer, "/v1/couriers", Map.of("name", "Zhang Wei"))
                .ok()
                .path("courierId")
                .asString();
        return new Carrier(id, "courier:" + id, employer.equals(OPERATOR) ? "courier:" + id : employer);
    }

    void saveItem(Shop shop, String sku, long price, Map<String, Object> more) {
        Map<String, Object> item = new HashMap<>(more);
        item.putAll(Map.of("name", sku, "price", money(price), "unit", sku.equals(WEIGHED) ? "weight" : "piece"));
        services.stores.put(shop.party(), shop.path() + "/items/" + sku, item).ok();
        shop.prices.put(sku, price);
        shop.specials.computeIfPresent(sku, (_, special) -> special.price() < price ? special : null);
    }

    void addResident() {
        int number = residents.size() + leaving.size() + 1;
        String id = UUID.randomUUID().toString();
        var details = Map.of("name", "Member " + number, "subsidy", money(SUBSIDY));
        JsonNode member = services.orders
                .put(office, "/v1/programmes/" + programmeId + "/members/" + id, details)
                .ok();
        residents.add(new Resident(number, id, member.path("card").asString()));
    }

    Round lastRound() {
        return List.copyOf(rounds.values()).getLast();
    }

    List<Shop> shops() {
        return List.of(grocer, kiosk, machine);
    }

    Optional<Shop> findShop(String id) {
        return shops().stream().filter(shop -> shop.id.equals(id)).findFirst();
    }

    Map<String, Double> home() {
        return Map.of("lat", 31.230417, "lng", longitude);
    }

    Instant now() {
        return services.now();
    }

    LocalDate today() {
        return LocalDate.ofInstant(now(), Shop.ZONE);
    }

    /// Adds a line to the history.
    void note(String happening, Object... details) {
        covered.add(happening);
        if (details.length > 0 && details[0] instanceof Sale sale && sale.placed.has("coupon")) {
            covered.add(happening + " with a coupon");
        }
        log.add(Stream.of(details)
                .map(String::valueOf)
                .collect(Collectors.joining(" ", shown(now()) + "  " + happening + ": ", "")));
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    /// Like [#oneIn], but certain for a rare happening that this history has not had yet.
    boolean firstOrOneIn(String happening, int times) {
        return oneIn(times) || !covered.contains(happening);
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    Optional<Sale> anySale(Predicate<Sale> condition) {
        List<Sale> found = sales.stream().filter(condition).toList();
        return found.isEmpty() ? Optional.empty() : Optional.of(anyOf(found));
    }

    static long listPrice(String sku) {
        return requireNonNull(PRICES.get(sku));
    }

    /// Returns the pieces, or the grams of as many portions.
    static int stock(String sku, int pieces) {
        return sku.equals(WEIGHED) ? pieces * 500 : pieces;
    }

    static Map<String, Object> money(long amount) {
        return Map.of("amount", amount, "currency", "CNY");
    }

    static Map<String, Instant> window(Instant start, int minutes) {
        return Map.of("start", start, "end", start.plus(minutes, MINUTES));
    }

    static String shown(Instant time) {
        return DateTimeFormatter.ofPattern("EEE HH:mm:ss", Locale.ENGLISH).format(time.atZone(Shop.ZONE));
    }
}
