package io.yike.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class StaticChecksTest {

    @TempDir
    private Path folder;

    @Test
    void reportsAFindingOfNullAway() throws IOException {
        assertThat(findings("String name() { return null; }"))
                .singleElement()
                .asString()
                .contains("Sample.java:1", "[NullAway]");
    }

    @Test
    void reportsAWarningOfErrorProne() throws IOException {
        assertThat(findings("private int count;")).singleElement().asString().contains("[UnusedVariable]");
    }

    @Test
    void acceptsCorrectCode() throws IOException {
        assertThat(findings("String name() { return \"Yike\"; }")).isEmpty();
    }

    @Test
    void checksOnlyTheListedFiles() throws IOException {
        Path list = folder.resolve("changed.txt");
        String fault = "String name() { return null; }";

        Files.writeString(list, folder.resolve("Other.java") + "\n");
        assertThat(findings(fault, list.toString())).isEmpty();
        Files.writeString(list, folder.resolve("Sample.java") + "\n");
        assertThat(findings(fault, list.toString())).hasSize(1);
    }

    private List<String> findings(String member) throws IOException {
        return findings(member, "all");
    }

    private List<String> findings(String member, String selection) throws IOException {
        Files.writeString(
                folder.resolve("Sample.java"),
                "package sample; @org.jspecify.annotations.NullMarked class Sample { " + member + " }");
        List<Path> classPath = Arrays.stream(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
        return StaticChecks.findings(folder, StaticChecks.selection(selection), classPath);
    }
}
