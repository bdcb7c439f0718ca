package io.yike.booking.stowing;

import io.yike.booking.Texts;
import io.yike.booking.locking.CodeSeal;
import io.yike.booking.stowing.domain.CellDecision.Changed;
import io.yike.booking.stowing.domain.CellHold;
import io.yike.booking.stowing.domain.CellHold.Parties;
import io.yike.booking.stowing.domain.CellHoldState;
import io.yike.booking.stowing.domain.CellUse;
import io.yike.kit.event.Outbox;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Where holds of cells live, with their codes. A row is written together with what is told about it.
@Repository
public class CellHolds {

    /// What a code opens, and for what.
    public record Found(CellHold hold, CellUse use) {}

    /// Whose holds to list; nobody's are all.
    public record Filter(
            boolean everybody,
            Set<UUID> residents,
            Set<UUID> platforms,
            Set<UUID> fleets,
            Set<UUID> facilities,
            @Nullable String state,
            @Nullable UUID orderId,
            @Nullable UUID residentId) {}

    private static final int CODES = 1_000_000;

    /// A locker would need hundreds of thousands of cells before so many tries all meet a code that is in use.
    private static final int TRIES = 100;

    private static final String COLUMNS = """
            select hold.*, cell.label, cell.size, cell.lock_id, facility.name, facility.lat, facility.lng,
                (select coalesce(string_agg(resident_id::text, chr(31)), '') from cell_collector
                    where hold_id = hold.id) as collectors
            from cell_hold hold join cell on cell.id = hold.cell_id join facility on facility.id = hold.facility_id
            """;

    private static final String OPENED_BY_CODE = """
            facility_id = :facilityId and (:cellId::uuid is null or cell_id = :cellId)
                and (digest = :digest or drop_digest = :digest and drops_until > :now::timestamptz)
            """;

    private final JdbcClient jdbc;
    private final CodeSeal seal;
    private final Outbox outbox;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    CellHolds(JdbcClient jdbc, CodeSeal seal, Outbox outbox, Clock clock) {
        this.jdbc = jdbc;
        this.seal = seal;
        this.outbox = outbox;
        this.clock = clock;
    }

    public void add(Changed granted) {
        CellHold hold = granted.hold();
        Parties parties = hold.parties();
        String code = unusedCode(hold.place().facilityId());
        jdbc.sql("""
                        insert into cell_hold (id, purpose, order_id, fleet_id, platform_id, resident_id, sent, reference,
                            facility_id, cell_id, state, ends_at, digest, sealed, version, created_at)
                        values (:id, :purpose, :orderId, :fleetId, :platformId, :residentId, :sent, :reference,
                            :facilityId, :cellId, :state, :endsAt, :digest, :sealed, :version, :createdAt)
                        """)
                .param("id", hold.id())
                .param("purpose", parties.purpose())
                .param("orderId", parties.orderId())
                .param("fleetId", parties.fleetId())
                .param("platformId", parties.platformId())
                .param("residentId", parties.residentId())
                .param("sent", parties.sent())
                .param("reference", hold.reference())
                .param("facilityId", hold.place().facilityId())
                .param("cellId", hold.place().cellId())
                .param("state", hold.state().word())
                .param("endsAt", endsAt(hold))
                .param("digest", seal.digest(hold.place().facilityId(), code))
                .param("sealed", seal.seal(hold.id(), code))
                .param("version", hold.version())
                .param("createdAt", Row.utc(hold.createdAt()))
                .update();
        tell(granted);
    }

