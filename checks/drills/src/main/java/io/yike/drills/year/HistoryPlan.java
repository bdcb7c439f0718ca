package io.yike.drills.year;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/// Which sample each order of the history copies, and when. All databases compute the same plan.
///
/// A sample is a real order with a variant number. Variant 0 keeps its store and courier; each other
/// variant has a copy of both. Low variants are more frequent, so the real stores and couriers are the
/// busiest.
///
/// @param orders the number of copies
/// @param end a midnight in the city's time zone
/// @param detailsDays how far back the orders have routings and deliveries
record HistoryPlan(int orders, int detailsDays, List<Original> originals, int variants, Instant end, String zone) {

    static final int DAYS = 365;
    static final int RECENT_DAYS = 30;
    static final int ORDERS_PER_RESIDENT = 30;

    record Original(String orderId, String placedAt) {}

    HistoryPlan {
        originals = List.copyOf(originals);
    }

    int days(CopiedTable.Span span) {
        return switch (span) {
            case ALL -> DAYS;
            case KEPT_DETAILS -> detailsDays;
            case RECENT -> RECENT_DAYS;
        };
    }

    /// Creates the temporary tables `sample` and `copy`.
    List<String> statements() {
        return List.of(samples(), copies(), "analyze sample, copy");
    }

    private String samples() {
        return """
                create temp table sample as
                select variant * %d + place::int - 1 as sample, variant, order_id, placed_at
                from unnest(array[%s]::uuid[], array[%s]::timestamptz[]) with ordinality o (order_id, placed_at, place),
                    generate_series(0, %d) variant
                """.formatted(
                        originals.size(),
                        originals.stream().map(one -> "'" + one.orderId + "'").collect(Collectors.joining(",")),
                        originals.stream().map(one -> "'" + one.placedAt + "'").collect(Collectors.joining(",")),
                        variants - 1);
    }

    /// The SQL that creates the table `copy`. The sine makes noon seven times as busy as midnight. `prefix` is the
    /// first half of a UUIDv7 of the copy's time.
    private String copies() {
        return """
                create temp table copy as
                select n, sample, at - placed_at as shift, (at at time zone '%1$s')::date as day, prefix,
                    encode(prefix || substr(uuid_send(order_id), 9), 'hex')::uuid as order_id,
                    ceil(-days)::int as age,
                    md5('resident ' || resident)::uuid as resident
                from (
                    select *, int8send((date_part('epoch', at) * 1000)::bigint * 65536 + 28672 + n %% 4096) as prefix
                    from (
                        select n, days,
                            '%2$s'::timestamptz + (days + 0.12 * sin(2 * pi() * days)) * interval '24 hours' as at,
                            floor(%3$s * power((hashint4(n) & 65535) / 65536.0::float8, 2))::int * %4$s
                                + (hashint4(-n) & 65535) %% %4$s as sample,
                            floor(%5$s * power((hashint4(n # 1431655765) & 16777215) / 16777216.0::float8, 2))::int
                                as resident
                        from (select generate_series(1, %6$s) as n) numbers,
                            lateral (select %7$s * ((n - 0.5::float8) / %6$s - 1) as days) times
                        offset 0) timed
                    offset 0) planned
                join sample using (sample)
                """.formatted(
                        zone, end, variants, originals.size(), Math.max(1, orders / ORDERS_PER_RESIDENT), orders, DAYS);
    }
}
