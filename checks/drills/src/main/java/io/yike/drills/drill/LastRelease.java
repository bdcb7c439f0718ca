package io.yike.drills.drill;

import io.yike.cli.engine.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The release that the drills upgrade from. The file `.ci/last-release` names its commit.
final class LastRelease {

    private static final Duration UNPACKS_WITHIN = Duration.ofMinutes(2);
    private static final Duration BUILDS_WITHIN = Duration.ofMinutes(45);

    private LastRelease() {}

    /// The folder with the jars of the demo and its libraries, in an unpacked package or a built checkout. Release
    /// 0.8.0 has `drills` at its root.
    static Path libraries(Path folder) {
        return Stream.of("lib", "checks/drills/target/lib")
                .map(folder::resolve)
                .filter(Files::isDirectory)
                .findFirst()
                .orElse(folder.resolve("drills/target/lib"));
    }

    /// Builds the release's services and demo from the checkout's Git history, or returns the result of an earlier
    /// build.
    static Path build(Path checkout, List<String> services, DrillRun run) throws IOException, InterruptedException {
        var commit = Files.readString(checkout.resolve(".ci/last-release")).strip();
        var folder = checkout.resolve("checks/drills/target/release-" + commit);
        var built = folder.resolve(".built-with-demo");
        if (Files.exists(built)) {
            return folder;
        }
        var archive = run.data().of(commit + ".tar").toString();
        try {
            run.processes()
                    .exec(
                            List.of("git", "-C", checkout.toString(), "archive", "--output", archive, commit),
                            Map.of(),
                            UNPACKS_WITHIN);
        } catch (IOException failure) {
            throw new IOException(
                    "release %s is not in the Git history of %s. Run `git fetch --unshallow`, or give its built checkout"
                                    .formatted(commit, checkout)
                            + " or unpacked package with --from DIR. " + failure.getMessage(),
                    failure);
        }
        Folders.delete(folder);
        Files.createDirectories(folder);
        run.processes().exec(List.of("tar", "-xf", archive, "-C", folder.toString()), Map.of(), UNPACKS_WITHIN);
        Files.delete(Path.of(archive));
        run.note("building release %s in %s; this takes a few minutes, once".formatted(commit, folder));
        run.processes()
                .exec(
                        List.of(
                                folder.resolve("mvnw").toString(),
                                "-B",
                                "-q",
                                "-f",
                                folder.resolve("pom.xml").toString(),
                                "-Dmaven.test.skip=true",
                                "-pl",
                                String.join(",", services) + ",:drills",
                                "-am",
                                "package"),
                        Map.of("JAVA_HOME", String.valueOf(System.getProperty("java.home"))),
                        BUILDS_WITHIN);
        Files.createFile(built);
        return folder;
    }

    /// Whether the folder is a built checkout or an unpacked package.
    static boolean isIn(Path folder) {
        return Files.exists(folder.resolve("services/gateway.jar"))
                || Files.isDirectory(folder.resolve("gateway/target"));
    }
}
