package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.SignedJWT;
import io.yike.identity.IdentityFixtures.Client;
import io.yike.identity.OAuthClient.TokenResponse;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.Tokens;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Checks the OpenID Connect behaviour on which generic clients rely.
@SharedContext
class OpenIdIT {

    @Autowired
    private ApiClient api;

    private IdentityFixtures identity;
    private OAuthClient browser;

    @BeforeEach
    void open() {
        identity = new IdentityFixtures(api);
        browser = new OAuthClient(api.base());
    }

    @Test
    void reportsTheLoginStateForPromptNone() {
        Client app = identity.publicClient();
        URI authorizeUri = URI.create(browser.authorize(app.id(), true) + "&prompt=none");

        String before = OAuthClient.location(browser.get(authorizeUri));
        browser.login(app.id(), identity.user().username());
        String after = OAuthClient.location(browser.get(authorizeUri));

        assertThat(before).startsWith(OAuthClient.REDIRECT);
        assertThat(OAuthClient.parameter(before, "error")).isEqualTo("login_required");
        assertThat(OAuthClient.parameter(before, "state")).isEqualTo("some-state");
        assertThat(browser.redeem(app.id(), null, OAuthClient.parameter(after, "code"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void ignoresUnknownScopesAndReturnsTheGrantedOnes() {
        Client app = identity.publicClient();
        browser.login(app.id(), identity.user().username());
        String usual = browser.authorize(app.id(), true)
                .toString()
                .replace("scope=openid+profile", "scope=openid+profile+email+offline_access");

        String back = OAuthClient.location(browser.get(URI.create(usual)));
        TokenResponse response = browser.redeem(app.id(), null, OAuthClient.parameter(back, "code"));

        assertThat(usual).contains("email");
        assertThat(response.body().path("scope").asString().split(" ")).containsExactlyInAnyOrder("openid", "profile");
        assertThat(response.body().has("id_token")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/.well-known/openid-configuration", "/.well-known/oauth-authorization-server"})
    void advertisesOnlySupportedFeatures(String path) {
        JsonNode description = browser.json(path);

        String issuer = Tokens.get().issuer();
        assertThat(description.path("issuer").asString()).isEqualTo(issuer);
        assertThat(description.path("token_endpoint").asString()).isEqualTo(issuer + "/oauth2/token");
        assertThat(texts(description, "scopes_supported")).containsExactly("openid", "profile");
        assertThat(texts(description, "grant_types_supported"))
                .containsExactlyInAnyOrder("authorization_code", "client_credentials", "refresh_token");
        assertThat(texts(description, "token_endpoint_auth_methods_supported"))
                .containsExactlyInAnyOrder("client_secret_basic", "client_secret_post", "none");
        assertThat(texts(description, "claims_supported")).contains("sub", "name");
        assertThat(description.toString()).doesNotContain("private_key_jwt", "tls_client", "dpop", "token-exchange");
    }

    /// The ID token has each claim that the discovery document lists, except the optional `name`.
    @Test
    void issuesTheAdvertisedClaims() throws Exception {
        Client app = identity.publicClient();
        TokenResponse response = browser.redeem(
                app.id(), null, browser.login(app.id(), identity.user().username()));
        var token = SignedJWT.parse(response.body().path("id_token").asString());

        assertThat(token.getJWTClaimsSet().getClaims().keySet())
                .containsAll(texts(browser.json("/.well-known/openid-configuration"), "claims_supported").stream()
                        .filter(claim -> !claim.equals("name"))
                        .toList());
    }

    private static List<String> texts(JsonNode description, String name) {
        return description.path(name).valueStream().map(JsonNode::asString).toList();
    }
}
