package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeFacility.yuan;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A library of 1,000 tools for its keeper and for residents, with imports, photos and rates.
class ToolLibraryPageTest extends PageTest {

    private static final List<String> NAMES = List.of("Jig Saw", "Pipe Wrench", "Leaf Rake", "Voltage Tester");
    private static final List<String> CATEGORIES =
            List.of("Carpentry/Woodworking", "Plumbing", "Gardening/Landscape", "Electrical");
    private static final String PHOTO = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a02";

    private final List<String> searches = new CopyOnWriteArrayList<>();
    private FakeRecycling api;

    @BeforeEach
    void openTheFacility() {
        api = FakeFacility.open(platform);
        platform.party = "facility:f";
    }

    private static String tool(int number) {
        return """
                {'resourceId': 't%s', 'facilityId': 'f', 'kind': 'items', 'name': '%s %1$s', 'categories': ['%s'],
                 'features': [], 'blackouts': [], 'photoNames': ['IMG%%2520%1$s.jpg'],
                 'rules': {'stepMinutes': 15, 'minMinutes': 60, 'maxMinutes': 2880, 'loanDays': 7, 'renewals': 1},
                 'units': [{'unitId': 'a%1$s', 'resourceId': 't%1$s', 'code': 'A%1$s', 'condition': 'good'},
                           {'unitId': 'b%1$s', 'resourceId': 't%1$s', 'code': 'B%1$s', 'status': '%s'}]}
                """.formatted(
                number, NAMES.get(number % 4), CATEGORIES.get(number % 4), number % 400 == 1 ? "damaged" : "on_shelf");
    }

    private void stock(int tools) {
        api.lists(
                "/v1/facilities/f/resources",
                Stream.concat(
                                Stream.of(
                                        FakeFacility.KITCHEN,
                                        FakeFacility.DRILL.replace("'D-01'", FakeFacility.lentUntil(60))),
                                IntStream.range(1, tools).mapToObj(ToolLibraryPageTest::tool))
                        .toArray(String[]::new));
        String loan = FakeFacility.booking("drill", "in_use", -60, 60, "").replace("'u'}", "'u', 'out': true}");
        platform.handlers.put(
                "GET /v1/bookings",
                request -> json("{'items': [%s]}".formatted(request.query().contains("state=") ? "" : loan)));
    }

