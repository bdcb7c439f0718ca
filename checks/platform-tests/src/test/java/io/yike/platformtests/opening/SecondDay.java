package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;

/// What the manual adds to Porto after its first day: a round, a programme, a market and a bin sensor.
final class SecondDay {

    private static final District CITY = District.PORTO;
    private static final String DEMO_VALUE = "¥|CNY|(?i:yuan|shanghai|qinglu)|\\p{IsHan}";
    private static final String MEMBER = "Maria Conceição";
    private static final String SIGN = "Livros usados";

    private final FirstDay firstDay;
    private final Person operator;
    private final Person clerk;
    private final Person resident;

    SecondDay(FirstDay firstDay, Person operator, Person clerk, Person resident) {
        this.firstDay = firstDay;
        this.operator = operator;
        this.clerk = clerk;
        this.resident = resident;
    }

    /// Runs the day's steps. The round is opened first, so that the other steps fill the minutes until it closes.
    void run(UnpackedPackage release, int mqttPort) throws Exception {
        String sheet = openRound();
        String order = joinRound();
        serveSubsidisedMeal();
        bookStall();
        reportFillLevel(release, mqttPort);
        handOutRound(sheet, order);
    }

    /// Opens a group-buying round, and returns the URL of its packing sheet.
    private String openRound() {
        ZonedDateTime closes = ZonedDateTime.now(CITY.zone()).plusMinutes(4).truncatedTo(ChronoUnit.MINUTES);
        clerk.open("/store/#/rounds")
                .sees("No group buys yet")
                .press("Start a group buy")
                .fill("Title", "Pão da semana")
                .fill("Search for an item to add", CITY.item())
                .press("Add " + CITY.item())
                .fill("Closing day", closes.toLocalDate().toString())
                .fill("Closing time", closes.toLocalTime().toString())
                .fill("Minimum orders", "1")
                .fill("Pickup place", "Garden gate");
        assertShowsWithoutDemoValues(clerk, "€1.20").press("Start a group buy").sees("No orders yet");
        return assertShowsWithoutDemoValues(clerk, closes.toLocalTime().toString())
                .page()
                .url();
    }

    /// Orders in the round, and returns the URL of the order's page.
    private String joinRound() {
        resident.open("/resident/").sees("Pão da semana");
        resident.page().locator("a.round").click();
        resident.press("Add to cart: " + CITY.item()).pressStartingWith("Check out");
        assertShowsWithoutDemoValues(resident, "Cash at the store").press("Place order €1.20");
        return assertShowsWithoutDemoValues(resident, "Waiting for the group buy to close")
                .page()
                .url();
    }

    private void handOutRound(String sheet, String order) {
        Page storePage = clerk.open(sheet).page();
        PlaywrightAssertions.assertThat(storePage.locator(".progress"))
                .containsText("Going ahead", new LocatorAssertions.ContainsTextOptions().setTimeout(300_000));
        assertShowsWithoutDemoValues(clerk, "Collect €1.20").press("All ready");
        storePage.locator("dialog button.big").click();
        PlaywrightAssertions.assertThat(storePage.locator(".bags tbody small")).hasText("Ready");

        String code = resident.open(order).sees("show it at Garden gate").code();
        clerk.follow("Orders").fill("Collection code", code).page().keyboard().press("Enter");
        clerk.press("Confirm hand-over");
        assertShowsWithoutDemoValues(resident, "Collected").sees("€1.20");
    }

