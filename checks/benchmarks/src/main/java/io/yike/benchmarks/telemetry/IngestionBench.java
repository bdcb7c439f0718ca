package io.yike.benchmarks.telemetry;

import com.rabbitmq.client.Channel;
import io.yike.benchmarks.telemetry.SimulatedDevices.Message;
import io.yike.benchmarks.telemetry.SimulatedDevices.Row;
import io.yike.cli.engine.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `ingestion`: readings per second from a fleet bridge through the broker into the database, against a COPY of the
/// same rows. It then kills the service during a burst and checks that no reading is lost.
@Command(
        name = "ingestion",
        description =
                "Readings per second through recycling-service, from broker to database, against a batched COPY of"
                        + " the same rows; then a burst of ten times one minute's readings, during which the service is"
                        + " killed.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class IngestionBench implements Callable<Integer> {

    private static final String EXCHANGE = "yike.events.telemetry";
    private static final String SECRET = "device secret of this benchmark";
    private static final int BURST = 10;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Option(names = "--devices", description = "Number of devices (default: ${DEFAULT-VALUE}).")
    private int devices = 2000;

    @Option(names = "--readings", description = "Readings per round (default: ${DEFAULT-VALUE}).")
    private int readings = 120_000;

    @Option(
            names = "--in-each",
            split = ",",
            description = "Readings per message; one round for each value (default: ${DEFAULT-VALUE}).")
    private List<Integer> readingsPerMessageValues = List.of(1, 10, 60);

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException, TimeoutException {
        check("--devices", devices, 100_000);
        check("--readings", readings, 5_000_000);
        for (int readingsPerMessage : readingsPerMessageValues) {
            check("--in-each", readingsPerMessage, 5000);
        }
        PrintWriter out = spec.commandLine().getOut();
        Path folder = Files.createTempDirectory("yike-ingestion");
        try (RecyclingStack platform = new RecyclingStack(folder, SECRET);
                Connection connection = DriverManager.getConnection(
                        platform.database().jdbcUrl(),
                        platform.database().user(),
                        platform.database().password());
                var bridge = Publishing.connect(platform.bridge(), "fleet-bridge");
                Channel channel = bridge.createChannel()) {
            channel.confirmSelect();
            SimulatedDevices fleet = new SimulatedDevices(devices, SECRET);
            Readings rows = new Readings(connection);
            rows.register(fleet.devices());
            out.printf("%s, %,d devices, %,d readings a round%n", platform.brokerName(), devices, readings);
            measure(fleet, rows, channel, Math.min(readings, 30_000), 10);
            out.println("| readings in a message | messages/s | broker alone, messages/s | readings/s | COPY, rows/s"
                    + " | of COPY |");
            out.println("|---|---|---|---|---|---|");
            for (int readingsPerMessage : readingsPerMessageValues) {
                Round round = measure(fleet, rows, channel, readings, readingsPerMessage);
                double relayed = BrokerBaseline.relay(
                        platform.services(), fleet.messages(readings, readingsPerMessage, Instant.now()));
                out.printf(
                        Locale.ROOT,
                        "| %d | %,.0f | %,.0f | %,.0f | %,.0f | %.2f |%n",
                        readingsPerMessage,
                        (double) round.rows / readingsPerMessage / round.seconds,
                        (double) round.rows / readingsPerMessage / relayed,
                        round.rows / round.seconds,
                        round.rows / round.copySeconds,
                        round.copySeconds / round.seconds);
                out.flush();
            }
            burst(platform, fleet, rows, channel, out);
            return ExitCode.OK;
        } finally {
            Folders.delete(folder);
        }
    }

    private void check(String option, int value, int most) {
        if (value < 1 || value > most) {
            throw new ParameterException(
                    spec.commandLine(), option + " must be between 1 and " + most + ", not " + value);
        }
    }

    private record Round(int rows, double seconds, double copySeconds) {}

    /// Measures one round. Half of the COPY baseline runs before it and half after, because the machine's speed may
    /// drift.
    private Round measure(SimulatedDevices fleet, Readings rows, Channel channel, int number, int readingsPerMessage)
            throws IOException, InterruptedException, SQLException, TimeoutException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        List<Message> messages = fleet.messages(number, readingsPerMessage, now);
        List<Row> all =
                messages.stream().flatMap(message -> message.rows().stream()).toList();
        rows.clear();
        double copySeconds = rows.copy(all.subList(0, all.size() / 2));
        long begun = System.nanoTime();
        publish(messages, now, channel);
        await(rows, all.size());
        double seconds = (System.nanoTime() - begun) / 1e9;
        copySeconds += rows.copy(all.subList(all.size() / 2, all.size()));
        requireSameRows(rows);
        return new Round(all.size(), seconds, copySeconds);
    }

    /// Sends ten minutes of readings from all devices at once, some of them twice, and kills the service halfway.
    private void burst(RecyclingStack platform, SimulatedDevices fleet, Readings rows, Channel channel, PrintWriter out)
            throws IOException, InterruptedException, SQLException, TimeoutException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        List<Message> messages = fleet.messages(devices * BURST, 1, now);
        List<Row> all =
                messages.stream().flatMap(message -> message.rows().stream()).toList();
        rows.clear();
        double copySeconds = rows.copy(all);
        long begun = System.nanoTime();
        publish(messages.subList(0, messages.size() / 2), now, channel);
        platform.killService();
        publish(messages.subList(messages.size() / 2 - devices, messages.size()), now, channel);
        long confirmed = System.nanoTime();
        platform.startService();
        await(rows, all.size());
        requireSameRows(rows);
        out.printf(
                Locale.ROOT,
                "a burst of %,d messages, %,d of them twice, taken by the broker in %.1f s; the service was killed in it,"
                        + " started again, and had all of them %.1f s after the first: %,d rows, none lost, none twice"
                        + " (COPY: %.1f s)%n",
                messages.size(),
                devices,
                (confirmed - begun) / 1e9,
                (System.nanoTime() - begun) / 1e9,
                rows.storedCount(),
                copySeconds);
    }

    private static void requireSameRows(Readings rows) throws SQLException {
        long differences = rows.differences();
        if (differences > 0) {
            throw new IllegalStateException(differences + " rows differ from what was sent");
        }
    }

    private static void publish(List<Message> messages, Instant receivedAt, Channel channel)
            throws IOException, InterruptedException, TimeoutException {
        Publishing.publishAll(messages, EXCHANGE, "readings", receivedAt, channel);
    }

    private static void await(Readings rows, long number) throws SQLException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (rows.storedCount() < number) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("only " + rows.storedCount() + " of " + number + " readings are kept");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(250));
        }
    }
}
