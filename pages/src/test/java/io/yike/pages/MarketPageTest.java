package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A market and a care slot in Porto: setting them up, booking and approving.
class MarketPageTest extends PageTest {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final ZoneId LISBON = ZoneId.of("Europe/Lisbon");
    private static final String NONE = "{'items': []}";
    private static final String STALL = """
            {'resourceId': 's', 'facilityId': 'f', 'kind': 'items', 'name': 'Stall', 'features': ['stall'],
             'units': [{'unitId': 'u', 'resourceId': 's', 'code': '1', 'condition': 'good'}], 'blackouts': [],
             'rules': {'stepMinutes': 5, 'minMinutes': 30, 'maxMinutes': 1440, 'approvalHours': 168}}""";
    private static final String BATH = """
            {'resourceId': 'c', 'facilityId': 'f', 'kind': 'room', 'name': 'Bath', 'features': ['care'], 'units': [],
             'blackouts': [],
             'rules': {'stepMinutes': 15, 'minMinutes': 60, 'maxMinutes': 60, 'perWeek': 1, 'groups': ['elderly']}}""";

    private final LocalDate day = LocalDate.now(LISBON).plusWeeks(5);
    private final Map<String, JsonNode> sent = new ConcurrentHashMap<>();

    @BeforeEach
    void openPorto() {
        platform.city.set(FakeCity.PORTO);
        get("/v1/booking-services", "{'markets': true, 'care': true}");
        List.of("/v1/bookings", "/v1/waiting-list", "/v1/markets", "/v1/facilities/f/resources")
                .forEach(path -> get(path, NONE));
        get("/v1/resources/s", STALL);
        get("/v1/resources/c", BATH);
        String weekly = String.join(
                ",",
                List.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday").stream()
                        .map("{'day': '%s', 'from': '09:00', 'to': '14:00'}"::formatted)
                        .toList());
        facility("{'weekly': [%s], 'exceptions': []}".formatted(weekly));
    }

    @Test
    void anOperatorSetsUpAMarketWeeksAhead() {
        platform.party = "operator:1";
        List<Object> codes = new CopyOnWriteArrayList<>();
        platform.stubs.put("PUT /v1/facilities/f", body -> {
            sent.put("hours", JSON.valueToTree(body).path("hours"));
            facility(String.valueOf(sent.get("hours")));
            return Map.of("facilityId", "f");
        });
        answer("POST /v1/facilities/f/resources", STALL.replaceFirst("\\[\\{'unitId.*?]", "[]"));
        platform.stubs.put("POST /v1/resources/s/units", body -> {
            codes.add(body.getOrDefault("code", ""));
            get("/v1/facilities/f/resources", "{'items': [%s]}".formatted(STALL));
            return body;
        });
        Page desk = open("/keeper/?house=f");
        assertThat(desk.locator(".tabs a")).hasCount(1);
        desk.getByText("Stalls and dates").click();

        press(desk, "Add stalls");
        desk.getByLabel("Number of stalls").fill("3");
        desk.getByLabel("Fee per date").fill("4.50");
        checkAppearance(desk, "market-stalls");
        press(desk, "Add");
        press(desk, "Add a date");
        assertThat(codes).containsExactly("1", "2", "3");
        assertThat(sent("POST /v1/facilities/f/resources").at("/pricing/perBooking"))
                .isEqualTo(json("{'amount': 450, 'currency': 'EUR'}"));
        assertThat(sent("POST /v1/facilities/f/resources").path("features")).isEqualTo(json("['stall']"));

        desk.locator("[name=day]").fill(day.toString());
        desk.getByLabel("Opens").fill("09:02");
        press(desk, "Add");
        assertThat(desk.locator("dialog .wrong")).containsText("multiples of 5 minutes");
        desk.getByLabel("Opens").fill("09:00");
        market(2);
        press(desk, "Add");

        assertThat(desk.locator("dialog")).hasCount(0);
        assertThat(desk.getByText("2 of 20 stalls free")).isVisible();
        assertThat(sent("hours")).isEqualTo(json("""
                {'weekly': [], 'exceptions': [{'date': '%s', 'openings': [{'from': '09:00', 'to': '14:00'}]}]}""".formatted(day)));
        checkAppearance(desk, "market-setup");
    }

