package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.StackAddresses;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/// The invariants of coupons. They start from the orders and the ledger, and not from the service's own counts.
public final class CouponRules {

    private static final String ORDER = "order-service";

    /// SQL that lists each order with a coupon: whether it still has the coupon, and what the ledger charges for it.
    /// An order has it while it is open, or is charged in full and its store is credited with goods.
    private static final String SPENT = """
            with spent as (
                select orders.id, (agreement #>> '{coupon,couponId}')::uuid as coupon_id,
                    (agreement #>> '{coupon,campaignId}')::uuid as campaign_id, booked.paid, booked.paid_by_others,
                    ended_at is null
                        or (coalesce(detail #>> '{ending,refund,amount}', '0') = '0' and booked.goods > 0) as holds
                from orders cross join lateral (
                    select coalesce(sum(amount) filter (where code in ('goods', 'refund') and party like 'store:%'), 0)
                            as goods,
                        coalesce(-sum(amount) filter (where code in ('coupon', 'coupon_refund')), 0) as paid,
                        count(*) filter (where code = 'coupon' and party <> agreement #>> '{coupon,payer}')
                            as paid_by_others
                    from ledger_entry join ledger_journal journal on journal.id = journal_id
                    where reference = orders.id::text) booked
                where agreement ->> 'coupon' is not null)
            """;

    private CouponRules() {}

    static List<Rule> all() {
        return List.of(
                new Rule(
                        2,
                        Harm.OVERSOLD,
                        "No campaign exceeds its budget, and no resident has two of its coupons",
                        ORDER,
                        "select count(*) from campaign where issued >= quantity",
                        SPENT + """
                        select 'campaign ' || campaign.id || ' has issued ' || count(*) || ' of ' || quantity
                        from campaign join coupon on campaign_id = campaign.id and state <> 'expired'
                        group by campaign.id having count(*) > quantity
                        union all
                        select 'campaign ' || campaign.id || ' has paid ' || sum(paid) || ' of ' || quantity * amount
                        from campaign join spent on campaign_id = campaign.id
                        group by campaign.id having sum(paid) > quantity * amount
                        union all
                        select 'resident ' || resident_id || ' has ' || count(*) || ' coupons of ' || campaign_id
                        from coupon where resident_id is not null
                        group by resident_id, campaign_id having count(*) > 1"""),
                new Rule(
                        1,
                        Harm.DOUBLED,
                        "No coupon is spent twice",
                        ORDER,
                        "select count(*) from coupon_use",
                        SPENT + """
                        select 'coupon ' || coupon_id || ' is on ' || count(*) || ' orders'
                        from spent where holds or paid > 0 group by coupon_id having count(*) > 1"""),
                new Rule(
                        1,
                        Harm.CONTRADICTED,
                        "A coupon is used exactly while an order has it, and its report equals the ledger",
                        ORDER,
                        "select count(*) from coupon",
                        SPENT + """
                        select 'coupon ' || id || ' is ' || state || ', which its orders contradict' from coupon
                        where (state = 'used') <> (id in (select coupon_id from spent where holds))
                        union all
                        select 'order ' || spent.id || ' costs ' || spent.paid || ' in the ledger, and '
                            || coalesce(reported.paid::text, 'nothing') || ' in the report of ' || payer
                        from spent join campaign on campaign.id = spent.campaign_id
                            left join coupon_use reported on order_id = spent.id
                        where paid_by_others > 0 or order_id is null
                            or (payer <> 'store' and reported.paid <> spent.paid)"""));
    }

    /// Checks that every coupon that a resident was given is stored for that resident.
    ///
    /// @param acknowledged the residents by the ids of their coupons
    public static Invariant stored(StackAddresses stack, Map<UUID, UUID> acknowledged) throws SQLException {
        try (var orders = Database.open(stack.database(ORDER))) {
            var stored = Set.copyOf(orders.rows(
                    "select id || ' of resident ' || resident_id from coupon where resident_id is not null",
                    row -> row.text(1)));
            return new Invariant(
                    1,
                    Harm.LOST,
                    "Every acknowledged coupon is stored",
                    acknowledged.size(),
                    acknowledged.entrySet().stream()
                            .map(coupon -> coupon.getKey() + " of resident " + coupon.getValue())
                            .filter(coupon -> !stored.contains(coupon))
                            .map(coupon -> "coupon " + coupon + " is not stored")
                            .toList());
        }
    }
}
