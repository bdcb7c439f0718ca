package io.yike.demo.provider;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.yike.demo.ListenAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The sandbox provider's HTTP API on the [ListenAddress].
///
/// `POST /authorizations` {reference, amount, currency, token}, `POST /authorizations/{id}/captures` {amount}, `POST
/// /authorizations/{id}/void` and `POST /authorizations/{id}/refunds` {amount} each need an `Idempotency-Key`. `GET
/// /authorizations?reference=`, `GET /authorizations` and `GET /totals` serve the ledger checks, and `GET /health` the
/// supervisor.
///
/// `POST /webhooks` needs no key and discards its body. It is the endpoint of the demo platform's webhooks.
///
/// `/locks/…` is the protocol of `docs/operate/locks.md`. Every lock accepts every command, and the inbox shows it.
///
/// The token selects the outcome of an authorization: `tok_ok` succeeds; `tok_declined` is declined; `tok_slow`
/// succeeds after 8 s; `tok_lost` takes effect, but the first connection is closed without a response; `tok_flaky`
/// fails twice with 500 before it succeeds. Any other token is declined.
///
/// The same port serves the [Simulators] of real providers. `GET /trades` lists their payments, `PUT /faults` {seed}
/// starts fault injection, and `DELETE /faults` stops it and returns the number of faults of each kind.
public final class SandboxProvider implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Duration SLOW = Duration.ofSeconds(8);
    private static final int MAX_BODY_BYTES = 16 * 1024;
    private static final int FLAKY_FAILURES = 2;

    private final HttpServer server;
    private final Authorizations authorizations;
    private final VerificationCodes messages = new VerificationCodes();
    private final Simulators simulators;
    private final @Nullable String key;
    private final Duration slow;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<String> inProgress = ConcurrentHashMap.newKeySet();
    private final Map<String, AtomicInteger> failures = new ConcurrentHashMap<>();

    private SandboxProvider(int port, Path file, @Nullable String key, Duration slow, Clock clock) throws IOException {
        this.authorizations = new Authorizations(file, clock);
        this.key = key;
        this.slow = slow;
        try {
            this.server = HttpServer.create(new InetSocketAddress(ListenAddress.host(), port), 0);
        } catch (IOException busy) {
            authorizations.close();
            throw busy;
        }
        this.simulators = new Simulators(
                file.toAbsolutePath().resolveSibling(""), key == null ? "" : key, uri(), messages, clock);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
    }

    /// Starts the server.
    ///
    /// @param port 0 for any free port
    /// @param file where the effects are stored
    /// @param key the bearer key that callers must send; null to require none
    public static SandboxProvider start(int port, Path file, @Nullable String key) throws IOException {
        return start(port, file, key, SLOW);
    }

    static SandboxProvider start(int port, Path file, @Nullable String key, Duration slow) throws IOException {
        return start(port, file, key, slow, Clock.systemUTC());
    }

    static SandboxProvider start(int port, Path file, @Nullable String key, Duration slow, Clock clock)
            throws IOException {
        var provider = new SandboxProvider(port, file, key, slow, clock);
        provider.server.start();
        return provider;
    }

    /// The arguments are `PORT FILE`. The key comes from `YIKE_PAYMENT_PROVIDER_KEY`.
    public static void main(String[] args) throws IOException {
        if (args.length != 2 || !args[0].matches("[0-9]{1,5}")) {
            System.err.println("usage: SandboxProvider PORT FILE");
            System.exit(2);
            return;
        }
        SandboxProvider provider =
                start(Integer.parseInt(args[0]), Path.of(args[1]), System.getenv("YIKE_PAYMENT_PROVIDER_KEY"));
        Runtime.getRuntime().addShutdownHook(new Thread(provider::close));
        System.out.println("payment provider at " + provider.uri());
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        try {
            simulators.close();
            authorizations.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try {
            if (!simulators.handle(exchange)) {
                answer(exchange);
            }
        } catch (BadRequest bad) {
            send(exchange, JsonResponse.refused(bad.status, String.valueOf(bad.getMessage())));
        } catch (IOException | RuntimeException failure) {
            System.err.println("payment provider: " + exchange.getRequestMethod() + " failed: " + failure);
            exchange.close();
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        String[] path = Objects.requireNonNullElse(exchange.getRequestURI().getPath(), "")
                .replaceFirst("^/", "")
                .split("/", -1);
        String route = exchange.getRequestMethod() + " " + path[0] + "/" + (path.length - 1);
        if (!route.equals("GET health/0") && !route.equals("POST webhooks/0") && !isAuthenticated(exchange)) {
            throw new BadRequest(401, "unauthenticated");
        }
        switch (route) {
            case "GET health/0" -> send(exchange, JsonResponse.ok(Map.of("status", "up")));
            case "POST webhooks/0" -> send(exchange, JsonResponse.ok(Map.of()));
            case "GET totals/0" -> send(exchange, JsonResponse.ok(authorizations.totals()));
            case "GET authorizations/0" -> send(exchange, list(exchange));
            case "GET messages/0" -> send(exchange, messages(exchange));
            case "POST messages/0" -> send(exchange, acceptCode(exchange));
            case "GET trades/0" -> send(exchange, JsonResponse.ok(Map.of("trades", simulators.trades())));
            case "PUT faults/0" -> {
                simulators.faults().start(body(exchange).path("seed").asLong(0));
                send(exchange, JsonResponse.ok(Map.of()));
            }
            case "DELETE faults/0" -> {
                simulators.faults().stop();
                send(exchange, JsonResponse.ok(simulators.faults().counts()));
            }
            case "POST authorizations/0" -> authorise(exchange);
            case "POST authorizations/2" -> send(exchange, changeAuthorization(exchange, path[1], path[2]));
            case "PUT locks/3", "DELETE locks/3", "POST locks/2" -> send(exchange, commandLock(exchange, path));
            default -> throw new BadRequest(404, "not_found");
        }
    }

    private JsonResponse commandLock(HttpExchange exchange, String[] path) throws IOException {
        String lockId = path[1];
        String command = exchange.getRequestMethod() + " " + path[2];
        String reference = path.length > 3 ? path[3] : idempotencyKey(exchange);
        String id = String.join(" ", command, lockId, reference);
        switch (command) {
            case "PUT codes" -> {
                JsonNode body = body(exchange);
                String valid = text(body, "validFrom") + " – " + text(body, "validUntil");
                var fields = Map.of("reference", reference, "code", text(body, "code"), "valid", valid);
                simulators.showLockCommand(id, lockId, "Code set · 已写入密码", fields);
            }
            case "DELETE codes" ->
                simulators.showLockCommand(id, lockId, "Code deleted · 已删除密码", Map.of("reference", reference));
            case "POST openings" -> simulators.showLockCommand(id, lockId, "Opened · 已开锁", Map.of());
            default -> throw new BadRequest(404, "not_found");
        }
        return JsonResponse.ok(Map.of());
    }

    private JsonResponse list(HttpExchange exchange) {
        if (String.valueOf(exchange.getRequestURI().getRawQuery()).startsWith("since=")) {
            try {
                var since = Instant.parse(String.valueOf(parameter(exchange, "since")));
                return JsonResponse.ok(Map.of("authorizations", authorizations.changedSince(since)));
            } catch (DateTimeParseException malformed) {
                throw new BadRequest(400, "malformed_since");
            }
        }
        String reference = parameter(exchange, "reference");
        return JsonResponse.ok(
                Map.of("authorizations", reference == null ? authorizations.all() : authorizations.of(reference)));
    }

    private JsonResponse messages(HttpExchange exchange) {
        String to = parameter(exchange, "to");
        return JsonResponse.ok(Map.of("messages", to == null ? messages.all() : messages.to(to)));
    }

    /// Accepts a verification code for delivery, and shows it on the inbox page.
    private JsonResponse acceptCode(HttpExchange exchange) throws IOException {
        String id = idempotencyKey(exchange);
        JsonNode body = body(exchange);
        JsonResponse answer = messages.accept(id, body);
        if (answer.status() == 202) {
            boolean isPhone = body.path("to").has("phone");
            String to = text(body.path("to"), isPhone ? "phone" : "email");
            simulators.showCode(id, isPhone ? "SMS" : "Email", to, text(body, "purpose"), text(body, "code"));
        }
        return answer;
    }

    /// The value of the query parameter, which must be the only one; null without a query.
    private static @Nullable String parameter(HttpExchange exchange, String name) {
        String query = exchange.getRequestURI().getRawQuery();
        if (query == null) {
            return null;
        }
        if (!query.startsWith(name + "=")) {
            throw new BadRequest(400, "unknown_parameter");
        }
        return URLDecoder.decode(query.substring(name.length() + 1), StandardCharsets.UTF_8);
    }

    private JsonResponse changeAuthorization(HttpExchange exchange, String id, String step) throws IOException {
        String idempotencyKey = idempotencyKey(exchange);
        JsonNode body = body(exchange);
        return switch (step) {
            case "captures" -> authorizations.capture(idempotencyKey, id, amount(body));
            case "void" -> authorizations.cancel(idempotencyKey, id);
            case "refunds" -> authorizations.refund(idempotencyKey, id, amount(body));
            default -> throw new BadRequest(404, "not_found");
        };
    }

    private void authorise(HttpExchange exchange) throws IOException {
        String idempotencyKey = idempotencyKey(exchange);
        JsonNode body = body(exchange);
        String reference = text(body, "reference");
        long amount = amount(body);
        String currency = text(body, "currency");
        String token = text(body, "token");
        if (authorizations.hasKey(idempotencyKey)) {
            send(exchange, authorizations.authorise(idempotencyKey, reference, amount, currency, null));
            return;
        }
        switch (token) {
            case "tok_ok" ->
                send(exchange, authorizations.authorise(idempotencyKey, reference, amount, currency, null));
            case "tok_lost" -> {
                authorizations.authorise(idempotencyKey, reference, amount, currency, null);
                exchange.close();
            }
            case "tok_flaky" -> {
                if (failures.computeIfAbsent(idempotencyKey, _ -> new AtomicInteger())
                                .incrementAndGet()
                        <= FLAKY_FAILURES) {
                    send(exchange, JsonResponse.refused(500, "internal_error"));
                } else {
                    send(exchange, authorizations.authorise(idempotencyKey, reference, amount, currency, null));
                }
            }
            case "tok_slow" -> {
                if (inProgress.add(idempotencyKey)) {
                    answerLater(exchange, idempotencyKey, reference, amount, currency);
                } else {
                    send(exchange, JsonResponse.refused(409, "request_in_progress"));
                }
            }
            case "tok_declined" ->
                send(
                        exchange,
                        authorizations.authorise(idempotencyKey, reference, amount, currency, "insufficient_funds"));
            default ->
                send(exchange, authorizations.authorise(idempotencyKey, reference, amount, currency, "unknown_token"));
        }
    }

    private void answerLater(
            HttpExchange exchange, String idempotencyKey, String reference, long amount, String currency) {
        CompletableFuture.delayedExecutor(slow.toMillis(), TimeUnit.MILLISECONDS, threads)
                .execute(() -> {
                    try {
                        send(exchange, authorizations.authorise(idempotencyKey, reference, amount, currency, null));
                    } catch (IOException gone) {
                        System.err.println("payment provider: the caller of a slow authorization is gone");
                        exchange.close();
                    } finally {
                        inProgress.remove(idempotencyKey);
                    }
                });
    }

    private boolean isAuthenticated(HttpExchange exchange) {
        return key == null
                || key.isEmpty()
                || ("Bearer " + key).equals(exchange.getRequestHeaders().getFirst("Authorization"));
    }

    private static String idempotencyKey(HttpExchange exchange) {
        String value = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        if (value == null || value.isBlank() || value.length() > 200) {
            throw new BadRequest(400, "idempotency_key_missing");
        }
        return value;
    }

    private static JsonNode body(HttpExchange exchange) throws IOException {
        byte[] bytes = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (bytes.length > MAX_BODY_BYTES) {
            throw new BadRequest(413, "body_too_large");
        }
        try {
            return JSON.readTree(bytes);
        } catch (JacksonException malformed) {
            throw new BadRequest(400, "malformed_request");
        }
    }

    static String text(JsonNode body, String field) {
        JsonNode value = body.path(field);
        if (!value.isString() || value.asString().isBlank() || value.asString().length() > 200) {
            throw new BadRequest(400, "invalid_" + field);
        }
        return value.asString();
    }

    private static long amount(JsonNode body) {
        JsonNode value = body.path("amount");
        if (!value.isIntegralNumber() || !value.canConvertToLong() || value.asLong() <= 0) {
            throw new BadRequest(400, "invalid_amount");
        }
        return value.asLong();
    }

    private static void send(HttpExchange exchange, JsonResponse answer) throws IOException {
        byte[] bytes = JSON.writeValueAsBytes(answer.body());
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(answer.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /// An invalid request. The message is the error code for the response.
    static final class BadRequest extends RuntimeException {

        private final int status;

        BadRequest(int status, String code) {
            super(code);
            this.status = status;
        }
    }
}
