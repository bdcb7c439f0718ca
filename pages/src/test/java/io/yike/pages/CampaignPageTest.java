package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeCoupons.CODE;
import static io.yike.pages.FakeCoupons.TITLE;
import static io.yike.pages.FakeCoupons.campaign;
import static io.yike.pages.FakeCoupons.festival;
import static io.yike.pages.FakeCoupons.inDays;
import static io.yike.pages.FakeCoupons.quote;
import static io.yike.pages.FakeRecycling.json;
import static io.yike.pages.FakeShop.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.nio.charset.StandardCharsets;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Campaigns and festivals, for a store, its counter, an operator and a sponsor.
class CampaignPageTest extends PageTest {

    private static final String SPONSOR = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b12";

    private FakeRecycling api;

    @BeforeEach
    void playTheServices() {
        api = new FakeRecycling(platform);
        api.stub("GET /v1/campaigns/c1/report", """
                {'budget': %s, 'taken': 7, 'available': 2, 'used': 4, 'expired': 1, 'goods': %s, 'paid': %s,
                 'stores': [{'storeId': 's1', 'storeName': 'Daybreak', 'uses': 4, 'open': 1, 'atCounter': 3,
                  'nearMinimum': 1, 'goods': %2$s, 'paid': %3$s}]}""".formatted(yuan(500_000), yuan(17_000), yuan(2833)));
    }

    @Test
    void aStoreStartsChangesAndPausesACampaign() {
        String campaign = campaign("store", FakeStore.ID);
        api.stub("POST /v1/campaigns", campaign);
        api.stub("GET /v1/campaigns/c1", campaign);
        api.stub("PUT /v1/campaigns/c1", campaign);
        Page page = browsers.open(platform.uri() + "/store/#/coupons", 390, "en-GB");
        assertThat(page.locator("main")).containsText("No campaigns yet");

        page.getByText("New campaign").click();
        page.locator("[name=title]").fill("Welcome");
        page.getByLabel("Amount off").fill("10");
        page.getByLabel("Minimum value").fill("19.99");
        page.getByLabel("Number of coupons").fill("500");
        assertThat(page.locator("main")).containsText("costs at most ¥5,000.00");
        press(page, "Start campaign");
        assertThat(page.locator("main .wrong")).containsText("at most half");
        check(page, "campaign-form");
        page.getByLabel("Minimum value").fill("50");
        press(page, "Start campaign");

        assertThat(api.received("POST /v1/campaigns"))
                .isEqualTo(json("""
                {'title': 'Welcome', 'payer': 'store', 'amount': %s, 'minimum': %s, 'quantity': 500, 'storeIds': ['%s'],
                 'from': '%s', 'until': '%s', 'customersOnly': false}""".formatted(yuan(1000), yuan(5000), FakeStore.ID, inDays(0), inDays(13))));
        assertThat(page.locator(".figures .cost")).hasText(new String[] {"7", "4", "1", "¥28.33"});
        check(page, "campaign-report-phone");

        press(page, "Pause");
        assertThat(api.received("PUT /v1/campaigns/c1").path("paused").asBoolean())
                .isTrue();
        page.getByText("Edit").click();
        assertThat(page.getByLabel("Number of coupons")).hasValue("500");
        page.getByLabel("Number of coupons").fill("800");
        press(page, "Save");
        Awaitility.await()
                .until(() ->
                        api.received("PUT /v1/campaigns/c1").path("quantity").asInt() == 800);
    }

    @Test
    void aStoreSeesAVouchersTermsButNotItsReport() {
        api.lists("/v1/campaigns", campaign("city", FakeStore.ID));
        api.stub("GET /v1/campaigns/c1", campaign("city", FakeStore.ID));
        Page page = browsers.open(platform.uri() + "/store/#/coupons", 1024, "en-GB");

        page.getByText(TITLE).click();

        assertThat(page.locator("main")).containsText("You do not pay for these vouchers");
        assertThat(page.locator("main button")).hasCount(0);
        assertThat(platform.requests).noneMatch(request -> request.contains("/report"));
    }

    @Test
    void theCounterTakesACouponAndHandsOverOnceTheGoodsReachItsMinimum() {
        api.lists("/v1/campaigns", campaign("city", FakeStore.ID));
        api.stub("POST /v1/coupon-lookups", FakeCoupons.terms());
        api.stub("POST /v1/quotes", quote(FakeStore.ID, 4680, 0));
        api.stub("POST /v1/orders", "{'orderId': 'o1'}");
        Page page = browsers.open(platform.uri() + "/store/#/counter", 1024, "en-GB");
        page.getByText("Member card or coupon").click();
        page.getByLabel("Card number or coupon code").fill("4820 1937 5561");
        press(page, "Find");
        assertThat(page.locator("main")).containsText("¥10.00 off ¥50.00");

        page.evaluate(ScannerTest.SCAN, "oolong");
        assertThat(page.locator("main")).containsText("Add ¥3.20 for ¥10.00 off");
        assertThat(page.locator("main .big")).isDisabled();
        api.stub("POST /v1/quotes", quote(FakeStore.ID, 6000, 0));
        page.locator(".count button").last().click();
        assertThat(page.locator("main .big")).isEnabled();
        check(page, "coupon-counter");
        press(page, "Take ¥50.00 and hand over");

        JsonNode order = api.received("POST /v1/orders");
        assertThat(order.path("couponCode").asString()).isEqualTo(CODE);
        assertThat(order.path("handedOver").asBoolean()).isTrue();
        assertThat(order.path("totalAtMost")).isEqualTo(json(yuan(5000)));
        assertThat(page.locator(".toast")).containsText("Handed over for ¥50.00");
        assertThat(page.locator("main")).not().containsText("¥10.00 off");

        page.evaluate(ScannerTest.SCAN, CODE);
        assertThat(page.locator("main")).containsText("¥10.00 off ¥50.00");
        press(page, "Remove coupon");
        assertThat(page.locator("main")).not().containsText("¥10.00 off");
    }

