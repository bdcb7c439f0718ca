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

/// A store delivers its own orders, on a phone.
class StoreDeliveryPageTest extends PageTest {

    private static final Map<String, Object> HOME = Map.of("lat", 31.2321, "lng", 121.4781, "datum", "wgs84");
    private static final Map<String, Object> CASH = Map.of("method", "cash", "amount", FakeStore.money(3400));

    /// The bodies of the hand-overs, in order.
    private final List<Map<String, Object>> handOvers = new CopyOnWriteArrayList<>();

    @Test
    void takesAnOrderOverAndHandsItOverForCash() {
        Map<String, Object> delivery = packedDelivery();
        Page page = openOnAPhone();

        press(page, "自己配送");
        press(page, "更多");
        press(page, "呼叫骑手");
        press(page, "自己配送");
        assertThat(page.getByText("取货出发")).isVisible();
        assertThat(page.getByText("骑手取货码")).hasCount(0);
        press(page, "取货出发");
        assertThat(page.locator("article")).containsText("宁海路 88 号");
        assertThat(page.locator("article")).containsText("¥34.00");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "我已到达");
        page.getByRole(AriaRole.CHECKBOX).check();
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.keyboard().type(FakeCourier.RECIPIENT_CODE);

        assertThat(page.getByText("没有需要本店配送的订单")).isVisible();
        page.waitForCondition(() -> "delivered".equals(delivery.get("state")));
        assertThat(handOvers).hasSize(1);
        assertThat(handOvers.getFirst()).containsEntry("recipientCode", FakeCourier.RECIPIENT_CODE);
        assertThat(String.valueOf(handOvers.getFirst().get("collected"))).contains("cash", "3400");
    }

    @Test
    void takesOverABagThatWaitedBeforeOwnDeliveryWasTurnedOn() {
        Map<String, Object> delivery = packedDelivery();
        delivery.remove("ownDelivery");
        Page page = openOnAPhone();
        assertThat(page.locator("article")).isVisible();
        assertThat(page.getByText("自己配送")).hasCount(0);

        Map<String, Object> profile = platform.store.profile();
        profile.put("ownDelivery", "optional");
        platform.stubs.put("GET /v1/stores/" + FakeStore.ID, _ -> profile);
        page.reload();
        press(page, "自己配送");

        assertThat(page.getByText("取货出发")).isVisible();
        assertThat(delivery).containsEntry("handledBy", "store");
    }

    @Test
    void leavesWithSeveralBagsAndHandsAPhoneOrderOverWithoutItsCode() {
        Map<String, Object> first = packedDelivery();
        Map<String, Object> second = packedDelivery();
        for (Map<String, Object> delivery : List.of(first, second)) {
            delivery.putAll(Map.of("state", "assigned", "handledBy", "store", "anonymousCounterOrder", true));
        }
        Page page = openOnAPhone();

        page.getByText("本店配送 · 2").click();
        press(page, "2 单一起出发");
        assertThat(page.getByText("配送中 · 2")).isVisible();
        page.getByText("我已到达").first().click();
        page.getByRole(AriaRole.CHECKBOX).check();
        press(page, "顾客没有收货码");

        assertThat(page.getByText("配送中 · 1")).isVisible();
        page.waitForCondition(() -> !handOvers.isEmpty());
        assertThat(handOvers.getFirst()).containsEntry("recipientCode", FakeCourier.RECIPIENT_CODE);
    }

    private Page openOnAPhone() {
        return browsers.open(platform.uri() + "/store/", 390, "zh-CN");
    }

    /// Creates a packed order without a courier, and stubs the operations on its delivery.
    private Map<String, Object> packedDelivery() {
        String offer = platform.store.offer(Duration.ofMinutes(30));
        platform.store.respondToOffer(offer, "accept", Map.of());
        platform.store.respondToOffer(offer, "ready", Map.of());
        Map<String, Object> delivery = platform.store.deliveries().getLast();
        Object id = delivery.getOrDefault("deliveryId", "");
        delivery.keySet().removeAll(List.of("courierName", "pickupEta"));

        delivery.putAll(Map.of(
                "state",
                "pending",
                "ownDelivery",
                "optional",
                "courierId",
                id,
                "dropoff",
                HOME,
                "collect",
                CASH,
                "number",
                11 + platform.store.deliveries().size(),
                "promiseAt",
                Instant.now().plus(Duration.ofMinutes(20)).toString()));
        String path = "/v1/deliveries/" + id;
        Map<String, String> stateAfter = Map.of(
                "take-over",
                "assigned",
                "withdraw",
                "pending",
                "pick-up",
                "picked_up",
                "arrive-at-dropoff",
                "at_dropoff",
                "hand-over",
                "delivered");
        stateAfter.forEach((action, state) -> platform.stubs.put("POST " + path + "/" + action, body -> {
            if (action.equals("hand-over")) {
                handOvers.add(body);
            }
            delivery.put("state", state);
            delivery.compute("handledBy", (_, _) -> state.equals("pending") ? null : "store");
            return new HashMap<>(delivery);
        }));
        platform.stubs.put("GET " + path, _ -> new HashMap<>(delivery));
        platform.stubs.put(
                "GET " + path + "/recipient",
                _ -> Map.of(
                        "point",
                        HOME,
                        "details",
                        Map.of("name", "林女士", "phone", "+8613800000000", "address", "宁海路 88 号 3 幢 502")));
        platform.stubs.put("GET " + path + "/recipient-code", _ -> Map.of("code", FakeCourier.RECIPIENT_CODE));
        platform.stubs.put("POST /v1/couriers/" + id + "/positions", _ -> Map.of("accepted", 1, "ignored", 0));
        return delivery;
    }
}
