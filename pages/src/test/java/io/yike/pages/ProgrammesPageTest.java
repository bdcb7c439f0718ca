package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static io.yike.pages.FakeShop.product;
import static io.yike.pages.FakeShop.size;
import static io.yike.pages.FakeShop.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.oned.Code128Reader;
import com.google.zxing.oned.Code128Writer;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.Media;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Meal subsidies and rations, for the operator, the counter and a member.
class ProgrammesPageTest extends PageTest {

    private static final String CARD = "4820193755610284";
    private static final String NAME = "<b>王秀兰</b>";
    private static final String DOOR = """
            kept doors 1=[{"address":"桂影里 3 号楼","point":{"lat":31.23,"lng":121.47},"name":"王","phone":"+8613800138000"}]""";

    private FakeRecycling api;

    @BeforeEach
    void playTheServices() {
        api = new FakeRecycling(platform);
    }

    @Test
    void anOperatorOfAnEmptyCitySetsUpAnOfficeAProgrammeAndItsMembers() throws IOException, ReaderException {
        platform.city.set(FakeCity.PORTO);
        platform.party = "operator:1";
        api.lists("/v1/programmes");
        api.lists("/v1/organisations");
        api.lists("/v1/programmes/p1/members");
        api.lists("/v1/rounds");
        api.lists("/v1/stores", "{'id': 's1', 'name': 'Cantina'}");
        api.lists("/v1/stores/s1/items", "{'sku': 'lunch', 'name': 'Almoço', 'price': %s}".formatted(euros(600)));
        api.stub("POST /v1/organisations", "{'id': 'o1'}");
        api.stub("POST /v1/programmes", "{'programmeId': 'p1'}");
        api.stub("POST /v1/rounds", "{'roundId': 'r1'}");
        Page page = browsers.open(platform.uri() + "/city/?view=programmes", 390, "en");
        assertThat(page.locator("main")).containsText("No programmes yet");

        page.getByText("New programme").click();
        page.locator("[name=name]").fill("Refeições");
        page.getByLabel("Name of the office").fill("Junta");
        page.getByLabel("Add a store").selectOption("s1");
        page.getByText("Almoço").click();
        page.getByLabel("Household limit").fill("2");
        page.getByLabel("Price ceiling").fill("6.50");
        assertThat(Browsers.obstacles(page)).isEmpty();
        api.lists("/v1/organisations", "{'id': 'o1', 'kind': 'platform', 'name': 'Junta'}");
        api.lists("/v1/programmes", """
                {'programmeId': 'p1', 'name': 'Refeições', 'platformId': 'o1', 'storeIds': ['s1'], 'period': 'day',
                 'from': '2026-01-01', 'goods': [{'sku': 'lunch', 'name': 'Almoço'}]}""");
        press(page, "Save");

        assertThat(api.received("POST /v1/organisations")).isEqualTo(json("{'kind': 'platform', 'name': 'Junta'}"));
        assertThat(api.received("POST /v1/programmes").path("platformId").asString())
                .isEqualTo("o1");
        assertThat(api.received("POST /v1/programmes").at("/goods/0"))
                .isEqualTo(json("{'sku': 'lunch', 'name': 'Almoço', 'mostPieces': 2, 'priceAtMost': %s}"
                        .formatted(euros(650))));

        assertThat(page.locator("main")).containsText("No members found");
        api.stub("POST /v1/programmes/p1/member-imports", """
                {'added': 1, 'changed': 0, 'unchanged': 0, 'absent': 0, 'rejected': 0, 'subsidy': %s, 'reading': {
                 'encoding': 'UTF-8', 'encodings': ['UTF-8'], 'decimalMark': 'comma', 'headingLine': 1,
                 'fields': ['name', 'subsidy'], 'columns': [], 'skippedCount': 0, 'skippedRows': [],
                 'sampleRows': [{'line': 2, 'values': {'name': 'Ana', 'subsidy': '350'}}]}}""".formatted(euros(350)));
        page.locator("input[type=file]")
                .setInputFiles(new FilePayload("list.csv", "text/csv", "nome".getBytes(StandardCharsets.UTF_8)));
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Subsidies of €3.50 per period");
        api.lists("/v1/programmes/p1/members", """
                {'residentId': 'm1', 'name': '%s', 'card': '%s', 'subsidy': %s, 'hasAccount': true,
                 'phone': '+351912345678'}""".formatted(NAME, CARD, euros(350)));
        press(page, "Import 1 member");
        assertThat(page.locator("main ul")).containsText(NAME);
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.locator("main ul a").click();
        assertThat(page.locator("main")).containsText("Card and account");
        press(page, "Edit");
        page.locator("dialog [name=phone]").fill("");
        String unlinked = """
                {'residentId': 'm2', 'name': '%s', 'card': '%s', 'subsidy': %s}""".formatted(NAME, CARD, euros(350));
        api.stub("PUT /v1/programmes/p1/members/m1", unlinked);
        api.lists("/v1/programmes/p1/members", unlinked);
        page.locator("dialog button.big").click();
        assertThat(api.received("PUT /v1/programmes/p1/members/m1")
                        .path("phone")
                        .isNull())
                .isTrue();
        page.waitForURL(url -> url.contains("member=m2"));
        assertThat(page.locator("main")).containsText("Card only");

        api.stub("GET /v1/residents/m2/erasure-preview", """
                {'waitsFor': [], 'bookings': [], 'debts': [],
                 'losses': {'credit': %s, 'cancellationFees': %1$s, 'cashRefunds': %s, 'total': %2$s}}""".formatted(euros(0), euros(250)));
        api.stub("POST /v1/erasures", "{'erasureId': 'e1', 'residentId': 'm2', 'state': 'waiting'}");
        press(page, "Erase personal data");
        assertThat(page.locator("dialog")).containsText("€2.50 will be lost");
        screenshot(page, "programme-member-erase");
        page.locator("dialog button.big").click();
        assertThat(api.received("POST /v1/erasures").path("lossAtMost")).isEqualTo(json(euros(250)));

        page.getByText("Print 1 card").click();
        assertThat(page.locator(".member-card")).containsText("4820 1937 5561 0284");
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(page.getByText("Log out")).isHidden();
        assertThat(scanned(page.locator(".member-card").screenshot())).isEqualTo(CARD);
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        for (int first = 0; first < 100; first += 8) {
            String card = IntStream.range(first, first + 8)
                    .mapToObj(pair -> "%02d".formatted(pair % 100))
                    .collect(Collectors.joining());
            assertThat(page.evaluate(
                            "card => yikeModules.load('/shared/barcode.js').then(code => code.modulesOf(card))", card))
                    .isEqualTo(code128(card));
        }

        api.stub("GET /v1/programmes/p1/uses", """
                {'completed': 1, 'subsidyPaid': %s, 'items': [{'name': 'Ana', 'state': 'completed', 'storeId': 's1',
                 'dueAt': '2026-11-23T12:00:00Z', 'namedBy': 'card', 'pieces': {'lunch': 1}, 'subsidy': %1$s,
                 'memberPays': %s}]}""".formatted(euros(350), euros(250)));
        page.getByText("Uses", new Page.GetByTextOptions().setExact(true)).click();
        assertThat(page.locator("main ul")).containsText("Cantina · By card1 × Almoço · Member pays €2.50");
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.getByText("Rounds", new Page.GetByTextOptions().setExact(true)).click();
        press(page, "Open a round");
        page.getByText("More settings").click();
        page.getByLabel("Head start for priority members").fill("60");
        page.locator("dialog button.big").click();
        assertThat(api.received("POST /v1/rounds").path("programmeId").asString())
                .isEqualTo("p1");
        assertThat(api.received("POST /v1/rounds").has("opensToAllAt")).isTrue();
    }

