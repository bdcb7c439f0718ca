package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A resident finds a shop nearby, and reads about a room before booking it.
class NearbyPageTest extends PageTest {

    private FakeRecycling api;

    @BeforeEach
    void aCity() {
        platform.city.set(FakeCity.PORTO);
        platform.party = "resident:ana";
        api = new FakeRecycling(platform);
    }

    private static String everyDay(String hours) {
        return Stream.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
                .map(day -> "{'day': '" + day + "', " + hours + "}")
                .collect(Collectors.joining(","));
    }

    @Test
    void showsACobblerWithHoursPhoneAndDirections() {
        api.stub("GET /v1/rulebook", """
                {'rules': {'categories': [{'code': 'repair', 'name': {'zh': '维修点', 'en': 'Repairs'}}]}}""");
        api.lists("/v1/outlets", """
                {'outletId': 'o1', 'name': 'Sapataria Silva', 'secondName': 'Silva’s Shoes',
                 'address': 'Rua Formosa 12', 'phone': '+351 220 000 001',
                 'point': {'lat': 41.15, 'lng': -8.6}, 'categories': ['repair'], 'stops': [], 'isOpen': true,
                 'distanceMetres': 230, 'hours': {'weekly': [%s]}}""".formatted(everyDay("'opens': '09:00', 'closes': '18:30'")));
        Page phone = browsers.open(platform.uri() + "/resident/nearby/?lat=41.151&lng=-8.602", 390, "en-GB");

        phone.waitForRequest(
                request -> request.url().endsWith("&q=cobbler"),
                () -> phone.getByRole(AriaRole.SEARCHBOX).fill("cobbler"));

        assertThat(phone.locator(".outlet")).containsText("4 min walk · Repairs");
        assertThat(phone.locator(".avail")).hasText(Pattern.compile("Open until 18:30|Opens (tomorrow )?at 09:00"));
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.getByText("Silva’s Shoes").click();
        assertThat(phone.getByRole(AriaRole.DIALOG)).containsText("Today 09:00–18:30");
        assertThat(phone.getByText("+351 220 000 001")).hasAttribute("href", "tel:+351220000001");
        phone.getByRole(AriaRole.DIALOG).getByText("Navigate").click();
        assertThat(phone.getByRole(AriaRole.DIALOG)).containsText("Google Maps");
    }

    /// The cobbler is nearer by straight line, but behind a wall.
    @Test
    void givesAPlaceOneWalkingTimeOnEveryPageAndSortsByIt() {
        api.stub("GET /v1/rulebook", "{'rules': {'categories': [{'code': 'repair', 'name': {'en': 'Repairs'}}]}}");
        api.lists("/v1/outlets", """
                {'outletId': 'o1', 'name': 'Cobbler', 'point': {'lat': 41.1512, 'lng': -8.602}, 'categories': ['repair'],
                 'stops': [], 'address': '竹喧路86号', 'secondAddress': '86 Zhuxuan Road'},
                {'outletId': 'o2', 'name': 'Bakery', 'point': {'lat': 41.1525, 'lng': -8.602}, 'categories': ['bakery'],
                 'stops': []}""");
        api.lists("/v1/walks", "{'metres': 480, 'minutes': 7}, {'metres': 190, 'minutes': 3}");
        Page phone = browsers.open("about:blank", 390, "en-GB");

        for (String page : List.of("nearby/?", "search/?q=shop&", "?")) {
            phone.navigate(platform.uri() + "/resident/" + page + "lat=41.151&lng=-8.602");

            assertThat(phone.locator("li", new Page.LocatorOptions().setHasText("min walk")))
                    .hasText(new Pattern[] {
                        Pattern.compile("Bakery[\\s\\S]*3 min walk"), Pattern.compile("Cobbler[\\s\\S]*7 min walk")
                    });
        }
        assertThat(phone.locator(".outlets")).containsText("7 min walk · 86 Zhuxuan Road");
    }

    @Test
    void countsTheBasicsWithinAWalkAndRequestsAMissingOne() {
        api.stub("GET /v1/rulebook", """
                {'rules': {'walking': {'metresPerSecond': 1.2, 'elderMetresPerSecond': 0.8}, 'categories': [
                  {'code': 'repair', 'tier': 'basic', 'minutes': 15, 'name': {'en': 'Repairs'}},
                  {'code': 'pharmacy', 'tier': 'basic', 'minutes': 8, 'name': {'en': 'Pharmacy'}}]}}""");
        api.stub("GET /v1/reach", """
                {'categories': [{'category': 'pharmacy', 'state': 'far', 'minutes': 22},
                  {'category': 'repair', 'state': 'served', 'minutes': 4, 'outletId': 'o1', 'name': 'Silva',
                   'point': {'lat': 41.15, 'lng': -8.6}}]}""");
        api.lists("/v1/wishes", "{'category': 'pharmacy', 'state': 'open', 'votes': 14}");
        api.stub("POST /v1/wishes", "{'votes': 15}");
        Page phone = browsers.open("about:blank", 320, "en-GB");
        // Requests of a service worker would bypass the routes of the map.
        phone.addInitScript("delete Navigator.prototype.serviceWorker");
        new FakeMap().serve(phone);

        phone.navigate(platform.uri() + "/resident/nearby/?lat=41.151&lng=-8.602#/circle");

        assertThat(phone.locator("h2").first()).hasText("1 of 2 basics are a short walk away");
        assertThat(phone.locator(".walks a")).hasText(new String[] {"Repairs4 min", "Pharmacy22 min"});
        assertThat(phone.locator(".missing")).containsText("22 min away, goal 8 min · 14 requests");
        assertThat(phone.locator("yike-map").getByLabel("Silva")).isVisible();
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.getByText("Me too").click();
        assertThat(phone.locator(".toast")).containsText("15 people");
        assertThat(api.received("POST /v1/wishes").path("category").asString()).isEqualTo("pharmacy");
    }

    @Test
    void showsARoomsEquipmentRulesAndAddressInTheReadersLanguage() {
        api.stub("GET /v1/facilities/f1", """
                {'facilityId': 'f1', 'name': 'Casa Comum', 'address': 'Rua Formosa 1', 'zone': 'UTC',
                 'location': {'lat': 41.15, 'lng': -8.61}, 'hours': {'weekly': [%s], 'exceptions': []}}
                """.formatted(everyDay("'from': '09:00', 'to': '17:00'")));
        api.stub("GET /v1/resources/kitchen", """
                {'resourceId': 'kitchen', 'facilityId': 'f1', 'kind': 'room', 'name': '共享厨房', 'units': [],
                 'secondName': 'Shared kitchen', 'details': '两个灶台', 'secondDetails': 'Two hobs', 'features': ['oven'],
                 'rules': {'stepMinutes': 60, 'minMinutes': 60, 'maxMinutes': 240, 'capacity': 8}}""");
        api.stub("GET /v1/resources/kitchen/availability", "{'free': []}");

        Page phone = browsers.open(platform.uri() + "/resident/borrow/#/thing/kitchen", 390, "en-GB");

        assertThat(phone.locator("h1")).containsText("Shared kitchen");
        assertThat(phone.locator("main:has(.part)").innerText())
                .contains("Up to 8 people", "1 h to 4 h per booking", "Oven", "Two hobs", "Rua Formosa 1");
    }
}
