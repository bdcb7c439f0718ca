package io.yike.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.yike.memory.BudgetExceeded;
import io.yike.memory.MemoryBudget;
import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkbookTest {

    private static final Columns GOODS = new Columns(
            Map.of("sku", List.of("条码"), "name", List.of("品名"), "price", List.of("售价"), "onHand", List.of("库存")));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @SuppressWarnings("NullAway.Init")
    private Path file;

    @BeforeEach
    void name() {
        file = folder.resolve("items.xlsx");
    }

    @Test
    void readsWhatASpreadsheetSaves() throws IOException {
        save(
                book -> {
                    Worksheet sheet = book.newWorksheet("库存");
                    sheet.value(0, 0, "宁海路店 12 月");
                    heading(sheet, 2);
                    sheet.value(3, 0, "06925303721398");
                    sheet.value(3, 1, " 老坛酸菜面 ");
                    sheet.value(3, 2, 5.5);
                    sheet.value(3, 3, 12);
                    sheet.value(5, 0, 6901234567892L);
                    sheet.value(5, 2, 0.1 + 0.2);
                    sheet.value(5, 6, "看这里");
                    sheet.value(6, 0, 6.9012345678901E17);
                },
                "Sheet2");

        assertThat(rows())
                .containsExactly(
                        "4 06925303721398|老坛酸菜面|5.5|12", "6 6901234567892|-|0.3|-", "7 6.9012345678901E17|-|-|-");
    }

    /// The header has two lines, and one merged street cell covers two shops.
    @Test
    void readsFormsWithMergedCells() throws IOException {
        Columns shops = new Columns(
                Map.of("name", List.of("网点名称")),
                List.of(
                        new Columns.KeywordRule("lng", List.of("经度")),
                        new Columns.KeywordRule("street", List.of("街道")),
                        new Columns.KeywordRule("name", List.of("名称"))));
        save(book -> {
            Worksheet sheet = book.newWorksheet("台账");
            List<List<String>> rows = List.of(
                    List.of("所属街道名称", "网点名称", "企业名称", "位置", ""),
                    List.of("", "", "", "经度（E）", "纬度"),
                    List.of("望江街道", "甲", "", "121.1", "31"),
                    List.of("", "乙", "", "121.2", "31"),
                    List.of("", "丙", "", "121.3", "31"));
            for (int row = 0; row < rows.size(); row++) {
                for (int column = 0; column < 5; column++) {
                    if (!rows.get(row).get(column).isEmpty()) {
                        sheet.value(row, column, rows.get(row).get(column));
                    }
                }
            }
            for (int column = 0; column < 3; column++) {
                sheet.range(0, column, 1, column).merge();
            }
            sheet.range(0, 3, 0, 4).merge();
            sheet.range(2, 0, 3, 0).merge();
        });

        List<Map<String, String>> read = new ArrayList<>();
        try (Table table = Tables.open(file, shops, ReadOptions.in("CN"))) {
            for (@Nullable TableRow row = table.next(); row != null; row = table.next()) {
                read.add(row.fields());
            }
        }

        assertThat(read)
                .containsExactly(
                        Map.of("street", "望江街道", "name", "甲", "lng", "121.1"),
                        Map.of("street", "望江街道", "name", "乙", "lng", "121.2"),
                        Map.of("name", "丙", "lng", "121.3"));
    }

    /// Each street has its own sheet, and the second has its columns in another order.
    @Test
    void readsAllSheetsOneAfterAnother() throws IOException {
        save(
                book -> {
                    Worksheet first = book.newWorksheet("望江街道");
                    heading(first, 0);
                    first.value(1, 0, "1");
                    first.value(1, 1, "甲");
                    Worksheet second = book.newWorksheet("月湖街道");
                    List.of("品名", "条码", "库存", "售价")
                            .forEach(name -> second.value(
                                    1, List.of("品名", "条码", "库存", "售价").indexOf(name), name));
                    second.value(2, 0, "乙");
                    second.value(2, 1, "2");
                },
                "说明");

        List<String> rows = new ArrayList<>();
        try (Table table = Tables.open(file, GOODS, ReadOptions.in("CN"))) {
            for (@Nullable TableRow row = table.next(); row != null; row = table.next()) {
                rows.add(row.line() + " " + row.fields().get("sku")
                        + row.fields().get("name"));
            }
        }

        assertThat(rows).containsExactly("2 1甲", "5 2乙");
    }

    @Test
    void readsTextsWithPartsAndRowsWithoutAddresses() throws IOException {
        zip("""
                <row><c t="s"><v>0</v></c><c t="inlineStr"><is><t>品名</t></is></c></row>
                <row><c t="str"><f>A1</f><v>x</v></c><c t="s"><v>1</v></c></row>
                """, "<si><t>条码</t></si><si><r><t>矿泉</t></r><r><t>水</t></r><rPh><t>sui</t></rPh></si>");

        assertThat(rows()).containsExactly("2 x|矿泉水|-|-");
    }

    /// Trusting these column numbers, indexes and exponents could exhaust the heap.
    @Test
    void refusesInvalidReferencesInADamagedFile() throws IOException {
        String heading = "<row><c t=\"inlineStr\"><is><t>条码</t></is></c></row>";
        for (String row : List.of("<c t=\"s\"><v>2000000000</v></c>", "<c><v>1E</v></c>", "<c r=\"A1\">")) {
            zip(heading + "<row>" + row + "</row>", "");
            assertUnreadable(Kind.DAMAGED_WORKBOOK);
        }
        zip(heading + "<row><c><v>1E-999999999</v></c></row>", "");
        assertThat(rows()).containsExactly("2 1E-999999999|-|-|-");
        zip(heading + "<row><c><v>" + " ".repeat(2_000_000) + "</v></c></row>", "");
        assertUnreadable(Kind.TOO_LARGE);
    }

    /// Each file is small but would expand beyond a limit.
    @Test
    @Tag("extended")
    void refusesFilesThatWouldExhaustMemory() throws IOException {
        String heading = "<row><c t=\"inlineStr\"><is><t>条码</t></is></c></row>";
        String names = IntStream.range(0, 2_000).mapToObj(i -> "<a" + i + "/>").collect(Collectors.joining());
        String part = "<t>" + "x".repeat(16_000) + "</t>";

        zip(heading + "<a>".repeat(1_000) + "</a>".repeat(1_000), "");
        assertUnreadable(Kind.DAMAGED_WORKBOOK);
        zip(heading + names + "<row/>".repeat(10_000), "");
        assertUnreadable(Kind.TOO_LARGE);
        zip(heading + "<!--" + "<".repeat(2_000_000) + "-->", "");
        assertUnreadable(Kind.TOO_LARGE);
        zip(heading + "<is>" + (part + "<c/>").repeat(300) + "</is>", "");
        assertUnreadable(Kind.TOO_LARGE);
        zip(heading, "<si>" + part.repeat(300) + "</si>");
        assertUnreadable(Kind.TOO_LARGE);
        zip(heading, ("<si>" + part + "</si>").repeat(4_500));
        assertUnreadable(Kind.TOO_LARGE);
        zip(
                heading,
                "",
                IntStream.range(0, 5_000)
                        .mapToObj(i -> "<sheet name='b' id='s" + i + "'/>")
                        .collect(Collectors.joining()));
        assertUnreadable(Kind.TOO_LARGE);
        zip(Map.of("_rels/.rels", relations("<a/>".repeat(1_000_000))));
        assertUnreadable(Kind.DAMAGED_WORKBOOK);
    }

    @Test
    void countsSharedStringsAgainstTheMemoryBudget() throws IOException {
        zip("<row><c t='s'><v>0</v></c></row>", "<si><t>sku</t></si>".repeat(100_000));

        assertThatExceptionOfType(BudgetExceeded.class)
                .isThrownBy(() -> new MemoryBudget(4 << 20, Duration.ZERO).run(this::rows));
    }

    @Test
    void readsMoreEscapedCharactersThanTheJdkAllowsByDefault() throws IOException {
        zip(
                "<row><c t='s'><v>0</v></c></row><row><c t='s'><v>1</v></c></row>",
                "<si><t>sku</t></si>" + "<si><t>M&amp;M</t></si>".repeat(110_000));

        assertThat(rows()).containsExactly("2 M&M|-|-|-");
    }

    @Test
    void readsPartsWithBackslashesAndIgnoresHiddenSheetsAndBrokenProperties() throws IOException {
        zip(
                Map.of(
                        "xl/book2.xml",
                        "<workbook><sheet name='h' state='hidden' id='r9'/><sheet name='a' id='r1'/></workbook>",
                        "docProps/core.xml",
                        "<broken",
                        ".DS_Store",
                        "",
                        "xl/sheet.xml",
                        sheet("<row><c t='str'><v>sku</v></c></row><row><c t='e'><v>#N/A</v></c></row>")),
                '\\');

        assertThat(rows()).containsExactly("2 #N/A|-|-|-");
    }

    @Test
    void asksForAnOpenDocumentToBeSavedAsXlsx() throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            part(zip, "mimetype", "application/vnd.oasis.opendocument.spreadsheet");
            part(zip, "content.xml", "<a/>");
        }

        assertUnreadable(Kind.OPEN_DOCUMENT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            h:mm                    | 0          | 00:00
            h:mm                    | 1          | 24:00
            [h]:mm:ss               | 1          | 24:00
            [h]:mm                  | 1.25       | 30:00
            hh:mm                   | 46380.3125 | 07:30
            [$-F400]h:mm:ss AM/PM   | 0.91666666 | 22:00
            h时mm分                  | 0.375      | 09:00
            yyyy-mm-dd h:mm         | 46380.5    | 46380.5
            0%                      | 0.1        | 10%
            0.00%                   | 0.08875    | 8.8750%
            0\\%                  | 0.5        | 0.5%
            [$CHF] 0.00             | 0.5        | 0.5""")
    void aCellMeansWhatItsFormatShows(String format, double stored, String meaning) throws IOException {
        save(book -> {
            Worksheet sheet = book.newWorksheet("a");
            heading(sheet, 0);
            sheet.value(1, 1, stored);
            sheet.style(1, 1).format(format).set();
        });

        assertThat(rows()).containsExactly("2 -|" + meaning + "|-|-");
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "<v/>, 0", "<v>0</v>, 1"})
    void refusesAFormulaWithoutAResultOnlyInAColumnThatIsRead(String result, int calculatesOnOpening)
            throws IOException {
        String book =
                "<workbook><sheet name='a' id='r1'/><calcPr fullCalcOnLoad='" + calculatesOnOpening + "'/></workbook>";
        String table = "<row><c t='str'><v>sku</v></c><c t='str'><v>%s</v></c></row>"
                + "<row><c><v>7</v></c><c><f>A2*2</f>" + result + "</c></row>";

        zip(Map.of("xl/book2.xml", book, "xl/sheet.xml", sheet(table.formatted("onHand"))));
        assertThatExceptionOfType(UnreadableTable.class)
                .isThrownBy(this::rows)
                .withMessage("Line 2: A formula has no result; open the file in a spreadsheet and save it again");

        zip(Map.of("xl/book2.xml", book, "xl/sheet.xml", sheet(table.formatted("margin"))));
        assertThat(rows()).containsExactly("2 7|-|-|-");
    }

    @Test
    void readsCalculatedZerosAndNeedsNoResultOfATotal() throws IOException {
        zip("""
                <row><c t='str'><v>sku</v></c><c t='str'><v>onHand</v></c><c t='str'><v>name</v></c></row>
                <row><c><v>7</v></c><c><f>A2-7</f><v>0</v></c><c t='str'><f>""</f><v/></c></row>
                <row><c t='str'><v>Total</v></c><c><f>SUM(B2:B2)</f></c></row>""", "");

        assertThat(rows()).containsExactly("2 7|-|-|0", "3 Total|-|-|-");
    }

    @Test
    void reportsARowThatNamesALongTextAgainAndAgain() throws IOException {
        String cell = "<c t='s'><v>1</v></c>";

        zip(
                "<row><c t='s'><v>0</v></c></row><row>" + cell + "</row><row>" + cell + cell + "</row>",
                "<si><t>条码</t></si><si><t>" + "x".repeat(10_000) + "</t></si>");

        try (Table table = Tables.open(file, GOODS, ReadOptions.in("CN"))) {
            assertThat(table.next()).isNotNull().extracting(TableRow::flaw).isNull();
            assertThat(table.next()).isEqualTo(new TableRow(3, List.of(), Map.of(), RowFlaw.TOO_LONG));
        }
    }

    @Test
    void refusesASmallWorkbookWhoseRowsAllNameALongText() throws IOException {
        zip(
                "<row><c t='s'><v>0</v></c></row>" + "<row><c t='s'><v>1</v></c></row>".repeat(19_999),
                "<si><t>条码</t></si><si><t>" + "钻".repeat(16_000) + "</t></si>");

        assertUnreadable(Kind.TOO_LARGE);
    }

    @Test
    void keepsTheZerosThatAFormatShows() throws IOException {
        save(book -> {
            Worksheet sheet = book.newWorksheet("a");
            heading(sheet, 0);
            sheet.value(1, 0, 123);
            sheet.style(1, 0).format("000000").set();
            sheet.value(2, 0, 124);
        });

        assertThat(rows()).containsExactly("2 000123|-|-|-", "3 124|-|-|-");
    }

    @Test
    void decodesEscapesAndSkipsPronunciationsAndEmptyValues() throws IOException {
        zip("""
                <row><c t='s'><v>0</v></c><c t='s'><v>1</v></c></row>
                <row><c><v>1</v></c><c t='s'><v>2</v></c></row>
                <row><c><v>2</v></c><c t='inlineStr'><is><t>牛奶</t><rPh><t>niunai</t></rPh></is></c></row>
                <row><c t='b'><v>false</v></c><c t='s'><v/></c></row>
                <row><c><v>4</v></c><c t='inlineStr'><is><t>a_x005F_x000D__x0000__xD800_</t></is></c></row>""", "<si><t>sku</t></si><si><t>name</t></si><si><t>Milk_x000D_</t></si>");

        assertThat(rows()).containsExactly("2 1|Milk|-|-", "3 2|牛奶|-|-", "4 false|-|-|-", "5 4|a_x000D_?|-|-");
    }

    @Test
    void countsDatesFrom1904WhereTheWorkbookDoes() throws IOException {
        zip(Map.of(
                "xl/book2.xml", "<workbook><workbookPr date1904='1'/><sheet name='a' id='r1'/></workbook>",
                "xl/styles.xml", "<s><cellXfs><xf numFmtId='0'/><xf numFmtId='22'/></cellXfs></s>",
                "xl/sheet.xml", sheet("""
                    <row><c t='str'><v>sku</v></c><c t='str'><v>name</v></c></row>
                    <row><c><v>44918</v></c><c s='1'><v>44918.5</v></c></row>""")));

        assertThat(rows()).containsExactly("2 44918|46380.5|-|-");
    }

    @Test
    void aNumericCellIsNeverReadAsThousands() throws IOException {
        save(book -> {
            Worksheet sheet = book.newWorksheet("a");
            heading(sheet, 0);
            sheet.value(1, 2, 1.234);
            sheet.value(2, 2, "1.234");
        });

        List<Double> prices = new ArrayList<>();
        try (Table table = Tables.open(file, GOODS.withNumbers("price"), ReadOptions.in("PT"))) {
            for (@Nullable TableRow row = table.next(); row != null; row = table.next()) {
                Figure.read(row.fields().getOrDefault("price", ""), table.decimalMark())
                        .ifPresent(price -> prices.add(price.value().doubleValue()));
            }
        }
        assertThat(prices).containsExactly(1.234, 1234.0);
    }

    private static void heading(Worksheet sheet, int row) {
        List<String> names = List.of("条码", "品名", "售价", "库存");
        for (int i = 0; i < names.size(); i++) {
            sheet.value(row, i, names.get(i));
        }
    }

    private void save(Consumer<Workbook> content, String... emptySheets) throws IOException {
        try (OutputStream out = Files.newOutputStream(file);
                Workbook book = new Workbook(out, "Test", "1.0")) {
            content.accept(book);
            for (String name : emptySheets) {
                book.newWorksheet(name);
            }
        }
    }

    private void zip(String rows, String texts) throws IOException {
        zip(rows, texts, "");
    }

    private void zip(String rows, String texts, String otherSheets) throws IOException {
        zip(Map.of(
                "xl/book2.xml", "<workbook><sheets><sheet name='a' id='r1'/>" + otherSheets + "</sheets></workbook>",
                "xl/texts.xml", "<sst uniqueCount='2000000000'>" + texts + "</sst>",
                "xl/sheet.xml", sheet(rows)));
    }

    private void zip(Map<String, String> parts) throws IOException {
        zip(parts, '/');
    }

    /// Writes a workbook whose parts have unusual names.
    private void zip(Map<String, String> given, char slash) throws IOException {
        String relation = "<Relationship Id='r1' Target='%2$s'"
                + " Type='http://schemas.openxmlformats.org/officeDocument/2006/relationships/%1$s'/>";
        Map<String, String> parts = new HashMap<>(Map.of(
                "[Content_Types].xml", """
                        <Types xmlns='http://schemas.openxmlformats.org/package/2006/content-types'>
                        <Default Extension='xml' ContentType='application/xml'/>
                        <Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/>
                        <Override PartName='/xl/texts.xml' ContentType='%1$s.sharedStrings+xml'/>
                        <Override PartName='/xl/styles.xml' ContentType='%1$s.styles+xml'/>
                        </Types>""".formatted("application/vnd.openxmlformats-officedocument.spreadsheetml"),
                "_rels/.rels", relations(relation.formatted("officeDocument", "xl/book2.xml")),
                "xl/_rels/book2.xml.rels", relations(relation.formatted("worksheet", "../xl/./sheet.xml"))));
        parts.putAll(given);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                part(zip, part.getKey().replace('/', slash), part.getValue());
            }
        }
    }

    private static String relations(String elements) {
        return "<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>" + elements
                + "</Relationships>";
    }

    private static String sheet(String rows) {
        return "<worksheet><sheetData>" + rows + "</sheetData></worksheet>";
    }

    private static void part(ZipOutputStream zip, String name, String xml) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(xml.getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    private void assertUnreadable(Kind kind) {
        assertThatExceptionOfType(UnreadableTable.class)
                .isThrownBy(this::rows)
                .satisfies(unreadable -> assertThat(unreadable.kind()).isEqualTo(kind));
    }

    private List<String> rows() throws IOException {
        List<String> rows = new ArrayList<>();
        try (Table table = Tables.open(file, GOODS, ReadOptions.in("CN"))) {
            for (@Nullable TableRow row = table.next(); row != null; row = table.next()) {
                rows.add(row.line() + " " + TableTest.shown(row));
            }
        }
        return rows;
    }
}
