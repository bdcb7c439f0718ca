package io.yike.travel.engine;

import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTime;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.web.util.UriComponentsBuilder;
import tools.jackson.databind.JsonNode;

/// Builds the requests and parses the responses of one kind of routing engine.
sealed interface EngineApi {

    /// An upper bound for plausible route lengths.
    double EARTH_CIRCUMFERENCE_METRES = 2 * Math.PI * Earth.RADIUS_METRES;

    /// The maximum distance from a point to its nearest street. Engines snap a point to a street however far it
    /// is, so a farther point counts as off the map.
    double FARTHEST_FROM_STREET_METRES = 300;

    URI route(URI base, Coordinate from, Coordinate to, Mode mode);

    /// Parses the response to [#route].
    ///
    /// @throws NoRoute if the engine's map has no route
    /// @throws InvalidResponse if the response is not in the documented format
    TravelTime routeOf(JsonNode response, Coordinate from, Coordinate to);

    /// Returns the URL that reports the engine's capabilities.
    URI infoUri(URI base);

    /// Returns the required profiles that the response to [#infoUri] lacks.
    Set<String> missingProfiles(JsonNode info);

    /// The maximum number of sources, and of destinations, in one table request; 0 if the engine has no table API.
    int placesPerTable();

    URI table(URI base, List<Coordinate> from, List<Coordinate> to, Mode mode);

    /// Parses the response to [#table]. A cell is empty if the engine's map has no route for that pair.
    ///
    /// @throws NoRoute if a place is far from the map
    /// @throws InvalidResponse if the response is not in the documented format
    List<List<Optional<TravelTime>>> tableOf(JsonNode response, int rows, int columns);

    /// Project OSRM's HTTP API v1, with the services `route` and `table`. Its units are seconds and metres.
    record Osrm() implements EngineApi {

        @Override
        public URI route(URI base, Coordinate from, Coordinate to, Mode mode) {
            return UriComponentsBuilder.fromUri(base)
                    .pathSegment("route", "v1", profile(mode), places(Stream.of(from, to)))
                    .queryParam("overview", "false")
                    .build()
                    .toUri();
        }

        @Override
        public TravelTime routeOf(JsonNode response, Coordinate from, Coordinate to) {
            requireOk(response);
            JsonNode route = response.path("routes").path(0);
            return withWalks(
                            travelTime(route.path("duration"), route.path("distance"), 1_000),
                            snapMetres(response.path("waypoints").path(0)),
                            snapMetres(response.path("waypoints").path(1)))
                    .orElseThrow(() -> new NoRoute("a point is far from the streets of OSRM"));
        }

        private static double snapMetres(JsonNode waypoint) {
            return waypoint.path("distance").asDouble(0);
        }

        /// Returns a URL for checking that OSRM responds. The location in it is arbitrary.
        @Override
        public URI infoUri(URI base) {
            return UriComponentsBuilder.fromUri(base)
                    .pathSegment("nearest", "v1", "cycling", "0,0")
                    .build()
                    .toUri();
        }

        /// OSRM's profile is fixed when the map is prepared and the one in the URL is ignored, so none can be missing.
        @Override
        public Set<String> missingProfiles(JsonNode info) {
            if (info.path("code").asString("").isEmpty()) {
                throw new InvalidResponse("OSRM says nothing it documents");
            }
            return Set.of();
        }

        /// The default of `osrm-routed --max-table-size`. Sources times destinations may not exceed its square.
        @Override
        public int placesPerTable() {
            return 100;
        }

        @Override
        public URI table(URI base, List<Coordinate> from, List<Coordinate> to, Mode mode) {
            return UriComponentsBuilder.fromUri(base)
                    .pathSegment("table", "v1", profile(mode), places(Stream.concat(from.stream(), to.stream())))
                    .queryParam("annotations", "duration,distance")
                    .queryParam("sources", indexes(0, from.size()))
                    .queryParam("destinations", indexes(from.size(), to.size()))
                    .build()
                    .toUri();
        }

        @Override
        public List<List<Optional<TravelTime>>> tableOf(JsonNode response, int rows, int columns) {
            requireOk(response);
            List<List<Optional<TravelTime>>> table = new ArrayList<>();
            for (int row = 0; row < rows; row++) {
                List<Optional<TravelTime>> line = new ArrayList<>();
                for (int column = 0; column < columns; column++) {
                    JsonNode duration = response.path("durations").path(row).path(column);
                    JsonNode metres = response.path("distances").path(row).path(column);
                    line.add(
                            duration.isNull() || metres.isNull()
                                    ? Optional.empty()
                                    : withWalks(
                                            travelTime(duration, metres, 1_000),
                                            snapMetres(response.path("sources").path(row)),
                                            snapMetres(response.path("destinations")
                                                    .path(column))));
                }
                table.add(List.copyOf(line));
            }
            return List.copyOf(table);
        }

        private static void requireOk(JsonNode response) {
            String code = response.path("code").asString("");
            if (code.equals("NoRoute") || code.equals("NoSegment") || code.equals("NoTable")) {
                throw new NoRoute("OSRM says " + code);
            }
            if (!code.equals("Ok")) {
                throw new InvalidResponse("OSRM says " + (code.isEmpty() ? "nothing it documents" : code));
            }
        }

