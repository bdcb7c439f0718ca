package io.yike.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableTest {

    private static final Charset GB18030 = Charset.forName("GB18030");
    private static final Columns GOODS = new Columns(Map.of(
            "sku", List.of("条码", "货号"),
            "name", List.of("商品名称", "品名"),
            "price", List.of("售价", "价格"),
            "onHand", List.of("库存")));
    private static final String PLAIN = "sku,name,price,onHand\n6901,可口可乐 330ml,350,120\n6902,伞,2500,3\n";
    private static final List<String> ROWS = List.of("6901|可口可乐 330ml|350|120", "6902|伞|2500|3");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "GB18030", "GBK"})
    void detectsTheEncodingFromTheContent(String encoding) throws IOException {
        Charset charset = Charset.forName(encoding);

        String mark = encoding.startsWith("UTF") ? "\uFEFF" : "";

        assertThat(read(mark + PLAIN.replace("sku,name,price,onHand", "条码,商品名称,售价,库存"), charset))
                .isEqualTo(ROWS);
    }

    @Test
    void readsAnAccentAfterThousandsOfLinesWithoutOne() throws IOException {
        String text = "sku,name\n" + "1,Milk\n".repeat(20_000) + "2,Café\n";

        assertThat(read(text, Charset.forName("windows-1252"))).hasSize(20_001).endsWith("2|Café|-|-");
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t", "|", "，", "；"})
    void detectsTheSeparatorFromTheHeading(String separator) throws IOException {
        assertThat(read(PLAIN.replace(",", separator), StandardCharsets.UTF_8)).isEqualTo(ROWS);
    }

    @Test
    void readsTheSameTableHoweverItIsSaved() throws IOException {
        for (String form : List.of(
                PLAIN.replace("\n", "\r\n"),
                PLAIN.replace("\n", "\r"),
                PLAIN.replace("\n", "\n\n"),
                PLAIN.replace("\n", ",,\n"),
                PLAIN + ",,,\n , , ,\n",
                PLAIN.strip(),
                PLAIN.replace("sku,name,price,onHand", "SKU,Name,PRICE,On Hand"),
                PLAIN.replace("sku,name,price,onHand", "条码,商品名称（必填）,售价 (分),库存"),
                PLAIN.replace(",", " , ").replace("\n", "\u00A0\n"),
                PLAIN.replaceAll("([^,\n]+)", "\"$1\""),
                PLAIN.replaceAll("(690.)", "=\"$1\""),
                PLAIN.replaceAll("(690.)", "'$1"),
                "宁海路店库存表 2026-12-18,,,\n\n" + PLAIN,
                "sep=,\n" + PLAIN,
                PLAIN + PLAIN)) {
            assertThat(read(form, StandardCharsets.UTF_8)).as(form).startsWith(ROWS.toArray(String[]::new));
        }
    }

    @Test
    void listsIgnoredColumns() throws IOException {
        try (Table table = open("货号,品名,条码,备注,\n1,水,6901,好,\n".getBytes(GB18030))) {
            assertThat(table.heading().ignored()).containsExactly("货号", "备注");
            assertThat(table.heading().places()).containsOnly(Map.entry("sku", 2), Map.entry("name", 1));
        }
    }

    /// The last three are valid by RFC 4180, and would give the apples the price of the oranges.
    @ParameterizedTest
    @ValueSource(strings = {"橙子,400,5", "\"橙子\",400,5", "橙子\",400,5", "橙子,400\",5", "橙子,400,5\""})
    void refusesAStrayQuoteBeforeTheFirstRowAndNamesItsLine(String oranges) {
        String text = "sku,name,price,onHand\n1,梨,500,6\n2,\"苹果,200,3\n3,香蕉,300,4\n4," + oranges + "\n5,桃,1,1\n";

        assertThatExceptionOfType(UnreadableTable.class)
                .isThrownBy(() -> open(text.getBytes(StandardCharsets.UTF_8)))
                .withMessageStartingWith("Line 3: A quote");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1,\"Pizza,9\n2,TV 27\",25,2",
                "1,\"Pizza, large,9,5\n2,TV 27\",25",
                "1,\"Pizza,9,5\n2,TV 27\",25,2,"
            })
    void findsStrayQuotesInRowsOfOtherLengths(String rows) {
        assertUnreadable(Kind.STRAY_QUOTE, ("sku,name,price,onHand\n" + rows).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void readsSentencesWithAsManyCommasAsARow() throws IOException {
        assertThat(read(
                        "sku,name,price,details\n1,Cake,6,\"Home-made.\nFlour, eggs, sugar, orange\"\n",
                        StandardCharsets.UTF_8))
                .containsExactly("1|Cake|6|-");
    }

    @Test
    void asksForTheEncodingOfAFewWordsThatTheDetectorTakesForRussian() {
        assertUnreadable(Kind.ENCODING_UNCLEAR, "sku,name\n1,可口可乐\n".getBytes(GB18030));
    }

    @Test
    void readsLiteralAndEscapedQuotes() throws IOException {
        assertThat(read(
                        "sku,name,price\n1,27\" 显示器,9\n2,\"27\"\" 显示器\",9\n3,\"水,\r\n 大瓶\",9\n5,a,b,9\n",
                        StandardCharsets.UTF_8))
                .containsExactly("1|27\" 显示器|9|-", "2|27\" 显示器|9|-", "3|水, 大瓶|9|-", "6 TOO_MANY_CELLS");
    }

    @Test
    void removesTheApostrophesThatGuardAnExportAgainstFormulas() throws IOException {
        assertThat(read("sku,name\n1,'=1\n2,Tea;'=1+1;' @a\n3,Tea;'a'\n", StandardCharsets.UTF_8))
                .containsExactly("1|=1|-|-", "2|Tea;=1+1; @a|-|-", "3|Tea;'a'|-|-");
    }

    @Test
    void readsACellWithAThousandLinesOfHtml() throws IOException {
        String html = "<p class=\"\"wide\"\" lang=\"\"en\"\">Soft</p>\n".repeat(1_200);

        assertThat(read("sku,html,name\n1,\"" + html + "\",A\n2,,B\n", StandardCharsets.UTF_8))
                .containsExactly("1|A|-|-", "2|B|-|-");
    }

    @Test
    void skipsAnOverlongLine() throws IOException {
        assertThat(read("sku,name\n1," + "x".repeat(140_000) + "\n2,B\n", StandardCharsets.UTF_8))
                .containsExactly("2 TOO_LONG", "2|B|-|-");
    }

    @Test
    void refusesARowThatWouldFillTheMemory() {
        assertUnreadable(Kind.STRAY_QUOTE, ("sku,name\n" + ",".repeat(3_000_000)).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void reportsWhyAFileIsUnreadable() {
        assertUnreadable(Kind.NO_HEADING, "".getBytes(StandardCharsets.UTF_8));
        assertUnreadable(Kind.WEB_PAGE, "<html><table>".getBytes(StandardCharsets.UTF_8));
        assertUnreadable(Kind.DAMAGED_WORKBOOK, new byte[] {(byte) 0xD0, (byte) 0xCF, 0x11, (byte) 0xE0, 0});
        assertUnreadable(Kind.ENCODING_UNCLEAR, new byte[] {'s', 'k', 'u', (byte) 0x81, '\n'});
        assertUnreadable(Kind.DAMAGED_WORKBOOK, "PK\u0003\u0004".getBytes(StandardCharsets.UTF_8));
    }

    private void assertUnreadable(Kind kind, byte[] bytes) {
        assertThatExceptionOfType(UnreadableTable.class)
                .isThrownBy(() -> rows(bytes))
                .satisfies(unreadable -> assertThat(unreadable.kind()).isEqualTo(kind));
    }

    private List<String> read(String text, Charset encoding) throws IOException {
        return rows(text.getBytes(encoding));
    }

    private List<String> rows(byte[] bytes) throws IOException {
        List<String> rows = new ArrayList<>();
        try (Table table = open(bytes)) {
            for (@Nullable TableRow row = table.next(); row != null; row = table.next()) {
                rows.add(shown(row));
            }
        }
        return rows;
    }

    private Table open(byte[] bytes) throws IOException {
        return Tables.open(Files.write(folder.resolve("table"), bytes), GOODS, ReadOptions.in("CN"));
    }

    static String shown(TableRow row) {
        Map<String, String> fields = row.fields();
        return row.flaw() != null
                ? row.line() + " " + row.flaw()
                : String.join(
                        "|",
                        fields.getOrDefault("sku", "-"),
                        fields.getOrDefault("name", "-"),
                        fields.getOrDefault("price", "-"),
                        fields.getOrDefault("onHand", "-"));
    }
}
