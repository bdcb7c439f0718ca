package io.yike.platformtests.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// Measures the time from an offer until the store's page rings.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class RingingIT {

    private static final int ORDERS = 15;
    private static final double MAX_DELAY_MILLIS = 2000;

    /// Returns the delays in ms. The page marks each ring by the browser's clock, which is also the platform's, because
    /// both run on this machine.
    private static final String RING_DELAYS_SCRIPT = """
            performance.getEntriesByType('mark').filter(mark => mark.name.startsWith('rings '))
              .map(mark => performance.timeOrigin + mark.startTime - Date.parse(mark.detail))""";

    @Test
    void ringsWithinTwoSeconds(RunningDemo demo) {
        var storePage = demo.visit("clerk", 1024, "en-GB");
        // A browser plays sound only after a user has interacted with the page.
        storePage.locator("h1").click();
        answer(storePage);
        int before = ringDelays(storePage).size();
        for (int order = 1; order <= ORDERS; order++) {
            demo.orderNextDoor();
            answer(storePage);
        }

        var times = ringDelays(storePage).stream().skip(before).sorted().toList();
        assertThat(times).hasSizeGreaterThanOrEqualTo(ORDERS - 1);
        System.out.printf(
                "From the offer to the bell: %d orders, median %.0f ms, worst %.0f ms%n",
                times.size(), times.get(times.size() / 2), times.getLast());
        assertThat(times.getLast()).isLessThan(MAX_DELAY_MILLIS);
    }

    private static void answer(Page storePage) {
        for (var name : List.of("Accept", "Ready")) {
            storePage
                    .getByRole(
                            AriaRole.BUTTON,
                            new Page.GetByRoleOptions().setName(name).setExact(true))
                    .first()
                    .click();
        }
    }

    private static List<Double> ringDelays(Page storePage) {
        var times = (List<?>) Objects.requireNonNull(storePage.evaluate(RING_DELAYS_SCRIPT));
        return times.stream().map(time -> ((Number) time).doubleValue()).toList();
    }
}
