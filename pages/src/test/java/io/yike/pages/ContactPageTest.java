package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A resident or an operator changes the resident's phone number or email address.
class ContactPageTest extends PageTest {

    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();

    @BeforeEach
    void prepare() {
        platform.city.set(FakeCity.PORTO);
        platform.stubs.put("GET /v1/message-channels", _ -> Map.of("email", true, "sms", true));
        platform.stubs.put("POST /v1/codes", body -> note(body, Map.of("codeId", "5")));
        platform.stubs.put("PUT /v1/residents/1/contacts", body -> note(body, Map.of()));
    }

    @Test
    void aResidentConfirmsANewAddressWithTheCodeAndThePassword() {
        platform.party = "resident:1";
        platform.stubs.put(
                "GET /v1/users/resident",
                _ -> Map.of("username", "ana", "displayName", "Ana", "phone", "+351912345678"));
        platform.stubs.put("GET /v1/mandates", _ -> Map.of("items", List.of()));
        Page page = open("/resident/me/", 390);
        assertThat(page.getByText("+351912345678")).isVisible();
        check(page);

        press(page, "Add an email address");
        page.getByLabel("New email address").fill("ana@example.org");
        press(page, "Send code");
        page.getByLabel("Verification code").fill("482 913");
        page.getByLabel("Your password").fill("ends with a space ");
        check(page);
        press(page, "Confirm change");

        assertThat(page.getByLabel("Verification code")).isHidden();
        assertThat(sent.getFirst())
                .containsEntry("purpose", "contact")
                .containsEntry("contact", Map.of("email", "ana@example.org"));
        assertThat(sent.getLast())
                .isEqualTo(Map.of("codeId", "5", "code", "482913", "currentPassword", "ends with a space "));
    }

    @Test
    void anOperatorFindsTheResidentByTheOldNumber() {
        platform.party = "operator:1";
        platform.stubs.put("GET /v1/users", _ -> Map.of("items", List.of()));
        platform.stubs.put("GET /v1/invitations", _ -> Map.of("items", List.of()));
        platform.stubs.put(
                "POST /v1/resident-lookups", body -> note(body, Map.of("residentId", "1", "displayName", "Ana")));
        Page page = open("/city/?view=people", 1280);

        press(page, "Lost phone or new number");
        page.getByLabel("Old phone number or email address").fill("912 345 678");
        press(page, "Find resident");
        assertThat(page.getByLabel("Action")).isVisible();
        check(page);
        press(page, "Continue");
        page.getByLabel("New phone number").fill("912 000 001");
        press(page, "Send code");
        page.getByLabel("Verification code").fill("482913");
        press(page, "Confirm change");

        assertThat(page.getByLabel("Verification code")).isHidden();
        assertThat(sent).hasSize(3);
        assertThat(sent.getFirst()).isEqualTo(Map.of("phone", "+351912345678"));
        assertThat(sent.get(1)).containsEntry("contact", Map.of("phone", "+351912000001"));
        assertThat(sent.getLast())
                .containsAllEntriesOf(Map.of("codeId", "5", "code", "482913"))
                .containsEntry("currentPassword", null);
    }

    private Page open(String path, int width) {
        return browsers.open(platform.uri() + path, width, "en-GB");
    }

    private static void check(Page page) {
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    private Object note(Map<String, Object> body, Object response) {
        sent.add(body);
        return response;
    }
}
