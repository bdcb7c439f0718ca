package io.yike.booking.availability;

import io.yike.booking.facilities.Ranges;
import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the data that a market shows publicly: the approved stall signs and the times on its waiting list.
@Repository
class StallRequests {

    record Sign(Span span, String text) {}

    private final JdbcClient jdbc;

    StallRequests(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the signs of confirmed stall bookings that have not ended. These are approved, because only a
    /// keeper can confirm a booking with a sign. While a move awaits approval, the sign is shown for the confirmed
    /// time. The keys are facility ids.
    Map<UUID, List<Sign>> approvedSigns(Set<UUID> facilityIds, List<UUID> stalls, Instant now) {
        return jdbc
                .sql("""
                        select facility_id, sign, coalesce(present_start, lower(during)) as during_start,
                            coalesce(present_end, upper(during)) as during_end
                        from booking
                        where facility_id = any(:facilityIds) and upper(during) > :now and sign is not null
                            and (state in ('confirmed', 'in_use') or state = 'requested' and present_start is not null)
                            and exists (select from booking_line
                                where booking_id = booking.id and resource_id = any(:stalls))
                        order by id
                        """)
                .param("facilityIds", facilityIds.toArray(UUID[]::new))
                .param("stalls", stalls.toArray(UUID[]::new))
                .param("now", Row.utc(now))
                .query(Row.to(row ->
                        Map.entry(row.uuid("facility_id"), new Sign(Ranges.span(row, "during"), row.text("sign")))))
                .list()
                .stream()
                .collect(grouped());
    }

    /// Returns the requested time of each waiting list entry for these stalls, by facility id.
    Map<UUID, List<Span>> waitingListSpans(Set<UUID> facilityIds, List<UUID> stalls) {
        return jdbc
                .sql("""
                        select facility_id, lower(during) as during_start, upper(during) as during_end from waiting
                        where facility_id = any(:facilityIds) and state = 'waiting' and resource_id = any(:stalls)
                        """)
                .param("facilityIds", facilityIds.toArray(UUID[]::new))
                .param("stalls", stalls.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("facility_id"), Ranges.span(row, "during"))))
                .list()
                .stream()
                .collect(grouped());
    }

    private static <T> Collector<Map.Entry<UUID, T>, ?, Map<UUID, List<T>>> grouped() {
        return Collectors.groupingBy(Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList()));
    }
}
