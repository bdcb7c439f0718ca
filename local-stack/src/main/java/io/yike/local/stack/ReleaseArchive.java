package io.yike.local.stack;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// A package of the platform, a `.tar.gz`: what services share is in it once.
public final class ReleaseArchive implements AutoCloseable {

    private static final int PROGRAM = 0755;
    private static final int FILE = 0644;

    private final String folder;
    private final TarArchiveOutputStream tar;
    private final Set<String> libraries = new HashSet<>();

    /// An empty one.
    ///
    /// @param folder that it makes where it is unpacked
    public ReleaseArchive(String folder, OutputStream to) throws IOException {
        this.folder = folder;
        this.tar = new TarArchiveOutputStream(new GZIPOutputStream(to), StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    }

    /// The services of a checkout.
    ///
    /// @param root where it is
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
                    if (!entry.isDirectory()) {
                        shared.add(ServiceProgram.sharedName(entry));
                        addLibrary(shared.getLast(), content);
                    }
                } else {
                    write(out, entry.getName(), content);
                }
            }
            write(out, ServiceProgram.SHARED, String.join("\n", shared).getBytes(StandardCharsets.UTF_8));
        }
        add(Installation.SERVICES + "/" + service.id + ".jar", slim.toByteArray(), false);
    }

    private void addLibrary(String name, byte[] content) throws IOException {
        if (libraries.add(name)) {
            add(Installation.LIBRARIES + "/" + name, content, false);
        }
    }

    private static void write(JarOutputStream out, String name, byte[] content) throws IOException {
        out.putNextEntry(new JarEntry(name));
        out.write(content);
        out.closeEntry();
    }

    /// A file under the name that it has in the package.
    public void add(String name, Path file) throws IOException {
        add(name, Files.readAllBytes(file), false);
    }

    /// A file that is made for it.
    ///
    /// @param isProgram whether people run it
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
