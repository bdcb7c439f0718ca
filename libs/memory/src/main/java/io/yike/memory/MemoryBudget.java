package io.yike.memory;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Bounds the memory that imports, plans, studies and exports hold together. All services of a process share one heap,
/// and running out of it ends them all.
///
/// Such work runs inside [#run], and counts what it keeps with [#hold]. It waits while other work holds the memory, and
/// gets [BudgetExceeded] if it can never fit or has waited too long.
public final class MemoryBudget {

    /// A third of the heap. The rest is for the services, their indexes and maps, and ordinary requests.
    public static final MemoryBudget SHARED =
            new MemoryBudget(Runtime.getRuntime().maxMemory() / 3, Duration.ofSeconds(20));

    /// Work gets its memory in steps of this size, so that counting a row needs no lock.
    private static final long STEP_BYTES = 1 << 18;

    private static final ScopedValue<Account> CURRENT = ScopedValue.newInstance();

    private final long bytes;
    private final Duration longestWait;

    private long granted;

    /// The part of [#granted] whose work is waiting for more.
    private long grantedToWaiting;

    public MemoryBudget(long bytes, Duration longestWait) {
        this.bytes = bytes;
        this.longestWait = longestWait;
    }

    /// Work that returns a result or throws.
    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        T compute() throws E;
    }

    /// The most that one piece of work can hold.
    public long bytes() {
        return bytes;
    }

    /// Runs the work on this thread, and then releases all that it holds.
    public <T, E extends Exception> T run(Work<T, E> work) throws E {
        return run(new Account(), work);
    }

    /// Runs work that has a limit of its own and must not be refused, such as reading the city's map. It gives way to
    /// other work for a while, and makes later work wait.
    public <T, E extends Exception> T runInTurn(long expectedBytes, Work<T, E> work) throws E {
        Account account = new Account();
        long wanted = Math.min(expectedBytes, bytes);
        synchronized (this) {
            awaitRoom(wanted);
            grant(account, wanted);
        }
        return run(account, work);
    }

    private <T, E extends Exception> T run(Account account, Work<T, E> work) throws E {
        try {
            return ScopedValue.where(CURRENT, account).call(work::compute);
        } finally {
            grant(account, -account.granted);
        }
    }

    /// Counts memory until the current work ends. Outside [#run], nothing is counted.
    ///
    /// @throws BudgetExceeded if there is no room
    public static void hold(long moreBytes) {
        holding().add(moreBytes);
    }

    /// Starts a count of memory that the current work can release before it ends.
    public static Holding holding() {
        return new Holding(CURRENT.isBound() ? CURRENT.get() : null);
    }

    /// A part of the memory of some work. Only the work's own thread may use it.
    public static final class Holding {

        private final @Nullable Account account;
        private long held;

        private Holding(@Nullable Account account) {
            this.account = account;
        }

        /// Counts more memory.
        ///
        /// @throws BudgetExceeded if there is no room
        public void add(long moreBytes) {
            if (account != null) {
                account.add(moreBytes);
                held += moreBytes;
            }
        }

        /// Makes the counted memory available to the same work again.
        public void release() {
            add(-held);
        }
    }

    /// What one piece of work holds, and what the budget has granted to it.
    private final class Account {

        private long held;
        private long granted;

        void add(long moreBytes) {
            long needed = held + moreBytes;
            if (needed > bytes) {
                throw new BudgetExceeded(false, bytes);
            }
            if (needed > granted) {
                grow(this, Math.min(needed + STEP_BYTES, bytes) - granted);
            }
            held = needed;
        }
    }

    private synchronized void grow(Account account, long moreBytes) {
        grantedToWaiting += account.granted;
        try {
            // Work that waits releases nothing, so waiting for its memory would be a deadlock.
            boolean isDeadlock = account.granted > 0 && grantedToWaiting + moreBytes > bytes;
            if (isDeadlock || !awaitRoom(moreBytes)) {
                throw new BudgetExceeded(true, bytes);
            }
        } finally {
            grantedToWaiting -= account.granted;
        }
        grant(account, moreBytes);
    }

    private synchronized boolean awaitRoom(long moreBytes) {
        long end = System.nanoTime() + longestWait.toNanos();
        try {
            while (granted + moreBytes > bytes && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return granted + moreBytes <= bytes;
    }

    private synchronized void grant(Account account, long moreBytes) {
        account.granted += moreBytes;
        granted += moreBytes;
        if (moreBytes < 0) {
            notifyAll();
        }
    }
}
