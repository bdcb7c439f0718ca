package io.yike.demo.stack;

import io.yike.cli.process.Health;
import io.yike.cli.process.HealthProbe;
import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import io.yike.demo.provider.DemoAccounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// The process that simulates the providers of payments and messages.
///
/// @param frontPage the URL to which its pages link back; empty if the demo has no front page
record PaymentProviderPart(Path folder, Path log, int port, String key, String frontPage, HealthProbe probe)
        implements Part {

    @Override
    public String name() {
        return "payment-provider";
    }

    @Override
    public String address() {
        return "http://127.0.0.1:" + port;
    }

    DemoAccounts accounts() {
        return new DemoAccounts(folder, key);
    }

    /// The URL to which identity-service sends verification codes.
    String messages() {
        return address() + "/messages";
    }

    @Override
    public String healthAddress() {
        return address() + "/health";
    }

    @Override
    public OptionalInt listensOn() {
        return OptionalInt.of(port);
    }

    @Override
    public Launch prepare() throws IOException {
        Files.createDirectories(folder);
        accounts().createKeys();
        return new Launch(
                JavaProgram.onOwnClassPath(
                        "io.yike.demo.provider.SandboxProvider",
                        JvmOptions.small("-Xmx64m"),
                        List.of(
                                Integer.toString(port),
                                folder.resolve("effects").toString())),
                Map.of("YIKE_PAYMENT_PROVIDER_KEY", key, "YIKE_PAGES_DEMO_URL", frontPage),
                folder,
                log);
    }

    @Override
    public Health health() {
        return probe.check(healthAddress());
    }

    /// Leaves out the key.
    @Override
    public String toString() {
        return "PaymentProviderPart[" + address() + "]";
    }
}
