package io.yike.dispatch;

import static io.yike.kit.testing.AccessWalk.severalTimes;
import static io.yike.kit.testing.OwnersCall.by;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.contracts.event.Point;
import io.yike.contracts.event.StoreListed;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Checks which roles may call each operation on couriers, offers, deliveries and incidents, by trying it as every
/// other caller.
class DispatchAccessIT extends Journey {

    private static final Caller OPERATOR = Tokens.operator();
    private static final Caller SERVICE = Tokens.service();

    private final Map<String, Carried> carried = new HashMap<>();
    private final Map<UUID, UUID> chains = new HashMap<>();

    @Autowired
    private JdbcClient database;

    /// A delivery and its courier, in a town of their own.
    private record Carried(Town town, UUID courierId, UUID deliveryId, String photoId) {

        Caller courier() {
            return Town.courierCaller(courierId);
        }

        Caller fleet() {
            return Tokens.caller(Role.FLEET, "fleet:" + town.fleetId);
        }

        Caller store() {
            return Tokens.caller(Role.STORE, "store:" + town.storeId);
        }

        Caller platform() {
            return Tokens.caller(Role.PLATFORM, "platform:" + town.platformId);
        }

        Caller resident() {
            return Tokens.caller(Role.RESIDENT, "resident:" + town.residentId);
        }

        String path(String rest) {
            return "/v1/deliveries/" + deliveryId + rest;
        }
    }

    @TestFactory
    List<DynamicNode> admitsOnlyAuthorisedCallers() {
        AccessWalk walk = new AccessWalk(api);
        couriers(walk);
        offers(walk);
        deliveries(walk);
        steps(walk);
        storeAsCarrier(walk);
        corrections(walk);
        codes(walk);
        photos(walk);
        sharedPhotos(walk);
        incidents(walk);
        tariff(walk);
        longLists(walk);
        walk.repeatAsChain(this::chainOf);
        return walk.on("getResidentRecord")
                .as(Role.SERVICE, () -> by(SERVICE).get("/v1/residents/" + newTown().residentId + "/record"))
                .on("stopDelivery")
                .as(Role.SERVICE, () -> {
                    Town town = newTown();
                    return by(SERVICE)
                            .put(
                                    "/v1/delivery-stops/" + town.orderOf(town.accepted()),
                                    Map.of("reason", "order_cancelled"));
                })
                .on("getCourier")
                .as(
                        Role.SERVICE,
                        () -> by(SERVICE).get("/v1/couriers/" + newTown().registerCourier()))
                .on("getSupply")
                .as(Role.SERVICE, () -> by(SERVICE).get("/v1/supply"))
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/supply"))
                .tests();
    }

    @Test
    void listsTheDeliveriesOfTheStoresThatAChainHasNow() {
        Carried one = offered();
        Carried other = offered();
        Carried rivals = offered();
        UUID chainId = UUID.randomUUID();
        ApiClient chain = api.as(Tokens.caller(Role.CHAIN, "chain:" + chainId));
        list(one.town().storeId, chainId, 1);
        list(other.town().storeId, chainId, 2);
        chainOf(rivals.store());

        assertThat(chain.get("/v1/deliveries").json().findValuesAsString("deliveryId"))
                .containsExactlyInAnyOrder(
                        one.deliveryId().toString(), other.deliveryId().toString());

        list(other.town().storeId, null, 3);
        list(other.town().storeId, chainId, 1);
        assertThat(chain.get("/v1/deliveries").json().findValuesAsString("deliveryId"))
                .containsExactly(one.deliveryId().toString());
    }

