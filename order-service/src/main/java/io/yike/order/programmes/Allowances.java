package io.yike.order.programmes;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.programmes.domain.Allowance;
import io.yike.order.programmes.domain.AllowanceResult;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.MissingGoods;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.programmes.domain.ProgrammeRequest;
import io.yike.order.programmes.domain.RenewalPeriod;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.Window;
import io.yike.order.wire.Rows;
import io.yike.payments.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Checks baskets against the members' remaining allowances, and records what their orders use. The constraint
/// `allowance_is_not_exceeded` enforces the limits; the lock on the household only ensures a clean refusal instead of
/// a database error.
@Repository
public class Allowances {

    /// The placeholder SKU of the row in `programme_use` that counts the subsidy used.
    private static final String SUBSIDY = "";

    private final JdbcClient jdbc;
    private final Programmes programmes;
    private final Members members;
    private final ZoneId zone;

    Allowances(JdbcClient jdbc, Programmes programmes, Members members, OrderSettings settings) {
        this.jdbc = jdbc;
        this.programmes = programmes;
        this.members = members;
        this.zone = settings.zone();
    }

    private record Holding(
            UUID memberId,
            UUID householdId,
            LocalDate periodStart,
            long subsidy,
            Map<String, Integer> pieces,
            Map<String, Integer> handedOver) {}

    /// A member of a programme on one day.
    public record MemberDay(Programme programme, Member member, LocalDate day) {

        LocalDate periodStart() {
            return programme.period().startOf(day);
        }
    }

    private record Use(UUID holderId, LocalDate periodStart, String sku, int used) {}

    /// Returns what the member has left in the period that contains the day.
    public Allowance of(Programme programme, Member member, LocalDate day) {
        return of(List.of(new MemberDay(programme, member, day))).getFirst();
    }

    public List<Allowance> of(List<MemberDay> wanted) {
        List<Use> uses = jdbc.sql("""
                select holder_id, period_start, sku, used::int from programme_use
                where holder_id = any(:holders) and period_start = any(:starts::date[])
                """)
                .param(
                        "holders",
                        wanted.stream()
                                .flatMap(one -> Stream.of(
                                        one.member().id(), one.member().householdId()))
                                .toArray(UUID[]::new))
                .param(
                        "starts",
                        wanted.stream().map(one -> one.periodStart().toString()).toArray(String[]::new))
                .query(Row.to(row -> new Use(
                        row.uuid("holder_id"),
                        LocalDate.parse(row.text("period_start")),
                        row.text("sku"),
                        row.integer("used"))))
                .list();
        return wanted.stream().map(one -> allowance(one, uses)).toList();
    }

    private static Allowance allowance(MemberDay wanted, List<Use> uses) {
        Member member = wanted.member();
        Map<String, Integer> used = new HashMap<>();
        uses.stream()
                .filter(use -> use.periodStart().equals(wanted.periodStart())
                        && (use.holderId().equals(member.id()) || use.holderId().equals(member.householdId())))
                .forEach(use -> used.put(use.sku(), use.used()));
        int subsidy = used.getOrDefault(SUBSIDY, 0);
        used.remove(SUBSIDY);
        return new Allowance(wanted.programme(), member, wanted.periodStart(), subsidy, used);
    }

