package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.testing.ApiClient;
import java.net.http.HttpResponse;
import java.text.ParseException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Users sign up, reset their password and return to their destination, with only a browser.
@SharedContext
class LoginPagesIT {

    private static final Pattern CODE_ID = Pattern.compile("name=\"codeId\" type=\"hidden\" value=\"([^\"]+)\"");

    @Autowired
    private ApiClient api;

    private OAuthClient browser = placeholder();

    @SuppressWarnings("NullAway") // A placeholder for the field, which is assigned before each test.
    private static OAuthClient placeholder() {
        return null;
    }

    @BeforeEach
    void prepare() {
        browser = new OAuthClient(api.base());
    }

    @Test
    void signsUpLogsInAndReturnsToTheClient() {
        String phone = somePhone();
        String signUp = "/login/sign-up?" + destinationQuery(browser);

        String codeId = requestCode(signUp, phone.substring(3));
        var wrong = browser.submit(signUp, form(phone, codeId, "12345", IdentityFixtures.PASSWORD));
        var weak = browser.submit(signUp, form(phone, codeId, SimulatedServices.code(codeId), "123456789012"));
        var done =
                browser.submit(signUp, form(phone, codeId, SimulatedServices.code(codeId), IdentityFixtures.PASSWORD));

        assertThat(wrong.body()).contains("验证码不对");
        assertThat(weak.body()).contains("太容易猜到");
        assertThat(done.statusCode()).isEqualTo(307);
        assertThat(OAuthClient.location(done)).startsWith("/login?").contains("client_id=pages");
        var loggedIn = browser.submit(
                OAuthClient.location(done), Map.of("username", phone, "password", IdentityFixtures.PASSWORD));
        assertThat(OAuthClient.location(loggedIn)).contains("/oauth2/authorize?", "client_id=pages");
        assertThat(OAuthClient.location(browser.page(OAuthClient.location(loggedIn))))
                .startsWith(OAuthClient.REDIRECT)
                .contains("code=");
    }

    /// The step also survives a reload, which phones do after the user has switched to the SMS app.
    @Test
    void staysAtTheCodeWhenTheLanguageChanges() {
        String phone = somePhone();
        String signUp = "/login/sign-up?" + destinationQuery(browser);
        String codeId = requestCode(signUp, phone);

        String english = follow(browser.page("/login/sign-up?codeId=" + codeId), "English");

        assertThat(english).contains("<html lang=\"en\">", "value=\"" + codeId + "\"", "value=\"" + phone + "\"");
        assertThat(new OAuthClient(api.base())
                        .page("/login/sign-up?codeId=" + codeId)
                        .body())
                .doesNotContain(phone);
    }

    /// The cookies hold the font size and language that a resident chose in the web app.
    @Test
    void usesTheFontSizeOfTheWebApps() {
        var large = browser.page("/login", "YIKE_SIZE=eldest; YIKE_LANG=en").body();
        var unknown = browser.page("/login", "YIKE_SIZE=huge; YIKE_LANG=en").body();

        assertThat(large).contains("<html lang=\"en\" data-mode=\"eldest\">");
        assertThat(unknown).contains("<html lang=\"en\">");
    }

    @Test
    void keepsTheNameAfterAWrongPassword() {
        assertThat(browser.refusal("13800138000\"", "wrong")).contains("value=\"13800138000&quot;\"", "autofocus");
        assertThat(browser.page("/login").body()).doesNotContain("13800138000", "autofocus");
    }

    /// The second tab does not overwrite the first tab's destination.
    @Test
    void leadsEachTabBackToWhereItCameFrom() {
        IdentityFixtures.User user = new IdentityFixtures(api).user();
        String first = "/login?" + destinationQuery(browser) + "&nonce=first";
        String second = "/login?" + destinationQuery(browser) + "&nonce=second";

        var loggedIn =
                browser.submit(first, Map.of("username", user.username(), "password", IdentityFixtures.PASSWORD));
        var other = browser.page(second);

        assertThat(OAuthClient.location(loggedIn)).contains("/oauth2/authorize?", "nonce=first");
        assertThat(OAuthClient.location(other)).contains("/oauth2/authorize?", "nonce=second");
    }

    @Test
    void resetsAForgottenPassword() {
        String phone = somePhone();
        String first = requestCode("/login/sign-up", phone);
        browser.submit("/login/sign-up", form(phone, first, SimulatedServices.code(first), IdentityFixtures.PASSWORD));

        String codeId = requestCode("/login/password", phone);
        browser.submit("/login/password", form(phone, codeId, SimulatedServices.code(codeId), "another long password"));

        assertThat(new OAuthClient(api.base()).login("pages", phone, IdentityFixtures.PASSWORD))
                .isEmpty();
        assertThat(new OAuthClient(api.base()).login("pages", phone, "another long password"))
                .isNotEmpty();
    }

    @Test
    void showsAnErrorForAnInvalidContact() {
        assertThat(browser.submit("/login/sign-up", Map.of("contact", "nobody")).body())
                .contains("不是手机号");
    }

    @Test
    void remembersTheChosenLanguage() {
        String chinese = browser.page("/login").body();
        String english = browser.page("/login?lang=en").body();

        assertThat(chinese).contains("<html lang=\"zh-CN\">", "登录").doesNotContain("Log in", "[[", "{{");
        assertThat(english).contains("<html lang=\"en\">", "Log in").doesNotContain("登录", "[[", "{{");
        assertThat(browser.page("/logout").body()).contains("Log out on all devices");
    }

