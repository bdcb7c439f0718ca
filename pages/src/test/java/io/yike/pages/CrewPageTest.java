package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The crew's app queries slips, and explains what others have changed.
class CrewPageTest extends PageTest {

    private static final String BIN = "'name': 'Ribeira quay', 'minLikelyGrams': 11000, 'maxLikelyGrams': 112000";
    private static final String PICKUP = "'pickupId': 'p1', 'address': 'Rua Nova 3'";
    private static final String FINISH = "POST /v1/stops/one/finish";

    private FakeRecycling api;

    @BeforeEach
    void logIn() {
        platform.city.set(FakeCity.PORTO);
        api = new FakeRecycling(platform);
        FakeCrew.logIn(platform);
    }

    @Test
    void queriesAnUnlikelyWeightAndCorrectsItFromTheRouteWithoutTypingAReason() {
        route(stop("arrived", BIN), "");
        platform.stubs.put(FINISH, _ -> {
            route(
                    "",
                    ", 'finishedStops': 1, 'lastStop': "
                            + stop(
                                    "finished",
                                    BIN
                                            + ", 'outcome': 'collected', 'weightGrams': 580000, 'correctableUntil': '2099-01-01T00:00:00Z'"));
            return json("{}");
        });
        api.stub("POST /v1/stops/one/corrections", "{}");
        api.lists("/v1/crews/" + FakeCrew.ID + "/finished-stops");
        Page page = openApp();

        page.getByLabel("Weight (kg)").fill("5.8");
        press(page, "All collected");
        press(page, "Change the weight");
        page.getByLabel("Weight (kg)").fill("580");
        press(page, "All collected");
        assertThat(page.locator("dialog")).containsText("Is 580 kg right? Between 11 and 112 kg");
        assertThat(platform.requests).doesNotContain(FINISH);
        press(page, "Yes, it is right");

        assertThat(page.locator(".last-stop")).containsText("Last stop: 580 kgRibeira quay");
        press(page, "Correct");
        page.getByLabel("Weight (kg)").fill("5800");
        page.keyboard().press("Enter");
        assertThat(page.locator("dialog")).containsText("Is 5,800 kg right? Between 11 and 112 kg");
        screenshot(page, "crew-correction-queried");
        press(page, "Change the weight");
        page.getByLabel("Weight (kg)").fill("58");
        page.keyboard().press("Enter");
        assertThat(api.received("POST /v1/stops/one/corrections"))
                .isEqualTo(json("{'outcome': 'collected', 'weightGrams': 58000, 'reason': 'Entered by mistake'}"));
    }

    @Test
    void keepsTheKindOfProblemWhenADetailIsTyped() {
        route(stop("arrived", BIN), "");
        api.stub("POST /v1/photos", "{'photoId': 'photo'}");
        api.stub(FINISH, "{}");
        Page page = openApp();

        press(page, "Report a problem");
        page.getByText("Nothing collected").click();
        page.getByText("Hazardous material").click();
        page.getByLabel("Other reason or details").fill("gas bottles");
        page.locator("[type=file]").setInputFiles(new FilePayload("bin.png", "image/png", page.screenshot()));
        screenshot(page, "crew-problem");
        page.locator("button.go.end").click();

        assertThat(api.received(FINISH).toString())
                .contains("\"problem\":\"hazardous\"", "Hazardous material: gas bottles");
    }

    private record Change(String kind, String fields, String shown) {}

