package io.yike.recycling;

import static io.yike.kit.testing.AccessWalk.severalTimes;
import static io.yike.kit.testing.OwnersCall.by;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.FakeWallet;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.payments.Money;
import io.yike.recycling.credit.CreditLedger;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

/// Checks the access rules of every operation by calling it in every role.
@ServiceTest
@Import(FakeWallet.Offered.class)
class RecyclingAccessIT {

    private static final Caller OPERATOR = Tokens.operator();

    @DynamicPropertySource
    static void identity(DynamicPropertyRegistry properties) {
        SimulatedIdentity.start(properties);
    }

    @Autowired
    private ApiClient api;

    @Autowired
    private MutableClock clock;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private CreditLedger creditLedger;

    @Autowired
    private TransactionTemplate transaction;

    @TestFactory
    List<DynamicNode> enforcesTheAccessRulesOfEveryOperation() {
        RecyclingFixture city = new RecyclingFixture(api, clock);
        city.setPlasticPrice();
        AccessWalk walk = new AccessWalk(api);
        points(walk, city);
        bins(walk, city);
        setup(walk, city);
        devices(walk, city);
        sensors(walk, city);
        residents(walk, city);
        operators(walk, city);
        city.catalogue();
        pickups(walk, city);
        support(walk, city);
        crews(walk, city);
        corrections(walk, city);
        custody(walk, city);
        accounts(walk, city);
        longLists(walk, city);
        return walk.on("listPrices")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/material-prices"))
                .tests();
    }

    private void longLists(AccessWalk walk, RecyclingFixture city) {
        Map<String, Object> sofa = RecyclingFixture.item("sofa", "broken", 1);
        walk.on("listPointDevices")
                .withRows(() -> {
                    UUID pointId = city.point();
                    city.operator()
                            .post(
                                    "/v1/recycling-points/" + pointId + "/bins",
                                    Map.of("materialCode", "glass", "volumeLitres", 2500));
                    List.of("plastic", "paper", "glass").forEach(material -> city.device(pointId, material));
                    return by(OPERATOR).get("/v1/recycling-points/" + pointId + "/devices");
                })
                .on("listRefusedTelemetry")
                .withRows(() -> {
                    SensorServer server = SensorServer.create(city, "custom");
                    severalTimes(_ -> {
                        server.send("{\"id\": \"a1\"}");
                        city.pass(Duration.ofDays(1));
                    });
                    return by(OPERATOR).get("/v1/refused-telemetry");
                })
                .on("listCreditEntries")
                .withRows(() -> {
                    UUID resident = UUID.randomUUID();
                    severalTimes(_ -> city.weighed(city.bin(), resident, 1000));
                    return by(OPERATOR).get("/v1/residents/" + resident + "/credit/entries");
                })
                .on("listUnderWay")
                .withRows(() -> {
                    UUID resident = UUID.randomUUID();
                    severalTimes(i -> city.booked(resident, city.slot(Duration.ofDays(3 + i), 1), "at_door", sofa));
                    return by(Tokens.service()).get("/v1/residents/" + resident + "/under-way");
                })
                .on("listPickupSlots")
                .withRows(() -> {
                    severalTimes(_ -> city.slot(Duration.ofDays(3), 1));
                    return by(OPERATOR).get("/v1/pickup-slots");
                })
                .on("listHolidayPickups")
                .withRows(() -> {
                    UUID slot = city.slot(Duration.ofDays(3), 9);
                    severalTimes(_ -> city.booked(UUID.randomUUID(), slot, "at_door", sofa));
                    return by(OPERATOR)
                            .get("/v1/holiday-pickups?dates=" + today(city).plusDays(3));
                })
                .on("listPickupChanges")
                .withRows(() -> {
                    String path = "/v1/pickups/"
                            + city.booked(UUID.randomUUID(), city.slot(Duration.ofDays(3), 1), "at_door", sofa);
                    severalTimes(i -> city.operator()
                            .post(path + "/amend", Map.of("slotId", city.slot(Duration.ofDays(4 + i), 1))));
                    return by(OPERATOR).get(path + "/changes");
                })
                .on("listPickupAdjustments")
                .withRows(() -> {
                    UUID resident = UUID.randomUUID();
                    String path = "/v1/pickups/"
                            + city.advanceToSlot(
                                    city.booked(resident, city.slot(Duration.ofHours(3), 1), "at_door", sofa));
                    city.operator().post(path + "/outcome", Map.of("outcome", "collected"));
                    severalTimes(_ -> city.operator()
                            .post(
                                    path + "/adjustments",
                                    Map.of(
                                            "from",
                                            "city",
                                            "to",
                                            "credit:" + resident,
                                            "amount",
                                            RecyclingFixture.money(1),
                                            "reason",
                                            "Sorry")));
                    return by(OPERATOR).get(path + "/adjustments");
                })
                .on("listFinishedStops")
                .withRows(() -> {
                    UUID crewId = city.startedCrew();
                    severalTimes(_ -> city.operator()
                            .post(
                                    "/v1/stops/"
                                            + stopOf(city, crewId, "arrived").stopId() + "/finish",
                                    RecyclingFixture.collected(1000)));
                    return by(OPERATOR).get("/v1/crews/" + crewId + "/finished-stops");
                })
                .on("listPlantEntries")
                .withRows(() -> {
                    UUID plantId = plantWith(city, 1000);
                    severalTimes(_ -> city.operator()
                            .post("/v1/custody-entries", RecyclingFixture.handOver(plantId, "plastic", 100, 0)));
                    return by(OPERATOR).get("/v1/plants/" + plantId + "/custody-entries");
                })
                .on("getRecyclingAccountStatement")
                .withRows(() -> by(OPERATOR)
                        .get("/v1/recycling-accounts/%s/statement?from=%s&to=%2$s"
                                .formatted(crewWithTransfers(city), today(city))))
                .on("listRecyclingTransfers")
                .withRows(() -> by(OPERATOR).get("/v1/recycling-transfers?party=" + crewWithTransfers(city)))
                .on("listDueBins")
                .withRows(() -> {
                    String path = "/v1/collection-day/bins";
                    severalTimes(_ -> city.reportReadings(
                            city.bin(), Map.of("measuredAt", city.now().toString(), "fillPercent", 95)));
                    Awaitility.await()
                            .until(() -> city.operator()
                                    .get(path)
                                    .json()
                                    .path("items")
                                    .has(2));
                    return by(OPERATOR).get(path);
                })
                .on("listDayPoints")
                .withRows(() -> {
                    severalTimes(_ -> city.point());
                    return by(OPERATOR).get("/v1/collection-day/points");
                })
                .on("listCrewDependents")
                .withRows(() -> {
                    Map<String, Object> island = Map.of("lat", 20.0, "lng", 110.0);
                    UUID crewId = city.newCrew(Map.of("depot", island, "shiftStart", "00:00", "shiftEnd", "23:59"));
                    Map<String, Object> pickup =
                            new HashMap<>(RecyclingFixture.newPickup(city.slot(Duration.ofDays(3), 9), sofa));
                    pickup.put("place", island);
                    severalTimes(_ -> {
                        UUID resident = UUID.randomUUID();
                        String id = city.resident(resident)
                                .post("/v1/pickups", pickup)
                                .text("/pickupId");
                        city.confirm(resident, UUID.fromString(id), "at_door");
                    });
                    return by(OPERATOR).get("/v1/crews/" + crewId + "/dependents");
                })
                .on("listDropOffsInProgress")
                .hasFewRows("a resident has at most one")
                .on("listPickupCheckouts")
                .hasFewRows("a resident opens a second checkout only to change the payment method");
    }

