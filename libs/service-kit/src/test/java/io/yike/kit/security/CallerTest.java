package io.yike.kit.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.problem.ProblemException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.security.oauth2.jwt.Jwt;

class CallerTest {

    private static final UUID STORE = UUID.randomUUID();

    private final Caller caller =
            new Caller("someone", "till-1", Set.of(Role.STORE), Set.of(new Party("store", STORE.toString())));

    @Test
    void isTheStoreItActsForAndNoOther() {
        assertThat(caller.is("store", STORE)).isTrue();
        assertThat(caller.is("store", UUID.randomUUID())).isFalse();
        assertThat(caller.is("platform", STORE)).isFalse();
        assertThat(caller.idsOf("store")).containsExactly(STORE.toString());
    }

    @Test
    void actsInTheRoleWhosePartyIsNamedAndAsStaffBeforeAResident() {
        Caller both = new Caller(
                "someone",
                "pages",
                Set.of(Role.RESIDENT, Role.KEEPER),
                Set.of(new Party("resident", "ann"), new Party("facility", "hall")));

        assertThat(both.findRoleTowards("ann at the library")).contains(Role.RESIDENT);
        assertThat(both.findRoleTowards("bob at the hall")).contains(Role.KEEPER);
        assertThat(both.findRoleTowards("ann at the hall")).contains(Role.KEEPER);
        assertThat(both.findRoleTowards("bob at the library")).isEmpty();
        assertThat(caller.findRoleTowards("")).contains(Role.STORE);
    }

    @Test
    void aPlatformsAgentIsNotThePlatform() {
        UUID platform = UUID.randomUUID();
        Party party = new Party("platform", platform.toString());
        Caller agent = new Caller("someone", "desk", Set.of(Role.AGENT, Role.RESIDENT), Set.of(party));

        assertThat(agent.is("platform", platform)).isTrue();
        assertThat(agent.is(Role.PLATFORM, platform)).isFalse();
        assertThat(agent.actsAs(party)).isFalse();
        assertThat(agent.idsOf(Role.PLATFORM)).isEmpty();
        assertThat(caller.is(Role.STORE, STORE)).isTrue();
        assertThat(caller.actsAs(new Party("store", STORE.toString()))).isTrue();
        assertThat(caller.idsOf(Role.STORE)).containsExactly(STORE.toString());
    }

    @Test
    void actsOnlyForTheGivenResidents() {
        UUID ann = UUID.randomUUID();
        UUID bob = UUID.randomUUID();
        Party withoutTheRole = new Party("resident", bob.toString());
        Caller agent = new Caller("someone", "desk", Set.of(Role.AGENT), Set.of(withoutTheRole));

        Caller acting = agent.actingFor(Role.RESIDENT, List.of(ann));

        assertThat(acting.idsOf(Role.RESIDENT)).containsExactly(ann.toString());
        assertThat(acting.has(Role.AGENT)).isTrue();
        assertThat(acting.subject()).isEqualTo("someone");
        assertThat(acting.actingFor(Role.RESIDENT, List.of(bob)).idsOf(Role.RESIDENT))
                .containsExactlyInAnyOrder(ann.toString(), bob.toString());
    }

    @Test
    void passesWithAnyOfTheRoles() {
        assertThatCode(() -> caller.require(Role.OPERATOR, Role.STORE)).doesNotThrowAnyException();
    }

    @Test
    void isForbiddenWithoutTheRole() {
        assertThatThrownBy(() -> caller.require(Role.OPERATOR))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.problem().status()).isEqualTo(403));
    }

    @Test
    void isReadFromItsToken() {
        Jwt token = token().claim("client_id", "till-1")
                .claim("roles", List.of("store", "astronaut", 7))
                .claim("parties", List.of("store:" + STORE, "nonsense", ":", "store:"))
                .build();

        assertThat(Callers.of(token)).isEqualTo(caller);
    }

    @Test
    void hasNoRolesOrPartiesWithoutValidClaims() {
        Caller bare = Callers.of(token().claim("roles", "operator").build());

        assertThat(bare).isEqualTo(new Caller("someone", "someone", Set.of(), Set.of()));
    }

    private static Jwt.Builder token() {
        return Jwt.withTokenValue("t").header("alg", "none").subject("someone");
    }
}
