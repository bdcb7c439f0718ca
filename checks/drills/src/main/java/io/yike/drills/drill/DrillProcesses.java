package io.yike.drills.drill;

import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import io.yike.cli.process.StopPolicy;
import io.yike.cli.process.Supervisor;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Narrator;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The processes that a drill starts beside the stack: further engines, and commands.
final class DrillProcesses {

    private final DataFolder data;
    private final Supervisor supervisor;
    private final List<Process> commands = new ArrayList<>();
    private boolean isStopped;

    DrillProcesses(DataFolder data, Narrator narrator) {
        this.data = data;
        this.supervisor = new Supervisor(data.records(), narrator);
    }

    /// Starts the parts together and waits until they are healthy. A part that dies is restarted.
    void start(List<? extends Part> parts) throws StartFailed {
        if (!supervisor.start(parts)) {
            throw new StartFailed("not every part is healthy");
        }
    }

    /// Stops a part of [#start] and does not restart it.
    void retire(String part, StopPolicy stopping) {
        supervisor.retire(part, stopping);
    }

    /// Runs a command in the data folder and returns its output.
    ///
    /// @throws IOException if it fails or times out
    String exec(List<String> command, Map<String, String> environment, Duration timeout)
            throws IOException, InterruptedException {
        var output = Files.createTempFile(Files.createDirectories(data.logs()), "command-", ".log");
        Process process;
        synchronized (this) {
            if (isStopped) {
                throw new IOException("the drill is stopping");
            }
            process = new Launch(command, environment, data.root(), output).start();
            commands.add(process);
        }
        if (!process.waitFor(timeout)) {
            StopPolicy.KILL.stop(process.toHandle());
            throw new IOException(command.getFirst() + " timed out after " + timeout.toSeconds() + " s; see " + output);
        }
        var text = Files.readString(output);
        if (process.exitValue() != 0) {
            throw new IOException(command.getFirst() + " exited with code " + process.exitValue() + ": " + text);
        }
        Files.delete(output);
        return text;
    }

    void stop() {
        synchronized (this) {
            isStopped = true;
            commands.stream().filter(Process::isAlive).forEach(process -> StopPolicy.GENTLE.stop(process.toHandle()));
        }
        supervisor.stop();
    }
}
