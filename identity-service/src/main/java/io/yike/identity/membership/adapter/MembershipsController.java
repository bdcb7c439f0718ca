package io.yike.identity.membership.adapter;

import io.yike.contracts.identity.api.MembershipsApi;
import io.yike.contracts.identity.model.MembershipJson;
import io.yike.contracts.identity.model.MembershipPageJson;
import io.yike.contracts.identity.model.NewMembershipJson;
import io.yike.contracts.identity.model.RoleJson;
import io.yike.contracts.identity.model.SubjectKindJson;
import io.yike.identity.membership.GrantRole;
import io.yike.identity.membership.Memberships;
import io.yike.identity.membership.RemoveRole;
import io.yike.identity.membership.domain.GrantResult;
import io.yike.identity.membership.domain.Membership;
import io.yike.identity.membership.domain.RemovalResult;
import io.yike.identity.membership.domain.SubjectKind;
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
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MembershipsController implements MembershipsApi {

    private final Authorities authorities;
    private final RegisteredParties registeredParties;
    private final Memberships memberships;
    private final GrantRole grantRole;
    private final RemoveRole removeRole;
    private final Idempotency idempotency;

    MembershipsController(
            Authorities authorities,
            RegisteredParties registeredParties,
            Memberships memberships,
            GrantRole grantRole,
            RemoveRole removeRole,
            Idempotency idempotency) {
        this.authorities = authorities;
        this.registeredParties = registeredParties;
        this.memberships = memberships;
        this.grantRole = grantRole;
        this.removeRole = removeRole;
        this.idempotency = idempotency;
    }

    @Override
    public ResponseEntity<MembershipJson> createMembership(String idempotencyKey, NewMembershipJson request) {
        Party party = Optional.ofNullable(request.getParty()).map(Party::parse).orElse(null);
        Authority authority = registeredParties.extend(
                authorities.requireOperatorOrOwner(), party == null ? List.of() : List.of(party));
        return idempotency.once(
                "createMembership",
                idempotencyKey,
                request,
                MembershipJson.class,
                () -> toResponse(grantRole.grant(
                        authority,
                        SubjectKind.valueOf(request.getSubjectKind().name()),
                        request.getSubjectId(),
                        Role.valueOf(request.getRole().name()),
                        party)));
    }

    @Override
    public ResponseEntity<MembershipPageJson> listMemberships(
            @Nullable String subjectId, @Nullable String party, @Nullable String cursor, Integer limit) {
        Authority authority = authorities.requireOperatorOrOwner();
        List<String> couriers = registeredParties.couriersOf(authority);
        List<UUID> visibleOrganisationIds = switch (authority) {
            case Authority.Operator() -> null;
            case Authority.Owner owner -> owner.ids();
            case Authority.None() -> List.of();
        };
        var page = Page.of(
                limit,
                pageSize -> memberships.list(
                        visibleOrganisationIds,
                        couriers,
                        subjectId,
                        party == null ? null : Party.parse(party),
                        Page.after(cursor),
                        pageSize),
                membership -> new Cursor(membership.createdAt(), membership.id()));
        return ResponseEntity.ok(new MembershipPageJson()
                .items(page.items().stream().map(MembershipsController::wire).toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<Void> endMembership(UUID membershipId) {
        return switch (removeRole.remove(authorities.requireOperatorOrOwner(), membershipId)) {
            case RemovalResult.Removed() -> ResponseEntity.noContent().build();
            case RemovalResult.RemovalRefusal reason ->
                throw new ProblemException(
                        switch (reason) {
                            case UNKNOWN -> Problem.notFound();
                            case NOT_ALLOWED_TO_REMOVE -> Problem.forbidden();
                            case CONFIGURED ->
                                Problem.conflict("client_is_configured", "The client comes from the configuration");
                        });
        };
    }

    private static ResponseEntity<MembershipJson> toResponse(GrantResult grantResult) {
        return switch (grantResult) {
            case GrantResult.Granted(var membership) ->
                ResponseEntity.status(HttpStatus.CREATED).body(wire(membership));
            case GrantResult.GrantRefusal reason -> throw new ProblemException(problem(reason));
        };
    }

    private static Problem problem(GrantResult.GrantRefusal reason) {
        return switch (reason) {
            case NOT_ALLOWED_TO_GRANT -> Problem.forbidden();
            case SUBJECT_UNKNOWN ->
                Problem.unprocessable(
                        "subject_unknown",
                        "There is no such client or user",
                        new FieldProblem("subjectId", "unknown", null));
            case ORGANISATION_UNKNOWN ->
                Problem.unprocessable(
                        "organisation_unknown",
                        "There is no such organisation",
                        new FieldProblem("party", "unknown", null));
            case LOGS_USERS_IN ->
                Problem.unprocessable(
                        "roles_with_redirect",
                        "A client that logs users in has no roles of its own",
                        new FieldProblem("subjectId", "not_allowed", null));
            case CONFIGURED -> Problem.conflict("client_is_configured", "The client comes from the configuration");
            case TOO_MANY_PARTIES ->
                Problem.unprocessable(
                        "too_many_parties",
                        "A client or user can act for at most 120 parties",
                        new FieldProblem("party", "too_many", null));
            case EXISTS -> Problem.conflict("membership_exists", "The role is already assigned");
        };
    }

    private static MembershipJson wire(Membership membership) {
        Party party = membership.party();
        return new MembershipJson(
                        membership.id(),
                        SubjectKindJson.valueOf(membership.subject().kind().name()),
                        membership.subject().id(),
                        RoleJson.valueOf(membership.role().name()),
                        membership.createdAt().atOffset(ZoneOffset.UTC))
                .party(party == null ? null : party.toString());
    }
}
