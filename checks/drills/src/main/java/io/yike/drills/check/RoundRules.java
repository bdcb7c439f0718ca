package io.yike.drills.check;

import io.yike.cli.invariants.InvariantCheck.Harm;
import java.util.List;

/// The invariants of group-buying rounds. [ProviderCheck] and [WalletRules] compare their orders' money with the
/// providers' records.
final class RoundRules {

    private static final String ORDER = "order-service";

    private static final String JOINED = """
             from round
             join round_order on round_order.round_id = round.id
             join orders on orders.id = round_order.order_id
            """;

    private RoundRules() {}

    static List<Rule> all() {
        return List.of(
                new Rule(
                        2,
                        Harm.OVERSOLD,
                        "No round is oversold",
                        ORDER,
                        "select count(*) from round where places_at_last_join >= most_orders",
                        """
                        select 'round ' || round.id || ' has ' || count(*) || ' orders for ' || most_orders || ' places'
                        """ + JOINED + """
                         where orders.state not in ('cancelled', 'unfulfilled') or orders.ended_at > round.closes_at
                         group by round.id, most_orders having count(*) > most_orders"""),
                new Rule(
                        1,
                        Harm.DOUBLED,
                        "Every order of a failed round is cancelled and refunded once",
                        ORDER,
                        "select count(*) " + JOINED + "where round.state in ('too_small', 'cancelled')",
                        """
                        select 'order ' || orders.id || ' of the failed round ' || round.id || ' is ' || orders.state
                               || ', its payment ' || coalesce(payment.state, 'none') || ', released '
                               || released.times || ' times'
                        """ + JOINED + """
                          left join payment on payment.order_id = orders.id
                         cross join lateral (
                             select count(*) as times from timeline_entry
                              where order_id = orders.id and type = 'payment.released') released
                         where round.state in ('too_small', 'cancelled')
                           and (orders.ended_at is null
                                or released.times > 1
                                or ((round.state = 'too_small' or detail #>> '{ending,reason}' = 'round_cancelled')
                                    and (orders.state not in ('cancelled', 'unfulfilled')
                                         or detail #>> '{ending,fee,amount}' <> '0'
                                         or payment.state in ('authorised', 'capturing', 'captured'))))"""),
                new Rule(
                        1,
                        Harm.STUCK,
                        "A round closes, and its orders are accepted if and only if it goes ahead",
                        ORDER,
                        "select count(*) from round",
                        """
                        select 'round ' || id || ' is still open' from round where state = 'open' and closes_at < now()
                         union all
                        select 'order ' || orders.id || ' is ' || orders.state || ', and its round ' || round.state
                        """ + JOINED + """
                         where (round.state in ('open', 'too_small') and orders.store_id is not null)
                            or (round.state = 'going_ahead' and orders.state in ('authorised', 'offered'))"""));
    }
}
