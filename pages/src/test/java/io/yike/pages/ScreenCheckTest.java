package io.yike.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The layout check that runs in every browser test. The broken screens here are made up.
class ScreenCheckTest extends PageTest {

    private static final String PAGE = """
            <!doctype html><meta charset="utf-8">
            <style>
              body { font: 16px Roboto }
              yike-map { display: block; position: relative; background: #eee }
              .narrow { width: 50px }
              .over { position: absolute; left: 0; top: 0 }
            </style>
            """;

    @Test
    void reportsEachKindOfFault() {
        Page page = open("""
                <yike-map label="Route"><i></i></yike-map>
                <p style="position: relative"><button>Pay</button>
                  <b class="over" style="width: 80px; height: 30px"></b></p>
                <p class="narrow" style="overflow: hidden; white-space: nowrap">A long sentence</p>
                <button class="narrow">Withdrawal</button>
                <p style="position: relative">Below <span class="over">Above</span></p>
                <p class="narrow" style="overflow-wrap: anywhere">Daoxiangqiao</p>
                <yike-map style="height: 100px"><span class="over">71% full</span></yike-map>
                <p class="flush">Text</p>""");

        assertThat(faultsOf(page))
                .containsExactlyInAnyOrder(
                        "body > yike-map \"Route\" has no size: 374 × 0 px",
                        "p > button \"Pay\" is covered by p > b.over",
                        "\"A long sentence\" in p.narrow is cut off by p.narrow",
                        "\"Withdrawal\" in button.narrow sticks out of button.narrow",
                        "\"Below\" in p overlaps \"Above\"",
                        "\"Daoxiangqiao\" in p.narrow is broken inside the word",
                        "\"71% full\" in span.over lies on a map without a background",
                        "no loaded stylesheet or script knows the class .flush");
    }

    @Test
    void acceptsWhatIsShortenedScrolledOrCoveredOnPurpose() {
        Page page = open("""
                <p class="narrow" style="overflow: hidden; white-space: nowrap; text-overflow: ellipsis">Long sentence</p>
                <p class="narrow" style="overflow: auto; white-space: nowrap">A long sentence</p>
                <p class="narrow" style="overflow-wrap: anywhere">01a2c09a-9a9e-7cb8-be0b-e8c 很长的中文句子</p>
                <yike-map style="height: 100px"><span class="over" style="background: #fff">71% full</span></yike-map>
                <button hidden>Hidden</button>
                <button class="over" style="top: 760px">Under the bar</button>
                <p style="height: 2000px"></p>
                <nav style="position: fixed; inset: auto 0 0; height: 60px; background: #fff">Tabs</nav>""");

        assertThat(faultsOf(page)).isEmpty();
    }

    @Test
    void reportsAButtonThatCannotBeScrolledOutFromUnderABar() {
        Page page = open("""
                <button class="over" style="top: 760px">Pay</button>
                <nav style="position: fixed; inset: auto 0 0; height: 60px; background: #fff"></nav>""");

        assertThat(faultsOf(page)).containsExactly("body > button.over \"Pay\" is covered by body > nav");
    }

    @Test
    void checksAScreenThatATapReplacesAtOnce() {
        Page page = open("<button>Next</button>");

        page.evaluate("""
                () => {
                  const button = document.querySelector('button');
                  button.className = 'flush';
                  button.dispatchEvent(new PointerEvent('pointerdown'));
                  button.className = '';
                }""");

        assertThat(faultsOf(page)).containsExactly("no loaded stylesheet or script knows the class .flush");
    }

    @Test
    void waitsForStylesheetsAndAnimations() {
        Page page = open("<p>Text</p>");
        List<Route> pending = new ArrayList<>();
        page.route("**/late.css", pending::add);
        page.evaluate("""
                () => {
                  document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: 'late.css' }));
                  document.querySelector('p').className = 'late';
                }""");
        page.waitForCondition(() -> !pending.isEmpty());
        assertThat(faultsOf(page)).isEmpty();

        page.evaluate("void document.querySelector('p').animate({ translate: ['-20px', '0'] }, 1e6)");
        pending.getFirst()
                .fulfill(new Route.FulfillOptions().setContentType("text/css").setBody(".late { top: 0 }"));
        page.waitForFunction("() => document.styleSheets.length === 2");
        assertThat(faultsOf(page)).isEmpty();

        page.evaluate("document.getAnimations()[0].pause()");
        assertThat(faultsOf(page)).containsExactly("\"Text\" in p.late is cut off by html");
    }

    private Page open(String body) {
        Page page = browsers.open("about:blank", 390, "en-GB");
        page.route(
                "**/made-up",
                route -> route.fulfill(
                        new Route.FulfillOptions().setContentType("text/html").setBody(PAGE + body)));
        page.navigate(platform.uri() + "/made-up");
        page.evaluate("document.fonts.ready.then(() => {})");
        return page;
    }

    /// Takes the faults out of the complaints, which would fail the test.
    private static List<String> faultsOf(Page page) {
        Browsers.checkScreen(page);
        List<String> faults = browsers.complaints().stream()
                .map(complaint -> complaint.replaceAll("^Screen check: | \\(/made-up at 390 px\\)$", ""))
                .toList();
        browsers.complaints().clear();
        return faults;
    }
}
