package io.yike.platformtests.pages;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Calls the API from a user's page, to set up what a journey needs.
final class Api {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String FETCH = """
            async ([method, path, body]) => {
              const key = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16)).join('');
              const headers = { 'Content-Type': 'application/json', 'X-Yike-Page': '1', 'Idempotency-Key': key };
              const answer = await fetch(path, { method, headers, body: body ? JSON.stringify(body) : undefined });
              return await answer.json();
            }""";

    private Api() {}

    /// Returns the response body, also for a refusal.
    static JsonNode get(Page page, String path) {
        try {
            return send(page, "GET", path, null);
        } catch (PlaywrightException failure) {
            // On a first visit, a page reloads itself if the city's settings take more than three seconds.
            if (!String.valueOf(failure.getMessage()).contains("Execution context was destroyed")) {
                throw failure;
            }
            page.waitForLoadState();
            return send(page, "GET", path, null);
        }
    }

    static JsonNode post(Page page, String path, Map<String, Object> body) {
        return send(page, "POST", path, body);
    }

    /// Cancels the order at this path, whatever it costs.
    static void cancelOrder(Page page, String path) {
        var fee = Map.of("amount", get(page, path).at("/total/amount").asInt(), "currency", "CNY");
        post(page, path + "/cancel", Map.of("reason", "changed_mind", "feeAtMost", fee));
    }

    private static JsonNode send(Page page, String method, String path, @Nullable Map<String, Object> body) {
        return JSON.valueToTree(
                page.evaluate(FETCH, body == null ? List.of(method, path) : List.of(method, path, body)));
    }
}
