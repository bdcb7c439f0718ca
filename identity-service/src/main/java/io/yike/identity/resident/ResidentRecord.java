package io.yike.identity.resident;

import io.yike.identity.contact.Contacts;
import io.yike.identity.legal.LegalDocuments;
import io.yike.identity.mandate.Mandate;
import io.yike.identity.mandate.Mandates;
import io.yike.kit.jdbc.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Exports all personal data that this service has about a resident, in a form that the resident can read.
@Component
public class ResidentRecord {

    private static final int MAX_ROWS = 10_000;

    private final JdbcClient jdbc;
    private final Contacts contacts;
    private final Mandates mandates;
    private final LegalDocuments legalDocuments;
    private final ResidentLookups lookups;
    private final DeskVerifications deskVerifications;

    ResidentRecord(
            JdbcClient jdbc,
            Contacts contacts,
            Mandates mandates,
            LegalDocuments legalDocuments,
            ResidentLookups lookups,
            DeskVerifications deskVerifications) {
        this.lookups = lookups;
        this.legalDocuments = legalDocuments;
        this.jdbc = jdbc;
        this.contacts = contacts;
        this.mandates = mandates;
        this.deskVerifications = deskVerifications;
    }

    public Map<String, Object> of(UUID residentId) {
        Map<String, Object> sections = new LinkedHashMap<>();
        sections.put(
                "contacts",
                contacts.listOf(residentId).stream()
                        .map(storedContact -> section(
                                "address", storedContact.contact().address(),
                                "proved", storedContact.verified(),
                                "since", storedContact.since().toString()))
                        .toList());
        sections.put("logins", logins(residentId));
        sections.put("applications", applications(residentId));
        sections.put(
                "acceptedTerms",
                legalDocuments.acceptancesOfResident(residentId).stream()
                        .map(acceptance -> section(
                                "version", acceptance.version(),
                                "acceptedAt", acceptance.at().toString()))
                        .toList());
        sections.put(
                "whoActsForThem",
                mandates.list(Mandates.Visibility.all(), null, residentId, null, MAX_ROWS).stream()
                        .map(ResidentRecord::section)
                        .toList());
        sections.put(
                "lookupsByOperators",
                lookups.list(residentId, null, MAX_ROWS).stream()
                        .map(lookup -> section(
                                "reader", lookup.reader(),
                                "kind", lookup.kind(),
                                "at", lookup.readAt().toString()))
                        .toList());
        deskVerifications
                .find(residentId)
                .ifPresent(found -> sections.put(
                        "deskVerification",
                        List.of(section(
                                "phone",
                                found.phone(),
                                "since",
                                found.verifiedAt().toString()))));
        return sections;
    }

    private List<Map<String, Object>> logins(UUID residentId) {
        return jdbc.sql("""
                SELECT u.username, u.display_name, u.disabled, u.language, w.openid, s.created_at
                FROM membership m JOIN user_account u ON u.id = m.subject_id JOIN subject s ON s.id = u.id
                LEFT JOIN wechat_link w ON w.user_id = u.id
                WHERE m.party = :party ORDER BY s.created_at
                """)
                .param("party", "resident:" + residentId)
                .query(Row.to(row -> section(
                        "userName", row.text("username"),
                        "shownName", row.findText("display_name").orElse(null),
                        "disabled", row.flag("disabled"),
                        "language", row.findText("language").orElse(null),
                        "wechatOpenid", row.findText("openid").orElse(null),
                        "since", row.instant("created_at").toString())))
                .list();
    }

    private List<Map<String, Object>> applications(UUID residentId) {
        return jdbc.sql("""
                SELECT * FROM application
                WHERE applicant_id IN (SELECT subject_id FROM membership WHERE party = :party) ORDER BY created_at
                """)
                .param("party", "resident:" + residentId)
                .query(Row.to(row -> section(
                        "kind", row.text("kind"),
                        "name", row.text("name"),
                        "phone", row.text("phone"),
                        "address", row.findText("address").orElse(null),
                        "note", row.findText("note").orElse(null),
                        "state", row.text("state"),
                        "reason", row.findText("reason").orElse(null),
                        "since", row.instant("created_at").toString())))
                .list();
    }

    private static Map<String, Object> section(Mandate mandate) {
        return section(
                "who", mandate.holderName(),
                "holder", mandate.holder(),
                "callsThem", mandate.residentName(),
                "registeredThem", mandate.isOwn(),
                "askedAt", mandate.askedAt().toString(),
                "givenAt", text(mandate.givenAt()),
                "endedAt", text(mandate.endedAt()));
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null ? null : value.toString();
    }

    /// Builds a map from alternating names and values, and omits null values.
    private static Map<String, Object> section(@Nullable Object... namesAndValues) {
        Map<String, Object> section = new LinkedHashMap<>();
        for (int index = 0; index < namesAndValues.length; index += 2) {
            Object value = namesAndValues[index + 1];
            if (value != null) {
                section.put(String.valueOf(namesAndValues[index]), value);
            }
        }
        return section;
    }
}
