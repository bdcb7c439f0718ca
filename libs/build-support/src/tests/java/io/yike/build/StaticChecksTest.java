package io.yike.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
    void reportsTheDefaultLocaleInNewCode() throws Exception {
        assumeTrue(git("init"), "SKIPPED: there is no git on this machine");
        String old = "\nString old(double x) { return \"%f\".formatted(x); }\n";
        assertThat(findings(old)).as("without the history").isEmpty();
        git("add", ".");
        git("-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--no-gpg-sign", "-m", "Old");
        git("tag", StaticChecks.BEFORE_LOCALE_CHECK);

        assertThat(findings(old + "String added(double x) { return \"%.1f\".formatted(x); }"))
                .singleElement()
                .asString()
                .contains("Sample.java:3", "[DefaultLocale]");
    }

    private boolean git(String... arguments) throws InterruptedException {
        ProcessBuilder git = new ProcessBuilder("git").directory(folder.toFile());
        git.command().addAll(List.of(arguments));
        try {
            return git.start().waitFor() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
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
