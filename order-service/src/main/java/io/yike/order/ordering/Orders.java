package io.yike.order.ordering;

import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.jdbc.LockedRows;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.parties.StoreHandovers;
import io.yike.order.tracking.Timeline;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores orders with their timeline and outbox events in one transaction.
@Repository
public class Orders {

    private static final String SELECT = """
            select o.*,
                (select json_agg(json_build_object('line', l.line, 'sku', l.sku, 'name', l.name, 'quantity', l.quantity,
                        'unitPrice', l.unit_price, 'substitution', l.substitution, 'forAll', l.for_all,
                        'storePriceAtMost', l.store_price_at_most, 'weightGrams', l.weight_grams,
                        'listing', l.listing, 'source', l.source) order by l.line)
                    from order_line l where l.order_id = o.id) as lines,
                exists (select from locker_drop d where d.order_id = o.id) as to_locker,
                exists (select from take_back t where t.order_id = o.id) as has_take_back,
                (select handed_over_at from store_handover h where h.store_id = coalesce(o.store_id, o.taken_at))
                    as store_handed_over_at
            from orders o
            """;

    private static final String ADD = """
            with lines as (
                insert into order_line
                    (order_id, line, sku, name, quantity, unit_price, substitution, for_all, store_price_at_most,
                        weight_grams, listing, source)
                select :orderId, l.*
                from jsonb_to_recordset(:lines::jsonb)
                    l(line int, sku text, name text, quantity int, "unitPrice" bigint, substitution text,
                        "forAll" bigint, "storePriceAtMost" bigint, "weightGrams" int, listing jsonb, source jsonb)
            ), contacts as (
                insert into order_contact (order_id, recipient_name, recipient_phone, recipient_note, address,
                    payer_name, payer_phone)
                values (:orderId, :recipientName, :recipientPhone, :recipientNote, :address, :payerName, :payerPhone)
            )
            insert into orders (id, kind, fulfilment, buyer_role, buyer_id, resident_id, taken_at, goods_total,
                delivery_fee, currency, pay_by, latitude, longitude, window_start, window_end, unreachable,
                quote_id, reference, agreement, placed_at, updated_at, sequence, state, detail, store_id, delivery, ended_at)
            values (:orderId, :kind, :fulfilment, :buyerRole, :buyerId, :residentId, :takenAt, :goodsTotal,
                :deliveryFee, :currency, :payBy, :latitude, :longitude, :windowStart, :windowEnd, :unreachable,
                :quoteId, :reference, :agreement::jsonb, :placedAt, :updatedAt, :sequence, :state, :detail::jsonb, :storeId,
                :delivery::jsonb, :endedAt)
            """;

    private static final String AMEND = """
            update orders
            set fulfilment = :fulfilment, delivery_fee = :deliveryFee, window_start = :windowStart,
                window_end = :windowEnd, agreement = :agreement::jsonb, pay_by = :payBy
            where id = :orderId
            """;

    /// The lines, and whether an order has a locker or a take-back, never change after placing.
    private static final LockedRows<UUID, Order> LOCKED = new LockedRows<>(Order.class, "orders");

    private final JdbcClient jdbc;
    private final DeferredWrites writes;
    private final Timeline timeline;
    private final Outbox outbox;
    private final OrderMeters meters;
    private final StoreHandovers handovers;

    Orders(
            JdbcClient jdbc,
            DeferredWrites writes,
            Timeline timeline,
            Outbox outbox,
            OrderMeters meters,
            StoreHandovers handovers) {
        this.handovers = handovers;
        this.jdbc = jdbc;
        this.writes = writes;
        this.timeline = timeline;
        this.outbox = outbox;
        this.meters = meters;
    }

    /// Inserts a new order with its lines, contacts and events, all in the current transaction.
    public Order add(Order order, Contacts contacts, List<OrderEvent> events) {
        return write(
                order,
                events,
                sequenced -> jdbc.sql(ADD)
                        .params(OrderRows.mutableColumns(sequenced))
                        .params(OrderRows.fixedColumns(sequenced))
                        .params(OrderRows.contactColumns(contacts))
                        .update());
    }

    /// Saves a locked order, its timeline and its outbox events, all in the current transaction.
    public Order save(Order order, List<OrderEvent> events) {
        if (events.stream().anyMatch(OrderEvent::amendsTerms)) {
            jdbc.sql(AMEND)
                    .params(OrderRows.fixedColumns(order))
                    .param("orderId", order.id())
                    .update();
        }
        return write(order, events, sequenced -> writes.add(OrderRows.CHANGED, LOCKED.put(sequenced.id(), sequenced)));
    }

