package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A store's licences and place change only when an operator confirms them.
@ServiceTest
class ConfirmationIT {

    private static final List<Map<String, Object>> PHARMACY =
            List.of(Map.of("licence", "medicine", "number", "made-up"));

    private final UUID chainId = UUID.randomUUID();

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private JdbcClient jdbc;

    private StoreFixtures city;
    private ApiClient chain;

    @BeforeEach
    void createFixtures() {
        city = new StoreFixtures(api, events, clock, index);
        chain = api.as(Tokens.caller(Role.CHAIN, "chain:" + chainId));
    }

    @Test
    void aStoreCannotChangeItsOwnLicencesOrPlace() {
        UUID store = city.store("Store", 0);
        sellsAspirin(store);

        ApiResponse licensed = edit(city.pos(store), store, 1, "licences", PHARMACY);
        ApiResponse moved = edit(city.pos(store), store, 1, "point", city.point(2_000));
        ApiResponse readdressed = edit(city.pos(store), store, 1, "address", "Elsewhere 9");
        ApiResponse renamed = edit(city.pos(store), store, 1, "name", "Renamed");

        assertThat(List.of(licensed.code(), moved.code(), readdressed.code())).containsOnly("operator_required");
        assertThat(renamed.status()).isEqualTo(200);
        assertThat(reasonAgainstAspirin()).isEqualTo("licence_missing");
    }

    @Test
    void aSecondAddressIsConfirmedAndOutdatedWithTheFirst() {
        UUID store = city.store("Store", 0, profile -> profile.put("chainId", chainId));

        ApiResponse own = edit(city.pos(store), store, 1, "secondAddress", "柳巷48号");
        ApiResponse proposed = edit(chain, store, 1, "secondAddress", "柳巷48号");
        ApiResponse confirmed = review(store, 2, Map.of("decision", "confirm"));
        ApiResponse renamed = edit(city.pos(store), store, 3, "name", "Renamed");
        ApiResponse moved = edit(city.operator(), store, 4, "address", "Elsewhere 9");

        assertThat(own.code()).isEqualTo("operator_required");
        assertThat(proposed.json().has("secondAddress")).isFalse();
        assertThat(proposed.text("/proposed/secondAddress")).isEqualTo("柳巷48号");
        assertThat(confirmed.text("/secondAddress")).isEqualTo("柳巷48号");
        assertThat(renamed.text("/secondAddress")).isEqualTo("柳巷48号");
        assertThat(moved.body()).contains("Elsewhere 9").doesNotContain("secondAddress");
    }

    @Test
    void aChainProposesAndAnOperatorConfirms() {
        UUID store = city.store("Store", 0, profile -> profile.put("chainId", chainId));
        sellsAspirin(store);

        ApiResponse proposed = edit(chain, store, 1, "licences", PHARMACY);

        assertThat(proposed.text("/proposed/state")).isEqualTo("waiting");
        assertThat(proposed.text("/proposed/licences/0/number")).isEqualTo("made-up");
        assertThat(proposed.json().path("licences").size()).isZero();
        assertThat(reasonAgainstAspirin()).isEqualTo("licence_missing");
        assertThat(city.operator().get("/v1/stores?waiting=true&limit=200").body())
                .contains(store.toString());
        assertThat(review(store, 1, Map.of("decision", "confirm")).status()).isEqualTo(412);
        assertThat(review(store, 2, Map.of("decision", "refuse")).code()).isEqualTo("reason_required");
        ApiResponse refused = review(store, 2, Map.of("decision", "refuse", "reason", "Not in the register"));
        assertThat(refused.text("/proposed/reason")).isEqualTo("Not in the register");
        assertThat(reasonAgainstAspirin()).isEqualTo("licence_missing");
        assertThat(city.operator().get("/v1/stores?waiting=true&limit=200").body())
                .doesNotContain(store.toString());

        ApiResponse confirmed = review(store, 3, Map.of("decision", "confirm"));

        assertThat(confirmed.text("/licences/0/number")).isEqualTo("made-up");
        assertThat(confirmed.json().has("proposed")).isFalse();
        Awaitility.await()
                .untilAsserted(() -> assertThat(reasonAgainstAspirin()).isEmpty());
        assertThat(review(store, 4, Map.of("decision", "confirm")).code()).isEqualTo("nothing_proposed");
        assertThat(review(UUID.randomUUID(), 1, Map.of("decision", "confirm")).status())
                .isEqualTo(404);
    }

    @Test
    void aChainsNewStoreIsIndexedOnceAnOperatorConfirmsIt() {
        Map<String, Object> profile = city.profile("New", 0);
        profile.put("licences", PHARMACY);
        ApiResponse registered = chain.post("/v1/stores", profile);
        UUID store = UUID.fromString(registered.text("/id"));
        sellsAspirin(store);

        assertThat(registered.json().path("confirmed").asBoolean()).isFalse();
        assertThat(reasonAgainstAspirin()).isEqualTo("out_of_reach");

        ApiResponse confirmed = review(store, 1, Map.of("decision", "confirm"));

        assertThat(confirmed.json().path("confirmed").asBoolean()).isTrue();
        Awaitility.await()
                .untilAsserted(() -> assertThat(reasonAgainstAspirin()).isEmpty());
    }

