package io.yike.kit.compute;

import io.yike.memory.MemoryBudget;
import io.yike.memory.MemoryBudget.Work;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.slf4j.MDC;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;

/// One kind of work that keeps a CPU busy for long, such as route planning. Create it once.
///
/// Requests and loops run on virtual threads, which share a few carrier threads and are not preempted. A few long
/// computations on them would stall every service of the process. This class runs them on platform threads, which
/// the operating system preempts. Each kind has its own limit, so that a login does not wait for a route search.
/// What the work counts with [MemoryBudget#hold] is released when it ends.
public final class LongComputation {

    private final String name;
    private final Semaphore freeThreads;

    /// Creates a kind with one thread for each processor, and at least two.
    ///
    /// @param name the name of its threads
    public LongComputation(String name) {
        this(name, Math.max(2, Runtime.getRuntime().availableProcessors()));
    }

    public LongComputation(String name, int threads) {
        this.name = name;
        this.freeThreads = new Semaphore(threads, true);
    }

    /// Waits for a free thread, runs the work on it, and returns its result or throws its exception. Like work on the
    /// calling thread, it ignores interrupts.
    ///
    /// The work has the caller's token and log context, but **not its transaction**. Either pass work that does not
    /// use the database, or begin the transaction inside the work. The work must not run its own kind again.
    public <T, E extends Exception> T run(Work<T, E> work) throws E {
        Map<String, String> logContext = MDC.getCopyOfContextMap();
        SecurityContext caller = SecurityContextHolder.getContext();
        var result = new CompletableFuture<T>();
        freeThreads.acquireUninterruptibly();
        try {
            // A new thread inherits the service's class loader, and costs far less than the work.
            Thread.ofPlatform().name(name).daemon().start(() -> {
                try {
                    if (logContext != null) {
                        MDC.setContextMap(logContext);
                    }
                    SecurityContextHolder.setContext(caller);
                    result.complete(MemoryBudget.SHARED.run(work));
                } catch (Throwable thrown) {
                    result.completeExceptionally(new CompletionException(thrown));
                }
            });
            return result.join();
        } catch (CompletionException failed) {
            throw LongComputation.<E>rethrow(Objects.requireNonNull(failed.getCause()));
        } finally {
            freeThreads.release();
        }
    }

    @SuppressWarnings("unchecked") // The work can throw only `E` and unchecked exceptions.
    private static <E extends Throwable> RuntimeException rethrow(Throwable thrown) throws E {
        throw (E) thrown;
    }
}