    private void longLists(AccessWalk walk) {
        String tariff = "/v1/courier-tariff";
        walk.on("listCourierOffers")
                .withRows(() -> by(OPERATOR).get("/v1/courier-offers?state=accepted"))
                .on("listIncidents")
                .withRows(() -> by(OPERATOR).get("/v1/incidents"))
                .on("listDeliveries")
                .withRows(() -> by(OPERATOR).get("/v1/deliveries"))
                .withRows(() -> {
                    Town town = newTown();
                    UUID courierId = town.onShift();
                    severalTimes(_ -> {
                        UUID deliveryId = town.acceptedWithOwnDelivery("optional");
                        town.pickedUp(deliveryId, courierId);
                        paid(new Carried(town, courierId, deliveryId, ""));
                    });
                    return by(chainOf(Tokens.caller(Role.STORE, "store:" + town.storeId)))
                            .get("/v1/deliveries");
                })
                .on("listOpenDeliveries")
                .withRows(() -> {
                    Town town = newTown();
                    UUID courierId = town.onShift();
                    severalTimes(_ -> town.courier(courierId)
                            .post(
                                    "/v1/courier-offers/" + town.offer(town.accepted(), courierId) + "/decline",
                                    Map.of("reason", "too_far")));
                    return by(OPERATOR).get("/v1/couriers/" + courierId + "/open-deliveries");
                })
                .on("listCourierTariffChanges")
                .withRows(() -> {
                    // The last change restores the terms, which other tests share.
                    severalTimes(i -> {
                        ApiResponse current = api.as(OPERATOR).get(tariff);
                        JsonNode terms = current.json().path("terms");
                        ((ObjectNode) terms).put("base", terms.path("base").asLong() + (i < 2 ? 1 : -2));
                        api.as(OPERATOR)
                                .withHeader("If-Match", current.header("ETag"))
                                .put(tariff, terms);
                    });
                    return by(OPERATOR).get(tariff + "/changes");
                })
                .on("getDelivery")
                .hasFewRows("its items are the goods of one delivery");
    }

    private Caller chainOf(Caller store) {
        UUID storeId = UUID.fromString(store.idsOf(Role.STORE).iterator().next());
        return Tokens.caller(
                Role.CHAIN,
                "chain:"
                        + chains.computeIfAbsent(storeId, _ -> {
                            UUID chainId = UUID.randomUUID();
                            list(storeId, chainId, 1);
                            return chainId;
                        }));
    }

    /// Publishes a store's listing, and waits until it is consumed.
    private void list(UUID storeId, @Nullable UUID chainId, long sequence) {
        var listing = new StoreListed(
                storeId,
                "Branch",
                "1 Canal Road",
                new Point(31.23, 121.47),
                List.of(),
                List.of(),
                chainId != null,
                StoreListed.State.THERE);
        UUID eventId = sender.send("/store-service", StoreListed.TYPE, storeId, sequence, listing.chainId(chainId));
        await().until(() -> database.sql("SELECT EXISTS (SELECT FROM inbox_event WHERE event_id = ?)")
                .param(eventId)
                .query(Boolean.class)
                .single());
    }

