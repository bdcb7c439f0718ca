package io.yike.benchmarks.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.time.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks that the benchmark and its baseline use the same data: free times never overlap the rows read.
class BookedFacilityTest {

    @Test
    void findsFreeTimesAroundTheRowsThatAreRead() throws Exception {
        try (BookedFacility facility = BookedFacility.of(2_000)) {
            List<Span> taken = facility.rowsOfOne();
            assertThat(taken).hasSizeGreaterThan(90);
            assertThat(facility.freeTimesOfOne())
                    .hasSizeGreaterThan(90)
                    .allMatch(free -> taken.stream()
                            .noneMatch(span -> span.start().isBefore(free.end())
                                    && free.start().isBefore(span.end())));
            assertThat(facility.freeTimesOfAll())
                    .hasSize(BookedFacility.ROOMS)
                    .allSatisfy((_, free) -> assertThat(free).isNotEmpty());
            assertThat(facility.rowsOfAll()).hasSizeGreaterThan(BookedFacility.ROOMS / 2);
        }
    }
}
