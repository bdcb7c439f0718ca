package io.yike.platformtests.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.net.URI;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import tools.jackson.databind.JsonNode;

/// A plain `./yike up` gives every role something to do or see, and its books add up.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class SampleDataIT {

    private static final String STORE_LINK = "a[href*='?store=']";

    @Test
    void everyRoleHasWorkAndTheInvariantsHold() throws Exception {
        try (var demo = RunningDemo.withSampleData()) {
            assertThat(demo.awaitSampleData()).startsWith("sample data added");
            assertThat(demo.invariants()).allMatch(Invariant::held);
            buysFromTheGreengrocerAndTheBakery(demo);

            var operator = visit(demo, "operator");
            var today = LocalDate.now(ZoneId.of("Asia/Shanghai"));
            for (int back = 2; back <= 7; back++) {
                var day = Api.get(operator, "/v1/daily-overviews/" + today.minusDays(back));
                assertThat(day.at("/orders/delivered").asInt()).isGreaterThan(50);
                assertThat(day.at("/money/paid")).isEqualTo(day.at("/orders/paid"));
            }
            for (int day : List.of(-6, -1, 1, 6)) {
                var begin = today.plusDays(day).atStartOfDay(ZoneId.of("Asia/Shanghai"));
                assertThat(items(
                                operator,
                                "/v1/bookings?from=%s&until=%s"
                                        .formatted(
                                                begin.toInstant(),
                                                begin.plusDays(1).toInstant())))
                        .hasSizeGreaterThan(2);
            }
            var week = Api.get(operator, "/v1/city-figures?from=%s&to=%s".formatted(today.minusDays(6), today));
            assertThat(week.path("collected").findValues("kilograms")).anyMatch(kilograms -> kilograms.asInt() > 0);
            assertThat(items(operator, "/v1/weigh-ins?limit=100").findValuesAsString("weighedAt").stream()
                            .map(time -> time.substring(0, 10))
                            .distinct())
                    .hasSizeGreaterThan(5);
            assertThat(items(operator, "/v1/resources?q=kitchen")
                            .at("/0/pricing/perHour/amount")
                            .asInt())
                    .isEqualTo(1_500);
            assertThat(items(operator, "/v1/projects")).hasSize(3);
            assertThat(items(operator, "/v1/bookings?state=in_use&limit=200").findValues("byDays"))
                    .hasSize(2);
            assertThat(items(operator, "/v1/markets?withinDays=7")).hasSize(1);
            assertThat(items(operator, "/v1/resources?kind=items&limit=200").size())
                    .isGreaterThan(150);
            assertThat(items(operator, "/v1/resources?q=kitchen").toString()).contains("saturday");
            assertThat(items(operator, "/v1/resources?feature=care")).hasSize(1);
            assertThat(items(operator, "/v1/resources?feature=visit")).hasSize(2);
            assertThat(items(operator, "/v1/resources?kind=room&limit=200").toString())
                    .contains("Self-service music room");
            assertThat(items(visit(demo, "agent"), "/v1/mandates")).hasSize(3);
            assertThat(items(visit(demo, "developer"), "/v1/webhook-deliveries"))
                    .isNotEmpty();
            assertThat(items(visit(demo, "keeper"), "/v1/bookings?state=requested"))
                    .isNotEmpty();
            assertThat(visit(demo, "keeper").getByText("我出发了").innerText()).isNotEmpty();
            assertThat(items(operator, "/v1/ratings?storeId=" + ownId(visit(demo, "clerk"))))
                    .isNotEmpty();
            assertThat(items(operator, "/v1/rounds")
                            .valueStream()
                            .map(round -> round.path("placesLeft").asInt()))
                    .hasSize(5)
                    .contains(43);
            assertThat(items(visit(demo, "organiser"), "/v1/pickup-points")).hasSize(1);
            var resident = visit(demo, "resident");
            assertThat(items(resident, "/v1/campaigns").findValuesAsString("campaignId"))
                    .hasSize(2)
                    .allSatisfy(id -> assertThat(Api.post(resident, "/v1/campaigns/" + id + "/coupons", Map.of())
                                    .path("state")
                                    .asString())
                            .isEqualTo("available"));
            var crew = visit(demo, "crew");
            var route = "/v1/crews/" + ownId(crew) + "/route";
            crew.waitForCondition(() -> !Api.get(crew, route).path("stops").isEmpty());
            assertThat(demo.browserErrors()).isEmpty();
        }
    }

    private static void buysFromTheGreengrocerAndTheBakery(RunningDemo demo) {
        var phone = demo.visit("resident?alone", 390, "zh-CN");
        assertThat(items(phone, "/v1/orders?state=cancelled")).isEmpty();
        phone.locator(".festive a").click();
        phone.locator(".special .add").first().click();
        ShoppingJourneyIT.link(phone, "去逛逛").click();
        for (String store : List.of("阿芳菜店", "麦香面包房")) {
            phone.locator(".storestrip").getByText(store).click();
            phone.locator(".storefront ~ main .ware .add").first().click();
            ShoppingJourneyIT.link(phone, "返回").click();
        }
        phone.getByText("分 3 单").click();
        phone.locator("dialog .end").click();
        ShoppingJourneyIT.chooseAddress(phone);
        phone.locator(".cart-group:has-text('麦香面包房') > button").click();
        phone.locator("button[name=payment]").click();
        phone.locator("dialog").getByText("货到付款").click();
        ShoppingJourneyIT.button(phone, "提交第 1 单").click();
        String order = "/v1/orders/" + ShoppingJourneyIT.placedOrder(phone);
        phone.waitForCondition(
                () -> Api.get(phone, order).path("state").asString().equals("ready"),
                new Page.WaitForConditionOptions().setTimeout(180_000));
        assertThat(Api.get(phone, order).path("storeName").asString()).isEqualTo("麦香面包房");
        followsEveryLinkToAStore(phone);
    }

    /// Starts on an order of the bakery.
    private static void followsEveryLinkToAStore(Page phone) {
        URI home = URI.create(phone.url()).resolve("/resident/");
        opensStore(phone.locator("main " + STORE_LINK), "麦香面包房");

        phone.navigate(home + "search/?q=阿芳菜店");
        opensStore(phone.locator(STORE_LINK).first(), "阿芳菜店");

        phone.navigate(home + "nearby/?q=阿芳菜店");
        phone.locator(".outlet").getByText("阿芳菜店").click();
        opensStore(phone.locator("dialog " + STORE_LINK), "阿芳菜店");

        phone.navigate(home.toString());
        phone.locator(".festive a").click();
        Locator ofCoupon = phone.locator("small " + STORE_LINK).first();
        opensStore(ofCoupon, ofCoupon.innerText().replaceAll("^限|使用$", ""));
        phone.goBack();
        Locator ofFestival = phone.locator(STORE_LINK + ".row b").first();
        opensStore(ofFestival, ofFestival.innerText());
    }

    private static void opensStore(Locator link, String name) {
        link.click();
        PlaywrightAssertions.assertThat(
                        link.page().locator(".storefront ~ main .ware").first())
                .isVisible();
        PlaywrightAssertions.assertThat(link.page().locator("h1")).containsText(name);
    }

    private static Page visit(RunningDemo demo, String player) {
        return demo.visit(player + "?alone", 1024, "zh-CN");
    }

    private static JsonNode items(Page who, String path) {
        return Api.get(who, path).path("items");
    }

    private static String ownId(Page who) {
        return Api.get(who, "/session").at("/parties/0").asString().replaceFirst(".*:", "");
    }
}
