package io.yike.recycling;

import static io.yike.recycling.CrewVisits.ok;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Bins without a sensor are emptied by their calendars.
class SchedulesIT extends WithBins {

    private UUID pointOn(String... weekdays) {
        UUID pointId = point(0, CrewVisits.with(bin(1000), "schedule", Map.of("weekdays", List.of(weekdays))));
        createJobs.run();
        return pointId;
    }

    private LocalDate nextVisit(UUID pointId) {
        createJobs.run();
        return LocalDate.parse(binAt(pointId, 0).path("nextVisit").asString());
    }

    private void setHolidays(String dates) {
        jdbc.sql("UPDATE city_holidays SET dates = :dates::date[]")
                .param("dates", "{" + dates + "}")
                .update();
    }

    @Test
    void spreadsBinsEquallyAndANewBinMovesNoOther() {
        crew(Map.of());
        List<UUID> points =
                IntStream.range(0, 10).mapToObj(east -> point(east, bin(1000))).toList();
        assertThat(points).allSatisfy(point -> assertThat(openJobs(point)).isEmpty());

        putMaterial(Map.of("schedule", Map.of("timesAWeek", 1)));
        assertThat(binAt(points.getFirst(), 0).has("nextVisit")).as("at once").isTrue();
        List<LocalDate> days = points.stream().map(this::nextVisit).toList();
        UUID added = point(3, bin(1000));

        assertThat(days.stream().collect(Collectors.groupingBy(day -> day, Collectors.counting())))
                .isEqualTo(monday.datesUntil(monday.plusDays(5)).collect(Collectors.toMap(day -> day, _ -> 2L)));
        assertThat(points.stream().filter(point -> !openJobs(point).isEmpty())).hasSize(2);
        assertThat(nextVisit(added)).isEqualTo(days.get(3));
        assertThat(points.stream().map(this::nextVisit)).containsExactlyElementsOf(days);

        crew(Map.of("weekdays", List.of("sat")));
        createJobs.run();
        assertThat(points.stream()
                        .map(point -> binAt(point, 0).at("/visitWeekdays/0").asString()))
                .contains("sat");
        IntStream.range(0, 10)
                .forEach(index -> assertThat(nextVisit(points.get(index))).isBeforeOrEqualTo(days.get(index)));
    }

