package io.yike.cli.stack;

import io.yike.cli.engine.Folders;
import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;

/// A service unpacked from the jar that Maven built. Unpacked, it starts faster, and a new build does not affect a
/// running stack.
///
/// The libraries are in a folder that all services and stacks of a checkout share. They are named by checksum and never
/// rewritten. The service's own classes belong to one stack.
public record ServiceProgram(Service service, String mainClass, List<Path> classPath) {

    private static final String CLASSES = "BOOT-INF/classes/";
    private static final String LAUNCHER_FILE_SYSTEM = "META-INF/services/java.nio.file.spi.FileSystemProvider";
    static final String LIBRARIES = "BOOT-INF/lib/";

    /// An entry in a package's service jars. It lists the service's libraries, which the package holds once for all
    /// services.
    static final String SHARED = "BOOT-INF/shared-libraries";

    public ServiceProgram {
        classPath = List.copyOf(classPath);
    }

    /// @param libraries the shared library folder
    /// @param installation where the service's jar is
    /// @param classes a folder for this service and stack only, which is recreated
    static ServiceProgram unpack(Service service, Installation installation, Path libraries, Path classes)
            throws IOException {
        Files.createDirectories(libraries);
        Folders.delete(classes);
        Files.createDirectories(classes);
        try (var jar = new JarFile(installation.jar(service).toFile())) {
            var classPath = new ArrayList<>(List.of(classes));
            for (var entry : (Iterable<JarEntry>) jar.stream()::iterator) {
                var name = entry.getName();
                if (name.startsWith(LIBRARIES) && !entry.isDirectory()) {
                    classPath.add(library(jar, entry, libraries));
                } else if (name.equals(SHARED)) {
                    new String(content(jar, entry).readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .map(installation::library)
                            .forEach(classPath::add);
                } else if (name.startsWith(CLASSES)) {
                    unpack(jar, entry, classes.resolve(name.substring(CLASSES.length())));
                } else if (name.startsWith("META-INF/") && !name.equals(LAUNCHER_FILE_SYSTEM)) {
                    // Spring reads the service's start-up extensions from META-INF.
                    unpack(jar, entry, classes.resolve(name));
                }
            }
            return new ServiceProgram(service, mainClass(jar), classPath);
        }
    }

    /// The command line that runs the service.
    List<String> command() {
        return JavaProgram.onClassPath(
                classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                mainClass,
                JvmOptions.small("-Xmx" + service.heapMebibytes + "m", "-Xss512k", "-XX:MaxMetaspaceSize=256m"),
                List.of());
    }

    private static void unpack(JarFile jar, JarEntry entry, Path target) throws IOException {
        if (entry.isDirectory()) {
            Files.createDirectories(target);
            return;
        }
        Files.createDirectories(target.resolveSibling(""));
        try (var content = content(jar, entry)) {
            Files.copy(content, target);
        }
    }

    private static String mainClass(JarFile jar) throws IOException {
        var manifest = Objects.requireNonNull(jar.getManifest(), jar.getName());
        return Objects.requireNonNull(manifest.getMainAttributes().getValue("Start-Class"), jar.getName());
    }

    private static InputStream content(JarFile jar, JarEntry entry) throws IOException {
        return Objects.requireNonNull(jar.getInputStream(entry), entry.getName());
    }

    /// The library's file name with its checksum, which is the same for all services.
    static String sharedName(JarEntry library) {
        return sharedName(library.getCrc(), library.getName().substring(LIBRARIES.length()));
    }

    static String sharedName(long crc32, String fileName) {
        return "%08x-%s".formatted(crc32, fileName);
    }

    /// Unpacks a library atomically. Processes that do so at the same time write the same content.
    private static Path library(JarFile jar, JarEntry entry, Path libraries) throws IOException {
        var name = entry.getName().substring(LIBRARIES.length());
        var target = libraries.resolve(sharedName(entry));
        if (Files.notExists(target)) {
            var unfinished = Files.createTempFile(libraries, name, ".new");
            try (var content = content(jar, entry)) {
                Files.copy(content, unfinished, StandardCopyOption.REPLACE_EXISTING);
                Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(unfinished);
            }
        }
        return target;
    }
}
