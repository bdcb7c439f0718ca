package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Test;

/// The operator's list of people.
class PeoplePageTest extends PageTest {

    private static final String RESIDENT = "resident-01a2c09a-9a9e-7cb8-be0b-e8c000000001";

    @Test
    void namesPeopleWithoutGeneratedUserNamesAndFiltersByRole() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        var api = new FakeRecycling(platform);
        String keeper = "{'id': 'u3', 'username': 'rui', 'displayName': 'Rui Costa', 'roles': ['agent', 'keeper']}";
        api.lists(
                "/v1/users",
                "{'id': 'u1', 'username': '%s', 'maskedContact': '•••• 5678', 'roles': ['resident']}"
                        .formatted(RESIDENT),
                "{'id': 'u2', 'username': '%s', 'displayName': 'Anna Berg', 'roles': ['resident']}".formatted(RESIDENT),
                keeper);
        api.lists("/v1/users?limit=50&role=keeper", keeper);
        Page page = browsers.open(platform.uri() + "/city/?view=book&kind=people", 1440, "en-GB");

        assertThat(page.locator("tbody tr")).containsText(new String[] {"•••• 5678", "Anna Berg", "Keeper"});
        assertThat(page.locator("table")).not().containsText("resident-");
        assertThat(page.locator("table").evaluate("({ parentElement: box }) => box.scrollWidth - box.clientWidth"))
                .isEqualTo(0);

        page.getByLabel("Role").selectOption("keeper");

        assertThat(page.locator("tbody tr")).hasCount(1);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }
}
