package io.yike.cli.process;

import java.util.ArrayList;
import java.util.List;

/// The options of the JVMs that the supervisor starts. Decision 0064 explains each option of `yike serve`,
/// and `JvmOptionsTest` compares its table with this class.
public final class JvmOptions {

    /// Every JVM has these. Without the first two, the JDK warns about libraries that use native code or `Unsafe`.
    /// The next two keep the machine's locale out of libraries' numbers, messages and letter case.
    static final List<String> REQUIRED = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Duser.language=en",
            "-Duser.country=US",
            JdkAdvisory.MITIGATION);

    /// For all services of a demo in one JVM. A larger initial heap, metaspace and code cache spare their start
    /// many full collections, and the classes that they load need no verification.
    public static final List<String> QUICK_START = small(
            hugePages(),
            "-Xms512m",
            "-XX:MetaspaceSize=384m",
            "-XX:ReservedCodeCacheSize=240m",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-XX:+ExitOnOutOfMemoryError");

    private JvmOptions() {}

    /// For the services of a real city, and for Qpid: short pauses, a heap that shrinks after a peak, and a C2
    /// compiler that leaves more of a small server to the services.
    public static List<String> server(long heapMebibytes) {
        return List.of(
                "-Xmx" + heapMebibytes + "m",
                "-Xms32m",
                "-XX:+UseG1GC",
                "-XX:G1PeriodicGCInterval=60000",
                "-XX:MinHeapFreeRatio=10",
                "-XX:MaxHeapFreeRatio=30",
                "-XX:TrimNativeHeapInterval=" + (isLinux() ? 10_000 : 0),
                "-XX:-G1UseAdaptiveIHOP",
                "-XX:InitiatingHeapOccupancyPercent=70",
                hugePages(),
                "-XX:FreqInlineSize=100",
                "-XX:InlineSmallCode=1000",
                "-XX:MaxInlineLevel=9",
                "-XX:+UseCompactObjectHeaders",
                "-XX:+ExitOnOutOfMemoryError");
    }

    /// For a tool or a demo, which should start quickly and has a small heap. The given options follow.
    public static List<String> small(String... further) {
        var options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        options.addAll(List.of(further));
        return List.copyOf(options);
    }

    private static String hugePages() {
        return isLinux() ? "-XX:+UseTransparentHugePages" : "-XX:-UseLargePages";
    }

    private static boolean isLinux() {
        return SystemProperty.get("os.name").equals("Linux");
    }
}
