package io.yike.recycling;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/// Creates test points, devices, crews and pickups through the service's public API.
final class RecyclingFixture {

    static final UUID PHOTO = UUID.fromString("0199b3a0-0000-7000-8000-0000000000f1");

    private final ApiClient api;
    private final MutableClock clock;

    RecyclingFixture(ApiClient api, MutableClock clock) {
        this.api = api;
        this.clock = clock;
    }

    /// A bin with its device.
    record Bin(UUID pointId, UUID deviceId) {}

    ApiClient operator() {
        return api.as(Tokens.operator());
    }

    ApiClient device(UUID deviceId) {
        return api.as(Tokens.caller(Role.DEVICE, "device:" + deviceId));
    }

    ApiClient resident(UUID residentId) {
        return api.as(Tokens.caller(Role.RESIDENT, "resident:" + residentId));
    }

    Instant now() {
        return clock.instant();
    }

    void pass(Duration time) {
        clock.advance(time);
    }

    static Map<String, Object> newPoint() {
        return Map.of(
                "name",
                "Compound gate",
                "place",
                Map.of("lat", 31.2304, "lng", 121.4737, "datum", "gcj02"),
                "streams",
                List.of(
                        Map.of("material", "plastic", "volumeLitres", 240),
                        Map.of("material", "paper", "volumeLitres", 1100)));
    }

    UUID point() {
        return id(operator().post("/v1/recycling-points", newPoint()), "/pointId");
    }

    Bin bin() {
        UUID pointId = point();
        return new Bin(pointId, device(pointId, "plastic"));
    }

    UUID device(UUID pointId, String material) {
        return id(
                operator()
                        .post(
                                "/v1/recycling-points/" + pointId + "/devices?replace=true",
                                Map.of("material", material)),
                "/deviceId");
    }

    /// Sets the price of plastic to ¥1.20 per kilogram, whatever another test has set.
    void setPlasticPrice() {
        Instant from = now().plusSeconds(30);
        ApiResponse answer = operator().post("/v1/material-prices", price(120, from));
        if (answer.code().equals("valid_from_not_last")) {
            clock.advance(Duration.ofDays(40));
            assertThat(operator()
                            .post("/v1/material-prices", price(120, now().plusSeconds(30)))
                            .status())
                    .isEqualTo(201);
        } else {
            assertThat(answer.status()).isEqualTo(201);
        }
        clock.advance(Duration.ofSeconds(31));
    }

    static Map<String, Object> price(long amount, Instant from) {
        return Map.of(
                "material",
                "plastic",
                "perKilogram",
                Map.of("amount", amount, "currency", "CNY"),
                "perPiece",
                money(0),
                "validFrom",
                from.toString());
    }

    ApiResponse open(UUID residentId, UUID pointId) {
        return resident(residentId).post("/v1/drop-offs", Map.of("pointId", pointId, "material", "plastic"));
    }

    /// Starts a drop-off, enters its code at the bin, and returns its id.
    UUID opened(Bin bin, UUID residentId) {
        ApiResponse dropOff = open(residentId, bin.pointId());
        assertThat(dropOff.status()).as(dropOff.body()).isEqualTo(201);
        ApiResponse opening = device(bin.deviceId())
                .post("/v1/devices/" + bin.deviceId() + "/openings", Map.of("code", dropOff.text("/code")));
        assertThat(opening.status()).as(opening.body()).isEqualTo(200);
        return id(opening, "/dropOffId");
    }

    Map<String, Object> weight(UUID dropOffId, long grams, String... barcodes) {
        return Map.of(
                "dropOffId",
                dropOffId,
                "weightGrams",
                grams,
                "barcodes",
                List.of(barcodes),
                "weighedAt",
                now().toString());
    }

    ApiResponse weigh(Bin bin, UUID dropOffId, long grams, String... barcodes) {
        return device(bin.deviceId())
                .post("/v1/devices/" + bin.deviceId() + "/weigh-ins", weight(dropOffId, grams, barcodes));
    }

