package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.WaitUntilState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Residents pay online for orders, bookings and pickups, and operators handle refunds and bills.
class PayingPageTest extends PageTest {

    private static final String DESKTOP = "Mozilla/5.0 (X11; Linux x86_64)";
    private static final String PHONE = "Mozilla/5.0 (Linux; Android 14) Mobile";
    private static final String WAYS =
            "['wechat_jsapi', 'wechat_h5', 'wechat_native', 'alipay_wap', 'alipay_page', 'stripe']";
    private static final String ORDER = "/v1/orders/o1";
    private static final String BOOKING = "/v1/bookings/b1";
    private static final String QR = "{'type': 'qr', 'fields': {}, 'text': 'weixin://wxpay/bizpayurl', 'svg': '%s'}"
            .formatted("<svg xmlns=\\'http://www.w3.org/2000/svg\\' viewBox=\\'0 0 4 4\\'>"
                    + "<path d=\\'M1 1h2v2h-2z\\'/></svg>");

    private final Instant now = Instant.now();
    private FakeRecycling api;

    @BeforeEach
    void aCityWithOnlinePayment() {
        api = new FakeRecycling(platform);
        operatorIsPaidBy(WAYS);
        api.stub("GET " + ORDER, order("o1", "placed", "pending"));
    }

    @Test
    void ordersAtTheQuotesStoreAndPaysByQrCode() {
        new FakeShop(platform).sells(FakeShop.product("纯牛奶", "", FakeShop.size("milk", "纯牛奶", "", 2960)));
        api.lists("/v1/orders", order("o0", "completed", "captured"));
        api.stub("POST /v1/quotes", quote("s1", "['wechat_native', 'alipay_page']"));
        api.stub("POST /v1/orders", order("o1", "placed", "pending"));
        due(ORDER, 9);
        opens(ORDER, "wechat_native", QR);
        Page page = open("/resident/shop/", DESKTOP, "zh-CN");
        page.addInitScript("globalThis.WeixinJSBridge = { invoke: () => console.error('not inside WeChat') }");
        press(page, "加入购物车：纯牛奶");
        press(page, "去结算");
        assertThat(paymentRow(page)).containsText("微信支付");
        var methods = openPaymentMethods(page);
        assertThat(methods).containsText(new String[] {"微信支付直接付给晨篱便利", "支付宝", "货到付款", "货到刷卡或扫码"});
        assertThat(methods).hasCount(4);
        press(page, "关闭");
        press(page, "提交订单 ¥33.60");

        assertThat(page.locator(".amount")).hasText("¥33.60");
        var placed = api.received("POST /v1/orders");
        assertThat(placed.path("payment")).isEqualTo(FakeRecycling.json("{'method': 'provider', 'checkout': true}"));
        assertThat(placed.path("onlyStoreId").asString()).isEqualTo("s1");
        page.waitForFunction("() => document.querySelector('.qr')?.naturalWidth > 0");
        checkAppearance(page, "pay-qr-zh");

        ended(ORDER, checkout("wechat_native", "paid", "'outcome': 'applied', 'refunds': []"));
        assertThat(page).hasURL(platform.uri() + "/resident/order/?id=o1");
    }

    @Test
    void pointsToWeChatAtAStoreWithoutH5() {
        new FakeShop(platform).sells(FakeShop.product("纯牛奶", "", FakeShop.size("milk", "纯牛奶", "", 2960)));
        api.lists("/v1/orders", order("o0", "completed", "captured"));
        api.stub("POST /v1/quotes", quote("s1", "['wechat_jsapi', 'wechat_native', 'alipay_wap']"));
        Page page = open("/resident/shop/", PHONE, "zh-CN");
        press(page, "加入购物车：纯牛奶");
        press(page, "去结算");

        assertThat(page.getByText("请在微信中打开本页")).isVisible();
        assertThat(paymentRow(page)).containsText("支付宝");
        checkAppearance(Browsers.scrolledToEnd(page), "pay-without-h5-zh");
    }

