package io.yike.identity.invitation;

import io.yike.identity.IdentityProperties;
import io.yike.identity.organisation.Organisations;
import io.yike.identity.organisation.domain.Authority;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.organisation.domain.Role;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Creates an invitation, under the same rules as giving the role directly.
@Component
public class Invite {

    private final Invitations invitations;
    private final Organisations organisations;
    private final IdentityProperties properties;
    private final Ids ids;
    private final Clock clock;

    Invite(Invitations invitations, Organisations organisations, IdentityProperties properties, Ids ids, Clock clock) {
        this.invitations = invitations;
        this.organisations = organisations;
        this.properties = properties;
        this.ids = ids;
        this.clock = clock;
    }

    /// What the invitation is to give.
    ///
    /// @param onlyIfFirstOperator refuse an operator's invitation if an enabled user has that role
    public record Wanted(
            Role role, @Nullable Party party, @Nullable String label, boolean onlyIfFirstOperator) {}

    /// The result of inviting.
    public sealed interface InviteResult {}

    /// The invitation is open.
    public record Invited(Invitation invitation) implements InviteResult {}

    /// Why no invitation was created.
    public enum InviteRefusal implements InviteResult {
        FORBIDDEN,
        ORGANISATION_UNKNOWN,
        OPERATOR_EXISTS
    }

    /// In the running transaction, which the caller rolls back after a refusal.
    public InviteResult invite(Authority authority, String inviter, Wanted wanted) {
        Party party = wanted.party();
        if (!authority.mayGive(wanted.role(), party)) {
            return InviteRefusal.FORBIDDEN;
        }
        if (party != null && !organisations.knows(party)) {
            return InviteRefusal.ORGANISATION_UNKNOWN;
        }
        boolean isOperator = wanted.role() == Role.OPERATOR;
        boolean isFirstOperator = isOperator && invitations.resetFirstOperator();
        if (isOperator && wanted.onlyIfFirstOperator() && !isFirstOperator) {
            return InviteRefusal.OPERATOR_EXISTS;
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        var invitation = new Invitation(
                ids.next(),
                wanted.role(),
                party,
                wanted.label(),
                givingOrganisation(authority, wanted),
                Invitation.State.OPEN,
                null,
                now,
                now.plus(properties.invitationLife()));
        invitations.add(invitation, isFirstOperator, inviter);
        return new Invited(invitation);
    }

    /// The token is in the query, which the gateway keeps out of logs and traces.
    public String link(UUID invitationId) {
        return properties.publicUrl().toString().replaceAll("/+$", "") + "/login/invitation?token="
                + invitations.token(invitationId);
    }

    private static @Nullable UUID givingOrganisation(Authority authority, Wanted wanted) {
        if (!(authority instanceof Authority.Owner owner)) {
            return null;
        }
        return owner.organisations().stream()
                .filter(each -> new Authority.Owner(List.of(each)).mayGive(wanted.role(), wanted.party()))
                .findFirst()
                .orElseThrow()
                .id();
    }
}
