package io.yike.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.engines.TemporaryRedis;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// Tests the serving of the web apps, and browser sessions.
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@DirtiesContext
@Tag("extended")
class PagesTest {

    private static final String LARGE_JSON = "{\"items\": [" + "\"tea\", ".repeat(5000) + "\"milk\"]}";
    private static final LoginServer IDENTITY = new LoginServer();
    private static final Upstream SERVICE = new Upstream();
    private static final int REDIS_PORT = TemporaryRedis.start().port();
    private static final String PUBLIC_URL = "http://127.0.0.1:8080";
    private static final Path STREETS = Path.of("target", "streets.geojson");

    @LocalServerPort
    private int port;

    @Autowired
    private ReactiveStringRedisTemplate redis;

    private GatewayClient browser;

    @DynamicPropertySource
    static void addresses(DynamicPropertyRegistry properties) {
        for (String setting : settings()) {
            int end = setting.indexOf('=');
            properties.add(setting.substring(0, end), () -> setting.substring(end + 1));
        }
    }

    private static List<String> settings() {
        String deadIdentity = Upstream.refusingUri();
        return List.of(
                "YIKE_ISSUER_URI=" + Issuer.NAME,
                "YIKE_PUBLIC_URL=" + PUBLIC_URL,
                "YIKE_PAGES_CLIENT_SECRET=secret",
                "YIKE_CHECKOUT_WAYS=wechat_jsapi,alipay_wap",
                "YIKE_CHECKOUT_PAYEE=store",
                "YIKE_PAGES_HELP_PHONE=+862112345",
                "YIKE_STREETS=" + STREETS,
                "YIKE_OBJECTS_PUBLIC_ENDPOINT=https://photos.example.com/bucket",
                "YIKE_JWK_SET_URI=" + deadIdentity + "/oauth2/jwks",
                "YIKE_REDIS_URL=redis://127.0.0.1:" + REDIS_PORT,
                "YIKE_IDENTITY_SERVICE_URIS=" + deadIdentity + "," + IDENTITY.uri(),
                "YIKE_STORE_SERVICE_URIS=" + SERVICE.uri(),
                "YIKE_BOOKING_SERVICE_URIS=" + SERVICE.uri(),
                "YIKE_ORDER_SERVICE_URIS=" + SERVICE.uri());
    }

    @BeforeEach
    void prepare() {
        browser = new GatewayClient(port);
        SERVICE.reset();
        IDENTITY.expiresIn = 900;
    }

    @Test
    void servesNothingOfAMiniProgramInACityWithoutOne() {
        GatewayClient.Response page =
                browser.with("User-Agent", "MicroMessenger/8.0 miniProgram").get("/resident/");

        assertThat(page.body()).doesNotContain("mini-program", "miniProgram");
        assertThat(page.header("Content-Security-Policy")).doesNotContain("weixin");
        assertThat(browser.get("/mini-program.zip").status()).isEqualTo(404);
    }

    @Test
    void logsInAtTheIssuerAndReplacesTheCookieWithAToken() {
        GatewayClient clerk = logIn("/store/");

        GatewayClient.Response person = clerk.get("/session");
        clerk.get("/v1/orders");

        assertThat(person.json().path("subject").asString()).isEqualTo("anna");
        assertThat(person.json().path("roles").get(0).asString()).isEqualTo("store");
        assertThat(person.json().path("timeZone").asString()).isEqualTo("Asia/Shanghai");
        assertThat(person.json().path("helpPhone").asString()).isEqualTo("+862112345");
        assertThat(person.json().path("ways").toString()).isEqualTo("[\"wechat_jsapi\",\"alipay_wap\"]");
        assertThat(person.json().path("ownWays").toString()).isEqualTo("[\"alipay_wap\"]");
        assertThat(SERVICE.requests().getFirst().header("Authorization")).startsWith("Bearer ey");
        assertThat(SERVICE.requests().getFirst().header("Cookie")).isEmpty();
    }

