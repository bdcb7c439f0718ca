package io.yike.platformtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.cli.ClientCredentials;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.GatewayClient;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Wiring;
import io.yike.demo.StackAddresses;
import io.yike.demo.stack.LocalStack;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Retires and restores a platform, a chain and a fleet in an empty city, while an order of theirs is under way.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class RetiringIT {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Map<String, Object> POINT = Map.of("lat", 31.2304, "lng", 121.4737);
    private static final Map<String, Object> PRICE = Map.of("amount", 650, "currency", "CNY");

    private static LocalStack stack;
    private static StackAddresses addresses;

    private record Organisation(String id, String party, ClientCredentials client) {}

    @BeforeAll
    static void start() throws Exception {
        var data = new DataFolder(Path.of("target", "retiring"));
        data.wipe();
        stack = new LocalStack(
                Path.of("../..").toAbsolutePath().normalize(),
                data,
                Layout.QUICK,
                Map.of("YIKE_SANDBOX_PLATFORMS", ""),
                new RecordingNarrator(),
                Wiring.DIRECT);
        addresses = stack.start();
    }

    @AfterAll
    static void stop() throws Exception {
        stack.stop();
    }

    @Test
    void workUnderWayIsFinishedAndPaidAndRestoringBringsEverythingBack() throws Exception {
        Organisation platform = organisation("platform");
        Organisation chain = organisation("chain");
        Organisation fleet = organisation("fleet");
        List<Organisation> all = List.of(platform, chain, fleet);
        String store = openBranch(chain);
        String courier = "/v1/couriers/"
                + send(fleet.client(), "POST", "/v1/couriers", Map.of("name", "Rui"))
                        .path("courierId")
                        .asString();
        String first = assignedOrder(platform, store, courier);
        String receipt = send(platform.client(), "GET", delivery(first) + "/recipient-code", null)
                .path("code")
                .asString();

        for (Organisation each : all) {
            setRetired(each, true);
            assertThat(new GatewayClient(addresses.gateway(), each.client())
                            .token()
                            .status())
                    .isEqualTo(401);
        }
        until(() -> operator("GET", store + "/availability", null)
                .path("standing")
                .asString("")
                .equals("suspended"));
        until(() -> operator("GET", courier, null).has("shiftEndsAt"));
        assertThat(operator("POST", courier + "/shift/start", null).path("code").asString())
                .isEqualTo("courier_retired");

        deliver(first, receipt);
        until(() -> !operator("GET", courier, null).path("onShift").asBoolean());
        long earned = payable(fleet.party());
        long sold = payable(store.replace("/v1/stores/", "store:"));
        assertThat(earned).isPositive();
        assertThat(sold).isPositive();

        setRetired(platform, false);
        assertThat(send(
                                platform.client(),
                                "POST",
                                "/v1/quotes",
                                Map.of("fulfilment", "pickup", "lines", lines(), "destination", POINT))
                        .path("serviceable")
                        .asBoolean())
                .isFalse();
        setRetired(chain, false);
        setRetired(fleet, false);
        until(() -> send(chain.client(), "GET", store + "/availability", null)
                .path("openNow")
                .asBoolean(false));
        assertThat(send(fleet.client(), "GET", "/v1/accounts/" + fleet.party(), null)
                        .at("/payable/amount")
                        .asLong())
                .isEqualTo(earned);

        String second = assignedOrder(platform, store, courier);
        deliver(
                second,
                send(platform.client(), "GET", delivery(second) + "/recipient-code", null)
                        .path("code")
                        .asString());
        assertThat(payable(fleet.party())).isEqualTo(2 * earned);
        assertThat(payable(store.replace("/v1/stores/", "store:"))).isEqualTo(2 * sold);
    }

    @Test
    void aPlatformPlacesTestOrdersOnlyWhileAnOperatorAllowsIt() throws Exception {
        Organisation platform = organisation("platform");
        String terms = "/v1/payment-methods/platforms/" + platform.id();
        Callable<String> refusal = () -> send(platform.client(), "POST", "/v1/orders", order("sandbox", Map.of()))
                .path("code")
                .asString("");

        assertThat(refusal.call()).isEqualTo("sandbox_not_possible");
        operator("PUT", terms, Map.of("paidAlready", false, "testOrders", true));
        operator("PUT", terms, Map.of("paidAlready", true));
        assertThat(refusal.call()).isEmpty();
        operator("PUT", terms, Map.of("paidAlready", true, "testOrders", false));
        assertThat(refusal.call()).isEqualTo("sandbox_not_possible");
    }

    private static Organisation organisation(String kind) throws Exception {
        JsonNode created = operator("POST", "/v1/organisations", Map.of("kind", kind, "name", "A " + kind));
        String party = created.path("party").asString();
        JsonNode client = operator(
                "POST", "/v1/clients", Map.of("name", "Office", "roles", List.of(kind), "parties", List.of(party)));
        return new Organisation(
                created.path("id").asString(),
                party,
                new ClientCredentials(
                        client.path("clientId").asString(),
                        client.path("clientSecret").asString()));
    }

    private static void setRetired(Organisation organisation, boolean isRetired) throws Exception {
        JsonNode saved = operator(
                "PUT",
                "/v1/organisations/" + organisation.id(),
                Map.of("name", "Same", "parties", List.of(), "retired", isRetired));
        assertThat(saved.has("retiredAt")).as(saved.toString()).isEqualTo(isRetired);
    }

    /// Returns the path of a new branch that has tea in stock.
    private static String openBranch(Organisation chain) throws Exception {
        var week = Arrays.stream(DayOfWeek.values())
                .map(day -> Map.of("day", day.name().toLowerCase(Locale.ROOT), "opens", "00:00", "closes", "24:00"))
                .toList();
        JsonNode branch = operator(
                "POST",
                "/v1/stores",
                Map.of(
                        "name",
                        "Branch",
                        "address",
                        "1 Main Street",
                        "point",
                        POINT,
                        "timeZone",
                        "Asia/Shanghai",
                        "hours",
                        Map.of("weekly", week),
                        "reach",
                        Map.of("radiusMetres", 3000),
                        "chainId",
                        chain.id()));
        String store = "/v1/stores/" + branch.path("id").asString();
        operator("PUT", store + "/items/tea", Map.of("name", "Tea", "price", PRICE, "onHand", 9));
        return store;
    }

    private static List<Object> lines() {
        return List.of(Map.of("sku", "tea", "quantity", 2, "unitPrice", PRICE));
    }

    private static Map<String, Object> order(String field, Object value) {
        return Map.of(
                "fulfilment",
                "delivery",
                "lines",
                lines(),
                "destination",
                Map.of("point", POINT, "address", "2 Main Street"),
                "recipient",
                Map.of("name", "Lin", "phone", "+8613800000000"),
                "payment",
                Map.of("method", "provider", "token", "tok_ok"),
                field,
                value);
    }

    /// Starts the courier's shift, and places an order that the branch packs and the courier takes. Returns its id.
    private static String assignedOrder(Organisation platform, String store, String courier) throws Exception {
        until(() ->
                operator("POST", courier + "/shift/start", null).path("onShift").asBoolean(false));
        Callable<JsonNode> report = () -> operator(
                "POST",
                courier + "/positions",
                Map.of(
                        "nextTask",
                        true,
                        "positions",
                        List.of(Map.of("point", POINT, "at", Instant.now().toString()))));
        report.call();
        until(() -> send(
                        platform.client(),
                        "POST",
                        "/v1/quotes",
                        Map.of("fulfilment", "delivery", "lines", lines(), "destination", POINT))
                .path("serviceable")
                .asBoolean(false));
        String orderId = send(platform.client(), "POST", "/v1/orders", order("reference", UUID.randomUUID()))
                .path("orderId")
                .asString();
        String offer = "/v1/offers/"
                + awaitText(() ->
                        operator("GET", store + "/offers?state=open", null).at("/items/0/id"));
        operator("POST", offer + "/accept", Map.of());
        operator("POST", offer + "/ready", Map.of());
        operator(
                "POST",
                "/v1/courier-offers/" + awaitText(() -> report.call().at("/nextTask/offer/offerId")) + "/accept",
                null);
        return orderId;
    }

    private static String delivery(String orderId) {
        return "/v1/deliveries/"
                + awaitText(() -> operator("GET", "/v1/deliveries?orderId=" + orderId, null)
                        .at("/items/0/deliveryId"));
    }

    private static void deliver(String orderId, String recipientCode) throws Exception {
        String delivery = delivery(orderId);
        String bagCode =
                operator("GET", delivery + "/bag-code", null).path("code").asString();
        operator("POST", delivery + "/pick-up", Map.of("bagCode", bagCode));
        operator("POST", delivery + "/hand-over", Map.of("proof", "recipient_code", "recipientCode", recipientCode));
        until(() -> operator("GET", "/v1/orders/" + orderId, null)
                .at("/payment/status")
                .asString("")
                .equals("captured"));
    }

    private static long payable(String party) throws Exception {
        return operator("GET", "/v1/accounts/" + party, null)
                .at("/payable/amount")
                .asLong();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(500))
                .until(condition);
    }

    private static String awaitText(Callable<JsonNode> read) {
        return await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(500))
                .until(read, JsonNode::isString)
                .asString();
    }

    private static JsonNode operator(String method, String path, @Nullable Object body) throws Exception {
        return send(addresses.operator(), method, path, body);
    }

    private static JsonNode send(ClientCredentials client, String method, String path, @Nullable Object body)
            throws Exception {
        String token = new GatewayClient(addresses.gateway(), client).token().get("access_token");
        var request = HttpRequest.newBuilder(addresses.gateway().resolve(path))
                .header("Authorization", "Bearer " + token)
                .header("Idempotency-Key", UUID.randomUUID().toString());
        if (method.equals("PUT")) {
            HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .headers()
                    .firstValue("ETag")
                    .ifPresent(tag -> request.header("If-Match", tag));
        }
        if (body == null) {
            request.method(method, HttpRequest.BodyPublishers.noBody());
        } else {
            request.header("Content-Type", "application/json")
                    .method(
                            method,
                            HttpRequest.BodyPublishers.ofString(
                                    JsonMapper.shared().writeValueAsString(body)));
        }
        return JsonMapper.shared()
                .readTree(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString())
                        .body());
    }
}
