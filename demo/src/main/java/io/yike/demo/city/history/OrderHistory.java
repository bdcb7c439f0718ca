package io.yike.demo.city.history;

import io.yike.demo.StackAddresses;
import io.yike.demo.city.district.SeededRandom;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Fills the past week with copies of ended orders. A later start adds only the time since the newest copy.
public final class OrderHistory {

    /// The days of history. The operator's overview compares today with the same day a week before.
    private static final int DAYS = 7;

    /// The prefix of each copy's reference.
    private static final String REFERENCE = "history-";

    /// The longest duration of a copied order.
    private static final Duration MAX_ORDER_DURATION = Duration.ofMinutes(30);

    private static final String NEXT_NUMBER = """
            insert into order_counter (store_id, day, last_number) values (?::uuid, ?::date, 1)
            on conflict (store_id, day) do update set last_number = order_counter.last_number + 1
            returning last_number""";

    private static final double FAILURE_PROBABILITY = 0.03;
    private static final double LATE_PROBABILITY = 0.05;
    private static final int COPIES_PER_TRANSACTION = 50;

    private final StackAddresses stack;
    private final String providerKey;
    private final ZoneId zone;
    private final long seed;

    /// What is left to do. A retry continues it, so that no payment is made and no order is moved twice.
    private @Nullable Work work;

    private int added;

    private record Copy(UUID orderId, Instant start) {}

    private record Move(OrderTemplate original, Instant start) {}

    private record Work(List<OrderTemplate> templates, List<Copy> copies, List<Move> moves) {}

    /// @param providerKey the API key of the sandbox payment provider
    /// @param zone the city's time zone
    public OrderHistory(StackAddresses stack, String providerKey, ZoneId zone, long seed) {
        this.stack = stack;
        this.providerKey = providerKey;
        this.zone = zone;
        this.seed = seed;
    }

    /// Adds the missing orders up to half an hour ago.
    ///
    /// @param originals orders that were paid by token; those that have not ended are ignored
    public void fill(List<UUID> originals, Instant now) throws SQLException, IOException, InterruptedException {
        try (var databases = OrderDatabases.open(stack)) {
            var payments = new SandboxPayments(stack.paymentProvider(), providerKey);
            var left = work == null ? plan(originals, now, databases) : work;
            work = left;
            while (!left.copies().isEmpty()) {
                var batch = left.copies().subList(0, Math.min(left.copies().size(), COPIES_PER_TRANSACTION));
                add(batch, left.templates(), databases, payments);
                added += batch.size();
                batch.clear();
            }
            while (!left.moves().isEmpty()) {
                backdate(left.moves().getFirst(), databases);
                left.moves().removeFirst();
            }
        }
    }

    /// The number of orders added so far.
    public int added() {
        return added;
    }

    private Work plan(List<UUID> originals, Instant now, OrderDatabases databases) throws SQLException {
        var templates = new ArrayList<OrderTemplate>();
        for (var orderId : originals) {
            OrderTemplate.read(databases, orderId).ifPresent(templates::add);
        }
        if (templates.stream().noneMatch(OrderTemplate::isCompleted)) {
            throw new IllegalStateException("no delivered order is settled yet");
        }
        var until = now.minus(MAX_ORDER_DURATION);
        var plan = OrderTimes.plan(gapStart(databases, now), until, templates.size(), zone, seed);
        // A later start also adds copies to the week before, where the same second may have one already.
        var existing = Set.copyOf(databases.query(
                OrderTable.ORDER, "select reference from orders where starts_with(reference, ?)", REFERENCE));
        var copies = plan.copies().stream()
                .filter(start -> !existing.contains(reference(start)))
                .map(start -> new Copy(OrderTemplate.idAt(start), start))
                .collect(Collectors.toCollection(ArrayList::new));
        var moves = new ArrayList<Move>();
        if (LocalDate.ofInstant(until, zone).equals(LocalDate.ofInstant(now, zone))) {
            for (int at = 0; at < templates.size(); at++) {
                moves.add(new Move(templates.get(at), plan.originals().get(at)));
            }
        }
        return new Work(templates, copies, moves);
    }

    /// Moves an original within the day and stretches it to minutes, so that the day has no burst of orders that took
    /// seconds. It stays within the day, because its ledger entries cannot be changed.
    private void backdate(Move move, OrderDatabases databases) throws SQLException {
        var original = move.original();
        var duration = duration(original, SeededRandom.of(seed, reference(move.start())));
        for (var table : OrderTable.ALL) {
            if (table.isUpdatable()) {
                databases.update(table, original.orderId(), rows -> original.withTimesAt(rows, move.start(), duration));
            }
        }
        databases.commit();
    }

    private static String reference(Instant start) {
        return REFERENCE + start.getEpochSecond();
    }

    private Instant gapStart(OrderDatabases databases, Instant now) throws SQLException {
        var weekAgo = LocalDate.ofInstant(now, zone)
                .minusDays(DAYS)
                .atStartOfDay(zone)
                .toInstant();
        return databases
                .query(
                        OrderTable.ORDER,
                        "select extract(epoch from max(placed_at))::bigint from orders where starts_with(reference, ?)",
                        REFERENCE)
                .stream()
                .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)))
                .filter(weekAgo::isBefore)
                .findFirst()
                .orElse(weekAgo);
    }

    private void add(
            List<Copy> copies, List<OrderTemplate> templates, OrderDatabases databases, SandboxPayments payments)
            throws SQLException, IOException, InterruptedException {
        var rows = new LinkedHashMap<OrderTable, StringJoiner>();
        OrderTable.ALL.forEach(table -> rows.put(table, new StringJoiner(",", "[", "]")));
        for (var planned : copies) {
            var start = planned.start();
            var reference = reference(start);
            var random = SeededRandom.of(seed, reference);
            boolean isCompleted = !random.chance(FAILURE_PROBABILITY);
            var matchingTemplates = templates.stream()
                    .filter(each -> each.isCompleted() == isCompleted)
                    .toList();
            var template = random.oneOf(matchingTemplates.isEmpty() ? templates : matchingTemplates);
            var orderId = planned.orderId();
            var identity = new OrderTemplate.Identity(
                    orderId,
                    reference,
                    payments.repeat(template.payment(), orderId),
                    nextNumber(template, start, databases));
            var copy = template.copy(identity, start, duration(template, random), zone);
            rows.forEach((table, all) -> {
                var array = copy.getOrDefault(table, "[]");
                if (!array.equals("[]")) {
                    all.add(array.substring(1, array.length() - 1));
                }
            });
        }
        for (var table : rows.entrySet()) {
            databases.insert(table.getKey(), table.getValue().toString());
        }
        databases.commit();
    }

    /// Takes the order's short number from the store's counter, as an acceptance does.
    private int nextNumber(OrderTemplate template, Instant start, OrderDatabases databases) throws SQLException {
        var storeId = template.numberedBy();
        if (storeId.isEmpty()) {
            return 0;
        }
        var day = LocalDate.ofInstant(start, zone).toString();
        return Integer.parseInt(databases
                .query(OrderTable.STORE, NEXT_NUMBER, storeId.get(), day)
                .getFirst());
    }

    private static Duration duration(OrderTemplate template, SeededRandom random) {
        double share = random.chance(LATE_PROBABILITY) ? random.between(1.1, 1.5) : random.between(0.8, 1.0);
        return Duration.ofSeconds(
                Math.min(Math.round(template.promise().toSeconds() * share), MAX_ORDER_DURATION.toSeconds()));
    }
}
