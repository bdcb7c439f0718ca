package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Residents and keepers in Porto, which has no payment provider and has not set up everything.
class RealCityPageTest extends PageTest {

    private static final Map<String, Object> NONE = Map.of("items", List.of());

    private final Map<String, Object> booking = new ConcurrentHashMap<>();
    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();

    @BeforeEach
    void openPorto() {
        platform.city.set(FakeCity.PORTO);
        platform.party = "resident:1";
        get("/v1/orders", NONE);
        get("/v1/waiting-list", NONE);
        Map<String, Object> kitchen = Map.of(
                "resourceId",
                "k",
                "kind",
                "room",
                "features",
                List.of(),
                "name",
                "Kitchen",
                "units",
                List.of(),
                "blackouts",
                List.of(),
                "rules",
                Map.of("stepMinutes", 30, "minMinutes", 60, "maxMinutes", 240));
        get("/v1/resources/k", kitchen);
        get("/v1/facilities/f/resources", Map.of("items", List.of(kitchen)));
        get(
                "/v1/facilities/f",
                Map.of(
                        "facilityId", "f",
                        "name", "Casa da Ribeira",
                        "zone", "Europe/Lisbon",
                        "location", Map.of("lat", 41.14, "lng", -8.61),
                        "hours", Map.of("weekly", List.of(), "exceptions", List.of())));
        Instant start = Instant.now().plus(Duration.ofMinutes(20));
        booking.putAll(Map.of(
                "bookingId", "b",
                "facilityId", "f",
                "deskCode", "7QK2",
                "start", start.toString(),
                "end", start.plus(Duration.ofHours(1)).toString(),
                "lines", List.of(Map.of("resourceId", "k", "quantity", 1, "units", List.of())),
                "charges", Map.of("fee", euros(450), "deposit", euros(2000))));
        get("/v1/bookings/b", booking);
        get("/v1/bookings", NONE);
    }

    private static Map<String, Object> euros(int cents) {
        return Map.of("amount", cents, "currency", "EUR");
    }

    private void get(String path, Object answer) {
        platform.stubs.put("GET " + path, _ -> answer);
    }

    private Page open(String path) {
        return browsers.open(platform.uri() + path, 390, "en");
    }

    private static void checkAppearance(Page page, String name) {
        assertThat(Browsers.obstacles(page)).isEmpty();
        for (int width : new int[] {1280, 390}) {
            page.setViewportSize(width, 800);
            screenshot(page, name + "-" + width);
        }
    }

    @Test
    void offersOnlyWhatTheCityHasSetUp() {
        get("/v1/booking-services", Map.of("rooms", false));
        get("/v1/recycling-services", Map.of("points", false));
        Page phone = open("/resident/");
        assertThat(phone.locator(".services b")).hasText(new String[] {"Shop", "Services"});
        checkAppearance(phone, "empty-city");
        phone.navigate(platform.uri() + "/resident/borrow/");
        assertThat(phone.getByText("Nothing to borrow yet")).isVisible();

        get("/v1/booking-services", Map.of("tools", true, "lockers", true));
        get("/v1/resources", NONE);
        phone.reload();
        assertThat(phone.locator(".others a")).hasText(new String[] {"Lockers"});
        assertThat(phone.getByLabel("Search rooms and tools")).isVisible();
        phone.navigate(platform.uri() + "/resident/");
        assertThat(phone.locator(".services b")).hasText(new String[] {"Shop", "Borrow", "Services"});
        checkAppearance(phone, "no-recycling");
    }

    @Test
    void showsAChangedHelpPhoneWithoutAReload() {
        platform.city.helpPhone = "+351222000000";
        Page phone = open("/resident/me/#/help");
        assertThat(phone.getByText("+351222000000")).isVisible();

        platform.city.helpPhone = "+351222111111";

        assertThat(phone.locator("a.big")).hasAttribute("href", "tel:+351222111111");
    }

    @Test
    void offersNoCardWithoutAToken() {
        Page phone = browsers.open(
                platform.uri() + "/resident/shop/#/payment",
                390,
                "en",
                "kept basket 1={\"method\":\"provider\"}",
                "kept doors 1=[{\"address\":\"Rua das Flores 12\",\"point\":{\"lat\":41.1,\"lng\":-8.6}}]");

        assertThat(phone.locator("button.choice")).containsText(new String[] {"Cash on delivery", "Card on delivery"});
        assertThat(phone.locator("button.choice")).hasCount(2);
        assertThat(phone.locator("[aria-pressed=true]")).containsText("Cash on delivery");
    }