    @Test
    void checksAfterTheReturnAndExplainsALatePayment() {
        due(ORDER, 9);
        Page page = open("/resident/order/?id=o1", PHONE, "en-GB");
        assertThat(page.getByText("Not paid yet")).isVisible();
        checkAppearance(page, "order-unpaid-en");
        page.getByText("Pay ¥33.60").click();
        page.getByText("Opens Alipay").click();
        opens(ORDER, "alipay_wap", "{'type': 'redirect', 'url': '%s/icon.svg'}".formatted(platform.uri()));
        press(page, "Pay ¥33.60");
        page.waitForURL("**/icon.svg");

        page.navigate(platform.uri() + "/resident/pay/?order=o1&trade_status=TRADE_SUCCESS");
        assertThat(page.locator("main h2")).hasText("Alipay: checking your payment");
        checkAppearance(page, "pay-checking-en");
        press(page, "Pay another way");
        assertThat(page.locator(".way-to-pay small"))
                .hasText(new String[] {"Opens WeChat", "Opens Alipay", "Opens Stripe’s payment page"});

        api.stub("GET " + ORDER, order("o1", "cancelled", "released"));
        ended(ORDER, checkout("alipay_wap", "paid", "'outcome': 'not_needed', " + refund(3360, "accepted")));
        page.reload();
        assertThat(page.locator("main h2")).hasText("This can no longer be paid");
        assertThat(page.getByText("¥33.60 is on its way back")).isVisible();
        checkAppearance(page, "pay-late-en");
    }

    @Test
    void namesAllDatesAndDepositsOfASeries() {
        api.stub("GET /v1/resources/hall", "{'resourceId': 'hall', 'kind': 'room', 'name': 'Kitchen', 'units': []}");
        api.stub("GET " + BOOKING, booking("").replace("'facilityId'", "'seriesId': 's1', 'facilityId'"));
        String date = "{'start': '%s', 'end': '%s', 'state': '%%s'}".formatted(in(3000), in(3120));
        String held = date.formatted("held");
        api.stub(
                "GET /v1/booking-series/s1",
                "{'occurrences': [%s, %s, %s, %s]}".formatted(held, held, date.formatted("cancelled"), held));
        api.stub(
                "GET " + BOOKING + "/checkouts",
                "{'due': %s, 'until': '%s', 'ways': %s, 'items': []}".formatted(yuan(3 * 3360), in(9), WAYS));

        Page page = open("/resident/pay/?booking=b1", PHONE, "en-GB");

        assertThat(page.locator(".particulars")).containsText("Kitchen · 3 dates, starting");
        assertThat(page.locator("main")).containsText("¥60.00 of deposits, ¥20.00 for each date");
        checkAppearance(page, "pay-series");
    }

    @Test
    void aHeldDateOfASeriesNamesAndPaysTheTotalOfAllDates() {
        api.stub("GET /v1/resources/hall", "{'resourceId': 'hall', 'kind': 'room', 'name': 'Kitchen', 'units': []}");
        api.stub(
                "GET " + BOOKING,
                booking("{'checkout': true, 'state': 'pending'}")
                        .replace("'facilityId'", "'seriesId': 's1', 'facilityId'"));
        String held = "{'bookingId': 'b1', 'start': '%s', 'end': '%s', 'state': 'held'}".formatted(in(3000), in(3120));
        String series = "{'seriesId': 's1', 'due': %s, 'occurrences': [%2$s, %2$s, %2$s]}";
        api.stub("GET /v1/booking-series/s1", series.formatted(yuan(10_080), held));
        api.stub("POST /v1/booking-series/s1/confirm", series.formatted(yuan(10_080), held));
        api.stub(
                "GET " + BOOKING + "/checkouts",
                "{'due': %s, 'until': '%s', 'ways': %s, 'items': []}".formatted(yuan(10_080), in(9), WAYS));
        Page page = open("/resident/borrow/#/booking/b1", PHONE, "en-GB");
        assertThat(page.locator(".bill")).containsText("3 × ¥20.00");
        checkAppearance(page, "held-series");

        press(page, "Pay ¥100.80 and book");

        assertThat(page.locator(".amount")).hasText("¥100.80");
        assertThat(page.locator("h1")).isFocused();
        platform.waitFor("POST /v1/booking-series/s1/confirm");
    }

