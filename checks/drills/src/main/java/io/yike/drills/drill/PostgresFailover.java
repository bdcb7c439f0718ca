package io.yike.drills.drill;

import io.yike.cli.process.StopPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "postgres-failover",
        description = "Stops the PostgreSQL primary and promotes its synchronous standby.",
        footer = {
            "",
            "The drill crashes the primary, and promotes the standby five seconds later.",
            "The goal is to accept orders within 10 s of that. None may fail, and a new one",
            "must be delivered."
        })
final class PostgresFailover extends Drill {

    private static final String PRIMARY = "postgresql";
    private static final Duration ORDERS_AGAIN_WITHIN = Duration.ofSeconds(10);

    /// Simulates the time that a cluster manager takes to decide on a promotion.
    private static final Duration DETECTION = Duration.ofSeconds(5);

    /// PostgreSQL's immediate shutdown: it stops as in a crash, but releases its shared memory.
    private static final StopPolicy CRASH = new StopPolicy("QUIT", Duration.ofSeconds(10));

    @Option(names = "--frozen", description = "Freezes the primary instead, so that its connections stay open.")
    private boolean isFrozen;

    @Option(
            names = "--asynchronous",
            description = "Promotes an asynchronous standby that lags. This loses orders, so the drill must fail.")
    private boolean isAsynchronous;

    @Override
    List<String> variants() {
        return List.of("", "--frozen", "--asynchronous");
    }

    @Override
    boolean mustLoseOrders() {
        return isAsynchronous;
    }

    @Override
    void run(DrillRun run) throws Exception {
        var standby = new PostgresStandby(run, !isAsynchronous);
        run.start(standby);
        String state = isAsynchronous ? "async" : "quorum";
        run.await(
                "the standby streams as " + state,
                Duration.ofMinutes(1),
                () -> standby.syncState().equals(state));
        run.startLoad();
        run.awaitOrders(10);
        if (isAsynchronous) {
            standby.stopReplication();
            run.await(
                    "the standby has disconnected",
                    Duration.ofMinutes(1),
                    () -> standby.syncState().isEmpty());
            run.note("the standby has stopped replicating");
            run.awaitOrders(5);
            run.stopLoad();
        }

        if (isFrozen) {
            freezePrimary(run);
        } else {
            run.note("crashing the primary");
            run.stack().retire(PRIMARY, CRASH);
        }
        run.sleep(DETECTION);
        standby.promote();
        var promoted = run.now();
        run.note("the standby is promoted");
        run.useDatabasesAt(standby.address());
        if (isAsynchronous) {
            run.checkInvariants(Duration.ofSeconds(10));
            return;
        }

        run.awaitOrders(15);
        var delay = Duration.between(
                promoted, run.traffic().firstAcknowledgedAfter(promoted).orElseThrow());
        run.speedGoal(
                "Orders are accepted again at most 10 s after the promotion",
                ORDERS_AGAIN_WITHIN,
                delay,
                DrillReport.seconds(delay) + " s");
        run.requireNoFailedOrder();
        run.requireDeliverySince(promoted);
    }

    /// Freezes the primary's processes. They stay frozen through the final check.
    private static void freezePrimary(DrillRun run) throws IOException, InterruptedException {
        var postmaster = run.stack().process(PRIMARY).orElseThrow();
        run.note("freezing the primary");
        run.beforeStop(() -> {
            signal(run, "CONT", Stream.concat(postmaster.descendants(), Stream.of(postmaster)));
            run.stack().retire(PRIMARY, CRASH);
        });
        // Freezes the postmaster first, so that it forks no further backend.
        signal(run, "STOP", Stream.of(postmaster));
        signal(run, "STOP", postmaster.descendants());
    }

    /// Sends the signal to the processes, ignoring any that have just ended.
    private static void signal(DrillRun run, String signal, Stream<ProcessHandle> processes)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("/bin/sh", "-c", "kill -s \"$0\" \"$@\" || true", signal));
        processes.forEach(process -> command.add(Long.toString(process.pid())));
        var _ = run.processes().exec(command, Map.of(), Duration.ofMinutes(1));
    }
}
