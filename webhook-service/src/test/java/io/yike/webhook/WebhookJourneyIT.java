package io.yike.webhook;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.http.Fault;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import io.yike.webhook.delivering.Deliveries;
import io.yike.webhook.delivering.Deliveries.Leased;
import io.yike.webhook.publishing.domain.EventType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Follows events from the broker to their recipients, including failures on the way.
@Tag("short")
class WebhookJourneyIT extends WebhookTestBase {

    @Autowired
    private Deliveries deliveries;

    @Autowired
    private MeterRegistry meters;

    @Test
    void deliversSignedOrderEventsToThePlatform() throws Exception {
        Hook hook = hook(platform, "order.*", "delivery.*");

        UUID placed = publish(scenario, "order.placed.v1");
        publish(scenario, "order.authorised.v1");
        publish(scenario, "store.offer_made.v1");
        publish(scenario, "order.accepted.v1");
        publish(scenario, "delivery.created.v1");
        awaitCalls(hook, 4);

        assertThat(types(hook))
                .containsExactlyInAnyOrder(
                        "order.placed.v1", "order.authorised.v1", "order.accepted.v1", "delivery.created.v1");
        for (LoggedRequest call : calls(hook)) {
            verify(hook.secret(), call);
        }
        LoggedRequest first = callOf(hook, placed);
        JsonNode body = Scenario.json(first.getBodyAsString());
        assertThat(first.getHeader("webhook-id")).isEqualTo(placed.toString());
        assertThat(body.path("sequence").asLong()).isEqualTo(1);
        assertThat(body.path("subject").asString()).isEqualTo(scenario.orderId().toString());
        assertThat(body.at("/data/destination/lat").asDouble()).isEqualTo(31.2304);
        assertThat(body.has("traceparent")).isFalse();
        assertThat(body.toString()).doesNotContain("phone");
        assertThat(awaitFeed(platform, 5)).contains(body);
    }

    @Test
    void retriesWithTheSameIdUntilDelivered() {
        Hook hook = hook(platform, "order.*");
        respondWith(hook, aResponse().withStatus(500).withBody("secret of the receiver"));
        UUID placed = publish(scenario, "order.placed.v1");
        JsonNode failed = awaitAttempts(hook, placed, 1);

        assertThat(failed.path("state").asString()).isEqualTo("pending");
        assertThat(failed.at("/lastAttempt/outcome").asString()).isEqualTo("status");
        assertThat(failed.at("/lastAttempt/status").asInt()).isEqualTo(500);
        assertThat(endpoint(hook).has("failingSince")).isTrue();

        respondWith(hook, aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER));
        clock.advance(Duration.ofSeconds(7));
        awaitAttempts(hook, placed, 2);
        respondWith(hook, aResponse().withStatus(202));
        clock.advance(Duration.ofMinutes(7));
        JsonNode delivered = awaitDelivery(hook, placed, "delivered");

