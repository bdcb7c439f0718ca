package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.pages.Browsers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the example calls of the docs page in order, exactly as a reader would copy them, and searches the manual.
@ExtendWith(RunningDemo.Resolver.class)
class DocsIT {

    /// This preamble makes curl fail on an error status. The calls themselves are unchanged.
    private static final String STRICT = """
            set -euo pipefail
            curl() { command curl --fail-with-body --show-error --max-time 40 "$@"; }
            """;

    @ParameterizedTest
    @ValueSource(strings = {"platform", "shop", "fleet", "keeper"})
    void exampleCallsRunAsCopied(String reader, RunningDemo demo) throws Exception {
        var page = demo.visit("developer", 1280, "en-GB");
        page.navigate(page.url().replaceFirst("(?<=\\d)/.*", "/docs"));
        page.waitForSelector("[data-ready]");

        List<String> calls = page.locator("#" + reader + " pre").allTextContents();
        Output output = run(STRICT + String.join("\necho\n", calls));

        assertThat(Browsers.obstacles(page)).isEmpty();
        assertThat(calls).hasSize(5);
        assertThat(output.status()).as(output.text()).isZero();
        assertThat(output.text()).doesNotContain("urn:yike:problem");
        assertThat(demo.browserErrors()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"en-GB, Help, Search the manual, how do I refund, Tick the items", "zh-CN, 帮助, 搜索手册, 怎么退款, 勾选商品"})
    void aShopkeeperFindsHowToRefundInThreeTaps(
            String language, String help, String search, String question, String answer, RunningDemo demo) {
        var store = demo.visit("clerk?alone", 390, language);

        var manual = store.waitForPopup(() -> store.getByLabel(help).click());
        manual.waitForLoadState();
        manual.getByText(search).click();
        manual.keyboard().insertText(question);
        manual.locator("#search-hits a").first().click();
        manual.waitForURL(url -> url.contains("/store.md?mark="));

        assertThat(manual.locator("main li").getByText(answer).first()).isInViewport();
        assertThat(Browsers.obstacles(manual)).isEmpty();
        assertThat(demo.browserErrors()).isEmpty();
    }

    private record Output(int status, String text) {}

    private static Output run(String script) throws IOException, InterruptedException {
        var shell = new ProcessBuilder("bash", "-c", script)
                .redirectErrorStream(true)
                .start();
        var text = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor(10, TimeUnit.SECONDS)).isTrue();
        return new Output(shell.exitValue(), text);
    }
}
