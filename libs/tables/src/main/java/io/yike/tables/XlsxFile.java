package io.yike.tables;

import io.yike.memory.MemoryBudget;
import io.yike.tables.PackedWorkbook.Grid;
import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.poi.openxml4j.exceptions.OpenXML4JException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.xssf.eventusermodel.ReadOnlySharedStringsTable;
import org.apache.poi.xssf.eventusermodel.XSSFReader;
import org.apache.poi.xssf.usermodel.XSSFRelation;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;

/// Reads an `.xlsx` file with POI's streaming reader.
///
/// fastexcel-reader is smaller than POI, but its version 0.20.2 cannot read some real workbooks.
final class XlsxFile {

    /// The memory of a shared string beside its characters.
    private static final int BYTES_PER_TEXT = 56;

    private static final int LONGEST_NAME = 255;

    private final CellStyles styles = new CellStyles();
    private final MemoryBudget.Holding textMemory = MemoryBudget.holding();

    /// The names of the visible sheets, by the id of their part.
    private final Map<String, String> sheets = new LinkedHashMap<>();

    private boolean calculatesOnOpening;

    private XlsxFile() {}

    static Workbook read(Path path) throws IOException {
        XlsxFile file = new XlsxFile();
        try (BoundedZip zip = BoundedZip.open(path)) {
            return file.read(OPCPackage.open(zip));
        } catch (IOException
                | SAXException
                | ParserConfigurationException
                | OpenXML4JException
                | RuntimeException damaged) {
            throw Workbook.damaged(damaged);
        } finally {
            file.textMemory.release();
        }
    }

    private Workbook read(OPCPackage parts)
            throws IOException, SAXException, ParserConfigurationException, OpenXML4JException {
        XSSFReader reader = new XSSFReader(parts, true);
        new SheetList().read(reader.getWorkbookData());
        for (PackagePart part : parts.getPartsByContentType(XSSFRelation.STYLES.getContentType())) {
            new StyleList().read(part.getInputStream());
        }
        ReadOnlySharedStringsTable texts = new ReadOnlySharedStringsTable(InputStream.nullInputStream(), false);
        for (PackagePart part : parts.getPartsByContentType(XSSFRelation.SHARED_STRINGS.getContentType())) {
            new TextList(texts).read(part.getInputStream());
        }
        PackedWorkbook workbook = new PackedWorkbook();
        for (Map.Entry<String, String> sheet : sheets.entrySet()) {
            Grid grid = workbook.newGrid();
            XlsxSheet.filling(grid, texts, styles, calculatesOnOpening).read(reader.getSheet(sheet.getKey()));
            workbook.add(sheet.getValue(), grid);
        }
        return workbook;
    }

    private static String attribute(Attributes attributes, String name) {
        for (int i = 0; i < attributes.getLength(); i++) {
            if (attributes.getLocalName(i).equals(name)) {
                return Objects.requireNonNull(attributes.getValue(i));
            }
        }
        return "";
    }

    private static boolean isTrue(@Nullable String value) {
        return "1".equals(value) || "true".equals(value);
    }

    /// POI's own list of sheets does not say which are hidden.
    private final class SheetList extends BoundedXml {

        @Override
        void begin(String element, Attributes attributes) throws UnreadableTable {
            if (element.equals("workbookPr") && isTrue(attributes.getValue("date1904"))) {
                styles.countFrom1904();
            }
            calculatesOnOpening |= element.equals("calcPr") && isTrue(attributes.getValue("fullCalcOnLoad"));
            if (element.equals("sheet") && attribute(attributes, "state").matches("|visible")) {
                sheets.put(
                        Cells.cut(attribute(attributes, "id"), LONGEST_NAME),
                        Cells.cut(attribute(attributes, "name"), LONGEST_NAME));
            }
            if (sheets.size() > Workbook.MAX_SHEETS) {
                throw new UnreadableTable(Kind.TOO_LARGE, "");
            }
        }
    }

    /// POI's own table of styles would load all fonts and borders as a tree of objects.
    private final class StyleList extends BoundedXml {

        private boolean isOfCells;

        @Override
        void begin(String element, Attributes attributes) {
            String id = Cells.cut(attribute(attributes, "numFmtId"), LONGEST_NAME);
            isOfCells |= element.equals("cellXfs");
            if (element.equals("numFmt")) {
                styles.defineFormat(id, attribute(attributes, "formatCode"));
            } else if (element.equals("xf") && isOfCells) {
                styles.addStyle(id);
            }
        }

        @Override
        void end(String element) {
            isOfCells &= !element.equals("cellXfs");
        }
    }

    /// Counts the shared strings against the memory budget while POI collects them.
    private final class TextList extends BoundedXml {

        private boolean isInText;

        private TextList(ReadOnlySharedStringsTable texts) {
            setContentHandler(texts);
        }

        /// POI would store a text once for each string that encloses it.
        @Override
        void begin(String element, Attributes attributes) throws UnreadableTable {
            if (isInText && element.equals("si")) {
                throw new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
            }
            isInText |= element.equals("si");
        }

        @Override
        void end(String element) {
            if (element.equals("si")) {
                isInText = false;
                textMemory.add(BYTES_PER_TEXT + (long) Character.BYTES * endText());
            }
        }
    }
}
