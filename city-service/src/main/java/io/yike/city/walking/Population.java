package io.yike.city.walking;

import io.yike.city.CityChanges;
import io.yike.city.demand.Cell;
import io.yike.kit.jdbc.JdbcBatches;
import io.yike.kit.jdbc.Row;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the population of each map cell.
///
/// An estimate is stored like an import, so coverage, studies and circles treat both alike.
@Repository
public class Population {

    private final JdbcClient jdbc;
    private final JdbcBatches batches;
    private final CityChanges changes;

    Population(JdbcClient jdbc, JdbcBatches batches, CityChanges changes) {
        this.jdbc = jdbc;
        this.batches = batches;
        this.changes = changes;
    }

    /// The population of one map cell.
    ///
    /// @param centroid the population-weighted centre of its homes
    /// @param district the district of most of its people; empty if unknown
    /// @param isEstimated whether its people are estimated from the city's total and the map
    public record PopulatedCell(Cell cell, Coordinate centroid, long people, String district, boolean isEstimated) {

        /// Whether the cell is in a district; null stands for the whole city.
        public boolean isIn(@Nullable String name) {
            return name == null || name.equals(district);
        }
    }

    /// The summary of a population import.
    public record Census(long people, int places, Instant importedAt) {}

    /// Replaces the whole population.
    public void replace(UUID importId, List<PopulatedCell> homes, int places, Instant now) {
        StatementTimeout.lift(jdbc);
        jdbc.sql("DELETE FROM people_cell").update();
        batches.batchUpdate(
                """
                INSERT INTO people_cell (cell_row, cell_column, latitude, longitude, people, district, is_estimated)
                VALUES (:row, :column, :latitude, :longitude, :people, :district, :isEstimated)""",
                homes.stream()
                        .map(home -> new MapSqlParameterSource()
                                .addValue("row", home.cell().row())
                                .addValue("column", home.cell().column())
                                .addValue("latitude", home.centroid().latitude())
                                .addValue("longitude", home.centroid().longitude())
                                .addValue("people", home.people())
                                .addValue("district", home.district())
                                .addValue("isEstimated", home.isEstimated())));
        jdbc.sql(
                        "INSERT INTO population_import (import_id, people, places, imported_at) VALUES (:id, :people, :places, :now)")
                .param("id", importId)
                .param("people", homes.stream().mapToLong(PopulatedCell::people).sum())
                .param("places", places)
                .param("now", Row.utc(now))
                .update();
        changes.markChanged();
    }

    public Optional<Census> findCensus() {
        return jdbc.sql("SELECT * FROM population_import ORDER BY imported_at DESC LIMIT 1")
                .query(Row.to(
                        row -> new Census(row.number("people"), row.integer("places"), row.instant("imported_at"))))
                .optional();
    }

    public List<PopulatedCell> list() {
        return jdbc.sql("SELECT * FROM people_cell ORDER BY cell_row, cell_column")
                .query(Row.to(row -> new PopulatedCell(
                        new Cell(row.integer("cell_row"), row.integer("cell_column")),
                        new Coordinate(row.real("latitude"), row.real("longitude")),
                        row.number("people"),
                        row.text("district"),
                        row.flag("is_estimated"))))
                .list();
    }
}
