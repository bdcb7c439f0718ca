package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The operator of a new city works through the checklist and edits the tariffs.
class SetupPageTest extends PageTest {

    private static final String ANA = "01937f3c-0000-7000-8000-0000000000e1";
    private static final Map<String, Object> CANCELLATION =
            Map.of("percentOfGoods", 20, "atMost", 500, "laterAtMostSeconds", 600);

    private final List<Map<String, Object>> saved = new CopyOnWriteArrayList<>();

    @BeforeEach
    void startWithAnEmptyCity() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        tariffsIn("EUR");
        get("/v1/payment-methods", Map.of("cash", true, "online", false));
        get("/v1/message-channels", Map.of("email", false, "sms", false));
        get("/v1/help-contact", Map.of());
        get("/v1/branding", Map.of("version", 0, "welcome", List.of()));
        list("/v1/operators", List.of(Map.of("name", "Ana")));
        get("/v1/delivery-hours", Map.of("timeZone", "Europe/Lisbon", "needsCourier", true));
        get("/v1/users/" + ANA, Map.of("username", "ana", "displayName", "Ana"));
        List.of("stores", "couriers", "orders", "applications").forEach(name -> list("/v1/" + name, List.of()));
    }

    @Test
    void showsEachStepWithItsStateAndFollowsChanges() {
        list("/v1/applications", List.of(Map.of("kind", "store"), Map.of("kind", "courier")));
        Page page = setup(1280, "en");
        assertThat(page.getByText("2 of 11 steps done")).isVisible();
        assertThat(step(page, "Payments")).containsText("Payment at the door only");
        assertThat(step(page, "Map")).hasAttribute("aria-expanded", "true");

        step(page, "First store").click();
        assertThat(link(page, "Applications (1 waiting)")).hasAttribute("href", "?view=stores&section=applications");
        assertThat(link(page, "Choose the licences")).hasAttribute("href", "?view=categories");
        list("/v1/stores", List.of(Map.of("id", "7", "name", "Mercearia", "confirmed", true)));
        assertThat(step(page, "First store")).containsText("Mercearia has no items on sale yet");
        assertThat(link(page, "Add items")).hasAttribute("href", "/store/?store=7#/stock");

        page.route("**/map/about.json", route -> reply(route, "{\"streets\": 1240, \"credit\": \"© OSM\"}"));
        get("/v1/message-channels", Map.of("email", true, "sms", false));
        list("/v1/stores", List.of(Map.of("id", "7", "name", "Mercearia", "hasItemsOnSale", true)));
        list("/v1/couriers", List.of(Map.of("courierId", "8", "name", "Rui")));
        list("/v1/orders", List.of(Map.of("placedAt", "2026-11-23T10:00:00Z")));

        assertThat(page.getByText("7 of 11 steps done")).isVisible();
        assertThat(step(page, "Legal pages")).containsText("No legal name or contact · No terms or privacy notice");
        get("/v1/branding", Map.of("name", "Bairro", "legalName", "Bairro CRL", "contact", "Rua 1", "legalVersion", 1));
        get("/v1/help-contact", Map.of("phone", "12345"));
        list("/v1/operators", List.of(Map.of("name", "Ana"), Map.of("name", "Rui")));
        page.navigate(platform.uri() + "/city/?view=setup");
        assertThat(page.getByText("Porto is ready")).isVisible();
        assertThat(page.locator(".checklist")).hasCount(0);
        screenshot(page, "settings-ready");
        link(page, "Show the checklist").click();
        assertThat(step(page, "Map")).containsText("1,240 streets · © OSM");
    }

    @Test
    void namesThePaymentProviders() {
        List<String> ways = List.of("alipay_wap", "wechat_h5", "wechat_native");
        get("/v1/payment-methods", Map.of("cash", true, "online", true, "ways", ways, "payee", "store"));
        Page page = setup(390, "en");
        step(page, "Payments").click();

        assertThat(step(page, "Payments")).containsText("online provider · WeChat Pay · Alipay");
        assertThat(page.getByText("Bookings and pickups still pay you")).isVisible();
        assertThat(page.getByText("yike try-payment --data DIR")).isVisible();
    }

    @Test
    void showsWhyCarriersDidNotDeliverCodes() {
        var errors = List.of(Map.of("error", "PORT_NOT_REGISTERED", "count", 12));
        get("/v1/message-channels", Map.of("email", false, "sms", true, "undeliveredCodes", errors));
        Page page = setup(390, "en");

        assertThat(step(page, "Messages")).containsText("Some codes did not arrive");
        step(page, "Messages").click();
        assertThat(page.getByText("PORT_NOT_REGISTERED × 12")).isVisible();
        screenshot(page, "setup-undelivered");
    }

    @Test
    void callsAStepNeitherDoneNorOpenWhenItCannotBeChecked() {
        get("/v1/couriers", Reply.problem(503, "unavailable"));

        Locator courier = step(setup(1280, "en"), "First courier");

        assertThat(courier).containsText("Could not be checked");
        assertThat(courier.locator(".chip")).hasCount(0);
    }

    @Test
    void savesAFeeTypedWithADecimalCommaAndShowsItsHistory() {
        Page page = tariffs(390, "en");
        press(page, "Edit: Delivery fee");
        page.getByLabel("Base fee").fill("3,10");
        page.getByLabel("Free for goods above").fill("");
        assertThat(page.getByRole(AriaRole.DIALOG))
                .containsText("Example: €3.10 for up to 1 km; €4.10 for 2.5 km; €6.15 for 2.5 km at night.");

        press(page, "Save");

        assertThat(page.getByText("Saved by Ana").first()).isVisible();
        Map<String, Object> fee = new HashMap<>(fee());
        fee.put("base", 310);
        fee.put("freeAbove", null);
        assertThat(saved)
                .containsExactly(Map.of(
                        "currency", "EUR", "fee", fee, "cancellation", CANCELLATION, "commissionBasisPoints", 0));
        press(page, "History: Delivery fee");
        assertThat(page.getByRole(AriaRole.DIALOG).locator("dd"))
                .hasText(new String[] {"€2.50 → €3.10", "€40.00 → Never"});
    }

    @Test
    void takesYenWithoutDecimalsAndNamesTheFieldAtFault() {
        platform.city.set(FakeCity.KYOTO);
        tariffsIn("JPY");
        Page page = tariffs(1280, "en");
        press(page, "Edit: Courier pay");
        assertThat(page.getByLabel("Base pay")).hasValue("200");
        page.getByLabel("Base pay").fill("3.5");
        press(page, "Save");
        assertThat(page.getByRole(AriaRole.DIALOG).getByRole(AriaRole.ALERT)).containsText("Base pay");

        page.getByLabel("Base pay").fill("350");
        press(page, "Save");

        assertThat(page.getByText("Saved by Ana")).isVisible();
        assertThat(saved)
                .containsExactly(Map.of("currency", "JPY", "base", 350, "baseMetres", 1000, "perKilometre", 50));
    }

    @Test
    void savesTheCommissionInBasisPoints() {
        Page page = tariffs(390, "en");
        press(page, "Edit: Commission");
        page.getByLabel("Share of the store’s price").fill("4.35");

        press(page, "Save");

        assertThat(page.getByText("4.35%")).isVisible();
        assertThat(saved)
                .containsExactly(Map.of(
                        "currency", "EUR", "fee", fee(), "cancellation", CANCELLATION, "commissionBasisPoints", 435));
    }

    @Test
    void turnsCashOffAndCardsOnAndSetsAMinimumOrder() {
        Page page = tariffs(1280, "en");
        press(page, "Edit: Payment at the door");
        page.getByLabel("Card or phone").check();
        page.getByLabel("Cash", new Page.GetByLabelOptions().setExact(true)).uncheck();
        press(page, "Save");
        assertThat(page.getByText("Saved by Ana").first()).isVisible();

        press(page, "Edit: Minimum order");
        page.getByLabel("Goods for at least").fill("7,50");
        press(page, "Save");

        assertThat(page.getByText("€7.50")).isVisible();
        assertThat(saved.getLast())
                .containsAllEntriesOf(
                        Map.of("cashAtDoor", false, "cardAtDoor", true, "minimumOrder", 750, "fee", fee()));
    }

    @Test
    void setsAndRemovesTheDeliveryHours() {
        platform.stubs.put("PUT /v1/delivery-hours", change -> {
            saved.add(change);
            get("/v1/delivery-hours", change);
            return change;
        });
        Page page = setup(390, "en");
        assertThat(page.getByText("No delivery hours are set.")).isVisible();
        link(page, "Edit: Delivery hours").click();
        page.getByLabel("Mon opens").fill("11:30");
        press(page, "Sun: remove these hours");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Save");

        assertThat(page.locator("[aria-labelledby=delivery-hours] dd"))
                .containsText(new String[] {"11:30–20:00", "09:00–20:00", "No deliveries"});

        link(page, "Edit: Delivery hours").click();
        press(page, "Remove delivery hours");

        assertThat(page.getByText("No delivery hours are set.")).isVisible();
        assertThat(saved.getLast()).hasSize(1).containsEntry("hours", null);
    }

    @Test
    void needsNoCourierIfAStoreDeliversItself() {
        list("/v1/stores", List.of(Map.of("id", "7", "name", "Mercearia", "hasItemsOnSale", true)));
        get("/v1/stores/7", Map.of("ownDelivery", "always"));

        Locator courier = step(setup(1280, "en"), "First courier");

        assertThat(courier).containsText("Mercearia delivers itself");
        assertThat(courier.locator(".chip")).hasText("Done");
    }

    @Test
    void reportsAConflictWhenAColleagueSavedFirst() {
        Page page = tariffs(1280, "en");
        press(page, "Edit: Cancellation terms");
        assertThat(page.getByLabel("Tolerated delay")).hasValue("10");
        platform.handlers.put(
                "PUT /v1/order-tariff",
                request -> "\"0\"".equals(request.header("If-Match")) ? Reply.problem(412, "stale") : Map.of());

        press(page, "Save");

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Someone else has just changed this tariff");
    }

    @Test
    void setsTheHelpPhoneAndShowsWhyATestMessageFailed() {
        get("/v1/message-channels", Map.of("email", true, "sms", false));
        platform.stubs.put("PUT /v1/help-contact", contact -> {
            get("/v1/help-contact", contact);
            return contact;
        });
        Page page = setup(1280, "en");
        platform.stubs.put(
                "POST /v1/message-channels/test",
                _ -> Reply.problem(422, "message_not_sent", Map.of("detail", "535 Bad password")));

        step(page, "Help phone").click();
        press(page, "Edit: Help phone");
        page.getByLabel("Phone number").fill("12345");
        press(page, "Save");
        assertThat(page.getByText("12345")).isVisible();

        step(page, "Messages").click();
        press(page, "Send a test email");
        page.getByLabel("Email address").fill("ana@example.org");
        press(page, "Send");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("The message was not sent. 535 Bad password");
    }

    @Test
    void warnsOfTheDutiesInChina() {
        platform.city.set(Map.of("name", "清华园"));
        list(
                "/v1/stores",
                List.of(
                        Map.of("id", "7", "name", "零食铺", "confirmed", true, "registrationNumber", "91110108"),
                        Map.of("id", "8", "name", "旧店", "confirmed", true, "standing", "retired")));
        Page page = setup(1280, "zh-CN");
        page.route("**/map/about.json", route -> reply(route, "{\"streets\": 9}"));

        assertThat(step(page, "地图")).containsText("地图没有审图号");
        assertThat(page.locator(".checklist")).containsText("缺少公安备案号");
        step(page, "门店证照").click();
        assertThat(step(page, "门店证照")).containsText("1 家门店证照不全");
        assertThat(page.locator(".checklist .list")).containsText("有效的统一社会信用代码");
        screenshot(page, "duties-checklist", true);

        page.route(
                "**/map/settings.json", route -> reply(route, "{\"tiles\": [\"/t\"], \"credit\": \"GS(2024)0568号\"}"));
        page.reload();
        assertThat(step(page, "地图")).containsText("仍对外公开");
        page.route("**/map/about.json", route -> reply(route, "{\"streets\": 9, \"unpublished\": true}"));
        assertThat(step(page, "地图").locator(".done")).isVisible();
    }

    @ParameterizedTest
    @CsvSource({"390, zh-CN", "1280, en"})
    void isAccessible(int width, String language) {
        platform.city.set(Map.of("name", "青芦市"));
        tariffsIn("CNY");
        Page page = browsers.open(platform.uri() + "/city/?view=setup&step=store", width, language);
        assertThat(page.locator(".checklist .chip")).hasCount(12);
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.navigate(platform.uri() + "/city/?view=tariffs");
        assertThat(page.locator(".bill")).hasCount(6);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    private Page setup(int width, String language) {
        return browsers.open(platform.uri() + "/city/?view=setup", width, language);
    }

    private Page tariffs(int width, String language) {
        return browsers.open(platform.uri() + "/city/?view=tariffs", width, language);
    }

    private static Locator step(Page page, String name) {
        return page.locator(".checklist > li > a")
                .filter(new Locator.FilterOptions()
                        .setHas(page.getByText(name, new Page.GetByTextOptions().setExact(true))));
    }

    private static Locator link(Page page, String name) {
        return page.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static void reply(Route route, String json) {
        route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(json));
    }

    private static Map<String, Object> fee() {
        return Map.of(
                "base", 250,
                "baseMetres", 1000,
                "perKilometre", 50,
                "nightFrom", "22:00",
                "nightUntil", "06:00",
                "nightPercent", 150,
                "freeAbove", 4000);
    }

    private void tariffsIn(String currency) {
        tariff(
                "/v1/order-tariff",
                Map.of("currency", currency, "fee", fee(), "cancellation", CANCELLATION, "commissionBasisPoints", 0));
        tariff("/v1/courier-tariff", Map.of("currency", currency, "base", 200, "baseMetres", 1000, "perKilometre", 50));
    }

    private void tariff(String path, Map<String, Object> before) {
        get(path, Map.of("terms", before, "version", 0, "source", "settings"));
        platform.stubs.put("PUT " + path, after -> {
            String at = "2026-11-23T10:00:00Z";
            Map<String, Object> tariff =
                    Map.of("terms", after, "version", 1, "source", "saved", "changedBy", ANA, "changedAt", at);
            saved.add(after);
            list(
                    path + "/changes",
                    List.of(Map.of("before", before, "after", after, "changedBy", ANA, "changedAt", at)));
            get(path, tariff);
            return tariff;
        });
    }

    private void list(String path, List<?> items) {
        get(path, Map.of("items", items));
    }

    private void get(String path, Object body) {
        platform.stubs.put("GET " + path, _ -> body);
    }
}
