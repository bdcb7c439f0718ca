package io.yike.store.routing;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;
import static io.yike.kit.wire.WireValues.wireValueOrNull;

import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.jdbc.LockedRows;
import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import io.yike.kit.page.Cursor;
import io.yike.store.StoreChanges;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.PassedOverReason;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.ranking.UnmetReason;
import io.yike.store.routing.RoutingEvents.PendingEvent;
import io.yike.store.routing.RoutingWrites.ChangedOffer;
import io.yike.store.routing.RoutingWrites.ChangedRouting;
import io.yike.store.routing.domain.AnswerOutcome;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferedLine;
import io.yike.store.routing.domain.OfferedOrder;
import io.yike.store.routing.domain.OrderNumber;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores routings and their offers. Each change is written with its outbox events in one transaction.
@Repository
public class Routings {

    private static final String ROUTING = """
            routing.order_id, routing.fulfilment, routing.counter_store_id, routing.lines, routing.at_store_prices,
            routing.destination_latitude, routing.destination_longitude, routing.window_start, routing.window_end,
            routing.placed_at, routing.state, routing.store_id, routing.offer_id, routing.offer_at, routing.route_until,
            routing.reason, routing.attempts, routing.sequence, routing.quoted_store_id, routing.only_store_id,
            routing.round_id, routing.programme_id, routing.paid_at_hand_over, routing.to_locker,
            routing.substitute_skus, routing.chain_id
            """;

    private static final String INSERT_OFFER = """
            INSERT INTO offer (id, order_id, store_id, attempt, state, automatic, lines, accepted_lines, reason,
                               travel_seconds, courier_seconds, offered_at, expires_at, answered_at, ready_at,
                               promise_at, age_restricted, number_day, number, round_id, last_store, store_delivers)
            VALUES (:id, :order, :store, :attempt, :state, :automatic, CAST(:lines AS jsonb),
                    CAST(:packed AS jsonb), :reason, :travel, :courier, :offeredAt, :expiresAt, :answeredAt,
                    :readyAt, :promiseAt, :ageRestricted, CAST(:numberDay AS date), :number, :round, :lastStore,
                    :storeDelivers)""";

    /// A CTE that shadows the `offer` table with the store's active offers. Without it, PostgreSQL may scan this
    /// store's whole history when other stores have many active offers.
    private static final String ONLY_ACTIVE = """
            WITH offer AS MATERIALIZED (
                SELECT * FROM offer WHERE store_id = :store AND state IN ('open', 'accepted', 'ready'))
            """;

    private static final String OFFERED_ORDERS = "SELECT " + OfferRows.COLUMNS + """
                 , routing.kind, routing.fulfilment, routing.window_start, routing.window_end, routing.round_id,
                   routing.state AS routing_state, routing.attempts
              FROM offer JOIN routing USING (order_id)
            """;

    private static final LockedRows<UUID, Routing> LOCKED = new LockedRows<>(Routing.class, "routing");

    private final JdbcClient jdbc;
    private final DeferredWrites writes;
    private final Outbox outbox;
    private final JsonMapper json;
    private final StoreChanges changes;
    private final OfferRows offers;

    Routings(JdbcClient jdbc, DeferredWrites writes, Outbox outbox, JsonMapper json, StoreChanges changes) {
        this.jdbc = jdbc;
        this.writes = writes;
        this.outbox = outbox;
        this.json = json;
        this.changes = changes;
        this.offers = new OfferRows(json);
    }

    /// An offer with its order's routing, both locked.
    record LockedOffer(Routing routing, Offer offer) {

        AnswerOutcome applied(Offer answered) {
            return new AnswerOutcome.Applied(OfferedOrder.of(answered, routing.order()));
        }
    }

