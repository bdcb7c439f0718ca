package io.yike.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.SmartLifecycle;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// Tests the gateway without Redis, which it must tolerate. [RateLimitTest] runs with Redis.
@ExtendWith(OutputCaptureExtension.class)
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "YIKE_TRUSTED_PROXIES=10.0.0.0/8",
            "yike.gateway.limits.time=2s",
            "yike.gateway.breaker.calls=4",
            "yike.gateway.breaker.open=1s",
            "yike.gateway.breaker.trials=1",
            "yike.gateway.rate.redis-rest=1h",
            "yike.gateway.ask-for-keys-every=0s",
            "yike.gateway.ask-for-ended-tokens-every=1h"
        })
class GatewayTest {

    private static final Upstream IDENTITY = new Upstream();
    private static final Upstream ORDERS = new Upstream();
    private static final Upstream STORES = new Upstream();
    private static final Upstream DISPATCH = new Upstream();
    private static final Upstream WEBHOOKS = new Upstream();
    private static final Upstream RECYCLING = new Upstream();
    private static final Upstream BOOKINGS = new Upstream();
    private static final Upstream CITY = new Upstream();
    private static final Issuer ISSUER = Issuer.SHARED;

    private static final Map<String, Upstream> SERVICES = Map.of(
            "identity-service", IDENTITY,
            "order-service", ORDERS,
            "store-service", STORES,
            "dispatch-service", DISPATCH,
            "webhook-service", WEBHOOKS,
            "recycling-service", RECYCLING,
            "booking-service", BOOKINGS,
            "city-service", CITY);

    @LocalServerPort
    private int port;

    private GatewayClient anonymous;
    private GatewayClient gateway;

    @DynamicPropertySource
    static void addresses(DynamicPropertyRegistry properties) {
        IDENTITY.handleWith(exchange -> Upstream.respond(exchange, 200, "application/json", ISSUER.keys()));
        properties.add("YIKE_ISSUER_URI", () -> Issuer.NAME);
        properties.add("YIKE_JWK_SET_URI", () -> IDENTITY.uri() + "/oauth2/jwks");
        properties.add("YIKE_REDIS_URL", () -> Upstream.refusingUri().replace("http", "redis"));
        properties.add("YIKE_IDENTITY_SERVICE_URIS", IDENTITY::uri);
        properties.add("YIKE_ORDER_SERVICE_URIS", ORDERS::uri);
        // One of the two instances refuses connections.
        properties.add("YIKE_STORE_SERVICE_URIS", () -> Upstream.refusingUri() + "," + STORES.uri());
        properties.add("YIKE_DISPATCH_SERVICE_URIS", DISPATCH::uri);
        properties.add("YIKE_WEBHOOK_SERVICE_URIS", WEBHOOKS::uri);
        properties.add("YIKE_RECYCLING_SERVICE_URIS", RECYCLING::uri);
        properties.add("YIKE_BOOKING_SERVICE_URIS", BOOKINGS::uri);
        properties.add("YIKE_CITY_SERVICE_URIS", CITY::uri);
    }

    @BeforeEach
    void prepare(@Autowired CircuitBreakerRegistry breakers) {
        breakers.getAllCircuitBreakers().forEach(CircuitBreaker::reset);
        anonymous = new GatewayClient(port);
        gateway = anonymous.withToken(ISSUER.token("some-platform", "platform"));
        List.of(ORDERS, STORES, DISPATCH, WEBHOOKS, BOOKINGS, RECYCLING, CITY).forEach(Upstream::reset);
        IDENTITY.reset();
        IDENTITY.respondWith(200, "application/json", ISSUER.keys());
    }

