package io.yike.order.overview;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.api.OverviewsApi;
import io.yike.contracts.order.model.DailyOverviewJson;
import io.yike.contracts.order.model.OverviewAreaJson;
import io.yike.contracts.order.model.OverviewFiguresJson;
import io.yike.contracts.order.model.OverviewHourJson;
import io.yike.contracts.order.model.OverviewStoreJson;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.order.OrderSettings;
import io.yike.order.overview.OverviewQueries.Attention;
import io.yike.order.overview.OverviewQueries.Placed;
import io.yike.order.wire.Wire;
import io.yike.payments.ledger.Accounts;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OverviewController implements OverviewsApi {

    private static final int HOURS = 24;
    private static final double SQUARES_PER_DEGREE = 200;

    private final OverviewQueries queries;
    private final Accounts accounts;
    private final CurrentCaller currentCaller;
    private final OrderSettings settings;
    private final Clock clock;

    OverviewController(
            OverviewQueries queries,
            Accounts accounts,
            CurrentCaller currentCaller,
            OrderSettings settings,
            Clock clock) {
        this.queries = queries;
        this.accounts = accounts;
        this.currentCaller = currentCaller;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<DailyOverviewJson> getDailyOverview(LocalDate day) {
        currentCaller.get().require(Role.OPERATOR);
        accounts.sumUp();
        Instant now = clock.instant();
        List<Placed> orders = placedOn(day);
        List<Placed> weekBefore = placedOn(day.minusWeeks(1));
        Instant sameTime = now.atZone(settings.zone()).minusWeeks(1).toInstant();
        long[] hours = byHour(orders);
        long[] hoursBefore = byHour(weekBefore);
        Attention attention = queries.attention(now);
        return ResponseEntity.ok(new DailyOverviewJson(
                day,
                settings.zone().getId(),
                figures(orders),
                figures(weekBefore.stream()
                        .filter(order -> !order.placedAt().isAfter(sameTime))
                        .toList()),
                queries.money(day),
                IntStream.range(0, HOURS)
                        .mapToObj(hour -> new OverviewHourJson(hour, hours[hour], hoursBefore[hour]))
                        .toList(),
                grouped(orders, order -> Optional.ofNullable(order.storeId())).stream()
                        .map(store -> new OverviewStoreJson(store.getKey(), figures(store.getValue()))
                                .storeSecondName(store.getValue().stream()
                                        .map(Placed::storeSecondName)
                                        .filter(Objects::nonNull)
                                        .findFirst()
                                        .orElse(null))
                                .storeName(store.getValue().stream()
                                        .map(Placed::storeName)
                                        .filter(Objects::nonNull)
                                        .findFirst()
                                        .orElse(null)))
                        .toList(),
                grouped(
                                orders,
                                order ->
                                        Optional.ofNullable(order.destination()).map(OverviewController::square))
                        .stream()
                        .map(area -> new OverviewAreaJson(Wire.point(area.getKey()), figures(area.getValue())))
                        .toList(),
                attention.items(),
                attention.count()));
    }

    private List<Placed> placedOn(LocalDate day) {
        return queries.placed(
                day.atStartOfDay(settings.zone()).toInstant(),
                day.plusDays(1).atStartOfDay(settings.zone()).toInstant());
    }

    private long[] byHour(List<Placed> orders) {
        long[] hours = new long[HOURS];
        orders.forEach(order -> hours[order.placedAt().atZone(settings.zone()).getHour()]++);
        return hours;
    }

    /// Groups the orders that have a key, largest group first.
    private static <K> List<Map.Entry<K, List<Placed>>> grouped(
            List<Placed> orders, Function<Placed, Optional<K>> key) {
        Map<K, List<Placed>> groups = new LinkedHashMap<>();
        orders.forEach(order -> key.apply(order)
                .ifPresent(found ->
                        groups.computeIfAbsent(found, _ -> new ArrayList<>()).add(order)));
        return groups.entrySet().stream()
                .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
                .toList();
    }

    private static Coordinate square(Coordinate point) {
        return new Coordinate(centre(point.latitude(), 90), centre(point.longitude(), 180));
    }

    private static double centre(double degrees, double limit) {
        return Math.min(limit, (Math.floor(degrees * SQUARES_PER_DEGREE) + 0.5) / SQUARES_PER_DEGREE);
    }

    private OverviewFiguresJson figures(List<Placed> orders) {
        List<Duration> times = orders.stream()
                .filter(order -> order.delivered() && order.immediate())
                .map(order -> Duration.between(order.placedAt(), Objects.requireNonNull(order.endedAt())))
                .toList();
        return new OverviewFiguresJson(
                (long) orders.size(),
                count(orders, order -> order.endedAt() == null),
                count(orders, order -> order.status().equals("completed")),
                count(orders, order -> order.status().equals("cancelled")),
                count(orders, order -> order.status().equals("unfulfilled")),
                count(orders, order -> order.status().equals("returned")),
                count(orders, Placed::delivered),
                count(orders, order -> order.delivered() && order.onTime()),
                (long) times.size(),
                times.stream().mapToLong(Duration::toSeconds).sum(),
                new MoneyJson(orders.stream().mapToLong(Placed::paid).sum(), settings.currency()));
    }

    private static long count(List<Placed> orders, Predicate<Placed> condition) {
        return orders.stream().filter(condition).count();
    }
}
