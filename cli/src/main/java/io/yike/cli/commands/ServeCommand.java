package io.yike.cli.commands;

import io.yike.cli.process.JdkAdvisory;
import io.yike.cli.settings.HeapLimit;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.CityStack;
import io.yike.cli.stack.GatewayClient;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "serve", description = "Runs a real city from the settings in its data folder, until Ctrl-C.")
final class ServeCommand implements Callable<Integer> {

    @Mixin
    private DataOption data = new DataOption();

    @Option(names = "--separate", description = "Runs each service in its own process, instead of all in one JVM.")
    private boolean separate;

    private final Console console = new Console(System.out);

    @Override
    public Integer call() throws IOException {
        long begin = System.nanoTime();
        var folder = data.folder();
        var settings = Settings.read(folder.root(), System.getenv());
        var stack = new CityStack(DataOption.checkout(), folder, settings, System.getenv(), console);
        return new Supervision(folder, console, stack::stop).runRealCity(() -> {
            console.line(settings.city().name() + " starts; data in " + folder.root());
            GatewayClient api = stack.start(separate ? new Layout.Separate(1) : oneProcess(settings));
            describe(settings);
            inviteFirstOperator(console, api);
            // From here on this process only waits, so it returns the heap that the start needed.
            System.gc();
            console.line("ready in %.0f s".formatted((System.nanoTime() - begin) / 1e9));
            return awaitSignal();
        });
    }

    private Layout oneProcess(Settings settings) {
        HeapLimit heap = settings.heapLimit();
        console.note("memory: the services' heap may grow to %,d of %,d MiB (server.memory)"
                .formatted(heap.mebibytes(), HeapLimit.machineMebibytes()));
        return new Layout.OneProcess(heap.size(), true);
    }

    private void describe(Settings settings) {
        JdkAdvisory.warning(Runtime.version()).ifPresent(console::note);
        if (settings.find(Setting.PAYMENTS).isEmpty()
                && settings.paymentMethods().isEmpty()) {
            console.note("no payment provider (checkout.ways, payments.url): residents pay at the door");
        }
        if (settings.find(Setting.SMTP_HOST).isEmpty()
                && settings.find(Setting.CODE_TEMPLATE).isEmpty()
                && settings.find(Setting.CODE_SENDER).isEmpty()) {
            console.note("no smtp.host, templates.sms.code or code-sender.url: residents cannot sign up, staff create"
                    + " their logins");
        }
        if (settings.streets().isEmpty()) {
            console.note("no map.streets: maps are blank");
        }
        console.line("%s is open at %s (listening on %s:%d)"
                .formatted(
                        settings.city().name(), settings.publicUrl(), settings.get(Setting.ADDRESS), settings.port()));
    }

    /// Prints an invitation link for the first operator. Each start replaces the link until an operator exists.
    /// This also checks the gateway and identity-service.
    static void inviteFirstOperator(Console console, GatewayClient api) throws StartFailed {
        var invitation = api.post("/v1/invitations", Map.of("role", "operator", "firstOperator", true));
        if (invitation.status() != 409) {
            String link = invitation.get("link");
            console.line("Create the first operator with this link. It works once; a restart prints a new one.");
            console.line("  " + link);
        }
    }

    /// Blocks until a signal ends the process. The shutdown hook then stops all parts.
    private static int awaitSignal() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Yike.OK;
    }
}
