package io.yike.drills.drill;

import io.yike.cli.commands.DataOption;
import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.process.Ports;
import io.yike.cli.process.StopPolicy;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Narrator;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.Wiring;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.stack.LocalStack;
import io.yike.demo.stack.StackOverrides;
import io.yike.drills.chaos.EventDuplicator;
import io.yike.drills.check.DeliveredOrders;
import io.yike.drills.drill.DrillReport.Goal;
import io.yike.drills.history.Entry;
import io.yike.drills.history.History;
import io.yike.drills.history.HistoryRecorder;
import io.yike.drills.history.Patience;
import io.yike.drills.history.Rewind;
import io.yike.drills.history.RunCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The harness of one drill: the platform, the demo city with its load, and the final check.
///
/// One thread runs the drill's script. [#stop()] may come from another at any time.
final class DrillRun {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration ORDERS_WITHIN = Duration.ofMinutes(3);
    private static final Duration DRAINS_WITHIN = Duration.ofMinutes(3);

    private final DataFolder data;
    private final DrillOptions options;
    private final Narrator narrator;
    private final Clock clock = Clock.systemUTC();
    private final Ports ports = Ports.random();
    private final CancellableWait running = new CancellableWait();
    private final Deque<AutoCloseable> preparations = new ArrayDeque<>();
    private final Deque<AutoCloseable> cleanUps = new ArrayDeque<>();
    private final List<Goal> goals = new CopyOnWriteArrayList<>();
    private final DrillProcesses processes;
    private final History history;
    private final Patience patience;
    private final Traffic traffic;
    private @Nullable LocalStack stack;
    private volatile @Nullable StackAddresses addresses;
    private @Nullable Clients clients;
    private @Nullable RunCheck check;
    private RunCheck.@Nullable Result result;
    private CompletableFuture<?> load = CompletableFuture.completedFuture(null);
    private UnaryOperator<StackAddresses> editedAddresses = UnaryOperator.identity();
    private @Nullable Path earlierRelease;
    private volatile boolean isLoading;
    private volatile boolean hasHiddenFault;
    private boolean isStopped;

    DrillRun(DataFolder data, DrillOptions options, Narrator narrator) throws IOException {
        this.data = data;
        this.options = options;
        this.narrator = narrator;
        this.processes = new DrillProcesses(data, narrator);
        this.history = History.begin(historyFile(data));
        this.patience = new Patience(new HistoryRecorder(history, clock), clock);
        this.traffic = new Traffic(patience, clock);
        cleanUps.push(history);
    }

    private static Path historyFile(DataFolder data) {
        return data.of("history.jsonl");
    }

    /// Starts the engines, the services in one process, and the demo city.
    void start(StackOverrides overrides) throws IOException, SQLException, StartFailed {
        start(Layout.QUICK, Map.of(), overrides);
    }

    /// Starts the engines, the services and the demo city, whose stores and couriers begin to work.
    ///
    /// @param environment the stack's environment variables; `YIKE_AMQP_ADDRESSES` names a broker that the drill
    ///     has started
    void start(Layout layout, Map<String, String> environment, StackOverrides overrides)
            throws IOException, SQLException, StartFailed {
        var variables = new HashMap<>(environment);
        variables.putIfAbsent("YIKE_BROKER", "rabbitmq");
        var started = new LocalStack(
                DataOption.checkout(), data, layout, variables, narrator, Wiring.DIRECT, overrides, ports);
        synchronized (this) {
            requireRunning();
            stack = started;
        }
        attach(started.start(), started::amqp);
    }

    /// Creates the demo city through the API of a running platform, and begins to record for the final check.
    void attach(StackAddresses platform, Supplier<AmqpAddress> broker) throws IOException, SQLException {
        attach(platform, broker, data.secrets().get("payment-provider"));
    }

    /// Attaches to a platform whose simulated payment provider has another key than the drill's folder.
    void attach(StackAddresses platform, Supplier<AmqpAddress> broker, String providerKey)
            throws IOException, SQLException {
        addresses = editedAddresses.apply(platform);

        afterStop(patience);
        patience.watch(() -> !hasHiddenFault && GatewayHealth.isUp(addresses().gateways()));
        openCity();
        started(clients).stockUp();
        check = RunCheck.begin(addresses(), providerKey, clock);
        afterStop(EventDuplicator.recordOnly(broker, history, clock));
    }

    /// After a restore to an earlier moment, replaces the closed city with one that remembers nothing of the
    /// lost period.
    void reopenCity(Rewind rewind) {
        started(check).accept(rewind);
        openCity();
    }

