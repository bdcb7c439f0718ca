package io.yike.pages;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.yike.openapi.Contract.Operation;
import io.yike.pagefiles.PageFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/// Serves the web apps as the gateway does, and fakes the services. A test runs in seconds, and can simulate any
/// response or a broken connection. Every API request and response goes through [ContractCheck].
final class FakePlatform implements AutoCloseable {

    private static final Pattern STORE = Pattern.compile("/v1/stores/[^/]+(?:/([\\w-]+)(?:/([^/]+))?(?:/(\\w+))?)?");
    private static final Pattern OFFER = Pattern.compile("/v1/offers/([^/]+)/(\\w+)");
    private static final Reply NOT_FOUND = Reply.problem(404, "not_found");
    private static final String POLICY = "default-src 'self'; img-src 'self' data: blob:; object-src 'none'; "
            + "base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    /// Marks the responses of this server, as opposed to those that a test's browser route makes up.
    static final String HEADER = "x-fake-platform";

    final FakeCity city = new FakeCity();

    final FakeStore store = new FakeStore(Clock.systemUTC());

    final FakeCourier courier = new FakeCourier(Clock.systemUTC());

    /// Whether a courier is logged in instead of the clerk.
    volatile boolean isForCourier;

    /// The logged-in courier's ID.
    volatile String courierId = FakeCourier.ID;

    /// The role of the user of the store app.
    volatile String storeRole = "store";

    /// The API requests that the pages sent, such as `GET /v1/stores/…`.
    final List<String> requests = new CopyOnWriteArrayList<>();

    /// The requests with an idempotency key, each listed once however often it was sent.
    final List<String> idempotentRequests = new CopyOnWriteArrayList<>();

    /// Stubs by request, such as `GET /v1/crews/7`; each maps the request body to the body of a successful response,
    /// or to a [Reply]. An entry without a query matches every query that has no entry of its own.
    final Map<String, Function<Map<String, Object>, Object>> stubs = new ConcurrentHashMap<>();

    /// Like [#stubs], for responses that depend on the URL or the headers. The keys have no query, and take precedence.
    final Map<String, Function<Request, Object>> handlers = new ConcurrentHashMap<>();

    final ContractCheck contracts = new ContractCheck(city);

    /// The party of the logged-in user, such as `crew:7`, if it is neither the clerk nor the courier. Spaces
    /// separate several.
    volatile @Nullable String party;

    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final HttpServer server;

    /// While true, every connection is closed without a response.
    volatile boolean isDisconnected;

    /// While true, requests hang for ever, as on a connection that died silently.
    volatile boolean isHanging;

    final AtomicInteger unanswered = new AtomicInteger();

    /// While true, requests wait; they are processed when it becomes false.
    volatile boolean isPaused;

    /// The delay of each response.
    volatile Duration delay = Duration.ZERO;

    volatile ServedPages pages = ServedPages.RELEASED;

    volatile Login login = Login.HERE;

    enum Login {
        HERE,

        /// The session cannot be checked, as while Redis restarts.
        UNKNOWN,

        /// The gateway's session is gone but identity-service's is not, so the next login needs no password.
        LOST,

        OUT
    }

