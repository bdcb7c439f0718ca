package io.yike.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ImportCyclesTest {

    /// Checks for import cycles with the command-line class, which imports every benchmark. The test reads the
    /// sources, because the compiler inlines constants.
    @Test
    void noBenchmarkImportsTheCommandLine() throws IOException {
        try (var files = Files.walk(Path.of("src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContain(Benchmarks.class.getName()));
        }
    }
}
