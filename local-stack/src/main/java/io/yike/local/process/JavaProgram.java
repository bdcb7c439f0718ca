package io.yike.local.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Command lines that run this very JDK, tuned for a quick start and little memory.
public final class JavaProgram {

    private static final List<String> FLAGS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    /// Added to the flags of a process that runs for long: C2 as well as C1, and on Linux large pages.
    public static final List<String> OPTIMISED = SystemProperty.get("os.name").equals("Linux")
            ? List.of("-XX:TieredStopAtLevel=4", "-XX:+UseTransparentHugePages")
            : List.of("-XX:TieredStopAtLevel=4");

    private JavaProgram() {}

    /// A main class on the class path of this process.
    public static List<String> onOwnClassPath(String mainClass, List<String> flags, List<String> arguments) {
        return onClassPath(SystemProperty.get("java.class.path"), mainClass, flags, arguments);
    }

    /// A main class on any class path.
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
