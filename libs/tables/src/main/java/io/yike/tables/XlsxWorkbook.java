package io.yike.tables;

import io.yike.tables.MergedRecords.Span;
import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/// Reads an `.xlsx` file (ECMA-376), which is a ZIP of XML files. Sheets are streamed.
final class XlsxWorkbook implements Workbook {

    /// The limit on uncompressed content. A full sheet of 1,048,576 rows with 20 cells takes about half of it.
    private static final long MAX_CONTENT_BYTES = 2L << 30;

    /// A small file has a lower limit, so that it cannot cost seconds. Each pass over a sheet counts.
    private static final long CONTENT_BYTES_OF_ANY_FILE = 32L << 20;

    private static final long CONTENT_BYTES_PER_BYTE = 300;
    /// The size limit for the parts that list the other parts.
    private static final long MAX_INDEX_BYTES = 8L << 20;
    /// The limit on the number of sheets and other parts.
    private static final int MAX_PARTS = MAX_SHEETS;
    /// The maximum length of a shared string, twice what an Excel cell can hold.
    private static final int MAX_TEXT_LENGTH = 1 << 16;

    /// A cell range such as `B3:B12`.
    private static final Pattern CORNERS = Pattern.compile("([A-Z]{1,3})([0-9]{1,7}):[A-Z]{1,3}([0-9]{1,7})");

    /// Matches a workbook's escape for a control character, such as `_x000D_` for a carriage return.
    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

    private final ZipFile zip;
    private final CellStyles styles = new CellStyles();
    private final BoundedXml index = new BoundedXml(MAX_INDEX_BYTES);
    private final BoundedXml content;
    private final SharedTexts texts = new SharedTexts();
    private final List<Sheet> sheets = new ArrayList<>();

    private XlsxWorkbook(ZipFile zip, long fileBytes) {
        this.zip = zip;
        content = new BoundedXml(
                Math.min(MAX_CONTENT_BYTES, CONTENT_BYTES_OF_ANY_FILE + CONTENT_BYTES_PER_BYTE * fileBytes));
    }

    static Workbook open(Path file) throws IOException {
        ZipFile zip;
        try {
            zip = new ZipFile(file.toFile());
        } catch (ZipException damaged) {
            throw Workbook.damaged(damaged);
        }
        XlsxWorkbook workbook = new XlsxWorkbook(zip, file.toFile().length());
        try {
            workbook.readParts();
            return workbook;
        } catch (XMLStreamException | ZipException | RuntimeException damaged) {
            zip.close();
            throw Workbook.damaged(damaged);
        } catch (IOException failure) {
            zip.close();
            throw failure;
        }
    }

    @Override
    public List<Sheet> sheets() {
        return Collections.unmodifiableList(sheets);
    }

    private Records records(String part, boolean isForm) throws IOException {
        try {
            Records rows = new SheetRecords(content.open(bytes(part)), texts, styles);
            return isForm ? new MergedRecords(rows, spans(part)) : rows;
        } catch (XMLStreamException | ZipException | RuntimeException damaged) {
            throw Workbook.damaged(damaged);
        }
    }

    /// Reads the merged ranges in a separate pass, because they follow the rows in the XML.
    private List<Span> spans(String part) throws IOException, XMLStreamException {
        List<Span> spans = new ArrayList<>();
        try (BoundedXml.Part xml = content.open(bytes(part))) {
            while (spans.size() < MAX_MERGED_RANGES && toElement(xml, "mergeCell")) {
                Matcher corners = CORNERS.matcher(String.valueOf(xml.getAttributeValue(null, "ref")));
                if (corners.matches()) {
                    String first = String.valueOf(corners.group(1));
                    spans.add(new Span(
                            Long.parseLong(String.valueOf(corners.group(2))),
                            Long.parseLong(String.valueOf(corners.group(3))),
                            SheetRecords.column(first)));
                }
            }
        }
        return spans;
    }

