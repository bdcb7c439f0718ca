package io.yike.benchmarks.orders;

import io.yike.cli.engine.Folders;
import io.yike.cli.process.Ports;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.Wiring;
import io.yike.demo.StackAddresses;
import io.yike.demo.stack.LocalStack;
import io.yike.demo.stack.StackOverrides;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;

/// The whole platform, started from this checkout with a temporary data folder. Closing it stops the platform and
/// deletes the data.
public record RunningPlatform(Path folder, DataFolder data, LocalStack stack, StackAddresses addresses)
        implements AutoCloseable {

    /// The name of the process that runs all services.
    public static final String SERVICES = "services";

    /// Starts all services in one process with C2, as `yike serve` does.
    public static RunningPlatform start(PrintWriter out) throws IOException, StartFailed {
        return start(Mode.ONE, out);
    }

    /// Starts all services in one process with other settings. It uses C1 and random ports, so that it starts quickly
    /// and several can run at once.
    public static RunningPlatform start(StackOverrides overrides, PrintWriter out) throws IOException, StartFailed {
        return start(Layout.QUICK, overrides, Ports.random(), out);
    }

    static RunningPlatform start(Mode mode, PrintWriter out) throws IOException, StartFailed {
        return start(mode.layout, StackOverrides.NONE, new Ports(), out);
    }

    private static RunningPlatform start(Layout layout, StackOverrides overrides, Ports ports, PrintWriter out)
            throws IOException, StartFailed {
        Path checkout = Path.of(Optional.ofNullable(System.getenv("YIKE_HOME")).orElse(""))
                .toAbsolutePath();
        Path folder = Files.createTempDirectory("yike-bench");
        DataFolder data = new DataFolder(folder);
        var environment = new HashMap<>(System.getenv());
        // Turn off the provider simulators: the measured orders use no checkouts or notifications.
        environment.put(LocalStack.SIMULATORS, "false");
        LocalStack stack = new LocalStack(
                checkout, data, layout, environment, new FailurePrinter(out), Wiring.DIRECT, overrides, ports);
        Runtime.getRuntime().addShutdownHook(new Thread(stack::stop));
        try {
            return new RunningPlatform(folder, data, stack, stack.start());
        } catch (IOException | StartFailed failure) {
            stack.stop();
            Folders.delete(folder);
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        stack.stop();
        Folders.delete(folder);
    }
}