    /// @param port 0 for any
    FakePlatform(int port) {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::serve);
        server.start();
    }

    /// Runs the fake for work on the pages' design. The arguments are a port and, for the courier app, the delivery's
    /// state.
    public static void main(String[] arguments) {
        FakePlatform platform = new FakePlatform(Integer.parseInt(arguments[0]));
        String first = platform.store.offer(Duration.ofMinutes(30));
        platform.store.respondToOffer(first, "accept", Map.of());
        platform.store.offer(Duration.ofMinutes(20));
        platform.isForCourier = arguments.length > 1;
        platform.courier.assignDelivery(platform.isForCourier ? arguments[1] : "");
        System.out.println(platform.uri());
    }

    /// Waits until a page has sent this request.
    void waitFor(String call) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(40))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> requests.contains(call));
    }

    String uri() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (isDisconnected) {
                return;
            }
            LockSupport.parkNanos(delay.toNanos());
            while (isPaused) {
                LockSupport.parkNanos(1_000_000);
            }
            Request request = Request.read(exchange);
            String path = request.path();
            exchange.getResponseHeaders().set(HEADER, "1");
            if (path.startsWith("/v1/")) {
                requests.add(request.toString());
                serveApi(exchange, request);
            } else if (path.startsWith("/session")) {
                requests.add(request.toString());
                serveSession(exchange, request);
            } else if (FakeCity.serves(path)) {
                send(exchange, city.reply(path, request.body()));
            } else {
                file(exchange, path);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serveApi(HttpExchange exchange, Request request) throws IOException, InterruptedException {
        Operation operation = contracts.operation(request);
        if (operation == null) {
            send(exchange, NOT_FOUND);
            return;
        }
        Object response = operation.isSecured() ? checkSession(request) : null;
        if (response == null) {
            response = api(request, exchange.getResponseHeaders());
        }
        if (response == null && request.path().matches("/v1/facilities/[^/]+/changes")) {
            // The keeper's page then loads its lists again, which a test may have changed.
            response = Map.of("complete", false);
        }
        if (response == null) {
            response = operation.statuses().contains(404) ? NOT_FOUND : Map.of();
        }
        Reply reply = contracts.check(operation, response);
        if (operation.hasResponseHeader(reply.status(), "ETag")
                && !exchange.getResponseHeaders().containsKey("ETag")) {
            exchange.getResponseHeaders().set("ETag", "\"0\"");
        }
        // A long poll may have begun before the connection broke.
        if (!isDisconnected) {
            send(exchange, reply);
        }
    }

    /// The session belongs to the gateway, and has no contract.
    private void serveSession(HttpExchange exchange, Request request) throws IOException {
        if (request.path().equals("/session/start")) {
            logIn(exchange);
            return;
        }
        Object response = checkSession(request);
        if (response == null) {
            response = stubbed(request);
        }
        if (response == null && request.path().equals("/session/end")) {
            login = Login.OUT;
            response = Map.of("next", "/");
        }
        if (response == null) {
            response = request.path().equals("/session") ? person() : NOT_FOUND;
        }
        send(exchange, response instanceof Reply reply ? reply : Reply.json(200, response));
    }

    private void logIn(HttpExchange exchange) throws IOException {
        if (login == Login.OUT) {
            send(exchange, 200, "Password?".getBytes(StandardCharsets.UTF_8));
            return;
        }
        login = Login.HERE;
        String page = exchange.getRequestURI().getQuery().replaceFirst("^to=", "");
        exchange.getResponseHeaders().set("Location", page);
        send(exchange, 303, new byte[0]);
    }

    /// Checks the session before anything else, as the gateway does.
    ///
    /// @return the refusal, or null if the user is logged in
    private @Nullable Reply checkSession(Request request) {
        Login current = login;
        if (current != Login.HERE) {
            return current == Login.UNKNOWN ? Reply.problem(503, "unavailable") : Reply.problem(401, "unauthenticated");
        }
        String key = request.header("Idempotency-Key");
        if (key != null && keys.add(key)) {
            idempotentRequests.add(request.method() + " " + request.path());
        }
        return null;
    }

    private Map<String, Object> person() {
        String currentParty = party;
        if (currentParty != null) {
            List<String> parties = List.of(currentParty.split(" ", -1));
            List<String> held =
                    parties.stream().map(each -> each.replaceFirst(":.*", "")).toList();
            return Map.of("subject", held.getFirst(), "name", "李", "roles", held, "parties", parties);
        }
        String role = isForCourier ? "courier" : "store";
        String own = role + ":" + (isForCourier ? courierId : FakeStore.ID);
        List<String> roles = List.of(isForCourier ? role : storeRole);
        return Map.of("subject", role, "name", "王", "roles", roles, "parties", List.of(own));
    }

    private void file(HttpExchange exchange, String path) throws IOException {
        PageFile file = pages.find(path, exchange.getRequestHeaders(), city).orElse(null);
        if (file == null) {
            send(exchange, Reply.empty(404));
            return;
        }
        exchange.getResponseHeaders().set("Content-Type", file.type().toString());
        exchange.getResponseHeaders().set("Content-Security-Policy", POLICY);
        send(exchange, 200, file.content(false));
    }

    private @Nullable Object stubbed(Request request) {
        String withoutQuery = request.method() + " " + request.path();
        Function<Request, Object> handler = handlers.get(withoutQuery);
        if (handler != null) {
            return handler.apply(request);
        }
        Function<Map<String, Object>, Object> stub = stubs.getOrDefault(request.toString(), stubs.get(withoutQuery));
        if (stub == null) {
            // A last segment `*` stands for a value that the page makes up.
            stub = stubs.get(withoutQuery.replaceFirst("[^/]+$", "*"));
        }
        return stub == null ? null : stub.apply(request.body());
    }

    /// Returns a body, a [Reply], or null if nothing fakes this request.
    private @Nullable Object api(Request request, Headers responseHeaders) throws InterruptedException {
        String path = request.path();
        Matcher ofStore = STORE.matcher(path);
        Matcher ofOffer = OFFER.matcher(path);
        Object stubbed = stubbed(request);
        if (stubbed != null) {
            return stubbed;
        } else if (path.equals("/v1/events")) {
            return FakeEvents.after(Duration.ofSeconds(request.query().contains("waitSeconds") ? 1 : 0));
        } else if (path.startsWith("/v1/payment-methods/stores/")) {
            return Map.of("paidDirectly", false, "checkoutWays", List.of(), "merchants", List.of());
        } else if (isForCourier) {
            return courier(request);
        } else if (ofOffer.matches()) {
            return store.respondToOffer(ofOffer.group(1), ofOffer.group(2), request.body());
        } else if (ofStore.matches()) {
            return store(request, ofStore, responseHeaders);
        } else if (path.equals("/v1/deliveries")) {
            return Map.of("items", store.deliveries());
        } else if (path.endsWith("/bag-code")) {
            return Map.of("code", "481936", "locked", false, "wrongTries", 0);
        }
        return null;
    }

    private @Nullable Object courier(Request request) {
        if (request.path().equals("/v1/stores")) {
            return Map.of("items", List.of(store.summary()));
        }
        try {
            return courier.respond(request.method(), request.path(), request.body());
        } catch (FakeCourier.RejectedException refusal) {
            return Reply.problem(422, refusal.code);
        }
    }

    private @Nullable Object store(Request request, Matcher path, Headers responseHeaders) throws InterruptedException {
        boolean reads = request.method().equals("GET");
        String part = path.group(1) == null ? "" : path.group(1);
        return switch (part) {
            case "" -> {
                if (!reads && !store.edit(request.header("If-Match"), request.body())) {
                    yield Reply.problem(412, "stale");
                }
                responseHeaders.set("ETag", store.profileTag());
                yield store.profile();
            }
            case "availability" -> reads ? store.availability() : store.setAvailability(request.body());
            case "returned-bags", "coming-orders", "hours-checks" -> Map.of("items", List.of());
            case "offers" -> offers(request, responseHeaders);
            case "import-trials", "imports" ->
                reads ? Map.of("items", List.of()) : store.importResult(part.equals("imports"), request.query());
            case "items" -> items(request, path.group(2));
            default -> null;
        };
    }

    private Object items(Request request, @Nullable String sku) {
        if (sku == null) {
            return Map.of("items", store.items(request.query()));
        }
        if (request.method().equals("GET")) {
            return store.item(sku).isEmpty() ? NOT_FOUND : store.item(sku);
        }
        Map<String, Object> body = request.body();
        Object count = body.getOrDefault("quantity", body.get("onHand"));
        return store.setItem(sku, item -> {
            body.forEach((name, value) -> {
                if (item.containsKey(name) || !body.containsKey("quantity")) {
                    item.put(name, value);
                }
            });
            return count == null ? (int) item.get("onHand") : (int) count;
        });
    }

    private Object offers(Request request, Headers responseHeaders) throws InterruptedException {
        if (request.query().contains("state=ready")) {
            return Map.of("items", store.offersIn("ready"));
        }
        String etag = request.header("If-None-Match");
        boolean waits = request.query().contains("waitSeconds");
        FakeStore.OfferSnapshot snapshot = store.offersAfter(etag == null ? "" : etag, waits ? 25 : 0);
        responseHeaders.set("ETag", snapshot.tag());
        return snapshot.tag().equals(etag) ? Reply.empty(304) : Map.of("items", snapshot.offers());
    }

    private void send(HttpExchange exchange, Reply reply) throws IOException {
        if (reply.type() != null) {
            exchange.getResponseHeaders().set("Content-Type", reply.type());
        }
        send(exchange, reply.status(), reply.text().getBytes(StandardCharsets.UTF_8));
    }

    private void send(HttpExchange exchange, int status, byte[] content) throws IOException {
        if (isHanging) {
            unanswered.incrementAndGet();
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
        }
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, isHead || content.length == 0 ? -1 : content.length);
        if (!isHead) {
            exchange.getResponseBody().write(content);
        }
    }

    @Override
    public void close() {
        store.isBig = false;
        server.stop(0);
    }
}
