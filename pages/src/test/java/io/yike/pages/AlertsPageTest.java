package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A store learns whether alerts reach it, tests them, and connects a cloud printer.
class AlertsPageTest extends PageTest {

    private static final String PRINTER = "/v1/stores/" + FakeStore.ID + "/printer";

    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();

    @BeforeEach
    void prepare() {
        platform.stubs.put("GET /v1/me/notification-preferences", _ -> Map.of("available", List.of("wechat", "email")));
        platform.stubs.put("GET /v1/me/wechat", _ -> Map.of("available", true));
        platform.stubs.put("GET /v1/me/staff-email", _ -> Map.of("available", true));
        platform.stubs.put("GET " + PRINTER, _ -> Map.of("available", true));
        platform.stubs.put("POST " + PRINTER + "/tickets", body -> {
            sent.add(body);
            return Map.of();
        });
        emailIs("not_set_up");
    }

    @Test
    void theBoardWarnsAndNoChannelWithoutAnAddressIsShownAsOn() {
        platform.stubs.put("POST /v1/test-alerts", _ -> Map.of("items", List.of()));
        Page page = open("");

        page.getByText("no new order reaches you").click();
        press(page, "Send a test alert");

        assertThat(page.getByText("Nothing was sent")).isVisible();
        assertThat(page.getByText("No address added")).isVisible();
        assertThat(page.locator("li:has(b:text-is('WeChat'))")).containsText("Not set up");
        assertThat(page.locator("li:has(b:text-is('WeChat'))")).containsText("open this page in WeChat");
        assertThat(page.getByLabel("Turn off: Email")).isHidden();
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    @Test
    void anAcceptedInvitationAsksForAnAddressAndATestShowsEachResult() {
        platform.stubs.put("POST /v1/test-alerts", _ -> {
            emailIs("ready");
            return Map.of(
                    "items",
                    List.of(
                            Map.of("channel", "email", "recipient", "a•••@example.org", "outcome", "sent"),
                            Map.of("channel", "wechat", "outcome", "failed", "error", "43004")));
        });
        Page page = open("?welcome");
        assertThat(page.locator("[name=address]")).isVisible();

        press(page, "Send a test alert");

        assertThat(page.getByText("Test sent · a•••@example.org")).isVisible();
        assertThat(page.getByText("Test not sent · 43004")).isVisible();
        page.getByRole(AriaRole.LINK).getByText("Done").click();
        assertThat(page.locator(".board")).isVisible();
        assertThat(page.getByText("no new order reaches you")).isHidden();
    }

    @Test
    void aCloudPrinterReplacesTheBrowsersPrinting() {
        platform.stubs.put("PUT " + PRINTER, body -> {
            if (!"123456".equals(body.get("key"))) {
                return Reply.problem(422, "printer_refused");
            }
            platform.stubs.put(
                    "GET " + PRINTER,
                    _ -> Map.of(
                            "available", true, "machineCode", body.getOrDefault("machineCode", ""), "paperWidth", 58));
            return Map.of();
        });
        Page page = open("#/settings");
        page.getByText("Print from this device").click();
        page.getByText("Print when an order is accepted").click();

        press(page, "Connect a printer");
        page.getByLabel("Printer number").fill("４００４ 500 001");
        page.getByLabel("Printer key").fill("654321");
        press(page, "Save");
        assertThat(page.getByText("Check its number and key")).isVisible();
        page.getByLabel("Printer key").fill("123456");
        press(page, "Save");
        assertThat(page.getByText("4004500001 · 58 mm")).isVisible();

        page.evaluate("location.hash = '#/'");
        String offer = platform.store.offer(A_MINUTE);
        press(page, "Accept");
        assertThat(page.locator(".digits")).isVisible();
        assertThat(sent).as("only the test page").containsExactly(Map.of());
        press(page, "More");
        press(page, "Print ticket");

        page.waitForCondition(() -> sent.size() == 2);
        assertThat(platform.store.find(offer)).containsAllEntriesOf(sent.getLast());
        assertThat(page.locator(".ticket")).hasCount(0);
    }

    @Test
    void theSettingsListEachChannelOnceWithItsButton() {
        platform.stubs.put("GET /v1/me/wechat", _ -> Map.of("available", true, "openid", "o1"));
        platform.stubs.put("PUT /v1/me/notification-preferences", body -> {
            sent.add(body);
            return Map.of("available", List.of("wechat", "email"), "disabled", List.of("wechat"));
        });
        Page page = open("#/settings");

        assertThat(page.locator("main h2"))
                .hasText(new String[] {"Alerts while the page is closed", "Ticket printing", "This device"});
        assertThat(page.locator("main li b")).hasText(new String[] {"WeChat", "Email", "Send me announcements"});
        press(page, "Turn off: WeChat");

        assertThat(page.getByLabel("Turn on: WeChat")).isVisible();
        assertThat(sent).containsExactly(Map.of("disabled", List.of("wechat")));
    }

    @Test
    void theBoardNamesATicketThatHasNotPrinted() {
        platform.stubs.put(
                "GET " + PRINTER,
                _ -> Map.of(
                        "available",
                        true,
                        "machineCode",
                        "1",
                        "problem",
                        "out_of_paper",
                        "tickets",
                        List.of(Map.of("kind", "accepted", "state", "late", "number", 12))));

        assertThat(open("").getByText("Ticket #12 has not printed: out of paper"))
                .isVisible();
    }

    @Test
    void aCourierIsAskedTooAndCanPutItOff() {
        platform.isForCourier = true;
        Page page = browsers.open(platform.uri() + "/courier/?welcome", 390, "en-GB");

        assertThat(page.getByText("no offer reaches you")).isVisible();
        assertThat(page.getByText("open this page in WeChat")).isVisible();
        page.getByText("Set up later").click();

        assertThat(page.getByText("How can we reach you?")).isHidden();
    }

    private void emailIs(String state) {
        platform.stubs.put(
                "GET /v1/alert-channels",
                _ -> Map.of(
                        "reachable",
                        state.equals("ready"),
                        "items",
                        List.of(
                                Map.of("channel", "wechat", "state", "not_set_up"),
                                Map.of("channel", "email", "state", state))));
    }

    private Page open(String view) {
        return browsers.open(platform.uri() + "/store/" + view, 390, "en-GB");
    }
}
