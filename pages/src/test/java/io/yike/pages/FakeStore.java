package io.yike.pages;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Fakes store-service and dispatch-service for one store. The page sees a test's changes at once.
final class FakeStore {

    static final String ID = "0199b3a0-0000-7000-8000-00000000000a";

    private static final Pattern SEARCH = Pattern.compile("(barcode|q)=([^&]+)");
    private static final Map<String, Object> POINT = Map.of("lat", 31.2304, "lng", 121.4737, "datum", "wgs84");

    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<Map<String, Object>> offers = new ArrayList<>();
    private final Map<String, Map<String, Object>> items = new LinkedHashMap<>();
    private final List<Map<String, Object>> deliveries = new ArrayList<>();
    private Map<String, Object> availability;
    private Map<String, Object> hours = Map.of(
            "weekly",
            List.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday").stream()
                    .map(day -> Map.of("day", day, "opens", "07:00", "closes", "23:00"))
                    .toList());
    String phone = "+862155550100";

    private List<Object> licences = List.of(Map.of("licence", "food", "number", "JY13101"));
    private int version;
    private int edits;
    private boolean isProposed;

    /// While true, the list of all items does not finish loading, as in a big store.
    volatile boolean isBig;

    /// The body of the last request that accepted an offer.
    volatile Map<String, Object> lastAcceptance = Map.of();

    private @Nullable Object oldOfferId;

    FakeStore(Clock clock) {
        this.clock = clock;
        availability = availability("open", null);
        item("milk-1l", "全脂牛奶 1 升", 1250, "乳品", 1, 0);
        item("milk-low", "低脂牛奶 1 升", 1250, "乳品", 9, 0);
        item("soy-1l", "豆奶 1 升", 980, "乳品", 12, 0);
        item("milk-bio", "有机牛奶 1 升", 1890, "乳品", 4, 0);
        item("eggs-10", "鸡蛋 10 枚", 1380, "蛋", 6, 0);
        item("oolong", "乌龙茶 500 毫升", 650, "饮料", 31, 0);
        item("toast", "吐司", 880, "面包", 4, 0);
        item("bun", "肉包", 250, "早餐", 0, 2);
        item("greens", "青菜 300 克", 390, "蔬菜", 0, 0);
    }

    private void item(String sku, String name, int fen, String category, int onHand, int shortage) {
        Map<String, Object> item = new LinkedHashMap<>();
        item.put("sku", sku);
        item.put("name", name);
        item.put("price", money(fen));
        item.put("category", category);
        item.put("onHand", onHand);
        item.put("reserved", 0);
        item.put("available", onHand);
        item.put("shortage", shortage);
        item.put("updatedAt", clock.instant().toString());
        items.put(sku, item);
    }

    static Map<String, Object> money(int fen) {
        return Map.of("amount", fen, "currency", "CNY");
    }

    private Map<String, Object> availability(String state, @Nullable Object until) {
        Map<String, Object> availability = new LinkedHashMap<>();
        availability.put("state", state);
        availability.put("openNow", state.equals("open") || state.equals("busy"));
        availability.put("since", clock.instant().toString());
        if (until != null) {
            availability.put("until", until);
        }
        return availability;
    }

    /// Applies a change and wakes the long polls.
    private <T> T change(Supplier<T> change) {
        lock.lock();
        try {
            T result = change.get();
            version++;
            changed.signalAll();
            return result;
        } finally {
            lock.unlock();
        }
    }

    /// Offers an order for milk, eggs that must not be substituted, and tea.
    ///
    /// @return the offer's id
    String offer(Duration timeToRespond) {
        return change(() -> {
            String id = "0199b3a0-000f-7000-8000-%012d".formatted(offers.size() + 1);
            Map<String, Object> offer = new LinkedHashMap<>();
            offer.put("id", id);
            offer.put("orderId", id.replace("f", "c"));
            offer.put("storeId", ID);
            offer.put("state", "open");
            offer.put("kind", "routed");
            offer.put("fulfilment", "delivery");
            offer.put("automatic", false);
            offer.put(
                    "lines",
                    List.of(
                            line(1, "milk-1l", "全脂牛奶 1 升", 2, "allowed", 1250),
                            line(2, "eggs-10", "鸡蛋 10 枚", 1, "refused", 1380),
                            line(3, "oolong", "乌龙茶 500 毫升", 4, "allowed", 650)));
            offer.put("storeTotal", money(6480));
            offer.put("offeredAt", clock.instant().toString());
            offer.put("expiresAt", clock.instant().plus(timeToRespond).toString());
            offer.put("promiseAt", clock.instant().plus(Duration.ofMinutes(15)).toString());
            offers.addFirst(offer);
            return id;
        });
    }

    static Map<String, Object> line(int number, String sku, String name, int quantity, String substitution, int fen) {
        return Map.of(
                "line",
                number,
                "sku",
                sku,
                "name",
                name,
                "quantity",
                quantity,
                "substitution",
                substitution,
                "storeUnitPrice",
                money(fen));
    }

