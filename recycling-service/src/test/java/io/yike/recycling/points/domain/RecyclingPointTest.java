package io.yike.recycling.points.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.name.BilingualName;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import io.yike.travel.Coordinate;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecyclingPointTest {

    private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");

    private static RecyclingPoint point(Map<DayOfWeek, List<Opening>> weekly) {
        return new RecyclingPoint(
                new UUID(0, 1),
                new BilingualName("Gate", null),
                new Coordinate(31, 121),
                List.of(),
                new OpeningHours(weekly, Map.of()),
                false,
                Instant.EPOCH,
                1,
                null);
    }

    private static boolean isOpen(RecyclingPoint point, String at) {
        return point.isOpenAt(Instant.parse(at), SHANGHAI);
    }

    @Test
    void isOpenPastMidnightAlsoFromSundayToMonday() {
        RecyclingPoint sunday = point(Map.of(DayOfWeek.SUNDAY, List.of(new Opening(18 * 60, 2 * 60))));

        assertThat(isOpen(sunday, "2026-11-22T17:59:00+08:00")).isFalse();
        assertThat(isOpen(sunday, "2026-11-22T23:59:59+08:00")).isTrue();
        assertThat(isOpen(sunday, "2026-11-23T01:59:59+08:00")).isTrue();
        assertThat(isOpen(sunday, "2026-11-23T02:00:00+08:00")).isFalse();
    }

    @Test
    void isAlwaysOpenWithoutHours() {
        Span day = new Span(Instant.parse("2026-11-22T16:00:00Z"), Instant.parse("2026-11-23T16:00:00Z"));

        assertThat(isOpen(point(Map.of()), "2026-11-22T03:00:00+08:00")).isTrue();
        assertThat(point(Map.of()).openings(day, SHANGHAI)).containsExactly(day);
        assertThat(point(Map.of(DayOfWeek.FRIDAY, List.of(new Opening(0, 1440))))
                        .openings(day, SHANGHAI))
                .isEmpty();
    }
}
