package io.yike.cli.settings;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Locale;

/// The largest heap that the services of a real city may use together: `server.memory`.
public record HeapLimit(long mebibytes) {

    private static final long LEAST_DEFAULT = 320;
    private static final long LARGEST_DEFAULT = 8192;

    /// Reads a size such as `1500m` or `2g`.
    public static HeapLimit parse(String size) {
        long number = Long.parseLong(size.substring(0, size.length() - 1));
        return new HeapLimit(size.toLowerCase(Locale.ROOT).endsWith("g") ? number * 1024 : number);
    }

    /// The default on this machine.
    public static HeapLimit byDefault() {
        return forMachine(machineMebibytes());
    }

    /// Half of the memory, less 256 MiB. The rest is for classes and compiled code, the engines and the file cache.
    static HeapLimit forMachine(long mebibytes) {
        return new HeapLimit(Math.clamp(mebibytes / 2 - 256, LEAST_DEFAULT, LARGEST_DEFAULT));
    }

    /// The machine's memory, or the lowest limit of this process's cgroup (v1 or v2) and its parents.
    public static long machineMebibytes() {
        long bytes =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return Math.min(bytes, CgroupMemory.limitBytes(Path.of("/")).orElse(bytes)) >> 20;
    }

    /// The buffer cache of a PostgreSQL that runs beside this heap. PostgreSQL never returns it.
    public int postgresBufferMebibytes() {
        return Math.clamp(mebibytes / 16, 32, 128);
    }

    /// The value as `-Xmx` takes it.
    public String size() {
        return mebibytes + "m";
    }
}
