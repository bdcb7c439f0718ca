package io.yike.pages;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Fakes dispatch-service for one courier with one delivery.
final class FakeCourier {

    static final String ID = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01";
    static final String ORDER = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901";
    static final String BAG_CODE = "481936";
    static final String RECIPIENT_CODE = "704215";

    static final String DELIVERY = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01";
    private static final Pattern ACTION = Pattern.compile("/v1/deliveries/[^/]+/([a-z-]+)");
    private static final Map<String, Object> STORE = Map.of("lat", 31.2304, "lng", 121.4737, "datum", "wgs84");
    private static final Map<String, Object> HOME = Map.of("lat", 31.2321, "lng", 121.4781, "datum", "wgs84");

    /// The failure reasons for which the recipient is at fault.
    private static final Set<Object> RECIPIENT_FAULTS =
            Set.of("recipient_unreachable", "recipient_refused", "wrong_address", "cannot_pay");

    private final Clock clock;
    private boolean isOnShift;
    private boolean isOffered;
    private String state = "";
    private boolean isWellPlaced = true;

    /// The vehicle that the courier has set.
    volatile Object vehicle = "e_bike";

    /// The locker cell that the delivery goes to, if any.
    private @Nullable Map<String, Object> cell;

    /// Whether the delivery is in the list of those that the courier can take.
    volatile boolean isListed;

    /// Whether the offer stays open after its time.
    volatile boolean isKeptOpen;

    /// Whether the recipient has to pay.
    volatile boolean isUnpaid;

    /// Fields that a test adds to the delivery or replaces.
    final Map<String, Object> fields = new ConcurrentHashMap<>();

    /// The body of the last step that was taken.
    volatile Map<String, Object> lastBody = Map.of();

    /// Whether opening the cell is the hand-over.
    private boolean endsByOpening;

    /// The actions that were accepted, in order.
    final List<String> actions = new CopyOnWriteArrayList<>();

    FakeCourier(Clock clock) {
        this.clock = clock;
    }

    void offer() {
        isOffered = true;
    }

    /// Makes the next-task response suggest waiting at the store.
    void suggestWaitingPlace() {
        isWellPlaced = false;
    }

    void assignDelivery(String next) {
        isOnShift = true;
        state = next;
    }

    void assignLockerDelivery(boolean ends) {
        assignDelivery("at_dropoff");
        endsByOpening = ends;
        cell = Map.of("facilityName", "河边的柜子", "cell", "A-07", "point", HOME);
    }

    private String in(int minutes) {
        return clock.instant().plus(Duration.ofMinutes(minutes)).toString();
    }

    /// Returns the response body, or null for an unknown path.
    ///
    /// @throws RejectedException for a wrong code or missing proof
    @Nullable Object respond(String method, String path, Map<String, Object> body) {
        Matcher action = ACTION.matcher(path);
        if (path.endsWith("/next-task")) {
            if (isOffered) {
                return Map.of("kind", "offer", "offer", offered("open"));
            }
            return isWellPlaced
                    ? Map.of("kind", "none")
                    : Map.of("kind", "none", "waitAt", Map.of("storeId", FakeStore.ID, "point", STORE));
        } else if (path.endsWith("/open-deliveries")) {
            return Map.of("items", isListed ? List.of(openDelivery()) : List.of());
        } else if (path.endsWith("/take")) {
            isListed = false;
            state = "assigned";
            return delivery();
        } else if (path.endsWith("/trip")) {
            return Map.of("courierId", ID, "stops", stops());
        } else if (path.endsWith("/positions")) {
            return Map.of("accepted", 1, "ignored", 0);
        } else if (path.startsWith("/v1/courier-offers/")) {
            isOffered = false;
            if (path.endsWith("/decline")) {
                return offered("declined");
            }
            state = "assigned";
            return delivery();
        } else if (path.startsWith("/v1/couriers/")) {
            isOnShift |= path.endsWith("/start");
            vehicle = body.getOrDefault("vehicle", vehicle);
            return courier();
        } else if (path.endsWith("/recipient")) {
            return Map.of(
                    "point",
                    HOME,
                    "details",
                    Map.of("name", "林女士", "phone", "+8613800000000", "address", "宁海路 88 号 3 幢 502", "note", "按两次门铃"));
        } else if (action.matches() && method.equals("POST")) {
            return applyAction(action.group(1), body);
        }
        return path.startsWith("/v1/deliveries/") ? delivery() : null;
    }

    static final class RejectedException extends RuntimeException {

        final String code;

        RejectedException(String code) {
            super(code);
            this.code = code;
        }
    }

