package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The operator writes an announcement, its readers see it, and they can unsubscribe.
class AnnouncementsPageTest extends PageTest {

    private static final List<Map<String, String>> TEXTS = List.of(
            Map.of("language", "pt", "title", "Sem entregas", "text", "Na sexta-feira."),
            Map.of(
                    "language",
                    "en",
                    "title",
                    "No <b>deliveries</b>",
                    "text",
                    "On Friday.\n<img src=x> Stores are open."));

    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();

    @BeforeEach
    void inPorto() {
        platform.city.set(FakeCity.PORTO);
    }

    @Test
    void anOperatorSchedulesOneInTheCitysZoneAndEndsIt() {
        platform.party = "operator:1";
        platform.stubs.put(
                "GET /v1/announcements",
                _ -> Map.of(
                        "availableChannels", List.of("push", "wechat", "email"), "emailsPerDay", 300, "items", sent));
        platform.stubs.put("POST /v1/announcements", body -> {
            Map<String, Object> created = new HashMap<>(body);
            created.put("announcementId", "a1");
            sent.add(created);
            return created;
        });
        platform.stubs.put("POST /v1/announcements/a1/end", _ -> {
            sent.getFirst().put("endsAt", "2020-01-01T00:00:00Z");
            return sent.getFirst();
        });
        Page page = browsers.open(platform.uri() + "/city/?view=announcements", 1280, "en");

        press(page, "New announcement");
        page.getByLabel("Title (English)").fill("No deliveries");
        press(page, "Publish");
        assertThat(page.locator("dialog .wrong")).containsText("both a title and a text");
        page.getByLabel("Text (English)").fill("On Sunday.\nStores are open.");
        page.getByLabel("Show to: Stores").check();
        page.getByLabel("First day").fill("2098-03-30");
        page.locator("[name=startTime]").fill("09:00");
        page.getByLabel("Last day").fill("2098-12-01");
        page.getByLabel("Also send by email").check();
        page.getByLabel("Also send by WeChat").check();
        press(page, "Publish");
        assertThat(page.locator("dialog .wrong")).containsText("Only an outage or a disaster");
        assertThat(page.locator("dialog")).containsText("At most 300 in 24 hours");
        page.getByLabel("This reports a service outage").check();
        screenshot(page, "announcement-form");
        press(page, "Publish");

        assertThat(page.locator("main .chip")).hasText("Scheduled");
        assertThat(sent.getFirst())
                .containsEntry("audiences", List.of("resident", "store"))
                .containsEntry("channels", List.of("wechat", "email"))
                .containsEntry("emergency", true)
                .containsEntry("startsAt", "2098-03-30T08:00:00.000Z")
                .containsEntry(
                        "texts",
                        List.of(Map.of(
                                "language", "en", "title", "No deliveries", "text", "On Sunday.\nStores are open.")));
        screenshot(page, "announcements");
        press(page, "End now");
        page.locator("dialog button.hot").click();
        assertThat(page.locator("main .chip")).hasText("Ended");
    }

    @Test
    void aVisitorReadsItAsTextAndClosesItUntilALinkOpensIt() {
        platform.login = FakePlatform.Login.OUT;
        platform.stubs.put("GET /v1/public-announcements", _ -> current("resident"));
        Page page = browsers.open(platform.uri() + "/resident/", 390, "en");

        assertThat(page.locator(".announcement")).containsText("No <b>deliveries</b>On Friday. <img src=x>");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "announcement-home");
        press(page, "Got it");
        assertThat(page.locator(".announcement")).hasCount(0);
        assertThat(String.valueOf(page.evaluate("localStorage['closed announcements']")))
                .contains("a1");

        page.navigate(platform.uri() + "/resident/?announcement=a1");
        assertThat(page.locator(".announcement")).isVisible();
    }

    @Test
    void aStoreSeesOnlyThoseForStores() {
        platform.stubs.put("GET /v1/me/announcements", _ -> current("store", "courier"));
        Page page = openStoreApp();

        assertThat(page.locator(".announcement")).hasCount(1);
        screenshot(page, "announcement-store");
    }

    @Test
    void aReaderUnsubscribesWithoutALogin() {
        platform.login = FakePlatform.Login.OUT;
        platform.stubs.put("POST /v1/announcement-opt-outs", _ -> Map.of());
        Page page = browsers.open(platform.uri() + "/unsubscribe/?token=" + UUID.randomUUID(), 390, "en");

        press(page, "Unsubscribe");

        assertThat(page.getByText("You will get no more announcements")).isVisible();
    }

    private static Map<String, Object> current(String... audiences) {
        return Map.of(
                "items",
                Stream.of(audiences)
                        .map(audience -> Map.of(
                                "announcementId", "a1", "version", 1, "audiences", List.of(audience), "texts", TEXTS))
                        .toList());
    }
}
