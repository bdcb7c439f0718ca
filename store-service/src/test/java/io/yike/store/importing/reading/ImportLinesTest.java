package io.yike.store.importing.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.importjob.ImportProgress;
import io.yike.payments.Money;
import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ImportReport.UnitReading;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.DescriptionUpdate.Stated;
import io.yike.store.inventory.domain.Presentation;
import io.yike.store.registering.domain.Licence;
import io.yike.tables.MoneyUnit;
import io.yike.tables.ReadOptions;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class ImportLinesTest {

    private static final Instant COUNTED = Instant.parse("2026-12-18T04:00:00Z");
    private static final ImportOptions TERMS =
            new ImportOptions(ReadOptions.in("CN"), null, "CNY", COUNTED, ZoneId.of("Asia/Shanghai"));
    private static final ImportOptions IN_FEN = TERMS.withPriceUnit(MoneyUnit.MINOR);
    private static final ImportOptions PORTO =
            new ImportOptions(ReadOptions.in("PT"), null, "EUR", COUNTED, ZoneId.of("Europe/Lisbon"));
    private static final ImportOptions TOKYO =
            new ImportOptions(ReadOptions.in("JP"), null, "JPY", COUNTED, ZoneId.of("Asia/Tokyo"));

    private static final String GERMAN_ITEMS = """
            Art.-Nr.;EAN;Artikelbezeichnung;Warengruppe;Einheit;Inhalt;VK brutto;EK netto;MwSt.;Pfand;Bestand
            11;;Bergkäse;Theke;100 g;;2,19 €;1,10 €;7%;;25
            12;;Mett;Theke;Pfund;;5,49 €;3,00 €;7%;;4
            13;;Lachs;Theke;je 100 g;;3,99 €;2,00 €;7%;;7,5
            14;4000000000013;Schokolade;Süßes;100 g;;1,09 €;0,50 €;7%;;1.100
            15;;Radieschen;Gemüse;Bund;;0,99 €;0,40 €;7%;;9
            16;;Limonade;Getränke;Fl;0,33 l;0,89 €;0,30 €;19%;0,08 €;48
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @Test
    void readsColumnsInAnyOrderAndEmptyCellsAsAbsent() throws IOException {
        List<ItemSetting> settings = settings("price,sku,name,onHand,countedAt,licence\r\n"
                + "12.50,milk-1l,\"Milk, \"\"whole\"\"\",24,2026-11-23T08:00:00+08:00,\r\n"
                + "9.00,aspirin,Aspirin,,,medicine\n");

        assertThat(settings)
                .containsExactly(
                        new ItemSetting(
                                "milk-1l",
                                stated("Milk, \"whole\"", 1250, new Stated<>(null)),
                                null,
                                24,
                                Instant.parse("2026-11-23T00:00:00Z")),
                        new ItemSetting(
                                "aspirin", stated("Aspirin", 900, new Stated<>(Licence.MEDICINE)), null, null, null));
    }

    @Test
    void leavesTheFieldOfAnAbsentColumnUnset() throws IOException {
        assertThat(settings("条码,库存\n6901,5\n"))
                .containsExactly(new ItemSetting(
                        "6901", new DescriptionUpdate(null, null, null, null, null, null, null), null, 5, COUNTED));
    }

    @Test
    void skipsTotalsButNotAnItemOfThatName() throws IOException {
        assertThat(settings("name,sku,price\nTotal,a,1.50\nSubtotal:,,1.50\nTea,b,2.00\n,合计,3.50\n"))
                .extracting(ItemSetting::sku)
                .containsExactly("a", "b");
    }

    @Test
    void readsTaxRatesAsPercentagesOrFractions() throws IOException {
        assertThat(
                        settings(
                                "sku,Tax rate\na,6%\nb,0.13\nc,\"8,875\"\nd,0.25 %\ne,免税\nf,23.00\ng,0.060000000000000005\nh,\n"))
                .extracting(setting -> setting.statement().taxRate())
                .containsExactly("6", "13", "8.875", "0.25", "0", "23", "6", null);
        assertThat(lines("sku,税率\na,high\nb,100\nc,-1\nd,6.1234\ne,¥6\n", TERMS))
                .extracting(ImportLinesTest::shown)
                .containsExactly(
                        "2 taxRate malformed",
                        "3 taxRate out_of_range",
                        "4 taxRate out_of_range",
                        "5 taxRate malformed",
                        "6 taxRate malformed");
    }

    @Test
    void readsWeightVolumeAndCooling() throws IOException {
        assertThat(settings("sku,Weight (grams),volumeMillilitres,cold\na,\"1,050\",1000,是\nb,,,\n"))
                .extracting(ItemSetting::statement)
                .containsExactly(
                        new DescriptionUpdate(
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                1_050,
                                1_000,
                                true,
                                null,
                                null,
                                Presentation.NONE,
                                null),
                        new DescriptionUpdate(null, null, null, null, null, null, null));
        assertThat(lines("sku,weightGrams,cold\na,heavy,\nb,1000001,\nc,1,soon\n", TERMS))
                .extracting(ImportLinesTest::shown)
                .containsExactly("2 weightGrams malformed", "3 weightGrams out_of_range", "4 cold malformed");
    }

    @Test
    void readsTheFormatsOfSpreadsheetsAndPosSystems() throws IOException {
        List<ItemSetting> settings = settings("""
                货号,品名,售价（元）,条形码,是否上架,库存,盘点时间,进价
                a,'-18 °C peas,"¥1,499.00",="0690123456789",否,１２.0,2026/12/18 20:51,1000
                """);

        assertThat(settings)
                .containsExactly(new ItemSetting(
                        "a",
                        new DescriptionUpdate(
                                "-18 °C peas", new Money(149_900, "CNY"), null, null, null, null, "0690123456789"),
                        false,
                        12,
                        Instant.parse("2026-12-18T12:51:00Z")));
    }

    @Test
    void detectsYuanOrFenFromAllPrices() throws IOException {
        assertThat(prices("sku,price\na,3.5\nb,12\nc,6\n")).containsExactly(350L, 1200L, 600L);
        assertThat(prices("sku,price\na,350.0\nb,1200\n", IN_FEN)).containsExactly(350L, 1200L);
        assertUnreadable("sku,price\na,385.5\nb,350\nc,1200\nd,4999\n", "price", "price_unit_unclear");
        assertThat(lines("sku,price\na,385.5\nb,350\nc,1200\nd,4999\n", IN_FEN))
                .extracting(ImportLinesTest::shown)
                .containsExactly("2 price malformed", "3 ok", "4 ok", "5 ok");
    }

    /// A POS system's list is in yuan, and has no decimals if all prices are whole.
    @Test
    void requiresAUnitForAmbiguousWholePrices() throws IOException {
        assertUnreadable("条码,商品名称,售价\n1,水,5\n2,面,12\n3,伞,30\n", "price", "price_unit_unclear");
        assertUnreadable("条码,商品名称,售价\n1,酒,128\n2,茶,399\n3,伞,30\n", "price", "price_unit_unclear");
        assertUnreadable("条码,商品名称,售价\n1,水,350\n2,面,1200\n3,送,0\n", "price", "price_unit_unclear");
        assertThat(prices("条码,商品名称,售价\n1,水,\n")).containsExactly(-1L);
        assertThat(prices("sku,name,price,currency,onHand,countedAt\n1,水,5,CNY,,\n"))
                .containsExactly(5L);
    }

    @Test
    void reportsEachInvalidLineAndContinues() throws IOException {
        assertThat(lines("""
                        sku,name,price,onHand,capability,barcode,onSale
                        ,,1,,,,
                        a b,Substituted sku,1,,,,
                        6901234567892.0,Pandas,1,,,,
                        6.90123E+12,Excel,1,,,,
                        d,D,-1,,,,
                        e,E,free,,,,
                        f,F,1,1000001,,,
                        g,G,1,,flying,,
                        h,H,1,many,,,
                        i,I,1,,,,,x
                        j,J,1,,,6.9E+12,
                        k,K,1,,,,perhaps
                        l,???? 330ml,1,,,,
                        m,#N/A,1,,,,
                        m,M,$1,,,,
                        n,N,1
                        """, IN_FEN))
                .extracting(ImportLinesTest::shown)
                .containsExactly(
                        "2 sku required",
                        "3 ok",
                        "4 sku was_number",
                        "5 sku was_number",
                        "6 price out_of_range",
                        "7 price malformed",
                        "8 onHand out_of_range",
                        "9 capability not_allowed",
                        "10 onHand malformed",
                        "11 null too_many_cells",
                        "12 barcode was_number",
                        "13 onSale malformed",
                        "14 name letters_lost",
                        "15 name malformed",
                        "16 currency currency_not_supported",
                        "17 ok");
    }

    @Test
    void readsAPortugueseFile() throws IOException {
        List<Line> lines = lines("""
                Código de barras;Designação;Família;PVP;Existências;Data da contagem
                5601234567892;Pão de água;Padaria;0,25 €;1.250;01/02/2026 08:00
                """, PORTO);

        assertThat(((Line.Valid) lines.getFirst()).setting())
                .isEqualTo(new ItemSetting(
                        "5601234567892",
                        new DescriptionUpdate("Pão de água", new Money(25, "EUR"), null, null, "Padaria", null, null),
                        null,
                        1_250,
                        Instant.parse("2026-02-01T08:00:00Z")));
    }

    @Test
    void readsPricesWithTheDecimalsAndSignsOfTheCurrency() throws IOException {
        assertThat(prices("sku;Preço (€)\na;350\nb;1.200\n", PORTO)).containsExactly(35_000L, 120_000L);
        assertThat(prices("sku;preço\na;1.499,90 EUR\nb;2\n", PORTO)).containsExactly(149_990L, 200L);
        assertThat(prices("sku;unit price\na;128\nb;¥1,200\nc;98円\n", TOKYO)).containsExactly(128L, 1_200L, 98L);
        assertThat(lines("sku;price\na;3.5\nb;3元\n", TOKYO))
                .extracting(ImportLinesTest::shown)
                .containsExactly("2 price malformed", "3 currency currency_not_supported");
        assertThatExceptionOfType(UnclearList.class)
                .isThrownBy(() -> lines("sku;售价(元)\na;3\n", PORTO))
                .satisfies(malformed -> assertThat(
                                malformed.problem().fields().getFirst().code())
                        .isEqualTo("currency_not_supported"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NaN", "nan", "#N/A", "#N/D", "#REF!", "NULL", "None"})
    void aPlaceholderIsNoSku(String placeholder) throws IOException {
        assertThat(lines("sku,name,price\n" + placeholder + ",A,1\nNAN-1,NAN,1\n", IN_FEN))
                .extracting(ImportLinesTest::shown)
                .containsExactly("2 sku required", "3 ok");
    }

    @Test
    void refusesAFileThatNamesNoItems() {
        assertUnreadable("", "body", "no_heading");
        assertUnreadable("category,price\nA,1", "name", "column_missing");
        assertUnreadable("name,category\nTea,Drinks", "price", "column_missing");
        assertUnreadable("sku,colour\na,red", "price", "column_missing");
        assertUnreadable("sku,name,price,sku\na,A,1,a", "body", "column_twice");
    }

    @Test
    void readsObjectsByTheSameRules() throws IOException {
        List<Line> lines = all(NdjsonLines.open(file("""
                        \uFEFF{"sku":"milk-1l","name":"Milk","price":1250.0,"onHand":24,"category":"Dairy","picture":"p/1"}

                        {"sku":"milk-1l","name":"Milk","price":3.5}
                        {"sku":"milk-1l","name":"Milk","price":1250,"colour":"white"}
                        {"sku":"milk-1l","name":["Milk"],"price":1250}
                        [1]
                        {"sku":
                        {"sku":"milk-1l","name":"Milk","price":1250,"picture":"javascript:alert(1)"}
                        {"sku":6901234567892.0,"price":1}
                        {"sku":true,"price":1}
                        {"sku":6901234567892,"price":1}
                        """), TERMS, JsonMapper.shared()));

        assertThat(((Line.Valid) lines.getFirst()).setting())
                .isEqualTo(new ItemSetting(
                        "milk-1l",
                        new DescriptionUpdate("Milk", new Money(1250, "CNY"), null, null, "Dairy", "p/1", null),
                        null,
                        BigDecimal.valueOf(24),
                        COUNTED,
                        false));
        assertThat(lines.stream().skip(1))
                .extracting(ImportLinesTest::shown)
                .containsExactly(
                        "3 price malformed",
                        "4 colour unknown_field",
                        "5 name malformed",
                        "6 null malformed",
                        "7 null malformed",
                        "8 picture malformed",
                        "9 sku was_number",
                        "10 sku malformed",
                        "11 ok");
    }

    /// Each error has a message for the shopkeeper, in both languages.
    @ParameterizedTest
    @ValueSource(strings = {"zh-CN,zh;q=0.9", "en"})
    void explainsHowToFixEachError(String accepted) throws IOException {
        List<Line> lines = lines("sku,name,price\n1.0,A,1\nb,B,x\nc,C,1,1\nd,,-1\ne,\uFFFD,1\n", IN_FEN);

        assertThat(lines)
                .hasSize(5)
                .allSatisfy(line -> assertThat(
                                LineProblems.text(((Line.Invalid) line).error(), LineProblems.language(accepted)))
                        .isNotBlank()
                        .matches(text ->
                                text.codePoints().anyMatch(Character::isIdeographic) == accepted.startsWith("zh")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "quilógrama|1000",
                "KILÓ|1000",
                "kilogramos|1000",
                "ao quilo|1000",
                "0,5 kg|500",
                "€/0.25kg|250",
                "por 100 gramas|100",
                "pç|0",
                "12 oz|0",
                "LBS.|454",
                "$/lb|454",
                "by the pound|454",
                "per oz|28",
                "per 1/2 lb|227",
                "per ¼ lb|113",
                "1/2 lb|0",
                "1 lb|0",
                "5 lb|0",
                "porção|0",
                "1,5 kg|",
                "N/A|"
            })
    void readsAUnitHoweverItIsSpelled(String unit, @Nullable Integer grams) throws IOException {
        assertThat(settings("sku;unit\na;" + unit + "\n").getFirst().statement().unitGrams())
                .isEqualTo(grams);
    }

    @Test
    void neverTakesAWeightForAPiece() throws IOException {
        assertThat(settings("sku;unit\na;a granel\nb;by weight\n"))
                .allMatch(setting -> Objects.equals(setting.statement().unitGrams(), DescriptionUpdate.ANY_WEIGHT));
        assertThat(lines(
                        "sku;unit;weighed\na;oz;\nb;$/libra;\nc;5 oz;yes\nd;?;\ne;lb;no\n",
                        TERMS.withAnswer("soldBy", "flag")))
                .extracting(ImportLinesTest::shown)
                .containsExactly(
                        "2 unit not_allowed",
                        "3 unit not_allowed",
                        "4 unit not_allowed",
                        "5 unit letters_lost",
                        "6 ok");
    }

    @Test
    void readsTheUnitInAHeadingWithoutBrackets() {
        assertThat(Units.inHeading("Preço por quilo")).isEqualTo(1_000);
        assertThat(Units.inHeading("Price per 100 g")).isEqualTo(100);
        assertThat(Units.inHeading("Price ($/lb)")).isEqualTo(454);
        assertThat(Units.inHeading("Price per piece")).isNull();
    }

    /// The store has the SKUs 20001 and 30.001.
    @Test
    void rejectsANewSkuThatMayHaveAThousandsSeparator() throws IOException {
        String rows = ";stock\n10.001;1\n20.001;1\n30.001;1\n01.001;1\n";

        assertThat(lines("Referência" + rows, PORTO))
                .extracting(ImportLinesTest::shown)
                .containsExactly("2 sku may_be_number", "3 sku may_be_number", "4 ok", "5 ok");
        assertThat(lines("sku" + rows, TERMS))
                .extracting(ImportLinesTest::shown)
                .containsExactly("2 ok", "3 sku may_be_number", "4 ok", "5 ok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Item #,Description,Department,Retail Price,Qty On Hand,Cold,Cost",
                "Product #,Product,Dept.,Retail,QOH,Cold,Description",
                "SKU #,Item Description,Category,Regular price,Stock level,Cold,Department"
            })
    void readsOrdinaryEnglishHeadings(String heading) throws IOException {
        ItemSetting milk =
                settings(heading + "\n1001,Whole Milk,Dairy,4.29,24,Y,other\n").getFirst();

        assertThat(milk.sku()).isEqualTo("1001");
        assertThat(milk.counted()).isEqualByComparingTo("24");
        assertThat(milk.statement())
                .extracting(
                        DescriptionUpdate::name,
                        DescriptionUpdate::category,
                        DescriptionUpdate::price,
                        DescriptionUpdate::cold)
                .containsExactly("Whole Milk", "Dairy", new Money(429, "CNY"), true);
    }

    @Test
    void readsAGermanShopsHeadingsAndUnits() throws IOException {
        ItemTable table = ItemTable.open(
                file(GERMAN_ITEMS), ItemColumns.with(Map.of()), berlin(null), _ -> false, new ImportProgress());

        assertThat(described(all(table)))
                .containsExactly(
                        "Bergkäse 219 per 100 size null at 7",
                        "Mett 549 per 500 size null at 7",
                        "Lachs 399 per 100 size null at 7",
                        "Schokolade 109 per null size 100 g at 7",
                        "Radieschen 99 per 0 size Bund at 7",
                        "Limonade 89 per 0 size 0,33 l at 19");
        assertThat(table.report().ignored()).containsExactly("EK netto", "Pfand");
        assertThat(table.report().units())
                .containsExactly(
                        new UnitReading("100 g", 100, false, false, 1),
                        new UnitReading("Pfund", 500, false, false, 1),
                        new UnitReading("je 100 g", 100, false, false, 1),
                        new UnitReading("100 g", 0, true, false, 1),
                        new UnitReading("Bund", 0, true, false, 1),
                        new UnitReading("Fl", 0, false, false, 1));
    }

    @Test
    void theStoreChoosesHowAUnitIsRead() throws IOException {
        assertThat(described(lines(GERMAN_ITEMS, berlin("0:100 g\n1000:Bund"))))
                .contains("Bergkäse 219 per 0 size 100 g at 7", "Radieschen 99 per 1000 size null at 7");
        assertThat(described(lines(GERMAN_ITEMS, PORTO))).contains("Bergkäse 219 per null size 100 g at 7");
        assertThat(UnitChoices.parse("piece:100 g", "DE")).isEmpty();
    }

    @Test
    void aTaxCodeOrAmountIsNotReadAsARate() throws IOException {
        assertThat(lines(
                        "Art.-Nr.;Preis;MwSt.\n1;1,19;19\n2;1,19;2\n3;1,29;0,08\n4;1,29;5,5%\n",
                        berlin(null).withAnswer("addTax", "0")))
                .extracting(ImportLinesTest::shown)
                .containsExactly("2 ok", "3 taxRate malformed", "4 taxRate malformed", "5 ok");
    }

    @Test
    void aRowTakesItsItemNumberOrElseItsBarcode() throws IOException {
        assertThat(items("""
                名称（必填）,分类（必填）,条码,库存量,进货价（必填）,销售价（必填）,货号,商品状态
                水,饮料,6901,24,1,2,,启用
                面,粮油,6902,-3,5,7,A12,禁用
                蛋,生鲜,69030001/69030002,1,5,7,-,
                葱,生鲜,6904,1,1,2,本地,启用
                """))
                .containsExactly(
                        "6901|水|饮料|200|24|true",
                        "A12|面|粮油|700|0|false",
                        "69030001|蛋|生鲜|700|1|null",
                        "6904|葱|生鲜|200|1|true");
    }

    @Test
    void readsSixunAndMeituan() throws IOException {
        assertThat(items("货号,自编码,品名,类别,类别名称,零售价,商品状态\n6901,11,水,0101,饮料,2,正常\n6902,12,面,0102,粮油,7,淘汰\n"))
                .containsExactly("6901|水|饮料|200|null|true", "6902|面|粮油|700|null|false");
        assertThat(items("""
                sku_id,条形码(upc/ean等),商品名称,商品图片,店内分类,店内码/货号,价格,库存,售卖状态
                81,6901,水,http://example.org/a.jpg,饮料,,2,5,0
                82,,葱,,生鲜,,3,5,1
                """)).containsExactly("6901|水|饮料|200|5|true", "82|葱|生鲜|300|5|false");
    }

    @Test
    void readsSquare() throws IOException {
        assertThat(items("""
                Token,Item Name,Variation Name,SKU,Description,Categories,Reporting Category,GTIN,Price,Archived,Current Quantity Main St,New Quantity Main St
                T1,Tea,Regular,,Green,Drinks > Hot,,,3,N,4,
                T2,Coffee,Large,C-L,,"Drinks, Offers",Drinks,,5,Y,2,
                """)).containsExactly("T1|Tea|Hot|300|4|true", "C-L|Coffee Large|Drinks|500|2|false");
        assertUnreadable(
                "Token,Item Name,Variation Name,Current Quantity A,Current Quantity B\nT,Tea,,1,2",
                "body",
                "column_twice");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Handle,Title,Product Category,Type,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price,Image Src,Status",
                "URL handle,Title,Product category,Type,Option1 value,SKU,Inventory quantity,Price,Product image URL,Status"
            })
    void readsShopifysVariantsAndSkipsItsPictureRows(String heading) throws IOException {
        assertThat(items(heading + """

                jam,Jam,Food > Spreads,Pantry,Small,J-S,3,2.50,https://example.org/1.jpg,draft
                jam,,,,Large,,1,4.00,,
                jam,,,,,,,,https://example.org/2.jpg,
                salt,Salt,Food > Spices,,Default Title,,9,1.00,,active
                """))
                .containsExactly(
                        "J-S|Jam Small|Pantry|250|3|false",
                        "jam_Large|Jam Large|Pantry|400|1|false",
                        "salt|Salt|Spices|100|9|true");
    }

    @Test
    void readsLoyverse() throws IOException {
        assertThat(items("""
                Handle,SKU,Name,Category,Sold by weight,Option 1 value,Default price,Available for sale [Deli],Price [Deli],In stock [Deli]
                cap,10001,Cap,Hats,N,S,8,Y,9,3
                cap,10002,,,,M,8,N,,-2
                """)).containsExactly("10001|Cap S|Hats|900|3|true", "10002|Cap M|Hats|800|0|false");
    }

    @Test
    void anotherProgramsColumnsAreNotTakenForATills() throws IOException {
        String file = "sku,name,price,Type,Status,Variant\na,Tea,3.00,simple,0,x\n";

        assertThat(items(file)).containsExactly("a|Tea|null|300|null|null");
        try (ItemTable table =
                ItemTable.open(file(file), ItemColumns.with(Map.of()), TERMS, _ -> false, new ImportProgress())) {
            assertThat(table.report().ignored()).containsExactly("Type", "Status", "Variant");
        }
    }

    private List<String> items(String text) throws IOException {
        return settings(text).stream()
                .map(item -> "%s|%s|%s|%s|%s|%s"
                        .formatted(
                                item.sku(),
                                item.statement().name(),
                                item.statement().category(),
                                Objects.requireNonNull(item.statement().price()).amount(),
                                item.counted(),
                                item.onSale()))
                .toList();
    }

    private static ImportOptions berlin(@Nullable String units) {
        return new ImportOptions(
                ReadOptions.in("DE"),
                null,
                "EUR",
                COUNTED,
                ZoneId.of("Europe/Berlin"),
                Map.of(),
                UnitChoices.parse(units, "DE").orElseThrow(),
                Map.of(),
                false);
    }

    private static List<String> described(List<Line> lines) {
        return lines.stream()
                .map(line -> ((Line.Valid) line).setting().statement())
                .map(item -> "%s %d per %s size %s at %s"
                        .formatted(
                                item.name(),
                                Objects.requireNonNull(item.price()).amount(),
                                item.unitGrams(),
                                item.presentation().size(),
                                item.taxRate()))
                .toList();
    }

    private static DescriptionUpdate stated(String name, long price, Stated<Licence> licence) {
        return new DescriptionUpdate(name, new Money(price, "CNY"), null, licence, null, null, null);
    }

    private static String shown(Line line) {
        return switch (line) {
            case Line.Valid good -> good.number() + " ok";
            case Line.Invalid(var error, String _) -> error.line() + " " + error.field() + " " + error.code();
        };
    }

    private void assertUnreadable(String text, String field, String code) {
        assertThatThrownBy(() -> lines(text, TERMS))
                .extracting(ListFile::problemOf)
                .isEqualTo(field + " " + code);
    }

    private List<Long> prices(String text) throws IOException {
        return prices(text, TERMS);
    }

    private List<Long> prices(String text, ImportOptions terms) throws IOException {
        return lines(text, terms).stream()
                .map(line -> ((Line.Valid) line).setting())
                .map(setting -> setting.statement().price())
                .map(price -> price == null ? -1 : price.amount())
                .toList();
    }

    private List<ItemSetting> settings(String text) throws IOException {
        return lines(text, TERMS).stream()
                .map(line -> ((Line.Valid) line).setting())
                .toList();
    }

    private List<Line> lines(String text, ImportOptions terms) throws IOException {
        return all(ItemTable.open(
                file(text),
                ItemColumns.with(Map.of()),
                terms,
                Set.of("20001", "30.001")::contains,
                new ImportProgress()));
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("items"), text);
    }

    private static List<Line> all(ImportLines lines) throws IOException {
        List<Line> all = new ArrayList<>();
        try (lines) {
            for (@Nullable Line line = lines.next(); line != null; line = lines.next()) {
                all.add(line);
            }
        }
        return all;
    }
}
