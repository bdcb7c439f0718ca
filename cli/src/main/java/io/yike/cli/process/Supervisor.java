package io.yike.cli.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Starts parts, restarts those that die, and stops all of them.
///
/// Parts that were started together are stopped together, in reverse order of their start.
public final class Supervisor {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration PORT_WITHIN = Duration.ofSeconds(3);
    private static final int TAIL_LINES = 12;

    private final PartRecords records;
    private final Progress progress;
    private final BackOff backOff;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Tier> tiers = new ArrayList<>();

    public Supervisor(PartRecords records, Progress progress) {
        this(records, progress, new BackOff(Duration.ofSeconds(1), Duration.ofSeconds(30)));
    }

    Supervisor(PartRecords records, Progress progress, BackOff backOff) {
        this.records = records;
        this.progress = progress;
        this.backOff = backOff;
    }

    /// Starts the parts in parallel and waits until each is healthy or has failed.
    ///
    /// @return whether all are healthy
    public boolean start(List<? extends Part> parts) {
        return begin(parts).allHealthy();
    }

    /// Starts the parts in parallel and does not wait. A later group is stopped before an earlier one.
    public Startup begin(List<? extends Part> parts) {
        return begin(parts, Math.max(1, parts.size()));
    }

    /// Starts a limited number of parts at a time, and does not wait. The next starts when one is healthy or has
    /// failed. The last starts together with the one before it, because alone it would leave CPUs idle.
    ///
    /// @param atOnce how many parts start at a time, at least 1
    public Startup begin(List<? extends Part> parts, int atOnce) {
        var startPermits = new Semaphore(atOnce);
        var tier = new Tier();
        synchronized (tiers) {
            tiers.add(tier);
        }
        var starts = new LinkedHashMap<Part, FutureTask<Boolean>>();
        for (var part : parts) {
            starts.put(part, new FutureTask<>(() -> startFirst(part, tier)));
        }
        Thread.ofVirtual().name("begin").start(() -> {
            var waiting = starts.size();
            for (var start : starts.entrySet()) {
                if (waiting-- > 1) {
                    startPermits.acquireUninterruptibly();
                }
                Thread.ofVirtual().name("start-" + start.getKey().name()).start(() -> {
                    start.getValue().run();
                    startPermits.release();
                });
            }
        });
        return new Startup(starts);
    }

    /// A group of parts that are starting.
    public static final class Startup {

        private final Map<Part, FutureTask<Boolean>> starts;

        private Startup(Map<Part, FutureTask<Boolean>> starts) {
            this.starts = starts;
        }

        /// Waits until each of these parts is healthy or has failed.
        ///
        /// @param parts some of this group's parts
        /// @return whether all of them are healthy
        public boolean healthy(List<? extends Part> parts) {
            var healthy = true;
            for (var part : parts) {
                healthy &= result(Objects.requireNonNull(starts.get(part), part::name));
            }
            return healthy;
        }

        /// Whether each part of the group is healthy or has failed by now.
        public boolean isFinished() {
            return starts.values().stream().allMatch(FutureTask::isDone);
        }

        /// Waits until each part of the group is healthy or has failed, and returns whether all are healthy.
        public boolean allHealthy() {
            return healthy(List.copyOf(starts.keySet()));
        }
    }

    public boolean isStopping() {
        return stopping.getCount() == 0;
    }

    /// Stops a part and does not restart it. A later [#begin] may start a part of the same name.
    public void retire(String name) {
        var found = remove(name);
        stop(found.getKey(), found.getValue());
    }

    /// Like [#retire(String)], but with another signal, such as `KILL`.
    public void retire(String name, StopPolicy stopPolicy) {
        var found = remove(name);
        stop(found.getKey(), found.getValue(), stopPolicy);
    }

    private Map.Entry<Part, Process> remove(String name) {
        synchronized (tiers) {
            var found = running(name);
            for (var tier : tiers) {
                tier.retired.add(name);
                tier.processes.remove(found.getKey());
            }
            return found;
        }
    }

