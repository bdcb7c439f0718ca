package io.yike.booking.facilities;

import io.yike.booking.facilities.domain.Borrower;
import io.yike.facts.PhoneNumbers;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.tables.lists.EarlierImports;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores borrowers, which are the rows of `member` that a facility created for people itself.
@Repository
public class Borrowers {

    private static final String BORROWERS = "select * from member where borrower_since is not null\n";

    /// Fewer digits than this are not compared with phone numbers.
    private static final int PHONE_DIGITS = 4;

    private final JdbcClient jdbc;
    private final Ids ids;
    private final Clock clock;

    Borrowers(JdbcClient jdbc, Ids ids, Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    /// Another borrower of the facility has the member number. The transaction must be rolled back.
    public static final class NumberTaken extends RuntimeException {

        private static final long serialVersionUID = 1;

        private NumberTaken(DuplicateKeyException cause) {
            super(cause);
        }
    }

    /// A borrower's bookings that have not ended.
    ///
    /// @param inUse includes the overdue ones
    public record OpenBookings(int inUse, int overdue, int upcoming) {

        public static final OpenBookings NONE = new OpenBookings(0, 0, 0);
    }

    /// Returns a borrower with a new id, for [#addAll]. No other method makes a member a borrower, so a keeper cannot
    /// attach a phone number to an account.
    public Borrower newBorrower(UUID facilityId, Borrower.Details details, List<String> groups) {
        return new Borrower(
                facilityId, ids.next(), details, groups, false, clock.instant().truncatedTo(ChronoUnit.MICROS));
    }

    /// Adds a borrower under a new id.
    public Borrower add(UUID facilityId, Borrower.Details details) {
        Borrower borrower = newBorrower(facilityId, details, List.of());
        addAll(List.of(borrower));
        return borrower;
    }

    /// Stores the results of [#newBorrower].
    public void addAll(List<Borrower> added) {
        try {
            jdbc.sql("""
                            insert into member (facility_id, resident_id, groups, name, phone, number, borrower_since)
                            select "facilityId", "residentId", groups, details ->> 'name', details ->> 'phone',
                                details ->> 'number', "createdAt"
                            from json_to_recordset(:rows::json) as added ("facilityId" uuid, "residentId" uuid,
                                groups text[], details json, "createdAt" timestamptz)
                            """)
                    .param("rows", JsonMapper.shared().writeValueAsString(added))
                    .update();
        } catch (DuplicateKeyException duplicate) {
            throw new NumberTaken(duplicate);
        }
    }

    /// Changes the details of a locked borrower, and the name on the bookings that had the former one.
    public Borrower edit(Borrower borrower, Borrower.Details details) {
        jdbc.sql("""
                update booking set resident_name = :name
                where resident_id = :id and facility_id = :facilityId and resident_name = :former and :name <> :former
                """)
                .param("facilityId", borrower.facilityId())
                .param("id", borrower.residentId())
                .param("name", details.name())
                .param("former", borrower.details().name())
                .update();
        try {
            return jdbc.sql("""
                            update member set name = :name, phone = :phone, number = :number
                            where facility_id = :facilityId and resident_id = :id
                            returning *
                            """)
                    .param("facilityId", borrower.facilityId())
                    .param("id", borrower.residentId())
                    .param("name", details.name())
                    .param("phone", details.phone())
                    .param("number", details.number())
                    .query(Row.to(Borrowers::borrower))
                    .single();
        } catch (DuplicateKeyException duplicate) {
            throw new NumberTaken(duplicate);
        }
    }

    public Optional<Borrower> find(UUID facilityId, UUID residentId) {
        return find(facilityId, residentId, "");
    }

    /// Finds a borrower, and keeps others from editing, linking or erasing the record until the transaction ends.
    public Optional<Borrower> findLocked(UUID facilityId, UUID residentId) {
        return find(facilityId, residentId, "for no key update");
    }

    private Optional<Borrower> find(UUID facilityId, UUID residentId, String lock) {
        return jdbc.sql(BORROWERS + "and facility_id = :facilityId and resident_id = :id " + lock)
                .param("facilityId", facilityId)
                .param("id", residentId)
                .query(Row.to(Borrowers::borrower))
                .optional();
    }

    /// Whether the id is that of a record without an account.
    public boolean isUnlinked(UUID facilityId, UUID residentId) {
        return find(facilityId, residentId)
                .filter(borrower -> !borrower.isLinked())
                .isPresent();
    }

    /// Returns one page, newest first.
    ///
    /// @param search words of the name, the member number or the end of the phone number; empty for all borrowers.
    ///     In Latin letters, a word matches only the start of a word, so that "Ana" does not find Hana
    public List<Borrower> list(UUID facilityId, String search, @Nullable Cursor after, int limit) {
        String text = PhoneNumbers.plain(search).strip();
        return jdbc.sql(BORROWERS + """
                and facility_id = :facilityId
                and (not exists (
                        select from unnest(:words::text[]) word
                        where regexp_replace(lower(normalize(name, nfkd) collate pg_c_utf8), :accents, '', 'g')
                            !~ ('(?<![a-z])' || regexp_replace(
                                regexp_replace(lower(normalize(word, nfkd) collate pg_c_utf8), :accents, '', 'g'),
                                :operators, :escaped, 'g')))
                    or lower(number collate pg_c_utf8) = lower(:text collate pg_c_utf8)
                    or phone like :phone)
                and (:id::uuid is null or (borrower_since, resident_id) < (:since::timestamptz, :id))
                order by borrower_since desc, resident_id desc limit :limit
                """)
                .param("facilityId", facilityId)
                .param("words", text.split(" +", -1))
                .param("accents", "[\\u0300-\\u036f]")
                .param("operators", "[][\\\\(){}.*+?^$|]")
                .param("escaped", "\\\\\\&")
                .param("text", text)
                .param("phone", phonePattern(text))
                .param("since", after == null ? null : Row.utc(after.at()))
                .param("id", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Borrowers::borrower))
                .list();
    }

