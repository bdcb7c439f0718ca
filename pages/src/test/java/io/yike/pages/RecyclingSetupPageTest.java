package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// An operator opens recycling in an empty city.
class RecyclingSetupPageTest extends PageTest {

    private static final String PLANT =
            "{'plantId': 'north', 'name': 'Ecocentro', 'place': {'lat': 41.16, 'lng': -8.63}}";
    private static final String CREW = """
            {'crewId': 'one', 'name': 'Equipa 1', 'plantId': 'north', 'depot': {'lat': 41.16, 'lng': -8.63},
             'shiftStart': '16:00', 'shiftEnd': '24:00', 'maxKilograms': 1500, 'maxLitres': 12000,
             'materials': ['glass'], 'skills': ['bulky'], 'shift': 'not_started'}""";

    private FakeRecycling recycling;

    @BeforeEach
    void logIn() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        recycling = new FakeRecycling(platform);
    }

    @Test
    void theChecklistLeadsToAPlantAndACrew() {
        Page page = open("checklist", 390);
        assertThat(page.getByText("To do")).hasCount(7);
        isAccessible(page);

        page.getByText("Add a crew").click();
        assertThat(page.getByText("A crew needs a plant")).isVisible();
        assertThat(page.getByText("New crew")).hasCount(0);
        page.getByText("Add a plant").click();
        press(page, "New plant");
        field(page, "Name").fill("Ecocentro");
        field(page, "In a second language").fill("Recycling centre");
        field(page, "Latitude").fill("41.16");
        field(page, "Longitude").fill("-8.63");
        recycling.stub("POST /v1/plants", PLANT);
        recycling.lists("/v1/plants", PLANT);
        press(page, "Save");

        assertThat(recycling.received("POST /v1/plants"))
                .isEqualTo(
                        json(
                                "{'name': 'Ecocentro', 'secondName': 'Recycling centre', 'place': {'lat': 41.16, 'lng': -8.63}}"));
        assertThat(page.locator("dialog")).hasCount(0);

        page.getByLabel("Tabs").getByText("Crews").click();
        press(page, "New crew");
        field(page, "Name").fill("Equipa 1");
        assertThat(page.getByText("More settings")).isVisible();
        assertThat(page.getByLabel("Vehicle payload")).isHidden();
        isAccessible(page);
        recycling.stub("POST /v1/crews", CREW);
        recycling.lists("/v1/crews", CREW);
        press(page, "Save");

        assertThat(recycling.received("POST /v1/crews")).isEqualTo(json("""
                {'name': 'Equipa 1', 'secondName': '', 'plantId': 'north', 'depot': {'lat': 41.16, 'lng': -8.63},
                 'shiftStart': '08:00', 'shiftEnd': '17:00', 'maxKilograms': 1500, 'maxLitres': 12000,
                 'weekdays': ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], 'worksOnHolidays': false,
                 'materials': [], 'materialCodes': [], 'skills': ['bulky', 'appliance', 'two_persons']}"""));
        platform.waitFor("GET /v1/memberships?party=crew%3Aone&limit=200");
        isAccessible(page);

        recycling.stub("GET /v1/crews/one", CREW);
        recycling.stub("PUT /v1/crews/one", CREW);
        recycling.stub("GET /v1/crews/one/dependents", "{'pickups': []}");
        press(page, "Edit");
        press(page, "Save");

        JsonNode edited = recycling.received("PUT /v1/crews/one");
        assertThat(edited.path("shiftEnd").asString()).isEqualTo("00:00");
        assertThat(edited.path("materials")).isEqualTo(json("['glass']"));
    }

    @Test
    void starterItemsAreAddedAtOnePriceAndEditedSingly() {
        recycling.lists("/v1/pickup-items", FakeRecycling.item("sofa", "Sofá"));
        recycling.offers("{'itemsWithoutCrew': ['sofa']}");
        Page page = open("items", 1280);
        assertThat(page.locator("main tbody tr")).containsText("€12.50");
        assertThat(page.locator("main tbody tr")).containsText("Hidden from residents");
        isAccessible(page);

        List.of("mattress", "bed", "wardrobe", "table", "chair", "fridge", "washer", "cooker", "television")
                .forEach(code -> recycling.stub("PUT /v1/pickup-items/" + code, "{}"));
        press(page, "Add common items");
        field(page, "Bicycle").uncheck();
        field(page, "Price per item").fill("7,50");
        press(page, "Add selected items");

        JsonNode television = recycling.received("PUT /v1/pickup-items/television");
        assertThat(television.path("name").asString()).isEqualTo("Televisor");
        assertThat(television.path("secondName").asString()).isEqualTo("Television");
        assertThat(television.path("picture").asString()).isEqualTo("goods/television/navy");
        assertThat(television.at("/terms/1/price")).isEqualTo(json("{'amount': 750, 'currency': 'EUR'}"));
        assertThat(platform.requests).doesNotContain("PUT /v1/pickup-items/sofa", "PUT /v1/pickup-items/bicycle");

        recycling.stub("GET /v1/pickup-items/sofa", FakeRecycling.item("sofa", "Sofá"));
        recycling.stub("PUT /v1/pickup-items/sofa", "{}");
        press(page, "Edit: Sofá");
        field(page, "If it works").selectOption("credit");
        field(page, "Amount when working").fill("3");
        isAccessible(page);
        press(page, "Save");

        JsonNode sofa = recycling.received("PUT /v1/pickup-items/sofa");
        assertThat(sofa.path("weightGrams").asInt()).isEqualTo(25_500);
        assertThat(sofa.path("terms").findValuesAsString("amount")).containsExactly("0", "300", "1250", "0");
    }

    @Test
    void slotsAreOpenedByAWeeklyPatternAndClosedSingly() {
        Page page = open("slots", 390);
        press(page, "Add weekly slots");
        List.of("Mon", "Tue", "Wed", "Thu", "Fri")
                .forEach(day -> field(page, day).uncheck());
        press(page, "Open slots");
        assertThat(page.locator("dialog")).containsText("Select at least one day.");

        String slot = FakeRecycling.slot("first", Duration.ofDays(1));
        recycling.stub("POST /v1/pickup-slots/open-weekly", "{'items': [" + slot + "]}");
        recycling.lists("/v1/pickup-slots", slot);
        field(page, "Sat").check();
        press(page, "Open slots");

        assertThat(recycling.received("POST /v1/pickup-slots/open-weekly"))
                .isEqualTo(json("{'days': ['sat'], 'start': '09:00', 'end': '13:00', 'capacity': 8, 'weeks': 4}"));
        assertThat(page.locator("main tbody tr")).containsText("2 of 8 booked");
        isAccessible(page);

        recycling.stub("PUT /v1/pickup-slots/first", slot);
        page.locator("main tbody tr button").last().click();
        field(page, "Closed to new bookings").check();
        press(page, "Save");

        assertThat(recycling.received("PUT /v1/pickup-slots/first")).isEqualTo(json("{'capacity': 8, 'closed': true}"));
    }

    @Test
    void replacingADeviceDisablesItsClientAndShowsTheNewCredentialsOnce() {
        recycling.lists("/v1/recycling-points", FakeRecycling.point());
        recycling.stub("GET /v1/recycling-points/gate", FakeRecycling.point());
        recycling.lists(
                "/v1/recycling-points/gate/devices",
                "{'deviceId': 'old', 'pointId': 'gate', 'material': 'glass', 'registeredAt': '2026-12-01T08:00:00Z'}");
        recycling.lists("/v1/memberships", "{'subjectKind': 'client', 'subjectId': 'old-client'}");
        recycling.stub("GET /v1/clients/old-client", "{'name': 'Old', 'disabled': false}");
        recycling.stub("PUT /v1/clients/old-client", "{}");
        recycling.stub("POST /v1/recycling-points/gate/devices", "{'deviceId': 'new'}");
        recycling.stub("POST /v1/clients", "{'clientId': 'new-client', 'clientSecret': 'fresh-secret'}");
        Page page = open("devices", 390);
        page.getByText("Praça da Batalha").click();
        assertThat(page.getByText("No device")).isVisible();
        isAccessible(page);

        press(page, "Replace device: Glass");
        press(page, "Replace device");
        assertThat(page.locator("dialog .wrong")).not().isEmpty();
        recycling.stub("GET /v1/devices/new/signing-key", "{'key': 'fresh-key'}");
        press(page, "Replace device");

        assertThat(page.locator("dialog pre")).containsText("fresh-secret");
        assertThat(page.locator("dialog pre")).containsText("fresh-key");
        assertThat(platform.idempotentRequests)
                .as("after a failed first attempt")
                .containsOnlyOnce("POST /v1/recycling-points/gate/devices", "POST /v1/clients");
        assertThat(recycling.received("POST /v1/clients").path("parties")).isEqualTo(json("['device:new']"));
        assertThat(recycling
                        .received("PUT /v1/clients/old-client")
                        .path("disabled")
                        .asBoolean())
                .isTrue();
        isAccessible(page);
        press(page, "I have copied them");
        assertThat(page.getByText("fresh-secret")).hasCount(0);
    }

    @Test
    void aPriceInYenHasNoDecimals() {
        platform.city.set(FakeCity.KYOTO);
        recycling.stub("PUT /v1/material-prices/metal", "{}");
        Page page = open("prices", 1280);
        press(page, "Set price: Metal");
        field(page, "Per kilogram").fill("80");
        recycling.lists(
                "/v1/material-prices",
                "{'material': 'metal', 'perKilogram': {'amount': 80, 'currency': 'JPY'}, 'validFrom': '%s'}"
                        .formatted(Instant.now()));
        press(page, "Save");

        assertThat(recycling.received("PUT /v1/material-prices/metal").path("perKilogram"))
                .isEqualTo(json("{'amount': 80, 'currency': 'JPY'}"));
        assertThat(page.locator("main")).containsText("¥80 per kg");
        isAccessible(page);
    }

    private Page open(String section, int width) {
        return browsers.open(platform.uri() + "/city/?view=recycling&section=" + section, width, "en-GB");
    }

    private static Locator field(Page page, String label) {
        return page.locator("dialog").getByLabel(label);
    }

    private static void isAccessible(Page page) {
        // Contrast is measured wrongly while a dialog or a toast fades in.
        page.waitForFunction("() => document.getAnimations().every(each => each.animationName !== 'rise')");
        assertThat(Browsers.obstacles(page)).isEmpty();
    }
}