    @Test
    void aShortLinkOpensAPageThatIsNamedForLinkPreviews() {
        String id = "0199b3a0-0000-7000-8000-00000000000a";
        String store = browser.get("/s/AZmzoAAAcACAAAAAAAAACg?from=timeline").header("Location");
        String festival = browser.get("/f/AZmzoAAAcACAAAAAAAAACg").header("Location");
        assertThat(List.of(store, festival))
                .containsExactly("/resident/shop/?store=" + id, "/resident/festival/?id=" + id);
        assertThat(browser.get("/s/AZmzoAAAcACAAAAAAAAACg/qr.svg").header("Content-Type"))
                .isEqualTo("image/svg+xml");
        assertThat(browser.get("/s/AZmzoAAAcACAAAAAAAAACg").header("Cache-Control"))
                .startsWith("max-age=");
        assertThat(browser.get("/s/AZmzo").status()).isEqualTo(404);

        SERVICE.respondWith(503, "application/json", "{}");
        assertThat(browser.get(store).body()).contains("shop.js").doesNotContain("og:title");

        SERVICE.respondWith(
                200, "application/json", "{\"name\": \"阿芳 <$1>\", \"address\": \"\\\"Gate\\\" 2\", \"openNow\": true}");
        for (String page : List.of(store, festival)) {
            assertThat(browser.get(page).body())
                    .contains("<title>阿芳 &lt;$1&gt;</title>", "content=\"&quot;Gate&quot; 2\"");
        }
        assertThat(SERVICE.requests())
                .extracting(Upstream.ReceivedRequest::path)
                .contains("/v1/sellers/" + id, "/v1/facilities/" + id);
    }

    @Test
    void requiresThePageHeaderForChangesWithACookie() {
        GatewayClient clerk = logIn("/");

        GatewayClient.Response foreign = clerk.post("/v1/orders", new byte[0]);
        GatewayClient.Response ours = clerk.with("X-Yike-Page", "1").post("/v1/orders", new byte[0]);

        assertThat(foreign.status()).isEqualTo(403);
        assertThat(ours.status()).isEqualTo(200);
        assertThat(SERVICE.requests()).hasSize(1);
    }

