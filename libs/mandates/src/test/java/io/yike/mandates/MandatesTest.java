package io.yike.mandates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.mandates.MandateClient.Page;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests mandate checks with a stub client. The services' own tests cover HTTP and the tables.
class MandatesTest {

    private static final Caller AGENT = new Caller("desk", "phone-desk", Set.of(Role.AGENT), Set.of());

    private static Mandate mandate(String state) {
        return new Mandate(UUID.randomUUID(), UUID.randomUUID(), state);
    }

    private static Mandates mandatesBackedBy(List<Mandate> all) {
        return withClient((_, _, cursor, limit) -> {
            int from = cursor == null ? 0 : Integer.parseInt(cursor);
            int to = Math.min(all.size(), from + limit);
            return new Page(all.subList(from, to), to < all.size() ? String.valueOf(to) : null);
        });
    }

    private static Mandates withClient(MandateClient client) {
        return new Mandates(client, null, null);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 200, 201, 401})
    void readsEveryPage(int count) {
        List<Mandate> all = Stream.generate(() -> mandate("given")).limit(count).toList();

        Caller acting = mandatesBackedBy(all).actingForAll(AGENT);

        assertThat(all).allMatch(mandate -> acting.is(Role.RESIDENT, mandate.residentId()));
        assertThat(acting.parties()).hasSize(count);
    }

    @ParameterizedTest
    @ValueSource(strings = {"asked", "ended", "a_future_state"})
    void onlyAGivenMandateGrantsAccess(String state) {
        Mandate mandate = mandate(state);
        Mandates mandates = mandatesBackedBy(List.of(mandate));

        assertThat(mandates.holds("agent:desk", mandate.residentId())).isFalse();
        assertThat(mandates.actingForAll(AGENT).parties()).isEmpty();
    }

    @Test
    void failsInsteadOfReturningPartOfAList() {
        Mandates mandates =
                withClient((_, _, cursor, _) -> cursor == null ? new Page(List.of(mandate("given")), "next") : null);

        assertThatThrownBy(() -> mandates.actingForAll(AGENT)).isInstanceOf(ServiceUnavailable.class);
    }

    @Test
    void callsIdentityServiceOnlyForAnAgentAndAResident() {
        Mandates mandates = withClient((_, _, _, _) -> {
            throw new AssertionError("identity-service was called");
        });
        Caller keeper = new Caller("keeper", "pages", Set.of(Role.KEEPER), Set.of());

        assertThat(mandates.actingFor(UUID.randomUUID(), keeper)).isSameAs(keeper);
        assertThat(mandates.actingForAll(keeper)).isSameAs(keeper);
        assertThat(mandates.actingFor(null, AGENT)).isSameAs(AGENT);
    }
}
