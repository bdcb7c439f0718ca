package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// Cases that need an operator's decision, and how the operator resolves them.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class StuckJourneyIT {

    private static final double DELIVERY_TIMEOUT = Duration.ofMinutes(3).toMillis();

    @Test
    void aHeavyBagIsReleasedAndAFallenBinStandsAgain(RunningDemo demo) throws IOException {
        var city = demo.visit("operator", 1440, "en-GB");
        var resident = demo.signUpResident();
        var name = "Corner " + UUID.randomUUID().toString().substring(0, 8);
        var point = Api.post(
                        city,
                        "/v1/recycling-points",
                        Map.of(
                                "name",
                                name,
                                "place",
                                Map.of("lat", 31.2304, "lng", 121.4737),
                                "streams",
                                List.of(Map.of("material", "plastic", "volumeLitres", 1_100))))
                .get("pointId")
                .asString();
        var device = Device.in(city, point);
        var dropOff = Api.post(resident, "/v1/drop-offs", Map.of("pointId", point, "material", "plastic"));
        assertThat(dropOff.path("state").asString("")).as("%s", dropOff).isEqualTo("awaiting");
        device.report("openings", Map.of("code", dropOff.get("code").asString()));
        device.report(
                "weigh-ins",
                Map.of(
                        "dropOffId",
                        dropOff.get("dropOffId").asString(),
                        "weightGrams",
                        190_000,
                        "weighedAt",
                        Instant.now().toString()));
        device.tilted(80);

        city.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Needs attention"))
                .first()
                .click();
        var ofPoint = city.getByRole(AriaRole.LISTITEM).filter(new Locator.FilterOptions().setHasText(name));
        assertThat(ofPoint.filter(new Locator.FilterOptions().setHasText("A bin has fallen over")))
                .isVisible();
        var held = ofPoint.filter(new Locator.FilterOptions().setHasText("Weigh-in needs review"));
        assertThat(held).containsText("Plastic, 190 kg");
        press(held, "Approve");
        press(city.getByRole(AriaRole.DIALOG), "Approve");
        assertThat(held).isHidden();

        device.tilted(0);
        assertThat(ofPoint).hasCount(0);
        assertThat(Api.get(resident, "/v1/weigh-ins").at("/items/0/state").asString())
                .isEqualTo("released");
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void aBuyerGetsHalfTheMoneyBack(RunningDemo demo) {
        var buyer = demo.visit("resident", 390, "en-GB");
        var city = demo.visit("operator", 1440, "en-GB");
        OneOrderIT.buyTwo(buyer);
        assertThat(buyer.locator(".steps")).containsText("Ordered");
        var order = "/v1/orders/" + buyer.url().replaceFirst(".*[?&]id=([^&#]+).*", "$1");
        buyer.waitForCondition(
                () -> Api.get(buyer, order).path("state").asString().equals("completed"),
                new Page.WaitForConditionOptions().setTimeout(DELIVERY_TIMEOUT));
        var note = "The tin was dented " + UUID.randomUUID().toString().substring(0, 8);
        var half = Map.<String, Object>of("amount", 500, "currency", "CNY");
        Api.post(buyer, order + "/refund-claims", Map.of("reason", "item_damaged", "amount", half, "note", note));

        city.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Needs attention"))
                .first()
                .click();
        var claim = city.getByRole(AriaRole.LISTITEM).filter(new Locator.FilterOptions().setHasText(note));
        press(claim, "Refund");
        press(city.getByRole(AriaRole.DIALOG), "Refund ¥5.00");

        assertThat(claim).isHidden();
        assertThat(Api.get(buyer, order + "/refunds").toString()).contains("\"amount\":500");
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// The recipient does not open, and the courier's reported position is not at the door.
    @Test
    void anUndeliverableOrderReturnsToTheStore(RunningDemo demo) {
        var courier = demo.visit("courier", 390, "en-GB");
        var buyer = demo.visit("resident", 390, "en-GB");
        var city = demo.visit("operator", 1440, "en-GB");
        OneOrderIT.beginShift(courier);
        var others = OneOrderIT.others(city, courier);
        others.forEach(id -> Api.post(city, "/v1/couriers/" + id + "/shift/end", Map.of()));
        try {
            OneOrderIT.buyTwo(buyer);
            courier.getByRole(
                            AriaRole.BUTTON,
                            new Page.GetByRoleOptions().setName("Accept").setExact(true))
                    .click(new Locator.ClickOptions().setTimeout(90_000));
            OneOrderIT.press(courier, "Arrived at store");
            var own = Api.get(courier, "/v1/deliveries?limit=1")
                    .at("/items/0/deliveryId")
                    .asString();
            var delivery = "/v1/deliveries/" + own;
            OneOrderIT.type(
                    courier, Api.get(city, delivery + "/bag-code").path("code").asString());
            var ownId = Api.get(courier, delivery).get("courierId").asString();
            var elsewhere = Map.of("lat", 31.25, "lng", 121.5);
            OneOrderIT.press(courier, "Arrived at customer");
            courier.waitForCondition(() -> {
                // Reports a position away from the door on each attempt, because the demo's page
                // reports the door every ten seconds.
                var now = Instant.now().toString();
                var report = Map.of("point", elsewhere, "at", now);
                Api.post(courier, "/v1/couriers/" + ownId + "/positions", Map.of("positions", List.of(report)));
                return Api.post(courier, delivery + "/fail", Map.of("reason", "recipient_unreachable", "calledAt", now))
                        .path("code")
                        .asString()
                        .equals("not_seen_at_door");
            });

            city.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Needs attention"))
                    .first()
                    .click();
            var incident = city.getByRole(AriaRole.LISTITEM)
                    .filter(new Locator.FilterOptions().setHasText("Courier’s location was not at the door"))
                    .first();
            press(incident, "Return to store");
            press(city.getByRole(AriaRole.DIALOG), "Return to store");

            courier.waitForCondition(
                    () -> Api.get(courier, delivery).path("state").asString().equals("returning"));
        } finally {
            others.forEach(id -> Api.post(city, "/v1/couriers/" + id + "/shift/start", Map.of()));
        }
    }

    private static void press(Locator where, String name) {
        where.getByRole(
                        AriaRole.BUTTON,
                        new Locator.GetByRoleOptions().setName(name).setExact(true))
                .click();
    }
}