    /// Makes a whole drop-off, and returns the id of its weigh-in.
    UUID weighed(Bin bin, UUID residentId, long grams, String... barcodes) {
        ApiResponse answer = weigh(bin, opened(bin, residentId), grams, barcodes);
        assertThat(answer.status()).as(answer.body()).isEqualTo(201);
        return id(answer, "/weighInId");
    }

    ApiResponse credit(UUID residentId) {
        return resident(residentId).get("/v1/residents/" + residentId + "/credit");
    }

    ApiResponse reportReadings(Bin bin, Instant sentAt, List<Map<String, Object>> readings) {
        return device(bin.deviceId())
                .post(
                        "/v1/devices/" + bin.deviceId() + "/readings",
                        Map.of("sentAt", sentAt.toString(), "readings", readings));
    }

    ApiResponse reportReadings(Bin bin, Map<String, Object> reading) {
        return reportReadings(bin, now(), List.of(reading));
    }

    // ---- crews

    ApiClient crew(UUID crewId) {
        return api.as(Tokens.caller(Role.CREW, "crew:" + crewId));
    }

    static Map<String, Object> newPlant() {
        return Map.of("name", "North plant", "place", Map.of("lat", 31.26, "lng", 121.49));
    }

    Map<String, Object> crewBody(Map<String, Object> with) {
        Map<String, Object> body = new HashMap<>(Map.of(
                "name",
                "North 1",
                "depot",
                Map.of("lat", 31.25, "lng", 121.48),
                "shiftStart",
                "07:00",
                "shiftEnd",
                "17:00",
                "maxKilograms",
                8000,
                "maxLitres",
                24000,
                "materials",
                List.of("paper", "plastic"),
                "skills",
                List.of("bulky", "appliance", "two_persons")));
        body.put("plantId", id(operator().post("/v1/plants", newPlant()), "/plantId"));
        body.putAll(with);
        return body;
    }

    UUID newCrew(Map<String, Object> with) {
        return id(operator().post("/v1/crews", crewBody(with)), "/crewId");
    }

    UUID startedCrew() {
        return startedCrew(Map.of());
    }

    UUID startedCrew(Map<String, Object> with) {
        UUID crewId = newCrew(with);
        assertThat(crew(crewId).post("/v1/crews/" + crewId + "/shift/start").text("/shift"))
                .isEqualTo("started");
        return crewId;
    }

    /// Builds a hand-over from a plant to a processor.
    static Map<String, Object> handOver(UUID plantId, String stream, long accepted, long refused) {
        Map<String, Object> body = new HashMap<>(Map.of(
                "giverKind",
                "plant",
                "giverId",
                plantId,
                "takerKind",
                "processor",
                "takerId",
                UUID.randomUUID(),
                "stream",
                stream,
                "acceptedGrams",
                accepted,
                "refusedGrams",
                refused,
                "place",
                Map.of("lat", 31.26, "lng", 121.49)));
        if (refused > 0) {
            body.put("reason", "too wet");
        }
        return body;
    }

    ApiResponse removeBin(UUID pointId, String material) {
        var bin = operator()
                .get("/v1/recycling-points/" + pointId)
                .json()
                .path("bins")
                .valueStream()
                .filter(each -> each.path("material").asString().equals(material))
                .findFirst()
                .orElseThrow();
        return operator().delete("/v1/bins/" + bin.path("binId").asString());
    }

    static Map<String, Object> collected(long grams) {
        return Map.of("outcome", "collected", "weightGrams", grams);
    }

    static Map<String, Object> failed(String outcome) {
        return Map.of("outcome", outcome, "reason", "the gate is shut", "photoIds", List.of(PHOTO));
    }

    /// Creates a bin with a device at the given place.
    Bin bin(Map<String, Object> place) {
        Map<String, Object> point = new HashMap<>(newPoint());
        point.put("place", place);
        UUID pointId = id(operator().post("/v1/recycling-points", point), "/pointId");
        return new Bin(pointId, device(pointId, "plastic"));
    }

    // ---- pickups

