package io.yike.order.erasing;

import static java.util.Objects.requireNonNull;

import io.yike.contracts.event.ResidentErased;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.event.PublishedEventLog;
import io.yike.kit.jdbc.Row;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.order.erasing.Erasure.State;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Where erasures live, and what they take away. All of it in the running transaction.
@Repository
public class Erasures {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final PublishedEventLog publishedEvents;

    Erasures(JdbcClient jdbc, Outbox outbox, PublishedEventLog publishedEvents) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.publishedEvents = publishedEvents;
    }

    /// Lets no other erasure of this resident run beside this one, until the transaction ends.
    void lock(UUID residentId) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended('erasure ' || :resident, 0))")
                .param("resident", residentId.toString())
                .query((_, _) -> "")
                .single();
    }

    /// The resident's orders that have not ended, and those whose bag is still out.
    List<UnderWay> ordersUnderWay(UUID residentId) {
        return jdbc.sql("""
                        select id from orders
                        where resident_id = :resident
                            and (ended_at is null or delivery ->> 'phase' in ('PICKED_UP', 'AT_DROPOFF', 'RETURNING'))
                        order by placed_at
                        limit 100
                        """)
                .param("resident", residentId)
                .query(Row.to(row ->
                        new UnderWay(Erasure.OURS, "order", row.uuid("id").toString(), null)))
                .list();
    }

    /// Forgets who received and paid for the resident's orders and where exactly they went. Two decimals of a degree
    /// are about a kilometre: enough for the city's map, too little for a door.
    void forget(UUID residentId) {
        // The events and the stored responses of the last day have no index by resident.
        StatementTimeout.lift(jdbc);
        publishedEvents.blurCoordinates(
                residentId,
                jdbc.sql("select id from orders where resident_id = :resident")
                        .param("resident", residentId)
                        .query(Row.to(row -> row.uuid("id").toString()))
                        .list());
        jdbc.sql("""
                update order_contact
                set recipient_name = null, recipient_phone = null, recipient_note = null, address = null,
                    payer_name = null, payer_phone = null
                where order_id in (select id from orders where resident_id = :resident)
                """).param("resident", residentId).update();
        jdbc.sql("""
                update refund_claim set note = null
                where order_id in (select id from orders where resident_id = :resident)
                """).param("resident", residentId).update();
        jdbc.sql("""
                update rating set comment = null, reply = null
                where order_id in (select id from orders where resident_id = :resident)
                """).param("resident", residentId).update();
        jdbc.sql("""
                delete from invoice_request where order_id in (select id from orders where resident_id = :resident)
                """).param("resident", residentId).update();
        jdbc.sql("delete from programme_member where resident_id = :resident")
                .param("resident", residentId)
                .update();
        // An answer that is kept for a request that comes again: it is still given, but says no more who and where.
        jdbc.sql("""
                update idempotency_key
                set body = (body::jsonb - '{recipient,payer,destination,reference}'::text[])::text
                where operation = 'placeOrder' and status = 201
                    and (body::jsonb ->> 'orderId')::uuid in (select id from orders where resident_id = :resident)
                """).param("resident", residentId).update();
        jdbc.sql("""
                update orders
                set latitude = round(latitude::numeric, 2), longitude = round(longitude::numeric, 2), reference = null
                where resident_id = :resident
                """).param("resident", residentId).update();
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
                                select quote_id from orders where resident_id = :id))
                """)
                .param("resident", residentId.toString())
                .param("id", residentId)
                .update();
    }

    /// Writes the erasure as it stands. One that begins is told to the other services.
    void save(Erasure erasure) {
        jdbc.sql("""
                insert into erasure (id, resident_id, requested_at, state, waits_for)
                values (:id, :resident, :at, :state, :waitsFor::jsonb)
                on conflict (id) do update set state = excluded.state, waits_for = excluded.waits_for
                """)
                .param("id", erasure.id())
                .param("resident", erasure.residentId())
                .param("at", Row.utc(erasure.requestedAt()))
                .param(
                        "state",
                        switch (erasure.state()) {
                            case State.Waiting _ -> "waiting";
                            case State.Begun _ -> "begun";
                            case State.CalledOff _ -> "called_off";
                        })
                .param(
                        "waitsFor",
                        erasure.state() instanceof State.Waiting(List<UnderWay> waitsFor)
                                ? JSON.writeValueAsString(waitsFor)
                                : null)
                .update();
        if (erasure.state() instanceof State.Begun begun) {
            begun.forgottenAt().forEach((service, at) -> forgotten(erasure.id(), service, at));
            Instant erasedAt = requireNonNull(begun.forgottenAt().get(Erasure.OURS));
            outbox.append(new OutgoingEvent(
                    ResidentErased.TYPE,
                    erasure.id().toString(),
                    1,
                    new ResidentErased(erasure.id(), erasure.residentId(), erasedAt)));
        }
    }

    public Optional<Erasure> find(UUID id) {
        SortedMap<String, Instant> forgottenAt = forgottenAt(id);
        return jdbc.sql("select * from erasure where id = :id")
                .param("id", id)
                .query(Row.to(row -> erasure(row, forgottenAt)))
                .optional();
    }

    Optional<Erasure> findWaiting(UUID residentId) {
        return jdbc.sql("select * from erasure where resident_id = :resident and state = 'waiting'")
                .param("resident", residentId)
                .query(Row.to(row -> erasure(row, new TreeMap<>())))
                .optional();
    }

    /// The latest wish that has not been called off.
    Optional<UUID> findLatest(UUID residentId) {
        return jdbc.sql("""
                        select id from erasure where resident_id = :resident and state <> 'called_off'
                        order by requested_at desc limit 1
                        """).param("resident", residentId).query(UUID.class).optional();
    }

    /// Notes that a service has forgotten; the first time counts.
    ///
    /// @return whether there is such an erasure
    public boolean forgotten(UUID id, String service, Instant at) {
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

    private static Erasure erasure(Row row, SortedMap<String, Instant> forgottenAt) throws SQLException {
        State state = switch (row.text("state")) {
            case "waiting" ->
                new State.Waiting(JSON.readValue(row.text("waits_for"), new TypeReference<List<UnderWay>>() {}));
            case "called_off" -> new State.CalledOff();
            default -> new State.Begun(forgottenAt);
        };
        return new Erasure(row.uuid("id"), row.uuid("resident_id"), row.instant("requested_at"), state);
    }

    private SortedMap<String, Instant> forgottenAt(UUID id) {
        SortedMap<String, Instant> forgotten = new TreeMap<>();
        jdbc.sql("select service, forgotten_at from erasure_at_service where erasure_id = :id")
                .param("id", id)
                .query(Row.to(row -> forgotten.put(row.text("service"), row.instant("forgotten_at"))))
                .list();
        return forgotten;
    }
}