    /// Adds the order's routing. Returns false if it already exists.
    public boolean add(RoutedOrder order, Instant now) {
        Coordinate destination = order.destination();
        Window window = order.window();
        boolean isNew = writes.sqlWithoutFlush("""
                        INSERT INTO routing (order_id, kind, fulfilment, counter_store_id, lines, at_store_prices, destination_latitude,
                                             destination_longitude, window_start, window_end, placed_at, state, attempts,
                                             sequence, changed_at, quoted_store_id, only_store_id, round_id, programme_id,
                                             paid_at_hand_over, to_locker, substitute_skus, chain_id)
                        VALUES (:order, :kind, :fulfilment, :counterStore, CAST(:lines AS jsonb), :atStorePrices, :latitude, :longitude,
                                :start, :end, :placedAt, 'awaiting_payment', 0, 0, :now, :quotedStore, :onlyStore,
                                :round, :programme, :paidAtHandOver, :toLocker,
                                CAST(:substitutes AS jsonb), :chain)
                        ON CONFLICT (order_id) DO NOTHING""")
                        .param("order", order.id())
                        .param("kind", order.counterStoreId() == null ? "routed" : "counter")
                        .param("fulfilment", wireValue(order.fulfilment()))
                        .param("counterStore", order.counterStoreId())
                        .param("quotedStore", order.quotedStoreId())
                        .param("onlyStore", order.onlyStoreId())
                        .param("chain", order.chainId())
                        .param("round", order.roundId())
                        .param("programme", order.programmeId())
                        .param(
                                "substitutes",
                                order.substituteSkus() == null ? null : json.writeValueAsString(order.substituteSkus()))
                        .param("toLocker", order.toLocker())
                        .param("paidAtHandOver", order.paidAtHandOver())
                        .param("lines", linesJson(order))
                        .param("atStorePrices", order.atStorePrices())
                        .param("latitude", destination == null ? null : destination.latitude())
                        .param("longitude", destination == null ? null : destination.longitude())
                        .param("start", timeOrNull(window == null ? null : window.start()))
                        .param("end", timeOrNull(window == null ? null : window.end()))
                        .param("placedAt", Row.utc(order.placedAt()))
                        .param("now", Row.utc(now))
                        .update()
                == 1;
        if (isNew) {
            LOCKED.put(order.id(), Routing.of(order));
        }
        return isNew;
    }

    /// Saves the lines of a locked routing's order.
    void saveLines(RoutedOrder order) {
        jdbc.sql("UPDATE routing SET lines = CAST(:lines AS jsonb) WHERE order_id = :order")
                .param("lines", linesJson(order))
                .param("order", order.id())
                .update();
    }

    private String linesJson(RoutedOrder order) {
        return json.writeValueAsString(
                order.lines().stream().map(OrderLineRow::of).toList());
    }

    public Optional<Routing> find(UUID orderId) {
        return jdbc.sql("SELECT " + ROUTING + "FROM routing WHERE order_id = :order")
                .param("order", orderId)
                .query(Row.to(this::routing))
                .optional();
    }

    /// Locks the routing until the transaction ends. Every change to a routing, its offers or its reservation needs
    /// this lock.
    public Optional<Routing> lock(UUID orderId) {
        return LOCKED.find(orderId)
                .or(() -> jdbc.sql("SELECT " + ROUTING + "FROM routing WHERE order_id = :order FOR NO KEY UPDATE")
                        .param("order", orderId)
                        .query(Row.to(this::routing))
                        .optional()
                        .map(routing -> LOCKED.put(orderId, routing)));
    }

    /// Locks and loads these routings with one query for [#lock], except those that another transaction holds.
    void lockAhead(Set<UUID> orderIds) {
        jdbc.sql("SELECT " + ROUTING + "FROM routing WHERE order_id = ANY (:orders) FOR NO KEY UPDATE SKIP LOCKED")
                .param("orders", orderIds.toArray(UUID[]::new))
                .query(Row.to(this::routing))
                .list()
                .forEach(routing -> LOCKED.put(routing.order().id(), routing));
    }

    /// Locks the routing of the offer's order and then the offer, so that both are read in their latest committed
    /// state.
    Optional<LockedOffer> lockOffer(UUID offerId) {
        return jdbc.sql("SELECT " + ROUTING + ", " + OfferRows.COLUMNS + """
                          FROM offer JOIN routing USING (order_id)
                         WHERE offer.id = :offer
                           FOR NO KEY UPDATE OF routing, offer""")
                .param("offer", offerId)
                .query(Row.to(row -> new LockedOffer(routing(row), offers.offer(row))))
                .optional();
    }

    /// Saves a routing that has no offer, or whose offer is unchanged.
    void save(Routing routing, Instant now) {
        save(routing, List.of(), List.of(), now);
    }

