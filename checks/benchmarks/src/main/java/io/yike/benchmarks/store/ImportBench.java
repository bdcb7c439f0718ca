package io.yike.benchmarks.store;

import io.yike.benchmarks.orders.RunningPlatform;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `import`: the time and memory that store-service needs to import an item file. The baseline is a COPY of the same
/// file and one upsert into a table like the service's.
@Command(
        name = "import",
        description = "Import of one item file into store-service, then again with new prices, against COPY and one"
                + " upsert on the same PostgreSQL; and the memory of the services' process.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class ImportBench implements Callable<Integer> {

    @Option(names = "--rows", description = "Rows in the file (default: ${DEFAULT-VALUE}).")
    private int rows = 1_000_000;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException, StartFailed {
        if (rows < 1000 || rows > 1_000_000) {
            throw new ParameterException(spec.commandLine(), "--rows must be between 1,000 and 1,000,000, not " + rows);
        }
        PrintWriter out = spec.commandLine().getOut();
        try (RunningPlatform platform = RunningPlatform.start(out)) {
            Path folder = platform.folder();
            StackAddresses addresses = platform.addresses();
            var database = addresses.database("store-service");
            long service = platform.stack()
                    .process(RunningPlatform.SERVICES)
                    .orElseThrow()
                    .pid();
            try (var api = new Connection(addresses.gateways(), Clock.systemUTC());
                    var connection =
                            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password())) {
                ImportClient importer = new ImportClient(new ApiClient(api, addresses.operator()));
                // Warm up the JIT compiler.
                Path small = file(folder, Math.min(rows, 50_000), 0);
                importer.importFile(importer.open("Warm-up"), small);
                UpsertBaseline baseline = new UpsertBaseline(connection);
                String store = importer.open("Measured");
                out.println(
                        "| rows | import, s | rows/s | COPY and upsert, s | times as long | resident before, MB | at most, MB |");
                out.println("|---|---|---|---|---|---|---|");
                for (int round = 1; round <= 2; round++) {
                    Path file = file(folder, rows, round);
                    try (MemorySampler memory = MemorySampler.watch(service)) {
                        double seconds = importer.importFile(store, file);
                        double baselineSeconds = baseline.measure(file);
                        out.printf(
                                Locale.ROOT,
                                "| %,d %s | %.1f | %,.0f | %.1f | %.1f | %d | %d |%n",
                                rows,
                                round == 1 ? "new" : "known",
                                seconds,
                                rows / seconds,
                                baselineSeconds,
                                seconds / baselineSeconds,
                                memory.before(),
                                memory.peak());
                        out.flush();
                    }
                }
            }
            return ExitCode.OK;
        }
    }

    /// Writes a CSV file like a point-of-sale export, with different prices in each round.
    private static Path file(Path folder, int rows, int round) throws IOException {
        Path file = folder.resolve("items-" + round + ".csv");
        try (Writer text = Files.newBufferedWriter(file)) {
            text.write("sku,name,price,onHand\n");
            for (int row = 0; row < rows; row++) {
                text.write("%d,Item %d,%d,%d\n"
                        .formatted(6_900_000_000_000L + row, row, 100 + round + row % 900, row % 50));
            }
        }
        return file;
    }
}
