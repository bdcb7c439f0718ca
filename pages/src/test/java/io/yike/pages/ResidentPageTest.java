package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Help for residents: reading aloud, the help phone and agents.
class ResidentPageTest extends PageTest {

    private static final String ORDER = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901";
    private static final String RESIDENT = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b11";

    /// Fakes a phone's voice, which a headless browser lacks.
    private static final String VOICE = "speechSynthesis.getVoices = () => [{ lang: 'zh-CN' }];"
            + "speechSynthesis.speak = said => { window.heard = (window.heard ?? '') + said.text; };";

    @BeforeEach
    void orderTea() {
        platform.stubs.put("GET /v1/orders", _ -> Map.of("items", List.of(order())));
        platform.stubs.put("GET /v1/orders/" + ORDER, _ -> order());
        platform.stubs.put("GET /v1/orders/" + ORDER + "/events", _ -> Map.of("items", List.of()));
    }

    @Test
    void readsThePageAloudInLargeType() {
        platform.party = "resident:" + RESIDENT;
        Page phone = browsers.open(platform.uri() + "/resident/", 390, "zh-CN", "size=elder");
        phone.addInitScript(VOICE);
        phone.reload();
        assertThat(phone.locator(".mine")).isVisible();
        assertThat(phone.locator(".services")).isVisible();
        press(phone, "朗读");

        assertThat(String.valueOf(phone.evaluate("window.heard"))).contains("门店备货中", "买东西");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        press(phone, "停止朗读");
        press(phone, "标准");
        assertThat(phone.getByText("朗读")).isHidden();
    }

    @Test
    void showsTheHelpPhone() {
        platform.stubs.put(
                "GET /session",
                _ -> Map.of(
                        "subject",
                        "lin",
                        "roles",
                        List.of("resident"),
                        "parties",
                        List.of("resident:" + RESIDENT),
                        "helpPhone",
                        "+8613800138000"));
        Page phone = browsers.open(platform.uri() + "/resident/", 390, "zh-CN", "size=elder");
        phone.getByText("生活服务").click();
        phone.getByText("找人帮忙").click();

        assertThat(phone.getByText("138 0013 8000")).isVisible();
        assertThat(phone.locator("a.big")).hasAttribute("href", "tel:+8613800138000");
        assertThat(Browsers.obstacles(phone)).isEmpty();
    }

    @Test
    void givesAnAgentAScriptForAnOrder() {
        platform.party = "agent:7";
        Page desk = browsers.open(platform.uri() + "/icon.svg", 390, "zh-CN");
        desk.addInitScript("sessionStorage.setItem('by', 'agent');"
                + "sessionStorage.setItem('acting', '{\"id\":\"%s\",\"name\":\"陈阿姨\"}')".formatted(RESIDENT));
        desk.navigate(platform.uri() + "/resident/order/?id=" + ORDER);
        assertThat(desk.locator(".aloud")).containsText("您买的乌龙茶，门店备货中。");
        assertThat(desk.locator(".aloud")).containsText("请您准备好12.4元。");

        desk.navigate(platform.uri() + "/resident/order/");

        platform.waitFor("GET /v1/orders?limit=20&residentId=" + RESIDENT);
    }

    private static Map<String, Object> order() {
        return Map.ofEntries(
                Map.entry("orderId", ORDER),
                Map.entry("residentId", RESIDENT),
                Map.entry("state", "accepted"),
                Map.entry("fulfilment", "delivery"),
                Map.entry("placedAt", Instant.now().toString()),
                Map.entry(
                        "promiseAt", Instant.now().plus(Duration.ofMinutes(12)).toString()),
                Map.entry(
                        "lines",
                        List.of(Map.of(
                                "line",
                                1,
                                "sku",
                                "tea",
                                "name",
                                "乌龙茶，500 毫升",
                                "quantity",
                                1,
                                "unitPrice",
                                FakeStore.money(1240)))),
                Map.entry("deliveryFee", FakeStore.money(0)),
                Map.entry("total", FakeStore.money(1240)),
                Map.entry("payment", Map.of("method", "cash", "status", "due")));
    }
}
