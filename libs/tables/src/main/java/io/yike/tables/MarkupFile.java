package io.yike.tables;

import io.yike.tables.PackedWorkbook.Grid;
import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/// Reads the two kinds of markup that POS systems save as `.xls`: an HTML page, and an XML Spreadsheet 2003. As in
/// Excel, all tables of a page form one sheet, because the headings are often a table of their own.
final class MarkupFile {

    private static final Pattern XML_SPREADSHEET = Pattern.compile("<(?:\\w{1,20}:)?Workbook[\\s>]");
    private static final Pattern CHARSET =
            Pattern.compile("(?:charset|encoding)\\s{0,9}=[\\s\"']{0,9}(\\w[\\w-]{0,40})", Pattern.CASE_INSENSITIVE);
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{0,20}\\.?[0-9]{1,20}(?:[Ee][+-]?[0-9]{1,3})?");
    private static final Pattern WHOLE = Pattern.compile("[0-9]{1,7}");
    private static final Pattern TIME_OR_PERCENT = Pattern.compile("[0-9]{1,2}:[0-9]{2}.{0,9}|.{1,20}%");
    private static final Pattern LEADING_ZEROS = Pattern.compile("0[0-9]+");

    /// A merged cell ends with the group of its rows.
    private static final Set<String> ROW_GROUPS = Set.of("thead", "tbody", "tfoot");

    private static final int LONGEST_NAME = 255;
    private static final int HEAD_BYTES = 1 << 16;

    private final PackedWorkbook workbook = new PackedWorkbook();
    private final CellStyles styles = new CellStyles();
    private final Map<String, Integer> styleIndexes = new HashMap<>();

    // The current sheet.
    private Grid grid = workbook.newGrid();
    private boolean isVisible = true;
    private int row;

    /// For each column, the first row that no merged cell from above covers.
    private final int[] firstFreeRows = new int[PackedWorkbook.KEPT_COLUMNS];

    private MarkupFile() throws UnreadableTable {}