    /// Saves a routing with its candidates, and publishes the events.
    ///
    /// @param candidates the new candidates; an empty list keeps the stored ones
    void save(Routing routing, List<Candidate> candidates, List<PendingEvent> events, Instant now) {
        UUID orderId = routing.order().id();
        Routing saved =
                new Routing(routing.order(), routing.state(), routing.attempts(), routing.sequence() + events.size());
        String candidatesJson =
                candidates.isEmpty() ? null : json.writeValueAsString(RoutingEvents.candidates(candidates));
        writes.add(RoutingWrites.ROUTINGS, new ChangedRouting(LOCKED.put(orderId, saved), candidatesJson, now));
        for (int i = 0; i < events.size(); i++) {
            PendingEvent event = events.get(i);
            outbox.append(
                    new OutgoingEvent(event.type(), orderId.toString(), routing.sequence() + i + 1, event.data()));
        }
    }

    /// Saves a routing together with its changed offer.
    void save(Routing routing, Offer answered, List<PendingEvent> events, Instant now) {
        changes.markChanged();
        writes.add(RoutingWrites.OFFERS, new ChangedOffer(answered, offers.packed(answered)));
        save(routing, List.of(), events, now);
    }

    /// Saves a routing together with a new offer.
    ///
    /// @param candidates the new candidates; an empty list keeps the stored ones
    void offer(Routing routing, Offer newOffer, List<Candidate> candidates, List<PendingEvent> events, Instant now) {
        changes.markChanged();
        OrderNumber number = newOffer.number();
        jdbc.sql(INSERT_OFFER)
                .param("id", newOffer.id())
                .param("order", routing.order().id())
                .param("store", newOffer.storeId())
                .param("round", routing.order().roundId())
                .param("lastStore", newOffer.terms().lastStore())
                .param("storeDelivers", newOffer.terms().storeDelivers())
                .param("attempt", newOffer.terms().attempt())
                .param("state", wireValue(newOffer.state()))
                .param("automatic", newOffer.automatic())
                .param("ageRestricted", newOffer.terms().ageRestricted())
                .param("lines", offers.lines(newOffer))
                .param("packed", offers.packed(newOffer))
                .param("reason", newOffer.reason())
                .param("numberDay", number == null ? null : number.day())
                .param("number", number == null ? null : number.value())
                .param("travel", newOffer.terms().travelSeconds())
                .param("courier", newOffer.terms().courierSeconds())
                .param("offeredAt", Row.utc(newOffer.terms().offeredAt()))
                .param("expiresAt", timeOrNull(newOffer.expiresAt()))
                .param("answeredAt", timeOrNull(newOffer.answeredAt()))
                .param("readyAt", timeOrNull(newOffer.readyAt()))
                .param("promiseAt", Row.utc(newOffer.promiseAt()))
                .update();
        save(routing, candidates, events, now);
    }

    /// Returns the stores whose offer for the order was declined, expired or withdrawn, each with that reason.
    public Map<UUID, PassedOverReason> alreadyOffered(UUID orderId) {
        Map<UUID, PassedOverReason> outcomes = new HashMap<>();
        jdbc.sql("""
                        SELECT store_id, state FROM offer
                         WHERE order_id = :order AND state IN ('declined', 'expired', 'withdrawn')
                         ORDER BY attempt""")
                .param("order", orderId)
                .query(Row.to(row -> Map.entry(row.uuid("store_id"), passedOver(row.text("state")))))
                .list()
                .forEach(end -> outcomes.put(end.getKey(), end.getValue()));
        return outcomes;
    }

    /// Returns the stores whose only offer for the order expired while other stores were left, first one first.
    List<UUID> missedShortDeadline(UUID orderId) {
        return jdbc.sql("""
                        SELECT store_id FROM offer WHERE order_id = :order
                         GROUP BY store_id HAVING count(*) = 1 AND bool_and(state = 'expired' AND NOT last_store)
                         ORDER BY min(attempt)""")
                .param("order", orderId)
                .query(Row.to(row -> row.uuid("store_id")))
                .list();
    }

    private static PassedOverReason passedOver(String offerState) {
        return switch (offerState) {
            case "declined" -> PassedOverReason.DECLINED;
            case "expired" -> PassedOverReason.OFFER_EXPIRED;
            case "withdrawn" -> PassedOverReason.WITHDRAWN;
            default ->
                throw new IllegalStateException(
                        "An offer that is " + offerState + " gives no reason to skip its store");
        };
    }

    /// Makes a locked routing a pickup. Writing its offer wakes the store's long polls.
    void changeToPickup(UUID orderId) {
        changes.markChanged();
        jdbc.sql("""
                        WITH collected AS (
                            UPDATE offer SET travel_seconds = 0, courier_seconds = 0, promise_at = ready_at
                             WHERE order_id = :order AND state IN ('accepted', 'ready'))
                        UPDATE routing SET fulfilment = 'pickup' WHERE order_id = :order""").param("order", orderId).update();
    }