    @Test
    void theCounterScansACardAndHandsOverWithOneTap() {
        api.stub("POST /v1/card-lookups", allowance(FakeStore.ID, "oolong"));
        api.stub("POST /v1/quotes", quote());
        api.stub("POST /v1/orders", "{'orderId': 'o1', 'total': %s}".formatted(yuan(500)));
        Page page = browsers.open(platform.uri() + "/store/#/counter", 390, "zh-CN");
        assertThat(page.getByText("请扫描商品")).isVisible();

        page.evaluate(ScannerTest.SCAN, CARD);

        assertThat(page.locator("main")).containsText(NAME);
        assertThat(page.locator("main")).containsText("¥12.00 − ¥7.00 = ¥5.00");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "收 ¥5.00，交付");
        JsonNode order = api.received("POST /v1/orders");
        assertThat(order.path("card").asString()).isEqualTo(CARD);
        assertThat(order.path("handedOver").asBoolean()).isTrue();
        assertThat(order.path("totalAtMost")).isEqualTo(json(yuan(500)));

        page.getByLabel("卡号").fill("4820 1937");
        press(page, "查询");
        assertThat(page.locator("main .wrong")).containsText("16");
    }

    @Test
    void aMemberSeesTheSubsidyInTheBasketAndCanDeclineIt() {
        platform.party = "resident:1";
        new FakeShop(platform).sells(product("午餐", "Lunch", size("lunch", "午餐", "", 1200)));
        api.stub("GET /v1/sellers/s1", "{'storeId': 's1', 'name': '食堂', 'point': {'lat': 31.23, 'lng': 121.47}}");
        api.lists("/v1/allowances", allowance("s1", "lunch"));
        api.lists("/v1/orders");
        api.stub("POST /v1/quotes", quote());
        Page phone = browsers.open(platform.uri() + "/resident/", 390, "zh-CN", DOOR);

        assertThat(phone.locator("main")).containsText("长者助餐");
        phone.getByText("长者助餐").click();
        assertThat(phone.locator("main")).containsText("4820 1937 5561 0284");
        press(phone, "加入购物车：午餐");
        assertThat(phone.locator(".meal .cost")).hasText("¥5.00");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        press(phone, "去结算 ¥9.00");

        assertThat(phone.locator("main")).containsText("¥12.00 − ¥7.00 = ¥5.00");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        assertThat(api.received("POST /v1/quotes").path("programmeId").asString())
                .isEqualTo("p1");
        assertThat(api.received("POST /v1/quotes").path("onlyStoreId").asString())
                .isEqualTo("s1");
        phone.getByLabel("按“长者助餐”下单").uncheck();
        Awaitility.await().until(() -> !api.received("POST /v1/quotes").has("programmeId"));
    }

    @Test
    void splitsACartWithALunchAndOtherGoodsIntoTwoOrders() {
        Page phone = checkOutLunchAndSauce();

        assertThat(phone.locator("main")).containsText("购物车将分成两单");
        assertThat(phone.locator(".second .lines b")).hasText("生抽");
        assertThat(phone.locator(".second .sum")).containsText("¥12.90");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        press(phone, "先提交第 1 单 ¥5.00");
        phone.getByText("继续结算第 2 单").waitFor();
        JsonNode first = api.received("POST /v1/orders");
        assertThat(first.path("lines").findValuesAsString("sku")).containsExactly("lunch");
        assertThat(first.path("programmeId").asString()).isEqualTo("p1");

        phone.getByText("继续结算第 2 单").click();
        press(phone, "提交订单 ¥12.90");

        phone.waitForURL(url -> url.contains("/resident/order/"));
        JsonNode second = api.received("POST /v1/orders");
        assertThat(second.path("lines").findValuesAsString("sku")).containsExactly("sauce");
        assertThat(second.has("programmeId")).isFalse();
    }

    @Test
    void namesTheProgrammeAndNotTheStockWhenAMemberDeclinesItInAMixedCart() {
        Page phone = checkOutLunchAndSauce();

        phone.getByLabel("按“长者助餐”下单").uncheck();

        assertThat(phone.locator(".end")).containsText("不按“长者助餐”下单，本单就买不到午餐");
        assertThat(phone.locator(".end button")).hasCount(0);
        assertThat(phone.locator("main")).not().containsText("库存不足");
    }

    /// The store keeps its lunches for the programme, so a quote without it lacks them.
    private Page checkOutLunchAndSauce() {
        platform.party = "resident:1";
        new FakeShop(platform)
                .sells(
                        product("午餐", "Lunch", size("lunch", "午餐", "", 1200)),
                        product("生抽", "Soy sauce", size("sauce", "生抽", "", 890)));
        api.lists("/v1/allowances", allowance("s1", "lunch"));
        api.lists("/v1/orders");
        platform.stubs.put(
                "POST /v1/quotes",
                request -> json(
                        request.containsKey("programmeId")
                                ? quote()
                                : """
                {'quoteId': 'q2', 'serviceable': true, 'storeId': 's1', 'goodsTotal': %s, 'deliveryFee': %s,
                 'total': %s, 'promiseAt': '%s', 'expiresAt': '%4$s', 'missing': [%5$s]}""".formatted(
                                                yuan(890),
                                                yuan(400),
                                                yuan(1290),
                                                Instant.now().plusSeconds(900),
                                                request.toString().contains("lunch") ? "{'sku': 'lunch'}" : "")));
        String order = """
                {'orderId': 'o1', 'state': 'offered', 'fulfilment': 'delivery', 'lines': [], 'total': %s,
                 'deliveryFee': %s}""".formatted(yuan(500), yuan(0));
        api.stub("POST /v1/orders", order);
        api.stub("GET /v1/orders/o1", order);
        Page phone = browsers.open(platform.uri() + "/resident/shop/", 390, "zh-CN", DOOR);
        press(phone, "加入购物车：午餐");
        press(phone, "加入购物车：生抽");
        // 12.00 less the subsidy of 7.00, 8.90, and a fee of 4.00 for each order.
        assertThat(phone.locator(".cart .cost")).hasText("¥21.90");
        press(phone, "去结算 第 1/2 单");
        return phone;
    }

    private static String allowance(String storeId, String sku) {
        return """
                {'programmeId': 'p1', 'name': '长者助餐', 'card': '%s', 'storeIds': ['%s'], 'memberName': '%s',
                 'period': 'day', 'periodStart': '2020-11-23', 'renewsOn': '2020-11-24', 'subsidy': %s,
                 'subsidyLeft': %4$s, 'goods': [{'sku': '%s', 'mostPieces': 2, 'piecesLeft': 2}]}""".formatted(CARD, storeId, NAME, yuan(700), sku);
    }

    private static String quote() {
        return """
                {'quoteId': 'q1', 'serviceable': true, 'storeId': 's1', 'storeName': '食堂', 'goodsTotal': %s,
                 'total': %1$s, 'subsidy': %s, 'promiseAt': '%s', 'expiresAt': '%3$s'}""".formatted(yuan(500), yuan(700), Instant.now().plusSeconds(900));
    }

    private static String euros(int cents) {
        return yuan(cents).replace("CNY", "EUR");
    }

    static String scanned(byte[] png) throws IOException, ReaderException {
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
        int width = image.getWidth();
        int height = image.getHeight();
        var pixels = new RGBLuminanceSource(width, height, image.getRGB(0, 0, width, height, null, 0, width));
        return new Code128Reader()
                .decode(new BinaryBitmap(new HybridBinarizer(pixels)))
                .getText();
    }

    /// The bars as ZXing draws them.
    private static String code128(String digits) {
        StringBuilder modules = new StringBuilder();
        for (boolean isBar : new Code128Writer().encode(digits)) {
            modules.append(isBar ? '1' : '0');
        }
        return modules.toString();
    }
}
