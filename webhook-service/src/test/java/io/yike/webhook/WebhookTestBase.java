package io.yike.webhook;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.wiremock.spring.ConfigureWireMock;
import org.wiremock.spring.EnableWireMock;
import org.wiremock.spring.InjectWireMock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/// Base class of tests that run the whole service. A test publishes the other services' events on the broker, and
/// WireMock simulates the receivers.
@ServiceTest
@EnableWireMock(@ConfigureWireMock(name = "receivers", registerSpringBean = false))
abstract class WebhookTestBase {

    private static final Map<String, AtomicLong> SEQUENCES = new ConcurrentHashMap<>();
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    /// Each test has its own platform.
    protected final Scenario scenario = Scenario.some();

    protected final Caller platform = platform(scenario);

    @Autowired
    protected ApiClient api;

    @Autowired
    protected EventSender sender;

    @Autowired
    protected PublishedEvents published;

    @Autowired
    protected MutableClock clock;

    @Autowired
    protected JdbcClient jdbc;

    @InjectWireMock("receivers")
    protected WireMockServer receivers;

    @DynamicPropertySource
    static void messageProviders(DynamicPropertyRegistry properties) {
        MessageProviders.configure(properties);
    }

    /// An endpoint with the details that its owner has.
    protected record Hook(UUID id, String path, String secret, Caller owner) {}

    protected static Caller platform(Scenario scenario) {
        return Tokens.caller(Role.PLATFORM, "platform:" + scenario.platformId());
    }

    protected ApiClient asPlatform() {
        return api.as(platform);
    }

    protected Hook hook(Caller owner, String... types) {
        String path = "/hooks/" + UUID.randomUUID();
        receivers.stubFor(post(path).willReturn(aResponse().withStatus(204)));
        return hookAt(owner, receivers.url(path), path, types);
    }

    protected Hook hookAt(Caller owner, String url, String path, String... types) {
        ApiResponse created = api.as(owner).post("/v1/webhook-endpoints", Map.of("url", url, "types", List.of(types)));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        return new Hook(UUID.fromString(created.text("/endpoint/endpointId")), path, created.text("/secret"), owner);
    }

    protected void respondWith(Hook hook, ResponseDefinitionBuilder response) {
        receivers.stubFor(post(hook.path()).willReturn(response));
    }

    /// Publishes an event of the scenario on the broker.
    protected UUID publish(Scenario scenario, String type) {
        UUID id = UUID.randomUUID();
        publish(scenario, type, id, next(Scenario.source(type) + scenario.subject(type)));
        return id;
    }

    protected void publish(Scenario scenario, String type, UUID id, long sequence) {
        sender.send(id, Scenario.source(type), type, scenario.subject(type), sequence, scenario.data(type));
    }

    protected UUID publishEdited(String type, Consumer<ObjectNode> edit) {
        ObjectNode data = scenario.data(type);
        edit.accept(data);
        String source = Scenario.source(type);
        return sender.send(source, type, scenario.subject(type), next(source + scenario.subject(type)), data);
    }

    protected static long next(String subject) {
        return SEQUENCES.computeIfAbsent(subject, _ -> new AtomicLong()).incrementAndGet();
    }

    protected List<LoggedRequest> calls(Hook hook) {
        return receivers.findAll(postRequestedFor(urlEqualTo(hook.path()))).stream()
                .sorted(Comparator.comparing(LoggedRequest::getLoggedDate))
                .toList();
    }

    protected List<LoggedRequest> awaitCalls(Hook hook, int number) {
        return Awaitility.await(number + " calls of " + hook.path())
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> calls(hook), calls -> calls.size() >= number);
    }

    /// Returns the types of the events that the endpoint received, in order of arrival.
    protected List<String> types(Hook hook) {
        return calls(hook).stream()
                .map(call -> Scenario.json(call.getBodyAsString()).path("type").asString())
                .toList();
    }

    /// Waits until the event's delivery to the endpoint has this state, and returns it.
    protected JsonNode awaitDelivery(Hook hook, UUID eventId, String state) {
        return Awaitility.await(eventId + " " + state)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> delivery(hook, eventId),
                        delivery -> delivery.path("state").asString("").equals(state));
    }

    protected JsonNode awaitAttempts(Hook hook, UUID eventId, int number) {
        return Awaitility.await(number + " attempts at " + eventId)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> delivery(hook, eventId),
                        delivery -> delivery.at("/lastAttempt/number").asInt(0) >= number);
    }

    /// Returns the event's delivery to the endpoint, or a missing node if there is none.
    protected JsonNode delivery(Hook hook, UUID eventId) {
        ApiResponse listed = api.as(hook.owner()).get("/v1/webhook-deliveries?limit=200&endpointId=" + hook.id());
        assertThat(listed.status()).as(listed.body()).isEqualTo(200);
        return listed.json()
                .path("items")
                .valueStream()
                .filter(item -> item.at("/event/id").asString().equals(eventId.toString()))
                .findFirst()
                .orElseGet(MissingNode::getInstance);
    }

    protected JsonNode endpoint(Hook hook) {
        return api.as(hook.owner()).get("/v1/webhook-endpoints/" + hook.id()).json();
    }

    protected JsonNode awaitState(Hook hook, String state) {
        return Awaitility.await(state)
                .atMost(TIMEOUT)
                .until(() -> endpoint(hook), it -> it.path("state").asString().equals(state));
    }

    /// Returns the caller's whole feed.
    protected List<JsonNode> feed(Caller reader) {
        List<JsonNode> all = new ArrayList<>();
        String cursor = "";
        while (true) {
            ApiResponse page = api.as(reader).get("/v1/events?limit=200" + cursor);
            assertThat(page.status()).as(page.body()).isEqualTo(200);
            page.json().path("items").forEach(all::add);
            if (!page.json().path("more").asBoolean()) {
                return all;
            }
            cursor = "&cursor=" + page.text("/nextCursor");
        }
    }

    protected List<JsonNode> awaitFeed(Caller reader, int number) {
        return Awaitility.await(number + " events")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> feed(reader), all -> all.size() >= number);
    }
}