    /// Writes what changed, and the code of its next use. The one before opens the same door again for as long
    /// as the state says, and is dead then.
    public void save(Changed changed) {
        CellHold hold = changed.hold();
        boolean isSameCode = hold.state() instanceof CellHoldState.Leaving;
        boolean hasNext = !isSameCode && !(hold.state() instanceof CellHoldState.Released);
        String code = hasNext ? unusedCode(hold.place().facilityId()) : null;
        int rows = jdbc.sql("""
                        update cell_hold set state = :state, leaving = :leaving, outcome = :outcome, ends_at = :endsAt,
                            drops_until = :dropsUntil,
                            drop_digest = case when :dropsUntil::timestamptz is not null then digest end,
                            drop_sealed = case when :dropsUntil::timestamptz is not null then sealed end,
                            digest = case when :isSameCode then digest else :digest end,
                            sealed = case when :isSameCode then sealed else :sealed end,
                            code_read_at = case when :isSameCode then code_read_at end,
                            lock_silent = false, version = :version
                        where id = :id and version = :version - :told
                        """)
                .param("id", hold.id())
                .param("state", hold.state().word())
                .param("isSameCode", isSameCode)
                .param(
                        "leaving",
                        hold.state() instanceof CellHoldState.Leaving(var _, var how) ? WireValues.word(how) : null)
                .param(
                        "dropsUntil",
                        hold.state() instanceof CellHoldState.Stored(var _, Instant until) ? Row.utc(until) : null)
                .param(
                        "outcome",
                        hold.state() instanceof CellHoldState.Released(var outcome) ? WireValues.word(outcome) : null)
                .param("endsAt", endsAt(hold))
                .param("digest", code == null ? null : seal.digest(hold.place().facilityId(), code))
                .param("sealed", code == null ? null : seal.seal(hold.id(), code))
                .param("version", hold.version())
                .param("told", changed.events().size())
                .update();
        if (rows != 1) {
            throw new IllegalStateException("Hold " + hold.id() + " was not locked");
        }
        tell(changed);
    }

    /// Until the transaction ends, nobody else issues one at the facility.
    private String unusedCode(UUID facilityId) {
        CellRows.lockFacility(jdbc, facilityId);
        for (int i = 0; i < TRIES; i++) {
            String code = "%06d".formatted(random.nextInt(CODES));
            boolean isUsed = jdbc.sql("""
                            select exists (select from cell_hold
                                where facility_id = :facilityId and (digest = :digest or drop_digest = :digest)) as used
                            """)
                    .param("facilityId", facilityId)
                    .param("digest", seal.digest(facilityId, code))
                    .query(Row.to(row -> row.flag("used")))
                    .single();
            if (!isUsed) {
                return code;
            }
        }
        throw new IllegalStateException("No unused cell code is left at " + facilityId);
    }

    private void tell(Changed changed) {
        Announcements.of(changed, clock.instant()).forEach(outbox::append);
    }

    /// Until the transaction ends, nobody else asks for a cell under that name.
    ///
    /// A lock of its own, so that whoever holds it and waits for a hold or its facility is not waited for by
    /// them.
    public void lockName(UUID holdId) {
        jdbc.sql("select 1 as locked from pg_advisory_xact_lock(hashtextextended(:name, 0))")
                .param("name", "cell-hold " + holdId)
                .query(Row.to(row -> row.integer("locked")))
                .single();
    }

    /// Whether a cell of that name was refused.
    public boolean isRefused(UUID holdId) {
        return jdbc.sql("select exists (select from cell_refusal where hold_id = :id) as found")
                .param("id", holdId)
                .query(Row.to(row -> row.flag("found")))
                .single();
    }

    /// Writes down, and tells, that no cell could be held, in the running transaction.
    public void refuse(HoldCell.Wish wish, HoldCell.NotGranted refused, Instant at) {
        jdbc.sql("insert into cell_refusal (hold_id, at) values (:id, :at)")
                .param("id", wish.holdId())
                .param("at", Row.utc(at))
                .update();
        outbox.append(Announcements.refused(wish, refused, at));
    }

    public Optional<CellHold> find(UUID holdId) {
        return jdbc.sql(COLUMNS + "where hold.id = :id")
                .param("id", holdId)
                .query(Row.to(CellHolds::hold))
                .optional();
    }