    /// Saves the new deadline of a locked offer.
    void saveExpiry(Offer offer) {
        changes.markChanged();
        jdbc.sql("UPDATE offer SET expires_at = :until WHERE id = :offer")
                .param("until", Row.utc(Objects.requireNonNull(offer.expiresAt())))
                .param("offer", offer.id())
                .update();
    }

    /// Moves the window of a round's locked routing, with its deadlines and the times of its accepted offer.
    void moveWindow(UUID orderId, Window window) {
        changes.markChanged();
        jdbc.sql("""
                        WITH moved AS (
                            UPDATE offer
                               SET promise_at = greatest(promise_at, :start),
                                   ready_at = CASE state WHEN 'ready' THEN ready_at ELSE greatest(
                                       ready_at, CAST(:start AS timestamptz) - make_interval(secs => travel_seconds)) END
                             WHERE order_id = :order AND state IN ('accepted', 'ready'))
                        UPDATE routing
                           SET window_start = :start, window_end = :end, route_until = :end,
                               offer_at = CASE state WHEN 'scheduled' THEN CAST(:end AS timestamptz) END
                         WHERE order_id = :order""")
                .param("start", Row.utc(window.start()))
                .param("end", Row.utc(window.end()))
                .param("order", orderId)
                .update();
    }

    /// Stores the lines that a store holds for a time window, with their prices.
    void saveHeldLines(UUID orderId, List<OfferedLine> lines) {
        jdbc.sql("UPDATE routing SET held_lines = CAST(:lines AS jsonb) WHERE order_id = :order")
                .param("lines", offers.write(lines))
                .param("order", orderId)
                .update();
    }

    /// Returns the lines and prices that a store holds for a time window; empty if no store has held the order.
    Optional<List<OfferedLine>> heldLines(UUID orderId) {
        return jdbc.sql("SELECT held_lines FROM routing WHERE order_id = :order AND held_lines IS NOT NULL")
                .param("order", orderId)
                .query(Row.to(row -> offers.read(row.text("held_lines"))))
                .optional();
    }

    /// Returns the offer that a store had accepted when the order ended.
    Optional<Offer> findEndedOffer(UUID orderId) {
        return jdbc.sql("SELECT " + OfferRows.COLUMNS
                        + "FROM offer WHERE order_id = :order AND state IN ('completed', 'released')")
                .param("order", orderId)
                .query(Row.to(offers::offer))
                .optional();
    }

    public Optional<Offer> findOffer(UUID offerId) {
        return jdbc.sql("SELECT " + OfferRows.COLUMNS + "FROM offer WHERE id = :id")
                .param("id", offerId)
                .query(Row.to(offers::offer))
                .optional();
    }

    public Optional<OfferedOrder> findOffered(UUID offerId) {
        return jdbc.sql(OFFERED_ORDERS + "WHERE offer.id = :id")
                .param("id", offerId)
                .query(Row.to(this::offered))
                .optional();
    }

    /// Returns these offers in the order of their ids in the list.
    public List<OfferedOrder> listOffered(List<UUID> offerIds) {
        return jdbc.sql(OFFERED_ORDERS + "WHERE offer.id = ANY (:ids) ORDER BY array_position(:ids, offer.id)")
                .param("ids", offerIds.toArray(UUID[]::new))
                .query(Row.to(this::offered))
                .list();
    }

    /// Returns one page of the matching rows, newest first.
    public List<OfferedOrder> listOffered(
            UUID storeId, Offer.@Nullable State state, @Nullable UUID orderId, @Nullable Cursor after, int limit) {
        boolean isActive = state == Offer.State.OPEN || state == Offer.State.ACCEPTED || state == Offer.State.READY;
        return jdbc.sql((isActive ? ONLY_ACTIVE : "") + OFFERED_ORDERS + """
                         WHERE offer.store_id = :store
                           AND (CAST(:state AS text) IS NULL OR offer.state = :state)
                           AND (CAST(:order AS uuid) IS NULL OR offer.order_id = :order)
                           AND (CAST(:at AS timestamptz) IS NULL OR (offered_at, id) < (:at, CAST(:after AS uuid)))
                         ORDER BY offered_at DESC, id DESC
                         LIMIT :limit""")
                .param("store", storeId)
                .param("state", wireValueOrNull(state))
                .param("order", orderId)
                .param("at", timeOrNull(after == null ? null : after.at()))
                .param("after", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(this::offered))
                .list();
    }

