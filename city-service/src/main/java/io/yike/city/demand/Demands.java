package io.yike.city.demand;

import io.yike.city.CitySettings;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.kit.jdbc.DeferredWrite;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.jdbc.Row;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the daily counts of unmet demand for each map cell.
@Repository
public class Demands {

    /// The need that is recorded for an order that requires no special store capability.
    static final String GOODS = "goods";

    private record Cases(LocalDate day, Cell cell, String need, String reason, int count) {}

    /// Adds up the cases of a batch, so that each counter is written once.
    private static final DeferredWrite<Cases> COUNTED = DeferredWrite.<Cases>of("new_demand")
            .column("day", "date", Cases::day)
            .column("cell_row", "integer", row -> row.cell.row())
            .column("cell_column", "integer", row -> row.cell.column())
            .column("need", "text", Cases::need)
            .column("reason", "text", Cases::reason)
            .column("cases", "integer", Cases::count)
            .flushedBeforeUseOf("demand")
            .writtenBy("""
                    counted_demand AS (
                        INSERT INTO demand (day, cell_row, cell_column, need, reason, cases)
                        SELECT day, cell_row, cell_column, need, reason, sum(cases) FROM new_demand
                         GROUP BY day, cell_row, cell_column, need, reason
                         ORDER BY day, cell_row, cell_column, need, reason
                        ON CONFLICT (day, cell_row, cell_column, need, reason)
                        DO UPDATE SET cases = demand.cases + excluded.cases)""");

    private final JdbcClient jdbc;
    private final DeferredWrites writes;
    private final Rulebooks rulebooks;
    private final CitySettings settings;
    private final Clock clock;

    Demands(JdbcClient jdbc, DeferredWrites writes, Rulebooks rulebooks, CitySettings settings, Clock clock) {
        this.jdbc = jdbc;
        this.writes = writes;
        this.rulebooks = rulebooks;
        this.settings = settings;
        this.clock = clock;
    }

    void add(Instant hour, Cell cell, String need, String reason, int cases) {
        writes.add(COUNTED, new Cases(hour.atZone(settings.zone()).toLocalDate(), cell, need, reason, cases));
    }

    /// Returns the location of the outlet that the facility's listing belongs to.
    Optional<Coordinate> placeOf(UUID facilityId) {
        return jdbc.sql("""
                        SELECT latitude, longitude FROM outlet JOIN outlet_source USING (outlet_id)
                         WHERE source = 'facility' AND source_key = :key""")
                .param("key", facilityId.toString())
                .query(Row.to(row -> new Coordinate(row.real("latitude"), row.real("longitude"))))
                .optional();
    }

    /// Returns the anonymised unmet demand of the last `days` days, by category.
    public Map<String, AnonymisedDemand> anonymised(int days) {
        LocalDate since = clock.instant().atZone(settings.zone()).toLocalDate().minusDays(days - 1L);
        Rules rules = rulebooks.rules();
        record Counted(String need, AnonymisedDemand.Cases cases) {}
        List<Counted> needCounts = jdbc.sql("""
                        SELECT cell_row, cell_column, need, reason, sum(cases)::int AS cases FROM demand
                         WHERE day >= :since GROUP BY cell_row, cell_column, need, reason""")
                .param("since", since)
                .query(Row.to(row -> new Counted(
                        row.text("need"),
                        new AnonymisedDemand.Cases(
                                new Cell(row.integer("cell_row"), row.integer("cell_column")),
                                Remedy.of(row.text("reason")),
                                row.integer("cases")))))
                .list();
        Map<String, AnonymisedDemand> demandByCategory = new HashMap<>();
        needCounts.stream()
                .filter(one -> categoryOf(one.need(), rules).isPresent())
                .collect(Collectors.groupingBy(
                        one -> categoryOf(one.need(), rules).orElseThrow(),
                        Collectors.mapping(Counted::cases, Collectors.toList())))
                .forEach((category, cases) -> demandByCategory.put(category, AnonymisedDemand.of(cases)));
        return demandByCategory;
    }

    /// Whether the rulebook has a category that serves this need.
    boolean hasCategory(String need) {
        return categoryOf(need, rulebooks.rules()).isPresent();
    }

    private static Optional<String> categoryOf(String need, Rules rules) {
        String provider = switch (need) {
            case GOODS -> "store";
            case "item" -> "tool";
            default -> need;
        };
        return rules.providedBy(provider).map(Rules.Category::code);
    }
}
