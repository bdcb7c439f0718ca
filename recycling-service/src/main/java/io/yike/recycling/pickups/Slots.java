package io.yike.recycling.pickups;

import io.yike.kit.jdbc.Row;
import io.yike.recycling.pickups.domain.Slot;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores pickup slots. The database counts the places taken, and enforces the capacity.
@Repository
public class Slots {

    /// The most upcoming slots that the API lists. Quotes and the setup check cover the same slots.
    public static final int MAX_LISTED = 200;

    private final JdbcClient jdbc;

    Slots(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(Slot slot) {
        jdbc.sql("""
                INSERT INTO pickup_slot (slot_id, starts_at, ends_at, capacity) VALUES (:id, :start, :end, :capacity)
                """)
                .param("id", slot.id())
                .param("start", Row.utc(slot.start()))
                .param("end", Row.utc(slot.end()))
                .param("capacity", slot.capacity())
                .update();
    }

    public Optional<Slot> find(UUID slotId) {
        return jdbc.sql("SELECT * FROM pickup_slot WHERE slot_id = :id")
                .param("id", slotId)
                .query(Row.to(Slots::slot))
                .optional();
    }

    /// Returns the slots with these ids, earliest first.
    List<Slot> findAll(List<UUID> slotIds) {
        return jdbc.sql("SELECT * FROM pickup_slot WHERE slot_id = ANY (:ids) ORDER BY starts_at, slot_id")
                .param("ids", slotIds.toArray(UUID[]::new))
                .query(Row.to(Slots::slot))
                .list();
    }

    /// Finds the row by id and locks it until the transaction ends.
    public Optional<Slot> findLocked(UUID slotId) {
        return jdbc.sql("SELECT * FROM pickup_slot WHERE slot_id = :id FOR UPDATE")
                .param("id", slotId)
                .query(Row.to(Slots::slot))
                .optional();
    }

    public void close(UUID slotId, Instant at) {
        jdbc.sql("UPDATE pickup_slot SET closed_at = coalesce(closed_at, :at) WHERE slot_id = :id")
                .param("at", Row.utc(at))
                .param("id", slotId)
                .update();
    }

    /// Reopens a closed slot. Does nothing to an open one.
    public void reopen(UUID slotId) {
        jdbc.sql("UPDATE pickup_slot SET closed_at = NULL, closed_for_holiday = false WHERE slot_id = :id")
                .param("id", slotId)
                .update();
    }

    /// Closes a slot until its holiday is removed.
    void closeForHoliday(UUID slotId, Instant at) {
        jdbc.sql("""
                UPDATE pickup_slot SET closed_at = coalesce(closed_at, :at), closed_for_holiday = true
                WHERE slot_id = :id
                """).param("at", Row.utc(at)).param("id", slotId).update();
    }

    void reopenAfterHoliday(UUID slotId) {
        jdbc.sql("""
                UPDATE pickup_slot SET closed_at = NULL, closed_for_holiday = false
                WHERE slot_id = :id AND closed_for_holiday
                """).param("id", slotId).update();
    }

    /// Whether the slots follow the city's holidays.
    boolean followHolidays() {
        return jdbc.sql("SELECT slots_follow FROM city_holidays")
                .query(Boolean.class)
                .single();
    }

    /// Saves the choice.
    ///
    /// @return false if it has not changed
    boolean setFollowHolidays(boolean follow) {
        return jdbc.sql("UPDATE city_holidays SET slots_follow = :follow WHERE slots_follow <> :follow")
                        .param("follow", follow)
                        .update()
                > 0;
    }

    public void setCapacity(UUID slotId, int capacity) {
        jdbc.sql("UPDATE pickup_slot SET capacity = :capacity WHERE slot_id = :id")
                .param("capacity", capacity)
                .param("id", slotId)
                .update();
    }

    /// Raises the capacity of a full slot by one.
    void makeRoom(UUID slotId) {
        jdbc.sql("UPDATE pickup_slot SET capacity = capacity + 1 WHERE slot_id = :id AND taken = capacity")
                .param("id", slotId)
                .update();
    }

    /// Lists the slots that start in a period, open or closed, soonest first.
    List<Slot> listStarting(Instant from, Instant until) {
        return jdbc.sql(
                        "SELECT * FROM pickup_slot WHERE starts_at >= :from AND starts_at < :until ORDER BY starts_at, slot_id")
                .param("from", Row.utc(from))
                .param("until", Row.utc(until))
                .query(Row.to(Slots::slot))
                .list();
    }

    /// Serializes weekly patterns and cancellations until the transaction ends, so that two requests cannot open a slot
    /// twice. A unique index cannot do this: single slots with equal times are allowed.
    public void lockSchedule() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.slots'))")
                .query((_, _) -> true)
                .list();
    }

    /// Whether a slot, open or closed, has exactly these times.
    public boolean exists(Instant start, Instant end) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM pickup_slot WHERE starts_at = :start AND ends_at = :end)")
                .param("start", Row.utc(start))
                .param("end", Row.utc(end))
                .query(Boolean.class)
                .single();
    }

    /// Lists the slots that start after the given time, soonest first.
    public List<Slot> listAfter(Instant after, int limit) {
        return jdbc.sql("SELECT * FROM pickup_slot WHERE starts_at > :then ORDER BY starts_at, slot_id LIMIT :limit")
                .param("then", Row.utc(after))
                .param("limit", limit)
                .query(Row.to(Slots::slot))
                .list();
    }

    /// Lists the open slots with free places that start after the given time, soonest first.
    public List<Slot> listFreeAfter(Instant after, int limit) {
        return jdbc.sql("""
                SELECT * FROM pickup_slot WHERE starts_at > :then AND closed_at IS NULL AND taken < capacity
                ORDER BY starts_at, slot_id LIMIT :limit
                """)
                .param("then", Row.utc(after))
                .param("limit", limit)
                .query(Row.to(Slots::slot))
                .list();
    }

    private static Slot slot(Row row) throws SQLException {
        return new Slot(
                row.uuid("slot_id"),
                row.instant("starts_at"),
                row.instant("ends_at"),
                row.integer("capacity"),
                row.integer("taken"),
                row.findInstant("closed_at").isPresent());
    }
}
