package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Old browsers, and the rules of iOS, imitated in Chromium.
class BrowserSupportTest extends PageTest {

    /// Like WebKit, it grants a wake lock only during a tap.
    private static final String IOS = """
            navigator.audioSession = { type: 'auto' };
            window.locks = [];
            let isTap = false;
            addEventListener('click', () => { isTap = true; setTimeout(() => { isTap = false; }); }, true);
            Object.defineProperty(navigator, 'wakeLock', { value: { async request() {
              if (!isTap) throw new DOMException('no gesture', 'NotAllowedError');
              locks.push({ released: false });
              return locks.at(-1);
            } } });
            window.AudioContext = class extends AudioContext { constructor() { super(); window.audio = this; } };""";

    @Test
    void everyPageChecksTheBrowser() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("www"))) {
            for (Path page : files.filter(file -> file.endsWith("index.html")).toList()) {
                assertThat(Files.readString(page))
                        .as(page.toString())
                        .contains("<script src=\"/0/shared/browser-check.js\" defer></script>");
            }
        }
    }

    @Test
    void anOldBrowserGetsANoticeInsteadOfThePage() {
        Page page = browsers.open("about:blank", 390, "pt-PT");
        page.addInitScript("delete window.HTMLDialogElement");

        page.navigate(platform.uri() + "/store/");

        assertThat(page.locator("html > main")).containsText("Este navegador é antigo demais");
        assertThat(page.locator("html > main")).isVisible();
        assertThat(page.locator("body")).isHidden();
    }

    @Test
    void aBrowserWithoutSomeStylesGetsANoticeAboveThePageUntilItIsClosed() {
        Page page = browsers.open("about:blank", 390, "en-GB");
        page.addInitScript("CSS.supports = () => false");
        page.navigate(platform.uri() + "/store/");
        assertThat(page.locator("html > aside")).containsText("Some screens may look wrong");
        assertThat(page.locator("body main")).isVisible();

        press(page, "Close");
        page.reload();

        assertThat(page.locator("body main")).isVisible();
        assertThat(page.locator("html > aside")).hasCount(0);
    }

    @Test
    void eachTapRenewsTheSoundAndTheWakeLock() {
        platform.isForCourier = true;
        platform.courier.assignDelivery("");
        Page page = browsers.open("about:blank", 390, "zh-CN");
        page.addInitScript(IOS);
        page.navigate(platform.uri() + "/courier/");
        press(page, "开启铃声");
        assertThat(page.getByText("来单铃声未开启")).isHidden();
        assertThat(page.evaluate("[navigator.audioSession.type, locks.length].join()"))
                .isEqualTo("playback,1");

        // As after a phone call.
        page.evaluate("() => { locks[0].released = true; return audio.suspend(); }");
        assertThat(page.getByText("来单铃声未开启")).isVisible();
        page.getByText("暂无订单").click();

        assertThat(page.getByText("来单铃声未开启")).isHidden();
        assertThat(page.evaluate("locks.length")).isEqualTo(2);
    }
}
