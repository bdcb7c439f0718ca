package io.yike.identity;

import static io.yike.kit.testing.Tokens.caller;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.identity.IdentityFixtures.Organisation;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Residents sign up, and decide who may act for them.
@SharedContext
class ResidentsIT {

    private static final String PASSWORD = IdentityFixtures.PASSWORD;

    @Autowired
    private ApiClient api;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private PublishedEvents published;

    @Autowired
    private MutableClock clock;

    private IdentityFixtures identity = placeholder();

    @SuppressWarnings("NullAway") // A placeholder for the field, which is assigned before each test.
    private static IdentityFixtures placeholder() {
        return null;
    }

    @BeforeEach
    void prepare() {
        identity = new IdentityFixtures(api);
    }

    @Test
    void signsUpByPhoneAndLogsInWithIt() throws Exception {
        String phone = somePhone();
        String codeId = requestCode("sign_up", phone).text("/codeId");
        String code = SimulatedServices.code(codeId);

        ApiResponse signedUp = signUp(codeId, code, PASSWORD);

        assertThat(signedUp.status()).as(signedUp.body()).isEqualTo(201);
        // The client retries after a lost response.
        assertThat(signUp(codeId, code, PASSWORD).body()).isEqualTo(signedUp.body());
        IdentityFixtures.Client console = identity.confidentialClient();
        OAuthClient browser = new OAuthClient(api.base());
        var token = browser.redeem(
                console.id(), console.secret(), browser.login(console.id(), phone.substring(3), PASSWORD));
        assertThat(token.claim("roles")).isEqualTo(List.of("resident"));
        assertThat(token.claim("parties")).isEqualTo(List.of("resident:" + signedUp.text("/residentId")));
    }

    @Test
    void revealsAnAccountOnlyToTheContactsOwner() {
        String phone = somePhone();
        signUp(phone);
        String stranger = somePhone();

        ApiResponse known = requestCode("password", phone);
        ApiResponse unknown = requestCode("password", stranger);

        assertThat(known.status()).isEqualTo(202).isEqualTo(unknown.status());
        SimulatedServices.codeSentTo(phone, "password");
        assertThat(SimulatedServices.wasSentAnything(stranger)).isFalse();
        String again = requestCode("sign_up", phone).text("/codeId");
        String code = SimulatedServices.code(again);
        assertThat(signUp(again, wrongCode(code), PASSWORD).code()).isEqualTo("code_wrong");
    }

    @Test
    void refusesASecondSignUpWithTheSameContact() {
        String phone = somePhone();
        signUp(phone);
        String codeId = requestCode("sign_up", phone).text("/codeId");

        ApiResponse again = signUp(codeId, SimulatedServices.code(codeId), PASSWORD);

        assertThat(again.status()).isEqualTo(409);
        assertThat(again.code()).isEqualTo("contact_known");
    }

    @Test
    void allowsFiveAttemptsPerCodeAndTenCodesPerDay() {
        String phone = somePhone();
        String codeId = requestCode("sign_up", phone).text("/codeId");
        String code = SimulatedServices.code(codeId);
        for (int attempt = 0; attempt < 5; attempt++) {
            assertThat(signUp(codeId, wrongCode(code), PASSWORD).code()).isEqualTo("code_wrong");
        }

        assertThat(signUp(codeId, code, PASSWORD).code()).isEqualTo("code_ended");
        for (int more = 0; more < 9; more++) {
            assertThat(requestCode("sign_up", phone).status()).isEqualTo(202);
        }
        ApiResponse tooMany = requestCode("sign_up", phone);
        assertThat(tooMany.status()).isEqualTo(429);
        assertThat(tooMany.code()).isEqualTo("rate_limited");
    }

    @Test
    void sendsNoSmsToAnotherCountry() {
        ApiResponse refused = requestCode("sign_up", "+61491570006");

        assertThat(refused.code()).isEqualTo("channel_unavailable");
        assertThat(SimulatedServices.wasSentAnything("+61491570006")).isFalse();
    }

    @Test
    void limitsTheUnusedCodesThatOneAgentRequestsInAnHour() {
        ApiClient agent = api.as(someAgent());
        String phone = somePhone();
        agent.post("/v1/mandates", Map.of("contact", wire(phone)));
        jdbc.sql("""
                INSERT INTO sent_code (id, purpose, address, language, asked_from, created_at, expires_at)
                SELECT gen_random_uuid(), purpose, address, language, asked_from, created_at, expires_at
                FROM sent_code, generate_series(2, 1000) WHERE address = :phone
                """).param("phone", phone).update();

        assertThat(agent.post("/v1/mandates", Map.of("contact", wire(somePhone())))
                        .status())
                .isEqualTo(429);

        jdbc.sql("UPDATE sent_code SET used_at = created_at WHERE address = :phone")
                .param("phone", phone)
                .update();
        assertThat(agent.post("/v1/mandates", Map.of("contact", wire(somePhone())))
                        .status())
                .isEqualTo(201);
    }