        private static String profile(Mode mode) {
            return switch (mode) {
                case RIDING -> "cycling";
                case WALKING -> "walking";
                case DRIVING -> "driving";
            };
        }

        private static String places(Stream<Coordinate> places) {
            return places.map(place -> String.format(Locale.ROOT, "%.6f,%.6f", place.longitude(), place.latitude()))
                    .collect(Collectors.joining(";"));
        }

        private static String indexes(int first, int count) {
            return Stream.iterate(first, index -> index + 1)
                    .limit(count)
                    .map(String::valueOf)
                    .collect(Collectors.joining(";"));
        }
    }

    /// GraphHopper's Directions API, `GET /route`. Its units are milliseconds and metres. The open-source server has no
    /// matrix API.
    record GraphHopper() implements EngineApi {

        @Override
        public URI route(URI base, Coordinate from, Coordinate to, Mode mode) {
            return UriComponentsBuilder.fromUri(base)
                    .pathSegment("route")
                    .queryParam("point", place(from))
                    .queryParam("point", place(to))
                    .queryParam("profile", profile(mode))
                    .queryParam("calc_points", "false")
                    .queryParam("points_encoded", "false")
                    .queryParam("instructions", "false")
                    .build()
                    .toUri();
        }

        @Override
        public TravelTime routeOf(JsonNode response, Coordinate from, Coordinate to) {
            String hint = response.path("hints").path(0).path("details").asString("");
            if (hint.endsWith("PointNotFoundException")
                    || hint.endsWith("PointOutOfBoundsException")
                    || hint.endsWith("ConnectionNotFoundException")) {
                throw new NoRoute("GraphHopper says " + hint);
            }
            JsonNode path = response.path("paths").path(0);
            JsonNode snapped = path.path("snapped_waypoints").path("coordinates");
            return withWalks(
                            travelTime(path.path("time"), path.path("distance"), 1),
                            snapMetres(from, snapped.path(0)),
                            snapMetres(to, snapped.path(1)))
                    .orElseThrow(() -> new NoRoute("a point is far from the streets of GraphHopper"));
        }

        private static double snapMetres(Coordinate point, JsonNode longitudeAndLatitude) {
            return longitudeAndLatitude.isArray()
                    ? point.metresTo(new Coordinate(
                            longitudeAndLatitude.path(1).asDouble(),
                            longitudeAndLatitude.path(0).asDouble()))
                    : 0;
        }

        @Override
        public URI infoUri(URI base) {
            return UriComponentsBuilder.fromUri(base)
                    .pathSegment("info")
                    .build()
                    .toUri();
        }

        @Override
        public Set<String> missingProfiles(JsonNode info) {
            if (!info.path("profiles").isArray()) {
                throw new InvalidResponse("GraphHopper names no profiles");
            }
            Set<String> missing = new TreeSet<>();
            Stream.of(Mode.values()).map(GraphHopper::profile).forEach(missing::add);
            info.path("profiles")
                    .forEach(profile -> missing.remove(profile.path("name").asString("")));
            return missing;
        }

        @Override
        public int placesPerTable() {
            return 0;
        }

        @Override
        public URI table(URI base, List<Coordinate> from, List<Coordinate> to, Mode mode) {
            throw new IllegalStateException("GraphHopper has no table");
        }

        @Override
        public List<List<Optional<TravelTime>>> tableOf(JsonNode response, int rows, int columns) {
            throw new IllegalStateException("GraphHopper has no table");
        }

        private static String place(Coordinate place) {
            return String.format(Locale.ROOT, "%.6f,%.6f", place.latitude(), place.longitude());
        }

        private static String profile(Mode mode) {
            return switch (mode) {
                case RIDING -> "bike";
                case WALKING -> "foot";
                case DRIVING -> "car";
            };
        }
    }

    /// Adds the walks from the start to its street and from the last street to the end. Empty if either point is
    /// too far from a street.
    private static Optional<TravelTime> withWalks(TravelTime route, double firstMetres, double lastMetres) {
        if (!(Math.min(firstMetres, lastMetres) >= 0
                && Math.max(firstMetres, lastMetres) <= FARTHEST_FROM_STREET_METRES)) {
            return Optional.empty();
        }
        double metres = firstMetres + lastMetres;
        long millis = Math.round(1_000 * metres / StraightLineTravelTimes.DEFAULTS.walkingMetresPerSecond());
        return Optional.of(new TravelTime(route.duration().plusMillis(millis), route.metres() + metres));
    }

    private static TravelTime travelTime(JsonNode duration, JsonNode metres, double millisPerUnit) {
        if (!duration.isNumber() || !metres.isNumber()) {
            throw new InvalidResponse("the engine names no duration and distance");
        }
        double millis = duration.asDouble() * millisPerUnit;
        double length = metres.asDouble();
        if (!(millis >= 0 && millis < Duration.ofDays(2).toMillis())
                || !(length >= 0 && length < EARTH_CIRCUMFERENCE_METRES)) {
            throw new InvalidResponse("the engine names a duration or distance that cannot be");
        }
        return new TravelTime(Duration.ofMillis(Math.round(millis)), length);
    }
}
