package io.yike.booking.reserving;

import io.yike.booking.facilities.Ranges;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.ChangeReason;
import io.yike.booking.reserving.domain.Decision;
import io.yike.kit.event.Outbox;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores bookings, and writes their events to the outbox in the same transaction.
@Repository
public class Bookings {

    /// Selects the bookings of any of the residents, facilities or home services. Each null field matches all bookings.
    ///
    /// @param unrestricted ignores `residents`, `facilities` and `services`
    /// @param state the state's API value
    /// @param facilityId only bookings at this facility
    /// @param from only bookings that end after this time
    /// @param until only bookings that start before this time
    /// @param residentId only bookings of this resident
    /// @param isOpen only bookings that have not ended, or only those that have
    public record Filter(
            boolean unrestricted,
            Set<UUID> residents,
            Set<UUID> facilities,
            Set<UUID> services,
            @Nullable String state,
            @Nullable UUID facilityId,
            @Nullable Instant from,
            @Nullable Instant until,
            @Nullable UUID residentId,
            @Nullable Boolean isOpen) {}

    /// The base query. It reads child rows in the same statement, so that a caller outside a transaction needs
    /// only one connection.
    private static final String COLUMNS = """
            select *, lower(during) as during_start, upper(during) as during_end,
                (select json_agg(booking_line order by line) from booking_line where booking_id = booking.id) as lines
            from booking
            """;

    /// The visits of the home services `:services`. The worker of a retired one keeps only the visit that she has
    /// begun.
    private static final String VISIT_OF_SERVICES = """
            is_visit and exists (select from booking_line line join resource on resource.id = line.resource_id
                where line.booking_id = booking.id and resource.id = any(:services)
                    and (not resource.retired or booking.state in ('in_use', 'overdue')))
            """;

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final Clock clock;