    /// A refresh token works once, and a page that resumes sends all its requests at once.
    @Test
    void renewsATokenOnceForAllRequestsAtAllGateways() throws Exception {
        IDENTITY.expiresIn = 0;
        GatewayClient clerk = logIn("/");
        IDENTITY.expiresIn = 900;
        int before = IDENTITY.renewals();
        String[] arguments = Stream.concat(Stream.of("server.port=0"), settings().stream())
                .map(setting -> "--" + setting)
                .toArray(String[]::new);
        try (var other = new SpringApplicationBuilder(GatewayApplication.class)
                        .initializers(PagesTest::useOwnEventLoops)
                        .run(arguments);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            GatewayClient elsewhere =
                    clerk.at(Integer.parseInt(other.getEnvironment().getRequiredProperty("local.server.port")));
            List<Future<Integer>> answers = IntStream.range(0, 10)
                    .mapToObj(number -> threads.submit(() -> (number % 2 == 0 ? clerk : elsewhere)
                            .get("/v1/orders")
                            .status()))
                    .toList();

            for (Future<Integer> answer : answers) {
                assertThat(answer.get()).isEqualTo(200);
            }
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .as("the first gateway's event loops")
                .anyMatch(thread -> thread.getName().startsWith("reactor-http-"));
        assertThat(IDENTITY.renewals() - before).isEqualTo(1);
        assertThat(SERVICE.requests())
                .hasSize(10)
                .allSatisfy(
                        request -> assertThat(request.header("Authorization")).startsWith("Bearer "));
    }

    @Test
    void endsAllSessionsAtALogoutOnAllDevices() {
        GatewayClient clerk = logIn("/");
        GatewayClient other = logIn("/");

        GatewayClient.Response ended = clerk.with("X-Yike-Page", "1").post("/session/end?everywhere=1", new byte[0]);

        assertThat(IDENTITY.ended()).contains("DELETE /v1/users/anna/sign-ins");
        assertThat(ended.json().path("next").asString()).isEqualTo("/");
        assertThat(ended.header("Set-Cookie")).contains("Max-Age=0");
        assertThat(clerk.get("/session").status()).isEqualTo(401);
        assertThat(other.get("/v1/orders").status()).isEqualTo(401);
    }

    /// If the sign-in at identity-service survived a logout, the next login in that browser would need no
    /// password.
    @Test
    void confirmsALogoutOnlyAfterTheSignInHasEnded() {
        GatewayClient clerk = logIn("/").with("X-Yike-Page", "1");
        GatewayClient other = logIn("/");
        IDENTITY.isUnavailable = true;
        GatewayClient.Response tooEarly = clerk.post("/session/end", new byte[0]);
        IDENTITY.isUnavailable = false;

        GatewayClient.Response ended = clerk.post("/session/end", new byte[0]);

        assertThat(tooEarly.status()).isEqualTo(503);
        assertThat(ended.status()).isEqualTo(200);
        assertThat(IDENTITY.ended()).contains("DELETE /v1/users/anna/sign-ins/sign-in-of-anna");
        assertThat(clerk.get("/session").status()).isEqualTo(401);
        assertThat(other.get("/session").status()).isEqualTo(200);
    }

    /// The session can be lost while the sign-in remains, if Redis restarts empty.
    @Test
    void sendsABrowserWithoutASessionToTheLogoutPage() {
        GatewayClient.Response ended =
                browser.with("Cookie", "yike=gone").with("X-Yike-Page", "1").post("/session/end", new byte[0]);

        assertThat(ended.json().path("next").asString()).isEqualTo("/logout");
    }

    @Test
    void expiresTheCookiesOfTheOldestUnfinishedLogins() {
        String open = IntStream.range(0, 10)
                .mapToObj(number -> "yike-login-" + number + "=x")
                .collect(Collectors.joining("; "));

        GatewayClient.Response start = browser.with("Cookie", open).get("/session/start");

        assertThat(start.response().headers().allValues("Set-Cookie"))
                .filteredOn(cookie -> cookie.contains("Max-Age=0"))
                .extracting(cookie -> cookie.replaceAll("=.*", ""))
                .containsExactly("yike-login-0", "yike-login-1", "yike-login-2");
    }

    @Test
    void storesNoUsableCookieOrTokenInRedis() {
        GatewayClient clerk = logIn("/");
        assertThat(clerk.get("/session").status()).isEqualTo(200);

        List<String> keys =
                redis.keys("session:*").collectList().blockOptional().orElseThrow();

        assertThat(keys).isNotEmpty().allSatisfy(key -> {
            assertThat(browser.with("Cookie", "yike=" + key.substring("session:".length()))
                            .get("/session")
                            .status())
                    .isEqualTo(401);
            assertThat(redis.opsForValue().get(key).blockOptional().orElseThrow())
                    .doesNotContain("eyJhbGciOi", "anna");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"//elsewhere.example/", "https://elsewhere.example/", "/%5C%5Celsewhere.example%zz"})
    void redirectsToNoOtherHostAfterTheLogin(String page) {
        GatewayClient.Response start = browser.get("/session/start?to=" + page.replace("%", "%25"));
        IDENTITY.acceptLogin();

        assertThat(finish(start).header("Location")).isEqualTo(PUBLIC_URL + "/");
    }

    /// A stale login is caused by the back button or by a bookmark of the login page.
    @Test
    void redirectsAStaleLoginToTheHomePage() {
        GatewayClient.Response late = browser.get("/session/return?code=old&state=" + "x".repeat(43));

        assertThat(late.status()).isEqualTo(303);
        assertThat(late.header("Location")).isEqualTo(PUBLIC_URL + "/");
    }

    @Test
    void servesGzippedPagesWithAStrictPolicyAndImmutableAssets() throws IOException {
        HttpResponse<byte[]> page = browser.with("Accept-Encoding", "gzip")
                .raw(browser.with("Accept-Encoding", "gzip").request("/"), HttpResponse.BodyHandlers.ofByteArray());
        String html = new String(
                new GZIPInputStream(new ByteArrayInputStream(page.body())).readAllBytes(), StandardCharsets.UTF_8);

        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'self'")
                .contains("blob: https://photos.example.com https://*.photos.example.com;")
                .doesNotContain("unsafe");
        assertThat(page.headers().firstValue("Cache-Control")).contains("no-cache");
        assertThat(html).contains("/docs", "/health").doesNotContain("http://", "https://", "\"/0/");
        Matcher part = Pattern.compile("\"(/[0-9a-f]{16}/[^\"]+)\"").matcher(html);
        assertThat(part.find()).isTrue();
        assertThat(browser.get(Objects.requireNonNull(part.group(1))).header("Cache-Control"))
                .contains("immutable");
        assertThat(browser.get("/0/lib/lit/lit-html.js").header("Cache-Control"))
                .isEqualTo("no-cache");
        assertThat(browser.with(
                                "If-None-Match",
                                page.headers().firstValue("ETag").orElseThrow())
                        .get("/")
                        .status())
                .isEqualTo(304);
    }

    @Test
    void compressesLargeJsonAndKeepsItsETag() throws IOException {
        SERVICE.handleWith(exchange -> {
            exchange.getResponseHeaders().add("ETag", "\"7\"");
            Upstream.respond(exchange, 200, "application/json", LARGE_JSON);
        });
        GatewayClient program = browser.with("Accept-Encoding", "gzip");

        HttpResponse<byte[]> compressed =
                program.raw(program.request("/v1/products"), HttpResponse.BodyHandlers.ofByteArray());

        assertThat(compressed.headers().allValues("Vary")).contains("Accept-Encoding");
        assertThat(compressed.headers().firstValue("ETag")).contains("\"7\"");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed.body())).readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(LARGE_JSON);
        assertThat(browser.get("/v1/products").body()).isEqualTo(LARGE_JSON);
    }

