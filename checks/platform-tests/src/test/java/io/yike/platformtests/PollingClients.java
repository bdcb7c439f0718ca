package io.yike.platformtests;

import io.yike.cli.ClientCredentials;
import io.yike.demo.city.api.CancellableWait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Clients that call every service repeatedly, and record each response that a restart must not cause.
final class PollingClients implements AutoCloseable {

    private static final int CLIENTS_PER_PATH = 3;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(120);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

    /// An empty city cannot serve this quote, but still returns a successful response.
    private static final String QUOTE = """
            {"fulfilment": "delivery",
             "lines": [{"sku": "6901234567892", "quantity": 1, "unitPrice": {"amount": 500, "currency": "CNY"}}],
             "destination": {"lat": 31.2304, "lng": 121.4737}}""";

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private final List<URI> gateways;
    private final int tries;
    private final CancellableWait waits = new CancellableWait();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicInteger answered = new AtomicInteger();
    private final AtomicInteger retryResponses = new AtomicInteger();
    private final List<String> errors = new CopyOnWriteArrayList<>();

    /// How a client classifies a response.
    private sealed interface Outcome {
        record Served() implements Outcome {}

        record RetryLater() implements Outcome {}

        record Wrong(String what) implements Outcome {}
    }

    private PollingClients(List<URI> gateways, int tries) {
        this.gateways = List.copyOf(gateways);
        this.tries = tries;
    }

    /// @param tries attempts before a client records an error; with one attempt, a 503 with `Retry-After` is accepted
    static PollingClients start(List<URI> gateways, ClientCredentials operator, ClientCredentials platform, int tries)
            throws IOException, InterruptedException {
        var clients = new PollingClients(gateways, tries);
        var operators = clients.token(operator);
        var platforms = clients.token(platform);
        for (int client = 0; client < CLIENTS_PER_PATH; client++) {
            for (var path : List.of("/v1/stores?limit=1", "/v1/couriers?limit=1", "/v1/organisations?limit=1")) {
                clients.threads.execute(() -> clients.poll(operators, path, false));
            }
            clients.threads.execute(() -> clients.poll(platforms, "/v1/orders?limit=1", false));
            clients.threads.execute(() -> clients.poll(platforms, "/v1/quotes", true));
        }
        return clients;
    }

    int answered() {
        return answered.get();
    }

    /// How many responses were 503 with `Retry-After`.
    int retryResponses() {
        return retryResponses.get();
    }

    /// Stops the clients and returns the errors that they recorded.
    List<String> finish() throws InterruptedException {
        waits.cancel();
        threads.shutdown();
        if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
            errors.add("some clients still wait for an answer");
        }
        return List.copyOf(errors);
    }

    @Override
    public void close() {
        waits.cancel();
        threads.shutdownNow();
        http.shutdownNow();
    }

    private void poll(String token, String path, boolean creates) {
        while (waits.wait(POLL_INTERVAL)) {
            var key = creates ? UUID.randomUUID().toString() : null;
            // A retry goes to the other gateway, as behind a load balancer.
            int first = turn.getAndIncrement();
            var outcome = attempt(first, token, path, key);
            for (int tried = 1; tried < tries && !(outcome instanceof Outcome.Served); tried++) {
                outcome = attempt(first + tried, token, path, key);
            }
            switch (outcome) {
                case Outcome.Served() -> answered.incrementAndGet();
                case Outcome.RetryLater() when tries == 1 -> retryResponses.incrementAndGet();
                case Outcome.RetryLater() -> errors.add(path + ": 503 on all " + tries + " attempts");
                case Outcome.Wrong(String what) -> errors.add(path + ": " + what);
            }
        }
    }

    private Outcome attempt(int number, String token, String path, @Nullable String key) {
        var gateway = gateways.get(Math.floorMod(number, gateways.size()));
        var request = HttpRequest.newBuilder(gateway.resolve(path))
                .timeout(RESPONSE_TIMEOUT)
                .header("Authorization", "Bearer " + token);
        if (key != null) {
            request.header("Idempotency-Key", key)
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(QUOTE));
        }
        try {
            return classify(http.send(request.build(), BodyHandlers.ofString()));
        } catch (IOException broken) {
            return new Outcome.Wrong(gateway + " " + broken);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return new Outcome.Wrong("was interrupted");
        }
    }

    private static Outcome classify(HttpResponse<String> answer) {
        if (answer.statusCode() < 300) {
            return new Outcome.Served();
        }
        boolean isRetryable = answer.statusCode() == 503
                && answer.headers().firstValue("Retry-After").isPresent()
                && answer.headers().firstValue("Content-Type").orElse("").startsWith("application/problem+json");
        return isRetryable
                ? new Outcome.RetryLater()
                : new Outcome.Wrong(answer.uri() + " " + answer.statusCode() + " " + answer.body());
    }

    private String token(ClientCredentials client) throws IOException, InterruptedException {
        var basic = Base64.getEncoder()
                .encodeToString((client.clientId() + ":" + client.clientSecret()).getBytes(StandardCharsets.UTF_8));
        var answer = http.send(
                HttpRequest.newBuilder(gateways.getFirst().resolve("/oauth2/token"))
                        .timeout(RESPONSE_TIMEOUT)
                        .header("Authorization", "Basic " + basic)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString("grant_type=client_credentials"))
                        .build(),
                BodyHandlers.ofString());
        return JsonMapper.shared().readTree(answer.body()).path("access_token").asString();
    }
}
