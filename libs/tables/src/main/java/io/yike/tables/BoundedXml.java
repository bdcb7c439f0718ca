package io.yike.tables;

import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.poi.util.XMLHelper;
import org.apache.poi.xssf.usermodel.XSSFRelation;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.XMLReader;
import org.xml.sax.helpers.AttributesImpl;
import org.xml.sax.helpers.XMLFilterImpl;

/// Parses a part of an `.xlsx` file, and limits what the parser and POI's handlers keep in memory: the text of one
/// element or cell, and the distinct names. A subclass sees each element before the content handler does.
abstract class BoundedXml extends XMLFilterImpl {

    private static final int MAX_BYTES_BETWEEN_TAGS = 1 << 20;
    private static final int MAX_CELL_LENGTH = 1 << 22;
    private static final int MAX_NAMES = 1_000;

    private final Set<String> names = new HashSet<>();
    private int bytesSinceTag;
    private int cellLength;

    /// Receives the start of an element, by its name without a prefix.
    abstract void begin(String element, Attributes attributes) throws UnreadableTable;

    /// Receives the end of an element, after the content handler.
    void end(String element) throws UnreadableTable {}

    /// Parses the part and closes it.
    final void read(InputStream part) throws IOException, SAXException, ParserConfigurationException {
        XMLReader parser = XMLHelper.newXMLReader();
        // The JDK counts each "&amp;" against these limits. POI's parser allows no other entities.
        parser.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
        parser.setProperty("jdk.xml.totalEntitySizeLimit", "0");
        setParent(parser);
        try (InputStream bytes = new ProxyInputStream(part) {
            @Override
            protected void afterRead(int count) throws UnreadableTable {
                bytesSinceTag += count;
                require(bytesSinceTag <= MAX_BYTES_BETWEEN_TAGS && cellLength <= MAX_CELL_LENGTH);
                require(names.size() <= MAX_NAMES);
            }
        }) {
            parse(new InputSource(bytes));
        }
    }

    private static void require(boolean isWithinLimit) throws UnreadableTable {
        if (!isWithinLimit) {
            throw new UnreadableTable(Kind.TOO_LARGE, "");
        }
    }

    /// Tells that the content handler has finished a cell or a shared string, and returns its length.
    final int endText() {
        int length = cellLength;
        cellLength = 0;
        return length;
    }

    /// POI's handlers know only the usual namespace, and not that of Strict Open XML.
    @Override
    public final void startElement(String uri, String element, String prefixed, Attributes attributes)
            throws SAXException {
        bytesSinceTag = 0;
        names.add(prefixed);
        for (int i = 0; i < attributes.getLength(); i++) {
            names.add(attributes.getQName(i));
        }
        try {
            begin(element, attributes);
        } catch (UnreadableTable unreadable) {
            throw new SAXException(unreadable);
        }
        // POI would reserve memory for as many shared strings as the attributes of "sst" announce.
        super.startElement(
                XSSFRelation.NS_SPREADSHEETML,
                element,
                prefixed,
                element.equals("sst") ? new AttributesImpl() : attributes);
    }

    @Override
    public final void endElement(String uri, String element, String prefixed) throws SAXException {
        super.endElement(XSSFRelation.NS_SPREADSHEETML, element, prefixed);
        try {
            end(element);
        } catch (UnreadableTable unreadable) {
            throw new SAXException(unreadable);
        }
    }

    @Override
    public void characters(char[] letters, int from, int length) throws SAXException {
        cellLength += length;
        super.characters(letters, from, length);
    }

    @Override
    public final void startPrefixMapping(String prefix, String uri) {
        names.add(prefix + ' ' + uri);
    }

    @Override
    public final void processingInstruction(String target, String data) {
        names.add(target);
    }
}
