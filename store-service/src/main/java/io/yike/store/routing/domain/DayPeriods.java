package io.yike.store.routing.domain;

import io.yike.kit.time.Opening;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Moves the time at which a store opens or closes on a day. A period that the new time leaves empty is dropped, and
/// none grows beyond 24 hours.
public final class DayPeriods {

    /// A closing time up to 06:00 means the next morning.
    private static final int END_OF_NIGHT = 6 * 60;

    private DayPeriods() {}

    public static List<Opening> openingAt(List<Opening> periods, int minute) {
        List<Opening> kept = sorted(periods);
        boolean isFirstDropped = kept.removeIf(period -> period.endMinute() <= minute);
        if (!kept.isEmpty()) {
            Opening first = kept.getFirst();
            int opens = isFirstDropped ? Math.max(minute, first.opensMinute()) : minute;
            kept.set(
                    0,
                    first.endMinute() - opens > Opening.MINUTES_PER_DAY
                            ? first
                            : new Opening(opens, first.closesMinute()));
        }
        return kept;
    }

    public static List<Opening> closingAt(List<Opening> periods, int minute) {
        int end = minute <= END_OF_NIGHT ? minute + Opening.MINUTES_PER_DAY : minute;
        List<Opening> kept = sorted(periods);
        boolean isLastDropped = kept.removeIf(period -> period.opensMinute() >= end);
        if (!kept.isEmpty()) {
            Opening last = kept.getLast();
            boolean stays =
                    (isLastDropped && last.endMinute() <= end) || end - last.opensMinute() > Opening.MINUTES_PER_DAY;
            kept.set(kept.size() - 1, stays ? last : new Opening(last.opensMinute(), minute));
        }
        return kept;
    }

    private static List<Opening> sorted(List<Opening> periods) {
        List<Opening> sorted = new ArrayList<>(periods);
        sorted.sort(Comparator.comparingInt(Opening::opensMinute));
        return sorted;
    }
}
