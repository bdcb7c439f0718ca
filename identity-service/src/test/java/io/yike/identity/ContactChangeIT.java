package io.yike.identity;

import static io.yike.identity.IdentityFixtures.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.identity.erasure.EraseResident;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

/// After a resident's phone number or email address changes, the old one gives no access.
@SharedContext
class ContactChangeIT {

    @Autowired
    private ApiClient api;

    private final String old = somePhone();
    private final String next = somePhone();

    private record Account(String userId, String residentId) {

        String contacts() {
            return "/v1/residents/" + residentId + "/contacts";
        }

        Caller caller() {
            return new Caller(
                    userId,
                    "pages",
                    Set.of(Role.RESIDENT),
                    Tokens.caller(Role.RESIDENT, "resident:" + residentId).parties());
        }
    }

    @Test
    void theOldNumberGivesNoAccessAndIsFreeAgain() {
        Account lin = signUp(old);
        IdentityFixtures.Client console = new IdentityFixtures(api).confidentialClient();
        OAuthClient phone = new OAuthClient(api.base());
        String refreshToken = phone.redeem(console.id(), console.secret(), phone.login(console.id(), old, PASSWORD))
                .body()
                .path("refresh_token")
                .asString();
        Map<String, Object> reset = code("password", old, "password", "that of the next holder");
        Map<String, Object> change = code("contact", next, "currentPassword", PASSWORD);

        assertThat(api.as(lin.caller()).put(lin.contacts(), change).status()).isEqualTo(204);

        assertThat(api.as(lin.caller()).put(lin.contacts(), change).status()).isEqualTo(204);
        assertThat(logsIn(next)).isTrue();
        assertThat(logsIn(old)).isFalse();
        assertThat(refreshToken).isNotEmpty();
        assertThat(phone.refresh(console.id(), console.secret(), refreshToken).status())
                .isEqualTo(400);
        assertThat(api.anonymous().post("/v1/password-resets", reset).code()).isEqualTo("code_ended");
        assertThat(signUp(old).residentId()).isNotEqualTo(lin.residentId());
    }

    @Test
    void auditLogsEachLookupOfAResident() {
        Account lin = signUp(old);
        String log = "/v1/resident-lookups?limit=2&residentId=" + lin.residentId();

        lookUp(old);
        ApiResponse profile = operator().get("/v1/residents/" + lin.residentId());
        operator().get("/v1/residents/" + lin.residentId());

        assertThat(profile.text("/userId")).isEqualTo(lin.userId());
        assertThat(profile.text("/maskedContacts/0")).endsWith(old.substring(old.length() - 4));
        assertThat(profile.body()).doesNotContain(old);
        ApiResponse newest = operator().get(log);
        ApiResponse oldest = operator().get(log + "&cursor=" + newest.text("/nextCursor"));
        assertThat(newest.json().findValuesAsString("kind")).containsExactly("record", "record");
        assertThat(oldest.json().findValuesAsString("kind")).containsExactly("phone");
        assertThat(oldest.text("/items/0/reader")).isEqualTo(Tokens.operator().subject());
        assertThat(api.as(Tokens.service())
                        .get("/v1/residents/" + lin.residentId() + "/record")
                        .json()
                        .path("lookupsByOperators"))
                .hasSize(3);
    }

    @Test
    void removingALostNumberUnlinksWeChat() {
        Account lin = signUp(old);
        ApiClient self = api.as(lin.caller());
        String state =
                WeChatLinkIT.stateOf(self.post("/v1/me/wechat/authorization").text("/url"));
        assertThat(self.put("/v1/me/wechat", Map.of("state", state, "code", "for-finder"))
                        .text("/openid"))
                .isEqualTo("finder");

        operator().delete(lin.contacts() + "?kind=phone");

        assertThat(api.as(Tokens.service())
                        .get("/v1/reach?party=resident:" + lin.residentId())
                        .body())
                .contains(lin.userId())
                .doesNotContain("finder");
    }

    @Test
    void needsThePasswordAndACodeForANumberThatIsFree() {
        Account lin = signUp(old);
        ApiClient self = api.as(lin.caller());
        signUp(next);

        assertThat(self.put(lin.contacts(), code("contact", somePhone(), "currentPassword", "a guess"))
                        .code())
                .isEqualTo("current_password_wrong");
        assertThat(self.put(lin.contacts(), code("contact", somePhone())).code())
                .isEqualTo("current_password_wrong");
        assertThat(self.put(lin.contacts(), code("sign_up", somePhone(), "currentPassword", PASSWORD))
                        .code())
                .isEqualTo("code_ended");
        assertThat(self.put(lin.contacts(), code("contact", next, "currentPassword", PASSWORD))
                        .code())
                .isEqualTo("contact_taken");
        assertThat(self.put(lin.contacts(), Map.of("code", "1")).status()).isEqualTo(400);
        assertThat(self.get("/v1/users/" + lin.userId()).text("/phone")).isEqualTo(old);
    }

