package io.yike.cli.stack;

import io.yike.cli.process.SystemProperty;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/// The CycloneDX list of the package's Java components. The parent POM configures the Maven plugin that writes it.
public final class BillOfMaterials {

    public static final String FILE = "sbom.cdx.json";

    private BillOfMaterials() {}

    /// Lists what the services and the command line of a built checkout need at runtime, and returns the file.
    public static Path write(Path checkout) throws IOException {
        var output = Files.createDirectories(checkout.resolve("target"));
        var log = output.resolve("sbom.log");
        var modules = Arrays.stream(Service.values()).map(service -> service.id).collect(Collectors.joining(","));
        var builder = new ProcessBuilder(
                        checkout.resolve("mvnw").toString(),
                        "-B",
                        "-Dmaven.test.skip=true",
                        "-pl",
                        modules + ",:drills",
                        "-am",
                        "cyclonedx:makeAggregateBom")
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", SystemProperty.get("java.home"));
        var maven = builder.start();
        try {
            if (maven.waitFor() != 0) {
                throw new IOException("Maven could not list the components; its output is in " + log);
            }
        } catch (InterruptedException _) {
            maven.destroy();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped while listing the components");
        }
        return output.resolve(FILE);
    }
}
