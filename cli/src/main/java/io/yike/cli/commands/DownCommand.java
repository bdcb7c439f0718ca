package io.yike.cli.commands;

import io.yike.cli.process.StopPolicy;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.FolderKind;
import io.yike.cli.stack.Leftovers;
import io.yike.cli.stack.SupervisorLock;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "down", description = "Stops everything, including processes left by a killed `up`.")
final class DownCommand implements Callable<Integer> {

    /// The timeout is long because a supervisor stops its parts one after the other.
    private static final StopPolicy SUPERVISOR = new StopPolicy("TERM", Duration.ofMinutes(3));

    @Mixin
    private DataOption data = new DataOption();

    @Option(names = "--wipe", description = "Also empties a demo's data folder.")
    private boolean wipe;

    @Override
    public Integer call() throws IOException {
        var folder = data.folder();
        var console = new Console(System.out);
        if (wipe) {
            FolderKind.refuseWipingRealCity(folder);
        }
        var supervisor = SupervisorLock.holder(folder);
        supervisor.ifPresent(process -> {
            console.line("stopping the stack of process " + process.pid() + " …");
            SUPERVISOR.stop(process);
        });
        var leftoverParts = Leftovers.stop(folder);
        leftoverParts.forEach(part -> console.line("  ■ " + part + " was left behind and is stopped"));
        if (supervisor.isEmpty() && leftoverParts.isEmpty()) {
            console.line("nothing is running");
        } else {
            console.line("stopped");
        }
        if (wipe) {
            wipe(folder, console);
        }
        return Yike.OK;
    }

    private static void wipe(DataFolder folder, Console console) throws IOException {
        console.line(folder.wipe() ? "emptied " + folder.root() : "no Yike data in " + folder.root());
    }
}
