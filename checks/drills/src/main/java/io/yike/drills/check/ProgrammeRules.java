package io.yike.drills.check;

import io.yike.cli.invariants.InvariantCheck.Harm;
import java.util.List;

/// The invariants of subsidies and rations.
final class ProgrammeRules {

    private static final String ORDER = "order-service";

    /// SQL that sums the allowances that orders use, by holder and period. An empty SKU stands for the subsidy.
    private static final String HELD = """
            with held as (
                select holder_id, period_start, sku, sum(amount) as amount
                from (select member_id as holder_id, period_start, '' as sku, subsidy as amount from programme_order
                      union all
                      select household_id, period_start, key, value::bigint
                      from programme_order, jsonb_each_text(pieces)) parts
                group by holder_id, period_start, sku)
            """;

    private ProgrammeRules() {}

    static List<Rule> all() {
        return List.of(
                new Rule(
                        2,
                        Harm.OVERSOLD,
                        "No allowance is exceeded",
                        ORDER,
                        "select count(*) from programme_use where used >= most",
                        HELD + """
                        select 'the orders of ' || holder_id || ' hold ' || amount || ' of '
                            || coalesce(nullif(sku, ''), 'subsidy') || ', and ' || most || ' are allowed'
                        from held join programme_use using (holder_id, period_start, sku)
                        where amount > most"""),
                new Rule(
                        1,
                        Harm.CONTRADICTED,
                        "The use of an allowance equals its orders",
                        ORDER,
                        "select count(*) from programme_use",
                        HELD + """
                        select holder_id || ' has used ' || coalesce(used, 0) || ' of '
                            || coalesce(nullif(sku, ''), 'subsidy') || ', and its orders hold ' || coalesce(amount, 0)
                        from held full join programme_use using (holder_id, period_start, sku)
                        where coalesce(used, 0) <> coalesce(amount, 0)"""),
                new Rule(
                        1,
                        Harm.CONTRADICTED,
                        "An order holds the subsidy that its office pays, and no goods unless it is open or completed",
                        ORDER,
                        "select count(*) from programme_order",
                        """
                        with paid as (
                            select reference, party, -sum(amount) as amount
                            from ledger_entry join ledger_journal journal on journal.id = journal_id
                            where code in ('coupon', 'coupon_refund')
                            group by reference, party),
                        expected as (
                            select id, state, ended_at is null or state = 'completed' as holds_goods,
                                case when ended_at is null then (agreement #>> '{discount,amount}')::bigint
                                    else coalesce(paid.amount, 0) end as subsidy
                            from orders
                            left join paid on paid.reference = id::text and party = 'platform:' || buyer_id
                            where agreement ->> 'programme' is not null)
                        select 'order ' || id || ' is ' || state || ' with a subsidy of ' || expected.subsidy
                            || ', and holds ' || coalesce(held.subsidy || ' and ' || pieces::text, 'nothing')
                        from expected left join programme_order held on held.order_id = id
                        where held.subsidy is distinct from expected.subsidy or (holds_goods = (pieces = '{}')
                            and not (pieces = '{}' and exists (
                                select from refund where refund.order_id = expected.id and reason = 'item_missing')))"""));
    }
}
