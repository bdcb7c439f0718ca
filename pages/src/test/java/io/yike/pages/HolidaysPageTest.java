package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The operator's list of holidays.
class HolidaysPageTest extends PageTest {

    private final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(10);
    private volatile Map<String, Object> saved = Map.of("items", List.of());

    @BeforeEach
    void startWithoutHolidays() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.BALTIMORE);
        platform.stubs.put("GET /v1/holidays", _ -> saved);
        platform.stubs.put("PUT /v1/holidays", list -> {
            saved = list;
            return list;
        });
    }

    @Test
    void showsWhatIsSoldBeforeItAddsDaysAndAgainIfMoreIsSold() {
        String start = day + "T15:00:00Z";
        lists("/v1/holiday-orders", Map.of("orderId", "o1", "storeName", "Deli", "start", start, "storeCloses", true));
        lists(
                "/v1/holiday-pickups",
                Map.of("pickupId", "p1", "start", start, "newStart", day.plusDays(2) + "T15:00:00Z"));
        Page page = openEditor();
        page.getByLabel("Name", new Page.GetByLabelOptions().setExact(true)).fill("<b>Fest");
        page.getByLabel("Date", new Page.GetByLabelOptions().setExact(true)).fill(day.toString());
        page.getByLabel("Last day").fill(day.plusDays(1).toString());
        press(page, "Check the effects");

        var dialog = page.getByRole(AriaRole.DIALOG);
        assertThat(dialog.locator("li")).containsText(new String[] {"Order at Deli", "Moves to"});
        assertThat(Browsers.obstacles(page)).isEmpty();
        lists("/v1/holiday-bookings", Map.of("bookingId", "b1", "facilityName", "Hall", "start", start));
        press(page, "Add to the holidays");
        assertThat(dialog).containsText("More has been sold");
        assertThat(dialog).containsText("Booking at Hall");
        assertThat(saved).containsEntry("items", List.of());

        press(page, "Add to the holidays");
        assertThat(page.locator(".site li small")).hasText(new String[] {"<b>Fest", "<b>Fest"});
        page.locator(".site li button").first().click();
        dialog.getByText("Remove").click();
        assertThat(page.locator(".site li")).hasCount(1);
        assertThat(saved).containsEntry("items", List.of(holiday(1, "<b>Fest")));
    }

    @Test
    void importsOnlyTheChosenDaysOfACalendar() {
        saved = Map.of("items", List.of(holiday(0, "Known")));
        platform.stubs.put(
                "POST /v1/holiday-import-trials",
                _ -> Map.of(
                        "items",
                        List.of(holiday(0, "Again"), holiday(5, "Easter"), holiday(9, "Mother's Day")),
                        "daysOff",
                        List.of(day.plusDays(5).toString()),
                        "workingDays",
                        List.of(holiday(7, "Make-up")),
                        "skipped",
                        List.of("Parade", "Make-up")));
        Page page = openEditor();

        page.getByLabel("Import a calendar file")
                .setInputFiles(new FilePayload("days.ics", "", "BEGIN".getBytes(StandardCharsets.UTF_8)));
        assertThat(page.locator(".site .note")).containsText(new String[] {"working days", "whole days off: Parade"});
        assertThat(page.getByText("Only the days")).hasCSS("display", "block");
        assertThat(page.getByText("Easter")).hasCSS("display", "block");
        screenshot(page, "holidays-file");
        press(page, "Check the effects");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("No order, booking or pickup is affected");
        press(page, "Add to the holidays");

        assertThat(page.locator(".site li small")).hasText(new String[] {"Known", "Easter"});
        press(page, "Remove all");
        page.getByRole(AriaRole.DIALOG).getByText("Remove").click();
        assertThat(page.locator(".site")).containsText("No holidays yet");
    }

    @Test
    void namesWhatAnUnmarkedCalendarWouldClose() {
        String date = day.toString();
        platform.stubs.put("POST /v1/holiday-import-trials", _ -> Map.of("items", List.of(holiday(0, "Fest"))));
        platform.stubs.put(
                "GET /v1/holiday-orders",
                _ -> Map.of(
                        "deliveriesStop",
                        true,
                        "closingStores",
                        List.of(
                                Map.of("storeId", "s1", "name", "Deli", "dates", List.of(date)),
                                Map.of("storeId", "s2", "name", "Kiosk", "dates", List.of(date)))));
        lists(
                "/v1/facilities",
                Map.of("facilityId", "f1", "name", "Winter Fair", "hours", Map.of("weekly", List.of())));
        lists(
                "/v1/campaigns",
                Map.of("payer", "city", "festivalId", "f1", "storeIds", List.of("s2"), "from", date, "until", date));
        Page page = openEditor();

        page.getByLabel("Import a calendar file").setInputFiles(new FilePayload("days.ics", "", new byte[1]));
        assertThat(page.getByText("Check the effects")).isDisabled();
        page.getByText("Tick all", new Page.GetByTextOptions().setExact(true)).click();
        press(page, "Check the effects");

        assertThat(page.locator("dialog .note")).hasText(new String[] {
            "2 stores close: Deli, Kiosk",
            "The vouchers of Winter Fair cannot be used on those days at: Kiosk",
            "Couriers do not deliver on these days."
        });
        screenshot(page, "holidays-closures");
    }

    private Page openEditor() {
        return browsers.open(platform.uri() + "/city/?view=setup&edit=holidays", 390, "en");
    }

    private Map<String, String> holiday(int daysLater, String name) {
        return Map.of("date", day.plusDays(daysLater).toString(), "name", name);
    }

    private void lists(String path, Map<String, Object> item) {
        platform.stubs.put("GET " + path, _ -> Map.of("items", List.of(item)));
    }
}