    @Test
    void limitsTheSmsThatOneAgentRequestsInADay() {
        ApiClient agent = api.as(someAgent());
        String phone = somePhone();
        assertThat(agent.post("/v1/mandates", Map.of("contact", wire(phone))).status())
                .isEqualTo(201);
        jdbc.sql("""
                INSERT INTO sent_code (id, purpose, address, language, asked_from, created_at, expires_at, used_at)
                SELECT gen_random_uuid(), purpose, address, language, asked_from, created_at, expires_at, created_at
                FROM sent_code, generate_series(2, 5000) WHERE address = :phone
                """).param("phone", phone).update();

        assertThat(agent.post("/v1/mandates", Map.of("contact", wire(somePhone())))
                        .code())
                .isEqualTo("rate_limited");
        assertThat(agent.post("/v1/mandates", Map.of("contact", wire(UUID.randomUUID() + "@example.org")))
                        .status())
                .isEqualTo(201);
        assertThat(api.as(someAgent())
                        .post("/v1/mandates", Map.of("contact", wire(somePhone())))
                        .status())
                .isEqualTo(201);
        jdbc.sql("DELETE FROM sent_code WHERE address = :phone")
                .param("phone", phone)
                .update();
    }

    @Test
    void refusesAnExpiredCodeAndAWeakPassword() {
        String phone = somePhone();
        String codeId = requestCode("sign_up", phone).text("/codeId");
        String code = SimulatedServices.code(codeId);

        assertThat(signUp(codeId, code, "123456789012").code()).isEqualTo("password_weak");
        assertThat(signUp(codeId, code, phone).code()).isEqualTo("password_weak");
        clock.advance(Duration.ofMinutes(11));
        assertThat(signUp(codeId, code, PASSWORD).code()).isEqualTo("code_ended");
        clock.advance(Duration.ofMinutes(-11));
    }

    @Test
    void resetsAForgottenPasswordAndRevokesAllTokens() {
        String mail = "lin-" + UUID.randomUUID() + "@example.com";
        String userId = signUp(mail).text("/userId");
        String codeId = requestCode("password", mail).text("/codeId");
        String code = SimulatedServices.code(codeId);
        Map<String, String> reset = Map.of("codeId", codeId, "code", code, "password", "another long password");

        assertThat(api.anonymous()
                        .post(
                                "/v1/password-resets",
                                Map.of("codeId", codeId, "code", wrongCode(code), "password", PASSWORD))
                        .code())
                .isEqualTo("code_wrong");
        assertThat(api.anonymous().post("/v1/password-resets", reset).status()).isEqualTo(204);
        assertThat(api.anonymous().post("/v1/password-resets", reset).status()).isEqualTo(204);

        assertThat(api.anonymous().get("/v1/ended-tokens").body()).contains(userId);
        IdentityFixtures.Client console = identity.confidentialClient();
        assertThat(new OAuthClient(api.base()).login(console.id(), mail, PASSWORD))
                .isEmpty();
        assertThat(new OAuthClient(api.base())
                        .login(console.id(), mail.toUpperCase(Locale.ROOT), "another long password"))
                .isNotEmpty();
    }

    @Test
    void revealsALockoutOnlyForTheCorrectPassword() {
        IdentityFixtures.User user = identity.user();
        for (int attempt = 0; attempt < 5; attempt++) {
            new OAuthClient(api.base()).submitLogin(user.username(), "wrong");
        }
        clock.advance(Duration.ofMinutes(5));

        var wrong = new OAuthClient(api.base()).submitLogin(user.username(), "wrong");

        assertThat(wrong.statusCode()).isEqualTo(302);
        assertThat(wrong.body()).doesNotContain("Locked");
        for (String address : List.of("127.0.0.1", "203.0.113.7")) {
            var right = new OAuthClient(api.base(), address).submitLogin(user.username(), PASSWORD);
            assertThat(right.statusCode()).as(address).isEqualTo(429);
            assertThat(right.body()).contains("请在 10 分钟后");
        }
        clock.advance(Duration.ofMinutes(11));
        assertThat(new OAuthClient(api.base())
                        .submitLogin(user.username(), PASSWORD)
                        .headers()
                        .firstValue("Location"))
                .hasValueSatisfying(location -> assertThat(location).doesNotContain("error"));
        clock.advance(Duration.ofMinutes(-16));
    }

