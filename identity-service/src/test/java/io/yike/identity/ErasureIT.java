package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.identity.erasure.EraseUser;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.ErasureMarkers;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Erasure removes the account of a user who was only a resident.
@SharedContext
class ErasureIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender sender;

    @Autowired
    private PublishedEvents published;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private EraseUser eraseUser;

    @Autowired
    private MutableClock clock;

    private final UUID residentId = UUID.randomUUID();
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
    void erasesAUserWhoWasOnlyAResident() throws Exception {
        IdentityFixtures.User user = identity.user();
        IdentityFixtures.Client console = identity.confidentialClient();
        identity.grant("user", user.id(), "resident", "resident:" + residentId);
        String code = new OAuthClient(api.base()).login(console.id(), user.username(), IdentityFixtures.PASSWORD);

        erase();

        assertThat(code).isNotBlank();
        assertThat(storedDataOf(user.id())).doesNotContain(user.username(), residentId.toString());
        assertThat(identity.operator().get("/v1/users/" + user.id()).text("/disabled"))
                .isEqualTo("true");
        assertThat(new OAuthClient(api.base()).login(console.id(), user.username(), IdentityFixtures.PASSWORD))
                .isEmpty();
        // A second erasure event changes nothing.
        erase();
    }

    @Test
    void keepsTheUserWhoIsACourierAsWell() {
        IdentityFixtures.User user = identity.user();
        identity.grant("user", user.id(), "resident", "resident:" + residentId);
        identity.grant("user", user.id(), "courier", IdentityFixtures.someParty("courier"));

        erase();

        assertThat(storedDataOf(user.id())).contains(user.username()).doesNotContain(residentId.toString());
        assertThat(identity.operator().get("/v1/users/" + user.id()).text("/disabled"))
                .isEqualTo("false");
    }

    @Test
    void erasesTheAcceptancesOfTheTerms() {
        IdentityFixtures.User user = identity.user();
        identity.grant("user", user.id(), "resident", "resident:" + residentId);
        var texts = List.of(Map.of("language", "en", "terms", "Terms", "privacy", "Privacy"));
        identity.operator()
                .withHeader("If-Match", BrandingFixtures.legalTag(api))
                .put("/v1/legal-documents", Map.of("texts", texts));
        for (int tap = 0; tap < 2; tap++) {
            api.as(IdentityFixtures.self(user)).put("/v1/me/legal-acceptance", Map.of("version", 1));
        }
        var acceptances = jdbc.sql("SELECT count(*) FROM legal_acceptance WHERE user_id = :id")
                .param("id", user.id());
        assertThat(acceptances.query(Integer.class).single()).isOne();

        erase();

        assertThat(acceptances.query(Integer.class).single()).isZero();
    }

    @Test
    void erasesADisabledUserAfterTheRetentionPeriod() {
        IdentityFixtures.User user = identity.user();
        IdentityFixtures.User another = identity.user();
        identity.operator().withHeader("If-Match", "\"1\"").put("/v1/users/" + user.id(), Map.of("disabled", true));

        eraseUser.eraseDisabled();
        assertThat(storedDataOf(user.id())).contains(user.username());
        clock.advance(Duration.ofDays(91));
        eraseUser.eraseDisabled();

        assertThat(storedDataOf(user.id())).doesNotContain(user.username());
        assertThat(storedDataOf(another.id())).contains(another.username());
        assertThat(eraseUser.eraseDisabled()).isZero();
        clock.advance(Duration.ofDays(-91));
    }

    @Test
    void erasesEveryFreeText() {
        var markers = new ErasureMarkers("identity-service", jdbc);
        String phone = "+861391" + (1_000_000 + Math.floorMod(residentId.hashCode(), 9_000_000));
        String codeId = api.post("/v1/codes", Map.of("purpose", "sign_up", "contact", Map.of("phone", phone)))
                .text("/codeId");
        ApiResponse account = api.post(
                "/v1/sign-ups",
                Map.of(
                        "codeId",
                        codeId,
                        "code",
                        SimulatedServices.code(codeId),
                        "displayName",
                        markers.text("signUp.displayName")));
        UUID resident = UUID.fromString(account.text("/residentId"));
        String userId = identity.operator()
                .post(
                        "/v1/users",
                        Map.of(
                                "username",
                                "user-" + residentId,
                                "password",
                                IdentityFixtures.PASSWORD,
                                "displayName",
                                markers.text("createUser.displayName")))
                .text("/id");
        identity.grant("user", userId, "resident", "resident:" + resident);
        markers.noteStored();
        identity.operator()
                .withHeader("If-Match", "\"1\"")
                .put(
                        "/v1/users/" + userId,
                        Map.of("disabled", false, "displayName", markers.text("editUser.displayName")));
        identity.operator()
                .post(
                        "/v1/invitations",
                        Map.of(
                                "role",
                                "resident",
                                "party",
                                "resident:" + resident,
                                "label",
                                markers.text("createInvitation.label")));
        api.as(Tokens.caller(Role.AGENT))
                .post(
                        "/v1/mandates",
                        Map.of("residentId", resident, "residentName", markers.text("createMandate.residentName")));
        markers.assertAllStored();

        erase(resident);

        markers.assertAllErased();
    }

    private void erase() {
        erase(residentId);
    }

    private void erase(UUID resident) {
        UUID erasureId = UUID.randomUUID();
        sender.send(
                "/order-service",
                "resident.erased.v1",
                erasureId,
                1,
                Map.of("erasureId", erasureId, "residentId", resident, "erasedAt", "2026-11-23T12:00:00Z"));
        published.await("resident.forgotten_by_identity.v1", erasureId);
    }

    private String storedDataOf(String userId) {
        return String.join(
                "\n", jdbc.sql("""
                        select u::text from user_account u where id = :id
                        union all select m::text from membership m where subject_id = :id
                        union all select a.id || a.principal_name from oauth2_authorization a where principal_name = :id
                        union all select s.principal_name from spring_session s where principal_name = :id
                        """).param("id", userId).query(String.class).list());
    }
}
