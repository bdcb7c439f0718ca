package io.yike.city.sites;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Capped;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores idle spaces: vacant shops, kiosks and rooms in which an outlet could open.
@Repository
public class Spaces {

    private static final int MAX_LISTED = 2000;

    private final JdbcClient jdbc;

    Spaces(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// An idle space.
    ///
    /// @param categories the categories that may open there; empty for any
    /// @param projectId the project that uses the space; null while it is vacant
    public record Space(
            UUID id,
            String name,
            Coordinate point,
            @Nullable Integer squareMetres,
            List<String> categories,
            @Nullable UUID projectId) {

        boolean isAvailableFor(String category) {
            return projectId == null && (categories.isEmpty() || categories.contains(category));
        }
    }

    /// Selects spaces with the project that occupies them. A project that failed its survey no longer occupies its
    /// space.
    private static final String COLUMNS = """
            SELECT idle_space.*, (SELECT project_id FROM project
                                   WHERE project.space_id = idle_space.space_id AND state IN ('project', 'opened', 'satisfied')
                                   ORDER BY state_at DESC LIMIT 1) AS project_id
              FROM idle_space
            """;

    /// Blocks other writers of spaces until the transaction ends.
    void lock() {
        jdbc.sql("LOCK TABLE idle_space IN SHARE ROW EXCLUSIVE MODE").update();
    }

    void add(Space space, Instant now) {
        jdbc.sql("""
                        INSERT INTO idle_space (space_id, name, latitude, longitude, square_metres, categories, named_at)
                        VALUES (:id, :name, :latitude, :longitude, :squareMetres, :categories, :now)""")
                .param("id", space.id())
                .param("name", space.name())
                .param("latitude", space.point().latitude())
                .param("longitude", space.point().longitude())
                .param("squareMetres", space.squareMetres())
                .param("categories", String.join(" ", space.categories()))
                .param("now", Row.utc(now))
                .update();
    }

    /// Removes a space from the candidates.
    ///
    /// @return false if there is no such space
    boolean remove(UUID spaceId, Instant now) {
        return jdbc.sql("UPDATE idle_space SET removed_at = :now WHERE space_id = :id AND removed_at IS NULL")
                        .param("id", spaceId)
                        .param("now", Row.utc(now))
                        .update()
                > 0;
    }

    void save(Space space) {
        jdbc.sql("""
                        UPDATE idle_space SET latitude = ?, longitude = ?, square_metres = ?, categories = ?
                        WHERE space_id = ?""")
                .param(space.point().latitude())
                .param(space.point().longitude())
                .param(space.squareMetres())
                .param(String.join(" ", space.categories()))
                .param(space.id())
                .update();
    }

    List<Space> listRemoved() {
        return jdbc.sql(COLUMNS + "WHERE removed_at IS NOT NULL")
                .query(Row.to(Spaces::space))
                .list();
    }

    /// Returns all spaces, without a limit.
    List<Space> listAll() {
        return list(Integer.MAX_VALUE);
    }

    /// Returns the newest entries first.
    Capped<Space> list() {
        return Capped.of(MAX_LISTED, this::list);
    }

    private List<Space> list(int limit) {
        return jdbc.sql(COLUMNS + "WHERE removed_at IS NULL ORDER BY named_at DESC, space_id LIMIT :most")
                .param("most", limit)
                .query(Row.to(Spaces::space))
                .list();
    }

    public Optional<Space> find(UUID spaceId) {
        return jdbc.sql(COLUMNS + "WHERE removed_at IS NULL AND space_id = :id")
                .param("id", spaceId)
                .query(Row.to(Spaces::space))
                .optional();
    }

    /// Returns the locations of running projects in the category.
    List<Coordinate> listPlanned(String category) {
        return jdbc.sql("SELECT latitude, longitude FROM project WHERE state = 'project' AND category = :category")
                .param("category", category)
                .query(Row.to(row -> new Coordinate(row.real("latitude"), row.real("longitude"))))
                .list();
    }

    private static Space space(Row row) throws SQLException {
        String categories = row.text("categories");
        return new Space(
                row.uuid("space_id"),
                row.text("name"),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                row.findInteger("square_metres").orElse(null),
                categories.isEmpty() ? List.of() : List.of(categories.split(" ", -1)),
                row.findUuid("project_id").orElse(null));
    }
}
