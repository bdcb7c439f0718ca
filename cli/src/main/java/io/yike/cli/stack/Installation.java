package io.yike.cli.stack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Locates the services' jars, in a checkout that Maven has built or in a read-only unpacked package.
public record Installation(Path root) {

    /// The folders of a package.
    static final String SERVICES = "services";

    static final String LIBRARIES = "libraries";

    /// Makes the root absolute, because the parts run in other working directories.
    public Installation {
        root = root.toAbsolutePath().normalize();
    }

    boolean isPacked() {
        return Files.isDirectory(root.resolve(SERVICES));
    }

    /// The folder for programs and libraries that are unpacked once.
    public Path cache(DataFolder data) {
        return isPacked() ? data.of("cache") : root.resolve("cli/target/cache");
    }

    /// The path of a library that a package holds once for all services.
    ///
    /// @param name relative to the folder `libraries`; `../lib/NAME` for a jar that the command line uses too
    Path library(String name) {
        return root.resolve(LIBRARIES).resolve(name).normalize();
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
