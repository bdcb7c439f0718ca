package io.yike.identity.organisation.domain;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A platform, chain or fleet.
///
/// @param platformAndChain whether it is both, whichever of the two its kind is
/// @param names a blank second name counts as none
/// @param parties the parties that its owner may grant besides its own: those that an operator added and those that it
///     registered
/// @param version incremented by each edit
/// @param retiredAt null unless it is retired
public record Organisation(
        UUID id,
        OrganisationKind kind,
        boolean platformAndChain,
        BilingualName names,
        Set<Party> parties,
        long version,
        Instant createdAt,
        @Nullable Instant retiredAt)
        implements Named {

    public Organisation {
        String second = names.second();
        names = new BilingualName(names.first(), second == null || second.isBlank() ? null : second);
        parties = Set.copyOf(parties);
    }

    public Party party() {
        return new Party(kind.partyKind(), id);
    }

    /// Returns every kind that the organisation acts as.
    public List<OrganisationKind> kinds() {
        return platformAndChain ? List.of(OrganisationKind.PLATFORM, OrganisationKind.CHAIN) : List.of(kind);
    }

    public boolean is(OrganisationKind other) {
        return kinds().contains(other);
    }

    /// Returns the organisation's party for each of its kinds.
    public List<Party> ownParties() {
        return kinds().stream().map(each -> new Party(each.partyKind(), id)).toList();
    }

    /// Returns a copy with these additional parties.
    public Organisation with(Set<Party> additionalParties) {
        Set<Party> all = new HashSet<>(parties);
        all.addAll(additionalParties);
        return new Organisation(id, kind, platformAndChain, names, all, version, createdAt, retiredAt);
    }

    public boolean isRetired() {
        return retiredAt != null;
    }

    boolean mayGrant(Role role, Party party) {
        return kinds().stream().anyMatch(each -> each.mayGrant(role))
                && (ownParties().contains(party) || parties.contains(party));
    }
}
