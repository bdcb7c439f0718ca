package io.yike.cli.stack;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// Writes the release package, a `.tar.gz` that holds each library once.
public final class ReleaseArchive implements AutoCloseable {

    private static final int PROGRAM = 0755;
    private static final int FILE = 0644;

    /// The folder of the gateway's jar with the SDKs and stubs. The package also has them in its folder `sdk`.
    private static final String DOWNLOADS = "BOOT-INF/classes/docs/sdk/";

    /// Spring Boot adds this library to each service's jar. Only the build of the container image uses it.
    private static final String IMAGE_TOOLS = "spring-boot-jarmode-tools";

    private final String folder;
    private final TarArchiveOutputStream tar;

    /// For each jar in the archive, by its name with the checksum: its path relative to the folder `libraries`.
    private final Map<String, String> libraries = new HashMap<>();

    /// Starts an empty archive.
    ///
    /// @param folder the top-level folder of its entries
    public ReleaseArchive(String folder, OutputStream to) throws IOException {
        this.folder = folder;
        this.tar = new TarArchiveOutputStream(new GZIPOutputStream(to), StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    }

    /// Adds a jar of the command line's class path. A service that is added later uses this copy if it has the same
    /// jar.
    public void addCommandLineJar(Path jar) throws IOException {
        var name = String.valueOf(jar.getFileName());
        var content = Files.readAllBytes(jar);
        var checksum = new CRC32();
        checksum.update(content);
        add("lib/" + name, content, false);
        libraries.put(ServiceProgram.sharedName(checksum.getValue(), name), "../lib/" + name);
    }

    /// Adds the services of a built checkout.
    ///
    /// @param root the checkout's folder
    public void addServices(Path root) throws IOException {
        for (var service : Service.values()) {
            add(service, new Installation(root));
        }
    }

    void add(Service service, Installation installation) throws IOException {
        var slim = new ByteArrayOutputStream();
        List<String> shared = new ArrayList<>();
        try (var jar = new JarFile(installation.jar(service).toFile());
                var out = new JarOutputStream(slim)) {
            for (var entry : (Iterable<JarEntry>) jar.stream()::iterator) {
                var content = Objects.requireNonNull(jar.getInputStream(entry)).readAllBytes();
                if (entry.getName().startsWith(ServiceProgram.LIBRARIES)) {
                    if (!entry.isDirectory() && !entry.getName().contains(IMAGE_TOOLS)) {
                        shared.add(addLibrary(ServiceProgram.sharedName(entry), content));
                    }
                } else {
                    write(out, entry.getName(), content);
                }
                if (entry.getName().startsWith(DOWNLOADS) && !entry.isDirectory()) {
                    add("sdk/" + entry.getName().substring(DOWNLOADS.length()), content, false);
                }
            }
            write(out, ServiceProgram.SHARED, String.join("\n", shared).getBytes(StandardCharsets.UTF_8));
        }
        add(Installation.SERVICES + "/" + service.id + ".jar", slim.toByteArray(), false);
    }

    /// Adds a service's library unless the archive has it, and returns its path relative to the folder `libraries`.
    private String addLibrary(String name, byte[] content) throws IOException {
        var existing = libraries.putIfAbsent(name, name);
        if (existing != null) {
            return existing;
        }
        add(Installation.LIBRARIES + "/" + name, content, false);
        return name;
    }

    private static void write(JarOutputStream out, String name, byte[] content) throws IOException {
        out.putNextEntry(new JarEntry(name));
        out.write(content);
        out.closeEntry();
    }

    /// Adds a file under the given name.
    public void add(String name, Path file) throws IOException {
        add(name, Files.readAllBytes(file), false);
    }

    /// Adds generated content as a file.
    ///
    /// @param isProgram whether the file is executable
    public void add(String name, byte[] content, boolean isProgram) throws IOException {
        var entry = new TarArchiveEntry(folder + "/" + name);
        entry.setSize(content.length);
        entry.setMode(isProgram ? PROGRAM : FILE);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
