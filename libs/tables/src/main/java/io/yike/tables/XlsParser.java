package io.yike.tables;

import io.yike.tables.PackedWorkbook.Grid;
import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.poi.EncryptedDocumentException;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CodepageRecord;
import org.apache.poi.hssf.record.ContinueRecord;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FilePassRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.hssf.record.common.UnicodeString;
import org.apache.poi.poifs.crypt.Decryptor;
import org.apache.poi.poifs.crypt.EncryptionInfo;
import org.apache.poi.util.LittleEndian;

/// Reads the records of an `.xls` file (MS-XLS) in one pass: first the workbook's sheet list, formats and shared
/// strings, then each sheet. Records without cell values, such as pictures, are skipped unparsed. POI's own event API
/// would parse them all, and keep each shared string as several objects.
final class XlsParser {

    private static final int EXCEL_97 = 0x0600;
    static final int RECORD_HEADER_BYTES = 4;

    private final InputStream bytes;
    private final PackedWorkbook workbook = new PackedWorkbook();
    private final CellStyles styles = new CellStyles();
    private final XlsTexts texts = new XlsTexts();
    private final List<ListedSheet> sheets = new ArrayList<>();
    private RecordInputStream records;

    /// The bytes up to the end of the current record. Only valid before the first continued record.
    private int position;

    /// An entry of the sheet list.
    ///
    /// @param position where the sheet's records begin
    private record ListedSheet(String name, int position, boolean isVisible, Grid grid) {}

    XlsParser(InputStream bytes) {
        this.bytes = bytes;
        this.records = new RecordInputStream(bytes);
    }

    Workbook read(ReadOptions options) throws IOException {
        if (!isBeginning(nextRecord())) {
            throw new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
        }
        int sid = records.getSid();
        int version = records.readUShort();
        if (sid == BOFRecord.sid && version == EXCEL_97) {
            texts.useUnicode();
        }
        switch (records.readUShort()) {
            case BOFRecord.TYPE_WORKBOOK -> readWorkbook();
            case BOFRecord.TYPE_WORKSHEET -> {
                sheets.add(new ListedSheet("", 0, true, workbook.newGrid()));
                readSheet(sheets.getFirst().grid(), true);
            }
            case BOFRecord.TYPE_WORKSPACE_FILE -> throw new UnreadableTable(Kind.OLD_WORKBOOK, "");
            default -> throw new UnreadableTable(Kind.NOT_TEXT, "");
        }
        if (!texts.isUnicode()) {
            workbook.decodeAs(texts.encoding(options));
        }
        for (ListedSheet sheet : sheets) {
            if (sheet.isVisible()) {
                workbook.add(sheet.name(), sheet.grid());
            }
        }
        return workbook;
    }

    private void readWorkbook() throws IOException {
        for (int sid = nextRecord(); sid != EOFRecord.sid; sid = nextRecord()) {
            switch (sid) {
                case BoundSheetRecord.sid -> listSheet();
                case SSTRecord.sid -> readSharedTexts();
                default -> readSetting(sid);
            }
        }
        List<ListedSheet> inFileOrder = new ArrayList<>(sheets);
        inFileOrder.sort(Comparator.comparingInt(ListedSheet::position));
        for (ListedSheet sheet : inFileOrder) {
            int sid = nextRecord();
            while (!isBeginning(sid)) {
                sid = nextRecord();
            }
            records.readUShort();
            readSheet(sheet.grid(), records.readUShort() == BOFRecord.TYPE_WORKSHEET && sheet.isVisible());
        }
    }

    private void listSheet() throws UnreadableTable {
        // The position is never encrypted.
        byte[] start = new byte[Integer.BYTES];
        records.readPlain(start, 0, start.length);
        boolean isVisible = (records.readUShort() & 0x03) == 0;
        String name = texts.read(records, records.readUByte());
        sheets.add(new ListedSheet(name, LittleEndian.getInt(start), isVisible, workbook.newGrid()));
    }

    /// Reads the shared strings. Some programs declare more than they write.
    private void readSharedTexts() throws UnreadableTable {
        records.readInt();
        for (int left = records.readInt(); left > 0 && hasMoreData(); left--) {
            workbook.share(new UnicodeString(records).getString());
        }
    }

    private boolean hasMoreData() {
        return records.remaining() > 0 || (records.hasNextRecord() && records.getNextSid() == ContinueRecord.sid);
    }

    /// Reads a record that affects all cells. A file of one sheet has these records among its cells.
    private void readSetting(int sid) throws IOException {
        switch (sid) {
            case FilePassRecord.sid -> decrypt();
            case CodepageRecord.sid -> texts.declareCodePage(records.readUShort());
            case DateWindow1904Record.sid -> {
                if (records.readUShort() == 1) {
                    styles.countFrom1904();
                }
            }
            case FormatRecord.sid -> styles.defineFormat(String.valueOf(records.readUShort()), texts.format(records));
            case ExtendedFormatRecord.sid -> {
                records.readUShort();
                styles.addStyle(String.valueOf(records.readUShort()));
            }
            default -> {}
        }
    }

    /// Excel encrypts a workbook that is only protected against changes with a fixed password, and opens it without
    /// asking.
    private void decrypt() throws UnreadableTable {
        try {
            if (texts.isUnicode() && !records.isEncrypted()) {
                EncryptionInfo encryption = new FilePassRecord(records).getEncryptionInfo();
                if (encryption.getDecryptor().verifyPassword(Decryptor.DEFAULT_PASSWORD)) {
                    records.readRemainder();
                    records = new RecordInputStream(bytes, encryption, position);
                    return;
                }
            }
        } catch (GeneralSecurityException | EncryptedDocumentException unsupported) {
            UnreadableTable unreadable = new UnreadableTable(Kind.PROTECTED_WORKBOOK, "");
            unreadable.initCause(unsupported);
            throw unreadable;
        }
        throw new UnreadableTable(Kind.PROTECTED_WORKBOOK, "");
    }

    /// Reads up to the sheet's end. An embedded chart has its own beginning and end, and cells that are not the
    /// sheet's.
    private void readSheet(Grid grid, boolean keepsCells) throws IOException {
        XlsCells cells = new XlsCells(grid, texts, styles, records.getSid() == BOFRecord.biff2_sid);
        int depth = 1;
        while (depth > 0) {
            int sid = nextRecord();
            if (isBeginning(sid)) {
                depth++;
            } else if (sid == EOFRecord.sid) {
                depth--;
            } else if (depth == 1 && keepsCells && !cells.read(records)) {
                readSetting(sid);
            }
        }
    }

    /// Skips the rest of the current record, and returns the type of the next one.
    ///
    /// @throws UnreadableTable if the file is truncated
    private int nextRecord() throws UnreadableTable {
        records.readRemainder();
        if (!records.hasNextRecord()) {
            throw new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
        }
        records.nextRecord();
        position += RECORD_HEADER_BYTES + records.remaining();
        return records.getSid();
    }

    private static boolean isBeginning(int sid) {
        return sid == BOFRecord.sid
                || sid == BOFRecord.biff4_sid
                || sid == BOFRecord.biff3_sid
                || sid == BOFRecord.biff2_sid;
    }
}
