package io.yike.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceProgramTest {

    @TempDir
    Path folder;

    @Test
    void runsFromItsOwnClassesAndTheSharedLibrariesInOrder() throws IOException {
        build("own", "first", "second");

        var program = unpack("one");

        assertThat(program.mainClass()).isEqualTo("io.yike.Gateway");
        assertThat(contents(program)).containsExactly("own", "first", "second");
        assertThat(program.command()).contains("-Xmx256m").endsWith("io.yike.Gateway");
        assertThat(folder.resolve("one/META-INF/spring.factories")).hasContent("what Spring finds");
    }

    @Test
    void isNotChangedByANewBuild() throws IOException {
        build("own", "first");
        var running = unpack("one");

        build("new", "other");
        var next = unpack("two");

        assertThat(contents(running)).containsExactly("own", "first");
        assertThat(contents(next)).containsExactly("new", "other");
    }

    @Test
    void sharesALibraryThatIsThereAlready() throws IOException {
        build("own", "first");

        assertThat(unpack("one").classPath().getLast())
                .isEqualTo(unpack("two").classPath().getLast());
        try (Stream<Path> libraries = Files.list(folder.resolve("libraries"))) {
            assertThat(libraries).hasSize(1);
        }
    }

    @Test
    void hasTheSameClassPathInAPackage() throws IOException {
        build("own", "first", "second");
        var archive = new ByteArrayOutputStream();
        try (var tar = new ReleaseArchive("yike", archive)) {
            tar.add(Service.GATEWAY, new Installation(folder));
            tar.add(Service.GATEWAY, new Installation(folder));
        }

        var elsewhere = extract(archive);
        var program = ServiceProgram.unpack(
                Service.GATEWAY,
                new Installation(elsewhere.resolve("yike")),
                folder.resolve("none"),
                folder.resolve("one"));

        assertThat(program.mainClass()).isEqualTo("io.yike.Gateway");
        assertThat(contents(program)).containsExactly("own", "first", "second");
        try (Stream<Path> libraries = Files.list(elsewhere.resolve("yike/libraries"))) {
            assertThat(libraries).hasSize(2);
        }
    }

    @Test
    void usesTheCommandLinesCopyOfALibraryInAPackage() throws IOException {
        build("own", "first", "second");
        var archive = new ByteArrayOutputStream();
        try (var tar = new ReleaseArchive("yike", archive)) {
            tar.addCommandLineJar(Files.writeString(folder.resolve("library-0.jar"), "first"));
            tar.addCommandLineJar(Files.writeString(folder.resolve("library-1.jar"), "another build"));
            tar.add(Service.GATEWAY, new Installation(folder));
        }
        var home = extract(archive).resolve("yike");

        var program = ServiceProgram.unpack(
                Service.GATEWAY, new Installation(home), folder.resolve("none"), folder.resolve("one"));

        assertThat(contents(program)).containsExactly("own", "first", "second");
        assertThat(program.classPath()).contains(home.resolve("lib/library-0.jar"));
        try (Stream<Path> libraries = Files.list(home.resolve("libraries"))) {
            assertThat(libraries).hasSize(1);
        }
    }

    @Test
    void putsTheGatewaysDownloadsIntoThePackage() throws IOException {
        build("own");
        var archive = new ByteArrayOutputStream();
        try (var tar = new ReleaseArchive("yike", archive)) {
            tar.add(Service.GATEWAY, new Installation(folder));
        }

        assertThat(extract(archive).resolve("yike/sdk/yike-sdk.tgz")).hasContent("the SDK");
    }

    private Path extract(ByteArrayOutputStream archive) throws IOException {
        var elsewhere = folder.resolve("elsewhere");
        try (var tar =
                new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive.toByteArray())))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                var file = elsewhere.resolve(entry.getName());
                Files.createDirectories(file.resolveSibling(""));
                Files.copy(tar, file, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return elsewhere;
    }

    private ServiceProgram unpack(String stack) throws IOException {
        return ServiceProgram.unpack(
                Service.GATEWAY, new Installation(folder), folder.resolve("libraries"), folder.resolve(stack));
    }

    /// Writes a service jar as Maven would build it, with one class and its libraries.
    private void build(String ownClass, String... libraries) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Start-Class", "io.yike.Gateway");
        var target = Files.createDirectories(folder.resolve("gateway").resolve("target"));
        try (var jar = new JarOutputStream(Files.newOutputStream(target.resolve("gateway-1.jar")), manifest)) {
            write(jar, "META-INF/spring.factories", "what Spring finds");
            write(jar, "META-INF/services/java.nio.file.spi.FileSystemProvider", "of the launcher");
            write(jar, "BOOT-INF/classes/io/yike/Gateway.class", ownClass);
            write(jar, "BOOT-INF/classes/docs/sdk/yike-sdk.tgz", "the SDK");
            for (int number = 0; number < libraries.length; number++) {
                write(jar, "BOOT-INF/lib/library-" + number + ".jar", libraries[number]);
            }
        }
    }

    private static void write(JarOutputStream jar, String name, String content) throws IOException {
        jar.putNextEntry(new JarEntry(name));
        jar.write(content.getBytes(StandardCharsets.UTF_8));
        jar.closeEntry();
    }

    private static Stream<String> contents(ServiceProgram program) throws IOException {
        var texts = Stream.<String>builder();
        for (var entry : program.classPath()) {
            texts.add(Files.readString(Files.isDirectory(entry) ? entry.resolve("io/yike/Gateway.class") : entry));
        }
        return texts.build();
    }
}
