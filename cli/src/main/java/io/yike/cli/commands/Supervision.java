package io.yike.cli.commands;

import io.yike.cli.backup.RestoreBackup;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.FolderKind;
import io.yike.cli.stack.Leftovers;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.SupervisorLock;
import java.io.IOException;
import java.nio.file.Files;

/// Runs a command that supervises a stack. It holds the data folder's lock and leaves no process behind.
///
/// @param stop stops everything that the work started; it may be called twice, and while the work is running
public record Supervision(DataFolder folder, Console console, Runnable stop) {

    public static final String ANNOUNCEMENT = "announcement.txt";

    /// Takes the folder's lock, stops the processes that a killed run left behind, and runs the work.
    ///
    /// @param ifLocked runs instead if another process holds the lock
    public int run(Work ifLocked, Work work) throws IOException {
        return run(() -> FolderKind.refuseRealCity(folder), ifLocked, work);
    }

    private int run(Guard guard, Work ifLocked, Work work) throws IOException {
        try {
            guard.check();
            var lock = SupervisorLock.take(folder);
            return lock.isEmpty() ? ifLocked.run() : run(lock.get(), work);
        } catch (StartFailed e) {
            console.line("yike: " + e.getMessage());
            return Yike.FAILED;
        }
    }

    private int run(SupervisorLock lock, Work work) throws IOException, StartFailed {
        try (lock) {
            RestoreBackup.refuseUnfinished(folder);
            lock.recordHolder(folder);
            // The announcement of an earlier run has outdated addresses.
            Files.deleteIfExists(folder.of(ANNOUNCEMENT));
            Leftovers.stop(folder)
                    .forEach(part -> console.note(part + " was left behind by an earlier run and is stopped"));
            Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
            try {
                return work.run();
            } finally {
                stop.run();
            }
        }
    }

    /// Runs a command that loads the demo city, unless a stack runs here or the folder may be a real city's.
    public int run(Work work) throws IOException {
        return run(() -> FolderKind.requireDemo(folder), this::refuse, work);
    }

    /// Runs a real city, unless a stack runs here.
    int runRealCity(Work work) throws IOException {
        return run(() -> {}, this::refuse, work);
    }

    private int refuse() throws StartFailed {
        throw new StartFailed("a stack is already running on the data in " + folder.root()
                + ": stop it, or choose another folder with --data");
    }

    private interface Guard {
        void check() throws IOException, StartFailed;
    }

    @FunctionalInterface
    public interface Work {
        /// Does the command's work and returns the exit code.
        int run() throws IOException, StartFailed;
    }
}
