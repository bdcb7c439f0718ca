package io.yike.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The base of the browser tests. Each test gets its own fake platform, and fails if an API request or
/// response violates its contract, or if a screen has a layout fault.
@Tag("extended")
@Tag("apps")
abstract class PageTest {

    static final Duration A_MINUTE = Duration.ofSeconds(60);

    static {
        // Generous, because other modules are tested at the same time.
        Awaitility.setDefaultTimeout(A_MINUTE);
        Awaitility.setDefaultPollInterval(Duration.ofMillis(10));
    }

    static Browsers browsers;

    FakePlatform platform;

    /// One browser serves all test classes, and JUnit closes it after the last one.
    @RegisterExtension
    static final BeforeAllCallback BROWSER = context -> browsers = context.getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(Browsers.class, _ -> new Browsers(Duration.ZERO), Browsers.class);

    @BeforeEach
    void open() {
        platform = new FakePlatform(0);
        browsers.complaints().clear();
        browsers.onResponse(response -> {
            if (response.url().contains("/v1/") && !response.headers().containsKey(FakePlatform.HEADER)) {
                platform.contracts.violations.add(
                        "A browser route answered " + response.url() + " unchecked. Use platform.handlers instead.");
            }
        });
    }

    @AfterEach
    void close() {
        browsers.closeWindows();
        platform.close();
        assertAll(
                () -> assertThat(browsers.complaints()).isEmpty(),
                () -> assertThat(platform.contracts.violations)
                        .withFailMessage(() -> String.join("\n", platform.contracts.violations))
                        .isEmpty());
    }

    Page openStoreApp() {
        return browsers.open(platform.uri() + "/store/", 1024, "zh-CN");
    }

    Page openCourierApp() {
        platform.isForCourier = true;
        return browsers.open(platform.uri() + "/courier/", 390, "zh-CN");
    }

    /// Saves a screenshot in `target/screenshots`, if `pages/test --screenshots` asks for them.
    static void screenshot(Page page, String name) {
        screenshot(page, name, false);
    }

    static void screenshot(Page page, String name, boolean isFullPage) {
        if (Boolean.getBoolean("yike.screenshots")) {
            page.screenshot(new Page.ScreenshotOptions()
                    .setFullPage(isFullPage)
                    .setPath(Path.of("target", "screenshots", name + ".png")));
        }
    }

    /// Returns an object of an edit without the fields that it removes.
    static Map<String, Object> stated(@Nullable Object sent) {
        Map<String, Object> fields = new HashMap<>();
        ((Map<?, ?>) Objects.requireNonNull(sent)).forEach((name, value) -> fields.put((String) name, value));
        fields.values().removeIf(Objects::isNull);
        return fields;
    }

    /// The checkout's row that names the payment method, and opens the list of them.
    static Locator paymentRow(Page page) {
        return page.locator("button[name=payment]");
    }

    static Locator openPaymentMethods(Page page) {
        paymentRow(page).click();
        return page.locator("dialog .choice");
    }

    static void press(Page page, String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }
}
