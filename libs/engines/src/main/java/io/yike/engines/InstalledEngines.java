package io.yike.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds PostgreSQL and Redis programs on this machine. A real city prefers them to the embedded ones, because
/// the operating system updates them.
///
/// @param postgres the folder that holds `bin/postgres`
/// @param redis the server program
public record InstalledEngines(Optional<Path> postgres, Optional<Path> redis) {

    public static final InstalledEngines NONE = new InstalledEngines(Optional.empty(), Optional.empty());

    private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)");
    private static final int REDIS_6_2 = 602;

    public static InstalledEngines find() {
        // Accepts only the embedded PostgreSQL's major version, because PostgreSQL cannot open a data folder
        // of another version.
        Optional<Path> postgres = Stream.concat(
                        Executables.findAll("postgres"),
                        Stream.of("/usr/lib/postgresql/", "/usr/pgsql-")
                                .map(folder -> Path.of(folder + Binaries.POSTGRES_MAJOR, "bin", "postgres")))
                .filter(program -> Files.isExecutable(program.resolveSibling("initdb")))
                .filter(program -> version(program) / 100 == Binaries.POSTGRES_MAJOR)
                .map(program -> program.resolveSibling("..").normalize())
                .findFirst();
        Optional<Path> redis = Stream.of("redis-server", "valkey-server")
                .flatMap(Executables::findAll)
                .filter(program -> version(program) >= REDIS_6_2)
                .findFirst();
        return new InstalledEngines(postgres, redis);
    }

    /// The program's version as major × 100 + minor; 0 if the program does not run.
    private static int version(Path program) {
        try {
            var found = VERSION.matcher(Executables.version(program));
            return found.find()
                    ? 100 * Integer.parseInt(String.valueOf(found.group(1)))
                            + Integer.parseInt(String.valueOf(found.group(2)))
                    : 0;
        } catch (IOException e) {
            return 0;
        }
    }
}
