package io.yike.dispatch.delivering;

import io.yike.dispatch.delivering.DeliveryRows.StateColumns;
import io.yike.dispatch.delivering.domain.Collection;
import io.yike.dispatch.delivering.domain.CourierAssignment;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryEvent;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.DeliveryStatus;
import io.yike.dispatch.delivering.domain.LockerCell;
import io.yike.dispatch.delivering.domain.OwnDelivery;
import io.yike.dispatch.wire.Wire;
import io.yike.kit.event.Outbox;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores deliveries. Each change is written with its history and outbox events in one transaction.
@Repository
public class Deliveries {

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final EarningsBook earnings;

    Deliveries(JdbcClient jdbc, Outbox outbox, EarningsBook earnings) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.earnings = earnings;
    }

    /// Adds the delivery. Returns false if its order already has one.
    public boolean add(Delivery delivery, List<DeliveryEvent> events, String actor, Instant now) {
        DeliveryOrder order = delivery.order();
        Collection collect = order.collect();
        Money tariff = order.tariff();
        int changes = jdbc.sql("""
                WITH added AS (
                    INSERT INTO delivery (delivery_id, order_id, store_id, platform_id, resident_id, pickup_latitude,
                        pickup_longitude, dropoff_latitude, dropoff_longitude, promise_at, not_before, collect_method,
                        collect_amount, collect_currency, unreachable, weight_grams, volume_millilitres, cold, urgent,
                        tariff_amount, tariff_currency, number, items, age_restricted, entered, own_delivery,
                        card_possible, previous_delivery_id,
                        ready_at, ready, bag_code, bag_wrong_tries,
                        recipient_code, recipient_wrong_tries, state, attempt, sequence, created_at, changed_at)
                    VALUES (:id, :orderId, :storeId, :platformId, :residentId, :pickupLatitude,
                        :pickupLongitude, :dropoffLatitude, :dropoffLongitude, :promiseAt, :notBefore, :collectMethod,
                        :collectAmount, :collectCurrency, :unreachable, :grams, :millilitres, :cold, :urgent,
                        :tariffAmount::bigint, :tariffCurrency::text, :number::integer, :items::jsonb, :ageRestricted, :entered,
                        :ownDelivery::text, :cardPossible, :previousId::uuid,
                        :readyAt, :ready, :bagCode, 0,
                        :recipientCode, 0, :state, 0, :eventCount, :createdAt, :createdAt)
                    ON CONFLICT (order_id) DO NOTHING
                    RETURNING delivery_id, state
                )
                INSERT INTO delivery_change (delivery_id, sequence, state, at, actor, reason)
                SELECT delivery_id, event.place, state, :now, :actor, event.reason
                FROM added, unnest(:reasons::text[]) WITH ORDINALITY AS event (reason, place)
                """)
                .param("id", delivery.id())
                .param("orderId", order.orderId())
                .param("storeId", order.storeId())
                .param("platformId", order.platformId())
                .param("residentId", order.residentId())
                .param("pickupLatitude", order.pickup().latitude())
                .param("pickupLongitude", order.pickup().longitude())
                .param("dropoffLatitude", order.dropoff().latitude())
                .param("dropoffLongitude", order.dropoff().longitude())
                .param("promiseAt", Row.utc(order.promiseAt()))
                .param("notBefore", WireValues.timeOrNull(order.notBefore()))
                .param("collectMethod", collect == null ? null : WireValues.wireValue(collect.method()))
                .param(
                        "collectAmount",
                        collect == null ? null : collect.amount().amount())
                .param(
                        "collectCurrency",
                        collect == null ? null : collect.amount().currency())
                .param("unreachable", WireValues.wireValue(order.unreachable()))
                .param("tariffAmount", tariff == null ? null : tariff.amount())
                .param("tariffCurrency", tariff == null ? null : tariff.currency())
                .param("number", order.label().number())
                .param("items", DeliveryRows.items(order.label()))
                .param("ageRestricted", order.label().ageRestricted())
                .param("entered", order.label().entered())
                .param(
                        "ownDelivery",
                        order.ownDelivery() == OwnDelivery.NEVER ? null : WireValues.wireValue(order.ownDelivery()))
                .param("cardPossible", order.cardPossible())
                .param("previousId", order.previousDeliveryId())
                .param("grams", order.load().grams())
                .param("millilitres", order.load().millilitres())
                .param("cold", order.load().cold())
                .param("urgent", order.load().urgent())
                .param("readyAt", Row.utc(delivery.bag().readyAt()))
                .param("ready", delivery.bag().ready())
                .param("bagCode", delivery.bagCode().digits())
                .param("recipientCode", delivery.recipientCode().digits())
                .param("state", WireValues.wireValue(delivery.state().status()))
                .param("eventCount", events.size())
                .param("createdAt", Row.utc(delivery.createdAt()))
                .param("now", Row.utc(now))
                .param("actor", actor)
                .param("reasons", reasons(events))
                .update();
        if (changes > 0) {
            publish(delivery, 0, events, actor, now);
        }
        return changes > 0;
    }

    /// Adds the delivery that follows an ended one of the same order, which the caller has locked.
    void replace(Delivery ended, Delivery next, List<DeliveryEvent> events, String actor, Instant now) {
        jdbc.sql("UPDATE delivery SET former_order_id = order_id, order_id = delivery_id WHERE delivery_id = :id")
                .param("id", ended.id())
                .update();
        if (!add(next, events, actor, now)) {
            throw new IllegalStateException(ended + " is not the latest delivery of its order");
        }
        // A first delivery has no locker cell and no former courier yet, so adding does not store them.
        save(next, next, List.of(), actor, now);
    }

    /// Whether a delivery of the order that has been replaced started at this store.
    boolean wasReplacedAt(UUID orderId, UUID storeId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM delivery WHERE former_order_id = :orderId AND store_id = :storeId)")
                .param("orderId", orderId)
                .param("storeId", storeId)
                .query(Boolean.class)
                .single();
    }

    /// Saves a change with its history, and frees the courier's slot if the delivery no longer has a courier.
    ///
    /// @param before the delivery as it was read under its lock
    public void save(Delivery before, Delivery delivery, List<DeliveryEvent> events, String actor, Instant now) {
        boolean freesSlot = before.state().findActiveAssignment().isPresent()
                && delivery.state().findActiveAssignment().isEmpty();
        StateColumns columns = StateColumns.of(delivery.state());
        CourierAssignment assignment = delivery.state().findAssignment().orElse(null);
        LockerCell cell = delivery.order().cell();
        Collection collect = delivery.order().collect();
        long sequence = jdbc.sql("""
                WITH changed AS (
                    UPDATE delivery SET ready_at = :readyAt, ready = :ready, bag_code = :bagCode,
                        bag_wrong_tries = :bagWrongTries, recipient_code = :recipientCode,
                        recipient_wrong_tries = :recipientWrongTries, state = :state, attempt = :attempt,
                        courier_id = :courierId, fleet_id = :fleetId, pickup_eta = :pickupEta, dropoff_eta = :dropoffEta,
                        left_by = :leftBy, proof = :proof, photo_id = :photoId, reason = :reason, fault = :fault,
                        called_at = :calledAt, unreachable_from = :unreachableFrom, changed_at = :changedAt,
                        sequence = sequence + :eventCount, redirection = :redirection, dropoff_latitude = :dropoffLatitude,
                        dropoff_longitude = :dropoffLongitude, cell_hold_id = :cellHoldId::uuid,
                        cell_facility_id = :cellFacilityId::uuid, cell_facility_name = :cellFacilityName,
                        cell_facility_second_name = :cellFacilitySecondName,
                        cell_label = :cellLabel, cell_opened_at = :cellOpenedAt, collect_amount = :collectAmount,
                        promise_at = :promiseAt, not_before = :notBefore::timestamptz,
                        collect_method = :collectMethod, resumable = :resumable, next_delivery_id = :nextId::uuid,
                        published_eta = CASE WHEN dropoff_eta = :dropoffEta THEN published_eta END,
                        age_checked = :ageChecked, items = CASE WHEN :ended THEN NULL ELSE items END
                    WHERE delivery_id = :id
                    RETURNING delivery_id, state, sequence
                ), freed AS (
                    UPDATE courier_slot SET delivery_id = NULL WHERE :freesSlot AND delivery_id = :id
                ), history AS (
                    INSERT INTO delivery_change (delivery_id, sequence, state, at, actor, reason, note)
                    SELECT delivery_id, sequence - :eventCount + event.place, state, :now, :actor, event.reason,
                        :note::text
                    FROM changed, unnest(:reasons::text[]) WITH ORDINALITY AS event (reason, place)
                )
                SELECT sequence FROM changed
                """)
                .param("promiseAt", Row.utc(delivery.order().promiseAt()))
                .param("notBefore", WireValues.timeOrNull(delivery.order().notBefore()))
                .param("readyAt", Row.utc(delivery.bag().readyAt()))
                .param("ready", delivery.bag().ready())
                .param("bagCode", delivery.bagCode().digits())
                .param("bagWrongTries", delivery.bagCode().wrongTries())
                .param("recipientCode", delivery.recipientCode().digits())
                .param("recipientWrongTries", delivery.recipientCode().wrongTries())
                .param("state", WireValues.wireValue(delivery.state().status()))
                .param("attempt", delivery.attempt())
                .param("courierId", assignment == null ? null : assignment.courierId())
                .param("fleetId", assignment == null ? null : assignment.fleetId())
                .param("pickupEta", assignment == null ? null : Row.utc(assignment.pickupEta()))
                .param("dropoffEta", assignment == null ? null : Row.utc(assignment.dropoffEta()))
                .param("leftBy", columns.leftBy())
                .param("proof", columns.proof())
                .param("photoId", columns.photoId())
                .param("reason", columns.reason())
                .param("fault", columns.fault())
                .param("calledAt", WireValues.timeOrNull(columns.calledAt()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param(
                        "unreachableFrom",
                        WireValues.timeOrNull(columns.unreachableFrom()),
                        Types.TIMESTAMP_WITH_TIMEZONE)
                .param("changedAt", Row.utc(delivery.state().at()))
                .param("eventCount", events.size())
                .param("redirection", delivery.order().redirection())
                .param("dropoffLatitude", delivery.order().dropoff().latitude())
                .param("dropoffLongitude", delivery.order().dropoff().longitude())
                .param("cellHoldId", cell == null ? null : cell.holdId())
                .param("cellFacilityId", cell == null ? null : cell.facilityId())
                .param("cellFacilityName", cell == null ? null : cell.facilityName())
                .param("cellFacilitySecondName", cell == null ? null : cell.facilitySecondName())
                .param("cellLabel", cell == null ? null : cell.label())
                .param(
                        "cellOpenedAt",
                        cell == null ? null : WireValues.timeOrNull(cell.openedAt()),
                        Types.TIMESTAMP_WITH_TIMEZONE)
                .param(
                        "collectAmount",
                        collect == null ? null : collect.amount().amount())
                .param("id", delivery.id())
                .param("ageChecked", delivery.order().label().ageChecked())
                .param("ended", delivery.state() instanceof DeliveryState.Ended)
                .param("collectMethod", collect == null ? null : WireValues.wireValue(collect.method()))
                .param(
                        "resumable",
                        delivery.state() instanceof DeliveryState.Returning returning && returning.resumable())
                .param(
                        "nextId",
                        delivery.state() instanceof DeliveryState.Returned returned ? returned.nextDeliveryId() : null)
                .param(
                        "note",
                        !events.isEmpty() && events.getFirst() instanceof DeliveryEvent.Corrected corrected
                                ? corrected.note()
                                : null)
                .param("freesSlot", freesSlot)
                .param("now", Row.utc(now))
                .param("actor", actor)
                .param("reasons", reasons(events))
                .query(Long.class)
                .single();
        publish(delivery, sequence - events.size(), events, actor, now);
    }

    private static @Nullable String[] reasons(List<DeliveryEvent> events) {
        return events.stream().map(DeliveryEventMapper::reason).toArray(String[]::new);
    }

    private void publish(Delivery delivery, long sequence, List<DeliveryEvent> events, String actor, Instant now) {
        // The history names a service for a deadline or a consumed event, whose actor the outbox finds.
        String role = actor.endsWith("-service") ? null : actor.split(":", -1)[0];
        long next = sequence;
        for (DeliveryEvent event : events) {
            next++;
            outbox.append(DeliveryEventMapper.of(delivery, event, earnings.book(delivery, event, now), next, now)
                    .by(role));
        }
    }

    public Optional<Delivery> find(UUID deliveryId) {
        return jdbc.sql("SELECT * FROM delivery WHERE delivery_id = :id")
                .param("id", deliveryId)
                .query(Row.to(DeliveryRows::delivery))
                .optional();
    }

    /// Returns the deliveries by id, and omits unknown ids.
    public Map<UUID, Delivery> find(Set<UUID> deliveryIds) {
        if (deliveryIds.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql("SELECT * FROM delivery WHERE delivery_id = ANY (:ids)")
                .param("ids", deliveryIds.toArray(UUID[]::new))
                .query(Row.to(DeliveryRows::delivery))
                .list()
                .stream()
                .collect(Collectors.toMap(Delivery::id, Function.identity()));
    }

    /// Like [#find], but locks the delivery until the transaction ends.
    public Optional<Delivery> findLocked(UUID deliveryId) {
        return jdbc.sql("SELECT * FROM delivery WHERE delivery_id = :id FOR UPDATE")
                .param("id", deliveryId)
                .query(Row.to(DeliveryRows::delivery))
                .optional();
    }

    /// Locks the deliveries until the transaction ends, and returns them by id.
    public Map<UUID, Delivery> findLocked(Set<UUID> deliveryIds) {
        return jdbc
                .sql("SELECT * FROM delivery WHERE delivery_id = ANY (:ids) ORDER BY delivery_id FOR UPDATE")
                .param("ids", deliveryIds.toArray(UUID[]::new))
                .query(Row.to(DeliveryRows::delivery))
                .list()
                .stream()
                .collect(Collectors.toMap(Delivery::id, Function.identity()));
    }

    /// Updates the expected times after another delivery was added to the trip. Does nothing unless this courier still
    /// has the delivery.
    ///
    /// @param pickupEta null to leave it as it is
    public void retime(UUID deliveryId, UUID courierId, @Nullable Instant pickupEta, Instant dropoffEta) {
        jdbc.sql("""
                UPDATE delivery SET pickup_eta = coalesce(:pickupEta, pickup_eta), dropoff_eta = :dropoffEta,
                    published_eta = coalesce(published_eta, dropoff_eta)
                WHERE delivery_id = :id AND holder = :courierId
                """)
                .param("pickupEta", WireValues.timeOrNull(pickupEta), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("dropoffEta", Row.utc(dropoffEta))
                .param("id", deliveryId)
                .param("courierId", courierId)
                .update();
    }

    /// Records that a position shows the courier at the delivery's door.
    ///
    /// @param at the time of the position
    /// @param unreachableFrom when the recipient starts to count as unreachable, unless that is already set; null
    ///     if the courier has left since
    public void recordSeenAtDoor(UUID deliveryId, Instant at, @Nullable Instant unreachableFrom) {
        jdbc.sql("""
                UPDATE delivery SET seen_at_door_at = greatest(seen_at_door_at, :at),
                    unreachable_from = CASE WHEN state = 'at_dropoff' THEN coalesce(unreachable_from, :from) END
                WHERE delivery_id = :id AND state IN ('picked_up', 'at_dropoff')
                """)
                .param("at", Row.utc(at))
                .param("from", WireValues.timeOrNull(unreachableFrom), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("id", deliveryId)
                .update();
    }

    /// Returns when a position last showed the courier at the door.
    public Optional<Instant> findSeenAtDoor(UUID deliveryId) {
        return jdbc.sql("SELECT seen_at_door_at FROM delivery WHERE delivery_id = :id AND seen_at_door_at IS NOT NULL")
                .param("id", deliveryId)
                .query(Row.to(row -> row.instant("seen_at_door_at")))
                .optional();
    }

    public boolean existsForOrder(UUID orderId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM delivery WHERE order_id = :orderId)")
                .param("orderId", orderId)
                .query(Boolean.class)
                .single();
    }

    /// Like [#findLocked], but finds an order's latest delivery.
    public Optional<Delivery> findLockedByOrder(UUID orderId) {
        while (true) {
            List<Optional<Delivery>> rows = jdbc.sql("""
                            SELECT * FROM delivery WHERE order_id = :orderId OR former_order_id = :orderId FOR UPDATE
                            """)
                    .param("orderId", orderId)
                    .query(Row.to(row -> row.findUuid("former_order_id").isPresent()
                            ? Optional.<Delivery>empty()
                            : Optional.of(DeliveryRows.delivery(row))))
                    .list();
            Optional<Delivery> latest = rows.stream().flatMap(Optional::stream).findFirst();
            // If the delivery was replaced while this waited for its lock, only a new query sees the next one.
            if (latest.isPresent() || rows.isEmpty() || !existsForOrder(orderId)) {
                return latest;
            }
        }
    }

    /// Returns one page of the matching rows, newest first.
    public List<Delivery> list(Filter filter, @Nullable Cursor after, int limit) {
        DeliveryListQuery query = new DeliveryListQuery(filter, after);
        return jdbc.sql("SELECT * FROM delivery WHERE delivery_id = ANY (" + query.ids()
                        + ") ORDER BY created_at DESC, delivery_id DESC")
                .params(query.parameters())
                .param("limit", limit)
                .query(Row.to(DeliveryRows::delivery))
                .list();
    }

    /// Lists the courier's deliveries in progress.
    public List<Delivery> listOpenOf(UUID courierId) {
        return jdbc.sql("""
                SELECT * FROM delivery
                WHERE holder = :courierId
                ORDER BY delivery_id
                """)
                .param("courierId", courierId)
                .query(Row.to(DeliveryRows::delivery))
                .list();
    }

    /// Lists the courier's deliveries in progress, and the pending delivery of their open offer.
    public List<Delivery> listTasksOf(UUID courierId) {
        return jdbc.sql("""
                SELECT * FROM delivery
                WHERE holder = :courierId
                   OR delivery_id = (SELECT delivery_id FROM courier_offer WHERE courier_id = :courierId AND state = 'open')
                ORDER BY delivery_id
                """)
                .param("courierId", courierId)
                .query(Row.to(DeliveryRows::delivery))
                .list();
    }

    /// Lists the deliveries without a courier or an open offer that are ready by `horizon`, earliest promise first.
    ///
    /// @param after the last delivery of the previous page; null for the first page
    public List<Delivery> listWaiting(Instant horizon, @Nullable Delivery after, int limit) {
        return jdbc.sql("""
                SELECT * FROM delivery
                WHERE state = 'pending' AND ready_at <= :horizon
                  AND (promise_at, delivery_id) > (:afterPromise, :afterId)
                  AND NOT EXISTS (
                      SELECT FROM courier_offer
                      WHERE courier_offer.delivery_id = delivery.delivery_id AND courier_offer.state = 'open')
                ORDER BY promise_at, delivery_id
                LIMIT :limit
                """)
                .param("horizon", Row.utc(horizon))
                .param(
                        "afterPromise",
                        after == null
                                ? OffsetDateTime.MIN
                                : Row.utc(after.order().promiseAt()))
                .param("afterId", after == null ? new UUID(0, 0) : after.id())
                .param("limit", limit)
                .query(Row.to(DeliveryRows::delivery))
                .list();
    }

    /// Lists the deliveries without a courier that are ready by `horizon` and start within about that distance,
    /// earliest promise first.
    public List<Delivery> listPendingNear(Coordinate point, double metres, Instant horizon, int limit) {
        return jdbc.sql("""
                SELECT * FROM delivery
                WHERE state = 'pending' AND ready_at <= :horizon
                  AND abs(pickup_latitude - :latitude) <= :degrees
                  AND abs(pickup_longitude - :longitude) * cos(radians(:latitude)) <= :degrees
                ORDER BY promise_at, delivery_id
                LIMIT :limit
                """)
                .param("horizon", Row.utc(horizon))
                .params(Wire.square(point, metres))
                .param("limit", limit)
                .query(Row.to(DeliveryRows::delivery))
                .list();
    }

    /// Returns the bag that is due last among those that the store's staff have taken out since that time.
    public Optional<Delivery> findLastOfStoreTrip(UUID storeId, Instant since) {
        return jdbc.sql("""
                SELECT * FROM delivery
                WHERE holder IS NOT NULL AND holder = delivery_id AND store_id = :storeId
                  AND state = 'picked_up' AND changed_at >= :since
                ORDER BY dropoff_eta DESC
                LIMIT 1
                """)
                .param("storeId", storeId)
                .param("since", Row.utc(since))
                .query(Row.to(DeliveryRows::delivery))
                .optional();
    }

    /// Lists the deliveries in progress of all couriers.
    public List<Delivery> listUnderWay() {
        return jdbc.sql("SELECT * FROM delivery WHERE holder IS NOT NULL ORDER BY delivery_id")
                .query(Row.to(DeliveryRows::delivery))
                .list();
    }

    /// The store at which a delivery started.
    public record Origin(UUID storeId, Coordinate place) {}

    /// Returns the store of each recent delivery, newest first.
    public List<Origin> listOrigins(Instant since, int limit) {
        return jdbc.sql("""
                SELECT store_id, pickup_latitude, pickup_longitude FROM delivery
                WHERE created_at >= :since
                ORDER BY created_at DESC, delivery_id DESC
                LIMIT :limit
                """)
                .param("since", Row.utc(since))
                .param("limit", limit)
                .query(Row.to(row -> new Origin(row.uuid("store_id"), Wire.coordinate(row, "pickup_"))))
                .list();
    }

    /// Returns the delivery's history, oldest first.
    public List<Change> history(UUID deliveryId) {
        return jdbc.sql("SELECT * FROM delivery_change WHERE delivery_id = :id ORDER BY sequence")
                .param("id", deliveryId)
                .query(Row.to(row -> new Change(
                        row.number("sequence"),
                        WireValues.constant(DeliveryStatus.class, row.text("state")),
                        row.instant("at"),
                        row.text("actor"),
                        row.findText("reason").orElse(null),
                        row.findText("note").orElse(null))))
                .list();
    }

    /// Records that the buyer picks the order up, so that it needs no delivery.
    public void addPickupOrder(UUID orderId, Instant acceptedAt) {
        jdbc.sql("""
                INSERT INTO pickup_order (order_id, accepted_at) VALUES (:orderId, :acceptedAt)
                ON CONFLICT (order_id) DO NOTHING
                """)
                .param("orderId", orderId)
                .param("acceptedAt", Row.utc(acceptedAt))
                .update();
    }

    public boolean isPickupOrder(UUID orderId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM pickup_order WHERE order_id = :orderId)")
                .param("orderId", orderId)
                .query(Boolean.class)
                .single();
    }

    /// An entry of a delivery's history, with its time, actor and reason.
    public record Change(
            long sequence,
            DeliveryStatus state,
            Instant at,
            String actor,
            @Nullable String reason,
            @Nullable String note) {}

    /// Selects the deliveries to list.
    ///
    /// @param owners only the deliveries of these parties; null for all
    public record Filter(
            @Nullable Owners owners,
            @Nullable UUID orderId,
            @Nullable UUID courierId,
            @Nullable UUID storeId,
            @Nullable DeliveryStatus state) {}

    /// The parties for which a caller acts.
    public record Owners(
            Set<UUID> couriers, Set<UUID> fleets, Set<UUID> stores, Set<UUID> platforms, Set<UUID> residents) {}
}
