package io.yike.order.erasure;

import static java.util.Objects.requireNonNull;

import io.yike.contracts.event.ResidentErased;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.event.PublishedEventLog;
import io.yike.kit.jdbc.Row;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.kit.json.StoredJson;
import io.yike.order.erasure.Erasure.State;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Stores erasure requests and erases this service's personal data. All methods run in the caller's transaction.
@Repository
public class Erasures {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final PublishedEventLog publishedEvents;
    private final List<ErasureListener> listeners;

    Erasures(JdbcClient jdbc, Outbox outbox, PublishedEventLog publishedEvents, List<ErasureListener> listeners) {
        this.listeners = listeners;
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.publishedEvents = publishedEvents;
    }

    /// Serialises the erasures of this resident until the transaction ends.
    public void lock(UUID residentId) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended('erasure ' || :resident, 0))")
                .param("resident", residentId.toString())
                .query((_, _) -> "")
                .single();
    }

    /// Finds the orders without a resident that used the resident's coupon, or whose recipient has one of the
    /// resident's verified phone numbers. Stores and platforms place such orders.
    List<UUID> findLinkedOrders(UUID residentId, Set<String> phones) {
        return jdbc.sql("""
                select id from orders
                where resident_id is null and id = any(array(
                    select order_id from coupon_use join coupon on coupon.id = coupon_id where resident_id = :resident
                    union
                    select order_id from order_contact where recipient_phone = any(:phones)))
                """)
                .param("resident", residentId)
                .param("phones", phones.toArray(String[]::new))
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Stores the linked orders, before the erasure removes what links them.
    void link(UUID residentId, List<UUID> orderIds) {
        jdbc.sql("""
                insert into erasure_order (resident_id, order_id) select :resident, unnest(:orders)
                on conflict do nothing
                """)
                .param("resident", residentId)
                .param("orders", orderIds.toArray(UUID[]::new))
                .update();
    }

    /// Returns the resident's own orders, and those that an erasure has linked.
    List<UUID> ordersOf(UUID residentId) {
        return jdbc.sql("""
                select id from orders where resident_id = :resident
                union
                select order_id from erasure_order where resident_id = :resident
                """)
                .param("resident", residentId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Whether an erasure has linked the order, which has no resident of its own.
    public boolean isErasedThroughLink(UUID orderId) {
        return jdbc.sql("select exists (select from erasure_order where order_id = :order)")
                .param("order", orderId)
                .query(Boolean.class)
                .single();
    }

    /// Returns the resident's own and linked orders that have not ended, and those whose bag is still with a courier.
    List<OpenActivity> openOrders(UUID residentId, List<UUID> linked) {
        return jdbc.sql("""
                        select id from orders
                        where (resident_id = :resident or id = any(:linked))
                            and (ended_at is null or delivery ->> 'phase' in ('PICKED_UP', 'AT_DROPOFF', 'RETURNING'))
                        order by placed_at
                        limit 100
                        """)
                .param("resident", residentId)
                .param("linked", linked.toArray(UUID[]::new))
                .query(Row.to(row -> new OpenActivity(
                        Erasure.THIS_SERVICE, "order", row.uuid("id").toString(), null)))
                .list();
    }

    /// Returns the cash that is still owed to the resident for their orders, in minor units.
    long uncollectedCashRefunds(UUID residentId) {
        return jdbc.sql("""
                        select coalesce(sum(r.amount), 0)::bigint from cash_refund r join orders o on o.id = r.order_id
                        where o.resident_id = :resident and r.settled_at is null
                        """).param("resident", residentId).query(Long.class).single();
    }

    /// Erases the recipients, payers and exact destinations of the resident's orders. Coordinates keep two decimal
    /// places, which is about a kilometre: enough for city maps, too coarse for an address.
    void erasePersonalData(UUID residentId) {
        // Lift the timeout, because the last day's events and stored responses have no index by resident.
        StatementTimeout.lift(jdbc);
        List<UUID> orders = ordersOf(residentId);
        UUID[] ids = orders.toArray(UUID[]::new);
        publishedEvents.blurCoordinates(
                residentId, orders.stream().map(UUID::toString).toList());
        jdbc.sql("""
                update order_contact
                set recipient_name = null, recipient_phone = null, recipient_note = null, address = null,
                    payer_name = null, payer_phone = null, bag_name = null
                where order_id = any(:orders)
                """).param("orders", ids).update();
        jdbc.sql("""
                delete from invoice_request where order_id = any(:orders)
                """).param("orders", ids).update();
        // A member's standing orders go with the member. Those of others are found by their orders' phone number.
        jdbc.sql("""
                delete from standing_order
                where id in (select standing_order_id from standing_order_meal where order_id = any(:orders))
                """).param("orders", ids).update();
        listeners.forEach(listener -> listener.erase(residentId));
        // An available coupon expires, so that its campaign can issue it again.
        jdbc.sql("""
                update coupon set resident_id = null, code = null, code_expires_at = null, code_staff_of = '{}',
                    state = case when state = 'available' then 'expired' else state end
                where resident_id = :resident
                """).param("resident", residentId).update();
        // A stored idempotent response is still replayed, but without the people and the destination.
        jdbc.sql("""
                update idempotency_key
                set body = (body::jsonb - '{recipient,payer,destination,reference}'::text[])::text
                where operation = 'placeOrder' and status = 201
                    and (body::jsonb ->> 'orderId')::uuid = any(:orders)
                """).param("orders", ids).update();
        jdbc.sql("""
                update orders
                set latitude = round(latitude::numeric, 2), longitude = round(longitude::numeric, 2), reference = null
                where id = any(:orders)
                """).param("orders", ids).update();
        jdbc.sql("""
                update quote
                set basket = jsonb_set(jsonb_set(basket,
                    '{destination,latitude}', to_jsonb(round((basket #>> '{destination,latitude}')::numeric, 2))),
                    '{destination,longitude}', to_jsonb(round((basket #>> '{destination,longitude}')::numeric, 2)))
                where basket #> '{destination,latitude}' is not null
                    and id = any(array(
                                select id from quote
                                where asked_by like 'resident:%' and asked_by = 'resident:' || :resident
                                union all
                                select quote_id from orders where id = any(:orders)))
                """)
                .param("resident", residentId.toString())
                .param("orders", ids)
                .update();
    }

    /// Saves the erasure. If it has started, also publishes the event that makes the other services erase their data.
    void save(Erasure erasure) {
        jdbc.sql("""
                insert into erasure (id, resident_id, requested_at, state, waits_for, losses)
                values (:id, :resident, :at, :state, :waitsFor::jsonb, :losses::jsonb)
                on conflict (id) do update
                set state = excluded.state, waits_for = excluded.waits_for, losses = excluded.losses
                """)
                .param("id", erasure.id())
                .param("resident", erasure.residentId())
                .param("at", Row.utc(erasure.requestedAt()))
                .param("losses", JSON.writeValueAsString(erasure.losses()))
                .param(
                        "state",
                        switch (erasure.state()) {
                            case State.Waiting _ -> "waiting";
                            case State.Begun _ -> "begun";
                            case State.Cancelled _ -> "called_off";
                        })
                .param(
                        "waitsFor",
                        erasure.state() instanceof State.Waiting(List<OpenActivity> waitsFor)
                                ? JSON.writeValueAsString(waitsFor)
                                : null)
                .update();
        if (erasure.state() instanceof State.Begun begun) {
            begun.erasedAt().forEach((service, at) -> recordErased(erasure.id(), service, at));
            Instant erasedAt = requireNonNull(begun.erasedAt().get(Erasure.THIS_SERVICE));
            List<UUID> linked = jdbc.sql("select order_id from erasure_order where resident_id = :resident")
                    .param("resident", erasure.residentId())
                    .query(Row.to(row -> row.uuid("order_id")))
                    .list();
            outbox.append(new OutgoingEvent(
                    ResidentErased.TYPE,
                    erasure.id().toString(),
                    1,
                    new ResidentErased(erasure.id(), erasure.residentId(), erasedAt)
                            .linkedOrderIds(linked.isEmpty() ? null : linked)));
        }
    }

    public Optional<Erasure> find(UUID id) {
        SortedMap<String, Instant> erasedAt = erasedAt(id);
        return jdbc.sql("select * from erasure where id = :id")
                .param("id", id)
                .query(Row.to(row -> erasure(row, erasedAt)))
                .optional();
    }

    Optional<Erasure> findWaiting(UUID residentId) {
        return jdbc.sql("select * from erasure where resident_id = :resident and state = 'waiting'")
                .param("resident", residentId)
                .query(Row.to(row -> erasure(row, new TreeMap<>())))
                .optional();
    }

    /// Returns those of these residents whose data was erased.
    public Set<UUID> erasedAmong(Collection<UUID> residentIds) {
        return jdbc.sql("select resident_id from erasure where resident_id = any(:residents) and state = 'begun'")
                .param("residents", residentIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("resident_id")))
                .set();
    }

    /// Returns the id of the resident's latest erasure request that was not cancelled.
    Optional<UUID> findLatest(UUID residentId) {
        return jdbc.sql("""
                        select id from erasure where resident_id = :resident and state <> 'called_off'
                        order by requested_at desc limit 1
                        """).param("resident", residentId).query(UUID.class).optional();
    }

    /// Records that a service has erased its data. A repeated confirmation keeps the first time.
    ///
    /// @return whether the erasure exists
    public boolean recordErased(UUID id, String service, Instant at) {
        jdbc.sql("""
                insert into erasure_at_service (erasure_id, service, forgotten_at)
                select id, :service, :at from erasure where id = :id
                on conflict do nothing
                """)
                .param("id", id)
                .param("service", service)
                .param("at", Row.utc(at))
                .update();
        return jdbc.sql("select exists (select from erasure where id = :id)")
                .param("id", id)
                .query(Boolean.class)
                .single();
    }

    private static Erasure erasure(Row row, SortedMap<String, Instant> erasedAt) throws SQLException {
        State state = switch (row.text("state")) {
            case "waiting" ->
                new State.Waiting(JSON.readValue(row.text("waits_for"), new TypeReference<List<OpenActivity>>() {}));
            case "called_off" -> new State.Cancelled();
            default -> new State.Begun(erasedAt);
        };
        Losses losses = row.findText("losses")
                .map(stored -> StoredJson.read(JSON, stored, Losses.class))
                .orElse(Losses.NONE);
        return new Erasure(row.uuid("id"), row.uuid("resident_id"), row.instant("requested_at"), state, losses);
    }

    private SortedMap<String, Instant> erasedAt(UUID id) {
        SortedMap<String, Instant> byService = new TreeMap<>();
        jdbc.sql("select service, forgotten_at from erasure_at_service where erasure_id = :id")
                .param("id", id)
                .query(Row.to(row -> byService.put(row.text("service"), row.instant("forgotten_at"))))
                .list();
        return byService;
    }
}
