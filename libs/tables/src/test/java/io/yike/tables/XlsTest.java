package io.yike.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.yike.tables.UnreadableTable.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.crypto.Biff8EncryptionKey;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.poifs.crypt.Decryptor;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.SheetVisibility;
import org.apache.poi.ss.util.CellRangeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XlsTest {

    private static final Columns GOODS =
            new Columns(Map.of("sku", List.of("条码"), "name", List.of("品名"), "price", List.of("售价")));
    private static final byte[] END = record(0x0A);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @Test
    void readsCellsAsInAnXlsxFile() throws IOException {
        save(book -> {
            Sheet sheet = book.createSheet("库存");
            row(sheet, 0, "宁海路店 12 月");
            row(sheet, 2, "条码", "品名", "售价");
            row(sheet, 3, "06925303721398", " 老坛酸菜面 ", 5.5);
            row(sheet, 5, 6901234567892L, "", 0.1 + 0.2);
            row(sheet, 6, 6.9012345678901E17, "Pão", -3);
            format(row(sheet, 7, 123).getCell(0), "000000");
        });

        assertThat(rows())
                .containsExactly(
                        "4 06925303721398|老坛酸菜面|5.5",
                        "6 6901234567892||0.3",
                        "7 6.9012345678901E17|Pão|-3",
                        "8 000123");
    }

    @Test
    void readsTheStoredResultsOfFormulas() throws IOException {
        save(book -> {
            Sheet sheet = book.createSheet();
            row(sheet, 0, "条码", "品名", "售价");
            Row row = row(sheet, 1, "1");
            List<String> formulas = List.of("\"牛\"&\"奶\"", "3.33*1.3", "1/0", "\"\"", "1=1");
            for (int i = 0; i < formulas.size(); i++) {
                row.createCell(i + 1).setCellFormula(formulas.get(i));
            }
            row.createCell(6).setCellValue(false);
            book.getCreationHelper().createFormulaEvaluator().evaluateAll();
        });

        assertThat(rows()).containsExactly("2 1|牛奶|4.329|#DIV/0!||true|false");
    }

    @ParameterizedTest
    @CsvSource({"0, 46380.5", "1, 47842.5"})
    void countsDatesFrom1904WhereTheWorkbookDoes(short is1904, String days) throws IOException {
        save(book -> {
            Sheet sheet = book.createSheet();
            row(sheet, 0, "条码", "品名");
            Cell date = row(sheet, 1, 44918).createCell(1);
            date.setCellValue(LocalDateTime.parse("2026-12-24T12:00"));
            format(date, "yyyy-mm-dd");
            if (book.getInternalWorkbook().findFirstRecordBySid(DateWindow1904Record.sid)
                    instanceof DateWindow1904Record window) {
                window.setWindowing(is1904);
            }
        });

        assertThat(rows()).containsExactly("2 44918|" + days);
    }

    @Test
    void aNumericCellIsNeverReadAsThousands() throws IOException {
        save(book -> {
            Sheet sheet = book.createSheet();
            row(sheet, 0, "售价");
            row(sheet, 1, 1.25);
            row(sheet, 2, "1.234");
        });

        assertThat(rows(GOODS.withNumbers("price"), ReadOptions.in("PT"))).containsExactly("2 1,25", "3 1.234");
    }

    @Test
    void readsTheVisibleSheets() throws IOException {
        save(book -> {
            for (String name : List.of("本周", "隐藏", "深藏", "上周")) {
                Sheet sheet = book.createSheet(name);
                row(sheet, 0, "条码", "品名");
                row(sheet, 1, "1", name);
            }
            book.setSheetVisibility(1, SheetVisibility.HIDDEN);
            book.setSheetVisibility(2, SheetVisibility.VERY_HIDDEN);
        });

        assertThat(rows(GOODS, ReadOptions.in("CN"))).containsExactly("2 1|本周", "4 1|上周");
        try (TableFile file = TableFile.open(file(), GOODS, ReadOptions.in("CN"))) {
            assertThat(file.samples()).extracting(TableSample::name).containsExactly("本周", "上周");
        }
    }

    @Test
    void repeatsAMergedCellOnlyInAForm() throws IOException {
        save(book -> {
            Sheet sheet = book.createSheet();
            row(sheet, 0, "品名", "街道");
            row(sheet, 1, "甲", "望江街道");
            row(sheet, 2, "乙");
            row(sheet, 3, "丙");
            sheet.addMergedRegion(new CellRangeAddress(1, 2, 1, 1));
        });
        Columns form =
                new Columns(Map.of("name", List.of("品名")), List.of(new Columns.KeywordRule("street", List.of("街道"))));

        assertThat(rows(form, ReadOptions.in("CN"))).containsExactly("2 甲|望江街道", "3 乙|望江街道", "4 丙");
        assertThat(rows()).containsExactly("2 甲|望江街道", "3 乙", "4 丙");
    }

    /// A record has at most 8,224 bytes, so these strings continue in others, also in the middle of a string.
    @Test
    void readsManyAndLongTexts() throws IOException {
        save(book -> {
            Sheet sheet = book.createSheet();
            row(sheet, 0, "条码", "品名");
            IntStream.rangeClosed(1, 2_000).forEach(i -> row(sheet, i, "A" + i, "矿泉水" + i));
            row(sheet, 2_001, "长".repeat(10_000));
            row(sheet, 2_002, "长".repeat(10_000), "长".repeat(10_000));
        });

        assertThat(rows())
                .hasSize(2_002)
                .startsWith("2 A1|矿泉水1")
                .endsWith("2001 A2000|矿泉水2000", "2002 " + "长".repeat(10_000), "2003 TOO_LONG");
    }

    /// The file has no container, no code page, and its cells column by column.
    @ParameterizedTest
    @CsvSource({"GBK, CN, 老坛酸菜面 农夫山泉矿泉水 可口可乐", "UTF-8, CN, 老坛酸菜面", "windows-1252, PT, Pão de forma"})
    void readsTheBareRecordsThatPosSystemsWrite(Charset encoding, String country, String name) throws IOException {
        Files.write(
                file(),
                join(
                        record(0x0809, 0, 0x10, 0, 0),
                        label(0, 0, "sku", encoding),
                        record(0x0203, 1, 0, 0, 6901234567892.0),
                        record(0x0203, 2, 0, 0, 7.0),
                        label(0, 1, "name", encoding),
                        label(1, 1, name, encoding),
                        END));

        assertThat(rows(GOODS, ReadOptions.in(country))).containsExactly("2 6901234567892|" + name, "3 7");
        assertThat(rows(GOODS, ReadOptions.in(country).choosing(null, null, "ISO-8859-1")))
                .startsWith("2 6901234567892|"
                        + Cells.clean(new String(name.getBytes(encoding), StandardCharsets.ISO_8859_1)));
    }

    @Test
    void readsAnExcel2Sheet() throws IOException {
        byte[] attributes = new byte[3];
        Files.write(
                file(),
                join(
                        record(0x09, 2, 0x10),
                        record(0x04, 0, 0, attributes, new byte[] {3, 's', 'k', 'u'}),
                        record(0x02, 1, 0, attributes, 40_000),
                        record(0x03, 1, 1, attributes, 2.5),
                        record(0x06, 1, 2, attributes, 7.5, new byte[2]),
                        END));

        assertThat(rows()).containsExactly("1 sku", "2 40000|2.5|7.5");
    }

    /// The sheet has compact numbers, as Excel writes them, and a chart with cells of its own.
    @Test
    void readsAnExcel95Workbook() throws IOException {
        Charset cyrillic = Charset.forName("windows-1251");
        wrap(
                "Book",
                join(
                        record(0x0809, 0x0500, 0x05, 0, 0),
                        record(0x42, 1251),
                        record(0x041E, 164, new byte[] {4, '0', '0', '0', '0'}),
                        record(0xE0, 0, 0),
                        record(0xE0, 0, 164),
                        record(0x85, 0, 0, 0, new byte[] {1, 'a'}),
                        END,
                        record(0x0809, 0x0500, 0x10, 0, 0),
                        label(0, 0, "sku", cyrillic),
                        record(0xBD, 1, 0, 1, 12 << 2 | 2, 0, 0, 350 << 2 | 3, 0, 1),
                        record(0x027E, 1, 2, 0, 7 << 2 | 2, 0),
                        label(1, 3, "Молоко", cyrillic),
                        record(0x0809, 0x0500, 0x20, 0, 0),
                        record(0x0203, 1, 0, 0, 99.0),
                        END,
                        END));

        assertThat(rows(GOODS, ReadOptions.in("PT"))).containsExactly("1 sku", "2 0012|3.5|7|Молоко");
    }

    @Test
    void readsAWorkbookThatIsOnlyProtectedAgainstChanges() throws IOException {
        saveEncrypted(Decryptor.DEFAULT_PASSWORD);

        assertThat(rows()).containsExactly("2 1|牛奶|3.5");
    }

    @Test
    void namesWhyAFileIsUnreadable() throws IOException {
        saveEncrypted("secret");
        assertUnreadable(Kind.PROTECTED_WORKBOOK);
        wrap("EncryptedPackage", new byte[100]);
        assertUnreadable(Kind.PROTECTED_WORKBOOK);
        wrap("WordDocument", new byte[100]);
        assertUnreadable(Kind.NOT_TEXT);
        Files.write(file(), join(record(0x0409, 0, 0x100, 0), END));
        assertUnreadable(Kind.OLD_WORKBOOK);
        Files.write(file(), join(record(0x0809, 0x0600, 0x10, 0, 0), record(0xFD, 0, 0, 0, 5, 0), END));
        assertUnreadable(Kind.DAMAGED_WORKBOOK);
    }

    @Test
    void aTruncatedFileIsNotReadInPart() throws IOException {
        saveList();
        byte[] whole = Files.readAllBytes(file());
        byte[] records;
        try (POIFSFileSystem container = new POIFSFileSystem(new ByteArrayInputStream(whole))) {
            records = container.createDocumentInputStream("Workbook").readAllBytes();
        }

        Files.write(file(), Arrays.copyOf(whole, whole.length / 2));
        assertUnreadable(Kind.DAMAGED_WORKBOOK);
        wrap("Workbook", Arrays.copyOf(records, records.length - 500));
        assertUnreadable(Kind.DAMAGED_WORKBOOK);
    }

    @Test
    void aFileWithChangedBytesIsReadOrRefusedWithAReason() throws IOException {
        saveList();
        byte[] whole = Files.readAllBytes(file());
        Random random = new Random(1);
        int refused = 0;
        for (int attempt = 0; attempt < 200; attempt++) {
            byte[] changed = whole.clone();
            for (int i = 0; i < 10; i++) {
                changed[random.nextInt(changed.length)] = (byte) random.nextInt();
            }
            Files.write(file(), changed);
            try {
                rows();
            } catch (UnreadableTable unreadable) {
                refused++;
            }
        }

        assertThat(refused).isBetween(1, 199);
    }

    @Test
    void refusesTooManySheetsAndTooLargeADirectory() throws IOException {
        byte[][] sheets = new byte[Workbook.MAX_SHEETS + 1][];
        Arrays.fill(sheets, record(0x85, 0, 0, 0, new byte[] {1, 'a'}));
        wrap("Book", join(record(0x0809, 0x0500, 0x05, 0, 0), join(sheets), END));
        assertUnreadable(Kind.TOO_LARGE);

        // The directory is a chain of 5,000 sectors, which 40 sectors of the allocation table describe.
        ByteBuffer bytes = ByteBuffer.allocate(512 * 5_041).order(ByteOrder.LITTLE_ENDIAN);
        bytes.put(Files.readAllBytes(file()), 0, 512).putInt(0x2C, 40).putInt(0x30, 40);
        IntStream.range(0, 40).forEach(sector -> bytes.putInt(0x4C + 4 * sector, sector));
        IntStream.range(40, 5_040).forEach(sector -> bytes.putInt(512 + 4 * sector, sector < 5_039 ? sector + 1 : -2));
        Files.write(file(), bytes.array());
        assertUnreadable(Kind.TOO_LARGE);
    }

    private Path file() {
        return folder.resolve("items.xls");
    }

    private void saveList() throws IOException {
        save(book -> {
            Sheet sheet = book.createSheet();
            row(sheet, 0, "条码", "品名", "售价");
            IntStream.rangeClosed(1, 100).forEach(i -> row(sheet, i, i, "矿泉水" + i, 2.5));
        });
    }

    private void saveEncrypted(String password) throws IOException {
        Biff8EncryptionKey.setCurrentUserPassword(password);
        try {
            save(book -> {
                Sheet sheet = book.createSheet();
                row(sheet, 0, "条码", "品名", "售价");
                row(sheet, 1, "1", "牛奶", 3.5);
            });
        } finally {
            Biff8EncryptionKey.setCurrentUserPassword(null);
        }
    }

    private void save(Consumer<HSSFWorkbook> content) throws IOException {
        try (HSSFWorkbook book = new HSSFWorkbook();
                OutputStream out = Files.newOutputStream(file())) {
            content.accept(book);
            book.write(out);
        }
    }

    private static Row row(Sheet sheet, int index, Object... values) {
        Row row = sheet.createRow(index);
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof Number number) {
                row.createCell(i).setCellValue(number.doubleValue());
            } else {
                row.createCell(i).setCellValue(values[i].toString());
            }
        }
        return row;
    }

    private static void format(Cell cell, String code) {
        var book = cell.getSheet().getWorkbook();
        CellStyle style = book.createCellStyle();
        style.setDataFormat(book.createDataFormat().getFormat(code));
        cell.setCellStyle(style);
    }

    /// Saves a compound file with one stream.
    private void wrap(String stream, byte[] content) throws IOException {
        try (POIFSFileSystem container = new POIFSFileSystem();
                OutputStream out = Files.newOutputStream(file())) {
            container.createDocument(new ByteArrayInputStream(content), stream);
            container.writeFilesystem(out);
        }
    }

    private static byte[] label(int row, int column, String text, Charset encoding) {
        byte[] bytes = text.getBytes(encoding);
        return record(0x0204, row, column, 0, bytes.length, bytes);
    }

    /// Returns a record. An integer takes two bytes.
    private static byte[] record(int type, Object... fields) {
        ByteBuffer bytes = ByteBuffer.allocate(100).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(type);
        for (Object field : fields) {
            switch (field) {
                case Integer whole -> bytes.putShort(whole.shortValue());
                case Double number -> bytes.putDouble(number);
                default -> bytes.put((byte[]) field);
            }
        }
        bytes.putShort(2, (short) (bytes.position() - 4));
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private static byte[] join(byte[]... records) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(records).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private void assertUnreadable(Kind kind) {
        assertThatExceptionOfType(UnreadableTable.class)
                .isThrownBy(this::rows)
                .satisfies(unreadable -> assertThat(unreadable.kind()).isEqualTo(kind));
    }

    private List<String> rows() throws IOException {
        return rows(GOODS, ReadOptions.in("CN"));
    }

    private List<String> rows(Columns columns, ReadOptions options) throws IOException {
        return rows(file(), columns, options);
    }

    /// Returns each row as its number and its cells, or its flaw.
    static List<String> rows(Path file, Columns columns, ReadOptions options) throws IOException {
        List<String> rows = new ArrayList<>();
        try (Table table = Tables.open(file, columns, options)) {
            for (TableRow row = table.next(); row != null; row = table.next()) {
                rows.add(row.line() + " " + (row.flaw() == null ? String.join("|", row.cells()) : row.flaw()));
            }
        }
        return rows;
    }
}