    private Order write(Order order, List<OrderEvent> events, Consumer<Order> statement) {
        List<OutgoingEvent> outgoingEvents = Announcements.of(order, events);
        Order sequenced = order.withSequence(order.sequence() + outgoingEvents.size());
        statement.accept(sequenced);
        events.forEach(event -> timeline.append(order.id(), TimelineEntries.of(event)));
        if (sequenced.isTest()) {
            outgoingEvents.forEach(event -> outbox.append(TestEvents.wrap(sequenced.id(), "/order-service", event)));
        } else {
            outgoingEvents.forEach(outbox::append);
            meters.afterCommit(sequenced, events);
        }
        return sequenced;
    }

    public Optional<Order> find(UUID id) {
        return jdbc.sql(SELECT + "where o.id = :id")
                .param("id", id)
                .query(Row.to(OrderRows::order))
                .optional();
    }

    /// Returns these orders by id.
    public Map<UUID, Order> findAll(List<UUID> ids) {
        return jdbc
                .sql(SELECT + "where o.id = any(:ids)")
                .param("ids", ids.toArray(UUID[]::new))
                .query(Row.to(OrderRows::order))
                .list()
                .stream()
                .collect(Collectors.toMap(Order::id, order -> order));
    }

    /// Loads the order and locks it until the transaction ends.
    public Optional<Order> findLocked(UUID id) {
        return LOCKED.find(id)
                .or(() -> jdbc.sql(SELECT + "where o.id = :id for update of o")
                        .param("id", id)
                        .query(Row.to(OrderRows::order))
                        .optional()
                        .map(order -> LOCKED.put(id, order)));
    }

    /// Locks and loads these orders with one query for [#findLocked], except those that another transaction holds.
    void lockAhead(Set<UUID> ids) {
        jdbc.sql(SELECT + "where o.id = any(:ids) for update of o skip locked")
                .param("ids", ids.toArray(UUID[]::new))
                .query(Row.to(OrderRows::order))
                .list()
                .forEach(order -> LOCKED.put(order.id(), order));
    }

    /// Locks an existing order until the transaction ends. A later [#findLocked] needs no query.
    public void lock(UUID id) {
        var _ = findLocked(id).orElseThrow();
    }

    void replaceAgreement(UUID id, Agreement agreement) {
        jdbc.sql("update orders set agreement = :agreement::jsonb where id = :id")
                .param("id", id)
                .param("agreement", AgreementColumn.write(agreement))
                .update();
    }

    /// Whether an order was already placed with this quote.
    public boolean isQuoteUsed(UUID quoteId) {
        return jdbc.sql("select exists (select from orders where quote_id = :quoteId)")
                .param("quoteId", quoteId)
                .query(Boolean.class)
                .single();
    }

    /// Lists orders, newest first. A caller who can see all orders gets test orders only when filtering by
    /// their platform.
    public List<Order> list(OrderFilter filter, int limit) {
        OrderFilter.Owners owners = filter.visibleTo();
        OrderListQuery query = new OrderListQuery(filter, owners != null && handovers.includeAny(owners.stores()));
        return jdbc.sql(SELECT + "where o.id = any(" + query.ids() + ") order by o.placed_at desc, o.id desc")
                .params(query.parameters())
                .param("limit", limit)
                .query(Row.to(OrderRows::order))
                .list();
    }

    /// Lists the real orders whose recipient or payer has this phone number, newest first.
    ///
    /// @param phone in E.164 format
    /// @param after the end of the previous page; null for the first page
    public List<Order> listByPhone(String phone, @Nullable Cursor after, int limit) {
        return jdbc.sql(SELECT + """
                where o.id = any(array(
                    select id from orders
                    where id = any(array(
                            select order_id from order_contact where recipient_phone = :phone or payer_phone = :phone))
                        and num_nulls(agreement ->> 'testRun') <> 0
                        and (:afterAt::timestamptz is null or (placed_at, id) < (:afterAt, :afterId::uuid))
                    order by placed_at desc, id desc limit :limit))
                order by o.placed_at desc, o.id desc
                """)
                .param("phone", phone)
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("afterId", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(OrderRows::order))
                .list();
    }
}