    /// As [#find], and nobody else changes it until the transaction ends.
    ///
    /// Read by a statement of its own, after the lock: what the last holder wrote is seen.
    public Optional<CellHold> findLocked(UUID holdId) {
        return jdbc.sql("select id from cell_hold where id = :id for no key update")
                .param("id", holdId)
                .query(Row.to(row -> row.uuid("id")))
                .optional()
                .flatMap(this::find);
    }

    /// What the code opens at the facility now, locked.
    ///
    /// Whoever waited here for another who entered the same code finds what that one made of it: the row is
    /// judged anew.
    ///
    /// @param cellId the only cell that it is to open; null for any
    public Optional<Found> findByCodeLocked(UUID facilityId, @Nullable UUID cellId, String code, Instant now) {
        byte[] digest = seal.digest(facilityId, code);
        return jdbc.sql("select id from cell_hold where " + OPENED_BY_CODE + " for no key update")
                .param("facilityId", facilityId)
                .param("cellId", cellId)
                .param("digest", digest)
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.uuid("id")))
                .optional()
                .flatMap(this::find)
                .flatMap(hold -> (isDrop(hold.id(), digest)
                                ? Optional.of(CellUse.DROP)
                                : hold.state().findUse())
                        .map(use -> new Found(hold, use)));
    }

    /// Whether the code is the one before, which put in what is in the cell.
    private boolean isDrop(UUID holdId, byte[] digest) {
        return jdbc.sql("select coalesce(drop_digest = :digest, false) as found from cell_hold where id = :id")
                .param("id", holdId)
                .param("digest", digest)
                .query(Row.to(row -> row.flag("found")))
                .single();
    }

    /// When somebody last read the code that opens something at the facility now, or 1970 for never; empty if it
    /// opens nothing.
    public Optional<Instant> findRead(UUID facilityId, @Nullable UUID cellId, String code, Instant now) {
        return jdbc.sql("select coalesce(code_read_at, to_timestamp(0)) as at from cell_hold where " + OPENED_BY_CODE)
                .param("facilityId", facilityId)
                .param("cellId", cellId)
                .param("digest", seal.digest(facilityId, code))
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.instant("at")))
                .optional();
    }

    /// What lies in a cell for a resident to collect.
    ///
    /// @param platformId only what it has ordered, or null
    List<UUID> stored(@Nullable String platformId, UUID residentId) {
        return jdbc.sql("""
                        select id from cell_hold
                        where state = 'stored' and (:platformId::text is null or platform_id::text = :platformId)
                            and (resident_id = :residentId
                                or id in (select hold_id from cell_collector where resident_id = :residentId))
                        order by id
                        """)
                .param("residentId", residentId)
                .param("platformId", platformId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// How many cells wait for what a resident sends, or hold it.
    int countSent(UUID residentId) {
        return jdbc.sql("""
                        select count(*)::int as number from cell_hold
                        where resident_id = :residentId and sent and state <> 'released'
                        """)
                .param("residentId", residentId)
                .query(Row.to(row -> row.integer("number")))
                .single();
    }

    /// Newest first.
    ///
    /// @param after where the page before ended; null for the first
    public List<CellHold> list(Filter filter, @Nullable Cursor after, int limit) {
        return jdbc.sql(COLUMNS + """
                        where (:everybody or hold.resident_id = any(:residents) or hold.platform_id = any(:platforms)
                                or hold.fleet_id = any(:fleets) or hold.facility_id = any(:facilities)
                                or exists (select from cell_collector
                                    where hold_id = hold.id and resident_id = any(:residents)))
                            and (:state::text is null or hold.state = :state)
                            and (:orderId::uuid is null or hold.order_id = :orderId)
                            and (:residentId::uuid is null or hold.resident_id = :residentId
                                or exists (select from cell_collector
                                    where hold_id = hold.id and resident_id = :residentId))
                            and (:before::uuid is null or hold.id < :before)
                        order by hold.id desc limit :limit
                        """)
                .param("everybody", filter.everybody())
                .param("residents", filter.residents().toArray(UUID[]::new))
                .param("platforms", filter.platforms().toArray(UUID[]::new))
                .param("fleets", filter.fleets().toArray(UUID[]::new))
                .param("facilities", filter.facilities().toArray(UUID[]::new))
                .param("state", filter.state())
                .param("orderId", filter.orderId())
                .param("residentId", filter.residentId())
                .param("before", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(CellHolds::hold))
                .list();
    }

    /// The code for a use that the hold opens for now; that it was read is written down.
    public Optional<String> readCode(UUID holdId, CellUse use, Instant now) {
        return jdbc.sql("""
                        update cell_hold set code_read_at = :now where id = :id and sealed is not null
                        returning case when :isDrop and drop_sealed is not null then drop_sealed else sealed end as code
                        """)
                .param("id", holdId)
                .param("now", Row.utc(now))
                .param("isDrop", use == CellUse.DROP)
                .query(Row.to(row -> row.bytes("code")))
                .optional()
                .flatMap(kept -> seal.open(holdId, kept));
    }

    /// Another code for the same use.
    public void replaceCode(CellHold hold) {
        String code = unusedCode(hold.place().facilityId());
        jdbc.sql("update cell_hold set digest = :digest, sealed = :sealed where id = :id")
                .param("id", hold.id())
                .param("digest", seal.digest(hold.place().facilityId(), code))
                .param("sealed", seal.seal(hold.id(), code))
                .update();
    }

    public void addCollector(UUID holdId, UUID residentId) {
        jdbc.sql("insert into cell_collector (hold_id, resident_id) values (:id, :residentId) on conflict do nothing")
                .param("id", holdId)
                .param("residentId", residentId)
                .update();
    }

    public void removeCollector(UUID holdId, UUID residentId) {
        jdbc.sql("delete from cell_collector where hold_id = :id and resident_id = :residentId")
                .param("id", holdId)
                .param("residentId", residentId)
                .update();
    }

    /// Its lock could not be reached, so that what the lock knows by itself may be shown until the next use.
    public void lockIsSilent(UUID holdId) {
        jdbc.sql("update cell_hold set lock_silent = true where id = :id")
                .param("id", holdId)
                .update();
    }

    public boolean isLockSilent(UUID holdId) {
        return jdbc.sql("select lock_silent from cell_hold where id = :id")
                .param("id", holdId)
                .query(Row.to(row -> row.flag("lock_silent")))
                .single();
    }

    private static @Nullable Object endsAt(CellHold hold) {
        return WireValues.timeOrNull(hold.state().findEnd().orElse(null));
    }

    private static CellHold hold(Row row) throws SQLException {
        return new CellHold(
                row.uuid("id"),
                new Parties(
                        row.findUuid("order_id").orElse(null),
                        row.findUuid("fleet_id").orElse(null),
                        row.findUuid("platform_id").orElse(null),
                        row.findUuid("resident_id").orElse(null),
                        row.flag("sent")),
                row.findText("reference").orElse(null),
                CellRows.place(row, "cell_id"),
                Texts.texts(row.text("collectors")).stream()
                        .map(UUID::fromString)
                        .collect(Collectors.toUnmodifiableSet()),
                state(row),
                row.number("version"),
                row.instant("created_at"));
    }

    private static CellHoldState state(Row row) throws SQLException {
        String word = row.text("state");
        Optional<String> leaving = row.findText("leaving");
        if (leaving.isPresent()) {
            return new CellHoldState.Leaving(
                    row.instant("ends_at"), WireValues.constant(CellHoldState.Ending.class, leaving.get()));
        }
        return switch (word) {
            case "held" -> new CellHoldState.Held(row.instant("ends_at"));
            case "stored" ->
                new CellHoldState.Stored(
                        row.instant("ends_at"), row.findInstant("drops_until").orElse(row.instant("created_at")));
            case "uncollected" -> new CellHoldState.Uncollected(row.instant("ends_at"));
            case "released" ->
                new CellHoldState.Released(WireValues.constant(CellHoldState.Ending.class, row.text("outcome")));
            default -> throw new SQLException("Unknown hold state: " + word);
        };
    }
}
