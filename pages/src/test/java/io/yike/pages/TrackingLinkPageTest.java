package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The page that a recipient opens from a tracking link, without a login.
class TrackingLinkPageTest extends PageTest {

    private final List<Map<String, Object>> lookups = new CopyOnWriteArrayList<>();
    private volatile Map<String, Object> order = Map.of();

    @BeforeEach
    void prepare() {

        platform.stubs.put("POST /v1/tracking-lookups", body -> {
            lookups.add(body);
            return order;
        });
    }

    @Test
    void showsTheCodeAndTheCashAtTheDoorAndThenTheDelivery() {
        order = atTheDoor();
        Page page = open("#abc");

        assertThat(page.locator("h1")).containsText("Order #13");
        assertThat(page.locator("h2")).hasText("Your courier is here");
        assertThat(page.locator(".digits")).hasText("724 513");
        assertThat(page.locator(".due")).containsText("42.45");
        assertThat(page.locator("yike-map [data-pin=courier]")).hasCount(1);
        assertThat(lookups.getFirst()).isEqualTo(Map.of("token", "abc"));
        assertThat(platform.requests).noneMatch(call -> call.contains("/session"));
        assertThat(Browsers.obstacles(page)).isEmpty();

        Map<String, Object> delivered = atTheDoor();
        delivered.keySet().removeAll(List.of("code", "due", "courierPoint", "unreachableFrom"));
        delivered.putAll(Map.of("state", "completed", "deliveryState", "delivered", "endedAt", minutesFromNow(0)));
        order = delivered;

        assertThat(page.locator("h2")).hasText("Delivered");
        assertThat(page.locator(".digits")).hasCount(0);
    }

    @Test
    void namesNoCourierWhenTheStoreDelivers() {
        Map<String, Object> byStore = atTheDoor();
        byStore.put("handledBy", "store");
        order = byStore;
        Page page = open("#abc");

        assertThat(page.locator("h2")).hasText("Your order is here");
        assertThat(page.locator(".steps")).containsText("Left the store");
        assertThat(page.locator("main").innerText()).doesNotContainIgnoringCase("courier");
    }

    @Test
    void explainsALinkThatIsCutOffOrHasExpired() {
        assertThat(open("").locator("h2")).hasText("This link is invalid or has expired");
        assertThat(lookups).isEmpty();

        platform.stubs.clear();

        assertThat(open("#expired").locator("h2")).hasText("This link is invalid or has expired");
    }

    private Page open(String fragment) {
        Page page = browsers.open("about:blank", 390, "en-GB");
        new FakeMap().serve(page);
        page.navigate(platform.uri() + "/track/" + fragment);
        return page;
    }

    private static Map<String, Object> atTheDoor() {
        Map<String, Object> fields = new HashMap<>(Map.of(
                "state", "ready",
                "fulfilment", "delivery",
                "deliveryState", "at_dropoff",
                "number", 13,
                "storeName", "Daybreak, Wangli Road",
                "code", "724513",
                "due", Map.of("amount", 4245, "currency", "CNY"),
                "dueBy", "cash",
                "courierPoint", Map.of("lat", 31.2311, "lng", 121.4752)));
        fields.putAll(Map.of(
                "placedAt", minutesFromNow(-15),
                "pickedUpAt", minutesFromNow(-7),
                "arrivedAt", minutesFromNow(-1),
                "unreachableFrom", minutesFromNow(4)));
        return fields;
    }

    private static String minutesFromNow(int minutes) {
        return Instant.now().plusSeconds(minutes * 60L).toString();
    }
}