    @Test
    void anEmailAddressIsAddedBesideTheNumberAndReplacedLikeIt() {
        Account lin = signUp(old);
        ApiClient self = api.as(lin.caller());
        String first = UUID.randomUUID() + "@example.org";
        String second = UUID.randomUUID() + "@example.org";

        self.put(lin.contacts(), code("contact", first, "currentPassword", PASSWORD));
        self.put(lin.contacts(), code("contact", second, "currentPassword", PASSWORD));

        ApiResponse user = self.get("/v1/users/" + lin.userId());
        assertThat(user.text("/phone")).isEqualTo(old);
        assertThat(user.text("/email")).isEqualTo(second);
        assertThat(logsIn(first)).isFalse();
        assertThat(operator().get("/v1/users/" + lin.userId()).body()).doesNotContain(second);
    }

    @Test
    void anOperatorRemovesALostNumberAndLaterAddsTheNewOne() {
        Account lin = signUp(old);
        operator()
                .withHeader("If-Match", "\"1\"")
                .put("/v1/users/" + lin.userId(), Map.of("username", old.substring(3), "disabled", false));
        String party = "resident:" + lin.residentId();
        operator().post("/v1/invitations", Map.of("role", "resident", "party", party));
        assertThat(lookUp(old.substring(3)).text("/userId")).isEqualTo(lin.userId());

        assertThat(operator().delete(lin.contacts() + "?kind=phone").status()).isEqualTo(204);

        assertThat(lookUp(old).status()).isEqualTo(404);
        assertThat(logsIn(old.substring(3))).isFalse();
        assertThat(operator().get("/v1/invitations?party=" + party).text("/items/0/state"))
                .isEqualTo("revoked");
        assertThat(operator().put(lin.contacts(), code("contact", next)).status())
                .isEqualTo(204);
        assertThat(logsIn(next)).isTrue();
    }

    @Test
    void theNextHolderOfANumberCannotGiveAMandateForAResidentWithoutALogin() {
        String residentId = mandate(someAgent(), old).text("/residentId");
        ApiClient agent = someAgent();
        String asked =
                agent.post("/v1/mandates", Map.of("contact", contact(old))).text("/mandateId");

        operator().put("/v1/residents/" + residentId + "/contacts", code("contact", next));

        assertThat(agent.get("/v1/mandates/" + asked).text("/state")).isEqualTo("ended");
        assertThat(signUp(old).residentId()).isNotEqualTo(residentId);
        assertThat(signUp(next).residentId()).isEqualTo(residentId);
    }

    @Test
    void rejectsUnknownResidentsAndKinds() {
        String unknownResident = "/v1/residents/" + UUID.randomUUID() + "/contacts";

        assertThat(operator().put(unknownResident, code("contact", next)).status())
                .isEqualTo(404);
        assertThat(operator().delete(unknownResident + "?kind=phone").status()).isEqualTo(404);
        assertThat(operator().delete(unknownResident + "?kind=fax").status()).isEqualTo(400);
        assertThat(lookUp("twelve").status()).isEqualTo(400);
    }

    @Test
    void theApiAndTheLoginReadANumberAlike() {
        String national = old.substring(3);
        Account lin = signUp("0086 " + national);
        String fullWidth = national.chars()
                .collect(
                        StringBuilder::new,
                        (text, digit) -> text.appendCodePoint(digit + 0xFEE0),
                        StringBuilder::append)
                .toString();

        for (String typed :
                List.of(old, "0086" + national, "86 " + national, fullWidth, "\u202d+86 " + national + "\u202c")) {
            assertThat(logsIn(typed)).as(typed).isTrue();
            assertThat(lookUp(typed).text("/userId")).as(typed).isEqualTo(lin.userId());
        }
        for (String impossible : List.of("+861380000001", "+8612345678901")) {
            assertThat(api.anonymous()
                            .post("/v1/codes", Map.of("purpose", "sign_up", "contact", contact(impossible)))
                            .status())
                    .isEqualTo(400);
        }
    }

