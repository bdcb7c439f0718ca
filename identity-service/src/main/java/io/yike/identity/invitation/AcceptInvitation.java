package io.yike.identity.invitation;

import io.yike.identity.membership.GiveRole;
import io.yike.identity.membership.Memberships;
import io.yike.identity.membership.domain.Giving;
import io.yike.identity.membership.domain.SubjectKind;
import io.yike.identity.organisation.domain.Authority;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.organisation.domain.Role;
import io.yike.identity.user.CreateUser;
import io.yike.identity.user.Users;
import io.yike.identity.user.domain.Registration;
import io.yike.identity.user.domain.User;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Accepts an invitation. The user, the membership and the use of the link are stored in one transaction.
@Component
public class AcceptInvitation {

    private final Invitations invitations;
    private final Users users;
    private final CreateUser createUser;
    private final GiveRole giveRole;
    private final Memberships memberships;
    private final TransactionTemplate transactions;

    AcceptInvitation(
            Invitations invitations,
            Users users,
            CreateUser createUser,
            GiveRole giveRole,
            Memberships memberships,
            TransactionTemplate transactions) {
        this.invitations = invitations;
        this.users = users;
        this.createUser = createUser;
        this.giveRole = giveRole;
        this.memberships = memberships;
        this.transactions = transactions;
    }

    /// The result. Repeating a successful request is `ACCEPTED` again.
    public enum Acceptance {
        ACCEPTED,
        /// Used by another user, revoked or expired.
        CLOSED,
        USERNAME_TAKEN,
        /// The user belongs to another organisation or already acts for too many parties.
        USER_NOT_ALLOWED
    }

    /// Creates the user. It does not log them in, so a repetition proves nothing without the password.
    ///
    /// @throws ProblemException for a weak password
    public Acceptance asNewUser(UUID invitationId, String username, String password, String displayName) {
        return locked(invitationId, invitation -> {
            if (invitation.state() != Invitation.State.OPEN) {
                return repeated(invitation, users.findCredentials(username).map(Users.Credentials::id));
            }
            return switch (createUser.create(
                    new Authority.Operator(), username, password, displayName, invitation.organisationId())) {
                case Registration.Registered(User user) -> give(invitation, user);
                case Registration.RegistrationRefusal refusal ->
                    refusal == Registration.RegistrationRefusal.USERNAME_TAKEN
                            ? Acceptance.USERNAME_TAKEN
                            : Acceptance.CLOSED;
            };
        });
    }

    public Acceptance asUser(UUID invitationId, User user) {
        return locked(invitationId, invitation -> {
            if (invitation.state() != Invitation.State.OPEN) {
                return repeated(invitation, Optional.of(user.id()));
            }
            return invitation.admits(user) ? give(invitation, user) : Acceptance.USER_NOT_ALLOWED;
        });
    }

    private Acceptance locked(UUID invitationId, Function<Invitation, Acceptance> accept) {
        return Objects.requireNonNull(transactions.execute(transaction -> {
            Acceptance result = invitations.lock(invitationId).map(accept).orElse(Acceptance.CLOSED);
            if (result != Acceptance.ACCEPTED) {
                transaction.setRollbackOnly();
            }
            return result;
        }));
    }

    private static Acceptance repeated(Invitation invitation, Optional<UUID> userId) {
        return userId.filter(id -> id.equals(invitation.acceptedBy())).isPresent()
                ? Acceptance.ACCEPTED
                : Acceptance.CLOSED;
    }

    private Acceptance give(Invitation invitation, User user) {
        Giving giving = giveRole.give(
                new Authority.Operator(),
                SubjectKind.USER,
                user.subject().id(),
                invitation.role(),
                party(invitation, user));
        if (giving instanceof Giving.GivingRefusal refusal && refusal != Giving.GivingRefusal.EXISTS) {
            return refusal == Giving.GivingRefusal.TOO_MANY_PARTIES ? Acceptance.USER_NOT_ALLOWED : Acceptance.CLOSED;
        }
        invitations.markAccepted(invitation.id(), user.id());
        return Acceptance.ACCEPTED;
    }

    /// A resident can order only with a party. A user who already is a resident keeps theirs.
    private @Nullable Party party(Invitation invitation, User user) {
        if (invitation.role() != Role.RESIDENT || invitation.party() != null) {
            return invitation.party();
        }
        return memberships.listOf(user.subject().id()).stream()
                .filter(held -> held.role() == Role.RESIDENT)
                .flatMap(held -> Stream.ofNullable(held.party()))
                .filter(party -> party.kind().equals("resident"))
                .findFirst()
                .orElseGet(() -> new Party("resident", user.id()));
    }
}
