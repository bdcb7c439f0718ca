package io.yike.drills.drill;

import io.yike.cli.engine.RabbitInstallation;
import io.yike.engines.Executables;
import io.yike.engines.InstalledEngines;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A program that a drill needs, with the packages that provide it.
///
/// @param conda the conda-forge package; empty if there is none
record Program(String name, String debian, String conda, BooleanSupplier isInstalled) {

    static final Program RABBITMQ = new Program(
            "RabbitMQ",
            "rabbitmq-server",
            "rabbitmq-server",
            () -> RabbitInstallation.find().isPresent());

    /// An installed PostgreSQL, which has the client programs, such as `pg_basebackup`, that the embedded server
    /// lacks.
    static final Program POSTGRESQL = new Program(
            "PostgreSQL 18",
            "postgresql-18",
            "postgresql=18",
            () -> InstalledEngines.find().postgres().isPresent());

    static Program onPath(String name, String debian, String conda) {
        return new Program(name, debian, conda, () -> Executables.find(name).isPresent());
    }

    /// Says how to install the programs that are missing; empty if none is.
    static List<String> installationAdvice(List<Program> programs) {
        return programs.stream()
                .filter(program -> !program.isInstalled().getAsBoolean())
                .map(Program::advice)
                .distinct()
                .toList();
    }

    private String advice() {
        var advice = "%s is not installed.%n  Debian:      apt-get install %s".formatted(name, debian);
        if (debian.equals("postgresql-18")) {
            advice += "  (from apt.postgresql.org if your release lacks it)";
        }
        return conda.isEmpty()
                ? advice
                : advice
                        + "%n  conda-forge: micromamba install -c conda-forge %s  (in an activated environment)"
                                .formatted(conda);
    }
}
