package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An operator imports recycling points and bulky items.
class RecyclingImportPageTest extends PageTest {

    private final List<String> uploads = new CopyOnWriteArrayList<>();
    private FakeRecycling recycling;

    @BeforeEach
    void logIn() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        recycling = new FakeRecycling(platform);
    }

    private void answer(String list, String result) {
        platform.handlers.put("POST /v1/recycling-imports/" + list, request -> {
            uploads.add(request.uri().getQuery());
            return json(result);
        });
    }

    private static void chooseFile(Page page) {
        page.locator("input[type=file]")
                .setInputFiles(new FilePayload("list.csv", "text/csv", "a,b".getBytes(StandardCharsets.UTF_8)));
    }

    private static String question(String parameter, String about, String... values) {
        return Stream.of(values)
                .map(value -> "{'value': '%s', 'label': '', 'examples': [{'name': '', 'value': '%s'}]}"
                        .formatted(value, about))
                .collect(Collectors.joining(",", "{'parameter': '" + parameter + "', 'options': [", "]}"));
    }

    @Test
    void asksBeforeAFileReplacesWhatWasEnteredAndShowsTheSchedules() {
        platform.handlers.put("POST /v1/recycling-imports/points", request -> {
            uploads.add(request.uri().getQuery());
            return json("""
                    {'added': 0, 'changed': 1, 'unchanged': 0, 'questions': [{'parameter': 'existing', %s 'options': [
                      {'value': 'keep', 'label': '', 'examples': []},
                      {'value': 'replace', 'label': '', 'examples': [{'name': 'Ribeira', 'value': 'Cais da Ribeira'}]}]}],
                     'reading': {'fields': ['name'], 'decimalMark': 'point', 'encodings': [], 'skippedCount': 0, 'columns': [],
                      'sampleRows': [{'line': 2, 'values': {'name': 'Cais da Ribeira', 'schedule': 'on-mon-thu'}}], 'skippedRows': []}}""".formatted(uploads.getLast().contains("existing=replace") ? "'answer': 'replace'," : ""));
        });
        Page page = browsers.open(platform.uri() + "/city/?view=points", 1280, "en-GB");

        chooseFile(page);
        assertThat(page.locator("dialog h3")).containsText("differs from what was entered here");
        screenshot(page, "import-existing");
        page.getByText("Use the file").click();

        assertThat(page.locator("dialog")).containsText("Schedule Mon, Thu");
        screenshot(page, "import-existing-answered");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en-GB", "zh-CN"})
    void thePreviewShowsTheMapAndTheLoadAndTheImportConfirmsItsSuggestions(String language) {
        Map<String, String> city = new HashMap<>(FakeCity.PORTO);
        city.put("languages", "en,zh");
        platform.city.set(city);
        String places = IntStream.range(0, 300)
                .mapToObj(i ->
                        "{'lat': %s, 'lng': %s}".formatted(41.14 + i * 37 % 101 / 3000.0, -8.66 + i * 53 % 97 / 1000.0))
                .collect(Collectors.joining(","));
        answer("points", """
                {'added': 300, 'changed': 0, 'unchanged': 0, 'questions': [%s, %s, %s, %s],
                 'bins': {'added': 900, 'sensors': 0, 'places': [%s], 'materials': [
                  {'code': 'glass', 'material': 'glass', 'isNew': false, 'bins': 0, 'binsPerDay': 0},
                  {'code': 'paper', 'material': 'paper', 'isNew': false, 'bins': 600, 'binsPerDay': 240},
                  {'code': 'green_glass', 'material': 'glass', 'name': 'Green glass', 'secondName': '绿色玻璃', 'isNew': true, 'bins': 300, 'binsPerDay': 30}]},
                 'reading': {'fields': ['name', 'binsOfMaterial'], 'decimalMark': 'point', 'encodings': [], 'skippedCount': 1,
                  'columns': [{'heading': 'gruen', 'example': '1', 'field': 'binsOfMaterial'}, {'heading': 'other', 'example': '2'}],
                  'sampleRows': [{'line': 2, 'values': {'name': 'Rua das Flores', 'material': 'green_glass:1 paper:2'}}],
                  'skippedRows': [{'line': 9, 'reason': 'place_missing', 'text': 'Rua Nova'}]}}""".formatted(
                        question("materials", "", "paper", "skip"),
                        question("material.0a", "gruen", "green_glass", "glass", "new:glass", "skip"),
                        question("litres.green_glass", "", "1100"),
                        question("schedule.green_glass", "", "every-2", "times-1", "none"),
                        places));
        Page page = browsers.open(platform.uri() + "/city/?view=points", 1280, language);

        chooseFile(page);

        assertThat(page.locator("dialog yike-map")).isVisible();
        assertThat(page.locator(".listed-materials li").first()).containsText("240");
        screenshot(page, "import-points-" + language);
        page.locator(".listed-materials input").fill("2500");
        page.locator(".listed-materials input").blur();
        page.locator("dialog .pick").first().click();
        page.locator("dialog summary").click();
        page.getByLabel("other", new Page.GetByLabelOptions().setExact(true)).selectOption("binsOfMaterial");
        page.locator("dialog .go.big").click();

        assertThat(page.locator("dialog")).hasCount(0);
        assertThat(uploads.getLast())
                .contains(
                        "trial=false",
                        "columns=auto,binsOfMaterial",
                        "materials=glass:paper",
                        "material.0a=green_glass")
                .contains("litres.green_glass=2500", "schedule.green_glass=every-2");
    }

    @Test
    void aLongFeeListIsImportedAndSomethingElseIsOffered() {
        answer("items", """
                {'added': 318, 'changed': 0, 'unchanged': 0, 'questions': [], 'reading': {'fields': [], 'columns': [], 'skippedCount': 0,
                 'sampleRows': [{'line': 2, 'values': {'name': 'Sofa', 'fee': '1250', 'kilograms': '50', 'litres': '1500'}}]}}""");
        Page page = browsers.open(platform.uri() + "/city/?view=recycling&section=items", 1280, "en-GB");
        chooseFile(page);
        assertThat(page.locator("dialog")).containsText("Fee €12.50 · Weight 50 kg");
        screenshot(page, "import-items");
        recycling.lists(
                "/v1/pickup-items",
                IntStream.range(0, 318)
                        .mapToObj(i -> FakeRecycling.item("item-" + i, "Item " + i))
                        .toArray(String[]::new));

        press(page, "Import 318 items");

        assertThat(page.locator("tbody tr")).hasCount(50);
        screenshot(page, "items-318");
        page.getByLabel("Find an item").fill("Item 317");
        assertThat(page.locator("tbody tr")).hasCount(1);
        press(page, "Offer “Something else”");
        for (String size : List.of("small", "medium", "large")) {
            recycling.stub("PUT /v1/pickup-items/other-" + size, "{}");
            page.getByLabel("Something else, " + size).fill("12");
        }
        press(page, "Save");
        assertThat(recycling
                        .received("PUT /v1/pickup-items/other-large")
                        .at("/terms/1/price/amount")
                        .asInt())
                .isEqualTo(1200);
    }
}
