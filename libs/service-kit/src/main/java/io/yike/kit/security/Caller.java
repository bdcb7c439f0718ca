package io.yike.kit.security;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The sender of a request, according to its token. Each service decides what the caller may do to a
/// resource.
///
/// @param subject the user or client
/// @param clientId the calling client
public record Caller(String subject, String clientId, Set<Role> roles, Set<Party> parties) {

    public Caller {
        roles = Set.copyOf(roles);
        parties = Set.copyOf(parties);
    }

    public boolean has(Role role) {
        return roles.contains(role);
    }

    /// The scope of the caller's idempotency keys: the client, plus the user if the client acts for one.
    /// One user therefore never receives another user's response.
    public String keyScope() {
        return subject.equals(clientId) ? clientId : clientId + " " + subject;
    }

    /// Whether the caller acts for this party in the party's role, e.g. `is(Role.STORE, storeId)`. The
    /// party alone is not enough: a caller who is both a platform's agent and a resident is not the
    /// platform.
    public boolean is(Role role, Object id) {
        return has(role) && is(role.claim(), id);
    }

    /// Whether the caller acts for this party in the role of the same name.
    public boolean actsAs(Party party) {
        return parties.contains(party)
                && Role.find(party.kind()).filter(this::has).isPresent();
    }

    /// Whether the caller acts for this party in any role, e.g. `is("facility", facilityId)`.
    public boolean is(String kind, Object id) {
        return parties.contains(new Party(kind, id.toString()));
    }

    /// Returns the IDs of the parties of this kind that the caller acts for.
    public Set<String> idsOf(String kind) {
        return parties.stream()
                .filter(party -> party.kind().equals(kind))
                .map(Party::id)
                .collect(toUnmodifiableSet());
    }

    /// Ids of all parties of this role's kind that the caller acts for. Empty if the caller lacks the role.
    public Set<String> idsOf(Role role) {
        return has(role) ? idsOf(role.claim()) : Set.of();
    }

    /// Returns a copy that also has this role for these parties, e.g. an agent acting for the residents who
    /// authorised it. Parties of this kind that the token listed without the role still grant nothing.
    public Caller actingFor(Role role, Collection<?> ids) {
        return new Caller(
                subject,
                clientId,
                Stream.concat(roles.stream(), Stream.of(role)).collect(toUnmodifiableSet()),
                Stream.concat(
                                parties.stream()
                                        .filter(party ->
                                                has(role) || !party.kind().equals(role.claim())),
                                ids.stream().map(id -> new Party(role.claim(), id.toString())))
                        .collect(toUnmodifiableSet()));
    }

    /// Returns the role in which the caller acts. Of several roles, it is the one whose party the text names, or else
    /// that of an operator. As in the access rules, a staff role comes before that of a resident.
    public Optional<Role> findRoleTowards(String text) {
        return roles.stream()
                .filter(role -> roles.size() == 1
                        || role == Role.OPERATOR
                        || idsOf(partyKindOf(role)).stream().anyMatch(text::contains))
                .min(Comparator.comparing((Role role) -> role == Role.RESIDENT)
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static String partyKindOf(Role role) {
        return switch (role) {
            case KEEPER -> "facility";
            case WORKER -> "resource";
            default -> role.claim();
        };
    }

    /// Requires at least one of the roles.
    ///
    /// @throws ProblemException 403 `forbidden` if the caller has none of them
    public void require(Role... anyOf) {
        if (Arrays.stream(anyOf).noneMatch(this::has)) {
            throw new ProblemException(Problem.forbidden());
        }
    }
}
