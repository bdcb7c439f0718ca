package io.yike.drills.chaos;

import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Narrator;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.Service;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.DemoCity;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.api.SimulatorClient;
import io.yike.demo.city.load.SideLoad;
import io.yike.demo.stack.LocalStack;
import io.yike.drills.chaos.FaultPlan.Pair;
import io.yike.drills.chaos.FaultPlan.Targets;
import io.yike.drills.check.CorrectionRules;
import io.yike.drills.check.CouponRules;
import io.yike.drills.history.History;
import io.yike.drills.history.HistoryRecorder;
import io.yike.drills.history.Patience;
import io.yike.drills.history.RunCheck;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One chaos run: starts the stack, injects faults under load, and checks the invariants. An instance runs only once.
public final class ChaosRun {

    /// The default rate in orders per second. It is lowered if the machine sustains fewer.
    public static final double USUAL_RATE = 5;

    private static final Duration DRAINS_WITHIN = Duration.ofSeconds(60);

    /// How long a paced run drains if orders are still ending. Its backlog can be hundreds of orders.
    private static final Duration LONGEST_DRAIN = Duration.ofMinutes(3);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final DataFolder data;
    private final Options options;
    private final Clock clock;
    private final Consumer<String> lines;
    private final Links links = new Links();
    private final Recoveries recoveries;
    private final Confirmations confirmations;
    private final LocalStack stack;
    private final CancellableWait waits = new CancellableWait();

    /// The options of a chaos run.
    ///
    /// @param time how long orders are placed and faults are injected. A paced run also awaits its last recovery
    /// @param longest until when a paced run goes on, if a part has not been killed or too few orders are confirmed
    /// @param seed the random seed for the city and the faults
    /// @param ordersPerSecond if empty, [#USUAL_RATE], or as many as this machine sustains
    /// @param instances the instances of each service; with two, one is stopped permanently during the run
    public record Options(Duration time, Duration longest, long seed, OptionalDouble ordersPerSecond, int instances) {

        private static final Duration PACED_FROM = Duration.ofMinutes(2);
        private static final int MOST_REQUIRED_ORDERS = 300;

        /// The options of a run that is not extended.
        public Options(Duration time, long seed, OptionalDouble ordersPerSecond, int instances) {
            this(time, time, seed, ordersPerSecond, instances);
        }

        /// Whether each kill waits for the recovery from the previous one. A shorter run would kill too few parts.
        boolean isPaced() {
            return time.compareTo(PACED_FROM) >= 0;
        }

        /// How many orders must be confirmed: as many as are placed, counting at most one a second, and at most 300.
        /// Rounds and lunches make up for refused orders. A short run has none of those, and needs half as
        /// many.
        int requiredOrders(double rate) {
            double placed = Math.min(rate, 1) * longest.toSeconds();
            return Math.clamp(Math.round(isPaced() ? placed : placed / 2), 1, MOST_REQUIRED_ORDERS);
        }
    }

    /// @param narrator receives the parts' state changes, and each fault as a note
    public ChaosRun(
            Path checkout,
            DataFolder data,
            Options options,
            Map<String, String> environment,
            Narrator narrator,
            Clock clock) {
        this.data = data;
        this.options = options;
        this.clock = clock;
        this.lines = narrator::note;
        this.recoveries = new Recoveries(narrator, clock);
        this.confirmations = new Confirmations(clock);
        this.stack = new LocalStack(
                checkout, data, new Layout.Separate(options.instances()), environment, recoveries, links);
    }

    /// Runs to the report and leaves the stack running. [#stop()] stops it.
    public ChaosReport run() throws IOException, StartFailed {
        var direct = stack.start();
        var gateways = direct.services().getOrDefault("gateway", List.of());
        var addresses = direct.withGateways(links.proxiedGateways(gateways, instances("gateway", gateways.size())));
        try (var history = History.begin(data.of("chaos").resolve("history.jsonl"))) {
            var recorder = new HistoryRecorder(history, clock, confirmations::add);
            try (var patience = new Patience(recorder, clock);
                    var city = new SyntheticCity(addresses, options.seed(), clock, patience)) {
                lines.accept("city: " + city.load());
                city.open();
                city.stockUp();
                return runWithFaults(addresses, city, history, recorder, patience);
            }
        } catch (SQLException failure) {
            throw new IOException("the databases cannot be read: " + failure.getMessage(), failure);
        }
    }