    private static LocalDate today(RecyclingFixture city) {
        return LocalDate.ofInstant(city.now(), ZoneId.of("Asia/Shanghai"));
    }

    private String crewWithTransfers(RecyclingFixture city) {
        String party = "crew:" + city.newCrew(Map.of());
        severalTimes(_ -> {
            transaction.executeWithoutResult(
                    _ -> creditLedger.payPickupAtDoor(UUID.randomUUID(), party, new Money(100, "CNY")));
            city.operator()
                    .post(
                            "/v1/recycling-transfers",
                            Map.of("party", party, "kind", "cash_hand_in", "amount", RecyclingFixture.money(100)));
        });
        return party;
    }

    private void accounts(AccessWalk walk, RecyclingFixture city) {
        String days = "?from=2026-11-01&to=2026-11-30";
        Map.of(
                        "getRecyclingAccount",
                        "accounts/%s",
                        "getRecyclingAccountStatement",
                        "accounts/%s/statement" + days,
                        "exportRecyclingAccountStatement",
                        "accounts/%s/statement-export" + days,
                        "listRecyclingTransfers",
                        "transfers?party=%s")
                .forEach((operation, path) -> walk.on(operation)
                        .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/recycling-" + path.formatted("city")))
                        .as(Role.CREW, () -> {
                            String party = "crew:" + city.newCrew(Map.of());
                            return by(Tokens.caller(Role.CREW, party)).get("/v1/recycling-" + path.formatted(party));
                        }));
        walk.on("listRecyclingAccounts").as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/recycling-accounts"));
        walk.on("reverseRecyclingTransfer").as(Role.OPERATOR, () -> {
            String party = "crew:" + city.newCrew(Map.of());
            transaction.executeWithoutResult(
                    _ -> creditLedger.payPickupAtDoor(UUID.randomUUID(), party, new Money(100, "CNY")));
            String id = city.operator()
                    .post(
                            "/v1/recycling-transfers",
                            Map.of("party", party, "kind", "cash_hand_in", "amount", RecyclingFixture.money(100)))
                    .text("/transferId");
            return by(OPERATOR).post("/v1/recycling-transfers/" + id + "/reversal", Map.of("reason", "Wrong crew"));
        });
        walk.on("recordRecyclingTransfer").as(Role.OPERATOR, () -> {
            String party = "crew:" + city.newCrew(Map.of());
            transaction.executeWithoutResult(
                    _ -> creditLedger.payPickupAtDoor(UUID.randomUUID(), party, new Money(100, "CNY")));
            return by(OPERATOR)
                    .post(
                            "/v1/recycling-transfers",
                            Map.of("party", party, "kind", "cash_hand_in", "amount", RecyclingFixture.money(100)));
        });
    }