        assertThat(delivered.path("attempts").asInt()).isEqualTo(3);
        assertThat(calls(hook)).extracting(call -> call.getHeader("webhook-id")).containsOnly(placed.toString());
        assertThat(endpoint(hook).has("failingSince")).isFalse();
        ApiResponse log = asPlatform()
                .get("/v1/webhook-deliveries/" + delivered.path("deliveryId").asString());
        assertThat(log.json()
                        .path("attemptLog")
                        .valueStream()
                        .map(it -> it.path("outcome").asString()))
                .containsExactly("delivered", "connection_lost", "status");
        assertThat(log.body()).doesNotContain("secret of the receiver");
    }

    @Test
    void failsADeliveryAfterThreeDaysAndAllowsAResend() {
        Hook hook = hook(platform, "order.*");
        respondWith(hook, aResponse().withStatus(503));
        UUID placed = publish(scenario, "order.placed.v1");
        awaitAttempts(hook, placed, 1);

        clock.advance(Duration.ofDays(3));
        JsonNode failed = awaitDelivery(hook, placed, "failed");
        respondWith(hook, aResponse().withStatus(200));
        ApiResponse again = asPlatform()
                .post("/v1/webhook-deliveries/" + failed.path("deliveryId").asString() + "/resend");

        assertThat(failed.path("attempts").asInt()).isEqualTo(2);
        assertThat(again.status()).as(again.body()).isEqualTo(202);
        assertThat(awaitDelivery(hook, placed, "delivered").path("attempts").asInt())
                .isEqualTo(3);
    }

    @Test
    void resendsWithTheSameIdAfterACrashBeforeTheResultIsStored() {
        Hook hook = hook(platform, "order.*");
        respondWith(hook, aResponse().withStatus(500));
        UUID placed = publish(scenario, "order.placed.v1");
        awaitAttempts(hook, placed, 1);
        respondWith(hook, aResponse().withStatus(200));
        Instant later = clock.instant().plus(Duration.ofHours(1));

        // Another process leases the delivery, perhaps sends it, and then dies.
        List<Leased> lost = deliveries.lease(later, 1000).stream()
                .filter(leased -> leased.endpointId().equals(hook.id()))
                .toList();
        clock.advance(Duration.ofHours(1).plusSeconds(61));
        awaitDelivery(hook, placed, "delivered");

        assertThat(lost)
                .singleElement()
                .satisfies(it -> assertThat(it.attempt()).isEqualTo(2));
        assertThat(calls(hook))
                .hasSize(2)
                .extracting(call -> call.getHeader("webhook-id"))
                .containsOnly(placed.toString());
        assertThat(delivery(hook, placed).path("attempts").asInt()).isEqualTo(3);
    }

    @Test
    void honoursRetryAfterForTheWholeEndpoint() {
        Hook hook = hook(platform, "order.*");
        respondWith(hook, aResponse().withStatus(429).withHeader("Retry-After", "600"));
        UUID placed = publish(scenario, "order.placed.v1");
        awaitAttempts(hook, placed, 1);
        respondWith(hook, aResponse().withStatus(200));

        UUID authorised = publish(scenario, "order.authorised.v1");
        clock.advance(Duration.ofSeconds(590));
        awaitFeed(platform, 2);
        assertThat(calls(hook)).hasSize(1);

        clock.advance(Duration.ofSeconds(11));
        awaitDelivery(hook, placed, "delivered");
        awaitDelivery(hook, authorised, "delivered");
    }

    @Test
    void disablesAnEndpointThatIsGoneAndNotifiesItsOwner() {
        Hook gone = hook(platform, "order.*");
        Hook other = hook(platform, "webhook.*");
        respondWith(gone, aResponse().withStatus(410));
        UUID placed = publish(scenario, "order.placed.v1");

        JsonNode disabled = awaitState(gone, "disabled");
        LoggedRequest notification = awaitCalls(other, 1).getFirst();
        JsonNode onTheBus = published.await("webhook.endpoint_disabled.v1", gone.id());

        assertThat(disabled.at("/disabled/reason").asString()).isEqualTo("gone");
        assertThat(Scenario.json(notification.getBodyAsString())
                        .at("/data/endpointId")
                        .asString())
                .isEqualTo(gone.id().toString());
        assertThat(onTheBus.at("/data/party").asString()).isEqualTo("platform:" + scenario.platformId());
        assertThat(feed(platform))
                .extracting(it -> it.path("type").asString())
                .contains("webhook.endpoint_disabled.v1");
        publish(scenario, "order.authorised.v1");
        awaitFeed(platform, 3);
        clock.advance(Duration.ofHours(1));
        assertThat(calls(gone)).hasSize(1);

        respondWith(gone, aResponse().withStatus(200));
        assertThat(asPlatform()
                        .post("/v1/webhook-endpoints/" + gone.id() + "/resume")
                        .status())
                .isEqualTo(200);
        awaitDelivery(gone, placed, "delivered");
        assertThat(types(gone)).containsExactly("order.placed.v1", "order.placed.v1");
    }

    @Test
    void disablesAnEndpointAfterFourDaysOfFailures() {
        Hook hook = hook(platform, "order.*");
        respondWith(hook, aResponse().withStatus(500));
        UUID placed = publish(scenario, "order.placed.v1");
        awaitAttempts(hook, placed, 1);
        clock.advance(Duration.ofHours(95));
        UUID authorised = publish(scenario, "order.authorised.v1");
        awaitAttempts(hook, authorised, 1);
        assertThat(endpoint(hook).path("state").asString()).isEqualTo("active");

        clock.advance(Duration.ofHours(1));
        JsonNode disabled = awaitState(hook, "disabled");

        assertThat(disabled.at("/disabled/reason").asString()).isEqualTo("failing");
        String since = published
                .await("webhook.endpoint_disabled.v1", hook.id())
                .at("/data/failingSince")
                .asString();
        assertThat(Instant.parse(since))
                .isEqualTo(Instant.parse(disabled.path("failingSince").asString()));
        assertThat(meters.get("yike.webhook.endpoints.disabled").gauge()).isNotNull();
    }

    @Test
    void signsWithTheFormerSecretTooUntilTheOverlapIsOver() throws Exception {
        Hook hook = hook(platform, "order.*");
        String fresh = rotate(hook, 3600).text("/secret");

        LoggedRequest during = callOf(hook, publishAndAwaitDelivery(hook, "order.placed.v1"));
        clock.advance(Duration.ofHours(1).plusSeconds(1));
        LoggedRequest after = callOf(hook, publishAndAwaitDelivery(hook, "order.authorised.v1"));

        assertThat(during.getHeader("webhook-signature").split(" ")).hasSize(2).allMatch(it -> it.startsWith("v1,"));
        verify(hook.secret(), during);
        verify(fresh, during);
        assertThat(after.getHeader("webhook-signature").split(" ")).hasSize(1);
        verify(fresh, after);
        assertThatThrownBy(() -> verify(hook.secret(), after)).isInstanceOf(WebhookVerificationException.class);
    }

    @Test
    void queuesEventsWhileAnEndpointIsPaused() {
        Hook hook = hook(platform, "order.*");
        asPlatform().post("/v1/webhook-endpoints/" + hook.id() + "/pause");

        UUID placed = publish(scenario, "order.placed.v1");
        awaitFeed(platform, 1);
        clock.advance(Duration.ofHours(30));
        assertThat(delivery(hook, placed).path("state").asString()).isEqualTo("pending");
        assertThat(calls(hook)).isEmpty();

        asPlatform().post("/v1/webhook-endpoints/" + hook.id() + "/resume");
        awaitDelivery(hook, placed, "delivered");
    }

    @Test
    void sendsNothingToADeletedEndpoint() {
        Hook hook = hook(platform, "order.*");
        Hook other = hook(platform, "order.*");
        respondWith(hook, aResponse().withStatus(500));
        UUID placed = publish(scenario, "order.placed.v1");
        awaitAttempts(hook, placed, 1);

        assertThat(asPlatform().delete("/v1/webhook-endpoints/" + hook.id()).status())
                .isEqualTo(204);
        UUID authorised = publish(scenario, "order.authorised.v1");
        awaitDelivery(other, authorised, "delivered");
        clock.advance(Duration.ofHours(2));
        publishAndAwaitDelivery(other, "order.offered.v1");

        assertThat(calls(hook)).hasSize(1);
        assertThat(delivery(hook, placed).isMissingNode()).isTrue();
    }

    /// A receiver that never finishes its response occupies all of its concurrent requests, each until the timeout.
    @Test
    @Tag("extended")
    void isNotDelayedByAnotherEndpointThatRespondsSlowly() throws IOException {
        try (ServerSocket slowServer = new ServerSocket(0, 200, InetAddress.getLoopbackAddress())) {
            respondSlowly(slowServer);
            Hook slow = hookAt(platform, "http://127.0.0.1:" + slowServer.getLocalPort() + "/", "/", "*");
            List<Hook> others =
                    IntStream.range(0, 50).mapToObj(_ -> hook(platform, "*")).toList();
            List<UUID> events = new ArrayList<>();

            long begun = System.nanoTime();
            for (int i = 0; i < 4; i++) {
                events.add(publish(scenario.another(), "order.placed.v1"));
            }
            others.forEach(hook -> awaitCalls(hook, events.size()));
            Duration took = Duration.ofNanos(System.nanoTime() - begun);

            // The slow endpoint repeatedly holds its four requests for 5 s each, but no other endpoint waits for it.
            ApiResponse slowly = asPlatform().get("/v1/webhook-deliveries?limit=200&endpointId=" + slow.id());
            assertThat(slowly.json().path("items").valueStream())
                    .noneMatch(item -> item.path("state").asString().equals("delivered"));
            // Waits, because the result of a request that the receiver got may not be stored yet.
            Awaitility.await("of 200 in " + took)
                    .untilAsserted(
                            () -> assertThat(deliveredLate(others, events)).isEmpty());
        }
    }

    /// Returns the deliveries that took over ten seconds. The margin is for a busy machine; they normally take under a
    /// second.
    private List<String> deliveredLate(List<Hook> hooks, List<UUID> events) {
        return jdbc.sql("""
                        select id from delivery
                        where endpoint_id = any(:endpoints) and event_id = any(:events)
                            and coalesce(ended_at, 'infinity') > created_at + interval '10 seconds'
                        """)
                .param("endpoints", hooks.stream().map(Hook::id).toArray(UUID[]::new))
                .param("events", events.toArray(UUID[]::new))
                .query(Row.to(row -> row.text("id")))
                .list();
    }

    private static void respondSlowly(ServerSocket server) {
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try {
                    var socket = server.accept();
                    Thread.ofVirtual().start(() -> {
                        try (socket) {
                            for (byte b : "HTTP/1.1 200 OK\r\nX-Slow: ".getBytes(StandardCharsets.US_ASCII)) {
                                socket.getOutputStream().write(b);
                            }
                            while (true) {
                                socket.getOutputStream().write('a');
                                new CountDownLatch(1).await(100, TimeUnit.MILLISECONDS);
                            }
                        } catch (IOException | InterruptedException hungUp) {
                            Thread.currentThread().interrupt();
                        }
                    });
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    @Test
    void deliversADuplicatedEventOnce() {
        Hook hook = hook(platform, "order.*");
        UUID placed = UUID.randomUUID();
        for (int i = 0; i < 5; i++) {
            publish(scenario, "order.placed.v1", placed, 1);
        }
        UUID authorised = publish(scenario, "order.authorised.v1");
        awaitDelivery(hook, placed, "delivered");
        awaitDelivery(hook, authorised, "delivered");

        assertThat(calls(hook)).hasSize(2);
        assertThat(feed(platform)).hasSize(2);
    }

    @Test
    void holdsAnEventUntilItsRecipientsAreKnown() {
        Hook hook = hook(Tokens.caller(Role.FLEET, "fleet:" + scenario.fleetId()), "delivery.*");
        Hook store = hook(Tokens.caller(Role.STORE, "store:" + scenario.storeId()), "delivery.*");

        publish(scenario, "delivery.picked_up.v1", UUID.randomUUID(), 3);
        publish(scenario, "delivery.assigned.v1", UUID.randomUUID(), 2);
        publish(scenario, "delivery.created.v1", UUID.randomUUID(), 1);
        Awaitility.await().until(() -> parked(scenario.orderId()) == 3);
        assertThat(calls(hook)).isEmpty();
        assertThat(feed(platform)).isEmpty();

        publish(scenario, "order.placed.v1");
        publish(scenario, "order.accepted.v1");
        awaitCalls(hook, 2);
        awaitCalls(store, 3);

        assertThat(types(hook)).containsExactlyInAnyOrder("delivery.assigned.v1", "delivery.picked_up.v1");
        assertThat(awaitFeed(platform, 5))
                .extracting(it -> it.path("type").asString())
                .containsSubsequence("delivery.created.v1", "delivery.assigned.v1", "delivery.picked_up.v1");
    }

    /// Checks every event type against every party of the scenario and against another party of each kind.
    @Test
    void publishesEachEventOnlyToItsRecipients() {
        Scenario other = Scenario.some();
        List<Caller> strangers = callers(other);
        List<Caller> own = callers(scenario);
        Map<Caller, Hook> hooks = new LinkedHashMap<>();
        own.forEach(caller -> hooks.put(caller, hook(caller, "*")));
        strangers.forEach(caller -> hooks.put(caller, hook(caller, "*")));

        // The types are in lifecycle order, so that each delivery event can use the courier of the one before.
        List<String> types = EventType.consumed().stream().map(EventType::wire).toList();
        types.forEach(type -> publish(scenario, type));
        awaitFeed(
                platform,
                Math.toIntExact(EventType.consumed().stream()
                        .filter(type -> type.recipientKinds().contains("platform"))
                        .count()));
        List<UUID> sent = awaitAllDelivered(hooks.values());

        for (Caller stranger : strangers) {
            assertThat(calls(hookOf(hooks, stranger))).as(stranger.subject()).isEmpty();
            assertThat(feed(stranger)).isEmpty();
        }
        for (Caller caller : own) {
            String kind = caller.parties().iterator().next().kind();
            List<JsonNode> polled = feed(caller);
            assertThat(polled)
                    .as(kind)
                    .isNotEmpty()
                    .allSatisfy(event -> assertThat(
                                    EventType.find(event.path("type").asString())
                                            .orElseThrow()
                                            .recipientKinds())
                            .contains(kind));
            assertThat(bodies(hookOf(hooks, caller))).as(kind).containsExactlyInAnyOrderElementsOf(polled);
        }
        assertThat(sent).isNotEmpty();
        assertThat(feed(own.get(2)).toString())
                .as("the store")
                .doesNotContain("destination", "residentId", "candidates", "refunded", "paymentMethod")
                .contains("storeTotal");
        assertThat(feed(own.get(0)).toString())
                .as("the platform")
                .doesNotContain("storeTotal", "storeUnitPrice")
                .contains("candidates", "destination");
    }

    /// Returns the scenario's platform, resident, store, fleet and courier, in this order.
    private static List<Caller> callers(Scenario scenario) {
        return List.of(
                platform(scenario),
                Tokens.caller(Role.RESIDENT, "resident:" + scenario.residentId()),
                Tokens.caller(Role.STORE, "store:" + scenario.storeId()),
                Tokens.caller(Role.FLEET, "fleet:" + scenario.fleetId()),
                Tokens.caller(Role.COURIER, "courier:" + scenario.courierId()));
    }

    private static Hook hookOf(Map<Caller, Hook> hooks, Caller caller) {
        return Objects.requireNonNull(hooks.get(caller));
    }

    private List<JsonNode> bodies(Hook hook) {
        return calls(hook).stream()
                .map(call -> Scenario.json(call.getBodyAsString()))
                .distinct()
                .toList();
    }

    private List<UUID> awaitAllDelivered(Collection<Hook> hooks) {
        UUID[] ids = hooks.stream().map(Hook::id).toArray(UUID[]::new);
        Awaitility.await("all delivered")
                .atMost(Duration.ofSeconds(30))
                .until(() ->
                        jdbc.sql("select count(*) from delivery where endpoint_id = any(:ids) and state <> 'delivered'")
                                        .param("ids", ids)
                                        .query(Long.class)
                                        .single()
                                == 0);
        return jdbc.sql("select event_id from delivery where endpoint_id = any(:ids)")
                .param("ids", ids)
                .query(Row.to(row -> row.uuid("event_id")))
                .list();
    }

    @Test
    void resendsATimeRangeAtALimitedRate() {
        Hook hook = hook(platform, "order.*");
        Instant from = clock.instant();
        List<UUID> events = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            events.add(publish(scenario.another(), "order.placed.v1"));
        }
        events.forEach(event -> awaitDelivery(hook, event, "delivered"));
        String until = clock.instant().plusSeconds(60).toString();
        Map<String, String> undelivered = Map.of("from", from.toString(), "until", until);
        Map<String, String> range = Map.of("from", from.toString(), "until", until, "include", "all");

        ApiResponse nothing = resend(hook, undelivered, "resend-key-0");
        ApiResponse again = resend(hook, range, "resend-key-1");
        ApiResponse repeated = resend(hook, range, "resend-key-1");

        assertThat(nothing.json().path("queued").asInt()).isZero();
        assertThat(again.json().path("queued").asInt()).isEqualTo(6);
        assertThat(Instant.parse(again.text("/lastAt")))
                .isAfterOrEqualTo(clock.instant().minusSeconds(5).plusMillis(100));
        assertThat(repeated.json()).isEqualTo(again.json());
        awaitCalls(hook, 12);
        assertThat(calls(hook).stream().collect(Collectors.groupingBy(call -> call.getHeader("webhook-id"))))
                .hasSize(6)
                .allSatisfy((_, twice) -> assertThat(twice).hasSize(2));
    }

    @Test
    void resendsEventsFromBeforeTheEndpointExisted() {
        Instant from = clock.instant();
        UUID placed = publish(scenario, "order.placed.v1");
        awaitFeed(platform, 1);
        Hook hook = hook(platform, "order.*");

        ApiResponse queued = resend(
                hook,
                Map.of(
                        "from",
                        from.toString(),
                        "until",
                        clock.instant().plusSeconds(1).toString(),
                        "types",
                        List.of("order.placed.v1"),
                        "subject",
                        scenario.orderId()),
                "resend-key-2");

        assertThat(queued.json().path("queued").asInt()).isEqualTo(1);
        awaitDelivery(hook, placed, "delivered");
    }

    @Test
    void recordsDeliveryMetrics() {
        Hook hook = hook(platform, "order.*");
        publishAndAwaitDelivery(hook, "order.placed.v1");

        assertThat(meters.get("yike.webhook.calls")
                        .tag("outcome", "delivered")
                        .timer()
                        .count())
                .isPositive();
        assertThat(meters.get("yike.webhook.deliveries")
                        .tag("outcome", "delivered")
                        .counter()
                        .count())
                .isPositive();
        assertThatCode(() -> meters.get("yike.webhook.due.age").gauge()).doesNotThrowAnyException();
    }

    private ApiResponse resend(Hook hook, Map<String, ?> range, String key) {
        ApiResponse answer = asPlatform()
                .withHeader("Idempotency-Key", key + hook.id())
                .post("/v1/webhook-endpoints/" + hook.id() + "/resends", range);
        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
        return answer;
    }

    private ApiResponse rotate(Hook hook, int overlapSeconds) {
        ApiResponse rotated = api.as(hook.owner())
                .post("/v1/webhook-endpoints/" + hook.id() + "/secrets", Map.of("overlapSeconds", overlapSeconds));
        assertThat(rotated.status()).as(rotated.body()).isEqualTo(201);
        return rotated;
    }

    private UUID publishAndAwaitDelivery(Hook hook, String type) {
        UUID event = publish(scenario, type);
        awaitDelivery(hook, event, "delivered");
        return event;
    }

    private LoggedRequest callOf(Hook hook, UUID eventId) {
        return Awaitility.await()
                .until(
                        () -> calls(hook).stream()
                                .filter(call -> call.getHeader("webhook-id").equals(eventId.toString()))
                                .toList(),
                        found -> !found.isEmpty())
                .getLast();
    }

    /// Compares signatures directly, because the library's own check uses the wall clock and tests advance the
    /// service's clock.
    private static void verify(String secret, LoggedRequest call) throws Exception {
        String expected = new Webhook(secret)
                .sign(
                        call.getHeader("webhook-id"),
                        Long.parseLong(call.getHeader("webhook-timestamp")),
                        call.getBodyAsString());
        if (!List.of(call.getHeader("webhook-signature").split(" ")).contains(expected)) {
            throw new WebhookVerificationException("No matching signature found");
        }
    }

    private long parked(UUID orderId) {
        return jdbc.sql("select count(*) from parked_event where waits_for = :id")
                .param("id", orderId.toString())
                .query(Long.class)
                .single();
    }
}
