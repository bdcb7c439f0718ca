package io.yike.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.yike.sdk.model.BasketLine;
import io.yike.sdk.model.Fulfilment;
import io.yike.sdk.model.HelpContactEdit;
import io.yike.sdk.model.ListOrdersQuery;
import io.yike.sdk.model.Order;
import io.yike.sdk.model.OrderState;
import io.yike.sdk.model.Quote;
import io.yike.sdk.model.QuoteRequest;
import io.yike.sdk.model.Store;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConnectionTest {

    private static final UUID ID = UUID.fromString("01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b02");
    private static final QuoteRequest BASKET =
            new QuoteRequest(Fulfilment.PICKUP, List.of(new BasketLine("6901234567892", 2)));
    private static final String QUOTE = "{\"quoteId\": \"" + ID + "\", \"serviceable\": true, \"invented\": 1}";

    private final FakePlatform platform = new FakePlatform();
    private final Yike yike = new Yike(platform.connection());

    @AfterEach
    void close() {
        platform.close();
    }

    @Test
    void retriesWithTheSameIdempotencyKey() {
        platform.refuses(503, "unavailable", "Retry-After", "0");
        platform.dropsConnection();
        platform.refuses(409, "idempotency_key_in_progress");
        platform.respondsWith(201, QUOTE);

        Quote quote = yike.quotes().createQuote(BASKET);

        assertThat(quote.quoteId()).isEqualTo(ID);
        assertThat(platform.requests).hasSize(4);
        assertThat(platform.requests)
                .extracting(FakePlatform.Request::key)
                .doesNotContainNull()
                .containsOnly(platform.requests.get(0).key());
    }

    @Test
    void sendsAnyCallThroughTheTransport() throws Exception {
        List<String> paths = new CopyOnWriteArrayList<>();
        HttpClient http = HttpClient.newHttpClient();
        Connection connection = platform.connection()
                .withRetries(1, Duration.ZERO)
                .withTransport(request -> {
                    paths.add(request.uri().getPath() + "?" + request.uri().getQuery());
                    return http.send(request, HttpResponse.BodyHandlers.ofByteArray());
                });
        platform.respondsWith(200, "{}");
        platform.refuses(429, "rate_limited", "Retry-After", "7");

        assertThat(connection.send(new Call("GET", "/v1/later?limit=1")).body())
                .asString()
                .isEqualTo("{}");
        assertThatThrownBy(() -> connection.send(new Call("GET", "/v1/later?limit=2")))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.response().headers().firstValue("Retry-After"))
                                .contains("7"));
        assertThat(paths).containsExactly("/v1/later?limit=1", "/v1/later?limit=2");
    }

    @Test
    void takesAnotherKeyForEachCallUnlessItIsGivenOne() {
        platform.respondsWith(201, QUOTE);
        platform.respondsWith(201, QUOTE);
        platform.respondsWith(201, QUOTE);

        yike.quotes().createQuote(BASKET);
        yike.quotes().createQuote(BASKET);
        yike.withIdempotencyKey("till-7-0001").quotes().createQuote(BASKET);

        assertThat(platform.requests)
                .extracting(FakePlatform.Request::key)
                .doesNotHaveDuplicates()
                .contains("till-7-0001");
    }

    @Test
    void sendsNullOnlyForTheFieldsToRemove() {
        platform.respondsWith(200, "{}");
        platform.respondsWith(200, "{}");

        yike.helpContact().setHelpContact(new HelpContactEdit());
        yike.removing("phone", "a.b").helpContact().setHelpContact(new HelpContactEdit());

        assertThat(platform.requests)
                .extracting(FakePlatform.Request::body)
                .containsExactly("{}", "{\"phone\":null,\"a\":{\"b\":null}}");
    }

    @Test
    void neverRetriesACallThatIsNotIdempotent() {
        platform.refuses(503, "unavailable", "Retry-After", "0");
        platform.dropsConnection();

        assertThatThrownBy(() -> yike.access().openDoor(ID)).isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> yike.access().openDoor(ID)).isInstanceOf(UncheckedIOException.class);

        assertThat(platform.requests).hasSize(2);
    }

    @Test
    void failsAtOnceIfRetryAfterExceedsTheLimit() {
        platform.refuses(429, "rate_limited", "Retry-After", "3600");

        ProblemException refusal =
                catchThrowableOfType(ProblemException.class, () -> yike.orders().getOrder(ID));

        assertThat(refusal.code()).isEqualTo("rate_limited");
        assertThat(refusal.status()).isEqualTo(429);
    }

    @Test
    void sharesOneTokenAndRenewsItWhenRefused() {
        IntStream.range(0, 8).forEach(none -> platform.respondsWith(200, QUOTE));
        IntStream.range(0, 8).parallel().forEach(none -> yike.quotes().getQuote(ID));
        assertThat(platform.tokens()).isEqualTo(1);

        platform.refuses(401, "unauthenticated");
        platform.respondsWith(200, QUOTE);
        yike.quotes().getQuote(ID);

        assertThat(platform.tokens()).isEqualTo(2);
        assertThat(platform.requests.get(9).authorization()).isEqualTo("Bearer t2");
    }

    @Test
    void readsOnePageAfterTheOther() {
        platform.respondsWith(
                200, "{\"items\": [{\"state\": \"placed\"}, {\"state\": \"ready\"}], \"nextCursor\": \"a+b\"}");
        platform.respondsWith(200, "{\"items\": [{\"state\": \"of a later release\"}]}");

        List<Order> orders = yike
                .orders()
                .listAllOrders(new ListOrdersQuery()
                        .state(List.of(OrderState.PLACED, OrderState.READY))
                        .limit(2))
                .stream()
                .toList();

        assertThat(orders).extracting(Order::state).containsExactly(OrderState.PLACED, OrderState.READY, null);
        assertThat(platform.requests)
                .extracting(FakePlatform.Request::line)
                .containsExactly(
                        "GET /v1/orders?limit=2&state=placed&state=ready",
                        "GET /v1/orders?limit=2&state=placed&state=ready&cursor=a%2Bb");
    }

    @Test
    void remembersTheEtagOfEachResponse() {
        platform.respondsWith(200, "{}", "ETag", "\"7\"");
        platform.respondsWith(200, "{}", "ETag", "\"8\"");

        Store first = yike.stores().getStore(ID);
        Store second = yike.stores().getStore(ID);

        assertThat(second).isEqualTo(first);
        assertThat(yike.tagOf(first)).isEqualTo("\"7\"");
        assertThat(yike.tagOf(second)).isEqualTo("\"8\"");
    }
}