    private void readParts() throws IOException, XMLStreamException {
        String main = zip.stream()
                .map(ZipEntry::getName)
                .filter(name -> name.toLowerCase(Locale.ROOT).endsWith("workbook.xml"))
                .findFirst()
                .orElseThrow(() -> new UnreadableTable(Kind.DAMAGED_WORKBOOK, ""));
        String folder = main.substring(0, main.lastIndexOf('/') + 1);
        Map<String, String> parts = new HashMap<>();
        int partCount = 0;
        try (BoundedXml.Part relations =
                index.open(bytes(folder + "_rels/" + main.substring(folder.length()) + ".rels"))) {
            while (toElement(relations, "Relationship")) {
                partCount = countPart(partCount);
                String target = Objects.requireNonNullElse(relations.getAttributeValue(null, "Target"), "");
                String part = target.startsWith("/") ? target.substring(1) : folder + target;
                parts.put(String.valueOf(relations.getAttributeValue(null, "Id")), part);
                String type = String.valueOf(relations.getAttributeValue(null, "Type"));
                if (type.endsWith("/sharedStrings")) {
                    readTexts(part);
                } else if (type.endsWith("/styles") && zip.getEntry(part) != null) {
                    try (BoundedXml.Part xml = content.open(bytes(part))) {
                        styles.read(xml);
                    }
                }
            }
        }
        try (BoundedXml.Part workbook = index.open(bytes(main))) {
            while (toElement(workbook, "sheet", "workbookPr")) {
                if (workbook.getLocalName().equals("workbookPr")) {
                    String is1904 = workbook.getAttributeValue(null, "date1904");
                    if ("1".equals(is1904) || "true".equals(is1904)) {
                        styles.countFrom1904();
                    }
                    continue;
                }
                partCount = countPart(partCount);
                String part = parts.get(String.valueOf(relation(workbook)));
                String state = Objects.requireNonNullElse(workbook.getAttributeValue(null, "state"), "visible");
                if (part != null && state.equals("visible")) {
                    sheets.add(new Sheet(
                            String.valueOf(workbook.getAttributeValue(null, "name")), isForm -> records(part, isForm)));
                }
            }
        }
    }

    private static int countPart(int partCount) throws UnreadableTable {
        if (partCount == MAX_PARTS) {
            throw new UnreadableTable(Kind.TOO_LARGE, "");
        }
        return partCount + 1;
    }

    private static @Nullable String relation(XMLStreamReader sheet) {
        for (int i = 0; i < sheet.getAttributeCount(); i++) {
            if (sheet.getAttributeLocalName(i).equals("id")) {
                return sheet.getAttributeValue(i);
            }
        }
        return null;
    }

    private void readTexts(String part) throws IOException, XMLStreamException {
        try (BoundedXml.Part xml = content.open(bytes(part))) {
            readTexts(xml);
        }
    }

    /// Reads the shared strings. A string may consist of runs with different fonts; phonetic hints are skipped.
    private void readTexts(XMLStreamReader xml) throws IOException, XMLStreamException {
        StringBuilder text = new StringBuilder();
        boolean isPronunciation = false;
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                switch (xml.getLocalName()) {
                    case "si" -> text.setLength(0);
                    case "rPh" -> isPronunciation = true;
                    case "t" -> {
                        String part = text(xml);
                        text.append(isPronunciation ? "" : part);
                        if (text.length() > MAX_TEXT_LENGTH) {
                            throw new UnreadableTable(Kind.TOO_LARGE, "");
                        }
                    }
                    default -> {}
                }
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                if (xml.getLocalName().equals("rPh")) {
                    isPronunciation = false;
                } else if (xml.getLocalName().equals("si")) {
                    texts.add(unescaped(text.toString()));
                }
            }
        }
    }

    static String unescaped(String text) {
        return text.contains("_x")
                ? ESCAPE.matcher(text)
                        .replaceAll(escape -> Matcher.quoteReplacement(
                                String.valueOf((char) Integer.parseInt(String.valueOf(escape.group(1)), 16))))
                : text;
    }

    /// Reads the current element's text without phonetic hints, and truncates overlong text.
    static String text(XMLStreamReader xml) throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        boolean isPronunciation = false;
        for (int depth = 1; depth > 0; ) {
            int event = xml.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                depth++;
                isPronunciation |= xml.getLocalName().equals("rPh");
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                depth--;
                isPronunciation &= !xml.getLocalName().equals("rPh");
            } else if (!isPronunciation && xml.hasText() && text.length() <= SheetRecords.MAX_ROW_LENGTH) {
                text.append(xml.getText());
            }
        }
        return text.toString();
    }

    private static boolean toElement(XMLStreamReader xml, String... names) throws XMLStreamException {
        List<String> wantedNames = List.of(names);
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.START_ELEMENT && wantedNames.contains(xml.getLocalName())) {
                return true;
            }
        }
        return false;
    }

    private InputStream bytes(String part) throws IOException {
        ZipEntry entry = zip.getEntry(part);
        if (entry == null) {
            entry = zip.stream()
                    .filter(other -> other.getName().equalsIgnoreCase(part))
                    .findFirst()
                    .orElseThrow(() -> new UnreadableTable(Kind.DAMAGED_WORKBOOK, ""));
        }
        return Objects.requireNonNull(zip.getInputStream(entry));
    }

    @Override
    public void close() throws IOException {
        texts.release();
        zip.close();
    }
}
