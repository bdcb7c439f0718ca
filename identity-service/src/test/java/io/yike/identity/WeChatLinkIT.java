package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.identity.erasure.EraseResident;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Users link WeChat, and services find out how to reach the people of a party.
@SharedContext
class WeChatLinkIT {

    private static final String LINK = "/v1/me/wechat";

    @Autowired
    private ApiClient api;

    @Autowired
    private MutableClock clock;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private EraseResident eraseResident;

    @Autowired
    private TransactionTemplate transactions;

    @Test
    void linksOnceAndUnlinks() {
        ApiClient user = newUser();
        String url = user.post(LINK + "/authorization").text("/url");

        assertThat(OAuthClient.parameter(url, "redirect_uri")).endsWith("/wechat/");
        assertThat(complete(user, stateOf(url), "for-lin").text("/openid")).isEqualTo("lin");
        assertThat(complete(user, stateOf(url), "for-other").code()).isEqualTo("wechat_link_failed");
        assertThat(user.get(LINK).text("/openid")).isEqualTo("lin");
        assertThat(user.delete(LINK).status()).isEqualTo(204);
        assertThat(user.get(LINK).body()).isEqualTo("{\"available\":true}");
    }

    @Test
    void refusesAnotherUsersStateAnExpiredStateAndAnInvalidCode() {
        ApiClient user = newUser();
        ApiClient other = newUser();
        String state = start(user);
        start(other);

        assertThat(complete(other, state, "for-other").code()).isEqualTo("wechat_link_failed");
        clock.advance(Duration.ofMinutes(11));
        assertThat(complete(user, state, "for-lin").code()).isEqualTo("wechat_link_failed");
        assertThat(complete(user, start(user), "invalid").code()).isEqualTo("wechat_link_failed");
        assertThat(user.get(LINK).json().has("openid")).isFalse();
        assertThat(other.get(LINK).json().has("openid")).isFalse();
    }

    @Test
    void refusesACallerWhoIsNoUser() {
        ApiClient client = api.as(Tokens.service());

        assertThat(client.get(LINK).status()).isEqualTo(403);
        assertThat(client.delete(LINK).status()).isEqualTo(403);
        assertThat(client.post(LINK + "/authorization").status()).isEqualTo(403);
        assertThat(complete(client, "a", "b").status()).isEqualTo(403);
        assertThat(client.put("/v1/me/language", Map.of("language", "en")).status())
                .isEqualTo(403);
    }

    @Test
    void reachesTheCurrentEnabledUsersOfAStore() {
        IdentityFixtures identity = new IdentityFixtures(api);
        String store = IdentityFixtures.someParty("store");
        IdentityFixtures.User clerk = identity.user();
        IdentityFixtures.User disabled = identity.user();
        IdentityFixtures.User former = identity.user();
        identity.grant("user", clerk.id(), "store", store);
        identity.grant("user", disabled.id(), "store", store);
        identity.operator().delete("/v1/memberships/" + identity.grant("user", former.id(), "store", store));
        identity.operator().withHeader("If-Match", "\"1\"").put("/v1/users/" + disabled.id(), Map.of("disabled", true));
        ApiClient user = api.as(IdentityFixtures.self(clerk));
        assertThat(people(store).path(0).path("language").asString()).isEqualTo("zh");

        complete(user, start(user), "for-clerk");
        user.put("/v1/me/language", Map.of("language", "en"));

        assertThat(people(store))
                .containsExactly(JsonMapper.shared()
                        .<JsonNode>valueToTree(Map.of("userId", clerk.id(), "language", "en", "openid", "clerk")));
        assertThat(people(IdentityFixtures.someParty("store"))).isEmpty();
    }

    @Test
    void returnsWhenAUserWasLastLoggedOutEverywhere() {
        IdentityFixtures identity = new IdentityFixtures(api);
        String store = IdentityFixtures.someParty("store");
        IdentityFixtures.User clerk = identity.user();
        identity.grant("user", clerk.id(), "store", store);
        assertThat(people(store).path(0).has("loggedOutAt")).isFalse();
        Instant before = clock.instant().minusMillis(1);

        identity.operator().delete("/v1/users/" + clerk.id() + "/sign-ins");

        assertThat(Instant.parse(people(store).path(0).path("loggedOutAt").asString()))
                .isAfter(before);
    }

    @Test
    void exportsAndErasesTheLinkWithTheResident() {
        IdentityFixtures identity = new IdentityFixtures(api);
        IdentityFixtures.User resident = identity.user();
        UUID residentId = UUID.randomUUID();
        identity.grant("user", resident.id(), "resident", "resident:" + residentId);
        ApiClient user = api.as(IdentityFixtures.self(resident));
        complete(user, start(user), "for-erased-openid");
        assertThat(api.as(Tokens.service())
                        .get("/v1/residents/" + residentId + "/record")
                        .body())
                .contains("erased-openid");

        transactions.executeWithoutResult(_ -> eraseResident.erase(residentId, UUID.randomUUID()));

        assertThat(jdbc.sql("SELECT user_id FROM wechat_link")
                        .query(String.class)
                        .list())
                .doesNotContain(resident.id());
        assertThat(people("resident:" + residentId)).isEmpty();
    }

    static String stateOf(String url) {
        return OAuthClient.parameter(url.replace("#wechat_redirect", ""), "state");
    }

    private JsonNode people(String party) {
        return api.as(Tokens.service()).get("/v1/reach?party=" + party).json().path("people");
    }

    private ApiClient newUser() {
        return api.as(IdentityFixtures.self(new IdentityFixtures(api).user()));
    }

    private static String start(ApiClient user) {
        return stateOf(user.post(LINK + "/authorization").text("/url"));
    }

    private static ApiResponse complete(ApiClient user, String state, String code) {
        return user.put(LINK, Map.of("state", state, "code", code));
    }
}
