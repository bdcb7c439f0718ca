package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.identity.IdentityFixtures.Client;
import io.yike.identity.IdentityFixtures.Organisation;
import io.yike.identity.IdentityFixtures.User;
import io.yike.identity.OAuthClient.TokenResponse;
import io.yike.kit.security.Caller;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.Tokens;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@SharedContext
@Tag("short")
class IdentityJourneyIT {

    private static final String POST_LOGOUT_URI = "https://console.example.com/bye";

    @Autowired
    private ApiClient api;

    @Autowired
    private JdbcClient jdbc;

    private IdentityFixtures identity;
    private OAuthClient oauth;

    @BeforeEach
    void prepare() {
        identity = new IdentityFixtures(api);
        oauth = new OAuthClient(api.base());
    }

    @Test
    void givesTheConfiguredOperatorAToken() throws ParseException {
        TokenResponse response = oauth.clientCredentials("operator", "operator-secret");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.claim("roles")).isEqualTo(List.of("operator"));
        assertThat(response.claims())
                .containsEntry("sub", "operator")
                .containsEntry("client_id", "operator")
                .containsEntry("aud", List.of("yike"))
                .containsEntry("iss", Tokens.get().issuer());
    }

    @Test
    void givesEachServiceATokenWithTheServiceRole() throws ParseException {
        for (String service : List.of("order-service", "store-service", "dispatch-service")) {
            assertThat(oauth.clientCredentials(service, "service-secret").claim("roles"))
                    .isEqualTo(List.of("service"));
        }
    }

    @Test
    void putsTheClientsRolesAndPartiesIntoItsToken() throws ParseException {
        Organisation platform = identity.organisation("platform");
        Client client = identity.platformClient(platform);

        TokenResponse response = oauth.clientCredentials(client.id(), client.secret());

        assertThat(response.claim("roles")).isEqualTo(List.of("platform"));
        assertThat(response.claim("parties")).isEqualTo(List.of(platform.party()));
        assertThat(response.claims().get("exp"))
                .isEqualTo(Date.from(issuedAt(response).plus(Duration.ofMinutes(15))));
    }

    @Test
    void refusesAWrongSecretAsItRefusesAnUnknownClient() {
        Client client = identity.platformClient(identity.organisation("platform"));

        TokenResponse wrong = oauth.clientCredentials(client.id(), "wrong");
        TokenResponse unknown = oauth.clientCredentials("nobody", "wrong");

        assertThat(wrong.status()).isEqualTo(401);
        assertThat(wrong.body()).isEqualTo(unknown.body());
        assertThat(wrong.error()).isEqualTo("invalid_client");
    }

    @Test
    void givesNoTokenToADisabledClient() {
        Client client = identity.platformClient(identity.organisation("platform"));
        identity.operator()
                .withHeader("If-Match", "\"1\"")
                .put("/v1/clients/" + client.id(), Map.of("name", "Orders", "disabled", true));

        assertThat(oauth.clientCredentials(client.id(), client.secret()).error())
                .isEqualTo("invalid_client");
    }

    @Test
    void rejectsTheOldSecretAfterARotation() {
        Client client = identity.platformClient(identity.organisation("platform"));
        String renewed = identity.operator()
                .post("/v1/clients/" + client.id() + "/secret")
                .text("/clientSecret");

        assertThat(oauth.clientCredentials(client.id(), client.secret()).status())
                .isEqualTo(401);
        assertThat(oauth.clientCredentials(client.id(), renewed).status()).isEqualTo(200);
    }

    @Test
    void putsANewMembershipIntoTheNextToken() throws ParseException {
        Client client = identity.client(Map.of("name", "Till"));
        String store = IdentityFixtures.someParty("store");

        List<?> before = oauth.clientCredentials(client.id(), client.secret()).claim("roles");
        String membership = identity.grant("client", client.id(), "store", store);
        TokenResponse given = oauth.clientCredentials(client.id(), client.secret());
        identity.operator().delete("/v1/memberships/" + membership);
        List<?> after = oauth.clientCredentials(client.id(), client.secret()).claim("parties");

        assertThat(before).isEmpty();
        assertThat(given.claim("roles")).isEqualTo(List.of("store"));
        assertThat(given.claim("parties")).isEqualTo(List.of(store));
        assertThat(after).isEmpty();
    }

    @Test
    void revokesTheTokensThatCarryARemovedRole() throws ParseException {
        Client client = identity.client(Map.of("name", "Desk"));
        String store = IdentityFixtures.someParty("store");
        identity.grant("client", client.id(), "store", store);
        String keeper = identity.grant("client", client.id(), "keeper", IdentityFixtures.someParty("facility"));
        assertThat(api.anonymous().get("/v1/ended-tokens").body()).doesNotContain(client.id());

        identity.operator().delete("/v1/memberships/" + keeper);

        assertThat(api.anonymous().get("/v1/ended-tokens").body()).contains(client.id());
        assertThat(oauth.clientCredentials(client.id(), client.secret()).claim("parties"))
                .isEqualTo(List.of(store));
    }

    @Test
    void logsAUserInWithAnAuthorizationCodeAndPkce() throws ParseException {
        Client console = identity.confidentialClient();
        User user = identity.user();
        String store = IdentityFixtures.someParty("store");
        identity.grant("user", user.id(), "store", store);

        String code = oauth.login(console.id(), user.username().toUpperCase(Locale.ROOT), IdentityFixtures.PASSWORD);
        TokenResponse response = oauth.redeem(console.id(), console.secret(), code);

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.claims()).containsEntry("sub", user.id()).containsEntry("client_id", console.id());
        assertThat(response.claim("roles")).isEqualTo(List.of("store"));
        assertThat(response.claim("parties")).isEqualTo(List.of(store));
        assertThat(oauth.userInfo(response.token()).path("sub").asString()).isEqualTo(user.id());
    }

    @Test
    void logsUsersInToTheWebApps() {
        User user = identity.user();

        TokenResponse first = oauth.redeem(
                "pages", OAuthClient.PAGES_SECRET, oauth.login("pages", user.username(), IdentityFixtures.PASSWORD));
        // RFC 6749 requires a URL-encoded secret; `curl -u` sends it unencoded.
        TokenResponse second = oauth.refresh(
                "pages", URLEncoder.encode(OAuthClient.PAGES_SECRET, StandardCharsets.UTF_8), first.refreshToken());

        assertThat(second.status()).isEqualTo(200);
        assertThat(OAuthClient.location(
                        oauth.logOut(second.body().path("id_token").asString(), "https://console.example.com/")))
                .isEqualTo("https://console.example.com/");
    }

    @Test
    void redirectsOnlyToARegisteredUriAfterALogout() {
        Client app = identity.client(Map.of(
                "name",
                "App",
                "public",
                true,
                "redirectUris",
                List.of(OAuthClient.REDIRECT),
                "postLogoutRedirectUris",
                List.of(POST_LOGOUT_URI)));
        assertThat(identity.operator().get("/v1/clients/" + app.id()).text("/postLogoutRedirectUris/0"))
                .isEqualTo(POST_LOGOUT_URI);
        User user = identity.user();
        String idToken = oauth.redeem(app.id(), null, oauth.login(app.id(), user.username(), IdentityFixtures.PASSWORD))
                .body()
                .path("id_token")
                .asString();

        assertThat(oauth.logOut(idToken, "https://elsewhere.example.com/").statusCode())
                .isEqualTo(400);
        assertThat(OAuthClient.location(oauth.logOut(idToken, POST_LOGOUT_URI))).isEqualTo(POST_LOGOUT_URI);
        assertThat(OAuthClient.location(oauth.get(oauth.authorize(app.id(), true))))
                .contains("/login?");
    }

    @Test
    void logsAUserOutOnEveryDevice() {
        Client console = identity.confidentialClient();
        User user = identity.user();
        TokenResponse phone = oauth.redeem(
                console.id(), console.secret(), oauth.login(console.id(), user.username(), IdentityFixtures.PASSWORD));
        OAuthClient tablet = new OAuthClient(api.base());
        tablet.login(console.id(), user.username(), IdentityFixtures.PASSWORD);

        assertThat(api.as(new Caller(user.id(), console.id(), Set.of(), Set.of()))
                        .delete("/v1/users/" + user.id() + "/sign-ins")
                        .status())
                .isEqualTo(204);

        assertThat(oauth.refresh(console.id(), console.secret(), phone.refreshToken())
                        .error())
                .isEqualTo("invalid_grant");
        assertThat(OAuthClient.location(tablet.get(tablet.authorize(console.id(), true))))
                .contains("/login?");
    }

    @Test
    void revokesAllAccessOfARetiredOrganisation() throws ParseException {
        Organisation platform = identity.organisation("platform");
        Client orders = identity.platformClient(platform);
        String path = "/v1/organisations/" + platform.id();

        var retired = identity.operator()
                .withHeader("If-Match", "\"1\"")
                .put(path, Map.of("name", "Gone", "parties", List.of(), "retired", true));
        var renamed = identity.operator()
                .withHeader("If-Match", "\"2\"")
                .put(path, Map.of("name", "Long gone", "parties", List.of()));

        assertThat(retired.text("/retiredAt")).isNotBlank().isEqualTo(renamed.text("/retiredAt"));
        assertThat(oauth.clientCredentials(orders.id(), orders.secret()).error())
                .isEqualTo("invalid_client");
        assertThat(identity.owner(platform)
                        .post(
                                "/v1/users",
                                Map.of("username", "late-" + UUID.randomUUID(), "password", IdentityFixtures.PASSWORD))
                        .status())
                .isEqualTo(403);
        assertThat(identity.operator()
                        .withHeader("If-Match", "\"3\"")
                        .put(path, Map.of("name", "Back", "parties", List.of(), "retired", false))
                        .body())
                .doesNotContain("retiredAt");
        assertThat(oauth.clientCredentials(orders.id(), orders.secret()).claim("parties"))
                .isEqualTo(List.of(platform.party()));
    }

    @Test
    void changesAUsername() {
        User user = identity.user();
        User other = identity.user();
        String newName = "right-" + UUID.randomUUID();
        var operator = identity.operator().withHeader("If-Match", "\"1\"");

        assertThat(operator.put("/v1/users/" + user.id(), Map.of("disabled", false, "username", other.username()))
                        .code())
                .isEqualTo("username_taken");
        assertThat(operator.put("/v1/users/" + user.id(), Map.of("disabled", false, "username", newName))
                        .text("/username"))
                .isEqualTo(newName);
        assertThat(oauth.login(identity.confidentialClient().id(), newName, IdentityFixtures.PASSWORD))
                .isNotEmpty();
    }

    @Test
    void logsAUserInThroughAPublicClient() {
        Client app = identity.publicClient();
        User user = identity.user();

        String code = oauth.login(app.id(), user.username(), IdentityFixtures.PASSWORD);
        TokenResponse response = oauth.redeem(app.id(), null, code);

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.refreshToken()).isEmpty();
    }

    @Test
    void rejectsAWrongPkceVerifierAndAMissingChallenge() {
        Client console = identity.confidentialClient();
        User user = identity.user();
        String code = oauth.login(console.id(), user.username(), IdentityFixtures.PASSWORD);

        TokenResponse stolen = oauth.redeem(
                console.id(), console.secret(), code, "another-verifier-of-the-same-length-as-it-must-be-0");

        assertThat(stolen.error()).isEqualTo("invalid_grant");
        assertThat(OAuthClient.parameter(
                        OAuthClient.location(oauth.get(oauth.authorize(console.id(), false))), "error"))
                .isEqualTo("invalid_request");
    }

    @Test
    void putsTheCurrentMembershipsIntoARefreshedToken() throws ParseException {
        Client console = identity.confidentialClient();
        User user = identity.user();
        String store = IdentityFixtures.someParty("store");
        String code = oauth.login(console.id(), user.username(), IdentityFixtures.PASSWORD);
        TokenResponse first = oauth.redeem(console.id(), console.secret(), code);
        identity.grant("user", user.id(), "store", store);

        TokenResponse second = oauth.refresh(console.id(), console.secret(), first.refreshToken());
        TokenResponse reused = oauth.refresh(console.id(), console.secret(), first.refreshToken());

        assertThat(first.claim("parties")).isEmpty();
        assertThat(second.claim("parties")).isEqualTo(List.of(store));
        assertThat(reused.error()).isEqualTo("invalid_grant");
    }

    @Test
    void endsRefreshTokensOfADisabledUser() {
        Client console = identity.confidentialClient();
        User user = identity.user();
        String code = oauth.login(console.id(), user.username(), IdentityFixtures.PASSWORD);
        TokenResponse first = oauth.redeem(console.id(), console.secret(), code);
        identity.operator().withHeader("If-Match", "\"1\"").put("/v1/users/" + user.id(), Map.of("disabled", true));

        assertThat(oauth.refresh(console.id(), console.secret(), first.refreshToken())
                        .error())
                .isEqualTo("invalid_grant");
        assertThat(new OAuthClient(api.base()).login(console.id(), user.username(), IdentityFixtures.PASSWORD))
                .isEmpty();
    }

    @Test
    void introspectsAClientCredentialsToken() {
        Organisation platform = identity.organisation("platform");
        Client client = identity.platformClient(platform);
        String token = oauth.clientCredentials(client.id(), client.secret()).token();

        var introspected = oauth.introspect("operator", "operator-secret", token);
        var changed =
                oauth.introspect("operator", "operator-secret", token.substring(0, token.length() - 8) + "AAAAAAAA");

        assertThat(introspected.path("active").asBoolean()).isTrue();
        assertThat(introspected.path("client_id").asString()).isEqualTo(client.id());
        assertThat(introspected.at("/parties/0").asString()).isEqualTo(platform.party());
        assertThat(changed.path("active").asBoolean()).isFalse();

        identity.operator()
                .withHeader("If-Match", "\"1\"")
                .put("/v1/clients/" + client.id(), Map.of("name", "Orders", "disabled", true));
        assertThat(oauth.introspect("operator", "operator-secret", token)
                        .path("active")
                        .asBoolean())
                .isFalse();
    }

    @Test
    void rejectsUserTokensOfADisabledClient() {
        Client console = identity.confidentialClient();
        User user = identity.user();
        String code = oauth.login(console.id(), user.username(), IdentityFixtures.PASSWORD);
        TokenResponse response = oauth.redeem(console.id(), console.secret(), code);
        identity.operator()
                .withHeader("If-Match", "\"1\"")
                .put(
                        "/v1/clients/" + console.id(),
                        Map.of("name", "Console", "disabled", true, "redirectUris", List.of(OAuthClient.REDIRECT)));

        assertThat(oauth.userInfoStatus(response.token())).isEqualTo(401);
        assertThat(oauth.refresh(console.id(), console.secret(), response.refreshToken())
                        .error())
                .isEqualTo("invalid_client");
    }

    @Test
    void revokesRefreshTokensWhenThePasswordChanges() {
        Client console = identity.confidentialClient();
        User user = identity.user();
        String code = oauth.login(console.id(), user.username(), IdentityFixtures.PASSWORD);
        TokenResponse first = oauth.redeem(console.id(), console.secret(), code);
        identity.operator().put("/v1/users/" + user.id() + "/password", Map.of("password", "another long password"));

        assertThat(oauth.refresh(console.id(), console.secret(), first.refreshToken())
                        .error())
                .isEqualTo("invalid_grant");
        assertThat(new OAuthClient(api.base()).login(console.id(), user.username(), "another long password"))
                .isNotEmpty();
    }

    @Test
    void showsTheSameErrorForAWrongPasswordAndAnUnknownName() {
        User user = identity.user();

        String wrong = oauth.refusal(user.username(), "wrong");
        String unknownName = "nobody-" + UUID.randomUUID();
        String unknown = new OAuthClient(api.base()).refusal(unknownName, "wrong");

        assertThat(wrong).contains("名字或密码不对");
        assertThat(withoutTokens(wrong).replace(user.username(), unknownName)).isEqualTo(withoutTokens(unknown));
    }

    @Test
    void locksOutAnAccountAfterFiveWrongPasswords() {
        Client console = identity.confidentialClient();
        User user = identity.user();
        for (int attempt = 0; attempt < 5; attempt++) {
            oauth.submitLogin(user.username(), "wrong");
        }

        assertThat(new OAuthClient(api.base()).login(console.id(), user.username(), IdentityFixtures.PASSWORD))
                .isEmpty();
    }

    @Test
    void publishesOnlyThePublicHalfOfItsKeys() {
        var keys = oauth.json("/oauth2/jwks").path("keys");

        assertThat(keys.size()).isPositive();
        keys.forEach(key -> {
            assertThat(key.path("alg").asString()).isEqualTo("RS256");
            assertThat(key.has("d")).isFalse();
        });
    }

    @Test
    void storesNoSecretOrPasswordInPlainText() {
        Client client = identity.platformClient(identity.organisation("platform"));
        identity.user();

        List<@Nullable String> rows = jdbc.sql("""
                SELECT to_jsonb(t)::text FROM (SELECT * FROM client) t
                UNION ALL SELECT to_jsonb(t)::text FROM (SELECT * FROM user_account) t
                UNION ALL SELECT to_jsonb(t)::text FROM (SELECT * FROM idempotency_key) t
                """).query(String.class).list();

        assertThat(rows).noneMatch(row -> String.valueOf(row).contains(client.secret()));
        assertThat(rows)
                .noneMatch(row -> String.valueOf(row).contains(IdentityFixtures.PASSWORD)
                        || String.valueOf(row).contains("operator-secret"));
    }

    private static Instant issuedAt(TokenResponse response) throws ParseException {
        return ((Date) Objects.requireNonNull(response.claims().get("iat"))).toInstant();
    }

    private static String withoutTokens(String page) {
        return page.replaceAll("value=\"[^\"]*\"", "");
    }
}
