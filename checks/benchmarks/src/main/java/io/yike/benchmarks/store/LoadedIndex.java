package io.yike.benchmarks.store;

import io.yike.payments.Money;
import io.yike.store.ranking.Label;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.StoreMap;
import java.time.Duration;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// The process that `bench pauses` starts for each collector. It fills an index, changes its items, and prints the
/// longest time for which a waiting thread could not run.
final class LoadedIndex {

    private static final int ITEMS_PER_STORE = 1_000;

    /// Each change copies a block of items, so this rate allocates about as much as the services do in a peak.
    private static final int CHANGES_PER_MILLISECOND = 50;

    /// Stands for the name, picture address and keywords. No two items share a label, which is the worst case.
    private static final String TEXT = "x".repeat(250);

    private final NationwideStores city;
    private final StoreMap index = new StoreMap();
    private final AtomicLong longestNanos = new AtomicLong();
    private long labels;

    private LoadedIndex(int stores) {
        city = new NationwideStores(stores, 1, 1);
    }

    /// Runs the measurement.
    ///
    /// @param arguments the number of stores, and the seconds of load
    public static void main(String[] arguments) throws InterruptedException {
        new LoadedIndex(Integer.parseInt(arguments[0])).run(Duration.ofSeconds(Long.parseLong(arguments[1])));
    }

    private void run(Duration load) throws InterruptedException {
        Thread.ofPlatform().daemon().start(this::watch);
        for (int store = 0; store < city.stores(); store++) {
            index.put(city.outlet(store).store(), 0);
            for (int item = 0; item < ITEMS_PER_STORE; item++) {
                put(store, item);
            }
        }
        print("filling the index");
        Thread changes = Thread.ofPlatform().daemon().start(this::change);
        Thread.sleep(load);
        print("changing items");
        // Every heap needs a collection of its old generation at some time.
        System.gc();
        changes.interrupt();
        changes.join();
        Thread.sleep(Duration.ofMillis(100));
        print("collecting the old generation");
        long used = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        System.out.printf(Locale.ROOT, "%,d items; %,d MB of the heap in use%n", index.itemCount(), used / 1_000_000);
    }

    private void change() {
        var random = new SplittableRandom(1);
        while (!Thread.currentThread().isInterrupted()) {
            for (int change = 0; change < CHANGES_PER_MILLISECOND; change++) {
                put(random.nextInt(city.stores()), random.nextInt(ITEMS_PER_STORE));
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    private void put(int store, int item) {
        var label = Label.of(TEXT + labels++, null, null);
        index.put(
                city.id(store),
                NationwideStores.SKUS.get(item),
                new ShelfItem(3, new Money(300, "CNY"), null, null, label));
    }

    private void watch() {
        while (true) {
            long before = System.nanoTime();
            LockSupport.parkNanos(1_000_000);
            longestNanos.accumulateAndGet(System.nanoTime() - before, Math::max);
        }
    }

    private void print(String phase) {
        System.out.printf(Locale.ROOT, "%s: longest pause %,d ms%n", phase, longestNanos.getAndSet(0) / 1_000_000);
    }
}
