package io.yike.cli.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// The signal that stops a process, and the timeout after which it is killed.
///
/// @param signal such as `TERM` or `INT`
public record StopPolicy(String signal, Duration timeout) {

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    public static final StopPolicy GENTLE = new StopPolicy("TERM", Duration.ofSeconds(20));

    public static final StopPolicy KILL = new StopPolicy("KILL", KILL_TIMEOUT);

    /// Stops the process and all its descendants.
    ///
    /// @return whether it exited in time, without being killed
    public boolean stop(ProcessHandle process) {
        List<ProcessHandle> tree = process.descendants().toList();
        send(process);
        var exitedInTime = ended(process, timeout);
        if (!exitedInTime) {
            tree = Stream.concat(tree.stream(), process.descendants())
                    .distinct()
                    .toList();
            process.destroyForcibly();
            ended(process, KILL_TIMEOUT);
        }
        tree.stream().filter(ProcessHandle::isAlive).forEach(ProcessHandle::destroyForcibly);
        return exitedInTime;
    }

    private void send(ProcessHandle process) {
        if (signal.equals("TERM")) {
            process.destroy();
            return;
        }
        try {
            new ProcessBuilder("/bin/sh", "-c", "kill -s \"$1\" \"$2\"", "kill", signal, Long.toString(process.pid()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException noShell) {
            process.destroy();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroy();
        }
    }

    private static boolean ended(ProcessHandle process, Duration timeout) {
        try {
            process.onExit().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException stillThere) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot wait for process " + process.pid(), e.getCause());
        }
    }
}
