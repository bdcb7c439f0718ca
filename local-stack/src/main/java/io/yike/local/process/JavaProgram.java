package io.yike.local.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Builds command lines that run the current JDK, tuned for a quick start and little memory.
public final class JavaProgram {

    private static final List<String> FLAGS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    private static final String PAGES =
            SystemProperty.get("os.name").equals("Linux") ? "-XX:+UseTransparentHugePages" : "-XX:-UseLargePages";

    /// Added to the flags of a process that runs for long: C2 as well as C1, and on Linux large pages. C1 waits for
    /// five times the usual number of calls, so that code which runs only at the start is not compiled.
    public static final List<String> OPTIMISED = List.of(
            "-XX:TieredStopAtLevel=4",
            "-XX:Tier3InvocationThreshold=1000",
            "-XX:Tier3MinInvocationThreshold=500",
            "-XX:Tier3CompileThreshold=10000",
            PAGES);

    /// Added to the flags of the demo's services. A larger initial heap, metaspace and code cache spare their start
    /// many full collections, and the classes that they load need no verification.
    public static final List<String> QUICK_START = List.of(
            PAGES,
            "-Xms512m",
            "-XX:MetaspaceSize=384m",
            "-XX:ReservedCodeCacheSize=240m",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    private JavaProgram() {}

    /// The command that runs a main class on this process's class path.
    public static List<String> onOwnClassPath(String mainClass, List<String> flags, List<String> arguments) {
        return onClassPath(SystemProperty.get("java.class.path"), mainClass, flags, arguments);
    }

    /// The command that runs a main class on the given class path.
    public static List<String> onClassPath(
            String classPath, String mainClass, List<String> flags, List<String> arguments) {
        var command = new ArrayList<String>();
        command.add(Path.of(SystemProperty.get("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, mainClass));
        command.addAll(arguments);
        return List.copyOf(command);
    }
}
