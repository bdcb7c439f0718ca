package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What the buyer sees of an order in the states that the journeys do not reach.
class OrderTrackingPageTest extends PageTest {

    private static final String ID = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901";
    private static final String PATH = "/v1/orders/" + ID;
    private static final Map<String, Object> PRICE = Map.of("amount", 600, "currency", "CNY");

    private final Map<String, Object> order = new ConcurrentHashMap<>();

    @BeforeEach
    void placeOrder() {
        platform.party = "resident:01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b11";
        order.putAll(Map.of(
                "orderId",
                ID,
                "fulfilment",
                "delivery",
                "placedAt",
                in(Duration.ZERO),
                "deliveryFee",
                PRICE,
                "total",
                PRICE));
        order.put("destination", Map.of("point", Map.of("lat", 31.23, "lng", 121.47), "address", "宁海路 88 号"));
        order.put("lines", List.of(Map.of("line", 1, "sku", "beer", "name", "啤酒", "quantity", 1, "unitPrice", PRICE)));
        platform.stubs.put("GET " + PATH, _ -> order);
    }

    @Test
    void showsTheNumberTheCourierAndTheCountdownAtTheDoor() {
        order.putAll(Map.of(
                "state",
                "ready",
                "number",
                12,
                "ageRestricted",
                true,
                "delivery",
                Map.of("deliveryId", ID, "state", "at_dropoff")));
        var courier = Map.of(
                "courierName", "小吴", "courierPhone", "+8613800000009", "unreachableFrom", in(Duration.ofMinutes(5)));
        platform.stubs.put("GET " + PATH + "/courier-position", _ -> courier);

        Page phone = openOrder();

        assertThat(phone.locator("h1")).containsText("订单 #12");
        assertThat(phone.locator(".courier a")).hasAttribute("href", "tel:+8613800000009");
        assertThat(phone.locator(".at-door [role=timer] b")).hasText(Pattern.compile("[0-5]:[0-5][0-9]"));
        assertThat(phone.locator("main")).containsText("请备好身份证件");
        assertThat(Browsers.obstacles(phone)).isEmpty();
    }

    @Test
    void showsTheCodeAndTheCashFirstWhenTheStoreIsAtTheDoor() {
        var replaced = Map.of("outcome", "substituted", "sku", "tea", "name", "乌龙茶", "quantity", 1, "unitPrice", PRICE);
        order.put(
                "lines",
                List.of(Map.of("line", 1, "sku", "beer", "quantity", 1, "unitPrice", PRICE, "filled", replaced)));
        order.putAll(
                Map.of("state", "ready", "storeName", "晨篱便利", "payment", Map.of("method", "cash", "status", "due")));
        order.put("delivery", Map.of("deliveryId", ID, "state", "at_dropoff", "handledBy", "store"));
        platform.stubs.put("GET /v1/deliveries/" + ID + "/recipient-code", _ -> Map.of("code", "724513"));
        platform.stubs.put(
                "GET " + PATH + "/courier-position", _ -> Map.of("unreachableFrom", in(Duration.ofMinutes(5))));

        Page phone = openOrder();

        assertThat(phone.locator(".courier")).containsText("由晨篱便利配送");
        assertThat(phone.locator(".at-door")).containsText("门店配送员等到");
        assertThat(phone.locator("main")).containsText("乌龙茶");
        assertThat(phone.locator("main")).not().containsText("骑手");
        Locator first = phone.locator("main .card").first();
        assertThat(first.locator(".digits")).hasText("724 513");
        assertThat(first.locator(".due")).hasText("请付现金¥6.00");
        assertThat(first.boundingBox().y + first.boundingBox().height)
                .isLessThan(phone.locator(".tabs").boundingBox().y);
        assertThat(Browsers.obstacles(phone)).isEmpty();
    }

    @Test
    void showsTheCourierFromTheAssignmentAndOneArrivalTimeOnEveryPage() {
        order.putAll(
                Map.of("state", "accepted", "expectedAt", "2099-01-05T04:00:00Z", "promiseAt", "2099-01-05T04:01:00Z"));
        order.put("delivery", Map.of("deliveryId", ID, "state", "assigned", "dropoffEta", "2099-01-05T04:02:00Z"));
        platform.stubs.put("GET " + PATH + "/courier-position", _ -> Map.of("courierName", "小吴"));
        platform.stubs.put("GET /v1/deliveries/" + ID + "/recipient-code", _ -> Map.of("code", "724513"));
        platform.stubs.put("GET /v1/orders", _ -> Map.of("items", List.of(order)));
        var entries = Stream.of("order.placed", "order.accepted")
                .map(type -> Map.of("type", type, "at", in(Duration.ZERO)))
                .toList();
        platform.stubs.put("GET " + PATH + "/events", _ -> Map.of("items", entries));

        Page phone = openOrder();

        assertThat(phone.locator(".courier")).containsText("骑手 小吴正在前往门店");
        assertThat(phone.locator(".steps [aria-current]")).hasText("门店备货");
        assertThat(phone.locator(".say")).containsText("12:00");
        for (String page : List.of("/resident/", "/resident/order/", "/resident/codes/")) {
            phone.navigate(platform.uri() + page);
            assertThat(phone.locator("main")).containsText("12:00");
        }
    }

