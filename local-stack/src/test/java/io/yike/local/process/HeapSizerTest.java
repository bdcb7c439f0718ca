package io.yike.local.process;

import static io.yike.local.process.HeapSizer.Size.LARGE;
import static io.yike.local.process.HeapSizer.Size.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapSizerTest {

    private static final long BUSY = HeapSizer.BUSY_BYTES_PER_SECOND;
    private static final long CALM = BUSY / 10;
    private static final Duration HOUR = Duration.ofHours(1);

    private final RecordingHeap heap = new RecordingHeap();
    private final HeapSizer sizer = new HeapSizer(heap);

    @Test
    void collectsTwiceAfterTheStartAndThenLeavesAQuietHeapAlone() {
        pass(HOUR, CALM);

        assertThat(heap.collections).containsExactly(SMALL, SMALL);
    }

    @Test
    void growsOnceUnderLoadAndShrinksAfterIt() {
        settle();

        pass(HeapSizer.GROWS_AFTER, BUSY);
        assertThat(heap.collections).containsExactly(LARGE);
        pass(HOUR, BUSY);
        pass(HeapSizer.SHRINKS_AFTER.minus(HeapSizer.INTERVAL), CALM);
        pass(HOUR, BUSY);
        assertThat(heap.collections).containsExactly(LARGE);

        pass(HeapSizer.SHRINKS_AFTER, CALM);
        assertThat(heap.collections).containsExactly(LARGE, SMALL);
    }

    @Test
    void staysSmallDuringShortBursts() {
        settle();

        for (int burst = 0; burst < 10; burst++) {
            pass(HeapSizer.GROWS_AFTER.minus(HeapSizer.INTERVAL), BUSY);
            pass(HeapSizer.INTERVAL, CALM);
        }

        assertThat(heap.collections).isEmpty();
    }

    @Test
    void collectsAtTheCurrentSizeWhenTheOldGenerationExpands() {
        settle();

        heap.committed++;
        pass(HOUR, CALM);
        heap.committed++;
        pass(HeapSizer.GROWS_AFTER, BUSY);
        heap.committed++;
        pass(HOUR, BUSY);

        assertThat(heap.collections).containsExactly(SMALL, LARGE, LARGE);
    }

    @Test
    void resizesTheHeapOfARealJvm() throws IOException {
        var command = JavaProgram.onOwnClassPath(Resizing.class.getName(), HeapSizer.flags(16, 1024), List.of());
        Process jvm = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        List<Long> mebibytes =
                jvm.inputReader().readAllLines().stream().map(Long::valueOf).toList();

        assertThat(mebibytes).hasSize(2);
        assertThat(mebibytes.getFirst()).isGreaterThan(100);
        assertThat(mebibytes.getLast()).isBetween(32L, 70L);
    }

    /// Holds 32 MiB, and prints the MiB of the large heap and then of the small one.
    static final class Resizing {

        static final byte[][] LIVE = new byte[512][64 << 10];

        public static void main(String[] arguments) {
            var own = new HeapSizer.OwnHeap();
            for (var size : List.of(LARGE, SMALL)) {
                own.collect(size);
                System.out.println(own.committed() >> 20);
            }
        }
    }

    private void settle() {
        pass(HeapSizer.SHRINKS_AFTER, CALM);
        heap.collections.clear();
    }

    private void pass(Duration time, long bytesPerSecond) {
        for (long tick = 0; tick < time.dividedBy(HeapSizer.INTERVAL); tick++) {
            heap.allocated += bytesPerSecond * HeapSizer.INTERVAL.toSeconds();
            sizer.adjust();
        }
    }

    private static final class RecordingHeap implements HeapSizer.Heap {

        final List<HeapSizer.Size> collections = new ArrayList<>();
        long allocated;
        long committed;

        @Override
        public long allocated() {
            return allocated;
        }

        @Override
        public long committed() {
            return committed;
        }

        @Override
        public void collect(HeapSizer.Size size) {
            collections.add(size);
            committed = size == LARGE ? 600 : 200;
        }
    }
}
