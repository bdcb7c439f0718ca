package io.yike.platformtests.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.process.SystemProperty;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Completes an order with each SDK download, and runs the examples of the READMEs and the integration guides: this
/// release's, and then the last release's. It runs before the journeys, which take the featured store over from its
/// simulated clerk.
@ExtendWith(RunningDemo.Resolver.class)
class ApiGuidesIT {

    @ParameterizedTest
    @CsvSource({"sdk/try, this", ".ci/try-guides, this", "sdk/try, last", ".ci/try-guides, last"})
    void printsWhatTheManualSays(String script, String release, RunningDemo demo, @TempDir Path folder)
            throws Exception {
        var builder =
                new ProcessBuilder("sh", script).directory(new File("../..")).redirectErrorStream(true);
        var environment = builder.environment();
        if (release.equals("last")) {
            ReleasedGuides.unpack(folder);
            ReleasedGuides.upgrade(folder, Files.readString(Path.of("../../contracts/breaks.yaml")));
            environment.put("RELEASED", folder.toString());
        }
        environment.put("YIKE_URL", demo.addresses().gateway().toString());
        environment.put("YIKE_CLIENT_ID", demo.addresses().platform().clientId());
        environment.put("YIKE_CLIENT_SECRET", demo.addresses().platform().clientSecret());
        environment.put(
                "PATH", Path.of(SystemProperty.get("java.home"), "bin") + File.pathSeparator + System.getenv("PATH"));

        var process = builder.start();
        var output = process.inputReader().readAllAsString();

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(demo.invariants())
                .allSatisfy(invariant -> assertThat(invariant.violations())
                        .as(invariant.statement())
                        .isEmpty());
    }
}
