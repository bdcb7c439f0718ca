package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// How the city's name, languages and currency reach a page.
class CityFactsPageTest extends PageTest {

    private static final String HEADING = "Choose your role";

    private Page start(Map<String, String> city, String language) {
        platform.city.set(city);
        platform.login = FakePlatform.Login.OUT;
        return browsers.open(platform.uri() + "/?staff", 390, language);
    }

    @Test
    void showsTheNameAndFallsBackToEnglishWithoutATranslation() {
        Page page = start(Map.of("name", "Reykjavík", "languages", "is,zh,en"), "fr-FR");

        assertThat(page.getByText(HEADING)).isVisible();
        assertThat(page.locator("h1")).containsText("Reykjavík");
        assertThat(page).hasTitle("Reykjavík · Yike");
        assertThat(page.locator("header button[lang]")).hasText(new String[] {"中文"});
        assertThat((String) page.evaluate("performance.getEntriesByType('resource').map(file => file.name).join()"))
                .contains("/bundle-en.js")
                .doesNotContain("is.js");
        assertThat(Browsers.obstacles(page)).isEmpty();

        press(page, "中文");
        assertThat(page).hasTitle("Reykjavík · 一刻");
        assertThat(page.locator("header button[lang]")).hasText(new String[] {"English"});
    }

    @Test
    void offersNoSwitchInACityWithOneLanguage() {
        Page page = start(Map.of("languages", "en"), "zh-CN");

        assertThat(page.getByText(HEADING)).isVisible();
        assertThat(page.locator("header button[lang]")).hasCount(0);
    }

    @Test
    void fillsTheGapsOfATranslationWithEnglish() {
        platform.city.translations = Set.of("en", "is");
        platform.pages = new ServedPages(Map.of("is", Map.of("web.doors.resident.who", "Heima")));
        Page page = start(Map.of("languages", "en,is"), "is-IS");

        assertThat(page.locator(".doors a").first()).containsText("HeimaShop, borrow");
        assertThat(page.getByText(HEADING)).isVisible();
    }

    @Test
    void waitsForTheFactsOnlyOnceAndFollowsAChange() {
        Page page = start(FakeCity.PORTO, "en");
        assertThat(page.locator("h1")).containsText("Porto");

        // This request never gets a response.
        page.route("**/city.json", _ -> {});
        page.reload();
        assertThat(page.locator("h1")).containsText("Porto");

        page.unrouteAll();
        platform.city.set(FakeCity.KYOTO);
        page.navigate(platform.uri() + "/?staff");
        assertThat(page.locator("h1")).containsText("Kyoto");
    }
}
