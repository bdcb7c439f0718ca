package io.yike.drills.year;

import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.ApiClient;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Pattern;

/// The lists and searches of the drill, with random values from the history.
public final class ListRequests {

    /// The requests, one per line, each as the caller's role and the path. `{a|b}` is a random choice, and other
    /// braces hold the name of a value. A chain and a fleet act for the real stores and couriers, which have the
    /// most history.
    static final List<String> ALL = """
            operator /v1/orders
            operator /v1/orders?reference={reference}
            operator /v1/orders?state={placed|offered|accepted|ready}
            operator /v1/orders?state=placed&state=offered&state=accepted&state=ready
            operator /v1/orders?state={completed|cancelled|unfulfilled|returned}&placedUntil={time}
            operator /v1/orders?fulfilment={pickup|delivery}&placedUntil={time}
            operator /v1/orders?storeId={anyStore}&placedUntil={time}
            operator /v1/orders?storeId={store}&state={ready|cancelled|returned}
            operator /v1/orders?residentId={resident}
            operator /v1/orders?platformId={platform}&placedUntil={time}
            platform /v1/orders?placedUntil={time}
            platform /v1/orders?reference={reference}
            platform /v1/orders?state={placed|accepted|completed|cancelled|unfulfilled|returned}
            platform /v1/orders?storeId={anyStore}
            chain /v1/orders
            chain /v1/orders?state=accepted&state=ready
            chain /v1/orders?storeId={store}&placedUntil={time}
            operator /v1/orders/{order}/events
            operator /v1/recipient-readings?residentId={resident}
            operator /v1/ratings?storeId={store}
            chain /v1/invoice-requests?storeId={store}
            operator /v1/{refund-claims|cash-refunds|transfers}
            operator /v1/accounts
            fleet /v1/accounts
            chain /v1/accounts/store:{store}
            chain /v1/accounts/store:{store}/statement?from={monthAgo}&to={today}
            operator /v1/accounts/platform:{platform}/statement?from={monthAgo}&to={today}
            chain /v1/settlements/store:{store}/{day}
            operator /v1/settlements/platform:{platform}/{day}?limit=200
            chain /v1/stores/{store}/offers
            chain /v1/stores/{store}/offers?state={open|accepted|ready|completed|declined|expired|withdrawn|released}
            chain /v1/stores/{store}/returned-bags
            chain /v1/stores/{store}/items?q={milk|rice|niunai}
            operator /v1/stores
            platform /v1/products?{point}&sort=popular
            platform /v1/assortment?{point}&q={milk|rice|niunai}
            operator /v1/unmet-demand?before={time}
            operator /v1/unmet-demand?reason={item_sold_out|no_courier}
            operator /v1/deliveries
            operator /v1/deliveries?state={pending|assigned|picked_up|delivered|returned|cancelled}
            operator /v1/deliveries?orderId={order}
            operator /v1/deliveries?courierId={anyCourier}
            operator /v1/deliveries?storeId={store}&state={assigned|delivered|returned|cancelled}
            platform /v1/deliveries
            chain /v1/deliveries
            fleet /v1/deliveries
            fleet /v1/deliveries?state={assigned|returned|cancelled}
            operator /v1/courier-offers?state={open|accepted|declined|expired|withdrawn}
            fleet /v1/courier-offers
            fleet /v1/courier-offers?state={open|declined|expired|withdrawn}
            fleet /v1/courier-offers?courierId={courier}
            fleet /v1/couriers/{courier}/earnings?day={day}
            fleet /v1/{couriers|incidents}
            platform /v1/{events|webhook-deliveries}
            """.lines().toList();

    private static final Pattern BRACES = Pattern.compile("\\{([^}]+)}");

    /// One request with its values.
    record Request(ApiClient caller, String path) {}

    private final Map<String, List<String>> values = new HashMap<>();
    private final Random random = new Random(1);
    private final ApiClient operator;
    private final ApiClient platform;
    private final Map<UUID, ApiClient> byParty;
    private final Instant end;

    /// @param byParty the clients that act for the real stores and couriers, by their ids
    /// @param end the end of the history
    public ListRequests(
            StackAddresses stack, ApiClient operator, ApiClient platform, Map<UUID, ApiClient> byParty, Instant end)
            throws SQLException {
        this.operator = operator;
        this.platform = platform;
        this.byParty = Map.copyOf(byParty);
        this.end = end;
        try (var orders = new Session(stack.database("order-service"));
                var dispatch = new Session(stack.database("dispatch-service"))) {
            values.put("order", sample(orders, "orders", "id"));
            values.put("reference", sample(orders, "orders", "reference"));
            values.put("resident", sample(orders, "orders", "resident_id"));
            values.put("anyStore", sample(orders, "orders", "store_id"));
            values.put("platform", sample(dispatch, "delivery", "platform_id"));
            values.put("anyCourier", sample(dispatch, "delivery", "courier_id"));
            values.put(
                    "point", sample(dispatch, "delivery", "'lat=' || pickup_latitude || '&lng=' || pickup_longitude"));
        }
        values.put("store", originalPartyIds("anyStore"));
        values.put("courier", originalPartyIds("anyCourier"));
    }

    /// A random sample of a column's values, from about 300 pages across the whole table.
    private static List<String> sample(Session session, String table, String column) throws SQLException {
        return session.texts("""
                select value from (
                    select %2$s as value from %1$s
                    tablesample system (least(100, 300 * 100.0 * 8192 / pg_relation_size('%1$s')))) sample
                where value is not null""".formatted(table, column));
    }

    private List<String> originalPartyIds(String name) {
        return Objects.requireNonNull(values.get(name)).stream()
                .filter(id -> byParty.containsKey(UUID.fromString(id)))
                .toList();
    }

    /// Fills in one line of [#ALL].
    Request next(String line) {
        var parts = line.split(" ", 2);
        var chosen = new HashMap<String, String>();
        var path = BRACES.matcher(parts[1])
                .replaceAll(name -> chosen.computeIfAbsent(Objects.requireNonNull(name.group(1)), this::value));
        var caller = switch (parts[0]) {
            case "operator" -> operator;
            case "platform" -> platform;
            case "chain" -> byParty.get(UUID.fromString(chosen.computeIfAbsent("store", this::value)));
            case "fleet" -> byParty.get(UUID.fromString(chosen.computeIfAbsent("courier", this::value)));
            default -> throw new IllegalArgumentException("unknown caller in " + line);
        };
        return new Request(Objects.requireNonNull(caller), path);
    }

    private String value(String name) {
        var time = end.minus(random.nextInt(HistoryPlan.DAYS * 24), ChronoUnit.HOURS);
        var today = LocalDate.ofInstant(end, ZoneOffset.UTC).plusDays(1);
        return switch (name) {
            case "time" -> time.toString();
            case "day" -> LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
            case "today" -> today.toString();
            case "monthAgo" -> today.minusDays(30).toString();
            default -> {
                var choices = values.getOrDefault(name, List.of(name.split("\\|", -1)));
                yield choices.get(random.nextInt(choices.size()));
            }
        };
    }
}