    /// Fills the catalogue: a working fridge earns ¥50, a sofa costs ¥30, and a chair costs ¥5.
    void catalogue() {
        put("fridge", newItem("Refrigerator", "appliance", terms("working", 0, 5000), terms("broken", 1500, 0)));
        put("sofa", newItem("Sofa", "bulky", terms("broken", 3000, 0)));
        put("chair", newItem("Chair", "bulky", terms("broken", 500, 0)));
        standbyCrew();
    }

    /// Makes sure that some crew can serve any pickup. It never starts its shift, so it gets no route by day.
    void standbyCrew() {
        if (!operator().get("/v1/crews").body().contains("Standby")) {
            newCrew(Map.of("name", "Standby", "shiftStart", "00:00", "shiftEnd", "24:00", "materials", List.of()));
        }
    }

    private void put(String code, Map<String, Object> item) {
        assertThat(putItem(code, item).status()).isEqualTo(200);
    }

    /// Creates the item, or replaces the one that another test has left.
    ApiResponse putItem(String code, Map<String, Object> item) {
        String path = "/v1/pickup-items/" + code;
        ApiResponse stored = operator().get(path);
        return (stored.status() == 200 ? operator().withHeader("If-Match", stored.header("ETag")) : operator())
                .put(path, item);
    }

    static Map<String, Object> newItem(String name, String kind, Object... terms) {
        return Map.of(
                "name",
                name,
                "kind",
                kind,
                "litres",
                600,
                "weightGrams",
                65_000,
                "twoPersons",
                false,
                "terms",
                List.of(terms));
    }

    static Map<String, Object> terms(String condition, long price, long credit) {
        return Map.of("condition", condition, "price", money(price), "credit", money(credit));
    }

    static Map<String, Object> money(long amount) {
        return Map.of("amount", amount, "currency", "CNY");
    }

    static Map<String, Object> refund(long amount) {
        return Map.of("refund", money(amount));
    }

    /// Opens a slot of four hours that starts after `in`.
    UUID slot(Duration in, int capacity) {
        return id(
                operator().post("/v1/pickup-slots", newSlot(now().plus(in), Duration.ofHours(4), capacity)), "/slotId");
    }

    static Map<String, Object> newSlot(Instant start, Duration length, int capacity) {
        return Map.of(
                "window",
                Map.of("start", start.toString(), "end", start.plus(length).toString()),
                "capacity",
                capacity);
    }

    static Map<String, Object> item(String code, String condition, int quantity) {
        return Map.of("code", code, "condition", condition, "quantity", quantity);
    }

    static Map<String, Object> itemLocation(int floor, boolean lift) {
        return Map.of("floor", floor, "lift", lift, "where", "inside", "assisted", false);
    }

    static Map<String, Object> newPickup(UUID slotId, Object... items) {
        return Map.of(
                "place",
                Map.of("lat", 31.2304, "lng", 121.4737),
                "address",
                "Lane 88, house 5, room 301",
                "standing",
                itemLocation(0, true),
                "items",
                List.of(items),
                "slotId",
                slotId);
    }

    ApiResponse request(UUID residentId, UUID slotId, Object... items) {
        standbyCrew();
        return resident(residentId).post("/v1/pickups", newPickup(slotId, items));
    }

    ApiResponse confirm(UUID residentId, UUID pickupId, String payment) {
        return resident(residentId).post("/v1/pickups/" + pickupId + "/confirm", Map.of("payment", payment));
    }

    UUID booked(UUID residentId, UUID slotId, String payment, Object... items) {
        UUID pickupId = id(request(residentId, slotId, items), "/pickupId");
        ApiResponse booked = confirm(residentId, pickupId, payment);
        assertThat(booked.status()).as(booked.body()).isEqualTo(200);
        return pickupId;
    }

    /// Advances the clock to the start of the pickup's slot, and returns the pickup's id.
    UUID advanceToSlot(UUID pickupId) {
        String start = operator().get("/v1/pickups/" + pickupId).text("/window/start");
        if (!start.isEmpty() && now().isBefore(Instant.parse(start))) {
            clock.advance(Duration.between(now(), Instant.parse(start)));
        }
        return pickupId;
    }

    static UUID id(ApiResponse answer, String pointer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return UUID.fromString(answer.text(pointer));
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(45))
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(assertion);
    }
}