    @Test
    void anOperatorsRenamingConfirmsNothing() {
        Map<String, Object> profile = city.profile("New", 0);
        profile.put("licences", PHARMACY);
        UUID store = UUID.fromString(chain.post("/v1/stores", profile).text("/id"));

        ApiResponse renamed = edit(city.operator(), store, 1, "name", "Renamed");

        assertThat(renamed.text("/confirmed")).isEqualTo("false");
        assertThat(renamed.text("/proposed/licences/0/number")).isEqualTo("made-up");
    }

    @Test
    void aChainsProposalSurvivesItsOtherEdits() {
        UUID store = city.store("Store", 0, profile -> profile.put("chainId", chainId));
        edit(chain, store, 1, "point", city.point(900));

        ApiResponse renamed = edit(chain, store, 2, "name", "Renamed");
        ApiResponse operators = edit(city.operator(), store, 3, "licences", PHARMACY);

        assertThat(renamed.text("/proposed/state")).isEqualTo("waiting");
        assertThat(renamed.text("/name")).isEqualTo("Renamed");
        assertThat(operators.text("/licences/0/licence")).isEqualTo("medicine");
        assertThat(operators.json().has("proposed")).isFalse();
    }

    @Test
    void theDatabaseRejectsAnUnconfirmedPlaceOrLicence() {
        UUID store = city.store("Store", 0);

        assertThatThrownBy(() -> jdbc.sql("UPDATE store SET latitude = latitude + 1 WHERE id = :id")
                        .param("id", store)
                        .update())
                .isInstanceOf(DataIntegrityViolationException.class);
        assertThatThrownBy(() -> jdbc.sql("UPDATE store SET licences = '[{}]', confirmed_by = NULL WHERE id = :id")
                        .param("id", store)
                        .update())
                .isInstanceOf(DataIntegrityViolationException.class);
    }

    @Test
    void aStoreProposesItsLicenceAndSellsOnceItIsConfirmed() {
        UUID store = city.store("Store", 0);
        sellsAspirin(store);

        ApiResponse proposed = propose(store, 1, PHARMACY);

        assertThat(proposed.text("/proposed/state")).isEqualTo("waiting");
        assertThat(proposed.json().path("licences").size()).isZero();
        assertThat(city.pos(store)
                        .get("/v1/stores")
                        .json()
                        .at("/items/0/waiting")
                        .asBoolean())
                .isTrue();
        Awaitility.await()
                .untilAsserted(() -> assertThat(reasonAgainstAspirin()).isEqualTo("licence_missing"));
        assertThat(propose(store, 1, PHARMACY).code()).isEqualTo("stale");

        review(store, 2, Map.of("decision", "refuse", "reason", "Unreadable"));
        assertThat(propose(store, 3, PHARMACY).text("/proposed/state")).isEqualTo("waiting");
        review(store, 4, Map.of("decision", "confirm"));

        Awaitility.await()
                .untilAsserted(() -> assertThat(reasonAgainstAspirin()).isEmpty());
    }

    @Test
    void proposingTheConfirmedLicencesWithdrawsTheProposalButNotAWaitingMove() {
        UUID store = city.store("Store", 0, profile -> profile.put("chainId", chainId));
        propose(store, 1, PHARMACY);

        assertThat(propose(store, 2, List.of()).json().has("proposed")).isFalse();

        edit(chain, store, 3, "address", "Elsewhere 9");
        assertThat(propose(store, 4, List.of()).text("/proposed/address")).isEqualTo("Elsewhere 9");
    }

    @Test
    void refusesMalformedProposalsAndTrust() {
        UUID store = city.store("Store", 0);
        ApiClient pos = city.pos(store).withHeader("If-Match", "\"1\"");
        String proposal = "/v1/stores/" + store + "/licence-proposal";
        String trust = "/v1/trusted-chains/" + chainId;
        Map<String, Object> huge = Map.of("licences", "x".repeat(100_000));

        assertThat(propose(store, 1, List.of(PHARMACY.getFirst(), PHARMACY.getFirst()))
                        .code())
                .isEqualTo("duplicate_entry");
        assertThat(propose(store, 1, List.of(Map.of("licence", "medicine"))).status())
                .isEqualTo(400);
        assertThat(pos.put(proposal, huge).status()).isEqualTo(413);
        assertThat(pos.put(proposal, new byte[] {1}, "text/plain").status()).isEqualTo(415);
        assertThat(city.operator().get("/v1/trusted-chains/none").status()).isEqualTo(400);
        assertThat(city.operator().put(trust, Map.of()).status()).isEqualTo(400);
        assertThat(city.operator().put(trust, huge).status()).isEqualTo(413);
        assertThat(city.operator().put(trust, new byte[] {1}, "text/plain").status())
                .isEqualTo(415);
    }