    /// Declares the operations on the courier tariff. It saves the terms that already apply, because other tests
    /// share this database.
    private void tariff(AccessWalk walk) {
        String path = "/v1/courier-tariff";
        walk.on("getCourierTariff")
                .as(Role.OPERATOR, () -> by(OPERATOR).get(path))
                .on("saveCourierTariff")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .put(path, api.as(OPERATOR).get(path).json().path("terms"))
                                .withHeader(
                                        "If-Match", api.as(OPERATOR).get(path).header("ETag")))
                .on("listCourierTariffChanges")
                .as(Role.OPERATOR, () -> by(OPERATOR).get(path + "/changes"));
    }

    private void couriers(AccessWalk walk) {
        Town town = newTown();
        Town others = newTown();
        Caller fleet = Tokens.caller(Role.FLEET, "fleet:" + town.fleetId);
        Map<String, Object> registration =
                Map.of("name", "Zhang Wei", "phone", "+8613800000001", "fleetId", town.fleetId);
        BOOKINGS.onOrganisation(town.fleetId, 200, "fleet");
        String imports = "/v1/courier-imports?fleetId=" + town.fleetId;
        walk.on("registerCourier")
                .as(
                        Role.FLEET,
                        () -> by(fleet).post("/v1/couriers", registration).naming("fleetId", others.fleetId))
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/couriers", registration))
                .as(Role.SERVICE, () -> by(SERVICE).post("/v1/couriers", registration))
                .on("importCouriers")
                .as(
                        Role.FLEET,
                        () -> by(fleet)
                                .post(imports, "name\nLi Na\n")
                                .ofType("text/csv")
                                .naming("fleetId", others.fleetId))
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR).post(imports, "name\nLi Na\n").ofType("text/csv"))
                .on("listCouriers")
                .as(
                        Role.SERVICE,
                        () -> by(SERVICE)
                                .get("/v1/couriers?fleetId=" + town.fleetId)
                                .shows(town.registerCourier()))
                .as(
                        Role.FLEET,
                        () -> by(fleet)
                                .get("/v1/couriers?fleetId=" + town.fleetId)
                                .shows(town.registerCourier())
                                .naming("fleetId", others.fleetId, others.registerCourier()))
                .as(Role.COURIER, () -> {
                    UUID id = town.registerCourier();
                    return by(Town.courierCaller(id)).get("/v1/couriers").shows(id);
                })
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR).get("/v1/couriers?limit=200").shows(town.registerCourier()));
        allowOnCourier(walk, town, "getCourier", (call, path) -> call.get(path));
        allowOnCourier(
                walk,
                town,
                "editCourier",
                (call, path) -> call.put(path, Map.of("name", "Zhang Wei", "capacity", 2))
                        .withHeader("If-Match", "\"0\", \"1\", \"2\""));
        allowOnCourier(walk, town, "startShift", (call, path) -> call.post(path + "/shift/start"));
        allowOnCourier(walk, town, "endShift", (call, path) -> call.post(path + "/shift/end"));
        allowOnCourier(walk, town, "getNextTask", (call, path) -> call.get(path + "/next-task"));
        allowOnCourier(walk, town, "listOpenDeliveries", (call, path) -> call.get(path + "/open-deliveries"));
        allowOnCourier(walk, town, "getCourierTrip", (call, path) -> call.get(path + "/trip"));
        allowOnCourier(walk, town, "getEarnings", (call, path) -> call.get(path + "/earnings?day=2026-11-23"));
        allowOnCourier(walk, town, "reportPositions", (call, path) -> {
            api.as(OPERATOR).post(path + "/shift/start");
            Map<String, Object> here =
                    Map.of("point", town.point(0), "at", clock.instant().toString());
            return call.post(path + "/positions", Map.of("positions", List.of(here)));
        });
    }

    /// Declares an operation on a courier that the courier, their fleet and operators may call.
    private void allowOnCourier(
            AccessWalk walk, Town town, String operationId, BiFunction<OwnersCall, String, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.COURIER, () -> {
                    UUID id = town.registerCourier();
                    return call.apply(by(Town.courierCaller(id)), "/v1/couriers/" + id);
                })
                .as(
                        Role.FLEET,
                        () -> call.apply(
                                by(Tokens.caller(Role.FLEET, "fleet:" + town.fleetId)),
                                "/v1/couriers/" + town.registerCourier()))
                .as(Role.OPERATOR, () -> call.apply(by(OPERATOR), "/v1/couriers/" + town.registerCourier()));
    }

    private void offers(AccessWalk walk) {
        allowCarrier(
                walk,
                "takeOpenDelivery",
                this::offered,
                (call, one) -> call.post(
                        "/v1/couriers/" + one.courierId() + "/open-deliveries/" + one.deliveryId() + "/take"));
        allowCarrier(walk, "listCourierOffers", this::offered, (call, one) -> {
            Carried other = offered();
            return call.get("/v1/courier-offers?courierId=" + one.courierId() + "&deliveryId=" + one.deliveryId())
                    .shows(offerOf(one))
                    .naming("courierId", other.courierId(), offerOf(other))
                    .naming("deliveryId", other.deliveryId(), offerOf(other));
        });
        allowCarrier(
                walk, "getCourierOffer", this::offered, (call, one) -> call.get("/v1/courier-offers/" + offerOf(one)));
        allowCarrier(
                walk,
                "acceptCourierOffer",
                this::offered,
                (call, one) -> call.post("/v1/courier-offers/" + offerOf(one) + "/accept"));
        allowCarrier(
                walk,
                "declineCourierOffer",
                this::offered,
                (call, one) ->
                        call.post("/v1/courier-offers/" + offerOf(one) + "/decline", Map.of("reason", "too_far")));
    }

    private void deliveries(AccessWalk walk) {
        allowAllParties(walk, "getDelivery", (call, one) -> call.get(one.path("")));
        allowAllParties(walk, "getDeliveryHistory", (call, one) -> call.get(one.path("/history")));
        allowAllParties(walk, "listDeliveries", (call, one) -> {
            Carried other = shared("other");
            return call.get("/v1/deliveries?limit=200&courierId=" + one.courierId() + "&storeId=" + one.town().storeId
                            + "&orderId=" + one.town().orderOf(one.deliveryId()))
                    .shows(one.deliveryId())
                    .naming("courierId", other.courierId(), other.deliveryId())
                    .naming("storeId", other.town().storeId, other.deliveryId())
                    .naming("orderId", other.town().orderOf(other.deliveryId()), other.deliveryId());
        });
        walk.on("getDeliveryCarrier")
                .as(
                        Role.FLEET,
                        () -> by(shared("one").fleet()).get(shared("one").path("/carrier")))
                .as(Role.OPERATOR, () -> by(OPERATOR).get(shared("one").path("/carrier")))
                .as(Role.SERVICE, () -> by(SERVICE).get(shared("one").path("/carrier")));
        walk.on("getDeliveryPosition")
                .as(
                        Role.FLEET,
                        () -> by(shared("one").fleet()).get(shared("one").path("/position")))
                .as(Role.OPERATOR, () -> by(OPERATOR).get(shared("one").path("/position")))
                .as(Role.SERVICE, () -> by(SERVICE).get(shared("one").path("/position")));
        allowCarrier(
                walk, "getDeliveryRecipient", () -> shared("one"), (call, one) -> call.get(one.path("/recipient")));
        allowCarrier(
                walk,
                "getDeliveryCell",
                () -> carried.computeIfAbsent("cell", _ -> goingToACell()),
                (call, one) -> call.get(one.path("/cell")));
        allowCarrier(
                walk,
                "openDeliveryCell",
                () -> carried.computeIfAbsent("cell", _ -> goingToACell()),
                (call, one) -> call.post(one.path("/open-cell"), Map.of()));
    }

    private void steps(AccessWalk walk) {
        allowCarrier(
                walk,
                "withdrawFromDelivery",
                this::assigned,
                (call, one) -> call.post(one.path("/withdraw"), Map.of("reason", "other")));
        allowCarrier(walk, "arriveAtPickup", this::assigned, (call, one) -> call.post(one.path("/arrive-at-pickup")));
        allowCarrier(
                walk,
                "pickUp",
                this::assigned,
                (call, one) -> call.post(
                        one.path("/pick-up"), Map.of("bagCode", one.town().bagCode(one.deliveryId()))));
        allowCarrier(walk, "arriveAtDropoff", this::pickedUp, (call, one) -> call.post(one.path("/arrive-at-dropoff")));
        allowCarrier(
                walk,
                "handOver",
                this::pickedUp,
                (call, one) -> call.post(
                                one.path("/hand-over"),
                                Map.of(
                                        "proof",
                                        "recipient_code",
                                        "recipientCode",
                                        one.town().recipientCode(one.deliveryId()),
                                        "photoId",
                                        one.photoId()))
                        .naming("photoId", shared("other").photoId()));
        allowCarrier(
                walk,
                "failDelivery",
                this::pickedUp,
                (call, one) -> call.post(one.path("/fail"), Map.of("reason", "goods_damaged", "photoId", one.photoId()))
                        .naming("photoId", shared("other").photoId()));
        allowCarrier(
                walk,
                "returnDelivery",
                this::returning,
                (call, one) -> call.post(
                        one.path("/return"), Map.of("bagCode", one.town().bagCode(one.deliveryId()))));
        walk.on("returnDelivery").as(Role.STORE, () -> {
            Carried one = returning();
            return by(one.store()).post(one.path("/return"), Map.of());
        });
    }

    private void corrections(AccessWalk walk) {
        BiFunction<OwnersCall, Carried, OwnersCall> undo =
                (call, one) -> call.post(one.path("/undo"), Map.of("state", "picked_up", "note", "Wrong bag"));
        allowCarrier(walk, "undoDeliveryStep", this::pickedUp, undo);
        allowOwnDelivery(walk, "undoDeliveryStep", this::leftTheStore, undo);
        BiFunction<OwnersCall, Carried, OwnersCall> correct =
                (call, one) -> call.post(one.path("/correct-payment"), Map.of("method", "cash", "note", "As counted"));
        allowCarrier(
                walk,
                "correctDeliveryPayment",
                () -> carried.computeIfAbsent("paid to a courier", _ -> paidToACourier()),
                correct);
        allowOwnDelivery(walk, "correctDeliveryPayment", () -> paid(leftTheStore()), correct);
        Supplier<Carried> intact = () -> {
            Carried one = leftTheStore();
            one.town().store().post(one.path("/fail"), Map.of("reason", "vehicle_broken"));
            return one;
        };
        BiFunction<OwnersCall, Carried, OwnersCall> send = (call, one) -> call.post(one.path("/send-again"));
        walk.on("sendBagAgain")
                .as(Role.STORE, () -> callAs(intact.get(), Carried::store, send))
                .as(Role.OPERATOR, () -> callAs(intact.get(), _ -> OPERATOR, send));
    }

    private Carried paidToACourier() {
        Town town = newTown();
        UUID courierId = town.onShift();
        UUID deliveryId = town.acceptedWithOwnDelivery("optional");
        town.pickedUp(deliveryId, courierId);
        return paid(new Carried(town, courierId, deliveryId, ""));
    }

    private static Carried paid(Carried one) {
        String code = one.town().recipientCode(one.deliveryId());
        one.town()
                .operator()
                .post(
                        one.path("/hand-over"),
                        Map.of("proof", "recipient_code", "recipientCode", code, "collected", Town.cash()));
        return one;
    }

    /// Declares the operations that a store may call on a delivery that it carries itself.
    private void storeAsCarrier(AccessWalk walk) {
        BiFunction<OwnersCall, Carried, OwnersCall> takeOver = (call, one) -> call.post(one.path("/take-over"));
        walk.on("takeOverDelivery")
                .as(Role.STORE, () -> callAs(ownDelivery("optional"), Carried::store, takeOver))
                .as(Role.OPERATOR, () -> callAs(ownDelivery("optional"), _ -> OPERATOR, takeOver));
        Supplier<Carried> inStore = () -> ownDelivery("always");
        Supplier<Carried> toACell =
                () -> carried.computeIfAbsent("store's cell", _ -> redirectedToACell(leftTheStore()));
        allowOwnDelivery(walk, "getDeliveryRecipient", inStore, (call, one) -> call.get(one.path("/recipient")));
        allowOwnDelivery(
                walk,
                "withdrawFromDelivery",
                inStore,
                (call, one) -> call.post(one.path("/withdraw"), Map.of("reason", "other")));
        allowOwnDelivery(walk, "arriveAtPickup", inStore, (call, one) -> call.post(one.path("/arrive-at-pickup")));
        allowOwnDelivery(
                walk,
                "pickUp",
                inStore,
                (call, one) -> call.post(
                        one.path("/pick-up"), Map.of("bagCode", one.town().bagCode(one.deliveryId()))));
        allowOwnDelivery(
                walk,
                "reportPositions",
                inStore,
                (call, one) -> call.post(
                        "/v1/couriers/" + one.courierId() + "/positions",
                        Map.of(
                                "positions",
                                List.of(Map.of(
                                        "point",
                                        one.town().point(0),
                                        "at",
                                        clock.instant().toString())))));
        allowOwnDelivery(
                walk,
                "uploadPhoto",
                inStore,
                (call, one) -> call.post(one.path("/photos"), jpeg(2)).ofType("application/octet-stream"));
        allowOwnDelivery(
                walk, "arriveAtDropoff", this::leftTheStore, (call, one) -> call.post(one.path("/arrive-at-dropoff")));
        allowOwnDelivery(
                walk,
                "handOver",
                this::leftTheStore,
                (call, one) -> call.post(
                                one.path("/hand-over"),
                                Map.of(
                                        "proof",
                                        "recipient_code",
                                        "recipientCode",
                                        one.town().recipientCode(one.deliveryId()),
                                        "collected",
                                        Town.cash(),
                                        "photoId",
                                        one.photoId()))
                        .naming("photoId", shared("other").photoId()));
        allowOwnDelivery(
                walk,
                "failDelivery",
                this::leftTheStore,
                (call, one) -> call.post(one.path("/fail"), Map.of("reason", "goods_damaged", "photoId", one.photoId()))
                        .naming("photoId", shared("other").photoId()));
        allowOwnDelivery(walk, "getDeliveryCell", toACell, (call, one) -> call.get(one.path("/cell")));
        allowOwnDelivery(walk, "openDeliveryCell", toACell, (call, one) -> call.post(one.path("/open-cell"), Map.of()));
    }

    private static void allowOwnDelivery(
            AccessWalk walk,
            String operationId,
            Supplier<Carried> fixture,
            BiFunction<OwnersCall, Carried, OwnersCall> call) {
        walk.on(operationId).as(Role.STORE, () -> callAs(fixture.get(), Carried::store, call));
    }

    /// Creates a delivery that its store may carry. The placeholder courier has the delivery's id.
    private Carried ownDelivery(String setting) {
        Town town = newTown();
        UUID deliveryId = town.acceptedWithOwnDelivery(setting);
        return new Carried(town, deliveryId, deliveryId, "");
    }

    private Carried leftTheStore() {
        Carried one = ownDelivery("always");
        one.town()
                .store()
                .post(one.path("/pick-up"), Map.of("bagCode", one.town().bagCode(one.deliveryId())));
        ApiResponse photo = one.town().store().post(one.path("/photos"), jpeg(1), "application/octet-stream");
        return new Carried(one.town(), one.courierId(), one.deliveryId(), photo.text("/photoId"));
    }

    private void codes(AccessWalk walk) {
        allowStore(walk, "getBagCode", (call, one) -> call.get(one.path("/bag-code")));
        walk.on("getBagCode")
                .as(Role.SERVICE, () -> by(Tokens.service()).get(assigned().path("/bag-code")));
        allowStore(walk, "reissueBagCode", (call, one) -> call.post(one.path("/bag-code/reissue")));
        allowStore(walk, "reissueRecipientCode", (call, one) -> call.post(one.path("/recipient-code/reissue")));
        walk.on("getRecipientCode")
                .as(
                        Role.PLATFORM,
                        () -> by(shared("one").platform()).get(shared("one").path("/recipient-code")))
                .as(
                        Role.RESIDENT,
                        () -> by(shared("one").resident()).get(shared("one").path("/recipient-code")))
                .as(Role.STORE, () -> {
                    Carried one = anonymousCounterOrder();
                    return by(one.store()).get(one.path("/recipient-code"));
                })
                .as(Role.OPERATOR, () -> by(OPERATOR).get(shared("one").path("/recipient-code")))
                .as(Role.SERVICE, () -> by(SERVICE).get(shared("one").path("/recipient-code")));
    }

    private void photos(AccessWalk walk) {
        allowCarrier(
                walk,
                "uploadPhoto",
                () -> shared("one"),
                (call, one) -> call.post(one.path("/photos"), jpeg(2)).ofType("application/octet-stream"));
        allowAllParties(walk, "getPhoto", (call, one) -> {
            Carried other = shared("other");
            return call.get(one.path("/photos/" + one.photoId()))
                    .not(other.courier(), other.path("/photos/" + one.photoId()));
        });
        walk.on("getPhoto").as(Role.STORE, () -> {
            Carried one = shared("one");
            Carried other = shared("other");
            return by(one.store())
                    .get(one.path("/photos/" + one.photoId()))
                    .not(other.store(), other.path("/photos/" + one.photoId()));
        });
        for (Role role : List.of(Role.FLEET, Role.PLATFORM, Role.RESIDENT)) {
            walk.on("getPhoto")
                    .as(
                            role,
                            () -> by(owner(shared("one"), role))
                                    .get(shared("one")
                                            .path("/photos/" + shared("one").photoId()))
                                    .not(
                                            owner(shared("other"), role),
                                            shared("other")
                                                    .path("/photos/"
                                                            + shared("one").photoId())));
        }
        walk.on("getPhotoContent").asThePublic(() -> {
            Carried one = shared("one");
            ApiResponse photo = api.as(OPERATOR).get(one.path("/photos/" + one.photoId()));
            return by(Tokens.withoutRoles()).get(photo.text("/link"));
        });
    }

    private void sharedPhotos(AccessWalk walk) {
        Supplier<ApiResponse> photo =
                () -> api.as(Tokens.withoutRoles()).post("/v1/photos", jpeg(3), "application/octet-stream");
        walk.on("uploadSharedPhoto")
                .asEverybody(() ->
                        by(Tokens.withoutRoles()).post("/v1/photos", jpeg(2)).ofType("application/octet-stream"))
                .on("getSharedPhoto")
                .asEverybody(() -> by(Tokens.withoutRoles())
                        .get("/v1/photos/" + photo.get().text("/photoId")))
                .on("getSharedPhotoContent")
                .asThePublic(() -> by(Tokens.withoutRoles()).get(photo.get().text("/link")));
    }

    private void incidents(AccessWalk walk) {
        walk.on("listIncidents")
                .as(Role.FLEET, () -> {
                    Carried one = pickedUp();
                    Carried other = pickedUp();
                    String mine = raiseSilenceIncident(one);
                    return by(one.fleet())
                            .get("/v1/incidents?deliveryId=" + one.deliveryId())
                            .shows(mine)
                            .naming("deliveryId", other.deliveryId(), incidentOf(other));
                })
                .as(Role.OPERATOR, () -> {
                    Carried one = pickedUp();
                    String incident = raiseSilenceIncident(one);
                    return by(OPERATOR)
                            .get("/v1/incidents?deliveryId=" + one.deliveryId())
                            .shows(incident);
                })
                .on("getIncident")
                .as(Role.FLEET, () -> {
                    Carried one = pickedUp();
                    return by(one.fleet()).get("/v1/incidents/" + raiseSilenceIncident(one));
                })
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/incidents/" + raiseSilenceIncident(pickedUp())))
                .on("resolveIncident")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/incidents/" + raiseSilenceIncident(pickedUp()) + "/resolve",
                                        Map.of("decision", "keep_going")));
    }

    /// Declares an operation on a delivery that its courier, the fleet and operators may call.
    private void allowCarrier(
            AccessWalk walk,
            String operationId,
            Supplier<Carried> fixture,
            BiFunction<OwnersCall, Carried, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.COURIER, () -> callAs(fixture.get(), Carried::courier, call))
                .as(Role.FLEET, () -> callAs(fixture.get(), Carried::fleet, call))
                .as(Role.OPERATOR, () -> callAs(fixture.get(), _ -> OPERATOR, call));
    }

    /// Declares an operation that the store and operators may call before the pickup.
    private void allowStore(AccessWalk walk, String operationId, BiFunction<OwnersCall, Carried, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.STORE, () -> callAs(assigned(), Carried::store, call))
                .as(Role.OPERATOR, () -> callAs(assigned(), _ -> OPERATOR, call));
    }

    /// Declares an operation that every party of a delivery may call.
    private void allowAllParties(
            AccessWalk walk, String operationId, BiFunction<OwnersCall, Carried, OwnersCall> call) {
        for (Role role : List.of(Role.COURIER, Role.FLEET, Role.STORE, Role.PLATFORM, Role.RESIDENT)) {
            walk.on(operationId).as(role, () -> callAs(shared("one"), one -> owner(one, role), call));
        }
        walk.on(operationId)
                .as(Role.OPERATOR, () -> callAs(shared("one"), _ -> OPERATOR, call))
                .as(Role.SERVICE, () -> callAs(shared("one"), _ -> SERVICE, call));
    }

    private static OwnersCall callAs(
            Carried fixture, Function<Carried, Caller> owner, BiFunction<OwnersCall, Carried, OwnersCall> call) {
        return call.apply(by(owner.apply(fixture)), fixture);
    }

    private static Caller owner(Carried one, Role role) {
        return switch (role) {
            case COURIER -> one.courier();
            case FLEET -> one.fleet();
            case STORE -> one.store();
            case PLATFORM -> one.platform();
            case RESIDENT -> one.resident();
            default -> throw new IllegalArgumentException(role + " owns no delivery");
        };
    }

    private Carried offered() {
        Town town = newTown();
        UUID courierId = town.onShift();
        return new Carried(town, courierId, town.accepted(), "");
    }

    @Test
    void letsTheStoreReadTheCodeOfAMembersOrderOnlyIfItEnteredIt() {
        Town town = newTown();
        List<Integer> statuses = Stream.of(true, false)
                .map(entered -> {
                    UUID orderId = UUID.randomUUID();
                    Map<String, Object> acceptance = town.acceptance(orderId);
                    acceptance.put("entered", entered);
                    Carried one = new Carried(town, UUID.randomUUID(), town.accepted(orderId, acceptance), "");
                    return api.as(one.store()).get(one.path("/recipient-code")).status();
                })
                .toList();

        assertThat(statuses).containsExactly(200, 404);
    }

    /// Creates the delivery of a counter order that has neither a platform nor a resident.
    private Carried anonymousCounterOrder() {
        Town town = newTown();
        UUID orderId = UUID.randomUUID();
        Map<String, Object> acceptance = town.acceptance(orderId);
        acceptance.put("kind", "counter");
        acceptance.keySet().removeAll(List.of("platformId", "residentId"));
        return new Carried(town, UUID.randomUUID(), town.accepted(orderId, acceptance), "");
    }

    private UUID offerOf(Carried offered) {
        return offered.town().offer(offered.deliveryId(), offered.courierId());
    }

    private Carried assigned() {
        Carried offered = offered();
        offered.town().assign(offered.deliveryId(), offered.courierId());
        return offered;
    }

    private Carried pickedUp() {
        Carried offered = offered();
        offered.town().pickedUp(offered.deliveryId(), offered.courierId());
        ApiResponse photo =
                api.as(offered.courier()).post(offered.path("/photos"), jpeg(1), "application/octet-stream");
        return new Carried(offered.town(), offered.courierId(), offered.deliveryId(), photo.text("/photoId"));
    }

    /// Creates a delivery whose bag is on its way to a locker.
    private Carried goingToACell() {
        return redirectedToACell(pickedUp());
    }

    private Carried redirectedToACell(Carried one) {
        UUID holdId = UUID.randomUUID();
        UUID orderId = one.town().orderOf(one.deliveryId());
        // The stub fails any other request, and enough failures open the circuit breaker.
        BOOKINGS.on(holdId, "code", 200, """
                {"code": "482913", "use": "drop", "cell": "A-07", "validUntil": "2026-11-26T09:00:00Z"}
                """);
        BOOKINGS.on(
                holdId, "open", 200, "{\"holdId\": \"%s\", \"cell\": \"A-07\", \"use\": \"drop\"}".formatted(holdId));
        sender.send(
                "/order-service",
                "order.redirected.v1",
                orderId,
                5,
                Map.of(
                        "orderId",
                        orderId,
                        "destination",
                        one.town().point(8),
                        "holdId",
                        holdId,
                        "facilityId",
                        UUID.randomUUID(),
                        "facilityName",
                        "Lockers",
                        "cell",
                        "A-07",
                        "at",
                        clock.instant().toString()));
        Awaitility.await()
                .atMost(Duration.ofSeconds(15))
                .until(() ->
                        one.town().delivery(one.deliveryId()).text("/cell/cell").equals("A-07"));
        return one;
    }

    private Carried returning() {
        Carried one = pickedUp();
        one.town().step(one.courierId(), one.deliveryId(), "fail", Map.of("reason", "goods_damaged"));
        return one;
    }

    /// Returns a delivery in transit that read-only calls share.
    private Carried shared(String name) {
        return carried.computeIfAbsent(name, _ -> pickedUp());
    }

    /// Advances the clock until the courier with the bag times out, and returns the incident's id.
    private String raiseSilenceIncident(Carried one) {
        town.silentWithBag(one.deliveryId());
        return incidentOf(one);
    }

    private String incidentOf(Carried one) {
        return events.await("delivery.incident_raised.v1", one.deliveryId())
                .at("/data/incidentId")
                .asString();
    }
}