    /// Returns the member's open orders in this store's meals, earliest first.
    public List<UUID> openMealOrders(UUID memberId, UUID storeId) {
        return jdbc.sql("""
                        select o.id from programme_order p join orders o on o.id = p.order_id
                        where p.member_id = :member and o.ended_at is null
                            and o.agreement -> 'namedStore' @> jsonb_build_object('id', :store::text, 'meal', true)
                        order by o.window_start
                        """)
                .param("member", memberId)
                .param("store", storeId.toString())
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Checks a basket for a quote. It reserves nothing.
    public AllowanceResult check(ProgrammeRequest request, Basket basket, Instant now) {
        return check(request, basket, now, false);
    }

    /// Checks a basket for an order, and locks the household until the transaction ends.
    public AllowanceResult checkLocked(ProgrammeRequest request, Basket basket, Instant now) {
        return check(request, basket, now, true);
    }

    private AllowanceResult check(ProgrammeRequest request, Basket basket, Instant now, boolean locked) {
        Member member = findMember(request).orElse(null);
        if (member == null) {
            return request.card() == null
                    ? new ProgrammeRefusal(ProgrammeRefusal.Rule.PROGRAMME_UNKNOWN, "programmeId")
                    : new ProgrammeRefusal(ProgrammeRefusal.Rule.CARD_UNKNOWN, "card");
        }
        Programme programme = programmes.find(member.programmeId()).orElseThrow();
        LocalDate day = LocalDate.ofInstant(dueAt(basket, now), zone);
        ProgrammeRefusal refusal = programme.refusal(request.storeId(), day);
        if (refusal != null) {
            return refusal;
        }
        if (request.firstOnly() && !member.details().first()) {
            return new ProgrammeRefusal(ProgrammeRefusal.Rule.FIRST_MEMBERS_ONLY, "roundId");
        }
        if (locked) {
            lock(member.householdId());
        }
        return of(programme, member, day).grant(basket);
    }

    private Optional<Member> findMember(ProgrammeRequest request) {
        UUID programmeId = request.programmeId();
        UUID residentId = request.residentId();
        String card = request.card();
        if (card != null) {
            return members.findByCard(card)
                    .filter(member -> programmeId == null || programmeId.equals(member.programmeId()))
                    .filter(member -> residentId == null || residentId.equals(member.residentId()));
        }
        return programmeId == null || residentId == null
                ? Optional.empty()
                : members.find(programmeId, residentId).filter(Member::isCurrent);
    }

    /// The start of the window, or now if there is none or it has begun.
    private static Instant dueAt(Basket basket, Instant now) {
        Window window = basket.window();
        return window == null || window.start().isBefore(now) ? now : window.start();
    }

    /// Counts a new order, in the transaction of [#checkLocked].
    public void use(
            UUID orderId, AllowanceResult.Granted granted, ProgrammeRequest request, Basket basket, Instant now) {
        Allowance allowance = granted.allowance();
        Member member = allowance.member();
        LocalDate start = allowance.periodStart();
        long subsidy = granted.subsidy().amount();
        Map<String, Integer> pieces =
                basket.lines().stream().collect(Collectors.toMap(BasketLine::sku, BasketLine::quantity, Integer::sum));
        if (subsidy > 0) {
            add(member.id(), start, SUBSIDY, subsidy, member.details().subsidy());
        }
        pieces.forEach((sku, count) -> add(
                member.householdId(),
                start,
                sku,
                count,
                allowance.programme().findGood(sku).orElseThrow().mostPieces()));
        jdbc.sql("""
                insert into programme_order
                    (order_id, programme_id, member_id, household_id, period_start, due_at, named_by, subsidy, pieces)
                values (:order, :programme, :member, :household, :start, :dueAt, :namedBy, :subsidy, :pieces::jsonb)
                """)
                .param("order", orderId)
                .param("programme", member.programmeId())
                .param("member", member.id())
                .param("household", member.householdId())
                .param("start", start)
                .param("dueAt", Row.utc(dueAt(basket, now)))
                .param("namedBy", WireValues.wireValue(request.namedBy()))
                .param("subsidy", subsidy)
                .param("pieces", Rows.json(pieces))
                .update();
    }

    /// Releases the part of an ended order's allowance that exceeds this subsidy and these pieces. Repeating it
    /// changes nothing. The caller must hold the lock on the order.
    ///
    /// @param counted the pieces that count against the limits
    /// @param handedOver the same pieces, with each substitute under its own SKU
    public void releaseUnused(
            UUID orderId, Money subsidy, Map<String, Integer> counted, Map<String, Integer> handedOver) {
        Holding held = jdbc.sql("select * from programme_order where order_id = :order for update")
                .param("order", orderId)
                .query(Row.to(row -> new Holding(
                        row.uuid("member_id"),
                        row.uuid("household_id"),
                        LocalDate.parse(row.text("period_start")),
                        row.number("subsidy"),
                        pieces(row.text("pieces")),
                        pieces(row.findText("handed_over").orElse(row.text("pieces"))))))
                .single();
        // Released pieces are never counted again, because the household may have bought them since.
        Map<String, Integer> pieces = new HashMap<>(counted);
        pieces.replaceAll((sku, count) -> Math.min(count, held.pieces().getOrDefault(sku, 0)));
        pieces.values().removeIf(count -> count == 0);
        if (held.subsidy() == subsidy.amount()
                && held.pieces().equals(pieces)
                && held.handedOver().equals(handedOver)) {
            return;
        }
        lock(held.householdId());
        releaseUsage(held.memberId(), held.periodStart(), SUBSIDY, held.subsidy() - subsidy.amount());
        held.pieces()
                .forEach((sku, count) ->
                        releaseUsage(held.householdId(), held.periodStart(), sku, count - pieces.getOrDefault(sku, 0)));
        jdbc.sql("""
                        update programme_order
                        set subsidy = :subsidy, pieces = :pieces::jsonb,
                            handed_over = nullif(:handedOver::jsonb, :pieces::jsonb)
                        where order_id = :order
                        """)
                .param("order", orderId)
                .param("subsidy", subsidy.amount())
                .param("pieces", Rows.json(pieces))
                .param("handedOver", Rows.json(handedOver))
                .update();
    }

    /// Lists an order's refunds for missing goods, oldest first. A cash refund is posted while its claim is still open.
    List<MissingGoods.Refunded> refundsOfMissingGoods(UUID orderId) {
        return jdbc.sql("""
                        select r.amount - coalesce(s.fee, 0) as amount, coalesce(to_json(s.lines), (
                            select to_json(c.lines) from refund_claim c
                            where c.order_id = r.order_id and c.reason = r.reason
                                and (c.refund_id = r.id or (c.state = 'open' and c.claimed_at <= r.requested_at))
                            order by c.claimed_at limit 1), '[]') as lines
                        from refund r left join refund_scope s on s.refund_id = r.id
                        where r.order_id = :order and r.reason = 'item_missing' and r.status <> 'refused'
                        order by r.requested_at, r.id
                        """)
                .param("order", orderId)
                .query(Row.to(row -> new MissingGoods.Refunded(
                        row.number("amount"), List.of(Rows.read(row.text("lines"), Integer[].class)))))
                .list();
    }

    /// Moves the pieces of a member's orders from this week on to the member's new household. The last
    /// member to leave a household takes all of its orders along. Call it after the member is saved.
    void moveToHousehold(Member member, UUID formerHouseholdId, Instant now) {
        // A merged household may be above its limit. It then cannot buy more, but the constraint must still hold.
        jdbc.sql("""
                        with moved as (
                            update programme_order set household_id = :to
                            where programme_id = :programme and due_at >= :since and household_id = :from
                                and (member_id = :member or not exists (
                                    select from programme_member
                                    where programme_id = :programme and household_id = :from and removed_at is null))
                            returning period_start, pieces
                        ), sums as (
                            select period_start, p.key as sku, sum(p.value::bigint) as pieces
                            from moved, jsonb_each_text(pieces) p group by period_start, p.key
                        ), taken as (
                            update programme_use u set used = u.used - s.pieces from sums s
                            where u.holder_id = :from and u.period_start = s.period_start and u.sku = s.sku
                            returning u.period_start, u.sku, s.pieces, u.most
                        )
                        insert into programme_use as u (holder_id, period_start, sku, used, most)
                        select :to, period_start, sku, pieces, most from taken
                        on conflict (holder_id, period_start, sku) do update
                        set used = u.used + excluded.used,
                            most = case when u.most is not null then greatest(u.most, u.used + excluded.used) end
                        """)
                .param("to", member.householdId())
                .param("from", formerHouseholdId)
                .param("member", member.id())
                .param("programme", member.programmeId())
                .param(
                        "since",
                        RenewalPeriod.WEEK
                                .startOf(LocalDate.ofInstant(now, zone))
                                .atStartOfDay(zone)
                                .toOffsetDateTime())
                .update();
    }

    static Map<String, Integer> pieces(String json) {
        return JsonMapper.shared().readValue(json, new TypeReference<TreeMap<String, Integer>>() {});
    }

    private void add(UUID holderId, LocalDate start, String sku, long amount, @Nullable Number limit) {
        jdbc.sql("""
                insert into programme_use as u (holder_id, period_start, sku, used, most)
                values (:holder, :start, :sku, :amount, :most::bigint)
                on conflict (holder_id, period_start, sku) do update
                set used = u.used + excluded.used, most = excluded.most
                """)
                .param("holder", holderId)
                .param("start", start)
                .param("sku", sku)
                .param("amount", amount)
                .param("most", limit)
                .update();
    }

    private void releaseUsage(UUID holderId, LocalDate start, String sku, long amount) {
        jdbc.sql("""
                update programme_use set used = used - :amount
                where holder_id = :holder and period_start = :start and sku = :sku
                """)
                .param("holder", holderId)
                .param("start", start)
                .param("sku", sku)
                .param("amount", amount)
                .update();
    }

    private void lock(UUID householdId) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended('household ' || :household, 0))")
                .param("household", householdId.toString())
                .query((_, _) -> "")
                .single();
    }
}
