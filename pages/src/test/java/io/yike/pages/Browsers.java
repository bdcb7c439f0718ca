package io.yike.pages;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.impl.TargetClosedError;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// The installed browser; nothing is downloaded. If there is none, the test that needs it is skipped.
public final class Browsers implements AutoCloseable {

    /// The headless shell comes first: it has no browser window to draw, so it needs much less CPU.
    private static final List<String> NAMES =
            List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "chrome");
    private static final List<String> RULES = List.of("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa");
    private static final String VIOLATIONS = """
            async tags => (await axe.run({ runOnly: { type: 'tag', values: tags }, resultTypes: ['violations'] }))
              .violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: [${node.target}] ${node.failureSummary}`))""";

    /// Names the first elements that stick out of both the screen and their parent.
    private static final String OVERFLOW = """
            () => {
              if (document.documentElement.scrollWidth <= innerWidth) return null;
              const right = element => element.getBoundingClientRect().right;
              const isClipped = element =>
                element !== document.body && (getComputedStyle(element).overflowX !== 'visible' || isClipped(element.parentElement));
              const names = [...document.querySelectorAll('body *')]
                .filter(each => right(each) > Math.max(innerWidth, right(each.parentElement)) && !isClipped(each.parentElement))
                .map(each => `${each.parentElement.localName}.${each.parentElement.className} > ${each.localName}.${each.className}`);
              return `wider than the screen: ${[...new Set(names)].slice(0, 3).join(', ')}`;
            }""";

    /// Each browser's clock is this far ahead of the platform's, as on a cheap tablet.
    private static final Duration CLOCK_OFFSET = Duration.ofMinutes(5);

    private static final double TIMEOUT_MILLIS = 45_000;
    private static final int UNLOAD_ATTEMPTS = 5;

    /// On real services, a page passes through states that differ from run to run.
    private static final Duration JOURNEY_GRACE = Duration.ofSeconds(2);

    /// The console's messages for error responses and broken connections.
    private static final List<String> NETWORK_ERRORS =
            List.of("Failed to load resource", "An unknown error occurred when fetching the script");

    private final Playwright playwright;
    private final Browser browser;
    private final boolean isHeadlessShell;
    private final String screenCheck;

    /// Policy violations, script errors, 403 responses and the faults that [ScreenCheck] finds. Other error responses
    /// and broken connections are left out, because pages must handle them.
    private final List<String> complaints = new CopyOnWriteArrayList<>();

    private volatile Consumer<Response> responseListener = _ -> {};

    public Browsers() {
        this(JOURNEY_GRACE);
    }

    /// @param grace how long a layout fault must last to count, on a screen that the test does not act on
    Browsers(Duration grace) {
        Optional<Path> program = program();
        Assumptions.assumeTrue(
                program.isPresent(),
                "SKIPPED: there is no Chromium or Chrome on the PATH, and YIKE_BROWSER names none");
        isHeadlessShell = program.orElseThrow().toString().matches(".*headless.shell");
        screenCheck = ScreenCheck.script(grace, ScreenGallery.IS_ON);
        playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
        browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(program.orElseThrow())
                        .setArgs(List.of(
                                "--disable-gpu",
                                "--disable-quic",
                                "--no-first-run",
                                "--disable-background-networking",
                                "--disable-component-update",
                                "--disable-sync",
                                // Tests behind TLS use a self-signed certificate.
                                "--ignore-certificate-errors")));
    }

    public List<String> complaints() {
        return complaints;
    }

    /// Sets the one listener for the responses of all windows.
    public void onResponse(Consumer<Response> listener) {
        responseListener = listener;
    }

    private static Optional<Path> program() {
        String named = System.getenv("YIKE_BROWSER");
        if (named != null) {
            return Optional.of(Path.of(named));
        }
        List<String> folders = List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1));
        return NAMES.stream()
                .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// Opens a window with an empty profile.
    ///
    /// @param settings entries for the page's local storage, such as `size=elder`
    public Page open(String address, int width, String language, String... settings) {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions()
                .setViewportSize(width, 800)
                .setLocale(language)
                // Without a GPU, one endless animation keeps a CPU busy.
                .setReducedMotion(ReducedMotion.REDUCE));
        Arrays.stream(settings)
                .map(setting -> setting.split("=", 2))
                .forEach(setting ->
                        context.addInitScript("localStorage.setItem('%s', '%s')".formatted(setting[0], setting[1])));
        context.addInitScript(
                "{ const now = Date.now; Date.now = () => now() + %d }".formatted(CLOCK_OFFSET.toMillis()));
        context.addInitScript(screenCheck);
        String test = ScreenGallery.currentTest();
        Page page = context.newPage();
        page.setDefaultTimeout(TIMEOUT_MILLIS);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error") && NETWORK_ERRORS.stream().noneMatch(message.text()::startsWith)) {
                complaints.add(message.text());
            } else if (message.text().startsWith(ScreenGallery.MESSAGE)) {
                ScreenGallery.save(test, message.text());
            }
        });
        page.onPageError(complaints::add);
        // A page must neither offer nor request what its user's role may not do.
        page.onResponse(response -> {
            responseListener.accept(response);
            if (response.status() == 403) {
                complaints.add("403 for " + response.request().method() + " " + response.url());
            }
        });
        page.navigate(address);
        return page;
    }

    /// Returns the page's WCAG violations and horizontal overflow, one line each.
    public static List<String> obstacles(Page page) {
        checkScreen(page);
        // AxeBuilder would load the script again for every check, and a second time in a new tab.
        if (page.evaluate("typeof axe").equals("undefined")) {
            page.evaluate("() => { " + axe() + "\n}");
        }
        Stream<String> found =
                ((List<?>) page.evaluate(VIOLATIONS, RULES)).stream().map(String::valueOf);
        return Stream.concat(found, Stream.ofNullable((String) page.evaluate(OVERFLOW)))
                .toList();
    }

    /// Scrolls to the end, where a sticky button lies on no other control.
    public static Page scrolledToEnd(Page page) {
        page.evaluate("scrollTo(0, document.documentElement.scrollHeight)");
        return page;
    }

    private static String axe() {
        return new String(ScreenCheck.resource("/axe.min.js"), StandardCharsets.UTF_8);
    }

    /// Closes all windows. An open page keeps polling and drawing, which slows down every later test.
    public void closeWindows() {
        for (BrowserContext context : browser.contexts()) {
            try {
                context.pages().forEach(Browsers::checkScreen);
                if (!isHeadlessShell) {
                    context.pages().forEach(this::unload);
                }
                context.close();
            } catch (TargetClosedError _) {
                // Playwright fails on a routed request, such as for a map tile, that arrives while the page closes.
            }
        }
    }

    /// Checks the screen now, in case the test leaves it before it has come to rest.
    static void checkScreen(Page page) {
        try {
            page.evaluate("globalThis.checkScreen?.()");
        } catch (PlaywrightException _) {
            // The page is navigating.
        }
    }

    /// The full Chromium never finishes closing a tab whose navigation commits during the close. A blank page cannot
    /// navigate.
    private void unload(Page page) {
        int earlierComplaints = complaints.size();
        for (int attempt = 0; attempt < UNLOAD_ATTEMPTS && !page.isClosed(); attempt++) {
            try {
                page.navigate("about:blank");
                break;
            } catch (PlaywrightException _) {
                // The page's own navigation interrupted this one.
            }
        }
        // Unloading aborts the page's requests, and the blank page has no local storage for the init scripts.
        complaints.subList(earlierComplaints, complaints.size()).clear();
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
        if (ScreenGallery.IS_ON) {
            ScreenGallery.writeIndex();
        }
    }
}