    @Test
    void paysFeeAndDepositInsideWeChatAndReturnsFromItsReceipt() {
        api.stub("GET /v1/resources/hall", "{'resourceId': 'hall', 'kind': 'room', 'name': '共享厨房', 'units': []}");
        api.stub("GET /v1/me/wechat", "{'available': true, 'openid': 'o-ana'}");
        api.stub("GET " + BOOKING, booking(""));
        api.stub("POST " + BOOKING + "/confirm", booking("{'checkout': true, 'state': 'pending'}"));
        due(BOOKING, 9);
        Page page = open("/resident/borrow/#/booking/b1", PHONE + " MicroMessenger/8.0", "zh-CN");
        press(page, "支付 ¥33.60 并预约");

        assertThat(page.getByText("其中含押金 ¥20.00")).isVisible();
        assertThat(api.received("POST " + BOOKING + "/confirm")
                        .at("/payment/checkout")
                        .asBoolean())
                .isTrue();
        assertThat(page.locator(".way-to-pay b")).hasText(new String[] {"微信支付", "银行卡或电子钱包"});
        checkAppearance(page, "pay-deposit-zh");
        page.evaluate("""
                () => { globalThis.calls = []; globalThis.WeixinJSBridge = { invoke: (name, fields, done) =>
                  done({ err_msg: `get_brand_wcpay_request:${calls.push(name + fields.paySign) > 1 ? 'ok' : 'cancel'}` }) } }""");
        opens(BOOKING, "wechat_jsapi", "{'type': 'wechat', 'fields': {'paySign': ' signed'}}");
        press(page, "支付 ¥33.60");
        assertThat(page.getByText("您还没有完成支付")).isVisible();
        press(page, "支付 ¥33.60");

        assertThat(page.locator("main h2")).hasText("正在确认微信支付结果");
        page.waitForFunction("() => calls.join() === 'getBrandWCPayRequest signed,getBrandWCPayRequest signed'");
        assertThat(platform.idempotentRequests).containsOnlyOnce("POST " + BOOKING + "/checkouts");

        // Outside a frame, the receipt is its own parent, so this script takes the part of WeChat's page.
        page.addInitScript("""
                addEventListener('message', ({ data }) => {
                  const { action, displayStyle, jumpOutUrl } = JSON.parse(data);
                  if (action === 'onIframeReady') globalThis.shown = displayStyle;
                  if (action === 'jumpOut') location.assign(jumpOutUrl);
                })""");
        // WeChat waits only three seconds, so the receipt must report before its stylesheet has arrived.
        List<Route> stylesheet = new ArrayList<>();
        page.route("**/look.css", stylesheet::add);
        page.navigate(
                platform.uri() + "/wechat/receipt.html?sub_mch_id=1900000200&out_trade_no=yb1",
                new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        page.waitForCondition(
                () -> !stylesheet.isEmpty() && "SHOW_CUSTOM_PAGE".equals(page.evaluate("() => globalThis.shown")));
        stylesheet.getFirst().resume();
        page.unroute("**/look.css");
        page.waitForLoadState();
        screenshot(page, "wechat-receipt");
        press(page, "返回查看详情");
        assertThat(page).hasURL(platform.uri() + "/resident/borrow/#/booking/b1");
    }

    @Test
    void sendsABookingFromWeChatToABrowserThatCanPayTheOperator() {
        operatorIsPaidBy("['alipay_wap']");
        api.stub("GET /v1/resources/hall", "{'resourceId': 'hall', 'kind': 'room', 'name': '共享厨房', 'units': []}");
        api.stub("GET " + BOOKING, booking(""));
        api.stub("POST " + BOOKING + "/confirm", booking("{'checkout': true, 'state': 'pending'}"));
        due(BOOKING, 9);
        Page weChat = open("/resident/borrow/#/booking/b1", PHONE + " MicroMessenger/8.0", "zh-CN");
        assertThat(weChat.getByText("在浏览器打开")).isVisible();
        assertThat(weChat.locator("main button.go")).hasCount(0);
        checkAppearance(weChat, "pay-elsewhere-zh");

        Page browser = open("/resident/borrow/#/booking/b1", PHONE, "zh-CN");
        press(browser, "支付 ¥33.60 并预约");
        browser.waitForURL("**/resident/pay/?booking=b1");
    }

    @Test
    void offersNoCheckoutForAPickupIfOnlyStoresCanBePaidOnline() {
        operatorIsPaidBy("[]");
        api.stub("GET /v1/pickups/p1", heldPickup() + "}");
        Page page = open("/resident/away/#/pickup/p1", PHONE + " MicroMessenger/8.0", "en-GB");

        assertThat(page.locator("input[name=payment]")).hasCount(2);
        assertThat(page.getByText("Online")).hasCount(0);
    }

    @Test
    void leadsFromAPickupToThePayingPageAndStartsNothingInTheLastMinute() {
        String pickup = heldPickup();
        api.stub("GET /v1/pickups/p1", pickup + "}");
        api.stub(
                "POST /v1/pickups/p1/confirm",
                pickup + ", 'paymentState': 'pending', 'checkoutAmount': %s}".formatted(yuan(3360)));
        due("/v1/pickups/p1", 1);
        Page page = open("/resident/away/#/pickup/p1", PHONE, "en-GB");
        page.getByText("Online").click();
        press(page, "Pay ¥33.60 and book");

        assertThat(page.getByText("There is not enough time left")).isVisible();
        assertThat(page.locator(".particulars")).containsText("Sofa");
        assertThat(page.locator("main button")).hasCount(0);
        assertThat(api.received("POST /v1/pickups/p1/confirm"))
                .isEqualTo(FakeRecycling.json("{'payment': 'provider', 'checkout': true}"));
    }

    @Test
    void offersTheNextStoreThatCanBePaidWhileTheRefundIsOnItsWay() {
        api.stub("GET " + ORDER, order("o1", "unfulfilled", "released"));
        api.stub("GET " + ORDER + "/money", """
                {'paid': %1$s, 'kept': %1$s, 'refunded': %1$s, 'refundDue': %1$s, 'unpaid': %1$s, 'released': %2$s,
                 'keptFor': [], 'refunds': []}""".formatted(yuan(0), yuan(3360)));
        ended(ORDER, checkout("wechat_h5", "paid", "'outcome': 'applied', " + refund(3360, "due")));
        api.lists("/v1/orders");
        platform.stubs.put(
                "POST /v1/quotes",
                request -> FakeRecycling.json(
                        List.of("s1", "s2").equals(request.get("exceptStoreIds"))
                                ? quote("s3", "['wechat_h5']")
                                : quote("s2", "[]")));
        api.stub("POST /v1/orders", order("o2", "placed", "pending"));
        api.stub("GET " + ORDER + "/invoice", "{'title': 'Ninghai Trading'}");
        Page page = open("/resident/order/?id=o1", PHONE, "en-GB");

        assertThat(page.getByText("¥33.60 is on its way back")).isVisible();
        assertThat(page.locator(".split-sum dd")).hasText(new String[] {"¥33.60", "¥0.00", "¥33.60"});
        assertThat(page.getByText("has these goods")).isVisible();
        checkAppearance(page, "order-next-store-en");
        press(page, "Order there for ¥33.60");

        page.waitForURL("**/resident/pay/?order=o2");
        var placed = api.received("POST /v1/orders");
        assertThat(placed.path("onlyStoreId").asString()).isEqualTo("s3");
        assertThat(placed.at("/totalAtMost/amount").asLong()).isEqualTo(3360);
        assertThat(placed.at("/recipient/name").asString()).isEqualTo("林夏");
    }

    @Test
    void anOperatorSeesWhichStoresRefundIsOverdue() {
        api.stub("GET /session", "{'subject': 'op', 'roles': ['operator'], 'parties': ['operator:1']}");
        List.of("order", "booking", "recycling")
                .forEach(name -> api.lists("/v1/services/" + name + "-service/refunds"));
        String refund = """
                {"refundId": "%s", "subjectId": "0f0f3d1c2e02", "provider": "wechatpay", "state": "due",
                 "failure": "NOT_ENOUGH", "payee": "Corner shop", "amount": {"amount": 350, "currency": "CNY"},
                 "createdAt": "%s"}""";
        String due = "{\"items\": [%s, %s]}".formatted(refund.formatted("r1", in(-90)), refund.formatted("r2", in(0)));
        String accepted = "{\"items\": [%s, %s]}"
                .formatted(refund.formatted("r3", in(-73 * 60)), refund.formatted("r4", in(-90)))
                .replace("due", "accepted");
        platform.handlers.put(
                "GET /v1/services/order-service/refunds",
                request -> request.query().contains("state=due")
                        ? FakeRecycling.json(due)
                        : request.query().contains("state=accepted") ? FakeRecycling.json(accepted) : Map.of());
        Page page = browsers.open(platform.uri() + "/city/?view=stuck", 1280, "en-GB");

        var overdue = page.locator(".stuck li:has-text('A refund of ¥3.50 is overdue')");
        assertThat(overdue).containsText("Corner shop");
        assertThat(overdue.locator("button")).hasCount(0);
        assertThat(page.locator(".stuck li:has-text('pending for days')")).hasCount(1);
        checkAppearance(page, "overdue-refund-en");
    }

    @Test
    void anOperatorReviewsADisputeAndAFailedDeduction() {
        api.stub("GET /session", "{'subject': 'op', 'roles': ['operator'], 'parties': ['operator:1']}");
        String issue = """
                {'issueId': '%s', 'kind': '%1$s', 'state': '%s', 'subjectId': '0f0f3d1c2e02', 'provider': 'stripe',
                 'transactionId': 'pi_3MtwBwLkdIwHu7ix28a3tqPa', 'amount': %s, 'createdAt': '%s', %s}""";
        api.lists(
                "/v1/services/order-service/payment-issues",
                issue.formatted("dispute", "needs_response", yuan(2680), in(-90), "'respondBy': '" + in(9000) + "'"),
                issue.formatted("deduction", "failed", yuan(400), in(-90), "'payee': 'Corner shop'"));
        api.lists(
                "/v1/services/booking-service/payment-issues",
                issue.formatted("shipping", "overdue", yuan(900), in(-90), "'reason': '40125'")
                        .replace("stripe", "wechatpay"));
        api.lists("/v1/services/recycling-service/payment-issues");
        String acknowledgement = "POST /v1/services/order-service/payment-issues/dispute/acknowledgement";
        api.stub(acknowledgement, "{}");
        Page page = browsers.open(platform.uri() + "/city/?view=stuck", 1280, "en-GB");

        assertThat(page.locator(".stuck li:has-text('¥4.00 was not deducted')")).containsText("Corner shop");
        checkAppearance(page, "payment-issues-en");
        page.locator(".stuck li:has-text('¥26.80 is disputed') button:has-text('Review')")
                .click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Evidence is due by");
        checkAppearance(page, "dispute-en");
        press(page, "Mark as seen");

        api.received(acknowledgement);
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);

        page.locator(".stuck li:has-text('shipping report for ¥9.00') button:has-text('Review')")
                .click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Check the mini program’s AppSecret");
        checkAppearance(page, "shipping-report-en");
    }