    /// Stops the stack and the proxies, also during a run.
    public void stop() {
        waits.cancel();
        stack.stop();
        links.close();
    }

    private ChaosReport runWithFaults(
            StackAddresses addresses, SyntheticCity city, History history, HistoryRecorder recorder, Patience patience)
            throws IOException, SQLException {
        var check = RunCheck.begin(addresses, providerKey(), clock);
        var targets = targets(addresses);
        var plan = FaultPlan.of(options, targets);
        lines.accept(
                options.isPaced()
                        ? "faults for %d s or more, each kill after the recovery from the last; seed %d"
                                .formatted(options.time().toSeconds(), options.seed())
                        : "%d faults in %d s, %d of them kills; seed %d"
                                .formatted(
                                        plan.faults().size(),
                                        options.time().toSeconds(),
                                        plan.kills(),
                                        options.seed()));
        int processors = Runtime.getRuntime().availableProcessors();
        SustainableRate.warning(processors, options, plan.kills()).ifPresent(lines);
        double rate = SustainableRate.rate(processors, options, plan.kills());
        var injector = new FaultInjector(stack, links, recoveries, history, confirmations, clock, lines);
        patience.watch(injector::isEveryPartHealthy);
        try (var duplicator = EventDuplicator.listen(stack.amqp(), history, options.seed(), clock);
                var connection = new Connection(addresses.gateways(), clock, patience);
                var refunding = Executors.newVirtualThreadPerTaskExecutor()) {
            var wallets = new SimulatorClient(addresses.paymentProvider(), providerKey());
            wallets.startFaults(options.seed());
            var deliveringStores = city.startDeliveringStores();
            var invariants = new ArrayList<Invariant>();
            var operator = new ApiClient(connection, addresses.operator());
            var refunds = new RefundLoad(operator, city.clientsByParty(), waits);
            var fees = city.chargedFees();
            var feeRefunds = List.of(
                    new FeeRefundLoad(FeeRefundLoad.Subject.BOOKING, fees.createBookings(), operator, waits),
                    new FeeRefundLoad(FeeRefundLoad.Subject.PICKUP, fees.createPickups(), operator, waits));
            var corrections = city.corrections();
            var vouchers = city.startVouchers();
            var isDrained = new AtomicBoolean();
            var refunded = CompletableFuture.runAsync(() -> refunds.runWhile(() -> !isDrained.get()), refunding);
            var isRushing = new AtomicBoolean(true);
            var feesRefunded = feeRefunds.stream()
                    .map(load -> CompletableFuture.runAsync(() -> load.runWhile(isRushing::get), refunding))
                    .toList();
            DemoCity.RushResult rushed;
            try {
                rushed = rush(
                        addresses,
                        city,
                        List.of(corrections, vouchers),
                        rate,
                        () -> {
                            if (options.isPaced()) {
                                invariants.add(injectPaced(injector, plan, targets, rate));
                            } else {
                                injector.carryOut(plan);
                            }
                        },
                        injector::stop);
                isRushing.set(false);
                duplicator.stopRepublishing();
                links.clearFaults();
                lines.accept("faults of the wallets: " + wallets.stopFaults());
                lines.accept("load and fault injection have stopped; " + refunds.summary());
                lines.accept(check.drain(
                        addresses, DRAINS_WITHIN, options.isPaced() ? LONGEST_DRAIN : DRAINS_WITHIN, waits));
            } finally {
                isRushing.set(false);
                isDrained.set(true);
            }
            refunded.join();
            feesRefunded.forEach(CompletableFuture::join);
            for (var load : feeRefunds) {
                invariants.add(load.check(addresses, wallets));
            }
            invariants.addAll(refunds.check(addresses.database("order-service")));
            invariants.add(CorrectionRules.confirmed(addresses, corrections.confirmed()));
            invariants.add(CouponRules.stored(addresses, vouchers.issued()));
            lines.accept(deliveringStores.summary());
            city.close();
            var result = check.finish(addresses, data.of("chaos").resolve("history.jsonl"));
            invariants.addAll(result.invariants());
            invariants.add(injector.ordersAcceptedDuringOutages());
            invariants.add(patience.check());
            invariants.sort(Comparator.comparingInt(Invariant::number));
            return new ChaosReport(
                    injector.faults(),
                    injector.kills(),
                    injector.killsBeforeAcknowledgement(),
                    recoveries.recoveryCount(),
                    recoveries.stillDown(),
                    duplicator.repeated(),
                    recorder.requests(),
                    rushed,
                    result.orders(),
                    result.ended(),
                    recoveries.longestRecovery(),
                    recoveries.slowestPart(),
                    new ChaosReport.Confirmed(
                            confirmations.duringFaults(),
                            confirmations.count(),
                            options.requiredOrders(rate),
                            options.isPaced(),
                            confirmations.longestSilence()),
                    invariants,
                    RequiredRows.missingIn(invariants));
        }
    }

