package io.yike.booking;

import static io.yike.booking.TestFacility.resident;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Facilities follow the city's holidays.
class HolidaysIT extends WithFakeProviders {

    private static final ZoneId ZONE = ZoneId.of(TestFacility.ZONE);

    @Autowired
    private ApiClient api;

    @Autowired
    private PublishedEvents events;

    @Autowired
    private EventSender sender;

    @Autowired
    private MutableClock clock;

    @Autowired
    private JdbcClient jdbc;

    private final UUID ann = UUID.randomUUID();

    @AfterEach
    void removeTheHolidays() {
        setHolidays();
    }

    @Test
    void theListingHasTheHolidays() {
        String day = LocalDate.ofInstant(clock.instant(), ZONE).plusDays(40).toString();
        TestFacility hall = TestFacility.open(api);
        awaitListedDay(hall, "");

        setHolidays(day);

        awaitListedDay(hall, day);
    }

    private void awaitListedDay(TestFacility facility, String day) {
        Awaitility.await().until(() -> {
            clock.advance(Duration.ofSeconds(10));
            return events.all("facility.listed.v1", facility.id).stream()
                    .anyMatch(event ->
                            event.at("/data/specialDays/0/date").asString("").equals(day));
        });
    }

    @Test
    void aHolidayCancelsBookingsAndMovesReturnsUnlessTheFacilityOptsOut() {
        LocalDate day = LocalDate.ofInstant(clock.instant(), ZONE).plusDays(17);
        TestFacility hall = TestFacility.open(api);
        UUID kitchen = hall.room("Kitchen");
        UUID cancelled = hall.book(ann, at(day, 9), at(day, 10), kitchen);
        Map<String, Object> drills = TestFacility.resource("items", "Drill");
        TestFacility.setRule(drills, "overnight", true);
        TestFacility.setRule(drills, "maxMinutes", 4320);
        UUID drill = hall.create(drills);
        hall.unit(drill, "1");
        UUID loan = hall.book(ann, at(day.minusDays(1), 10), at(day, 10), drill);
        Map<String, Object> optedOut = new HashMap<>(TestFacility.alwaysOpen());
        optedOut.put("followsHolidays", false);
        TestFacility club = TestFacility.open(api, profile -> profile.put("hours", optedOut));
        club.edit("/v1/facilities/" + club.id, 1, TestFacility.profile());
        UUID kept = club.book(ann, at(day, 12), at(day, 13), club.room("Room"));

        assertThat(api.as(Tokens.operator())
                        .get("/v1/holiday-bookings?dates=" + day)
                        .json()
                        .path("items")
                        .valueStream()
                        .map(each -> each.path("bookingId").asString() + " " + each.path("returnMoves")))
                .contains(cancelled + " false", loan + " true")
                .noneMatch(each -> each.startsWith(kept.toString()));
        setHolidays(day.toString());

        assertThat(events.await("booking.cancelled.v1", cancelled)
                        .at("/data/reason")
                        .asString())
                .isEqualTo("closed");
        assertThat(Instant.parse(
                        api.as(resident(ann)).get("/v1/bookings/" + loan).text("/end")))
                .isEqualTo(at(day.plusDays(1), 10));
        assertThat(club.state(kept)).isEqualTo("confirmed");
        assertThat(api.as(resident(ann))
                        .post("/v1/bookings", TestFacility.booking(at(day, 9), at(day, 10), kitchen))
                        .status())
                .isEqualTo(422);
        assertThat(api.get("/v1/facilities/" + TestFacility.open(api).id).text("/hours/holidays/0"))
                .isEqualTo(day.toString());

        setHolidays();
        assertThat(hall.state(hall.book(ann, at(day, 9), at(day, 10), kitchen))).isEqualTo("confirmed");
    }

    @Test
    void refusesToPreviewADayThatDoesNotExist() {
        assertThat(api.as(Tokens.operator())
                        .get("/v1/holiday-bookings?dates=2027-02-30")
                        .status())
                .isEqualTo(400);
    }

    /// Publishes the list, and waits until every facility has it.
    private void setHolidays(String... dates) {
        var sequence = jdbc.sql("select event_sequence from city_holidays").query(Long.class);
        var behind = jdbc.sql("select count(*) from facility, city_holidays where holidays <> dates")
                .query(Long.class);
        long next = sequence.single() + 1;
        sender.send("/city-service", "holidays.changed.v1", new UUID(0, 0), next, Map.of("dates", List.of(dates)));
        await().until(() -> sequence.single() == next && behind.single() == 0);
    }

    private static Instant at(LocalDate day, int hour) {
        return day.atTime(hour, 0).atZone(ZONE).toInstant();
    }
}
