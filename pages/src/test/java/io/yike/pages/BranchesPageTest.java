package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// A chain's page with 800 branches, and the lists of branches and couriers with their invitation links.
class BranchesPageTest extends PageTest {

    private static final String READING = """
            'reading': {'decimalMark': 'point', 'fields': ['name'], 'columns': [], 'skippedCount': 1,
              'sampleRows': [{'line': 2, 'values': {%s}}],
              'skippedRows': [{'line': 3, 'reason': '%s', 'text': '002'}]}""";

    private final List<String> queries = new CopyOnWriteArrayList<>();
    private FakeRecycling api;

    @BeforeEach
    void openTheChain() {
        api = new FakeRecycling(platform);
        platform.party = "chain:7";
        api.stub("GET /v1/organisations/7", "{'id': '7', 'kind': 'chain', 'name': 'Lantern', 'party': 'chain:7'}");
        platform.handlers.put("GET /v1/stores", request -> {
            int page = request.query().contains("cursor=")
                    ? Integer.parseInt(request.query().replaceAll(".*cursor=c([0-9]).*", "$1"))
                    : 0;
            return json("{'items': [%s] %s}"
                    .formatted(
                            joined(200, n -> branch(page * 200 + n)),
                            page < 3 ? ", 'nextCursor': 'c" + (page + 1) + "'" : ""));
        });
        platform.stubs.put(
                "POST /v1/invitations",
                body -> Map.of(
                        "link",
                        "https://yike.example/login/invitation?token=" + body.get("party"),
                        "expiresAt",
                        "2099-01-11T08:00:00Z"));
    }

    private static String joined(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }

    private static String branch(int n) {
        return """
                {'id': 's%s', 'reference': 'L%1$s', 'name': 'Lantern %1$s', 'address': 'Osmanthus Lane %1$s', 'chainId': '7',
                 'availability': 'open', 'openNow': true, 'confirmed': %s, 'hasItemsOnSale': true, 'chainOnly': %s}
                """.formatted(n, n % 100 != 3, n % 2 == 0);
    }

