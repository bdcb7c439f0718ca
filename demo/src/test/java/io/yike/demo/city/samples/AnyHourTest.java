package io.yike.demo.city.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.demo.city.CommunityCentre;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.setup.CrewSetup;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The times of the sample data are valid whenever the demo starts.
class AnyHourTest {

    /// The week includes the turn of the year.
    private static final Instant MONDAY =
            LocalDate.of(2026, 12, 28).atStartOfDay(StoreRequests.ZONE).toInstant();

    @Test
    void theCentreIsOpenThroughoutTheBookingsOfTheNextHours() {
        for (var now : week()) {
            var hours = JsonMapper.shared().createObjectNode();
            CommunityCentre.extend(hours, Clock.fixed(now, StoreRequests.ZONE));

            for (var plan : SampleBookings.NEXT_HOURS) {
                assertThat(plan.start(now)).isAfter(now);
                assertOpen(hours, plan.start(now), plan.hours());
            }
            assertOpen(hours, SampleVisits.bathStart(now), 1);
        }
    }

    @Test
    void theBathIsOnTodaysPageOfTheKeeper() {
        for (var now : week()) {
            assertThat(local(SampleVisits.bathStart(now)).toLocalDate())
                    .isEqualTo(local(now).toLocalDate());
        }
    }

    @Test
    void aMarketThatHasNotEndedBeginsWithinAWeek() {
        for (var now : week()) {
            var date = SampleMarket.nextDate(now);

            assertThat(date.getDayOfWeek()).isEqualTo(DayOfWeek.SATURDAY);
            assertThat(date.atTime(14, 0)).isAfter(local(now));
            assertThat(date.atTime(9, 0)).isBefore(local(now).plusDays(7));
        }
    }

    @Test
    void theVisitorsCrewIsOnShiftForHoursAndCanServeADailySlot() {
        for (var now : week()) {
            var start = local(now).toLocalDate().atTime(SampleStops.shiftStart(now));
            var end = start.plusHours(SampleStops.SHIFT_HOURS);

            assertThat(local(now)).isBetween(start, end.minusHours(7));
            assertThat(CrewSetup.DAILY_SLOT_STARTS.stream()
                            .flatMap(time ->
                                    Stream.of(start.with(time), start.with(time).plusDays(1))))
                    .as("the slots at %s", local(now))
                    .anyMatch(slot ->
                            slot.isBefore(end) && slot.plus(CrewSetup.SLOT).isAfter(start));
        }
    }

    private static void assertOpen(JsonNode hours, Instant start, int length) {
        var end = start.plus(Duration.ofHours(length));
        for (var time = start; time.isBefore(end); time = time.plus(Duration.ofMinutes(15))) {
            assertThat(isOpen(hours, local(time))).as("open at %s", local(time)).isTrue();
        }
    }

    private static boolean isOpen(JsonNode hours, LocalDateTime time) {
        String minute = LocalTime.of(time.getHour(), time.getMinute()).toString();
        return hours.path("exceptions")
                .valueStream()
                .filter(day ->
                        day.path("date").asString().equals(time.toLocalDate().toString()))
                .flatMap(day -> day.path("openings").valueStream())
                .anyMatch(opening -> opening.path("from").asString().compareTo(minute) <= 0
                        && opening.path("to").asString().compareTo(minute) > 0);
    }

    /// Each quarter of an hour in the week, and the second before it.
    private static List<Instant> week() {
        return Stream.iterate(MONDAY, time -> time.plus(Duration.ofMinutes(15)))
                .limit(7 * 24 * 4)
                .flatMap(time -> Stream.of(time.minusSeconds(1), time))
                .toList();
    }

    private static LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, StoreRequests.ZONE);
    }
}
