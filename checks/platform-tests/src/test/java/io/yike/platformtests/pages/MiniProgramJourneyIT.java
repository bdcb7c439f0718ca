package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.platformtests.pages.OneOrderIT.press;
import static io.yike.platformtests.pages.ShoppingJourneyIT.button;
import static io.yike.platformtests.pages.ShoppingJourneyIT.link;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import io.yike.pages.Browsers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An operator downloads the mini program, and residents use it. Its screens are saved in `target/mini-program`.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MiniProgramJourneyIT {

    private static final Path OUTPUT = Path.of("target", "mini-program");
    private static final Path PROJECT = OUTPUT.resolve("project.zip");
    private static final String LOG_IN = "Use my phone number";

    private static final String PUBLISH_TERMS = """
            version => fetch('/v1/legal-documents', {
              method: 'PUT',
              headers: { 'Content-Type': 'application/json', 'X-Yike-Page': '1', 'If-Match': `"${version}"` },
              body: JSON.stringify({ texts: [{ language: 'en', terms: 'See https://law.example', privacy: 'Private' }] }),
            }).then(response => response.ok)""";

    private RunningDemo demo;

    @BeforeAll
    void downloadTheProject() throws Exception {
        demo = RunningDemo.inWeChat();
        Page console = demo.visit("operator", 1440, "en-GB");
        go(console, "/city/?view=setup");
        console.waitForDownload(() -> link(console, "Download the project").click())
                .saveAs(PROJECT);
        inspect(console, "console");
        int version = Api.get(console, "/v1/branding").path("legalVersion").asInt(0);
        assertThat(console.evaluate(PUBLISH_TERMS, version)).isEqualTo(true);
        until(() -> Api.get(console, "/city.json").at("/brand/legalVersion").asInt(0) > version);
    }

    @AfterEach
    void closeWindows() {
        demo.closeWindows();
        assertThat(demo.browserErrors()).isEmpty();
    }

    @AfterAll
    void stop() throws Exception {
        demo.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void opensAStoreLogsInPaysCollectsAndGetsARefund(boolean reloads) throws IOException {
        Page clerk = demo.visit("clerk?alone", 1024, "en-GB");
        String storeId = Api.get(clerk, "/session").at("/parties/0").asString().replace("store:", "");
        String storeLink = SimulatedWeChat.linkTo("/resident/shop/?store=" + storeId);
        var weChat = new SimulatedWeChat(demo, PROJECT, reloads);
        Page phone = weChat.webView;

        weChat.open(storeLink);
        press(phone, "Share");
        assertThat(phone.locator("dialog")).containsText("top right");
        inspect(phone, "share");
        assertThat(weChat.share().path("path").asString()).isEqualTo(storeLink);
        assertThat(weChat.share().path("title").asString())
                .contains(phone.locator("dialog h2").innerText());
        phone.keyboard().press("Escape");

        phone.getByRole(AriaRole.SEARCHBOX).fill("jasmine tea");
        assertThat(phone.locator(".wares h2").last()).hasText("Results");
        press(phone, "Jasmine tea");
        phone.locator("dialog button.big").click();
        assertThat(phone.locator("dialog")).hasCount(0);
        button(phone, "Check out").click();
        assertThat(button(phone, LOG_IN)).isVisible();
        inspect(phone, "login");
        startLogin(phone);
        weChat.deliver(weChat.verifyPhone());
        button(phone, "Use a sample address").click();
        phone.getByLabel("Recipient").fill("Lin");
        assertThat(phone.locator("input[type=tel]")).not().isEmpty();
        press(phone, "Save address");
        press(phone, "Pickup");

        String order = "/v1/orders/" + pay(weChat, reloads);
        handOver(clerk, phone, order);
        until(() -> lastTrade(phone).path("shipments").size() == 1);

        JsonNode refund = Api.post(clerk, order + "/refunds", Map.of("reason", "item_damaged", "fault", "store"));
        assertThat(refund.has("refundId")).as(refund.toString()).isTrue();
        until(() -> Api.get(phone, order + "/checkouts")
                .at("/items/0/refunds/0/state")
                .asString("")
                .equals("done"));
        phone.reload();
        assertThat(phone.locator("main")).containsText("was refunded");
        inspect(phone, "refunded");
        JsonNode trade = lastTrade(phone);
        assertThat(trade.at("/refunds/0/amount")).isEqualTo(trade.at("/order/amount"));
        assertThat(trade.path("shipments")).hasSize(1);
    }

    @Test
    void logsNobodyInWithAForwardedResult() throws IOException {
        SimulatedWeChat sender = atTheLogin();
        SimulatedWeChat friend = atTheLogin();
        startLogin(sender.webView);
        String result = sender.verifyPhone();
        startLogin(friend.webView);

        friend.deliver(friend.webView.url() + result.substring(result.indexOf('#')));
        friend.webView.waitForFunction("() => !location.hash");
        friend.goBackFrom("account");

        assertThat(button(friend.webView, LOG_IN)).isEnabled();
        inspect(friend.webView, "login-with-password");
        // The code is still unused.
        sender.deliver(result);
        sender.webView.waitForURL("**/resident/me/");
    }

    @Test
    void opensTheMapAndOffersNoFilesOrOtherSites() throws IOException {
        SimulatedWeChat weChat = atTheLogin();
        Page phone = weChat.webView;
        startLogin(phone);
        weChat.deliver(weChat.verifyPhone());
        phone.locator("a[href='#/data']").click();
        assertThat(phone.locator("main")).containsText("cannot save files");
        assertThat(phone.locator("[aria-labelledby=file] button")).isHidden();
        inspect(phone, "export");

        go(phone, "/legal/#terms");
        assertThat(phone.locator("main")).containsText("law.example");
        assertThat(link(phone, "law.example").or(button(phone, "Print"))).hasCount(0);
        inspect(phone, "terms");

        JsonNode centre = Api.get(phone, "/city.json").path("centre");
        go(phone, "/resident/nearby/?lat=" + centre.path("lat") + "&lng=" + centre.path("lng"));
        press(phone, "Navigate");
        inspect(phone, "directions");
        double latitude = centre.path("lat").asDouble();
        assertThat(weChat.shownPlace().path("latitude").asDouble()).isBetween(latitude - 0.1, latitude + 0.1);
    }

    @Test
    void leavesTheOrdinaryBrowserOfWeChatAlone() throws IOException {
        Page browser = SimulatedWeChat.window(demo, SimulatedWeChat.BROWSER);
        browser.navigate(demo.data()
                .findRunning("gateway|services")
                .orElseThrow()
                .resolve("/legal/")
                .toString());
        assertThat(button(browser, "Print")).isVisible();

        go(browser, "/login");
        assertThat(button(browser, "Log in")).isVisible();
        assertThat(button(browser, LOG_IN)).hasCount(0);
    }

    /// Places the order, gives up the first payment, and completes the second. Returns the order's id.
    private static String pay(SimulatedWeChat weChat, boolean reloads) {
        Page phone = weChat.webView;
        button(phone, "Payment method").click();
        assertThat(phone.locator("dialog")).not().containsText("Alipay");
        phone.locator("dialog").getByText("WeChat Pay").click();
        button(phone, "Place order").click();
        weChat.identifyPayer();
        weChat.cancelPayment();
        if (reloads) {
            press(phone, "Open again");
        } else {
            assertThat(phone.locator("main")).containsText("You have not paid yet");
            inspect(phone, "payment");
            button(phone, "Pay ¥").click();
        }
        weChat.pay();
        return ShoppingJourneyIT.placedOrder(phone);
    }

    private static void handOver(Page clerk, Page phone, String order) {
        Locator card = clerk.locator("article", new Page.LocatorOptions().setHasText("Jasmine tea"));
        button(card, "Accept").first().click();
        card.getByText("Ready", new Locator.GetByTextOptions().setExact(true)).click();
        until(() -> Api.get(phone, order).path("state").asString().equals("ready"));
        String code = phone.locator(".digits").first().innerText().replaceAll("\\D", "");
        JsonNode collected = Api.post(clerk, order + "/collect", Map.of("code", code));
        assertThat(collected.has("state")).as(collected.toString()).isTrue();
    }

    private SimulatedWeChat atTheLogin() throws IOException {
        var weChat = new SimulatedWeChat(demo, PROJECT, false);
        weChat.open(SimulatedWeChat.linkTo("/session/start?to=/resident/me/"));
        return weChat;
    }

    private static void startLogin(Page phone) {
        phone.getByLabel("I have read and accept").check();
        press(phone, LOG_IN);
    }

    private JsonNode lastTrade(Page page) throws IOException {
        URI trades = demo.data().findRunning("payment-provider").orElseThrow().resolve("/trades");
        var key = RequestOptions.create().setHeader("Authorization", "Bearer " + demo.providerKey());
        return JsonMapper.shared()
                .readTree(page.request().get(trades.toString(), key).text())
                .path("trades")
                .valueStream()
                .filter(trade ->
                        !trade.at("/order/miniProgramPayer").asString("").isEmpty())
                .toList()
                .getLast();
    }

    private static void inspect(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(OUTPUT.resolve(name + ".png")));
        assertThat(Browsers.obstacles(page)).as(name).isEmpty();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofMinutes(1))
                .until(condition);
    }

    private static void go(Page page, String path) {
        page.navigate(URI.create(page.url()).resolve(path).toString());
    }
}
