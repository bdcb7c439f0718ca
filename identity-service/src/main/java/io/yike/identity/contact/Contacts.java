package io.yike.identity.contact;

import io.yike.kit.jdbc.Row;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Where it is known how residents are reached.
@Component
public class Contacts {

    private final JdbcClient jdbc;
    private final Clock clock;

    Contacts(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// A resident's phone or mailbox.
    ///
    /// @param proved whether they gave a code that was sent there
    /// @param userId who logs in with it
    public record Known(
            UUID residentId,
            Contact contact,
            boolean proved,
            @Nullable String userId,
            Instant since) {}

    /// On the word of whoever registers the resident.
    public void add(UUID residentId, Contact contact) {
        jdbc.sql("""
                INSERT INTO contact (resident_id, address, proved, created_at) VALUES (:resident, :address, false, :now)
                ON CONFLICT DO NOTHING
                """)
                .param("resident", residentId)
                .param("address", contact.address())
                .param("now", Row.utc(clock.instant()))
                .update();
    }

    /// Whoever has the contact has proved it. It is the resident's from now on, unless it is another's already.
    ///
    /// @return whose it is
    public Known prove(UUID residentId, Contact contact) {
        // Two who prove the same contact at once take turns.
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended(:address, 1))")
                .param("address", contact.address())
                .query((_, _) -> true)
                .single();
        jdbc.sql("""
                INSERT INTO contact (resident_id, address, proved, created_at)
                SELECT :resident, :address, true, :now
                WHERE NOT EXISTS (SELECT FROM contact WHERE address = :address AND proved)
                ON CONFLICT (resident_id, address) DO UPDATE SET proved = true
                """)
                .param("resident", residentId)
                .param("address", contact.address())
                .param("now", Row.utc(clock.instant()))
                .update();
        return findProved(contact).orElseThrow();
    }

    /// From now on this user logs in with it.
    public void setUser(Contact contact, String userId) {
        jdbc.sql("UPDATE contact SET user_id = :user WHERE address = :address AND proved")
                .param("user", userId)
                .param("address", contact.address())
                .update();
    }

    public Optional<Known> findProved(Contact contact) {
        return jdbc.sql("SELECT * FROM contact WHERE address = :address AND proved")
                .param("address", contact.address())
                .query(Row.to(Contacts::row))
                .optional();
    }

    /// Returns the residents who have proved these addresses, by address.
    public Map<String, UUID> residentsOf(List<String> addresses) {
        return jdbc
                .sql("SELECT * FROM contact WHERE address = ANY(:addresses) AND proved")
                .param("addresses", addresses.toArray(String[]::new))
                .query(Row.to(Contacts::row))
                .list()
                .stream()
                .collect(Collectors.toMap(known -> known.contact().address(), Known::residentId));
    }

    /// Proved ones first.
    public List<Known> listOf(UUID residentId) {
        return jdbc.sql("SELECT * FROM contact WHERE resident_id = :resident ORDER BY proved DESC, created_at, address")
                .param("resident", residentId)
                .query(Row.to(Contacts::row))
                .list();
    }

    /// Serialises changes of the resident's contacts until the transaction ends.
    public void lock(UUID residentId) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended(:resident, 2))")
                .param("resident", residentId.toString())
                .query((_, _) -> true)
                .single();
    }

    public void remove(Known known) {
        jdbc.sql("DELETE FROM contact WHERE resident_id = :resident AND address = :address")
                .param("resident", known.residentId())
                .param("address", known.contact().address())
                .update();
    }

    /// The resident's, and what was sent there.
    public void forget(UUID residentId) {
        jdbc.sql("DELETE FROM sent_code WHERE address IN (SELECT address FROM contact WHERE resident_id = :resident)")
                .param("resident", residentId)
                .update();
        jdbc.sql("DELETE FROM contact WHERE resident_id = :resident")
                .param("resident", residentId)
                .update();
    }

    private static Known row(Row row) throws SQLException {
        return new Known(
                row.uuid("resident_id"),
                new Contact(row.text("address")),
                row.flag("proved"),
                row.findText("user_id").orElse(null),
                row.instant("created_at"));
    }
}
