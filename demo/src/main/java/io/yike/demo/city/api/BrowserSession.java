package io.yike.demo.city.api;

import io.yike.cli.ClientCredentials;
import java.io.IOException;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A user's session at the gateway, opened through the login page as a browser does.
public final class BrowserSession {

    private static final String COOKIE = "yike";
    private static final int ATTEMPTS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Pattern CSRF_FIELD = Pattern.compile("<input[^>]*name=\"_csrf\"[^>]*>");
    private static final Pattern VALUE = Pattern.compile("value=\"([^\"]*)\"");

    private final URI gateway;
    private final String cookie;

    private BrowserSession(URI gateway, String cookie) {
        this.gateway = gateway;
        this.cookie = cookie;
    }

    /// Like [#open], but retries, because a login can time out while the services warm up.
    public static BrowserSession openWithRetry(URI gateway, ClientCredentials login)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return open(gateway, login);
            } catch (IOException failure) {
                if (attempt == ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    /// Logs in with a user name and a password.
    public static BrowserSession open(URI gateway, ClientCredentials login) throws IOException, InterruptedException {
        var cookies = new CookieManager();
        try (var browser = HttpClient.newBuilder()
                .cookieHandler(cookies)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(TIMEOUT)
                .build()) {
            var page = browser.send(
                    page(gateway.resolve("/session/start?to=/")).build(), HttpResponse.BodyHandlers.ofString());
            var form = "username=%s&password=%s&_csrf=%s"
                    .formatted(
                            encoded(login.clientId()), encoded(login.clientSecret()), encoded(csrfToken(page.body())));
            browser.send(
                    page(page.uri())
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .POST(HttpRequest.BodyPublishers.ofString(form))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        }
        return cookies.getCookieStore().getCookies().stream()
                .filter(cookie -> cookie.getName().equals(COOKIE))
                .map(HttpCookie::getValue)
                .findFirst()
                .map(value -> new BrowserSession(gateway, COOKIE + "=" + value))
                .orElseThrow(() -> new IOException("the login page rejected the credentials"));
    }

    /// The session cookie, as `name=value`.
    public String cookie() {
        return cookie;
    }

    /// Reads from the API as the user's page does.
    public JsonNode get(String path) throws IOException, InterruptedException {
        return send(path, HttpRequest.newBuilder());
    }

    /// Calls the API as the user's page does.
    public JsonNode post(String path, Object body) throws IOException, InterruptedException {
        return send(
                path,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", UUID.randomUUID().toString())
                        .POST(HttpRequest.BodyPublishers.ofString(
                                JsonMapper.shared().writeValueAsString(body))));
    }

    private JsonNode send(String path, HttpRequest.Builder call) throws IOException, InterruptedException {
        var request = call.uri(gateway.resolve(path))
                .timeout(TIMEOUT)
                .header("Cookie", cookie)
                .header("X-Yike-Page", "1");
        return JsonMapper.shared().readTree(PlainHttp.read(request));
    }

    private static HttpRequest.Builder page(URI uri) {
        return HttpRequest.newBuilder(uri).timeout(TIMEOUT).header("Accept", "text/html");
    }

    private static String csrfToken(String page) throws IOException {
        var field = CSRF_FIELD.matcher(page);
        var value = VALUE.matcher(field.find() ? Objects.toString(field.group()) : "");
        if (!value.find()) {
            throw new IOException("there is no login form");
        }
        return Objects.toString(value.group(1));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
