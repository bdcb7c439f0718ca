package io.yike.order.settlement;

import io.yike.kit.jdbc.Row;
import io.yike.payments.ledger.BankReferences;
import io.yike.payments.ledger.OrderLabels;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the number, store and reference of the orders on a page of a statement or of the journal.
@Repository
class StoredOrderLabels implements OrderLabels {

    private final JdbcClient jdbc;

    StoredOrderLabels(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Map<String, Label> of(Collection<String> references) {
        // The web app places a resident's order with a random key as its reference, which says nothing to a bookkeeper.
        return jdbc
                .sql("""
                select id, placed_at, buyer_role || ':' || buyer_id as buyer,
                    case when buyer_role = 'platform' or reference !~ '^[0-9a-f]{32}$' then reference end as reference,
                    (detail #>> '{acceptance,number}')::integer as number,
                    detail #>> '{acceptance,storeName}' as store_name,
                    detail #>> '{acceptance,storeSecondName}' as store_second_name,
                    voucher.title, voucher.payer
                from orders left join lateral (
                    select c.title, c.payer from coupon_use u join campaign c on c.id = u.campaign_id
                    where u.order_id = orders.id and c.payer <> 'store') voucher on true
                where id = any(:ids::uuid[])
                """)
                .param("ids", BankReferences.ids(references))
                .query(Row.to(row -> Map.entry(
                        row.text("id"),
                        new Label(
                                row.findInteger("number").orElse(null),
                                row.instant("placed_at"),
                                row.findText("store_name").orElse(null),
                                row.findText("store_second_name").orElse(null),
                                row.text("buyer"),
                                row.findText("reference").orElse(null),
                                row.findText("payer").isEmpty()
                                        ? null
                                        : new Voucher(row.text("title"), row.text("payer"))))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
