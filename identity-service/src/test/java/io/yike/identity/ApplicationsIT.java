package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.identity.application.Applications;
import io.yike.identity.application.ConfirmApplication;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Shop owners and couriers apply, and an operator decides.
@SharedContext
class ApplicationsIT {

    private static final Map<String, Object> PLACE =
            Map.of("point", Map.of("lat", 31.23, "lng", 121.47, "datum", "gcj02"));

    @Autowired
    private ApiClient api;

    @Autowired
    private ConfirmApplication confirmApplication;

    @Autowired
    private Applications applications;

    @Autowired
    private EventSender sender;

    @Autowired
    private PublishedEvents published;

    @Autowired
    private MutableClock clock;

    private final String name = "Shop " + UUID.randomUUID();

    @Test
    void registersTheStoreAndGivesTheRoleOnceHoweverOftenItIsConfirmed() {
        IdentityFixtures.User user = identity().user();
        String id = identity().apply(user, "store", name);

        var taps = IntStream.range(0, 4)
                .mapToObj(_ -> CompletableFuture.supplyAsync(() -> confirm(id, PLACE), Thread::startVirtualThread))
                .toList();

        assertThat(taps.stream().map(tap -> tap.join().text("/state"))).containsOnly("confirmed");
        assertThat(SimulatedServices.registeredAs(name)).singleElement().satisfies(store -> {
            assertThat(store.body().at("/point/datum").asString()).isEqualTo("gcj02");
            assertThat(store.body().at("/phone").asString()).isEqualTo("+8613800000012");
            assertThat(store.body().at("/hours/weekly").size()).isEqualTo(7);
            assertThat(roles(user)).containsExactly("store store:" + store.id());
        });
        assertThat(refuse(id).code()).isEqualTo("application_closed");
        assertThat(as(user).delete("/v1/applications/" + id).code()).isEqualTo("application_closed");
    }

    @Test
    void completesAConfirmationWhoseResponseWasLost() {
        IdentityFixtures.User user = identity().user();
        String id = identity().apply(user, "courier", name);
        SimulatedServices.failNextRegistration(name, 500);

        assertThat(confirm(id, Map.of()).status()).isEqualTo(503);
        assertThat(refuse(id).code()).isEqualTo("application_closed");
        confirmApplication.resumeAll();

        assertThat(own(user).text("/items/0/state")).isEqualTo("confirmed");
        assertThat(SimulatedServices.registeredAs(name))
                .singleElement()
                .satisfies(courier -> assertThat(roles(user)).containsExactly("courier courier:" + courier.id()));
    }

    @Test
    void keepsTheFirstPlaceWhenAnotherOperatorRetries() {
        String id = identity().apply(identity().user(), "store", name);
        SimulatedServices.failNextRegistration(name, 500);
        confirm(id, PLACE);

        assertThat(confirm(id, Map.of("point", Map.of("lat", 1, "lng", 2))).text("/state"))
                .isEqualTo("confirmed");
        assertThat(SimulatedServices.registeredAs(name)).hasSize(1);
    }

    @Test
    void isPendingAgainWhenTheRegistrationIsRefused() {
        IdentityFixtures.User user = identity().user();
        String id = identity().apply(user, "store", name);
        SimulatedServices.failNextRegistration(name, 422);

        assertThat(confirm(id, Map.of()).body()).contains("point", "required");
        assertThat(confirm(id, PLACE).code()).isEqualTo("registration_refused");
        assertThat(own(user).text("/items/0/state")).isEqualTo("pending");
        assertThat(roles(user)).isEmpty();
    }

    @Test
    void showsTheReasonOfARefusalAndAllowsAnotherApplication() {
        IdentityFixtures.User user = identity().user();
        String id = identity().apply(user, "store", name);
        assertThat(as(user).post("/v1/applications", IdentityFixtures.application("store", name))
                        .code())
                .isEqualTo("application_exists");

        refuse(id);

        assertThat(own(user).text("/items/0/reason")).isEqualTo("Outside the city");
        assertThat(confirm(id, PLACE).code()).isEqualTo("application_closed");
        String next = identity().apply(user, "store", name);
        assertThat(identity().operator().get("/v1/applications?state=pending").body())
                .contains(next)
                .doesNotContain(id);
    }