    @Test
    void letsAnAgentActOnceTheResidentAgreesByACode() {
        String phone = somePhone();
        String residentId = signUp(phone).text("/residentId");
        ApiClient agent = api.as(someAgent());

        ApiResponse asked = agent.post("/v1/mandates", Map.of("contact", Map.of("phone", phone)));
        String mandate = "/v1/mandates/" + asked.text("/mandateId");
        String code = SimulatedServices.codeSentTo(phone, "mandate");

        assertThat(asked.text("/state")).isEqualTo("asked");
        assertThat(asked.body()).doesNotContain(residentId);
        assertThat(agent.get("/v1/mandates?residentId=" + residentId).body()).doesNotContain("mandateId");
        assertThat(agent.post(mandate + "/confirm", Map.of()).code()).isEqualTo("code_required");
        assertThat(agent.post(mandate + "/confirm", Map.of("code", wrongCode(code)))
                        .code())
                .isEqualTo("code_wrong");
        ApiResponse given = agent.post(mandate + "/confirm", Map.of("code", code));
        assertThat(given.text("/state")).isEqualTo("given");
        assertThat(given.text("/residentId")).isEqualTo(residentId);
        // A repeated request returns the same mandate.
        assertThat(agent.post("/v1/mandates", Map.of("contact", Map.of("phone", phone)))
                        .text("/state"))
                .isEqualTo("given");
    }

    @Test
    void keepsTheResidentIdFromAMandateAtALaterSignUp() {
        String phone = somePhone();
        ApiClient agent = api.as(someAgent());
        ApiResponse asked = agent.post("/v1/mandates", Map.of("contact", Map.of("phone", phone)));

        String residentId = agent.post(
                        "/v1/mandates/" + asked.text("/mandateId") + "/confirm",
                        Map.of("code", SimulatedServices.codeSentTo(phone, "mandate")))
                .text("/residentId");

        assertThat(signUp(phone).text("/residentId")).isEqualTo(residentId);
    }

    @Test
    void keepsAnAgentsNameForAResidentUntilTheMandateEnds() {
        ApiClient agent = api.as(someAgent());
        UUID residentId = UUID.randomUUID();
        String mandate = "/v1/mandates/"
                + agent.post("/v1/mandates", Map.of("residentId", residentId, "residentName", "王奶奶"))
                        .text("/mandateId");

        assertThat(agent.get(mandate).text("/residentName")).isEqualTo("王奶奶");
        assertThat(api.as(caller(Role.KEEPER)).get(mandate).json().has("residentName"))
                .isFalse();
        agent.post("/v1/mandates", Map.of("residentId", residentId, "residentName", "王阿姨"));
        assertThat(agent.get(mandate).text("/residentName")).isEqualTo("王阿姨");
        agent.delete(mandate);
        assertThat(agent.get(mandate).json().has("residentName")).isFalse();
    }

    @Test
    void endsAMandateImmediatelyAndPermanently() {
        Organisation platform = identity.organisation("platform");
        ApiClient owner = identity.owner(platform);
        String residentId = owner.post("/v1/residents", Map.of()).text("/residentId");
        ApiClient service = api.as(caller(Role.SERVICE));
        String query = "/v1/mandates?holder=" + platform.party() + "&residentId=" + residentId;
        String mandateId = service.get(query).text("/items/0/mandateId");
        IdentityFixtures.Client program = identity.client(Map.of(
                "name",
                "Helper",
                "roles",
                List.of("resident"),
                "parties",
                List.of("resident:" + residentId),
                "organisationId",
                platform.id()));
        ApiClient resident = api.as(caller(Role.RESIDENT, "resident:" + residentId));

        assertThat(service.get(query).text("/items/0/state")).isEqualTo("given");
        assertThat(resident.get("/v1/mandates").text("/items/0/holderName")).isEqualTo("Some platform");
        assertThat(resident.delete("/v1/mandates/" + mandateId).status()).isEqualTo(204);
        assertThat(resident.delete("/v1/mandates/" + mandateId).status()).isEqualTo(204);

        assertThat(service.get(query).text("/items/0/state")).isEqualTo("ended");
        published.await("mandate.ended.v1", UUID.fromString(mandateId));
        assertThat(owner.post("/v1/mandates/" + mandateId + "/confirm", Map.of())
                        .code())
                .isEqualTo("mandate_ended");
        assertThat(api.anonymous().get("/v1/ended-tokens").body()).contains(program.id());
        assertThat(owner.post("/v1/users", Map.of("username", "u-" + UUID.randomUUID(), "password", PASSWORD))
                        .status())
                .isEqualTo(201);
        assertThat(owner.post(
                                "/v1/clients",
                                Map.of(
                                        "name",
                                        "Again",
                                        "roles",
                                        List.of("resident"),
                                        "parties",
                                        List.of("resident:" + residentId)))
                        .status())
                .isEqualTo(403);
    }

