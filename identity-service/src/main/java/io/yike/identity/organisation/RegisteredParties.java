package io.yike.identity.organisation;

import io.yike.identity.mandate.Mandates;
import io.yike.identity.organisation.domain.Authority;
import io.yike.identity.organisation.domain.Organisation;
import io.yike.identity.organisation.domain.OrganisationKind;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.organisation.domain.Role;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Finds the parties that an organisation registered: a chain's stores, a fleet's couriers and a platform's residents.
/// Stores and couriers are requested from their services each time, because a store may move to another chain.
@Component
public class RegisteredParties {

    private final Mandates mandates;
    private final PartyOwners owners;

    RegisteredParties(Mandates mandates, PartyOwners owners) {
        this.mandates = mandates;
        this.owners = owners;
    }

    /// Extends the caller's authority by those of the parties that its organisations registered. It may call other
    /// services, so do not call it in a transaction.
    public Authority extend(Authority authority, Collection<Party> parties) {
        return switch (authority) {
            case Authority.Owner(List<Organisation> organisations) ->
                new Authority.Owner(organisations.stream()
                        .map(organisation -> organisation.with(partiesRegisteredBy(organisation, parties)))
                        .toList());
            case Authority.Operator _, Authority.None _ -> authority;
        };
    }

    /// Returns the couriers of the caller's fleets. A fleet sees and ends their logins and links, whoever created them.
    /// It calls another service, so do not call it in a transaction.
    public List<String> couriersOf(Authority authority) {
        return authority instanceof Authority.Owner(List<Organisation> organisations)
                ? organisations.stream()
                        .filter(organisation -> organisation.is(OrganisationKind.FLEET))
                        .flatMap(fleet -> owners.couriersOf(fleet.id()).stream())
                        .map(Party::toString)
                        .toList()
                : List.of();
    }

    /// Whether the party is a courier of one of the caller's fleets.
    public boolean isOwnCourier(Authority authority, @Nullable Party party) {
        return party != null
                && party.kind().equals("courier")
                && extend(authority, List.of(party)).mayGrant(Role.COURIER, party);
    }

    private Set<Party> partiesRegisteredBy(Organisation organisation, Collection<Party> parties) {
        return parties.stream()
                .distinct()
                .filter(party -> !organisation.parties().contains(party))
                .filter(party -> organisation.kinds().stream().anyMatch(kind -> kind.registers(party.kind())))
                .filter(party -> isRegistered(organisation, party))
                .collect(Collectors.toUnmodifiableSet());
    }

    private boolean isRegistered(Organisation organisation, Party party) {
        if (OrganisationKind.PLATFORM.registers(party.kind())) {
            return mandates.isOwn(organisation.id(), party.id());
        }
        return owners.find(party).filter(organisation.id()::equals).isPresent();
    }
}
