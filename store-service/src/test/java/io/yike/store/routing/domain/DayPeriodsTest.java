package io.yike.store.routing.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.time.Opening;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DayPeriodsTest {

    @ParameterizedTest
    @CsvSource({
        "7-23, 21, 7-21",
        "7-23, 2, 7-2",
        "0-24, 11, 0-11",
        "0-24, 2, 0-24",
        "18-2, 17, ''",
        "7-13 17-22, 16, 7-13",
        "7-13 17-22, 12, 7-12",
        "'', 21, ''"
    })
    void movesTheClosingTime(String before, int hour, String after) {
        assertThat(DayPeriods.closingAt(periods(before), hour * 60)).isEqualTo(periods(after));
    }

    @ParameterizedTest
    @CsvSource({"7-23, 6, 6-23", "7-12, 13, ''", "7-13 17-22, 14, 17-22", "7-13 17-22, 18, 18-22", "18-2, 1, 18-2"})
    void movesTheOpeningTime(String before, int hour, String after) {
        assertThat(DayPeriods.openingAt(periods(before), hour * 60)).isEqualTo(periods(after));
    }

    private static List<Opening> periods(String hours) {
        return Stream.of(hours.split(" "))
                .filter(period -> !period.isEmpty())
                .map(period -> period.split("-", 2))
                .map(ends -> new Opening(Integer.parseInt(ends[0]) * 60, Integer.parseInt(ends[1]) * 60))
                .toList();
    }
}