    private Object applyAction(String action, Map<String, Object> body) {
        if (!BAG_CODE.equals(body.getOrDefault("bagCode", BAG_CODE))
                || !RECIPIENT_CODE.equals(body.getOrDefault("recipientCode", RECIPIENT_CODE))) {
            throw new RejectedException("wrong_code");
        }
        if (action.equals("fail")
                && RECIPIENT_FAULTS.contains(body.getOrDefault("reason", ""))
                && !body.containsKey("photoId")
                && !body.containsKey("calledAt")) {
            throw new RejectedException("photo_or_call_required");
        }
        lastBody = body;
        actions.add(action);
        if (action.equals("photos")) {
            return Map.of("photoId", "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a01");
        }
        if (action.equals("open-cell") && cell != null) {
            Map<String, Object> opened = new LinkedHashMap<>(cell);
            opened.put("openedAt", in(0));
            cell = opened;
            state = endsByOpening ? "delivered" : state;
            return opened;
        }
        state = Map.of(
                        "arrive-at-pickup", "at_pickup",
                        "pick-up", "picked_up",
                        "arrive-at-dropoff", "at_dropoff",
                        "hand-over", "delivered",
                        "withdraw", "pending",
                        "fail", "returning")
                .getOrDefault(action, state);
        return delivery();
    }

    private Map<String, Object> courier() {
        return Map.of(
                "courierId",
                ID,
                "name",
                "陈",
                "capacity",
                3,
                "onShift",
                isOnShift,
                "openDeliveries",
                1,
                "vehicle",
                vehicle,
                "coolBox",
                true);
    }

    private Map<String, Object> openDelivery() {
        Map<String, Object> open = delivery();
        open.keySet()
                .retainAll(List.of("deliveryId", "storeId", "pickup", "dropoff", "readyAt", "promiseAt", "collect"));
        open.put("rideMetres", 1840);
        open.put("pay", FakeStore.money(850));
        open.put("load", Map.of("weightGrams", 2600, "volumeMillilitres", 2400, "cold", true, "urgent", false));
        return open;
    }

    private Map<String, Object> offered(String offerState) {
        Map<String, Object> offer = openDelivery();
        offer.put("offerId", "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2f01");
        offer.put("orderId", ORDER);
        offer.put("state", offerState);
        offer.put("addedSeconds", 360);
        offer.put("pickupEta", in(3));
        offer.put("dropoffEta", in(9));
        offer.put("offeredAt", clock.instant().minusSeconds(10).toString());
        offer.put("expiresAt", clock.instant().plusSeconds(20).toString());
        if (isKeptOpen) {
            offer.put("keptOpen", true);
        }
        return offer;
    }

    private Map<String, Object> delivery() {
        Map<String, Object> delivery = new LinkedHashMap<>();
        delivery.put("deliveryId", DELIVERY);
        delivery.put("orderId", ORDER);
        delivery.put("storeId", FakeStore.ID);
        delivery.put("state", state.isEmpty() ? "pending" : state);
        delivery.put("pickup", STORE);
        delivery.put("dropoff", HOME);
        delivery.put("rideMetres", 1840);
        delivery.put("ready", true);
        delivery.put("readyAt", in(4));
        delivery.put("promiseAt", in(12));
        delivery.put("unreachable", "leave_at_door");
        if (isUnpaid) {
            delivery.put("collect", Map.of("method", "cash", "amount", FakeStore.money(1240)));
        }
        if (cell != null) {
            delivery.put("cell", cell);
        }
        delivery.put("number", 12);
        delivery.put("items", List.of(Map.of("sku", "milk-1l", "name", "全脂牛奶 1 升", "quantity", 2)));
        delivery.putAll(fields);
        return delivery;
    }

    private List<Object> stops() {
        List<Object> stops = new ArrayList<>();
        List<Object> delivery = List.of(Map.of(
                "deliveryId",
                DELIVERY,
                "orderId",
                ORDER,
                "state",
                state,
                "ready",
                true,
                "readyAt",
                in(4),
                "promiseAt",
                in(12)));
        if (List.of("assigned", "at_pickup").contains(state)) {
            stops.add(Map.of(
                    "kind",
                    "pickup",
                    "point",
                    STORE,
                    "storeId",
                    FakeStore.ID,
                    "arrivalEta",
                    in(3),
                    "deliveries",
                    delivery));
        }
        if (List.of("assigned", "at_pickup", "picked_up", "at_dropoff").contains(state)) {
            stops.add(Map.of("kind", "dropoff", "point", HOME, "arrivalEta", in(9), "deliveries", delivery));
        }
        if (state.equals("returning")) {
            stops.add(Map.of(
                    "kind",
                    "bring_back",
                    "point",
                    STORE,
                    "storeId",
                    FakeStore.ID,
                    "arrivalEta",
                    in(9),
                    "deliveries",
                    delivery));
        }
        return stops;
    }
}