    /// Serves a meal under a subsidy programme. The item costs 3.49, and the imported spreadsheet gives the member
    /// 2.00 a day.
    private void serveSubsidisedMeal() throws IOException {
        Page office = operator.page();
        operator.open("/city/?view=programmes")
                .sees("No programmes yet")
                .follow("New programme")
                .sees("Paying office")
                .fill("Name", "Pequeno-almoço")
                .fill("Name of the office", "Junta de Freguesia")
                .field("Add a store")
                .selectOption("Corner shop");
        operator.pressStartingWith("Café moído").fill("Price ceiling", "3,50").press("Save");
        byte[] list = ("Nome;Subsídio\r\n" + MEMBER + ";2,00\r\n").getBytes(CITY.charset());
        office.getByLabel("Import spreadsheet").setInputFiles(new FilePayload("utentes.csv", "text/csv", list));
        operator.sees("Subsidies of €2.00").press("Import 1 member").follow(MEMBER);
        String card = office.locator(".member-card .number").innerText();

        clerk.open("/store/#/counter")
                .follow("Member card")
                .fill("Card number", card)
                .press("Find");
        assertShowsWithoutDemoValues(clerk, "€3.49 − €2.00 = €1.49")
                .press("Take €1.49 and hand over")
                .sees("Scan the card");

        office.getByText("Uses", new Page.GetByTextOptions().setExact(true)).click();
        assertShowsWithoutDemoValues(operator, "1 order handed over · the office pays €2.00")
                .sees("Member pays €1.49");
        Download export = office.waitForDownload(() -> operator.follow("Export for auditors"));
        assertThat(Files.readString(export.path())).contains(MEMBER, ",completed,", ",EUR,1.49,2.00");
        assertShowsWithoutDemoValues(operator.follow("The office's statement"), "Coupons and subsidies")
                .sees("€2.00");
    }

    private void bookStall() {
        operator.open("/city/?view=facilities&id=new").fill("Name", "Feira do jardim");
        firstDay.place(operator, 0.002).press("Add it");
        Person keeper = firstDay.visit(operator.inviteByLink(), 1024).createLogin("Lia", "lia");
        keeper.follow("Inventory")
                .follow("Market")
                .press("Add stalls")
                .fill("Number of stalls", "2")
                .fill("Fee per date", "7,50")
                .press("Add")
                .press("Add a date")
                .fill("Date", LocalDate.now(CITY.zone()).plusDays(3).toString())
                .press("Add");
        assertShowsWithoutDemoValues(keeper, "2 of 2 stalls free").follow("Today");

        resident.open("/resident/").sees("This week nearby").sees("09:00–14:00");
        resident.page().locator(".market a").click();
        assertShowsWithoutDemoValues(resident.fill("Your sign", SIGN), "€7.50")
                .pressStartingWith("Book and pay at the counter")
                .sees("The keeper will reply");
        keeper.page()
                .locator("li", new Page.LocatorOptions().setHasText(SIGN))
                .getByText("View")
                .click();
        keeper.press("Approve");
        assertShowsWithoutDemoValues(resident, "Booked. Pay €7.50 at the counter");
    }

    private void reportFillLevel(UnpackedPackage release, int mqttPort) throws Exception {
        operator.open("/city/?view=points&id=new").fill("Name", "Ecoponto").fill("Paper (litres)", "2500");
        firstDay.place(operator, 0.003).press("Add it").sees("Saved");
        operator.open("/city/?view=recycling&section=sensors")
                .sees("No sensor networks yet")
                .press("New network")
                .fill("Name", "LoRa Porto")
                .field("Network server")
                .selectOption("custom");
        Locator settings = operator.press("Save").page().locator("dialog pre");
        String network = settings.first().innerText().replaceFirst(".*/(.+)/uplinks", "$1");
        String publish = """
                mosquitto_pub -h 127.0.0.1 -p %1$s -u '%2$s' -P '%3$s' \\
                  -q 1 -t 'sensors/%2$s/test-1' -m '{"distance": 280}'
                """.formatted(mqttPort, network, settings.last().innerText());
        operator.press("I have copied them").sees("mqtt://127.0.0.1:" + mqttPort);

        release.asServiceUser("mqtt", publish).succeeds();
        operator.press("Connect: test-1")
                .fill("Distance when empty", "1200")
                .fill("Distance when full", "200")
                .press("Connect")
                .sees("Sensors in bins: 1");
        release.asServiceUser("mqtt", publish).succeeds();
        operator.sees("The reading was stored");
        assertShowsWithoutDemoValues(
                operator.open("/city/?view=recycling&section=devices").follow("Ecoponto"), "92% full");
    }

    /// Waits for the text, and then checks that the page has nothing of the demo city.
    private static Person assertShowsWithoutDemoValues(Person person, String text) {
        assertThat(person.sees(text).page().locator("main").allInnerTexts())
                .isNotEmpty()
                .allSatisfy(shown -> assertThat(shown).doesNotContainPattern(DEMO_VALUE));
        return person;
    }
}
