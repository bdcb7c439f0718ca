package io.yike.sdk;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The platform's URL, the credentials, and the timeout and retry settings. Each {@code with…} method returns a new
 * connection.
 *
 * <p>An operation that accepts an {@code Idempotency-Key} gets one, which stays the same across attempts. After 429,
 * 503 or a lost connection, a call is retried if that is safe, with up to four attempts and 30 seconds of waiting.
 */
public final class Connection {

    /** Holds the default HTTP client, so that its thread starts only when it is first used. */
    private static final class Shared {
        static final HttpClient HTTP =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();
    }

    private final Sender sender;
    private final Sender.@Nullable Authorizer authorizer;
    private final Tags tags;
    private final List<String> removed;

    private Connection(Sender sender, Sender.@Nullable Authorizer authorizer, Tags tags, List<String> removed) {
        this.sender = sender;
        this.authorizer = authorizer;
        this.tags = tags;
        this.removed = removed;
    }

    /** Creates a connection to a gateway's URL, for example {@code http://127.0.0.1:8080}. */
    public static Connection to(URI platform) {
        Transport shared = request -> Shared.HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray());
        Retries retries = new Retries(4, Duration.ofSeconds(30));
        return new Connection(
                new Sender(platform, shared, Duration.ofSeconds(60), retries, Map.of()), null, new Tags(), List.of());
    }

    /** Authenticates with client credentials. Call this last, because token requests use the settings made so far. */
    public Connection withClient(String clientId, String clientSecret) {
        return new Connection(
                sender, new ClientTokens(sender, clientId, clientSecret, System::nanoTime), tags, removed);
    }

    /** Authenticates with tokens from the supplier, such as a logged-in user's. It is called before each attempt. */
    public Connection withToken(Supplier<String> token) {
        return new Connection(
                sender,
                new Sender.Authorizer() {

                    @Override
                    public String authorization() {
                        return "Bearer " + token.get();
                    }

                    @Override
                    public boolean renews(String refused) {
                        return !refused.equals(authorization());
                    }
                },
                tags,
                removed);
    }

    /** Uses the given HTTP client, for example for a proxy or custom certificates. */
    public Connection withHttpClient(HttpClient http) {
        return withTransport(request -> http.send(request, HttpResponse.BodyHandlers.ofByteArray()));
    }

    /** Sends every request through the given transport. */
    public Connection withTransport(Transport transport) {
        return with(new Sender(sender.platform(), transport, sender.timeout(), sender.retries(), sender.headers()));
    }

    /**
     * Sets the retry limits.
     *
     * @param attempts the maximum number of attempts; 1 disables retries
     * @param within the maximum total wait between attempts
     */
    public Connection withRetries(int attempts, Duration within) {
        Retries retries = new Retries(attempts, within);
        return with(new Sender(sender.platform(), sender.transport(), sender.timeout(), retries, sender.headers()));
    }

    /** Sets the response timeout. The default is 60 seconds. */
    public Connection withTimeout(Duration timeout) {
        return with(new Sender(sender.platform(), sender.transport(), timeout, sender.retries(), sender.headers()));
    }

    /** Adds a header to every call. */
    public Connection withHeader(String name, String value) {
        Map<String, String> headers = new HashMap<>(sender.headers());
        headers.put(name, value);
        return with(new Sender(sender.platform(), sender.transport(), sender.timeout(), sender.retries(), headers));
    }

    Connection removing(List<String> fields) {
        return new Connection(sender, authorizer, tags, fields);
    }

    private Connection with(Sender other) {
        return new Connection(other, authorizer, tags, removed);
    }

    @Nullable String tagOf(Object resource) {
        return tags.of(resource);
    }

    /**
     * Sends any call, such as one that is newer than this SDK.
     *
     * @throws ProblemException for a status of 400 or more
     */
    public HttpResponse<byte[]> send(Call call) {
        return sender.send(call.withNulls(removed), requireAuthorizer());
    }

    /** Returns the {@code Authorization} header for a request that you send yourself, such as an event stream's. */
    public String authorization() {
        return requireAuthorizer().authorization();
    }

    <T> T json(Call call, Class<T> type) {
        return parse(send(call), type);
    }

    /** Returns null for the status 204, which means that the resource does not exist yet. */
    <T> @Nullable T optionalJson(Call call, Class<T> type) {
        HttpResponse<byte[]> response = send(call);
        return response.statusCode() == 204 ? null : parse(response, type);
    }

    private <T> T parse(HttpResponse<byte[]> response, Class<T> type) {
        T resource = Json.MAPPER.readValue(response.body(), type);
        response.headers().firstValue("ETag").ifPresent(tag -> tags.keep(resource, tag));
        return resource;
    }

    String text(Call call, String type) {
        return new String(send(call.header("Accept", type)).body(), StandardCharsets.UTF_8);
    }

    byte[] bytes(Call call) {
        return send(call.header("Accept", "*/*")).body();
    }

    <T> Pages.Page<T> page(Call call, Class<T> type) {
        JsonNode page = Json.MAPPER.readTree(send(call).body());
        List<T> items = new ArrayList<>();
        page.path("items").forEach(item -> items.add(Json.MAPPER.treeToValue(item, type)));
        // An endless feed always has a cursor, and sets "more" to false when nothing new is available.
        boolean isLast = !page.path("more").asBoolean(true) || !page.hasNonNull("nextCursor");
        return new Pages.Page<>(items, isLast ? null : page.get("nextCursor").asString());
    }

    private Sender.Authorizer requireAuthorizer() {
        if (authorizer == null) {
            throw new IllegalStateException("no credentials: call withClient or withToken");
        }
        return authorizer;
    }
}
