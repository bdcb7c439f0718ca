package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static io.yike.kit.testing.AccessWalk.severalTimes;
import static io.yike.kit.testing.OwnersCall.by;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.FakeWallet;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;
import org.springframework.context.annotation.Import;

/// Checks the access rules of every operation by calling it as each role and as other parties.
@Import(FakeWallet.Offered.class)
class OrderAccessIT extends CouponJourney {

    private static final Map<String, Object> GOODWILL = Map.of("reason", "goodwill");

    private static final Map<String, Object> POINT = Map.of("lat", 31.2304, "lng", 121.4737);

    private final UUID otherPlatformId = UUID.randomUUID();
    private final Caller otherPlatform = Tokens.caller(Role.PLATFORM, "platform:" + otherPlatformId);
    private final UUID residentId = UUID.randomUUID();
    private final Caller resident = Tokens.caller(Role.RESIDENT, "resident:" + residentId);
    private final UUID otherResidentId = UUID.randomUUID();
    private final Caller otherResident = Tokens.caller(Role.RESIDENT, "resident:" + otherResidentId);
    private final Caller nextStore = Tokens.caller(Role.STORE, "store:" + NEXT_STORE);
    private final Caller operator = Tokens.operator();
    private final UUID chainId = UUID.randomUUID();
    private final Caller chain = Tokens.caller(Role.CHAIN, "chain:" + chainId);
    private final String agentId = "agent-" + UUID.randomUUID();
    private final Caller agent = new Caller(agentId, agentId, Set.of(Role.AGENT), Set.of());

    @BeforeEach
    void grantMandateToTheAgent() {
        grantMandate("agent:" + agentId, residentId);
    }

    @TestFactory
    List<DynamicNode> enforcesTheAccessRulesOfEveryOperation() {
        AccessWalk walk = new AccessWalk(api);
        quotes(walk);
        orders(walk);
        chooseLocker(walk);
        sandbox(walk);
        pickups(walk);
        statements(walk);
        orderMoney(walk);
        accounts(walk);
        chains(walk);
        reversals(walk);
        refunds(walk);
        claims(walk);
        ratings(walk);
        rounds(walk);
        programmes(walk);
        campaigns(walk);
        coupons(walk);
        invoices(walk);
        checkouts(walk);
        handOvers(walk);
        courier(walk);
        privacy(walk);
        tariffs(walk);
        payees(walk);
        longLists(walk);
        readableByBuyersAndAgents(walk, "listOrderEvents", id -> "/v1/orders/" + id + "/events")
                .as(Role.STORE, () -> by(store).get("/v1/orders/" + accepted(delivery()) + "/events"));
        readableByBuyersAndAgents(walk, "getOrderRouting", id -> "/v1/orders/" + id + "/routing")
                .as(Role.STORE, () -> by(store).get("/v1/orders/" + placedBy(store, counter()) + "/routing"))
                .on("getRecipient")
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/orders/" + accepted(delivery()) + "/recipient"));
        walk.repeatAsChain(_ -> chain);
        return walk.on("getRecipient").tests();
    }

