package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/// Sends malformed and malicious requests to the OAuth endpoints and the login page.
@SharedContext
class HostileSignInIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @Autowired
    private ApiClient api;

    @ParameterizedTest
    @CsvSource({
        "/oauth2/token, grant_type=client_credentials&client_id=%00&client_secret=x, 400",
        "/oauth2/token, grant_type=authorization_code&client_id=%00&code=x&code_verifier=x, 400",
        "/oauth2/token, grant_type=client_credentials&client_id=nobody&client_secret=%00, 400",
        "/oauth2/token, grant_type=client_credentials&client_id=a&client_id=b&client_secret=x, 400",
        "/oauth2/revoke, token=%00, 400",
        "/oauth2/introspect, token=%00, 400"
    })
    void rejectsAMalformedForm(String path, String form, int status) throws Exception {
        HttpResponse<String> response = post(path, form, null);

        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    }

    /// A client is not redirected to the login page, whatever its `Accept` header.
    @ParameterizedTest
    @ValueSource(strings = {"/oauth2/token", "/oauth2/introspect", "/oauth2/revoke"})
    void returnsInvalidClientWithoutCredentials(String path) throws Exception {
        HttpResponse<String> response = post(path, "grant_type=client_credentials&token=x", null);

        assertThat(response.statusCode()).as(OAuthClient.location(response)).isEqualTo(401);
        assertThat(response.body()).isEqualTo("{\"error\":\"invalid_client\"}");
        assertThat(response.headers().firstValue("WWW-Authenticate")).hasValue("Basic realm=\"yike\"");
    }

    @ParameterizedTest
    @CsvSource({
        "grant_type=refresh_token&refresh_token=%00, 400",
        "grant_type=authorization_code&code=%00&redirect_uri=x&code_verifier=x, 400",
        "grant_type=authorization_code&code=nobodys&redirect_uri=x&code_verifier=x, 400",
        "grant_type=password&username=a&password=b, 400",
        "grant_type=client_credentials&scope=everything, 400",
        "scope=openid, 400"
    })
    void rejectsInvalidGrantsAndScopes(String form, int status) throws Exception {
        HttpResponse<String> response = post("/oauth2/token", form, basic("operator:operator-secret"));

        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\u0000:b", "a%00:b", ":", "operator", "operator:", "\u0000"})
    void rejectsMalformedClientCredentials(String credentials) throws Exception {
        HttpResponse<String> response = post("/oauth2/token", "grant_type=client_credentials", basic(credentials));

        assertThat(response.statusCode()).as(response.body()).isIn(400, 401);
        assertThat(response.body()).containsAnyOf("invalid_client", "invalid_request");
        assertThat(response.headers().firstValue("WWW-Authenticate").isPresent())
                .isEqualTo(response.statusCode() == 401);
    }

    @Test
    void rejectsAUsernameWithANullCharacter() {
        HttpResponse<String> response = new OAuthClient(api.base()).submitLogin("a\u0000b", "c");

        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    }

    /// The session id in the cookie is looked up in the database.
    @ParameterizedTest
    @ValueSource(strings = {"AAAA", "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", "!", "////", "''"})
    void showsTheLoginPageForAnUnknownSessionCookie(String cookie) throws Exception {
        HttpResponse<String> page = send(request("/login").header("Cookie", "YIKE_LOGIN=" + cookie));

        assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
        assertThat(page.body()).contains("_csrf");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://thief.example/", "", "javascript:alert(1)", "https://console.example.com/callback/"})
    void doesNotRedirectToAnUnregisteredUri(String redirect) throws Exception {
        IdentityFixtures.Client console = new IdentityFixtures(api).confidentialClient();

        HttpResponse<String> response =
                send(request("/oauth2/authorize?response_type=code&client_id=" + console.id() + "&scope=openid"
                        + "&code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&code_challenge_method=S256"
                        + "&redirect_uri=" + redirect));

        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
        assertThat(OAuthClient.location(response)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/*", "application/json", "text/plain"})
    void returnsABearerChallengeWithoutAToken(String accept) throws Exception {
        HttpResponse<String> response = send(request("/userinfo").header("Accept", accept));

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().firstValue("WWW-Authenticate"))
                .hasValueSatisfying(scheme -> assertThat(scheme).startsWith("Bearer"));
    }

    @Test
    void issuesNoCodeForAnOversizedStateWithAPlainChallenge() throws Exception {
        IdentityFixtures.Client console = new IdentityFixtures(api).confidentialClient();

        HttpResponse<String> response = send(request("/oauth2/authorize?response_type=code&client_id=" + console.id()
                + "&scope=openid&redirect_uri=" + OAuthClient.REDIRECT + "&code_challenge="
                + "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&code_challenge_method=plain&state="
                + UUID.randomUUID().toString().repeat(100)));

        assertThat(response.statusCode()).as(response.body()).isBetween(300, 499);
        assertThat(OAuthClient.location(response)).doesNotContain("code=");
    }

    private HttpResponse<String> post(String path, String form, @Nullable String authorization)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = request(path)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
        return send(authorization == null ? request : request.header("Authorization", authorization));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(api.base().resolve(path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }
}
