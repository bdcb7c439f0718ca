package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The preview that all imports share.
class ImportPageTest extends PageTest {

    private static final String STORE = "/v1/stores/" + FakeStore.ID;
    private static final Reply NO_HEADING = Reply.problem(
            400, "malformed_request", Map.of("fields", List.of(Map.of("field", "body", "code", "no_heading"))));

    private final List<String> uploads = new CopyOnWriteArrayList<>();
    private volatile String earlierImports = "";

    @Test
    void aShopAssignsUnknownColumnsAndSeesPricesInEuros() {
        platform.city.set(FakeCity.PORTO);
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        respondToItemImports(query -> {
            if (!query.contains("columns=")) {
                return NO_HEADING;
            }
            boolean isAssigned = query.contains("columns=sku");
            return """
                    {"id": "1", "accepted": %d, "rejected": 0, "errors": [], "priceUnit": "major", "reading": %s}""".formatted(
                    isAssigned ? 1 : 0,
                    reading(
                            "\"sku\", \"name\", \"price\"",
                            """
                                    {"heading": "Nr", "example": "b1" %s}, {"heading": "IVA", "example": "6"}""".formatted(isAssigned ? ", \"field\": \"sku\"" : ""),
                            isAssigned ? "{\"name\": \"Pão de água\", \"sku\": \"b1\", \"price\": \"25\"}" : ""));
        });
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        choose(page.locator("main"));
        assertThat(sheet).containsText("No row can be imported yet");
        sheet.getByLabel("Nr").selectOption("sku");

        assertThat(sheet).containsText("Pão de água");
        assertThat(sheet).containsText("Price €0.25");
        assertThat(sheet).containsText("Columns that were not used: IVA");
        assertThat(sheet).containsText("Line 1: Above the headings");
        assertThat(sheet).not().containsText("yuan");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Import 1 item");
        assertThat(sheet).hasCount(0);
        assertThat(uploads.getLast()).contains("/imports?", "columns=sku%2Cauto");
    }