    @Test
    void aKeeperFindsAToolByCategoryStateAndLabel() {
        stock(1_000);
        Page page = open("/keeper/#/things", 1024);
        Locator rows = page.locator(".stock > ul > li");

        assertThat(page.locator("#stock")).containsText("1000 tools");
        assertThat(rows).hasCount(50);
        page.getByLabel("Units of Pipe Wrench 1", new Page.GetByLabelOptions().setExact(true))
                .click();
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "library-inventory");
        page.locator(".rail").getByText("Plumbing").click();
        assertThat(page.locator("#stock")).containsText("250 tools");
        page.locator(".stock-states").getByText("Damaged").click();
        assertThat(rows).hasCount(3);
        page.getByLabel("Name, label or category").fill("d-01");
        assertThat(page.locator(".pieces")).containsText("Ana · due");
        page.setViewportSize(390, 800);
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "library-inventory-phone");

        page.setViewportSize(1024, 800);
        page.navigate(platform.uri() + "/keeper/#/week");
        assertThat(page.locator(".rota th[scope=row]")).containsText(new String[] {"Shared kitchen", "D-01"});
        assertThat(page.locator(".rota th[scope=row]")).hasCount(2);
    }

    private void lists(String loans) {
        platform.handlers.put(
                "GET /v1/bookings",
                request -> json("{'items': [%s]}".formatted(request.query().contains("state=") ? "" : loans)));
    }

    private void lend(int count) {
        lists(IntStream.rangeClosed(1, count)
                .mapToObj(ToolLibraryPageTest::runningLoan)
                .collect(Collectors.joining(",")));
    }

    @Test
    void todayFoldsTheLoansThatAreDueLater() {
        stock(40);
        lend(35);
        Page page = open("/keeper/", 390);

        assertThat(page.locator("[aria-labelledby=out] li")).hasCount(20);
        press(page, "Show all 35");
        assertThat(page.locator("[aria-labelledby=out] li")).hasCount(35);
    }

    @Test
    void theWeekNamesTheDateOnWhichAWeeksLoanEnds() {
        stock(40);
        lists(runningLoan(1)
                .replaceFirst(
                        "'start': '[^']*'",
                        "'start': '%s'".formatted(Instant.now().minusSeconds(6 * 86_400))));

        assertThat(open("/keeper/#/week", 1024).locator(".rota")).containsText(Pattern.compile("– \\w{3} \\d+ \\w{3}"));
    }

    @Test
    void theWeekFoldsTheRowsOfManyLoans() {
        stock(600);
        lend(500);
        Page page = open("/keeper/#/week", 390);

        assertThat(page.locator(".rota th[scope=row]")).hasCount(11);
        assertThat(page.locator(".rota thead [aria-current]")).isInViewport();
        assertThat(page.locator(".rota th[scope=row]").first()).isInViewport();
        screenshot(page, "library-week", true);
        press(page, "490 more");
        assertThat(page.locator(".rota th[scope=row]")).hasCount(41);
        page.getByLabel("Tool, label or borrower").fill("499");

        assertThat(page.locator(".rota th[scope=row]")).hasCount(2);
    }

    @Test
    void aKeeperAnswersAQuestionAndImportsTheList() {
        List<String> queries = new CopyOnWriteArrayList<>();
        platform.handlers.put("POST /v1/facilities/f/imports/tools", request -> {
            queries.add(request.query());
            return json("""
                    {'added': 504, 'changed': 0, 'unchanged': 0, 'unitsAdded': 927,
                     'questions': [{'parameter': 'branch', %s 'options': [{'value': '*', 'label': '', 'examples': []},
                       {'value': 'Main', 'label': 'Main', 'examples': [{'name': 'Jig Saw', 'value': 'B01'}]}]}],
                     'reading': {'decimalMark': 'point', 'fields': ['name', 'label'], 'columns': [], 'skippedCount': 1,
                       'sampleRows': [{'line': 2, 'values': {'name': 'Jig Saw', 'label': 'B01', 'deposit': '5000'}}],
                       'skippedRows': [{'line': 3, 'reason': 'other_site', 'text': 'B02'}]}}
                    """.formatted(request.query().contains("branch") ? "'answer': 'Main'," : ""));
        });
        Page page = open("/keeper/#/things", 390);
        assertThat(page.locator("section[aria-labelledby=items] li")).hasCount(1);
        screenshot(page, "library-small", true);

        page.locator("section[aria-labelledby=items] input[type=file]")
                .setInputFiles(new FilePayload("tools.csv", "text/csv", "a,b".getBytes(StandardCharsets.UTF_8)));
        page.locator(".import-option").last().click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Label B01 · Deposit ¥50.00");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Line 3: Another site");
        screenshot(page, "library-import");
        stock(40);
        press(page, "Import 504 tools");

        assertThat(page.locator("#stock")).containsText("40 tools");
        assertThat(queries).containsExactly("trial=true", "trial=true&branch=Main", "trial=false&branch=Main");
    }

    @Test
    void photosMatchByLabelAndByTheListsImageColumn() {
        stock(40);
        platform.stubs.put("POST /v1/photos", _ -> Map.of("photoId", PHOTO));
        for (int number : List.of(2, 3)) {
            api.stub("GET /v1/resources/t" + number, tool(number));
            api.stub("PUT /v1/resources/t" + number, tool(number));
        }
        Page page = open("/keeper/#/things", 1024);

        press(page, "Add photos");
        page.getByLabel("Choose many pictures")
                .setInputFiles(Stream.of("b2.png", "IMG 3.png", "other.png")
                        .map(name -> new FilePayload(
                                name, "image/png", Base64.getDecoder().decode(CourierPageTest.PIXEL_PNG)))
                        .toArray(FilePayload[]::new));
        press(page, "Upload 2 pictures");

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("2 pictures saved");
        assertThat(api.received("PUT /v1/resources/t2").at("/photoIds/0").asString())
                .isEqualTo(PHOTO);
        assertThat(api.received("PUT /v1/resources/t3").at("/categories/0").asString())
                .isEqualTo("Electrical");
    }

    @Test
    void aKeeperAddsAWeekendRate() {
        api.stub("PUT /v1/resources/kitchen", FakeFacility.KITCHEN);
        Page page = open("/keeper/#/things/kitchen", 390);

        press(page, "Add a rate");
        Locator sheet = page.getByRole(AriaRole.DIALOG);
        sheet.locator("[name=amount]").fill("35");
        sheet.locator("[name=saturday]").check();
        sheet.locator("[name=sunday]").check();
        screenshot(page, "library-rate");
        sheet.getByText("Save").click();

        var pricing = api.received("PUT /v1/resources/kitchen").path("pricing");
        assertThat(pricing.path("rates"))
                .isEqualTo(json("[{'perHour': %s, 'days': ['saturday', 'sunday']}]".formatted(yuan(3500))));
        assertThat(pricing.at("/perHour/amount").asInt()).isEqualTo(1500);
    }

    @Test
    void aKeeperMakesARoomAPartOfAHall() {
        api.lists(
                "/v1/facilities/f/resources",
                FakeFacility.KITCHEN,
                FakeFacility.KITCHEN.replace("'kitchen'", "'" + PHOTO + "'").replace("Shared kitchen", "Hall"));
        api.stub("PUT /v1/resources/kitchen", FakeFacility.KITCHEN);
        Page page = open("/keeper/#/things/kitchen", 1024);

        page.getByLabel("Part of").selectOption(PHOTO);
        page.locator("form.card > button.go").click();

        assertThat(api.received("PUT /v1/resources/kitchen").path("parentId").asString())
                .isEqualTo(PHOTO);
    }

    @Test
    void aResidentSeesThePriceOfTheDay() {
        platform.party = "resident:ana";
        DayOfWeek day = FakeFacility.DAY.getDayOfWeek();
        api.stub(
                "GET /v1/resources/kitchen",
                FakeFacility.KITCHEN.replace(
                        "'refunds'",
                        "'rates': [{'days': ['%s'], 'perHour': %s}], 'refunds'"
                                .formatted(day.name().toLowerCase(Locale.ROOT), yuan(3500))));
        Page page = open("/resident/borrow/#/thing/kitchen", 390);

        assertThat(page.locator(".title .cost").first()).hasText("¥15.00–¥35.00/h");
        page.locator(".hours button").first().click();
        assertThat(page.locator(".dock button")).containsText("¥135.00");
        assertThat(page.locator("main")).containsText("Other times");
    }

    private static String found(String kind, String name, int number, String more) {
        return """
                {%s 'resourceId': '%s%s', 'facilityId': 'f', 'facilityName': 'Tool Shed', 'kind': '%2$s', 'name': '%s %3$s',
                 'features': [], 'free': {%s}}
                """.formatted(more, kind, number, name, FakeFacility.span(9, 17));
    }

    /// Answers with 2 rooms, or with 504 tools of which a category has 30.
    private void answerSearches(List<String> categories) {
        String counts = categories.stream()
                .map("{'name': '%s', 'count': 30}"::formatted)
                .collect(Collectors.joining(","));
        platform.handlers.put("GET /v1/resources", request -> {
            String query = request.query();
            searches.add(query);
            if (query.contains("kind=room")) {
                String small = query.contains("people=") ? "" : "," + found("room", "Study", 2, "'capacity': 2,");
                return json("{'items': [%s]}".formatted(found("room", "Meeting room", 1, "'capacity': 24,") + small));
            }
            boolean isLast = query.contains("cursor=");
            String tools = IntStream.range(isLast ? 24 : 0, isLast ? 30 : 24)
                    .mapToObj(number -> found("items", NAMES.get(number % 4), number, "'loanDays': 7, 'renewals': 1,"))
                    .collect(Collectors.joining(","));
            return json("{%s 'items': [%s], 'total': %s, 'categories': [%s]}"
                    .formatted(
                            isLast ? "" : "'nextCursor': 'next',",
                            tools,
                            query.contains("category=") ? 30 : 504,
                            counts));
        });
    }

    @ParameterizedTest
    @CsvSource({"en-GB, '', room for 15", "zh-CN, '', 15 人", "en-GB, eldest, room for 15"})
    void aResidentBrowsesACategoryAndAsksForARoomFor15(String locale, String textSize, String words) {
        platform.party = "resident:ana";
        List<String> categories =
                locale.equals("zh-CN") ? List.of("木工", "水管", "园艺", "电工", "泥瓦", "汽修", "手工") : CATEGORIES;
        answerSearches(categories);
        Page page = browsers.open(platform.uri() + "/resident/borrow/", 390, locale);
        page.evaluate("size => localStorage.setItem('size', size)", textSize);
        page.reload();

        assertThat(page.locator(".title a")).containsText("504");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "library-borrow-" + locale + textSize);
        page.locator(".category-tiles a").first().click();
        assertThat(page.locator(".tool-rows li")).hasCount(24);
        assertThat(page.locator(".category-strip [aria-current]")).hasText(categories.getFirst());
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "library-tools-" + locale + textSize);
        page.locator(".tool-rows + button").click();
        assertThat(page.locator(".tool-rows li")).hasCount(30);

        page.goBack();
        page.locator("input[type=search]").fill(words);
        assertThat(page.locator(".tiles li")).hasCount(1);
        assertThat(page.locator(".seats")).containsText("24");
        assertThat(page.locator(".people-filter input")).hasValue("15");
        assertThat(searches.getLast()).contains("kind=room", "people=15").doesNotContain("q=");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "library-rooms-" + locale + textSize);
    }

    private Page open(String path, int width) {
        Page page = browsers.open("about:blank", width, "en-GB");
        new FakeMap().serve(page);
        page.navigate(platform.uri() + path);
        return page;
    }

    private static String runningLoan(int number) {
        return """
                {'bookingId': 'l%s', 'facilityId': 'f', 'state': 'in_use', 'end': '%s', 'start': '%s', 'residentName': 'Ana',
                 'lines': [{'resourceId': 't%1$s', 'units': [{'unitId': 'a%1$s', 'out': true}]}]}""".formatted(number, Instant.now().plusSeconds(86_400), Instant.now());
    }
}
