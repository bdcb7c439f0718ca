package io.yike.booking.lockers;

import io.yike.booking.lockers.domain.Cell;
import io.yike.booking.lockers.domain.CellHold.Place;
import io.yike.booking.lockers.domain.CellSize;
import io.yike.booking.locks.CodeCipher;
import io.yike.kit.jdbc.Row;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.osm.Earth;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores locker cells, and finds lockers with free cells.
@Repository
public class Cells {

    /// A facility that has cells, and its distance from a point.
    public record Locker(UUID facilityId, BilingualName names, int metres) implements Named {}

    private static final String COLUMNS = """
            select cell.*, not exists (
                    select from cell_hold where cell_id = cell.id and state <> 'released') as free
            from cell
            """;

    /// Selects lockers with their great-circle distance (haversine formula).
    private static final String LOCKERS = """
            with locker as (
                select facility.id, facility.name, facility.second_name,
                    round(2 * %s * asin(least(1, sqrt(
                        sin(radians(facility.lat - origin.lat) / 2) ^ 2
                        + cos(radians(origin.lat)) * cos(radians(facility.lat))
                            * sin(radians(facility.lng - origin.lng) / 2) ^ 2))))::int as metres
                from facility, (select :lat::double precision as lat, :lng::double precision as lng) origin
                where not facility.retired
                    and exists (select from cell where facility_id = facility.id and not cell.retired))
            select * from locker
            """.formatted(Earth.RADIUS_METRES);

    private final JdbcClient jdbc;
    private final CodeCipher codeCipher;

    Cells(JdbcClient jdbc, CodeCipher codeCipher) {
        this.jdbc = jdbc;
        this.codeCipher = codeCipher;
    }

    /// Adds a cell.
    ///
    /// @param offlineCode the code that opens its lock without the provider
    /// @return false if another cell of the facility has the same label
    public boolean add(Cell cell, @Nullable String offlineCode) {
        return jdbc.sql("""
                        insert into cell (id, facility_id, label, size, lock_id, offline_sealed, retired)
                        values (:id, :facilityId, :label, :size, :lockId, :offline, :retired)
                        on conflict (facility_id, label) do nothing
                        """)
                        .param("id", cell.id())
                        .param("facilityId", cell.facilityId())
                        .param("label", cell.label())
                        .param("size", cell.size().rank())
                        .param("lockId", cell.lockId())
                        .param("offline", offlineCode == null ? null : codeCipher.encrypt(cell.id(), offlineCode))
                        .param("retired", cell.retired())
                        .update()
                == 1;
    }

    /// Saves the cell's lock id and whether it is retired.
    ///
    /// @param offlineCode the lock's new offline code; null to keep the current one
    public void save(Cell cell, @Nullable String offlineCode) {
        jdbc.sql("""
                        update cell set lock_id = :lockId, retired = :retired,
                            offline_sealed = coalesce(:offline::bytea, offline_sealed)
                        where id = :id
                        """)
                .param("id", cell.id())
                .param("lockId", cell.lockId())
                .param("offline", offlineCode == null ? null : codeCipher.encrypt(cell.id(), offlineCode))
                .param("retired", cell.retired())
                .update();
    }

    public Optional<Cell> find(UUID cellId) {
        return jdbc.sql(COLUMNS + "where id = :id")
                .param("id", cellId)
                .query(Row.to(Cells::cell))
                .optional();
    }

    /// Finds the facility's cell with this label on its door.
    public Optional<Cell> find(UUID facilityId, String label) {
        return jdbc.sql(COLUMNS + "where facility_id = :id and label = :label")
                .param("id", facilityId)
                .param("label", label)
                .query(Row.to(Cells::cell))
                .optional();
    }

    /// Returns the facility's cells, ordered by label.
    public List<Cell> list(UUID facilityId) {
        return jdbc.sql(COLUMNS + "where facility_id = :id order by label collate \"C\", id")
                .param("id", facilityId)
                .query(Row.to(Cells::cell))
                .list();
    }

