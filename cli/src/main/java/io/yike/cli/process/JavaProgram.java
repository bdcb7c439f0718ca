package io.yike.cli.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Builds command lines that run the current JDK. [JvmOptions] has their flags.
public final class JavaProgram {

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
        command.addAll(JvmOptions.REQUIRED);
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, mainClass));
        command.addAll(arguments);
        return List.copyOf(command);
    }
}
