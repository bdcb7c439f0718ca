package io.yike.platformtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/// In one JVM each library class is loaded once, so all services must get it from the same library. Classes
/// are compared instead of file names, because unrelated libraries share names such as `annotations`.
class LibraryVersionsIT {

    private static final String LIBRARIES = "BOOT-INF/lib/";

    private final Map<String, List<String>> classesOfLibraries = new HashMap<>();

    @Test
    void allServicesUseTheSameVersionOfEachLibrary() throws IOException {
        List<Path> jars = serviceJars();
        Map<String, Map<String, String>> services = new HashMap<>();
        for (Path jar : jars) {
            services.put(String.valueOf(jar.getFileName()), libraryOfEachClass(jar));
        }

        assertThat(jars).hasSize(9);
        assertThat(services.values()).allMatch(classes -> classes.size() > 10_000);
        assertThat(conflicts(services)).isEmpty();
    }

    @Test
    void namesBothVersionsOfAConflict() {
        assertThat(conflicts(Map.of(
                        "order", Map.of("A.class", "a-1.jar", "B.class", "b-1.jar"),
                        "store", Map.of("A.class", "a-2.jar", "B.class", "b-1.jar"))))
                .singleElement()
                .asString()
                .contains("a-1.jar in order", "a-2.jar in store");
    }

    private static Set<String> conflicts(Map<String, Map<String, String>> services) {
        record Source(String service, String library) {}
        Map<String, Source> first = new HashMap<>();
        Set<String> conflicts = new TreeSet<>();
        services.forEach((service, classes) -> classes.forEach((name, library) -> {
            Source known = first.putIfAbsent(name, new Source(service, library));
            if (known != null && !known.library().equals(library)) {
                conflicts.add("%s in %s, but %s in %s".formatted(known.library(), known.service(), library, service));
            }
        }));
        return conflicts;
    }

    private static List<Path> serviceJars() throws IOException {
        var jars = new ArrayList<Path>();
        try (var modules = Files.newDirectoryStream(Path.of("../.."), "{*-service,gateway}")) {
            for (Path module : modules) {
                try (var built = Files.newDirectoryStream(module.resolve("target"), "*-[0-9]*{[0-9],SNAPSHOT}.jar")) {
                    built.forEach(jars::add);
                }
            }
        }
        return jars;
    }

    private Map<String, String> libraryOfEachClass(Path jar) throws IOException {
        Map<String, String> found = new HashMap<>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (entry.getName().startsWith(LIBRARIES) && !entry.isDirectory()) {
                    String library = entry.getName().substring(LIBRARIES.length());
                    if (!classesOfLibraries.containsKey(library)) {
                        classesOfLibraries.put(library, classes(zip, entry));
                    }
                    classesOfLibraries
                            .getOrDefault(library, List.of())
                            .forEach(name -> found.putIfAbsent(name, library));
                }
            }
        }
        return found;
    }

    private static List<String> classes(ZipFile jar, ZipEntry library) throws IOException {
        var names = new ArrayList<String>();
        try (var entries = new ZipInputStream(Objects.requireNonNull(jar.getInputStream(library)))) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                String name = entry.getName();
                if (name.endsWith(".class") && !name.endsWith("-info.class") && !name.startsWith("META-INF/")) {
                    names.add(name);
                }
            }
        }
        return names;
    }
}
