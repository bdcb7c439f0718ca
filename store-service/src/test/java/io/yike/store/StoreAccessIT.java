package io.yike.store;

import static io.yike.kit.testing.AccessWalk.severalTimes;
import static io.yike.kit.testing.OwnersCall.by;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;
import org.springframework.beans.factory.annotation.Autowired;

/// Checks which roles may call each operation on stores, stock and offers, by trying it as every other caller.
@ServiceTest
class StoreAccessIT {

    private static final String SLOTS = "/v1/time-slots?lat=0&lng=0";

    private final UUID chainId = UUID.randomUUID();
    private final Caller chain = Tokens.caller(Role.CHAIN, "chain:" + chainId);
    private final Caller operator = Tokens.operator();
    private final Caller service = Tokens.service();

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    /// An offer of milk to a store of the chain, with no other store nearby.
    private record Offered(UUID storeId, UUID orderId, UUID offerId) {}

    @TestFactory
    List<DynamicNode> admitsOnlyAuthorisedCallers() {
        StoreFixtures city = city();
        AccessWalk walk = new AccessWalk(api);
        stores(walk, city);
        items(walk, city);
        imports(walk, city);
        chains(walk, city);
        offers(walk);
        longLists(walk, city);
        return walk.on("getRouting")
                .as(
                        Role.OPERATOR,
                        () -> by(operator).get("/v1/routings/" + offered().orderId()))
                .as(
                        Role.SERVICE,
                        () -> by(service).get("/v1/routings/" + offered().orderId()))
                .on("listAssortment")
                .free("onlyStoreId", "any buyer may choose any store")
                .as(
                        Role.RESIDENT,
                        () -> by(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()))
                                .get(assortment(city)))
                .as(Role.AGENT, () -> by(Tokens.caller(Role.AGENT)).get(assortment(city)))
                .as(
                        Role.PLATFORM,
                        () -> by(Tokens.caller(Role.PLATFORM, "platform:" + UUID.randomUUID()))
                                .get(assortment(city)))
                .as(Role.OPERATOR, () -> by(operator).get(assortment(city)))
                .on("listTimeSlots")
                .free("chainId", "OwnStoresIT checks that only operators and services may name a chain")
                .free("onlyStoreId", "any buyer may choose any store")
                .as(
                        Role.RESIDENT,
                        () -> by(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()))
                                .get(SLOTS))
                .as(Role.AGENT, () -> by(Tokens.caller(Role.AGENT)).get(SLOTS))
                .as(
                        Role.PLATFORM,
                        () -> by(Tokens.caller(Role.PLATFORM, "platform:" + UUID.randomUUID()))
                                .get(SLOTS))
                .as(Role.OPERATOR, () -> by(operator).get(SLOTS))
                .as(Role.SERVICE, () -> by(service).get(SLOTS))
                .on("listHolidayOrders")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/holiday-orders?dates=2027-01-01"))
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/holiday-orders?dates=2027-01-01"))
                .on("getDeliveryHours")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/delivery-hours"))
                .on("setDeliveryHours")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .withHeader(
                                        "If-Match",
                                        api.as(operator)
                                                .get("/v1/delivery-hours")
                                                .header("ETag"))
                                .put("/v1/delivery-hours", Map.of()))
                .on("listProducts")
                .free("onlyStoreId", "any buyer may choose any store")
                .asThePublic(
                        () -> by(Tokens.withoutRoles()).get(assortment(city).replace("assortment", "products")))
                .on("planCart")
                .free("storeId", "any buyer may choose any store")
                .asThePublic(() -> by(Tokens.withoutRoles())
                        .post(
                                "/v1/cart-plans",
                                Map.of(
                                        "destination",
                                        city.point(0),
                                        "fulfilment",
                                        "pickup",
                                        "lines",
                                        List.of(Map.of("sku", "milk", "quantity", 1)))))
                .on("listSellers")
                .free("onlyStoreId", "any buyer may choose any store")
                .asThePublic(
                        () -> by(Tokens.withoutRoles()).get(assortment(city).replace("assortment", "sellers")))
                .on("getSeller")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/sellers/" + city.store("Seller", 100)))
                .on("getProductPhoto")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/product-photos/" + shownPhoto(city)))
                .on("askServiceability")
                .free("seenAtStoreId", "every store's items are public")
                .as(Role.SERVICE, () -> by(service).post("/v1/serviceability", question(city)))
                .free("storeId", "a service asks about whichever store the buyer named")
                .free("onlyStoreId", "any buyer may choose any store")
                .free("exceptStoreIds", "any buyer may leave out any store")
                .free("chainId", "order-service has checked that the buyer is this chain")
                .on("listUnmetDemand")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/unmet-demand"))
                .tests();
    }

    private void longLists(AccessWalk walk, StoreFixtures city) {
        withRows(walk, "listItems", "/items", (area, id, i) -> area.stock(id, "sku" + i, 5));
        withRows(
                walk,
                "getStoreCategories",
                "/categories",
                (area, id, i) -> area.operator()
                        .put(
                                "/v1/stores/" + id + "/items/sku" + i,
                                Map.of("name", "Bun", "price", StoreFixtures.money(1), "category", "Shelf " + i)));
        AddRow adjustment = (area, id, _) -> area.operator()
                .post("/v1/stores/" + id + "/items/milk/adjustments", Map.of("delta", 1, "reason", "received"));
        withRows(walk, "getStockHistory", "/items/milk/stock-history", adjustment);
        withRows(walk, "listStockChanges", "/stock-changes", adjustment);
        withRows(
                walk,
                "listImports",
                "/imports",
                (area, id, i) -> area.pos(id)
                        .post(
                                "/v1/stores/" + id + "/imports?priceUnit=minor",
                                "sku,name,price\ntea,Tea,60" + i + "\n",
                                "text/csv"));
        withRows(walk, "listComingOrders", "/coming-orders", (area, id, _) -> heldAt(id, area));
        withRows(walk, "listOffers", "/offers", (area, id, i) -> accepted(area, id, "sku" + i));
        withRows(walk, "getGoodsSold", "/goods-sold", (area, id, i) -> {
            area.complete(accepted(area, id, "sku" + i), id);
            awaitRow(id, "/goods-sold", i);
        });
        withRows(walk, "listReturnedBags", "/returned-bags", (area, id, i) -> {
            area.leaveUncollected(accepted(area, id, "sku" + i), id);
            awaitRow(id, "/returned-bags", i);
        });
        walk.on("listImportErrors")
                .withRows(() -> {
                    String imports = "/v1/stores/" + store(city) + "/imports";
                    String lines = "sku,name,price\ntea,Tea,600\na,,-1\nb,,-1\nc,,-1\n";
                    String id = api.as(operator)
                            .post(imports + "?priceUnit=minor", lines, "text/csv")
                            .text("/id");
                    return by(operator).get(imports + "/" + id + "/errors");
                })
                .on("listTimeSlots")
                .withRows(() -> by(operator).get(assortment(city).replace("assortment", "time-slots")))
                .on("listHolidayOrders")
                .withRows(() -> {
                    StoreFixtures area = city();
                    Map<String, Object> hours =
                            Map.of("weekly", StoreFixtures.everyDay("00:00", "24:00"), "followsHolidays", true);
                    severalTimes(_ -> heldAt(area.store("Closing", 0, profile -> profile.put("hours", hours)), area));
                    LocalDate day =
                            LocalDate.ofInstant(clock.instant().plus(Duration.ofHours(5)), ZoneId.of("Asia/Shanghai"));
                    return by(operator).get("/v1/holiday-orders?dates=" + day);
                });
    }

    private interface AddRow {
        void to(StoreFixtures area, UUID storeId, int number);
    }

    /// Reads a list of a new store.
    private void withRows(AccessWalk walk, String operationId, String list, AddRow addRow) {
        walk.on(operationId).withRows(() -> {
            StoreFixtures area = city();
            UUID id = store(area);
            severalTimes(i -> addRow.to(area, id, i));
            return by(StoreFixtures.pos(id.toString())).get("/v1/stores/" + id + list);
        });
    }

    private UUID accepted(StoreFixtures area, UUID storeId, String sku) {
        area.stock(storeId, sku, 5);
        UUID orderId = area.place(sku, 1);
        api.as(operator).post("/v1/offers/" + area.awaitOffer(orderId, storeId) + "/accept");
        return orderId;
    }

    private void awaitRow(UUID storeId, String list, int number) {
        Awaitility.await()
                .until(() -> api.as(operator)
                        .get("/v1/stores/" + storeId + list)
                        .json()
                        .path("items")
                        .has(number));
    }

    private void stores(AccessWalk walk, StoreFixtures city) {
        UUID otherChain = UUID.randomUUID();
        walk.on("registerStore")
                .as(
                        Role.CHAIN,
                        () -> by(chain).post("/v1/stores", profile(city)).naming("chainId", otherChain))
                .as(Role.OPERATOR, () -> by(operator).post("/v1/stores", profile(city)))
                .as(Role.SERVICE, () -> by(service).post("/v1/stores", profile(city)))
                .on("listStores")
                .as(Role.STORE, () -> {
                    UUID id = store(city);
                    return by(StoreFixtures.pos(id.toString()))
                            .get("/v1/stores")
                            .shows(id);
                })
                .as(
                        Role.CHAIN,
                        () -> by(chain)
                                .get("/v1/stores?chainId=" + chainId + "&limit=200")
                                .shows(store(city))
                                .naming(
                                        "chainId",
                                        otherChain,
                                        city.store("Theirs", 0, profile -> profile.put("chainId", otherChain))))
                .as(Role.OPERATOR, () -> by(operator).get("/v1/stores").shows(store(city)))
                .as(
                        Role.SERVICE,
                        () -> by(service).get("/v1/stores?chainId=" + chainId).shows(store(city)))
                .asEverybody(() -> by(Tokens.withoutRoles()).get("/v1/stores?lat=31.2&lng=121.5"));
        allowEditorsAndServices(walk, city, "getStore", (call, id) -> call.get("/v1/stores/" + id));
        allowEditors(
                walk,
                city,
                "editStore",
                (call, id) -> call.withHeader("If-Match", "\"1\"").put("/v1/stores/" + id, profile(city)));
        walk.on("editStore").as(Role.CHAIN, () -> {
            UUID id = store(city);
            return by(chain)
                    .withHeader("If-Match", "\"1\"")
                    .put("/v1/stores/" + id, profile(city))
                    .naming("chainId", otherChain);
        });
        String uploader = "dispatch-service reports who uploaded it; CatalogueIT tries another user's";
        walk.on("registerStore").free("photoId", uploader).free("registrationPhotoId", uploader);
        walk.on("editStore").free("photoId", uploader).free("registrationPhotoId", uploader);
        walk.on("proposeLicences").free("photoId", uploader);
        walk.on("reviewStore").as(Role.OPERATOR, () -> {
            ApiResponse registered = api.as(chain).post("/v1/stores", profile(city));
            return by(operator)
                    .withHeader("If-Match", "\"1\"")
                    .post("/v1/stores/" + registered.text("/id") + "/review", Map.of("decision", "confirm"));
        });
        walk.on("changeStoreStanding")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .put("/v1/stores/" + store(city) + "/standing", Map.of("standing", "suspended")));
        BiFunction<OwnersCall, UUID, OwnersCall> propose = (call, id) -> call.withHeader("If-Match", "\"1\"")
                .put("/v1/stores/" + id + "/licence-proposal", Map.of("licences", List.of()));
        walk.on("proposeLicences")
                .as(Role.STORE, () -> {
                    UUID id = store(city);
                    return propose.apply(by(StoreFixtures.pos(id.toString())), id);
                })
                .as(
                        Role.CHAIN,
                        () -> propose.apply(by(chain), store(city))
                                .not(Tokens.caller(Role.CHAIN, "chain:" + otherChain)))
                .on("getChainTrust")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/trusted-chains/" + otherChain))
                .on("setChainTrust")
                .as(
                        Role.OPERATOR,
                        () -> by(operator).put("/v1/trusted-chains/" + UUID.randomUUID(), Map.of("trusted", true)))
                .on("getRestrictedCategories")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/restricted-categories"))
                .on("setRestrictedCategories")
                .as(Role.OPERATOR, () -> {
                    ApiResponse list = api.as(operator).get("/v1/restricted-categories");
                    return by(operator)
                            .withHeader("If-Match", list.header("ETag"))
                            .put("/v1/restricted-categories", list.as(Map.class));
                });
        allowEditorsAndServices(
                walk, city, "getAvailability", (call, id) -> call.get("/v1/stores/" + id + "/availability"));
        allowEditors(
                walk,
                city,
                "changeAvailability",
                (call, id) -> call.put("/v1/stores/" + id + "/availability", Map.of("state", "busy")));
    }

    private void items(AccessWalk walk, StoreFixtures city) {
        allowEditors(walk, city, "getStoreCategories", (call, id) -> call.get("/v1/stores/" + id + "/categories"));
        allowEditors(
                walk,
                city,
                "setStoreCategories",
                (call, id) -> call.put("/v1/stores/" + id + "/categories", Map.of("items", List.of())));
        allowEditors(walk, city, "listItems", (call, id) -> call.get("/v1/stores/" + id + "/items"));
        allowEditorsAndServices(walk, city, "getItem", (call, id) -> call.get("/v1/stores/" + id + "/items/milk"));
        allowEditors(
                walk,
                city,
                "setItem",
                (call, id) -> call.put("/v1/stores/" + id + "/items/tea", StoreFixtures.item("Tea", 600, 3)));
        allowEditors(
                walk,
                city,
                "changeItemAvailability",
                (call, id) -> call.put("/v1/stores/" + id + "/items/milk/availability", Map.of("onSale", false)));
        allowEditors(
                walk,
                city,
                "declineComingOrder",
                (call, id) -> call.post(
                        "/v1/stores/" + id + "/coming-orders/" + heldAt(id, city) + "/decline",
                        Map.of("reason", "other")));
        allowEditors(walk, city, "listComingOrders", (call, id) -> call.get("/v1/stores/" + id + "/coming-orders"));
        allowEditors(
                walk,
                city,
                "checkHours",
                (call, id) ->
                        call.post("/v1/stores/" + id + "/hours-checks", Map.of("hours", Map.of("weekly", List.of()))));
        String special = "/items/milk/special-price";
        allowEditors(
                walk,
                city,
                "setSpecialPrice",
                (call, id) -> call.put(
                        "/v1/stores/" + id + special,
                        Map.of(
                                "price",
                                StoreFixtures.money(1),
                                "until",
                                clock.instant().plusSeconds(3_600).toString())));
        allowEditors(walk, city, "endSpecialPrice", (call, id) -> call.delete("/v1/stores/" + id + special));
        allowEditors(walk, city, "markSoldOut", (call, id) -> {
            String bun = "/v1/stores/" + id + "/items/bun";
            city.operator().put(bun, Map.of("name", "Bun", "price", StoreFixtures.money(1), "uncounted", true));
            return call.put(bun + "/sold-out", Map.of("period", "today"));
        });
        allowEditors(
                walk,
                city,
                "updateItem",
                (call, id) -> call.post("/v1/stores/" + id + "/items/milk/updates", Map.of("cold", true)));
        allowEditors(walk, city, "getTill", (call, id) -> call.get("/v1/stores/" + id + "/till"));
        allowEditors(
                walk,
                city,
                "setTill",
                (call, id) -> call.put("/v1/stores/" + id + "/till", Map.of("ringsUpOrders", true)));
        allowEditors(walk, city, "listStockChanges", (call, id) -> call.get("/v1/stores/" + id + "/stock-changes"));
        allowEditors(
                walk,
                city,
                "getStockHistory",
                (call, id) -> call.get("/v1/stores/" + id + "/items/milk/stock-history"));
        allowEditors(walk, city, "getGoodsSold", (call, id) -> call.get("/v1/stores/" + id + "/goods-sold"));
        String photo = "/items/milk/photo";
        allowEditors(
                walk,
                city,
                "setItemPhoto",
                (call, id) -> call.put("/v1/stores/" + id + photo, Map.of("photoId", UUID.randomUUID())));
        walk.on("setItemPhoto").free("photoId", "dispatch-service reports who uploaded it");
        allowEditors(walk, city, "removeItemPhoto", (call, id) -> call.delete("/v1/stores/" + id + photo));
        allowEditors(walk, city, "getScaleLabelLayouts", (call, id) -> call.get("/v1/stores/" + id + "/scale-labels"));
        allowEditors(
                walk,
                city,
                "setScaleLabelLayouts",
                (call, id) -> call.put("/v1/stores/" + id + "/scale-labels", Map.of("layouts", List.of())));
        allowEditors(walk, city, "getTaxRates", (call, id) -> call.get("/v1/stores/" + id + "/tax-rates"));
        allowEditors(
                walk,
                city,
                "setTaxRates",
                (call, id) -> call.put("/v1/stores/" + id + "/tax-rates", Map.of("categories", List.of())));
        allowEditors(walk, city, "exportItems", (call, id) -> call.get("/v1/stores/" + id + "/items-export"));
        allowEditors(
                walk,
                city,
                "adjustStock",
                (call, id) -> call.post(
                        "/v1/stores/" + id + "/items/milk/adjustments", Map.of("delta", 1, "reason", "received")));
        allowEditors(
                walk,
                city,
                "countStock",
                (call, id) -> call.post(
                        "/v1/stores/" + id + "/items/milk/counts",
                        Map.of("quantity", 4, "countedAt", clock.instant().toString())));
    }

    private void chains(AccessWalk walk, StoreFixtures city) {
        UUID ownId = UUID.randomUUID();
        Caller own = Tokens.caller(Role.CHAIN, "chain:" + ownId);
        UUID branch = city.store("Branch", 0, profile -> profile.put("chainId", ownId));
        String path = "/v1/chains/" + ownId;
        String stores = "reference,name,address,latitude,longitude,hours\n1,Harbour,Quay 1,31.2,121.5,24h\n";
        String items = "sku,name,price\ntea,Tea,600\n";
        Map<String, Object> hours =
                Map.of("weekly", StoreFixtures.everyDay("08:00", "20:00"), "storeIds", List.of(branch));
        Map<String, UnaryOperator<OwnersCall>> calls = Map.of(
                "importStores",
                        call -> call.post(path + "/store-imports?datum=wgs84", stores)
                                .ofType("text/csv"),
                "importCatalogue",
                        call -> call.post(path + "/imports?priceUnit=minor", items)
                                .ofType("text/csv"),
                "tryCatalogue",
                        call -> call.post(path + "/import-trials?priceUnit=minor", items)
                                .ofType("text/csv"),
                "getCatalogueProgress", call -> call.get(path + "/import-progress?key=some-key"));
        calls.forEach((operation, call) -> walk.on(operation)
                .as(Role.CHAIN, () -> call.apply(by(own)).not(chain))
                .as(Role.OPERATOR, () -> call.apply(by(operator))));
        walk.on("changeChainHours")
                .as(
                        Role.CHAIN,
                        () -> by(own).post(path + "/hours-changes", hours)
                                .not(chain)
                                .naming("storeIds", List.of(store(city))))
                .as(Role.OPERATOR, () -> by(operator).post(path + "/hours-changes", hours));
    }

    private void imports(AccessWalk walk, StoreFixtures city) {
        String lines = "sku,name,price\ntea,Tea,600\nbad,,-1\n";
        allowEditors(
                walk,
                city,
                "importItems",
                (call, id) -> call.post("/v1/stores/" + id + "/imports?priceUnit=minor", lines)
                        .ofType("text/csv"));
        allowEditors(
                walk,
                city,
                "tryImport",
                (call, id) -> call.post("/v1/stores/" + id + "/import-trials?priceUnit=minor", lines)
                        .ofType("text/csv"));
        allowEditors(walk, city, "listImports", (call, id) -> call.get("/v1/stores/" + id + "/imports"));
        Map<String, String> reports =
                Map.of("getImport", "", "listImportErrors", "/errors", "exportImportErrors", "/errors-export");
        reports.forEach((operation, part) -> {
            allowEditors(walk, city, operation, (call, id) -> {
                UUID others = store(city);
                ApiResponse imported =
                        city.pos(id).post("/v1/stores/" + id + "/imports?priceUnit=minor", lines, "text/csv");
                String report = "/imports/" + imported.text("/id") + part;
                return call.get("/v1/stores/" + id + report)
                        .not(StoreFixtures.pos(others.toString()), "/v1/stores/" + others + report);
            });
        });
    }

    private void offers(AccessWalk walk) {
        BiFunction<OwnersCall, Offered, OwnersCall> list = (call, offered) -> {
            Offered others = offered();
            return call.get("/v1/stores/" + offered.storeId() + "/offers?orderId=" + offered.orderId())
                    .shows(offered.offerId())
                    .naming("orderId", others.orderId(), others.offerId());
        };
        allowOfferOwners(walk, "listOffers", list);
        walk.on("listOffers").as(Role.SERVICE, () -> list.apply(by(Tokens.service()), offered()));
        walk.on("extendOffer")
                .as(
                        Role.SERVICE,
                        () -> by(Tokens.service())
                                .post("/v1/offers/" + offered().offerId() + "/extension"));
        allowOfferOwners(walk, "getOffer", (call, offered) -> call.get("/v1/offers/" + offered.offerId()));
        allowOfferOwners(
                walk, "acceptOffer", (call, offered) -> call.post("/v1/offers/" + offered.offerId() + "/accept"));
        allowOfferOwners(
                walk,
                "declineOffer",
                (call, offered) ->
                        call.post("/v1/offers/" + offered.offerId() + "/decline", Map.of("reason", "other")));
        allowOfferOwners(
                walk,
                "listReturnedBags",
                (call, offered) -> call.get("/v1/stores/" + offered.storeId() + "/returned-bags"));
        allowOfferOwners(walk, "restockBag", (call, offered) -> {
            api.as(operator).post("/v1/offers/" + offered.offerId() + "/accept");
            city().leaveUncollected(offered.orderId(), offered.storeId());
            return call.post("/v1/offers/" + offered.offerId() + "/restock", Map.of("lines", List.of()));
        });
        allowOfferOwners(
                walk,
                "markRoundReady",
                (call, offered) ->
                        call.post("/v1/stores/" + offered.storeId() + "/rounds/" + UUID.randomUUID() + "/ready"));
        allowOfferOwners(walk, "markReady", (call, offered) -> {
            api.as(operator).post("/v1/offers/" + offered.offerId() + "/accept");
            return call.post("/v1/offers/" + offered.offerId() + "/ready");
        });
    }

    /// Declares an operation that the store, its chain and operators may call.
    private void allowEditors(
            AccessWalk walk, StoreFixtures city, String operationId, BiFunction<OwnersCall, UUID, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.STORE, () -> {
                    UUID id = store(city);
                    return call.apply(by(StoreFixtures.pos(id.toString())), id);
                })
                .as(Role.CHAIN, () -> {
                    OwnersCall made = call.apply(by(chain), store(city));
                    return made.not(Tokens.caller(Role.CHAIN, "chain:" + UUID.randomUUID()));
                })
                .as(Role.OPERATOR, () -> call.apply(by(operator), store(city)));
    }

    private void allowEditorsAndServices(
            AccessWalk walk, StoreFixtures city, String operationId, BiFunction<OwnersCall, UUID, OwnersCall> call) {
        allowEditors(walk, city, operationId, call);
        walk.on(operationId).as(Role.SERVICE, () -> call.apply(by(service), store(city)));
    }

    private void allowOfferOwners(
            AccessWalk walk, String operationId, BiFunction<OwnersCall, Offered, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.STORE, () -> {
                    Offered offered = offered();
                    return call.apply(by(StoreFixtures.pos(offered.storeId().toString())), offered);
                })
                .as(Role.CHAIN, () -> call.apply(by(chain), offered()))
                .as(Role.OPERATOR, () -> call.apply(by(operator), offered()));
    }

    private StoreFixtures city() {
        return new StoreFixtures(api, events, clock, index);
    }

    private UUID store(StoreFixtures city) {
        UUID id = city.store("Store", 0, profile -> profile.put("chainId", chainId));
        city.stock(id, "milk", 5);
        return id;
    }

    private Map<String, Object> profile(StoreFixtures city) {
        Map<String, Object> profile = city.profile("Store", 0);
        profile.put("chainId", chainId);
        return profile;
    }

    private UUID heldAt(UUID storeId, StoreFixtures city) {
        city.stock(storeId, "held", 5);
        UUID orderId = UUID.randomUUID();
        Instant start = clock.instant().plus(Duration.ofHours(5));
        Map<String, Object> placed = city.placed(orderId, List.of(city.line(1, "held", 1, false)));
        placed.putAll(Map.of("onlyStoreId", storeId, "window", Map.of("start", start, "end", start.plusSeconds(1800))));
        city.sendEvent("order.placed.v1", orderId, 1, placed);
        city.authorise(orderId, start.plusSeconds(1800));
        city.awaitRouting(orderId, "scheduled");
        return orderId;
    }

    private Offered offered() {
        StoreFixtures area = city();
        UUID storeId = store(area);
        UUID orderId = area.place("milk", 1);
        return new Offered(storeId, orderId, area.awaitOffer(orderId, storeId));
    }

    private static UUID shownPhoto(StoreFixtures city) {
        UUID store = city.store("With a photo", 100);
        UUID photo = DispatchStub.photo();
        city.stock(store, "pictured", 1);
        city.pos(store).put("/v1/stores/" + store + "/items/pictured/photo", Map.of("photoId", photo));
        return photo;
    }

    private static String assortment(StoreFixtures city) {
        return "/v1/assortment?lat=" + city.point(0).get("lat") + "&lng="
                + city.point(0).get("lng");
    }

    private static Map<String, Object> question(StoreFixtures city) {
        return Map.of(
                "fulfilment",
                "delivery",
                "destination",
                city.point(0),
                "lines",
                List.of(Map.of("sku", "milk", "quantity", 1)));
    }
}
