package io.yike.cli.backup;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// A backup whose format is known and whose checksums have all been verified.
public final class BackupFile implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();
    private static final int LARGEST_MANIFEST = 16 << 20;

    private final ZipFile zip;
    private final Manifest manifest;
    private final Activity activity;

    private BackupFile(ZipFile zip, Manifest manifest, Activity activity) {
        this.zip = zip;
        this.manifest = manifest;
        this.activity = activity;
    }

    /// Opens a backup and verifies its checksums, which reads the whole file once.
    public static BackupFile open(Path file, Activity activity) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(file + " is not a readable file");
        }
        activity.begin("verifying " + file);
        try {
            var zip = new ZipFile(file.toFile());
            try {
                var backup = new BackupFile(zip, readManifest(file, zip), activity);
                backup.verify();
                return backup;
            } catch (IOException | RuntimeException e) {
                zip.close();
                throw e;
            }
        } catch (ZipException | EOFException | JacksonException e) {
            throw new IOException(
                    "%s is damaged or is not a Yike backup (%s); use another copy"
                            .formatted(
                                    file,
                                    String.valueOf(e.getMessage())
                                            .lines()
                                            .findFirst()
                                            .orElse("")),
                    e);
        }
    }

    public Manifest manifest() {
        return manifest;
    }

    InputStream read(String name) throws IOException {
        return new FilterInputStream(zip.getInputStream(entry(zip, name))) {
            @Override
            public int read(byte[] block, int offset, int length) throws IOException {
                int count = super.read(block, offset, length);
                activity.advance(Math.max(count, 0));
                return count;
            }
        };
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }

    private static Manifest readManifest(Path file, ZipFile zip) throws IOException {
        var entry = entry(zip, Manifest.NAME);
        byte[] bytes;
        try (var in = Objects.requireNonNull(zip.getInputStream(entry))) {
            bytes = in.readNBytes(LARGEST_MANIFEST);
        }
        var checksum = new CRC32();
        checksum.update(bytes);
        if (checksum.getValue() != entry.getCrc()) {
            throw new ZipException("wrong checksum of " + Manifest.NAME);
        }
        var tree = JSON.readTree(bytes);
        if (tree.path("format").asInt(0) > Manifest.FORMAT) {
            throw new IOException("%s has a newer format than this release reads; restore it with release %s or later"
                    .formatted(file, tree.path("release").asString("")));
        }
        return JSON.treeToValue(tree, Manifest.class);
    }

    private void verify() throws IOException {
        for (var entry : manifest.entries().entrySet()) {
            try (var in = read(entry.getKey())) {
                if (!DigestUtils.sha256Hex(in).equals(entry.getValue().sha256())) {
                    throw new ZipException("wrong checksum of " + entry.getKey());
                }
            }
        }
    }

    private static ZipEntry entry(ZipFile zip, String name) throws ZipException {
        var entry = zip.getEntry(name);
        if (entry == null) {
            throw new ZipException(name + " is missing");
        }
        return entry;
    }
}