    /// Returns the options with the encoding that the file names, if it is markup. Templates name a Western one
    /// whatever the program writes.
    static ReadOptions withNamedEncoding(Path path, ReadOptions options) throws IOException {
        String head;
        try (InputStream bytes = Files.newInputStream(path)) {
            head = new String(bytes.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        }
        Matcher named = CHARSET.matcher(head);
        Charset declared = head.stripLeading().startsWith("<") && named.find()
                ? Charset.forName(String.valueOf(named.group(1)), null)
                : null;
        return declared == null || declared.name().matches("ISO-8859-1|windows-1252")
                ? options
                : options.declaring(declared);
    }

    /// Reads the file.
    ///
    /// @throws UnreadableTable if it has no table
    static Workbook read(Path path, Charset encoding, String beginning) throws IOException {
        MarkupFile file = new MarkupFile();
        boolean isXml = XML_SPREADSHEET.matcher(beginning).find();
        try (BoundedMarkup markup =
                new BoundedMarkup(TextFile.read(path, encoding), isXml ? Parser.xmlParser() : Parser.htmlParser())) {
            if (isXml) {
                file.readSpreadsheet(markup);
            } else {
                file.readPage(markup);
            }
        } catch (RuntimeException damaged) {
            throw Workbook.damaged(damaged);
        }
        return file.workbook;
    }

    private void readPage(BoundedMarkup markup) throws IOException {
        for (Element element = markup.next(); element != null; element = markup.next()) {
            if (element.nameIs("tr")) {
                readPageRow(element);
                markup.discardUpTo(element);
            } else if (ROW_GROUPS.contains(element.normalName())) {
                Arrays.fill(firstFreeRows, 0);
                grid.endMerges(row - 1);
            }
        }
        if (row == 0) {
            throw new UnreadableTable(Kind.WEB_PAGE, "");
        }
        workbook.add("", grid);
    }

    private void readPageRow(Element cells) throws UnreadableTable {
        int column = 0;
        for (Element cell : cells.children()) {
            if (!cell.nameIs("td") && !cell.nameIs("th")) {
                continue;
            }
            while (column < firstFreeRows.length && firstFreeRows[column] > row) {
                column++;
            }
            // Excel saves the exact value beside the shown one, which may be 6.90123E+12.
            String exact = cell.attr("x:num");
            String shown = cell.text();
            if (NUMBER.matcher(exact).matches()
                    && !TIME_OR_PERCENT.matcher(shown).matches()) {
                String number = CellStyles.number(exact);
                grid.number(row, column, number, LEADING_ZEROS.matcher(shown).matches() ? shown : number);
            } else {
                grid.text(row, column, shown);
            }
            int height = Math.max(1, whole(cell.attr("rowspan")));
            int end = Math.min(column + Math.max(1, whole(cell.attr("colspan"))), firstFreeRows.length);
            grid.merge(row, row + height - 1, column);
            Arrays.fill(firstFreeRows, column, end, row + height);
            column = end;
        }
        row++;
    }

    private void readSpreadsheet(BoundedMarkup markup) throws IOException {
        for (Element element = markup.next(); element != null; element = markup.next()) {
            switch (element.tag().localName()) {
                case "Style" -> readStyle(element);
                case "Row" -> readSpreadsheetRow(element);
                case "Visible" -> isVisible = !element.text().endsWith("Hidden");
                case "Worksheet" -> endSheet(Cells.cut(attribute(element, "Name"), LONGEST_NAME));
                default -> {
                    continue;
                }
            }
            markup.discardUpTo(element);
        }
        // The parser closes the elements of a truncated file without an error.
        if (!markup.lastLetters().contains("Workbook>")) {
            throw new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
        }
    }

    private void readStyle(Element style) {
        String id = attribute(style, "ID");
        for (Element format : style.children()) {
            if (format.tag().localName().equals("NumberFormat")
                    && id.length() <= LONGEST_NAME
                    && styleIndexes.size() < CellStyles.MAX_FORMATS
                    && styleIndexes.putIfAbsent(id, styleIndexes.size()) == null) {
                styles.defineFormat(id, attribute(format, "Format"));
                styles.addStyle(id);
            }
        }
    }

    private void readSpreadsheetRow(Element cells) throws UnreadableTable {
        row = Math.max(row, whole(attribute(cells, "Index")) - 1);
        int column = 0;
        for (Element cell : cells.children()) {
            column = Math.max(column, whole(attribute(cell, "Index")) - 1);
            for (Element data : cell.children()) {
                if (data.tag().localName().equals("Data")) {
                    readData(data, column, styleIndexes.getOrDefault(attribute(cell, "StyleID"), -1));
                }
            }
            grid.merge(row, row + whole(attribute(cell, "MergeDown")), column);
            column = Math.min(column + 1 + whole(attribute(cell, "MergeAcross")), PackedWorkbook.KEPT_COLUMNS);
        }
        row++;
    }

    private void readData(Element data, int column, int style) throws UnreadableTable {
        String type = attribute(data, "Type");
        String text = data.wholeText().strip();
        if (type.equals("Number") && NUMBER.matcher(text).matches()) {
            styles.put(grid, row, column, style, text);
        } else {
            grid.text(row, column, type.equals("Boolean") ? String.valueOf(text.equals("1")) : text);
        }
    }

    private void endSheet(String name) throws UnreadableTable {
        if (isVisible) {
            workbook.add(name, grid);
        }
        grid = workbook.newGrid();
        isVisible = true;
        row = 0;
    }

    private static String attribute(Element element, String name) {
        return element.hasAttr("ss:" + name) ? element.attr("ss:" + name) : element.attr(name);
    }

    /// Returns an attribute's count or position, or 0 if it has none.
    private static int whole(String value) {
        String digits = value.strip();
        return !digits.isEmpty() && WHOLE.matcher(digits).matches() ? Integer.parseInt(digits) : 0;
    }
}