    @TestFactory
    List<DynamicNode> onlyOperatorsSeeDeadLettersAndSettings() {
        String letters = "/v1/services/order-service/dead-letters";
        return new AccessWalk(operations())
                .on("listDeadLetters")
                .as(Role.OPERATOR, () -> by(operator).get(letters).shows(deadLetter()))
                .on("getPrivacySettings")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/services/order-service/privacy-settings"))
                .on("listInterruptedJobs")
                .hasFewRows("the code fixes the kinds")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/services/order-service/interrupted-jobs"))
                .on("retryInterruptedJob")
                .as(
                        Role.OPERATOR,
                        () -> by(operator).post("/v1/services/order-service/interrupted-jobs/sum-up-ledger/retry"))
                .on("listBuiltInTexts")
                .hasFewRows("the texts come from files")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/services/order-service/texts"))
                .on("listAttentionCounts")
                .hasFewRows("the code fixes the kinds")
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/services/order-service/attention"))
                .on("getImportJob")
                .asSelf(() -> {
                    Caller importer = new Caller("importer", "importer", Set.of(), Set.of());
                    String key = UUID.randomUUID().toString();
                    jdbc.sql("INSERT INTO import_job (client, key) VALUES (?, ?)")
                            .params(importer.keyScope(), key)
                            .update();
                    return by(importer).get("/v1/services/order-service/import-jobs/" + key);
                })
                .on("getDeadLetter")
                .as(Role.OPERATOR, () -> by(operator).get(letters + "/" + deadLetter()))
                .on("replayDeadLetters")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post(
                                        "/v1/services/order-service/dead-letter-replays",
                                        Map.of("subject", UUID.randomUUID().toString(), "limit", 1)))
                .on("replayDeadLetter")
                .as(Role.OPERATOR, () -> by(operator).post(letters + "/" + deadLetter() + "/replay"))
                .on("discardDeadLetter")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post(letters + "/" + deadLetter() + "/discard", Map.of("reason", "Made by a test")))
                .tests();
    }

    private void longLists(AccessWalk walk) {
        Map<String, Object> oneFen = Map.of("from", "city", "to", SHOP, "amount", yuan(1), "reason", "Rain");
        walk.on("listInvoiceRequests")
                .withRows(() -> {
                    requestedInvoice();
                    return by(store).get("/v1/invoice-requests?storeId=" + STORE);
                })
                .on("listRefunds")
                .withRows(() -> {
                    UUID orderId = collected();
                    severalTimes(_ -> refunded(orderId, 100, "goodwill", "store"));
                    return by(platform).get("/v1/orders/" + orderId + "/refunds");
                })
                .on("listOrderAdjustments")
                .withRows(() -> {
                    String path = "/v1/orders/" + collected() + "/adjustments";
                    severalTimes(_ -> created(asOperator().post(path, oneFen)));
                    return by(operator).get(path);
                })
                .on("getStatement")
                .withRows(() -> by(operator).get("/v1/settlements/" + SHOP + "/" + today()))
                .on("listAccounts")
                .withRows(() -> by(operator).get("/v1/accounts"))
                .on("listTransfers")
                .withRows(() -> by(operator).get("/v1/transfers"))
                .on("listProgrammeMembers")
                .withRows(() -> {
                    UUID id = programme(meals());
                    severalTimes(i -> asOperator().post(members(id), Map.of("name", "Li " + i)));
                    return by(operator).get(members(id));
                })
                .on("listProgrammeUses")
                .withRows(() -> {
                    theCanteenIsOpen();
                    UUID id = programme(meals());
                    severalTimes(i -> served(
                            enrol(
                                    id,
                                    UUID.randomUUID(),
                                    with(with(wang(), "reference", "A-" + i), "household", "" + i)),
                            "lunch"));
                    return by(operator).get("/v1/programmes/" + id + "/uses?month=" + YearMonth.from(today()));
                })
                .on("listOrderCheckouts")
                .hasFewRows("a buyer opens a second checkout only to change the payment method");
    }

    private ApiClient operations() {
        return ApiClient.of("operations", api.base());
    }

    /// Sends an invalid event, and returns the id of its dead letter.
    private String deadLetter() {
        UUID subject = UUID.randomUUID();
        sender.sendRaw("store.order_ready.v1", """
                {"specversion": "1.0", "id": "%s", "source": "/store-service", "type": "store.order_ready.v1",
                 "subject": "%s", "time": "2026-11-23T10:00:00Z", "sequence": 1, "data": {"orderId": "no id"}}
                """.formatted(UUID.randomUUID(), subject));
        return Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(
                        () -> operations()
                                .as(operator)
                                .get("/v1/services/order-service/dead-letters?subject=" + subject)
                                .text("/items/0/deadLetterId"),
                        id -> !id.isEmpty());
    }

    private void payees(AccessWalk walk) {
        String terms = "/v1/payment-methods/platforms/" + platformId;
        walk.on("getPlatformPaymentTerms")
                .as(Role.PLATFORM, () -> by(platform).get(terms))
                .as(Role.OPERATOR, () -> by(operator).get(terms))
                .on("setPlatformPaymentTerms")
                .as(Role.OPERATOR, () -> by(operator).put(terms, Map.of("paidAlready", false)));
        UUID storeId = UUID.randomUUID();
        String accounts = "/v1/payment-methods/stores/" + storeId;
        String stripe = accounts + "/merchants/stripe";
        Map<String, Object> id = Map.of("merchantId", "acct_1");
        walk.on("getStorePaymentTerms")
                .as(
                        Role.STORE,
                        () -> by(Tokens.caller(Role.STORE, "store:" + storeId)).get(accounts))
                .as(Role.OPERATOR, () -> by(operator).get(accounts))
                .on("enterMerchantId")
                .as(Role.OPERATOR, () -> by(operator).put(stripe, id))
                .on("confirmMerchantId")
                .as(Role.OPERATOR, () -> {
                    api.as(operator).put(stripe, id);
                    return by(operator).put(stripe + "/confirmation", id);
                })
                .on("removeMerchantId")
                .as(Role.OPERATOR, () -> by(operator).delete(accounts + "/merchants/alipay"));
    }

    /// Checks access to the tariff operations. It saves the terms that already apply, because other tests share
    /// this database.
    private void tariffs(AccessWalk walk) {
        String path = "/v1/order-tariff";
        walk.on("getPaymentMethods")
                .asEverybody(() -> by(resident).get("/v1/payment-methods"))
                .on("getDeliveryFee")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/delivery-fee?distanceMetres=240"))
                .on("getOrderTariff")
                .as(Role.OPERATOR, () -> by(operator).get(path))
                .on("saveOrderTariff")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .put(path, api.as(operator).get(path).json().path("terms"))
                                .withHeader(
                                        "If-Match", api.as(operator).get(path).header("ETag")))
                .on("listOrderTariffChanges")
                .as(Role.OPERATOR, () -> by(operator).get(path + "/changes"));
    }

    private void quotes(AccessWalk walk) {
        Map<String, Object> quoteRequest = with(basket(), "destination", POINT);
        Map<String, Object> atTheCounter = with(with(quoteRequest, "kind", "counter"), "storeId", STORE);
        walk.on("createQuote")
                .free("onlyStoreId", "any buyer may choose any store")
                .free("seenAtStoreId", "every store's items are public")
                .free("exceptStoreIds", "any buyer may leave out any store")
                .as(
                        Role.PLATFORM,
                        () -> by(platform)
                                .post("/v1/quotes", with(quoteRequest, "platformId", platformId))
                                .naming("platformId", otherPlatformId))
                .as(
                        Role.RESIDENT,
                        () -> by(resident).post("/v1/quotes", quoteRequest).forThemselves())
                .as(Role.STORE, () -> by(store).post("/v1/quotes", atTheCounter).naming("storeId", NEXT_STORE))
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .post("/v1/quotes", with(quoteRequest, "residentId", residentId))
                                .naming("residentId", UUID.randomUUID()))
                .on("getQuote")
                .as(Role.PLATFORM, () -> by(platform).get("/v1/quotes/" + quoted(platform, quoteRequest)))
                .as(Role.RESIDENT, () -> by(resident).get("/v1/quotes/" + quoted(resident, quoteRequest)))
                .as(Role.STORE, () -> by(store).get("/v1/quotes/" + quoted(store, atTheCounter)))
                .as(Role.AGENT, () -> by(agent).get("/v1/quotes/" + quoted(resident, quoteRequest)))
                .as(Role.OPERATOR, () -> by(operator).get("/v1/quotes/" + quoted(platform, quoteRequest)));
    }

    private void orders(AccessWalk walk) {
        Map<String, Object> quoteRequest = with(basket(), "destination", POINT);
        walk.on("placeOrder")
                .free("onlyStoreId", "any buyer may choose any store")
                .free("seenAtStoreId", "every store's items are public")
                .free("facilityId", "any buyer may choose any locker")
                .as(
                        Role.PLATFORM,
                        () -> by(platform)
                                .post(
                                        "/v1/orders",
                                        with(
                                                with(delivery(), "platformId", platformId),
                                                "quoteId",
                                                quoted(platform, quoteRequest)))
                                .naming("platformId", otherPlatformId)
                                .naming("quoteId", quoted(otherPlatform, quoteRequest)))
                .as(
                        Role.RESIDENT,
                        () -> by(resident)
                                .post("/v1/orders", with(delivery(), "residentId", residentId))
                                .naming("residentId", UUID.randomUUID())
                                .forThemselves())
                .as(Role.STORE, () -> by(store).post("/v1/orders", counter()).naming("storeId", NEXT_STORE))
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .post("/v1/orders", with(delivery(), "residentId", residentId))
                                .naming("residentId", UUID.randomUUID()))
                .on("listOrders")
                .as(
                        Role.PLATFORM,
                        () -> by(platform)
                                .get("/v1/orders?platformId=" + platformId)
                                .shows(place(delivery()))
                                .naming("platformId", otherPlatformId, placedBy(otherPlatform, delivery())))
                .as(Role.RESIDENT, () -> by(resident).get("/v1/orders").shows(placedBy(resident, delivery())))
                .as(
                        Role.STORE,
                        () -> by(store)
                                .get("/v1/orders?storeId=" + STORE)
                                .shows(accepted(delivery()))
                                .naming("storeId", NEXT_STORE, placedBy(nextStore, counterAt(NEXT_STORE))))
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .get("/v1/orders?residentId=" + residentId)
                                .shows(placedBy(agent, with(delivery(), "residentId", residentId)))
                                .naming("residentId", otherResidentId, placedBy(otherResident, delivery())))
                .as(Role.OPERATOR, () -> by(operator).get("/v1/orders").shows(place(delivery())))
                .on("findOrdersByPhone")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post("/v1/order-lookups", Map.of("phone", "+8613800000000"))
                                .shows(place(delivery())));
        readableByBuyersAndAgents(walk, "getOrder", id -> "/v1/orders/" + id)
                .as(
                        Role.SERVICE,
                        () -> by(Tokens.service())
                                .get("/v1/orders/" + accepted(delivery()))
                                .shows("\"storeName\""))
                .as(Role.STORE, () -> by(store).get("/v1/orders/" + accepted(delivery())));
        readableByBuyersAndAgents(walk, "getCancellationTerms", id -> "/v1/orders/" + id + "/cancellation-terms")
                .as(Role.STORE, () -> by(store).get("/v1/orders/" + accepted(delivery()) + "/cancellation-terms"));
        walk.on("cancelOrder")
                .as(Role.PLATFORM, () -> cancel(platform, place(delivery()), "changed_mind"))
                .as(Role.RESIDENT, () -> cancel(resident, placedBy(resident, delivery()), "changed_mind"))
                .as(Role.AGENT, () -> cancel(agent, placedBy(resident, delivery()), "changed_mind"))
                .as(Role.STORE, () -> cancel(store, accepted(delivery()), "item_sold_out"))
                .as(Role.OPERATOR, () -> cancel(operator, place(delivery()), "other"));
    }

    private void sandbox(AccessWalk walk) {
        walk.on("advanceTestOrder")
                .as(
                        Role.PLATFORM,
                        () -> by(platform)
                                .post(
                                        "/v1/orders/" + place(with(delivery(), "sandbox", Map.of())) + "/advance",
                                        Map.of("to", "next")));
    }

    private void chooseLocker(AccessWalk walk) {
        Map<String, Object> answer = Map.of("to", "locker", "facilityId", OTHER_LOCKER);
        walk.on("chooseLocker")
                .free("facilityId", "any buyer may choose any locker")
                .as(
                        Role.PLATFORM,
                        () -> by(platform)
                                .post("/v1/orders/" + awaitingLockerChoice(platform) + "/locker-choice", answer))
                .as(
                        Role.RESIDENT,
                        () -> by(resident)
                                .post("/v1/orders/" + awaitingLockerChoice(resident) + "/locker-choice", answer));
    }

    /// Returns an order whose locker is full, so that its buyer is asked to choose another.
    private UUID awaitingLockerChoice(Caller buyer) {
        UUID orderId = acceptedOf(buyer, toLockerWithChoice());
        refuseCell(awaitCellRequest(orderId, 1), orderId, OTHER_LOCKER);
        published.await("order.locker_choice_wanted.v1", orderId);
        return orderId;
    }

    private static String changeToPickup(UUID orderId) {
        return "/v1/orders/" + orderId + "/change-to-pickup";
    }

    private void pickups(AccessWalk walk) {
        walk.on("passOrderOn")
                .as(
                        Role.STORE,
                        () -> by(store)
                                .post(
                                        "/v1/orders/"
                                                + acceptedWith(platform, pickup(), STORE, Map.of("automatic", true))
                                                + "/pass-on",
                                        Map.of("reason", "store_too_busy")));
        walk.on("changeOrderToPickup")
                .as(Role.PLATFORM, () -> by(platform).post(changeToPickup(accepted(delivery()))))
                .as(Role.RESIDENT, () -> by(resident).post(changeToPickup(acceptedOf(resident, delivery()))))
                .as(Role.AGENT, () -> by(agent).post(changeToPickup(acceptedOf(resident, delivery()))))
                .as(Role.STORE, () -> by(store).post(changeToPickup(takenAtTheCounter(counter()))));
        walk.on("getPickupCode")
                .as(Role.PLATFORM, () -> by(platform).get("/v1/orders/" + accepted(pickup()) + "/pickup-code"))
                .as(
                        Role.RESIDENT,
                        () -> by(resident).get("/v1/orders/" + acceptedOf(resident, pickup()) + "/pickup-code"))
                .as(Role.STORE, () -> by(store).get("/v1/orders/" + takenAtTheCounter() + "/pickup-code"))
                .on("reissuePickupCode")
                .as(Role.STORE, () -> by(store).post("/v1/orders/" + accepted(pickup()) + "/pickup-code/reissue"))
                .as(Role.OPERATOR, () -> by(operator).post("/v1/orders/" + accepted(pickup()) + "/pickup-code/reissue"))
                .on("findOrderByPickupCode")
                .as(Role.STORE, () -> {
                    String code = asPlatform()
                            .get("/v1/orders/" + accepted(pickup()) + "/pickup-code")
                            .text("/code");
                    return by(store)
                            .post("/v1/pickup-code-lookups", Map.of("storeId", STORE, "code", code))
                            .naming("storeId", NEXT_STORE);
                })
                .on("collectOrder")
                .as(Role.STORE, () -> {
                    UUID orderId = ready(pickup());
                    String code = asPlatform()
                            .get("/v1/orders/" + orderId + "/pickup-code")
                            .text("/code");
                    return by(store).post("/v1/orders/" + orderId + "/collect", Map.of("code", code));
                });
    }

    private void refunds(AccessWalk walk) {
        readableByBuyersAndAgents(walk, "listRefunds", id -> "/v1/orders/" + id + "/refunds")
                .as(Role.STORE, () -> by(store).get("/v1/orders/" + placedBy(store, counter()) + "/refunds"))
                .on("refundOrder")
                .as(
                        Role.PLATFORM,
                        () -> by(platform)
                                .post(
                                        "/v1/orders/" + collected() + "/refunds",
                                        Map.of("reason", "goodwill", "fault", "platform")))
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post(
                                        "/v1/orders/" + collected() + "/refunds",
                                        Map.of("reason", "goodwill", "fault", "nobody")))
                .as(Role.STORE, () -> by(store).post("/v1/orders/" + collected() + "/refunds", GOODWILL));
        Map.of(Role.PLATFORM, platform, Role.STORE, store, Role.OPERATOR, operator)
                .forEach((role, caller) -> walk.on("previewRefund")
                        .as(role, () -> by(caller).post("/v1/orders/" + collected() + "/refund-previews", GOODWILL)));
        Map<String, Object> adjustment = Map.of("from", "city", "to", SHOP, "amount", yuan(1), "reason", "Rain");
        walk.on("adjustOrder")
                .as(Role.OPERATOR, () -> by(operator).post("/v1/orders/" + collected() + "/adjustments", adjustment))
                .on("listOrderAdjustments")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/orders/" + collected() + "/adjustments"))
                .on("recordDebtPayment")
                .as(Role.STORE, () -> debtPayment(store))
                .as(Role.OPERATOR, () -> debtPayment(operator));
    }

    private OwnersCall debtPayment(Caller caller) {
        Caller debtor = Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID());
        UUID orderId = broughtBack(packed(debtor, inCash()), "resident");
        return by(caller).post("/v1/orders/" + orderId + "/debt-payment", Map.of("amount", yuan(2680)));
    }

    private void checkouts(AccessWalk walk) {
        Map<String, Object> payment = Map.of("method", "provider", "checkout", true);
        Map<String, Object> way = Map.of("way", "wechat_native");
        Function<UUID, String> path = id -> "/v1/orders/" + id + "/checkouts";
        Function<Caller, String> unpaidOf = buyer -> path.apply(placedBy(buyer, with(delivery(), "payment", payment)));
        walk.on("createOrderCheckout")
                .as(Role.PLATFORM, () -> by(platform).post(unpaidOf.apply(platform), way))
                .as(Role.RESIDENT, () -> by(resident).post(unpaidOf.apply(resident), way))
                .as(Role.AGENT, () -> by(agent).post(unpaidOf.apply(resident), way))
                .as(
                        Role.STORE,
                        () -> by(store).post(path.apply(placedBy(store, with(counter(), "payment", payment))), way));
        readableByBuyersAndAgents(walk, "listOrderCheckouts", path)
                .as(Role.STORE, () -> by(store).get(path.apply(placedBy(store, counter()))));
    }

    private void claims(AccessWalk walk) {
        Map<String, Object> claim = Map.of("reason", "other");
        walk.on("claimRefund")
                .free("photoIds", "only those who may see a photo get its id")
                .as(Role.PLATFORM, () -> by(platform).post("/v1/orders/" + collected() + "/refund-claims", claim))
                .as(
                        Role.RESIDENT,
                        () -> by(resident)
                                .post(
                                        "/v1/orders/" + collectedOf(resident, acceptedOf(resident, pickup()))
                                                + "/refund-claims",
                                        claim))
                .as(
                        Role.STORE,
                        () -> by(store)
                                .post(
                                        "/v1/orders/" + collectedOf(store, takenAtTheCounter()) + "/refund-claims",
                                        claim))
                .as(Role.AGENT, () -> by(agent).post("/v1/orders/" + collectedBy(resident) + "/refund-claims", claim))
                .on("listRefundClaims")
                .free("storeId", "only operators list claims, and they see those of every store")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/refund-claims"))
                .on("decideRefundClaim")
                .as(Role.OPERATOR, () -> {
                    String claimId = created(asPlatform().post("/v1/orders/" + collected() + "/refund-claims", claim))
                            .text("/claimId");
                    return by(operator)
                            .post(
                                    "/v1/refund-claims/" + claimId + "/decision",
                                    Map.of("decision", "declined", "answer", "No."));
                });
    }

    private void ratings(AccessWalk walk) {
        Map<String, Object> stars = Map.of("stars", 5);
        readableByBuyersAndAgents(walk, "getOrderRating", id -> "/v1/orders/" + id + "/rating")
                .on("rateOrder")
                .as(Role.PLATFORM, () -> by(platform).put("/v1/orders/" + collected() + "/rating", stars))
                .as(Role.RESIDENT, () -> by(resident).put("/v1/orders/" + collectedBy(resident) + "/rating", stars))
                .as(Role.AGENT, () -> by(agent).put("/v1/orders/" + collectedBy(resident) + "/rating", stars))
                .on("listRatings")
                .free("storeId", "every store's ratings are public")
                .asThePublic(() -> by(resident).get("/v1/ratings?storeId=" + STORE))
                .on("replyToRating")
                .as(Role.STORE, () -> by(store).put(rating() + "/reply", Map.of("text", "Thank you")))
                .on("removeRatingText")
                .as(Role.OPERATOR, () -> by(operator).delete(rating() + "/text"));
        Map.of(Role.PLATFORM, platform, Role.RESIDENT, resident, Role.AGENT, agent)
                .forEach((role, caller) -> {
                    Caller author = role == Role.AGENT ? resident : caller;
                    Supplier<String> rated = () -> "/v1/ratings/"
                            + api.as(author)
                                    .put("/v1/orders/" + collectedBy(author) + "/rating", stars)
                                    .text("/ratingId");
                    walk.on("editRating")
                            .as(role, () -> by(caller).put(rated.get(), Map.of("stars", 4)))
                            .on("withdrawRating")
                            .as(role, () -> by(caller).delete(rated.get()));
                });
    }

    private void rounds(AccessWalk walk) {
        organisers(walk, Role.STORE, store);
        organisers(walk, Role.OPERATOR, operator);
        walk.on("listRounds")
                .free("storeId", "every store's rounds are public")
                .asThePublic(() -> by(resident).get("/v1/rounds?storeId=" + STORE))
                .on("getRound")
                .asThePublic(() -> by(resident).get(round()));
        walk.on("createQuote").free("roundId", "anyone may join a round");
        points(walk, Role.STORE, store);
        points(walk, Role.OPERATOR, operator);
        organisedPoints(walk, Role.RESIDENT, resident);
        bags(walk, Role.STORE, store);
        canteens(walk, Role.STORE, store);
        menus(walk, Role.OPERATOR, operator);
        bags(walk, Role.RESIDENT, resident);
        Supplier<String> atHerPoint = () -> "/v1/rounds/" + openRound(newRoundAt(organisedBy(resident, point())));
        walk.on("getRoundSheet")
                .as(Role.RESIDENT, () -> by(resident).get(atHerPoint.get() + "/sheet"))
                .on("exportRoundSheet")
                .as(Role.RESIDENT, () -> by(resident).get(atHerPoint.get() + "/sheet-export"))
                .on("listPickupPoints")
                .as(
                        Role.RESIDENT,
                        () -> by(resident)
                                .get("/v1/pickup-points")
                                .shows(organisedBy(resident, point()).replaceFirst(".*/", "")))
                .on("findOrganiserInvitation")
                .as(Role.RESIDENT, () -> {
                    String point = point();
                    return by(resident).post(point + "/invitation-lookups", Map.of("token", invitationTo(point)));
                })
                .on("acceptOrganiserInvitation")
                .as(Role.RESIDENT, () -> {
                    String point = point();
                    return by(resident)
                            .post(point + "/acceptance", Map.of("token", invitationTo(point), "name", "Chen"));
                });
        walk.on("listRounds").free("pickupPointId", "every round is public");
        walk.on("openRound").free("pickupPointId", "OrganisersIT tries another store's point");
        walk.on("placeOrder").free("roundId", "anyone may join a round");
    }

    private void points(AccessWalk walk, Role role, Caller caller) {
        organisedPoints(walk, role, caller);
        walk.on("createPickupPoint")
                .as(role, () -> {
                    OwnersCall call = by(caller).post("/v1/pickup-points", newPoint());
                    return role == Role.OPERATOR ? call : call.naming("storeId", NEXT_STORE);
                })
                .on("listPickupPoints")
                .as(role, () -> {
                    OwnersCall call =
                            by(caller).get("/v1/pickup-points?storeId=" + STORE).shows(point().replaceFirst(".*/", ""));
                    return role == Role.OPERATOR ? call : call.naming("storeId", NEXT_STORE, pointOfNextStore());
                })
                .on("retirePickupPoint")
                .as(role, () -> by(caller).delete(point()))
                .on("inviteOrganiser")
                .as(role, () -> by(caller).post(point() + "/invitation"));
    }

    private void canteens(AccessWalk walk, Role role, Caller caller) {
        menus(walk, role, caller);
        Supplier<String> path = () -> standingOrder(regular("Wang"));
        Map<String, Object> terms = with(regular("Wang"), "storeId", STORE);
        walk.on("createStandingOrder")
                .free("pickupPointId", "it must be a point of the store")
                .as(role, () -> by(caller).post("/v1/standing-orders", terms).naming("storeId", NEXT_STORE))
                .on("listStandingOrders")
                .as(
                        role,
                        () -> by(caller)
                                .get("/v1/standing-orders?storeId=" + STORE)
                                .shows(path.get().replaceFirst(".*/", ""))
                                .naming(
                                        "storeId",
                                        NEXT_STORE,
                                        UUID.fromString(created(api.as(nextStore)
                                                        .post(
                                                                "/v1/standing-orders",
                                                                with(terms, "storeId", NEXT_STORE)))
                                                .text("/standingOrderId"))))
                .on("getStandingOrder")
                .as(role, () -> by(caller).get(path.get()))
                .on("editStandingOrder")
                .free("pickupPointId", "it must be a point of the store")
                .as(role, () -> by(caller).put(path.get(), regular("Li")).withHeader("If-Match", "\"1\""))
                .on("removeStandingOrder")
                .as(role, () -> by(caller).delete(path.get()))
                .on("placeStandingOrders")
                .as(role, () -> by(caller).post(meal() + "/standing-orders"));
        walk.on("placeStandingOrders").free("resume", "only its link to this meal of the caller's own is changed");
    }

    private void menus(AccessWalk walk, Role role, Caller caller) {
        walk.on("editMenu").as(role, () -> by(caller).put(meal() + "/menu", Map.of("menu", "Fish")));
    }

    private String meal() {
        return "/v1/rounds/"
                + openRound(with(
                        newMeal(today().plusDays(2)), "title", UUID.randomUUID().toString()));
    }

    private UUID pointOfNextStore() {
        return UUID.fromString(
                created(api.as(nextStore).post("/v1/pickup-points", with(newPoint(), "storeId", NEXT_STORE)))
                        .text("/pickupPointId"));
    }

    private void organisedPoints(AccessWalk walk, Role role, Caller caller) {
        Supplier<String> hers = () -> organisedBy(resident, point());
        walk.on("getPickupPoint")
                .as(role, () -> by(caller).get(hers.get()))
                .on("editPickupPoint")
                .as(
                        role,
                        () -> by(caller)
                                .put(hers.get(), with(without(newPoint(), "storeId"), "directions", "The shed"))
                                .withHeader("If-Match", "\"2\""))
                .on("removeOrganiser")
                .as(role, () -> by(caller).delete(hers.get() + "/organiser"))
                .on("getPickupPointReport")
                .as(role, () -> by(caller).get(hers.get() + "/report" + thisWeek()));
    }

    private void bags(AccessWalk walk, Role role, Caller caller) {
        Supplier<String> packed = () -> {
            UUID roundId = openRound(newRoundAt(organisedBy(resident, point())));
            UUID orderId = acceptedOf(resident, entered(roundId, "Wang"));
            reportPacked(orderId);
            published.await("order.ready.v1", orderId);
            return "/v1/rounds/" + roundId + "/bags/" + orderId;
        };
        walk.on("handOverBag")
                .as(role, () -> by(caller).post(packed.get() + "/hand-over"))
                .on("cancelEnteredOrder")
                .as(role, () -> {
                    UUID roundId = openRound(newRoundAt(organisedBy(resident, point())));
                    return by(caller)
                            .post("/v1/rounds/" + roundId + "/bags/" + acceptedOf(resident, entered(roundId, "Wang"))
                                    + "/cancel");
                });
    }

    private void organisers(AccessWalk walk, Role role, Caller caller) {
        walk.on("openRound")
                .as(role, () -> {
                    OwnersCall call = by(caller).post("/v1/rounds", newRound(1, 5));
                    return role == Role.OPERATOR ? call : call.naming("storeId", NEXT_STORE);
                })
                .on("postponeRound")
                .free("storeId", "it must be the round's own store")
                .as(role, () -> by(caller).put(round(), laterWindow()))
                .on("cancelRound")
                .as(role, () -> by(caller).post(round() + "/cancel"))
                .on("getRoundSheet")
                .as(role, () -> by(caller).get(round() + "/sheet"))
                .on("exportRoundSheet")
                .as(role, () -> by(caller).get(round() + "/sheet-export"));
    }

    /// Returns the path of a new round.
    private String round() {
        return "/v1/rounds/" + openRound(newRound(1, 5));
    }

    /// Returns the path of a new rating.
    private String rating() {
        return "/v1/ratings/"
                + asPlatform()
                        .put("/v1/orders/" + collected() + "/rating", Map.of("stars", 5))
                        .text("/ratingId");
    }

    private void programmes(AccessWalk walk) {
        managers(walk, Role.PLATFORM, platform);
        managers(walk, Role.OPERATOR, operator);
        walk.on("createProgramme")
                .as(Role.OPERATOR, () -> by(operator).post("/v1/programmes", meals()))
                .on("editProgramme")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .put("/v1/programmes/" + programme(meals()), meals())
                                .withHeader("If-Match", "\"1\""))
                .on("listAllowances")
                .as(Role.RESIDENT, () -> by(resident).get("/v1/allowances").shows(programmeOf(residentId)))
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .get("/v1/allowances?residentId=" + residentId)
                                .shows(programmeOf(residentId))
                                .naming("residentId", otherResidentId, programmeOf(otherResidentId)))
                .on("findAllowanceByCard")
                .as(
                        Role.STORE,
                        () -> by(store)
                                .post(
                                        "/v1/card-lookups",
                                        Map.of("storeId", STORE, "card", enrol(programme(meals()), residentId, wang())))
                                .naming("storeId", NEXT_STORE));
        for (String operation : List.of("createProgramme", "editProgramme")) {
            walk.on(operation)
                    .free("platformId", "an operator chooses the office")
                    .free("storeIds", "an operator chooses the stores");
        }
        walk.on("createQuote").free("programmeId", "ProgrammesIT tries it as someone who is no member");
        walk.on("placeOrder").free("programmeId", "ProgrammesIT tries it as someone who is no member");
        walk.on("openRound").free("programmeId", "the programme must list the store");
        walk.on("listRounds").free("programmeId", "every round is public");
    }

    private void managers(AccessWalk walk, Role role, Caller caller) {
        Supplier<String> path = () -> "/v1/programmes/" + programmeOf(residentId);
        String member = "/members/" + residentId;
        walk.on("listProgrammes")
                .as(role, () -> by(caller).get("/v1/programmes").shows(programme(meals())))
                .on("getProgramme")
                .as(role, () -> by(caller).get(path.get()))
                .on("addProgrammeMember")
                .as(role, () -> by(caller).post(path.get() + "/members", Map.of("name", "Li")))
                .on("listProgrammeMembers")
                .free("residentId", "a filter of the programme's own members")
                .as(role, () -> by(caller).get(path.get() + "/members"))
                .on("saveProgrammeMember")
                .as(role, () -> by(caller).put(path.get() + member, wang()))
                .on("removeProgrammeMember")
                .as(role, () -> by(caller).delete(path.get() + member))
                .on("replaceMemberCard")
                .as(role, () -> by(caller).post(path.get() + member + "/card"))
                .on("importProgrammeMembers")
                .as(
                        role,
                        () -> by(caller)
                                .post(path.get() + "/member-imports", "name,subsidy\nLi,7\n")
                                .ofType("text/csv"))
                .on("listProgrammeUses")
                .as(role, () -> by(caller).get(path.get() + "/uses?month=2026-11"))
                .on("exportProgrammeUses")
                .as(role, () -> by(caller).get(path.get() + "/uses-export?month=2026-11"));
    }

    private UUID programmeOf(UUID memberId) {
        UUID programmeId = programme(meals());
        enrol(programmeId, memberId, wang());
        return programmeId;
    }

    private void campaigns(AccessWalk walk) {
        campaignOrganisers(walk, Role.STORE, store);
        campaignOrganisers(walk, Role.OPERATOR, operator);
        walk.on("getCampaignReport")
                .as(Role.PLATFORM, () -> by(platform).get(campaign(vouchers()) + "/report"))
                .on("exportCampaignUses")
                .as(Role.PLATFORM, () -> by(platform).get(campaign(vouchers()) + "/uses-export"))
                .on("listCampaigns")
                .free("storeId", "every campaign is public")
                .free("festivalId", "every campaign is public")
                .asThePublic(() -> by(resident).get("/v1/campaigns"))
                .on("getCampaign")
                .asThePublic(() -> by(resident).get(campaign(vouchers())));
    }

    private void campaignOrganisers(AccessWalk walk, Role role, Caller caller) {
        Map<String, Object> edit =
                Map.of("title", "Rice week", "quantity", 5, "storeIds", List.of(STORE), "paused", true);
        walk.on("createCampaign")
                .free("festivalId", "any store may join a festival")
                .as(role, () -> {
                    OwnersCall call = by(caller).post("/v1/campaigns", storesCoupons());
                    return role == Role.OPERATOR ? call : call.naming("storeIds", List.of(NEXT_STORE));
                })
                .on("editCampaign")
                .free("storeIds", "an operator chooses the stores, and a store cannot change them")
                .as(role, () -> by(caller).put(campaign(storesCoupons()), edit).withHeader("If-Match", "\"1\""))
                .on("getCampaignReport")
                .as(role, () -> by(caller).get(campaign(storesCoupons()) + "/report"))
                .on("exportCampaignUses")
                .as(role, () -> by(caller).get(campaign(storesCoupons()) + "/uses-export"));
    }

    private void coupons(AccessWalk walk) {
        Function<Caller, String> newCoupon = holder -> couponOf(holder, campaign(storesCoupons()));
        walk.on("takeCoupon")
                .as(
                        Role.RESIDENT,
                        () -> by(resident)
                                .post(campaign(storesCoupons()) + "/coupons")
                                .forThemselves())
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .post(campaign(storesCoupons()) + "/coupons?residentId=" + residentId)
                                .shows("couponId")
                                .naming("residentId", otherResidentId))
                .on("listCoupons")
                .as(Role.RESIDENT, () -> by(resident).get("/v1/coupons").shows(newCoupon.apply(resident)))
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .get("/v1/coupons?residentId=" + residentId)
                                .shows(newCoupon.apply(resident))
                                .naming("residentId", otherResidentId, newCoupon.apply(otherResident)))
                .on("issueCouponCode")
                .as(Role.RESIDENT, () -> by(resident).post("/v1/coupons/" + newCoupon.apply(resident) + "/code"))
                .as(Role.AGENT, () -> by(agent).post("/v1/coupons/" + newCoupon.apply(resident) + "/code"))
                .on("findCouponByCode")
                .as(
                        Role.STORE,
                        () -> by(store)
                                .post(
                                        "/v1/coupon-lookups",
                                        Map.of("storeId", STORE, "code", codeOf(resident, newCoupon.apply(resident))))
                                .naming("storeId", NEXT_STORE))
                .on("placeOrder")
                .free("couponId", "CouponOrdersIT tries another resident's coupon");
    }

    private void invoices(AccessWalk walk) {
        Map<String, Object> details = Map.of("title", "Lin");
        String list = "/v1/invoice-requests?storeId=" + STORE;
        readableByBuyersAndAgents(walk, "getInvoiceRequest", OrderAccessIT::invoice)
                .as(Role.STORE, () -> by(store).get(invoice(accepted(delivery()))))
                .as(Role.SERVICE, () -> by(Tokens.service()).get(invoice(accepted(delivery()))))
                .on("requestInvoice")
                .as(Role.PLATFORM, () -> by(platform).put(invoice(place(delivery())), details))
                .as(Role.RESIDENT, () -> by(resident).put(invoice(placedBy(resident, delivery())), details))
                .as(Role.AGENT, () -> by(agent).put(invoice(placedBy(resident, delivery())), details))
                .as(Role.STORE, () -> by(store).put(invoice(placedBy(store, counter())), details))
                .on("markInvoiceIssued")
                .as(Role.STORE, () -> by(store).post(requestedInvoice() + "/issued"))
                .on("listInvoiceRequests")
                .as(Role.STORE, () -> by(store).get(list).naming("storeId", NEXT_STORE))
                .as(Role.OPERATOR, () -> by(operator).get(list));
    }

    private static String invoice(UUID orderId) {
        return "/v1/orders/" + orderId + "/invoice";
    }

    private String requestedInvoice() {
        String path = invoice(collected());
        asPlatform().put(path, Map.of("title", "Lin"));
        return path;
    }

    private UUID collectedBy(Caller buyer) {
        return collectedOf(buyer, acceptedOf(buyer, pickup()));
    }

    private void handOvers(AccessWalk walk) {
        Map<String, Object> corrected =
                Map.of("recipient", Map.of("name", "Lin", "phone", "+8613800000001"), "address", "88 Ninghai Road");
        for (String operation : List.of("getHandOver", "editHandOver")) {
            Function<Caller, Function<UUID, OwnersCall>> call = caller -> id -> operation.equals("getHandOver")
                    ? by(caller).get("/v1/orders/" + id + "/hand-over")
                    : by(caller)
                            .put("/v1/orders/" + id + "/hand-over", corrected)
                            .withHeader("If-Match", "\"1\"");
            walk.on(operation)
                    .as(Role.PLATFORM, () -> call.apply(platform).apply(place(delivery())))
                    .as(Role.RESIDENT, () -> call.apply(resident).apply(placedBy(resident, delivery())))
                    .as(Role.AGENT, () -> call.apply(agent).apply(placedBy(resident, delivery())))
                    .as(Role.STORE, () -> call.apply(store).apply(placedBy(store, counter())));
        }
    }

    private void courier(AccessWalk walk) {
        walk.on("findOrderByTrackingToken").asThePublic(() -> {
            String token =
                    order(place(delivery())).path("trackingUrl").asString().replaceFirst(".*#", "");
            return by(Tokens.withoutRoles()).post("/v1/tracking-lookups", Map.of("token", token));
        });
        walk.on("getCourierPosition")
                .as(Role.PLATFORM, () -> by(platform).get(courierOf(platform, accepted(delivery()))))
                .as(Role.RESIDENT, () -> by(resident).get(courierOf(resident, acceptedOf(resident, delivery()))))
                .as(Role.AGENT, () -> by(agent).get(courierOf(resident, acceptedOf(resident, delivery()))))
                .as(Role.STORE, () -> by(store).get(courierOf(store, takenAtTheCounter(counter()))));
    }

    /// Has a courier pick up the order, and returns the path of the courier's position.
    private String courierOf(Caller buyer, UUID orderId) {
        assignAndPickUp(UUID.randomUUID(), orderId);
        Awaitility.await()
                .atMost(Duration.ofSeconds(15))
                .until(() -> api.as(buyer)
                        .get("/v1/orders/" + orderId)
                        .text("/delivery/state")
                        .equals("picked_up"));
        return "/v1/orders/" + orderId + "/courier-position";
    }

    private UUID collectedOf(Caller buyer, UUID orderId) {
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
        String code =
                api.as(buyer).get("/v1/orders/" + orderId + "/pickup-code").text("/code");
        api.as(store).post("/v1/orders/" + orderId + "/collect", Map.of("code", code));
        return orderId;
    }

    /// Returns a pickup order that is collected and paid.
    private UUID collected() {
        UUID orderId = ready(pickup());
        String code = asPlatform().get("/v1/orders/" + orderId + "/pickup-code").text("/code");
        api.as(store).post("/v1/orders/" + orderId + "/collect", Map.of("code", code));
        awaitField(orderId, "/payment/status", "captured");
        return orderId;
    }

    private void statements(AccessWalk walk) {
        AccessWalk.On statement = walk.on("getStatement");
        for (Role role : List.of(Role.PLATFORM, Role.STORE, Role.FLEET, Role.COURIER, Role.RESIDENT)) {
            String party = role.claim() + ":" + UUID.randomUUID();
            statement.as(role, () -> by(Tokens.caller(role, party)).get("/v1/settlements/" + party + "/2026-11-23"));
        }
        statement.as(Role.OPERATOR, () -> by(operator).get("/v1/settlements/store:" + STORE + "/2026-11-23"));
    }

    private void orderMoney(AccessWalk walk) {
        readableByBuyersAndAgents(walk, "getOrderMoney", id -> "/v1/orders/" + id + "/money")
                .as(Role.STORE, () -> by(store).get("/v1/orders/" + accepted(delivery()) + "/money"));
        Map.of(Role.STORE, store, Role.OPERATOR, operator)
                .forEach((role, caller) -> walk.on("markResaleable")
                        .as(
                                role,
                                () -> by(caller)
                                        .post(
                                                "/v1/orders/" + broughtBack(ready(delivery()), "resident") + "/resale",
                                                Map.of("lines", List.of(1)))));
        Map.of(Role.PLATFORM, platform, Role.STORE, store, Role.OPERATOR, operator)
                .forEach((role, caller) -> walk.on("listCashRefunds")
                        .as(
                                role,
                                () -> by(caller)
                                        .get("/v1/cash-refunds?limit=200")
                                        .shows(cashRefund(platform, 2900)))
                        .on("payCashRefund")
                        .as(
                                role,
                                () -> by(caller).post("/v1/cash-refunds/" + cashRefund(platform, 2900) + "/payment")));
        walk.on("creditCashRefund")
                .as(
                        Role.RESIDENT,
                        () -> by(resident).post("/v1/cash-refunds/" + cashRefund(resident, 2680) + "/credit"))
                .on("getDailyOverview")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/daily-overviews/" + today()));
    }

    private String cashRefund(Caller buyer, long total) {
        return refunded(handedOver(packed(buyer, inCash()), fleetId, 300, total), 100, "item_missing", "store");
    }

    private void accounts(AccessWalk walk) {
        for (Role role : List.of(Role.PLATFORM, Role.STORE, Role.FLEET, Role.COURIER, Role.RESIDENT, Role.OPERATOR)) {
            String party = role == Role.OPERATOR ? SHOP : role.claim() + ":" + UUID.randomUUID();
            Caller caller = role == Role.OPERATOR ? operator : Tokens.caller(role, party);
            walk.on("getAccount")
                    .as(role, () -> by(caller).get("/v1/accounts/" + party))
                    .on("getAccountStatement")
                    .as(role, () -> by(caller).get("/v1/accounts/" + party + "/statement" + thisWeek()))
                    .on("exportAccountStatement")
                    .as(role, () -> by(caller).get("/v1/accounts/" + party + "/statement-export" + thisWeek()))
                    .on("listTransfers")
                    .as(role, () -> by(caller).get("/v1/transfers?party=" + party));
        }
        Map.of(Role.FLEET, Tokens.caller(Role.FLEET, fleetParty), Role.OPERATOR, operator)
                .forEach((role, caller) -> walk.on("listAccounts")
                        .as(
                                role,
                                () -> by(caller)
                                        .get("/v1/accounts?kind=courier&limit=200")
                                        .shows(courierWithCash()))
                        .on("recordTransfer")
                        .as(
                                role,
                                () -> by(caller)
                                        .post(
                                                "/v1/transfers",
                                                Map.of(
                                                        "party",
                                                        courierWithCash(),
                                                        "kind",
                                                        "cash_hand_in",
                                                        "amount",
                                                        yuan(100)))));
    }

    /// Checks a chain's access. The chain's store is on the second page of store-service's list.
    private void chains(AccessWalk walk) {
        stores.stubFor(get(urlPathEqualTo("/v1/stores")).willReturn(okJson("{\"items\": []}")));
        stores.stubFor(get(urlPathEqualTo("/v1/stores"))
                .withQueryParam("chainId", equalTo(chainId.toString()))
                .willReturn(okJson("{\"items\": [], \"nextCursor\": \"next\"}")));
        stores.stubFor(get(urlPathEqualTo("/v1/stores"))
                .withQueryParam("cursor", equalTo("next"))
                .willReturn(okJson("{\"items\": [{\"id\": \"%s\"}]}".formatted(STORE))));
        organisers(walk, Role.CHAIN, chain);
        points(walk, Role.CHAIN, chain);
        bags(walk, Role.CHAIN, chain);
        canteens(walk, Role.CHAIN, chain);
        campaignOrganisers(walk, Role.CHAIN, chain);
        String account = "/v1/accounts/" + SHOP;
        walk.on("listOrders")
                .as(
                        Role.CHAIN,
                        () -> by(chain).get("/v1/orders?storeId=" + STORE).shows(accepted(delivery())))
                .on("getOrder")
                .as(Role.CHAIN, () -> by(chain).get("/v1/orders/" + accepted(delivery())))
                .on("getOrderMoney")
                .as(Role.CHAIN, () -> by(chain).get("/v1/orders/" + accepted(delivery()) + "/money"))
                .on("refundOrder")
                .as(Role.CHAIN, () -> by(chain).post("/v1/orders/" + collected() + "/refunds", GOODWILL))
                .on("previewRefund")
                .as(Role.CHAIN, () -> by(chain).post("/v1/orders/" + collected() + "/refund-previews", GOODWILL))
                .on("recordDebtPayment")
                .as(Role.CHAIN, () -> debtPayment(chain))
                .on("markResaleable")
                .as(
                        Role.CHAIN,
                        () -> by(chain)
                                .post(
                                        "/v1/orders/" + broughtBack(ready(delivery()), "resident") + "/resale",
                                        Map.of("lines", List.of(1))))
                .on("listCashRefunds")
                .as(
                        Role.CHAIN,
                        () -> by(chain).get("/v1/cash-refunds?limit=200").shows(cashRefund(platform, 2900)))
                .on("payCashRefund")
                .as(Role.CHAIN, () -> by(chain).post("/v1/cash-refunds/" + cashRefund(platform, 2900) + "/payment"))
                .on("getAccount")
                .as(Role.CHAIN, () -> by(chain).get(account))
                .on("getAccountStatement")
                .as(Role.CHAIN, () -> by(chain).get(account + "/statement" + thisWeek()))
                .on("exportAccountStatement")
                .as(Role.CHAIN, () -> by(chain).get(account + "/statement-export" + thisWeek()))
                .on("replyToRating")
                .as(Role.CHAIN, () -> by(chain).put(rating() + "/reply", Map.of("text", "Thank you")))
                .on("getInvoiceRequest")
                .as(Role.CHAIN, () -> by(chain).get(invoice(accepted(delivery()))))
                .on("markInvoiceIssued")
                .as(Role.CHAIN, () -> by(chain).post(requestedInvoice() + "/issued"))
                .on("listInvoiceRequests")
                .as(Role.CHAIN, () -> by(chain).get("/v1/invoice-requests?storeId=" + STORE))
                .on("listTransfers")
                .as(Role.CHAIN, () -> by(chain).get("/v1/transfers?party=" + SHOP))
                .on("listAccounts")
                .as(Role.CHAIN, () -> {
                    collected();
                    return by(chain)
                            .get("/v1/accounts?organisationId=" + chainId)
                            .shows(SHOP)
                            .naming("organisationId", UUID.randomUUID(), SHOP);
                })
                .on("settleTogether")
                .free("organisationId", "an operator settles with any organisation")
                .as(Role.OPERATOR, () -> {
                    collected();
                    long due = fen(asOperator().get(account).json(), "payable");
                    List<Object> accounts = List.of(Map.of("party", SHOP, "payable", yuan(Long.signum(due))));
                    return by(operator)
                            .post(
                                    "/v1/joint-settlements",
                                    Map.of(
                                            "organisationId",
                                            chainId,
                                            "accounts",
                                            accounts,
                                            "reference",
                                            "Bank " + chainId));
                });
    }

    private void reversals(AccessWalk walk) {
        Map.of(Role.FLEET, Tokens.caller(Role.FLEET, fleetParty), Role.OPERATOR, operator)
                .forEach((role, caller) -> walk.on("reverseTransfer").as(role, () -> {
                    var handIn = Map.of("party", courierWithCash(), "kind", "cash_hand_in", "amount", yuan(100));
                    String id = created(api.as(caller).post("/v1/transfers", handIn))
                            .text("/transferId");
                    return by(caller).post("/v1/transfers/" + id + "/reversal", Map.of("reason", "Wrong amount"));
                }));
    }

    private String courierWithCash() {
        handedOver(ready(inCash()), fleetId, 300, 2900);
        return courierParty;
    }

    private void privacy(AccessWalk walk) {
        // A resident without orders, because an open order would delay the erasure.
        UUID newcomerId = UUID.randomUUID();
        Caller newcomer = Tokens.caller(Role.RESIDENT, "resident:" + newcomerId);
        walk.on("eraseResident")
                .as(
                        Role.RESIDENT,
                        () -> by(newcomer)
                                .post("/v1/erasures", Map.of("residentId", newcomerId))
                                .naming("residentId", UUID.randomUUID()))
                .as(Role.OPERATOR, () -> by(operator).post("/v1/erasures", Map.of("residentId", UUID.randomUUID())))
                .on("getErasure")
                .as(Role.RESIDENT, () -> by(newcomer).get("/v1/erasures/" + erased(newcomerId)))
                .as(Role.OPERATOR, () -> by(operator).get("/v1/erasures/" + erased(UUID.randomUUID())))
                .on("callErasureOff")
                .as(Role.RESIDENT, () -> by(resident).post("/v1/erasures/" + waitingErasure() + "/call-off"))
                .as(Role.OPERATOR, () -> by(operator).post("/v1/erasures/" + waitingErasure() + "/call-off"))
                .on("previewErasure")
                .as(Role.RESIDENT, () -> by(newcomer).get("/v1/residents/" + newcomerId + "/erasure-preview"))
                .as(Role.OPERATOR, () -> by(operator).get("/v1/residents/" + newcomerId + "/erasure-preview"))
                .on("exportResident")
                .as(Role.RESIDENT, () -> by(newcomer).get("/v1/residents/" + newcomerId + "/export"))
                .as(Role.OPERATOR, () -> by(operator).get("/v1/residents/" + newcomerId + "/export"))
                .on("listRecipientReadings")
                .as(Role.OPERATOR, () -> {
                    UUID orderId = accepted(delivery());
                    api.as(Tokens.service()).get("/v1/orders/" + orderId + "/recipient");
                    return by(operator).get("/v1/recipient-readings?limit=200").shows(orderId);
                })
                .free("orderId", "an operator may query any order")
                .free("residentId", "an operator may query any resident");
    }

    /// Returns an erasure request that waits for an open order.
    private UUID waitingErasure() {
        placedBy(resident, delivery());
        return erased(residentId);
    }

    private UUID erased(UUID resident) {
        return UUID.fromString(created(api.as(operator)
                        .post("/v1/erasures", Map.of("residentId", resident, "lossAtMost", yuan(1_000_000))))
                .text("/erasureId"));
    }

    /// Declares a read operation that buyers and operators may call.
    private AccessWalk.On readableByBuyers(AccessWalk walk, String operationId, Function<UUID, String> path) {
        return walk.on(operationId)
                .as(Role.PLATFORM, () -> by(platform).get(path.apply(place(delivery()))))
                .as(Role.RESIDENT, () -> by(resident).get(path.apply(placedBy(resident, delivery()))))
                .as(Role.OPERATOR, () -> by(operator).get(path.apply(place(delivery()))));
    }

    /// Declares a read operation that buyers, operators and the resident's agents may call.
    private AccessWalk.On readableByBuyersAndAgents(AccessWalk walk, String operationId, Function<UUID, String> path) {
        return readableByBuyers(walk, operationId, path)
                .as(Role.AGENT, () -> by(agent).get(path.apply(placedBy(resident, delivery()))));
    }

    private static OwnersCall cancel(Caller owner, UUID orderId, String reason) {
        return by(owner).post("/v1/orders/" + orderId + "/cancel", Map.of("reason", reason));
    }

    private UUID quoted(Caller caller, Map<String, Object> quoteRequest) {
        return UUID.fromString(
                created(api.as(caller).post("/v1/quotes", quoteRequest)).text("/quoteId"));
    }

    private UUID placedBy(Caller caller, Map<String, Object> order) {
        return UUID.fromString(created(api.as(caller).post("/v1/orders", order)).text("/orderId"));
    }

    private UUID acceptedOf(Caller caller, Map<String, Object> order) {
        UUID orderId = placedBy(caller, order);
        published.await("order.authorised.v1", orderId);
        accept(orderId, offer(orderId, STORE, 1));
        published.await("order.accepted.v1", orderId);
        return orderId;
    }

    private UUID takenAtTheCounter() {
        return takenAtTheCounter(with(without(counter(), "recipient"), "fulfilment", "pickup"));
    }

    private UUID takenAtTheCounter(Map<String, Object> order) {
        UUID orderId = placedBy(store, order);
        published.await("order.authorised.v1", orderId);
        Map<String, Object> reserved = new LinkedHashMap<>();
        reserved.put("orderId", orderId);
        reserved.put("storeId", STORE);
        reserved.put("storePoint", Map.of("lat", 31.2310, "lng", 121.4740));
        reserved.put(
                "lines",
                List.of(
                        Map.of("line", 1, "sku", "tea", "quantity", 2, "storeUnitPrice", yuan(650)),
                        Map.of("line", 2, "sku", "water", "quantity", 6, "storeUnitPrice", yuan(200))));
        reserved.put("storeTotal", yuan(2500));
        reserved.put("readyAt", secondsFromNow(300));
        reserved.put("promiseAt", secondsFromNow(720));
        sendStoreEvent("store.counter_reserved.v1", orderId, reserved);
        published.await("order.accepted.v1", orderId);
        return orderId;
    }

    private static Map<String, Object> counterAt(UUID storeId) {
        return with(counter(), "storeId", storeId);
    }

    private static ApiResponse created(ApiResponse answer) {
        if (answer.status() != 201) {
            throw new AssertionError(answer.status() + " " + answer.body());
        }
        return answer;
    }
}
