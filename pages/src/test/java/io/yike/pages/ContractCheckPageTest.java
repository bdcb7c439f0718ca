package io.yike.pages;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A violation of a contract fails a browser test, although the test asserts nothing about it.
class ContractCheckPageTest extends PageTest {

    @Test
    void failsForThePagesRequest() {
        fetch(blankPage(), "/v1/orders?limit=0");

        assertFailsWith("The page sent GET /v1/orders?limit=0");
    }

    @Test
    void failsForTheFakesResponse() {
        platform.stubs.put("GET /v1/orders/o1", _ -> Map.of("state", "lost"));

        fetch(blankPage(), "/v1/orders/o1");

        assertFailsWith("The fake answered GET /v1/orders/{orderId}");
    }

    @Test
    void failsForAResponseThatBypassesTheCheck() {
        Page page = blankPage();
        page.route("**/v1/orders", route -> route.fulfill(new Route.FulfillOptions().setBody("{}")));

        fetch(page, "/v1/orders");

        assertFailsWith("A browser route answered");
    }

    private Page blankPage() {
        return browsers.open(platform.uri() + "/icon.svg", 390, "en");
    }

    private static void fetch(Page page, String path) {
        page.waitForResponse(
                response -> response.url().endsWith(path),
                () -> page.evaluate("path => fetch(path).then(answer => answer.status)", path));
    }

    private void assertFailsWith(String violation) {
        assertThatThrownBy(this::close).hasMessageContaining(violation);
        platform.contracts.violations.clear();
    }
}