    @Test
    void publishesEachDecisionOnceForTheApplicantsNotification() {
        IdentityFixtures.User user = identity().user();
        UUID residentId = UUID.randomUUID();
        identity().grant("user", user.id(), "resident", "resident:" + residentId);
        UUID refused = UUID.fromString(identity().apply(user, "courier", name));
        refuse(refused.toString());
        refuse(refused.toString());
        UUID confirmed = UUID.fromString(identity().apply(user, "courier", name));
        confirm(confirmed.toString(), Map.of());

        var decision = published.await("application.decided.v1", confirmed).path("data");
        assertThat(decision.path("decision").asString()).isEqualTo("confirmed");
        assertThat(decision.path("residentId").asString()).isEqualTo(residentId.toString());
        assertThat(published
                        .await("application.decided.v1", refused)
                        .at("/data/decision")
                        .asString())
                .isEqualTo("refused");
        assertThat(published.all("application.decided.v1", refused)).hasSize(1);
    }

    @Test
    void namesTheFieldThatIsWrong() {
        ApiClient applicant = as(identity().user());

        assertThat(applicant
                        .post("/v1/applications", Map.of("kind", "courier", "name", name, "phone", "12"))
                        .code())
                .isEqualTo("phone_invalid");
        assertThat(applicant
                        .post("/v1/applications", Map.of("kind", "store", "name", name, "phone", "13800000012"))
                        .text("/fields/0/field"))
                .isEqualTo("address");
        assertThat(confirm(UUID.randomUUID().toString(), PLACE).status()).isEqualTo(404);
        assertThat(refuse(UUID.randomUUID().toString()).status()).isEqualTo(404);
    }

    @Test
    void isExportedAndErasedWithTheResidentEvenIfTheLoginStays() {
        IdentityFixtures.User user = identity().user();
        UUID residentId = UUID.randomUUID();
        UUID erasureId = UUID.randomUUID();
        identity().grant("user", user.id(), "resident", "resident:" + residentId);
        confirm(identity().apply(user, "courier", name), Map.of());
        assertThat(api.as(Tokens.service())
                        .get("/v1/residents/" + residentId + "/record")
                        .body())
                .contains(name);

        sender.send(
                "/order-service",
                "resident.erased.v1",
                erasureId,
                1,
                Map.of("erasureId", erasureId, "residentId", residentId, "erasedAt", "2026-11-23T12:00:00Z"));
        published.await("resident.forgotten_by_identity.v1", erasureId);

        assertThat(own(user).json().path("items")).isEmpty();
    }

    @Test
    void isDeletedAfterNinetyDays() {
        IdentityFixtures.User user = identity().user();
        identity().apply(user, "store", name);
        applications.purge();
        assertThat(own(user).body()).contains(name);

        clock.advance(Duration.ofDays(91));
        try {
            applications.purge();
        } finally {
            clock.advance(Duration.ofDays(-91));
        }

        assertThat(own(user).json().path("items")).isEmpty();
    }

    private IdentityFixtures identity() {
        return new IdentityFixtures(api);
    }

    private ApiClient as(IdentityFixtures.User user) {
        return api.as(IdentityFixtures.self(user));
    }

    private ApiResponse own(IdentityFixtures.User user) {
        return as(user).get("/v1/applications");
    }

    private ApiResponse confirm(String id, Map<String, Object> body) {
        return identity().operator().post("/v1/applications/" + id + "/confirm", body);
    }

    private ApiResponse refuse(String id) {
        return identity().operator().post("/v1/applications/" + id + "/refuse", Map.of("reason", "Outside the city"));
    }

    private List<String> roles(IdentityFixtures.User user) {
        return identity()
                .operator()
                .get("/v1/memberships?subjectId=" + user.id())
                .json()
                .path("items")
                .values()
                .stream()
                .map(held ->
                        held.path("role").asString() + " " + held.path("party").asString())
                .toList();
    }
}