    @Test
    void confirmsAMandateAtACounterWithoutAPhone() {
        ApiClient agent = api.as(someAgent());
        String mandate = "/v1/mandates/" + agent.post("/v1/mandates", Map.of()).text("/mandateId");

        assertThat(agent.post(mandate + "/confirm", Map.of("code", "000000")).code())
                .isEqualTo("code_ended");
        ApiResponse given =
                api.as(caller(Role.KEEPER, "facility:" + UUID.randomUUID())).post(mandate + "/confirm", Map.of());

        assertThat(given.text("/state")).isEqualTo("given");
        assertThat(agent.get(mandate).text("/residentId")).isNotBlank();
    }

    @Test
    void letsAnOwnerGrantThePartiesThatItRegistered() {
        Organisation chain = identity.organisation("chain");
        Organisation fleet = identity.organisation("fleet");
        Organisation platform = identity.organisation("platform");
        String resident =
                identity.owner(platform).post("/v1/residents", Map.of()).text("/party");

        assertThat(client(chain, "store", SimulatedServices.storeOf(chain.id())).status())
                .isEqualTo(201);
        assertThat(client(fleet, "courier", SimulatedServices.courierOf(fleet.id()))
                        .status())
                .isEqualTo(201);
        assertThat(client(platform, "resident", resident).status()).isEqualTo(201);
        assertThat(client(chain, "store", SimulatedServices.storeOf(fleet.id())).status())
                .isEqualTo(403);
        assertThat(client(chain, "store", IdentityFixtures.someParty("store")).status())
                .isEqualTo(403);
        assertThat(client(platform, "resident", IdentityFixtures.someParty("resident"))
                        .status())
                .isEqualTo(403);
        assertThat(client(platform, "agent", platform.party()).status()).isEqualTo(403);
    }

    @Test
    void keepsATokenShortEnoughForTheHeadersOfARequest() {
        IdentityFixtures.User user = identity.user();
        for (int party = 0; party < 120; party++) {
            identity.grant("user", user.id(), "store", IdentityFixtures.someParty("store"));
        }

        ApiResponse oneMore = identity.operator()
                .post(
                        "/v1/memberships",
                        Map.of(
                                "subjectKind",
                                "user",
                                "subjectId",
                                user.id(),
                                "role",
                                "store",
                                "party",
                                IdentityFixtures.someParty("store")));

        assertThat(oneMore.code()).isEqualTo("too_many_parties");
    }

    @Test
    void namesTheInvalidParameterOfAnAuthorizationRequest() {
        IdentityFixtures.Client console = identity.confidentialClient();
        OAuthClient browser = new OAuthClient(api.base());
        String asked = browser.authorize(console.id(), true).toString();

        var noSuchClient = browser.get(URI.create(asked.replace(console.id(), "nobody")));
        var unknownRedirectUri = browser.get(URI.create(asked.replace("callback", "elsewhere")));

        assertThat(noSuchClient.statusCode()).isEqualTo(400);
        assertThat(noSuchClient.body()).contains("client_unknown", "client_id");
        assertThat(unknownRedirectUri.statusCode()).isEqualTo(400);
        assertThat(unknownRedirectUri.body()).contains("redirect_uri_unknown", "redirect_uri");
    }

    private ApiResponse client(Organisation organisation, String role, String party) {
        return identity.owner(organisation)
                .post("/v1/clients", Map.of("name", "Till", "roles", List.of(role), "parties", List.of(party)));
    }

    private ApiResponse requestCode(String purpose, String contact) {
        return api.anonymous().post("/v1/codes", Map.of("purpose", purpose, "contact", wire(contact)));
    }

    private ApiResponse signUp(String codeId, String code, String password) {
        Map<String, String> body = new LinkedHashMap<>();
        body.put("codeId", codeId);
        body.put("code", code);
        body.put("password", password);
        return api.anonymous().post("/v1/sign-ups", body);
    }

    private ApiResponse signUp(String contact) {
        String codeId = requestCode("sign_up", contact).text("/codeId");
        ApiResponse signedUp = signUp(codeId, SimulatedServices.code(codeId), PASSWORD);
        assertThat(signedUp.status()).as(signedUp.body()).isEqualTo(201);
        return signedUp;
    }

    private static Map<String, String> wire(String contact) {
        return Map.of(contact.contains("@") ? "email" : "phone", contact);
    }

    private static String somePhone() {
        return "+861" + (3_000_000_000L + ThreadLocalRandom.current().nextLong(1_000_000_000L));
    }

    private static Caller someAgent() {
        String id = UUID.randomUUID().toString();
        return new Caller(id, id, Set.of(Role.AGENT), Set.of());
    }

    private static String wrongCode(String code) {
        return code.equals("000000") ? "000001" : "000000";
    }
}
