package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/// An operator moves a day's pickups, and later corrects one of them. The city earns exactly what was collected.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class PickupDayJourneyIT {

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    @Test
    void aDayIsMovedAndOneOfTwoChairsIsCollected(RunningDemo demo) {
        var city = demo.visit("operator", 1440, "en-GB");
        var resident = demo.visit("resident", 390, "en-GB");
        var day = LocalDate.now(ZONE).plusDays(25);
        var start = day.atTime(10, 0).atZone(ZONE).toInstant();
        var slot = openSlot(city, start);
        var chairs = book(resident, slot, "7 Storm Lane", 2);
        var other = book(resident, slot, "9 Storm Lane", 1);
        var id = chairs.get("pickupId").asString();

        city.navigate(city.url().replaceFirst("[?#].*", "") + "?view=pickups&day=" + day);
        press(city, "Cancel this day");
        field(city, "Reason").fill("Storm warning");
        press(city, "Show the pickups");
        assertThat(city.getByRole(AriaRole.DIALOG)).containsText("7 Storm Lane");
        press(city, "Move 2, cancel 0");
        assertThat(city.getByRole(AriaRole.DIALOG)).hasCount(0);

        for (var booked : List.of(chairs, other)) {
            var moved =
                    Api.get(resident, "/v1/pickups/" + booked.get("pickupId").asString());
            assertThat(Instant.parse(moved.at("/window/start").asString())).isEqualTo(start.plus(Duration.ofDays(1)));
            assertThat(moved.get("price")).isEqualTo(booked.get("price"));
            assertThat(moved.has("movedByCityAt")).isTrue();
        }
        assertThat(earned(city, id)).isZero();

        var soon = openSlot(city, Instant.now().plus(Duration.ofMinutes(14)));
        Api.post(city, "/v1/pickups/" + id + "/amend", Map.of("slotId", soon, "reason", "The storm has passed"));
        Api.post(city, "/v1/pickups/" + id + "/outcome", Map.of("outcome", "collected", "reason", "By phone"));
        var price = chairs.at("/price/amount").asLong();
        assertThat(earned(city, id)).isPositive().isEqualTo(price);

        city.navigate(city.url().replaceFirst("[?#].*", "") + "?view=pickups&id=" + id);
        assertThat(city.locator("main")).containsText("Storm warning");
        press(city, "Correct the report");
        field(city, "number collected").fill("1");
        field(city, "Reason").fill("One chair stayed");
        press(city, "Correct");
        assertThat(city.locator("main")).containsText("Left behind");

        assertThat(earned(city, id))
                .isEqualTo(other.at("/price/amount").asLong())
                .isEqualTo(price / 2);
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static String openSlot(Page city, Instant start) {
        var window = Map.of(
                "start",
                start.toString(),
                "end",
                start.plus(Duration.ofHours(2)).toString());
        return Api.post(city, "/v1/pickup-slots", Map.of("window", window, "capacity", 2))
                .get("slotId")
                .asString();
    }

    private static JsonNode book(Page resident, String slotId, String address, int chairs) {
        var held = Api.post(
                resident,
                "/v1/pickups",
                Map.of(
                        "place", Map.of("lat", 31.2304, "lng", 121.4737),
                        "address", address,
                        "standing", Map.of("floor", 0, "lift", false, "where", "kerbside", "assisted", false),
                        "items", List.of(Map.of("code", "chair", "condition", "broken", "quantity", chairs)),
                        "slotId", slotId));
        assertThat(held.has("pickupId")).as("%s", held).isTrue();
        return Api.post(
                resident, "/v1/pickups/" + held.get("pickupId").asString() + "/confirm", Map.of("payment", "at_door"));
    }

    /// The income from a pickup and its corrections on the city's statement, in cents.
    private static long earned(Page city, String pickupId) {
        var today = LocalDate.now(ZONE);
        var path = "/v1/recycling-accounts/city/statement?from=%s&to=%s".formatted(today.minusDays(1), today);
        var references = new HashSet<>(Set.of(pickupId));
        Api.get(city, "/v1/pickups/" + pickupId + "/changes")
                .get("items")
                .forEach(change -> references.add(change.get("changeId").asString()));
        long sum = 0;
        var cursor = "";
        do {
            var page = Api.get(city, cursor.isEmpty() ? path : path + "&cursor=" + cursor);
            sum += page.get("lines")
                    .valueStream()
                    .filter(line -> references.contains(line.get("reference").asString()))
                    .mapToLong(line -> line.at("/amounts/pickups").asLong(0))
                    .sum();
            cursor = page.path("nextCursor").asString("");
        } while (!cursor.isEmpty());
        return sum;
    }

    private static Locator field(Page page, String label) {
        return page.getByRole(AriaRole.DIALOG).getByLabel(label);
    }

    private static void press(Page page, String name) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(name).setExact(true))
                .click();
    }
}