    /// Lists the store's open and accepted offers, newest first.
    List<OfferedOrder> listActive(UUID storeId) {
        return jdbc.sql(OFFERED_ORDERS + """
                         WHERE offer.store_id = :store AND offer.state IN ('open', 'accepted')
                         ORDER BY offered_at DESC, id DESC""")
                .param("store", storeId)
                .query(Row.to(this::offered))
                .list();
    }

    /// Counts the store's orders that are offered or accepted and not yet ready, except those of rounds.
    public int countOpenOrders(UUID storeId) {
        return jdbc.sql("""
                        SELECT count(*) FROM offer
                         WHERE store_id = :store AND state IN ('open', 'accepted') AND round_id IS NULL""").param("store", storeId).query(Integer.class).single();
    }

    private OfferedOrder offered(Row row) throws SQLException {
        Offer offer = offers.offer(row);
        return new OfferedOrder(
                offer,
                row.text("kind").equals("counter"),
                constant(Fulfilment.class, row.text("fulfilment")),
                window(row),
                row.findUuid("round_id").orElse(null),
                outcome(offer, row.text("routing_state"), row.integer("attempts")));
    }

    private static OfferedOrder.@Nullable OrderOutcome outcome(Offer offer, String routingState, int attempts) {
        if (!offer.endedUnaccepted()) {
            return null;
        }
        if (attempts > offer.terms().attempt()) {
            return OfferedOrder.OrderOutcome.REASSIGNED;
        }
        return routingState.equals("failed") || routingState.equals("released") ? OfferedOrder.OrderOutcome.LOST : null;
    }

    private static @Nullable Window window(Row row) throws SQLException {
        Instant start = row.findInstant("window_start").orElse(null);
        return start == null ? null : new Window(start, row.instant("window_end"));
    }

    private Routing routing(Row row) throws SQLException {
        Double latitude = row.findReal("destination_latitude").orElse(null);
        RoutedOrder order = new RoutedOrder(
                row.uuid("order_id"),
                constant(Fulfilment.class, row.text("fulfilment")),
                row.findUuid("counter_store_id").orElse(null),
                Arrays.stream(StoredJson.read(json, row.text("lines"), OrderLineRow[].class))
                        .map(OrderLineRow::toLine)
                        .toList(),
                row.flag("at_store_prices"),
                latitude == null ? null : new Coordinate(latitude, row.real("destination_longitude")),
                window(row),
                row.instant("placed_at"),
                row.findUuid("quoted_store_id").orElse(null),
                row.findUuid("only_store_id").orElse(null),
                row.findUuid("chain_id").orElse(null),
                row.findUuid("round_id").orElse(null),
                row.findUuid("programme_id").orElse(null),
                row.flag("paid_at_hand_over"),
                row.flag("to_locker"),
                row.findText("substitute_skus")
                        .map(skus -> List.of(StoredJson.read(json, skus, String[].class)))
                        .orElse(null));
        return new Routing(order, state(row), row.integer("attempts"), row.number("sequence"));
    }

    private static RoutingState state(Row row) throws SQLException {
        String state = row.text("state");
        return switch (state) {
            case "awaiting_payment" -> new RoutingState.AwaitingPayment();
            case "seeking" -> new RoutingState.Seeking(row.instant("route_until"));
            case "scheduled" ->
                new RoutingState.Scheduled(row.instant("route_until"), row.uuid("store_id"), row.instant("offer_at"));
            case "offering" ->
                new RoutingState.Offering(row.instant("route_until"), row.uuid("store_id"), row.uuid("offer_id"));
            case "accepted" -> new RoutingState.Accepted(row.uuid("store_id"), row.uuid("offer_id"));
            case "ready" -> new RoutingState.Ready(row.uuid("store_id"), row.uuid("offer_id"));
            case "completed" -> new RoutingState.Completed(row.uuid("store_id"), row.uuid("offer_id"));
            case "failed" -> new RoutingState.Failed(constant(UnmetReason.class, row.text("reason")));
            case "released" -> new RoutingState.Released(row.text("reason"));
            default -> throw new IllegalStateException("Unknown routing state " + state);
        };
    }
}
