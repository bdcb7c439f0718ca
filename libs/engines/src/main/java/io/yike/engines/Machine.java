package io.yike.engines;

import java.util.Locale;

/// The operating system and CPU architecture, which select the embedded binaries.
record Machine(String system, String architecture) {

    static Machine here() {
        var os = String.valueOf(System.getProperty("os.name")).toLowerCase(Locale.ROOT);
        var arch = String.valueOf(System.getProperty("os.arch"));
        return new Machine(
                os.contains("mac") ? "darwin" : os,
                switch (arch) {
                    case "aarch64" -> "arm64";
                    case "x86_64" -> "amd64";
                    default -> arch;
                });
    }

    String name() {
        return system + "-" + architecture;
    }

    String postgresArchive() {
        // The programs for macOS are universal binaries, so one archive serves both CPUs.
        var cpu = system.equals("darwin") ? "arm64" : architecture;
        return "postgres-" + system + "-" + cpu.replace("arm64", "arm_64").replace("amd64", "x86_64") + ".txz";
    }

    String redisServer() {
        return "redis-server-" + Binaries.REDIS_VERSION + "-" + name();
    }
}
