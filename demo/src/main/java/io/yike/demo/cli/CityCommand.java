package io.yike.demo.cli;

import io.yike.cli.ClientCredentials;
import io.yike.cli.commands.AddedCommand;
import io.yike.cli.commands.Console;
import io.yike.cli.commands.DataOption;
import io.yike.cli.commands.Yike;
import io.yike.cli.process.PartRecord;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.FolderKind;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.city.MissingPharmacy;
import io.yike.demo.stack.DemoPlatform;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "city",
        description = "Runs a planning scenario on the running demo city: finds the best site for a new pharmacy.")
public final class CityCommand implements AddedCommand {

    /// The parts whose address is the gateway's: the gateway itself, or the process that runs all services.
    private static final Set<String> GATEWAY_PARTS = Set.of("gateway", "services");

    private static final String OPERATOR = "operator";

    @Mixin
    private DataOption data = new DataOption();

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Random seed for the demo city (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    private final Console console = new Console(System.out);

    @Override
    public Integer call() throws IOException, StartFailed {
        var folder = data.folder();
        FolderKind.requireDemo(folder);
        var gateway = gateway(folder);
        if (gateway.isEmpty()) {
            console.line("nothing is running: `./yike up` first (data: " + folder.root() + ")");
            return Yike.FAILED;
        }
        var operator = new ClientCredentials(
                OPERATOR, Secrets.in(folder.of("secrets.properties")).get(OPERATOR));
        var platform = new DemoPlatform(gateway.get(), operator, folder).register();
        try (var story = new MissingPharmacy(
                gateway.get(), operator, platform, folder.of("demo"), seed, Clock.systemUTC(), console::line)) {
            story.play();
        }
        return Yike.OK;
    }

    private static Optional<URI> gateway(DataFolder folder) throws IOException {
        return folder.records().list().stream()
                .filter(part -> GATEWAY_PARTS.contains(part.part())
                        && part.process().find().isPresent())
                .map(PartRecord::address)
                .map(URI::create)
                .findFirst();
    }
}
