package io.yike.drills.drill;

import io.yike.cli.process.Launch;
import io.yike.cli.process.LogFiles;
import io.yike.cli.process.PartRecord;
import io.yike.cli.process.ProcessIdentity;
import io.yike.cli.process.StopPolicy;
import io.yike.cli.stack.Leftovers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One run of `yike serve`, which a drill starts, watches and kills from outside.
///
/// @param log the output of this run
record ServeProcess(InstalledCity city, Process supervisor, Path log) {

    private static final Duration STARTS_WITHIN = Duration.ofMinutes(6);
    private static final int LINES_SHOWN = 20;

    /// As in the systemd unit.
    private static final StopPolicy STOP = new StopPolicy("TERM", Duration.ofMinutes(3));

    /// Starts it in the root directory, as systemd does, and waits until it is ready. It ends with the drill.
    static ServeProcess start(InstalledCity city, Optional<MemoryLimit> limit, Path log) throws Exception {
        var command = new ArrayList<>(limit.map(MemoryLimit::prefix).orElse(List.of()));
        command.addAll(city.command("serve"));
        var serve = new ServeProcess(city, new Launch(command, Map.of(), Path.of("/"), log).start(), log);
        city.run().afterStop(() -> {
            serve.stop();
            Leftovers.stop(city.data());
        });
        city.run().note("yike serve is " + serve.awaitOutput("ready in \\d+ s"));
        return serve;
    }

    /// Waits until it prints text that matches the regular expression, and returns that text.
    String awaitOutput(String regex) throws Exception {
        var pattern = Pattern.compile(regex);
        city.run()
                .await(
                        "yike serve prints " + regex,
                        STARTS_WITHIN,
                        () -> !supervisor.isAlive() || pattern.matcher(output()).find());
        var found = pattern.matcher(output());
        if (!found.find()) {
            throw new IOException("yike serve has ended:\n" + String.join("\n", LogFiles.tail(log, LINES_SHOWN)));
        }
        return String.valueOf(found.group());
    }

    /// The last character may be incomplete, so this does not insist on valid UTF-8.
    String output() throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    PartRecord part(String name) throws IOException {
        return city.data().records().list().stream()
                .filter(part -> part.part().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("yike serve runs no " + name));
    }

    /// The supervisor and all its descendants.
    List<ProcessIdentity> processes() {
        return Stream.concat(Stream.of(supervisor.toHandle()), supervisor.descendants())
                .flatMap(process -> ProcessIdentity.of(process).stream())
                .toList();
    }

    /// Sends `SIGTERM` to the supervisor alone, and returns whether it has ended in time.
    boolean stop() {
        return !supervisor.isAlive() || STOP.stop(supervisor.toHandle());
    }
}
