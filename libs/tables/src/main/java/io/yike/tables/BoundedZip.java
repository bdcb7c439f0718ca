package io.yike.tables;

import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.poi.openxml4j.util.ZipFileZipEntrySource;

/// The parts of an `.xlsx` file, with limits on how far they expand. POI's own limits are the same for the whole JVM,
/// and would let the parts that it loads whole take gigabytes.
final class BoundedZip extends ZipFileZipEntrySource {

    /// A list may have a picture for each item.
    private static final int MAX_PARTS = 50_000;

    /// A full sheet of 1,048,576 rows with 20 cells takes about half of this.
    private static final long MAX_CONTENT_BYTES = 2L << 30;

    /// A small file has a lower limit, so that it cannot cost seconds.
    private static final long CONTENT_BYTES_OF_ANY_FILE = 32L << 20;

    private static final long CONTENT_BYTES_PER_BYTE = 300;

    /// The limit for the parts that list the other parts.
    private static final long MAX_INDEX_BYTES = 2L << 20;

    private static final Pattern INDEX = Pattern.compile(".*\\.rels|\\[content_types]\\.xml");

    /// POI would load or check these parts, although they have no cells.
    private static final Pattern UNUSED =
            Pattern.compile("docprops/.*|__macosx/.*|.+/.+/_rels/.*|.*(?<!\\.xml|\\.rels)");

    private long contentBytesLeft;
    private long indexBytesLeft = MAX_INDEX_BYTES;

    private BoundedZip(Path file) throws IOException {
        super(ZipFile.builder().setPath(file).get());
        contentBytesLeft =
                Math.min(MAX_CONTENT_BYTES, CONTENT_BYTES_OF_ANY_FILE + CONTENT_BYTES_PER_BYTE * Files.size(file));
    }

    static BoundedZip open(Path file) throws IOException {
        // The JDK counts the parts without making objects of them.
        try (java.util.zip.ZipFile parts = new java.util.zip.ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            if (parts.getEntry("mimetype") != null && parts.getEntry("content.xml") != null) {
                throw new UnreadableTable(Kind.OPEN_DOCUMENT, "");
            }
            if (parts.size() > MAX_PARTS) {
                throw new UnreadableTable(Kind.TOO_LARGE, "");
            }
        }
        return new BoundedZip(file);
    }

    @Override
    public Enumeration<? extends ZipArchiveEntry> getEntries() {
        return Collections.enumeration(Collections.list(super.getEntries()).stream()
                .filter(entry -> !matches(UNUSED, entry))
                .toList());
    }

    @Override
    public InputStream getInputStream(ZipArchiveEntry entry) throws IOException {
        boolean isIndex = matches(INDEX, entry);
        return new ProxyInputStream(super.getInputStream(entry)) {
            @Override
            protected void afterRead(int count) throws UnreadableTable {
                contentBytesLeft -= count;
                indexBytesLeft -= isIndex ? count : 0;
                if (contentBytesLeft < 0 || indexBytesLeft < 0) {
                    throw new UnreadableTable(Kind.TOO_LARGE, "");
                }
            }
        };
    }

    private static boolean matches(Pattern names, ZipArchiveEntry entry) {
        return names.matcher(entry.getName().replace('\\', '/').toLowerCase(Locale.ROOT))
                .matches();
    }
}