    @Test
    void aScheduledStopHasAnEstimatedWeightUntilItIsCorrected() {
        UUID crewId = crew(Map.of());
        UUID point = pointOn("mon", "thu");
        startShift(crewId);

        JsonNode stop = route(crewId).path(0);
        String path =
                visit(crewId, stop, Map.of("outcome", "collected", "weightGrams", 280_000, "weightEstimated", true));

        assertThat(stop.at("/bins/0/cause").asString()).isEqualTo("scheduled");
        assertThat(stop.at("/bins/0/materialName").asString()).isEqualTo("Food");
        assertThat(stop.path("expectedGrams").asLong())
                .as("70 % of 1,000 l at 400 g/l")
                .isEqualTo(280_000);
        assertThat(openJobs(point)).isEmpty();
        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(3));
        String route = "/v1/crews/" + crewId + "/route";
        assertThat(city.crew(crewId).get(route).text("/lastStop/weightEstimated"))
                .isEqualTo("true");
        ok(city.crew(crewId)
                .post(
                        path + "/corrections",
                        CrewVisits.with(CrewVisits.correction("collected"), "weightGrams", 250_000)));
        assertThat(city.crew(crewId).get(route).json().path("lastStop").has("weightEstimated"))
                .isFalse();
        assertThat(ok(city.crew(crewId).post("/v1/crews/" + crewId + "/unload", Map.of()))
                        .text("/kilograms"))
                .isEqualTo("250");
        assertThat(jdbc.sql("SELECT DISTINCT stream FROM custody_entry WHERE taker_id = :id")
                        .param("id", crewId)
                        .query(String.class)
                        .list())
                .containsExactly("organic");
    }

    @Test
    void aMissedJobGainsUrgencyAbsorbsTheNextVisitAndMovesNoDay() {
        UUID crewId = crew(Map.of());
        UUID point = pointOn("mon", "tue", "fri");
        JsonNode onTime = openJobs(point).getFirst();

        goTo(monday.plusDays(2), 7);
        List<JsonNode> late = openJobs(point);
        startShift(crewId);
        emptyNext(crewId);

        assertThat(onTime.path("urgency").asInt()).isEqualTo(3);
        assertThat(late).singleElement().satisfies(job -> {
            assertThat(job.path("jobId")).isEqualTo(onTime.path("jobId"));
            assertThat(job.path("urgency").asInt()).isEqualTo(9);
        });
        assertThat(openJobs(point)).isEmpty();
        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(4));
    }

    @Test
    void aHolidayMovesAVisitAndGivesTheCrewADayOff() {
        UUID crewId = crew(Map.of());
        UUID point = pointOn("mon");
        UUID requested = point(1, bin(1000));
        ok(city.operator().post(binPath(requested, 0) + "/send-crew"));

        setHolidays(monday.toString());

        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(1));
        assertThat(openJobs(point)).isEmpty();
        assertThat(route(crewId)).isEmpty();
        setHolidays("");
        assertThat(nextVisit(point)).isEqualTo(monday);
        assertThat(route(crewId)).hasSize(2);
        setHolidays(monday.toString());
        city.newCrew(Map.of("materials", List.of("organic")));
        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(1));
        crew(Map.of("worksOnHolidays", true));
        assertThat(nextVisit(point)).isEqualTo(monday);
    }

    @Test
    void aSensorsVisitReplacesTheNextOneOnlyInTheSecondHalfOfTheGap() {
        UUID crewId = crew(Map.of());
        UUID point = pointOn("fri");
        RecyclingFixture.Bin sensor = sensor(point, 0);
        startShift(crewId);
        report(sensor, 90);
        emptyNext(crewId);
        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(4));

        goTo(monday.plusDays(3), 7);
        startShift(crewId);
        report(sensor, 90);
        emptyNext(crewId);

        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(11));
    }

    @Test
    void aCorrectedEmptyingMakesTheVisitDueAgainAlsoAfterARefusal() {
        UUID crewId = crew(Map.of());
        UUID point = pointOn("mon");
        startShift(crewId);
        String stop = emptyNext(crewId);
        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(7));

        ok(city.operator().post(stop + "/corrections", CrewVisits.correction("no_access")));

        assertThat(nextVisit(point)).isEqualTo(monday);
        assertThat(causes(point, 0)).containsExactly("scheduled");
        assertThat(binAt(point, 0).has("lastEmptiedAt")).isFalse();
        ok(city.operator().post(stop + "/corrections", CrewVisits.correction("refused")));
        assertThat(openJobs(point)).hasSize(1);
        assertThat(nextVisit(point)).isEqualTo(monday);
    }

    @Test
    void aScheduleThatIsSetLateInTheShiftStartsOnTheNextVisitDay() {
        crew(Map.of());
        goTo(monday, 15);

        UUID point = pointOn("mon", "tue");

        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(1));
    }

    @Test
    void visitsFromBeforeTheFirstCrewAreNotOverdue() {
        UUID point = pointOn("mon", "thu");
        assertThat(openJobs(point)).hasSize(1);
        goTo(monday.plusDays(2), 6);

        crew(Map.of());

        assertThat(openJobs(point)).isEmpty();
        assertThat(nextVisit(point)).isEqualTo(monday.plusDays(3));
    }

    @Test
    void aRetiredPointHasNoVisit() {
        crew(Map.of());
        UUID point = pointOn("tue");
        goTo(monday, 23);
        goTo(monday.plusDays(1), 6);
        assertThat(openJobs(point)).hasSize(1);

        ok(city.operator().post("/v1/recycling-points/" + point + "/retire"));

        assertThat(openJobs(point)).isEmpty();
    }
}
