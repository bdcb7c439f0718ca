package io.yike.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.yike.tables.TableReading.Column;
import io.yike.tables.TableReading.SampleRow;
import io.yike.tables.TableReading.SkippedRow;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the country decides, and what the user can choose.
class ReadOptionsTest {

    private static final ReadOptions PORTUGAL = ReadOptions.in("PT");
    private static final Columns COLUMNS = new Columns(
                    Map.of("sku", List.of(), "name", List.of(), "price", List.of("preço"), "people", List.of()))
            .withNumbers("price")
            .withCounts("people");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "windows-1252, Pão de água",
        "windows-1252, Às 3 €",
        "GB18030, 可口可乐 纯牛奶 切片面包 折叠雨伞 农夫山泉矿泉水 老坛酸菜面",
        "x-windows-950, 可口可樂 全脂牛奶 切片麵包 折疊雨傘 礦泉水 統一肉燥麵 台灣啤酒",
        "windows-31j, おにぎり 鮭 ①こんぶ たまごサンド",
        "x-windows-949, 주민센터 다목적 회의실 똠방 강당 체육관 도서관",
        "windows-1251, Молоко и хлеб",
        "UTF-8, Brânză și ouă",
        "UTF-8, 水"
    })
    void detectsTheEncodingInAnyCountry(String encoding, String name) throws IOException {
        byte[] file = ("sku,name\n1," + name + "\n").getBytes(Charset.forName(encoding));

        assertThat(names(read(file, PORTUGAL))).containsExactly(name);
        assertThat(names(read(file, ReadOptions.in("CN")))).containsExactly(name);
    }

    @ParameterizedTest
    @CsvSource({"CN, Pão de água", "PT, Pão de água", "CN, maçarico"})
    void composesCombiningAccents(String country, String name) throws IOException {
        String file = Normalizer.normalize("sku,name\n1," + name + "\n", Normalizer.Form.NFD);

        assertThat(names(read(file.getBytes(UTF_8), ReadOptions.in(country)))).containsExactly(name);
    }

    @Test
    void theUserOverrulesTheEncoding() throws IOException {
        byte[] file = "sku,name\n1,Żółty ser\n".getBytes(Charset.forName("windows-1250"));

        assertThat(read(file, PORTUGAL).encodings()).contains("windows-1250", "x-windows-949", "GB18030");
        assertThat(names(read(file, PORTUGAL.choosing(null, null, "windows-1250"))))
                .containsExactly("Żółty ser");
    }

    @Test
    void aDeclaredCodePageAppliesUnlessTheTextIsUnicode() throws IOException {
        ReadOptions declared = PORTUGAL.declaring(Charset.forName("windows-1250"));
        String file = "sku,name\n1,Żółty ser\n";

        assertThat(names(read(file.getBytes(Charset.forName("windows-1250")), declared)))
                .containsExactly("Żółty ser");
        assertThat(names(read(file, declared))).containsExactly("Żółty ser");
    }

    @Test
    void refusesTextThatDoesNotDecodeAndAsksForTheEncoding() {
        String file = "sku,name\n" + "1,Leite\n".repeat(20_000) + "2,Pão\n";

        assertThatExceptionOfType(UnreadableTable.class)
                .isThrownBy(() ->
                        read(file.getBytes(Charset.forName("windows-1252")), PORTUGAL.choosing(null, null, "UTF-8")))
                .withMessageContainingAll("Line 20002:", "parameter encoding");
    }

    @Test
    void dropsNulAndOtherControlCharacters() throws IOException {
        assertThat(names(read("sku,name,price,people\n1,North\0,1,1\n2,a \13 b,1,1\n", PORTUGAL)))
                .containsExactly("North", "a b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PT | price | 1.250 | 12 | comma",
                "CN | price | 1.250 | 12 | point",
                "JP | price | 1,250 | 12 | point",
                "BR | price | 1.250 | 12 | comma",
                "PT | price | 1.250 | 0.25 | point",
                "CN | price | 1.250 | 0,25 € | comma",
                "CN | people | 1.250 | 840 | comma",
                "PT | people | 1,250 | 840 | point",
                "PT | people | 1.250 | 0.125 | point"
            })
    void detectsTheDecimalMark(String country, String column, String first, String second, String mark)
            throws IOException {
        String file = "sku;" + column + "\n1;" + first + "\n2;" + second + "\n";

        assertThat(read(file, ReadOptions.in(country)).decimalMark()).isEqualTo(mark);
        assertThat(read(file, ReadOptions.in(country).choosing(null, "point", null))
                        .decimalMark())
                .isEqualTo("point");
    }

    @Test
    void namesSkippedRowsAndIgnoredColumns() throws IOException {
        TableReading reading = read("Loja\n\nsku;PRECO;IVA;\n1;2;6%;x\nsku;PRECO;IVA;\n", PORTUGAL);

        assertThat(reading.headingLine()).isEqualTo(3);
        assertThat(reading.skippedRows())
                .containsExactly(
                        new SkippedRow(1, "above_heading", "Loja"),
                        new SkippedRow(5, "repeated_heading", "sku · PRECO · IVA"));
        assertThat(reading.columns())
                .containsExactly(
                        new Column("sku", "sku", "1"),
                        new Column("PRECO", "price", "2"),
                        new Column("IVA", null, "6%"),
                        new Column("", null, "x"));
    }

    @Test
    void samplesIncludeALateRowWithAccents() throws IOException {
        assertThat(names(read("sku,name\n" + "1,Leite\n".repeat(50) + "2,Pão\n", PORTUGAL)))
                .hasSize(6)
                .endsWith("Pão");
    }

    @Test
    void readsColumnsThatTheUserAssigns() throws IOException {
        String unknown = "Lager\nNr;Ware;Betrag\n1;Brot;0,25\n2;Milch;1,10\n";

        assertThat(read(unknown, assigning("auto")).columns())
                .extracting(Column::heading)
                .containsExactly("Nr", "Ware", "Betrag");
        assertThat(names(read(unknown, assigning("sku,name,price")))).containsExactly("Brot", "Milch");
        assertThat(names(read("1;Brot;0,25\n2;Milch;1,10\n", assigning("sku,name,price"))))
                .containsExactly("Brot", "Milch");
        assertThat(read("sku,name,x,price\n1,a,b,2\n", assigning("auto,auto,name,ignore"))
                        .sampleRows())
                .containsExactly(new SampleRow(2, Map.of("sku", "1", "name", "b")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"name,name | UTF-8 | COLUMN_TWICE", "colour | UTF-8 | UNKNOWN_FIELD", "auto | x | UNKNOWN_ENCODING"
            })
    void refusesImpossibleChoices(String columns, String encoding, UnreadableTable.Kind kind) {
        assertThatExceptionOfType(UnreadableTable.class)
                .isThrownBy(() -> read("sku,name\n1,a\n", PORTUGAL.choosing(columns, null, encoding)))
                .satisfies(unreadable -> assertThat(unreadable.kind()).isEqualTo(kind));
    }

    private static ReadOptions assigning(String columns) {
        return PORTUGAL.choosing(columns, null, null);
    }

    private static List<String> names(TableReading reading) {
        return reading.sampleRows().stream()
                .map(row -> row.values().getOrDefault("name", ""))
                .toList();
    }

    private TableReading read(String text, ReadOptions options) throws IOException {
        return read(text.getBytes(UTF_8), options);
    }

    private TableReading read(byte[] bytes, ReadOptions options) throws IOException {
        try (Table table = Tables.open(Files.write(folder.resolve("table"), bytes), COLUMNS, options)) {
            for (@Nullable TableRow row = table.next(); row != null; row = table.next()) {
                table.log().used(row, row::fields);
            }
            return table.reading();
        }
    }
}
