package io.yike.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.XZInputStream;

/// Reads the embedded programs' headers, which works for machines that CI does not have. `docs/requirements.md` and
/// `.mvn/machine` state the results.
@Tag("extended")
class NativeLibrariesTest {

    private static final List<String> USED = List.of("postgres", "initdb", "plpgsql", "btree_gist", "dict_snowball");

    private final Map<String, List<NativeHeader>> files = new HashMap<>();
    private final Map<String, String> links = new HashMap<>();
    private final TreeSet<String> fromSystem = new TreeSet<>();
    private final TreeSet<Version> minimums = new TreeSet<>();

    @ParameterizedTest
    @ValueSource(strings = {"amd64", "arm64"})
    void linuxNeedsOnlyGlibcAndTheCompilersRuntime(String architecture) throws IOException {
        var machine = new Machine("linux", architecture);
        readPostgres(machine);
        followLibraries(machine);

        assertThat(fromSystem)
                .contains("libc.so.6")
                .allMatch(name -> name.matches("(lib(c|m|dl|rt|pthread|gcc_s|stdc\\+\\+)|ld-linux.*)\\.so\\.\\d"));
        assertThat(minimums.last()).hasToString("2.27");
    }

    @Test
    void macOsNeedsOnlyItsOwnLibraries() throws IOException {
        var machine = new Machine("darwin", "arm64");
        assumeTrue(getClass().getResource("/" + machine.postgresArchive()) != null, "needs -Dtier=extended");
        readPostgres(machine);
        followLibraries(machine);
        followLibraries(new Machine("darwin", "amd64"));

        assertThat(fromSystem)
                .contains("/usr/lib/libSystem.B.dylib")
                .allMatch(name -> name.matches("/(usr/lib|System/Library)/.*"));
        assertThat(minimums.last()).hasToString("14.0");
    }

    private void readPostgres(Machine machine) throws IOException {
        try (var tar = new TarArchiveInputStream(new XZInputStream(open(machine.postgresArchive())))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isSymbolicLink()) {
                    links.put(fileName(entry.getName()), fileName(entry.getLinkName()));
                } else {
                    // An extension's name has no suffix here, because that differs between the systems.
                    String name = entry.getName().replaceFirst("(postgresql/\\w+)\\.(so|dylib)$", "$1");
                    files.put(fileName(name), NativeHeader.read(ByteBuffer.wrap(tar.readAllBytes())));
                }
            }
        }
    }

    /// Collects what Redis and the used parts of PostgreSQL load, directly or through the bundled libraries.
    private void followLibraries(Machine machine) throws IOException {
        try (var redis = open(machine.redisServer())) {
            files.put("redis", NativeHeader.read(ByteBuffer.wrap(redis.readAllBytes())));
        }
        var waiting = new ArrayDeque<>(USED);
        waiting.add("redis");
        var seen = new TreeSet<>(waiting);
        while (!waiting.isEmpty()) {
            // A Mach-O path that starts with @ is relative to the program.
            String name = waiting.remove().replaceFirst("^@.*/", "");
            if (links.containsKey(name)) {
                waiting.add(links.get(name));
            } else if (files.containsKey(name)) {
                NativeHeader header = files.get(name).stream()
                        .filter(each -> each.architecture().equals(machine.architecture()))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(name + " is not built for " + machine.name()));
                header.libraries().stream().filter(seen::add).forEach(waiting::add);
                header.minimums().forEach(version -> minimums.add(Version.parse(version)));
            } else {
                fromSystem.add(name);
            }
        }
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private InputStream open(String resource) {
        return new BufferedInputStream(
                Objects.requireNonNull(getClass().getResourceAsStream("/" + resource), resource));
    }
}