    /// Returns the offline code of the cell's lock, which works without the provider.
    public Optional<String> offlineCode(UUID cellId) {
        return jdbc.sql("select offline_sealed from cell where id = :id and offline_sealed is not null")
                .param("id", cellId)
                .query(Row.to(row -> row.bytes("offline_sealed")))
                .optional()
                .flatMap(encrypted -> codeCipher.decrypt(cellId, encrypted));
    }

    /// Returns the locker with its distance from the point. Empty if the facility does not exist or has no cells.
    public Optional<Locker> findLocker(UUID facilityId, double lat, double lng) {
        return jdbc.sql(LOCKERS + "where id = :id")
                .param("lat", lat)
                .param("lng", lng)
                .param("id", facilityId)
                .query(Row.to(Cells::locker))
                .optional();
    }

    /// Returns the locker with a distance of zero. Empty if the facility does not exist or has no cells.
    public Optional<Locker> findLocker(UUID facilityId) {
        return point(facilityId).flatMap(point -> findLocker(facilityId, point.lat(), point.lng()));
    }

    /// Returns the smallest free cell that is large enough. Locks the facility until the transaction ends, so that a
    /// concurrent request is refused only if the locker is really full.
    public Optional<Place> findFreeCellLocked(UUID facilityId, CellSize size) {
        CellRows.lockFacility(jdbc, facilityId);
        return jdbc.sql("""
                        select cell.id, cell.label, cell.size, cell.lock_id, facility.id as facility_id, facility.name,
                            facility.second_name, facility.lat, facility.lng
                        from cell join facility on facility.id = cell.facility_id
                        where facility.id = :id and cell.size >= :size and not cell.retired
                            and not exists (select from cell_hold where cell_id = cell.id and state <> 'released')
                        order by cell.size, cell.label collate "C", cell.id limit 1
                        """)
                .param("id", facilityId)
                .param("size", size.rank())
                .query(Row.to(row -> CellRows.place(row, "id")))
                .optional();
    }

    /// Returns the lockers that have a free cell of at least this size, nearest to the point first.
    public List<Locker> lockersNear(
            double lat, double lng, int withinMetres, CellSize size, UUID otherThan, int limit) {
        return jdbc.sql(LOCKERS + """
                        where id <> :otherThan and metres <= :within and exists (
                            select from cell where facility_id = locker.id and cell.size >= :size and not retired
                                and not exists (select from cell_hold where cell_id = cell.id and state <> 'released'))
                        order by metres, id limit :limit
                        """)
                .param("lat", lat)
                .param("lng", lng)
                .param("otherThan", otherThan)
                .param("within", withinMetres)
                .param("size", size.rank())
                .param("limit", limit)
                .query(Row.to(Cells::locker))
                .list();
    }

    /// Returns the other lockers that have a free cell of at least this size, nearest to this locker first.
    public List<Locker> lockersNear(UUID facilityId, int withinMetres, CellSize size, int limit) {
        return point(facilityId)
                .map(point -> lockersNear(point.lat(), point.lng(), withinMetres, size, facilityId, limit))
                .orElse(List.of());
    }

    private record Point(double lat, double lng) {}

    private Optional<Point> point(UUID facilityId) {
        return jdbc.sql("select lat, lng from facility where id = :id")
                .param("id", facilityId)
                .query(Row.to(row -> new Point(row.real("lat"), row.real("lng"))))
                .optional();
    }

    private static Locker locker(Row row) throws SQLException {
        return new Locker(row.uuid("id"), row.names(), row.integer("metres"));
    }

    private static Cell cell(Row row) throws SQLException {
        return new Cell(
                row.uuid("id"),
                row.uuid("facility_id"),
                row.text("label"),
                CellSize.ofRank(row.integer("size")),
                row.findText("lock_id").orElse(null),
                row.flag("retired"),
                row.flag("free"));
    }
}
