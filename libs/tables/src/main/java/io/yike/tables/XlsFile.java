package io.yike.tables;

import io.yike.tables.UnreadableTable.Kind;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/// Opens an `.xls` file. Its records are either a stream in a compound file (MS-CFB), or the whole file, as Excel 2 to
/// 4 and many POS systems write it.
final class XlsFile {

    /// Excel 97 and later use the first name, and Excel 5 and 95 the second.
    private static final List<String> STREAMS = List.of("Workbook", "Book");

    /// The stream of a compound file that wraps an encrypted `.xlsx` file.
    private static final String ENCRYPTED_XLSX = "EncryptedPackage";

    private XlsFile() {}

    static Workbook readCompound(Path path, ReadOptions options) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            try (POIFSFileSystem file = new BoundedFileSystem(channel)) {
                DirectoryNode root = file.getRoot();
                for (String name : STREAMS) {
                    if (root.hasEntryCaseInsensitive(name)) {
                        return read(root.createDocumentInputStream(root.getEntryCaseInsensitive(name)), options);
                    }
                }
                throw new UnreadableTable(root.hasEntry(ENCRYPTED_XLSX) ? Kind.PROTECTED_WORKBOOK : Kind.NOT_TEXT, "");
            } catch (IOException | RuntimeException damaged) {
                throw Workbook.damaged(damaged);
            }
        }
    }

    static Workbook readBare(Path path, ReadOptions options) throws IOException {
        try {
            return read(Files.newInputStream(path), options);
        } catch (RuntimeException damaged) {
            throw Workbook.damaged(damaged);
        }
    }

    private static Workbook read(InputStream records, ReadOptions options) throws IOException {
        try (InputStream buffered = new RecordBuffer(records)) {
            return new XlsParser(buffered).read(options);
        }
    }

    /// POI asks before each record whether its header is available, which would be a system call each time.
    private static final class RecordBuffer extends BufferedInputStream {

        RecordBuffer(InputStream records) {
            super(records, 1 << 16);
        }

        @Override
        public synchronized int available() throws IOException {
            return count - pos >= XlsParser.RECORD_HEADER_BYTES ? count - pos : super.available();
        }
    }

    /// Limits the allocation table and the directory, which POI loads into memory when it opens a file.
    private static final class BoundedFileSystem extends POIFSFileSystem {

        /// The allocation table of a file of 64 MiB takes a quarter of this.
        private static final int MAX_INDEX_BYTES = 2 << 20;

        // POI's constructor calls getBlockAt, so an initialiser of these fields would run too late.
        private boolean isOpen;
        private int indexBytes;

        BoundedFileSystem(FileChannel channel) throws IOException {
            super(channel, true);
            isOpen = true;
        }

        @Override
        protected ByteBuffer getBlockAt(int offset) throws IOException {
            if (!isOpen) {
                indexBytes += getBigBlockSize();
                if (indexBytes > MAX_INDEX_BYTES) {
                    throw new UncheckedIOException(new UnreadableTable(Kind.TOO_LARGE, ""));
                }
            }
            return super.getBlockAt(offset);
        }
    }
}