    @Test
    void aTrustedChainsStoreIsConfirmedAtOnceAndItsLicencesAreNot() {
        trust(true);
        Map<String, Object> profile = city.profile("New", 0);
        profile.put("licences", PHARMACY);

        ApiResponse registered = chain.post("/v1/stores", profile);
        UUID store = UUID.fromString(registered.text("/id"));
        sellsAspirin(store);

        assertThat(registered.json().path("confirmed").asBoolean()).isTrue();
        assertThat(registered.text("/proposed/licences/0/licence")).isEqualTo("medicine");
        Awaitility.await()
                .untilAsserted(() -> assertThat(reasonAgainstAspirin()).isEqualTo("licence_missing"));

        ApiResponse confirmed = review(store, registered.json().path("version").asInt(), Map.of("decision", "confirm"));
        ApiResponse moved = edit(chain, store, confirmed.json().path("version").asInt(), "address", "Elsewhere 9");

        assertThat(moved.text("/address")).isEqualTo("Street 1");
        assertThat(moved.text("/proposed/address")).isEqualTo("Elsewhere 9");
    }

    @Test
    void trustConfirmsWaitingStoresButNoRefusedOnesAndCanBeEnded() {
        UUID waiting = UUID.fromString(
                chain.post("/v1/stores", city.profile("Waiting", 0)).text("/id"));
        UUID refused = UUID.fromString(
                chain.post("/v1/stores", city.profile("Refused", 0)).text("/id"));
        review(refused, 1, Map.of("decision", "refuse", "reason", "No such shop"));

        trust(true);
        trust(true);

        assertThat(city.operator()
                        .get("/v1/trusted-chains/" + chainId)
                        .json()
                        .path("trusted")
                        .asBoolean())
                .isTrue();
        assertThat(isConfirmed(waiting)).isTrue();
        assertThat(isConfirmed(refused)).isFalse();
        ApiResponse moved = edit(chain, waiting, 2, "address", "Elsewhere 9");
        assertThat(moved.text("/address")).isEqualTo("Elsewhere 9");
        assertThat(moved.json().has("proposed")).isFalse();

        trust(false);

        assertThat(isConfirmed(waiting)).isTrue();
        assertThat(isConfirmed(UUID.fromString(
                        chain.post("/v1/stores", city.profile("Later", 0)).text("/id"))))
                .isFalse();
    }

    @Test
    void theStoreOfAConfirmedApplicationNeedsNoSecondConfirmation() {
        ApiResponse registered = api.as(Tokens.service()).post("/v1/stores", city.profile("Applicant", 0));

        assertThat(registered.json().path("confirmed").asBoolean()).isTrue();
    }

    private void trust(boolean trusted) {
        assertThat(city.operator()
                        .put("/v1/trusted-chains/" + chainId, Map.of("trusted", trusted))
                        .status())
                .isEqualTo(200);
    }

    private boolean isConfirmed(UUID store) {
        return city.pos(store).get("/v1/stores").json().at("/items/0/confirmed").asBoolean();
    }

    private ApiResponse propose(UUID store, int version, List<Map<String, Object>> licences) {
        return city.pos(store)
                .withHeader("If-Match", "\"" + version + "\"")
                .put("/v1/stores/" + store + "/licence-proposal", Map.of("licences", licences));
    }

    private ApiResponse edit(ApiClient editor, UUID store, int version, String field, Object value) {
        Map<String, Object> profile = city.profile("Store", 0);
        profile.put(field, value);
        return editor.withHeader("If-Match", "\"" + version + "\"").put("/v1/stores/" + store, profile);
    }

    private ApiResponse review(UUID store, int version, Map<String, Object> decision) {
        return city.operator()
                .withHeader("If-Match", "\"" + version + "\"")
                .post("/v1/stores/" + store + "/review", decision);
    }

    private void sellsAspirin(UUID store) {
        Map<String, Object> aspirin = new LinkedHashMap<>(StoreFixtures.item("Aspirin", 900, 9));
        aspirin.put("licence", "medicine");
        assertThat(city.pos(store)
                        .put("/v1/stores/" + store + "/items/aspirin", aspirin)
                        .status())
                .isEqualTo(200);
    }

    /// Returns why aspirin cannot be ordered; empty if it can.
    private String reasonAgainstAspirin() {
        return api.as(Tokens.service())
                .post(
                        "/v1/serviceability",
                        Map.of(
                                "fulfilment",
                                "delivery",
                                "destination",
                                city.point(0),
                                "lines",
                                List.of(Map.of("sku", "aspirin", "quantity", 1))))
                .json()
                .path("reason")
                .asString("");
    }
}