    @Test
    void refundsThatCannotBeLoadedDoNotLookLikeNone() {
        api.stub("GET /session", "{'subject': 'op', 'roles': ['operator'], 'parties': ['operator:1']}");
        platform.stubs.put("GET /v1/services/order-service/refunds", _ -> Reply.problem(503, "unavailable"));

        Page page = browsers.open(platform.uri() + "/city/?view=refunds", 1280, "en-GB");

        assertThat(page.locator("main")).containsText("Could not load");
        assertThat(page.locator("main .ghost")).hasCount(0);
        assertThat(page.locator("main")).not().containsText("Nothing needs attention");
        checkAppearance(page, "refunds-not-loaded");
    }

    @Test
    void anOperatorResolvesStuckRefundsAndReadsTheBills() {
        api.stub("GET /session", "{'subject': 'op', 'roles': ['operator'], 'parties': ['operator:1']}");
        for (String service : List.of("order", "booking", "recycling")) {
            String path = "/v1/services/" + service + "-service";
            api.lists(path + "/refunds", """
                    {'refundId': '%s', 'subjectId': '0f0f3d1c2e02', 'provider': 'wechatpay', 'state': 'stuck',
                     'failure': 'unverified:NO_AUTH',
                     'checkoutReference': 'yo03d1m4kq8v5x0c7n2b9s6t0aa', 'transactionId': '4200001234202611230000000001',
                     'amount': %s, 'createdAt': '%s'}""".formatted(service, yuan(350), in(-90)));
            api.lists(path + "/bills/2026-11-23");
        }
        api.stub("POST /v1/services/booking-service/refunds/booking/resend", "{}");
        api.stub("POST /v1/services/recycling-service/refunds/recycling/repayment", "{}");
        api.lists("/v1/services/booking-service/bills/2026-11-23", """
                {'provider': 'alipay', 'state': 'fetched', 'payments': 2, 'refunds': 1, 'paid': %s, 'refunded': %s,
                 'deducted': {'amount': 400, 'currency': 'CNY'}, 'fees': %s,
                 'differences': [{'type': 'amount_differs', 'kind': 'payment', 'overdue': true,
                   'reference': 'yb03d1m4kq8v5x0c7n2b9s6t0aa', 'billed': %s, 'recorded': %s}]}""".formatted(
                        yuan(6800), yuan(350), yuan(39), yuan(3400), yuan(3360)));
        Page page = browsers.open(platform.uri() + "/city/?view=stuck", 1280, "en-GB");

        assertThat(page.getByText("A refund of ¥3.50 failed")).hasCount(3);
        checkAppearance(page, "stuck-refunds-en");
        page.locator(".stuck li:has-text('Booking') button:has-text('Resend')").click();
        api.received("POST /v1/services/booking-service/refunds/booking/resend");
        page.locator(".stuck li:has-text('Pickup') button:has-text('Record')").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("may have paid this refund already");
        checkAppearance(page, "repayment-unverified-en");
        page.getByLabel("Bank reference").fill("ICBC 42");
        press(page, "Record");
        assertThat(api.received("POST /v1/services/recycling-service/refunds/recycling/repayment")
                        .path("reference")
                        .asString())
                .isEqualTo("ICBC 42");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);

