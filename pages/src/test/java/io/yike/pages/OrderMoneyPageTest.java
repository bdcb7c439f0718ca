package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeStore.money;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A resident buys by weight, sees what has changed, cancels, and sees what became of the money.
class OrderMoneyPageTest extends PageTest {

    private static final String ID = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901";
    private static final String PATH = "/v1/orders/" + ID;
    private final Instant now = Instant.now();

    private final Map<String, Object> order = new ConcurrentHashMap<>();
    private final Map<String, Object> account = new ConcurrentHashMap<>();
    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();

    @BeforeEach
    void placeOrder() {
        platform.party = "resident:01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b11";
        order.putAll(Map.of(
                "orderId",
                ID,
                "state",
                "accepted",
                "fulfilment",
                "delivery",
                "storeName",
                "晨篱便利",
                "placedAt",
                now.toString(),
                "deliveryFee",
                money(400),
                "total",
                money(2131),
                "payment",
                Map.of("method", "provider", "status", "authorised")));
        order.put("destination", Map.of("point", Map.of("lat", 31.23, "lng", 121.47), "address", "宁海路 88 号"));
        order.put("recipient", Map.of("name", "林夏", "phone", "+8613800138000"));
        order.put(
                "lines",
                List.of(
                        Map.of(
                                "line",
                                1,
                                "sku",
                                "pork",
                                "name",
                                "猪五花",
                                "quantity",
                                1,
                                "weightGrams",
                                500,
                                "unitPrice",
                                money(1490),
                                "filled",
                                Map.of(
                                        "outcome",
                                        "as_ordered",
                                        "sku",
                                        "pork",
                                        "quantity",
                                        1,
                                        "weightGrams",
                                        480,
                                        "unitPrice",
                                        money(1431))),
                        Map.of(
                                "line",
                                2,
                                "sku",
                                "tea",
                                "name",
                                "乌龙茶",
                                "quantity",
                                1,
                                "unitPrice",
                                money(650),
                                "filled",
                                Map.of(
                                        "outcome",
                                        "substituted",
                                        "sku",
                                        "water",
                                        "name",
                                        "矿泉水",
                                        "quantity",
                                        1,
                                        "unitPrice",
                                        money(300)))));
        List.of("paid", "kept", "refunded", "refundDue", "released", "unpaid")
                .forEach(sum -> account.put(sum, money(0)));
        account.putAll(Map.of("keptFor", List.of(), "refunds", List.of()));
        platform.stubs.put("GET /v1/orders", _ -> Map.of("items", List.of(order)));
        platform.stubs.put("GET " + PATH, _ -> order);
        platform.stubs.put("GET " + PATH + "/money", _ -> account);
        platform.stubs.put("GET " + PATH + "/refunds", _ -> Map.of("items", List.of()));
        platform.stubs.put("GET " + PATH + "/events", _ -> Map.of("items", List.of()));
        platform.stubs.put(
                "GET /v1/events", _ -> FakeEvents.after(Duration.ofMillis(300), FakeEvents.event("refund.due.v1")));
    }