    @Test
    void stopsAskingForThePositionOfABagThatIsNoLongerOnItsWay() {
        order.putAll(Map.of("state", "ready", "delivery", Map.of("deliveryId", ID, "state", "picked_up")));
        String position = "GET " + PATH + "/courier-position";
        platform.stubs.put(position, _ -> Reply.problem(409, "not_on_the_way"));
        Page phone = openOrder();
        phone.waitForCondition(() -> platform.requests.contains(position));

        // Longer than the polling interval.
        phone.waitForTimeout(6000);

        assertThat(platform.requests).containsOnlyOnce(position);
    }

    @Test
    void saysHowLongTheLastStoreMayTakeAndCallsNothingLateMeanwhile() {
        order.putAll(Map.of("state", "offered", "storeName", "晨篱便利", "placedAt", in(Duration.ofMinutes(-9))));
        order.putAll(Map.of("offerExpiresAt", in(Duration.ofMinutes(1)), "expectedAt", in(Duration.ofMinutes(-2))));

        Page phone = openOrder();

        assertThat(phone.locator(".waiting")).containsText(Pattern.compile("晨篱便利可在 .* 前接单。接单前可免费取消。"));
        assertThat(phone.locator(".say")).hasText("正在确认时间");
        assertThat(phone.locator(".dial")).hasCount(0);
    }

    @Test
    void changesToAPickupWhenNoCourierComes() {
        order.putAll(Map.of("state", "ready", "storeName", "晨篱便利", "canChangeToPickup", true));
        order.put("delivery", Map.of("deliveryId", ID, "state", "pending", "courierWantedAt", in(Duration.ZERO)));
        platform.stubs.put("GET " + PATH + "/pickup-code", _ -> Map.of("code", "481936"));
        platform.stubs.put("POST " + PATH + "/change-to-pickup", _ -> {
            order.keySet().removeAll(List.of("delivery", "canChangeToPickup"));
            order.putAll(Map.of("fulfilment", "pickup", "changedToPickup", true));
            return order;
        });
        Page phone = openOrder();
        assertThat(phone.locator(".no-courier")).containsText("到晨篱便利自提，不收配送费");
        assertThat(Browsers.obstacles(phone)).isEmpty();

        phone.locator(".no-courier a").click();
        assertThat(phone.locator("main")).containsText("免收配送费 ¥6.00");
        press(phone, "确认改为自提");

        assertThat(phone.locator(".digits")).hasText("481 936");
        assertThat(phone.locator(".say")).hasText("请到店自提");
    }

    @Test
    void saysThatTheStorePostponedTheOrderAndCopiesItsTrackingLink() {
        order.putAll(Map.of("state", "accepted", "trackingUrl", "https://yike.example.org/track/#token"));
        var postponed = Map.of("type", "order.postponed", "reason", "round_postponed", "at", in(Duration.ZERO));
        platform.stubs.put("GET " + PATH + "/events", _ -> Map.of("items", List.of(postponed)));
        Page phone = openOrder();
        phone.evaluate("navigator.clipboard.writeText = async text => { globalThis.copied = text }; 0");

        press(phone, "复制订单跟踪链接");

        assertThat(phone.evaluate("globalThis.copied")).isEqualTo("https://yike.example.org/track/#token");
        assertThat(phone.locator("main")).containsText("门店推迟了交货时间，您可以免费取消。");
        assertThat(phone.locator(".steps")).containsText("门店已延期");
    }

    @Test
    void saysWhereToCollectAnOrderThatWentToAnotherStore() {
        order.remove("delivery");
        var place = Map.of("name", "桥头小店", "changedAt", in(Duration.ZERO));
        order.putAll(Map.of("state", "placed", "fulfilment", "pickup", "pickupPlace", place));

        assertThat(openOrder().locator("main")).containsText("取货地点已变更，请到桥头小店取货。如不方便，可以免费取消。");
    }

    @Test
    void namesTheDayOfAScheduledOrder() {
        Duration ahead = Duration.ofDays(3);
        order.putAll(Map.of("state", "placed", "window", Map.of("start", in(ahead), "end", in(ahead.plusMinutes(30)))));

        Page phone = openOrder();

        assertThat(phone.locator("main")).containsText("已预约");
        assertThat(phone.locator(".say")).hasText(Pattern.compile(".*周.*\\d\\d:\\d\\d–\\d\\d:\\d\\d 送达"));
    }

    @Test
    void saysWhyABagCameBackAndByWhenAClaimIsAnswered() {
        order.putAll(Map.of("state", "returned", "reason", "wrong_address"));
        var claim = Map.of("state", "open", "reason", "other", "answerBy", in(Duration.ofDays(2)));
        platform.stubs.put("GET " + PATH + "/refunds", _ -> Map.of("items", List.of(), "claims", List.of(claim)));

        Page phone = openOrder();

        assertThat(phone.locator("main")).containsText("收货地址有误");
        assertThat(phone.locator("main")).containsText("前答复");
        assertThat(phone.locator("main")).containsText("再来一单");
    }

    private static String in(Duration time) {
        return Instant.now().plus(time).toString();
    }

    private Page openOrder() {
        return browsers.open(platform.uri() + "/resident/order/?id=" + ID, 390, "zh-CN");
    }
}
