package io.yike.webhook;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static io.yike.webhook.MessageProviders.HTTP;
import static io.yike.webhook.MessageProviders.MAIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import io.yike.webhook.printing.PrintSteps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Tests cloud printing from an order's events to the paper.
class PrinterIT extends WebhookTestBase {

    private final String party = "store:" + scenario.storeId();
    private final Caller clerk = Tokens.caller(Role.STORE, party);
    private final String store = "/v1/stores/" + scenario.storeId();
    private final String path = store + "/printer";
    private final String orderPath = "/v1/orders/" + scenario.orderId();
    private final FakePrinter printer = new FakePrinter();

    private final ObjectNode offer = json("""
            {"state": "accepted", "automatic": true, "number": 12, "storeTotal": ¥900,
             "offeredAt": "2026-11-23T10:00:00Z", "expiresAt": "2026-11-23T10:01:00Z", "promiseAt": "2026-11-23T10:15:00Z",
             "lines": [{"line": 1, "sku": "OWN-7", "name": "Our <QR>cola</QR>\\n@@2", "quantity": 3}],
             "acceptedLines": [{"line": 1, "sku": "OWN-7", "quantity": 1},
               {"line": 1, "sku": "OWN-8", "name": "Lemonade", "quantity": 1, "substituteFor": "OWN-7"}]}""");
    private final ObjectNode order = json("""
            {"state": "accepted", "kind": "routed", "fulfilment": "delivery", "storeName": "Daybreak",
             "placedAt": "2026-11-23T10:00:00Z", "goodsTotal": ¥450, "discount": ¥100, "deliveryFee": ¥400, "total": ¥850,
             "lines": [{"line": 1, "sku": "OTHER-1", "name": "Their cola", "quantity": 3, "unitPrice": ¥300,
               "filled": {"outcome": "reduced", "sku": "OTHER-1", "quantity": 1, "unitPrice": ¥300},
               "substitute": {"outcome": "substituted", "sku": "OWN-8", "quantity": 1, "unitPrice": ¥250}}]}""");

    @Autowired
    private PrintSteps steps;

    @BeforeEach
    void connect() {
        MessageProviders.respond(store, "{\"name\": \"Daybreak\"}");
        MessageProviders.respond("/v1/deliveries/" + scenario.deliveryId() + "/bag-code", "{\"code\": \"493120\"}");
        MessageProviders.respond(orderPath + "/recipient", """
                {"name": "Lin Meihua", "phone": "+8613812345678", "address": "88 Ninghai Road", "note": "Ring twice"}""");
        HTTP.stubFor(get(orderPath + "/invoice").willReturn(status(204)));
        hasDelivery();
        assertThat(api.as(clerk).put(path, printer.settings()).status()).isEqualTo(200);
        publish(scenario, "order.placed.v1");
    }

    @AfterEach
    void disconnect() {
        assertThat(api.as(clerk).delete(path).status()).isEqualTo(204);
    }

    @Test
    void printsAnAutomaticallyAcceptedOrderOnceWithTheStoresOwnItemsAndTheBagCode() {
        order.remove("delivery");
        happens("order.offered.v1");
        happens("order.accepted.v1");
        happens("order.accepted.v1");
        awaitTicket("offered", "dropped");
        awaitTicket("accepted", "waiting");
        assertThat(printer.received()).isZero();

        hasDelivery();

        assertThat(awaitTicket("accepted", "printed").has("lastPrintedAt")).isTrue();
        assertThat(onlyTicket())
                .startsWith("<VN>1</VN><FS2>#12</FS2>")
                .containsSubsequence(
                        "1 x Our QR cola",
                        "OWN-7",
                        "3.00",
                        "1 x Lemonade",
                        "Instead of Our",
                        "OWN-8",
                        "2.50",
                        "Out of stock: 1 x Our",
                        "Discount",
                        "1.00",
                        "Total",
                        "8.50",
                        "<FS2>493 120</FS2>")
                .doesNotContain("Their cola", "OTHER-1", "<QR>", "@@", "Ninghai", "5678", "Ring twice", "Paid");
    }

    @Test
    void printsACounterOrderSilentlyWithItsMaskedRecipientItsInvoiceAndTheCashDue() {
        order.put("kind", "counter");
        ((ObjectNode) offer.at("/lines/0")).put("sku", "yike:unlisted");
        MessageProviders.respond("/v1/deliveries/" + scenario.deliveryId(), "{\"collect\": {\"method\": \"cash\"}}");
        MessageProviders.respond(orderPath + "/invoice", "{\"title\": \"Trading Co.\"}");

        happens("order.accepted.v1");

        awaitTicket("accepted", "printed");
        assertThat(onlyTicket())
                .contains("Ring twice", "88 Ninghai Road", "L* phone ending 5678", "Due: ", "Invoice to: Trading Co.")
                .doesNotContain("<VN>", "Meihua", "1381234", "unlisted");
    }

