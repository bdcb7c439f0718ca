package io.yike.build;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Ends a test JVM in which no test has started or finished for too long, after it has named the test and saved a
 * thread dump.
 *
 * <p>JUnit's own timeout comes first, but it only interrupts the test. That does not end a blocking read, and it does
 * not cover constructors, extensions, dynamic tests or ArchUnit.
 */
public final class HangWatchdog implements TestExecutionListener {

    /** JUnit's timeout in seconds. The parent POM sets it. */
    private static final String TIMEOUT = "junit.jupiter.execution.timeout.default";

    private final Deque<String> running = new ConcurrentLinkedDeque<>();
    private volatile long lastProgress;
    private volatile boolean finished;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        Long timeout = Long.getLong(TIMEOUT);
        if (timeout == null || isDebugged()) {
            return;
        }
        finished = false;
        lastProgress = System.nanoTime();
        // A fifth more, so that a test that JUnit has interrupted can still clean up.
        Thread thread = new Thread(() -> watch(timeout + timeout / 5), "hang-watchdog");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        finished = true;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        running.push(name(test));
        lastProgress = System.nanoTime();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        running.remove(name(test));
        lastProgress = System.nanoTime();
    }

    private void watch(long seconds) {
        try {
            while (!finished) {
                if (System.nanoTime() - lastProgress > TimeUnit.SECONDS.toNanos(seconds)) {
                    endJvm(Objects.requireNonNullElse(running.peek(), "JUnit"), seconds);
                }
                Thread.sleep(500);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void endJvm(String test, long seconds) {
        // Surefire redirects System.err to the test's log, but prints the process's own standard error.
        PrintStream console = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        console.println("[ERROR] " + test + " hangs: no progress for " + seconds + " s");
        try {
            console.println("[ERROR] Thread dump: " + dumpThreads(test));
        } catch (IOException e) {
            console.println("[ERROR] The thread dump failed: " + e);
        }
        // Shutdown hooks could block on the same thing as the test, so its servers and browsers are killed instead.
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(1);
    }

    /** Includes virtual threads. */
    private static Path dumpThreads(String test) throws IOException {
        Path file = Files.createDirectories(Path.of("target", "thread-dumps"))
                .resolve(test.replaceAll("[^\\w.]+", "_") + ".txt")
                .toAbsolutePath();
        Files.deleteIfExists(file);
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(file.toString(), ThreadDumpFormat.TEXT_PLAIN);
        return file;
    }

    private static String name(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getClassName() + "." + method.getMethodName();
        }
        return source instanceof ClassSource type ? type.getClassName() : test.getDisplayName();
    }

    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith("-agentlib:jdwp"));
    }
}
