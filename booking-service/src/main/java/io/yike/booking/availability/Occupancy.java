package io.yike.booking.availability;

import io.yike.booking.BookingSettings;
import io.yike.booking.facilities.Ranges;
import io.yike.booking.facilities.domain.OverdueTerms.UnitOut;
import io.yike.booking.facilities.domain.Resource;
import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads how many units resources have, and when they are claimed.
@Repository
public class Occupancy {

    private final JdbcClient jdbc;
    private final BookingSettings settings;

    private record Count(UUID resourceId, int units) {}

    private record Taken(UUID resourceId, Span span) {}

    Occupancy(JdbcClient jdbc, BookingSettings settings) {
        this.jdbc = jdbc;
        this.settings = settings;
    }

    /// Counts the usable units by resource. A room without parts has one, and resources with none are omitted.
    public Map<UUID, Integer> units(Collection<UUID> resourceIds) {
        return jdbc
                .sql("""
                        select resource_id, count(*) as number from unit
                        where resource_id = any(:ids) and not retired and condition <> 'damaged' group by resource_id
                        """)
                .param("ids", resourceIds.toArray(UUID[]::new))
                .query(Row.to(row -> new Count(row.uuid("resource_id"), Math.toIntExact(row.number("number")))))
                .list()
                .stream()
                .collect(Collectors.toMap(Count::resourceId, Count::units));
    }

    /// Returns the units of these resources that are handed out.
    public List<UnitOut> unitsOut(Collection<UUID> resourceIds) {
        return jdbc.sql("""
                        select claim.id, claim.resource_id, upper(blocked) as claimed_until, upper(during) as due,
                            visit_metres is null and :stall <> all(features) as is_tool
                        from possession join claim on claim.id = possession.claim_id
                            join booking on booking.id = possession.booking_id
                            join resource on resource.id = claim.resource_id
                        where claim.active and claim.resource_id = any(:ids)
                        """)
                .param("ids", resourceIds.toArray(UUID[]::new))
                .param("stall", Resource.STALL)
                .query(Row.to(row -> new UnitOut(
                        row.uuid("id"),
                        row.uuid("resource_id"),
                        row.instant("claimed_until"),
                        row.instant("due"),
                        row.flag("is_tool"))))
                .list();
    }

    /// Returns the blocked spans by resource, one for each claimed unit. A unit that is handed out is blocked until
    /// [OverdueTerms#bookableFrom].
    ///
    /// @param ignoredBookingId a booking to ignore, or null
    public Map<UUID, List<Span>> claimedSpans(
            Collection<UUID> resourceIds, Span within, Instant now, @Nullable UUID ignoredBookingId) {
        List<Taken> claimed = jdbc.sql("""
                        select resource_id, lower(blocked) as blocked_start, upper(blocked) as blocked_end from claim
                        where active and resource_id = any(:ids) and blocked && tstzrange(:start, :end)
                            and booking_id is distinct from :except
                        """)
                .param("ids", resourceIds.toArray(UUID[]::new))
                .param("start", Row.utc(within.start()))
                .param("end", Row.utc(within.end()))
                .param("except", ignoredBookingId)
                .query(Row.to(row -> new Taken(row.uuid("resource_id"), Ranges.span(row, "blocked"))))
                .list();
        Stream<Taken> late = unitsOut(resourceIds).stream()
                .flatMap(unit ->
                        Span.find(unit.claimedUntil(), settings.overdueTerms().bookableFrom(unit, now))
                                .map(span -> new Taken(unit.resourceId(), span))
                                .stream());
        return Stream.concat(claimed.stream(), late)
                .collect(
                        Collectors.groupingBy(Taken::resourceId, Collectors.mapping(Taken::span, Collectors.toList())));
    }
}
