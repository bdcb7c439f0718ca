package io.yike.platform.chaos;

import io.yike.local.DemoCity;
import io.yike.local.StackAddresses;
import io.yike.local.city.SyntheticCity;
import io.yike.local.city.api.CancellableWait;
import io.yike.local.stack.DataFolder;
import io.yike.local.stack.Layout;
import io.yike.local.stack.LocalStack;
import io.yike.local.stack.Narrator;
import io.yike.local.stack.Secrets;
import io.yike.local.stack.StartFailed;
import io.yike.platform.chaos.FaultPlan.Pair;
import io.yike.platform.chaos.FaultPlan.Targets;
import io.yike.platform.check.InvariantCheck.Invariant;
import io.yike.platform.check.SimulatorClient;
import io.yike.platform.history.History;
import io.yike.platform.history.HistoryRecorder;
import io.yike.platform.history.RunCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// A city day under faults, from the start of the stack to the verdict. To be run once.
public final class ChaosRun {

    /// Orders placed each second, unless the machine carries fewer.
    public static final double USUAL_RATE = 5;

    private static final Duration DRAINS_WITHIN = Duration.ofSeconds(60);

    /// After the last fault; two processors need a minute for eight services that start at once.
    private static final Duration COMES_BACK_WITHIN = Duration.ofMinutes(3);

    /// In a shorter run, the services are down for most of the time that a new round would be open.
    private static final Duration SIDE_LOADS_REPEAT_FROM = Duration.ofMinutes(2);

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private final DataFolder data;
    private final Trial trial;
    private final Clock clock;
    private final Consumer<String> lines;
    private final Links links = new Links();
    private final Recoveries recoveries;
    private final LocalStack stack;
    private final CancellableWait patience = new CancellableWait();

    /// What is asked of a run.
    ///
    /// @param time for how long orders are placed and things are broken
    /// @param seed of the city and of the faults
    /// @param ordersPerSecond if empty, [#USUAL_RATE], or as many as this machine carries
    /// @param instances of each service; of two, one is stopped for good on the way
    public record Trial(Duration time, long seed, OptionalDouble ordersPerSecond, int instances) {}

    /// @param narrator hears of the parts, and of each fault as a note
    public ChaosRun(
            Path checkout,
            DataFolder data,
            Trial trial,
            Map<String, String> environment,
            Narrator narrator,
            Clock clock) {
        this.data = data;
        this.trial = trial;
        this.clock = clock;
        this.lines = narrator::note;
        this.recoveries = new Recoveries(narrator, clock);
        this.stack =
                new LocalStack(checkout, data, new Layout.Separate(trial.instances()), environment, recoveries, links);
    }

    /// Leaves the stack running; [#stop()] ends it.
    public ChaosReport run() throws IOException, StartFailed {
        var direct = stack.start();
        var gateways = direct.services().getOrDefault("gateway", List.of());
        var addresses = direct.through(links.doors(gateways, instances("gateway", gateways.size())));
        try (var history = History.begin(data.of("chaos").resolve("history.jsonl"))) {
            var scribe = new HistoryRecorder(history, clock);
            try (var city = new SyntheticCity(addresses, trial.seed(), clock, scribe)) {
                lines.accept("city: " + city.load());
                city.open();
                city.stockUp();
                return trouble(addresses, city, history, scribe);
            }
        } catch (SQLException failure) {
            throw new IOException("the databases cannot be read: " + failure.getMessage(), failure);
        }
    }

    /// Ends everything, also a run under way.
    public void stop() {
        patience.end();
        stack.stop();
        links.close();
    }

    private ChaosReport trouble(StackAddresses addresses, SyntheticCity city, History history, HistoryRecorder scribe)
            throws IOException, SQLException {
        var check = RunCheck.begin(addresses, providerKey(), clock);
        var plan = FaultPlan.of(trial.seed(), trial.time(), targets(addresses));
        lines.accept("%d faults in %d s, %d of them kills; seed %d"
                .formatted(plan.faults().size(), trial.time().toSeconds(), plan.kills(), trial.seed()));
        int processors = Runtime.getRuntime().availableProcessors();
        SustainableRate.warning(processors, trial, plan.kills()).ifPresent(lines);
        double rate = SustainableRate.rate(processors, trial, plan.kills());
        var saboteur = new Saboteur(stack, links, recoveries, history, scribe, clock, lines);
        try (var gossip = EventDuplicator.listen(stack.amqp(), history, trial.seed(), clock)) {
            var wallets = new SimulatorClient(addresses.paymentProvider(), providerKey());
            wallets.startFaults(trial.seed());
            var rushed = rush(addresses, city, saboteur, plan, rate);
            gossip.keepQuiet();
            links.mend();
            lines.accept("faults of the wallets: " + wallets.stopFaults());
            lines.accept("load and fault injection have stopped");
            lines.accept(check.drain(addresses, DRAINS_WITHIN, patience));
            city.close();
            var result = check.finish(addresses, data.of("chaos").resolve("history.jsonl"));
            var invariants = new ArrayList<>(result.invariants());
            invariants.add(saboteur.ordersGoOn());
            invariants.sort(Comparator.comparingInt(Invariant::number));
            return new ChaosReport(
                    saboteur.struck(),
                    saboteur.kills(),
                    saboteur.caught(),
                    recoveries.survived(),
                    recoveries.stillDown(),
                    gossip.repeated(),
                    scribe.requests(),
                    rushed,
                    result.orders(),
                    result.ended(),
                    recoveries.longest(),
                    recoveries.slowest(),
                    result.longestSilence(),
                    invariants);
        }
    }

    private DemoCity.Rushed rush(
            StackAddresses addresses, SyntheticCity city, Saboteur saboteur, FaultPlan plan, double ordersPerSecond)
            throws SQLException {
        // Before the faults, so that every run has something to check. The rounds close during the faults.
        var sideLoads = List.of(city.startLunches(), city.startRounds());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var _ = HeldEvents.hold(addresses)) {
            var sabotage = threads.submit(() -> saboteur.carryOut(plan));
            for (var load : sideLoads) {
                threads.execute(() -> {
                    if (trial.time().compareTo(SIDE_LOADS_REPEAT_FROM) >= 0) {
                        load.repeatFor(trial.time());
                    }
                    lines.accept(load.summary());
                });
            }
            var rushed = city.rush(ordersPerSecond, trial.time());
            saboteur.stop();
            sabotage.get();
            awaitRecovery();
            return rushed;
        } catch (ExecutionException failed) {
            throw new IllegalStateException("injecting a fault failed", failed.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the run was interrupted", stopped);
        }
    }

    private void awaitRecovery() {
        var until = clock.instant().plus(COMES_BACK_WITHIN);
        var down = recoveries.stillDown();
        while (!down.isEmpty() && clock.instant().isBefore(until) && patience.wait(LOOK_AGAIN)) {
            down = recoveries.stillDown();
        }
    }

    private String providerKey() throws IOException {
        return Secrets.in(data.of("secrets.properties")).get("payment-provider");
    }

    private Targets targets(StackAddresses addresses) {
        var services = new TreeMap<String, List<String>>();
        addresses.services().forEach((service, uris) -> services.put(service, instances(service, uris.size())));
        return new Targets(
                services,
                stack.engines(),
                links.all().stream()
                        .map(link -> new Pair(link.from(), link.to()))
                        .toList());
    }

    private static List<String> instances(String service, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> LocalStack.instance(service, number))
                .toList();
    }
}
