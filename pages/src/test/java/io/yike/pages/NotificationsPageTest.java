package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Users turn notifications on and off, and the service workers show them.
class NotificationsPageTest extends PageTest {

    private static final String PREFERENCES = "/v1/me/notification-preferences";
    private static final String SUBSCRIPTIONS = "/v1/me/push-subscriptions";

    /// A real subscription would call the browser maker's push service. The service worker is real.
    private static final String PUSH_SERVICE = """
            Object.defineProperty(Notification, 'permission', { get: () => localStorage.permission ?? 'default' });
            Notification.requestPermission = async () => (localStorage.permission = 'granted');
            ServiceWorkerRegistration.prototype.getNotifications = async () => [];
            const subscription = {
              options: { applicationServerKey: new Uint8Array([4, 0, 0]).buffer },
              toJSON: () => ({ endpoint: 'endpoint', keys: { p256dh: 'key', auth: 'secret' } }),
              unsubscribe: async () => localStorage.removeItem('subscribed'),
            };
            PushManager.prototype.getSubscription = async () => (localStorage.subscribed ? subscription : null);
            PushManager.prototype.subscribe = async () => { localStorage.subscribed = 1; return subscription; };
            """;

    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();

    @BeforeEach
    void prepare() {
        platform.city.set(FakeCity.PORTO);
        platform.stubs.put("GET " + PREFERENCES, _ -> preferences(List.of()));
        platform.stubs.put("PUT " + PREFERENCES, body -> {
            sent.add(body);
            return preferences(body.getOrDefault("disabled", List.of()));
        });
        platform.stubs.put("PUT " + SUBSCRIPTIONS, body -> {
            sent.add(body);
            return Map.of("subscriptionId", "7", "userId", platform.party == null ? "store" : "resident");
        });
        platform.stubs.put("DELETE " + SUBSCRIPTIONS + "/7", _ -> Map.of());
        platform.stubs.put("GET /v1/me/wechat", _ -> Map.of("available", true));
        platform.stubs.put("GET /v1/mandates", _ -> Map.of("items", List.of()));
    }

    @Test
    void aResidentTurnsPushOnAndSmsOffAndLogoutEndsTheSubscription() {
        platform.party = "resident:1";
        Page page = open("/resident/me/", 390);

        press(page, "Turn on for this device");
        assertThat(page.getByText("This device shows notifications")).isVisible();
        press(page, "Turn off: SMS");
        assertThat(page.getByLabel("Turn on: SMS")).isEnabled();

        assertThat(Browsers.obstacles(page)).isEmpty();
        assertThat(sent)
                .containsExactly(
                        Map.of(
                                "app",
                                "resident",
                                "endpoint",
                                "endpoint",
                                "p256dh",
                                "key",
                                "auth",
                                "secret",
                                "language",
                                "en"),
                        Map.of("disabled", List.of("sms")));

        press(page, "Log out");
        platform.waitFor("POST /session/end");
        assertThat(platform.requests).containsSubsequence("DELETE " + SUBSCRIPTIONS + "/7", "POST /session/end");
    }

    @Test
    void aClerkGetsAWorkerAndTheNextUserOfTheDeviceGetsNoneOfTheirMessages() {
        Page page = open("/store/#/settings", 1280);

        press(page, "Turn on for this device");
        assertThat(page.getByText("This device shows notifications")).isVisible();

        assertThat(page.getByText("open this page in WeChat")).isVisible();
        assertThat(page.getByLabel("Turn off: SMS")).isHidden();
        assertThat(page.evaluate("navigator.serviceWorker.ready.then(ready => ready.active.scriptURL)"))
                .isEqualTo(platform.uri() + "/store/worker.js");

        platform.party = "resident:1";
        page.navigate(platform.uri() + "/resident/me/");
        page.waitForCondition(() ->
                page.evaluate("!localStorage.subscribed && !localStorage.push").equals(true));
    }

    @Test
    void aClerkVerifiesAnEmailAddress() {
        platform.stubs.put("GET /v1/me/staff-email", _ -> Map.of("available", true));
        platform.stubs.put("POST /v1/codes", _ -> Map.of("codeId", "c1"));
        platform.stubs.put("PUT /v1/me/staff-email", body -> {
            sent.add(body);
            platform.stubs.put("GET /v1/me/staff-email", _ -> Map.of("available", true, "address", "ana@example.org"));
            return Map.of();
        });
        Page page = open("/store/#/settings", 390);

        press(page, "Add: Email");
        page.locator("[name=address]").fill("ana@example.org");
        press(page, "Send code");
        page.getByLabel("Verification code").fill("482 913");
        page.locator("[name=currentPassword]").fill("my password ");
        screenshot(page, "staff-email", true);
        press(page, "Confirm address");

        assertThat(page.getByText("Remove address")).isVisible();
        assertThat(page.getByLabel("Turn off: Email")).isVisible();
        assertThat(sent).containsExactly(Map.of("codeId", "c1", "code", "482913", "currentPassword", "my password "));
    }

    @Test
    void everyAppHasAManifestAndAWorkerThatShowsNotifications() throws IOException {
        for (String app : List.of("resident", "store", "courier", "keeper")) {
            Path folder = Path.of("www", app);
            JsonNode manifest = JsonMapper.shared().readTree(Files.readString(folder.resolve("app.webmanifest")));

            assertThat(manifest.path("start_url").asString()).isEqualTo("/" + app + "/");
            assertThat(Path.of("www" + manifest.at("/icons/0/src").asString())).exists();
            assertThat(Files.readString(folder.resolve("worker.js"))).contains("'/shared/notifications/worker.js'");
            assertThat(Files.readString(folder.resolve("index.html"))).contains("/" + app + "/app.webmanifest");
        }
    }

    private Page open(String path, int width) {
        Page page = browsers.open(platform.uri() + "/icon.svg", width, "en-GB");
        page.addInitScript(PUSH_SERVICE);
        page.navigate(platform.uri() + path);
        return page;
    }

    private static Map<String, Object> preferences(Object disabled) {
        return Map.of("available", List.of("push", "wechat", "sms", "email"), "disabled", disabled, "pushKey", "BAAA");
    }
}
