package io.yike.pages;

import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// The fake platform reports what violates a contract, in both directions. These tests need no browser.
class ContractCheckTest {

    private static final String ORDER = "GET /v1/orders/o1";

    private final FakePlatform platform = new FakePlatform(0);

    @AfterEach
    void close() {
        platform.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            GET /v1/nothing              |                               | is in no contract
            DELETE /v1/orders            |                               | is in no contract
            GET /v1/orders/undefined     |                               | parameter orderId
            GET /v1/orders?limit=201     |                               | parameter limit
            GET /v1/orders?limit=many    |                               | parameter limit
            GET /v1/orders?state=lost    |                               | parameter state
            GET /v1/orders?colour=red    |                               | parameter colour is not documented
            POST /v1/orders/o1/checkouts | {'way': 'stripe'}             | parameter Idempotency-Key is missing
            PUT /v1/ratings/r1           |                               | the body is missing
            PUT /v1/ratings/r1           | {'stars': 6}                  | /stars
            PUT /v1/ratings/r1           | {'comment': 'Good'}           | 'stars'
            PUT /v1/ratings/r1           | {'stars': 5, 'colour': 'red'} | 'colour'
            """)
    void reportsAnInvalidRequest(String request, String body, String violation) throws Exception {
        send(request, body == null ? "" : json(body).toString());

        assertThat(platform.contracts.violations)
                .singleElement()
                .asString()
                .startsWith("The page sent " + request)
                .contains(violation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'state': 'lost'}            | /state
            {'orderId': 'Order 1'}       | /orderId
            {'placedAt': 'today'}        | /placedAt
            {'total': {'amount': '6'}}   | /total/amount
            {'colour': 'red'}            | 'colour'
            {'payment': {'paid': true}}  | 'paid'
            """)
    void reportsAnInvalidResponse(String body, String violation) throws Exception {
        platform.stubs.put(ORDER, _ -> json(body));

        send(ORDER, "");

        assertThat(platform.contracts.violations)
                .singleElement()
                .asString()
                .startsWith("The fake answered GET /v1/orders/{orderId}")
                .contains(violation);
    }

    @Test
    void reportsAnUndocumentedStatus() throws Exception {
        platform.stubs.put(ORDER, _ -> Reply.problem(409, "conflict"));

        send(ORDER, "");

        assertThat(platform.contracts.violations).singleElement().asString().contains("409 is not documented");
    }

    @Test
    void checksAnEventAgainstTheSchemaOfItsType() throws Exception {
        var event = FakeEvents.event("order.ready.v1");
        platform.stubs.put("GET /v1/events", _ -> FakeEvents.page(List.of(event)));
        send("GET /v1/events", "");
        assertThat(platform.contracts.violations).isEmpty();

        event.withObject("data").put("readyAt", "soon");
        send("GET /v1/events", "");

        assertThat(platform.contracts.violations).singleElement().asString().contains("data /readyAt");
    }

    @Test
    void fillsInOnlyTheRequiredFieldsThatAStubLeavesOut() throws Exception {
        platform.city.set(FakeCity.PORTO);
        platform.stubs.put(ORDER, _ -> Map.of("state", "ready"));

        JsonNode order = json(send(ORDER, "").body());

        assertThat(platform.contracts.violations).isEmpty();
        assertThat(order.path("state").asString()).isEqualTo("ready");
        assertThat(order.path("total")).isEqualTo(json("{'amount': 0, 'currency': 'EUR'}"));
        assertThat(order.has("endedAt")).isFalse();
    }

    @Test
    void answersWithoutAStubAsAnEmptyCityDoes() throws Exception {
        assertThat(send(ORDER, "").statusCode()).isEqualTo(404);
        assertThat(send("GET /v1/orders?limit=5&state=ready&state=placed", "").body())
                .isEqualTo("{\"items\":[]}");
        assertThat(platform.contracts.violations).isEmpty();
    }

    @Test
    void sendsADeliberatelyInvalidResponseAsItIs() throws Exception {
        platform.stubs.put(ORDER, _ -> Reply.json(200, Map.of("state", "lost")).deliberatelyInvalid());
        assertThat(send(ORDER, "").body()).isEqualTo("{\"state\":\"lost\"}");
        assertThat(platform.contracts.violations).isEmpty();

        platform.stubs.put(ORDER, _ -> Reply.problem(404, "not_found").deliberatelyInvalid());
        send(ORDER, "");

        assertThat(platform.contracts.violations).singleElement().asString().contains("but is valid");
    }

    private HttpResponse<String> send(String request, String body) throws IOException, InterruptedException {
        String[] methodAndPath = request.split(" ", 2);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create(platform.uri() + methodAndPath[1]))
                            .header("Content-Type", "application/json")
                            .method(methodAndPath[0], BodyPublishers.ofString(body))
                            .build(),
                    BodyHandlers.ofString());
        }
    }
}
