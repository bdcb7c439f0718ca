package io.yike.order.programmes;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.order.erasure.ErasureListener;
import io.yike.order.programmes.domain.ListedMember;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.MemberDetails;
import io.yike.tables.lists.EarlierImports;
import java.sql.SQLException;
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

/// Stores the members of programmes.
@Repository
public class Members implements ErasureListener {

    private final JdbcClient jdbc;

    Members(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Finds a resident's membership of a programme, even if it was removed.
    public Optional<Member> find(UUID programmeId, UUID residentId) {
        return jdbc.sql("select * from programme_member where resident_id = :resident and programme_id = :programme")
                .param("resident", residentId)
                .param("programme", programmeId)
                .query(Row.to(Members::member))
                .optional();
    }

    /// Finds the member of this name who had the resident id before the last link or unlink.
    Optional<Member> findMoved(UUID programmeId, UUID formerId, String name) {
        return jdbc.sql("""
                select * from programme_member
                where programme_id = :programme and former_resident_id = :former and name = :name
                order by added_at desc, id desc
                limit 1
                """)
                .param("programme", programmeId)
                .param("former", formerId)
                .param("name", name)
                .query(Row.to(Members::member))
                .optional();
    }

    /// Returns these members by id, also the removed ones.
    public Map<UUID, Member> findAll(Collection<UUID> ids) {
        return jdbc
                .sql("select * from programme_member where id = any(:ids)")
                .param("ids", ids.toArray(UUID[]::new))
                .query(Row.to(Members::member))
                .list()
                .stream()
                .collect(Collectors.toMap(Member::id, member -> member));
    }

    public Optional<Member> findByCard(String card) {
        return jdbc.sql("select * from programme_member where card = :card")
                .param("card", card)
                .query(Row.to(Members::member))
                .optional();
    }

    /// The current memberships of these residents, oldest first.
    public List<Member> of(Set<UUID> residentIds) {
        return jdbc.sql("""
                select * from programme_member where resident_id = any(:residents) and removed_at is null
                order by added_at, id
                """)
                .param("residents", residentIds.toArray(UUID[]::new))
                .query(Row.to(Members::member))
                .list();
    }

    /// Each null field matches all members.
    ///
    /// @param text a part of the name, number, household or card
    public record Filter(
            @Nullable String text,
            @Nullable UUID residentId,
            @Nullable Instant addedFrom) {

        static final Filter ALL = new Filter(null, null, null);
    }

    /// Lists current and removed members, newest first.
    public List<Member> list(UUID programmeId, Filter filter, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                select * from programme_member
                where programme_id = :programme
                  and (:resident::uuid is null or resident_id = :resident)
                  and (:addedFrom::timestamptz is null or added_at >= :addedFrom)
                  and (:text::text is null or strpos(
                      lower(concat_ws(' ', name, reference, household, card) collate pg_c_utf8),
                      lower(:text collate pg_c_utf8)) > 0)
                  and (:afterId::uuid is null or (added_at, id) < (:afterAt::timestamptz, :afterId::uuid))
                order by added_at desc, id desc
                limit :limit
                """)
                .param("programme", programmeId)
                .param("resident", filter.residentId())
                .param("addedFrom", WireValues.timeOrNull(filter.addedFrom()))
                .param("text", filter.text())
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("limit", limit)
                .query(Row.to(Members::member))
                .list();
    }

    void add(Member member) {
        write("""
                insert into programme_member (id, programme_id, resident_id, has_account, name, reference, phone,
                    household, household_id, subsidy, first, card, added_at, linked_by_phone)
                values (:id, :programme, :resident, :hasAccount, :name, :reference, :phone,
                    :household, :householdId, :subsidy, :first, :card, :addedAt, :linkedByPhone)
                """, member);
    }

    /// Updates a member, unless the member was erased meanwhile. If the resident id changes, orders placed by card
    /// move to the new id, so that the resident's export and erasure include them. Other orders stay with the
    /// account that placed them, because they have its address and its payment.
    void change(Member member) {
        write("""
                with moved as (
                    update orders set resident_id = :resident
                    where id = any(array(
                        select o.order_id from programme_member m join programme_order o on o.member_id = m.id
                        where m.id = :id and m.resident_id <> :resident and o.named_by = 'card'))
                )
                update programme_member
                set resident_id = :resident, has_account = :hasAccount, name = :name, reference = :reference,
                    phone = :phone, household = :household, household_id = :householdId, subsidy = :subsidy,
                    first = :first, card = :card, removed_at = null, linked_by_phone = :linkedByPhone,
                    former_resident_id = case when resident_id = :resident then former_resident_id else resident_id end
                where id = :id
                """, member);
    }

    private void write(String sql, Member member) {
        MemberDetails details = member.details();
        jdbc.sql(sql)
                .param("id", member.id())
                .param("programme", member.programmeId())
                .param("resident", member.residentId())
                .param("hasAccount", member.hasAccount())
                .param("linkedByPhone", member.linkedByPhone())
                .param("name", details.name())
                .param("reference", details.reference())
                .param("phone", details.phone())
                .param("household", details.household())
                .param("householdId", member.householdId())
                .param("subsidy", details.subsidy())
                .param("first", details.first())
                .param("card", member.card())
                .param("addedAt", Row.utc(member.addedAt()))
                .update();
    }

    /// Gives a member a new card number. Returns false unless the resident is a current member.
    boolean replaceCard(UUID programmeId, UUID residentId, String card) {
        return jdbc.sql("""
                update programme_member set card = :card
                where resident_id = :resident and programme_id = :programme and removed_at is null
                """)
                        .param("card", card)
                        .param("resident", residentId)
                        .param("programme", programmeId)
                        .update()
                == 1;
    }

    void remove(List<Member> members, Instant at) {
        jdbc.sql("""
                update programme_member set removed_at = :at, card = null, phone = null
                where id = any(:ids) and removed_at is null
                """)
                .param("ids", members.stream().map(Member::id).toArray(UUID[]::new))
                .param("at", Row.utc(at))
                .update();
    }

    /// Returns the name under which imports remember a programme's list.
    public static String importedList(UUID programmeId) {
        return "members " + programmeId;
    }

    @Override
    public void erase(UUID residentId) {
        List<Member> erased = jdbc.sql("delete from programme_member where resident_id = :resident returning *")
                .param("resident", residentId)
                .query(Row.to(Members::member))
                .list();
        EarlierImports.erase(jdbc, erased.stream().map(Member::id).toList());
        erased.forEach(member -> EarlierImports.markErased(
                jdbc,
                importedList(member.programmeId()),
                ListedMember.of(member.details()).keys(),
                member.addedAt()));
    }

    private static Member member(Row row) throws SQLException {
        return new Member(
                row.uuid("id"),
                row.uuid("programme_id"),
                row.uuid("resident_id"),
                row.flag("has_account"),
                row.flag("linked_by_phone"),
                new MemberDetails(
                        row.text("name"),
                        row.findText("reference").orElse(null),
                        row.findText("phone").orElse(null),
                        row.findText("household").orElse(null),
                        row.number("subsidy"),
                        row.flag("first")),
                row.uuid("household_id"),
                row.findText("card").orElse(null),
                row.instant("added_at"),
                row.findInstant("removed_at").orElse(null));
    }
}
