package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// A visitor opens the link that `./yike up` prints, and follows the tour's instructions to a delivered order. With
/// `-Dyike.slow-reader=true`, the visitor reads for 90 seconds before each step.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class TourIT {

    private static final Duration READING =
            Boolean.getBoolean("yike.slow-reader") ? Duration.ofSeconds(90) : Duration.ZERO;
    private static final double STEP_WITHIN_MILLIS = 120_000;
    private static final String DELIVERED = "Delivered.";
    private static final int MOST_INSTRUCTIONS = 12;

    private final List<Page> windows = new ArrayList<>();

    /// An open tour would take over the resident's orders in later journeys.
    @AfterEach
    void closeWindows() {
        windows.forEach(window -> window.context().close());
    }

    @Test
    void deliversAnOrderByHand(RunningDemo demo) {
        Page tour = openTour(openFrontPage(demo, 1440));

        follow(tour, READING, instruction -> {
            if (instruction.contains("Tap Place order")) {
                press(app(tour, "resident").locator("body"), "Place order");
            } else if (instruction.contains("Tap Accept on the courier’s phone")) {
                press(app(tour, "courier").locator("body"), "Accept");
            } else if (instruction.contains("Tap Accept")) {
                press(breakfastCard(tour), "Accept");
            } else if (instruction.contains("tap Ready")) {
                press(breakfastCard(tour), "Ready");
            } else {
                typeCode(tour, instruction);
            }
        });

        assertDelivered(demo, tour);
        assertThat(app(tour, "resident").locator("main")).containsText("Delivered");
        assertThat(Browsers.obstacles(tour)).isEmpty();
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void doesEveryStepForAVisitorOnAPhone(RunningDemo demo) {
        Page tour = openTour(openFrontPage(demo, 390));

        follow(tour, READING, _ -> doItForMe(tour));

        assertDelivered(demo, tour);
        assertThat(app(tour, "resident").locator("main")).containsText("Delivered");
        assertThat(Browsers.obstacles(tour)).isEmpty();
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void startsAgainAndPlaysWithoutLocalhostNames(RunningDemo demo) {
        Page front = openFrontPage(demo, 1440);
        front.context().route(Pattern.compile("//[\\w.]+\\.localhost"), Route::abort);
        Page tour = openTour(front);
        assertThat(tour.locator("main .note")).containsText("The tour still plays a real order.");
        awaitTurn(tour);
        doItForMe(tour);
        assertThat(tour.locator(".why")).containsText("Chosen");
        String first = orderId(tour);

        ShoppingJourneyIT.button(tour, "Start again").click();
        assertThat(tour.locator("h1")).containsText("breakfast is in your cart", within());
        follow(tour, Duration.ZERO, _ -> doItForMe(tour));

        Page operator = assertDelivered(demo, tour);
        assertThat(Api.get(operator, "/v1/orders/" + first).path("state").asString())
                .isEqualTo("cancelled");
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void logsInFromATile(RunningDemo demo) {
        Page front = openFrontPage(demo, 1440);
        assertThat(front.locator(".people a")).hasCount(9);
        assertThat(Browsers.obstacles(front)).isEmpty();

        Page app = front.waitForPopup(ShoppingJourneyIT.link(front, "City operator")::click);

        app.waitForURL("**/city/**");
        assertThat(Api.get(app, "/session").at("/roles/0").asString()).isEqualTo("operator");

        Page gaps = front.waitForPopup(ShoppingJourneyIT.link(front, "See the gap map")::click);
        assertThat(gaps.locator(".gap-headline")).containsText("have no convenience store");
        gaps.close();
    }

    private Page openFrontPage(RunningDemo demo, int width) {
        Page front = demo.open(demo.frontPage(), width, "en-GB");
        windows.add(front);
        return front;
    }

    private static Page openTour(Page front) {
        ShoppingJourneyIT.link(front, "Follow one order").click();
        return front;
    }

    /// Acts on each instruction until the order is delivered.
    private static void follow(Page tour, Duration reading, Consumer<String> action) {
        Locator line = tour.locator(".guide h1");
        for (int done = 0; done < MOST_INSTRUCTIONS; done++) {
            awaitTurn(tour);
            if (line.innerText().contains(DELIVERED)) {
                return;
            }
            String step = String.valueOf(tour.locator(".guide").getAttribute("data-step"));
            tour.waitForTimeout((double) reading.toMillis());
            String instruction = line.innerText();
            if (!step.equals(tour.locator(".guide").getAttribute("data-step"))) {
                // Only an offer that was about to expire lets the tour go on by itself.
                assertThat(step).isIn("ACCEPT_ORDER", "ACCEPT_DELIVERY", "PACK");
                continue;
            }
            try {
                action.accept(instruction);
            } catch (TimeoutError missed) {
                // On a slow machine, the tour may accept an offer before its button is shown.
                assertThat(step).as(missed.getMessage()).isIn("ACCEPT_ORDER", "ACCEPT_DELIVERY");
            }
            assertThat(tour.locator(".guide")).not().hasAttribute("data-step", step);
        }
    }

    private static void awaitTurn(Page tour) {
        assertThat(tour.locator(".guide h1")).containsText(Pattern.compile("[Tt]ap |Type |" + DELIVERED), within());
        assertThat(tour.locator(".guide h1")).not().containsText("Start again");
    }

    private static LocatorAssertions.ContainsTextOptions within() {
        return new LocatorAssertions.ContainsTextOptions().setTimeout(STEP_WITHIN_MILLIS);
    }

    private static void doItForMe(Page tour) {
        ShoppingJourneyIT.button(tour, "Do it for me").click();
    }

    /// Types the code on the keyboard, after checking that the store or the resident really shows it.
    private static void typeCode(Page tour, String instruction) {
        String code = instruction.replaceFirst("(?s).*Type (\\d{3} \\d{3}).*", "$1");
        boolean isPickup = instruction.contains("pickup code");
        assertThat(app(tour, isPickup ? "clerk" : "resident").locator("main")).containsText(code);
        Locator courier = app(tour, "courier").locator("main");
        assertThat(courier)
                .containsText(
                        isPickup ? "Pickup code" : "Delivery code",
                        new LocatorAssertions.ContainsTextOptions().setIgnoreCase(true));
        courier.locator(".boxes").click();
        tour.keyboard().type(code.replace(" ", ""));
    }

    /// Other journeys may have left orders on the board, also packed ones with the same goods.
    private static Locator breakfastCard(Page tour) {
        return app(tour, "clerk")
                .locator("article", new FrameLocator.LocatorOptions().setHasText("Fresh eggs"))
                .filter(new Locator.FilterOptions().setHasText("White toast"))
                .and(app(tour, "clerk").locator(".now"))
                .last();
    }

    private static FrameLocator app(Page tour, String person) {
        return tour.frameLocator("#frame-" + person);
    }

    private static void press(Locator within, String name) {
        within.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(Pattern.compile("^" + name)))
                .first()
                .click();
    }

    private static String orderId(Page tour) {
        return Api.get(tour, "/tour/order/state").at("/state/view/subjectId").asString();
    }

    /// @return the operator's window
    private Page assertDelivered(RunningDemo demo, Page tour) {
        assertThat(tour.locator(".guide h1")).containsText(DELIVERED);
        assertThat(tour.locator(".events .next")).hasCount(0);
        assertThat(tour.locator(".why .won")).containsText("Has everything");
        Page operator = demo.visit("operator", 1024, "en-GB");
        windows.add(operator);
        var order = Api.get(operator, "/v1/orders/" + orderId(tour));
        assertThat(List.of(
                        order.path("state").asString(),
                        order.at("/payment/method").asString()))
                .containsExactly("completed", "provider");
        return operator;
    }
}