    private static void points(AccessWalk walk, RecyclingFixture city) {
        walk.on("registerPoint")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/recycling-points", RecyclingFixture.newPoint()))
                .on("listPoints")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/recycling-points"))
                .on("getPoint")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/recycling-points/" + city.point()))
                .on("registerDevice")
                .free("binId", "bins belong to the city, not to a party")
                .free("networkId", "networks belong to the city, not to a party")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/recycling-points/" + city.point() + "/devices",
                                        Map.of("material", "paper")));
    }

    private static void bins(AccessWalk walk, RecyclingFixture city) {
        Supplier<String> bin = () -> "/v1/bins/"
                + city.operator().get("/v1/recycling-points/" + city.point()).text("/bins/0/binId");
        Map<String, Object> glass = Map.of("materialCode", "glass", "volumeLitres", 2500);
        Map.<String, Supplier<OwnersCall>>of(
                        "addBin", () -> by(OPERATOR).post("/v1/recycling-points/" + city.point() + "/bins", glass),
                        "editBin", () -> by(OPERATOR).put(bin.get(), glass),
                        "removeBin", () -> by(OPERATOR).delete(bin.get()),
                        "requestBinCollection", () -> by(OPERATOR).post(bin.get() + "/send-crew"),
                        "withdrawBinCollection", () -> by(OPERATOR).post(bin.get() + "/withdraw-request"),
                        "trustBinSensor", () -> by(OPERATOR).post(bin.get() + "/trust-sensor"),
                        "putMaterial", () -> by(OPERATOR).put("/v1/materials/cork", Map.of("material", "other")),
                        "deleteMaterial", () -> by(OPERATOR).delete("/v1/materials/cork"))
                .forEach((operation, call) -> walk.on(operation).as(Role.OPERATOR, call));
        walk.on("listMaterials").asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/materials"));
    }

    private static void setup(AccessWalk walk, RecyclingFixture city) {
        Map<String, Object> weekly =
                Map.of("days", List.of("sat"), "start", "09:00", "end", "13:00", "capacity", 8, "weeks", 1);
        walk.on("getRecyclingServices")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/recycling-services"))
                .on("setCurrentMaterialPrice")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .put("/v1/material-prices/metal", Map.of("perKilogram", RecyclingFixture.money(80))))
                .on("listPointDevices")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .get("/v1/recycling-points/" + city.bin().pointId() + "/devices"))
                .on("retireBinDevice")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR).post("/v1/devices/" + city.bin().deviceId() + "/retire"))
                .on("openWeeklyPickupSlots")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/pickup-slots/open-weekly", weekly))
                .on("getPickupHolidays")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/pickup-holidays"))
                .on("setPickupHolidays")
                .as(Role.OPERATOR, () -> by(OPERATOR).put("/v1/pickup-holidays", Map.of("followsHolidays", true)))
                .on("listHolidayPickups")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/holiday-pickups?dates=2027-01-01"))
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/holiday-pickups?dates=2027-01-01"))
                .on("editPickupSlot")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .put(
                                        "/v1/pickup-slots/" + city.slot(Duration.ofDays(3), 1),
                                        Map.of("capacity", 2, "closed", false)));
    }

    private static void sensors(AccessWalk walk, RecyclingFixture city) {
        Supplier<SensorServer> network = () -> SensorServer.create(city, "custom");
        Map<String, Object> definition = Map.of("name", "North", "preset", "chirpstack");
        walk.on("createSensorNetwork")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/sensor-networks", definition))
                .on("listSensorNetworks")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/sensor-networks"))
                .on("getSensorNetwork")
                .as(Role.OPERATOR, () -> by(OPERATOR).get(network.get().path()))
                .on("editSensorNetwork")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR).put(network.get().path(), definition).withHeader("If-Match", "\"1\""))
                .on("removeSensorNetwork")
                .as(Role.OPERATOR, () -> by(OPERATOR).delete(network.get().path()))
                .on("rotateSensorNetworkSecret")
                .as(Role.OPERATOR, () -> by(OPERATOR).post(network.get().path() + "/rotate-secret"))
                .on("receiveSensorUplink")
                .asThePublic(() -> {
                    SensorServer server = network.get();
                    return by(Tokens.withoutRoles())
                            .post(server.path() + "/uplinks", Map.of("id", "a1"))
                            .withHeader("X-Sensor-Secret", server.secret());
                });
    }

    private static void devices(AccessWalk walk, RecyclingFixture city) {
        walk.on("reportReadings")
                .as(Role.DEVICE, () -> {
                    RecyclingFixture.Bin bin = city.bin();
                    Map<String, Object> reading =
                            Map.of("measuredAt", city.now().toString(), "fillPercent", 10);
                    return byDevice(bin)
                            .post(
                                    "/v1/devices/" + bin.deviceId() + "/readings",
                                    Map.of("sentAt", city.now().toString(), "readings", List.of(reading)));
                })
                .on("getSigningKey")
                .as(Role.DEVICE, () -> {
                    RecyclingFixture.Bin bin = city.bin();
                    return byDevice(bin).get("/v1/devices/" + bin.deviceId() + "/signing-key");
                })
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR).get("/v1/devices/" + city.bin().deviceId() + "/signing-key"))
                .on("enterCode")
                .as(Role.DEVICE, () -> {
                    RecyclingFixture.Bin bin = city.bin();
                    String code = city.open(UUID.randomUUID(), bin.pointId()).text("/code");
                    return byDevice(bin).post("/v1/devices/" + bin.deviceId() + "/openings", Map.of("code", code));
                })
                .on("weighIn")
                .as(Role.DEVICE, () -> {
                    RecyclingFixture.Bin bin = city.bin();
                    RecyclingFixture.Bin other = city.bin();
                    return byDevice(bin)
                            .post(
                                    "/v1/devices/" + bin.deviceId() + "/weigh-ins",
                                    city.weight(city.opened(bin, UUID.randomUUID()), 1000))
                            .naming("dropOffId", city.opened(other, UUID.randomUUID()));
                });
    }

    private static OwnersCall byDevice(RecyclingFixture.Bin bin) {
        return by(Tokens.caller(Role.DEVICE, "device:" + bin.deviceId()));
    }

    private static void residents(AccessWalk walk, RecyclingFixture city) {
        walk.on("openDropOff")
                .as(
                        Role.RESIDENT,
                        () -> by(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()))
                                .post(
                                        "/v1/drop-offs",
                                        Map.of("pointId", city.bin().pointId(), "material", "plastic"))
                                .forThemselves())
                .free("binId", "a bin is open to every resident")
                .free("pointId", "a point is open to every resident");
        ofResident(walk, city, "getDropOff", (call, one) -> call.get("/v1/drop-offs/" + one.dropOffId()));
        walk.on("listDropOffsInProgress").as(Role.RESIDENT, () -> {
            UUID residentId = UUID.randomUUID();
            UUID dropOffId =
                    RecyclingFixture.id(city.open(residentId, city.bin().pointId()), "/dropOffId");
            return by(Tokens.caller(Role.RESIDENT, "resident:" + residentId))
                    .get("/v1/drop-offs")
                    .shows(dropOffId);
        });
        ofResident(walk, city, "getWeighIn", (call, one) -> call.get("/v1/weigh-ins/" + one.weighInId()));
        ofResident(
                walk,
                city,
                "listWeighIns",
                (call, one) -> call.get("/v1/weigh-ins?limit=200").shows(one.weighInId()));
        walk.on("listWeighIns").free("residentId", "a filter of what the caller sees anyway");
        walk.on("listWeighIns").free("pointId", "a filter of what the caller sees anyway");
        ofResident(walk, city, "getCredit", (call, one) -> call.get("/v1/residents/" + one.residentId() + "/credit"));
        ofResident(
                walk,
                city,
                "listCreditEntries",
                (call, one) -> call.get("/v1/residents/" + one.residentId() + "/credit/entries"));
        for (String known : List.of("under-way", "record")) {
            walk.on(known.equals("record") ? "getResidentRecord" : "listUnderWay")
                    .as(
                            Role.SERVICE,
                            () -> by(Tokens.service()).get("/v1/residents/" + UUID.randomUUID() + "/" + known));
        }
    }

    /// The ids of a resident's completed drop-off.
    private record Dropped(UUID residentId, String dropOffId, UUID weighInId) {}

    private static void ofResident(
            AccessWalk walk,
            RecyclingFixture city,
            String operationId,
            BiFunction<OwnersCall, Dropped, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.RESIDENT, () -> {
                    Dropped one = dropped(city);
                    return call.apply(by(Tokens.caller(Role.RESIDENT, "resident:" + one.residentId())), one);
                })
                .as(Role.OPERATOR, () -> call.apply(by(OPERATOR), dropped(city)));
    }

    private static Dropped dropped(RecyclingFixture city) {
        UUID residentId = UUID.randomUUID();
        UUID weighInId = city.weighed(city.bin(), residentId, 1000);
        String dropOffId = city.operator().get("/v1/weigh-ins/" + weighInId).text("/dropOffId");
        return new Dropped(residentId, dropOffId, weighInId);
    }

    private static void pickups(AccessWalk walk, RecyclingFixture city) {
        Duration later = Duration.ofDays(3);
        Map<String, Object> sofa = RecyclingFixture.item("sofa", "broken", 1);
        walk.on("putPickupItem")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .put(
                                        "/v1/pickup-items/table",
                                        RecyclingFixture.newItem(
                                                "Table", "bulky", RecyclingFixture.terms("broken", 900, 0))))
                .on("retirePickupItem")
                .as(Role.OPERATOR, () -> {
                    city.operator()
                            .put(
                                    "/v1/pickup-items/bench",
                                    RecyclingFixture.newItem(
                                            "Bench", "bulky", RecyclingFixture.terms("broken", 900, 0)));
                    return by(OPERATOR).post("/v1/pickup-items/bench/retire");
                })
                .on("getPickupItem")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/pickup-items/sofa"))
                .on("listPickupItems")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/pickup-items"))
                .on("importRecyclingList")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post("/v1/recycling-imports/items?trial=true", "name,fee\nPiano,90\n")
                                .ofType("text/csv"))
                .on("openPickupSlot")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/pickup-slots",
                                        RecyclingFixture.newSlot(city.now().plus(later), Duration.ofHours(4), 1)))
                .on("listPickupSlots")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/pickup-slots"))
                .on("closePickupSlot")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/pickup-slots/" + city.slot(later, 1) + "/close"))
                .on("quotePickup")
                .asThePublic(() -> by(Tokens.withoutRoles())
                        .post(
                                "/v1/pickup-quotes",
                                Map.of("items", List.of(sofa), "standing", RecyclingFixture.itemLocation(0, true))))
                .on("requestPickup")
                .as(
                        Role.RESIDENT,
                        () -> by(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()))
                                .post("/v1/pickups", RecyclingFixture.newPickup(city.slot(later, 20), sofa))
                                .forThemselves())
                .as(Role.AGENT, () -> {
                    UUID resident = UUID.randomUUID();
                    Map<String, Object> request = new HashMap<>(RecyclingFixture.newPickup(city.slot(later, 20), sofa));
                    request.put("residentId", resident);
                    return by(SimulatedIdentity.agentOf(resident))
                            .post("/v1/pickups", request)
                            .naming("residentId", UUID.randomUUID());
                })
                .free("slotId", "a slot is open to every resident");
        ofPickup(
                walk,
                city,
                "listPickups",
                (call, id) -> call.get("/v1/pickups?limit=200").shows(id));
        walk.on("listPickups").free("residentId", "a filter of what the caller sees anyway");
        ofPickup(walk, city, "getPickup", (call, id) -> call.get("/v1/pickups/" + id));
        ofPickup(walk, city, "listPickupChanges", (call, id) -> call.get("/v1/pickups/" + id + "/changes"));
        walk.on("getPickup")
                .as(
                        Role.SERVICE,
                        () -> by(Tokens.service())
                                .get("/v1/pickups/"
                                        + city.booked(
                                                UUID.randomUUID(),
                                                city.slot(Duration.ofDays(3), 1),
                                                "at_door",
                                                RecyclingFixture.item("sofa", "broken", 1))));
        ofPickup(
                walk,
                city,
                "amendPickup",
                (call, id) -> call.post("/v1/pickups/" + id + "/amend", Map.of("slotId", city.slot(later, 20))));
        walk.on("amendPickup").free("slotId", "a slot is open to every resident");
        ofPickup(walk, city, "listSlotsForPickup", (call, id) -> call.get("/v1/pickups/" + id + "/slots"));
        ofPickup(walk, city, "getPickupCancelTerms", (call, id) -> call.get("/v1/pickups/" + id + "/cancel-terms"));
        ofPickup(
                walk,
                city,
                "cancelPickup",
                (call, id) -> call.post("/v1/pickups/" + id + "/cancel", RecyclingFixture.refund(0)));
        for (Role role : List.of(Role.RESIDENT, Role.AGENT, Role.OPERATOR)) {
            walk.on("reportMissedPickup").as(role, () -> {
                UUID resident = UUID.randomUUID();
                UUID pickup = city.booked(resident, city.slot(Duration.ofHours(3), 1), "at_door", sofa);
                city.pass(Duration.ofHours(8));
                return by(callerFor(role, resident)).post("/v1/pickups/" + pickup + "/report-missed");
            });
        }
        for (Role role : List.of(Role.RESIDENT, Role.AGENT)) {
            walk.on("confirmPickup").as(role, () -> {
                UUID resident = UUID.randomUUID();
                UUID pickup = RecyclingFixture.id(city.request(resident, city.slot(later, 1), sofa), "/pickupId");
                return by(callerFor(role, resident))
                        .post("/v1/pickups/" + pickup + "/confirm", Map.of("payment", "at_door"));
            });
        }
        ofPickup(walk, city, "listPickupCheckouts", (call, id) -> call.get("/v1/pickups/" + id + "/checkouts"));
        walk.on("createPickupCheckout").as(Role.RESIDENT, () -> {
            UUID resident = UUID.randomUUID();
            String path = "/v1/pickups/"
                    + RecyclingFixture.id(city.request(resident, city.slot(later, 1), sofa), "/pickupId");
            city.resident(resident).post(path + "/confirm", Map.of("payment", "provider", "checkout", true));
            return by(callerFor(Role.RESIDENT, resident)).post(path + "/checkouts", FakeWallet.BY_QR_CODE);
        });
        walk.on("recordPickupOutcome")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/pickups/"
                                                + city.advanceToSlot(city.booked(
                                                        UUID.randomUUID(), city.slot(later, 1), "at_door", sofa))
                                                + "/outcome",
                                        Map.of("outcome", "collected")));
    }

    private static void support(AccessWalk walk, RecyclingFixture city) {
        Supplier<String> ended = () -> {
            UUID slot = city.slot(Duration.ofHours(3), 1);
            UUID pickup = city.booked(UUID.randomUUID(), slot, "at_door", RecyclingFixture.item("sofa", "broken", 2));
            city.operator().post("/v1/pickups/" + city.advanceToSlot(pickup) + "/outcome", CrewVisits.partly(1));
            return "/v1/pickups/" + pickup;
        };
        Map<String, Object> refund = Map.of("reason", "goodwill");
        Map.<String, Supplier<OwnersCall>>of(
                        "searchPickups", () -> by(OPERATOR).post("/v1/pickups/search", Map.of("text", "Lane 88")),
                        "previewPickupRefund", () -> by(OPERATOR).post(ended.get() + "/refund-previews", refund),
                        "refundPickup", () -> by(OPERATOR).post(ended.get() + "/refunds", refund),
                        "listPickupAdjustments", () -> by(OPERATOR).get(ended.get() + "/adjustments"),
                        "correctPickupOutcome",
                                () -> by(OPERATOR)
                                        .post(ended.get() + "/corrections", CrewVisits.correction("collected")))
                .forEach((operation, call) -> walk.on(operation).as(Role.OPERATOR, call));
        walk.on("adjustPickup").as(Role.OPERATOR, () -> {
            String path = ended.get();
            String credit = "credit:" + city.operator().get(path).text("/residentId");
            return by(OPERATOR)
                    .post(
                            path + "/adjustments",
                            Map.of(
                                    "from",
                                    "city",
                                    "to",
                                    credit,
                                    "amount",
                                    RecyclingFixture.money(1),
                                    "reason",
                                    "Sorry"));
        });
        walk.on("rebookPickup")
                .free("slotId", "slots belong to the city, not to a party")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        ended.get() + "/rebook",
                                        Map.of("slotId", city.slot(Duration.ofDays(1), 1), "reason", "Once more")));
        walk.on("cancelPickupSlots")
                .free("slotIds", "slots belong to the city, not to a party")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/pickup-slots/cancel",
                                        Map.of(
                                                "slotIds",
                                                List.of(city.slot(Duration.ofDays(1), 1)),
                                                "remedy",
                                                "cancel")));
        walk.on("cancelDropOff").as(Role.RESIDENT, () -> {
            Dropped one = dropped(city);
            return by(callerFor(Role.RESIDENT, one.residentId())).post("/v1/drop-offs/" + one.dropOffId() + "/cancel");
        });
    }

    private void corrections(AccessWalk walk, RecyclingFixture city) {
        Function<UUID, String> finishedStop = crewId -> {
            String stop = "/v1/stops/" + stopOf(city, crewId, "arrived").stopId();
            city.operator().post(stop + "/finish", RecyclingFixture.collected(1000));
            return stop;
        };
        ofCrew(
                walk,
                "suspendCrewShift",
                city::startedCrew,
                (call, id) -> call.post("/v1/crews/" + id + "/shift/suspend", Map.of("reason", "Flat tyre")));
        ofCrew(
                walk,
                "resumeCrewShift",
                city::startedCrew,
                (call, id) -> call.post("/v1/crews/" + id + "/shift/resume"));
        ofCrew(
                walk,
                "listFinishedStops",
                city::startedCrew,
                (call, id) -> call.get("/v1/crews/" + id + "/finished-stops"));
        ofCrew(
                walk,
                "correctStop",
                city::startedCrew,
                (call, id) -> call.post(finishedStop.apply(id) + "/corrections", CrewVisits.correction("refused")));
        walk.on("closeBinProblem")
                .as(Role.OPERATOR, () -> by(OPERATOR).post(finishedStop.apply(city.startedCrew()) + "/close-problem"));
        walk.on("listCrewDependents")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/crews/" + city.newCrew(Map.of()) + "/dependents"));
        walk.on("transferCrewLoad")
                .free("toCrewId", "only operators transfer, and to any crew")
                .as(Role.OPERATOR, () -> {
                    UUID crewId = city.startedCrew();
                    assertThat(finishedStop.apply(crewId)).isNotEmpty();
                    return by(OPERATOR)
                            .post("/v1/crews/" + crewId + "/transfer-load", Map.of("toCrewId", city.newCrew(Map.of())));
                });
    }

    /// Returns the caller for a role: the resident, their agent, or an operator.
    private static Caller callerFor(Role role, UUID resident) {
        return switch (role) {
            case OPERATOR -> OPERATOR;
            case AGENT -> SimulatedIdentity.agentOf(resident);
            default -> Tokens.caller(Role.RESIDENT, "resident:" + resident);
        };
    }

    /// Checks an operation on a booked pickup for its resident, their agent and an operator.
    private static void ofPickup(
            AccessWalk walk, RecyclingFixture city, String operationId, BiFunction<OwnersCall, UUID, OwnersCall> call) {
        for (Role role : List.of(Role.RESIDENT, Role.AGENT, Role.OPERATOR)) {
            walk.on(operationId).as(role, () -> {
                UUID resident = UUID.randomUUID();
                UUID pickup = city.booked(
                        resident,
                        city.slot(Duration.ofDays(3), 1),
                        "at_door",
                        RecyclingFixture.item("sofa", "broken", 1));
                return call.apply(by(callerFor(role, resident)), pickup);
            });
        }
    }

    private void crews(AccessWalk walk, RecyclingFixture city) {
        walk.on("registerPlant")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/plants", RecyclingFixture.newPlant()))
                .on("registerCrew")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/crews", city.crewBody(Map.of())))
                .free("plantId", "an operator may use any plant")
                .on("listCrews")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/crews").shows(city.newCrew(Map.of())))
                .on("listCollectionJobs")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .get("/v1/collection-jobs?limit=200")
                                .shows(stopOf(city, city.newCrew(Map.of()), "planned")
                                        .jobId()))
                .on("getCollectionDay")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/collection-day"))
                .on("listDueBins")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/collection-day/bins"))
                .on("listDayPoints")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/collection-day/points"))
                .on("planRoutes")
                .as(Role.OPERATOR, () -> {
                    stopPlanning(city);
                    return by(OPERATOR).post("/v1/route-plans");
                });
        for (Role role : List.of(Role.CREW, Role.PLANT, Role.OPERATOR)) {
            Caller caller =
                    role == Role.OPERATOR ? OPERATOR : Tokens.caller(role, role.claim() + ":" + UUID.randomUUID());
            walk.on("listPlants").as(role, () -> by(caller).get("/v1/plants"));
            walk.on("getPlant").as(role, () -> by(caller).get("/v1/plants/" + plant(city)));
        }
        String first = "\"1\"";
        walk.on("editPoint")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .withHeader("If-Match", first)
                                .put(
                                        "/v1/recycling-points/" + city.point(),
                                        Map.of("name", "Gate", "place", Map.of("lat", 31.2, "lng", 121.4))))
                .on("retirePoint")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/recycling-points/" + city.point() + "/retire"))
                .on("editPlant")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .withHeader("If-Match", first)
                                .put("/v1/plants/" + plant(city), RecyclingFixture.newPlant()))
                .on("retirePlant")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/plants/" + plant(city) + "/retire"))
                .on("editCrew")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .withHeader("If-Match", first)
                                .put("/v1/crews/" + city.newCrew(Map.of()), city.crewBody(Map.of())))
                .free("plantId", "an operator may use any plant")
                .on("retireCrew")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/crews/" + city.newCrew(Map.of()) + "/retire"));
        ofCrew(walk, "getCrew", () -> city.newCrew(Map.of()), (call, id) -> call.get("/v1/crews/" + id));
        ofCrew(
                walk,
                "startCrewShift",
                () -> city.newCrew(Map.of()),
                (call, id) -> call.post("/v1/crews/" + id + "/shift/start"));
        ofCrew(walk, "endCrewShift", city::startedCrew, (call, id) -> call.post("/v1/crews/" + id + "/shift/end"));
        ofCrew(walk, "getCrewRoute", city::startedCrew, (call, id) -> call.get("/v1/crews/" + id + "/route"));
        walk.on("unload").free("plantId", "a crew may unload at any plant");
        ofCrew(
                walk,
                "unload",
                () -> {
                    UUID crewId = city.startedCrew();
                    Planned stop = stopOf(city, crewId, "arrived");
                    city.operator().post("/v1/stops/" + stop.stopId() + "/finish", RecyclingFixture.collected(1000));
                    return crewId;
                },
                (call, id) -> call.post("/v1/crews/" + id + "/unload", Map.of()));
        ofCrew(
                walk,
                "arriveAtStop",
                city::startedCrew,
                (call, id) ->
                        call.post("/v1/stops/" + stopOf(city, id, "planned").stopId() + "/arrive"));
        ofCrew(
                walk,
                "finishStop",
                city::startedCrew,
                (call, id) -> call.post(
                        "/v1/stops/" + stopOf(city, id, "arrived").stopId() + "/finish",
                        RecyclingFixture.collected(1000)));
    }

    private void custody(AccessWalk walk, RecyclingFixture city) {
        for (Role role : List.of(Role.RESIDENT, Role.OPERATOR)) {
            walk.on("getCertificate").as(role, () -> certificate(city, role, ""));
            walk.on("getCertificatePage").as(role, () -> certificate(city, role, "/page"));
        }
        for (Role role : List.of(Role.PLANT, Role.OPERATOR)) {
            walk.on("listPlantEntries").as(role, () -> byPlant(role, plant(city), "/custody-entries"));
            walk.on("getPlantBalance").as(role, () -> byPlant(role, plant(city), "/balance"));
            walk.on("recordHandOver")
                    .as(role, () -> {
                        UUID plantId = plantWith(city, 1000);
                        return caller(role, plantId)
                                .post("/v1/custody-entries", RecyclingFixture.handOver(plantId, "plastic", 500, 0))
                                .naming("giverId", plantWith(city, 1000));
                    })
                    .free("takerId", "a giver may name any taker");
        }
        String period = "?from=2026-11-01&to=2026-11-30";
        walk.on("getCityFigures")
                .asEverybody(() -> by(Tokens.withoutRoles()).get("/v1/city-figures" + period))
                .on("getFiguresCsv")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/open-data/recycling.csv" + period))
                .on("getPointsGeoJson")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/open-data/recycling-points.geojson"));
    }

    private static OwnersCall certificate(RecyclingFixture city, Role role, String page) {
        UUID resident = UUID.randomUUID();
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofDays(3), 1), "at_door", RecyclingFixture.item("sofa", "broken", 1));
        city.operator().post("/v1/pickups/" + city.advanceToSlot(pickup) + "/outcome", Map.of("outcome", "collected"));
        return by(role == Role.OPERATOR ? OPERATOR : Tokens.caller(Role.RESIDENT, "resident:" + resident))
                .get("/v1/pickups/" + pickup + "/certificate" + page);
    }

    private static UUID plant(RecyclingFixture city) {
        return RecyclingFixture.id(city.operator().post("/v1/plants", RecyclingFixture.newPlant()), "/plantId");
    }

    /// Creates a plant with the given stock of plastic.
    private UUID plantWith(RecyclingFixture city, long grams) {
        UUID plantId = plant(city);
        UUID crewId = city.startedCrew(Map.of("plantId", plantId));
        Planned stop = stopOf(city, crewId, "arrived");
        jdbc.sql("""
                INSERT INTO collection_job_bin (job_id, bin_id, main_cause, causes)
                SELECT j.job_id, b.bin_id, 'full', '{full}' FROM recycling_job j JOIN recycling_bin b USING (point_id)
                WHERE j.job_id = :id AND b.material = 'plastic'
                """).param("id", stop.jobId()).update();
        city.operator().post("/v1/stops/" + stop.stopId() + "/finish", RecyclingFixture.collected(grams));
        city.operator().post("/v1/crews/" + crewId + "/unload", Map.of());
        return plantId;
    }

    private static OwnersCall caller(Role role, UUID plantId) {
        return by(role == Role.OPERATOR ? OPERATOR : Tokens.caller(Role.PLANT, "plant:" + plantId));
    }

    private static OwnersCall byPlant(Role role, UUID plantId, String path) {
        return caller(role, plantId).get("/v1/plants/" + plantId + path);
    }

    /// Postpones all open jobs, and waits for a running plan to finish.
    private void stopPlanning(RecyclingFixture city) {
        jdbc.sql("UPDATE recycling_job SET not_before = :never WHERE state = 'open'")
                .param("never", Row.utc(city.now().plus(Duration.ofDays(9000))))
                .update();
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.plan'))")
                .query((_, _) -> true)
                .list();
    }

    private static void ofCrew(
            AccessWalk walk, String operationId, Supplier<UUID> crew, BiFunction<OwnersCall, UUID, OwnersCall> call) {
        for (Role role : List.of(Role.CREW, Role.OPERATOR)) {
            walk.on(operationId).as(role, () -> {
                UUID crewId = crew.get();
                return call.apply(
                        by(role == Role.CREW ? Tokens.caller(Role.CREW, "crew:" + crewId) : OPERATOR), crewId);
            });
        }
    }

    /// The ids of a stop and its job.
    private record Planned(UUID jobId, UUID stopId) {}

    /// Inserts a stop directly, because planning is not under test here. The planner keeps it, since its crew is
    /// driving there.
    private Planned stopOf(RecyclingFixture city, UUID crewId, String state) {
        stopPlanning(city);
        Planned stop = new Planned(UUID.randomUUID(), UUID.randomUUID());
        jdbc.sql("""
                WITH job AS (
                    INSERT INTO recycling_job (job_id, point_id, state, urgency, raised_at, not_before)
                    VALUES (:jobId, :pointId, 'open', 10, :now, :now)
                )
                INSERT INTO stop (stop_id, job_id, crew_id, day, position, planned_at, state, grams, litres, arrived_at)
                VALUES (
                    :stopId, :jobId, :crewId, (:now::timestamptz AT TIME ZONE 'Asia/Shanghai')::date, 0, :now, :state, 0, 0, :now)
                """)
                .param("jobId", stop.jobId())
                .param("pointId", city.point())
                .param("stopId", stop.stopId())
                .param("crewId", crewId)
                .param("state", state)
                .param("now", Row.utc(city.now()))
                .update();
        return stop;
    }

    private static void operators(AccessWalk walk, RecyclingFixture city) {
        walk.on("listRefusedTelemetry")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/refused-telemetry"))
                .on("listAlarms")
                .as(Role.OPERATOR, () -> {
                    RecyclingFixture.Bin bin = city.bin();
                    city.reportReadings(bin, Map.of("measuredAt", city.now().toString(), "temperatureCelsius", 90));
                    return by(OPERATOR).get("/v1/alarms?open=true&limit=200").shows(bin.pointId());
                })
                .on("correctWeighIn")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/weigh-ins/" + dropped(city).weighInId() + "/correct",
                                        Map.of("weightGrams", 900, "reason", "wet")))
                .on("reviewWeighIn")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/weigh-ins/" + city.weighed(city.bin(), UUID.randomUUID(), 40_000)
                                                + "/review",
                                        Map.of("decision", "release", "reason", "moved out")))
                .on("setPrice")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/material-prices",
                                        Map.of(
                                                "material",
                                                "glass",
                                                "perKilogram",
                                                Map.of("amount", 10, "currency", "CNY"),
                                                "validFrom",
                                                city.now().plusSeconds(3600).toString())));
    }
}