        Page bills = browsers.open(platform.uri() + "/city/?view=bills&day=2026-11-23", 390, "zh-CN");
        assertThat(bills.locator(".bill .sum dd")).hasText("¥60.11");
        assertThat(bills.locator(".tasks li")).containsText("金额不一致");
        checkAppearance(bills, "bills-zh");
    }

    private void operatorIsPaidBy(String ways) {
        api.stub(
                "GET /session",
                "{'subject': 'ana', 'roles': ['resident'], 'parties': ['resident:ana'], 'ways': %s, 'ownWays': %s}"
                        .formatted(WAYS, ways));
    }

    private String heldPickup() {
        return """
                {'pickupId': 'p1', 'state': 'held', 'heldUntil': '%s', 'window': {'start': '%s', 'end': '%s'},
                 'standing': {'where': 'kerbside'}, 'price': %4$s, 'credit': %5$s,
                 'lines': [{'name': 'Sofa', 'quantity': 1, 'price': %4$s, 'credit': %5$s}]""".formatted(in(9), in(3000), in(3120), yuan(3360), yuan(0));
    }

    private void due(String subject, int minutes, String... checkouts) {
        api.stub(
                "GET " + subject + "/checkouts",
                "{'due': %s, 'until': '%s', 'seller': '晨篱便利有限公司', 'ways': %s, 'items': [%s]}"
                        .formatted(yuan(3360), in(minutes), WAYS, String.join(",", checkouts)));
    }

    private void ended(String subject, String checkout) {
        api.stub("GET " + subject + "/checkouts", "{'ways': [], 'items': [%s]}".formatted(checkout));
    }

    /// Opens a checkout for a request with this way, and fails it for any other.
    private void opens(String subject, String way, String action) {
        platform.stubs.put("POST " + subject + "/checkouts", request -> {
            boolean isRight = request.equals(
                    way.equals("wechat_jsapi") ? Map.of("way", way, "openid", "o-ana") : Map.of("way", way));
            due(
                    subject,
                    9,
                    isRight
                            ? checkout(way, "open", "'refunds': [], 'action': " + action)
                            : checkout(way, "closing", "'refunds': [], 'failure': 'PARAM_ERROR'"));
            return FakeRecycling.json(checkout(way, "opening", "'refunds': []"));
        });
    }

    private String checkout(String way, String state, String more) {
        return "{'checkoutId': 'c1', 'way': '%s', 'state': '%s', 'amount': %s, 'createdAt': '%s', %s}"
                .formatted(way, state, yuan(3360), now, more);
    }

    private String refund(long amount, String state) {
        return "'refunds': [{'amount': %s, 'state': '%s', 'createdAt': '%s'}]".formatted(yuan(amount), state, now);
    }

    private String order(String id, String state, String payment) {
        return """
                {'orderId': '%s', 'state': '%s', 'fulfilment': 'delivery', 'onlyStoreId': 's1', 'placedAt': '%s',
                 'updatedAt': '%3$s', 'payment': {'method': 'provider', 'checkout': true, 'status': '%s'},
                 'lines': [{'line': 1, 'sku': 'milk', 'name': '纯牛奶', 'quantity': 1, 'unitPrice': %s}],
                 'deliveryFee': %s, 'total': %s, 'recipient': {'name': '林夏', 'phone': '+8613800138000'},
                 'destination': {'point': {'lat': 31.23, 'lng': 121.47}, 'address': '宁海路 88 号'}}""".formatted(id, state, now, payment, yuan(2960), yuan(400), yuan(3360));
    }

    private String quote(String store, String ways) {
        return """
                {'quoteId': 'q1', 'serviceable': true, 'storeId': '%s', 'storeName': '晨篱便利', 'checkoutWays': %s,
                 'goodsTotal': %s, 'total': %s, 'promiseAt': '%s', 'expiresAt': '%s'}""".formatted(store, ways, yuan(2960), yuan(3360), in(15), in(10));
    }

    private String booking(String payment) {
        return """
                {'bookingId': 'b1', 'facilityId': 'f1', 'state': 'held', 'heldUntil': '%s', 'start': '%s', 'end': '%s',
                 'lines': [{'resourceId': 'hall', 'quantity': 1, 'units': []}],
                 'charges': {'fee': %s, 'deposit': %s}, 'payments': [%s]}""".formatted(in(9), in(3000), in(3120), yuan(1360), yuan(2000), payment);
    }

    private static String yuan(long fen) {
        return "{'amount': %d, 'currency': 'CNY'}".formatted(fen);
    }

    private Instant in(int minutes) {
        return now.plus(Duration.ofMinutes(minutes));
    }

    private Page open(String path, String userAgent, String language) {
        Page page = browsers.open(platform.uri() + "/icon.svg", 390, language);
        page.addInitScript("Object.defineProperty(navigator, 'userAgent', { value: '%s' })".formatted(userAgent));
        page.navigate(platform.uri() + path);
        return page;
    }

    private static void checkAppearance(Page page, String name) {
        assertThat(Browsers.obstacles(page)).isEmpty();
        for (int width : List.of(1280, 390)) {
            page.setViewportSize(width, 800);
            screenshot(page, name + "-" + width);
        }
    }
}
