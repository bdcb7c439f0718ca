package io.yike.drills.fuzz;

import io.yike.drills.fuzz.FuzzReport.Finding;
import io.yike.drills.fuzz.HostileRequests.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Sends valid and invalid requests for every operation through the gateway, one at a time, and checks each response
/// against the contract. The requests depend only on the seed and on earlier responses.
public final class FuzzRun {

    private static final List<String> SERVICES = List.of(
            "identity-service",
            "order-service",
            "store-service",
            "dispatch-service",
            "webhook-service",
            "booking-service",
            "recycling-service",
            "city-service",
            "operations");
    private static final List<String> SERVICE_PARAMETER_VALUES = List.of(
            "order-service",
            "store-service",
            "dispatch-service",
            "identity-service",
            "webhook-service",
            "booking-service",
            "recycling-service",
            "city-service");
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;
    private static final int TRIES = 5;
    private static final int MAX_SHOWN_RESPONSE_CHARS = 400;

    private final URI gateway;
    private final Options options;
    private final Map<String, String> tokens;
    private final Clock clock;
    private final KnownValues knownValues = new KnownValues();
    private final HostileRequests requests;
    private final List<RoutedOperation> operations;
    private final Map<Integer, Integer> answers = new TreeMap<>();
    private final List<Finding> crashes = new ArrayList<>();
    private final List<Finding> breaches = new ArrayList<>();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();

    /// The options of a fuzz run.
    ///
    /// @param requests how many to send
    /// @param within the time after which no more are sent
    public record Options(long seed, int requests, Duration within) {}

    /// @param tokens access tokens by role, for existing parties where there are any
    public FuzzRun(URI gateway, Options options, Map<String, String> tokens, Clock clock) {
        this(gateway, options, tokens, clock, SERVICES);
    }

    FuzzRun(URI gateway, Options options, Map<String, String> tokens, Clock clock, List<String> contracts) {
        this.gateway = gateway;
        this.options = options;
        this.tokens = Map.copyOf(tokens);
        this.clock = clock;
        this.requests = new HostileRequests(knownValues, clock);
        this.operations = contracts.stream()
                .flatMap(contract -> RoutedOperation.of(contract).stream())
                .toList();
        SERVICE_PARAMETER_VALUES.forEach(service -> knownValues.add("service", service));
    }

    public FuzzReport run() throws IOException {
        var begun = clock.instant();
        var until = begun.plus(options.within());
        // Valid requests come first: lists reveal existing ids, and then the examples create more.
        var initialOperations = operations.stream()
                .sorted(Comparator.comparing((RoutedOperation operation) ->
                                !operation.method().equals("GET"))
                        .thenComparingLong(operation ->
                                operation.path().chars().filter(c -> c == '{').count()))
                .toList();
        var calledOperationIds = new HashSet<String>();
        int sent = 0;
        while (sent < options.requests() && clock.instant().isBefore(until)) {
            // The first numbers of `Random` correlate for similar seeds, so another generator supplies the
            // seed.
            var random = new Random(new SplittableRandom(options.seed() * 1_000_003 + sent).nextLong());
            var isValid = sent < initialOperations.size();
            var operation = isValid ? initialOperations.get(sent) : operations.get(random.nextInt(operations.size()));
            var request = isValid
                    ? requests.valid(operation, tokens.keySet(), random)
                    : requests.hostile(operation, tokens.keySet(), random);
            calledOperationIds.add(operation.id());
            sent++;
            sendAndCheck(sent, request);
        }
        return new FuzzReport(
                options.seed(),
                sent,
                calledOperationIds.size(),
                answers,
                crashes,
                breaches,
                Duration.between(begun, clock.instant()),
                sent < options.requests());
    }

    private void sendAndCheck(int number, Request request) throws IOException {
        HttpResponse<String> answer;
        try {
            answer = send(request);
        } catch (IOException none) {
            crashes.add(new Finding(number, request.operation().id(), "no response: " + none, request.toString(), ""));
            return;
        }
        int status = answer.statusCode();
        answers.merge(status, 1, Integer::sum);
        var contentType = answer.headers().firstValue("Content-Type").orElse(null);
        var faults = new ArrayList<>(
                request.operation().documented().responseViolations(status, contentType, answer.body()));
        if (status == UNAVAILABLE && answer.headers().firstValue("Retry-After").isEmpty()) {
            faults.add("503 without Retry-After");
        }
        if (status < 300 && request.isJson()) {
            request.operation()
                    .faultsOfRequest(String.valueOf(request.body()))
                    .forEach(fault -> faults.add("accepted a request that violates the contract: " + fault));
        }
        if (status >= 500 && (status != UNAVAILABLE || !faults.isEmpty())) {
            crashes.add(finding(number, request, answer, status + " " + faults));
        } else if (!faults.isEmpty()) {
            breaches.add(finding(number, request, answer, status + " " + faults));
        }
        if (status < 300) {
            learn(request, answer, contentType);
        }
    }

    private static Finding finding(int number, Request request, HttpResponse<String> answer, String fault) {
        var body = answer.body();
        return new Finding(
                number,
                request.operation().id(),
                fault,
                request.toString(),
                answer.statusCode() + " " + body.substring(0, Math.min(body.length(), MAX_SHOWN_RESPONSE_CHARS)));
    }

    private void learn(Request request, HttpResponse<String> answer, @Nullable String contentType) {
        answer.headers().firstValue("ETag").ifPresent(tag -> knownValues.add("ETag", tag));
        if (contentType == null || !contentType.startsWith(RoutedOperation.JSON)) {
            return;
        }
        try {
            knownValues.learn(request.operation().path(), JSON.readTree(answer.body()));
        } catch (JacksonException alreadyFound) {
            knownValues.add("unreadable", request.operation().id());
        }
    }

    /// Retries after 429, because a rate-limited request has tested nothing.
    private HttpResponse<String> send(Request request) throws IOException {
        try {
            var answer = http.send(http(request), BodyHandlers.ofString());
            for (int attempt = 1; answer.statusCode() == TOO_MANY_REQUESTS && attempt < TRIES; attempt++) {
                new CountDownLatch(1).await(1, TimeUnit.SECONDS);
                answer = http.send(http(request), BodyHandlers.ofString());
            }
            return answer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private HttpRequest http(Request request) {
        var sent = request.body();
        var body = sent == null ? BodyPublishers.noBody() : BodyPublishers.ofString(sent, request.charset());
        var http = HttpRequest.newBuilder(URI.create(gateway + request.path()))
                .timeout(RESPONSE_TIMEOUT)
                .method(request.operation().method(), body);
        request.headers().forEach(http::setHeader);
        var token = request.role().equals("forged") ? "eyJhbGciOiJub25lIn0.e30." : tokens.get(request.role());
        if (token != null) {
            http.setHeader("Authorization", "Bearer " + token);
        }
        return http.build();
    }
}
