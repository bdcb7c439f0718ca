package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// A store and a courier put right what has gone wrong with an order.
class CorrectionsPageTest extends PageTest {
    /// The bodies of the corrections, in order.
    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();

    @Test
    void cancellingAPaidOrderWithAMissingItemNamesAllThatWasPaid() {
        String offer = platform.store.offer(Duration.ofMinutes(30));
        Object orderId =
                platform.store.respondToOffer(offer, "accept", Map.of()).getOrDefault("orderId", "");
        String path = "/v1/orders/" + orderId;
        Map<String, Object> paid =
                Map.of("method", "provider", "paidAlready", true, "collected", FakeStore.money(3280));
        platform.stubs.put("GET " + path, _ -> Map.of("orderId", orderId, "state", "accepted", "payment", paid));
        platform.stubs.put(
                "GET " + path + "/cancellation-terms",
                _ -> Map.of(
                        "allowed", true, "fault", "store", "fee", FakeStore.money(0), "refund", FakeStore.money(1290)));
        Page page = openStoreOnAPhone();

        press(page, "更多");
        press(page, "取消订单");
        page.locator("dialog").getByText("商品售罄").click();

        assertThat(page.locator("dialog")).containsText("请退还顾客 ¥32.80");
    }

    @Test
    void aStorePassesOnAnOrderAfterSeeingWhatCancellingCosts() {
        String offer = platform.store.offer(Duration.ofMinutes(30));
        Object orderId =
                platform.store.respondToOffer(offer, "accept", Map.of()).getOrDefault("orderId", "");
        String path = "/v1/orders/" + orderId;
        platform.stubs.put("GET " + path, _ -> Map.of("orderId", orderId, "state", "accepted", "canPassOn", true));
        platform.stubs.put(
                "GET " + path + "/cancellation-terms",
                _ -> Map.of(
                        "allowed", true, "fault", "store", "fee", FakeStore.money(0), "refund", FakeStore.money(6480)));
        platform.stubs.put("POST " + path + "/pass-on", body -> {
            sent.add(body);
            platform.store.end(offer, "declined");
            return Map.of();
        });
        Page page = openStoreOnAPhone();

        press(page, "更多");
        press(page, "取消订单");
        page.locator("dialog").getByText("商品售罄").click();
        assertThat(page.locator("dialog")).containsText("顾客无需付款");
        assertThat(page.locator("dialog")).containsText("将停售");
        assertThat(page.locator("dialog button.hot")).isDisabled();
        page.locator("dialog").getByLabel("鸡蛋 10 枚").check();
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "cancel-sold-out");
        press(page, "转给其他门店");