    /// Starts the demo city's stores and couriers again, after the drill has closed the city.
    void reopenCity() throws SQLException {
        openCity();
        started(clients).stockUp();
        started(check).takeStock(addresses());
    }

    /// Stops the load, the stores and the couriers. Their orders stay open.
    void closeCity() {
        stopLoad();
        started(clients).close();
    }

    private void openCity() {
        Clients opened = earlierRelease == null
                ? new Clients.Current(new SyntheticCity(addresses(), options.seed(), clock, connect()))
                : new ReleasedClients(earlierRelease, addresses(), options.seed(), traffic);
        synchronized (this) {
            requireRunning();
            clients = opened;
        }
        narrator.note("city: " + opened.open());
    }

    /// Places orders at a steady rate until [#stopLoad()]. A client retries with the same idempotency key.
    void startLoad() {
        var buyers = started(clients);
        isLoading = true;
        note("placing %.1f orders per second".formatted(options.rate()));
        load = CompletableFuture.runAsync(
                () -> buyers.orderWhile(options.rate(), () -> isLoading),
                task -> Thread.ofVirtual().name("load").start(task));
    }

    /// Places no further order, and waits until each client has a response or has given up.
    void stopLoad() {
        isLoading = false;
        load.join();
    }

    /// Declares a fault that `/health` does not show. While it lasts, the clients' waiting time does not count.
    void setHiddenFault(boolean isPresent) {
        hasHiddenFault = isPresent;
    }

    /// Waits until so many further orders are acknowledged. Only the time in which every part is healthy counts.
    void awaitOrders(int count) throws Exception {
        int target = traffic.acknowledged() + count;
        await(
                count + " further orders are acknowledged",
                ORDERS_WITHIN.plusSeconds(Math.round(count / options.rate())),
                patience::healthyTime,
                () -> traffic.acknowledged() >= target);
    }

    /// Polls a condition, and aborts the drill if it does not hold in time.
    void await(String what, Duration within, Callable<Boolean> condition) throws Exception {
        await(what, within, clock, condition);
    }

    private void await(String what, Duration within, InstantSource time, Callable<Boolean> condition) throws Exception {
        var until = time.instant().plus(within);
        while (!condition.call()) {
            if (time.instant().isAfter(until)) {
                throw new IOException("timed out after %d s waiting until %s".formatted(within.toSeconds(), what));
            }
            sleep(POLL);
        }
    }

    void sleep(Duration time) {
        if (!running.wait(time)) {
            throw new CancellationException("the drill was stopped");
        }
    }

    /// Prints a step and records it in the history.
    void note(String step) {
        narrator.note(step);
        history.append(new Entry.FaultInjected(now(), step));
    }

    /// Records a goal of the drill. One that is not met fails it.
    void goal(String statement, boolean isMet, String measured) {
        goals.add(new Goal(statement, isMet, measured, false));
    }

    /// Records a goal for a measured time. A drill that misses only such goals may be retried.
    void timeGoal(String statement, boolean isMet, String measured) {
        goals.add(new Goal(statement, isMet, measured, true));
    }

    /// Records a goal that measures speed.
    void speedGoal(String statement, Duration goal, Duration measured, String figures) {
        goals.add(Goal.ofSpeed(statement, goal, measured, figures));
    }

    /// Records why the drill ended early. Only a failure of the platform's first start may be retried.
    void recordAbort(Exception cause) {
        boolean isFirstStart = cause instanceof StartFailed && addresses == null;
        goals.add(new Goal("The drill runs to its end", false, cause.toString(), isFirstStart));
    }

    /// Records the goal that a condition comes to hold, and how long after `since` it did.
    void awaitGoal(String statement, Instant since, Callable<Boolean> condition) throws Exception {
        var until = patience.healthyTime().plus(ORDERS_WITHIN);
        boolean isMet = condition.call();
        while (!isMet && patience.healthyTime().isBefore(until)) {
            sleep(Duration.ofSeconds(1));
            isMet = condition.call();
        }
        goal(
                statement,
                isMet,
                (isMet ? "within " : "not within ")
                        + Duration.between(since, now()).toSeconds() + " s");
    }

    /// Records the goal that an order placed after a fault is delivered, which needs every engine.
    void requireDeliverySince(Instant fault) throws Exception {
        awaitGoal(
                "An order that was placed after the fault is delivered",
                fault,
                () -> DeliveredOrders.placedSince(addresses(), fault) > 0);
    }

    /// Stops the load, and records the goal that no order has failed.
    void requireNoFailedOrder() {
        stopLoad();
        int failed = traffic.totals().failedOrders();
        goal("No order fails after the clients' retries", failed == 0, failed + " failed");
    }

