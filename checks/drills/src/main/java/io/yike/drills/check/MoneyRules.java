package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The invariants of the ledger: it agrees with the balances shown to parties and with payments and refunds, and no
/// party pays for another's decision.
final class MoneyRules {

    private static final String ORDER = "order-service";

    private MoneyRules() {}

    static List<Rule> all() {
        return List.of(balancesMatchEntries(), paymentsMatchLedger(), noPartyPaysForOthers());
    }

    /// The rule that the balance and daily-total tables, which the web apps show, equal the ledger entries.
    /// Journals that are still queued for summing are left out.
    private static Rule balancesMatchEntries() {
        return new Rule(
                1,
                Harm.CONTRADICTED,
                "The balance and the statement that a party is shown equal its ledger entries",
                ORDER,
                "select count(distinct party) from ledger_entry",
                """
                select party || ' has ' || sum(entries) || ' ' || currency || ' as ' || code || ', its balance shows '
                       || sum(balance) || ' and its statement ' || sum(days)
                  from (select party collate "C" as party, currency, code, amount as entries, 0 as balance, 0 as days
                          from ledger_entry join ledger_journal journal on journal.id = journal_id
                         where not exists (select from ledger_unsummed queued where queued.journal_id = journal.id)
                        union all select party, currency, code, 0, amount, 0 from ledger_balance
                        union all select party, currency, code, 0, 0, amount from ledger_day_total) amounts
                 group by party, currency, code
                having sum(entries) <> sum(balance) or sum(entries) <> sum(days)""");
    }

    /// The rule that each order's amounts, computed from orders, refunds and resales, equal those in the ledger. A
    /// refund through the provider is booked once it is done, and a cash refund as soon as it is granted.
    private static Rule paymentsMatchLedger() {
        return new Rule(
                1,
                Harm.LOST,
                "What a buyer paid equals what was kept, refunded and is still owed",
                ORDER,
                "select count(*) from orders where ended_at is not null and agreement ->> 'testRun' is null",
                """
                with booked as (
                    select reference,
                           sum(amount) filter (where code not in ('payment_held', 'payment_lost', 'refund_due')) as kept,
                           sum(amount) filter (where party = 'refunds_due') as owed,
                           -sum(amount) filter (where party in ('provider', 'recycling_credit')
                                                  and code = 'payment_held') as held
                      from ledger_entry join ledger_journal journal on journal.id = journal_id
                     group by reference),
                facts as (
                    select orders.id,
                           coalesce(detail #>> '{total,amount}', detail #>> '{ending,fee,amount}')::bigint as charged,
                           (select coalesce(sum(amount), 0) from refund
                             where order_id = orders.id and (status = 'done'
                                   or exists (select from cash_refund cash where cash.id = refund.id)))
                           + (select coalesce(sum(amount), 0) from resale
                               where order_id = orders.id and refund_id is null) as returned,
                           (select coalesce(sum(amount), 0) from cash_refund
                             where order_id = orders.id and settled_at is null) as owed,
                           (select coalesce(sum(moved - refunded), 0) from payment
                             where order_id = orders.id and method in ('provider', 'credit', 'checkout')
                               and (method <> 'checkout' or agreement #>> '{namedStore,payee}' is distinct from 'true')
                               and state in ('capturing', 'captured', 'refunding')) as held
                      from orders where ended_at is not null and agreement ->> 'testRun' is null)
                select 'order ' || id || ' cost ' || charged || ' less ' || returned || ', with ' || facts.owed
                       || ' owed in cash and ' || facts.held || ' taken online; the ledger has ' || coalesce(kept, 0)
                       || ', ' || coalesce(booked.owed, 0) || ' and ' || coalesce(booked.held, 0)
                  from facts left join booked on booked.reference = facts.id::text
                 where charged is not null
                   and (charged - returned, facts.owed, facts.held)
                       <> (coalesce(kept, 0), coalesce(booked.owed, 0), coalesce(booked.held, 0))""");
    }

    /// A party may lose money on an order only through its own fault or, for a platform, through its own prices,
    /// coupon and free delivery. Adjustments and a carrier's debt for lost goods are left out.
    /// Orders of earlier releases, which have no settlement terms, had other rules.
    private static Rule noPartyPaysForOthers() {
        return new Rule(
                1,
                Harm.CONTRADICTED,
                "No party ends negative on an order through another's decision",
                ORDER,
                "select count(*) from orders where ended_at is not null and agreement -> 'settlement' is not null",
                """
                with share as (
                    select reference, party, split_part(party, ':', 1) as kind,
                           sum(amount) filter (where code not in ('free_delivery', 'delivery_cost')
                                                  or party not like 'platform:%') as net,
                           least(0, sum(amount) filter (where code in ('margin', 'coupon'))) as own_loss
                      from ledger_entry join ledger_journal journal on journal.id = journal_id
                     where party ~ '^(store|fleet|courier|platform):'
                       and code not in ('payment_held', 'payment_lost', 'refund_due', 'deduction', 'deduction_return',
                                        'adjustment')
                       and journal.kind not in ('goods_lost', 'goods_checked')
                     group by reference, party)
                select party || ' ends order ' || orders.id || ' at ' || net
                  from share join orders on orders.id::text = share.reference
                 where net < own_loss and agreement -> 'settlement' is not null
                   and not (share.kind = 'platform' and exists (select from resale where order_id = orders.id))
                   and not (share.kind = 'store' and coalesce(detail #>> '{ending,fault}', '') = 'STORE')
                   and not (share.kind = 'store' and exists (
                       select from timeline_entry
                        where order_id = orders.id and entry @> '{"reason": "sent_again", "actorKind": "store"}'))
                   and not exists (
                       select from refund
                        where order_id = orders.id
                          and (fault = share.kind
                               or (fault in ('courier', 'carrier') and (share.kind in ('courier', 'fleet')
                                   or (share.kind = 'store' and orders.delivery ->> 'byStore' = 'true')))))""");
    }

    /// Compares the couriers' pay in dispatch-service with order-service's ledger. It skips deliveries of earlier
    /// releases, which have no tariff and were booked differently.
    static Invariant courierPay(Database dispatch, Database orders) throws SQLException {
        Map<String, Long> shownPayByOrder = amounts(dispatch, """
                select coalesce(former_order_id, delivery.order_id), coalesce(sum(earning.amount), 0)
                  from delivery
                  left join earning on earning.delivery_id = delivery.delivery_id and earning.kind <> 'cash_collected'
                 where delivery.tariff_amount is not null and delivery.state in ('delivered', 'returned')
                 group by 1""");
        Map<String, Long> ledgerPayByOrder = amounts(orders, """
                select reference, sum(amount)
                  from ledger_entry join ledger_journal journal on journal.id = journal_id
                 where party like '%courier:%' and code in ('delivery_fee', 'courier_pay')
                 group by reference""");
        return new Invariant(
                1,
                Harm.CONTRADICTED,
                "The pay that a courier is shown is the pay in the ledger",
                shownPayByOrder.size(),
                shownPayByOrder.entrySet().stream()
                        .filter(pay -> !pay.getValue().equals(ledgerPayByOrder.getOrDefault(pay.getKey(), 0L)))
                        .map(pay -> "order %s: the courier is shown %d, the ledger has %d"
                                .formatted(
                                        pay.getKey(), pay.getValue(), ledgerPayByOrder.getOrDefault(pay.getKey(), 0L)))
                        .toList());
    }

    private static Map<String, Long> amounts(Database database, String sql) throws SQLException {
        return database.rows(sql, row -> Map.entry(row.text(1), row.number(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
