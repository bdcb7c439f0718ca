package io.yike.webhook;

import static com.github.tomakehurst.wiremock.client.WireMock.absent;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static io.yike.webhook.MessageProviders.HTTP;
import static io.yike.webhook.MessageProviders.MAIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Party;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import io.yike.webhook.notifications.AnnouncementSteps;
import jakarta.mail.internet.MimeMessage;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests announcements from the operator's request to what each person sees and gets.
class AnnouncementsIT extends WebhookTestBase {

    private static final String ALL = "/v1/announcements";
    private static final String PREFERENCES = "/v1/me/notification-preferences";

    private final String run = UUID.randomUUID().toString();

    @Autowired
    private AnnouncementSteps steps;

    @Autowired
    private TransactionTemplate transaction;

    @AfterEach
    void endAll() {
        jdbc.sql("update announcement set due_at = null, leases = leases + 1").update();
    }

    @Test
    void showsAnAnnouncementToItsAudienceFromItsStartToItsEnd() {
        ApiClient clerk = api.as(Tokens.caller(Role.STORE, "store:" + scenario.storeId()));
        String forStores = create(Map.of("audiences", List.of("store")));
        String later = create(Map.of("startsAt", in(Duration.ofMinutes(10))));

        assertThat(clerk.get("/v1/me/announcements").body()).contains(forStores);
        assertThat(asPlatform().get("/v1/me/announcements").body()).doesNotContain(forStores);
        assertThat(shownToVisitors()).doesNotContain(forStores, later);
        clock.advance(Duration.ofMinutes(10));
        assertThat(shownToVisitors()).contains(later);

        operator().post(ALL + "/" + later + "/end");
        assertThat(operator().post(ALL + "/" + later + "/end").text("/version")).isEqualTo("2");
        assertThat(shownToVisitors()).doesNotContain(later);
    }

    @Test
    void sendsEachPersonOneMessageInTheirLanguageOnTheFirstChannelThatWorks() throws Exception {
        PushBrowser browser = new PushBrowser();
        user("push").put("/v1/me/push-subscriptions", browser.subscription("resident", "zh"));
        user("off").put(PREFERENCES, Map.of("disabled", List.of(), "announcementsOff", true));
        user("off").put(PREFERENCES, Map.of("disabled", List.of()));
        user("no-email").put(PREFERENCES, Map.of("disabled", List.of("email")));
        audience(
                null, List.of(person("push"), withWeChat("wechat"), person("mail"), person("off"), person("no-email")));

        JsonNode done = sent(create(Map.of("channels", List.of("email", "wechat", "push"))));

        assertThat(done.path("sent").asInt()).isEqualTo(3);
        assertThat(browser.payloads())
                .singleElement()
                .satisfies(push -> assertThat(push.path("title").asString()).isEqualTo("停水"));
        assertThat(weChatMessages("wechat")).isOne();
        assertThat(Stream.of("push", "wechat", "mail", "off", "no-email").map(name -> mails(name).length))
                .containsExactly(0, 0, 1, 0, 0);
        assertThat(mails("mail")[0].getSubject()).isEqualTo("No <b>water</b>");
        assertThat(String.valueOf(mails("mail")[0].getContent())).startsWith("{time} <a href=x>");
    }

