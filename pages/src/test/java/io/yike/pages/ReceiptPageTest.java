package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Media;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A resident prints the receipt of an order, a booking or a pickup.
class ReceiptPageTest extends PageTest {

    private static final Pattern AMOUNT = Pattern.compile("¥(\\d+)");
    private static final String AT = "'2026-11-23T04:00:00Z'";

    private FakeRecycling api;

    @BeforeEach
    void aResident() {
        api = new FakeRecycling(platform);
        api.stub("GET /session", "{'subject': 'ana', 'roles': ['resident'], 'parties': ['resident:ana']}");
    }

    @Test
    void anOrderShowsItsSubsidyRefundsAndTax() {
        platform.handlers.put(
                "GET /v1/sellers/s1",
                request -> Map.of("legalName", request.uri().toString().contains("?at=") ? "晨篱商贸有限公司" : "新店主"));
        stub("/v1/orders/o1", """
                {'orderId': 'o1', 'state': 'completed', 'fulfilment': 'delivery', 'number': 7, 'endedAt': AT, 'acceptedAt': AT,
                 'storeId': 's1', 'storeName': '晨篱便利', 'storeSecondName': 'Morning Mart', 'programmeId': 'p1',
                 'payment': {'checkout': true}, 'discount': ¥700, 'goodsTotal': ¥1460, 'deliveryFee': ¥400,
                 'total': ¥1860, 'lines': [
                  {'sku': 'bun', 'name': '肉包', 'secondName': 'Pork bun', 'filled': {'outcome': 'substituted',
                   'name': '白粥', 'secondName': 'Congee', 'quantity': 2, 'unitPrice': ¥600, 'total': ¥500, 'taxRate': '6'}},
                  {'sku': 'pear', 'name': '<b>梨</b>', 'filled': {'quantity': 1, 'weightGrams': 480, 'unitPrice': ¥960,
                   'storePricePerKg': ¥2000}},
                  {'sku': 'tea', 'name': '茶', 'filled': {'outcome': 'dropped', 'quantity': 0, 'unitPrice': ¥300}}]}""");
        stub("/v1/orders/o1/money", """
                {'method': 'provider', 'paid': ¥1860, 'released': ¥340, 'refundDue': ¥0, 'unpaid': ¥0,
                 'taxes': [{'taxRate': '6', 'gross': ¥500, 'tax': ¥28}], 'refunds': [
                  {'reason': 'late', 'amount': ¥400, 'status': 'done', 'to': 'original_payment', 'settledAt': AT},
                  {'reason': 'other', 'amount': ¥100, 'status': 'refused', 'to': 'original_payment'}]}""");

        Page page = open("order=o1", "en-GB");

        assertThat(page.locator(".receipt header")).containsText("Morning Mart");
        assertThat(page.locator(".receipt header")).containsText("晨篱商贸有限公司");
        assertThat(page.locator(".bill dt"))
                .containsText(new String[] {"Congee", "<b>梨</b>", "Subsidy", "Out of stock: 茶", "Late delivery"});
        assertThat(page.getByText("instead of Pork bun")).isVisible();
        assertThat(page.getByText("480 g × ")).containsText("10.00/500 g");
        assertAmounts(page, "12.00", "9.60", "−7.00", "4.00", "18.60", "22.00", "−3.40", "−4.00", "14.60", "0.28");
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(page.getByText("Print or save as PDF")).isHidden();
        assertThat(page.getByText("This receipt is not a tax invoice.")).isVisible();
        screenshot(page, "receipt-print");
    }

