package io.yike.order.programmes;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.programmes.domain.Allowance;
import io.yike.order.programmes.domain.Granting;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.programmes.domain.ProgrammeWish;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.Window;
import io.yike.order.wire.Rows;
import io.yike.payments.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Checks baskets against what members have left, and counts what their orders use. The constraint
/// `allowance_is_not_exceeded` holds the limits; a lock on the household only turns its error into a refusal.
@Repository
public class Allowances {

    /// The SKU of the row that counts a subsidy.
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
            UUID memberId, UUID householdId, LocalDate periodStart, long subsidy, Map<String, Integer> pieces) {}

    /// Returns what the member has left in the period that contains the day.
    public Allowance of(Programme programme, Member member, LocalDate day) {
        LocalDate start = programme.period().startOf(day);
        Map<String, Integer> used = new HashMap<>();
        jdbc.sql("""
                select sku, used::int from programme_use
                where holder_id in (:member, :household) and period_start = :start
                """)
                .param("member", member.id())
                .param("household", member.householdId())
                .param("start", start)
                .query(Row.to(row -> Map.entry(row.text("sku"), row.integer("used"))))
                .list()
                .forEach(entry -> used.put(entry.getKey(), entry.getValue()));
        int subsidy = used.getOrDefault(SUBSIDY, 0);
        used.remove(SUBSIDY);
        return new Allowance(programme, member, start, subsidy, used);
    }

    /// Checks a basket for a quote. It reserves nothing.
    public Granting check(ProgrammeWish wish, Basket basket, Instant now) {
        return check(wish, basket, now, false);
    }

    /// Checks a basket for an order, and locks the household until the transaction ends.
    public Granting checkLocked(ProgrammeWish wish, Basket basket, Instant now) {
        return check(wish, basket, now, true);
    }

    private Granting check(ProgrammeWish wish, Basket basket, Instant now, boolean locked) {
        Member member = findMember(wish).orElse(null);
        if (member == null) {
            return wish.card() == null
                    ? new ProgrammeRefusal(ProgrammeRefusal.Rule.PROGRAMME_UNKNOWN, "programmeId")
                    : new ProgrammeRefusal(ProgrammeRefusal.Rule.CARD_UNKNOWN, "card");
        }
        Programme programme = programmes.find(member.programmeId()).orElseThrow();
        LocalDate day = LocalDate.ofInstant(dueAt(basket, now), zone);
        ProgrammeRefusal refusal = programme.refusal(wish.storeId(), day);
        if (refusal != null) {
            return refusal;
        }
        if (wish.firstOnly() && !member.details().first()) {
            return new ProgrammeRefusal(ProgrammeRefusal.Rule.FIRST_MEMBERS_ONLY, "roundId");
        }
        if (locked) {
            lock(member.householdId());
        }
        return of(programme, member, day).grant(basket);
    }

    private Optional<Member> findMember(ProgrammeWish wish) {
        UUID programmeId = wish.programmeId();
        UUID residentId = wish.residentId();
        String card = wish.card();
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
    public void use(UUID orderId, Granting.Granted granted, ProgrammeWish wish, Basket basket, Instant now) {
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
                .param("namedBy", WireValues.word(wish.namedBy()))
                .param("subsidy", subsidy)
                .param("pieces", Rows.json(pieces))
                .update();
    }

    /// Gives back whatever an ended order holds beyond this subsidy and these pieces. Repeating it changes
    /// nothing. The caller must hold the lock on the order.
    public void keepOnly(UUID orderId, Money subsidy, Map<String, Integer> pieces) {
        Holding held = jdbc.sql("select * from programme_order where order_id = :order")
                .param("order", orderId)
                .query(Row.to(row -> new Holding(
                        row.uuid("member_id"),
                        row.uuid("household_id"),
                        LocalDate.parse(row.text("period_start")),
                        row.number("subsidy"),
                        pieces(row.text("pieces")))))
                .single();
        if (held.subsidy() == subsidy.amount() && held.pieces().equals(pieces)) {
            return;
        }
        lock(held.householdId());
        giveBack(held.memberId(), held.periodStart(), SUBSIDY, held.subsidy() - subsidy.amount());
        held.pieces()
                .forEach((sku, count) ->
                        giveBack(held.householdId(), held.periodStart(), sku, count - pieces.getOrDefault(sku, 0)));
        jdbc.sql("update programme_order set subsidy = :subsidy, pieces = :pieces::jsonb where order_id = :order")
                .param("order", orderId)
                .param("subsidy", subsidy.amount())
                .param("pieces", Rows.json(pieces))
                .update();
    }

    static Map<String, Integer> pieces(String json) {
        return JsonMapper.shared().readValue(json, new TypeReference<TreeMap<String, Integer>>() {});
    }

    private void add(UUID holderId, LocalDate start, String sku, long amount, @Nullable Number most) {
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
                .param("most", most)
                .update();
    }

    private void giveBack(UUID holderId, LocalDate start, String sku, long amount) {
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
