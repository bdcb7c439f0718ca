package io.yike.demo.city.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.samples.SampleParts.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SamplePartsTest {

    private static final Clock STOPPED = Clock.fixed(Instant.parse("2027-01-04T13:00:00Z"), ZoneOffset.UTC);

    private final List<String> tried = new ArrayList<>();
    private final CancellableWait waits = new CancellableWait();
    private final SampleParts parts = new SampleParts(STOPPED, waits, Collections.nCopies(2, Duration.ofMillis(1)));

    @Test
    void goesOnWithTheOtherPartsAndRetriesFromTheStepThatFailed() throws InterruptedException {
        parts.add("orders", step("place", 0), step("copy", 2), step("rate", 0)).add("rooms", step("book", 0));

        assertThat(parts.run()).isEmpty();

        assertThat(tried).containsExactly("place", "copy", "book", "copy", "copy", "rate");
    }

    @Test
    void retriesAnEarlierPartThatIsDueBeforeItBeginsALaterOne() throws InterruptedException {
        new SampleParts(STOPPED, waits, List.of(Duration.ZERO))
                .add("shop", step("prices", 1))
                .add("rooms", step("book", 0))
                .run();

        assertThat(tried).containsExactly("prices", "prices", "book");
    }

    @Test
    void namesEachPartThatStaysIncomplete() throws InterruptedException {
        parts.add("orders", step("copy", 3), step("rate", 0))
                .add("rooms", step("book", 0))
                .add("tools", () -> List.of().getFirst());

        assertThat(SampleData.outcome(parts.run(), 0))
                .isEqualTo("the sample data is incomplete: orders (409 copy);"
                        + " tools (java.util.NoSuchElementException). The next start tries these parts again");
        assertThat(tried).contains("book").doesNotContain("rate");
    }

    @Test
    void stopsWhenTheCityCloses() {
        parts.add("shop", waits::cancel).add("rooms", step("book", 0));

        assertThatThrownBy(parts::run).isInstanceOf(InterruptedException.class);

        assertThat(tried).isEmpty();
    }

    private Step step(String name, int failures) {
        return () -> {
            tried.add(name);
            if (Collections.frequency(tried, name) <= failures) {
                throw new ApiException("409 " + name);
            }
        };
    }
}
