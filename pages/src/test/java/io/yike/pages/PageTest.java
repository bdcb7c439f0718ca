package io.yike.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The base of the browser tests. Each test gets its own fake platform.
@Tag("extended")
@Tag("release")
abstract class PageTest {

    static final Duration A_MINUTE = Duration.ofSeconds(60);

    static {
        // Generous, because other modules are tested at the same time.
        Awaitility.setDefaultTimeout(A_MINUTE);
    }

    static Browsers browsers;

    FakePlatform platform;

    /// One browser serves all test classes, and JUnit closes it after the last one.
    @RegisterExtension
    static final BeforeAllCallback BROWSER = context -> browsers = context.getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(Browsers.class, _ -> new Browsers(), Browsers.class);

    @BeforeEach
    void open() {
        platform = new FakePlatform(0);
        browsers.complaints().clear();
    }

    @AfterEach
    void close() {
        browsers.closeWindows();
        platform.close();
        assertThat(browsers.complaints()).isEmpty();
    }

    Page openStoreApp() {
        return browsers.open(platform.uri() + "/store/", 1024, "zh-CN");
    }

    Page openCourierApp() {
        platform.isForCourier = true;
        return browsers.open(platform.uri() + "/courier/", 390, "zh-CN");
    }

    static void press(Page page, String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }
}
