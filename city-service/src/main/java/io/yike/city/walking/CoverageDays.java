package io.yike.city.walking;

import io.yike.city.CitySettings;
import io.yike.city.reach.Walk.Verdict;
import io.yike.city.rules.Rules.Category;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.jdbc.JdbcBatches;
import io.yike.kit.jdbc.Row;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.support.TransactionTemplate;

/// Stores the daily coverage of each district and category. The last map of a day replaces the earlier ones.
@Repository
class CoverageDays {

    private final CityMap cityMap;
    private final CitySettings settings;
    private final JdbcClient jdbc;
    private final JdbcBatches batches;
    private final TransactionTemplate transactions;
    private volatile String recordedCacheKey = "";

    CoverageDays(
            CityMap cityMap,
            CitySettings settings,
            JdbcClient jdbc,
            JdbcBatches batches,
            TransactionTemplate transactions) {
        this.cityMap = cityMap;
        this.settings = settings;
        this.jdbc = jdbc;
        this.batches = batches;
        this.transactions = transactions;
    }

    @Bean
    static Recurring recordCoverage(CoverageDays days) {
        return Deadlines.every(Duration.ofSeconds(30), "record-coverage", days::record)
                .onlyAfterChanges();
    }

    /// The coverage of a district on one day.
    ///
    /// @param unknown the number of people whose coverage is unknown
    record Count(LocalDate day, String district, long people, long reached, long unknown, boolean isEstimated) {

        Count plus(Count other) {
            return new Count(
                    day, "", people + other.people, reached + other.reached, unknown + other.unknown, isEstimated);
        }

        double reachedPercent() {
            long knownPeople = people - unknown;
            return knownPeople == 0 ? 0 : Math.round(1000.0 * reached / knownPeople) / 10.0;
        }
    }

    void record(Instant now) {
        Layers layers = cityMap.layers(Pace.USUAL, null);
        if (layers.cacheKey().equals(recordedCacheKey) || layers.people() == 0) {
            return;
        }
        LocalDate today = now.atZone(settings.zone()).toLocalDate();
        List<MapSqlParameterSource> rows = new ArrayList<>();
        for (Category category : layers.rulebook().rules().categories()) {
            count(layers, layers.layer(category), today)
                    .values()
                    .forEach(count -> rows.add(new MapSqlParameterSource()
                            .addValue("day", today)
                            .addValue("district", count.district())
                            .addValue("category", category.code())
                            .addValue("people", count.people())
                            .addValue("reached", count.reached())
                            .addValue("unknown", count.unknown())
                            .addValue("isEstimated", count.isEstimated())));
        }
        transactions.executeWithoutResult(_ -> replace(today, rows));
        recordedCacheKey = layers.cacheKey();
    }

    /// Replaces the day's rows. They are deleted first, so that a renamed district is not counted twice.
    private void replace(LocalDate today, List<MapSqlParameterSource> rows) {
        jdbc.sql("DELETE FROM coverage_day WHERE day = :today")
                .param("today", today)
                .update();
        batches.batchUpdate("""
                INSERT INTO coverage_day (day, district, category, people, reached, unknown, is_estimated)
                VALUES (:day, :district, :category, :people, :reached, :unknown, :isEstimated)
                ON CONFLICT (category, day, district)
                DO UPDATE SET people = excluded.people, reached = excluded.reached, unknown = excluded.unknown,
                              is_estimated = excluded.is_estimated""", rows.stream());
    }

    private static Map<String, Count> count(Layers layers, int layer, LocalDate day) {
        Map<String, Count> counts = new TreeMap<>();
        for (int i = 0; i < layers.homes().size(); i++) {
            PopulatedCell home = layers.homes().get(i);
            Verdict verdict = layers.walk(i, layer).verdict();
            Count cellCount = new Count(
                    day,
                    home.district(),
                    home.people(),
                    verdict == Verdict.SERVED ? home.people() : 0,
                    verdict == Verdict.UNKNOWN ? home.people() : 0,
                    home.isEstimated());
            counts.merge(home.district(), cellCount, (one, other) -> {
                Count sum = one.plus(other);
                return new Count(day, home.district(), sum.people(), sum.reached(), sum.unknown(), sum.isEstimated());
            });
        }
        return counts;
    }

    /// Returns the counts since a day, oldest first.
    List<Count> list(String category, LocalDate since) {
        return jdbc.sql(
                        "SELECT * FROM coverage_day WHERE category = :category AND day >= :since ORDER BY day, district COLLATE pg_c_utf8")
                .param("category", category)
                .param("since", since)
                .query(Row.to(row -> new Count(
                        LocalDate.parse(row.text("day")),
                        row.text("district"),
                        row.number("people"),
                        row.number("reached"),
                        row.number("unknown"),
                        row.flag("is_estimated"))))
                .list();
    }
}
