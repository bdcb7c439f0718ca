package io.yike.recycling.collecting.domain;

import io.yike.recycling.schedules.domain.WorkingDays;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A bin in an open job, with what is known about it now.
///
/// @param causes why it joined the job; empty while a crew drives to a bin that has none left
/// @param fillPercent its latest level, however old; null if it has none
/// @param limitAt when its latest forecast expects it to need a crew; null if it has none
/// @param nextVisit null without a schedule
public record DueBin(
        UUID binId,
        String materialCode,
        Set<Cause> causes,
        @Nullable Double fillPercent,
        boolean isStuck,
        boolean isSilent,
        @Nullable Instant limitAt,
        @Nullable LocalDate nextVisit) {

    /// The level of a scheduled bin without a usable reading. A schedule is made so that bins are rarely full.
    public static final int ASSUMED_FILL_PERCENT = 70;

    public static final int MAX_URGENCY = 10;

    private static final int SILENT_URGENCY = 5;
    private static final int URGENCY_PER_DAY = 3;

    public DueBin {
        causes = Set.copyOf(causes);
    }

    /// Returns the causes that still hold. A request holds until staff withdraw it.
    public Set<Cause> remainingCauses(NextChance chance, LocalDate today) {
        return causes.stream()
                .filter(cause -> switch (cause) {
                    case FULL, SOON_FULL ->
                        !isStuck && (fillPercent == null || chance.holds(cause, fillPercent, limitAt));
                    case SENSOR_SILENT -> isSilent;
                    case SCHEDULED -> nextVisit != null && !nextVisit.isAfter(today);
                    case REQUESTED -> true;
                })
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns the urgency of one cause.
    public int urgency(Cause cause, LocalDate today, WorkingDays working) {
        return switch (cause) {
            case FULL, REQUESTED -> MAX_URGENCY;
            case SOON_FULL -> MAX_URGENCY - 1;
            case SENSOR_SILENT -> SILENT_URGENCY;
            case SCHEDULED -> scheduledUrgency(nextVisit == null ? 0 : working.between(nextVisit, today));
        };
    }

    /// A missed visit gains urgency on each working day, but never outranks a full bin.
    public static int scheduledUrgency(int workingDaysLate) {
        return Math.min(URGENCY_PER_DAY * (1 + workingDaysLate), MAX_URGENCY - 1);
    }
}