    /// A courier has taken the bag.
    void markPickedUp(String offerId) {
        change(() -> {
            Map<String, Object> offer = find(offerId);
            deliveries.stream()
                    .filter(delivery -> offer.get("orderId").equals(delivery.get("orderId")))
                    .forEach(delivery -> delivery.put("state", "picked_up"));
            return offer.put("state", "ready");
        });
    }

    /// Ends an offer, as when the customer cancels or the offer expires.
    void end(String offerId, String state) {
        change(() -> find(offerId).put("state", state));
    }

    Map<String, Object> find(String offerId) {
        return offers.stream()
                .filter(offer -> offerId.equals(offer.get("id")))
                .findFirst()
                .orElseThrow();
    }

    /// Applies the clerk's response, and returns the updated offer.
    Map<String, Object> respondToOffer(String offerId, String action, Map<String, Object> body) {
        return change(() -> {
            Map<String, Object> offer = find(offerId);
            switch (action) {
                case "accept" -> accept(offer, body);
                case "decline" -> offer.put("state", "declined");
                case "ready" -> offer.put("state", "ready");
                default -> throw new IllegalArgumentException(action);
            }
            return offer;
        });
    }

    private void accept(Map<String, Object> offer, Map<String, Object> body) {
        boolean isNew = offer.put("state", "accepted").equals("open");
        lastAcceptance = body;
        offer.put("acceptedLines", pack(offer, body));
        if (!isNew) {
            return;
        }
        offer.put("number", deliveries.size() + 12);
        offer.put("answeredAt", clock.instant().toString());
        offer.put("readyAt", clock.instant().plus(Duration.ofMinutes(5)).toString());
        Map<String, Object> delivery = new ConcurrentHashMap<>();
        delivery.put("deliveryId", offer.get("id").toString().replace("f", "d"));
        delivery.put("orderId", offer.get("orderId"));
        delivery.put("storeId", ID);
        delivery.put("state", "assigned");
        delivery.put("courierName", "小吴");
        delivery.put("pickup", POINT);
        delivery.put("pickupEta", clock.instant().plus(Duration.ofMinutes(3)).toString());
        deliveries.add(delivery);
    }

    /// Returns the packed lines. Lines that the request does not name stay as they were.
    private List<Map<String, Object>> pack(Map<String, Object> offer, Map<String, Object> body) {
        List<Map<String, Object>> ordered = objects(offer.get("lines"));
        List<Map<String, Object>> before = objects(offer.getOrDefault(
                "acceptedLines",
                ordered.stream().map(line -> packed(line, line.get("quantity"))).toList()));
        List<Map<String, Object>> changes = objects(body.getOrDefault("lines", List.of()));
        List<Map<String, Object>> packed = new ArrayList<>();
        for (Map<String, Object> line : ordered) {
            Optional<Map<String, Object>> change = changes.stream()
                    .filter(each -> line.get("line").equals(each.get("line")))
                    .findFirst();
            if (change.isEmpty()) {
                before.stream()
                        .filter(each -> line.get("line").equals(each.get("line")))
                        .forEach(packed::add);
                continue;
            }
            packed.add(packed(line, change.get().get("quantity")));
            if (change.get().get("substitute") instanceof Map<?, ?> substitute) {
                Map<String, Object> item = item(String.valueOf(substitute.get("sku")));
                Map<String, Object> substituteLine = new LinkedHashMap<>();
                substituteLine.put("line", line.get("line"));
                substituteLine.put("sku", item.get("sku"));
                substituteLine.put("name", item.get("name"));
                substituteLine.put("quantity", substitute.get("quantity"));
                substituteLine.put("outcome", "substituted");
                substituteLine.put("substituteFor", line.get("sku"));
                substituteLine.put("storeUnitPrice", item.get("price"));
                packed.add(substituteLine);
            }
        }
        return packed;
    }

