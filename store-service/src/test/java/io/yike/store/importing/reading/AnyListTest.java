package io.yike.store.importing.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.importjob.ImportProgress;
import io.yike.store.importing.ImportLines.Line;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.domain.Counting;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.ranking.Codes;
import io.yike.tables.ReadOptions;
import io.yike.tables.lists.ImportQuestion;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Lists of unknown tills. All rows are invented.
class AnyListTest {

    private static final List<List<String>> WORDS = List.of(
            List.of("Rye", "bread", "Plum", "jam", "Green", "tea", "Smoked", "trout"),
            List.of("老面", "馒头", "桂花", "年糕", "清香", "绿茶", "五香", "豆干"),
            List.of("Хлеб", "ржаной", "Чай", "зелёный", "Сыр", "копчёный", "Мёд", "лесной"));

    private String country = "CN";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    private Set<String> knownSkus = Set.of();

    @Test
    @Tag("extended")
    void findsNamesBarcodesAndPricesInShuffledColumnsWithoutMeaningfulHeadings() throws IOException {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            List<List<String>> rows = inventedRows(random);
            List<Integer> order =
                    new ArrayList<>(IntStream.range(0, rows.getFirst().size())
                            .filter(i -> i < 3 || random.nextBoolean())
                            .boxed()
                            .toList());
            Collections.shuffle(order, random);
            String header = IntStream.range(0, order.size())
                    .mapToObj(i -> Character.toString('A' + i))
                    .collect(Collectors.joining(";", "", "\n"));
            String text = (random.nextBoolean() ? header : "")
                    + rows.stream()
                            .map(row -> order.stream().map(row::get).collect(Collectors.joining(";")))
                            .collect(Collectors.joining("\n"));

            Map<String, String> answers = new HashMap<>(Map.of(
                    "nameColumn", Integer.toString(order.indexOf(0) + 1),
                    "priceColumn", Integer.toString(order.indexOf(2) + 1)));
            answers.keySet()
                    .retainAll(questions(text).stream()
                            .map(ImportQuestion::parameter)
                            .toList());
            List<ItemSetting> items = settings(text, answers);

            assertThat(items)
                    .as("seed %d", seed)
                    .extracting(item -> item.statement().name() + "|"
                            + Objects.requireNonNullElse(item.statement().barcode(), item.sku()) + "|"
                            + price(item.statement()))
                    .isEqualTo(rows.stream()
                            .map(row -> row.get(0) + "|" + row.get(1) + "|"
                                    + row.get(2).replaceAll("\\D", ""))
                            .toList());
        }
    }

    /// Returns rows of name, barcode, price, cost, rare special price, stock, number, row, category and description.
    private static List<List<String>> inventedRows(Random random) {
        List<String> words = WORDS.get(random.nextInt(WORDS.size()));
        String format = List.of("%d.%02d", "%d,%02d", "¥%d.%02d", "%d.%02d元").get(random.nextInt(4));
        Function<Integer, String> money = cents -> String.format(Locale.ROOT, format, cents / 100, cents % 100);
        return IntStream.range(0, random.nextInt(12, 60))
                .mapToObj(i -> {
                    String name = words.get(i % 8) + " " + words.get(i / 8) + " " + random.nextInt(1, 9) + "00g";
                    String stem = Long.toString(random.nextLong(400_000_000_000L, 900_000_000_000L));
                    int cents = random.nextInt(10, 500) * 10;
                    return List.of(
                            name,
                            IntStream.range(0, 10)
                                    .mapToObj(digit -> stem + digit)
                                    .filter(Codes::hasCheckDigit)
                                    .findAny()
                                    .orElseThrow(),
                            money.apply(cents),
                            money.apply(cents * 2 / 3),
                            i % 15 == 3 ? money.apply(cents / 2) : "",
                            Integer.toString(random.nextInt(40)),
                            "K-" + (700 + i),
                            Integer.toString(i + 1),
                            words.get(random.nextInt(4)),
                            (name + " " + String.join(" ", words) + ". ")
                                    .repeat(2)
                                    .strip());
                })
                .toList();
    }

    @Test
    void aFullPriceColumnBeatsARareSalePriceAndACost() throws IOException {
        assertThat(read(
                        "SKU,Name,Sale price,Regular price\na,Lamp,7.50,14.90\nb,Hose,,3.20\nc,Tray,,1.10\n",
                        Map.of("discount", "none")))
                .containsExactly("Lamp 1490", "Hose 320", "Tray 110");
        assertThat(read("Libellé;Prix d'achat;Prix HT;Prix TTC\nMiel;3,00;5,00;5,28\n", Map.of()))
                .containsExactly("Miel 528");
    }

    @Test
    void namesBothColumnsThatCouldBeThePrice() throws IOException {
        String text = "Nazwa;Cena 1;Cena 2\nChleb;4,50;4,20\nMasło;7,00;7,00\nMleko;3,10;2,90\nSerek;2,40;2,20\n";

        assertRefused(text, "price_column_unclear", "2 (Cena 1), 3 (Cena 2)");
        assertThat(questions(text).getFirst().options().get(1).examples())
                .extracting(ImportQuestion.Example::value)
                .containsExactly("4,20", "2,90", "2,20");
        assertThat(read(text, Map.of("priceColumn", "3"))).startsWith("Chleb 420");
    }

    @Test
    void asksWhetherPricesIncludeTax() throws IOException {
        String text = """
                Name,Internal Reference,Barcode,Sales Price,Sales Taxes,Cost
                Café,CAFÉ 250,,3.00,23%,1.00
                Arroz,ARZ/001,,1.25,6% G,0.50
                Vela,V1,,2.00,23% incl.,0.50
                Selo,S1,,1.00,,0.50
                Saco,S2,,1.00,"6%,23%",0.50
                """;

        assertRefused(text, "price_tax_unclear", "addTax");
        assertThat(read(text, Map.of("addTax", "rows")))
                .containsExactly("Café 369", "Arroz 133", "Vela 200", "Selo 100", "taxRate malformed");
        assertThat(read(text, Map.of("addTax", "0"))).startsWith("Café 300");
        assertThat(read(text, Map.of("addTax", "10"))).startsWith("Café 330");
        assertRefused("Ref;Nome;Preço (sem IVA)\n1;Pão;0,20\n", "price_tax_unclear", "addTax");
        assertThat(questions("Ref;Nome;PVP;IVA\n1;Pão;0,20;6%\n")).isEmpty();
    }

    @Test
    void readsOnlyTheChosenBranch() throws IOException {
        String columns =
                "REF,Nombre,Precio [Old Town],En inventario [Old Town],Precio [Mar],En inventario [Mar]\n1,Pan,1.10,4,1.30,9\n";
        String square =
                "Token,Item Name,Variation Name,Price,Current Quantity Pier A,Price Pier A,Current Quantity Pier B,Price Pier B\nT,Tea,,3,1,,2,4\nU,Bun,,2,1,9,2,\n";
        String rows = "门店,条码,名称,售价\n东店,6901,清水,2.50\n西店,6901,清水,3.00\n";

        assertRefused(columns, "column_twice", "Old Town, Mar");
        assertThat(read(columns, Map.of("branch", "Mar"))).containsExactly("Pan 130");
        assertThat(settings(columns, Map.of("branch", "Old Town")).getFirst().counted())
                .isEqualByComparingTo("4");
        assertThat(read(square, Map.of("branch", "Pier B"))).containsExactly("Tea 400", "Bun 200");
        assertRefused(rows, "column_twice", "东店, 西店");
        assertThat(read(rows, Map.of("branch", "东店"))).containsExactly("清水 250");
    }

    @Test
    void everyRowGetsAStableNumberThatIsNoBarcode() throws IOException {
        List<String> rows = List.of(
                "ARZ/001,Rice,,1.50", "ARZ 001,Wild rice,,2.50", ",Jam,200 g,2.00", ",Jam,400 g,3.00", "本地,Leek,,1.00");
        List<String> skus = skus("SKU,Name,Size,Price\n" + String.join("\n", rows));

        assertThat(skus).doesNotHaveDuplicates().allMatch(LineFields::isSku).noneMatch(Codes::isCode);
        assertThat(skus.getFirst()).startsWith("ARZ-001-");
        assertThat(skus("SKU,Name,Size,Price\n" + String.join("\n", rows.reversed())))
                .isEqualTo(skus.reversed());
        assertThat(skus("Ref,Nom,Prix\n46,Salami,1.50\n46,Jambon,2.50\n47,Rillettes,3.00\n"))
                .doesNotHaveDuplicates()
                .endsWith("47");
        assertThat(read("Name,Price\nJam,2.00\nJam,3.00\n", Map.of())).containsExactly("Jam 200", "name name_twice");
    }

    @Test
    void skipsATemplatesExamplesAndPrefersAReadableCategory() throws IOException {
        String template = "条码,商品名称,价格（元）,三级类目名称,店内分类,卖点,店内码/货号\n必填（3-3行为示例）,必填,必填,,,选填,\n";
        String goods = "无条形码,竹筷,3,餐具,200017,,\n6902,毛巾,9,家纺,200018,,\n";

        assertThat(settings(template + "6900,苹果,8,水果,生鲜,香甜,\n" + goods, Map.of()))
                .extracting(item -> item.statement().category())
                .containsExactly("餐具", "家纺");
        assertThat(read(template + goods, Map.of())).containsExactly("竹筷 300", "毛巾 900");
    }

    @Test
    void takesNeitherAStandardPortionNorAProgramsRowForAnExample() throws IOException {
        assertThat(read("商品名称,单位,价格（元）\n（例）米饭,份,2\n烧鹅,例,68\n白切鸡（例）,份,48\n", Map.of()))
                .containsExactly("烧鹅 6800", "白切鸡（例） 4800");
        assertThat(read("sku,name,price\nt1,Example item,3.00\n", Map.of())).containsExactly("Example item 300");
    }

    @Test
    void readsPricesWithSignsAndUnits() throws IOException {
        assertThat(settings("龙井茶,260元/斤\n白瓷杯,18元/个\n竹茶盘,90元\n", Map.of()))
                .extracting(
                        item -> price(item.statement()) + " " + item.statement().unitGrams())
                .containsExactly("26000 500", "1800 0", "9000 null");
        assertRefused("Name,Price\nRice,120\nSalt,300\n", "price_unit_unclear", "priceUnit");
    }

    @Test
    void readsTheQuantityAndUnitOfAWideExportWithFamiliarHeadings() throws IOException {
        ItemSetting ham = settings("""
                sku,name,price,Price Unit,qty,is_in_stock,Active (0/1),On sale (0/1),Tax rate,Printer,Layout,Colour
                h1,Smoked ham,8.123456,kg,4,1,1,0,GST@18%,,,
                """, Map.of("addTax", "0")).getFirst();

        assertThat(ham.statement())
                .extracting(AnyListTest::price, DescriptionUpdate::unitGrams, DescriptionUpdate::taxRate)
                .containsExactly(812L, 1000, "18");
        assertThat(ham.counted()).isEqualByComparingTo("4");
        assertThat(ham.onSale()).isTrue();
    }

    @Test
    void aRemarkBelowTheGoodsIsNoItem() throws IOException {
        assertThat(read("Ref,Name,Price\n7,Jam,2.50\nPrices valid until May\n", Map.of()))
                .containsExactly("Jam 250");
    }

    @Test
    void aStockUpdateTakesNoNameOrPriceFromItsOtherColumns() throws IOException {
        knownSkus = Set.of("a1");

        assertThat(read("SKU,Stock,Shelf,Facing\na1,4,Top left,2.5\na2,6,Back room,1.5\n", Map.of()))
                .containsExactly("null -1", "null -1");
    }

    @Test
    void goodsAreUncountedOnlyIfTheCallerAsks() throws IOException {
        String text =
                "SKU,Name,Price,Track stock,Stock\na,Tea,1.50,N,0\nb,Bun,1.50,Y,\nc,Jam,1.50,Y,0\nd,Oil,1.50,Y,-2\ne,Egg,1.50,Y,0\n";

        assertThat(settings(text, Map.of("uncounted", "marked")))
                .extracting(ItemSetting::counting)
                .containsOnly(Counting.UNSTATED);
        assertThat(settings(text, Map.of("uncounted", "missing")))
                .extracting(ItemSetting::counting)
                .startsWith(Counting.UNCOUNTED_IF_ALLOWED, Counting.UNCOUNTED_IF_NEW, Counting.UNSTATED);
        assertThat(settings(text, Map.of("uncounted", "all")))
                .extracting(ItemSetting::counting)
                .containsOnly(Counting.UNCOUNTED_IF_ALLOWED);
        assertThat(questions(text)).extracting(ImportQuestion::parameter).containsExactly("uncounted");
    }

    @Test
    void findsTheSheetWithTheGoodsOrAsks() throws IOException {
        String notes = "Name,Category\nFill in the next sheet,Help";
        String bread = "A,B\nRye bread,3.50\nSeed roll,0.80";

        assertThat(lines(workbook(notes, bread), Map.of())).hasSize(2);
        Path twoLists = workbook(notes, bread, "A,B\nPlum jam,2.20");
        assertThatExceptionOfType(UnclearList.class)
                .isThrownBy(() -> lines(twoLists, Map.of()))
                .withMessageContaining("s1, s2, *");
        assertThat(lines(twoLists, Map.of("sheet", "s2"))).hasSize(1);
        assertThat(lines(twoLists, Map.of("sheet", "*"))).hasSize(3);
    }

    @Test
    void roundsACalculatedPriceInAWorkbook() throws IOException {
        Path markup = workbook("SKU,Name,Price\na,Bun,=4.329\nb,Salt,=0.455\nc,Oven,=1234.567\nd,Pan,=1.25");

        assertThat(lines(markup, Map.of()))
                .extracting(line -> price(((Line.Valid) line).setting().statement()))
                .containsExactly(433L, 46L, 123_457L, 125L);
    }

    @Test
    void readsAWorkbooksDiscountsAsTheyAreShown() throws IOException {
        Path offers = workbook("SKU,Name,Price,Sale price\na,Bun,=5.49,=4.941\nb,Salt,=1.25,=1.125\nc,Pan,=3,");
        country = "PT";
        assertRefused(offers, "discount_unclear", "4:price");
        assertThat(prices(offers, "4:price")).containsExactly(494L, 113L, 300L);

        Path mixed = workbook("SKU,Name,Price,Discount type,Discount\na,Oil,=20.5,percent,=0.1%\nb,Pan,=8,amount,=2");
        assertThat(prices(mixed, "5:rows")).containsExactly(1845L, 600L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Price,Cost", "Stock,Price", "Discount,Price"})
    void asksForAWorkbookToBeCalculated(String headings) throws IOException {
        Path list = workbook("SKU,Name," + headings + "\na,Bun,?D2*2,=2.5\nb,Salt,?D3*2,=1.25");

        assertRefused(list, "uncalculated_formula", "save it again");
    }

    private List<Long> prices(Path file, String discount) throws IOException {
        return lines(file, Map.of("discount", discount)).stream()
                .map(line -> price(((Line.Valid) line).setting().statement()))
                .toList();
    }

    /// Writes a workbook. A cell that begins with `=` is numeric, and `%` gives it that format. `?` begins a formula.
    private Path workbook(String... sheets) throws IOException {
        Path path = folder.resolve("list.xlsx");
        try (var book = new XSSFWorkbook();
                var out = Files.newOutputStream(path)) {
            var percent = book.createCellStyle();
            percent.setDataFormat(9);
            for (String text : sheets) {
                var sheet = book.createSheet("s" + book.getNumberOfSheets());
                for (String line : text.lines().toList()) {
                    var row = sheet.createRow(sheet.getPhysicalNumberOfRows());
                    for (String value : line.split(",", -1)) {
                        var cell = row.createCell(row.getPhysicalNumberOfCells());
                        if (value.startsWith("=")) {
                            cell.setCellValue(Double.parseDouble(value.replaceAll("[=%]", "")));
                            cell.setCellStyle(value.endsWith("%") ? percent : null);
                        } else if (value.startsWith("?")) {
                            cell.setCellFormula(value.substring(1));
                        } else {
                            cell.setCellValue(value);
                        }
                    }
                }
            }
            book.write(out);
        }
        return path;
    }

    private void assertRefused(Path file, String code, String message) {
        assertThatThrownBy(() -> lines(file, Map.of()))
                .hasMessageContaining(message)
                .extracting(ListFile::problemOf)
                .asString()
                .endsWith(" " + code);
    }

    private void assertRefused(String text, String code, String message) throws IOException {
        assertRefused(file(text), code, message);
    }

    private static long price(DescriptionUpdate item) {
        return item.price() == null ? -1 : item.price().amount();
    }

    private List<String> skus(String text) throws IOException {
        return settings(text, Map.of()).stream().map(ItemSetting::sku).toList();
    }

    private List<String> read(String text, Map<String, String> answers) throws IOException {
        return lines(file(text), answers).stream()
                .map(line -> switch (line) {
                    case Line.Valid valid ->
                        valid.setting().statement().name() + " "
                                + price(valid.setting().statement());
                    case Line.Invalid(var error, String _) -> error.field() + " " + error.code();
                })
                .toList();
    }

    private List<ItemSetting> settings(String text, Map<String, String> answers) throws IOException {
        return lines(file(text), answers).stream()
                .map(line -> ((Line.Valid) line).setting())
                .toList();
    }

    private List<ImportQuestion> questions(String text) throws IOException {
        try (ItemTable table = open(file(text), Map.of(), true)) {
            return Objects.requireNonNull(table.report().questions());
        }
    }

    private List<Line> lines(Path file, Map<String, String> answers) throws IOException {
        List<Line> lines = new ArrayList<>();
        try (ItemTable table = open(file, answers, false)) {
            for (Line line = table.next(); line != null; line = table.next()) {
                lines.add(line);
            }
        }
        return lines;
    }

    private ItemTable open(Path file, Map<String, String> answers, boolean asks) throws IOException {
        ImportOptions options = new ImportOptions(
                ReadOptions.in(country),
                null,
                "CNY",
                Instant.EPOCH,
                ZoneId.of("Asia/Shanghai"),
                Map.of(),
                UnitChoices.NONE,
                answers,
                asks);
        return ItemTable.open(file, ItemColumns.with(Map.of()), options, knownSkus::contains, new ImportProgress());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("list.csv"), text);
    }
}
