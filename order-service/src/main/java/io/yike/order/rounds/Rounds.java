package io.yike.order.rounds;

import io.yike.contracts.event.RoundClosed;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.order.quoting.domain.Window;
import io.yike.order.rounds.domain.Meal;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundState;
import io.yike.order.rounds.domain.RoundTerms;
import io.yike.order.wire.Rows;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Stores rounds and the orders that joined them. The counts are always read from the orders.
///
/// A cancellation does not write the round's row, so no transaction locks an order and then its round.
@Repository
public class Rounds {

    private static final int NEARBY_METRES = 2_000;

    /// The orders that hold a place in the round `r`.
    private static final String PLACES = """
            from round_order joined join orders o on o.id = joined.order_id
            where joined.round_id = r.id and o.state not in ('cancelled', 'unfulfilled')
            """;

    private static final String COUNTED = """
            select r.*, counts.*, (
                select coalesce(jsonb_object_agg(sku, quantity), '{}') from (
                    select l.sku, sum(l.quantity) as quantity
                    from round_order joined join orders o on o.id = joined.order_id join order_line l on l.order_id = o.id
                    where r.meal and joined.round_id = r.id and o.state not in ('cancelled', 'unfulfilled')
                    group by l.sku) sums) as ordered
            from chosen r, lateral (
                select count(*)::int as places,
                    (count(distinct coalesce(o.resident_id, o.id))
                        filter (where o.state <> 'placed'))::int as authorised
            """ + PLACES + ") counts order by r.opened_at desc, r.id desc";

    private final JdbcClient jdbc;
    private final Outbox outbox;