    /// Stops a part gracefully, or kills it after the timeout. The supervisor then restarts it as if it had died.
    ///
    /// @return whether it exited without being killed
    public boolean restart(String name) {
        Map.Entry<Part, Process> found;
        synchronized (tiers) {
            found = running(name);
        }
        return found.getKey().stopPolicy().stop(found.getValue().toHandle());
    }

    private Map.Entry<Part, Process> running(String name) {
        return tiers.stream()
                .flatMap(tier -> tier.processes.entrySet().stream())
                .filter(entry -> entry.getKey().name().equals(name))
                .findFirst()
                .map(Map.Entry::copyOf)
                .orElseThrow(() -> new IllegalArgumentException("there is no part " + name));
    }

    /// Stops everything that was started; a second call waits for the first.
    public void stop() {
        List<Map<Part, Process>> all;
        synchronized (tiers) {
            if (isStopping()) {
                awaitUninterruptibly(stopped);
                return;
            }
            stopping.countDown();
            all = tiers.reversed().stream()
                    .<Map<Part, Process>>map(tier -> new LinkedHashMap<>(tier.processes))
                    .toList();
        }
        try {
            all.forEach(this::stopTogether);
        } finally {
            stopped.countDown();
        }
    }

    private void stopTogether(Map<Part, Process> tier) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            tier.forEach((part, process) -> {
                var _ = threads.submit(() -> stop(part, process));
            });
        }
    }

    private void stop(Part part, Process process) {
        stop(part, process, part.stopPolicy());
    }

    private void stop(Part part, Process process, StopPolicy stopPolicy) {
        var exitedInTime = stopPolicy.stop(process.toHandle());
        deleteRecord(part);
        progress.stopped(part, exitedInTime);
    }

    private boolean startFirst(Part part, Tier tier) {
        var since = System.nanoTime();
        return switch (attempt(part, tier)) {
            case Attempt.Healthy(Process process) -> {
                progress.healthy(part, since(since));
                Thread.ofVirtual().name("keep-" + part.name()).start(() -> keepRunning(part, process, tier));
                yield true;
            }
            case Attempt.Failed(String reason) -> {
                if (!isStopping()) {
                    progress.failed(part, since(since), reason, tail(part));
                }
                yield false;
            }
        };
    }

    private Attempt attempt(Part part, Tier tier) {
        try {
            if (part.listensOn().isPresent() && !becomesFree(part.listensOn().getAsInt())) {
                return new Attempt.Failed(
                        "another program took port " + part.listensOn().getAsInt());
            }
            var process = launch(part, part.prepare(), tier);
            if (process == null) {
                return new Attempt.Failed("was not started because the stack is stopping");
            }
            var since = System.nanoTime();
            var reason = "no health check has run";
            while (since(since).compareTo(part.startTimeout()) < 0) {
                switch (part.health()) {
                    case Health.Up() -> {
                        if (ownsItsPort(part, process)) {
                            return new Attempt.Healthy(process);
                        }
                        reason = "another program is listening on port "
                                + part.listensOn().orElseThrow();
                    }
                    case Health.Down(String why) -> reason = why;
                }
                if (process.waitFor(POLL_INTERVAL)) {
                    return new Attempt.Failed("its process " + describeExit(process.exitValue()));
                }
            }
            part.stopPolicy().stop(process.toHandle());
            return new Attempt.Failed("was not healthy after %d s: %s"
                    .formatted(part.startTimeout().toSeconds(), reason));
        } catch (IOException e) {
            return new Attempt.Failed("could not be started: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Attempt.Failed("its start was interrupted");
        }
    }

    /// Waits briefly for the port, which `yike doctor` or an earlier release may bind for a moment to check it.
    private boolean becomesFree(int port) {
        var since = System.nanoTime();
        while (!Ports.isFree(port)) {
            if (since(since).compareTo(PORT_WITHIN) > 0 || stopsWithin(POLL_INTERVAL)) {
                return false;
            }
        }
        return true;
    }

    private static boolean ownsItsPort(Part part, Process process) {
        return part.listensOn().isEmpty()
                || !PortOwner.isAnotherProcess(
                        process.toHandle(), part.listensOn().getAsInt());
    }

    private @Nullable Process launch(Part part, Launch launch, Tier tier) throws IOException {
        synchronized (tiers) {
            if (isOver(part, tier)) {
                return null;
            }
            var process = launch.start();
            tier.processes.put(part, process);
            var identity = ProcessIdentity.of(process.toHandle());
            if (identity.isPresent()) {
                records.write(new PartRecord(part.name(), identity.get(), part.address(), part.healthAddress()));
            }
            return process;
        }
    }

    private void keepRunning(Part part, Process first, Tier tier) {
        var process = first;
        var pause = Duration.ZERO;
        while (true) {
            var healthySince = System.nanoTime();
            if (!hasDied(part, process, tier)) {
                return;
            }
            pause = backOff.afterUptime(since(healthySince), pause);
            var how = describeExit(process.exitValue());
            progress.died(part, how, pause);
            var next = startAgain(part, tier, pause);
            if (next == null) {
                return;
            }
            process = next;
        }
    }

    private boolean isOver(Part part, Tier tier) {
        return isStopping() || tier.retired.contains(part.name());
    }

    /// Restarts the part until it is healthy. Returns null if the part was retired or the stack is stopping.
    private @Nullable Process startAgain(Part part, Tier tier, Duration firstPause) {
        var pause = firstPause;
        while (!stopsWithin(pause)) {
            var since = System.nanoTime();
            switch (attempt(part, tier)) {
                case Attempt.Healthy(Process process) -> {
                    progress.restarted(part, since(since));
                    return process;
                }
                case Attempt.Failed(String reason) -> {
                    if (isOver(part, tier)) {
                        return null;
                    }
                    progress.failed(part, since(since), reason, tail(part));
                    pause = backOff.next(pause);
                }
            }
        }
        return null;
    }

    private boolean hasDied(Part part, Process process, Tier tier) {
        try {
            process.waitFor();
            return !isOver(part, tier);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean stopsWithin(Duration pause) {
        try {
            return stopping.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private void deleteRecord(Part part) {
        try {
            records.remove(part.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> tail(Part part) {
        try {
            return LogFiles.tail(part.log(), TAIL_LINES);
        } catch (IOException e) {
            return List.of("(its log cannot be read: " + e.getMessage() + ")");
        }
    }

    private static String describeExit(int exitCode) {
        return exitCode > 128 ? "was terminated by signal " + (exitCode - 128) : "exited with code " + exitCode;
    }

    private static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }

    private static boolean result(Future<Boolean> start) {
        try {
            return start.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        var interrupted = false;
        while (true) {
            try {
                latch.await();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Parts that were started together.
    private static final class Tier {
        private final Map<Part, Process> processes = new LinkedHashMap<>();
        private final Set<String> retired = ConcurrentHashMap.newKeySet();
    }

    private sealed interface Attempt {
        record Healthy(Process process) implements Attempt {}

        record Failed(String reason) implements Attempt {}
    }

    /// The exponential backoff before a part is restarted.
    ///
    /// @param first the pause after a part has run for at least `longest`; it doubles with each further failure
    record BackOff(Duration first, Duration longest) {

        /// The next pause. It grows while the part keeps dying soon after its start.
        Duration afterUptime(Duration uptime, Duration pauseBefore) {
            return uptime.compareTo(longest) >= 0 ? first : next(pauseBefore);
        }

        Duration next(Duration pause) {
            if (pause.isZero()) {
                return first;
            }
            var doubled = pause.multipliedBy(2);
            return doubled.compareTo(longest) <= 0 ? doubled : longest;
        }
    }
}
