package io.yike.recycling;

import static io.yike.recycling.CrewVisits.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PointSearchIT extends WithBins {

    private UUID point(String name, Map<String, Object> fields) {
        Map<String, Object> body = new HashMap<>(RecyclingFixture.newPoint());
        body.putAll(Map.of("name", code + " " + name, "streams", List.of(), "bins", List.of(bin(1000))));
        body.putAll(fields);
        return RecyclingFixture.id(ok(city.operator().post("/v1/recycling-points", body)), "/pointId");
    }

    private String list(String query) {
        return "/v1/recycling-points?q=" + code + query;
    }

    private List<String> names(ApiResponse page) {
        return ok(page).json()
                .path("items")
                .valueStream()
                .map(point -> point.path("name").asString().substring(code.length() + 1))
                .toList();
    }

    @Test
    void searchesAndPagesByName() {
        Stream.of("São João 10", "Bolhão", "São João 2", "São João 1").forEach(name -> point(name, Map.of()));

        ApiResponse first = city.operator().get(list("+JOAO&order=name&limit=2"));

        assertThat(names(first)).containsExactly("São João 1", "São João 2");
        assertThat(names(city.operator().get(list("+JOAO&order=name&limit=2&cursor=" + first.text("/nextCursor")))))
                .containsExactly("São João 10");
        assertThat(names(city.operator().get(list("&order=name&reversed=true"))))
                .endsWith("Bolhão");
    }

    @Test
    void findsTheFullestAndThoseWithoutAReading() {
        report(sensor(point("half", Map.of()), 0), 50);
        report(sensor(point("full", Map.of()), 0), 85);
        sensor(point("silent", Map.of()), 0);
        point("plain", Map.of());

        assertThat(names(city.operator().get(list("&order=fullest"))))
                .hasSize(4)
                .startsWith("full", "half");
        assertThat(names(city.operator().get(list("&level=nearly_full")))).containsExactly("full");
        assertThat(names(city.operator().get(list("&level=no_reading&order=next_visit"))))
                .containsExactly("silent");
    }

    @Test
    void aBuildingsOwnPointIsFoundOnlyByItsLink() {
        UUID yard = point("yard", Map.of("residentsOnly", true));
        point("street", Map.of());
        String path = "/v1/recycling-points/" + yard;
        ApiResponse read = ok(api.get(path));

        ok(city.operator()
                .withHeader("If-Match", read.header("ETag"))
                .put(path, Map.of("name", code + " yard", "place", read.json().path("place"))));

        assertThat(names(api.get(list("")))).containsExactly("street");
        assertThat(names(city.resident(UUID.randomUUID()).get(list("")))).containsExactly("street");
        assertThat(names(city.operator().get(list("")))).containsExactlyInAnyOrder("street", "yard");
        assertThat(api.get("/v1/open-data/recycling-points.geojson").body())
                .contains(code + " street")
                .doesNotContain(yard.toString());
    }

    @Test
    void overflowCountsOnlyThePast() {
        RecyclingFixture.Bin sensor = sensor(point("full", Map.of()), 0);
        report(sensor, 100);
        city.pass(Duration.ofMinutes(6));

        String figures = "/v1/city-figures?from=" + monday + "&to=" + monday;
        assertThat(ok(city.operator().get(figures)).json().path("overflowHours").asDouble())
                .isBetween(0.1, 0.11);
    }
}
