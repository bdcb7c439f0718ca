package io.yike.booking.reserving;

import io.yike.booking.facilities.Ranges;
import io.yike.booking.reserving.domain.WaitingListEntry;
import io.yike.booking.reserving.domain.WaitingState;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.time.Span;
import java.sql.SQLException;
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

/// Stores the entries of waiting lists.
@Repository
public class WaitingLists {

    private static final String COLUMNS =
            "select *, lower(during) as during_start, upper(during) as during_end from waiting ";

    /// How far ahead waiting list entries are searched. Every booking horizon is shorter.
    private static final Duration LONGEST_AHEAD = Duration.ofDays(1000);

    private final JdbcClient jdbc;

    WaitingLists(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Optional<WaitingListEntry> find(UUID waitingId) {
        return jdbc.sql(COLUMNS + "where id = :id")
                .param("id", waitingId)
                .query(Row.to(WaitingLists::waiting))
                .optional();
    }

    /// Finds the entry and locks it until the transaction ends.
    public Optional<WaitingListEntry> findLocked(UUID waitingId) {
        return jdbc.sql(COLUMNS + "where id = :id for no key update")
                .param("id", waitingId)
                .query(Row.to(WaitingLists::waiting))
                .optional();
    }

    /// Returns one page of a resident's entries, newest first.
    public List<WaitingListEntry> list(UUID residentId, @Nullable Cursor after, int limit) {
        return jdbc.sql(COLUMNS + """
                        where resident_id = :residentId and (:before::uuid is null or id < :before)
                        order by id desc limit :limit
                        """)
                .param("residentId", residentId)
                .param("before", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(WaitingLists::waiting))
                .list();
    }

    /// Returns the queue position of each waiting entry, by id. Only entries for the same resource at an
    /// overlapping time count.
    public Map<UUID, Integer> positions(List<WaitingListEntry> entries) {
        return jdbc
                .sql("""
                        select own.id, count(*)::int as position
                        from waiting own join waiting other on other.facility_id = own.facility_id
                            and other.resource_id = own.resource_id and other.state = 'waiting'
                            and other.during && own.during and other.id <= own.id
                        where own.id = any(:ids) and own.state = 'waiting'
                        group by own.id
                        """)
                .param("ids", entries.stream().map(WaitingListEntry::id).toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("id"), row.integer("position"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Adds an entry.
    ///
    /// @return false if the resident already waits for this resource and time
    public boolean add(WaitingListEntry waiting) {
        return jdbc.sql("""
                        insert into waiting (id, resource_id, facility_id, resident_id, during, quantity, state,
                            created_at, sign, resident_name, people)
                        values (:id, :resourceId, :facilityId, :residentId, tstzrange(:start, :end), :quantity,
                            'waiting', :createdAt, :sign, :residentName, :people)
                        on conflict do nothing
                        """)
                        .param("id", waiting.id())
                        .param("resourceId", waiting.resourceId())
                        .param("facilityId", waiting.facilityId())
                        .param("residentId", waiting.residentId())
                        .param("start", Row.utc(waiting.span().start()))
                        .param("end", Row.utc(waiting.span().end()))
                        .param("quantity", waiting.quantity())
                        .param("sign", waiting.sign())
                        .param("residentName", waiting.residentName())
                        .param("people", waiting.people())
                        .param("createdAt", Row.utc(waiting.createdAt()))
                        .update()
                == 1;
    }

    public void save(WaitingListEntry waiting) {
        jdbc.sql("update waiting set state = :state, booking_id = :bookingId where id = :id")
                .param("id", waiting.id())
                .param("state", waiting.state().wireValue())
                .param("bookingId", bookingId(waiting.state()))
                .update();
    }

    private static @Nullable UUID bookingId(WaitingState state) {
        return switch (state) {
            case WaitingState.Offered(UUID bookingId) -> bookingId;
            case WaitingState.Accepted(UUID bookingId) -> bookingId;
            case WaitingState.OfferExpired(UUID bookingId) -> bookingId;
            case WaitingState.Waiting _, WaitingState.Left _, WaitingState.Passed _ -> null;
        };
    }

    /// Finds and locks the entry to which this booking was offered.
    public Optional<WaitingListEntry> findOffered(UUID bookingId) {
        return jdbc.sql(COLUMNS + "where booking_id = :id and state = 'offered' for no key update")
                .param("id", bookingId)
                .query(Row.to(WaitingLists::waiting))
                .optional();
    }

    /// Returns a facility's waiting entries that overlap the span and start after `now`, oldest first. Blocks other
    /// offers at the facility until the transaction ends.
    public List<WaitingListEntry> lockWaiting(UUID facilityId, Span span, Instant now) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended(:scope, 0))")
                .param("scope", "waiting\n" + facilityId)
                .query((_, _) -> true)
                .single();
        return jdbc.sql(COLUMNS + """
                        where facility_id = :facilityId and state = 'waiting' and during && tstzrange(:start, :end)
                            and lower(during) > :now
                        order by id for no key update
                        """)
                .param("facilityId", facilityId)
                .param("start", Row.utc(span.start()))
                .param("end", Row.utc(span.end()))
                .param("now", Row.utc(now))
                .query(Row.to(WaitingLists::waiting))
                .list();
    }

    /// Locks and returns all of a facility's waiting entries that start after `now`, oldest first.
    public List<WaitingListEntry> lockWaiting(UUID facilityId, Instant now) {
        return lockWaiting(facilityId, new Span(now, now.plus(LONGEST_AHEAD)), now);
    }

    private static WaitingListEntry waiting(Row row) throws SQLException {
        return new WaitingListEntry(
                row.uuid("id"),
                row.uuid("facility_id"),
                row.uuid("resource_id"),
                row.uuid("resident_id"),
                row.findText("resident_name").orElse(null),
                Ranges.span(row, "during"),
                row.integer("quantity"),
                row.integer("people"),
                row.findText("sign").orElse(null),
                state(row),
                row.instant("created_at"));
    }

    private static WaitingState state(Row row) throws SQLException {
        String stateValue = row.text("state");
        return switch (stateValue) {
            case "waiting" -> new WaitingState.Waiting();
            case "offered" -> new WaitingState.Offered(row.uuid("booking_id"));
            case "taken" -> new WaitingState.Accepted(row.uuid("booking_id"));
            case "lapsed" -> new WaitingState.OfferExpired(row.uuid("booking_id"));
            case "left" -> new WaitingState.Left();
            case "passed" -> new WaitingState.Passed();
            default -> throw new SQLException("Unknown waiting list state: " + stateValue);
        };
    }
}
