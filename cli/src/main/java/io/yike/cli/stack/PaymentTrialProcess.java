package io.yike.cli.stack;

import io.yike.cli.engine.Folders;
import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import io.yike.cli.settings.LocaleEncoding;
import io.yike.cli.settings.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/// Runs a trial payment with order-service's libraries and settings, in a process of its own.
///
/// It uses no database, so an operator can check an account before residents are offered it.
public final class PaymentTrialProcess {

    /// A name instead of a class literal, because the class needs Spring, which the command line does not have.
    private static final String MAIN = "io.yike.payments.trial.TryPayment";

    private final Installation installation;
    private final DataFolder data;
    private final Map<String, String> environment;

    /// @param environment this process's environment variables
    public PaymentTrialProcess(Path checkout, DataFolder data, Map<String, String> environment) {
        this.installation = new Installation(checkout);
        this.data = data;
        this.environment = Map.copyOf(environment);
    }

    /// Runs the trial payment, and prints its output to this process's console.
    ///
    /// @param way the payment method; empty for the first that has an account
    /// @param merchant the merchant to pay; empty for the operator's account
    /// @return whether the payment was made and its refund accepted
    public boolean run(String way, String merchant) throws IOException, StartFailed, InterruptedException {
        Map<String, String> variables = variables();
        LocaleEncoding.current().requireEncodable(variables);
        // Unpacks into a temporary folder, because a running city uses the classes in its data folder.
        Path classes = Files.createTempDirectory("yike-try-payment");
        try {
            var program = ServiceProgram.unpack(
                    Service.ORDER, installation, installation.cache(data).resolve("libraries"), classes);
            String classPath =
                    program.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
            var builder = new ProcessBuilder(JavaProgram.onClassPath(
                            classPath,
                            MAIN,
                            JvmOptions.small("-Xmx128m", "-Dstdout.encoding=UTF-8"),
                            List.of(way, merchant)))
                    .inheritIO();
            builder.environment().putAll(variables);
            return builder.start().waitFor() == 0;
        } finally {
            Folders.delete(classes);
        }
    }

    private Map<String, String> variables() throws IOException, StartFailed {
        if (FolderKind.of(data) == FolderKind.DEMO) {
            return ServiceLoader.load(DemoPaymentAccounts.class)
                    .findFirst()
                    .orElseThrow(() -> new StartFailed("this folder holds a demo, but the demo's jar is missing"))
                    .variables(data, environment);
        }
        var settings = Settings.read(data.root(), environment);
        settings.requireReadableKeys();
        return new CityVariables(settings, data.secrets(), environment).of(Service.ORDER, uri -> uri);
    }
}