    @Test
    void buysByWeight() {
        String pork = FakeShop.size("pork", "猪五花", "", 2980).replace("piece", "weight");
        new FakeShop(platform).sells(FakeShop.product("猪五花", "", pork));
        platform.stubs.put(
                "GET /v1/orders",
                _ -> Map.of(
                        "items",
                        List.of(Map.of(
                                "lines",
                                List.of(),
                                "destination",
                                order.get("destination"),
                                "recipient",
                                order.get("recipient")))));
        platform.stubs.put("POST /v1/quotes", request -> {
            sent.add(request);
            return Map.of(
                    "serviceable",
                    true,
                    "goodsTotal",
                    money(2235),
                    "total",
                    money(2235),
                    "promiseAt",
                    in(15),
                    "expiresAt",
                    in(10));
        });
        Page phone = open("/resident/shop/");

        assertThat(phone.locator(".goods")).containsText("¥14.90/斤");
        press(phone, "加入购物车：猪五花");
        assertThat(phone.locator(".goods output")).hasText("500 g");
        press(phone, "增加重量：猪五花");
        assertThat(phone.locator(".cart")).containsText("¥26.35");
        checkAppearance(phone, "shop-by-weight");
        press(phone, "去结算");

        assertThat(phone.locator(".lines")).containsText("按实重结算");
        assertThat(phone.locator(".bill .sum")).containsText("¥22.35");
        assertThat(sent.getLast().get("lines").toString()).contains("quantity=1", "weightGrams=750");
        checkAppearance(phone, "basket-by-weight");

        // The same price per kilogram, 29.80, is 13.52 per pound.
        platform.city.set(Map.of("currency", "USD"));
        Page pounds = open("/resident/shop/");
        assertThat(pounds.locator(".goods")).containsText("13.52/lb");
        press(pounds, "加入购物车：猪五花");
        assertThat(pounds.locator(".goods output")).hasText("1 lb");
        press(pounds, "增加重量：猪五花");
        assertThat(pounds.locator(".goods output")).hasText("1.25 lb");
    }

    @Test
    void showsASubstituteShortWeightAndALaterTimeAsNews() {
        order.putAll(Map.of("agreedPromiseAt", in(10), "expectedAt", in(25), "delayed", true));
        Page phone = open("/resident/order/?id=" + ID);

        for (String news : List.of("时间推迟到", "猪五花实重 480 g，您订了 500 g", "乌龙茶缺货，换成了矿泉水 × 1", "少付 ¥4.09")) {
            assertThat(phone.locator(".note[role=status]")).containsText(news);
        }
        checkAppearance(phone, "order-changed");
    }

    @Test
    void asksAgainIfTheFeeRisesWhileThePageIsOpen() {
        terms(346);
        platform.stubs.put("POST " + PATH + "/cancel", request -> {
            sent.add(request);
            return Map.of();
        });
        Page phone = open("/resident/order/?id=" + ID + "#/cancel");
        assertThat(phone.locator("button.hot")).hasText("取消订单，退 ¥17.85");

        terms(2131);
        press(phone, "取消订单，¥21.31 不退");

        assertThat(phone.locator("main")).containsText("刚才是 ¥3.46，现在是 ¥21.31");
        assertThat(phone.locator("main")).containsText("仍要取消吗");
        assertThat(sent).isEmpty();
        checkAppearance(phone, "order-cancel");
        press(phone, "确认取消，承担 ¥21.31");
        assertThat(phone.locator("h1")).containsText("订单详情");
        assertThat(sent)
                .singleElement()
                .satisfies(request ->
                        assertThat(request.get("feeAtMost").toString()).contains("2131"));
    }

    @Test
    void showsWhatWasKeptAndRefunded() {
        order.putAll(Map.of(
                "state",
                "returned",
                "reason",
                "recipient_unreachable",
                "payment",
                Map.of("method", "provider", "status", "captured", "captured", money(2131))));
        account.putAll(Map.of("paid", money(2131), "kept", money(1831), "refundDue", money(300)));
        account.put(
                "keptFor",
                List.of(
                        Map.of("reason", "delivery_fee", "amount", money(400)),
                        Map.of("reason", "not_resaleable", "line", 1, "amount", money(1431))));
        account.put("refunds", refund("pending", "original_payment"));
        Page phone = open("/resident/order/?id=" + ID);

        assertThat(phone.locator(".split-sum dd")).hasText(new String[] {"¥21.31", "¥18.31", "¥3.00"});
        assertThat(phone.locator("main")).containsText("猪五花 无法再售");
        assertThat(phone.locator("main")).containsText("原路退回");
        checkAppearance(phone, "order-ended");
    }