    Rounds(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    void add(Round round) {
        RoundTerms terms = round.terms();
        Instant opensToAllAt = terms.opensToAllAt();
        RoundTerms.AtPoint atPoint = terms.atPoint();
        Meal meal = terms.meal();
        jdbc.sql("""
                insert into round (id, store_id, store_name, title, items, closes_at, window_start, window_end,
                    fewest_orders, most_orders, place, latitude, longitude, opened_at, state, programme_id,
                    opens_to_all_at, orders_per_resident, store_second_name, second_title, second_place,
                            pickup_point_id, share_basis_points, meal, menu, portions)
                values (:id, :storeId, :storeName, :title, :items::jsonb, :closesAt, :start, :end,
                    :fewest, :most, :place, :latitude, :longitude, :openedAt, 'open', :programmeId,
                    :opensToAllAt, :ordersPerResident, :storeSecondName, :secondTitle, :secondPlace,
                            :pickupPointId, :share, :meal, :menu, :portions::jsonb)
                """)
                .param("id", round.id())
                .param("storeId", terms.storeId())
                .param("storeName", terms.storeName())
                .param("title", terms.title())
                .param("items", Rows.json(terms.items()))
                .param("closesAt", Row.utc(terms.closesAt()))
                .param("start", Row.utc(terms.window().start()))
                .param("end", Row.utc(terms.window().end()))
                .param("fewest", terms.fewestOrders())
                .param("most", terms.mostOrders())
                .param("place", terms.place())
                .param("latitude", terms.point().latitude())
                .param("longitude", terms.point().longitude())
                .param("programmeId", terms.programmeId())
                .param("opensToAllAt", opensToAllAt == null ? null : Row.utc(opensToAllAt))
                .param("ordersPerResident", terms.ordersPerResident())
                .param("storeSecondName", terms.secondNames().storeName())
                .param("secondTitle", terms.secondNames().title())
                .param("secondPlace", terms.secondNames().place())
                .param("pickupPointId", terms.pickupPointId())
                .param("share", atPoint == null ? null : atPoint.shareBasisPoints())
                .param("meal", meal != null)
                .param("menu", meal == null ? null : meal.menu())
                .param("portions", Rows.json(meal == null ? Map.of() : meal.portions()))
                .param("openedAt", Row.utc(round.openedAt()))
                .update();
    }

    /// Saves the new state of a locked round together with its event.
    void saveClosed(Round round, Instant now) {
        jdbc.sql("update round set state = :state, orders_at_close = :orders, sequence = :sequence where id = :id")
                .param("id", round.id())
                .param("state", WireValues.wireValue(round.state()))
                .param("orders", round.orders())
                .param("sequence", round.sequence())
                .update();
        RoundClosed closed = new RoundClosed(
                        round.id(),
                        round.terms().storeId(),
                        round.terms().title(),
                        round.state().hasFailed() ? RoundClosed.State.CANCELLED : RoundClosed.State.GOING_AHEAD,
                        round.orders(),
                        now)
                .secondTitle(round.terms().secondNames().title())
                .meal(round.terms().meal() == null ? null : Boolean.TRUE)
                .reason(round.reason());
        outbox.append(new OutgoingEvent(RoundClosed.TYPE, round.id().toString(), round.sequence(), closed));
    }

    /// Saves the new times of a locked round.
    void saveTimes(Round round) {
        RoundTerms terms = round.terms();
        jdbc.sql("update round set closes_at = :closesAt, window_start = :start, window_end = :end where id = :id")
                .param("id", round.id())
                .param("closesAt", Row.utc(terms.closesAt()))
                .param("start", Row.utc(terms.window().start()))
                .param("end", Row.utc(terms.window().end()))
                .update();
    }

    void saveMeal(UUID id, Meal meal) {
        jdbc.sql("update round set menu = :menu, portions = :portions::jsonb where id = :id")
                .param("id", id)
                .param("menu", meal.menu())
                .param("portions", Rows.json(meal.portions()))
                .update();
    }

    /// Counts the places that a resident holds in a round.
    int placesOf(UUID id, UUID residentId) {
        return jdbc.sql("select (select count(*)::int " + PLACES
                        + " and o.resident_id = :residentId) from round r where r.id = :id")
                .param("id", id)
                .param("residentId", residentId)
                .query(Integer.class)
                .single();
    }

    public Optional<Round> find(UUID id) {
        return jdbc.sql("with chosen as (select * from round where id = :id) " + COUNTED)
                .param("id", id)
                .query(Row.to(Rounds::round))
                .optional();
    }

    /// Locks the round until the transaction ends, and returns it. A second statement counts the orders, so that
    /// the count includes any order that the previous lock holder added.
    public Round lock(UUID id) {
        jdbc.sql("select id from round where id = :id for no key update")
                .param("id", id)
                .query(UUID.class)
                .single();
        return find(id).orElseThrow();
    }

    /// Adds a new order to a locked round. The database rejects an order beyond `mostOrders`.
    public void join(UUID id, UUID orderId) {
        jdbc.sql("insert into round_order (order_id, round_id) values (:orderId, :id)")
                .param("orderId", orderId)
                .param("id", id)
                .update();
        jdbc.sql("update round r set places_at_last_join = (select count(*) " + PLACES + ") where r.id = :id")
                .param("id", id)
                .update();
    }

    /// Returns the orders that hold a place.
    public List<UUID> orderIds(UUID id) {
        return jdbc.sql("select unnest(array(select o.id " + PLACES + ")) as id from round r where r.id = :id")
                .param("id", id)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Returns the store's rounds that have not failed, and whose window has not ended.
    public List<UUID> listComing(UUID storeId, Instant now) {
        return jdbc.sql("""
                select id from round where store_id = :storeId and state in ('open', 'going_ahead') and window_end > :now
                """)
                .param("storeId", storeId)
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Each null field matches all rounds. Without a store, programme or pickup point, only open rounds match.
    ///
    /// @param from the earliest start of the window
    /// @param until the window starts before this time
    public record Filter(
            @Nullable UUID storeId,
            @Nullable UUID programmeId,
            @Nullable UUID pickupPointId,
            @Nullable Boolean isMeal,
            @Nullable Coordinate near,
            @Nullable Instant from,
            @Nullable Instant until) {

        boolean isOpenOnly() {
            return storeId == null && programmeId == null && pickupPointId == null;
        }
    }

    /// Lists rounds, newest first.
    public List<Round> list(Filter filter, @Nullable Cursor after, int limit, Instant now) {
        Coordinate near = filter.near();
        return jdbc.sql("with chosen as (select * from round where "
                        + (filter.isOpenOnly() ? "state = 'open' and closes_at > :now " : "true ") + """
                            and (:storeId::uuid is null or store_id = :storeId)
                            and (:programmeId::uuid is null or programme_id = :programmeId)
                            and (:pickupPointId::uuid is null or pickup_point_id = :pickupPointId)
                            and (:meal::boolean is null or meal = :meal)
                            and (:from::timestamptz is null or window_start >= :from)
                            and (:until::timestamptz is null or window_start < :until)
                            and (:latitude::float8 is null
                                or (latitude - :latitude) ^ 2 + ((longitude - :longitude::float8) * cosd(latitude)) ^ 2 <= :degrees ^ 2)
                            and (:afterAt::timestamptz is null or (opened_at, id) < (:afterAt, :afterId::uuid))
                        order by opened_at desc, id desc limit :limit)
                        """ + COUNTED)
                .param("storeId", filter.storeId())
                .param("programmeId", filter.programmeId())
                .param("pickupPointId", filter.pickupPointId())
                .param("meal", filter.isMeal())
                .param("from", WireValues.timeOrNull(filter.from()))
                .param("until", WireValues.timeOrNull(filter.until()))
                .param("now", Row.utc(now))
                .param("latitude", near == null ? null : near.latitude())
                .param("longitude", near == null ? null : near.longitude())
                .param("degrees", NEARBY_METRES / Earth.METRES_PER_DEGREE)
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("afterId", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Rounds::round))
                .list();
    }

    private static Round round(Row row) throws SQLException {
        RoundState state = WireValues.constant(RoundState.class, row.text("state"));
        UUID pointId = row.findUuid("pickup_point_id").orElse(null);
        return new Round(
                row.uuid("id"),
                new RoundTerms(
                        row.uuid("store_id"),
                        row.text("store_name"),
                        row.text("title"),
                        List.of(Rows.read(row.text("items"), RoundTerms.Item[].class)),
                        row.instant("closes_at"),
                        new Window(row.instant("window_start"), row.instant("window_end")),
                        row.integer("fewest_orders"),
                        row.integer("most_orders"),
                        row.findText("place").orElse(null),
                        new Coordinate(row.real("latitude"), row.real("longitude")),
                        row.findUuid("programme_id").orElse(null),
                        row.findInstant("opens_to_all_at").orElse(null),
                        row.findInteger("orders_per_resident").orElse(null),
                        new RoundTerms.SecondNames(
                                row.findText("store_second_name").orElse(null),
                                row.findText("second_title").orElse(null),
                                row.findText("second_place").orElse(null)),
                        pointId == null ? null : new RoundTerms.AtPoint(pointId, row.integer("share_basis_points")),
                        row.flag("meal")
                                ? new Meal(row.findText("menu").orElse(null), quantities(row.text("portions")))
                                : null),
                row.instant("opened_at"),
                state,
                row.integer(state.hasFailed() ? "orders_at_close" : "authorised"),
                row.integer("places"),
                quantities(row.text("ordered")),
                row.number("sequence"));
    }

    private static Map<String, Integer> quantities(String json) {
        return JsonMapper.shared().readValue(json, new TypeReference<Map<String, Integer>>() {});
    }
}
