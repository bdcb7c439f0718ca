package io.yike.webhook.publishing;

import io.yike.kit.jdbc.DeferredWrite;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.jdbc.Row;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.kit.jdbc.Synchronizations;
import io.yike.webhook.publishing.domain.KnownDelivery;
import io.yike.webhook.publishing.domain.KnownOrder;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.support.TransactionSynchronization;

/// Stores the parties of orders and deliveries, collected from their events. Most events name only the order or
/// delivery.
@Repository
public class KnownParties {

    private record Saved(KnownDelivery delivery, Instant at) {}

    private static final DeferredWrite<Saved> SAVED = DeferredWrite.<Saved>of("changed_delivery")
            .column("delivery_id", "uuid", row -> row.delivery.deliveryId())
            .column("order_id", "uuid", row -> row.delivery.orderId())
            .column("sequence", "bigint", row -> row.delivery.sequence())
            .column("courier_id", "uuid", row -> row.delivery.courierId())
            .column("fleet_id", "uuid", row -> row.delivery.fleetId())
            .column("store_id", "uuid", row -> row.delivery.storeId())
            .time("changed_at", Saved::at)
            .writtenBy("""
                    saved_delivery as (
                        insert into known_delivery
                            (delivery_id, order_id, sequence, courier_id, fleet_id, store_id, changed_at)
                        select distinct on (delivery_id) delivery_id, order_id, sequence, courier_id, fleet_id, store_id, changed_at
                        from changed_delivery order by delivery_id, number desc
                        on conflict (delivery_id) do update set
                            sequence = excluded.sequence, courier_id = excluded.courier_id,
                            fleet_id = excluded.fleet_id, changed_at = excluded.changed_at)""");

    private record Merged(KnownOrder order, Instant at) {}

    /// Merges the parties that events name into their orders. The first value of each column stays.
    private static final DeferredWrite<Merged> MERGED = DeferredWrite.<Merged>of("changed_order")
            .column("order_id", "uuid", row -> row.order.orderId())
            .column("platform_id", "uuid", row -> row.order.platformId())
            .column("resident_id", "uuid", row -> row.order.residentId())
            .column("taken_at", "uuid", row -> row.order.counterStoreId())
            .column("store_id", "uuid", row -> row.order.storeId())
            .column("reference", "text", row -> row.order.reference())
            .column("subsidised", "boolean", row -> row.order.isSubsidised())
            .time("changed_at", Merged::at)
            .flushedBeforeUseOf("known_order")
            .writtenBy("""
                    merged_order as (
                        insert into known_order as known
                            (order_id, platform_id, resident_id, taken_at, store_id, reference, subsidised, changed_at)
                        select order_id,
                            (array_remove(array_agg(platform_id order by number), null))[1],
                            (array_remove(array_agg(resident_id order by number), null))[1],
                            (array_remove(array_agg(taken_at order by number), null))[1],
                            (array_remove(array_agg(store_id order by number), null))[1],
                            (array_remove(array_agg(reference order by number), null))[1],
                            bool_or(subsidised), max(changed_at)
                        from changed_order group by order_id order by order_id
                        on conflict (order_id) do update set
                            platform_id = coalesce(known.platform_id, excluded.platform_id),
                            resident_id = coalesce(known.resident_id, excluded.resident_id),
                            taken_at = coalesce(known.taken_at, excluded.taken_at),
                            store_id = coalesce(known.store_id, excluded.store_id),
                            reference = coalesce(known.reference, excluded.reference),
                            subsidised = known.subsidised or excluded.subsidised,
                            changed_at = excluded.changed_at)""");

    /// Caches the orders and deliveries that the current transaction has read or written. The deliveries' rows, if
    /// they exist, are locked.
    private static final class Loaded implements TransactionSynchronization {

        private final Map<UUID, KnownOrder> orders = new HashMap<>();
        private final Map<UUID, KnownDelivery> deliveries = new HashMap<>();

        /// The orders that were looked up, whether or not they are known.
        private final Set<UUID> soughtOrderIds = new HashSet<>();

        @Override
        public void savepointRollback(Object savepoint) {
            clearOrders();
            deliveries.clear();
        }

        void clearOrders() {
            orders.clear();
            soughtOrderIds.clear();
        }
    }

    /// An order to load, optionally with one of its deliveries.
    record LoadKey(UUID orderId, @Nullable UUID deliveryId) {}

    private final JdbcClient jdbc;
    private final DeferredWrites writes;

    KnownParties(JdbcClient jdbc, DeferredWrites writes) {
        this.jdbc = jdbc;
        this.writes = writes;
    }