    @Test
    void announcesAnOpenOfferAndAChangeToPickup() {
        isIn("open", "offered");
        happens("order.offered.v1");
        awaitTicket("offered", "printed");

        isIn("ready", "ready");
        order.put("fulfilment", "pickup").putObject("payment").put("status", "due");
        happens("order.changed_to_pickup.v1");
        awaitTicket("changed_to_pickup", "printed");

        assertThat(printer.printed())
                .satisfiesExactly(
                        ticket ->
                                assertThat(ticket).contains("<VN>1</VN>", "Items: 3", "Accept it in the app by 23 Nov"),
                        ticket -> assertThat(ticket).contains("<VN>2</VN>", "#12", "Now a pickup", "Due: "));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void printsNothingForARoundOrAMachine(boolean isRound) {
        if (isRound) {
            offer.put("roundId", UUID.randomUUID().toString());
        } else {
            order.put("unattended", true);
        }

        happens("order.accepted.v1");

        awaitTicket("accepted", "dropped");
        assertThat(printer.received()).isZero();
    }

    @Test
    void printsOnceAfterALostResponseAndAfterAStepThatDiedBeforeItStoredTheResponse() {
        printer.losesResponses = true;
        happens("order.accepted.v1");
        awaitTicket("accepted", "printed");

        updateJobs("state = 'waiting', provider_id = null, due_at = created_at, leased_until = created_at");

        awaitTicket("accepted", "printed");
        assertThat(printer.received()).isOne();
    }

    @Test
    void printsOnceWithTwoInstances(@Autowired AutowireCapableBeanFactory beans) {
        PrintSteps second = beans.createBean(PrintSteps.class);
        second.start();
        try {
            happens("order.accepted.v1");
            await().until(() -> {
                second.wakeAfterCommit();
                return hasTicket(step(), "accepted", "printed");
            });
        } finally {
            second.stop();
        }

        assertThat(printer.received()).isOne();
    }

    @Test
    void warnsOfALateTicketByEmailAndPrintsItWhenThereIsPaper() throws Exception {
        String email = scenario.storeId() + "@example.org";
        MessageProviders.hasMembers(party, List.of(Map.of("userId", email, "language", "en", "email", email)));
        waitsForPaper("order.accepted.v1");

        updateJobs("created_at = created_at - interval '61 seconds'");

        JsonNode late = awaitTicket("accepted", "late");
        assertThat(late.path("problem").asString()).isEqualTo("out_of_paper");
        assertThat(late.at("/tickets/0/number").asInt()).isEqualTo(12);
        await().until(() -> MAIL.getReceivedMessagesForDomain(email).length == 1);
        assertThat(MAIL.getReceivedMessagesForDomain(email)[0].getSubject()).isEqualTo("Ticket not printed");

        printer.refill();
        assertThat(awaitTicket("accepted", "printed").has("problem")).isFalse();
        assertThat(printer.received()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newPaperPrintsOnlyTheCancellationOfACancelledOrder(boolean losesResponses) {
        printer.losesResponses = losesResponses;
        waitsForPaper("order.accepted.v1");

        isIn("accepted", "cancelled");
        publishEdited(
                "order.cancelled.v1",
                data -> data.put("from", "accepted")
                        .put("storeId", scenario.storeId().toString()));
        awaitTicket("accepted", "dropped");
        printer.refill();

        awaitTicket("cancelled", "printed");
        assertThat(onlyTicket()).contains("#12", "Cancelled").doesNotContain("493");
    }

    @Test
    void aWaitingTicketFollowsEachChangeOfItsOrder() {
        order.put("fulfilment", "pickup").putObject("payment").put("status", "due");
        waitsForPaper("order.accepted.v1");

        ((ObjectNode) order.path("total")).put("amount", 2722);
        happens("order.accepted.v1");
        await().until(() -> hasTicket(step(), "accepted", "waiting") && printer.received() == 2);
        // A change without an event reaches it too.
        MessageProviders.respond(orderPath + "/invoice", "{\"title\": \"Trading Co.\"}");
        await().until(() -> hasTicket(step(), "accepted", "waiting") && printer.received() == 3);
        printer.refill();

        awaitTicket("accepted", "printed");
        assertThat(onlyTicket()).containsPattern("Due: \\D*27.22").contains("Trading Co.");
        assertThat(printer.received()).isEqualTo(3);
    }

    @Test
    void thePrinterAndTheWebhooksLeaveWithTheirOwner() {
        hook(clerk, "order.*");
        waitsForPaper("order.accepted.v1");
        String leftAt = clock.instant().toString();
        hook(clerk, "order.refunded.v1");

        sender.send(
                "/store-service",
                "store.owner_left.v1",
                scenario.storeId(),
                1,
                Map.of(
                        "departureId",
                        scenario.storeId(),
                        "storeId",
                        scenario.storeId(),
                        "at",
                        leftAt,
                        "retired",
                        false));

        await().until(() -> !isReachable());
        assertThat(api.as(clerk).get("/v1/webhook-endpoints").json().findValues("types"))
                .singleElement()
                .hasToString("[\"order.refunded.v1\"]");
        await().until(printer::isQueueEmpty);
        String other = "/v1/stores/" + UUID.randomUUID();
        MessageProviders.respond(other, "{}");
        ApiClient operator = api.as(Tokens.operator());
        assertThat(operator.put(other + "/printer", printer.settings()).status())
                .isEqualTo(200);
        operator.delete(other + "/printer");
    }

    @Test
    void aRetiredOrganisationLosesItsWebhooks() {
        hook(platform, "order.*");
        String party = api.as(platform).get("/v1/webhook-endpoints").text("/items/0/party");
        UUID id = UUID.randomUUID();

        sender.send(
                "/identity-service",
                "organisation.retired.v1",
                id,
                1,
                Map.of(
                        "retirementId", id,
                        "organisationId", party.replace("platform:", ""),
                        "retiredAt", clock.instant().toString()));

        await().until(() -> api.as(platform)
                .get("/v1/webhook-endpoints")
                .json()
                .path("items")
                .isEmpty());
    }

    @Test
    void aNewOwnerGetsNeitherTheFormerOwnersEventsNorTheirTickets() {
        UUID accepted = publish(scenario, "order.accepted.v1");
        await().until(() -> api.as(clerk).get("/v1/events/" + accepted).status() == 200);
        isIn("ready", "completed");
        Map<String, Object> copy = Map.of("orderId", scenario.orderId());
        assertThat(api.as(clerk).post(path + "/tickets", copy).status()).isEqualTo(202);
        offer.put("offeredAt", clock.instant().toString());
        isIn("ready", "completed");
        clock.advance(Duration.ofSeconds(1));
        Instant leftAt = clock.instant();

        UUID id = UUID.randomUUID();
        sender.send(
                "/store-service",
                "store.owner_left.v1",
                id,
                1,
                Map.of("departureId", id, "storeId", scenario.storeId(), "at", leftAt.toString(), "retired", false));

        await().until(() -> api.as(clerk).get("/v1/events/" + accepted).status() == 404);
        assertThat(feed(clerk)).isEmpty();
        assertThat(api.as(platform).get("/v1/events/" + accepted).status()).isEqualTo(200);
        Map<String, Object> range = Map.of(
                "from",
                leftAt.minusSeconds(3600).toString(),
                "until",
                leftAt.plusSeconds(1).toString());
        assertThat(api.as(clerk)
                        .post("/v1/webhook-endpoints/" + hook(clerk, "order.*").id() + "/resends", range)
                        .text("/queued"))
                .isEqualTo("0");
        assertThat(api.as(clerk).post(path + "/tickets", copy).status()).isEqualTo(404);
    }

    @Test
    void theOldConnectionsOfARetiredStoreAreRemoved() throws IOException {
        Hook later = oldConnections();
        MessageProviders.respond(store, "{\"availability\": {\"standing\": \"retired\"}}");

        clock.advance(Duration.ofMinutes(61));

        await().until(() -> !reviews().contains(scenario.storeId().toString()));
        assertOnlyConnection(later);
    }

    @Test
    void anOperatorKeepsOrRemovesTheOldConnectionsOfOtherStores() throws IOException {
        String decision = "/v1/connection-reviews/" + scenario.storeId() + "/decision";
        ApiClient operator = api.as(Tokens.operator());
        Hook later = oldConnections();
        assertThat(reviews())
                .contains(api.as(clerk).get(path).text("/machineCode"), "/hooks/")
                .doesNotContain(later.path());

        assertThat(operator.post(decision, Map.of("keep", false)).status()).isEqualTo(204);
        assertOnlyConnection(later);

        jdbc.sql("update endpoint set unreviewed = true where party = ?")
                .param(party)
                .update();
        operator.post(decision, Map.of("keep", true));
        operator.post(decision, Map.of("keep", false));
        assertOnlyConnection(later);
        assertThat(operator.post(decision, Map.of()).status()).isEqualTo(400);
    }

    /// Makes the printer and an endpoint older than the migration, and returns a later endpoint.
    private Hook oldConnections() throws IOException {
        jdbc.sql("update endpoint set created_at = '2020-01-01' where id = ?")
                .param(hook(clerk, "order.*").id())
                .update();
        String migration = new ClassPathResource("db/migration/V1002__unreviewed_connections.sql")
                .getContentAsString(StandardCharsets.UTF_8);
        jdbc.sql(migration.substring(migration.indexOf("UPDATE")).replace("'store:%'", "'" + party + "'"))
                .update();
        jdbc.sql("update printer set connected_at = null where party = ?")
                .param(party)
                .update();
        return hook(clerk, "order.*");
    }

    private void assertOnlyConnection(Hook hook) {
        assertThat(reviews()).doesNotContain(scenario.storeId().toString());
        assertThat(api.as(clerk).get(path).json().has("machineCode")).isFalse();
        assertThat(api.as(clerk).get("/v1/webhook-endpoints").json().findValuesAsString("endpointId"))
                .containsExactly(hook.id().toString());
    }

    private String reviews() {
        return api.as(Tokens.operator()).get("/v1/connection-reviews").body();
    }

    @Test
    void aStoreIsUnreachableOnceAnOfferHasExpiredUnprinted() {
        assertThat(isReachable()).isTrue();
        isIn("open", "offered");
        waitsForPaper("order.offered.v1");

        isIn("expired", "offered");
        happens("store.offer_expired.v1");
        awaitTicket("offered", "dropped");
        printer.refill();

        assertThat(printer.printed()).isEmpty();
        assertThat(isReachable()).isFalse();

        assertThat(api.as(clerk)
                        .post("/v1/test-alerts", Map.of("party", party))
                        .json()
                        .has("ticketId"))
                .isTrue();
        awaitTicket("test", "printed");
        assertThat(isReachable()).isTrue();
    }

    @Test
    void withdrawsATicketBeforeTheProviderForgetsItsId() {
        waitsForPaper("order.accepted.v1");

        updateJobs("created_at = created_at - interval '111 minutes'");
        awaitTicket("accepted", "dropped");
        printer.refill();

        assertThat(printer.printed()).isEmpty();
    }

    @Test
    void aReplacementPrintsTheTicketsOfABrokenPrinter() {
        waitsForPaper("order.accepted.v1");
        var replacement = new FakePrinter();

        api.as(clerk).put(path, replacement.settings());
        awaitTicket("accepted", "printed");
        printer.refill();

        assertThat(replacement.printed()).hasSize(1);
        assertThat(printer.printed()).isEmpty();
    }

    @Test
    void printsOneCopyForADoubleTapAndNoneOfAnotherStoresOrder() {
        printer.runOutOfPaper();
        Supplier<ApiResponse> copy = () -> api.as(clerk).post(path + "/tickets", Map.of("orderId", scenario.orderId()));

        assertThat(List.of(copy.get().text("/ticketId")))
                .containsExactly(copy.get().text("/ticketId"));
        printer.refill();
        awaitTicket("copy", "printed");
        assertThat(onlyTicket()).contains("Copy", "493 120");

        order.put("storeId", UUID.randomUUID().toString());
        isIn("released", "accepted");
        assertThat(copy.get().status()).isEqualTo(404);
    }

    @Test
    void refusesAWrongOrMissingKeyAndAnotherStoresPrinter() {
        String other = "/v1/stores/" + UUID.randomUUID();
        ApiClient operator = api.as(Tokens.operator());
        Map<String, Object> withoutKey = Map.of("machineCode", printer.code, "paperWidth", 80);
        assertThat(operator.put(other + "/printer", printer.settings()).status())
                .isEqualTo(404);
        MessageProviders.respond(other, "{}");

        assertThat(connectWithWrongKey().text("/detail")).isEqualTo("密钥错误");
        assertThat(operator.put(other + "/printer", withoutKey).status()).isEqualTo(422);
        assertThat(operator.put(other + "/printer", printer.settings()).text("/code"))
                .isEqualTo("printer_taken");
        assertThat(operator.post(other + "/printer/tickets", Map.of()).text("/code"))
                .isEqualTo("no_printer");
        assertThat(api.as(clerk).put(path, withoutKey).text("/paperWidth")).isEqualTo("80");
    }

    @Test
    void renewsAnExpiredTokenButOnlyOnceInTwoHours() {
        jdbc.sql("update printer_token set requested_at = requested_at - interval '2 hours'")
                .update();
        int before = FakePrinter.TOKEN_REQUESTS.get();
        FakePrinter.TOKEN.incrementAndGet();

        happens("order.accepted.v1");
        awaitTicket("accepted", "printed");
        connectWithWrongKey();
        connectWithWrongKey();

        assertThat(FakePrinter.TOKEN_REQUESTS).hasValue(before + 1);
    }

    @Test
    void setsTheVoicesOneAtATimeOnceThePrinterIsOnline() {
        var speaking = new FakePrinter();
        speaking.canSpeak = true;
        speaking.isOffline = true;
        api.as(clerk).put(path, speaking.settings());
        skipVoicePause();
        awaitVoices("voice_due_at > :now + interval '40 seconds'");
        assertThat(speaking.voiceRequests).isEmpty();

        speaking.isOffline = false;
        skipVoicePause();

        awaitVoices("next_voice = 2 and voice_due_at > :now + interval '2 seconds'");
        assertThat(speaking.voiceRequests).containsExactly("1 You have a new order");
        awaitVoices("next_voice is null");
        assertThat(speaking.voiceRequests).containsExactly("1 You have a new order", "2 An order has changed");
    }

    @Test
    void givesUpOnRefusedVoicesAndSetsThemAgainBeforeATestPage() {
        for (int refusals = 1; refusals <= 3; refusals++) {
            awaitVoices("voice_failures = " + refusals);
            skipVoicePause();
        }
        awaitVoices("next_voice is null");
        printer.voiceRequests.clear();
        printer.canSpeak = true;

        api.as(clerk).post(path + "/tickets", Map.of());

        await().until(() -> printer.received() == 1);
        assertThat(printer.voiceRequests).containsExactly("1 You have a new order", "2 An order has changed");
    }

    private void awaitVoices(String condition) {
        await(condition)
                .until(() -> jdbc.sql("select coalesce(" + condition + ", false) from printer where store_id = :id")
                        .param("id", scenario.storeId())
                        .param("now", Row.utc(clock.instant()))
                        .query(Boolean.class)
                        .single());
    }

    private void skipVoicePause() {
        jdbc.sql("update printer set voice_due_at = 'epoch' where store_id = :id")
                .param("id", scenario.storeId())
                .update();
    }

    private ApiResponse connectWithWrongKey() {
        return api.as(clerk).put(path, Map.of("machineCode", printer.code, "key", "wrong", "paperWidth", 58));
    }

    private boolean isReachable() {
        return api.as(clerk)
                .get("/v1/alert-channels?party=" + party)
                .json()
                .path("reachable")
                .asBoolean();
    }

    private String onlyTicket() {
        assertThat(printer.printed()).hasSize(1);
        return printer.printed().getFirst();
    }

    private void waitsForPaper(String type) {
        printer.runOutOfPaper();
        happens(type);
        await().until(() -> printer.received() == 1);
    }

    private void hasDelivery() {
        order.putObject("delivery")
                .put("deliveryId", scenario.deliveryId().toString())
                .put("state", "pending");
        serveOrder();
    }

    private void isIn(String offerState, String orderState) {
        offer.put("state", offerState);
        order.put("state", orderState);
        serveOrder();
    }

    private void happens(String type) {
        serveOrder();
        publish(scenario, type);
    }

    private void serveOrder() {
        MessageProviders.respond(store + "/offers", "{\"items\": [" + offer + "]}");
        MessageProviders.respond(orderPath, order.toString());
    }

    /// Returns the printer once it has a ticket in this state.
    private JsonNode awaitTicket(String kind, String state) {
        await(kind + " " + state).until(() -> hasTicket(step(), kind, state));
        return step();
    }

    private static boolean hasTicket(JsonNode printer, String kind, String state) {
        return printer.path("tickets")
                .valueStream()
                .anyMatch(ticket -> ticket.path("kind").asString().equals(kind)
                        && ticket.path("state").asString().equals(state));
    }

    /// Skips the jobs' pauses, and returns the printer.
    private JsonNode step() {
        updateJobs("due_at = case when due_at is not null then created_at end");
        return api.as(clerk).get(path).json();
    }

    private void updateJobs(String change) {
        jdbc.sql("update print_job set " + change + " where store_id = :id")
                .param("id", scenario.storeId())
                .update();
        steps.wakeAfterCommit();
    }

    /// Parses a record of this store, in which `¥300` stands for an amount in fen.
    private ObjectNode json(String text) {
        return ((ObjectNode) Scenario.json(text.replaceAll("¥(\\d+)", "{\"amount\": $1, \"currency\": \"CNY\"}")))
                .put("storeId", scenario.storeId().toString());
    }
}
