package io.yike.identity.organisation;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.yike.identity.organisation.domain.Organisation;
import io.yike.identity.organisation.domain.OrganisationKind;
import io.yike.identity.organisation.domain.Party;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.SqlArrayValue;
import org.springframework.stereotype.Component;

/// Stores organisations.
@Component
public class Organisations {

    private final JdbcClient jdbc;

    Organisations(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(Organisation organisation) {
        jdbc.sql("""
                INSERT INTO organisation (id, kind, platform_and_chain, name, second_name, parties, version, created_at)
                VALUES (:id, :kind, :both, :name, :secondName, :parties, :version, :createdAt)
                """)
                .param("id", organisation.id())
                .param("kind", organisation.kind().partyKind())
                .param("both", organisation.platformAndChain())
                .param("name", organisation.name())
                .param("secondName", organisation.secondName())
                .param("parties", array(organisation.parties()))
                .param("version", organisation.version())
                .param("createdAt", organisation.createdAt().atOffset(ZoneOffset.UTC))
                .update();
    }

    /// Updates the row. Returns false if its version is no longer `editedVersion`.
    boolean replace(Organisation organisation, long editedVersion) {
        return jdbc.sql("""
                UPDATE organisation SET name = :name, second_name = :secondName, parties = :parties,
                    version = :version, retired_at = :retiredAt, platform_and_chain = :both
                WHERE id = :id AND version = :edited
                """)
                        .param("name", organisation.name())
                        .param("secondName", organisation.secondName())
                        .param("parties", array(organisation.parties()))
                        .param("both", organisation.platformAndChain())
                        .param("version", organisation.version())
                        .param("retiredAt", organisation.retiredAt() == null ? null : Row.utc(organisation.retiredAt()))
                        .param("id", organisation.id())
                        .param("edited", editedVersion)
                        .update()
                == 1;
    }

    /// Removes a party from those that the organisation's owner may grant.
    public void removeParty(UUID id, Party party) {
        jdbc.sql("""
                UPDATE organisation SET parties = array_remove(parties, :party), version = version + 1
                WHERE id = :id AND :party = ANY (parties)
                """).param("party", party.toString()).param("id", id).update();
    }

    public Optional<Organisation> find(UUID id) {
        return jdbc.sql("SELECT *, array_to_string(parties, chr(10)) AS parties_text FROM organisation WHERE id = :id")
                .param("id", id)
                .query(Row.to(Organisations::row))
                .optional();
    }

    /// Whether the organisation exists and is not retired.
    public boolean isActive(UUID id) {
        return find(id).filter(organisation -> !organisation.isRetired()).isPresent();
    }

    /// False if the party is a platform, chain or fleet that does not exist or is retired; otherwise true.
    public boolean isValidParty(Party party) {
        return OrganisationKind.find(party.kind())
                .map(kind -> find(party.id())
                        .filter(organisation -> organisation.is(kind) && !organisation.isRetired())
                        .isPresent())
                .orElse(true);
    }

    /// Returns the organisations with these ids that are not retired.
    List<Organisation> listOf(Collection<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        return jdbc.sql("""
                SELECT *, array_to_string(parties, chr(10)) AS parties_text FROM organisation
                WHERE id IN (:ids) AND retired_at IS NULL ORDER BY id
                """).param("ids", ids).query(Row.to(Organisations::row)).list();
    }

    /// Returns a page, newest first.
    ///
    /// @param visibleOrganisationIds restricts the result to these ids; null for all
    /// @param limit the maximum number of rows
    public List<Organisation> list(
            @Nullable Collection<UUID> visibleOrganisationIds,
            @Nullable OrganisationKind kind,
            @Nullable Cursor after,
            int limit) {
        return jdbc.sql("""
                SELECT *, array_to_string(parties, chr(10)) AS parties_text FROM organisation
                WHERE (CAST(:within AS uuid[]) IS NULL OR id = ANY (CAST(:within AS uuid[])))
                  AND (CAST(:kind AS text) IS NULL OR kind = :kind OR (platform_and_chain AND :kind <> 'fleet'))
                  AND (CAST(:at AS timestamptz) IS NULL OR (created_at, id) < (CAST(:at AS timestamptz), CAST(:id AS uuid)))
                ORDER BY created_at DESC, id DESC
                LIMIT :limit
                """)
                .param(
                        "within",
                        visibleOrganisationIds == null
                                ? null
                                : new SqlArrayValue("uuid", (Object[]) visibleOrganisationIds.toArray(UUID[]::new)))
                .param("kind", kind == null ? null : kind.partyKind())
                .param("at", after == null ? null : after.at().atOffset(ZoneOffset.UTC))
                .param("id", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Organisations::row))
                .list();
    }

    private static SqlArrayValue array(Set<Party> parties) {
        return new SqlArrayValue("text", (Object[])
                parties.stream().map(Party::toString).sorted().toArray(String[]::new));
    }

    private static Organisation row(Row row) throws SQLException {
        return new Organisation(
                row.uuid("id"),
                OrganisationKind.find(row.text("kind")).orElseThrow(),
                row.flag("platform_and_chain"),
                row.names(),
                row.text("parties_text").lines().map(Party::parse).collect(toUnmodifiableSet()),
                row.number("version"),
                row.instant("created_at"),
                row.findInstant("retired_at").orElse(null));
    }
}