    @Test
    void explainsEachChangeBySomeoneElseUntilItIsRead() {
        List<Change> changes = List.of(
                new Change(
                        "pickup_cancelled",
                        ", 'name': 'Rua Nova 3', 'reason': 'Booked twice'",
                        "Pickup cancelled Rua Nova 3 Reason: Booked twice Collect nothing there now, and take no payment."),
                new Change(
                        "pickup_moved", ", 'reason': 'Storm'", "moved to another time Reason: Storm Collect nothing"),
                new Change("pickup_changed", ", 'byResident': true", "items and payment again. By the resident"),
                new Change(
                        "stop_finished",
                        ", 'outcome': 'collected', 'weightGrams': 9000",
                        "reported for you All collected · 9 kg By an operator"),
                new Change(
                        "stop_corrected",
                        ", 'reason': 'One stayed', 'outcome': 'partly', 'cash': €1250",
                        "Reason: One stayed Partly collected Cash to hand in for this stop: €12.50"),
                new Change("shift_started", "", "Your shift was started"),
                new Change("shift_ended", "", "was ended Your stops go to other crews."),
                new Change("shift_suspended", ", 'reason': 'Flat tyre'", "off the road Reason: Flat tyre"),
                new Change("shift_resumed", "", "Your shift was resumed"),
                new Change("unloaded", ", 'weightGrams': 65000", "Unloading recorded for you 65 kg"),
                new Change("load_given", ", 'weightGrams': 65000", "went to another vehicle 65 kg"),
                new Change("load_received", ", 'weightGrams': 65000", "another vehicle’s load 65 kg"),
                new Change("plant_changed", "", "another plant 南厂"),
                new Change("refunded", ", 'reason': 'damage', 'amount': €-500", "Reason: Damage Your crew pays €5.00."),
                new Change(
                        "adjusted", ", 'reason': 'Parking', 'amount': €200", "Reason: Parking Your crew gets €2.00."));
        route(stop("arrived", PICKUP), "");
        Page page = openApp();
        assertThat(page.locator(".stop")).isVisible();

        route(
                "",
                changes.stream()
                        .map(change -> "{'noticeId': '%s', 'kind': '%s', 'jobId': 'one'%s}"
                                .formatted(change.kind().replace('_', '-'), change.kind(), change.fields()))
                        .collect(Collectors.joining(",", ", 'notices': [", "]"))
                        .replaceAll("€(-?\\d+)", "{'amount': $1, 'currency': 'EUR'}"));
        Locator rows = page.locator(".notices li");
        assertThat(rows).hasCount(changes.size());
        page.reload();
        assertThat(rows).hasCount(changes.size());
        assertThat(rows.allInnerTexts())
                .zipSatisfy(
                        changes,
                        (text, change) -> assertThat(text.replace('\n', ' ')).contains(change.shown()));
        assertThat(Browsers.obstacles(page)).isEmpty();

        press(page, "OK");
        assertThat(rows).hasCount(0);
        page.reload();
        assertThat(page.getByText("No stops right now")).isVisible();
        assertThat(page.locator(".notices, .ghost")).hasCount(0);
    }

    @Test
    void offersNoArrivalBeforeTheSlotAndReportsTheLossOfTheOnlyStop() {
        route(stop("planned", PICKUP + ", 'arriveFrom': '2099-01-01T13:45:00Z'"), "");
        Page page = openApp();
        assertThat(page.getByText("Arrive from 13:45")).isDisabled();

        route("", "");

        assertThat(page.locator(".notices")).containsText("Rua Nova 3");
        assertThat(page.locator(".notices")).containsText("The routes were replanned");
    }

    @Test
    void goesToANewBinWhileItIsTooEarlyForThePickup() {
        String pickup = stop("planned", PICKUP + ", 'arriveFrom': '2099-01-01T13:45:00Z'");
        route(pickup, "");
        Page page = openApp();
        assertThat(page.locator(".stop h2")).containsText("Rua Nova 3");

        route(stop("planned", BIN).replaceAll("('(stop|job)Id': ')", "$1new-") + ", " + pickup, "");

        assertThat(page.locator(".stop h2")).containsText("Ribeira quay");
        assertThat(page.getByText("I have arrived")).isEnabled();
        assertThat(page.locator(".later")).containsText("Rua Nova 3");
        assertThat(page.locator(".notices")).hasCount(0);
    }

    @Test
    void leavesTheDoorOfACancelledPickupWithOneTap() {
        route(stop("arrived", PICKUP + ", 'obsolete': true"), "");
        platform.stubs.put(FINISH, _ -> {
            route("", "");
            return Reply.problem(409, "pickup_not_booked");
        });
        Page page = openApp();

        assertThat(page.locator("main button")).hasText("Leave this stop");
        press(page, "Leave this stop");

        assertThat(page.getByText("No stops right now")).isVisible();
        assertThat(page.getByText("Synced")).isVisible();
    }

    private void route(String stops, String more) {
        api.stub(
                "GET /v1/crews/" + FakeCrew.ID + "/route",
                "{'load': {'kilograms': 0, 'litres': 0}, 'stops': [%s]%s}".formatted(stops, more));
    }

    private static String stop(String state, String more) {
        return """
                {'stopId': 'one', 'jobId': 'one', 'state': '%s', 'materials': ['paper'], 'plannedAt': '%s',
                 'place': {'lat': 41.152, 'lng': -8.612}, %s}""".formatted(state, Instant.now(), more);
    }

    private Page openApp() {
        return browsers.open(platform.uri() + "/crew/", 390, "en-GB");
    }
}
