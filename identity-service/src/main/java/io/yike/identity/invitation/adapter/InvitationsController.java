package io.yike.identity.invitation.adapter;

import io.yike.contracts.identity.api.InvitationsApi;
import io.yike.contracts.identity.model.InvitationJson;
import io.yike.contracts.identity.model.InvitationPageJson;
import io.yike.contracts.identity.model.InvitationStateJson;
import io.yike.contracts.identity.model.NewInvitationJson;
import io.yike.contracts.identity.model.RoleJson;
import io.yike.identity.invitation.Invitation;
import io.yike.identity.invitation.Invitations;
import io.yike.identity.invitation.Invite;
import io.yike.identity.organisation.Authorities;
import io.yike.identity.organisation.RegisteredParties;
import io.yike.identity.organisation.domain.Authority;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.organisation.domain.Role;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class InvitationsController implements InvitationsApi {

    private final Authorities authorities;
    private final CurrentCaller callers;
    private final RegisteredParties registeredParties;
    private final Invitations invitations;
    private final Invite invite;
    private final Idempotency idempotency;

    InvitationsController(
            Authorities authorities,
            CurrentCaller callers,
            RegisteredParties registeredParties,
            Invitations invitations,
            Invite invite,
            Idempotency idempotency) {
        this.authorities = authorities;
        this.callers = callers;
        this.registeredParties = registeredParties;
        this.invitations = invitations;
        this.invite = invite;
        this.idempotency = idempotency;
    }

    @Override
    public ResponseEntity<InvitationJson> createInvitation(String idempotencyKey, NewInvitationJson request) {
        Party party = Optional.ofNullable(request.getParty()).map(Party::parse).orElse(null);
        Authority authority = registeredParties.extend(
                authorities.requireOperatorOrOwner(), party == null ? List.of() : List.of(party));
        var newInvitation = new Invite.NewInvitation(
                Role.valueOf(request.getRole().name()),
                party,
                request.getLabel(),
                Boolean.TRUE.equals(request.getFirstOperator()));
        // The link is added after the response is stored for repeated requests, so that its secret token is
        // never stored.
        InvitationJson created = Objects.requireNonNull(idempotency
                .once(
                        "createInvitation",
                        idempotencyKey,
                        request,
                        InvitationJson.class,
                        () -> toCreationResponse(
                                invite.invite(authority, callers.get().subject(), newInvitation)))
                .getBody());
        return ResponseEntity.status(HttpStatus.CREATED)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .body(created.link(invite.link(created.getInvitationId())));
    }

    @Override
    public ResponseEntity<InvitationPageJson> listInvitations(
            @Nullable String party, @Nullable String cursor, Integer limit) {
        Authority authority = authorities.requireOperatorOrOwner();
        List<String> couriers = registeredParties.couriersOf(authority);
        List<UUID> visibleOrganisationIds = switch (authority) {
            case Authority.Operator() -> null;
            case Authority.Owner owner -> owner.ids();
            case Authority.None() -> List.of();
        };
        var page = Page.of(
                limit,
                pageSize -> invitations.list(visibleOrganisationIds, couriers, party, Page.after(cursor), pageSize),
                each -> new Cursor(each.createdAt(), each.id()));
        return ResponseEntity.ok(new InvitationPageJson()
                .items(page.map(InvitationsController::wire))
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<Void> revokeInvitation(UUID invitationId) {
        Authority authority = authorities.requireOperatorOrOwner();
        if (invitations
                .find(invitationId)
                .filter(found -> authority.mayAccess(found.organisationId())
                        || registeredParties.isOwnCourier(authority, found.party()))
                .isEmpty()) {
            throw new ProblemException(Problem.notFound());
        }
        if (!invitations.revoke(invitationId)) {
            throw new ProblemException(Problem.conflict("invitation_used", "The invitation was already accepted"));
        }
        return ResponseEntity.noContent().build();
    }

    private static ResponseEntity<InvitationJson> toCreationResponse(Invite.InviteResult result) {
        return switch (result) {
            case Invite.Invited(Invitation invitation) ->
                ResponseEntity.status(HttpStatus.CREATED).body(wire(invitation));
            case Invite.InviteRefusal refusal ->
                throw new ProblemException(
                        switch (refusal) {
                            case FORBIDDEN -> Problem.forbidden();
                            case ORGANISATION_UNKNOWN ->
                                Problem.unprocessable(
                                        "organisation_unknown",
                                        "There is no such organisation",
                                        new FieldProblem("party", "unknown", null));
                            case OPERATOR_EXISTS -> Problem.conflict("operator_exists", "An operator already exists");
                        });
        };
    }

    private static InvitationJson wire(Invitation invitation) {
        return new InvitationJson(
                        invitation.id(),
                        RoleJson.valueOf(invitation.role().name()),
                        InvitationStateJson.valueOf(invitation.state().name()),
                        invitation.createdAt().atOffset(ZoneOffset.UTC),
                        invitation.expiresAt().atOffset(ZoneOffset.UTC))
                .party(Objects.toString(invitation.party(), null))
                .label(invitation.label())
                .acceptedBy(invitation.acceptedBy());
    }
}
