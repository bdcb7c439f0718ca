package io.yike.cli.stack;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Properties;

/// The version of this program, and the commit that it was built from.
public final class BuildVersion {

    /// The file in a package that holds its commit.
    public static final String COMMIT_FILE = "COMMIT";

    private static final String UNKNOWN = "unknown";

    private BuildVersion() {}

    /// The version in the POM, or `dev` if the classes do not come from a jar.
    public static String version() throws IOException {
        var properties = new Properties();
        try (var in = BuildVersion.class.getResourceAsStream("/META-INF/maven/io.yike/cli/pom.properties")) {
            if (in != null) {
                properties.load(in);
            }
        }
        return Objects.requireNonNullElse(properties.getProperty("version"), "dev");
    }

    /// The commit of a package or a checkout. It ends in `-dirty` if the checkout has uncommitted changes, and is
    /// `unknown` without Git.
    public static String commit(Path installation) throws IOException {
        var file = installation.resolve(COMMIT_FILE);
        if (Files.isRegularFile(file)) {
            return Files.readString(file).strip();
        }
        // Otherwise Git would describe a repository that merely contains the folder.
        if (Files.notExists(installation.resolve(".git"))) {
            return UNKNOWN;
        }
        try {
            var git = new ProcessBuilder("git", "describe", "--always", "--dirty", "--abbrev=8", "--exclude=*")
                    .directory(installation.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            var commit = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return commit.isEmpty() ? UNKNOWN : commit;
        } catch (IOException _) {
            return UNKNOWN;
        }
    }
}