    @Test
    void returns503WhileTheIssuersKeysAreUnavailable() {
        // The unknown key must be fetched, but identity-service closes the connection.
        IDENTITY.handleWith(HttpExchange::close);

        GatewayClient.Response response = anonymous
                .withToken(new Issuer("another").token("some-platform", "platform"))
                .get("/v1/orders");

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.code()).isEqualTo("unavailable");
        assertThat(response.header("Retry-After")).isNotBlank();
        assertThat(ORDERS.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/quotes, order-service",
        "/v1/orders/1/events, order-service",
        "/v1/settlements/platform:1/2026-11-23, order-service",
        "/v1/erasures/1, order-service",
        "/v1/residents/1/export, order-service",
        "/v1/residents, identity-service",
        "/v1/residents/1, identity-service",
        "/v1/residents/1/erasure-preview, order-service",
        "/v1/booking-lookups, booking-service",
        "/v1/mandates/1/confirm, identity-service",
        "/v1/assortment, store-service",
        "/v1/products, store-service",
        "/v1/sellers, store-service",
        "/v1/delivery-fee, order-service",
        "/v1/recipient-readings, order-service",
        "/v1/residents/1/export, order-service",
        "/v1/stores, store-service",
        "/v1/stores/1/offers?waitSeconds=1, store-service",
        "/v1/offers/1, store-service",
        "/v1/routings/1, store-service",
        "/v1/unmet-demand, store-service",
        "/v1/couriers/1, dispatch-service",
        "/v1/courier-offers, dispatch-service",
        "/v1/deliveries/1/recipient, dispatch-service",
        "/v1/incidents, dispatch-service",
        "/v1/supply, dispatch-service",
        "/v1/services/identity-service/dead-letters, identity-service",
        "/v1/services/order-service/dead-letters, order-service",
        "/v1/services/store-service/dead-letter-replays, store-service",
        "/v1/services/dispatch-service/dead-letters/1/discard, dispatch-service",
        "/v1/services/webhook-service/dead-letters, webhook-service",
        "/v1/services/booking-service/dead-letters, booking-service",
        "/v1/services/recycling-service/dead-letters, recycling-service",
        "/v1/events?waitSeconds=1, webhook-service",
        "/v1/events/1, webhook-service",
        "/v1/event-types, webhook-service",
        "/v1/recycling-points/1/devices, recycling-service",
        "/v1/devices/1/readings, recycling-service",
        "/v1/devices/1/openings, recycling-service",
        "/v1/alarms, recycling-service",
        "/v1/refused-telemetry, recycling-service",
        "/v1/sensor-networks, recycling-service",
        "/v1/drop-offs/1, recycling-service",
        "/v1/city-figures, recycling-service",
        "/v1/custody-entries, recycling-service",
        "/v1/open-data/recycling-points.geojson, recycling-service",
        "/v1/collection-day, recycling-service",
        "/v1/collection-jobs, recycling-service",
        "/v1/crews/1/route, recycling-service",
        "/v1/plants, recycling-service",
        "/v1/route-plans, recycling-service",
        "/v1/stops/1/arrive, recycling-service",
        "/v1/pickup-items/fridge, recycling-service",
        "/v1/pickup-slots/1/close, recycling-service",
        "/v1/pickup-quotes, recycling-service",
        "/v1/pickups/1/confirm, recycling-service",
        "/v1/weigh-ins/1/review, recycling-service",
        "/v1/residents/1/credit/entries, recycling-service",
        "/v1/material-prices, recycling-service",
        "/v1/webhook-endpoints/1/secrets, webhook-service",
        "/v1/webhook-deliveries, webhook-service",
        "/v1/facilities/1/resources, booking-service",
        "/v1/resources/1/availability?from=a&until=b, booking-service",
        "/v1/units/1, booking-service",
        "/v1/bookings/1/cancel, booking-service",
        "/v1/waiting-list, booking-service",
        "/v1/markets, booking-service",
        "/v1/booking-series, booking-service",
        "/v1/calendars/1/revoke, booking-service",
        "/v1/bookings/1/open, booking-service",
        "/v1/calendar-feeds/a.b, booking-service",
        "/v1/services/city-service/dead-letters, city-service",
        "/v1/outlets?lat=1&lng=2, city-service",
        "/v1/outlets/1/sightings, city-service",
        "/v1/outlet-imports/1/lines, city-service",
        "/v1/map-outlets, city-service",
        "/v1/rulebook, city-service",
        "/v1/spaces, city-service",
        "/v1/programmes/1/members, order-service",
        "/v1/allowances, order-service",
        "/v1/campaigns/1/report, order-service",
        "/v1/coupons, order-service",
        "/v1/reach?lat=1&lng=2, city-service",
        "/v1/walks?lat=1&lng=2, city-service",
        "/v1/place-searches, city-service",
        "/v1/address-list, city-service",
        "/v1/coverage, city-service",
        "/v1/gaps?category=pharmacy, city-service",
        "/v1/population, city-service",
        "/v1/gap-summary, city-service",
        "/v1/homes?bbox=1, city-service",
        "/v1/site-studies/1, city-service",
        "/v1/projects/1, city-service",
        "/v1/wishes, city-service",
        "/v1/surveys, city-service",
        "/v1/circles/1/table, city-service",
        "/v1/clients, identity-service",
        "/v1/users, identity-service",
        "/v1/memberships, identity-service",
        "/v1/organisations, identity-service"
    })
    void routesEachPathToItsService(String path, String service) {
        assertThat(gateway.get(path).status()).isEqualTo(200);

        assertThat(SERVICES.get(service))
                .isNotNull()
                .satisfies(upstream ->
                        assertThat(upstream.requests().getLast().path()).isEqualTo(path));
    }

    @Test
    void routesEveryDocumentedOperation() {
        anonymous.get("/docs/contracts/yike.json").json().path("paths").forEachEntry((path, operations) -> {
            String method = operations.propertyNames().stream()
                    .filter(each -> !each.equals("parameters"))
                    .findFirst()
                    .orElseThrow();
            String concretePath = path.replace("{service}", "order-service").replaceAll("\\{[^}]*}", "1");

            GatewayClient.Response response =
                    gateway.send(method.toUpperCase(Locale.ROOT), concretePath, HttpRequest.BodyPublishers.noBody());

            assertThat(response.status()).as("%s %s", method, path).isEqualTo(200);
        });
    }

    @Test
    void requiresATokenExactlyWhereTheContractDoes() {
        anonymous.get("/docs/contracts/yike.json").json().path("paths").forEachEntry((path, operations) -> {
            String concretePath = path.replace("{service}", "order-service").replaceAll("\\{[^}]*}", "1");
            operations.forEachEntry((method, operation) -> {
                if (operation.has("operationId")) {
                    boolean isPublic = operation.has("security")
                            && operation.get("security").isEmpty();

                    GatewayClient.Response response = anonymous.send(
                            method.toUpperCase(Locale.ROOT), concretePath, HttpRequest.BodyPublishers.noBody());

                    assertThat(response.status()).as("%s %s", method, path).isEqualTo(isPublic ? 200 : 401);
                }
            });
        });
    }

    @Test
    void keepsAPagesPoliciesWhenItIsNotModified() {
        GatewayClient.Response page = anonymous.get("/resident/pay/");

        GatewayClient.Response again =
                anonymous.with("If-None-Match", page.header("ETag")).get("/resident/pay/");

        assertThat(again.status()).isEqualTo(304);
        assertThat(again.header("Referrer-Policy")).isEqualTo("strict-origin");
        assertThat(again.header("Content-Security-Policy"))
                .isEqualTo(page.header("Content-Security-Policy"))
                .contains("frame-ancestors 'none'", "weixin:");
    }

    @Test
    void movesAGuestsBrowserToThePublicHostBeforeItsFirstPage() {
        GatewayClient browser = anonymous.with("Sec-Fetch-Dest", "document");

        GatewayClient.Response response = browser.get("/resident/shop/?q=a%20b");

        assertThat(response.status()).isEqualTo(303);
        assertThat(response.header("Location")).isEqualTo(Issuer.NAME + "/resident/shop/?q=a%20b");
        // Behind a proxy that hides the host name, the browser returns with the cookie of the redirect.
        for (String cookie : List.of(response.header("Set-Cookie").replaceFirst(";.*", ""), "yike=session")) {
            assertThat(browser.with("Cookie", cookie).get("/resident/shop/").status())
                    .isEqualTo(200);
        }
        assertThat(anonymous.get("/resident/shop/").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/oauth2/token",
                "/.well-known/openid-configuration",
                "/login",
                "/v1/codes",
                "/v1/sign-ups",
                "/v1/password-resets",
                "/v1/services/order-service/payment-notices/wechatpay",
                "/v1/services/booking-service/payment-notices/alipay",
                "/v1/services/recycling-service/payment-notices/stripe",
                "/v1/sensor-networks/1/uplinks?event=up",
                "/v1/deliveries/1/photos/2/content?signature=x",
                "/v1/markets",
                "/v1/circles/north-gate",
                "/v1/rounds/1",
                "/v1/campaigns",
                "/v1/campaigns/1",
                "/v1/help-contact",
                "/v1/branding",
                "/v1/branding/logo",
                "/v1/legal-documents",
                "/v1/wishes"
            })
    void letsPublicPathsPassWithoutAToken(String path) {
        assertThat(anonymous.get(path).status()).isEqualTo(200);
    }

    @Test
    void rejectsRequestsWithoutAValidToken() {
        assertThat(anonymous.get("/v1/orders").code()).isEqualTo("unauthenticated");
        for (String token : List.of(
                "nonsense", ISSUER.token("x", "platform", "another-api"), new Issuer().token("x", "operator"))) {
            GatewayClient.Response response = anonymous.withToken(token).get("/v1/orders");
            assertThat(response.status()).isEqualTo(401);
            assertThat(response.header("Content-Type")).startsWith("application/problem+json");
        }
        assertThat(ORDERS.requests()).isEmpty();
    }

    @Test
    void acceptsRfc9068TokensSignedWithEs256() {
        assertThat(anonymous
                        .withToken(ISSUER.accessToken("some-platform", "platform"))
                        .get("/v1/orders")
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/orders/a;b", "/v1/orders/%00", "/v1/orders/%25", "/v1/orders/..%2e"})
    void rejectsAMalformedPath(String path) {
        GatewayClient.Response response = gateway.get(path);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("malformed_request");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/serviceability",
                "/v1/orders/1/recipient",
                "/v1/orders/1/%72ecipient",
                "/v1/residents/1/record",
                "/v1/residents/1/under-way",
                "/v1/resident-matches",
                "/v1/ended-tokens",
                "/broker-auth/user",
                "/v1/nothing",
                "/v1/services/gateway/dead-letters",
                "/actuator/env",
                "/docs/contracts/no-such.yaml",
                "/docs/contracts/events/no.such.v1.json",
                "/docs/assets/no-such.js",
                "/docs/sdk/no-such.tgz",
                "/docs/manual/no-such.md",
                "/docs/manual/pictures/no-such.png"
            })
    void returns404ForInternalAndUnknownPaths(String path) {
        for (GatewayClient.Response response : List.of(gateway.get(path), anonymous.get(path))) {
            assertThat(response.status()).isEqualTo(404);
            assertThat(response.code()).isEqualTo("not_found");
        }
        assertThat(gateway.post("/v1/serviceability", new byte[2]).status()).isEqualTo(404);
        assertThat(ORDERS.requests()).isEmpty();
        assertThat(STORES.requests()).isEmpty();
    }

    @Test
    void passesAServicesResponseUnchanged() {
        for (int status : List.of(201, 304, 400, 405, 409, 415, 422, 500)) {
            ORDERS.respondWith(
                    status, "application/problem+json", status == 304 ? "" : "{\"code\":\"of_the_service\"}");

            GatewayClient.Response response = gateway.get("/v1/orders");

            assertThat(response.status()).isEqualTo(status);
            if (status != 304) {
                assertThat(response.code()).isEqualTo("of_the_service");
            }
        }
    }

    @Test
    void forwardsAndReturnsARequestId() {
        String made = gateway.get("/v1/orders").header("X-Request-Id");
        String own =
                gateway.with("X-Request-Id", "my-own-id-1").get("/v1/orders").header("X-Request-Id");
        String replaced =
                gateway.with("X-Request-Id", "no good: {}").get("/v1/orders").header("X-Request-Id");

        assertThat(ORDERS.requests().get(0).header("X-request-id"))
                .isEqualTo(made)
                .isNotEmpty();
        assertThat(own).isEqualTo("my-own-id-1");
        assertThat(replaced).isNotEqualTo("no good: {}").isNotEmpty();
        assertThat(gateway.with("X-Request-Id", "my-own-id-2")
                        .get("/v1/nothing")
                        .json()
                        .path("requestId")
                        .asString())
                .isEqualTo("my-own-id-2");
    }

    @Test
    void replacesTheClientsForwardingHeaders() {
        gateway.with("X-Forwarded-For", "10.1.1.1")
                .with("X-Forwarded-Proto", "https")
                .with("x-forwarded-prefix", "/elsewhere")
                .with("Forwarded", "for=10.1.1.1")
                .with("X-Real-IP", "10.1.1.1")
                .get("/v1/orders");

        Upstream.ReceivedRequest request = ORDERS.requests().getLast();
        assertThat(request.headers()).doesNotContainKeys("X-forwarded-prefix", "Forwarded", "X-real-ip");
        assertThat(request.header("X-forwarded-for")).isEqualTo("127.0.0.1");
        assertThat(request.header("X-forwarded-proto")).isEqualTo("http");
        assertThat(request.header("X-forwarded-port")).isEqualTo(Integer.toString(port));
    }

    @Test
    void keepsSecretsInLinksOutOfTheLog(CapturedOutput output) {
        anonymous.get("/v1/calendar-feeds/0193.opens-the-calendar");
        anonymous.get("/v1/deliveries/1/photos/2/content?expires=1&signature=opens-the-photo");

        assertThat(output.getOut())
                .contains("/v1/calendar-feeds/…", "/v1/deliveries/1/photos/2/content")
                .doesNotContain("opens-the-calendar", "opens-the-photo");
    }

    @Test
    void writesTheTraceIntoTheLog(CapturedOutput output) {
        gateway.with("traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")
                .get("/v1/quotes");

        assertThat(output.getAll().lines().filter(line -> line.contains("GET /v1/quotes 200")))
                .anySatisfy(line -> assertThat(line).contains("4bf92f3577b34da6a3ce929d0e0e4736"));
    }

    @Test
    void startsATraceAndSendsItOn() {
        gateway.get("/v1/orders");

        assertThat(ORDERS.requests().getLast().header("Traceparent")).matches("00-[0-9a-f]{32}-[0-9a-f]{16}-0[0-9a-f]");
    }

    @Test
    void refusesABodyAboveTheLimitHoweverItIsSent() {
        byte[] tooLarge = new byte[64 * 1024 + 1];

        GatewayClient.Response announced = gateway.post("/v1/orders", tooLarge);
        GatewayClient.Response chunked = gateway.postChunked("/v1/orders", tooLarge);

        assertThat(announced.status()).isEqualTo(413);
        assertThat(announced.code()).isEqualTo("payload_too_large");
        assertThat(chunked.status()).isEqualTo(413);
        assertThat(chunked.code()).isEqualTo("payload_too_large");
        assertThat(List.of(announced.body(), chunked.body())).allMatch(body -> body.contains("65,536 bytes"));
        assertThat(ORDERS.requests()).noneMatch(request -> request.bodyBytes() >= tooLarge.length);
    }

    @Test
    void doesNotBlameAServiceForBodiesThatAreTooLarge() {
        for (int attempt = 0; attempt < 8; attempt++) {
            gateway.postChunked("/v1/orders", new byte[200 * 1024]);
        }

        assertThat(gateway.get("/v1/orders").status()).isEqualTo(200);
    }

    @Test
    void acceptsLargerBodiesOnUploadRoutes() {
        assertThat(gateway.post("/v1/orders", new byte[64 * 1024]).status()).isEqualTo(200);
        assertThat(gateway.postChunked("/v1/stores/1/imports", new byte[3 * 1024 * 1024])
                        .status())
                .isEqualTo(200);
        assertThat(STORES.requests().getLast().bodyBytes()).isEqualTo(3 * 1024 * 1024);
        assertThat(gateway.post("/v1/deliveries/1/photos", new byte[5 * 1024 * 1024])
                        .status())
                .isEqualTo(200);
        assertThat(gateway.post("/v1/deliveries/1/photos", new byte[10 * 1024 * 1024 + 1])
                        .status())
                .isEqualTo(413);
    }

    @Test
    void returnsRetryAfterWhenAStoppingServerRefusesALargeBody() {
        STORES.respondWith(503, "application/json", "");

        GatewayClient.Response response = gateway.postChunked("/v1/stores/1/imports", new byte[1024 * 1024]);

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.header("Retry-After")).isNotEmpty();
    }

    @Test
    void streamsALargeBodyToTheService() throws Exception {
        byte[] half = new byte[1024 * 1024];
        int begunBefore = STORES.startedRequests();
        try (PipedOutputStream client = new PipedOutputStream();
                PipedInputStream line = new PipedInputStream(client, 2 * half.length);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<GatewayClient.Response> pendingResponse = threads.submit(() ->
                    gateway.send("POST", "/v1/stores/1/imports", HttpRequest.BodyPublishers.ofInputStream(() -> line)));
            client.write(half);
            client.flush();

            Awaitility.await()
                    .untilAsserted(() -> assertThat(STORES.startedRequests()).isGreaterThan(begunBefore));
            client.write(half);
            client.close();

            assertThat(pendingResponse.get().status()).isEqualTo(200);
        }
    }

    @Test
    void retriesAtAnotherInstanceAfterARefusedConnection() {
        for (int attempt = 0; attempt < 6; attempt++) {
            assertThat(gateway.get("/v1/stores").status()).isEqualTo(200);
            assertThat(gateway.post("/v1/stores", "{}".getBytes(StandardCharsets.UTF_8))
                            .status())
                    .isEqualTo(200);
        }
        assertThat(STORES.requests()).hasSize(12);
    }

    @Test
    void retriesARequestThatAStoppingServerRefused() {
        AtomicInteger calls = new AtomicInteger();
        ORDERS.handleWith(exchange -> Upstream.respond(
                exchange, calls.incrementAndGet() == 1 ? 503 : 201, "application/json", calls.get() == 1 ? "" : "{}"));

        GatewayClient.Response response =
                gateway.post("/v1/orders", "{\"kind\":\"routed\"}".getBytes(StandardCharsets.UTF_8));

        assertThat(response.status()).isEqualTo(201);
        assertThat(ORDERS.requests()).hasSize(2).allMatch(request -> request.bodyBytes() == 17);
    }

    @Test
    void returnsRetryAfterWhileTheOnlyInstanceStops() {
        ORDERS.respondWith(503, "text/html", "<p>stopping</p>");

        GatewayClient.Response response = gateway.post("/v1/orders", "{}".getBytes(StandardCharsets.UTF_8));

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.code()).isEqualTo("unavailable");
        assertThat(response.header("Retry-After")).isNotBlank();
    }

    @Test
    void passesAServicesOwn503WithoutARetry() {
        ORDERS.handleWith(exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "7");
            Upstream.respond(exchange, 503, "application/problem+json", "{\"code\":\"unavailable\"}");
        });

        GatewayClient.Response response = gateway.post("/v1/orders", "{}".getBytes(StandardCharsets.UTF_8));

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.header("Retry-After")).isEqualTo("7");
        assertThat(ORDERS.requests()).hasSize(1);
    }

    @Test
    void opensTheCircuitBreakerAfterTimeoutsAndClosesItAgain() {
        CountDownLatch release = new CountDownLatch(1);
        DISPATCH.handleWith(exchange -> {
            await(release);
            Upstream.respond(exchange, 200, "application/json", "{}");
        });
        for (GatewayClient.Response timedOut : Collections.nCopies(4, "/v1/supply").stream()
                .gather(Gatherers.mapConcurrent(4, gateway::get))
                .toList()) {
            assertThat(timedOut.status()).isEqualTo(503);
            assertThat(timedOut.code()).isEqualTo("unavailable");
            assertThat(timedOut.header("Retry-After")).isEqualTo("2");
        }
        int requestCount = DISPATCH.requests().size();

        assertThat(gateway.get("/v1/supply").status()).isEqualTo(503);
        assertThat(DISPATCH.requests())
                .as("no request while the breaker is open")
                .hasSize(requestCount);
        assertThat(gateway.get("/v1/orders").status())
                .as("other services are unaffected")
                .isEqualTo(200);

        release.countDown();
        DISPATCH.respondWith(200, "application/json", "{}");
        Awaitility.await()
                .atMost(Duration.ofSeconds(45))
                .until(() -> gateway.get("/v1/supply").status() == 200);
    }

    @Test
    void waitingLongPollsDoNotKeepOthersOutAfterAnOutage(@Autowired CircuitBreakerRegistry breakers) {
        String path = "/v1/courier-offers";
        gateway.get(path);
        CircuitBreaker breaker = breakers.find("courier-offers").orElseThrow();
        breaker.transitionToOpenState();
        breaker.transitionToHalfOpenState();
        CountDownLatch allAreWaiting = new CountDownLatch(4);
        DISPATCH.handleWith(exchange -> {
            allAreWaiting.countDown();
            await(allAreWaiting);
            Upstream.respond(exchange, 200, "application/json", "{}");
        });

        assertThat(Collections.nCopies(4, path).stream().gather(Gatherers.mapConcurrent(4, gateway::get)))
                .extracting(GatewayClient.Response::status)
                .containsOnly(200);
        Awaitility.await().until(() -> breaker.getState() == CircuitBreaker.State.CLOSED);
    }

    @Test
    void waitsForLongComputationsBeyondTheTimeLimit() {
        for (Upstream service : List.of(STORES, RECYCLING, CITY)) {
            service.handleWith(exchange -> {
                await(Duration.ofMillis(2300));
                Upstream.respond(exchange, 200, "application/json", "{}");
            });
        }

        assertThat(Stream.of(
                                "/v1/stores/1/rounds/1/ready",
                                "/v1/route-plans",
                                "/v1/pickup-slots/cancel",
                                "/v1/site-studies")
                        .gather(Gatherers.mapConcurrent(4, path -> gateway.post(path, new byte[0]))))
                .extracting(GatewayClient.Response::status)
                .containsOnly(200);
    }

    @Test
    void passesAStreamEventByEventAndBeyondTheTimeLimit() throws IOException {
        CountDownLatch firstWasRead = new CountDownLatch(1);
        ORDERS.handleWith(exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("data: first\n\n".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
            await(firstWasRead);
            await(Duration.ofMillis(2300));
            exchange.getResponseBody().write("data: second\n\n".getBytes(StandardCharsets.UTF_8));
        });

        HttpResponse<InputStream> stream = gateway.with("Accept", "text/event-stream")
                .raw(
                        gateway.with("Accept", "text/event-stream")
                                .with("Accept-Encoding", "gzip")
                                .request("/v1/orders/1/events"),
                        HttpResponse.BodyHandlers.ofInputStream());
        try (BufferedReader events = new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
            // If the gateway buffered the stream, this read would block, because the service waits for it before it
            // ends.
            assertThat(events.readLine()).isEqualTo("data: first");
            firstWasRead.countDown();
            events.readLine();
            assertThat(events.readLine()).isEqualTo("data: second");
        }
    }

    @Test
    void endsLongPollsAndStreamsButNoOtherRequestWhenItStops(
            @Autowired @Qualifier("openEndedRequests") SmartLifecycle openEnded) throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        Upstream.Behaviour slow = exchange -> {
            await(release);
            Upstream.respond(exchange, 200, "application/json", "{}");
        };
        WEBHOOKS.handleWith(slow);
        DISPATCH.handleWith(slow);
        ORDERS.handleWith(exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("data: first\n\n".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
            await(release);
        });
        GatewayClient listener = gateway.with("Accept", "text/event-stream");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                InputStream stream = listener.raw(
                                listener.request("/v1/orders/1/events"), HttpResponse.BodyHandlers.ofInputStream())
                        .body()) {
            Future<GatewayClient.Response> poll = threads.submit(() -> gateway.get("/v1/events?waitSeconds=30"));
            Future<GatewayClient.Response> upload = threads.submit(() -> gateway.post("/v1/photos", new byte[1]));
            Awaitility.await()
                    .until(() -> !WEBHOOKS.requests().isEmpty()
                            && !DISPATCH.requests().isEmpty());

            openEnded.stop();

            assertThat(poll.get(5, TimeUnit.SECONDS).code()).isEqualTo("unavailable");
            assertThat(poll.get().header("Retry-After")).isEqualTo("2");
            assertThat(threads.submit(stream::readAllBytes).get(5, TimeUnit.SECONDS))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("data: first\n\n");
            assertThat(gateway.get("/v1/events?waitSeconds=30").status()).isEqualTo(503);
            release.countDown();
            assertThat(upload.get().status()).isEqualTo(200);
        } finally {
            release.countDown();
            openEnded.start();
        }
    }

    @Test
    void refusesNewOrdersItselfForAMomentAfterAnOverload(CapturedOutput output) {
        ORDERS.handleWith(exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "2");
            exchange.getResponseHeaders().add("Yike-Overloaded", "true");
            Upstream.respond(exchange, 503, "application/problem+json", "{\"code\":\"unavailable\"}");
        });
        byte[] order = new byte[2];
        int logged = output.getOut().length();

        try {
            // Poll without a token: such a request gets 503 only if the gateway refuses it before checking
            // the token.
            GatewayClient.Response refusal = Awaitility.await()
                    .until(
                            () -> {
                                assertThat(gateway.post("/v1/orders", order).header("Yike-Overloaded"))
                                        .isEmpty();
                                return anonymous.post("/v1/orders", order);
                            },
                            response -> response.status() == 503);

            assertThat(refusal.code()).isEqualTo("unavailable");
            assertThat(refusal.json().path("detail").asString()).isEqualTo("Too many orders are waiting");
            assertThat(refusal.header("Retry-After")).isEqualTo("2");
            assertThat(refusal.header("Connection")).isNotEqualTo("close");
            assertThat(output.getOut().substring(logged).lines().filter(line -> line.contains("POST /v1/orders 503")))
                    .hasSameSizeAs(ORDERS.requests());
            ORDERS.reset();
            assertThat(gateway.get("/v1/orders").status()).isEqualTo(200);
            assertThat(gateway.post("/v1/orders/1/cancel", order).status()).isEqualTo(200);
            assertThat(anonymous
                            .withToken(ISSUER.token("operator", "operator"))
                            .get("/actuator/prometheus")
                            .body())
                    .containsPattern("yike_gateway_orders_shed_total\\S* [1-9]");
        } finally {
            ORDERS.reset();
            Awaitility.await().until(() -> gateway.post("/v1/orders", order).status() == 200);
        }
    }

    @Test
    void repeatsOnlyAReadAfterABrokenConnection() {
        AtomicInteger calls = new AtomicInteger();
        CITY.handleWith(exchange -> {
            if (calls.incrementAndGet() % 2 == 0) {
                Upstream.respond(exchange, 200, "application/json", "{}");
            }
        });

        // Make enough successful calls that the one failure below leaves the circuit breaker closed.
        for (int read = 0; read < 3; read++) {
            assertThat(gateway.get("/v1/gaps").status()).isEqualTo(200);
        }
        CITY.requests().clear();

        assertThat(gateway.post("/v1/wishes", new byte[2]).status()).isEqualTo(503);
        assertThat(CITY.requests()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16 * 1024, 16 * 1024 + 1, 1024 * 1024})
    void passesAResponseOfAnyLengthWhole(int length) {
        String body = "x".repeat(length);
        ORDERS.respondWith(200, "text/plain", body);

        assertThat(gateway.get("/v1/orders").body()).isEqualTo(body);
    }

    @Test
    void forwardsThePathAndQueryAsTheyWereEncoded() {
        String path = "/v1/%73tores/a%20b?q=%E8%8D%AF+x%26y&cursor=YQ==&flag";

        assertThat(gateway.get(path).status()).isEqualTo(200);

        assertThat(STORES.requests().getLast().path()).isEqualTo(path);
    }

    @Test
    void refusesAMalformedBearerHeaderAlsoOnAPublicPath() {
        String token = ISSUER.token("some-platform", "platform");
        for (String header : List.of("Bearer", "Bearer" + token, "Bearer  " + token, "Bearer " + token + "!")) {
            GatewayClient.Response response =
                    anonymous.with("Authorization", header).get("/v1/wishes");

            assertThat(response.status()).isEqualTo(401);
            assertThat(response.header("WWW-Authenticate")).isEqualTo("Bearer");
        }
        assertThat(anonymous
                        .with("Authorization", "bearer " + token)
                        .get("/v1/orders")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void forbidsCachingUnlessTheServiceAllowsIt() {
        assertThat(gateway.get("/v1/orders").header("Cache-Control")).contains("no-store");
        ORDERS.handleWith(exchange -> {
            exchange.getResponseHeaders().add("Cache-Control", "max-age=60");
            Upstream.respond(exchange, 200, "application/json", "{}");
        });

        GatewayClient.Response cacheable = gateway.get("/v1/orders");

        assertThat(cacheable.response().headers().allValues("Cache-Control")).containsExactly("max-age=60");
        assertThat(cacheable.header("Pragma")).isEmpty();
    }

    @Test
    void exportsTheMetricsOfRequestsRoutesAndBreakers() {
        gateway.get("/v1/orders");

        GatewayClient operator = anonymous.withToken(ISSUER.token("operator", "operator"));

        Awaitility.await()
                .untilAsserted(
                        () -> assertThat(operator.get("/actuator/prometheus").body())
                                .contains(
                                        "http_server_requests_seconds_count{",
                                        "spring_cloud_gateway_requests_seconds_count{",
                                        "resilience4j_circuitbreaker_state{")
                                .doesNotContain("_active_seconds"));
    }

    @Test
    void reportsAServiceAsUnavailableWhileAnotherHasItsAddress() {
        CITY.handleWith(exchange -> {
            boolean isMisdirected =
                    "city-service".equals(exchange.getRequestHeaders().getFirst("X-Forwarded-Service"));
            if (isMisdirected) {
                exchange.getResponseHeaders().add("X-Forwarded-Service", "store-service");
            }
            Upstream.respond(exchange, isMisdirected ? 503 : 404, "application/json", "");
        });

        GatewayClient.Response response = gateway.get("/v1/services/city-service/dead-letters");
        GatewayClient.Response health = anonymous.get("/health");

        assertThat(response.code()).isEqualTo("unavailable");
        assertThat(response.header("Retry-After")).isNotBlank();
        assertThat(health.status()).isEqualTo(503);
        assertThat(health.body()).contains("another service has its address");
    }

    @Test
    void refusesARequestThatIsMeantForAService() {
        GatewayClient.Response response =
                anonymous.with("X-Forwarded-Service", "order-service").get("/actuator/health/readiness");

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.header("Connection")).isEqualTo("close");
    }

    @Test
    void reportsThePlatformsHealthWithReasons() {
        GatewayClient.Response healthy = anonymous.get("/health");
        STORES.respondWith(503, "application/json", "{}");
        GatewayClient.Response unhealthy = anonymous.get("/health");

        assertThat(healthy.status()).isEqualTo(200);
        assertThat(healthy.body()).contains("refuses connections");
        assertThat(unhealthy.status()).isEqualTo(503);
        assertThat(unhealthy.body()).contains("answers 503").doesNotContain("127.0.0.1");
    }

    @Test
    void showsTheDocumentationOfAllContractsFromItsOwnJars() {
        for (String page : List.of("/docs", "/docs/reference", "/docs/sdk/")) {
            assertThat(anonymous.get(page).status()).isEqualTo(200);
            assertThat(anonymous.get(page).body()).doesNotContain("http://", "https://");
        }
        for (String file : List.of(
                "order-service",
                "store-service",
                "dispatch-service",
                "identity-service",
                "webhook-service",
                "recycling-service",
                "booking-service",
                "city-service",
                "operations",
                "checkouts",
                "platform",
                "store",
                "fleet",
                "common")) {
            assertThat(anonymous.get("/docs/contracts/" + file + ".yaml").body())
                    .startsWith("openapi: 3.1");
            if (!file.equals("common")) {
                assertThat(anonymous.get("/docs/docs.js").body()).contains(file);
                assertThat(anonymous.get("/docs/reference.js").body()).contains(file);
            }
        }
        assertThat(anonymous.get("/docs/contracts/order-service.yaml").body()).doesNotContain("common.yaml");
        assertThat(anonymous.get("/docs/contracts/yike.yaml").body()).contains("operationId: placeOrder");
        assertThat(anonymous.get("/docs/contracts/yike.json").header("Content-Type"))
                .isEqualTo("application/json");
        assertThat(anonymous.get("/docs/reference.css").body()).contains(".swagger-ui");
        assertThat(anonymous.get("/docs/assets/swagger-ui-bundle.js").status()).isEqualTo(200);
        assertThat(anonymous.get("/").body()).contains("/docs", "/health");
    }

    @Test
    void servesEveryPageOfTheManualThatTheDocumentationLinksTo() {
        List<String> links = Pattern.compile("href=\"(/docs/manual/[^\"]+)")
                .matcher(anonymous.get("/docs").body()
                        + anonymous.get("/docs/sdk/").body())
                .results()
                .map(link -> String.valueOf(link.group(1)))
                .toList();

        assertThat(links)
                .contains("/docs/manual/integrate/orders.md", "/docs/manual/zh/integrate/sdks.md")
                .allSatisfy(link -> assertThat(anonymous.get(link).body()).contains("<h1 id="));
        assertThat(anonymous.get("/docs/manual/pictures/home.png").header("Content-Type"))
                .isEqualTo("image/png");
    }

    @Test
    void servesHelpAndTheManualsSearchWithoutALogin() {
        assertThat(anonymous.get("/docs/help?screen=/store/rounds&language=zh").header("Location"))
                .isEqualTo(URI.create("/docs/manual/zh/store.md#发起团购").toASCIIString());
        assertThat(anonymous.get("/docs/help?screen=/store/rounds&language=pt").header("Location"))
                .isEqualTo("/docs/manual/store.md#run-a-group-buy");
        assertThat(anonymous.get("/docs/manual/operate/upgrade-notes.md").header("Location"))
                .isEqualTo("/docs/manual/operate/upgrade.md");
        assertThat(anonymous
                        .get("/docs/search?q=refund&from=store.md")
                        .json()
                        .at("/groups/0/hits/0/url")
                        .asString())
                .startsWith("/docs/manual/store.md#");
        assertThat(anonymous.get("/docs/manual/store.md").header("Content-Security-Policy"))
                .contains("default-src 'self'")
                .doesNotContain("unsafe");
    }

    @Test
    void sendsSecurityHeadersOnce() {
        ORDERS.handleWith(exchange -> {
            exchange.getResponseHeaders().add("X-Content-Type-Options", "nosniff");
            Upstream.respond(exchange, 200, "application/json", "{}");
        });

        GatewayClient.Response response = gateway.get("/v1/orders");

        assertThat(response.response().headers().allValues("X-Content-Type-Options"))
                .containsExactly("nosniff");
        assertThat(response.header("Content-Security-Policy")).contains("default-src 'self'");
    }

    /// Checks each kind of response: a page, a service's response and the gateway's own error.
    @ParameterizedTest
    @ValueSource(strings = {"/docs", "/v1/orders", "/v1/nothing-like-this"})
    void addsSecurityHeadersAndHidesTheServerSoftware(String path) {
        ORDERS.handleWith(exchange -> {
            exchange.getResponseHeaders().add("Server", "Secret/1.0");
            exchange.getResponseHeaders().add("X-Powered-By", "Secret/1.0");
            Upstream.respond(exchange, 200, "application/json", "{}");
        });

        GatewayClient.Response response = gateway.get(path);

        assertThat(response.header("Strict-Transport-Security")).isEqualTo("max-age=31536000; includeSubDomains");
        assertThat(response.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(response.header("X-Frame-Options")).isEqualTo("DENY");
        assertThat(response.header("Content-Security-Policy")).contains("frame-ancestors 'none'", "object-src 'none'");
        assertThat(response.header("Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(response.header("Server")).isEmpty();
        assertThat(response.header("X-Powered-By")).isEmpty();
    }

    @Test
    void showsMetricsToOperatorsOnly() {
        assertThat(anonymous.get("/actuator/prometheus").status()).isEqualTo(401);
        assertThat(gateway.get("/actuator/prometheus").status()).isEqualTo(403);
        assertThat(anonymous
                        .withToken(ISSUER.token("operator", "operator"))
                        .get("/actuator/prometheus")
                        .status())
                .isEqualTo(200);
        assertThat(anonymous.get("/actuator/health/readiness").status()).isEqualTo(200);
    }

    private static void await(CountDownLatch latch) {
        try {
            if (!latch.await(10, TimeUnit.SECONDS)) {
                throw new IllegalStateException("The latch was not released");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits longer than the route's timeout, which must not cut off a response that has begun.
    private static void await(Duration time) {
        Awaitility.await().pollDelay(time).until(() -> true);
    }
}
