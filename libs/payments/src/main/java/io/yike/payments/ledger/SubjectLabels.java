package io.yike.payments.ledger;

import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Describes the bookings, pickups and weigh-ins that journals refer to, which have no number as orders do.
public interface SubjectLabels {

    /// What identifies a subject to a bookkeeper. It has no personal data.
    ///
    /// @param name what was booked or collected, or where goods were weighed
    /// @param secondName the same in the second language; equal to `name` if there is none
    /// @param at the start of the booking or of the pickup's slot, or the time of the weigh-in
    record Label(String name, String secondName, Instant at) {}

    /// Returns the labels by the journals' references, and omits the references of other subjects.
    Map<String, Label> of(Collection<String> references);

    /// Reads labels with a query that takes the UUIDs `:ids`, and returns `id`, `name`, `second_name` and `at`.
    static SubjectLabels fromQuery(JdbcClient jdbc, String sql) {
        return references -> jdbc
                .sql(sql)
                .param("ids", BankReferences.ids(references))
                .query(Row.to(row -> Map.entry(
                        row.text("id"), new Label(row.text("name"), row.text("second_name"), row.instant("at")))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
