package io.yike.drills.chaos;

import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.stack.LocalStack;
import io.yike.drills.chaos.FaultPlan.Planned;
import io.yike.drills.chaos.Links.Link;
import io.yike.drills.history.Entry;
import io.yike.drills.history.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/// Injects the faults of a [FaultPlan], at their planned times or as a [FaultPacer] allows.
final class FaultInjector {

    private static final Set<String> NEEDED_FOR_ORDERS =
            Set.of("gateway", "identity-service", "order-service", "postgresql");
    private static final Duration TRAPS_CATCH_WITHIN = Duration.ofSeconds(5);

    /// A wallet responds only a few times a minute.
    private static final Duration WALLET_TRAPS_CATCH_WITHIN = Duration.ofSeconds(20);

    private static final Duration RECOVERS_WITHIN = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /// An outage must last this long to show whether orders are still accepted during it.
    private static final Duration SHORTEST_CHECKED_OUTAGE = Duration.ofSeconds(10);

    private final LocalStack stack;
    private final Links links;
    private final Recoveries recoveries;
    private final History history;
    private final Confirmations confirmations;
    private final Clock clock;
    private final Consumer<String> lines;
    private final CancellableWait waits = new CancellableWait();
    private final AtomicInteger faults = new AtomicInteger();
    private final AtomicInteger kills = new AtomicInteger();
    private final AtomicInteger killsBeforeAcknowledgement = new AtomicInteger();
    private final List<String> stalls = new ArrayList<>();
    private final AtomicInteger outages = new AtomicInteger();
    private final AtomicInteger brokenLinks = new AtomicInteger();

    FaultInjector(
            LocalStack stack,
            Links links,
            Recoveries recoveries,
            History history,
            Confirmations confirmations,
            Clock clock,
            Consumer<String> lines) {
        this.stack = stack;
        this.links = links;
        this.recoveries = recoveries;
        this.history = history;
        this.confirmations = confirmations;
        this.clock = clock;
        this.lines = lines;
    }

