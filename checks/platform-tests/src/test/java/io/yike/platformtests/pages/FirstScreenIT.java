package io.yike.platformtests.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.WaitUntilState;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Limits the steps that wait for each other before a page shows its content. Each costs a round trip.
///
/// The test holds all requests, and lets six pass in each step, as the connections of HTTP/1.1 do. A slow machine may
/// send a request one step late, so a guest's limits are one above the need.
@ExtendWith(RunningDemo.Resolver.class)
class FirstScreenIT {

    private static final int CONNECTIONS = 6;
    private static final String THREE_PRICES = "document.querySelectorAll('main .cost').length >= 3";

    /// The page's timer fires only after the scripts that are due have run.
    private static final String IDLE = "() => new Promise(done => setTimeout(() => setTimeout(() => done()), 100))";

    @Test
    void showsAGuestTheGoodsAfterFewSteps(RunningDemo demo) throws IOException {
        Page home = open(demo, List.of());
        assertSteps(home, gateway(demo).resolve("/resident/"), THREE_PRICES, 4);

        var centre = Api.get(home, "/city.json").path("centre");
        String storeId = Api.get(home, "/v1/products?lat=" + centre.path("lat") + "&lng=" + centre.path("lng"))
                .at("/items/0/sizes/0/storeId")
                .asString();
        assertSteps(open(demo, List.of()), gateway(demo).resolve("/resident/shop/?store=" + storeId), THREE_PRICES, 5);
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// The goods wait briefly for the resident's orders, and several steps can pass meanwhile.
    @Test
    void showsAResidentTheGoodsAfterFewSteps(RunningDemo demo) throws IOException {
        Page earlier = demo.signUpResident();
        List<Cookie> session = earlier.context().cookies();
        URI home = URI.create(earlier.url());
        earlier.context().close();

        assertSteps(open(demo, session), home, THREE_PRICES, 8);
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// The refusal of this link costs one more step than an order, for the error messages.
    @Test
    void answersATrackingLinkAfterFewSteps(RunningDemo demo) throws IOException {
        assertSteps(
                open(demo, List.of()), gateway(demo).resolve("/track/#unknown"), "!!document.querySelector('h2')", 5);
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static URI gateway(RunningDemo demo) throws IOException {
        return demo.data().findRunning("gateway|services").orElseThrow();
    }

    private static Page open(RunningDemo demo, List<Cookie> cookies) {
        Page page = demo.open(URI.create("about:blank"), 390, "en-GB");
        page.context().addCookies(cookies);
        return page;
    }

    private static void assertSteps(Page page, URI link, String hasContent, int limit) {
        List<Route> held = new ArrayList<>();
        Set<Request> ended = new HashSet<>();
        page.onRequestFinished(ended::add);
        page.onRequestFailed(ended::add);
        // The first step is the HTML.
        String html = link.toString().replaceFirst("[?#].*", "");
        page.route(url -> !url.startsWith(html) && !url.contains("waitSeconds"), held::add);
        page.navigate(link.toString(), new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        List<List<String>> steps = new ArrayList<>(List.of(List.of(link.toString())));

        while (steps.size() <= limit) {
            page.waitForCondition(() -> !held.isEmpty() || Boolean.TRUE.equals(page.evaluate(hasContent)));
            for (int known = -1; known < held.size(); page.evaluate(IDLE)) {
                known = held.size();
            }
            if (Boolean.TRUE.equals(page.evaluate(hasContent))) {
                break;
            }
            List<Route> step = List.copyOf(held.subList(0, Math.min(CONNECTIONS, held.size())));
            held.removeAll(step);
            steps.add(step.stream().map(route -> route.request().url()).toList());
            step.forEach(Route::resume);
            page.waitForCondition(() -> step.stream().map(Route::request).allMatch(ended::contains));
        }

        assertThat(steps).hasSizeLessThanOrEqualTo(limit);
        assertThat((List<?>) page.evaluate("[...earlyRequests.keys()]"))
                .as("early requests that the page did not use")
                .isEmpty();
        page.unrouteAll();
    }
}
