package io.yike.dispatch.offering.adapter;

import io.yike.contracts.identity.client.OrganisationsApi;
import io.yike.contracts.identity.model.OrganisationJson;
import io.yike.contracts.identity.model.OrganisationKindJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Checks with identity-service that a fleet exists, because the fleet is paid for its couriers' trips.
@Component
class KnownFleets {

    private final OrganisationsApi organisations;

    KnownFleets(ServiceClients clients) {
        this.organisations = clients.create(OrganisationsApi.class, "identity-service");
    }

    /// Refuses an id that is no fleet, or a retired one. Do not call it in a transaction.
    void require(UUID fleetId) {
        if (!isActiveFleet(fleetId)) {
            throw new ProblemException(Problem.unprocessable(
                    "organisation_unknown",
                    "No such fleet",
                    new FieldProblem("fleetId", "organisation_unknown", null)));
        }
    }

    private boolean isActiveFleet(UUID id) {
        try {
            OrganisationJson found = organisations.getOrganisation(id).getBody();
            return found != null && found.getKind() == OrganisationKindJson.FLEET && found.getRetiredAt() == null;
        } catch (HttpClientErrorException.NotFound _) {
            return false;
        }
    }
}