    @Test
    void aBookingShowsWhatBecameOfItsDeposit() {
        stub("/v1/facilities/f1", "{'name': '邻里中心'}");
        stub("/v1/resources/drill", "{'name': '电钻'}");
        stub("/v1/bookings/b1/checkouts", """
                {'items': [{'way': 'wechat_h5', 'outcome': 'not_needed', 'amount': ¥6000, 'refunds': [{'amount': ¥6000}]},
                 {'way': 'alipay_wap', 'outcome': 'applied', 'amount': ¥6000, 'refunds': [{'amount': ¥3500, 'doneAt': AT}]}]}""");
        stub("/v1/bookings/b1", """
                {'bookingId': 'b1', 'facilityId': 'f1', 'state': 'completed', 'start': AT, 'end': AT,
                 'lines': [{'resourceId': 'drill', 'quantity': 1}], 'charges': {'fee': ¥1000, 'deposit': ¥5000},
                 'payments': [
                  {'purpose': 'fee', 'method': 'provider', 'checkout': true, 'state': 'captured', 'amount': ¥1000, 'taken': ¥1000},
                  {'purpose': 'deposit', 'method': 'provider', 'checkout': true, 'state': 'captured', 'amount': ¥5000, 'taken': ¥1500}]}""");

        Page page = open("booking=b1", "zh-CN");

        assertAmounts(page, "10.00", "15.00", "25.00", "60.00", "−35.00", "25.00");
        assertThat(page.locator(".receipt footer p")).hasCount(0);
    }

    @Test
    void aFeeShowsItsTaxAfterRefunds() {
        stub("/v1/pickups/p1/checkouts", """
                {'items': [], 'feeTaxes': [{'kind': 'pickup', 'taxRate': '6', 'gross': 3180, 'tax': 180, 'currency': 'CNY'},
                 {'kind': 'pickup', 'taxRate': '6', 'refund': true, 'gross': -1060, 'tax': -60, 'currency': 'CNY'}]}""");
        stub(
                "/v1/pickups/p1",
                "{'pickupId': 'p1', 'state': 'collected', 'endedAt': AT, 'payment': 'at_door', 'price': ¥2120}");

        Page page = open("pickup=p1", "en-GB");

        assertThat(page.locator(".bill").last()).containsText("6%");
        assertThat(page.locator(".bill dd").last()).containsText("1.20");
    }

    @Test
    void aPickupChargesAndCreditsOnlyCollectedItems() {
        stub("/v1/pickups/p1/checkouts", "{'items': []}");
        stub("/v1/pickups/p1", """
                {'pickupId': 'p1', 'state': 'collected', 'endedAt': AT, 'payment': 'credit', 'price': ¥3500, 'lines': [
                  {'name': '冰箱', 'quantity': 1, 'state': 'collected', 'price': ¥0, 'credit': ¥5000},
                  {'name': '沙发', 'quantity': 1, 'state': 'refused', 'price': ¥3000, 'credit': ¥100}]}""");
        stub("/v1/pickups/p2", "{'pickupId': 'p2', 'state': 'booked'}");

        Page page = open("pickup=p1", "zh-CN");

        assertAmounts(page, "0.00", "0.00", "5.00", "5.00", "35.00", "−30.00", "5.00");
        assertThat(page.locator(".receipt footer p")).hasText("本次获得回收余额 ¥50.00。");
        page.navigate(platform.uri() + "/resident/receipt/?pickup=p2");
        assertThat(page.locator(".empty")).containsText("完成后才有收据");
    }

    /// Stubs a response in which `¥250` stands for 250 fen, and `AT` for a time.
    private void stub(String path, String body) {
        api.stub("GET " + path, AMOUNT.matcher(body.replace("AT", AT)).replaceAll("{'amount': $1, 'currency': 'CNY'}"));
    }

    private Page open(String query, String language) {
        return browsers.open(platform.uri() + "/resident/receipt/?" + query, 320, language);
    }

    private static void assertAmounts(Page page, String... amounts) {
        assertThat(page.locator(".bill dd")).hasCount(amounts.length);
        assertThat(page.locator(".bill dd").allInnerTexts().stream().map(text -> text.replaceAll("[^−\\d.]", "")))
                .containsExactly(amounts);
    }
}