    /// Stops the load, and records the goal that no request of any kind has failed.
    void requireNoFailedRequest() {
        stopLoad();
        int failed = traffic.totals().failedRequests().size();
        goal("No request fails after the clients' retries", failed == 0, failed + " failed");
    }

    /// Stops the load, lets open orders end, closes the city and checks every invariant. Only the first call does so.
    void checkInvariants() throws IOException, SQLException {
        checkInvariants(DRAINS_WITHIN);
    }

    /// Like [#checkInvariants()], for a drill whose orders may never end.
    void checkInvariants(Duration drainsWithin) throws IOException, SQLException {
        if (result != null) {
            return;
        }
        stopLoad();
        narrator.note("the load has stopped; waiting for open orders to end");
        narrator.note(started(check).drain(addresses(), drainsWithin, running));
        traffic.close();
        started(clients).close();
        result = started(check).finish(addresses(), historyFile(data)).with(patience.check());
    }

    /// Makes the checks read another PostgreSQL server, given as `host:port`.
    void useDatabasesAt(String server) {
        addresses = addresses().withDatabasesAt(server);
    }

    /// Changes the addresses that the clients and the checks use. If the stack has not started yet, the change is
    /// applied at its start.
    void editAddresses(UnaryOperator<StackAddresses> edit) {
        if (addresses == null) {
            editedAddresses = edit;
        } else {
            addresses = edit.apply(addresses);
        }
    }

    /// Fills the platform and puts load on it with the demo city of the last release. Call it before the start.
    ///
    /// @param folder that release's built checkout or unpacked package
    void useClientsOf(Path folder) {
        earlierRelease = folder;
    }

    /// Opens the city with this release's demo from now on. The earlier one's imports may lack a new answer.
    void useCurrentClients() {
        earlierRelease = null;
    }

    /// A new connection to the gateways, whose requests count as traffic.
    Connection connect() {
        return new Connection(addresses().gateways(), clock, traffic);
    }

    /// Registers a clean-up, such as an unmount. It runs after all processes have ended, also after Ctrl-C.
    synchronized void afterStop(AutoCloseable cleanUp) {
        cleanUps.push(cleanUp);
        if (isStopped) {
            runAll(cleanUps);
            requireRunning();
        }
    }

    /// Registers an action that lets the processes stop, such as thawing one. It also runs after Ctrl-C.
    synchronized void beforeStop(AutoCloseable action) {
        requireRunning();
        preparations.push(action);
    }

    LocalStack stack() {
        return started(stack);
    }

    StackAddresses addresses() {
        return started(addresses);
    }

    SyntheticCity city() {
        if (started(clients) instanceof Clients.Current(var city)) {
            return city;
        }
        throw new IllegalStateException("this drill runs the demo city of the last release");
    }

    DrillProcesses processes() {
        return processes;
    }

    Traffic traffic() {
        return traffic;
    }

    DataFolder data() {
        return data;
    }

    DrillOptions options() {
        return options;
    }

    int freePort() throws IOException {
        return ports.take(0);
    }

    Instant now() {
        return clock.instant();
    }

    DrillReport report(String name, boolean mustLoseOrders) {
        return new DrillReport(name, traffic.totals(), Optional.ofNullable(result), List.copyOf(goals), mustLoseOrders);
    }

    /// Ends everything that the drill has started. A second call waits for the first.
    synchronized void stop() {
        if (isStopped) {
            return;
        }
        isStopped = true;
        isLoading = false;
        running.cancel();
        traffic.close();
        if (clients != null) {
            clients.close();
        }
        runAll(preparations);
        try {
            if (stack != null) {
                stopStack(stack);
            }
        } finally {
            processes.stop();
            runAll(cleanUps);
        }
    }

    /// Kills the services: a graceful stop would wait for engines that the drill has broken.
    private static void stopStack(LocalStack stack) {
        for (var name : stack.serviceProcesses()) {
            try {
                stack.retire(name, StopPolicy.KILL);
            } catch (IllegalArgumentException _) {
                // The process is not running.
            }
        }
        stack.stop();
    }

    private void runAll(Deque<AutoCloseable> actions) {
        while (!actions.isEmpty()) {
            try {
                actions.pop().close();
            } catch (Exception failure) {
                narrator.note("a clean-up failed: " + failure);
            }
        }
    }

    private void requireRunning() {
        if (isStopped) {
            throw new CancellationException("the drill was stopped");
        }
    }

    private static <T> T started(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("the platform was not started");
        }
        return part;
    }
}
