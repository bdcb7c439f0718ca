package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A dispatcher with 200 couriers.
class FleetPageTest extends PageTest {

    private FakeRecycling api;

    @BeforeEach
    void openTheFleet() {
        platform.party = "fleet:1";
        api = new FakeRecycling(platform);
        Instant now = Instant.now();
        api.lists(
                "/v1/couriers",
                IntStream.range(0, 200)
                        .mapToObj(each -> """
                {'courierId': 'c%s', 'name': 'Rider %1$s', 'phone': '+86138%2$s', 'capacity': 3, 'onShift': true,
                 'shiftStartedAt': '%3$s', 'position': {'at': '%4$s'}}""".formatted(each, 10_000_000 + each, now.minusSeconds(7200), now))
                        .toArray(String[]::new));
        String delivery =
                "{'deliveryId': 'd%s', 'courierId': 'c%1$s', 'storeId': 's1', 'number': %1$s, 'state': '%s', 'promiseAt': '%s'}";
        api.lists(
                "/v1/deliveries",
                delivery.formatted(1, "assigned", now.plusSeconds(900)),
                delivery.formatted(177, "assigned", now.minusSeconds(730)),
                delivery.formatted(9, "picked_up", now.plusSeconds(900)));
        api.lists(
                "/v1/incidents",
                "{'incidentId': 'i1', 'deliveryId': 'd9', 'courierId': 'c9', 'reason': 'courier_silent'}");
        api.stub("GET /v1/sellers/s1", "{'storeId': 's1', 'name': 'Lantern'}");
    }

    @ParameterizedTest
    @CsvSource({"en-GB, 1280", "zh-CN, 390"})
    void findsTheLateDeliveryAndTakesItOffItsCourier(String locale, int width) {
        api.stub("POST /v1/deliveries/d177/withdraw", "{'deliveryId': 'd177', 'state': 'pending'}");
        Page page = browsers.open(platform.uri() + "/fleet/", width, locale);
        Locator troubles = page.locator(".tasks li");

        assertThat(troubles).containsText(new String[] {"Rider 9", "Lantern #177"});
        assertThat(troubles).hasCount(2);
        assertThat(troubles.first().locator("button")).hasCount(0);
        assertThat(troubles.last().locator("a")).hasAttribute("href", "tel:+8613810000177");
        screenshot(page, "fleet-now-" + locale);
        troubles.last().locator("button").click();
        page.locator("dialog select").selectOption("vehicle_broken");
        page.locator("dialog button.go").click();

        assertThat(api.received("POST /v1/deliveries/d177/withdraw")).isEqualTo(json("{'reason': 'vehicle_broken'}"));
    }

    @Test
    void seesWhoHasALoginAndRevokesALink() {
        api.lists("/v1/memberships", "{'id': 'm1', 'subjectKind': 'user', 'role': 'courier', 'party': 'courier:c0'}");
        api.lists(
                "/v1/invitations",
                "{'invitationId': 'v1', 'party': 'courier:c1', 'state': 'open', 'expiresAt': '2099-01-01T12:00:00Z'}");
        platform.stubs.put("DELETE /v1/invitations/v1", _ -> {
            api.lists("/v1/invitations");
            return null;
        });
        Page page = browsers.open(platform.uri() + "/fleet/?view=couriers", 1280, "en-GB");
        Locator rows = page.locator("tbody tr");

        assertThat(rows).containsText(new String[] {"Has a login", "Invited until", "No login"});
        screenshot(page, "fleet-couriers");
        page.getByText("Revoke link").first().click();

        assertThat(page.getByText("Invited until")).hasCount(0);
    }
}
