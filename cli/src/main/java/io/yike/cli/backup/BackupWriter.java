package io.yike.cli.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.json.JsonMapper;

/// Writes a backup: a ZIP file that only its owner can read, and that gets its name once it is complete on disk.
final class BackupWriter implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final Path target;
    private final Path unfinished;
    private final FileChannel channel;
    private final ZipOutputStream zip;
    private final Activity activity;
    private final Map<String, Manifest.Entry> entries = new TreeMap<>();

    /// Starts a temporary file beside the target, which must be an absolute path.
    BackupWriter(Path target, Activity activity) throws IOException {
        this.target = target;
        this.activity = activity;
        // Only the owner can read or write a new temporary file.
        this.unfinished = Files.createTempFile(target.resolveSibling(""), "." + target.getFileName(), ".part");
        this.channel = FileChannel.open(unfinished, StandardOpenOption.WRITE);
        this.zip = new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES));
        zip.setLevel(Deflater.BEST_SPEED);
    }

    /// Starts the next entry. Closing the stream ends it.
    OutputStream entry(String name) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        return new BufferedOutputStream(new EntryStream(name), BUFFER_BYTES);
    }

    Map<String, Manifest.Entry> entries() {
        return new TreeMap<>(entries);
    }

    void finish(Manifest manifest) throws IOException {
        zip.putNextEntry(new ZipEntry(Manifest.NAME));
        zip.write(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(manifest));
        zip.finish();
        zip.flush();
        channel.force(true);
        zip.close();
        Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
        CityFiles.sync(target.resolveSibling(""));
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private final class EntryStream extends OutputStream {

        private final String name;
        private final MessageDigest digest = DigestUtils.getSha256Digest();
        private long bytes;

        EntryStream(String name) {
            this.name = name;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] block, int offset, int length) throws IOException {
            activity.advance(length);
            digest.update(block, offset, length);
            zip.write(block, offset, length);
            bytes += length;
        }

        @Override
        public void close() throws IOException {
            zip.closeEntry();
            entries.put(name, new Manifest.Entry(bytes, HexFormat.of().formatHex(digest.digest())));
        }
    }
}
