package io.yike.demo.city;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class CommunityCentreTest {

    private final ObjectNode hours = (ObjectNode) JsonMapper.shared().readTree("""
            {"weekly": [{"day": "monday", "from": "08:00", "to": "22:00"},
                        {"day": "tuesday", "from": "08:00", "to": "22:00"}]}""");

    @Test
    void keepsItsUsualHoursForAVisitorByDay() {
        assertThat(specialDaysAfterAVisitAt("2027-01-04T17:59")).isEmpty();
    }

    @Test
    void staysOpenPastMidnightForALateVisitor() {
        assertThat(specialDaysAfterAVisitAt("2027-01-04T21:30"))
                .containsExactly("2027-01-04 08:00-24:00", "2027-01-05 00:00-02:00 08:00-22:00");
    }

    @Test
    void removesNoOpeningThatAnEarlierVisitorGot() {
        specialDaysAfterAVisitAt("2027-01-05T00:00");

        assertThat(specialDaysAfterAVisitAt("2027-01-05T06:10")).containsExactly("2027-01-05 00:00-04:00 06:00-22:00");
    }

    private List<String> specialDaysAfterAVisitAt(String time) {
        var now = LocalDateTime.parse(time).atZone(StoreRequests.ZONE);
        CommunityCentre.extend(hours, Clock.fixed(now.toInstant(), now.getZone()));
        return hours.path("exceptions")
                .valueStream()
                .map(day -> day.path("openings")
                        .valueStream()
                        .map(opening -> opening.path("from").asString() + "-"
                                + opening.path("to").asString())
                        .collect(Collectors.joining(" ", day.path("date").asString() + " ", "")))
                .toList();
    }
}
