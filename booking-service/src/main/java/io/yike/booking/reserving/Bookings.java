package io.yike.booking.reserving;

import io.yike.booking.Texts;
import io.yike.booking.locking.LockCode;
import io.yike.booking.paying.Purpose;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Booking.Consent;
import io.yike.booking.reserving.domain.Booking.Line;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.BookingState.Held;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.KeeperRefusal;
import io.yike.contracts.event.BookingCharged;
import io.yike.contracts.event.BookingCodeNotSent;
import io.yike.contracts.event.BookingDamageReported;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Where bookings live.
@Repository
public class Bookings {

    /// Which bookings: those of any of the residents or at any of the facilities.
    ///
    /// @param everybody all of them
    /// @param state as a word, or null
    /// @param facilityId only there, or null
    /// @param from only what ends later, or null
    /// @param until only what begins before, or null
    /// @param residentId only of this resident, or null
    public record Filter(
            boolean everybody,
            Set<UUID> residents,
            Set<UUID> facilities,
            @Nullable String state,
            @Nullable UUID facilityId,
            @Nullable Instant from,
            @Nullable Instant until,
            @Nullable UUID residentId) {}

    /// One statement for all of it: whoever reads outside of a transaction needs one connection.
    private static final String COLUMNS = """
            select *, lower(during) as during_start, upper(during) as during_end,
                (select string_agg(concat_ws(chr(30), resource_id, quantity), chr(31) order by line) from booking_line
                    where booking_id = booking.id) as lines,
                array_to_string(refund_hours, chr(31)) as refund_hour_list,
                array_to_string(refund_amounts, chr(31)) as refund_amount_list
            from booking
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
                .query(Row.to(Bookings::booking))
                .optional();
    }

    /// The booking, locked until the transaction ends.
    ///
    /// Read by a statement of its own, after the lock: what the last holder wrote is seen.
    public Optional<Booking> findLocked(UUID bookingId) {
        boolean there = jdbc.sql("select true as there from booking where id = :id for no key update")
                .param("id", bookingId)
                .query(Row.to(row -> row.flag("there")))
                .optional()
                .isPresent();
        return there ? find(bookingId) : Optional.empty();
    }

    /// Newest first.
    ///
    /// @param after where the page before ended; null for the first
    public List<Booking> list(Filter filter, @Nullable Cursor after, int limit) {
        return jdbc.sql(COLUMNS + """
                        where (:everybody or resident_id = any(:residents) or facility_id = any(:facilities))
                            and (:facilityId::uuid is null or facility_id = :facilityId)
                            and (:residentId::uuid is null or resident_id = :residentId)
                            and (:from::timestamptz is null or upper(during) > :from)
                            and (:until::timestamptz is null or lower(during) < :until)
                            and (:state::text is null or state = :state) and (:before::uuid is null or id < :before)
                        order by id desc limit :limit
                        """)
                .param("everybody", filter.everybody())
                .param("residents", filter.residents().toArray(UUID[]::new))
                .param("facilities", filter.facilities().toArray(UUID[]::new))
                .param("state", filter.state())
                .param("facilityId", filter.facilityId())
                .param("residentId", filter.residentId())
                .param("from", WireValues.timeOrNull(filter.from()))
                .param("until", WireValues.timeOrNull(filter.until()))
                .param("before", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Bookings::booking))
                .list();
    }

    /// What a resident has a code for.
    List<UUID> withCode(UUID residentId) {
        return jdbc.sql("""
                        select id from booking
                        where resident_id = :residentId and state in ('confirmed', 'in_use')
                        order by id
                        """)
                .param("residentId", residentId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Of a series, earliest first; empty if there is none.
    public List<Booking> ofSeries(UUID seriesId) {
        return jdbc.sql(COLUMNS + "where series_id = :id order by lower(during), id")
                .param("id", seriesId)
                .query(Row.to(Bookings::booking))
                .list();
    }

    /// Adds a new booking, and tells that it is held, or offered.
    public void add(Booking booking, BookingEvent event) {
        Consent consent = booking.consent();
        jdbc.sql("""
                        insert into booking (id, facility_id, resident_id, resident_name, during, people, state, held_until, version,
                            booked_by, consent, consented_at, currency, fee, deposit, refund_hours, refund_amounts, created_at,
                            sign)
                        values (:id, :facilityId, :residentId, :residentName, tstzrange(:start, :end), :people, :state, :heldUntil,
                            :version, :bookedBy, :consent, :consentedAt, :currency, :fee, :deposit, :refundHours,
                            :refundAmounts, :createdAt, :sign)
                        """)
                .param("id", booking.id())
                .param("facilityId", booking.facilityId())
                .param("residentId", booking.residentId())
                .param("residentName", booking.residentName())
                .param("sign", booking.sign())
                .param("start", Row.utc(booking.span().start()))
                .param("end", Row.utc(booking.span().end()))
                .param("people", booking.people())
                .param("state", booking.state().word())
                .param(
                        "heldUntil",
                        WireValues.timeOrNull(booking.state().findUntil().orElse(null)))
                .param("version", booking.version())
                .param("bookedBy", booking.bookedBy())
                .param("consent", consent == null ? null : WireValues.word(consent.by()))
                .param("consentedAt", consent == null ? null : Row.utc(consent.at()))
                .params(charges(booking))
                .param("createdAt", Row.utc(booking.createdAt()))
                .update();
        for (int line = 0; line < booking.lines().size(); line++) {
            jdbc.sql("""
                            insert into booking_line (booking_id, line, resource_id, quantity)
                            values (:bookingId, :line, :resourceId, :quantity)
                            """)
                    .param("bookingId", booking.id())
                    .param("line", line)
                    .param("resourceId", booking.lines().get(line).resourceId())
                    .param("quantity", booking.lines().get(line).quantity())
                    .update();
        }
        tell(booking, event);
    }

    /// Adds a series, and says of bookings that they are of it.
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

    /// Saves a booking that is locked, and tells what happened.
    public void save(Booking booking, BookingEvent event) {
        BookingState.TurnedDown refused = booking.state() instanceof BookingState.TurnedDown it ? it : null;
        BookingState.TurnedDown notMoved = booking.state() instanceof BookingState.Confirmed(var why) ? why : null;
        Span present = booking.state() instanceof BookingState.Requested(var _, Span time) ? time : null;
        int rows = jdbc.sql("""
                        update booking set during = tstzrange(:start, :end), state = :state, held_until = :heldUntil,
                            begun_at = coalesce(:begunAt::timestamptz, begun_at), refused_because = :refusedBecause,
                            refusal_note = :refusalNote, kept = :kept, given_up_late = :givenUpLate, currency = :currency, fee = :fee,
                            deposit = :deposit, due = :due, refund_hours = :refundHours, refund_amounts = :refundAmounts,
                            present_start = :presentStart, present_end = :presentEnd, not_moved_because = :notMovedBecause,
                            not_moved_note = :notMovedNote, forfeited = :forfeited, free_minutes = :freeMinutes,
                            requested_price_change = :requestedPriceChange, requested_fee_change = :requestedFeeChange,
                            requested_free_minutes = :requestedFreeMinutes,
                            paid_until = case when :begunAt::timestamptz is not null then greatest(paid_until, upper(during)) end,
                            delayed = delayed and during = tstzrange(:start, :end), version = :version
                        where id = :id and version = :version - 1
                        """)
                .param("id", booking.id())
                .param("start", Row.utc(booking.span().start()))
                .param("end", Row.utc(booking.span().end()))
                .param("state", booking.state().word())
                .param(
                        "heldUntil",
                        WireValues.timeOrNull(booking.state().findUntil().orElse(null)))
                .params(charges(booking))
                .param(
                        "kept",
                        booking.state() instanceof BookingState.Cancelled(Money kept, var _) && kept != null
                                ? kept.amount()
                                : null)
                .param("givenUpLate", booking.state() instanceof BookingState.Cancelled(var _, boolean late) && late)
                .param("refusedBecause", refused == null ? null : WireValues.word(refused.why()))
                .param("refusalNote", refused == null ? null : refused.note())
                .param("presentStart", present == null ? null : Row.utc(present.start()))
                .param("presentEnd", present == null ? null : Row.utc(present.end()))
                .param("notMovedBecause", notMoved == null ? null : WireValues.word(notMoved.why()))
                .param("notMovedNote", notMoved == null ? null : notMoved.note())
                .param("begunAt", booking.state() instanceof BookingState.Begun begun ? Row.utc(begun.since()) : null)
                .param("version", booking.version())
                .update();
        if (rows != 1) {
            throw new IllegalStateException("Booking " + booking.id() + " was not locked");
        }
        tell(booking, event);
    }

    /// The latest end that a booking has had since it began: until then it costs no more.
    Instant paidUntil(UUID bookingId) {
        return jdbc.sql("select greatest(paid_until, upper(during)) as paid_until from booking where id = :id")
                .param("id", bookingId)
                .query(Row.to(row -> row.instant("paid_until")))
                .single();
    }

    /// Says of a booking that is locked, and tells, that what it is to have is late; once.
    public void tellDelayed(Booking booking) {
        int rows = jdbc.sql("""
                        update booking set delayed = true, version = version + 1 where id = :id and not delayed
                        """).param("id", booking.id()).update();
        if (rows == 1) {
            tell(find(booking.id()).orElseThrow(), BookingEvent.DELAYED);
        }
    }

    /// Publishes the reminder of a booking that the caller has locked.
    void publishReminder(UUID bookingId) {
        tell(counted(bookingId), BookingEvent.REMINDED);
    }

    /// Publishes the problem of a code whose booking the caller has locked.
    void publishUnsent(LockCode code) {
        Booking booking = counted(code.bookingId());
        String problem = WireValues.word(Objects.requireNonNull(code.problem()));
        outbox.append(new OutgoingEvent(
                BookingCodeNotSent.TYPE,
                booking.id().toString(),
                booking.version(),
                new BookingCodeNotSent(
                        booking.id(),
                        booking.facilityId(),
                        booking.residentId(),
                        clock.instant(),
                        booking.span().start(),
                        booking.span().end(),
                        code.resourceId(),
                        WireValues.constant(BookingCodeNotSent.Reason.class, problem))));
    }

    /// Whether it was told that what it is to have is late.
    public boolean isDelayed(UUID bookingId) {
        return jdbc.sql("select delayed from booking where id = :id")
                .param("id", bookingId)
                .query(Row.to(row -> row.flag("delayed")))
                .single();
    }

    /// Stores the time that a keeper chose without the resident's agreement; null once the resident has chosen.
    void impose(UUID bookingId, @Nullable Span time) {
        jdbc.sql("""
                        update booking
                        set imposed = case when :start::timestamptz is not null then tstzrange(:start, :end) end
                        where id = :id
                        """)
                .param("id", bookingId)
                .param("start", time == null ? null : Row.utc(time.start()))
                .param("end", time == null ? null : Row.utc(time.end()))
                .update();
    }

    /// Those of these bookings whose present time the keeper chose without the resident's agreement.
    public Set<UUID> movedByKeeper(List<UUID> bookingIds) {
        return bookingIds.isEmpty()
                ? Set.of()
                : Set.copyOf(jdbc.sql("""
                        select id from booking
                        where id = any(:ids) and imposed
                            = case when present_start is null then during else tstzrange(present_start, present_end) end
                        """)
                        .param("ids", bookingIds.toArray(UUID[]::new))
                        .query(Row.to(row -> row.uuid("id")))
                        .list());
    }

    boolean isMovedByKeeper(UUID bookingId) {
        return !movedByKeeper(List.of(bookingId)).isEmpty();
    }

    /// Tells that something is broken or missing, in the running transaction.
    public void tellDamage(UUID bookingId, UUID damageId, @Nullable UUID unitId) {
        Booking booking = counted(bookingId);
        outbox.append(new OutgoingEvent(
                BookingDamageReported.TYPE,
                bookingId.toString(),
                booking.version(),
                new BookingDamageReported(
                        bookingId, booking.facilityId(), booking.residentId(), clock.instant(), damageId, unitId)));
    }

    /// Tells that money was taken for it, in the running transaction.
    public void tellCharged(UUID bookingId, Purpose purpose, Money charged) {
        Booking booking = counted(bookingId);
        outbox.append(new OutgoingEvent(
                BookingCharged.TYPE,
                bookingId.toString(),
                booking.version(),
                new BookingCharged(
                        bookingId,
                        booking.facilityId(),
                        booking.residentId(),
                        clock.instant(),
                        WireValues.constant(BookingCharged.Purpose.class, WireValues.word(purpose)),
                        Announcements.money(charged.amount(), charged.currency()))));
    }

    /// One more event of it is told.
    private Booking counted(UUID bookingId) {
        jdbc.sql("update booking set version = version + 1 where id = :id")
                .param("id", bookingId)
                .update();
        return find(bookingId).orElseThrow();
    }

    private void tell(Booking booking, BookingEvent event) {
        outbox.append(Announcements.of(booking, event, clock.instant()));
    }

    private static Booking booking(Row row) throws SQLException {
        Optional<String> consent = row.findText("consent");
        return new Booking(
                row.uuid("id"),
                row.uuid("facility_id"),
                row.uuid("resident_id"),
                row.findText("resident_name").orElse(null),
                row.findText("sign").orElse(null),
                new Span(row.instant("during_start"), row.instant("during_end")),
                row.integer("people"),
                lines(row.text("lines")),
                state(row),
                row.text("booked_by"),
                consent.isEmpty()
                        ? null
                        : new Consent(
                                WireValues.constant(Consent.By.class, consent.get()), row.instant("consented_at")),
                row.findUuid("series_id").orElse(null),
                charges(row),
                row.number("version"),
                row.instant("created_at"));
    }

    private static Map<String, @Nullable Object> charges(Booking booking) {
        Charges charges = booking.charges();
        List<Charges.Tier> tiers = charges == null ? List.of() : charges.refunds();
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("currency", charges == null ? null : charges.fee().currency());
        columns.put("fee", charges == null ? 0 : charges.fee().amount());
        columns.put("deposit", charges == null ? 0 : charges.deposit().amount());
        columns.put("due", charges == null ? 0 : charges.due().amount());
        columns.put("forfeited", charges == null ? 0 : charges.forfeited().amount());
        columns.put("freeMinutes", charges == null ? 0 : charges.freeMinutes());
        Charges.Change requested = charges == null ? null : charges.requested();
        columns.put("requestedPriceChange", requested == null ? null : requested.price());
        columns.put("requestedFeeChange", requested == null ? null : requested.fee());
        columns.put("requestedFreeMinutes", requested == null ? null : requested.freeMinutes());
        columns.put(
                "refundHours",
                tiers.stream()
                        .map(tier -> Math.toIntExact(tier.untilBefore().toHours()))
                        .toArray(Integer[]::new));
        columns.put(
                "refundAmounts",
                tiers.stream().map(tier -> tier.refund().amount()).toArray(Long[]::new));
        return columns;
    }

    private static @Nullable Charges charges(Row row) throws SQLException {
        Optional<String> currency = row.findText("currency");
        if (currency.isEmpty()) {
            return null;
        }
        List<Long> hours = Texts.numbers(row.text("refund_hour_list"));
        List<Long> amounts = Texts.numbers(row.text("refund_amount_list"));
        return new Charges(
                new Money(row.number("fee"), currency.get()),
                new Money(row.number("deposit"), currency.get()),
                IntStream.range(0, hours.size())
                        .mapToObj(at -> new Charges.Tier(
                                Duration.ofHours(hours.get(at)), new Money(amounts.get(at), currency.get())))
                        .toList(),
                new Money(row.number("due"), currency.get()),
                new Money(row.number("forfeited"), currency.get()),
                row.integer("free_minutes"),
                row.findInteger("requested_free_minutes").isEmpty()
                        ? null
                        : new Charges.Change(
                                row.number("requested_price_change"),
                                row.number("requested_fee_change"),
                                row.integer("requested_free_minutes")));
    }

    private static @Nullable Money kept(Row row) throws SQLException {
        Optional<Long> kept = row.findNumber("kept");
        return kept.isEmpty() ? null : new Money(kept.get(), row.text("currency"));
    }

    private static List<Line> lines(String lines) {
        return Texts.texts(lines).stream()
                .map(Texts::parts)
                .map(parts -> new Line(UUID.fromString(parts.get(0)), Integer.parseInt(parts.get(1))))
                .toList();
    }

    private static BookingState.@Nullable TurnedDown notMoved(Row row) throws SQLException {
        Optional<String> because = row.findText("not_moved_because");
        return because.isEmpty()
                ? null
                : new BookingState.TurnedDown(
                        WireValues.constant(KeeperRefusal.class, because.get()),
                        row.findText("not_moved_note").orElse(null));
    }

    private static BookingState state(Row row) throws SQLException {
        String word = row.text("state");
        return switch (word) {
            case "held" -> new Held(row.instant("held_until"));
            case "requested" ->
                new BookingState.Requested(
                        row.instant("held_until"),
                        row.findInstant("present_start").isEmpty()
                                ? null
                                : new Span(row.instant("present_start"), row.instant("present_end")));
            case "confirmed" -> new BookingState.Confirmed(notMoved(row));
            case "in_use" -> new BookingState.InUse(row.instant("begun_at"));
            case "overdue" -> new BookingState.Overdue(row.instant("begun_at"));
            case "completed" -> new BookingState.Completed();
            case "expired" -> new BookingState.Expired();
            case "refused" ->
                new BookingState.TurnedDown(
                        WireValues.constant(KeeperRefusal.class, row.text("refused_because")),
                        row.findText("refusal_note").orElse(null));
            case "cancelled" -> new BookingState.Cancelled(kept(row), row.flag("given_up_late"));
            case "no_show" -> new BookingState.NoShow();
            default -> throw new SQLException("Unknown booking state: " + word);
        };
    }
}