    /// Returns the ids of up to ten records that may be this person's: those with the phone number, those whose
    /// member number or phone number was typed as the name, and namesakes unless a number tells them apart.
    public List<UUID> similarTo(UUID facilityId, Borrower.Details person) {
        return jdbc.sql("""
                        select resident_id from member
                        where borrower_since is not null and facility_id = :facilityId
                            and (phone = :phone or phone like :nameAsPhone
                                or lower(number collate pg_c_utf8) = lower(:name collate pg_c_utf8)
                                or regexp_replace(lower(normalize(name, nfkd) collate pg_c_utf8), :ignored, '', 'g')
                                        = regexp_replace(lower(normalize(:name, nfkd) collate pg_c_utf8), :ignored, '', 'g')
                                    and (phone = :phone) is not false and (number = :number) is not false)
                        order by borrower_since desc, resident_id limit 10
                        """)
                .param("facilityId", facilityId)
                .param("name", PhoneNumbers.plain(person.name()))
                .param("nameAsPhone", phonePattern(PhoneNumbers.plain(person.name())))
                .param("phone", person.phone())
                .param("number", person.number())
                .param("ignored", "[ \\u0300-\\u036f]")
                .query(Row.to(row -> row.uuid("resident_id")))
                .list();
    }

    /// Returns the pattern of the phone numbers that end with a text; one that matches none if it is not a number.
    private static String phonePattern(String text) {
        String digits = text.matches("[-+() 0-9]+") ? text.replaceAll("[^0-9]", "") : "";
        // A national number may begin with a zero that E.164 leaves out.
        return digits.length() < PHONE_DIGITS ? "" : "%" + digits.replaceFirst("^0+(?=.{4})", "");
    }

