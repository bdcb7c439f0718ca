package io.yike.benchmarks.orders;

import io.yike.demo.city.api.ApiClient;
import io.yike.facts.CityFacts;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// An operator's requests that compute for seconds: site studies and dry runs of a large import.
final class CityComputations {

    private static final int HOMES = 5_000;
    private static final int SPACES = 500;
    private static final int LINES_OF_DRY_RUN = 200_000;

    /// The side of the square that holds all places.
    private static final double DEGREES = 0.08;

    private final ApiClient operator;
    private final CityFacts.Point centre;
    private final Random random = new Random(1);
    private final String largePopulation;

    /// Imports the population and the vacant spaces.
    CityComputations(ApiClient operator, CityFacts.Point centre) {
        this.operator = operator;
        this.centre = centre;
        upload("/v1/population-imports?datum=wgs84", table("people", HOMES, line -> "" + (1 + line % 90)));
        upload("/v1/space-imports?datum=wgs84", table("name", SPACES, line -> "Space " + line));
        largePopulation = table("people", LINES_OF_DRY_RUN, _ -> "3");
    }

    void studySites() {
        var question = Map.of("category", "pharmacy", "count", 50, "aim", "walk");
        operator.post("/v1/site-studies", UUID.randomUUID().toString(), question, JsonNode.class)
                .get();
    }

    void tryImport() {
        upload("/v1/population-imports?datum=wgs84&trial=true", largePopulation);
    }

    private void upload(String path, String table) {
        operator.postText(path, UUID.randomUUID().toString(), "text/csv", table, JsonNode.class)
                .get();
    }

    private String table(String column, int lines, IntFunction<String> value) {
        return IntStream.range(0, lines)
                .mapToObj(line -> String.format(
                        Locale.ROOT, "%.5f,%.5f,%s\n", near(centre.lat()), near(centre.lng()), value.apply(line)))
                .collect(Collectors.joining("", "lat,lng," + column + "\n", ""));
    }

    private double near(double degrees) {
        return degrees + DEGREES * (random.nextDouble() - 0.5);
    }
}
