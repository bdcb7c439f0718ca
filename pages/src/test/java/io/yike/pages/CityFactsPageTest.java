package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.Arrays;
import java.util.List;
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
                .contains("/en.js")
                .doesNotContain("/is.js");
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
        Page page = start(Map.of("languages", "en,is"), "is-IS");
        page.route(
                "**/0/is.js",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setContentType("text/javascript")
                        .setBody("export default { doors: { resident: { who: 'Heima' } } };")));

        page.reload();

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

    @Test
    void writesAndReadsEuros() {
        Page page = start(FakeCity.PORTO, "en");

        assertThat(money(page, 123_450, "EUR")).isEqualTo("€1,234.50");
        assertThat(toMinor(page, "1,50", "1.5", " 12 ", ",5", "0.29", "1.234,50", "1,234.50", "1 234", "１２．５"))
                .isEqualTo("150 150 1200 50 29 123450 123450 123400 1250");
        assertThat(toMinor(page, "", ".", "1.500", "-1", "1e3", "1,2,3", "1.234.50", "abc", "9".repeat(20)))
                .isEqualTo("? ? ? ? ? ? ? ? ?");
    }

    @Test
    void writesAndReadsCurrenciesWithOtherMinorUnits() {
        Page yen = start(FakeCity.KYOTO, "en");
        assertThat(money(yen, 1200, "JPY")).isEqualTo("¥1,200");
        assertThat(toMinor(yen, "500", "1,500", "500.00", "1.5")).isEqualTo("500 1500 500 ?");

        // Browsers write forints without decimals; ISO 4217, and so the API, counts hundredths.
        Page forint = start(Map.of("currency", "HUF", "languages", "en"), "en");
        assertThat(money(forint, 50_000, "HUF")).endsWith("500.00");

        assertThat(toMinor(start(Map.of("currency", "KWD"), "en"), "1.250")).isEqualTo("1250");
    }

    @Test
    void keepsYuanAsBeforeWithoutTheFacts() {
        for (String language : List.of("zh-CN", "en")) {
            assertThat(money(start(Map.of(), language), 1200, "CNY")).isEqualTo("¥12.00");
        }
    }

    @Test
    void writesTimesAndDistancesAsTheCountryDoes() {
        String script = """
                async () => {
                  const { formatClock, formatTime, localTime } = await import('/0/shared/i18n.js');
                  const { distance } = (await import('/0/courier/en.js')).default;
                  const at = '2026-12-24T20:39:00Z';
                  const clocks = ['00:05', '12:00', '24:00'].map(formatClock);
                  return [formatTime(at), localTime(at), ...clocks, distance(100), distance(2400)].join('|').normalize('NFKC');
                }""";

        assertThat(start(FakeCity.BALTIMORE, "en").evaluate(script))
                .isEqualTo("3:39 PM|15:39|12:05 AM|12:00 PM|12:00 AM|330 ft|1.5 mi");
        assertThat(start(Map.of("country", "GB", "zone", "Europe/London"), "en").evaluate(script))
                .isEqualTo("20:39|20:39|00:05|12:00|24:00|110 yd|1.5 mi");
        assertThat(start(FakeCity.PORTO, "en").evaluate(script))
                .isEqualTo("20:39|20:39|00:05|12:00|24:00|100 m|2.4 km");
    }

    @Test
    void writesPhonesAndLoadsAsTheCountryDoes() {
        String script = """
                async () => {
                  const { formatPhone } = await import('/0/shared/phone.js');
                  const { load } = (await import('/0/courier/en.js')).default;
                  return [...['+14105550100', '+351222000000'].map(formatPhone), load(2.5, false)].join('|');
                }""";

        assertThat(start(FakeCity.BALTIMORE, "en").evaluate(script)).isEqualTo("(410) 555-0100|+351222000000|5.5 lb");
        assertThat(start(FakeCity.PORTO, "en").evaluate(script)).isEqualTo("+14105550100|+351222000000|2.5 kg");
    }

    @Test
    void writesDatesAsTheLanguageDoes() {
        String script = """
                async () => {
                  const { formatDate, formatDay, formatLongDay } = await import('/0/shared/i18n.js');
                  return [formatDay, formatDate, formatLongDay].map(format => format('2027-01-17')).join('|');
                }""";

        assertThat(start(Map.of(), "en").evaluate(script)).isEqualTo("Sun 17 Jan|17 Jan|17 January 2027");
        assertThat(start(Map.of(), "zh-CN").evaluate(script)).isEqualTo("1 月 17 日 周日|1 月 17 日|2027 年 1 月 17 日");
        assertThat(start(FakeCity.BALTIMORE, "en").evaluate(script)).isEqualTo("Sun, Jan 17|Jan 17|January 17, 2027");
    }

    private static String money(Page page, int amount, String currency) {
        return (String) page.evaluate(
                "async price => (await import('/0/shared/i18n.js')).formatMoney(price)",
                Map.of("amount", amount, "currency", currency));
    }

    private static String toMinor(Page page, String... texts) {
        return (String) page.evaluate(
                "async texts => { const { toMinor } = await import('/0/shared/amounts.js');"
                        + " return texts.map(text => toMinor(text) ?? '?').join(' '); }",
                Arrays.asList(texts));
    }
}
