package io.yike.platformtests.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.WaitUntilState;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The WeChat app on one phone. One window is the web view, and another runs the scripts of the downloaded mini
/// program.
final class SimulatedWeChat {

    static final String BROWSER = "Mozilla/5.0 (Linux; Android 14) Mobile MicroMessenger/8.0.50";

    private static final String BRIDGE = """
            window.WeixinJSBridge = { invoke: (api, call, done) =>
              sendToShell(JSON.stringify({ api, ...call })).then(() => done({ err_msg: `${api}:ok` })) }""";

    final Page webView;

    private final Page shell;
    private final URI simulators;
    private final boolean reloads;
    private final String phone = "139" + (10_000_000 + Math.floorMod(System.nanoTime(), 90_000_000));
    private final List<String> requestedPages = new ArrayList<>();
    private final List<JsonNode> messages = new ArrayList<>();

    /// @param reloads whether the web view reloads its page when only the fragment changes
    SimulatedWeChat(RunningDemo demo, Path project, boolean reloads) throws IOException {
        this.reloads = reloads;
        simulators = demo.data().findRunning("payment-provider").orElseThrow();
        shell = demo.open(URI.create("about:blank"), 390, "en-GB");
        shell.evaluate(Files.readString(Path.of("src/test/resources/mini-program-runtime.js")), unzip(project));
        webView = window(demo, BROWSER + " miniProgram");
        webView.addInitScript(BRIDGE);
        webView.exposeFunction("sendToShell", arguments -> {
            JsonNode call = JsonMapper.shared().readTree((String) arguments[0]);
            return switch (call.path("api").asString() + " " + call.path("name").asString("")) {
                case "invokeMiniProgramAPI navigateTo" ->
                    requestedPages.add(call.at("/arg/url").asString());
                case "invokeMiniProgramAPI postMessage" -> messages.add(call.path("arg"));
                default -> throw new IllegalArgumentException("A web view may not call " + call);
            };
        });
    }

    /// Opens a window without service workers, as on an iPhone. They would not send its user agent.
    static Page window(RunningDemo demo, String userAgent) {
        Page page = demo.open(URI.create("about:blank"), 390, "en-GB");
        var override = new JsonObject();
        override.addProperty("userAgent", userAgent);
        override.addProperty("acceptLanguage", "en-GB");
        page.context().newCDPSession(page).send("Emulation.setUserAgentOverride", override);
        page.addInitScript("delete Navigator.prototype.serviceWorker");
        return page;
    }

    static String linkTo(String path) {
        return "/pages/web/web?path=" + URLEncoder.encode(path, UTF_8);
    }

    void open(String link) {
        shell.evaluate("link => shell.open(link)", link);
        webView.navigate(source());
    }

    /// Returns the card that a friend receives.
    JsonNode share() {
        shell.evaluate(
                "data => shell.top().rememberTitle({ detail: { data: JSON.parse(data) } })", messages.toString());
        return JsonMapper.shared()
                .valueToTree(
                        shell.evaluate("webViewUrl => shell.top().onShareAppMessage({ webViewUrl })", webView.url()));
    }

    /// Taps the phone number button, and returns the URL with the result, which the web view has not received yet.
    String verifyPhone() {
        awaitNativePage("account");
        shell.evaluate("code => shell.top().usePhone({ detail: { code } })", code("phone"));
        return source();
    }

    void goBackFrom(String nativePage) {
        awaitNativePage(nativePage);
        shell.evaluate("shell.top().back()");
        deliver(source());
    }

    void identifyPayer() {
        awaitNativePage("account");
        shell.evaluate("code => shell.calls.login.success({ code })", code("login"));
        deliver(source());
    }

    void cancelPayment() {
        awaitNativePage("pay");
        shell.evaluate("shell.calls.requestPayment.fail({ errMsg: 'requestPayment:fail cancel' })");
        deliver(source());
    }

    /// Pays at the simulator, which checks the signature.
    void pay() {
        awaitNativePage("pay");
        JsonNode result = post(
                "/mini-program/request-payment",
                Objects.requireNonNull(shell.evaluate("JSON.stringify(shell.calls.requestPayment)")));
        assertThat(result.path("errMsg").asString()).isEqualTo("requestPayment:ok");
        shell.evaluate("shell.calls.requestPayment.success()");
        deliver(source());
    }

    JsonNode shownPlace() {
        awaitNativePage("map");
        return JsonMapper.shared().readTree((String) shell.evaluate("JSON.stringify(shell.calls.openLocation)"));
    }

    void deliver(String url) {
        if (reloads) {
            webView.evaluate("url => history.pushState(null, '', url)", url);
            webView.reload(new Page.ReloadOptions().setWaitUntil(WaitUntilState.COMMIT));
        } else {
            webView.evaluate("url => location.assign(url)", url);
        }
    }

    private void awaitNativePage(String name) {
        webView.waitForCondition(() -> !requestedPages.isEmpty());
        assertThat(requestedPages).singleElement().asString().startsWith("/pages/" + name + "/");
        shell.evaluate("url => shell.open(url)", requestedPages.removeFirst());
    }

    private String source() {
        return (String) Objects.requireNonNull(shell.evaluate("shell.top().data.src"));
    }

    private String code(String kind) {
        return post(
                        "/wxa/demo/codes",
                        Map.of("appid", Objects.requireNonNull(shell.evaluate("shell.app")), "phone", phone))
                .path(kind)
                .asString();
    }

    private JsonNode post(String path, Object body) {
        var options = RequestOptions.create().setData(body);
        return JsonMapper.shared()
                .readTree(shell.request()
                        .post(simulators.resolve(path).toString(), options)
                        .text());
    }

    private static Map<String, String> unzip(Path project) throws IOException {
        var files = new HashMap<String, String>();
        try (var zip = new ZipInputStream(Files.newInputStream(project))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put("/" + entry.getName(), new String(zip.readAllBytes(), UTF_8));
            }
        }
        return files;
    }
}