    @Test
    void takesACashRefundAsCredit() {
        order.putAll(Map.of(
                "state",
                "completed",
                "payment",
                Map.of("method", "cash", "status", "collected", "collected", money(2131))));
        account.putAll(Map.of(
                "paid",
                money(2131),
                "kept",
                money(1831),
                "refundDue",
                money(300),
                "refunds",
                refund("pending", "cash")));
        platform.stubs.put("POST /v1/cash-refunds/r1/credit", _ -> {
            account.putAll(Map.of("refunded", money(300), "refundDue", money(0), "refunds", refund("done", "credit")));
            return Map.of();
        });
        Page phone = open("/resident/order/?id=" + ID);
        assertThat(phone.locator("main")).containsText("到晨篱便利领取现金");
        checkAppearance(phone, "order-cash-refund");

        press(phone, "把 ¥3.00 转入回收余额");

        assertThat(phone.locator("main")).containsText("已退款 ¥3.00 退到回收余额");
    }

    @Test
    void showsACashRefundThatIsGrantedWhileThePageIsOpen() {
        order.putAll(Map.of(
                "state",
                "completed",
                "payment",
                Map.of("method", "cash", "status", "collected", "collected", money(2131))));
        account.putAll(Map.of("paid", money(2131), "kept", money(2131)));
        Page phone = open("/icon.svg");
        // The only event is refund.due.v1.
        phone.route(url -> url.contains("types=") && !url.contains("types=refund"), _ -> {});
        phone.navigate(platform.uri() + "/resident/order/?id=" + ID);
        assertThat(phone.locator("main")).containsText("¥21.31");
        phone.waitForCondition(() -> phone.locator(".ghost").count() == 0);

        account.putAll(Map.of("kept", money(1831), "refundDue", money(300), "refunds", refund("pending", "cash")));

        assertThat(phone.locator("main")).containsText("到晨篱便利领取现金");
    }

    @Test
    void neverCallsAReleasedPaymentPaid() {
        order.putAll(Map.of("state", "unfulfilled", "payment", Map.of("method", "provider", "status", "released")));
        account.put("released", money(2131));
        Page phone = open("/resident/order/?id=" + ID);

        assertThat(phone.locator("main")).containsText("没有扣款。");
        assertThat(phone.locator("main")).not().containsText("在线支付");
    }

    @Test
    void marksATestOrder() {
        order.put("sandbox", Map.of("outcome", "delivered"));

        assertThat(open("/resident/order/").locator(".order-row")).containsText("测试订单");
    }

    @Test
    void offersNoClaimForASoldOutLine() {
        order.put("state", "completed");
        order.put(
                "lines",
                List.of(
                        Map.of("line", 1, "sku", "milk", "quantity", 1, "unitPrice", money(400)),
                        Map.of(
                                "line",
                                2,
                                "sku",
                                "eggs",
                                "quantity",
                                1,
                                "unitPrice",
                                money(900),
                                "filled",
                                Map.of("outcome", "dropped", "sku", "eggs", "quantity", 0, "unitPrice", money(900)))));

        Page phone = open("/resident/order/?id=" + ID + "#/refund");

        assertThat(phone.locator("label:has([type=checkbox])")).hasText(new String[] {"milk"});
    }

    private void terms(int fee) {
        platform.stubs.put(
                "GET " + PATH + "/cancellation-terms",
                _ -> Map.of("allowed", true, "fee", money(fee), "refund", money(2131 - fee)));
    }

    private List<Object> refund(String status, String to) {
        return List.of(Map.of(
                "refundId",
                "r1",
                "amount",
                money(300),
                "status",
                status,
                "to",
                to,
                "requestedAt",
                in(0),
                "creditPossible",
                to.equals("cash")));
    }

    private String in(int minutes) {
        return now.plus(Duration.ofMinutes(minutes)).toString();
    }

    private Page open(String path) {
        return browsers.open(platform.uri() + path, 390, "zh-CN");
    }

    private static void checkAppearance(Page page, String name) {
        assertThat(Browsers.obstacles(page)).isEmpty();
        for (int width : new int[] {1280, 390}) {
            page.setViewportSize(width, 800);
            screenshot(page, name + "-" + width);
        }
    }
}
