package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Takes pictures of the README and the manual: `-Dyike.pictures=docs/pictures`.
@EnabledIfSystemProperty(named = "yike.pictures", matches = ".+")
class PicturesIT {

    private static final Path FOLDER =
            Path.of("../..", Objects.requireNonNullElse(System.getProperty("yike.pictures"), "target"));
    private static final int PHONE = 390;
    private static final int TABLET = 1024;
    private static final int DESKTOP = 1440;
    private static final int TOUR_HEIGHT = 900;
    private static final int CONSOLE = 1200;
    private static final int CONSOLE_HEIGHT = 680;

    /// The console's URL parameter `view` for each picture.
    private static final Map<String, String> CONSOLE_VIEWS = Map.of(
            "today", "", "attention", "stuck", "balances", "accounts", "tariffs", "tariffs", "recycling", "recycling");

    /// The extra wait for illustrations and map tiles, which load after the text.
    private static final double SETTLE_MILLIS = 5_000;

    @AutoClose
    private static RunningDemo demo;

    @BeforeAll
    static void startTheDemo() throws Exception {
        demo = RunningDemo.withSampleData();
        assertThat(demo.awaitSampleData()).startsWith("sample data added");
    }

    @ParameterizedTest
    @CsvSource({"en-GB, '', Refund", "zh-CN, .zh, 退款"})
    void takesTheScreenshotsOfTheConsole(String language, String suffix, String refund) {
        try (var city = demo.visit("operator", CONSOLE, language)) {
            city.setViewportSize(CONSOLE, CONSOLE_HEIGHT);
            var console = URI.create(city.url()).resolve("/city/");
            CONSOLE_VIEWS.forEach((name, view) -> {
                city.navigate(console + "?view=" + view);
                assertThat(city.locator("main .card").first()).isVisible();
                take(city, "console-" + name + suffix);
            });

            city.navigate(console + "?view=orders&show=completed&type=delivery&day=all");
            city.locator("main tbody a").first().click();
            OneOrderIT.press(city, refund);
            var dialog = city.locator("dialog[open]");
            city.setViewportSize(CONSOLE, TOUR_HEIGHT);
            dialog.locator("[type=checkbox]").first().check();
            city.waitForTimeout(SETTLE_MILLIS);
            dialog.screenshot(
                    new Locator.ScreenshotOptions().setPath(FOLDER.resolve("console-refund" + suffix + ".png")));
        }
    }

    @Test
    void takesTheScreenshotsOfTheManual() {
        var tour = demo.open(demo.frontPage().resolve("/tour"), DESKTOP, "en-GB");
        tour.setViewportSize(DESKTOP, TOUR_HEIGHT);
        for (String step : List.of("ORDER", "ACCEPT_ORDER")) {
            assertThat(tour.locator(".guide")).hasAttribute("data-step", step);
            OneOrderIT.press(tour, "Do it for me");
        }
        assertThat(tour.frameLocator("#frame-courier").locator("main .go.big")).isVisible();
        take(tour, "tour");
        var buyer = demo.visit("resident?alone", PHONE, "en-GB");
        String app = URI.create(buyer.url()).resolve("/resident/").toString();
        buyer.navigate(app + "order/?id="
                + Api.get(tour, "/tour/order/state").at("/state/view/subjectId").asString());
        assertThat(buyer.getByText("Courier pickup")).isVisible();
        take(buyer, "order");
        OneOrderIT.press(tour, "Start again");
        tour.close();

        buyer.navigate(app);
        assertThat(buyer.locator(".tiles li").first()).isVisible();
        take(buyer, "home");
        buyer.navigate(app + "borrow/");
        take(buyer, "borrow");
        buyer.navigate(app + "away/");
        assertThat(buyer.locator(".map canvas").first()).isVisible();
        take(buyer, "recycle");

        var storePage = demo.visit("clerk", TABLET, "en-GB");
        OneOrderIT.press(storePage, "Accept");
        demo.orderNextDoor();
        assertThat(storePage.locator(".ring").first()).isVisible();
        take(storePage, "store");
        take(demo.visit("clerk", TABLET, "zh-CN"), "store.zh");

        takeKeepersDesk(demo.visit("keeper", PHONE, "en-GB"), "");
        takeKeepersDesk(demo.visit("keeper", PHONE, "zh-CN"), ".zh");

        var city = demo.visit("operator", DESKTOP, "en-GB");
        city.locator(".sections").getByText("Map").click();
        assertThat(city.locator(".map canvas").first()).isVisible();
        take(city, "city");
        city.navigate(URI.create(city.url())
                .resolve("/city/?view=missing&kind=convenience_store")
                .toString());
        assertThat(city.locator(".gap-map[aria-busy=false]")).isVisible();
        take(city, "gap-map");
    }

    private static void takeKeepersDesk(Page desk, String suffix) {
        take(desk, "keeper-today" + suffix);
        desk.evaluate("location.hash = '#/things'");
        take(desk, "keeper-inventory" + suffix);
    }

    private static void take(Page page, String name) {
        page.waitForTimeout(SETTLE_MILLIS);
        page.screenshot(new Page.ScreenshotOptions().setPath(FOLDER.resolve(name + ".png")));
    }
}
