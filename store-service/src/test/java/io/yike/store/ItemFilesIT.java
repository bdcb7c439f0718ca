package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.payments.Money;
import io.yike.store.importing.GoodsRequest;
import io.yike.store.importing.ImportItems;
import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportMode;
import io.yike.store.importing.ImportReport;
import io.yike.store.importing.ImportReview;
import io.yike.store.importing.ItemImports;
import io.yike.store.importing.ItemImports.ItemImport;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.StockSource;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Author;
import io.yike.tables.lists.FileQuestions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Imports of item files in the forms in which shopkeepers save them.
@ServiceTest
class ItemFilesIT {

    private static final String CSV = "text/csv";

    @Autowired
    private Stores stores;

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private ImportItems importItems;

    private StoreFixtures city;
    private UUID store;
    private ApiClient pos;
    private String imports;

    @BeforeEach
    void createStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Store", 200);
        pos = city.pos(store);
        imports = "/v1/stores/" + store + "/imports";
    }

    @Test
    void importsAnXlsFileAndAWebPageUnderThatEnding() throws IOException {
        ByteArrayOutputStream workbook = new ByteArrayOutputStream();
        try (HSSFWorkbook book = new HSSFWorkbook()) {
            Sheet sheet = book.createSheet();
            Row heading = sheet.createRow(0);
            heading.createCell(0).setCellValue("条码");
            heading.createCell(1).setCellValue("商品名称");
            heading.createCell(2).setCellValue("售价");
            Row row = sheet.createRow(1);
            row.createCell(0).setCellValue(6901);
            row.createCell(1).setCellValue("水");
            row.createCell(2).setCellValue(3.5);
            book.write(workbook);
        }
        byte[] page = "<table><tr><th>条码<th>商品名称<th>售价<tr><td>6902<td>伞<td>25.50".getBytes(Charset.forName("GB18030"));

        for (byte[] file : List.of(workbook.toByteArray(), page)) {
            ApiResponse imported = pos.post(imports, file, "application/vnd.ms-excel");
            assertThat(imported.status()).as(imported.body()).isEqualTo(201);
        }

        assertThat(price("6901")).isEqualTo(350);
        assertThat(price("6902")).isEqualTo(2550);
    }

    @Test
    void importsAFileFromAChineseSpreadsheet() {
        byte[] file = "宁海路店\t\t\t\r\n条码\t商品名称\t售价\t库存\r\n6901\t水\t3.5\t120\r\n6902\t伞\t25\t3\r\n\t\t\t\r\n"
                .getBytes(Charset.forName("GB18030"));

        ApiResponse imported = pos.post(imports, file, "application/vnd.ms-excel");

        assertThat(imported.status()).as(imported.body()).isEqualTo(201);
        assertThat(imported.text("/priceUnit")).isEqualTo("major");
        assertThat(price("6901")).isEqualTo(350);
        assertThat(city.item(store, "6902").path("name").asString()).isEqualTo("伞");
        assertThat(price("6902")).isEqualTo(2500);
    }

    @Test
    void aDryRunShowsUnknownColumnsAndTheUserAssignsThem() {
        byte[] file =
                "Lager\nNr;Ware;Betrag;Notiz\nb1;Brötchen;0,25;frisch\n".getBytes(Charset.forName("windows-1252"));
        String dryRuns = "/v1/stores/" + store + "/import-trials";

        ApiResponse detected = pos.post(dryRuns + "?nameColumn=2", file, CSV);
        ApiResponse columns = pos.post(dryRuns + "?columns=auto", file, CSV);
        ApiResponse imported = pos.post(imports + "?columns=sku,name,price", file, CSV);

        assertThat(pos.post(dryRuns, file, CSV).text("/fields/0/code")).isEqualTo("name_column_unclear");
        assertThat(detected.text("/changes/outcome/soldOut"))
                .as(detected.body())
                .isEqualTo("1");
        assertThat(columns.text("/reading/columns/1/heading"))
                .as(columns.body())
                .isEqualTo("Ware");
        assertThat(columns.text("/reading/columns/1/example")).isEqualTo("Brötchen");
        assertThat(imported.text("/ignoredColumns/0")).as(imported.body()).isEqualTo("Notiz");
        assertThat(imported.text("/reading/skippedRows/0/text")).isEqualTo("Lager");
        assertThat(pos.get(imports + "/" + imported.text("/id")).text("/reading/sampleRows/0/values/name"))
                .isEqualTo("Brötchen");
        assertThat(price("b1")).isEqualTo(25);
        assertThat(pos.post(imports + "?columns=colour,name,price", file, CSV).text("/fields/0/code"))
                .isEqualTo("unknown_field");
        assertThat(pos.post(imports + "?decimalMark=dash", file, CSV).status()).isEqualTo(400);
    }

    @Test
    void aDryRunCountsEachItemOnceAndAsItIsThenStored() {
        String file = """
                Codice;Nome;Reparto;Prezzo;Giacenza;Attivo
                p1;Pane;Forno;2,50;;1
                p1;Pane;Forno;2,50;;1
                p2;Olio;Dispensa;8,00;0;1
                p3;Sale;Dispensa;1,00;5;0
                p4;Birra chiara;Dispensa;2,00;5;1
                p5;Pepe;Dispensa;;5;1
                p6;Riso;Dispensa;0;5;1
                p7;Rosso della casa;Vini;6,00;5;1
                """;
        String query = "?uncounted=missing&review=true&lineLicences=6:medicine";

        ApiResponse dryRun =
                pos.post("/v1/stores/" + store + "/import-trials" + query, file.getBytes(StandardCharsets.UTF_8), CSV);
        pos.post(imports + query, file.getBytes(StandardCharsets.UTF_8), CSV);

        assertThat(Stream.of("onSale", "soldOut", "offSale", "restricted", "withoutPrice", "repeated")
                        .map(count -> dryRun.text("/changes/outcome/" + count)))
                .as(dryRun.body())
                .containsExactly("1", "1", "1", "2", "2", "1");
        assertThat(dryRun.text("/errors/0/field")).isEqualTo("price");
        assertThat(dryRun.text("/changes/categories/2/suggestedLicence")).isEqualTo("alcohol");
        assertThat(pos.get("/v1/stores/" + store + "/items").json().path("items"))
                .hasSize(5);
        assertThat(city.item(store, "p1").path("uncounted").asBoolean()).isTrue();
        assertThat(city.item(store, "p4").path("licence").asString()).isEqualTo("medicine");
        assertThat(city.item(store, "p7").path("licence").asString()).isEqualTo("alcohol");
    }

    @Test
    void anExportKeepsWhichGoodsAreNotCounted() {
        pos.post(
                imports + "?priceUnit=minor&uncounted=missing",
                "sku,name,price,onHand\na,Bun,150,\nb,Jam,300,4\n".getBytes(StandardCharsets.UTF_8),
                CSV);
        var other = city.store("Other", 300);

        String export = pos.get("/v1/stores/" + store + "/items-export").body();
        city.pos(other).post("/v1/stores/" + other + "/imports", export.getBytes(StandardCharsets.UTF_8), CSV);

        assertThat(city.item(other, "a").path("uncounted").asBoolean()).isTrue();
        assertThat(city.item(other, "b").path("onHand").asInt()).isEqualTo(4);
    }

    @Test
    void aReviewHoldsBackWhatLooksWrongAndDoesNotAskTwice() {
        String file = """
                名称,分类,条码,售价,商品状态
                月饼,零食,7001,8.00,禁用
                纸巾,日用,7002,0,启用
                购物袋,日用,7003,0,启用
                啤酒6听,零食,7004,21.00,启用
                红酒味软糖,零食,7005,5.50,启用
                饼干,零食,7006,5.50,待审核
                黄酒,酒类,7007,9.00,启用
                赠品啤酒,零食,7008,0,启用
                纸巾,日用,7002,0,启用
                """;
        assertThat(doubts(file))
                .containsExactly(
                        "3 price_zero",
                        "4 price_zero",
                        "5 restricted_name",
                        "6 restricted_name",
                        "7 status_unknown",
                        "9 price_zero",
                        "10 price_zero");

        ApiResponse imported = pos.post(imports + "?review=true&confirmedLines=4,6,9", file, CSV);

        assertThat(imported.text("/accepted")).as(imported.body()).isEqualTo("6");
        assertThat(city.item(store, "7001").path("onSale").asBoolean(true)).isFalse();
        assertThat(pos.get("/v1/stores/" + store + "/items/7002").status()).isEqualTo(404);
        assertThat(List.of("7004", "7005", "7008"))
                .extracting(sku -> city.item(store, sku).path("licence").asString(""))
                .containsExactly("alcohol", "", "alcohol");
        assertThat(doubts(file)).containsExactly("3 price_zero", "7 status_unknown", "10 price_zero");
        assertThat(pos.post(imports + "?review=false", file, CSV).text("/accepted"))
                .as("without a review")
                .isEqualTo("9");
        assertThat(pos.post(imports + "?confirmedLines=1,,2", file, CSV).status())
                .isEqualTo(400);
    }

    private List<String> doubts(String file) {
        return pos.post("/v1/stores/" + store + "/import-trials", file, CSV)
                .json()
                .at("/changes/doubts")
                .valueStream()
                .map(doubt -> doubt.path("line") + " " + doubt.path("reason").asString())
                .toList();
    }

    @Test
    void namesTheErrorAndTheColumnOfMostLines() {
        ApiResponse imported = pos.post(imports, "货号,条码,名称,售价\n,6.9E+12,水,2.5\n,6.8E+12,面,3.5\n,6901,伞,9.5\n", CSV);

        assertThat(List.of("code", "column", "lines"))
                .extracting(field -> imported.text("/mainError/" + field))
                .containsExactly("was_number", "条码", "2");
    }

    @Test
    void aPriceListChangesPricesOnly() {
        pos.post(imports + "?priceUnit=minor", "sku,name,price,onHand,licence\nmaotai,茅台,149900,6,alcohol\n", CSV);

        pos.post(imports + "?priceUnit=minor", "sku,price,备注\nmaotai,139900,促销\n", CSV);

        assertThat(price("maotai")).isEqualTo(139_900);
        assertThat(city.item(store, "maotai").path("licence").asString()).isEqualTo("alcohol");
        assertThat(city.stockOf(store, "maotai")).isEqualTo("6/0/0");
    }

    /// Whole numbers fit both units, and so do prices that are a hundred times the store's current ones.
    @Test
    void refusesPricesThatCouldBeInTheOtherUnit() {
        pos.post(imports + "?priceUnit=minor", "sku,name,price\na,A,1200\nb,B,600\nc,C,350\n", CSV);
        String list = "sku,price\na,12\nb,6\nc,400\n";

        ApiResponse unclear = pos.post(imports, list, CSV);
        ApiResponse otherUnit = pos.post(imports, "sku,price\na,1200.00\nb,600.00\n", CSV);
        ApiResponse inYuan = pos.post(imports + "?priceUnit=major", list.replace("400", "4"), CSV);

        assertThat(unclear.status()).isEqualTo(400);
        assertThat(unclear.text("/fields/0/code")).isEqualTo("price_unit_unclear");
        assertThat(otherUnit.text("/fields/0/code")).isEqualTo("price_unit_unclear");
        assertThat(inYuan.json().path("accepted").asInt()).isEqualTo(3);
        assertThat(price("a")).isEqualTo(1200);
        assertThat(price("c")).isEqualTo(400);
    }

    @Test
    void failsAnImportInWhichEveryLineIsRejected() {
        ApiResponse answer = pos.withHeader("Accept-Language", "zh-CN")
                .post(imports + "?priceUnit=minor", "sku,name,price\n6.90123E+12,可乐,350\n6901234567892.0,水,200\n", CSV);

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.code()).isEqualTo("nothing_imported");
        assertThat(answer.text("/fields/0/code")).isEqualTo("was_number");
        assertThat(answer.text("/fields/0/message")).contains("文本");
        assertThat(pos.get(answer.text("/detail")).text("/state")).isEqualTo("failed");
    }

    @Test
    void matchesABarcodeThatLostItsZeros() {
        pos.post(imports + "?priceUnit=minor", "sku,name,price\n06925303721398,酸菜面,550\n", CSV);

        ApiResponse answer =
                pos.post(imports + "?priceUnit=minor", "sku,name,price\n6925303721398,酸菜面,450\nb,B,450\n", CSV);

        assertThat(answer.json().path("errors")).isEmpty();
        assertThat(price("06925303721398")).isEqualTo(450);
        assertThat(pos.get("/v1/stores/" + store + "/items/6925303721398").text("/sku"))
                .isEqualTo("06925303721398");
    }

    @Test
    void aDryRunReportsChangesWithoutApplyingThem() {
        pos.post(imports + "?priceUnit=minor", "sku,name,price\nmilk,Milk,1250\ntea,Tea,600\nrice,Rice,900\n", CSV);

        ApiResponse dryRun = pos.post(
                "/v1/stores/" + store + "/import-trials?priceUnit=minor",
                "sku,name,price\nmilk,Milk,250\ntea,Tea,650\nsoap,Soap,300\nsoap,Soap,300\nx,,1\n",
                CSV);

        assertThat(dryRun.status()).as(dryRun.body()).isEqualTo(201);
        assertThat(dryRun.json().at("/changes/added").asInt()).isEqualTo(1);
        assertThat(dryRun.json().at("/changes/absent").asInt()).isEqualTo(1);
        assertThat(dryRun.json().at("/changes/priceMoves").asInt()).isEqualTo(1);
        assertThat(dryRun.json().at("/changes/prices/0/before/amount").asInt()).isEqualTo(1250);
        assertThat(dryRun.text("/errors/0/code")).isEqualTo("item_incomplete");
        assertThat(price("milk")).isEqualTo(1250);
        assertThat(pos.get("/v1/stores/" + store + "/items/soap").status()).isEqualTo(404);
        assertThat(pos.get(imports).json().path("items").size()).isEqualTo(1);
    }

    @Test
    void deletesOldDryRunsButKeepsImports(@Autowired ItemImports storedImports) {
        String file = "sku,name,price\na,A,1\nb,,1\n";
        String imported = imports + "/"
                + pos.post(imports + "?priceUnit=minor", file, CSV).text("/id");
        String tried = imports + "/"
                + pos.post("/v1/stores/" + store + "/import-trials?priceUnit=minor", file, CSV)
                        .text("/id");

        storedImports.deleteDryRuns(clock.instant().minusSeconds(1));
        assertThat(pos.get(tried).json().path("errors").size()).isEqualTo(1);
        storedImports.deleteDryRuns(clock.instant().plusSeconds(1));

        assertThat(pos.get(tried).status()).isEqualTo(404);
        assertThat(pos.get(imported).json().path("errors").size()).isEqualTo(1);
    }

    @Test
    void aDryRunIsRejectedLikeAnImport() {
        String dryRuns = "/v1/stores/" + store + "/import-trials";
        String key = UUID.randomUUID().toString();
        ApiClient again = pos.withHeader("Idempotency-Key", key);
        String underWay = UUID.randomUUID().toString();
        importItems.begin(store, true, StoreFixtures.pos(store.toString()).clientId(), underWay, "hash");

        assertThat(again.post(dryRuns + "?priceUnit=minor", "sku,name,price\na,A,1\n", CSV)
                        .status())
                .isEqualTo(201);
        assertThat(again.post(dryRuns + "?priceUnit=minor", "sku,name,price\na,A,2\n", CSV)
                        .code())
                .isEqualTo("idempotency_key_reused");
        assertThat(again.post(imports + "?priceUnit=minor", "sku,name,price\na,A,1\n", CSV)
                        .code())
                .isEqualTo("idempotency_key_reused");
        assertThat(pos.withHeader("Idempotency-Key", underWay)
                        .post(dryRuns + "?priceUnit=minor", "sku,name,price\n", CSV)
                        .code())
                .isEqualTo("idempotency_key_in_progress");
        assertThat(pos.post(dryRuns + "?priceUnit=minor", "{}", "application/json")
                        .status())
                .isEqualTo(415);
        assertThat(pos.post(dryRuns + "?priceUnit=minor", new byte[64 * 1024 * 1024 + 1], CSV)
                        .status())
                .isEqualTo(413);
    }

    @Test
    void exportsRejectedLinesForCorrection() {
        ApiResponse imported = pos.post(
                imports + "?priceUnit=minor",
                "条码,名称,备注,价格\n06925303721398,\"面, 大\",好,很贵\n6902,水,冰,350,多\n6903,茶,,300\n",
                CSV);
        assertThat(imported.json().path("rejected").asInt()).as(imported.body()).isEqualTo(2);

        ApiResponse file =
                pos.withHeader("Accept-Language", "zh").get(imports + "/" + imported.text("/id") + "/errors-export");
        ApiResponse again = pos.post(imports + "?priceUnit=minor", file.body().replace("很贵", "550"), CSV);

        assertThat(file.body()).startsWith("\uFEFF条码,名称,备注,价格,哪里不对\r\n").contains("\"=\"\"06925303721398\"\"\"");
        assertThat(again.json().path("accepted").asInt()).as(again.body()).isEqualTo(1);
        assertThat(city.item(store, "06925303721398").path("name").asString()).isEqualTo("面, 大");
        assertThat(pos.get(imports + "?limit=1").json().path("items").size()).isEqualTo(1);
    }

    /// The file is sent after its stock was counted, and the stock has moved in between.
    @Test
    void appliesLaterMovementsToTheCountsOfAFile() {
        city.stock(store, "milk", 5);
        String counted = clock.instant().toString();
        clock.advance(Duration.ofMinutes(1));
        pos.post("/v1/stores/" + store + "/items/milk/adjustments", Map.of("delta", -2, "reason", "damaged"));
        clock.advance(Duration.ofMinutes(1));

        ApiResponse imported = pos.post(imports + "?countedAt=" + counted, "sku,onHand\nmilk,9\n", CSV);

        assertThat(imported.status()).as(imported.body()).isEqualTo(201);
        assertThat(city.stockOf(store, "milk")).isEqualTo("7/0/0");
    }

    /// An import stalls in the middle of its file, and continues after another request has restarted it.
    @Test
    void aStalledImportWritesNothingAfterItWasRestarted() throws IOException {
        int batch = 5_000;
        AtomicInteger linesRead = new AtomicInteger();
        ImportLines lines = new ImportLines() {
            @Override
            public ImportReport report() {
                return new ImportReport(List.of(), List.of(), null, null, null);
            }

            @Override
            public @Nullable Line next() {
                int number = linesRead.incrementAndGet();
                if (number == batch + 1) {
                    clock.advance(Duration.ofMinutes(2));
                    startImport();
                }
                int price = number <= batch ? 200 : 300;
                DescriptionUpdate statement =
                        new DescriptionUpdate("Milk", new Money(price, "CNY"), null, null, null, null, null);
                return number > batch + 1
                        ? null
                        : new Line.Valid(number, List.of(), new ItemSetting("milk", statement, null, null, null));
            }

            @Override
            public void close() {}
        };

        assertThat(importItems.read(
                        stores.find(store).orElseThrow(),
                        startImport(),
                        lines,
                        new GoodsRequest(
                                false,
                                "till",
                                "key-" + store,
                                "hash",
                                new ImportReview(false, Set.of(), Map.of(), Set.of()),
                                new ImportMode(
                                        Author.PERSON,
                                        StockSource.SHELF,
                                        false,
                                        false,
                                        new FileQuestions(Map.of(), false)))))
                .isEmpty();
        assertThat(price("milk")).isEqualTo(200);
    }

    private ItemImport startImport() {
        return ((ImportItems.StartOutcome.Started) importItems.begin(store, false, "till", "key-" + store, "hash"))
                .started();
    }

    private int price(String sku) {
        return city.item(store, sku).at("/price/amount").asInt();
    }
}
