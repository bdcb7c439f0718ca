package io.yike.local.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Keeps the heap of a long-running JVM small while the load is low, enlarges it under load, and returns the memory to
/// the operating system afterwards.
///
/// The serial collector resizes the heap only in a full collection, and begins one only when the heap has reached its
/// maximum. Without this class, garbage would fill any maximum and stay resident.
public final class HeapSizer {

    /// The environment of such a JVM. Each of glibc's arenas keeps its own free memory, and there are eight per core.
    public static final Map<String, String> ENVIRONMENT = Map.of("MALLOC_ARENA_MAX", "2");

    static final Duration INTERVAL = Duration.ofSeconds(5);

    /// From this allocation rate, a small heap spends 1 to 2 % of the time in young collections.
    static final long BUSY_BYTES_PER_SECOND = 32L << 20;

    /// A shorter burst, such as one import, does not enlarge the heap.
    static final Duration GROWS_AFTER = Duration.ofSeconds(30);

    static final Duration SHRINKS_AFTER = Duration.ofMinutes(2);

    private static final String ENABLED = "io.yike.local.heapSizer";

    private final Heap heap;
    private Size size = Size.SMALL;
    private Duration busyFor = Duration.ZERO;
    private Duration calmFor = Duration.ZERO;
    private long allocated;
    private long committedAfterCollection;

    /// The percentages of the old generation that are free after a full collection. The young generation follows it.
    enum Size {
        SMALL(12, 16),
        LARGE(72, 80);

        final int leastFree;
        final int mostFree;

        Size(int leastFree, int mostFree) {
            this.leastFree = leastFree;
            this.mostFree = mostFree;
        }
    }

    interface Heap {

        /// The bytes allocated since the JVM started.
        long allocated();

        long committed();

        /// Runs a full collection, which stops all threads.
        void collect(Size size);
    }

    /// Begins with a collection, which frees the garbage of the start.
    HeapSizer(Heap heap) {
        this.heap = heap;
        this.allocated = heap.allocated();
        collect(Size.SMALL);
    }

    /// The flags of a JVM that calls [#startIfEnabled()].
    ///
    /// @param leastMebibytes the initial heap, below which it never shrinks
    public static List<String> flags(long leastMebibytes, long mostMebibytes) {
        var flags = new ArrayList<>(List.of(
                "-D" + ENABLED + "=true",
                "-Xms" + Math.min(leastMebibytes, mostMebibytes) + "m",
                "-Xmx" + mostMebibytes + "m",
                "-XX:NewRatio=4",
                "-XX:-ShrinkHeapInSteps",
                "-XX:MarkSweepDeadRatio=1",
                "-XX:+UseCompactObjectHeaders",
                // Services in one process hold many equal strings.
                "-XX:+UseStringDeduplication",
                // By default, a soft cache that only the start uses stays for a second per free MiB of the maximum.
                "-XX:SoftRefLRUPolicyMSPerMB=10",
                // Loading classes does not cause full collections.
                "-XX:MetaspaceSize=384m"));
        if (SystemProperty.get("os.name").equals("Linux")) {
            flags.add("-XX:TrimNativeHeapInterval=10000");
        }
        return List.copyOf(flags);
    }

    /// Starts a daemon thread that sizes this JVM's heap, if the JVM has the [#flags(long, long)].
    public static void startIfEnabled() {
        if (Boolean.getBoolean(ENABLED)) {
            Thread.ofPlatform().name("heap-sizer").daemon().start(HeapSizer::run);
        }
    }

    private static void run() {
        var sizer = new HeapSizer(new OwnHeap());
        try {
            while (true) {
                Thread.sleep(INTERVAL);
                sizer.adjust();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Runs once per [#INTERVAL].
    void adjust() {
        long before = allocated;
        allocated = heap.allocated();
        boolean isBusy = allocated - before >= BUSY_BYTES_PER_SECOND * INTERVAL.toSeconds();
        busyFor = isBusy ? busyFor.plus(INTERVAL) : Duration.ZERO;
        calmFor = isBusy && size == Size.LARGE ? Duration.ZERO : calmFor.plus(INTERVAL);
        if (size == Size.SMALL && busyFor.equals(GROWS_AFTER)) {
            calmFor = Duration.ZERO;
            collect(Size.LARGE);
        } else if (calmFor.equals(SHRINKS_AFTER)) {
            // This also happens once after the start, whose soft caches have expired by then.
            collect(Size.SMALL);
        } else if (heap.committed() > committedAfterCollection && (size == Size.LARGE || !isBusy)) {
            // The old generation is full, and would go on growing. A small heap waits for the end of a burst.
            collect(size);
        }
    }

    private void collect(Size wanted) {
        size = wanted;
        heap.collect(wanted);
        committedAfterCollection = heap.committed();
    }

    /// The heap of this JVM.
    static final class OwnHeap implements Heap {

        private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        private final HotSpotDiagnosticMXBean options =
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);

        @Override
        public long allocated() {
            return threads.getTotalThreadAllocatedBytes();
        }

        @Override
        public long committed() {
            return Runtime.getRuntime().totalMemory();
        }

        @Override
        public void collect(Size size) {
            // The JVM refuses a minimum above the current maximum.
            options.setVMOption("MaxHeapFreeRatio", "100");
            options.setVMOption("MinHeapFreeRatio", Integer.toString(size.leastFree));
            options.setVMOption("MaxHeapFreeRatio", Integer.toString(size.mostFree));
            System.gc();
        }
    }
}