    @Test
    void unsubscribesWithOneClickAndExportsIt() throws Exception {
        audience(null, List.of(person("mail")));
        sent(create(Map.of("channels", List.of("email"))));
        String header = mails("mail")[0].getHeader("List-Unsubscribe")[0];

        HttpRequest click = HttpRequest.newBuilder(
                        api.base().resolve(header.substring(header.indexOf("/v1/"), header.length() - 1)))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("List-Unsubscribe=One-Click"))
                .build();
        try (HttpClient mailProgram = HttpClient.newHttpClient()) {
            assertThat(mailProgram
                            .send(click, HttpResponse.BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(204);
        }
        sent(create(Map.of("channels", List.of("email"))));

        assertThat(mails("mail")).hasSize(1);
        assertThat(user("mail").get(PREFERENCES).text("/announcementsOff")).isEqualTo("true");
        assertThat(api.as(Tokens.service())
                        .get("/v1/residents/" + scenario.residentId() + "/record")
                        .json()
                        .propertyNames())
                .contains("announcements", "optOuts");
        assertThat(api.anonymous()
                        .post("/v1/announcement-opt-outs?token=" + UUID.randomUUID())
                        .status())
                .isEqualTo(404);
    }

    @Test
    void goesThroughAllPagesAndRetriesOnlyThoseWhomAProviderPutOff() {
        PushBrowser browser = new PushBrowser();
        user("busy").put("/v1/me/push-subscriptions", browser.subscription("resident", "en"));
        HTTP.stubFor(post(browser.path).willReturn(status(503)));
        List<Map<String, Object>> first = new ArrayList<>(List.of(person("busy"), withWeChat("early")));
        IntStream.range(2, 100).forEach(number -> first.add(person("p" + number)));
        audience(null, first);
        audience(run + "p99", List.of(withWeChat("late")));
        String id = create(Map.of("channels", List.of("push", "wechat")));
        await().until(() -> find(id).path("failed").asInt() == 1);

        HTTP.stubFor(post(browser.path).willReturn(status(201).withBody("accepted")));
        clock.advance(Duration.ofMinutes(1));
        steps.wakeAfterCommit();

        assertThat(sent(id).path("sent").asInt()).isEqualTo(3);
        assertThat(find(id).path("failed").asInt()).isZero();
        assertThat(List.of(weChatMessages("early"), weChatMessages("late"))).containsOnly(1);
    }

    /// The rows are as a crash during the provider's call for the first person leaves them.
    @Test
    void sendsNothingTwiceAfterACrashOrAnEdit() {
        audience(null, List.of(person("first"), person("second")));
        String id = create(Map.of("channels", List.of("email"), "startsAt", in(Duration.ofMinutes(1))));
        jdbc.sql("""
                        insert into announcement_recipient (announcement_id, user_id, outcome, attempted_at)
                        values (:id::uuid, :user, 'unknown', now())
                        """).param("id", id).param("user", run + "first").update();
        clock.advance(Duration.ofMinutes(1));
        steps.wakeAfterCommit();
        sent(id);

        audience(null, List.of(person("first"), person("second"), person("new")));
        edit(id, "\"1\"", Map.of("channels", List.of("email")));

        assertThat(sent(id).path("sent").asInt()).isEqualTo(2);
        assertThat(Stream.of("first", "second", "new").map(name -> mails(name).length))
                .containsExactly(0, 1, 1);
    }

    @Test
    void sendsEmailInsteadOfWeChatBeyondTheDailyLimit() {
        String earlier = create(Map.of());
        jdbc.sql("""
                        insert into announcement_recipient (announcement_id, user_id, outcome, channel, attempted_at)
                        select :id::uuid, number, 'sent', 'wechat', :now from generate_series(1, 50000) number
                        """)
                .param("id", earlier)
                .param("now", Row.utc(clock.instant()))
                .update();
        audience(null, List.of(withWeChat("both")));
        try {
            sent(create(Map.of("channels", List.of("wechat", "email"))));
        } finally {
            jdbc.sql("delete from announcement where id = :id::uuid")
                    .param("id", earlier)
                    .update();
        }

        assertThat(weChatMessages("both")).isZero();
        assertThat(mails("both")).hasSize(1);
    }

    @Test
    void refusesInvalidAnnouncementsAndStaleEdits() {
        String id = create(Map.of());
        Map<String, String> blank = Map.of("language", "en", "title", " ", "text", "x");
        Map<String, Object> past = Map.of("endsAt", in(Duration.ofMinutes(-1)));

        assertThat(operator().post(ALL, body(past)).code()).isEqualTo("announcement_ends_too_early");
        assertThat(operator().post(ALL, body(Map.of("texts", List.of(blank)))).status())
                .isEqualTo(400);
        assertThat(operator()
                        .post(ALL, body(Map.of("audiences", Arrays.asList("store", null))))
                        .status())
                .isEqualTo(400);
        assertThat(edit(id, "\"1\"", past).status()).isEqualTo(422);
        assertThat(edit(id, "\"2\"", Map.of()).code()).isEqualTo("stale");
        assertThat(edit(run, "\"1\"", Map.of()).status()).isEqualTo(404);
        assertThat(operator().post(ALL + "/" + run + "/end").status()).isEqualTo(404);
    }

    @Test
    void createsOneAnnouncementForADoubleClick() {
        Map<String, Object> body = body(Map.of());
        Supplier<ApiResponse> click =
                () -> operator().withHeader("Idempotency-Key", run).post(ALL, body);
        List<CompletableFuture<ApiResponse>> clicks = new ArrayList<>();

        transaction.executeWithoutResult(_ -> {
            jdbc.sql("lock table announcement in share mode").update();
            IntStream.range(0, 2)
                    .forEach(_ -> clicks.add(CompletableFuture.supplyAsync(click, Thread::startVirtualThread)));
            await().until(() -> clicks.stream().anyMatch(CompletableFuture::isDone));
        });

        assertThat(clicks.stream().map(each -> each.join().status())).containsExactlyInAnyOrder(201, 409);
    }

    @Test
    void sendsOnlyAnEmergencyByWeChat() {
        audience(null, List.of(withWeChat("both")));

        JsonNode festival = sent(create(Map.of("channels", List.of("wechat", "email"), "emergency", false)));

        assertThat(festival.path("channels").toString()).isEqualTo("[\"email\"]");
        assertThat(weChatMessages("both")).isZero();
        assertThat(mails("both")).hasSize(1);
    }

    @Test
    void keepsEmailsBeyondTheDailyLimitUntilThereIsRoom() {
        String earlier = create(Map.of());
        jdbc.sql("""
                        insert into announcement_recipient (announcement_id, user_id, outcome, channel, attempted_at)
                        select :id::uuid, number, 'sent', 'email', :at from generate_series(1, 300) number
                        """)
                .param("id", earlier)
                .param("at", Row.utc(clock.instant().minus(Duration.ofDays(1)).plusSeconds(50)))
                .update();
        audience(null, List.of(person("mail")));

        String id = create(Map.of("channels", List.of("email")));
        await().until(() -> find(id).path("failed").asInt() == 1);
        assertThat(mails("mail")).isEmpty();
        clock.advance(Duration.ofMinutes(1));
        steps.wakeAfterCommit();

        assertThat(sent(id).path("failed").asInt()).isZero();
        assertThat(mails("mail")).hasSize(1);
    }

    @Test
    void otherAnnouncementsDoNotUseUpTheEmailsOfAnEmergency() {
        String earlier = create(Map.of("emergency", false));
        jdbc.sql("""
                        insert into announcement_recipient (announcement_id, user_id, outcome, channel, attempted_at)
                        select :id::uuid, number, 'sent', 'email', :now from generate_series(1, 300) number
                        """)
                .param("id", earlier)
                .param("now", Row.utc(clock.instant()))
                .update();
        audience(null, List.of(person("mail")));

        try {
            sent(create(Map.of("channels", List.of("email"))));
        } finally {
            jdbc.sql("delete from announcement where id = :id::uuid")
                    .param("id", earlier)
                    .update();
        }

        assertThat(mails("mail")).hasSize(1);
    }

    private Map<String, Object> body(Map<String, Object> changes) {
        Map<String, Object> body = new HashMap<>(Map.of(
                "audiences",
                List.of("resident"),
                "emergency",
                true,
                "texts",
                List.of(
                        Map.of("language", "en", "title", "No <b>water</b>", "text", "{time} <a href=x>"),
                        Map.of("language", "zh", "title", "停水", "text", "水".repeat(1000))),
                "endsAt",
                in(Duration.ofHours(1))));
        body.putAll(changes);
        return body;
    }

    private String create(Map<String, Object> changes) {
        ApiResponse created = operator().post(ALL, body(changes));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        return created.text("/announcementId");
    }

    private ApiResponse edit(String id, String ifMatch, Map<String, Object> changes) {
        return operator().withHeader("If-Match", ifMatch).put(ALL + "/" + id, body(changes));
    }

    private JsonNode find(String id) {
        return operator()
                .get(ALL)
                .json()
                .path("items")
                .valueStream()
                .filter(each -> each.path("announcementId").asString().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private JsonNode sent(String id) {
        return await().until(() -> find(id), each -> !each.path("sending").asBoolean());
    }

    private String shownToVisitors() {
        return api.anonymous().get("/v1/public-announcements").body();
    }

    /// Sets the page of residents that identity-service returns after this user.
    private static void audience(@Nullable String after, List<Map<String, Object>> people) {
        HTTP.stubFor(get(urlPathEqualTo("/v1/role-reach"))
                .withQueryParam("roles", equalTo("resident"))
                .withQueryParam("after", after == null ? absent() : equalTo(after))
                .willReturn(okJson(JsonMapper.shared().writeValueAsString(Map.of("people", people)))));
    }

    private Map<String, Object> person(String name) {
        return Map.of(
                "userId",
                run + name,
                "language",
                "pt",
                "email",
                name + "@" + run + ".example",
                "roles",
                List.of("resident"),
                "resident",
                "resident:" + scenario.residentId());
    }

    private Map<String, Object> withWeChat(String name) {
        Map<String, Object> person = new HashMap<>(person(name));
        person.put("openid", run + name);
        return person;
    }

    private ApiClient user(String name) {
        return api.as(new Caller(run + name, "pages", Set.of(Role.RESIDENT), Set.of(new Party("resident", run))));
    }

    private MimeMessage[] mails(String name) {
        return MAIL.findReceivedMessages(user -> user.getEmail().equals(name + "@" + run + ".example"), _ -> true)
                .toArray(MimeMessage[]::new);
    }

    private int weChatMessages(String name) {
        return HTTP.findAll(postRequestedFor(urlPathEqualTo(MessageProviders.WECHAT))
                        .withRequestBody(containing(run + name)))
                .size();
    }

    private ApiClient operator() {
        return api.as(Tokens.operator());
    }

    private String in(Duration time) {
        return clock.instant().plus(time).toString();
    }
}
