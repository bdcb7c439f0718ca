package io.yike.order.ordering;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.Contacts.Person;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the personal data of orders, and the audit log of who read it.
@Repository
public class OrderContacts {

    private final JdbcClient jdbc;

    OrderContacts(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Erases the recipient, the payer, the invoice details and the exact destination; the order itself remains.
    public void erase(UUID id) {
        jdbc.sql("""
                update order_contact
                set recipient_name = null, recipient_phone = null, recipient_note = null, address = null,
                    payer_name = null, payer_phone = null, bag_name = null
                where order_id = :id
                """).param("id", id).update();
        jdbc.sql("update refund_claim set note = null, photo_ids = '{}' where order_id = :id")
                .param("id", id)
                .update();
        jdbc.sql("delete from invoice_request where order_id = :id")
                .param("id", id)
                .update();
        // Two decimal places of a degree are about a kilometre: enough for city maps, too coarse for an
        // address.
        jdbc.sql("""
                update orders set latitude = round(latitude::numeric, 2), longitude = round(longitude::numeric, 2)
                where id = :id
                """).param("id", id).update();
        jdbc.sql("""
                update quote
                set basket = jsonb_set(jsonb_set(basket,
                    '{destination,latitude}', to_jsonb(round((basket #>> '{destination,latitude}')::numeric, 2))),
                    '{destination,longitude}', to_jsonb(round((basket #>> '{destination,longitude}')::numeric, 2)))
                where basket #> '{destination,latitude}' is not null
                    and id = (select quote_id from orders where id = :id)
                """).param("id", id).update();
    }

    public Contacts of(UUID id) {
        return of(Set.of(id)).values().iterator().next();
    }

    /// Returns the contacts of each of these orders.
    public Map<UUID, Contacts> of(Collection<UUID> ids) {
        return jdbc
                .sql("select * from order_contact where order_id = any(:ids)")
                .param("ids", ids.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(
                        row.uuid("order_id"),
                        new Contacts(
                                person(
                                        row,
                                        "recipient_name",
                                        "recipient_phone",
                                        row.findText("recipient_note").orElse(null)),
                                row.findText("address").orElse(null),
                                person(row, "payer_name", "payer_phone", null)))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// The recipient details of an order, which the buyer can correct.
    ///
    /// @param version incremented by each correction
    public record HandOver(Contacts contacts, long version) {}

    public HandOver handOver(UUID id) {
        long version = jdbc.sql("select version from order_contact where order_id = :id")
                .param("id", id)
                .query(Long.class)
                .single();
        return new HandOver(of(id), version);
    }

    public void correct(UUID id, Person recipient, String address) {
        jdbc.sql("""
                update order_contact
                set recipient_name = :name, recipient_phone = :phone, recipient_note = :note, address = :address,
                    version = version + 1
                where order_id = :id
                """)
                .param("id", id)
                .param("name", recipient.name())
                .param("phone", recipient.phone())
                .param("note", recipient.note())
                .param("address", address)
                .update();
    }

    /// Audit-logs a read of the recipient details of these orders.
    public void logRead(Collection<UUID> ids, String reader, Instant at) {
        jdbc.sql("""
                insert into recipient_reading (order_id, reader, read_at)
                select id, :reader, :at from unnest(:ids) id
                """)
                .param("ids", ids.toArray(UUID[]::new))
                .param("reader", reader)
                .param("at", WireValues.timeOrNull(at))
                .update();
    }

    /// Stores the name on a new order's bag. It is no part of [Contacts], so that no ticket or stored response has it.
    public void addBagName(UUID id, String name) {
        jdbc.sql("update order_contact set bag_name = :name where order_id = :id")
                .param("id", id)
                .param("name", name)
                .update();
    }

    /// Returns the names on these orders' bags. An order without one is absent.
    public Map<UUID, String> bagNames(Collection<UUID> ids) {
        return jdbc
                .sql("select order_id, bag_name from order_contact where order_id = any(:ids) and bag_name is not null")
                .param("ids", ids.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("order_id"), row.text("bag_name"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Like [#logRead], but at most once an hour for a reader and an order, because a page polls its list of bags.
    public void logRepeatedRead(Collection<UUID> ids, String reader, Instant at) {
        jdbc.sql("""
                        insert into recipient_reading (order_id, reader, read_at)
                        select wanted, :reader, :at from unnest(:ids) wanted
                        where not exists (select from recipient_reading
                            where order_id = wanted and reader = :reader and read_at > :at::timestamptz - interval '1 hour')
                        """)
                .param("ids", ids.toArray(UUID[]::new))
                .param("reader", reader)
                .param("at", Row.utc(at))
                .update();
    }

    private static @Nullable Person person(Row row, String name, String phone, @Nullable String note)
            throws SQLException {
        String value = row.findText(name).orElse(null);
        return value == null ? null : new Person(value, row.text(phone), note);
    }
}
