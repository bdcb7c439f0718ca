package io.yike.dispatch.couriers;

import io.yike.dispatch.couriers.domain.Courier;
import io.yike.dispatch.couriers.domain.Equipment;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.dispatch.couriers.domain.VehicleKind;
import io.yike.dispatch.wire.Wire;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores couriers and their delivery slots. The database enforces that a courier has at most as many deliveries as
/// their capacity, and a delivery at most one courier.
@Repository
public class Couriers {

    /// After this long without contact, the courier has probably forgotten to end the shift.
    private static final Duration FORGOTTEN_SHIFT = Duration.ofHours(8);

    /// The SQL condition for a shift that has started, and is neither past its planned end nor forgotten.
    private static final String ON_DUTY = """
            shift_started_at IS NOT NULL AND (shift_ends_at IS NULL OR shift_ends_at > :now)
            AND last_heard_at > :heardSince""";

    private static final String SELECT_ON_DUTY = """
            SELECT *, (SELECT count(delivery_id)::integer FROM courier_slot
                       WHERE courier_slot.courier_id = courier.courier_id) AS taken
            FROM courier JOIN courier_position USING (courier_id)
            WHERE\s""" + ON_DUTY;

    private static final String OF_RETIRED_FLEET =
            "EXISTS (SELECT FROM fleet_standing AS fleet WHERE fleet.fleet_id = courier.fleet_id AND fleet.retired)";

    private final JdbcClient jdbc;
    private final PerCourierThrottle contactThrottle = new PerCourierThrottle();
    private final Map<UUID, Employment> employments = new ConcurrentHashMap<>();

    Couriers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(Courier courier) {
        jdbc.sql("""
                INSERT INTO courier (courier_id, name, phone, fleet_id, capacity, vehicle, cool_box, registered_at)
                VALUES (:id, :name, :phone, :fleetId, :capacity, :vehicle, :coolBox, :registeredAt)
                """)
                .param("id", courier.id())
                .param("name", courier.name())
                .param("phone", courier.phone())
                .param("fleetId", courier.fleetId())
                .param("capacity", courier.capacity())
                .param("vehicle", WireValues.wireValueOrNull(courier.equipment().vehicle()))
                .param("coolBox", courier.equipment().coolBox())
                .param("registeredAt", Row.utc(courier.registeredAt()))
                .update();
        addSlots(courier.id(), courier.capacity());
    }

    /// Adds the missing slots up to the capacity. Surplus slots stay, because they may hold a delivery.
    private void addSlots(UUID courierId, int capacity) {
        jdbc.sql("""
                INSERT INTO courier_slot (courier_id, slot) SELECT :id, n FROM generate_series(1, :capacity) AS n
                ON CONFLICT DO NOTHING
                """).param("id", courierId).param("capacity", capacity).update();
    }

    /// Saves the courier's profile, in the caller's transaction.
    ///
    /// @param edited the profile, with the version on which the edit is based
    /// @return the saved courier; empty if that version is outdated
    public Optional<Courier> edit(Courier edited) {
        Optional<Courier> savedCourier = jdbc.sql("""
                UPDATE courier SET name = :name, phone = :phone, capacity = :capacity, vehicle = :vehicle,
                    cool_box = :coolBox, retired = :retired, version = version + 1
                WHERE courier_id = :id AND version = :version
                RETURNING *
                """)
                .param("name", edited.name())
                .param("phone", edited.phone())
                .param("capacity", edited.capacity())
                .param("vehicle", WireValues.wireValueOrNull(edited.equipment().vehicle()))
                .param("coolBox", edited.equipment().coolBox())
                .param("retired", edited.retired())
                .param("id", edited.id())
                .param("version", edited.version())
                .query(Row.to(Couriers::courier))
                .optional();
        savedCourier.ifPresent(courier -> addSlots(courier.id(), courier.capacity()));
        return savedCourier;
    }

    public Optional<Courier> find(UUID courierId) {
        return jdbc.sql("SELECT * FROM courier WHERE courier_id = :id")
                .param("id", courierId)
                .query(Row.to(Couriers::courier))
                .optional();
    }