    /// Returns when all faults have been injected and have ended, or at once after [#stop()].
    void carryOut(FaultPlan plan) {
        var begun = clock.instant();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var planned : plan.faults()) {
                threads.execute(() -> injectAt(begun.plus(planned.after()), planned));
            }
        }
    }

    /// Like [#carryOut(FaultPlan)], while the pacer injects the rounds. Returns when the pacer has finished.
    FaultPacer.Result carryOut(FaultPlan plan, FaultPacer pacer, IntFunction<List<Fault>> rounds) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> carryOut(plan));
            try {
                return pacer.run(rounds, fault -> {
                    // An outage goes on while the next parts are killed.
                    if (fault instanceof Fault.Outage) {
                        threads.execute(() -> inject(fault));
                    } else {
                        inject(fault);
                    }
                });
            } finally {
                stop();
            }
        }
    }

    /// Injects no further fault, and ends those in progress.
    void stop() {
        waits.cancel();
    }

    /// Whether every part runs, and no connection is being broken.
    boolean isEveryPartHealthy() {
        return brokenLinks.get() == 0 && recoveries.stillDown().isEmpty();
    }

    int kills() {
        return kills.get();
    }

    /// How many of the kills came between an effect and its acknowledgement.
    int killsBeforeAcknowledgement() {
        return killsBeforeAcknowledgement.get();
    }

    int faults() {
        return faults.get();
    }

    /// The invariant that orders were accepted while the broker or Redis was unavailable.
    synchronized Invariant ordersAcceptedDuringOutages() {
        return new Invariant(
                1, Harm.STUCK, "Orders are accepted while the broker or Redis is unavailable", outages.get(), stalls);
    }

    private void injectAt(Instant due, Planned planned) {
        var wait = Duration.between(clock.instant(), due);
        if (wait.isPositive() && !waits.wait(wait)) {
            return;
        }
        inject(planned.fault());
    }

    private void inject(Fault fault) {
        try {
            switch (fault) {
                case Fault.Kill(var part, var moment) -> kill(part, moment);
                case Fault.Stop(var part) -> stop(part);
                case Fault.Retire(var part) -> {
                    note(part + " is stopped permanently");
                    recoveries.retires(part);
                    stack.retire(part);
                }
                case Fault.Break(var from, var to, var damage, var lasting) ->
                    links.between(from, to).forEach(link -> breakConnection(link, damage, lasting));
                case Fault.Outage(var engine, var emptied, var lasting) -> causeOutage(engine, emptied, lasting);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("injecting a fault failed", failure);
        }
    }

    private void kill(String part, Moment moment) throws IOException {
        var process = awaitHealthyProcess(part);
        if (process.isEmpty()) {
            return;
        }
        var watchedLinks = linksToWatch(part, moment);
        var triggered = new CountDownLatch(1);
        var killed = new AtomicBoolean();
        Runnable kill = () -> {
            if (killed.compareAndSet(false, true)) {
                recoveries.goesDown(part);
                process.get().destroyForcibly();
                kills.incrementAndGet();
                triggered.countDown();
            }
        };
        watchedLinks.forEach(link -> link.proxy().trap(moment.direction(), moment.bytes(), kill));
        boolean inTime = !watchedLinks.isEmpty() && await(triggered, moment);
        watchedLinks.forEach(link -> link.proxy().disarm());
        if (inTime) {
            killsBeforeAcknowledgement.incrementAndGet();
        }
        kill.run();
        note(part + " is killed "
                + (inTime || watchedLinks.isEmpty() ? moment.description() : "after a wait for another moment"));
    }

    /// The connections on which a proxy can detect the moment for this kill.
    private List<Link> linksToWatch(String part, Moment moment) {
        return switch (moment) {
            case ANY -> List.of();
            case COMMITTED -> links.between(part, "postgresql");
            case CONFIRMED, ACKNOWLEDGED -> links.between(part, "broker");
            case ANSWERED -> links.to(part);
            case PAID, REFUNDED -> links.between(part, "payment-provider");
        };
    }

    private void stop(String part) throws IOException {
        if (awaitHealthyProcess(part).isPresent()) {
            recoveries.goesDown(part);
            note(part + " is asked to stop");
            if (!stack.restart(part)) {
                note(part + " did not stop in time and was killed");
            }
        }
    }

    private void breakConnection(Link link, ConnectionFault damage, Duration lasting) {
        note("%s to %s: %s for %.1f s"
                .formatted(
                        link.from(),
                        link.to(),
                        damage.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        lasting.toMillis() / 1000.0));
        switch (damage) {
            case LATENCY -> link.proxy().delay(lasting.dividedBy(30));
            case RESET -> link.proxy().reset();
            case HALF_CLOSE -> link.proxy().halfClose();
            case BLACK_HOLE -> link.proxy().hold();
            case REFUSED -> link.proxy().cut();
        }
        keepBroken(lasting);
        link.proxy().open();
    }

    private void causeOutage(String engine, boolean emptied, Duration lasting) throws IOException {
        note(engine + " is unavailable for " + lasting.toSeconds() + " s" + (emptied ? ", and restarts empty" : ""));
        int confirmedBefore = confirmations.count();
        boolean couldOrder = canOrder();
        links.to(engine).forEach(link -> link.proxy().cut());
        if (emptied) {
            stack.emptyRedis();
        }
        keepBroken(lasting);
        links.to(engine).forEach(link -> link.proxy().open());
        note(engine + " is available again");
        if (lasting.compareTo(SHORTEST_CHECKED_OUTAGE) >= 0 && couldOrder && canOrder()) {
            outages.incrementAndGet();
            if (confirmations.count() == confirmedBefore) {
                synchronized (this) {
                    stalls.add("while " + engine + " was unavailable for " + lasting.toSeconds()
                            + " s no order was accepted");
                }
            }
        }
    }

    private void keepBroken(Duration lasting) {
        brokenLinks.incrementAndGet();
        waits.wait(lasting);
        brokenLinks.decrementAndGet();
    }

    /// Whether all parts that accepting an order needs are up.
    private boolean canOrder() {
        return recoveries.stillDown().stream().noneMatch(NEEDED_FOR_ORDERS::contains);
    }

    /// Returns the part's process, waiting if it is restarting after an earlier kill. Empty if that takes too
    /// long: a part that does no work yet can lose nothing, so it is not killed.
    private Optional<ProcessHandle> awaitHealthyProcess(String part) throws IOException {
        var until = clock.instant().plus(RECOVERS_WITHIN);
        var process = healthyProcess(part);
        while (process.isEmpty() && clock.instant().isBefore(until) && waits.wait(POLL_INTERVAL)) {
            process = healthyProcess(part);
        }
        return process;
    }

    private Optional<ProcessHandle> healthyProcess(String part) throws IOException {
        return recoveries.isDown(part) ? Optional.empty() : stack.process(part);
    }

    private void note(String what) {
        faults.incrementAndGet();
        history.append(new Entry.FaultInjected(clock.instant(), what));
        lines.accept(what);
    }

    private static boolean await(CountDownLatch triggered, Moment moment) {
        var within =
                moment == Moment.PAID || moment == Moment.REFUNDED ? WALLET_TRAPS_CATCH_WITHIN : TRAPS_CATCH_WITHIN;
        try {
            return triggered.await(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
