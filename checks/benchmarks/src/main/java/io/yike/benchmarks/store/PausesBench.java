package io.yike.benchmarks.store;

import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `pauses`: the garbage collector's pauses with a city's item index on the heap.
@Command(
        name = "pauses",
        description = "The longest pause with a city's item index of 3 GB, with the JVM options of yike serve and with"
                + " the serial collector. Needs 8 GB of free memory.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class PausesBench implements Callable<Integer> {

    /// The default of `server.memory` on a city's server with 16 GB.
    private static final long HEAP_MEBIBYTES = 7936;

    @Option(names = "--stores", description = "Stores with 1,000 items each (default: ${DEFAULT-VALUE}).")
    private int stores = 9_300;

    @Option(names = "--seconds", description = "Seconds of load on the index (default: ${DEFAULT-VALUE}).")
    private int seconds = 20;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (stores < 1 || seconds < 1) {
            throw new ParameterException(spec.commandLine(), "--stores and --seconds must be above 0");
        }
        var served = new ArrayList<>(JvmOptions.server(HEAP_MEBIBYTES));
        // G1 collects the old generation concurrently. This makes the requested collection one of those.
        served.add("-XX:+ExplicitGCInvokesConcurrent");
        boolean hasRun = run("yike serve", served)
                && run(
                        "serial",
                        List.of("-XX:+UseSerialGC", "-Xms" + HEAP_MEBIBYTES + "m", "-Xmx" + HEAP_MEBIBYTES + "m"));
        return hasRun ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private boolean run(String title, List<String> options) throws IOException, InterruptedException {
        List<String> arguments = List.of(Integer.toString(stores), Integer.toString(seconds));
        Process jvm = new ProcessBuilder(JavaProgram.onOwnClassPath(LoadedIndex.class.getName(), options, arguments))
                .redirectErrorStream(true)
                .start();
        PrintWriter out = spec.commandLine().getOut();
        jvm.inputReader().lines().forEach(line -> out.println(title + ": " + line));
        out.flush();
        return jvm.waitFor() == 0;
    }
}