    /// Returns the names of these couriers by id.
    public Map<UUID, String> names(Collection<UUID> courierIds) {
        return jdbc
                .sql("SELECT courier_id, name FROM courier WHERE courier_id = ANY (:ids)")
                .param("ids", courierIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("courier_id"), row.text("name"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns the courier with their fleet. The result is cached, because the fleet never changes.
    /// Placeholders are not cached, because each is used only once.
    public Optional<Employment> findEmployment(UUID courierId) {
        Employment cached = employments.get(courierId);
        if (cached != null) {
            return Optional.of(cached);
        }
        Optional<Employment> found = jdbc.sql("SELECT fleet_id, store_id FROM courier WHERE courier_id = :id")
                .param("id", courierId)
                .query(Row.to(row -> new Employment(
                        courierId,
                        row.findUuid("fleet_id").orElse(null),
                        row.findUuid("store_id").orElse(null))))
                .optional();
        found.filter(employment -> employment.storeId() == null)
                .ifPresent(employment -> employments.put(courierId, employment));
        return found;
    }

    /// Like [#find], but locks the courier until the transaction ends.
    public Optional<Courier> findLocked(UUID courierId) {
        return jdbc.sql("SELECT * FROM courier WHERE courier_id = :id FOR UPDATE")
                .param("id", courierId)
                .query(Row.to(Couriers::courier))
                .optional();
    }

    /// Saves the courier's shift and the time of their last contact.
    public void save(Courier courier) {
        jdbc.sql("""
                UPDATE courier SET shift_started_at = :shiftStartedAt, shift_ends_at = :shiftEndsAt,
                    last_heard_at = :lastContactAt
                WHERE courier_id = :id
                """)
                .param("shiftStartedAt", WireValues.timeOrNull(courier.shiftStartedAt()))
                .param("shiftEndsAt", WireValues.timeOrNull(courier.shiftEndsAt()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("lastContactAt", WireValues.timeOrNull(courier.lastContactAt()))
                .param("id", courier.id())
                .update();
        contactThrottle.reset(courier.id());
    }

    /// Records a contact with the courier. The time is written only every few seconds.
    ///
    /// @return whether the courier is on shift, or was at the last write
    public boolean recordContact(UUID courierId, Instant at) {
        if (!contactThrottle.isDue(courierId, at)) {
            return true;
        }
        boolean onShift =
                jdbc.sql("""
                UPDATE courier SET last_heard_at = greatest(last_heard_at, :at)
                WHERE courier_id = :id AND shift_started_at IS NOT NULL
                """).param("id", courierId).param("at", Row.utc(at)).update() == 1;
        if (onShift) {
            contactThrottle.markDone(courierId, at);
        }
        return onShift;
    }

    /// Returns one page of the matching rows, newest first.
    public List<Courier> list(Filter filter, @Nullable Cursor after, int limit) {
        Set<UUID> ids = filter.ids();
        return jdbc.sql("""
                SELECT * FROM courier
                WHERE (:all OR courier_id = ANY (:ids) OR fleet_id = ANY (:fleets))
                  AND (:fleetId::uuid IS NULL OR fleet_id = :fleetId)
                  AND (:onShift::boolean IS NULL OR (shift_started_at IS NOT NULL) = :onShift)
                  AND retired = :retired AND store_id IS NULL
                  AND (:afterId::uuid IS NULL OR (registered_at, courier_id) < (:afterAt, :afterId))
                ORDER BY registered_at DESC, courier_id DESC
                LIMIT :limit
                """)
                .param("all", ids == null)
                .param("ids", ids == null ? new UUID[0] : ids.toArray(UUID[]::new))
                .param("fleets", filter.fleets().toArray(UUID[]::new))
                .param("fleetId", filter.fleetId())
                .param("onShift", filter.onShift())
                .param("retired", filter.retired())
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("limit", limit)
                .query(Row.to(Couriers::courier))
                .list();
    }

    /// Returns a fleet's couriers, including retired ones.
    ///
    /// @param fleetId null for the independent couriers
    public List<Courier> listOfFleet(@Nullable UUID fleetId) {
        return jdbc.sql("SELECT * FROM courier WHERE fleet_id IS NOT DISTINCT FROM :fleetId::uuid AND store_id IS NULL")
                .param("fleetId", fleetId)
                .query(Row.to(Couriers::courier))
                .list();
    }

    /// Returns those of the numbers that a fleet's active couriers have.
    Set<String> findPhonesInFleets(Set<String> phones) {
        return Set.copyOf(jdbc.sql(
                        "SELECT phone FROM courier WHERE fleet_id IS NOT NULL AND NOT retired AND phone = ANY (:phones)")
                .param("phones", phones.toArray(String[]::new))
                .query(Row.to(row -> row.text("phone")))
                .list());
    }

    public List<Courier> listOnShift() {
        return jdbc.sql("SELECT * FROM courier WHERE shift_started_at IS NOT NULL ORDER BY courier_id")
                .query(Row.to(Couriers::courier))
                .list();
    }

    public boolean isOfRetiredFleet(UUID courierId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM courier WHERE courier_id = :id AND " + OF_RETIRED_FLEET + ")")
                .param("id", courierId)
                .query(Boolean.class)
                .single();
    }

    /// Whether any courier is registered, and neither they nor their fleet is retired. A store's own staff do not
    /// count.
    public boolean hasAny() {
        return jdbc.sql("SELECT EXISTS (SELECT FROM courier WHERE NOT retired AND store_id IS NULL AND NOT "
                        + OF_RETIRED_FLEET + ")")
                .query(Boolean.class)
                .single();
    }

    /// Counts the couriers who are on duty, with or without a recent position.
    public int countOnDuty(Instant now) {
        return jdbc.sql("SELECT count(*) FROM courier WHERE " + ON_DUTY)
                .params(onDutyAt(now))
                .query(Integer.class)
                .single();
    }

    /// Lists the couriers on duty who were last seen within about that distance, nearest first.
    public List<OnDuty> listOnDutyNear(Coordinate point, double metres, Instant now, int limit) {
        return jdbc.sql(SELECT_ON_DUTY + """
                 AND abs(latitude - :latitude) <= :degrees
                AND abs(longitude - :longitude) * cos(radians(:latitude)) <= :degrees
                ORDER BY (latitude - :latitude) ^ 2 + ((longitude - :longitude) * cos(radians(:latitude))) ^ 2, courier_id
                LIMIT :limit
                """)
                .param("limit", limit)
                .params(onDutyAt(now))
                .params(Wire.square(point, metres))
                .query(Row.to(Couriers::onDuty))
                .list();
    }

    /// Returns the courier if they are on duty and have ever reported a position.
    public Optional<OnDuty> findOnDuty(UUID courierId, Instant now) {
        return jdbc.sql(SELECT_ON_DUTY + " AND courier_id = :id")
                .params(onDutyAt(now))
                .param("id", courierId)
                .query(Row.to(Couriers::onDuty))
                .optional();
    }

    private static OnDuty onDuty(Row row) throws SQLException {
        return new OnDuty(
                courier(row), new Position(Wire.coordinate(row, ""), row.instant("at")), row.integer("taken"));
    }

    private static Map<String, Object> onDutyAt(Instant now) {
        return Map.of("now", Row.utc(now), "heardSince", Row.utc(now.minus(FORGOTTEN_SHIFT)));
    }

    /// Returns the number of occupied slots by courier. A courier with none may be absent.
    public Map<UUID, Integer> takenSlots(Collection<UUID> courierIds) {
        Map<UUID, Integer> takenSlotsByCourier = new HashMap<>();
        jdbc.sql("""
                SELECT courier_id, count(delivery_id)::integer AS taken FROM courier_slot
                WHERE courier_id = ANY (:ids)
                GROUP BY courier_id
                """)
                .param("ids", courierIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("courier_id"), row.integer("taken"))))
                .list()
                .forEach(entry -> takenSlotsByCourier.put(entry.getKey(), entry.getValue()));
        return takenSlotsByCourier;
    }

    /// Claims a free slot of a courier who is on shift, in the caller's transaction. Other claims for the same courier
    /// wait until it ends.
    ///
    /// @param maxSlot the highest slot that may be claimed, even if the courier has more
    /// @return false if no slot is free, or the delivery already occupies one
    public boolean claimSlot(UUID courierId, UUID deliveryId, int maxSlot) {
        // Locking the courier's row blocks a concurrent end of the shift, and makes another claim wait until
        // this one commits.
        return jdbc.sql("""
                WITH at_work AS MATERIALIZED (
                    SELECT courier_id, capacity FROM courier
                    WHERE courier_id = :courierId AND shift_started_at IS NOT NULL
                    FOR NO KEY UPDATE
                ), unused AS MATERIALIZED (
                    SELECT courier_id, slot FROM courier_slot
                    WHERE courier_id IN (SELECT courier_id FROM at_work) AND delivery_id IS NULL
                      AND slot <= least(:most, (SELECT capacity FROM at_work))
                    ORDER BY slot
                    LIMIT 1
                    FOR UPDATE SKIP LOCKED
                )
                UPDATE courier_slot SET delivery_id = :deliveryId
                FROM unused
                WHERE courier_slot.courier_id = unused.courier_id AND courier_slot.slot = unused.slot
                  AND NOT EXISTS (SELECT FROM courier_slot AS held WHERE held.delivery_id = :deliveryId)
                """)
                        .param("courierId", courierId)
                        .param("deliveryId", deliveryId)
                        .param("most", maxSlot)
                        .update()
                == 1;
    }

    /// Returns the deliveries in the courier's slots, whether assigned or only offered.
    public Set<UUID> heldBy(UUID courierId) {
        return Set.copyOf(jdbc.sql("""
                SELECT delivery_id FROM courier_slot WHERE courier_id = :courierId AND delivery_id IS NOT NULL
                """)
                .param("courierId", courierId)
                .query(Row.to(row -> row.uuid("delivery_id")))
                .list());
    }

    /// Frees the delivery's slot, if it has one.
    public void freeSlot(UUID deliveryId) {
        jdbc.sql("UPDATE courier_slot SET delivery_id = NULL WHERE delivery_id = :deliveryId")
                .param("deliveryId", deliveryId)
                .update();
    }

    private static Courier courier(Row row) throws SQLException {
        return new Courier(
                row.uuid("courier_id"),
                row.text("name"),
                row.findText("phone").orElse(null),
                row.findUuid("fleet_id").orElse(null),
                row.integer("capacity"),
                new Equipment(
                        WireValues.constantOrNull(
                                VehicleKind.class, row.findText("vehicle").orElse(null)),
                        row.flag("cool_box")),
                row.instant("registered_at"),
                row.findInstant("shift_started_at").orElse(null),
                row.findInstant("shift_ends_at").orElse(null),
                row.findInstant("last_heard_at").orElse(null),
                row.flag("retired"),
                row.number("version"));
    }

    /// A courier and their fleet; `fleetId` is null for an independent courier.
    ///
    /// @param storeId the store that a placeholder stands for; null for a courier
    public record Employment(
            UUID courierId,
            @Nullable UUID fleetId,
            @Nullable UUID storeId) {}

    /// A courier on duty.
    ///
    /// @param position the last known position, which may be stale
    /// @param takenSlots the number of their deliveries, including an offered one
    public record OnDuty(Courier courier, Position position, int takenSlots) {}

    /// Selects the couriers to list.
    ///
    /// @param ids only these couriers, and those of `fleets`; null for all
    public record Filter(
            @Nullable Set<UUID> ids,
            Set<UUID> fleets,
            @Nullable UUID fleetId,
            @Nullable Boolean onShift,
            boolean retired) {}
}
