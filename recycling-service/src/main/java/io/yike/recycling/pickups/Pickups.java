package io.yike.recycling.pickups;

import io.yike.kit.event.Outbox;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.pickups.domain.Payment;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupEvent;
import io.yike.recycling.pickups.domain.PickupState;
import java.sql.Types;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores pickups together with their outbox events.
@Repository
public class Pickups {

    private static final String SELECT_ALL =
            "SELECT p.*, array_to_string(p.photo_ids, ',') AS photo_words, s.starts_at, s.ends_at"
                    + " FROM pickup p JOIN pickup_slot s USING (slot_id)";

    private final JdbcClient jdbc;
    private final Outbox outbox;

    Pickups(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    private record PickupLine(UUID pickupId, Line line) {}

    /// Inserts a pickup that is held or booked.
    public void add(Pickup pickup) {
        jdbc.sql("""
                INSERT INTO pickup (
                    pickup_id, resident_id, latitude, longitude, address, contact, photo_ids, note, floor, lift, stands,
                    assisted, slot_id, price, credit, currency, state, held_until, created_at, sequence, phone,
                    payment, moved_by_city_at, replaces_id)
                VALUES (
                    :id, :residentId, :latitude, :longitude, :address, :contact, :photoIds, :note, :floor, :lift, :stands,
                    :assisted, :slotId, :price, :credit, :currency, :state, :heldUntil, :createdAt, :sequence, :phone,
                    :payment, :movedAt, :replacesId)
                """)
                .param("id", pickup.id())
                .param("residentId", pickup.residentId())
                .param("latitude", pickup.place().latitude())
                .param("longitude", pickup.place().longitude())
                .param("address", pickup.addressDetails().address(), Types.VARCHAR)
                .param("contact", pickup.addressDetails().contact(), Types.VARCHAR)
                .param("phone", pickup.addressDetails().phone(), Types.VARCHAR)
                .param("photoIds", pickup.addressDetails().photoIds().toArray(UUID[]::new))
                .param("note", pickup.itemLocation().note(), Types.VARCHAR)
                .param("floor", pickup.itemLocation().floor())
                .param("lift", pickup.itemLocation().lift())
                .param("stands", WireValues.wireValue(pickup.itemLocation().where()))
                .param("assisted", pickup.itemLocation().assisted())
                .param("slotId", pickup.slotId())
                .param("price", pickup.price().amount())
                .param("credit", pickup.credit().amount())
                .param("currency", pickup.price().currency())
                .param("state", pickup.state().code())
                .param("heldUntil", utc(heldUntil(pickup.state())), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("createdAt", Row.utc(pickup.createdAt()))
                .param("payment", pickup.payment().map(WireValues::wireValue).orElse(null), Types.VARCHAR)
                .param("movedAt", utc(pickup.deviations().movedByCityAt()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("replacesId", pickup.deviations().replacesId(), Types.OTHER)
                .param("sequence", pickup.sequence())
                .update();
        addLines(pickup);
    }

    private void addLines(Pickup pickup) {
        for (Line line : pickup.lines()) {
            jdbc.sql("""
                    INSERT INTO pickup_line (
                        pickup_id, line, code, name, kind, condition, quantity, litres, weight_grams, two_persons, price,
                        credit, photos, refused, second_name, picture, split_from, description)
                    VALUES (
                        :pickupId, :line, :code, :name, :kind, :condition, :quantity, :litres, :grams, :twoPersons,
                        :price, :credit, :photos, :refused, :secondName, :picture, :splitFrom, :description)
                    """)
                    .param("pickupId", pickup.id())
                    .param("line", line.number())
                    .param("code", line.code())
                    .param("name", line.name())
                    .param("secondName", line.secondName(), Types.VARCHAR)
                    .param("picture", line.picture(), Types.VARCHAR)
                    .param("description", line.description(), Types.VARCHAR)
                    .param("kind", WireValues.wireValue(line.kind()))
                    .param("condition", WireValues.wireValue(line.condition()))
                    .param("quantity", line.quantity())
                    .param("litres", line.litres())
                    .param("grams", line.grams())
                    .param("twoPersons", line.twoPersons())
                    .param("price", line.price().amount())
                    .param("credit", line.credit().amount())
                    .param("photos", line.photos().toArray(String[]::new))
                    .param("refused", line.refused(), Types.VARCHAR)
                    .param("splitFrom", line.splitFrom(), Types.INTEGER)
                    .update();
        }
    }

    /// Saves a pickup and publishes the event.
    public void save(Pickup pickup, PickupEvent event, Instant at) {
        Pickup updated = pickup.withNextSequence();
        save(updated);
        if (changesLines(event)) {
            jdbc.sql("DELETE FROM pickup_line WHERE pickup_id = :id")
                    .param("id", updated.id())
                    .update();
            addLines(updated);
        }
        outbox.append(PickupEventMapper.of(updated, event, at));
    }

    /// Whether the event changes the pickup's items or marks some as refused.
    private static boolean changesLines(PickupEvent event) {
        return event instanceof PickupEvent.Changed
                || event instanceof PickupEvent.Collected
                || event instanceof PickupEvent.Corrected
                || event instanceof PickupEvent.NotCollected;
    }

    /// Saves a pickup without an event, and leaves its lines unchanged.
    public void save(Pickup pickup) {
        jdbc.sql("""
                UPDATE pickup SET address = :address, contact = :contact, photo_ids = :photoIds, floor = :floor, lift = :lift,
                    stands = :stands, assisted = :assisted, note = :note, slot_id = :slotId, price = :price, credit = :credit, payment = :payment, state = :state,
                    reason = :reason, held_until = :heldUntil, missed_at = :missedAt, ended_at = :endedAt,
                    sequence = :sequence, phone = :phone, latitude = :latitude, longitude = :longitude,
                    surcharge = :surcharge, moved_by_city_at = :movedAt
                WHERE pickup_id = :id
                """)
                .param("address", pickup.addressDetails().address(), Types.VARCHAR)
                .param("contact", pickup.addressDetails().contact(), Types.VARCHAR)
                .param("phone", pickup.addressDetails().phone(), Types.VARCHAR)
                .param("photoIds", pickup.addressDetails().photoIds().toArray(UUID[]::new))
                .param("floor", pickup.itemLocation().floor())
                .param("lift", pickup.itemLocation().lift())
                .param("stands", WireValues.wireValue(pickup.itemLocation().where()))
                .param("assisted", pickup.itemLocation().assisted())
                .param("note", pickup.itemLocation().note(), Types.VARCHAR)
                .param("slotId", pickup.slotId())
                .param("latitude", pickup.place().latitude())
                .param("longitude", pickup.place().longitude())
                .param("surcharge", pickup.deviations().surcharge().amount())
                .param("movedAt", utc(pickup.deviations().movedByCityAt()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param(
                        "price",
                        pickup.price().minus(pickup.deviations().surcharge()).amount())
                .param("credit", pickup.credit().amount())
                .param("payment", pickup.payment().map(WireValues::wireValue).orElse(null), Types.VARCHAR)
                .param("state", pickup.state().code())
                .param("reason", reason(pickup.state()), Types.VARCHAR)
                .param("heldUntil", utc(heldUntil(pickup.state())), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("missedAt", utc(missedAt(pickup.state())), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("endedAt", utc(pickup.state().endedAt()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("sequence", pickup.sequence())
                .param("id", pickup.id())
                .update();
    }

    private static java.time.@Nullable OffsetDateTime utc(@Nullable Instant instant) {
        return instant == null ? null : Row.utc(instant);
    }

    private static @Nullable Instant heldUntil(PickupState state) {
        return state instanceof PickupState.Held(Instant until) ? until : null;
    }

    private static @Nullable Instant missedAt(PickupState state) {
        return state instanceof PickupState.Missed(Payment _, Instant at) ? at : null;
    }

    private static @Nullable String reason(PickupState state) {
        return switch (state) {
            case PickupState.NotCollected(Payment _, PickupState.NotCollectedReason reason, Instant _) ->
                WireValues.wireValue(reason);
            case PickupState.Cancelled(Payment _, PickupState.Cancellation why, Instant _) -> storedReason(why);
            case PickupState.Held _,
                    PickupState.Booked _,
                    PickupState.Missed _,
                    PickupState.Collected _,
                    PickupState.Expired _ -> null;
        };
    }

    /// Returns the stored value of a cancellation reason; null for a requested cancellation.
    private static @Nullable String storedReason(PickupState.Cancellation why) {
        return switch (why) {
            case ASKED -> null;
            case PAYMENT_REFUSED -> WireValues.wireValue(why);
        };
    }

    public Optional<Pickup> find(UUID pickupId) {
        return withDetails(jdbc.sql(SELECT_ALL + " WHERE pickup_id = :id")
                        .param("id", pickupId)
                        .query(Row.to(PickupRows::pickup))
                        .list())
                .stream()
                .findAny();
    }

    /// Returns the rows with these ids, keyed by id. Unknown ids are omitted.
    public Map<UUID, Pickup> find(Collection<UUID> pickupIds) {
        return withDetails(jdbc.sql(SELECT_ALL + " WHERE pickup_id = ANY (:ids)")
                        .param("ids", pickupIds.toArray(UUID[]::new))
                        .query(Row.to(PickupRows::pickup))
                        .list())
                .stream()
                .collect(Collectors.toMap(Pickup::id, Function.identity()));
    }

    /// Finds the row by id and locks it until the transaction ends.
    public Optional<Pickup> findLocked(UUID pickupId) {
        jdbc.sql("SELECT FROM pickup WHERE pickup_id = :id FOR UPDATE")
                .param("id", pickupId)
                .query((_, _) -> true)
                .list();
        return find(pickupId);
    }

    /// Lists the slots' pickups that have not ended, soonest first.
    ///
    /// @param locks whether to lock them until the transaction ends
    List<Pickup> listActiveIn(Collection<UUID> slotIds, boolean locks) {
        UUID[] ids = slotIds.toArray(UUID[]::new);
        if (locks) {
            jdbc.sql("SELECT FROM pickup WHERE slot_id = ANY (:ids) AND ended_at IS NULL ORDER BY pickup_id FOR UPDATE")
                    .param("ids", ids)
                    .query((_, _) -> true)
                    .list();
        }
        return withDetails(
                jdbc.sql(SELECT_ALL + " WHERE slot_id = ANY (:ids) AND ended_at IS NULL ORDER BY starts_at, created_at")
                        .param("ids", ids)
                        .query(Row.to(PickupRows::pickup))
                        .list());
    }

    /// Lists the pickups that wait for a crew, soonest first.
    public List<Pickup> listAwaitingCrew() {
        return withDetails(jdbc.sql(SELECT_ALL + " WHERE state IN ('booked', 'missed') ORDER BY starts_at, created_at")
                .query(Row.to(PickupRows::pickup))
                .list());
    }

    /// Lists the pickups whose phone number, contact or address contains the text, newest first. Only pickups within
    /// the retention period have these, which limits the scan.
    public List<Pickup> search(String text, int limit) {
        // A number may be typed with spaces, and with a trunk prefix that E.164 lacks.
        String digits = text.matches("[0-9+() -]+") ? text.replaceAll("\\D", "").replaceFirst("^0+", "") : "";
        return withDetails(jdbc.sql(SELECT_ALL + """
                 WHERE NOT forgotten AND state <> 'expired'
                  AND (strpos(lower(contact COLLATE pg_c_utf8), lower(:text COLLATE pg_c_utf8)) > 0
                       OR strpos(lower(address COLLATE pg_c_utf8), lower(:text COLLATE pg_c_utf8)) > 0
                       OR (length(:digits) >= 4 AND strpos(phone, :digits) > 0))
                ORDER BY created_at DESC, pickup_id DESC
                LIMIT :limit
                """)
                .param("text", text)
                .param("digits", digits)
                .param("limit", limit)
                .query(Row.to(PickupRows::pickup))
                .list());
    }

    /// The records that belong to a pickup.
    ///
    /// @param replacedById the later pickup that collects its items
    /// @param crewId the crew that has it on its route, or visited it
    public record Links(
            @Nullable UUID replacedById, @Nullable UUID crewId) {}

    public Links links(UUID pickupId) {
        return Objects.requireNonNull(links(List.of(pickupId)).get(pickupId));
    }

    /// Returns the links by pickup id.
    public Map<UUID, Links> links(Collection<UUID> pickupIds) {
        return jdbc
                .sql("""
                SELECT id,
                    (SELECT pickup_id FROM pickup WHERE replaces_id = id) AS replaced_by,
                    (SELECT crew_id FROM recycling_job JOIN stop USING (job_id)
                     WHERE pickup_id = id AND stop.state <> 'dropped' ORDER BY planned_at DESC LIMIT 1) AS crew_id
                FROM unnest(:ids::uuid[]) AS id
                """)
                .param("ids", pickupIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(
                        row.uuid("id"),
                        new Links(
                                row.findUuid("replaced_by").orElse(null),
                                row.findUuid("crew_id").orElse(null)))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Whether the pickup's address and exact location have been erased.
    boolean isErased(UUID pickupId) {
        return jdbc.sql("SELECT forgotten FROM pickup WHERE pickup_id = :id")
                .param("id", pickupId)
                .query(Boolean.class)
                .single();
    }

    /// Has the pickup planned again. Stops are locked before pickups, so the caller cannot drop the
    /// stop itself.
    void markForReplanning(UUID pickupId) {
        jdbc.sql("UPDATE pickup SET needs_replanning = true WHERE pickup_id = :id")
                .param("id", pickupId)
                .update();
    }

    /// Counts the resident's pickups that have not ended.
    public int countActive(UUID residentId) {
        return jdbc.sql("SELECT count(*) FROM pickup WHERE resident_id = :id AND ended_at IS NULL")
                .param("id", residentId)
                .query(Integer.class)
                .single();
    }

    /// Lists pickups, newest first.
    ///
    /// @param residents the residents whose pickups to list; null for all
    /// @param state the state to filter by; null for all
    /// @param isOpen whether to list those that have not ended, or those that have; null for both
    /// @param paymentState the state of the provider payment, which is `releasing` while a refund is owed; null
    ///     for all
    /// @param from the earliest start of the slot; null for no limit
    /// @param until the time before which the slot starts; null for no limit
    public List<Pickup> list(
            @Nullable Set<UUID> residents,
            @Nullable String state,
            @Nullable Boolean isOpen,
            @Nullable String paymentState,
            @Nullable Instant from,
            @Nullable Instant until,
            @Nullable Cursor after,
            int limit) {
        return withDetails(jdbc.sql(SELECT_ALL + """
                 WHERE (:everybody OR resident_id = ANY (:residents))
                  AND (:state::text IS NULL OR state = :state)
                  AND (:isOpen::boolean IS NULL OR :isOpen = (state IN ('held', 'booked', 'missed')))
                  AND (:from::timestamptz IS NULL OR s.starts_at >= :from)
                  AND (:until::timestamptz IS NULL OR s.starts_at < :until)
                  AND (:paymentState::text IS NULL
                    OR pickup_id IN (
                      SELECT pickup_id FROM payment p
                      WHERE p.state = :paymentState AND p.state <> 'released'
                      UNION ALL
                      SELECT pickup_id FROM payment p
                      WHERE p.state = 'released' AND :paymentState IN ('releasing', 'released')
                        AND (:paymentState = 'releasing') = EXISTS (
                          SELECT FROM checkout_refund r WHERE r.payment_id = p.id AND r.done_at IS NULL)))
                  AND (:afterId::uuid IS NULL OR (created_at, pickup_id) < (:afterAt, :afterId))
                ORDER BY created_at DESC, pickup_id DESC
                LIMIT :limit
                """)
                .param("everybody", residents == null)
                .param("residents", residents == null ? new UUID[0] : residents.toArray(UUID[]::new))
                .param("state", state)
                .param("isOpen", isOpen)
                .param("paymentState", paymentState)
                .param("from", utc(from), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("until", utc(until), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("limit", limit)
                .query(Row.to(PickupRows::pickup))
                .list());
    }

    /// Erases the addresses of pickups that ended before the given time. A trigger erases their phone numbers.
    public int eraseAddresses(Instant endedBefore) {
        return jdbc.sql("""
                WITH descriptions AS (
                    UPDATE pickup_line SET description = NULL
                    WHERE description IS NOT NULL
                        AND pickup_id IN (SELECT pickup_id FROM pickup WHERE ended_at < :before AND NOT forgotten)
                )
                UPDATE pickup
                SET address = NULL, contact = NULL, photo_ids = '{}', note = NULL, latitude = round(latitude::numeric, 2),
                    longitude = round(longitude::numeric, 2), forgotten = true
                WHERE ended_at < :before AND NOT forgotten
                """).param("before", Row.utc(endedBefore)).update();
    }

    private List<Pickup> withDetails(List<Pickup> pickups) {
        Map<UUID, List<Line>> lines = jdbc
                .sql("""
                        SELECT l.*, array_to_string(photos, ',') AS photo_words, p.currency
                        FROM pickup_line l JOIN pickup p USING (pickup_id) WHERE pickup_id = ANY (:ids) ORDER BY line
                        """)
                .param("ids", pickups.stream().map(Pickup::id).toArray(UUID[]::new))
                .query(Row.to(row -> new PickupLine(row.uuid("pickup_id"), PickupRows.line(row))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        PickupLine::pickupId, Collectors.mapping(PickupLine::line, Collectors.toList())));
        return pickups.stream()
                .map(pickup -> pickup.withLines(lines.getOrDefault(pickup.id(), List.of())))
                .toList();
    }
}