    private static Map<String, Object> packed(Map<String, Object> ordered, @Nullable Object quantity) {
        Map<String, Object> line = new LinkedHashMap<>(ordered);
        line.remove("substitution");
        line.put("quantity", quantity);
        String lessThanOrdered = Objects.equals(quantity, 0) ? "dropped" : "reduced";
        line.put("outcome", Objects.equals(quantity, ordered.get("quantity")) ? "as_ordered" : lessThanOrdered);
        return line;
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> objects(Object value) {
        return (List<Map<String, Object>>) value;
    }

    Map<String, Object> setAvailability(Map<String, Object> change) {
        availability = availability(change.get("state").toString(), change.get("until"));
        return availability;
    }

    Map<String, Object> setItem(String sku, Function<Map<String, Object>, Integer> onHand) {
        Map<String, Object> item = new LinkedHashMap<>(items.getOrDefault(sku, Map.of("sku", sku)));
        int count = onHand.apply(item);
        item.put("onHand", count);
        item.put("available", count);
        item.put("shortage", 0);
        items.put(sku, item);
        return item;
    }

    /// Replaces the profile if the ETag matches.
    ///
    /// @return whether it matched
    @SuppressWarnings("unchecked")
    boolean edit(@Nullable String ifMatch, Map<String, Object> profile) {
        if (!profileTag().equals(ifMatch)) {
            return false;
        }
        hours = (Map<String, Object>) profile.get("hours");
        licences = (List<Object>) profile.getOrDefault("licences", licences);
        phone = (String) profile.getOrDefault("phone", phone);
        edits++;
        return true;
    }

    /// Simulates another user's edit of a field that the page does not show.
    void editElsewhere() {
        edits++;
    }

    /// Simulates a chain's proposal of a new address.
    void propose() {
        isProposed = true;
    }

    /// Drops the offer from the first page, as if many orders had come since.
    void dropFromFirstPage(String offerId) {
        change(() -> oldOfferId = offerId);
    }

    String profileTag() {
        return "\"" + edits + "\"";
    }

    List<Object> licences() {
        return licences;
    }

    Map<String, Object> hours() {
        return hours;
    }

    Map<String, Object> profile() {
        Map<String, Object> profile = new LinkedHashMap<>();
        profile.put("id", ID);
        profile.put("name", "光明便利店南京东路步行街旗舰店");
        profile.put("address", "桂花巷");
        profile.put("phone", phone);
        profile.put("point", POINT);
        profile.put("timeZone", "Asia/Shanghai");
        profile.put("hours", hours);
        profile.put("capabilities", List.of());
        profile.put("reach", Map.of("radiusMetres", 1500));
        profile.put("licences", licences);
        if (isProposed) {
            profile.put(
                    "proposed", Map.of("address", "桂花巷 9 号", "point", POINT, "licences", licences, "state", "waiting"));
        }
        profile.put("preparationSeconds", 300);
        profile.put("loadCap", 10);
        profile.put("autoAccept", false);
        profile.put("safetyStock", 0);
        profile.put("availability", availability);
        profile.put("version", 1);
        profile.put("registeredAt", "2026-11-23T08:00:00Z");
        return profile;
    }

    /// Returns the store as a list shows it.
    Map<String, Object> summary() {
        Map<String, Object> summary = profile();
        summary.keySet().retainAll(List.of("id", "name", "address", "phone", "point"));
        return summary;
    }

    Map<String, Object> availability() {
        return availability;
    }

    Map<String, Object> item(String sku) {
        return items.getOrDefault(sku, Map.of());
    }

    List<Map<String, Object>> offersIn(String state) {
        return offers.stream().filter(offer -> state.equals(offer.get("state"))).toList();
    }

    /// Returns the result of a file with milk at a fifth of its price, a new item and an invalid line.
    ///
    /// @param isImport false for a dry run
    Map<String, Object> importResult(boolean isImport, String query) {
        boolean isInFen = query.contains("priceUnit=minor");
        if (isImport) {
            setItem("milk-1l", item -> {
                item.put("price", money(250));
                return (int) item.get("onHand");
            });
        }
        Map<String, Object> move =
                Map.of("sku", "milk-1l", "name", "全脂牛奶 1 升", "before", money(1250), "after", money(isInFen ? 3 : 250));
        return Map.of(
                "id",
                ID,
                "state",
                "finished",
                "lines",
                3,
                "accepted",
                2,
                "rejected",
                1,
                "errors",
                List.of(Map.of("line", 4, "field", "sku", "code", "was_number", "message", "条码变成了数字")),
                "ignoredColumns",
                List.of("备注"),
                "priceUnit",
                isInFen ? "minor" : "major",
                "changes",
                Map.of("added", 1, "absent", 0, "priceMoves", 1, "prices", List.of(move)),
                "startedAt",
                clock.instant().toString());
    }

    /// A search returns at once. The full list of a big store blocks for the whole test.
    List<Map<String, Object>> items(String query) {
        Matcher search = SEARCH.matcher(query);
        if (search.find()) {
            String wanted = search.group(2);
            return items.values().stream()
                    .filter(item -> wanted.equals(item.get("barcode"))
                            || String.valueOf(item.get("name")).contains(wanted))
                    .toList();
        }
        while (isBig) {
            LockSupport.parkNanos(1_000_000);
        }
        return List.copyOf(items.values());
    }

    List<Map<String, Object>> deliveries() {
        return List.copyOf(deliveries);
    }

    /// Long-polls the offers.
    ///
    /// @param etag the version that the page has seen
    /// @return the offers, newest first, once they differ or the time is over
    OfferSnapshot offersAfter(String etag, int waitSeconds) throws InterruptedException {
        lock.lock();
        try {
            long left = TimeUnit.SECONDS.toNanos(waitSeconds);
            while (etag.equals(tag()) && left > 0) {
                left = changed.awaitNanos(left);
            }
            return new OfferSnapshot(
                    tag(),
                    offers.stream()
                            .filter(offer -> !offer.get("id").equals(oldOfferId))
                            .<Map<String, Object>>map(LinkedHashMap::new)
                            .toList());
        } finally {
            lock.unlock();
        }
    }

    private String tag() {
        return "\"" + version + "\"";
    }

    record OfferSnapshot(String tag, List<Map<String, Object>> offers) {}
}
