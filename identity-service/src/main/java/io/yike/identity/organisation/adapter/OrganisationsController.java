package io.yike.identity.organisation.adapter;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.yike.contracts.identity.api.OrganisationsApi;
import io.yike.contracts.identity.model.NewOrganisationJson;
import io.yike.contracts.identity.model.OrganisationEditJson;
import io.yike.contracts.identity.model.OrganisationJson;
import io.yike.contracts.identity.model.OrganisationKindJson;
import io.yike.contracts.identity.model.OrganisationPageJson;
import io.yike.identity.organisation.Authorities;
import io.yike.identity.organisation.CreateOrganisation;
import io.yike.identity.organisation.EditOrganisation;
import io.yike.identity.organisation.Organisations;
import io.yike.identity.organisation.domain.Authority;
import io.yike.identity.organisation.domain.Organisation;
import io.yike.identity.organisation.domain.OrganisationKind;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.wire.Versions;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.FixedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.name.BilingualName;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrganisationsController implements OrganisationsApi {

    private final Authorities authorities;
    private final Organisations organisations;
    private final CreateOrganisation createOrganisation;
    private final EditOrganisation editOrganisation;
    private final Idempotency idempotency;

    OrganisationsController(
            Authorities authorities,
            Organisations organisations,
            CreateOrganisation createOrganisation,
            EditOrganisation editOrganisation,
            Idempotency idempotency) {
        this.authorities = authorities;
        this.organisations = organisations;
        this.createOrganisation = createOrganisation;
        this.editOrganisation = editOrganisation;
        this.idempotency = idempotency;
    }

    @Override
    public ResponseEntity<OrganisationJson> createOrganisation(String idempotencyKey, NewOrganisationJson request) {
        authorities.requireOperator();
        OrganisationKind kind = OrganisationKind.valueOf(request.getKind().name());
        refuseFleetAsBoth(kind, request.getPlatformAndChain());
        ResponseEntity<OrganisationJson> response = idempotency.once(
                "createOrganisation",
                idempotencyKey,
                request,
                OrganisationJson.class,
                () -> ResponseEntity.status(HttpStatus.CREATED)
                        .body(wire(createOrganisation.create(
                                kind,
                                Boolean.TRUE.equals(request.getPlatformAndChain()),
                                new BilingualName(request.getName(), request.getSecondName())))));
        return ResponseEntity.status(response.getStatusCode())
                .eTag(EntityTag.of(1))
                .body(response.getBody());
    }

    @Override
    public ResponseEntity<OrganisationPageJson> listOrganisations(
            @Nullable OrganisationKindJson kind, @Nullable String cursor, Integer limit) {
        List<UUID> visibleOrganisationIds = switch (authorities.requireOperatorOrOwner()) {
            case Authority.Operator() -> null;
            case Authority.Owner owner -> owner.ids();
            case Authority.None() -> List.of();
        };
        var page = Page.of(
                limit,
                pageSize -> organisations.list(
                        visibleOrganisationIds,
                        kind == null ? null : OrganisationKind.valueOf(kind.name()),
                        Page.after(cursor),
                        pageSize),
                organisation -> new Cursor(organisation.createdAt(), organisation.id()));
        return ResponseEntity.ok(new OrganisationPageJson()
                .items(page.items().stream().map(OrganisationsController::wire).toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<OrganisationJson> getOrganisation(UUID organisationId) {
        Authority authority = authorities.isService() ? null : authorities.requireOperatorOrOwner();
        return toResponse(organisations
                .find(organisationId)
                .filter(found -> authority == null || authority.mayAccess(found.id()))
                .orElseThrow(() -> new ProblemException(Problem.notFound())));
    }

    @Override
    public ResponseEntity<OrganisationJson> editOrganisation(
            String ifMatch, UUID organisationId, OrganisationEditJson edit) {
        authorities.requireOperator();
        var organisation =
                organisations.find(organisationId).orElseThrow(() -> new ProblemException(Problem.notFound()));
        Versions.requireMatch(ifMatch, organisation.version());
        FixedFields.requireUnchanged(toResponse(organisation).getBody(), "kind");
        refuseFleetAsBoth(organisation.kind(), edit.getPlatformAndChain());
        return toResponse(editOrganisation
                .edit(
                        organisation,
                        edit.getName(),
                        edit.getSecondName(),
                        edit.getParties().stream().map(Party::parse).collect(toUnmodifiableSet()),
                        edit.getPlatformAndChain(),
                        edit.getRetired())
                .orElseThrow(Versions::stale));
    }

    private static void refuseFleetAsBoth(OrganisationKind kind, @Nullable Boolean platformAndChain) {
        if (kind == OrganisationKind.FLEET && Boolean.TRUE.equals(platformAndChain)) {
            throw new ProblemException(
                    Problem.malformed("platformAndChain", "not_allowed", "A fleet cannot be a platform or a chain"));
        }
    }

    private static ResponseEntity<OrganisationJson> toResponse(Organisation organisation) {
        return ResponseEntity.ok().eTag(EntityTag.of(organisation.version())).body(wire(organisation));
    }

    private static OrganisationJson wire(Organisation organisation) {
        return new OrganisationJson(
                        organisation.id(),
                        OrganisationKindJson.valueOf(organisation.kind().name()),
                        organisation.name(),
                        organisation.party().toString(),
                        organisation.parties().stream()
                                .map(Party::toString)
                                .sorted()
                                .toList(),
                        WireValues.time(organisation.createdAt()))
                .secondName(organisation.secondName())
                .platformAndChain(organisation.platformAndChain() ? Boolean.TRUE : null)
                .retiredAt(WireValues.timeOrNull(organisation.retiredAt()));
    }
}
