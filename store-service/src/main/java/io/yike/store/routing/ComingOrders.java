package io.yike.store.routing;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.timeOrNull;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.time.OpeningHours;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.registering.HeldOrders;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.domain.ComingOrder;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Reads the orders that stores hold for later windows, including the accepted orders of rounds.
@Repository
public class ComingOrders implements HeldOrders {

    private static final String COMING = """
            SELECT routing.order_id, routing.fulfilment, routing.window_start, routing.window_end, routing.round_id,
                   routing.offer_at, coalesce(offer.lines, routing.held_lines) AS lines,
                   (SELECT CAST(candidate ->> 'travelSeconds' AS integer)
                      FROM json_array_elements(routing.candidates) AS candidate
                     WHERE candidate ->> 'storeId' = CAST(routing.store_id AS text) LIMIT 1) AS travel_seconds
              FROM routing LEFT JOIN offer ON offer.id = routing.offer_id
             WHERE routing.window_start IS NOT NULL
               AND (routing.state = 'scheduled' OR routing.round_id IS NOT NULL AND routing.state IN ('accepted', 'ready'))
            """;

    private final JdbcClient jdbc;
    private final OfferRows offers;
    private final Clock clock;

    ComingOrders(JdbcClient jdbc, JsonMapper json, Clock clock) {
        this.clock = clock;
        this.jdbc = jdbc;
        this.offers = new OfferRows(json);
    }

    /// Lists the store's orders, earliest window first.
    public List<ComingOrder> list(UUID storeId, @Nullable Cursor after, int limit) {
        return list(COMING, storeId, after, limit);
    }

    private List<ComingOrder> list(String select, UUID storeId, @Nullable Cursor after, int limit) {
        return jdbc.sql(select + """
                           AND routing.order_id IN (SELECT order_id FROM reservation WHERE store_id = :store)
                           AND (CAST(:at AS timestamptz) IS NULL
                                OR (routing.window_start, routing.order_id) > (:at, CAST(:after AS uuid)))
                         ORDER BY routing.window_start, routing.order_id
                         LIMIT :limit""")
                .param("store", storeId)
                .param("at", timeOrNull(after == null ? null : after.at()))
                .param("after", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(this::order))
                .list();
    }

    /// Lists the orders that fit the store's hours, but not these.
    public List<ComingOrder> listExcludedBy(OpeningHours hours, Store store) {
        Instant now = clock.instant();
        return list(store.id(), null, Integer.MAX_VALUE).stream()
                .filter(order -> order.fits(store.profile().hours(), store, now) && !order.fits(hours, store, now))
                .toList();
    }

    @Override
    public int countExcluded(Store before, Store after) {
        Instant now = clock.instant();
        // A suspended or retired store can finish the orders that it has accepted.
        String select = after.isActive() ? COMING : COMING + "AND routing.state = 'scheduled'\n";
        return (int) list(select, before.id(), null, Integer.MAX_VALUE).stream()
                .filter(order -> order.canBeServedBy(before, now) && !order.canBeServedBy(after, now))
                .count();
    }

    /// Returns the orders of all stores, by the store's id.
    public Map<UUID, List<ComingOrder>> byStore() {
        return jdbc
                .sql("SELECT * FROM (" + COMING + """
                        ) AS coming,
                        LATERAL (SELECT DISTINCT store_id FROM reservation WHERE order_id = coming.order_id) AS held""")
                .query(Row.to(row -> Map.entry(row.uuid("store_id"), order(row))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    Optional<ComingOrder> find(UUID orderId) {
        return jdbc.sql(COMING + "AND routing.order_id = :order")
                .param("order", orderId)
                .query(Row.to(this::order))
                .optional();
    }

    private ComingOrder order(Row row) throws SQLException {
        Fulfilment fulfilment = constant(Fulfilment.class, row.text("fulfilment"));
        UUID roundId = row.findUuid("round_id").orElse(null);
        return new ComingOrder(
                row.uuid("order_id"),
                fulfilment,
                new Window(row.instant("window_start"), row.instant("window_end")),
                roundId,
                roundId == null ? row.instant("offer_at") : null,
                Duration.ofSeconds(
                        fulfilment == Fulfilment.PICKUP
                                ? 0
                                : row.findInteger("travel_seconds").orElse(0)),
                offers.read(row.text("lines")));
    }
}
