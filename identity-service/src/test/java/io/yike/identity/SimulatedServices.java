package io.yike.identity;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Simulates store-service, dispatch-service and the HTTP sender of SMS and email. All tests share one server.
public final class SimulatedServices implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Map<String, String> BODIES_BY_PATH = new ConcurrentHashMap<>();
    private static final Map<String, JsonNode> MESSAGES = new ConcurrentHashMap<>();
    private static final List<String> MESSAGE_IDS = new CopyOnWriteArrayList<>();
    private static final Map<String, Registered> REGISTERED = new ConcurrentHashMap<>();
    private static final Map<String, Integer> NEXT_STATUS = new ConcurrentHashMap<>();
    private static final HttpServer SERVER = started();

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        String uri = "http://127.0.0.1:" + SERVER.getAddress().getPort();
        context.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource(
                        "simulatedServices",
                        Map.of(
                                "YIKE_STORE_SERVICE_URIS",
                                uri,
                                "YIKE_DISPATCH_SERVICE_URIS",
                                uri,
                                "YIKE_CODE_SENDER_URL",
                                uri + "/messages",
                                "YIKE_CODE_SENDER_KEY",
                                "key-of-the-sender")));
    }

    /// A store or courier that was registered under an idempotency key.
    record Registered(UUID id, JsonNode body) {}

    static List<Registered> registeredAs(String name) {
        return REGISTERED.values().stream()
                .filter(each -> each.body().path("name").asString().equals(name))
                .toList();
    }

    /// Makes the next registration with this name fail. With a 4xx status it is refused; with a 5xx status it is
    /// stored, but the response is lost.
    static void failNextRegistration(String name, int status) {
        NEXT_STATUS.put(name, status);
    }

    private static void register(HttpExchange exchange) throws IOException {
        JsonNode body = JSON.readTree(exchange.getRequestBody().readAllBytes());
        int status =
                Objects.requireNonNullElse(NEXT_STATUS.remove(body.path("name").asString()), 201);
        if (status / 100 == 4) {
            respond(exchange, status, "{}");
            return;
        }
        Registered first = REGISTERED.computeIfAbsent(
                exchange.getRequestHeaders().getFirst("Idempotency-Key"), _ -> new Registered(UUID.randomUUID(), body));
        if (!first.body().equals(body)) {
            respond(exchange, 422, "{\"code\":\"idempotency_key_reused\"}");
            return;
        }
        String field = "/v1/stores".equals(exchange.getRequestURI().getPath()) ? "id" : "courierId";
        respond(exchange, status, JSON.writeValueAsString(Map.of(field, first.id())));
    }

    /// Creates a store of the chain, and returns its party.
    static String storeOf(String chainId) {
        UUID id = UUID.randomUUID();
        BODIES_BY_PATH.put("/v1/stores/" + id, "{\"storeId\":\"%s\",\"chainId\":\"%s\"}".formatted(id, chainId));
        return "store:" + id;
    }

    /// Creates a courier of the fleet, and returns its party.
    static String courierOf(String fleetId) {
        UUID id = UUID.randomUUID();
        BODIES_BY_PATH.put("/v1/couriers/" + id, "{\"courierId\":\"%s\",\"fleetId\":\"%s\"}".formatted(id, fleetId));
        BODIES_BY_PATH.put(
                "/v1/couriers?fleetId=" + fleetId + "&retired=false&limit=200",
                "{\"items\":[{\"courierId\":\"%s\"}]}".formatted(id));
        return "courier:" + id;
    }

    /// Waits for a code to the contact, and returns the latest.
    static String codeSentTo(String contact, String purpose) {
        return await().until(
                        () -> MESSAGE_IDS.stream()
                                .flatMap(id -> Stream.ofNullable(MESSAGES.get(id)))
                                .filter(message ->
                                        message.path("purpose").asString().equals(purpose))
                                .filter(message -> message.path("to").values().stream()
                                        .anyMatch(to -> to.asString("").equals(contact)))
                                .map(message -> message.path("code").asString())
                                .reduce("", (_, last) -> last),
                        code -> !code.isEmpty());
    }

    /// Waits for the message with this id, and returns its verification code.
    static String code(String id) {
        return await().until(() -> MESSAGES.get(id), Objects::nonNull)
                .path("code")
                .asString();
    }

    static boolean wasSentAnything(String contact) {
        return MESSAGES.values().stream().anyMatch(message -> message.toString().contains(contact));
    }

    private static HttpServer started() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            server.createContext("/messages", exchange -> {
                boolean isAuthorised = "Bearer key-of-the-sender"
                        .equals(exchange.getRequestHeaders().getFirst("Authorization"));
                if (isAuthorised) {
                    String id = exchange.getRequestHeaders().getFirst("Idempotency-Key");
                    MESSAGES.put(id, JSON.readTree(exchange.getRequestBody().readAllBytes()));
                    MESSAGE_IDS.add(id);
                }
                respond(exchange, isAuthorised ? 202 : 401, "");
            });
            server.createContext("/", exchange -> {
                if (exchange.getRequestMethod().equals("POST")) {
                    register(exchange);
                    return;
                }
                String body = BODIES_BY_PATH.get(exchange.getRequestURI().toString());
                respond(exchange, body == null ? 404 : 200, body == null ? "{}" : body);
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
