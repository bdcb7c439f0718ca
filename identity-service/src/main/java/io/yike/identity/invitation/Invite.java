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

/// Creates an invitation, under the same rules as giving the role directly. It ends the links that it replaces,
/// because they may have been lost.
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

    /// The role and party that a new invitation grants.
    ///
    /// @param onlyIfFirstOperator whether to refuse an operator invitation if an enabled user already has that
    ///     role
    public record NewInvitation(
            Role role, @Nullable Party party, @Nullable String label, boolean onlyIfFirstOperator) {}

    /// The result of creating an invitation.
    public sealed interface InviteResult {}

    /// The invitation was created and can be accepted.
    public record Invited(Invitation invitation) implements InviteResult {}

    /// Why no invitation was created.
    public enum InviteRefusal implements InviteResult {
        FORBIDDEN,
        ORGANISATION_UNKNOWN,
        OPERATOR_EXISTS
    }

    /// Creates the invitation in the current transaction, which the caller rolls back after a refusal.
    public InviteResult invite(Authority authority, String inviter, NewInvitation newInvitation) {
        Party party = newInvitation.party();
        if (!authority.mayGrant(newInvitation.role(), party)) {
            return InviteRefusal.FORBIDDEN;
        }
        if (party != null && !organisations.isValidParty(party)) {
            return InviteRefusal.ORGANISATION_UNKNOWN;
        }
        boolean isOperator = newInvitation.role() == Role.OPERATOR;
        boolean isFirstOperator = isOperator && invitations.resetFirstOperator();
        if (isOperator && newInvitation.onlyIfFirstOperator() && !isFirstOperator) {
            return InviteRefusal.OPERATOR_EXISTS;
        }

        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        var invitation = new Invitation(
                ids.next(),
                newInvitation.role(),
                party,
                newInvitation.label(),
                invitingOrganisationId(authority, newInvitation),
                Invitation.State.OPEN,
                null,
                now,
                now.plus(properties.invitationLife()));
        invitations.revokeReplacedBy(invitation);
        invitations.add(invitation, isFirstOperator, inviter);
        return new Invited(invitation);
    }

    /// Builds the invitation's link. The token is in the query string, which the gateway keeps out of logs and
    /// traces.
    public String link(UUID invitationId) {
        return properties.publicUrl().toString().replaceAll("/+$", "") + "/login/invitation?token="
                + invitations.token(invitationId);
    }

    private static @Nullable UUID invitingOrganisationId(Authority authority, NewInvitation newInvitation) {
        if (!(authority instanceof Authority.Owner owner)) {
            return null;
        }
        return owner.organisations().stream()
                .filter(each ->
                        new Authority.Owner(List.of(each)).mayGrant(newInvitation.role(), newInvitation.party()))
                .findFirst()
                .orElseThrow()
                .id();
    }
}