    @Test
    void aKeeperSeesWhatRemovingADateCancelsAndConfirmsIt() {
        platform.party = "facility:f";
        market(19);
        get("/v1/facilities/f/resources", "{'items': [%s]}".formatted(STALL));
        get("/v1/bookings/b", """
                {'bookingId': 'b', 'facilityId': 'f', 'state': 'confirmed', 'residentName': 'Rosa', 'sign': 'Kites', %s,
                 'lines': [{'resourceId': 's', 'quantity': 1, 'units': []}]}""".formatted(time()));
        List<Integer> agreed = new CopyOnWriteArrayList<>();
        JsonNode affected = json("""
                [{'field': 'cancelsAtMost', 'code': 'bookings_now', 'message': '1'},
                 {'field': 'cancelsAtMost', 'code': 'waiting_now', 'message': '2'},
                 {'field': 'cancelsAtMost', 'code': 'booking', 'message': 'b'}]""");
        platform.stubs.put("PUT /v1/facilities/f", body -> {
            agreed.add((Integer) body.getOrDefault("cancelsAtMost", 0));
            return agreed.getLast() < 3
                    ? Reply.problem(409, "bookings_affected", Map.of("fields", affected))
                    : Map.of();
        });
        Page desk = open("/keeper/?house=f#/market");

        desk.locator("button[aria-label^=Remove]").click();
        press(desk, "Remove");

        assertThat(desk.locator("dialog")).containsText("Bookings affected: 1. Waiting list entries: 2.");
        assertThat(desk.locator("dialog li")).containsText("Stall · Rosa · Kites");
        checkAppearance(desk, "market-closure");
        press(desk, "Cancel them and save");
        assertThat(desk.locator("dialog")).hasCount(0);
        assertThat(agreed).containsExactly(0, 3);
    }

    @Test
    void aResidentWaitsForAStallOrBooksOneAndTheKeeperSeesTheSign() {
        platform.party = "resident:1";
        market(0);
        answer("POST /v1/waiting-list", "{}");
        Page phone = open("/resident/borrow/#/markets");
        assertThat(phone.locator(".market")).containsText("<b>Jam</b> · Books");
        checkAppearance(phone, "markets");
        phone.locator(".market a").click();
        assertThat(phone.getByText("All stalls taken, 2 waiting")).isVisible();
        phone.getByLabel("Your sign").fill(" Kites ");
        get("/v1/waiting-list", """
                {'items': [{'waitingId': 'w', 'resourceId': 'other', 'state': 'waiting', 'position': 3, %s}]}""".formatted(time()));
        press(phone, "Join the waiting list");
        assertThat(phone.getByText("Number 3 on the waiting list")).isVisible();
        assertThat(sent("POST /v1/waiting-list").path("sign").asString()).isEqualTo("Kites");

        String requested = """
                {'bookingId': 'b', 'facilityId': 'f', 'state': 'requested', 'sign': 'Kites', 'deskCode': '7QK2', %s,
                 'lines': [{'resourceId': 's', 'quantity': 1, 'units': [{'unitId': 'u'}]}]}""".formatted(time());
        market(1);
        answer("POST /v1/bookings", requested);
        answer("POST /v1/bookings/b/confirm", requested);
        get("/v1/bookings/b", requested);
        phone.navigate(platform.uri() + "/resident/borrow/?again#/thing/s");
        phone.getByLabel("Your sign").fill("Kites");
        checkAppearance(phone, "market");
        press(phone, "Confirm booking");
        assertThat(phone.locator(".facts")).containsText("Kites");
        assertThat(phone.locator(".facts")).not().containsText("To return");
        assertThat(sent("POST /v1/bookings").path("sign").asString()).isEqualTo("Kites");
        assertThat(Instant.parse(sent("POST /v1/bookings").path("end").asString()))
                .isEqualTo(at(day, 14));

        platform.party = "facility:f";
        get("/v1/facilities/f/resources", "{'items': [%s]}".formatted(STALL));
        get("/v1/bookings?facilityId=f&state=requested&limit=200", "{'items': [%s]}".formatted(requested));
        answer("POST /v1/bookings/b/approve", requested.replace("requested", "confirmed"));
        phone.navigate(platform.uri() + "/keeper/#/ask/b");
        assertThat(phone.getByRole(AriaRole.DIALOG)).containsText("Kites");
        checkAppearance(phone, "market-approval");
        press(phone, "Approve");
        assertThat(phone.locator(".toast")).containsText("Approved");
    }