        assertThat(page.getByText("备货完成")).hasCount(0);
        assertThat(sent).containsExactly(Map.of("reason", "item_sold_out", "lines", List.of(2)));
    }

    @Test
    void aStoreCorrectsAPhoneOrderAndThenLetsTheCustomerCollectIt() {
        String offer = platform.store.offer(Duration.ofMinutes(30));
        Map<String, Object> accepted = platform.store.respondToOffer(offer, "accept", Map.of());
        accepted.put("kind", "counter");
        String path = "/v1/orders/" + accepted.get("orderId");
        var api = new FakeRecycling(platform);
        api.stub(
                "GET " + path,
                "{'orderId': '" + accepted.get("orderId") + "', 'state': 'accepted', 'canChangeToPickup': true}");
        String handOver = "{'address': '柳巷 1 号', 'recipient': {'name': '林', 'phone': '+8613800000001'}}";
        api.stub("GET " + path + "/hand-over", handOver);
        api.stub("PUT " + path + "/hand-over", handOver);
        api.stub("POST " + path + "/change-to-pickup", "{}");
        api.stub("GET " + path + "/pickup-code", "{'code': '482913'}");
        Page page = openStoreOnAPhone();

        press(page, "更多");
        assertThat(page.getByText("取消订单")).isVisible();
        screenshot(page, "counter-order-card");
        press(page, "修改");
        press(page, "继续");
        page.locator("dialog [name=address]").fill("柳巷 11 号");
        screenshot(page, "counter-order-details");
        press(page, "保存");
        assertThat(api.received("PUT " + path + "/hand-over"))
                .isEqualTo(FakeRecycling.json(handOver.replace("1 号", "11 号").replace("0001'", "0001', 'note': null")));

        press(page, "更多");
        press(page, "修改");
        page.getByLabel("要修改什么？").selectOption("pickup");
        press(page, "继续");
        press(page, "改为顾客自提");
        assertThat(page.locator("dialog")).containsText("482 913");
    }

    @Test
    void theBoardWarnsOfACourierWhoDoesNotCome() {
        packedDelivery().put("courierOverdueAt", Instant.now().minusSeconds(5).toString());
        Page page = openStoreOnAPhone();

        assertThat(page.locator("article.warn")).containsText("骑手迟迟未到");
        assertThat(page.getByText("自己配送", new Page.GetByTextOptions().setExact(true)))
                .isInViewport();
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "继续等待");
        assertThat(page.getByText("继续等待")).hasCount(0);
    }

    @Test
    void aStoreSendsAReturnedBagOutAgain() {
        Map<String, Object> delivery = packedDelivery();
        delivery.putAll(Map.of("state", "returning", "fault", "resident", "canSendAgain", true));
        Object id = delivery.getOrDefault("deliveryId", "");
        platform.stubs.put("GET /v1/deliveries/" + id, _ -> new HashMap<>(delivery));
        platform.stubs.put("POST /v1/deliveries/" + id + "/send-again", _ -> {
            Map<String, Object> returned = new HashMap<>(delivery);
            returned.putAll(Map.of("state", "returned", "nextDeliveryId", id));
            delivery.put("state", "assigned");
            delivery.keySet().removeAll(List.of("fault", "canSendAgain"));
            return returned;
        });
        Page page = openStoreApp();

        assertThat(page.getByText("第一趟的配送费由门店承担")).isVisible();
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "再次配送");
        assertThat(page.getByText("骑手取货码")).isVisible();
    }

    @Test
    void aStoresCodePadIsLaidOutLikeTheCouriers() {
        Map<String, Object> delivery = packedDelivery();
        Object id = delivery.getOrDefault("deliveryId", "");
        delivery.putAll(Map.of(
                "state",
                "at_dropoff",
                "handledBy",
                "store",
                "courierId",
                id,
                "promiseAt",
                Instant.now().toString()));
        Page page = browsers.open(platform.uri() + "/store/#/deliver/" + id, 390, "zh-CN");

        assertThat(page.locator(".pad")).hasCSS("display", "grid");
        assertThat(page.locator(".pad button").last()).isInViewport();
    }

    @Test
    void theCouriersMapHasAHeight() {
        platform.courier.assignDelivery("picked_up");
        Page page = openCourierApp();

        assertThat(page.locator(".map")).isVisible();
        assertThat(page.locator(".map").boundingBox().height).isGreaterThan(120);
    }

    @Test
    void aCourierTakesACardFromACustomerWhoCameAfterAll() {
        platform.courier.isUnpaid = true;
        platform.courier.fields.putAll(Map.of("resumable", true, "cardPossible", true));
        platform.courier.assignDelivery("returning");
        Page page = openCourierApp();

        press(page, "#12 继续配送");
        press(page, "改为刷卡或扫码");
        page.getByRole(AriaRole.CHECKBOX).check();
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.keyboard().type(FakeCourier.RECIPIENT_CODE);

        page.waitForCondition(() -> platform.courier.actions.contains("hand-over"));
        assertThat(String.valueOf(platform.courier.lastBody.get("collected"))).contains("card_at_door", "1240");
    }

    @Test
    void aCourierUndoesAFailureWhileThereIsTime() {
        platform.courier.fields.putAll(Map.of(
                "resumable",
                true,
                "correctableUntil",
                Instant.now().plus(A_MINUTE).toString()));
        platform.courier.assignDelivery("returning");
        Page page = openCourierApp();

        assertThat(page.locator("main button:has-text('#12')")).hasText("#12 继续配送");
        assertThat(page.locator(".map")).isVisible();
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "#12 继续配送");

        page.waitForCondition(() -> platform.courier.actions.contains("undo"));
        assertThat(platform.courier.lastBody).isEqualTo(Map.of("state", "returning"));
    }

    private Page openStoreOnAPhone() {
        return browsers.open(platform.uri() + "/store/", 390, "zh-CN");
    }

    private Map<String, Object> packedDelivery() {
        String offer = platform.store.offer(Duration.ofMinutes(30));
        platform.store.respondToOffer(offer, "accept", Map.of());
        platform.store.respondToOffer(offer, "ready", Map.of());
        return platform.store.deliveries().getLast();
    }
}
