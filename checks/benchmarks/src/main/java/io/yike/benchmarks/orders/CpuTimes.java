package io.yike.benchmarks.orders;

import io.yike.demo.StackAddresses;
import io.yike.demo.stack.LocalStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The CPU time used so far by each part of a stack, including its child processes.
record CpuTimes(Map<String, Duration> busy) {

    private static final Duration CLOCK_TICK = Duration.ofMillis(10);
    /// The fields `utime` and `cutime` of proc_pid_stat(5). The system time follows each.
    private static final int OWN_TIME = 14;

    private static final int CHILDREN_TIME = 16;

    static CpuTimes of(LocalStack stack, StackAddresses addresses) throws IOException {
        var busy = new LinkedHashMap<String, Duration>();
        processes(stack, addresses)
                .forEach((part, processes) -> busy.put(
                        part,
                        processes.stream().map(CpuTimes::withEndedChildren).reduce(Duration.ZERO, Duration::plus)));
        for (ProcessHandle services :
                stack.process(RunningPlatform.SERVICES).stream().toList()) {
            Duration compiling = ofCompilers(services);
            busy.merge(RunningPlatform.SERVICES, compiling, Duration::minus);
            busy.put("the services' JIT compilers", compiling);
        }
        return new CpuTimes(busy);
    }

    /// The CPU time of a JVM's compiler threads, on Linux. With many processors, the JVM ends idle ones, whose time
    /// is then missing.
    static Duration ofCompilers(ProcessHandle jvm) {
        try (var threads = Files.list(Path.of("/proc", Long.toString(jvm.pid()), "task"))) {
            return threads.flatMap(thread -> stat(thread).stream())
                    .filter(stat -> stat.contains(" CompilerThre"))
                    .map(stat -> userAndSystemTime(stat, OWN_TIME))
                    .reduce(Duration.ZERO, Duration::plus);
        } catch (IOException notLinuxOrEnded) {
            return Duration.ZERO;
        }
    }

    /// The CPU time of a process and of its children that have ended, such as PostgreSQL's closed connections. Only
    /// Linux reports the children's.
    static Duration withEndedChildren(ProcessHandle process) {
        Duration own = process.info().totalCpuDuration().orElse(Duration.ZERO);
        return stat(Path.of("/proc", Long.toString(process.pid())))
                .map(stat -> own.plus(userAndSystemTime(stat, CHILDREN_TIME)))
                .orElse(own);
    }

    private static Optional<String> stat(Path processOrThread) {
        try {
            return Optional.of(Files.readString(processOrThread.resolve("stat")));
        } catch (IOException notLinuxOrEnded) {
            return Optional.empty();
        }
    }

    private static Duration userAndSystemTime(String stat, int field) {
        // Field 3 follows the name in parentheses.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return CLOCK_TICK.multipliedBy(Long.parseLong(fields[field - 3]) + Long.parseLong(fields[field - 2]));
    }

    /// The process of each running part, with its descendants.
    static Map<String, List<ProcessHandle>> processes(LocalStack stack, StackAddresses addresses) throws IOException {
        var parts = new TreeSet<>(addresses.services().keySet());
        parts.add(RunningPlatform.SERVICES);
        parts.addAll(stack.engines());
        parts.add("payment-provider");
        var processes = new LinkedHashMap<String, List<ProcessHandle>>();
        for (String part : parts) {
            stack.process(part)
                    .ifPresent(process -> processes.put(
                            part,
                            Stream.concat(Stream.of(process), process.descendants())
                                    .toList()));
        }
        return processes;
    }

    /// Returns the CPU time that each part used between this sample and a later one.
    Map<String, Duration> until(CpuTimes later) {
        var since = new LinkedHashMap<String, Duration>();
        later.busy.forEach((part, time) -> since.put(part, time.minus(busy.getOrDefault(part, Duration.ZERO))));
        return since;
    }
}
