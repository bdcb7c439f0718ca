package io.yike.tables;

import io.yike.tables.PackedWorkbook.Grid;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.poi.ss.usermodel.Comment;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.xssf.eventusermodel.XSSFSheetXMLHandler;
import org.apache.poi.xssf.eventusermodel.XSSFSheetXMLHandler.SheetContentsHandler;
import org.apache.poi.xssf.model.SharedStrings;
import org.apache.poi.xssf.usermodel.XSSFRichTextString;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;

/// Fills a grid with the cells that POI reads from a sheet. POI reports only a cell's stored value, so this class takes
/// its type, style and formula, and the merged ranges, from the XML.
final class XlsxSheet extends BoundedXml implements SheetContentsHandler {

    /// Matches the formula of a column's total. Imports skip rows of totals, so it needs no result.
    private static final Pattern TOTAL = Pattern.compile(
            "=?(?:SUBTOTAL\\(.*|(?:SUM|AVERAGE|COUNTA?|MIN|MAX)\\(\\$?([A-Z]+)\\$?[0-9]+:\\$?\\1\\$?[0-9]+\\))");

    private static final int LONGEST_TOTAL = 1_000;

    private final Grid grid;
    private final CellStyles styles;

    /// A program that cannot calculate may store 0 for each formula, and ask the spreadsheet to calculate on opening.
    private final boolean calculatesOnOpening;

    // The current cell.
    private int row = -1;
    private int column;
    private String type = "";
    private int style;
    private String value = "";
    private @Nullable StringBuilder formula;
    private boolean hasResult;
    private boolean isInValue;
    private boolean isInFormula;
    private boolean isInPronunciation;

    private XlsxSheet(Grid grid, CellStyles styles, boolean calculatesOnOpening) {
        this.grid = grid;
        this.styles = styles;
        this.calculatesOnOpening = calculatesOnOpening;
    }

    static BoundedXml filling(Grid grid, SharedStrings texts, CellStyles styles, boolean calculatesOnOpening) {
        XlsxSheet sheet = new XlsxSheet(grid, styles, calculatesOnOpening);
        sheet.setContentHandler(new XSSFSheetXMLHandler(null, texts, sheet, false));
        return sheet;
    }

    @Override
    public void startRow(int index) {
        row = Math.max(row + 1, index);
        column = -1;
    }

    @Override
    public void endRow(int index) {}

    @Override
    public void cell(@Nullable String address, @Nullable String stored, @Nullable Comment comment) {
        endText();
        value = Objects.requireNonNullElse(stored, "");
        hasResult = !value.isBlank() || type.equals("str");
    }

    @Override
    void begin(String element, Attributes attributes) {
        isInValue = element.equals("v") || element.equals("t");
        switch (element) {
            case "c" -> beginCell(attributes);
            case "f" -> {
                formula = new StringBuilder();
                isInFormula = true;
            }
            case "rPh" -> isInPronunciation = true;
            case "mergeCell" -> {
                CellRangeAddress range = CellRangeAddress.valueOf(attributes.getValue("ref"));
                grid.merge(range.getFirstRow(), range.getLastRow(), range.getFirstColumn());
            }
            default -> {}
        }
    }

    private void beginCell(Attributes attributes) {
        String address = attributes.getValue("r");
        String styleIndex = attributes.getValue("s");
        column = address == null ? column + 1 : new CellAddress(address).getColumn();
        type = Objects.requireNonNullElse(attributes.getValue("t"), "n");
        style = styleIndex == null || styleIndex.isEmpty() ? 0 : Integer.parseInt(styleIndex);
        value = "";
        formula = null;
        hasResult = false;
    }

    @Override
    public void characters(char[] letters, int from, int length) throws SAXException {
        if (isInFormula && formula != null && formula.length() < LONGEST_TOTAL) {
            formula.append(letters, from, length);
        }
        if (isInValue && !isInPronunciation) {
            // POI takes anything but 0 for true.
            boolean isFalse = type.equals("b") && length > 0 && letters[from] == 'f';
            super.characters(isFalse ? new char[] {'0'} : letters, isFalse ? 0 : from, isFalse ? 1 : length);
        }
    }

    @Override
    void end(String element) throws UnreadableTable {
        isInFormula = false;
        isInValue = false;
        isInPronunciation &= !element.equals("rPh");
        if (!element.equals("c")) {
            return;
        }
        if (formula != null && (!hasResult || (calculatesOnOpening && value.equals("0")))) {
            if (!TOTAL.matcher(formula).matches()) {
                grid.uncalculated(row, column);
            }
        } else if (!value.isBlank()) {
            switch (type) {
                case "n" -> styles.put(grid, row, column, style, value.strip());
                case "b" -> grid.text(row, column, value.toLowerCase(Locale.ROOT));
                case "e" -> grid.text(row, column, value.replace("ERROR:", ""));
                case "str" -> grid.text(row, column, new XSSFRichTextString(value).getString());
                default -> grid.text(row, column, value);
            }
        }
    }
}