    @Test
    void compressesNeitherSmallJsonNorDownloads() {
        GatewayClient program = browser.with("Accept-Encoding", "gzip");

        SERVICE.respondWith(200, "application/json", "{}");
        assertThat(program.get("/v1/products").body()).isEqualTo("{}");
        SERVICE.respondWith(200, "text/csv", LARGE_JSON);
        assertThat(program.get("/v1/products").body()).isEqualTo(LARGE_JSON);
    }

    @Test
    void compressesJsonOfUnknownLengthOnlyIfItIsLarge() throws IOException {
        GatewayClient program = browser.with("Accept-Encoding", "gzip");
        String larger = "[" + "\"tea\", ".repeat(500_000) + "1]";

        respondInChunks("{}");
        assertThat(program.get("/v1/products").body()).isEqualTo("{}");
        respondInChunks(larger);
        assertThat(browser.get("/v1/products").body()).isEqualTo(larger);
        try (var body = program.raw(program.request("/v1/products"), HttpResponse.BodyHandlers.ofInputStream())
                .body()) {
            assertThat(new GZIPInputStream(body)).hasContent(larger);
        }
    }

    private static void respondInChunks(String json) {
        SERVICE.handleWith(exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
        });
    }

    @Test
    void compressesNothingThatAnotherSiteCanRequestWithTheCookie() {
        GatewayClient clerk = logIn("/").with("Accept-Encoding", "gzip");
        SERVICE.respondWith(200, "application/json", LARGE_JSON);

        assertThat(clerk.get("/v1/orders").body()).isEqualTo(LARGE_JSON);
        assertThat(clerk.with("X-Yike-Page", "1").get("/v1/orders").header("Content-Encoding"))
                .isEqualTo("gzip");
    }

    @Test
    void onlyThePayingPageSendsItsOriginAndAllowsWeChatsBridge() {
        GatewayClient.Response paying = browser.get("/resident/pay/?order=1");
        GatewayClient.Response other = browser.get("/resident/order/");

        assertThat(paying.header("Referrer-Policy")).isEqualTo("strict-origin");
        assertThat(paying.header("Content-Security-Policy"))
                .startsWith(other.header("Content-Security-Policy"))
                .contains("frame-src weixin:");
        assertThat(other.header("Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(other.header("Content-Security-Policy")).doesNotContain("weixin");
    }

    @Test
    void letsWeChatPayFrameOnlyTheReceipt() {
        assertThat(browser.get("/wechat/receipt.html?out_trade_no=yo1").header("Content-Security-Policy"))
                .endsWith("frame-ancestors https://payapp.weixin.qq.com https://payapp.wechatpay.cn");
        assertThat(browser.get("/wechat/").header("Content-Security-Policy")).endsWith("frame-ancestors 'none'");
    }

    @Test
    void servesTheStreetsOnceTheyAreThere() throws IOException {
        Files.deleteIfExists(STREETS);
        assertThat(browser.get("/map/streets.geojson").status()).isEqualTo(404);

        Files.writeString(STREETS, "{\"type\":\"FeatureCollection\",\"features\":[]}");

        assertThat(browser.get("/map/streets.geojson").header("Content-Type")).isEqualTo("application/geo+json");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/0/../application.yaml",
                "/0/%2e%2e/application.yaml",
                "/store/nothing.js",
                "/README.md",
                "/0/bundled/",
                "/0/bundled/shared/bundle.css",
                "/0/bundled/store/bundle-xx.js",
                "/0/bundled/store/index.html"
            })
    void servesNothingElse(String path) {
        assertThat(browser.get(path).status()).isBetween(400, 404);
    }

    @Test
    void asksForALoginByCodeOnlyAtCheckout() {
        for (String page : List.of("shop", "round", "festival", "borrow", "away")) {
            assertThat(browser.get("/session/start?to=/resident/" + page + "/").header("Location"))
                    .endsWith("&login_method=code");
        }
        assertThat(browser.get("/session/start?to=/store/").header("Location")).doesNotContain("login_method");
    }

    @Test
    void opensTheUnsubscribePageForTheUrlOfTheEmailHeader() {
        GatewayClient.Response opened = browser.get("/v1/announcement-opt-outs?token=abc");

        assertThat(opened.status()).isEqualTo(303);
        assertThat(opened.header("Location")).isEqualTo("/unsubscribe/?token=abc");
        assertThat(SERVICE.requests()).isEmpty();
    }

    /// By default, a gateway that closes shuts down Reactor Netty's global event loops, on which the first gateway's
    /// connections to the services run.
    private static void useOwnEventLoops(ConfigurableApplicationContext context) {
        context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof ReactorResourceFactory resources) {
                    resources.setUseGlobalResources(false);
                }
                return bean;
            }
        });
    }

    private GatewayClient logIn(String page) {
        IDENTITY.acceptLogin();
        GatewayClient.Response back = finish(browser.get("/session/start?to=" + page));
        assertThat(back.status()).isEqualTo(303);
        assertThat(back.header("Location")).isEqualTo(PUBLIC_URL + page);
        return browser.with("Cookie", cookie(back));
    }

    /// Returns to the gateway as a browser does after the user has entered the password.
    private GatewayClient.Response finish(GatewayClient.Response start) {
        URI login = URI.create(start.header("Location"));
        assertThat(login.toString())
                .startsWith(PUBLIC_URL + "/oauth2/authorize?")
                .contains("code_challenge=");
        String state = login.toString().replaceAll(".*&state=([^&]+).*", "$1");
        return browser.with("Cookie", cookie(start))
                .get("/session/return?code=" + LoginServer.CODE + "&state=" + state);
    }

    private static String cookie(GatewayClient.Response response) {
        return response.header("Set-Cookie").replaceAll(";.*", "");
    }
}
