package io.yike.cli.process;

import io.yike.engines.Executables;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The command that starts a process. Its output is appended to `log`.
public record Launch(List<String> command, Map<String, String> environment, Path directory, Path log) {

    private static final List<String> OWN_SESSION = ownSession();

    public Launch {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
    }

    /// Starts the process in its own session. Ctrl-C then reaches only the supervisor, which stops the parts in order.
    public Process start() throws IOException {
        Files.createDirectories(directory);
        LogFiles.prepare(log);
        var fullCommand = new ArrayList<>(OWN_SESSION);
        fullCommand.addAll(command);
        var builder = new ProcessBuilder(fullCommand)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        return builder.start();
    }

    /// Leaves out the environment, which holds secrets.
    @Override
    public String toString() {
        return "Launch" + command;
    }

    private static List<String> ownSession() {
        if (Executables.find("setsid").isPresent()) {
            return List.of("setsid");
        }
        Optional<Path> perl = Executables.find("perl");
        return perl.isPresent()
                ? List.of("perl", "-MPOSIX", "-e", "POSIX::setsid(); exec { $ARGV[0] } @ARGV or die $!")
                : List.of();
    }
}