    @ParameterizedTest
    @CsvSource({"en-GB, 1280", "zh-CN, 390"})
    void findsABranchAndFollowsOrdersDeliveriesAndBalances(String locale, int width) {
        platform.handlers.put("GET /v1/orders", request -> {
            queries.add(request.query());
            return json("""
                    {'items': [{'orderId': 'o1', 'storeId': 's799', 'state': 'accepted', 'number': 12, 'reference': 'A-1',
                                'total': {'amount': 3600, 'currency': 'CNY'}}]}""");
        });
        api.lists(
                "/v1/deliveries",
                "{'orderId': 'o1', 'storeId': 's799', 'state': 'picked_up', 'number': 12, 'courierName': 'Li Na'}");
        api.lists(
                "/v1/accounts",
                "{'party': 'store:s1', 'payable': {'amount': 3000, 'currency': 'CNY'}}",
                "{'party': 'platform:7', 'payable': {'amount': -3600, 'currency': 'CNY'}}");
        Page page = open("/store/", width, locale);
        Locator rows = page.locator("tbody tr");

        assertThat(rows).hasCount(50);
        screenshot(page, "branches-" + locale);
        page.locator("a[href*='show=notReady']").click();
        assertThat(rows).hasCount(8);
        page.getByRole(AriaRole.SEARCHBOX).fill("L703");
        assertThat(rows).hasCount(1);
        assertThat(rows.locator("a")).hasAttribute("href", "/store/?store=s703");

        tab(page, "orders");
        assertThat(rows).containsText("L799 · Lantern 799");
        page.locator("a[href*='show=running']").click();
        Awaitility.await().until(() -> queries.getLast().contains("state=offered"));
        assertThat(rows).containsText("36.00");
        screenshot(page, "branches-orders-" + locale);
        tab(page, "deliveries");
        assertThat(rows).containsText("Li Na");
        screenshot(page, "branches-deliveries-" + locale);
        tab(page, "balances");
        assertThat(page.locator(".totals b")).containsText(new String[] {"30.00", "36.00", "6.00"});
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "branches-balances-" + locale);
    }

    @ParameterizedTest
    @CsvSource({"en-GB, 1280", "zh-CN, 390"})
    void importsBranchesAndDownloadsTheirLinks(String locale, int width) throws IOException {
        platform.handlers.put("POST /v1/chains/7/store-imports", request -> {
            queries.add(request.query());
            String stores = joined(
                    20, n -> """
                    {'line': %s, 'storeId': 's%1$s', 'reference': '00%1$s', 'name': 'Lantern %1$s', 'outcome': '%s',
                     'point': {'lat': %s, 'lng': %s}}""".formatted(n, n == 0 ? "changed" : "added", 31.22 + n % 5 * 0.004, 121.46 + n * 0.001));
            return json("""
                    {'added': 19, 'changed': 1, 'unchanged': 0, 'stores': [%s], %s,
                     'questions': [{'parameter': 'datum', %s 'options': [{'value': 'gcj02'}, {'value': 'wgs84'}]}]}
                    """.formatted(
                            stores,
                            READING.formatted("'name': 'Lantern 1', 'storeNumber': '001'", "hours_missing"),
                            request.query().contains("datum") ? "'answer': 'gcj02'," : ""));
        });
        Page page = open("/store/", width, locale);

        upload(page);
        page.locator(".import-option").first().click();
        assertThat(page.locator("dialog yike-map")).isVisible();
        page.locator("dialog [name=hours]").fill("7-22");
        page.locator("dialog [name=hours]").press("Tab");
        Awaitility.await().until(() -> queries.size() == 3);
        assertThat(page.locator("dialog yike-map")).isVisible();
        screenshot(page, "branches-import-" + locale);
        page.locator("dialog button.go").click();
        List<String> links = downloadLinks(page, "19");
        screenshot(page, "branches-links-" + locale);

        assertThat(queries.getLast()).isEqualTo("trial=false&datum=gcj02&hours=7-22");
        assertThat(links).hasSize(20);
        assertThat(links.get(1)).startsWith("Lantern 1,001,https://yike.example/login/invitation?token=store:s1,");
    }

    @ParameterizedTest
    @CsvSource({"en-GB, 1280", "zh-CN, 390"})
    void showsACataloguesProgressAndRetriesWithItsKey(String locale, int width) {
        String result = """
                {'branchCount': 800, 'lines': 6001, 'accepted': 6000, 'rejected': 1, 'unknownBranchRows': 1,
                 'unknownBranches': ['X9'], 'ignoredStockRows': 0, 'errors': [{'line': 7, 'code': 'branch_unknown', 'message': 'No store'}],
                 'branches': [{'storeId': 's0', 'name': 'Lantern 0', 'reference': 'L0', 'accepted': 3000, 'rejected': 0},
                              {'storeId': 's1', 'name': 'Lantern 1', 'reference': 'L1', 'accepted': 3000, 'rejected': 0}],
                 'changes': {'added': 6000, 'absent': 0, 'priceMoves': 0,
                   'outcome': {'onSale': 6000, 'offSale': 0, 'soldOut': 0, 'restricted': 0, 'withoutPrice': 0, 'repeated': 0}}}""";
        List<String> keys = new CopyOnWriteArrayList<>();
        platform.handlers.put("POST /v1/chains/7/import-trials", request -> {
            queries.add(request.query());
            return json(result);
        });
        platform.handlers.put("POST /v1/chains/7/imports", request -> {
            keys.add(String.valueOf(request.header("Idempotency-Key")));
            return keys.size() == 1 ? Reply.problem(409, "idempotency_key_in_progress") : json(result);
        });
        api.stub("GET /v1/services/store-service/import-jobs/*", "{'state': 'running', 'done': 312, 'total': 800}");
        Page page = open("/store/?view=catalogue", width, locale);

        upload(page);
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("X9");
        screenshot(page, "branches-catalogue-" + locale);
        page.locator("dialog button.go").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("312");
        screenshot(page, "branches-catalogue-progress-" + locale);
        api.stub("GET /v1/services/store-service/import-jobs/*", "{'state': 'finished', 'done': 800, 'total': 800}");

        assertThat(page.locator("tbody tr")).hasCount(2);
        screenshot(page, "branches-catalogue-result-" + locale);
        assertThat(queries.getFirst()).contains("maxBranches=3");
        assertThat(keys).containsExactly(keys.getFirst(), keys.getFirst());
    }

    @Test
    void followsACataloguesImportAfterAReload() {
        api.stub(
                "POST /v1/chains/7/import-trials", "{'branchCount': 800, 'accepted': 1, 'errors': [], 'branches': []}");
        platform.handlers.put("POST /v1/chains/7/imports", _ -> Reply.problem(409, "idempotency_key_in_progress"));
        api.stub("GET /v1/services/store-service/import-jobs/*", "{'state': 'running', 'done': 312, 'total': 800}");
        Page page = open("/store/?view=catalogue", 390, "en-GB");
        upload(page);
        page.locator("dialog button.go").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("312");

        page.reload();

        assertThat(page.locator("body")).containsText("312 of 800");
        screenshot(page, "branches-catalogue-reloaded");
        api.stub("GET /v1/services/store-service/import-jobs/*", "{'state': 'finished', 'done': 800, 'total': 800}");
        assertThat(page.locator("body")).containsText("list.csv has been imported");
    }

    @Test
    void leavesRowsOutAndKeepsTheLinksOfAClosedDialog() throws IOException {
        platform.handlers.put("POST /v1/chains/7/store-imports", request -> {
            queries.add(request.query());
            String question = """
                    {'parameter': 'rows', %s 'options': [{'value': '*', 'examples': []},
                      {'value': 'only:Yes', 'examples': [{'name': 'Lantern 2', 'value': 'Yes'}]},
                      {'value': 'except:Yes', 'examples': [{'name': 'Lantern 1', 'value': ''}]}]}""".formatted(request.query().contains("rows=") ? "'answer': 'except:Yes'," : "");
            return json("""
                    {'added': 1, 'changed': 0, 'unchanged': 0, 'questions': [%s],
                     'stores': [{'line': 2, 'storeId': 's1', 'reference': '001', 'name': 'Lantern 1', 'outcome': 'added',
                                 'point': {'lat': 31.22, 'lng': 121.46}}],
                     'reading': {'decimalMark': 'point', 'fields': ['name', 'rowChoice'], 'skippedCount': 0, 'skippedRows': [],
                       'columns': [{'heading': 'Closed', 'example': 'Yes'}],
                       'sampleRows': [{'line': 2, 'values': {'name': 'Lantern 1'}}]}}
                    """.formatted(request.query().contains("rowChoice") ? question : ""));
        });
        Page page = open("/store/", 390, "en-GB");

        upload(page);
        assertThat(page.locator("dialog yike-map")).isVisible();
        page.getByText("Columns and format").click();
        page.getByLabel("Closed").selectOption("rowChoice");
        assertThat(page.locator(".import-option")).hasCount(3);
        screenshot(page, "import-rows");
        page.getByText("All except the rows with “Yes”").click();
        page.locator("dialog button.go").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Download 1 invitation link");
        Path links = page.waitForDownload(() -> page.keyboard().press("Escape")).path();

        assertThat(queries.getLast()).contains("trial=false", "columns=rowChoice", "rows=except");
        assertThat(Files.readString(links)).contains("token=store:s1");
    }

    @Test
    void aCataloguesAnswersLeaveABranchsOwnAgeLimit() {
        String result = """
                {'accepted': 1, 'changes': {'added': 1, 'absent': 0, 'priceMoves': 0, 'categories': [{'name': 'Chilled'}]}}""";
        api.stub("POST /v1/chains/7/import-trials", result);
        api.stub("POST /v1/chains/7/imports", result);
        api.stub(
                "GET /v1/stores/s1/categories",
                "{'items': [{'name': 'Chilled', 'licence': 'alcohol', 'ageRestricted': true}]}");
        List<String> saved = new CopyOnWriteArrayList<>();
        for (String store : List.of("s0", "s1")) {
            platform.stubs.put("PUT /v1/stores/" + store + "/categories", _ -> {
                saved.add(store);
                return json("{'items': []}");
            });
        }
        platform.handlers.put(
                "GET /v1/stores", _ -> json("{'items': [%s]}".formatted(joined(2, BranchesPageTest::branch))));
        api.stub("GET /v1/stores/s0/categories", "{'items': []}");
        Page page = open("/store/?view=catalogue", 1280, "en-GB");

        upload(page);
        page.locator("dialog button.go").click();

        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(saved).containsExactly("s0");
    }

    @Test
    void sendsOnlyTheTimeThatChangedAndShowsEachBranchsBeforeAndAfter() {
        String week =
                "{'weekly': [{'day': 'monday', 'opens': '07:00', 'closes': '23:00'}, {'day': 'sunday', 'opens': '%s', 'closes': '%s'}]}";
        api.stub("GET /v1/stores/s0", "{'id': 's0', 'hours': %s}".formatted(week.formatted("07:00", "23:00")));
        api.stub(
                "POST /v1/chains/7/hours-changes",
                "{'stores': [{'storeId': 's1', 'name': 'Lantern 1', 'affectedOrders': [], 'before': %s, 'after': %s}]}"
                        .formatted(week.formatted("09:00", "22:00"), week.formatted("09:00", "21:00")));
        Page page = open("/store/?view=hours", 1280, "en-GB");

        page.locator("main input[type=time]").last().fill("21:00");
        page.locator("main button.go").click();

        assertThat(page.locator("dialog li small")).hasText("Sun: 09:00–22:00 → 09:00–21:00");
        screenshot(page, "branches-hours-preview");
        JsonNode sent = api.received("POST /v1/chains/7/hours-changes");
        assertThat(sent.path("weekly")).isEmpty();
        assertThat(sent.path("days")).isEqualTo(json("[{'day': 'sunday', 'closes': '21:00'}]"));
    }

    @ParameterizedTest
    @CsvSource({"en-GB, 1280", "zh-CN, 390"})
    void closesAllBranchesOnOneDayAndSendsNothingElse(String locale, int width) {
        api.stub("GET /v1/stores/s0", """
                {'id': 's0', 'hours': {'weekly': [{'day': 'monday', 'opens': '07:00', 'closes': '23:00'}],
                                       'exceptions': [{'date': '2099-01-01', 'openings': []}]}}""");
        api.stub(
                "POST /v1/chains/7/hours-changes",
                "{'stores': [{'storeId': 's1', 'name': 'Lantern 1', 'affectedOrders': [{'orderId': 'o1'}]}]}");
        Page page = open("/store/?view=hours", width, locale);

        page.locator("input[type=date]").fill("2099-02-02");
        screenshot(page, "branches-hours-" + locale, true);
        page.locator("main button.go").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Lantern 1");
        page.locator("dialog button.go").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);

        assertThat(api.received("POST /v1/chains/7/hours-changes")).isEqualTo(json("""
                {'weekly': [], 'days': [], 'exceptions': [{'date': '2099-02-02', 'openings': []}], 'regularDates': [],
                 'storeIds': [], 'trial': false}"""));
    }

    @ParameterizedTest
    @CsvSource({"fleet:9, /fleet/?view=couriers, zh-CN, 390", "operator:1, /city/?view=couriers, en-GB, 1280"})
    void importsTwoHundredCouriersAndDownloadsTheirLinks(String party, String path, String locale, int width)
            throws IOException {
        platform.party = party;
        api.lists(
                "/v1/couriers", "{'courierId': 'c', 'name': 'Li Na', 'phone': '+8613800000001', 'vehicle': 'e_bike'}");
        api.stub(
                "POST /v1/courier-imports",
                "{'added': 200, 'changed': 0, 'unchanged': 0, 'couriers': [%s], %s}"
                        .formatted(
                                joined(
                                        200,
                                        n -> "{'courierId': 'c%s', 'name': 'Rider %1$s', 'outcome': 'added'}"
                                                .formatted(n)),
                                READING.formatted("'name': 'Rider 0', 'vehicle': 'e_bike'", "phone_of_another")));
        Page page = open(path, width, locale);
        assertThat(page.locator("tbody tr")).containsText("Li Na");
        screenshot(page, "couriers-" + locale);

        upload(page);
        assertThat(page.locator("dialog button.go")).containsText("200");
        screenshot(page, "couriers-import-" + locale);
        page.locator("dialog button.go").click();

        assertThat(downloadLinks(page, "200")).hasSize(201).last().asString().contains("Rider 199", "courier:c199");
    }

    @Test
    void anOperatorMakesAChainAPlatformToo() {
        platform.party = "operator:1";
        String both = "{'id': '7', 'kind': 'chain', 'name': 'Lantern', 'party': 'chain:7', 'platformAndChain': true}";
        api.stub("PUT /v1/organisations/7", both);
        Page page = open("/city/?view=chains&id=7&edit=1", 1280, "en-GB");

        page.getByLabel("Both a platform and a chain").check();
        screenshot(page, "branches-switch");
        api.stub("GET /v1/organisations/7", both);
        press(page, "Save");

        assertThat(page.locator("a[href='/store/?chain=7']")).isVisible();
        assertThat(page.locator("h3:has-text('Logins')")).hasCount(2);
        screenshot(page, "branches-both-roles", true);
        assertThat(api.received("PUT /v1/organisations/7")
                        .path("platformAndChain")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void aChainCallsACourierFromABranchButScansNoCards() {
        Page page = open("/store/?store=" + FakeStore.ID, 1024, "en-GB");

        assertThat(page.locator("a[href='#/courier']")).isVisible();
        page.locator("a[href='#/counter']").click();

        assertThat(page.getByRole(AriaRole.SEARCHBOX)).isVisible();
        assertThat(page.locator("a[href='#/members']")).hasCount(0);
    }

    private static void tab(Page page, String view) {
        page.locator("nav.views a[href$='view=" + view + "']").click();
    }

    private static void upload(Page page) {
        page.locator("main input[type=file]")
                .setInputFiles(new FilePayload("list.csv", "text/csv", "a,b".getBytes(StandardCharsets.UTF_8)));
    }

    private static List<String> downloadLinks(Page page, String count) throws IOException {
        Locator button = page.locator("dialog button.go:has(svg)");
        assertThat(button).containsText(count);
        Download file = page.waitForDownload(button::click);
        return Files.readAllLines(file.path()).stream()
                .map(line -> line.replace("\"", ""))
                .toList();
    }

    private Page open(String path, int width, String locale) {
        Page page = browsers.open("about:blank", width, locale);
        new FakeMap().serve(page);
        page.navigate(platform.uri() + path);
        return page;
    }
}