    Bookings(JdbcClient jdbc, Outbox outbox, Clock clock) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.clock = clock;
    }

    public Optional<Booking> find(UUID bookingId) {
        return jdbc.sql(COLUMNS + "where id = :id")
                .param("id", bookingId)
                .query(Row.to(BookingRows::booking))
                .optional();
    }

    /// Returns the bookings with these ids, in id order.
    public List<Booking> findAll(Collection<UUID> bookingIds) {
        return jdbc.sql(COLUMNS + "where id = any(:ids) order by id")
                .param("ids", bookingIds.toArray(UUID[]::new))
                .query(Row.to(BookingRows::booking))
                .list();
    }

    /// Finds the booking and locks it until the transaction ends.
    ///
    /// A second statement reads it after the lock is granted, so that it sees the previous lock holder's changes.
    public Optional<Booking> findLocked(UUID bookingId) {
        boolean exists = jdbc.sql("select true as found from booking where id = :id for no key update")
                .param("id", bookingId)
                .query(Row.to(row -> row.flag("found")))
                .optional()
                .isPresent();
        return exists ? find(bookingId) : Optional.empty();
    }

    /// Locks the bookings in id order until the transaction ends.
    public void lockAll(Collection<UUID> bookingIds) {
        jdbc.sql("select id from booking where id = any(:ids) order by id for no key update")
                .param("ids", bookingIds.toArray(UUID[]::new))
                .query(UUID.class)
                .list();
    }

    /// Returns one page, newest first.
    ///
    /// @param after the end of the previous page; null for the first page
    public List<Booking> list(Filter filter, @Nullable Cursor after, int limit) {
        String ofServices = filter.services().isEmpty()
                ? ""
                : " or facility_id = any(array(select facility_id from resource where id = any(:services))) and "
                        + VISIT_OF_SERVICES;
        return jdbc.sql(COLUMNS
                        + "where (:unrestricted or resident_id = any(:residents) or facility_id = any(:facilities)"
                        + ofServices + """
                        )
                            and (:facilityId::uuid is null or facility_id = :facilityId)
                            and (:residentId::uuid is null or resident_id = :residentId)
                            and (:from::timestamptz is null or upper(during) > :from)
                            and (:until::timestamptz is null or lower(during) < :until)
                            and (:isOpen::boolean is null
                                or :isOpen = (state in ('held', 'requested', 'confirmed', 'in_use', 'overdue')))
                            and (:state::text is null or state = :state) and (:before::uuid is null or id < :before)
                        order by id desc limit :limit
                        """)
                .param("unrestricted", filter.unrestricted())
                .param("services", filter.services().toArray(UUID[]::new))
                .param("residents", filter.residents().toArray(UUID[]::new))
                .param("facilities", filter.facilities().toArray(UUID[]::new))
                .param("state", filter.state())
                .param("isOpen", filter.isOpen())
                .param("facilityId", filter.facilityId())
                .param("residentId", filter.residentId())
                .param("from", WireValues.timeOrNull(filter.from()))
                .param("until", WireValues.timeOrNull(filter.until()))
                .param("before", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(BookingRows::booking))
                .list();
    }

    /// Returns the resident's bookings that are confirmed or in use, and so can have an access code.
    public List<UUID> idsWithAccessCode(UUID residentId) {
        return jdbc.sql("""
                        select id from booking
                        where resident_id = :residentId and state in ('confirmed', 'in_use')
                        order by id
                        """)
                .param("residentId", residentId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Locks and returns a facility's bookings that have not ended and are not overdue, in id order.
    List<Booking> lockOpen(UUID facilityId) {
        return lock(facilityId, false);
    }

    /// Like [#lockOpen], with the overdue bookings.
    List<Booking> lockUnended(UUID facilityId) {
        return lock(facilityId, true);
    }

    private List<Booking> lock(UUID facilityId, boolean withOverdue) {
        List<UUID> ids = jdbc.sql("""
                select id from booking
                where facility_id = :facilityId and state in ('held', 'requested', 'confirmed', 'in_use', 'overdue')
                    and (:withOverdue or state <> 'overdue')
                order by id for no key update
                """)
                .param("withOverdue", withOverdue)
                .param("facilityId", facilityId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
        return findAll(ids);
    }

    /// Returns the newest bookings with this desk code.
    public List<Booking> withDeskCode(String deskCode, int limit) {
        return Booking.idEndingOf(deskCode)
                .map(ending -> jdbc.sql(
                                COLUMNS + "where right(id::text, 5) = :ending order by created_at desc limit :limit")
                        .param("ending", ending)
                        .param("limit", limit)
                        .query(Row.to(BookingRows::booking))
                        .list())
                .orElse(List.of());
    }

    /// Returns the bookings that end after a time, and are in use until one of the periods or are to come in one,
    /// earliest first.
    List<Booking> listOpenIn(List<Span> periods, Instant after) {
        return jdbc.sql(COLUMNS + """
                        where state in ('held', 'requested', 'confirmed', 'in_use') and upper(during) >= :after
                            and (upper(during) <@ (select :periods::tstzmultirange)
                                or state <> 'in_use' and during && (select :periods::tstzmultirange)
                                or present_start is not null
                                    and tstzrange(present_start, present_end) && (select :periods::tstzmultirange))
                        order by lower(during), id
                        """)
                .param("periods", Ranges.multirange(periods))
                .param("after", Row.utc(after))
                .query(Row.to(BookingRows::booking))
                .list();
    }

    /// Returns the bookings of a series, earliest first. Empty if the series does not exist.
    public List<Booking> ofSeries(UUID seriesId) {
        return jdbc.sql(COLUMNS + "where series_id = :id order by lower(during), id")
                .param("id", seriesId)
                .query(Row.to(BookingRows::booking))
                .list();
    }

    /// Returns when the last date of each series starts, of those that have not been cancelled, refused or expired.
    public Map<UUID, Instant> lastDatesOfSeries(Collection<UUID> seriesIds) {
        return seriesIds.isEmpty()
                ? Map.of()
                : jdbc
                        .sql("""
                select series_id, max(lower(during)) as last_start from booking
                where series_id = any(:ids) and state not in ('cancelled', 'refused', 'expired') group by series_id
                """)
                        .param("ids", seriesIds.toArray(UUID[]::new))
                        .query(Row.to(row -> Map.entry(row.uuid("series_id"), row.instant("last_start"))))
                        .list()
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Whether a worker of one of these home services may read the booking.
    public boolean isVisitOf(UUID bookingId, Set<UUID> serviceIds) {
        return !serviceIds.isEmpty()
                && jdbc.sql("select exists (select from booking where id = :id and " + VISIT_OF_SERVICES + ")")
                        .param("id", bookingId)
                        .param("services", serviceIds.toArray(UUID[]::new))
                        .query(Boolean.class)
                        .single();
    }

    /// A new booking with the steps that it has taken, the first of which holds or offers it.
    ///
    /// @param isByDays whether it is a loan that was booked by its first day
    public record NewBooking(List<Decision.Changed> steps, boolean isByDays) {

        public Booking booking() {
            return steps.getLast().booking();
        }
    }

    /// Inserts new bookings in their last state, and publishes each of their steps.
    public void add(List<NewBooking> added) {
        jdbc.sql("""
                        with added as (
                            select * from json_to_recordset(:rows::json) as added (id uuid, "facilityId" uuid,
                                "residentId" uuid, "residentName" text, start timestamptz, "end" timestamptz, people int,
                                state text, "heldUntil" timestamptz, "begunAt" timestamptz, version bigint,
                                "bookedBy" text, consent text, "consentedAt" timestamptz, currency text, fee bigint,
                                deposit bigint, "refundHours" int[], "refundAmounts" bigint[], "createdAt" timestamptz,
                                sign text, "isVisit" boolean, "byDays" boolean, resources uuid[], quantities int[])),
                        added_booking as (
                            insert into booking (id, facility_id, resident_id, resident_name, during, people, state,
                                held_until, begun_at, paid_until, version, booked_by, consent, consented_at, currency, fee,
                                deposit, refund_hours, refund_amounts, created_at, sign, is_visit, by_days)
                            select id, "facilityId", "residentId", "residentName", tstzrange(start, "end"), people, state,
                                "heldUntil", "begunAt", case when "begunAt" is not null then "end" end, version,
                                "bookedBy", consent, "consentedAt", currency, fee, deposit, "refundHours",
                                "refundAmounts", "createdAt", sign, "isVisit", "byDays"
                            from added)
                        insert into booking_line (booking_id, line, resource_id, quantity)
                        select id, number - 1, resource_id, quantity
                        from added, unnest(resources, quantities) with ordinality as line (resource_id, quantity, number)
                        """)
                .param(
                        "rows",
                        JsonMapper.shared()
                                .writeValueAsString(added.stream()
                                        .map(each -> BookingRows.newRow(each.booking(), each.isByDays()))
                                        .toList()))
                .update();
        added.forEach(each -> each.steps().forEach(step -> publish(step.booking(), step.event())));
    }

    /// Inserts a series and assigns the bookings to it.
    public void addSeries(
            UUID seriesId, UUID facilityId, UUID residentId, String recurrence, List<UUID> bookingIds, Instant now) {
        jdbc.sql("""
                        insert into booking_series (id, facility_id, resident_id, recurrence, created_at)
                        values (:id, :facilityId, :residentId, :recurrence, :now)
                        """)
                .param("id", seriesId)
                .param("facilityId", facilityId)
                .param("residentId", residentId)
                .param("recurrence", recurrence)
                .param("now", Row.utc(now))
                .update();
        jdbc.sql("update booking set series_id = :id where id = any(:ids)")
                .param("id", seriesId)
                .param("ids", bookingIds.toArray(UUID[]::new))
                .update();
    }

    /// Saves a booking that the caller has locked, and publishes the event.
    public void save(Booking booking, BookingEvent event, @Nullable ChangeReason reason) {
        BookingState.NotApproved refused = booking.state() instanceof BookingState.NotApproved it ? it : null;
        BookingState.NotApproved notMoved = booking.state() instanceof BookingState.Confirmed(var why) ? why : null;
        Span confirmedTime = booking.state() instanceof BookingState.Requested(var _, Span time) ? time : null;
        int rows = jdbc.sql("""
                        update booking set during = tstzrange(:start, :end), state = :state, held_until = :heldUntil,
                            begun_at = coalesce(:begunAt::timestamptz, begun_at), refused_because = :refusedBecause,
                            refusal_note = :refusalNote, kept = :kept, given_up_late = :givenUpLate, currency = :currency, fee = :fee,
                            deposit = :deposit, due = :due, refund_hours = :refundHours, refund_amounts = :refundAmounts,
                            present_start = :presentStart, present_end = :presentEnd, not_moved_because = :notMovedBecause,
                            not_moved_note = :notMovedNote, forfeited = :forfeited, free_minutes = :freeMinutes,
                            requested_price_change = :requestedPriceChange, requested_fee_change = :requestedFeeChange,
                            requested_free_minutes = :requestedFreeMinutes, cancelled_because = :cancelledBecause,
                            paid_until = case when :begunAt::timestamptz is not null then greatest(paid_until, upper(during)) end,
                            delayed = delayed and (during = tstzrange(:start, :end)
                                or during = tstzrange(:presentStart::timestamptz, :presentEnd::timestamptz)
                                or present_start is not null and tstzrange(present_start, present_end) in (
                                    tstzrange(:start, :end), tstzrange(:presentStart::timestamptz, :presentEnd::timestamptz))),
                            version = :version
                        where id = :id and version = :version - 1
                        """)
                .param("id", booking.id())
                .param("start", Row.utc(booking.span().start()))
                .param("end", Row.utc(booking.span().end()))
                .param("state", booking.state().wireValue())
                .param(
                        "heldUntil",
                        WireValues.timeOrNull(booking.state().findDeadline().orElse(null)))
                .params(BookingRows.charges(booking))
                .param(
                        "kept",
                        booking.state() instanceof BookingState.Cancelled(Money kept, var _, var _) && kept != null
                                ? kept.amount()
                                : null)
                .param("givenUpLate", booking.state() instanceof BookingState.Cancelled it && it.late())
                .param(
                        "cancelledBecause",
                        booking.state() instanceof BookingState.Cancelled(var _, var _, var why) && why != null
                                ? WireValues.wireValue(why)
                                : null)
                .param("refusedBecause", refused == null ? null : WireValues.wireValue(refused.why()))
                .param("refusalNote", refused == null ? null : refused.note())
                .param("presentStart", confirmedTime == null ? null : Row.utc(confirmedTime.start()))
                .param("presentEnd", confirmedTime == null ? null : Row.utc(confirmedTime.end()))
                .param("notMovedBecause", notMoved == null ? null : WireValues.wireValue(notMoved.why()))
                .param("notMovedNote", notMoved == null ? null : notMoved.note())
                .param("begunAt", booking.state() instanceof BookingState.Begun begun ? Row.utc(begun.since()) : null)
                .param("version", booking.version())
                .update();
        if (rows != 1) {
            throw new IllegalStateException("Booking " + booking.id() + " was not locked");
        }
        outbox.append(BookingEvents.of(booking, event, reason, followsInSeries(booking, event), clock.instant()));
    }

    /// Whether another date of the booking's series has announced the same step: it also awaits its first approval,
    /// or was decided in this transaction.
    private boolean followsInSeries(Booking booking, BookingEvent event) {
        boolean isRequest =
                event == BookingEvent.REQUESTED && booking.findConfirmedTime().isEmpty();
        if (isRequest && booking.seriesId() != null) {
            // The dates' payments are authorised at the same time, and each request must see the earlier ones.
            jdbc.sql("select id from booking_series where id = :id for no key update")
                    .param("id", booking.seriesId())
                    .query(UUID.class)
                    .single();
        }
        return booking.seriesId() != null
                && (isRequest || event == BookingEvent.CONFIRMED || event == BookingEvent.REFUSED)
                && jdbc.sql("""
                                select exists (
                                    select from booking
                                    where series_id = :seriesId and id <> :id and state = :state and present_start is null
                                        and (:isRequest or changed_at = now()))
                                """)
                        .param("seriesId", booking.seriesId())
                        .param("id", booking.id())
                        .param("state", booking.state().wireValue())
                        .param("isRequest", isRequest)
                        .query(Boolean.class)
                        .single();
    }

    /// Saves only the charges of a locked booking. The caller publishes why they changed.
    public void saveCharges(Booking booking) {
        jdbc.sql("""
                        update booking set currency = :currency, fee = :fee, deposit = :deposit, due = :due,
                            refund_hours = :refundHours, refund_amounts = :refundAmounts, forfeited = :forfeited,
                            free_minutes = :freeMinutes
                        where id = :id
                        """)
                .param("id", booking.id())
                .params(BookingRows.charges(booking))
                .update();
    }

    /// Sets the quantity of a locked booking's line.
    public void setQuantity(UUID bookingId, int line, int quantity) {
        jdbc.sql("update booking_line set quantity = :quantity where booking_id = :id and line = :line")
                .param("id", bookingId)
                .param("line", line)
                .param("quantity", quantity)
                .update();
    }

    /// Makes any time after the booking's current end cost again, because its price was given back.
    void forgetPaidTime(UUID bookingId) {
        jdbc.sql("update booking set paid_until = upper(during) where id = :id")
                .param("id", bookingId)
                .update();
    }

    /// Returns the booking's end, or its last return if that was later.
    public Instant lastUsedAt(UUID bookingId) {
        return jdbc.sql("""
                        select greatest(upper(during), (select max(at) from handover where booking_id = booking.id)) as at
                        from booking where id = :id
                        """)
                .param("id", bookingId)
                .query(Row.to(row -> row.instant("at")))
                .single();
    }

    /// Locks and returns the bookings of a series, in id order.
    List<Booking> lockSeries(UUID seriesId) {
        return ofSeries(seriesId).stream()
                .map(Booking::id)
                .sorted()
                .flatMap(id -> findLocked(id).stream())
                .toList();
    }

    /// Lets one checkout pay for all bookings of the series.
    void payTogether(UUID seriesId) {
        jdbc.sql("update booking_series set paid_together = true where id = :id")
                .param("id", seriesId)
                .update();
    }

    /// Returns the bookings that a checkout of this booking pays for, in id order.
    List<UUID> paidTogetherWith(UUID bookingId) {
        List<UUID> series = jdbc.sql("""
                        select other.id from booking own
                            join booking_series series on series.id = own.series_id and series.paid_together
                            join booking other on other.series_id = series.id
                        where own.id = :id order by other.id
                        """)
                .param("id", bookingId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
        return series.isEmpty() ? List.of(bookingId) : series;
    }

    /// Returns the latest end that the booking has had since it started. An extension until then is free.
    Instant paidUntil(UUID bookingId) {
        return jdbc.sql("select greatest(paid_until, upper(during)) as paid_until from booking where id = :id")
                .param("id", bookingId)
                .query(Row.to(row -> row.instant("paid_until")))
                .single();
    }

    /// Marks a locked booking as delayed, because its unit is unavailable, and publishes that once.
    public void markDelayed(Booking booking) {
        int rows = jdbc.sql("""
                        update booking set delayed = true, delay_over = false, version = version + 1
                        where id = :id and (not delayed or delay_over)
                        """).param("id", booking.id()).update();
        if (rows == 1) {
            publish(find(booking.id()).orElseThrow(), BookingEvent.DELAYED);
        }
    }

    /// Finds the borrower's first confirmed or requested booking of a resource that overlaps a time. The desk knows
    /// an account without a borrower's record only by the name on its booking.
    public Optional<UUID> findReservation(Borrower borrower, UUID resourceId, Span time) {
        return jdbc.sql("""
                        select id from booking
                        where state in ('requested', 'confirmed')
                            and (resident_id = :residentId
                                or lower(resident_name collate pg_c_utf8) = lower(:name collate pg_c_utf8)
                                    and not exists (select from member where borrower_since is not null
                                        and facility_id = booking.facility_id and resident_id = booking.resident_id))
                            and id in (select booking_id from claim
                                where active and resource_id = :resourceId and blocked && tstzrange(:start, :end))
                        order by lower(during), id limit 1
                        """)
                .param("residentId", borrower.residentId())
                .param("name", borrower.details().name())
                .param("resourceId", resourceId)
                .param("start", Row.utc(time.start()))
                .param("end", Row.utc(time.end()))
                .query(UUID.class)
                .optional();
    }

    boolean isWaitingListOffer(UUID bookingId) {
        return jdbc.sql("select exists (select from waiting where booking_id = :id) as offered")
                .param("id", bookingId)
                .query(Row.to(row -> row.flag("offered")))
                .single();
    }

    /// Increments the booking's version, which is the sequence number of its next event, and rereads it.
    Booking incrementVersion(UUID bookingId) {
        jdbc.sql("update booking set version = version + 1 where id = :id")
                .param("id", bookingId)
                .update();
        return find(bookingId).orElseThrow();
    }

    void publish(Booking booking, BookingEvent event) {
        outbox.append(BookingEvents.of(booking, event, null, false, clock.instant()));
    }
}