    public Optional<KnownOrder> findOrder(UUID orderId) {
        Loaded loaded = loaded();
        if (!loaded.soughtOrderIds.contains(orderId)) {
            load(Set.of(new LoadKey(orderId, null)));
        }
        return Optional.ofNullable(loaded.orders.get(orderId));
    }

    /// Reads the orders that are known and locks their deliveries, for the rest of the transaction.
    void load(Set<LoadKey> keys) {
        Loaded loaded = loaded();
        keys.forEach(key -> loaded.soughtOrderIds.add(key.orderId()));
        jdbc.sql("""
                        with wanted as (
                            select * from unnest((select :orderIds::uuid[]), (select :deliveryIds::uuid[]))
                                as wanted (order_id, delivery_id) order by delivery_id)
                        select known.*, wanted.delivery_id, delivery.sequence, delivery.courier_id, delivery.fleet_id,
                            delivery.store_id as delivery_store_id
                        from wanted
                        cross join lateral (select * from known_order where order_id = wanted.order_id limit 1) known
                        left join lateral (
                            select * from known_delivery where delivery_id = wanted.delivery_id for update) delivery on true
                        """)
                .param("orderIds", keys.stream().map(LoadKey::orderId).toArray(UUID[]::new))
                .param("deliveryIds", keys.stream().map(LoadKey::deliveryId).toArray(UUID[]::new))
                .query(Row.to(row -> remember(row, loaded)))
                .list();
    }

    private static KnownOrder remember(Row row, Loaded loaded) throws SQLException {
        KnownOrder order = order(row);
        loaded.orders.put(order.orderId(), order);
        UUID deliveryId = row.findUuid("delivery_id").orElse(null);
        if (deliveryId != null) {
            loaded.deliveries.putIfAbsent(
                    deliveryId,
                    new KnownDelivery(
                            deliveryId,
                            order.orderId(),
                            row.findNumber("sequence").orElse(0L),
                            row.findUuid("courier_id").orElse(null),
                            row.findUuid("fleet_id").orElse(null),
                            row.findUuid("delivery_store_id").orElse(null)));
        }
        return order;
    }

    /// Removes an erased resident from their orders.
    public void eraseResident(UUID residentId) {
        // Lifts the statement timeout, because this update scans all orders. Erasure is too rare to justify an
        // index that slows every order.
        StatementTimeout.lift(jdbc);
        jdbc.sql("update known_order set resident_id = null where resident_id = :id")
                .param("id", residentId)
                .update();
        loaded().clearOrders();
    }

    private static Loaded loaded() {
        return Synchronizations.current(Loaded.class, Loaded::new);
    }

    /// Merges an event's parties into the stored order, whichever event arrived first.
    ///
    /// @return the merged order
    public KnownOrder merge(KnownOrder order, Instant now) {
        KnownOrder mergedOrder = findOrder(order.orderId())
                .map(known -> known.completedBy(order))
                .orElse(order);
        // Only the event's own parties are written, because a resident who was only read may have been erased since.
        writes.add(MERGED, new Merged(order, now));
        loaded().orders.put(mergedOrder.orderId(), mergedOrder);
        return mergedOrder;
    }

    /// A delivery with its order.
    ///
    /// @param delivery locked until the transaction ends; has sequence 0 before its first event
    public record DeliveryWithOrder(KnownOrder order, KnownDelivery delivery) {}

    /// Returns the delivery with its order, and locks the delivery; empty while the order is unknown. A delivery
    /// without a row cannot be locked: if two instances process a first event, the second insert conflicts with
    /// the first.
    public Optional<DeliveryWithOrder> findLocked(UUID orderId, UUID deliveryId) {
        Loaded loaded = loaded();
        if (!loaded.orders.containsKey(orderId) || !loaded.deliveries.containsKey(deliveryId)) {
            load(Set.of(new LoadKey(orderId, deliveryId)));
        }
        KnownOrder order = loaded.orders.get(orderId);
        KnownDelivery delivery = loaded.deliveries.get(deliveryId);
        return order == null || delivery == null
                ? Optional.empty()
                : Optional.of(new DeliveryWithOrder(order, delivery));
    }

    public void save(KnownDelivery delivery, Instant now) {
        loaded().deliveries.put(delivery.deliveryId(), delivery);
        writes.add(SAVED, new Saved(delivery, now));
    }

    private static KnownOrder order(Row row) throws SQLException {
        return new KnownOrder(
                row.uuid("order_id"),
                row.findUuid("platform_id").orElse(null),
                row.findUuid("resident_id").orElse(null),
                row.findUuid("taken_at").orElse(null),
                row.findUuid("store_id").orElse(null),
                row.findText("reference").orElse(null),
                row.flag("subsidised"));
    }
}