    @Test
    void verifiesAResidentAtTheDeskWithoutMakingTheNumberAContact() {
        Account lin = signUp(old);
        String other = desk(signUp(somePhone()));

        assertThat(operator().put(desk(lin), Map.of("phone", next)).status()).isEqualTo(204);
        operator().put(desk(lin), Map.of("phone", next));

        assertThat(operator().put(desk(lin), Map.of()).status()).isEqualTo(400);
        assertThat(reach(lin).text("/deskIdentity")).isEqualTo(next);
        assertThat(reach(lin).text("/people/0/phone")).isEqualTo(old);
        assertThat(logsIn(next)).isFalse();
        assertThat(operator().get("/v1/residents/" + lin.residentId()).body())
                .contains("deskVerifiedAt")
                .doesNotContain(next);
        assertThat(operator().put(other, Map.of("phone", next)).code()).isEqualTo("contact_taken");
        assertThat(operator().put(other, Map.of("phone", old)).code()).isEqualTo("contact_taken");
        assertThat(operator().put(other, Map.of("phone", "12")).status()).isEqualTo(400);
        assertThat(operator()
                        .put("/v1/residents/" + UUID.randomUUID() + "/desk-verification", Map.of("phone", ""))
                        .status())
                .isEqualTo(404);

        operator().delete(desk(lin));
        operator().delete(desk(lin));

        assertThat(reach(lin).body()).doesNotContain("deskIdentity");
        assertThat(operator()
                        .get("/v1/resident-lookups?residentId=" + lin.residentId())
                        .json()
                        .findValuesAsString("kind"))
                .containsExactlyInAnyOrder("verification", "record", "withdrawal");
    }

    @Test
    void exportsAndErasesADeskVerification(
            @Autowired EraseResident erasure, @Autowired TransactionTemplate transaction) {
        Account lin = signUp(old);
        String export = "/v1/residents/" + lin.residentId() + "/record";
        operator().put(desk(lin), Map.of("phone", ""));
        assertThat(reach(lin).text("/deskIdentity")).isEqualTo("resident:" + lin.residentId());
        operator().put(desk(lin), Map.of("phone", next));
        assertThat(api.as(Tokens.service()).get(export).body()).contains(next);

        transaction.executeWithoutResult(_ -> erasure.erase(UUID.fromString(lin.residentId()), UUID.randomUUID()));

        assertThat(api.as(Tokens.service()).get(export).body()).doesNotContain(next);
    }

    private static String desk(Account account) {
        return "/v1/residents/" + account.residentId() + "/desk-verification";
    }

    private ApiResponse reach(Account account) {
        return api.as(Tokens.service()).get("/v1/reach?party=resident:" + account.residentId());
    }

    private ApiResponse mandate(ApiClient agent, String phone) {
        String id =
                agent.post("/v1/mandates", Map.of("contact", contact(phone))).text("/mandateId");
        return agent.post(
                "/v1/mandates/" + id + "/confirm", Map.of("code", SimulatedServices.codeSentTo(phone, "mandate")));
    }

    private boolean logsIn(String typed) {
        var response = new OAuthClient(api.base()).submitLogin(typed, PASSWORD);
        return !OAuthClient.location(response).contains("error");
    }

    private Account signUp(String phone) {
        ApiResponse created = api.anonymous().post("/v1/sign-ups", code("sign_up", phone, "password", PASSWORD));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        return new Account(created.text("/userId"), created.text("/residentId"));
    }

    private Map<String, Object> code(String purpose, String address, String field, String value) {
        Map<String, Object> body = new HashMap<>(code(purpose, address));
        body.put(field, value);
        return body;
    }

    private Map<String, Object> code(String purpose, String address) {
        String id = api.anonymous()
                .post("/v1/codes", Map.of("purpose", purpose, "contact", contact(address)))
                .text("/codeId");
        return Map.of("codeId", id, "code", SimulatedServices.code(id));
    }

    private ApiResponse lookUp(String typed) {
        return operator().post("/v1/resident-lookups", contact(typed));
    }

    private ApiClient operator() {
        return api.as(Tokens.operator());
    }

    private ApiClient someAgent() {
        String id = UUID.randomUUID().toString();
        return api.as(new Caller(id, id, Set.of(Role.AGENT), Set.of()));
    }

    private static Map<String, Object> contact(String address) {
        return Map.of(address.contains("@") ? "email" : "phone", address);
    }

    private static String somePhone() {
        return "+86199" + ThreadLocalRandom.current().nextInt(10_000_000, 100_000_000);
    }
}
