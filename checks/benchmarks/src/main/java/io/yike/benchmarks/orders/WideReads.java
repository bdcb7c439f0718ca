package io.yike.benchmarks.orders;

import io.yike.benchmarks.orders.CostMeter.Cost;
import io.yike.benchmarks.orders.CostMeter.Measured;
import io.yike.demo.city.api.ApiClient;
import io.yike.drills.fuzz.KnownValues;
import io.yike.drills.fuzz.RoutedOperation;
import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Measures each `GET` of a contract, as each role that may call it. Ids come from the city and from earlier responses.
final class WideReads {

    /// Optional parameters that are always sent, because they select the large things.
    private static final Set<String> ALWAYS_SENT = Set.of("lat", "lng", "limit");

    private final CostMeter meter;
    private final Map<String, ApiClient> callers;
    private final Map<String, String> values;
    private final LocalDate today = LocalDate.now(ServedCity.ZONE);
    private final Map<String, Cost> costs = new LinkedHashMap<>();
    private final Map<String, String> skipped = new TreeMap<>();

    WideReads(CostMeter meter, WideCity city) {
        this.meter = meter;
        this.callers = city.callers();
        this.values = new HashMap<>(city.values());
        values.putAll(Map.of(
                "service", "order-service",
                "category", "pharmacy",
                "sku", "sku1",
                "kind", "store",
                "distanceMetres", "1000",
                "day", today.toString(),
                "dates", today.plusDays(7).toString(),
                "month", today.toString().substring(0, "2000-01".length())));
    }

    /// The costs by the operation's id and the role.
    Map<String, Cost> costs() {
        return costs;
    }

    /// The reason for each operation that could not be measured.
    Map<String, String> skipped() {
        return skipped;
    }

    void measure(List<RoutedOperation> contract) throws IOException, InterruptedException, SQLException {
        var known = new KnownValues();
        // A list has a shorter path than the things whose ids it returns.
        for (RoutedOperation operation : contract.stream()
                .filter(each -> each.method().equals("GET"))
                .sorted(Comparator.comparingLong(
                        each -> each.path().chars().filter(c -> c == '{').count()))
                .toList()) {
            measure(operation, known);
        }
    }

    private void measure(RoutedOperation operation, KnownValues known)
            throws IOException, InterruptedException, SQLException {
        String path = operation.path();
        var query = new StringJoiner("&", "?", "");
        for (JsonNode parameter : operation.parameters()) {
            String name = parameter.path("name").asString();
            if (parameter.path("required").asBoolean(false) || ALWAYS_SENT.contains(name)) {
                String value = valueOf(operation, parameter)
                        .or(() -> known.any(name, new Random(1)))
                        .orElse(null);
                if (value == null) {
                    skipped.put(operation.id(), "no " + name);
                    return;
                }
                if (parameter.path("in").asString().equals("path")) {
                    path = path.replace("{" + name + "}", value);
                } else {
                    query.add(name + "=" + value);
                }
            }
        }
        boolean isMeasured = false;
        int status = 0;
        for (String role : operation.roles().isEmpty() ? Set.of("operator") : operation.roles()) {
            if (callers.containsKey(role)) {
                status = measure(operation.id() + " as " + role, role, path + query, known);
                isMeasured |= status / 100 != 4;
            }
        }
        if (!isMeasured) {
            skipped.put(operation.id(), status == 0 ? "no caller" : "status " + status);
        } else if (operation.parameters().stream()
                .anyMatch(each -> each.path("name").asString().equals("q"))) {
            String word = operation.path().matches(".*/(products|assortment|items)") ? "rice" : "drill";
            measure(operation.id() + " with q", "operator", path + query.add("q=" + word), known);
        }
    }

    private int measure(String name, String role, String path, KnownValues known)
            throws IOException, InterruptedException, SQLException {
        Measured measured = meter.read(Objects.requireNonNull(callers.get(role)), path);
        int status = measured.cost().status();
        if (status / 100 != 4) {
            costs.put(name, measured.cost());
        }
        if (status == 200 && measured.body().startsWith("{")) {
            known.learn(path.split("\\?", 2)[0], JsonMapper.shared().readTree(measured.body()));
        }
        return status;
    }

    private Optional<String> valueOf(RoutedOperation operation, JsonNode parameter) {
        String name = parameter.path("name").asString();
        String time = parameter.at("/schema/format").asString("").equals("date-time") ? "T00:00:00Z" : "";
        return Optional.ofNullable(
                switch (name) {
                    case "limit" -> parameter.at("/schema/maximum").asString("50");
                    case "from", "start" -> today + time;
                    case "to", "until", "end" ->
                        operation.id().equals("listWalks") ? point(0.005) : today.plusDays(7) + time;
                    case "bbox" ->
                        String.format(
                                Locale.ROOT,
                                "%f,%f,%f,%f",
                                degrees("lng") - 0.003,
                                degrees("lat") - 0.003,
                                degrees("lng") + 0.003,
                                degrees("lat") + 0.003);
                    case "party" -> party(operation.path());
                    default -> values.get(name);
                });
    }

    private String party(String path) {
        String kind = path.contains("/facility-") ? "facility" : path.contains("/recycling-") ? "crew" : "store";
        return kind + ":" + values.get(kind + "Id");
    }

    private String point(double offset) {
        return (degrees("lat") + offset) + "," + (degrees("lng") + offset);
    }

    private double degrees(String name) {
        return Double.parseDouble(Objects.requireNonNull(values.get(name)));
    }
}
