package io.yike.recycling.points;

import static io.yike.kit.jdbc.ManyRows.column;

import io.yike.kit.jdbc.ManyRows;
import io.yike.kit.jdbc.Row;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.Device;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.points.domain.Sensor;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores recycling points with their bins and devices.
@Repository
public class Points {

    private static final String SELECT_BINS = "SELECT bin.*, " + Materials.COLUMNS
            + " FROM recycling_bin bin JOIN material m ON m.code = bin.material_code";

    private final JdbcClient jdbc;

    Points(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Locks one device until the transaction ends.
    public Optional<Device> findLocked(UUID deviceId) {
        return Optional.ofNullable(lockDevices(List.of(deviceId)).get(deviceId));
    }

    /// A point's row, without its bins and opening hours.
    private record PointRow(
            UUID id,
            BilingualName names,
            Coordinate place,
            boolean isResidentsOnly,
            Instant registeredAt,
            int version,
            @Nullable Instant retiredAt)
            implements Named {}

    /// One opening period of a point.
    private record PointOpening(UUID pointId, DayOfWeek day, Opening opening) {}

    /// New values for a point, as it was read.
    public record Edit(UUID pointId, int version, BilingualName names, Coordinate place, boolean isResidentsOnly)
            implements Named {}

    /// Adds points with their bins and opening hours.
    public void add(List<RecyclingPoint> points) {
        ManyRows.expect(jdbc, points.size());
        jdbc.sql("""
                INSERT INTO recycling_point (point_id, name, second_name, latitude, longitude, registered_at, residents_only)
                SELECT * FROM unnest(:ids::uuid[], :names::text[], :secondNames::text[], :latitudes::float8[],
                    :longitudes::float8[], :times::timestamptz[], :residentsOnly::boolean[])
                """)
                .param("ids", column(points, RecyclingPoint::id))
                .param("names", column(points, RecyclingPoint::name))
                .param("secondNames", column(points, RecyclingPoint::secondName))
                .param("latitudes", column(points, point -> point.place().latitude()))
                .param("longitudes", column(points, point -> point.place().longitude()))
                .param("residentsOnly", column(points, RecyclingPoint::isResidentsOnly))
                .param("times", column(points, RecyclingPoint::registeredAt))
                .update();
        addBins(points.stream().flatMap(point -> point.bins().stream()).toList());
        addOpenings(points.stream()
                .flatMap(point -> openings(point.id(), point.hours()))
                .toList());
    }

    private static Stream<PointOpening> openings(UUID pointId, OpeningHours hours) {
        return hours.weekly().entrySet().stream()
                .flatMap(day ->
                        day.getValue().stream().map(opening -> new PointOpening(pointId, day.getKey(), opening)));
    }

    private void addOpenings(List<PointOpening> openings) {
        jdbc.sql("""
                INSERT INTO point_opening (point_id, day, minutes)
                SELECT point_id, day, int4range(opens, closes)
                FROM unnest(:ids::uuid[], :days::int[], :opens::int[], :closes::int[]) AS new (point_id, day, opens, closes)
                """)
                .param("ids", column(openings, PointOpening::pointId))
                .param("days", column(openings, each -> each.day().getValue()))
                .param("opens", column(openings, each -> each.opening().opensMinute()))
                .param("closes", column(openings, each -> each.opening().endMinute()))
                .update();
    }

    /// Updates the rows and increments their versions. Returns false if a version is outdated or a row is retired.
    public boolean edit(List<Edit> edits) {
        ManyRows.expect(jdbc, edits.size());
        return jdbc.sql("""
                        UPDATE recycling_point p
                        SET name = new.name, second_name = new.second_name, latitude = new.latitude,
                            longitude = new.longitude, residents_only = new.residents_only, version = p.version + 1
                        FROM unnest(:ids::uuid[], :versions::int[], :names::text[], :secondNames::text[],
                                :latitudes::float8[], :longitudes::float8[], :residentsOnly::boolean[])
                                    AS new (point_id, version, name, second_name, latitude, longitude, residents_only)
                        WHERE p.point_id = new.point_id AND p.version = new.version AND retired_at IS NULL
                        """)
                        .param("ids", column(edits, Edit::pointId))
                        .param("residentsOnly", column(edits, Edit::isResidentsOnly))
                        .param("versions", column(edits, Edit::version))
                        .param("names", column(edits, Edit::name))
                        .param("secondNames", column(edits, Edit::secondName))
                        .param("latitudes", column(edits, edit -> edit.place().latitude()))
                        .param("longitudes", column(edits, edit -> edit.place().longitude()))
                        .update()
                == edits.size();
    }

    /// Like [#edit(List)], for one point and its opening hours.
    public boolean edit(Edit edit, OpeningHours hours) {
        if (!edit(List.of(edit))) {
            return false;
        }
        jdbc.sql("DELETE FROM point_opening WHERE point_id = :id")
                .param("id", edit.pointId())
                .update();
        addOpenings(openings(edit.pointId(), hours).toList());
        return true;
    }

    /// Locks the point until the transaction ends, and increments its version.
    public void touch(UUID pointId) {
        jdbc.sql("UPDATE recycling_point SET version = version + 1 WHERE point_id = :id")
                .param("id", pointId)
                .update();
    }

    public void addBins(List<Bin> bins) {
        write(
                bins,
                "INSERT INTO recycling_bin (bin_id, point_id, material, material_code, volume_litres, schedule) SELECT * FROM %s");
    }

    /// Replaces each bin's material, volume and schedule. A removed bin returns.
    public void updateBins(List<Bin> bins) {
        write(bins, """
                UPDATE recycling_bin bin SET material = new.family, material_code = new.code, volume_litres = new.litres,
                    schedule = new.schedule, removed_at = NULL
                FROM %s WHERE bin.bin_id = new.bin_id AND bin.point_id = new.point_id
                """);
    }

    private void write(List<Bin> bins, String statement) {
        ManyRows.expect(jdbc, bins.size());
        jdbc.sql(statement.formatted("""
                        unnest(:ids::uuid[], :pointIds::uuid[], :families::text[], :codes::text[], :litres::int[],
                            :schedules::text[]) AS new (bin_id, point_id, family, code, litres, schedule)"""))
                .param("ids", column(bins, Bin::id))
                .param("pointIds", column(bins, Bin::pointId))
                .param("families", column(bins, bin -> WireValues.wireValue(bin.material())))
                .param("codes", column(bins, bin -> bin.cityMaterial().code()))
                .param("litres", column(bins, Bin::volumeLitres))
                .param("schedules", column(bins, bin -> StoredSchedules.text(bin.ownSchedule())))
                .update();
    }

    /// Marks a bin as removed, and retires its device. The row stays for its readings and drop-offs.
    public void remove(Bin bin, Instant at) {
        for (String statement : List.of(
                "UPDATE recycling_bin SET removed_at = :at WHERE bin_id = :id",
                "UPDATE device SET retired_at = greatest(:at, registered_at) WHERE bin_id = :id AND retired_at IS NULL")) {
            jdbc.sql(statement).param("at", Row.utc(at)).param("id", bin.id()).update();
        }
    }

    public void retire(UUID pointId, Instant at) {
        for (String statement : List.of("""
                UPDATE recycling_point SET retired_at = :at, version = version + 1
                WHERE point_id = :id AND retired_at IS NULL
                """, """
                UPDATE device SET retired_at = :at
                WHERE retired_at IS NULL AND bin_id IN (SELECT bin_id FROM recycling_bin WHERE point_id = :id)
                """)) {
            jdbc.sql(statement).param("at", Row.utc(at)).param("id", pointId).update();
        }
    }

    public Optional<RecyclingPoint> find(UUID pointId) {
        return withDetails(jdbc.sql("SELECT * FROM recycling_point WHERE point_id = :id")
                        .param("id", pointId)
                        .query(Row.to(Points::pointRow))
                        .list())
                .stream()
                .findAny();
    }

    /// Returns the rows with these ids, keyed by id. Unknown ids are omitted.
    public Map<UUID, RecyclingPoint> find(Collection<UUID> pointIds) {
        return withDetails(jdbc.sql("SELECT * FROM recycling_point WHERE point_id = ANY (:ids)")
                        .param("ids", pointIds.toArray(UUID[]::new))
                        .query(Row.to(Points::pointRow))
                        .list())
                .stream()
                .collect(Collectors.toMap(RecyclingPoint::id, Function.identity()));
    }

    /// Lists the points that crews serve: all active ones, and retired ones that still have a job.
    public List<RecyclingPoint> listServed() {
        return withDetails(jdbc.sql("""
                        SELECT * FROM recycling_point WHERE retired_at IS NULL
                            OR point_id IN (SELECT point_id FROM recycling_job WHERE state = 'open')
                        ORDER BY point_id
                        """).query(Row.to(Points::pointRow)).list());
    }

    public boolean hasActive() {
        return jdbc.sql("SELECT EXISTS (SELECT FROM recycling_point WHERE retired_at IS NULL)")
                .query(Boolean.class)
                .single();
    }

    public Bin getBin(UUID binId) {
        return findBin(binId).orElseThrow();
    }

    /// Finds a bin, also a removed one.
    public Optional<Bin> findBin(UUID binId) {
        return Optional.ofNullable(findBins(List.of(binId)).get(binId));
    }

    /// Finds bins by id, also removed ones.
    public Map<UUID, Bin> findBins(Collection<UUID> binIds) {
        return jdbc
                .sql(SELECT_BINS + " WHERE bin_id = ANY (:ids)")
                .param("ids", binIds.toArray(UUID[]::new))
                .query(Row.to(Points::bin))
                .list()
                .stream()
                .collect(Collectors.toMap(Bin::id, Function.identity()));
    }

    /// Lists the removed bins of these points, oldest first.
    public List<Bin> listRemovedBins(Collection<UUID> pointIds) {
        return jdbc.sql(SELECT_BINS + " WHERE point_id = ANY (:ids) AND removed_at IS NOT NULL ORDER BY bin_id")
                .param("ids", pointIds.toArray(UUID[]::new))
                .query(Row.to(Points::bin))
                .list();
    }

    /// Installs a device in its bin, and retires the previous one.
    public void add(Device device) {
        jdbc.sql("SELECT FROM recycling_bin WHERE bin_id = :binId FOR UPDATE")
                .param("binId", device.binId())
                .query((_, _) -> true)
                .list();
        jdbc.sql("UPDATE device SET retired_at = :at WHERE bin_id = :binId AND retired_at IS NULL")
                .param("at", Row.utc(device.registeredAt()))
                .param("binId", device.binId())
                .update();
        Sensor sensor = device.sensor();
        jdbc.sql("""
                INSERT INTO device (
                    device_id, bin_id, registered_at, network_id, external_id, empty_millimetres, full_millimetres)
                VALUES (:id, :binId, :at, :networkId, :externalId, :empty, :full)
                """)
                .param("networkId", sensor == null ? null : sensor.networkId(), Types.OTHER)
                .param("externalId", sensor == null ? null : sensor.externalId(), Types.VARCHAR)
                .param("empty", sensor == null ? null : sensor.emptyMillimetres(), Types.INTEGER)
                .param("full", sensor == null ? null : sensor.fullMillimetres(), Types.INTEGER)
                .param("id", device.id())
                .param("binId", device.binId())
                .param("at", Row.utc(device.registeredAt()))
                .update();
    }

    /// Locks the known devices among these until the transaction ends, which serialises each device's reports. They are
    /// locked in id order to prevent deadlocks.
    public Map<UUID, Device> lockDevices(Collection<UUID> deviceIds) {
        return jdbc
                .sql("SELECT * FROM device WHERE device_id = ANY (:ids) ORDER BY device_id FOR NO KEY UPDATE")
                .param("ids", deviceIds.toArray(UUID[]::new))
                .query(Row.to(Points::device))
                .list()
                .stream()
                .collect(Collectors.toMap(Device::id, Function.identity()));
    }

    public Optional<Device> findDevice(UUID deviceId) {
        return jdbc.sql("SELECT * FROM device WHERE device_id = :id")
                .param("id", deviceId)
                .query(Row.to(Points::device))
                .optional();
    }

    /// The devices in these bins that are not retired.
    public List<Device> listDevices(Collection<UUID> binIds) {
        return jdbc.sql("SELECT * FROM device WHERE bin_id = ANY (:ids) AND retired_at IS NULL ORDER BY bin_id")
                .param("ids", binIds.toArray(UUID[]::new))
                .query(Row.to(Points::device))
                .list();
    }

    /// Retires a device, and returns it; empty if it does not exist. Retiring it again keeps the first retirement
    /// time.
    public Optional<Device> retireDevice(UUID deviceId, Instant at) {
        return jdbc.sql("""
                UPDATE device SET retired_at = coalesce(retired_at, greatest(:at, registered_at))
                WHERE device_id = :id RETURNING *
                """)
                .param("at", Row.utc(at))
                .param("id", deviceId)
                .query(Row.to(Points::device))
                .optional();
    }

    /// Finds the active sensor with this external ID in the network.
    public Optional<Device> findSensor(UUID networkId, String externalId) {
        return jdbc.sql("""
                SELECT * FROM device WHERE network_id = :networkId AND external_id = :externalId AND retired_at IS NULL
                """)
                .param("networkId", networkId)
                .param("externalId", externalId)
                .query(Row.to(Points::device))
                .optional();
    }

    /// Returns the number of sensors by network. A network without any is omitted.
    public Map<UUID, Integer> countSensors() {
        return jdbc
                .sql("""
                        SELECT network_id, count(*)::int AS sensors FROM device
                        WHERE network_id IS NOT NULL AND retired_at IS NULL GROUP BY network_id
                        """)
                .query(Row.to(row -> Map.entry(row.uuid("network_id"), row.integer("sensors"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public void retireSensors(UUID networkId, Instant at) {
        jdbc.sql("""
                UPDATE device SET retired_at = greatest(:at, registered_at)
                WHERE network_id = :networkId AND retired_at IS NULL
                """).param("at", Row.utc(at)).param("networkId", networkId).update();
    }

    /// The materials of all bins that have a device with a lock, at points that are not retired.
    public List<Material> listMaterialsWithDevice() {
        return jdbc.sql("""
                SELECT DISTINCT material FROM recycling_bin JOIN device d USING (bin_id) JOIN recycling_point p USING (point_id)
                WHERE d.retired_at IS NULL AND d.network_id IS NULL AND p.retired_at IS NULL
                """)
                .query(Row.to(row -> WireValues.constant(Material.class, row.text("material"))))
                .list();
    }

    /// Whether the bin has a device that a code can open. A sensor has no lock.
    public boolean hasLock(UUID binId) {
        return jdbc.sql("""
                SELECT EXISTS (SELECT FROM device WHERE bin_id = :binId AND retired_at IS NULL AND network_id IS NULL)
                """).param("binId", binId).query(Boolean.class).single();
    }

    private List<RecyclingPoint> withDetails(List<PointRow> pointRows) {
        UUID[] ids = pointRows.stream().map(PointRow::id).toArray(UUID[]::new);
        Map<UUID, List<Bin>> bins = jdbc
                .sql(SELECT_BINS + " WHERE point_id = ANY (:ids) AND removed_at IS NULL ORDER BY bin_id")
                .param("ids", ids)
                .query(Row.to(Points::bin))
                .list()
                .stream()
                .collect(Collectors.groupingBy(Bin::pointId));
        Map<UUID, Map<DayOfWeek, List<Opening>>> hours = jdbc
                .sql("""
                        SELECT point_id, day, lower(minutes) AS opens, upper(minutes) AS closes
                        FROM point_opening WHERE point_id = ANY (:ids) ORDER BY day, opens
                        """)
                .param("ids", ids)
                .query(Row.to(row -> new PointOpening(
                        row.uuid("point_id"),
                        DayOfWeek.of(row.integer("day")),
                        StoredOpenings.of(row.integer("opens"), row.integer("closes")))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        PointOpening::pointId,
                        Collectors.groupingBy(
                                PointOpening::day, Collectors.mapping(PointOpening::opening, Collectors.toList()))));
        return pointRows.stream()
                .map(pointRow -> new RecyclingPoint(
                        pointRow.id(),
                        pointRow.names(),
                        pointRow.place(),
                        bins.getOrDefault(pointRow.id(), List.of()),
                        new OpeningHours(hours.getOrDefault(pointRow.id(), Map.of()), Map.of()),
                        pointRow.isResidentsOnly(),
                        pointRow.registeredAt(),
                        pointRow.version(),
                        pointRow.retiredAt()))
                .toList();
    }

    private static PointRow pointRow(Row row) throws SQLException {
        return new PointRow(
                row.uuid("point_id"),
                row.names(),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                row.flag("residents_only"),
                row.instant("registered_at"),
                row.integer("version"),
                row.findInstant("retired_at").orElse(null));
    }

    private static Device device(Row row) throws SQLException {
        UUID networkId = row.findUuid("network_id").orElse(null);
        return new Device(
                row.uuid("device_id"),
                row.uuid("bin_id"),
                row.instant("registered_at"),
                row.findInstant("retired_at").orElse(null),
                networkId == null
                        ? null
                        : new Sensor(
                                networkId,
                                row.text("external_id"),
                                row.findInteger("empty_millimetres").orElse(null),
                                row.findInteger("full_millimetres").orElse(null)));
    }

    private static Bin bin(Row row) throws SQLException {
        return new Bin(
                row.uuid("bin_id"),
                row.uuid("point_id"),
                Materials.material(row),
                row.integer("volume_litres"),
                row.findText("schedule").map(StoredSchedules::schedule).orElse(null));
    }
}
