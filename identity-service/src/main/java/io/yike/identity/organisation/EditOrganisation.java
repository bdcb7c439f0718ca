package io.yike.identity.organisation;

import io.yike.contracts.event.OrganisationRestored;
import io.yike.contracts.event.OrganisationRetired;
import io.yike.identity.mandate.Mandates;
import io.yike.identity.organisation.domain.Organisation;
import io.yike.identity.organisation.domain.OrganisationKind;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.revocation.EndedTokens;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.name.BilingualName;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Renames, retires or restores an organisation, and sets the additional parties that its owner may grant. A platform
/// gets an
/// `own` mandate for each resident among these parties.
@Component
public class EditOrganisation {

    private final Organisations organisations;
    private final Mandates mandates;
    private final EndedTokens endedTokens;
    private final RetiredAccess retiredAccess;
    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final Ids ids;
    private final Clock clock;

    EditOrganisation(
            Organisations organisations,
            Mandates mandates,
            EndedTokens endedTokens,
            RetiredAccess retiredAccess,
            JdbcClient jdbc,
            Outbox outbox,
            Ids ids,
            Clock clock) {
        this.organisations = organisations;
        this.mandates = mandates;
        this.endedTokens = endedTokens;
        this.retiredAccess = retiredAccess;
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.ids = ids;
        this.clock = clock;
    }

    /// Applies the edit. Returns empty if another request edited the organisation after it was read.
    ///
    /// @param secondName null leaves it unchanged, and an empty one removes it
    /// @param platformAndChain null leaves it unchanged
    /// @param retired whether the organisation is retired; null leaves this unchanged
    @Transactional
    public Optional<Organisation> edit(
            Organisation organisation,
            String name,
            @Nullable String secondName,
            Set<Party> parties,
            @Nullable Boolean platformAndChain,
            @Nullable Boolean retired) {
        boolean retires = Boolean.TRUE.equals(retired) && !organisation.isRetired();
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        Instant retiredAt = Boolean.FALSE.equals(retired) ? null : organisation.retiredAt();
        Organisation edited = new Organisation(
                organisation.id(),
                organisation.kind(),
                platformAndChain == null ? organisation.platformAndChain() : platformAndChain,
                new BilingualName(name, secondName == null ? organisation.secondName() : secondName),
                parties,
                organisation.version() + 1,
                organisation.createdAt(),
                retires ? now : retiredAt);
        if (!organisations.replace(edited, organisation.version())) {
            return Optional.empty();
        }
        organisation.parties().stream()
                .filter(party ->
                        !parties.contains(party) && !edited.ownParties().contains(party))
                .forEach(party -> revokeParty(edited, party));
        residentsOnlyIn(edited, organisation).forEach(resident -> mandates.giveOwn(organisation.id(), resident));
        residentsOnlyIn(organisation, edited).forEach(resident -> mandates.endOwn(organisation.id(), resident));
        organisation.kinds().stream().filter(kind -> !edited.is(kind)).forEach(kind -> revokeKind(edited, kind));
        if (retires) {
            retiredAccess.take(edited, now);
            var event = new OrganisationRetired(ids.next(), edited.id(), now);
            outbox.append(new OutgoingEvent(
                    OrganisationRetired.TYPE, event.retirementId().toString(), 1, event));
        } else if (organisation.isRetired() && !edited.isRetired()) {
            retiredAccess.giveBack(edited);
            var event = new OrganisationRestored(ids.next(), edited.id(), now);
            outbox.append(new OutgoingEvent(
                    OrganisationRestored.TYPE, event.restorationId().toString(), 1, event));
        }
        return Optional.of(edited);
    }

    /// Deletes the roles for a party from the organisation's clients and users, and revokes their tokens. A resident
    /// keeps their own login, as when they end the mandate themselves.
    private void revokeParty(Organisation organisation, Party party) {
        jdbc.sql("""
                DELETE FROM membership m USING subject s
                WHERE s.id = m.subject_id AND s.organisation_id = :id AND m.party = :party
                  AND (s.kind = 'client' OR m.role <> 'resident')
                RETURNING m.subject_id
                """)
                .param("id", organisation.id())
                .param("party", party.toString())
                .query(Row.to(row -> row.text("subject_id")))
                .set()
                .forEach(endedTokens::revoke);
    }

    /// Deletes the memberships for a kind that the organisation no longer has, and revokes their holders' tokens.
    private void revokeKind(Organisation organisation, OrganisationKind kind) {
        jdbc.sql("""
                DELETE FROM membership WHERE party = :lost OR (party = :kept AND role = :role) RETURNING subject_id
                """)
                .param("lost", new Party(kind.partyKind(), organisation.id()).toString())
                .param("kept", organisation.party().toString())
                .param("role", kind.owner().claim())
                .query(Row.to(row -> row.text("subject_id")))
                .set()
                .forEach(endedTokens::revoke);
    }

    /// Returns the residents that belong to the first organisation as a platform, but not to the second.
    private static List<UUID> residentsOnlyIn(Organisation organisation, Organisation other) {
        return organisation.parties().stream()
                .filter(party -> party.kind().equals("resident") && organisation.is(OrganisationKind.PLATFORM))
                .filter(party ->
                        !(other.is(OrganisationKind.PLATFORM) && other.parties().contains(party)))
                .map(Party::id)
                .toList();
    }
}