    /// Returns the groups in which the facility has members.
    public List<String> groups(UUID facilityId) {
        return jdbc.sql("""
                        select distinct unnest(groups) collate pg_c_utf8 as name from member
                        where facility_id = :facilityId order by 1
                        """)
                .param("facilityId", facilityId)
                .query(Row.to(row -> row.text("name")))
                .list();
    }

    /// Returns all borrowers of a facility, locked as by [#findLocked].
    public List<Borrower> lockAll(UUID facilityId) {
        return jdbc.sql(BORROWERS + "and facility_id = :facilityId order by resident_id for no key update")
                .param("facilityId", facilityId)
                .query(Row.to(Borrowers::borrower))
                .list();
    }

    /// Returns the unlinked records with one of a resident's verified numbers, except those that the resident
    /// dismissed.
    public List<Borrower> linkableBy(UUID residentId, List<String> phones) {
        return jdbc.sql(BORROWERS + """
                and phone = any(:phones) and not linked
                and not exists (
                    select from dismissed_borrower dismissed
                    where dismissed.facility_id = member.facility_id and borrower_id = member.resident_id
                        and dismissed.resident_id = :id)
                order by facility_id, resident_id
                """)
                .param("id", residentId)
                .param("phones", phones.toArray(String[]::new))
                .query(Row.to(Borrowers::borrower))
                .list();
    }

    /// Returns the unlinked records that have had no booking since a time.
    ///
    /// @param residentId null for those of all facilities
    public List<Borrower> unusedSince(Instant since, @Nullable UUID residentId) {
        return jdbc.sql(BORROWERS + """
                and not linked and borrower_since < :since and (:id::uuid is null or resident_id = :id)
                and not exists (
                    select from booking
                    where booking.resident_id = member.resident_id and booking.facility_id = member.facility_id
                        and (upper(during) >= :since or state = 'overdue'
                            or exists (select from handover where booking_id = booking.id and at >= :since)))
                """)
                .param("since", Row.utc(since))
                .param("id", residentId)
                .query(Row.to(Borrowers::borrower))
                .list();
    }

    /// Counts the open bookings by resident id.
    public Map<UUID, OpenBookings> openBookings(UUID facilityId, List<UUID> residentIds) {
        return jdbc
                .sql("""
                select resident_id, count(*) filter (where state in ('in_use', 'overdue'))::int as in_use,
                    count(*) filter (where state = 'overdue')::int as overdue,
                    count(*) filter (where state in ('held', 'requested', 'confirmed'))::int as upcoming
                from booking where facility_id = :facilityId and resident_id = any(:ids)
                group by resident_id
                """)
                .param("facilityId", facilityId)
                .param("ids", residentIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(
                        row.uuid("resident_id"),
                        new OpenBookings(row.integer("in_use"), row.integer("overdue"), row.integer("upcoming")))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns the name under which imports remember a facility's list of borrowers.
    public static String importedList(UUID facilityId) {
        return "borrowers " + facilityId;
    }

    /// Keeps imports from bringing back a resident's records. Call it before they are erased.
    public void markErased(UUID residentId) {
        EarlierImports.erase(jdbc, List.of(residentId));
        jdbc.sql(BORROWERS + "and resident_id = :id")
                .param("id", residentId)
                .query(Row.to(Borrowers::borrower))
                .list()
                .forEach(borrower -> EarlierImports.markErased(
                        jdbc,
                        importedList(borrower.facilityId()),
                        borrower.details().keys(),
                        borrower.createdAt()));
    }

    private static Borrower borrower(Row row) throws SQLException {
        return new Borrower(
                row.uuid("facility_id"),
                row.uuid("resident_id"),
                new Borrower.Details(
                        row.text("name"),
                        row.findText("phone").orElse(null),
                        row.findText("number").orElse(null)),
                row.texts("groups"),
                row.flag("linked"),
                row.instant("borrower_since"));
    }
}