    @Test
    void anOperatorStartsAFestivalWithTheVouchersOfANewSponsor() {
        platform.party = "operator:1";
        String campaign = campaign("platform:" + SPONSOR, "s1");
        api.lists("/v1/stores", "{'id': 's1', 'name': 'Daybreak'}", "{'id': 's2', 'name': 'Green Grocer'}");
        api.stub("GET /v1/message-channels", "{'sms': false}");
        api.stub("POST /v1/facilities", festival(3));
        api.stub("POST /v1/organisations", "{'id': '%s'}".formatted(SPONSOR));
        api.stub("POST /v1/campaigns", campaign);
        api.stub("GET /v1/campaigns/c1", campaign);
        Page page = browsers.open(platform.uri() + "/city/?view=festivals", 1280, "en-GB");
        assertThat(page.locator("main")).containsText("No festivals yet");

        page.getByText("New festival").click();
        page.locator("main [name=name]").fill("Spring Festival");
        page.getByLabel("First day").fill(inDays(3).toString());
        page.getByLabel("Last day").fill(inDays(4).toString());
        page.getByLabel("Latitude").fill("31.23");
        page.getByLabel("Longitude").fill("121.47");
        check(page, "festival-form");
        api.lists("/v1/facilities", festival(3));
        press(page, "Add festival");
        assertThat(api.received("POST /v1/facilities").path("hours"))
                .isEqualTo(json(festival(3)).path("hours"));

        page.locator("[name=title]").fill("Spring voucher");
        page.getByLabel("Amount off").fill("10");
        page.getByLabel("Minimum value").fill("50");
        page.getByLabel("Number of coupons").fill("500");
        page.getByLabel("Most uses per store").fill("300");
        page.getByLabel("Paid by").selectOption("new");
        page.getByLabel("Name of the sponsor").fill("Lake Bank");
        assertThat(page.locator("main")).containsText("This city sends no SMS");
        press(page, "Start campaign");
        assertThat(page.locator("main .wrong")).containsText("Add at least one store");
        press(page, "Add all stores");
        check(page, "campaign-form-console");
        page.getByLabel("Only for earlier customers").check();
        assertThat(page.locator("main")).not().containsText("This city sends no SMS");
        api.lists("/v1/organisations", "{'id': '%s', 'kind': 'platform', 'name': 'Lake Bank'}".formatted(SPONSOR));
        press(page, "Start campaign");

        assertThat(api.received("POST /v1/campaigns"))
                .isEqualTo(json("""
                {'title': 'Spring voucher', 'payer': 'platform:%s', 'amount': %s, 'minimum': %s, 'quantity': 500,
                 'storeIds': ['s1', 's2'], 'from': '%s', 'until': '%s', 'usesPerStore': 300, 'customersOnly': true,
                 'festivalId': 'f1'}""".formatted(SPONSOR, yuan(1000), yuan(5000), inDays(3), inDays(4))));
        assertThat(page.locator("main")).containsText("Paid by Lake Bank");
        assertThat(page.locator("tbody tr").first()).containsText("75%");
        check(page, "campaign-report");
        page.navigate(platform.uri() + "/city/?view=festivals");
        assertThat(page.locator("tbody")).containsText("Add vouchers");
        check(page, "festivals");
    }

    @Test
    void onlyASponsorHasTheTabWithItsReports() {
        platform.party = "platform:" + SPONSOR;
        Page page = browsers.open(platform.uri() + "/developer/", 390, "pt-PT");
        platform.waitFor("GET /v1/campaigns?payer=platform:" + SPONSOR + "&all=true&limit=1");
        assertThat(page.locator(".tabs a")).hasCount(4);

        api.lists("/v1/campaigns", campaign("platform:" + SPONSOR, "s1"));
        api.stub("GET /v1/campaigns/c1", campaign("platform:" + SPONSOR, "s1"));
        page.reload();
        assertThat(page.locator(".tabs a")).hasCount(5);
        page.locator(".tabs a").last().click();
        page.getByText(TITLE).click();

        assertThat(page.locator("main a[download]")).hasAttribute("href", "/v1/campaigns/c1/uses-export");
        assertThat(page.locator("main button")).hasCount(1);
        check(page, "campaign-sponsor");
        platform.stubs.put(
                "GET /v1/campaigns/c1/uses-export",
                _ -> Reply.text(
                        200,
                        "text/csv",
                        "\uFEFFstate,store,at_counter,currency,goods,paid\r\ncompleted,\"Sol, Lda\",false,EUR,21.50,10.00\r\n"));
        assertThat(page.waitForDownload(page.locator("main button")::click).path())
                .content(StandardCharsets.UTF_8)
                .contains("券抵扣金额,顾客实付", "已完成,,\"Sol, Lda\",否,,EUR,,21.50,10.00,11.50");
    }

    private static void check(Page page, String name) {
        screenshot(page, name, true);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }
}
