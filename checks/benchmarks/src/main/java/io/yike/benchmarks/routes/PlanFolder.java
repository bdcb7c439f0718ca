package io.yike.benchmarks.routes;

import io.yike.benchmarks.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The folder to which plans are written for the checkers.
///
/// @param kept whether the plans remain after closing
record PlanFolder(Path folder, boolean kept, List<Path> written) implements AutoCloseable {

    /// Creates the folder for plan files.
    /// @param path the folder's path, or null for a temporary folder
    static PlanFolder of(@Nullable Path path) throws IOException {
        if (path == null) {
            return new PlanFolder(Files.createTempDirectory("plans"), false, new ArrayList<>());
        }
        try {
            return new PlanFolder(Files.createDirectories(path), true, new ArrayList<>());
        } catch (IOException e) {
            throw new InvalidInputException(
                    path, "plans cannot be written there (" + e.getClass().getSimpleName() + ")");
        }
    }

    Path write(String name, List<String> lines) throws IOException {
        Path file = folder.resolve(name + ".plan");
        written.add(file);
        try {
            return Files.write(file, lines);
        } catch (IOException e) {
            throw new InvalidInputException(
                    file, "cannot be written (" + e.getClass().getSimpleName() + ")");
        }
    }

    @Override
    public void close() throws IOException {
        if (!kept) {
            for (Path file : written) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(folder);
        }
    }
}
