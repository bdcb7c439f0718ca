package io.yike.cli.backup;

import io.yike.cli.engine.Folders;
import io.yike.cli.stack.DataFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.io.IOUtils;

/// The files of a data folder that belong in a backup.
///
/// They are one tar stream, so that memory does not grow with the number of photos.
final class CityFiles {

    static final String ENTRY = "files.tar";
    static final String SECRETS = "secrets.properties";

    /// The folder of the demo's payment provider, whose files are append-only.
    private static final String PAYMENTS = "payments";

    static final List<String> NAMES =
            List.of("yike.yaml", SECRETS, "folder.properties", "keys", "map", "languages", "objects", "demo", PAYMENTS);

    private final DataFolder data;
    private final Map<Path, Long> sizes = new HashMap<>();

    CityFiles(DataFolder data) {
        this.data = data;
    }

    /// Whether a backup of the folder would contain this absolute path.
    static boolean includes(DataFolder data, Path file) {
        return NAMES.stream().map(data::of).anyMatch(file.normalize()::startsWith);
    }

    /// Records the current sizes of the append-only files. The backup copies only that much, so that the demo's
    /// payment provider agrees with the database snapshot.
    void markAppendOnlyFiles() throws IOException {
        if (Files.isDirectory(data.of(PAYMENTS))) {
            try (var files = Files.newDirectoryStream(data.of(PAYMENTS))) {
                for (var file : files) {
                    sizes.put(file, Files.size(file));
                }
            }
        }
    }

    /// Writes the files as a tar archive, and closes the stream.
    void write(OutputStream out) throws IOException {
        try (var tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            var visitor = new SimpleFileVisitor<Path>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    if (attributes.isSymbolicLink()) {
                        throw new IOException(file + " is a link to something that does not exist");
                    }
                    try {
                        if (attributes.isRegularFile()) {
                            add(tar, file);
                        }
                        return FileVisitResult.CONTINUE;
                    } catch (NoSuchFileException e) {
                        return visitFileFailed(file, e);
                    }
                }

                // Ignores a missing file: a folder may be absent, and a running city may delete a
                // photo at any time.
                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                    if (failure instanceof NoSuchFileException) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw failure;
                }
            };
            for (var name : NAMES) {
                Files.walkFileTree(data.of(name), Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
            }
        }
    }

    private void add(TarArchiveOutputStream tar, Path file) throws IOException {
        try (var channel = FileChannel.open(file)) {
            var entry = new TarArchiveEntry(data.root().relativize(file).toString());
            entry.setSize(Math.min(channel.size(), sizes.getOrDefault(file, Long.MAX_VALUE)));
            tar.putArchiveEntry(entry);
            IOUtils.copyLarge(Channels.newInputStream(channel), tar, 0, entry.getSize());
            tar.closeArchiveEntry();
        }
    }

    /// Unpacks into an empty folder, readable by the owner only, and closes the stream.
    static void extract(InputStream in, DataFolder into) throws IOException {
        var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        var create = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (var tar = new TarArchiveInputStream(in, StandardCharsets.UTF_8.name())) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                var file = into.of(entry.getName()).normalize();
                if (!includes(into, file)) {
                    throw new IOException("the backup contains " + entry.getName()
                            + ", which this release does not know as a file of a city");
                }
                Folders.createPrivate(file.resolveSibling(""));
                try (var channel = FileChannel.open(file, create, ownerOnly)) {
                    tar.transferTo(Channels.newOutputStream(channel));
                    channel.force(false);
                }
            }
        }
    }

    /// Flushes the folder to disk, so that renames in it survive a power cut.
    static void sync(Path folder) throws IOException {
        try (var channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }
}