    @Test
    void booksAKitchenToBePaidAtTheCounter() {
        booking.putAll(Map.of(
                "state",
                "held",
                "canPayAtCounter",
                true,
                "heldUntil",
                Instant.now().plus(Duration.ofMinutes(10)).toString()));
        platform.stubs.put("POST /v1/bookings/b/confirm", body -> {
            sent.add(body);
            booking.putAll(Map.of("state", "confirmed", "dueAtCounter", euros(2450)));
            return booking;
        });
        Page phone = open("/resident/borrow/#/booking/b");

        press(phone, "Book and pay at the counter");

        assertThat(phone.getByText("Booked. Pay €24.50 at the counter")).isVisible();
        assertThat(sent).containsExactly(Map.of("payAtCounter", true));
        checkAppearance(phone, "pay-at-counter");
    }

    @Test
    void letsTheResidentInOnceTheKeeperHasTheCash() {
        platform.party = "facility:f";
        booking.putAll(Map.of("state", "confirmed", "dueAtCounter", euros(2450)));
        platform.stubs.put("POST /v1/bookings/b/confirm", body -> {
            sent.add(body);
            booking.remove("dueAtCounter");
            return booking;
        });
        Page desk = open("/keeper/#/out/b");
        assertThat(desk.getByText("Not paid yet. Collect €24.50 first.")).isVisible();
        assertThat(desk.getByText("Arrived")).isHidden();
        checkAppearance(desk, "collect-cash");

        press(desk, "Received €24.50 in cash");

        assertThat(desk.getByText("Arrived")).isVisible();
        assertThat(sent).containsExactly(Map.of("payment", Map.of("method", "cash")));
    }

    @Test
    void setsARoomsLockAndShowsThatItIsFull() {
        platform.party = "facility:f";
        platform.stubs.put("PUT /v1/resources/k", body -> {
            sent.add(Map.of("lockId", String.valueOf(body.get("lockId"))));
            Map<String, Object> kitchen = new HashMap<>(body);
            kitchen.remove("cancelsAtMost");
            kitchen.putAll(Map.of("resourceId", "k", "kind", "room", "units", List.of()));
            get("/v1/resources/k", kitchen);
            get("/v1/facilities/f/resources", Map.of("items", List.of(kitchen)));
            return kitchen;
        });
        platform.stubs.put("PUT /v1/resources/k/offline-code", body -> {
            sent.add(body);
            return Map.of();
        });
        var full = Map.of("resourceId", "k", "reason", "lock_full", "validFrom", "2026-11-26T09:45:00Z");
        get("/v1/facilities/f/unsent-codes", Map.of("items", List.of(full, full)));
        Page desk = open("/keeper/#/things/k");

        desk.getByText("More:").click();
        desk.getByLabel("Lock ID").fill("24451");
        desk.getByLabel("New backup code").fill("90412277");
        press(desk, "Save lock");
        assertThat(desk.getByLabel("New backup code")).isEmpty();
        assertThat(desk.getByLabel("Lock ID")).hasValue("24451");
        assertThat(sent).containsExactly(Map.of("lockId", "24451"), Map.of("code", "90412277"));
        checkAppearance(desk, "lock");

        desk.navigate(platform.uri() + "/keeper/?house=f#/");
        assertThat(desk.locator(".card.warn")).containsText("The lock is full.");
        assertThat(desk.locator(".card.warn")).containsText("and for 1 more booking");
        checkAppearance(desk, "lock-full");
    }

    @Test
    void aNewToolGetsNumberedUnits() {
        platform.party = "facility:f";
        platform.stubs.put("POST /v1/facilities/f/resources", _ -> Map.of("resourceId", "drill"));
        platform.stubs.put("POST /v1/resources/drill/units", body -> {
            sent.add(new HashMap<>(body));
            return body;
        });
        Page desk = open("/keeper/#/things");

        press(desk, "Add a tool");
        desk.getByLabel("Name").fill("Berbequim");
        desk.getByLabel("How many").fill("2");
        press(desk, "Add");

        desk.waitForURL("**/things/drill");
        assertThat(sent).containsExactly(Map.of("code", "1"), Map.of("code", "2"));
    }

    @Test
    void setsTheFirstPriceInTheCitysCurrency() {
        platform.party = "facility:f";
        platform.stubs.put("PUT /v1/resources/k", body -> {
            sent.add(new HashMap<>(body));
            return Map.of("resourceId", "k");
        });
        Page desk = open("/keeper/#/things/k");
        desk.getByLabel("Per hour (€)").fill("4,50");
        desk.getByLabel("Deposit (€)").fill("twenty");
        press(desk, "Save");
        assertThat(desk.getByText("Deposit: Enter an amount such as 12.00")).isVisible();
        checkAppearance(desk, "prices");

        desk.getByLabel("Deposit (€)").fill("20");
        press(desk, "Save");

        assertThat(desk.getByText("Saved")).isVisible();
        assertThat(stated(sent.getFirst().get("pricing")))
                .isEqualTo(Map.of("perHour", euros(450), "deposit", euros(2000)));
    }
}
