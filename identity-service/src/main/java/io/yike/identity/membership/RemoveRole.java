package io.yike.identity.membership;

import io.yike.identity.membership.domain.Membership;
import io.yike.identity.membership.domain.RemovalResult;
import io.yike.identity.membership.domain.RemovalResult.RemovalRefusal;
import io.yike.identity.membership.domain.RemovalResult.Removed;
import io.yike.identity.membership.domain.RolesFrom;
import io.yike.identity.organisation.RegisteredParties;
import io.yike.identity.organisation.domain.Authority;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.revocation.EndedTokens;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Removes a role, and revokes the subject's access tokens, which still carry it. Sign-ins stay, so the next token has
/// the remaining roles. An owner cannot remove a role that only an operator may grant.
@Component
public class RemoveRole {

    private final Memberships memberships;
    private final RegisteredParties registeredParties;
    private final EndedTokens endedTokens;
    private final TransactionTemplate transactions;

    RemoveRole(
            Memberships memberships,
            RegisteredParties registeredParties,
            EndedTokens endedTokens,
            TransactionTemplate transactions) {
        this.memberships = memberships;
        this.registeredParties = registeredParties;
        this.endedTokens = endedTokens;
        this.transactions = transactions;
    }

    public RemovalResult remove(Authority authority, UUID membershipId) {
        Optional<Membership> found = memberships
                .find(membershipId)
                .filter(membership -> authority.mayAccess(membership.subject().organisationId())
                        || registeredParties.isOwnCourier(authority, membership.party()));
        if (found.isEmpty()) {
            return RemovalRefusal.UNKNOWN;
        }
        Membership membership = found.get();
        Party party = membership.party();
        Authority extendedAuthority = party == null ? authority : registeredParties.extend(authority, List.of(party));
        if (!extendedAuthority.mayGrant(membership.role(), party)) {
            return RemovalRefusal.NOT_ALLOWED_TO_REMOVE;
        }
        if (membership.subject().rolesFrom() == RolesFrom.CONFIGURATION) {
            return RemovalRefusal.CONFIGURED;
        }
        transactions.executeWithoutResult(_ -> {
            memberships.remove(membership.id());
            if (party != null && party.kind().equals("store")) {
                memberships.recordRemoval(party);
            }
            endedTokens.revoke(membership.subject().id());
        });
        return new Removed();
    }
}
