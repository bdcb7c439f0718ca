package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.Tokens;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Tests invitation links, each of which gives one person a login and a role.
@SharedContext
class InvitationsIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private MutableClock clock;

    @Autowired
    private EventSender events;

    @Test
    void createsTheLoginAndLeadsToThePageOfTheRole() throws ParseException {
        String store = IdentityFixtures.someParty("store");
        String page = page(invite(Map.of("role", "store", "party", store, "label", "Corner <b>")));
        OAuthClient browser = browser();
        String username = someName();

        assertThat(browser.page(page + "&lang=en").body())
                .contains("Store", "Corner &lt;b&gt;")
                .doesNotContain("{{", "[[");
        var accepted = browser.submit(page, form(username, IdentityFixtures.PASSWORD));
        var loggedIn = browser.submit(OAuthClient.location(accepted), form(username, IdentityFixtures.PASSWORD));

        assertThat(accepted.statusCode()).isEqualTo(307);
        assertThat(OAuthClient.location(loggedIn)).endsWith("/session/start?to=/store/?welcome");
        assertThat(token(username).claim("parties")).isEqualTo(List.of(store));
        assertThat(browser().page(page).statusCode()).isEqualTo(410);
    }

    @Test
    void admitsOneOfSeveralPeopleAtOnceAndCannotBeRevokedAfterwards() {
        String party = IdentityFixtures.someParty("courier");
        ApiResponse invitation = invite(Map.of("role", "courier", "party", party));
        String prefix = someName();
        List<OAuthClient> browsers =
                IntStream.range(0, 4).mapToObj(_ -> browser()).toList();

        var attempts = IntStream.range(0, browsers.size())
                .mapToObj(each -> CompletableFuture.supplyAsync(
                        () -> accept(browsers.get(each), page(invitation), prefix + each), Thread::startVirtualThread))
                .toList();

        assertThat(attempts.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(307, 410, 410, 410);
        assertThat(jdbc.sql("SELECT username FROM user_account WHERE username LIKE :like")
                        .param("like", prefix + "%")
                        .query(String.class)
                        .list())
                .hasSize(1);
        assertThat(operator().get("/v1/invitations?party=" + party).text("/items/0/state"))
                .isEqualTo("accepted");
        assertThat(operator()
                        .delete("/v1/invitations/" + invitation.text("/invitationId"))
                        .code())
                .isEqualTo("invitation_used");
    }

    @ParameterizedTest
    @ValueSource(strings = {"courier", "store", "crew", "plant"})
    void aNewLinkEndsTheOldOne(String role) {
        Map<String, Object> grant = Map.of("role", role, "party", IdentityFixtures.someParty(role));
        String lost = page(invite(grant));
        String anothers = page(invite(Map.of("role", role, "party", IdentityFixtures.someParty(role))));
        String replacement = page(invite(grant));

        assertThat(accept(browser(), lost, someName())).isEqualTo(410);
        assertThat(accept(browser(), replacement, someName())).isEqualTo(307);
        assertThat(accept(browser(), anothers, someName())).isEqualTo(307);
    }

    @Test
    void onlyItsFleetSeesAndEndsTheLoginsAndLinksThatAnOperatorGaveACourier() {
        IdentityFixtures identity = new IdentityFixtures(api);
        IdentityFixtures.Organisation fleet = identity.organisation("fleet");
        ApiClient own = identity.owner(fleet);
        ApiClient other = identity.owner(identity.organisation("fleet"));
        Map<String, Object> grant = Map.of("role", "courier", "party", SimulatedServices.courierOf(fleet.id()));
        accept(browser(), page(invite(grant)), someName());
        ApiResponse link = invite(grant);
        String login = "/v1/memberships/" + own.get("/v1/memberships").text("/items/0/id");
        String invitation = "/v1/invitations/" + link.text("/invitationId");

        assertThat(own.get("/v1/invitations").json().findValuesAsString("state"))
                .containsExactlyInAnyOrder("open", "accepted");
        assertThat(other.get("/v1/memberships").json().path("items")).isEmpty();
        assertThat(other.get("/v1/invitations").json().path("items")).isEmpty();
        assertThat(List.of(
                        other.delete(login).status(), other.delete(invitation).status()))
                .containsOnly(404);
        assertThat(List.of(own.delete(login).status(), own.delete(invitation).status()))
                .containsOnly(204);
        assertThat(browser().page(page(link)).statusCode()).isEqualTo(410);
    }

    @Test
    void aLinkWithoutAPartyEndsOnlyThoseWithItsLabel() {
        Map<String, Object> ana = Map.of("role", "agent", "label", someName());
        String lost = page(invite(ana));
        String unnamed = page(invite(Map.of("role", "agent")));
        page(invite(Map.of("role", "agent")));
        page(invite(ana));

        assertThat(browser().page(lost).statusCode()).isEqualTo(410);
        assertThat(browser().page(unnamed).statusCode()).isEqualTo(200);
    }

    @Test
    void aRetiredFleetsCourierHasADayToFinishAndRestoringBringsEveryLoginBack() throws ParseException {
        IdentityFixtures identity = new IdentityFixtures(api);
        IdentityFixtures.Organisation fleet = identity.organisation("fleet");
        String courier = IdentityFixtures.someParty("courier");
        Consumer<Boolean> setRetired = isRetired -> {
            String path = "/v1/organisations/" + fleet.id();
            operator()
                    .withHeader("If-Match", operator().get(path).header("ETag"))
                    .put(path, Map.of("name", "Swift", "parties", List.of(courier), "retired", isRetired));
        };
        setRetired.accept(false);
        String rider = someName();
        String manager = someName();
        String outsider = someName();
        accept(
                browser(),
                page(identity.owner(fleet).post("/v1/invitations", Map.of("role", "courier", "party", courier))),
                rider);
        accept(
                browser(),
                page(identity.owner(fleet).post("/v1/invitations", Map.of("role", "fleet", "party", fleet.party()))),
                manager);
        accept(browser(), page(invite(Map.of("role", "fleet", "party", fleet.party()))), outsider);
        Predicate<String> isDisabled = name -> jdbc.sql("SELECT disabled FROM user_account WHERE username = ?")
                .param(name)
                .query(Boolean.class)
                .single();

        setRetired.accept(true);
        assertThat(token(rider).claim("parties")).isEqualTo(List.of(courier));
        assertThat(isDisabled).accepts(manager).rejects(outsider);
        assertThat(operator()
                        .get("/v1/memberships?party=" + fleet.party())
                        .json()
                        .path("items"))
                .isEmpty();
        clock.advance(Duration.ofHours(25));
        Awaitility.await().until(() -> isDisabled.test(rider));

        setRetired.accept(false);
        assertThat(token(rider).claim("parties")).isEqualTo(List.of(courier));
        assertThat(token(manager).claim("parties")).isEqualTo(List.of(fleet.party()));
        assertThat(token(outsider).claim("parties")).isEqualTo(List.of(fleet.party()));
    }

    @Test
    void aStoresLoginsAndOpenInvitationsLeaveWithItsOwner() {
        String store = IdentityFixtures.someParty("store");
        Supplier<Boolean> areRemoved = () ->
                api.as(Tokens.service()).get("/v1/reach?party=" + store).json().has("loginsRemoved");
        assertThat(areRemoved.get()).isFalse();
        accept(browser(), page(invite(Map.of("role", "store", "party", store))), someName());
        operator().post("/v1/clients", Map.of("name", "Till", "roles", List.of("store"), "parties", List.of(store)));
        String formers = page(invite(Map.of("role", "store", "party", store)));
        for (var login : operator().get("/v1/memberships?party=" + store).json().path("items")) {
            assertThat(areRemoved.get()).isFalse();
            operator().delete("/v1/memberships/" + login.path("id").asString());
        }
        assertThat(areRemoved.get()).isTrue();
        String leftAt = clock.instant().toString();
        String newOwners = page(invite(Map.of("role", "store", "party", store)));
        UUID storeId = UUID.fromString(store.substring("store:".length()));

        events.send(
                "/store-service",
                "store.owner_left.v1",
                storeId,
                1,
                Map.of("departureId", storeId, "storeId", storeId, "at", leftAt, "retired", false));

        Awaitility.await().until(() -> browser().page(formers).statusCode() == 410);
        assertThat(accept(browser(), newOwners, someName())).isEqualTo(307);
        assertThat(areRemoved.get()).isFalse();
    }

    @Test
    void aChainsTillLosesAStoreThatLeavesTheChain() {
        IdentityFixtures identity = new IdentityFixtures(api);
        IdentityFixtures.Organisation chain = identity.organisation("chain");
        String store = SimulatedServices.storeOf(chain.id());
        Map<String, Object> till = Map.of("name", "Till", "roles", List.of("store"), "parties", List.of(store));
        String chains = identity.owner(chain).post("/v1/clients", till).text("/clientId");
        String own = operator().post("/v1/clients", till).text("/clientId");
        Supplier<String> logins =
                () -> operator().get("/v1/memberships?party=" + store).body();
        assertThat(logins.get()).contains(chains, own);
        UUID storeId = UUID.fromString(store.substring("store:".length()));

        events.send(
                "/store-service",
                "store.owner_left.v1",
                storeId,
                1,
                Map.of(
                        "departureId",
                        storeId,
                        "storeId",
                        storeId,
                        "at",
                        clock.instant().toString(),
                        "retired",
                        false));

        Awaitility.await().until(() -> !logins.get().contains(chains));
        assertThat(logins.get()).contains(own);
    }

    @Test
    void treatsASecondTapLikeTheFirst() {
        String page = page(invite(Map.of("role", "agent")));
        String username = someName();

        assertThat(accept(browser(), page, username)).isEqualTo(307);
        assertThat(accept(browser(), page, username)).isEqualTo(307);
    }

    @Test
    void staysOpenAndKeepsTheNamesAfterAnError() {
        String page = page(invite(Map.of("role", "agent"))) + "&lang=en";
        String username = someName();

        var weak = browser().submit(page, form(username, "123456789012"));
        var taken =
                browser().submit(page, form(new IdentityFixtures(api).user().username(), IdentityFixtures.PASSWORD));
        var invalid = browser().submit(page, form("two words", IdentityFixtures.PASSWORD));

        assertThat(weak.body()).contains("easily guessed", "value=\"" + username + "\"", "value=\"Ana\"");
        assertThat(taken.body()).contains("is taken");
        assertThat(invalid.body()).contains("3 to 64");
        assertThat(accept(browser(), page, username)).isEqualTo(307);
    }

    @Test
    void letsAnExistingUserLogInAndAccept() throws ParseException {
        IdentityFixtures.User user = new IdentityFixtures(api).user();
        String page = page(invite(Map.of("role", "keeper", "party", IdentityFixtures.someParty("facility"))));
        OAuthClient browser = browser();

        var loggedIn = browser.submit(
                "/login?next=" + URLEncoder.encode(page, StandardCharsets.UTF_8),
                form(user.username(), IdentityFixtures.PASSWORD));
        var accepted = browser.submit(page, Map.of("asUser", "yes"));

        assertThat(OAuthClient.location(loggedIn)).endsWith(page);
        assertThat(OAuthClient.location(accepted)).isEqualTo("/session/start?to=/keeper/?welcome");
        assertThat(token(user.username()).claim("roles")).isEqualTo(List.of("keeper"));
    }

    @Test
    void givesAWorkerOnlyHerService() throws ParseException {
        IdentityFixtures.User user = new IdentityFixtures(api).user();
        String service = IdentityFixtures.someParty("resource");
        String page = page(invite(Map.of("role", "worker", "party", service)));
        OAuthClient browser = browser();
        browser.submit(
                "/login?next=" + URLEncoder.encode(page, StandardCharsets.UTF_8),
                form(user.username(), IdentityFixtures.PASSWORD));

        var accepted = browser.submit(page, Map.of("asUser", "yes"));

        assertThat(OAuthClient.location(accepted)).isEqualTo("/session/start?to=/keeper/");
        assertThat(token(user.username()).claim("roles")).isEqualTo(List.of("worker"));
        assertThat(token(user.username()).claim("parties")).isEqualTo(List.of(service));
    }

    @Test
    void leadsToNoOtherSiteAfterTheLogin() {
        var loggedIn = browser()
                .submit(
                        "/login?next=//example.org/",
                        form(new IdentityFixtures(api).user().username(), IdentityFixtures.PASSWORD));

        assertThat(OAuthClient.location(loggedIn)).isNotEmpty().doesNotContain("example.org");
    }

    @Test
    void givesAResidentAPartyToOrderWith() throws ParseException {
        String username = someName();
        accept(browser(), page(invite(Map.of("role", "resident"))), username);

        assertThat(token(username).claim("parties")).singleElement().asString().startsWith("resident:");
    }

    @Test
    void limitsAnOwnerToItsRolesAndItsUsers() {
        IdentityFixtures identity = new IdentityFixtures(api);
        IdentityFixtures.Organisation chain = identity.organisation("chain");
        ApiClient owner = identity.owner(chain);
        String page = page(
                owner.post("/v1/invitations", Map.of("role", "store", "party", SimulatedServices.storeOf(chain.id()))));
        OAuthClient stranger = browser();
        stranger.submitLogin(identity.user().username(), IdentityFixtures.PASSWORD);
        String username = someName();

        assertThat(owner.post("/v1/invitations", Map.of("role", "operator")).status())
                .isEqualTo(403);
        assertThat(stranger.submit(page + "&lang=en", Map.of("asUser", "yes")).body())
                .contains("cannot accept");
        assertThat(accept(browser(), page, username)).isEqualTo(307);
        assertThat(owner.get("/v1/users").body()).contains(username);
        assertThat(operator()
                        .post("/v1/invitations", Map.of("role", "chain", "party", IdentityFixtures.someParty("chain")))
                        .code())
                .isEqualTo("organisation_unknown");
    }

    @Test
    void refusesRevokedExpiredAndAlteredLinks() {
        ApiResponse revoked = invite(Map.of("role", "agent"));
        String expiring = page(invite(Map.of("role", "agent")));
        operator().delete("/v1/invitations/" + revoked.text("/invitationId"));

        assertThat(accept(browser(), page(revoked), someName())).isEqualTo(410);
        assertThat(browser()
                        .page(expiring.substring(0, expiring.length() - 43) + "A".repeat(43))
                        .statusCode())
                .isEqualTo(404);
        assertThat(browser().page("/login/invitation").statusCode()).isEqualTo(404);
        clock.advance(Duration.ofDays(7));
        try {
            assertThat(accept(browser(), expiring, someName())).isEqualTo(410);
        } finally {
            clock.advance(Duration.ofDays(-7));
        }
    }

    @Test
    void endsWithTheRoleOfItsCreator() {
        IdentityFixtures identity = new IdentityFixtures(api);
        IdentityFixtures.Organisation fleet = identity.organisation("fleet");
        IdentityFixtures.User boss = identity.user();
        String membership = identity.grant("user", boss.id(), "fleet", fleet.party());
        var caller = new Caller(
                boss.id(), "pages", fleet.owner().roles(), fleet.owner().parties());
        String page = page(api.as(caller).post("/v1/invitations", Map.of("role", "fleet", "party", fleet.party())));
        assertThat(browser().page(page).statusCode()).isEqualTo(200);

        operator().delete("/v1/memberships/" + membership);

        assertThat(accept(browser(), page, someName())).isEqualTo(410);
    }

    @Test
    void repeatsTheLinkForTheSameKeyWithoutStoringIt() {
        ApiClient keyed =
                operator().withHeader("Idempotency-Key", UUID.randomUUID().toString());
        String link = keyed.post("/v1/invitations", Map.of("role", "agent")).text("/link");

        assertThat(keyed.post("/v1/invitations", Map.of("role", "agent")).text("/link"))
                .isEqualTo(link);
        assertThat(jdbc.sql("SELECT i::text FROM invitation i UNION ALL SELECT k::text FROM idempotency_key k")
                                .query(String.class)
                                .list()
                                .toString()
                        + operator().get("/v1/invitations").body())
                .doesNotContain(link.substring(link.length() - 43));
    }

    @Test
    void keepsOneFirstOperatorLinkUntilThereIsAnOperator() {
        jdbc.sql("DELETE FROM membership WHERE role = 'operator' AND subject_id IN (SELECT id FROM user_account)")
                .update();
        Map<String, Object> first = Map.of("role", "operator", "firstOperator", true);
        String earlier = page(invite(first));
        String later = page(invite(first));

        assertThat(accept(browser(), earlier, someName())).isEqualTo(410);
        assertThat(accept(browser(), later, someName())).isEqualTo(307);
        assertThat(operator().post("/v1/invitations", first).code()).isEqualTo("operator_exists");
        String second = page(invite(Map.of("role", "operator")));
        invite(Map.of("role", "operator"));
        assertThat(accept(browser(), second, someName())).isEqualTo(307);
    }

    private ApiClient operator() {
        return api.as(Tokens.operator());
    }

    private OAuthClient browser() {
        return new OAuthClient(api.base());
    }

    private ApiResponse invite(Map<String, Object> wanted) {
        return operator().post("/v1/invitations", wanted);
    }

    private OAuthClient.TokenResponse token(String username) {
        OAuthClient browser = browser();
        return browser.redeem("pages", browser.login("pages", username));
    }

    /// Posts the form as a browser that opened the page earlier, while the link was still open.
    private static int accept(OAuthClient browser, String page, String username) {
        return browser.submit("/login", page, form(username, IdentityFixtures.PASSWORD))
                .statusCode();
    }

    private static String page(ApiResponse invitation) {
        assertThat(invitation.status()).as(invitation.body()).isEqualTo(201);
        URI link = URI.create(invitation.text("/link"));
        return link.getPath() + "?" + link.getQuery();
    }

    private static Map<String, String> form(String username, String password) {
        return Map.of("name", "Ana", "username", username, "password", password);
    }

    private static String someName() {
        return "invited-" + UUID.randomUUID();
    }
}