    @Test
    void aKeeperAddsACareSlotAdmitsAResidentAndBooksForThem() {
        LocalDate soon = LocalDate.now(LISBON).plusDays(2);
        String free = "{'free': [{'start': '%s', 'end': '%s'}]}".formatted(at(soon, 10), at(soon, 12));
        get("/v1/resources/c/availability", free);
        answer("POST /v1/facilities/f/membership-requests", "{}");
        platform.party = "resident:1";
        Page page = open("/resident/borrow/#/thing/c");
        page.getByText("Not on the keeper’s list yet?").click();
        page.getByLabel("Your name").fill("Rosa");
        checkAppearance(page, "care-request");
        press(page, "Ask to be added");
        assertThat(page.getByText("Request sent")).isVisible();
        assertThat(sent("POST /v1/facilities/f/membership-requests")).isEqualTo(json("{'name': 'Rosa'}"));

        platform.party = "facility:f";
        String members = "{'items': [{'residentId': '1', 'name': 'Rosa', 'groups': %s, 'requested': %s}]}";
        get("/v1/facilities/f/members", members.formatted("[]", true));
        answer("POST /v1/facilities/f/resources", BATH);
        page.navigate(platform.uri() + "/keeper/#/care");
        press(page, "Add a care slot");
        page.getByLabel("Name").fill("Bath");
        get("/v1/facilities/f/resources", "{'items': [%s]}".formatted(BATH));
        press(page, "Add");
        assertThat(page.locator("dialog")).hasCount(0);
        assertThat(sent("POST /v1/facilities/f/resources").path("rules"))
                .isEqualTo(json(BATH).path("rules"));
        checkAppearance(page, "care");

        answer("PUT /v1/facilities/f/members/1", "{}");
        press(page, "Decide");
        page.getByLabel("Older residents").check();
        get("/v1/facilities/f/members", members.formatted("['elderly']", false));
        press(page, "Save");
        assertThat(page.locator("dialog")).hasCount(0);
        assertThat(sent("PUT /v1/facilities/f/members/1")).isEqualTo(json("{'groups': ['elderly']}"));

        answer("POST /v1/bookings", "{'bookingId': 'b'}");
        answer("POST /v1/bookings/b/confirm", "{'deskCode': '7QK2'}");
        press(page, "Book");
        page.locator("[name=day]").fill(soon.toString());
        page.locator("[name=start]").selectOption(String.valueOf(at(soon, 11).toEpochMilli()));
        checkAppearance(page, "care-booking");
        press(page, "Confirm booking");

        assertThat(page.locator(".toast")).containsText("7QK2");
        JsonNode booking = sent("POST /v1/bookings");
        assertThat(booking.path("residentId").asString()).isEqualTo("1");
        assertThat(booking.at("/consent/by").asString()).isEqualTo("in_person");
        assertThat(Instant.parse(booking.path("end").asString())).isEqualTo(at(soon, 12));
    }

