package io.yike.tables;

import io.yike.tables.PackedWorkbook.Grid;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.MergeCellsRecord;
import org.apache.poi.hssf.record.MulRKRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.OldFormulaRecord;
import org.apache.poi.hssf.record.OldLabelRecord;
import org.apache.poi.hssf.record.OldStringRecord;
import org.apache.poi.hssf.record.RKRecord;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.hssf.util.RKUtil;
import org.apache.poi.ss.usermodel.FormulaError;
import org.apache.poi.ss.util.CellRangeAddress;

/// Reads the cell records of one sheet of an `.xls` file. A formula gives its stored result.
final class XlsCells {

    // POI has no classes for these records.
    private static final int EXCEL_2_INTEGER = 0x0002;
    private static final int EXCEL_2_NUMBER = 0x0003;
    private static final int EXCEL_2_BOOLEAN = 0x0005;
    private static final int RICH_LABEL = 0x00D6;

    /// The bytes of a number with its style in a record of several numbers.
    private static final int STYLED_NUMBER_BYTES = 6;

    /// The high bits of a formula's result that is not a number. The lowest byte then has its type.
    private static final int NOT_A_NUMBER = 0xFFFF;

    private static final int BOOLEAN_RESULT = 1;
    private static final int ERROR_RESULT = 2;

    private final Grid grid;
    private final XlsTexts texts;
    private final CellStyles styles;
    private final boolean isExcel2;

    // The last cell. A formula's text follows in a record without an address.
    private int row;
    private int column;
    private int style;

    XlsCells(Grid grid, XlsTexts texts, CellStyles styles, boolean isExcel2) {
        this.isExcel2 = isExcel2;
        this.grid = grid;
        this.texts = texts;
        this.styles = styles;
    }

    /// Reads the current record, or returns false if it is not about cells.
    boolean read(RecordInputStream record) throws UnreadableTable {
        switch ((int) record.getSid()) {
            case LabelSSTRecord.sid -> {
                int index = cell(record).readInt();
                grid.sharedText(row, column, index);
            }
            case LabelRecord.sid, RICH_LABEL ->
                text(texts.read(record, cell(record).readUShort()));
            case NumberRecord.sid -> number(cell(record).readDouble());
            case RKRecord.sid -> number(RKUtil.decodeNumber(cell(record).readInt()));
            case MulRKRecord.sid -> numbers(record);
            case BoolErrRecord.sid -> flag(cell(record).readUByte(), record.readUByte() != 0);
            case FormulaRecord.sid, OldFormulaRecord.biff3_sid, OldFormulaRecord.biff4_sid -> formula(record);
            case StringRecord.sid -> text(texts.read(record, record.readUShort()));
            case MergeCellsRecord.sid -> merges(record);
            case OldLabelRecord.biff2_sid ->
                text(texts.read(record, excel2Cell(record).readUByte()));
            case OldStringRecord.biff2_sid -> text(texts.read(record, record.readUByte()));
            case EXCEL_2_INTEGER -> number(excel2Cell(record).readUShort());
            case EXCEL_2_NUMBER -> number(excel2Cell(record).readDouble());
            case EXCEL_2_BOOLEAN -> flag(excel2Cell(record).readUByte(), record.readUByte() != 0);
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Reads a cell's address and style, and returns the record at its value.
    private RecordInputStream cell(RecordInputStream record) {
        row = record.readUShort();
        column = record.readUShort();
        style = record.readUShort();
        return record;
    }

    /// Excel 2 has three bytes of attributes in place of the style.
    private RecordInputStream excel2Cell(RecordInputStream record) {
        cell(record).readUByte();
        style = -1;
        return record;
    }

    private void text(String text) throws UnreadableTable {
        grid.text(row, column, text);
    }

    private void number(double value) throws UnreadableTable {
        if (!Double.isFinite(value)) {
            text(FormulaError.NUM.getString());
            return;
        }
        styles.put(grid, row, column, style, Double.toString(value));
    }

    private void numbers(RecordInputStream record) throws UnreadableTable {
        row = record.readUShort();
        for (column = record.readUShort(); record.remaining() >= STYLED_NUMBER_BYTES; column++) {
            style = record.readUShort();
            number(RKUtil.decodeNumber(record.readInt()));
        }
    }

    private void flag(int value, boolean isError) throws UnreadableTable {
        if (isError) {
            text((FormulaError.isValidCode(value) ? FormulaError.forInt(value) : FormulaError.NA).getString());
        } else {
            text(String.valueOf(value != 0));
        }
    }

    private void formula(RecordInputStream record) throws UnreadableTable {
        long result = (isExcel2 ? excel2Cell(record) : cell(record)).readLong();
        int type = (int) result & 0xFF;
        if (result >>> 48 != NOT_A_NUMBER) {
            number(Double.longBitsToDouble(result));
        } else if (type == BOOLEAN_RESULT || type == ERROR_RESULT) {
            flag((int) (result >>> 16) & 0xFF, type == ERROR_RESULT);
        }
    }

    private void merges(RecordInputStream record) {
        for (int left = record.readUShort(); left > 0 && record.remaining() > 0; left--) {
            CellRangeAddress range = new CellRangeAddress(record);
            grid.merge(range.getFirstRow(), range.getLastRow(), range.getFirstColumn());
        }
    }
}
