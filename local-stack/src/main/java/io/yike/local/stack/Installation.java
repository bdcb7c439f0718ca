package io.yike.local.stack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Where the platform's programs lie: in a checkout that Maven has built, or in a package, which nobody writes into.
record Installation(Path root) {

    /// Of a package.
    static final String SERVICES = "services";

    static final String LIBRARIES = "libraries";

    /// Parts run in folders of their own, where a relative path would mean something else.
    Installation {
        root = root.toAbsolutePath().normalize();
    }

    private boolean isPacked() {
        return Files.isDirectory(root.resolve(SERVICES));
    }

    /// For what is unpacked once.
    Path cache(DataFolder data) {
        return isPacked()
                ? data.of("cache")
                : root.resolve("local-stack").resolve("target").resolve("cache");
    }

    /// One that a package holds once for all services.
    Path library(String name) {
        return root.resolve(LIBRARIES).resolve(name);
    }

    Path jar(Service service) throws IOException {
        if (isPacked()) {
            return root.resolve(SERVICES).resolve(service.id + ".jar");
        }
        var target = root.resolve(service.id).resolve("target");
        if (Files.isDirectory(target)) {
            try (var jars = Files.newDirectoryStream(target, service.id + "-*.jar")) {
                for (var jar : jars) {
                    if (!jar.toString().matches(".*-(sources|javadoc|tests|plain)\\.jar")) {
                        return jar;
                    }
                }
            }
        }
        throw new IOException(service.id + " is not built: there is no jar in " + target);
    }
}