    /// Injects the faults of a paced run, and returns the invariant that the platform recovered from each.
    private Invariant injectPaced(FaultInjector injector, FaultPlan plan, Targets targets, double rate) {
        var pacer = new FaultPacer(
                options,
                rate,
                confirmations::count,
                () -> recoveries.stillDown().isEmpty(),
                clock,
                waits::wait);
        var result = injector.carryOut(plan, pacer, number -> FaultPlan.round(options, targets, number));
        var spared = result.skipped().stream()
                .flatMap(fault -> fault instanceof Fault.Kill kill ? Stream.of(kill.part()) : Stream.empty())
                .toList();
        if (!spared.isEmpty()) {
            lines.accept("no time was left to kill " + String.join(", ", spared));
        }
        return new Invariant(
                1,
                Harm.STUCK,
                "Orders are confirmed again after each kill and outage",
                result.recoveries(),
                result.isStalled()
                        ? List.of("no recovery within %d s of the last one"
                                .formatted(FaultPacer.RECOVERS_WITHIN.toSeconds()))
                        : List.of());
    }

    /// Places orders while the faults are injected. A paced load ends with its faults, and the faults of a short run
    /// end with its load.
    private DemoCity.RushResult rush(
            StackAddresses addresses,
            SyntheticCity city,
            List<SideLoad> checkedLoads,
            double rate,
            Runnable injectFaults,
            Runnable stopFaults)
            throws SQLException {
        // The side loads start before the faults, so that every run has something to check. Their rounds close
        // during the faults.
        var sideLoads = new ArrayList<>(List.of(city.startLunches(), city.startRounds(), city.startIndependentShops()));
        sideLoads.addAll(checkedLoads);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var _ = HeldEvents.hold(addresses)) {
            confirmations.faultsBegin();
            var injection = threads.submit(() -> {
                injectFaults.run();
                confirmations.faultsEnd();
            });
            BooleanSupplier isInjecting = () -> !injection.isDone();
            for (var load : sideLoads) {
                threads.execute(() -> {
                    // In a short run, the services are down for most of the time that a new round would be open.
                    if (options.isPaced()) {
                        load.repeatWhile(isInjecting);
                    }
                    lines.accept(load.summary());
                });
            }
            var rushed = options.isPaced()
                    ? city.rushWhile(rate, options.time(), isInjecting)
                    : city.rush(rate, options.time());
            stopFaults.run();
            injection.get();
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
        var until = clock.instant().plus(FaultPacer.RECOVERS_WITHIN);
        var down = recoveries.stillDown();
        while (!down.isEmpty() && clock.instant().isBefore(until) && waits.wait(POLL_INTERVAL)) {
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
                .mapToObj(number -> Service.instance(service, number))
                .toList();
    }
}
