package io.yike.cli.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// This class stands for a library's class, which the shared loader has found outside the service's class path.
class ServiceClassLoaderTest {

    /// Its binary name has two dollar signs, like that of a subclass that Spring generates.
    static final class $Generated {}

    @Test
    void hidesTheLibrariesOfOtherServices(@TempDir Path own, @TempDir Path library) throws Exception {
        try (var loader = new ServiceClassLoader("order-service", List.of(own, library))) {
            assertThatThrownBy(() -> loader.loadClass(getClass().getName())).isInstanceOf(ClassNotFoundException.class);
            assertThatThrownBy(() -> loader.loadClass($Generated.class.getName()))
                    .isInstanceOf(ClassNotFoundException.class);
        }
    }

    /// After only some services are rebuilt, their copy of a library differs from the others' in its timestamps.
    @Test
    void findsAGeneratedClassInAnotherCopyOfItsLibrary(@TempDir Path own, @TempDir Path copy) throws Exception {
        Path folder = copy.resolve(getClass().getPackageName().replace('.', '/'));
        Files.createFile(Files.createDirectories(folder).resolve(getClass().getSimpleName() + ".class"));

        try (var loader = new ServiceClassLoader("order-service", List.of(own, copy))) {
            assertThat(loader.loadClass(getClass().getName())).isSameAs(getClass());
            assertThat(loader.loadClass($Generated.class.getName())).isSameAs($Generated.class);
        }
    }
}
