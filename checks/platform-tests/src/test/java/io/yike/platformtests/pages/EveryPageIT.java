package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import io.yike.pages.Browsers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Visits every page of every role in the demo with its sample data: light and dark, in large type, and in both
/// languages. A page must pass axe, fit the screen, and not jump while it loads.
///
/// `-Dyike.views=REGEX` selects visits by their description, such as `en-GB 320 size=eldest clerk /store/#/stock`.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class EveryPageIT {

    private static final Pattern SELECTED =
            Pattern.compile(Objects.requireNonNullElse(System.getProperty("yike.views"), ""));
    private static final String VISITOR = "visitor";
    private static final Set<String> PHONE_USERS = Set.of(VISITOR, "resident", "organiser", "agent", "courier", "crew");
    private static final List<Display> DISPLAYS = List.of(
            new Display("en-GB", 320, "size=eldest"),
            new Display("zh-CN", 1440, "light=day"),
            new Display("en-GB", 390, "light=night"),
            new Display("zh-CN", 320, "size=elder"));

    private static final double MAX_LAYOUT_SHIFT = 0.1;
    private static final int LATE_SHIFT_MILLIS = 1_500;
    private static final String OBSERVE_SHIFTS = """
            globalThis.layoutShift = 0;
            globalThis.shifted = new Set();
            new PerformanceObserver(list => list.getEntries().forEach(({ value, sources }) => {
              layoutShift += value;
              for (const { node, previousRect: from, currentRect: to } of value > 0.01 ? sources : [])
                shifted.add(`${node?.localName}.${node?.className} ${[from.x, from.y].map(Math.round)} to ${[to.x, to.y].map(Math.round)}`);
            })).observe({ type: 'layout-shift', buffered: true });""";
    /// Changes the query as a link of the console or the developer's app does.
    private static final String FOLLOW_LINK = """
            view => { history.pushState(null, '', view); dispatchEvent(new PopStateEvent('popstate')); }""";
    private static final String TWO_FRAMES =
            "() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))";

    private static @Nullable RunningDemo running;
    private static boolean residentHasOrder;

    /// @param setting a stored preference of the browser
    record Display(String language, int width, String setting) {

        /// Layout shift is measured for all users on a laptop, and for those who work with one on a phone.
        boolean measuresShift(String user) {
            return width == 1440 || (width == 390 && PHONE_USERS.contains(user));
        }

        @Override
        public String toString() {
            return language + " " + width + " " + setting;
        }
    }

    @AfterAll
    static void stopDemo() throws Exception {
        if (running != null) {
            running.close();
            // A retry runs in the same JVM, and needs a new demo.
            running = null;
            residentHasOrder = false;
        }
    }

    @Test
    void everyAppIsListed() throws IOException {
        Path www = Path.of("../..", "pages", "www");
        List<String> listed = PageList.listed().values().stream()
                .flatMap(List::stream)
                .map(view -> view.replaceFirst("[?#].*", "") + "index.html")
                .toList();

        try (Stream<Path> files = Files.walk(www)) {
            assertThat(files.filter(file -> file.endsWith("index.html")).map(file -> "/" + www.relativize(file)))
                    .isNotEmpty()
                    .isSubsetOf(listed);
        }
    }

    @ParameterizedTest
    @MethodSource("visits")
    void everyViewIsAccessibleAndStable(Display display, String user) throws Exception {
        RunningDemo demo = demo();
        Page page = demo.visit(
                (user.equals(VISITOR) ? "resident" : user) + "?alone",
                display.width(),
                display.language(),
                display.setting());
        assertThat(page.locator("main")).isVisible();
        URI origin = URI.create(page.url());
        List<String> views = new ArrayList<>(user.equals("operator") ? PageList.ofConsole(page) : List.of());
        views.addAll(Objects.requireNonNull(PageList.listed().get(user)));
        if (user.equals(VISITOR)) {
            page.navigate(origin.resolve("/status/").toString());
            page.context().clearCookies();
            page.evaluate("localStorage.clear()");
        }
        if (display.measuresShift(user)) {
            throttle(page);
        }

        List<String> found = new ArrayList<>();
        for (String view : views) {
            String visit = display + " " + user + " " + view;
            if (SELECTED.matcher(visit).find()) {
                List<String> faults = new ArrayList<>(faultsOf(page, origin, view, display.measuresShift(user)));
                faults.addAll(demo.browserErrors());
                // The whole walk takes a long time, so each result is printed at once.
                System.out.println(visit + ": " + (faults.isEmpty() ? "ok" : faults));
                faults.forEach(fault -> found.add(view + " " + fault));
            }
        }
        page.context().close();

        assertThat(found).isEmpty();
    }

    /// Leaves out the users without a selected view. The console's pages are not known before its first visit.
    static Stream<Arguments> visits() {
        Map<String, List<String>> listed = PageList.listed();
        return DISPLAYS.stream()
                .flatMap(display -> listed.entrySet().stream()
                        .filter(views -> views.getKey().equals("operator")
                                || views.getValue().stream()
                                        .anyMatch(view -> SELECTED.matcher(display + " " + views.getKey() + " " + view)
                                                .find()))
                        .map(views -> Arguments.of(display, views.getKey())));
    }

    private static RunningDemo demo() throws Exception {
        if (running == null) {
            running = RunningDemo.withSampleData();
        }
        assertThat(running.awaitSampleData()).startsWith("sample data added");
        if (!residentHasOrder) {
            placeAndCancelAnOrder(running);
            residentHasOrder = true;
        }
        return running;
    }

    /// The resident starts without an order, but her order's pages and her saved address need one. The tour cancels its
    /// order when it starts again.
    private static void placeAndCancelAnOrder(RunningDemo demo) {
        Page tour = demo.open(demo.frontPage().resolve("/tour"), 1440, "en-GB");
        assertThat(tour.locator(".guide")).hasAttribute("data-step", "ORDER");
        OneOrderIT.press(tour, "Do it for me");
        assertThat(tour.locator(".guide")).hasAttribute("data-step", "ACCEPT_ORDER");
        OneOrderIT.press(tour, "Start again");
        assertThat(tour.locator(".guide")).not().hasAttribute("data-step", "ACCEPT_ORDER");
        tour.context().close();
        // The tour has its own tests. Its errors would count against the first view.
        var _ = demo.browserErrors();
    }

    private static List<String> faultsOf(Page page, URI origin, String view, boolean measuresShift) {
        List<String> faults = new ArrayList<>();
        try {
            open(page, origin, PageList.resolve(view, page), measuresShift);
            assertThat(page.locator("main")).isVisible();
            assertThat(page.locator(".ghost, .awaited")).hasCount(0);
            if (measuresShift) {
                page.waitForTimeout(LATE_SHIFT_MILLIS);
                double shift = Double.parseDouble(String.valueOf(page.evaluate("layoutShift")));
                if (shift >= MAX_LAYOUT_SHIFT) {
                    faults.add("layout shift %.2f: %s".formatted(shift, page.evaluate("[...shifted]")));
                }
            }
            faults.addAll(Browsers.obstacles(page));
        } catch (AssertionError | PlaywrightException failure) {
            faults.add("did not load: " + failure.getMessage());
        }
        return faults;
    }

    /// @param isFirstLoad whether to load the page even if the current one could show the view
    private static void open(Page page, URI origin, String view, boolean isFirstLoad) {
        if (isFirstLoad) {
            page.navigate(origin.resolve("/icon.svg").toString());
        }
        if (!isFirstLoad
                && view.matches("/(city|developer)/.*")
                && view.startsWith(URI.create(page.url()).getPath() + "?")) {
            page.evaluate(FOLLOW_LINK, view);
        } else {
            page.navigate(origin.resolve(view).toString());
        }
        page.evaluate(TWO_FRAMES);
    }

    /// Makes every load a first load on Lighthouse's slow 4G: 150 ms and 1.6 Mbit/s.
    private static void throttle(Page page) {
        page.addInitScript(OBSERVE_SHIFTS);
        CDPSession network = page.context().newCDPSession(page);
        network.send("Network.enable");
        network.send("Network.setCacheDisabled", json("{cacheDisabled: true}"));
        network.send("Network.setBypassServiceWorker", json("{bypass: true}"));
        network.send(
                "Network.emulateNetworkConditions",
                json("{offline: false, latency: 150, downloadThroughput: 200000, uploadThroughput: 94000}"));
    }

    private static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }
}
