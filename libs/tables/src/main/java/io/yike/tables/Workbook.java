package io.yike.tables;

import io.yike.tables.MergedRecords.Span;
import io.yike.tables.UnreadableTable.Kind;
import java.io.Closeable;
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

/// An `.xlsx` (ECMA-376): XML files in a ZIP, of which the sheets are read as a stream.
final class Workbook implements Closeable {

    /// A full sheet, 1,048,576 rows of 20 cells, has about half of it.
    private static final long MOST = 2L << 30;
    /// Of the parts that name the others.
    private static final long MOST_OF_INDEX = 8L << 20;
    /// Sheets and other parts.
    private static final int MOST_NAMED = 5_000;
    /// Twice what a cell can hold.
    private static final int MOST_LETTERS = 1 << 16;

    private static final int MOST_SPANS = 100_000;
    /// As in `B3:B12`.
    private static final Pattern CORNERS = Pattern.compile("([A-Z]{1,3})([0-9]{1,7}):[A-Z]{1,3}([0-9]{1,7})");

    /// XML cannot hold control characters, so a workbook writes a carriage return as `_x000D_`.
    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

    private final ZipFile zip;
    private final CellStyles styles = new CellStyles();
    private final BoundedXml index = new BoundedXml(MOST_OF_INDEX);
    private final BoundedXml content = new BoundedXml(MOST);
    private final SharedTexts texts = new SharedTexts();
    private final List<Sheet> sheets = new ArrayList<>();

    /// A sheet that people see.
    record Sheet(String name, String part) {}

    private Workbook(ZipFile zip) {
        this.zip = zip;
    }

    static Workbook open(Path file) throws IOException {
        ZipFile zip;
        try {
            zip = new ZipFile(file.toFile());
        } catch (ZipException damaged) {
            throw damaged(damaged);
        }
        Workbook workbook = new Workbook(zip);
        try {
            workbook.readParts();
            return workbook;
        } catch (XMLStreamException | ZipException | RuntimeException damaged) {
            zip.close();
            throw damaged(damaged);
        } catch (IOException failure) {
            zip.close();
            throw failure;
        }
    }

    List<Sheet> sheets() {
        return Collections.unmodifiableList(sheets);
    }

    /// Its rows.
    ///
    /// @param isForm whether a cell that is merged over several rows is meant for each of them
    Records records(Sheet sheet, boolean isForm) throws IOException {
        try {
            Records rows = new SheetRecords(content.open(bytes(sheet.part())), texts, styles);
            return isForm ? new MergedRecords(rows, spans(sheet)) : rows;
        } catch (XMLStreamException | ZipException | RuntimeException damaged) {
            throw damaged(damaged);
        }
    }

    /// They stand behind the rows.
    private List<Span> spans(Sheet sheet) throws IOException, XMLStreamException {
        List<Span> spans = new ArrayList<>();
        try (BoundedXml.Part xml = content.open(bytes(sheet.part()))) {
            while (spans.size() < MOST_SPANS && toElement(xml, "mergeCell")) {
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

    /// What went wrong below a parser: a file that is too large is told from one that is damaged.
    static IOException damaged(Exception cause) {
        for (Throwable deeper = cause; deeper != null; deeper = deeper.getCause()) {
            if (deeper instanceof UnreadableTable known) {
                return known;
            }
        }
        if (cause instanceof XMLStreamException parsing
                && parsing.getNestedException() instanceof UnreadableTable known) {
            return known;
        }
        UnreadableTable unreadable = new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
        unreadable.initCause(cause);
        return unreadable;
    }

    private void readParts() throws IOException, XMLStreamException {
        String main = zip.stream()
                .map(ZipEntry::getName)
                .filter(name -> name.toLowerCase(Locale.ROOT).endsWith("workbook.xml"))
                .findFirst()
                .orElseThrow(() -> new UnreadableTable(Kind.DAMAGED_WORKBOOK, ""));
        String folder = main.substring(0, main.lastIndexOf('/') + 1);
        Map<String, String> parts = new HashMap<>();
        int named = 0;
        try (BoundedXml.Part relations =
                index.open(bytes(folder + "_rels/" + main.substring(folder.length()) + ".rels"))) {
            while (toElement(relations, "Relationship")) {
                named = oneMore(named);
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
                named = oneMore(named);
                String part = parts.get(String.valueOf(relation(workbook)));
                String state = Objects.requireNonNullElse(workbook.getAttributeValue(null, "state"), "visible");
                if (part != null && state.equals("visible")) {
                    sheets.add(new Sheet(String.valueOf(workbook.getAttributeValue(null, "name")), part));
                }
            }
        }
    }

    private static int oneMore(int named) throws UnreadableTable {
        if (named == MOST_NAMED) {
            throw new UnreadableTable(Kind.TOO_LARGE, "");
        }
        return named + 1;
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

    /// A text may have parts, each with its own font; how it is pronounced is no part of it.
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
                        if (text.length() > MOST_LETTERS) {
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

    /// The text of the element in hand, without its pronunciation; beyond what a cell can hold, its beginning.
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
            } else if (!isPronunciation && xml.hasText() && text.length() <= TextRecords.LONGEST) {
                text.append(xml.getText());
            }
        }
        return text.toString();
    }

    private static boolean toElement(XMLStreamReader xml, String... names) throws XMLStreamException {
        List<String> wanted = List.of(names);
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.START_ELEMENT && wanted.contains(xml.getLocalName())) {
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
        zip.close();
    }
}