    @Test
    void aShopChoosesTheEncodingOfAFileThatDoesNotDecode() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        var problem = Map.of("field", "body", "code", "encoding_unclear", "message", "Line 381: The text");
        respondToItemImports(query -> query.contains("encoding=windows-1252")
                ? "{\"id\": \"1\", \"accepted\": 1, \"rejected\": 0, \"errors\": [], \"reading\": %s}"
                        .formatted(reading("", "", "{\"name\": \"Pão\"}"))
                : Reply.problem(400, "malformed_request", Map.of("fields", List.of(problem))));
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        choose(page.locator("main"));
        assertThat(sheet).containsText("Line 381: The text cannot be read. Choose its encoding");
        assertThat(sheet.getByLabel("Text encoding")).containsText("Korean (windows-949)");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "import-encoding");
        sheet.getByLabel("Text encoding").selectOption("windows-1252");

        assertThat(sheet).containsText("Pão");
        press(page, "Import 1 item");
        assertThat(sheet).hasCount(0);
        assertThat(uploads.getLast()).contains("/imports?", "encoding=windows-1252");
    }

    @Test
    void anOperatorCorrectsThePopulationBeforeItReplacesTheOldOne() {
        Page page = outlets("register");
        respond("/v1/population-imports", query -> {
            boolean hasComma = query.contains("decimalMark=comma");
            return "{\"people\": %d, \"places\": 1, \"reading\": %s}"
                    .formatted(
                            hasComma ? 1250 : 1,
                            reading(
                                    "\"people\"",
                                    "{\"heading\": \"habitantes\", \"example\": \"1.250\", \"field\": \"people\"}",
                                    "{\"people\": \"%s\", \"latitude\": \"41.151\"}"
                                            .formatted(hasComma ? "1250" : "1.25")));
        });
        Locator card = page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Population"));

        choose(card);
        assertThat(card).containsText("People 1.25");
        screenshot(page, "import-population");
        card.getByText("Columns and format").click();
        card.getByLabel("Number format").selectOption("comma");

        assertThat(card).containsText("1 place with 1250 people");
        assertThat(uploads).allMatch(upload -> upload.contains("trial=true"));
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Use this population");
        assertThat(card).not().containsText("Columns and format");
        assertThat(uploads.getLast()).contains("trial=false", "decimalMark=comma");
    }

    @Test
    void spacesAskForTheirDatumAndNameUnknownKinds() {
        Page page = outlets("spaces");
        respond("/v1/space-imports", query -> """
                {"added": 1, "known": 0, "unknownCategories": ["banco"], "reading": %s, "questions": [
                 {"parameter": "datum", %s "options": [{"value": "gcj02"}, {"value": "wgs84"}]}]}""".formatted(
                reading("", "", "{\"name\": \"Quiosque\"}"), query.contains("datum=") ? "\"answer\": \"wgs84\"," : ""));

        choose(page.locator("main"));
        press(page, "GPS or Tianditu (WGS 84)");
        assertThat(page.locator("main")).containsText("are ignored: banco");
        press(page, "Import 1 space");

        assertThat(page.getByText("1 space added")).isVisible();
        assertThat(uploads.getLast()).contains("datum=wgs84", "trial=false");
    }

    @Test
    void aLostResponseIsFollowedUntilTheJobEndsAndTheFileIsNotSentAgain() {
        Page page = outlets("spaces");
        respond(
                "/v1/space-imports",
                query -> query.contains("trial=true")
                        ? "{\"added\": 5, \"known\": 0, \"reading\": %s}".formatted(reading("", "", "{}"))
                        : Reply.problem(503, "unavailable"));
        AtomicReference<String> job = new AtomicReference<>("{'state': 'running', 'done': 2, 'total': 5}");
        platform.stubs.put("GET /v1/services/city-service/import-jobs/*", _ -> json(job.get()));

        choose(page.locator("main"));
        press(page, "Import 5 spaces");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Importing file.csv: 2 of 5");
        screenshot(page, "import-progress");
        job.set("{'state': 'stopped', 'done': 3, 'total': 5}");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("did not finish");

        job.set("{'state': 'finished', 'done': 5, 'total': 5, 'summary': {'added': 4, 'known': 1}}");
        press(page, "Import 5 spaces");
        assertThat(page.getByText("4 spaces added")).isVisible();
        assertThat(uploads).filteredOn(upload -> upload.contains("trial=false")).hasSize(2);
    }

    @Test
    void theNextFileWithTheSameHeadingsGetsTheSameAnswers() {
        Page page = outlets("spaces");
        respond("/v1/space-imports", query -> """
                {"added": 1, "known": 0, "reading": %s, "questions": [{"parameter": "sheet", %s "options": [
                 {"value": "Shops"}, {"value": "Kiosks"}]}]}""".formatted(
                        reading("", "{\"heading\": \"name\"}", "{}"),
                        query.contains("sheet=") ? "\"answer\": \"Kiosks\"," : ""));
        choose(page.locator("main"));
        press(page, "Kiosks");
        press(page, "Import 1 space");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);

        choose(page.locator("main"));
        press(page, "Import 1 space");

        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(uploads.getLast()).contains("trial=false", "sheet=Kiosks");
    }

    @Test
    void stockIsIgnoredAgainOnlyIfTheNextFileRaisesTheQuestion() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        String result = "{\"id\": \"1\", \"accepted\": 4, \"rejected\": 0, \"reading\": %s, \"questions\": [%s]}";
        String reading = reading("", "{\"heading\": \"Stock\"}", "{}");
        earlierImports = result.formatted(reading, """
                {"parameter": "uncounted", "answer": "all", "options": [{"value": "missing"}, {"value": "all"}]}""");
        respondToItemImports(_ -> result.formatted(reading, ""));

        choose(page.locator("main"));
        press(page, "Import 4 items");

        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(uploads.getLast()).contains("/imports?", "uncounted=missing");
    }

    @Test
    void aRegisterShowsItsNamesBeforeTheImport() {
        Page page = outlets("register");
        respond("/v1/outlet-imports", _ -> """
                {"importId": "1", "lines": 1, "taken": 1, "review": 0, "refused": 0, "added": 1, "merged": 0,
                 "unchanged": 0, "unreadHours": 1, "reading": %s}""".formatted(reading("", "", "{\"name\": \"Farmácia São João\"}")));
        Locator card = page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Import a register"));

        choose(card);
        assertThat(card).containsText("Farmácia São João");
        assertThat(card).containsText("The opening hours in 1 line cannot be read");
        press(page, "Import");

        assertThat(card).not().containsText("Farmácia São João");
        assertThat(uploads.getLast()).contains("trial=false", "name=file.csv");

        platform.stubs.put("GET /v1/map-outlets", _ -> Reply.text(200, "text/csv", "kind,name\r\npharmacy,A\r\n"));
        press(page, "Import the shops from the map");
        assertThat(card).containsText("Farmácia São João");
        assertThat(uploads.getLast()).contains("datum=wgs84", "trial=true", "name=OpenStreetMap");
    }

    @Test
    void aShopIsAskedForAMissingColumnOnlyOnce() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        String result = "{\"id\": \"1\", \"accepted\": %d, \"rejected\": %d, \"errors\": [%s], \"reading\": %s}";
        String sku = "{\"heading\": \"SKU\", \"example\": \"b1\", \"field\": \"sku\"}";
        String unknown = "{\"heading\": \"Ware\", \"example\": \"Bread\"}";
        String name = unknown.replace("}", ", \"field\": \"name\"}");
        UnaryOperator<String> read = columns -> reading("\"sku\", \"name\"", columns, "{\"sku\": \"b1\"}");
        respondToItemImports(query -> query.endsWith("columns=auto%2Cname")
                ? result.formatted(1, 0, "", read.apply(sku + "," + name))
                : result.formatted(
                        0, 1, "{\"line\": 3, \"code\": \"item_incomplete\"}", read.apply(sku + "," + unknown)));
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        choose(page.locator("main"));
        assertThat(sheet.getByLabel("Ware")).isVisible();
        sheet.getByLabel("Ware").selectOption("name");
        press(page, "Import 1 item");
        assertThat(sheet).hasCount(0);

        earlierImports = result.formatted(1, 0, "", read.apply(sku)) + ","
                + result.formatted(1, 0, "", read.apply(name + "," + sku));
        choose(page.locator("main"));
        assertThat(sheet).containsText("as in your last import");
        assertThat(sheet.getByLabel("Ware")).isHidden();
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Import 1 item");
        assertThat(sheet).hasCount(0);
        assertThat(uploads.getLast()).contains("/imports?").endsWith("columns=auto%2Cname");
    }

    @Test
    void aPriceColumnThatWasAssignedByHandIsNotAskedForAgain() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        String read = reading("\"sku\", \"price\"", """
                {"heading": "SKU", "example": "b1", "field": "sku"},
                {"heading": "Ours", "example": "1.20", "field": "price"}""", "{\"sku\": \"b1\"}");
        String result = """
                {"id": "1", "accepted": 1, "rejected": 0, "errors": [], "reading": %s, "questions": [%s]}""";
        UnaryOperator<String> question = answer -> """
                {"parameter": "priceColumn", %s "options": [{"value": "2", "label": "Ours", "examples": []}]}""".formatted(answer);
        earlierImports = result.formatted(read, "");
        respondToItemImports(query ->
                result.formatted(read, question.apply(query.contains("priceColumn=2") ? "\"answer\": \"2\"," : "")));

        choose(page.locator("main"));
        press(page, "Import 1 item");

        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(uploads.getLast()).contains("/imports?", "priceColumn=2");
    }

    @Test
    void aShopIsAskedOnlyAboutDoubtfulCategories() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        respondToItemImports(_ -> """
                {"id": "1", "accepted": 3, "rejected": 0, "errors": [], "changes": {"added": 3, "categories": [
                 {"name": "Dairy"}, {"name": "Wine", "licence": "alcohol", "ageRestricted": true},
                 {"name": "Hard Seltzer", "suggestedLicence": "alcohol"},
                 {"name": "Tea", "answered": true}], "waivedLicences": ["tobacco", "food"]}}""");
        platform.stubs.put("PUT " + STORE + "/categories", body -> {
            uploads.add(String.valueOf(body.get("items")));
            return body;
        });
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        choose(page.locator("main"));
        assertThat(sheet.getByLabel("Restriction of Hard Seltzer")).hasValue("alcohol");
        assertThat(sheet.getByLabel("Restriction of Dairy")).isHidden();
        assertThat(sheet.getByText("Import 3 items")).isEnabled();
        assertThat(uploads.getLast()).contains("licences=alcohol%3AHard+Seltzer");
        sheet.getByText("New categories").click();
        assertThat(sheet).containsText("Set by the operator. Alcohol: licence and age check");
        assertThat(sheet.getByLabel("Restriction of Dairy")).containsText("Tobacco: age check");
        sheet.getByLabel("Picture of Dairy").selectOption("carton");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "import-categories");
        press(page, "Import 3 items");

        assertThat(sheet).hasCount(0);
        assertThat(uploads.get(uploads.size() - 2))
                .isEqualTo("[{name=Dairy, licence=null, ageRestricted=false, picture=goods/carton/sky},"
                        + " {name=Hard Seltzer, licence=alcohol, ageRestricted=true, picture=null}]");
        assertThat(uploads.getLast()).contains("/imports?");
    }

    @Test
    void aShopConfirmsSomeOfTheRowsThatLookWrong() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        respondToItemImports(query -> """
                {"id": "1", "lines": 10, "accepted": %s, "rejected": 6, "errors": [],
                 "mainError": {"code": "malformed", "lines": 6, "column": "PVP", "message": "It is no amount."},
                 "changes": {"doubtCount": 4, "heldBack": 2, "doubts": [
                  {"line": 2, "name": "Test", "reason": "price_zero"}, {"line": 3, "name": "Free bag", "reason": "price_zero"},
                  {"line": 4, "name": "Lager", "reason": "restricted_name", "licence": "alcohol"},
                  {"line": 5, "name": "Beer nuts", "reason": "restricted_name", "licence": "alcohol"}]}}""".formatted(query.contains("confirmedLines=3") ? 3 : 2));
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        choose(page.locator("main"));
        assertThat(sheet).containsText("2 items will be updated");
        assertThat(sheet).containsText("6 of 10 rows have the same error. It is no amount. Correct the column “PVP”");
        sheet.getByLabel("Free bag").uncheck();
        sheet.getByLabel("Beer nuts").selectOption("none");
        sheet.getByLabel("Lager").selectOption("medicine");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "import-doubts");
        press(page, "Import 3 items");

        assertThat(sheet).hasCount(0);
        assertThat(uploads.getLast())
                .contains("/imports?")
                .contains("&review=true&confirmedLines=3,5&lineLicences=4:medicine&");
    }

    @Test
    void aShopAnswersWithRealRowsAndIsNotAskedAgain() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        UnaryOperator<String> result = query -> """
                {"id": "1", "accepted": 4, "rejected": 2, "reading": %s, "questions": [
                 {"parameter": "priceColumn", %s "options": [
                  {"value": "2", "label": "Cena 1", "examples": [{"name": "Coffee", "value": "2.80"}]},
                  {"value": "3", "label": "Cena 2", "examples": [{"name": "Coffee", "value": "3.00"}]}]},
                 {"parameter": "addTax", %s "options": [{"value": "0", "label": "Cena 2"}]}],
                 "changes": {"outcome": {"onSale": 2, "soldOut": 1, "offSale": 0, "restricted": 0, "withoutPrice": 2,
                  "repeated": 1, "firstGoods": [{"name": "Coffee", "price": {"amount": 369, "currency": "CNY"}}]}}}""".formatted(
                        reading("", "{\"heading\": \"Cena 1\"}", "{}"),
                        query.contains("priceColumn=3") ? "\"answer\": \"3\"," : "",
                        query.contains("addTax=23") ? "\"answer\": \"23\"," : "");
        respondToItemImports(result::apply);
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        choose(page.locator("main"));
        sheet.getByText("3.00").click();
        sheet.getByLabel("add this rate").fill("23 %");
        assertThat(sheet).not().containsText("Import 3");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Add tax");
        assertThat(sheet).containsText("2 items will be on sale. 3 cannot be ordered: 1 sold out, 2 without a price.");
        assertThat(sheet).not().containsText("will be updated");
        assertThat(sheet.locator(".go.big")).isInViewport();
        assertThat(sheet).containsText("¥3.69");
        press(page, "Import 3 items");
        assertThat(sheet).hasCount(0);

        earlierImports = result.apply(uploads.getLast());
        choose(page.locator("main"));
        press(page, "Import 3 items");
        assertThat(sheet).hasCount(0);
        assertThat(uploads.getLast()).contains("/imports?", "priceColumn=3", "addTax=23", "uncounted=missing");
    }

    @Test
    void aShopSaysWhatTheNameTheDiscountAndTheHiddenGoodsAre() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        List<String> answers = List.of("nameColumn=2", "discount=5%3Apercent", "visibilityColumn=6", "soldBy=unit");
        respondToItemImports(query -> """
                {"id": "1", "accepted": 2, "rejected": 0, "errors": [], "questions": [
                 {"parameter": "nameColumn", %s "options": [{"value": "1", "label": "Text", "examples": []},
                  {"value": "2", "label": "Model", "examples": [{"name": "Kettle", "value": "20"}]}]},
                 {"parameter": "discount", %s "options": [
                  {"value": "none", "label": "Price", "examples": [{"name": "Kettle", "value": "20"}]},
                  {"value": "5:percent", "label": "Off", "examples": [{"name": "Kettle", "value": "18.000"}]}]},
                 {"parameter": "visibilityColumn", %s "options": [{"value": "0", "label": "", "examples": []},
                  {"value": "6", "label": "Shown", "examples": [{"name": "Mug", "value": "no"}]}]},
                 {"parameter": "soldBy", %s "options": [
                  {"value": "flag", "label": "Weighed", "examples": [{"name": "Gift box", "value": "yes"}]},
                  {"value": "unit", "label": "Unit", "examples": [{"name": "Gift box", "value": "box"}]}]}]}""".formatted(answers.stream()
                .map(answer -> query.contains(answer) || query.contains(answer.replace("%3A", ":"))
                        ? "\"answer\": \"" + answer.split("=", 2)[1].replace("%3A", ":") + "\","
                        : "")
                .toArray()));
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        choose(page.locator("main"));
        sheet.getByText("Model").click();
        assertThat(sheet).containsText("Yes, “Off” is the percentage off");
        screenshot(page, "import-discount");
        sheet.getByText("¥18.00").click();
        sheet.getByText("No, keep those hidden in “Shown” off sale").click();
        assertThat(sheet).containsText("Go by “Unit”");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "import-sold-by");
        sheet.getByText("Go by “Unit”").click();
        press(page, "Import 2 items");

        assertThat(sheet).hasCount(0);
        assertThat(uploads.getLast())
                .contains("/imports?", "nameColumn=2", "discount=5", "visibilityColumn=6", "soldBy=unit");
    }

    @Test
    void aShopSeesHowUnitsAreReadAndThatDepositsAreIgnored() {
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        earlierImports =
                "{'accepted': 1, 'units': [{'text': 'Schale', 'unit': 'weight', 'grams': 500, 'chosen': true}]}";
        respondToItemImports(_ -> """
                {"id": "1", "accepted": 1, "rejected": 0, "errors": [], "ignoredColumns": ["EK", "Pfand"], "units": [
                 {"text": "250 g", "unit": "piece", "asSize": true, "measureGrams": 250, "rows": 2}]}""");
        Locator sheet = page.getByRole(AriaRole.DIALOG);

        choose(page.locator("main"));
        assertThat(sheet).containsText("The column “Pfand” is ignored: Yike cannot charge bottle deposits.");
        assertThat(sheet.locator("option:checked")).hasText("By the piece, size “250 g”");
        sheet.getByLabel("250 g").selectOption("250");
        press(page, "Import 1 item");

        assertThat(sheet).hasCount(0);
        assertThat(uploads.getLast()).contains("/imports?").endsWith("&units=500%3ASchale%0A250%3A250+g");
    }

    @Test
    void aSecondImportOfAFileHasTheSameCountTime(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("stock.csv"), "a;b");
        Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2020-03-04T05:06:07Z")));
        Page page = browsers.open(platform.uri() + "/store/#/stock", 390, "en");
        respondToItemImports(_ -> "{\"id\": \"1\", \"accepted\": 1, \"rejected\": 0, \"errors\": []}");

        for (int imports = 0; imports < 2; imports++) {
            page.locator("main input[type=file]").setInputFiles(file);
            press(page, "Import 1 item");
            assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        }

        // The test browser's clock is five minutes ahead.
        assertThat(uploads).hasSize(4).allMatch(upload -> upload.contains("countedAt=2020-03-04T05:01:07.000Z"));
    }

    private Page outlets(String tab) {
        platform.city.set(FakeCity.PORTO);
        platform.party = "operator:1";
        platform.stubs.put("GET /v1/outlet-imports", _ -> Map.of("items", List.of()));
        platform.stubs.put("GET /v1/spaces", _ -> Map.of("items", List.of()));
        return browsers.open(platform.uri() + "/city/?view=outlets&tab=" + tab, 1280, "en");
    }

    private void respondToItemImports(Function<String, Object> response) {
        respond(STORE + "/import-trials", response);
        respond(STORE + "/imports", response);
        platform.stubs.put("GET " + STORE + "/imports", _ -> json("{'items': [" + earlierImports + "]}"));
    }

    /// @param response returns JSON text or a [Reply] for an upload's URL
    private void respond(String path, Function<String, Object> response) {
        platform.handlers.put("POST " + path, request -> {
            uploads.add(request.uri().toString());
            Object body = response.apply(request.uri().toString());
            return body instanceof String text ? json(text) : body;
        });
    }

    private static void choose(Locator within) {
        within.locator("input[type=file]")
                .setInputFiles(new FilePayload("file.csv", "text/csv", "a;b".getBytes(StandardCharsets.UTF_8)));
    }

    private static String reading(String fields, String columns, String sample) {
        return """
                {"encoding": "windows-1252", "encodings": ["UTF-8", "windows-1252"], "decimalMark": "point",
                 "headingLine": 2, "fields": [%s], "columns": [%s], "sampleRows": [%s], "skippedCount": 1,
                 "skippedRows": [{"line": 1, "reason": "above_heading", "text": "Dezembro"}]}""".formatted(fields, columns, sample.isEmpty() ? "" : "{\"line\": 3, \"values\": " + sample + "}");
    }
}
