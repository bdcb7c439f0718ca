package io.yike.cli.stack;

import io.yike.cli.engine.Folders;
import io.yike.cli.process.PartRecords;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The folder that holds all state of a stack between runs.
public record DataFolder(Path root) {

    /// The entries that Yike writes, including those of earlier releases.
    private static final List<String> YIKE_ENTRIES = List.of(
            "logs",
            "run",
            "postgresql",
            "redis",
            "rabbitmq",
            "rabbitmq-epmd",
            "qpid",
            "payments",
            "objects",
            "demo",
            "chaos",
            "fuzz",
            "services",
            "programs",
            "training",
            "restoring",
            "restore.unfinished",
            "folder.properties",
            "secrets.properties",
            "announcement.txt",
            "supervisor.properties",
            "stack.lock");

    public DataFolder {
        root = root.toAbsolutePath().normalize();
    }

    public Path of(String part) {
        return root.resolve(part);
    }

    public Path logs() {
        return root.resolve("logs");
    }

    public Path log(String part) {
        return logs().resolve(part + ".log");
    }

    public Secrets secrets() throws IOException {
        return Secrets.in(of(Secrets.FILE));
    }

    public PartRecords records() {
        return new PartRecords(root.resolve("run"));
    }

    /// The address of a running part whose name matches the regular expression.
    public Optional<URI> findRunning(String names) throws IOException {
        return records().list().stream()
                .filter(part ->
                        part.part().matches(names) && part.process().find().isPresent())
                .map(part -> URI.create(part.address()))
                .findFirst();
    }

    /// Creates the folder, accessible only to its owner. A folder with other content, such as `/tmp`, keeps its
    /// permissions.
    public void create() throws IOException {
        if (Files.notExists(root) || isEmpty() || hasStackData()) {
            Folders.createPrivate(root);
        }
    }

    /// Whether a stack has ever been started here.
    private boolean hasStackData() {
        return Files.exists(root.resolve("secrets.properties"));
    }

    private boolean isEmpty() throws IOException {
        try (var entries = Files.list(root)) {
            return entries.findAny().isEmpty();
        }
    }

    /// Deletes the entries that a stack has written, and nothing else. In a folder that no stack has used, entries with
    /// the same names are left alone.
    ///
    /// @return whether the folder held a stack's data
    public boolean wipe() throws IOException {
        if (!hasStackData()) {
            return false;
        }
        FolderKind.refuseWipingRealCity(this);
        for (var name : YIKE_ENTRIES) {
            var path = root.resolve(name);
            if (Files.isDirectory(path)) {
                Folders.delete(path);
            } else {
                Files.deleteIfExists(path);
            }
        }
        return true;
    }
}