    @Test
    void aGuestSeesThisWeeksMarketAndRoundOnTheCirclesPage() {
        platform.login = FakePlatform.Login.OUT;
        get("/v1/circles/bonfim", """
                {'circleId': 'bonfim', 'name': {'en': 'Bonfim', 'zh': '邦芬'}, 'point': {'lat': 41.14, 'lng': -8.61},
                 'minutes': 15, 'version': 1, 'at': '2026-12-01T08:00:00Z', 'rulebookVersion': 1, 'basicPresent': 0,
                 'basicOf': 0, 'qualityPresent': 0, 'qualityOf': 0, 'people': 8100, 'unknownPercent': 2,
                 'categories': [], 'versions': [{'version': 1, 'at': '2026-12-01T08:00:00Z'}]}""");
        market(2);
        get("/v1/products", NONE);
        get("/v1/rounds", """
                {'items': [{'roundId': 'r', 'storeId': 's', 'storeName': 'Mercearia', 'title': 'Oranges', 'skus': ['o'],
                 'state': 'open', 'closesAt': '%s', 'window': {%s}, 'fewestOrders': 20, 'mostOrders': 60, 'orders': 17,
                 'placesLeft': 43, 'point': {'lat': 41.14, 'lng': -8.61}}]}""".formatted(at(day, 6), time()));

        Page page = open("/circle/?id=bonfim");

        assertThat(page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("This week nearby")))
                .containsText("2 of 20 stalls free");
        assertThat(page.locator(".round")).containsText("Oranges");
        assertThat(page.locator(".market a")).hasAttribute("href", "/resident/borrow/#/market/f");
        assertThat(platform.requests).contains("GET /v1/markets?lat=41.14&lng=-8.61&withinDays=7");
    }

    @Test
    void theCirclesPageOpensOnTheFirstCirclesMapAndOffersTheOthers() {
        platform.login = FakePlatform.Login.OUT;
        String circle = """
                {'circleId': '%s', 'name': {'en': '%1$s', 'zh': '%1$s'}, 'point': {'lat': 41.14, 'lng': -8.61},
                 'minutes': 15, 'version': 1, 'basicPresent': %d, 'basicOf': 15, 'categories': [],
                 'versions': [{'version': 1}]}""";
        String first = circle.formatted("bonfim", 13);
        String second = circle.formatted("ramalde", 9);
        get("/v1/circles", "{'items': [%s, %s]}".formatted(first, second));
        get("/v1/circles/bonfim", first);
        get("/v1/circles/ramalde", second);

        Page page = open("/circle/");
        assertThat(page.locator(".overview yike-map")).isVisible();
        assertThat(page.locator(".overview h2")).containsText("13 of 15");

        page.getByLabel("Areas").selectOption("ramalde");
        assertThat(page.locator(".overview h2")).containsText("9 of 15");
    }

    private static Instant at(LocalDate date, int hour) {
        return date.atTime(hour, 0).atZone(LISBON).toInstant();
    }

    private String time() {
        return "'start': '%s', 'end': '%s'".formatted(at(day, 9), at(day, 14));
    }

    private void facility(String hours) {
        get("/v1/facilities/f", """
                {'facilityId': 'f', 'name': 'Feira da Vandoma', 'zone': 'Europe/Lisbon', 'hours': %s,
                 'location': {'lat': 41.14, 'lng': -8.61}}""".formatted(hours));
    }

    private void market(int free) {
        get("/v1/markets", """
                {'items': [{'facilityId': 'f', 'name': 'Feira da Vandoma', 'zone': 'Europe/Lisbon',
                 'address': 'Avenida 25 de Abril', 'location': {'lat': 41.14, 'lng': -8.61},
                 'dates': [{'date': '%s', %s, 'stalls': 20, 'freeStalls': %d, 'waiting': 2,
                  'signs': ['<b>Jam</b>', 'Books'], 'bookable': [{'resourceId': 's', 'freeStalls': %d}]}]}]}""".formatted(day, time(), free, free));
    }

    private static JsonNode json(String text) {
        return JSON.readTree(text.replace('\'', '"'));
    }

    private void get(String path, String body) {
        answer("GET " + path, body);
    }

    private void answer(String request, String body) {
        platform.stubs.put(request, received -> {
            sent.put(request, JSON.valueToTree(received));
            return json(body);
        });
    }

    private JsonNode sent(String request) {
        return sent.getOrDefault(request, JSON.nullNode());
    }

    private Page open(String path) {
        return browsers.open(platform.uri() + path, 390, "en");
    }

    private static void checkAppearance(Page page, String name) {
        screenshot(page, name);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }
}
