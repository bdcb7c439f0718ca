package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.platformtests.pages.ShoppingJourneyIT.button;
import static io.yike.platformtests.pages.ShoppingJourneyIT.link;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.pages.Browsers;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// A visitor of a plain `./yike up` follows its three tours on a phone and a laptop, and opens its tiles.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VisitorIT {

    private static final double STEP_WITHIN_MILLIS = 120_000;

    /// Longer than a store's or a courier's offer usually lasts.
    private static final double READING_MILLIS = 65_000;

    private static final Pattern CHINESE = Pattern.compile("\\p{IsHan}");

    private final List<Page> windows = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private RunningDemo demo;

    @BeforeAll
    void start() throws Exception {
        demo = RunningDemo.withSampleData();
        assertThat(demo.awaitSampleData()).startsWith("sample data added");
    }

    @AfterEach
    void closeWindows() {
        assertThat(demo.browserErrors()).isEmpty();
        windows.forEach(window -> window.context().close());
        windows.clear();
    }

    @AfterAll
    void stop() throws Exception {
        try (var started = demo) {
            if (System.getProperty("yike.players") == null) {
                assertThat(started.invariants()).allMatch(Invariant::held);
            }
        }
    }

    @Test
    void anOrderWaitsForASlowReaderOnAPhone() {
        Page tour = open("Follow one order", 390);

        awaitStep(tour, "ORDER");
        assertThat(tour.locator(".guide h1")).containsText("You are Lin Xia");
        assertThat(app(tour, "resident").getByText("White toast")).isInViewport();
        assertThat(app(tour, "resident").locator("main").innerText()).doesNotContainPattern(CHINESE);
        tap(tour, "resident", "Place order");
        readSlowly(tour, "ACCEPT_ORDER");
        tap(tour, "clerk", "Accept");
        readSlowly(tour, "ACCEPT_DELIVERY");
        assertThat(app(tour, "courier").locator("[role=timer]")).isHidden();
        tap(tour, "courier", "Accept");
        awaitStep(tour, "PACK");
        tap(tour, "clerk", "Ready");
        for (String step : List.of("PICK_UP", "HAND_OVER")) {
            awaitStep(tour, step);
            assertThat(control(tour, "courier", "0$")).isInViewport(whole());
            codeOf(tour).chars().forEach(digit -> tap(tour, "courier", Character.toString(digit) + "$"));
        }
        awaitStep(tour, "DELIVERED");

        assertThat(read("/v1/orders/" + subjectOf(tour, "order")).path("state").asString())
                .isEqualTo("completed");
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 1440})
    void borrowsADrillAndGetsTheDepositBack(int width) {
        Page tour = open("Borrow a drill", width);

        awaitStep(tour, "BOOK");
        tap(tour, "resident", "Pay and book");
        awaitStep(tour, "CHECK_OUT");
        tap(app(tour, "keeper").locator("dialog"), "Check out");
        awaitStep(tour, "CHECK_IN");
        // The day's list, which the tour is leaving, has such buttons too.
        assertThat(control(tour, "keeper", "Report damage or loss")).isVisible();
        tap(tour, "keeper", "Check in");

        assertReturned(tour);
    }

    @Test
    void borrowsADrillForTheVisitorAfterARestart() {
        Page tour = open("Borrow a drill", 1440);
        doItForMe(tour, "BOOK");
        awaitStep(tour, "CHECK_OUT");
        String first = subjectOf(tour, "borrow");

        button(tour, "Start again").click();
        List.of("BOOK", "CHECK_OUT", "CHECK_IN").forEach(step -> doItForMe(tour, step));

        assertReturned(tour);
        assertThat(read("/v1/bookings/" + first).path("state").asString()).isEqualTo("cancelled");
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 1440})
    void earnsCreditAndEmptiesTheBin(int width) {
        Page tour = open("Recycle", width);

        awaitStep(tour, "GET_CODE");
        long before = credit();
        tap(tour, "resident", "Get a bin code");
        awaitStep(tour, "ENTER_CODE");
        codeOf(tour).chars().forEach(digit -> tap(tour.locator(".keypad"), Character.toString(digit)));
        awaitStep(tour, "PUT_IN");
        tap(tour.locator(".machine"), "Put in");
        driveToTheBin(tour);
        tap(tour, "crew", "I have arrived");
        awaitStep(tour, "EMPTY_BIN");
        app(tour, "crew").getByLabel("Weight (kg)").fill("58");
        tap(tour, "crew", "All collected");

        assertEmptied(tour, before);
    }

    @Test
    void recyclesForTheVisitorAfterARestart() {
        Page tour = open("Recycle", 1440);
        doItForMe(tour, "GET_CODE");
        awaitStep(tour, "ENTER_CODE");

        button(tour, "Start again").click();
        awaitStep(tour, "GET_CODE");
        long before = credit();
        List.of("GET_CODE", "ENTER_CODE", "PUT_IN").forEach(step -> doItForMe(tour, step));
        driveToTheBin(tour);
        List.of("ARRIVE", "EMPTY_BIN").forEach(step -> doItForMe(tour, step));

        assertEmptied(tour, before);
    }

    @Test
    void theCourierGetsAnOfferAndHerCodesAfterTheClerksTile() {
        Page clerk = visit("clerk", 1024);
        assertThat(button(clerk, "Accept").first())
                .isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(STEP_WITHIN_MILLIS));

        Page courier = visit("courier", 390);
        button(courier, "Accept").click(new Locator.ClickOptions().setTimeout(STEP_WITHIN_MILLIS));

        Page front = demo.open(demo.frontPage(), 1440, "en-GB");
        windows.add(front);
        assertThat(front.locator(".note[role=status]")).containsText(Pattern.compile("\\d{3} \\d{3} at the store"));
        tap(clerk.locator("main"), "Decline");
        clerk.getByRole(AriaRole.DIALOG).getByText("Too busy").click();
    }

    @Test
    void theResidentUsesTheSimulatedBin() {
        Page phone = visit("resident", 390);
        phone.navigate(
                URI.create(phone.url()).resolve("/resident/away/#/points/paper").toString());
        button(phone, "Get a bin code").click();
        String code = phone.locator(".digits").innerText().replace(" ", "");

        Page bin = phone.waitForPopup(link(phone, "simulated bin")::click);
        bin.getByLabel("Bin code").pressSequentially(code);
        button(bin, "Put in").click();

        assertThat(bin.locator(".display")).containsText("¥1.60 credit");
        assertThat(Browsers.obstacles(bin)).isEmpty();
        assertThat(phone.locator("main")).containsText("Added to your credit");
    }

    private void assertReturned(Page tour) {
        awaitStep(tour, "RETURNED");
        assertThat(tour.locator(".events .next")).hasCount(0);
        assertThat(Browsers.obstacles(tour)).isEmpty();
        JsonNode booking = read("/v1/bookings/" + subjectOf(tour, "borrow"));
        assertThat(booking.path("state").asString()).isEqualTo("completed");
        assertThat(booking.at("/payments/0/amount/amount").asInt()).isEqualTo(10_000);
        assertThat(booking.at("/payments/0/state").asString()).isEqualTo("released");
    }

    private void assertEmptied(Page tour, long creditBefore) {
        awaitStep(tour, "EMPTIED");
        assertThat(tour.locator(".events .next")).hasCount(0);
        assertThat(Browsers.obstacles(tour)).isEmpty();
        assertThat(app(tour, "resident").locator("main")).containsText("¥6.84");
        assertThat(credit() - creditBefore).isEqualTo(684);
        String pointId = Api.get(tour, "/tour/recycle/state")
                .at("/state/view/facts/bin/pointId")
                .asString();
        assertThat(read("/v1/recycling-points/" + pointId).path("streams"))
                .filteredOn(bin -> bin.path("material").asString().equals("textiles"))
                .singleElement()
                .satisfies(
                        bin -> assertThat(bin.path("fillPercent").asDouble(-1)).isZero());
    }

    /// Follows the guide until the crew's app shows the bin. The app shows the previous stop until its next poll, and a
    /// new plan may meanwhile put another stop first.
    private static void driveToTheBin(Page tour) {
        awaitStep(tour, "EARLIER_STOPS|ARRIVE");
        String bin = Api.get(tour, "/tour/recycle/state")
                .at("/state/view/facts/bin/secondName")
                .asString();
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            if ("EARLIER_STOPS".equals(tour.locator(".guide").getAttribute("data-step"))) {
                doItForMe(tour, "EARLIER_STOPS");
            }
            awaitStep(tour, "ARRIVE");
            assertThat(app(tour, "crew").locator(".stop h2").innerText()).contains(bin);
        });
    }

    private long credit() {
        Page resident = visit("resident", 390);
        String id = Api.get(resident, "/session").at("/parties/0").asString().replaceFirst(".*:", "");
        return Api.get(resident, "/v1/residents/" + id + "/credit")
                .at("/balance/amount")
                .asLong();
    }

    private JsonNode read(String path) {
        return Api.get(visit("operator", 1024), path);
    }

    private Page visit(String player, int width) {
        Page page = demo.visit(player, width, "en-GB");
        windows.add(page);
        return page;
    }

    private Page open(String tourName, int width) {
        Page front = demo.open(demo.frontPage(), width, "en-GB");
        windows.add(front);
        front.locator(".opening a", new Page.LocatorOptions().setHasText(tourName))
                .click();
        return front;
    }

    private static void awaitStep(Page tour, String step) {
        assertThat(tour.locator(".guide"))
                .hasAttribute(
                        "data-step",
                        Pattern.compile("^(" + step + ")$"),
                        new LocatorAssertions.HasAttributeOptions().setTimeout(STEP_WITHIN_MILLIS));
    }

    private static void readSlowly(Page tour, String step) {
        awaitStep(tour, step);
        tour.waitForTimeout(READING_MILLIS);
        assertThat(tour.locator(".guide").getAttribute("data-step")).isEqualTo(step);
    }

    private static void doItForMe(Page tour, String step) {
        awaitStep(tour, step);
        button(tour, "Do it for me").click();
    }

    private static void tap(Page tour, String person, String name) {
        tap(app(tour, person).locator("body"), name);
    }

    /// Taps a button that must be in view without scrolling.
    private static void tap(Locator within, String name) {
        Locator control = control(within, name);
        assertThat(control).isInViewport(whole());
        control.click();
    }

    private static Locator control(Page tour, String person, String name) {
        return control(app(tour, person).locator("body"), name);
    }

    private static Locator control(Locator within, String name) {
        return within.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(Pattern.compile("^" + name)))
                .last();
    }

    private static LocatorAssertions.IsInViewportOptions whole() {
        return new LocatorAssertions.IsInViewportOptions().setRatio(0.95);
    }

    private static FrameLocator app(Page tour, String person) {
        return tour.frameLocator("#frame-" + person);
    }

    private static String codeOf(Page tour) {
        return tour.locator(".guide h1 b").innerText().replaceAll("\\D", "");
    }

    private static String subjectOf(Page tour, String name) {
        return Api.get(tour, "/tour/" + name + "/state")
                .at("/state/view/subjectId")
                .asString();
    }
}