    @Test
    void usesNoScriptsOrInlineStyles() {
        HttpResponse<String> page = browser.page("/login");

        assertThat(page.headers().firstValue("Content-Security-Policy"))
                .hasValueSatisfying(policy ->
                        assertThat(policy).contains("default-src 'none'").doesNotContain("unsafe"));
        assertThat(page.body()).doesNotContain("<script", "style=", "<style");
        for (String file : new String[] {"/login/look.css", "/login/mark.svg"}) {
            assertThat(page.body()).contains(file);
            assertThat(browser.page(file).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void keepsALoginSessionForAMonth() {
        IdentityFixtures.User user = new IdentityFixtures(api).user();

        HttpResponse<String> loggedIn = browser.submitLogin(user.username(), IdentityFixtures.PASSWORD);

        assertThat(loggedIn.headers().allValues("Set-Cookie"))
                .anySatisfy(cookie -> assertThat(cookie).contains("YIKE_LOGIN=", "Max-Age=2592000", "HttpOnly"));
    }

    @Test
    void logsOutOnEveryDeviceAtOnce() {
        IdentityFixtures.User user = new IdentityFixtures(api).user();
        OAuthClient phone = new OAuthClient(api.base());
        phone.submitLogin(user.username(), IdentityFixtures.PASSWORD);
        browser.submitLogin(user.username(), IdentityFixtures.PASSWORD);
        assertThat(OAuthClient.location(phone.get(phone.authorize("pages", true))))
                .contains("code=");

        browser.submit("/logout", Map.of("everywhere", "yes"));

        assertThat(OAuthClient.location(phone.get(phone.authorize("pages", true))))
                .contains("/login?");
    }

    /// The logout also revokes the access tokens, through the list that the gateway polls.
    @Test
    void revokesOnlyThisBrowsersTokensAtLogout() throws ParseException {
        IdentityFixtures.User user = new IdentityFixtures(api).user();
        OAuthClient phone = new OAuthClient(api.base());
        String here =
                browser.redeem("pages", browser.login("pages", user.username())).refreshToken();
        String there =
                phone.redeem("pages", phone.login("pages", user.username())).refreshToken();
        var again = browser.refresh("pages", OAuthClient.PAGES_SECRET, here);

        browser.submit("/logout", Map.of());

        assertThat(browser.refresh("pages", OAuthClient.PAGES_SECRET, again.refreshToken())
                        .error())
                .isEqualTo("invalid_grant");
        assertThat(api.get("/v1/ended-tokens").body())
                .contains(String.valueOf(again.claims().get("sid")))
                .doesNotContain(user.id());
        assertThat(phone.refresh("pages", OAuthClient.PAGES_SECRET, there).status())
                .isEqualTo(200);
    }

    /// The gateway calls this route at a logout from the web apps, even if the browser never opens the logout page.
    @Test
    void endsTheLoginOfTheBrowserThatASignInCameFrom() throws ParseException {
        IdentityFixtures.User user = new IdentityFixtures(api).user();
        OAuthClient phone = new OAuthClient(api.base());
        phone.login("pages", user.username());
        var signIn = browser.redeem("pages", browser.login("pages", user.username()));

        int status = api.as(new Caller(user.id(), "pages", Set.of(), Set.of()))
                .delete("/v1/users/" + user.id() + "/sign-ins/"
                        + signIn.claims().get("sid"))
                .status();

        assertThat(status).isEqualTo(204);
        assertThat(OAuthClient.location(browser.get(browser.authorize("pages", true))))
                .contains("/login?");
        assertThat(OAuthClient.location(phone.get(phone.authorize("pages", true))))
                .contains("code=");
    }

    /// A user who logged in with a second browser can still log out in the first.
    @Test
    void logsOutThroughOpenIdConnectAfterALoginInAnotherBrowser() {
        IdentityFixtures.User user = new IdentityFixtures(api).user();
        browser.login("pages", user.username());
        OAuthClient phone = new OAuthClient(api.base());
        phone.login("pages", user.username());
        var here = browser.redeem(
                "pages",
                OAuthClient.parameter(OAuthClient.location(browser.get(browser.authorize("pages", true))), "code"));

        var out = browser.page(
                "/connect/logout?id_token_hint=" + here.body().path("id_token").asString());

        assertThat(out.statusCode()).as(out.body()).isEqualTo(302);
        assertThat(OAuthClient.location(browser.get(browser.authorize("pages", true))))
                .contains("/login?");
    }

    @Test
    void showsTheFormAgainAfterTheSessionExpires() {
        HttpResponse<String> late =
                browser.post("/login?" + destinationQuery(browser), Map.of("username", "a", "password", "b"));

        assertThat(OAuthClient.location(late)).contains("/login?again&", "client_id=pages");
    }

    /// Starts an authorization request, and returns the query of the login page to which it redirects.
    private static String destinationQuery(OAuthClient browser) {
        String login = OAuthClient.location(browser.get(browser.authorize("pages", true)));
        assertThat(login).contains("/login?");
        return login.substring(login.indexOf('?') + 1);
    }

    private String follow(HttpResponse<String> page, String link) {
        Matcher address =
                Pattern.compile("href=\"([^\"]+)\"[^>]*>" + link + "<").matcher(page.body());
        assertThat(address.find()).isTrue();
        return browser.page(String.valueOf(address.group(1)).replace("&amp;", "&"))
                .body();
    }

    private String requestCode(String path, String contact) {
        String next = OAuthClient.location(browser.submit(path, Map.of("contact", contact)));
        Matcher codeId = CODE_ID.matcher(browser.page(next).body());
        assertThat(codeId.find()).isTrue();
        return String.valueOf(codeId.group(1));
    }

    private static Map<String, String> form(String contact, String codeId, String code, String password) {
        return Map.of("codeId", codeId, "code", code, "password", password, "username", contact, "name", "林");
    }

    private static String somePhone() {
        return "+861" + (3_000_000_000L + ThreadLocalRandom.current().nextLong(1_000_000_000L));
    }
}
