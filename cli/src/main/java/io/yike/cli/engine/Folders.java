package io.yike.cli.engine;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/// Creates and deletes the stack's folders and files.
public final class Folders {

    private Folders() {}

    /// Deletes the folder recursively without following links. Does nothing if it does not exist.
    public static void delete(Path folder) throws IOException {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.delete(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /// Creates a folder that only its owner can open.
    public static Path createPrivate(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        return folder;
    }

    /// Atomically writes a file that only its owner can read.
    public static void writePrivate(Path file, String content) throws IOException {
        var folder = file.resolveSibling("");
        Files.createDirectories(folder);
        // Only the owner can read or write a new temporary file.
        var tempFile = Files.createTempFile(folder, String.valueOf(file.getFileName()), ".new");
        Files.writeString(tempFile, content);
        Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
