package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The console's gap map, from one number to a project and a printed page.
class GapMapPageTest extends PageTest {

    private static final String BOUNDS = "{'south': 41.14, 'west': -8.62, 'north': 41.16, 'east': -8.59}";
    private static final String POPULATION = """
            {'source': '%s', 'people': %s, 'districts': [],
             'map': {'bounds': %s, 'method': 'buildings', 'certainHomes': 307, 'possibleHomes': 5191,
                     'streetMetres': 23000, 'streetMetresWithoutBuildings': 6000}}""";
    private static final String STUDY = """
            {'studyId': 's1', 'category': 'pharmacy', 'minutes': 8, 'pace': 'usual', 'people': 38500,
             'reachedBefore': 27549, 'isPopulationEstimated': true, 'sites': [], 'spaces': 0,
             'curve': [{'count': 0, 'people': 27549}, {'count': 1, 'people': 32461}],
             'streetSites': [{'rank': 1, 'name': 'Rua dos Mercadores', 'point': {'lat': 41.143, 'lng': -8.614},
                              'people': 4912, 'cases': 0, 'walkBefore': 11.2, 'walkAfter': 4.8}]}""";

    /// Whether the map has this many markers, all inside it, and none overlaps another or a control.
    private static final String MARKERS_ARE_CLEAR = """
            count => {
              const boxes = query => [...document.querySelectorAll(query)].map(each => each.getBoundingClientRect());
              const [tags, [map]] = [boxes('.gap-tag'), boxes('yike-map')];
              const others = [...tags, ...boxes('.gap-filters, .gap-legend, .zoom')];
              const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
              return tags.length === count && tags.every(tag =>
                overlap(tag, map) && others.every(other => other === tag || !overlap(tag, other)));
            }""";

    private FakeRecycling api;

    @BeforeEach
    void logIn() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        api = new FakeRecycling(platform);
        api.stub("GET /v1/rulebook", """
                {'rules': {'categories': [{'code': 'pharmacy', 'tier': 'basic', 'minutes': 8, 'name': {'en': 'Pharmacy'}}]}}""");
        api.stub("GET /v1/population", POPULATION.formatted("estimate", 40_000, BOUNDS));
        api.stub("GET /v1/gap-summary", """
                {'category': 'pharmacy', 'minutes': 8, 'pace': 'usual', 'isPopulationEstimated': true, 'bounds': %s,
                 'people': {'near': 14000, 'within': 13549, 'beyond': 7000, 'far': 3951, 'unknown': 1500},
                 'categories': [{'category': 'pharmacy', 'minutes': 8, 'outlets': 19, 'outOfReach': 10951}],
                 'gaps': [{'rank': 1, 'name': 'São Domingos', 'point': {'lat': 41.1425, 'lng': -8.6155}, 'people': 4123,
                           'minutes': 11, 'outline': [41141000, -8617000, 3000, 0, 0, 3000]}]}""".formatted(BOUNDS));
        api.stub("GET /v1/homes", """
                {'homes': [{'shape': 'building', 'band': 'far', 'outline': [41142000, -8616000, 900, 0, 0, 900]}]}""");
        api.stub("POST /v1/site-studies", STUDY);
    }

    @Test
    void leadsFromOneNumberToAProjectAtAPointOnAStreet() {
        api.stub("GET /v1/population", POPULATION.formatted("none", 0, BOUNDS));
        platform.stubs.put("POST /v1/population-estimates", body -> {
            api.stub("GET /v1/population", POPULATION.formatted("estimate", 40_000, BOUNDS));
            assertThat(body.toString()).contains("40000");
            return json("{'people': 40000, 'homes': 5498, 'method': 'buildings', 'outletsAdded': 0}");
        });
        api.stub("POST /v1/projects", "{'projectId': 'p1'}");
        api.stub("POST /v1/projects/p1/steps", "{'projectId': 'p1'}");
        Page page = open(1366);

        page.getByLabel("Population").fill("40.5");
        button(page, "Show the gaps").click();
        assertThat(page.locator("#people-hint")).containsText("Enter a whole number");
        page.getByLabel("Population").fill("40,000");
        assertThat(page.locator("#people-hint")).containsText("about 7 people in each building");
        assertThat(Browsers.obstacles(page)).isEmpty();
        button(page, "Show the gaps").click();

        assertThat(page.locator(".gap-headline"))
                .hasText("11,000 peopleEstimate have no pharmacy within an 8-minute walk.");
        assertThat(page.locator(".gap-row")).containsText("4,100");
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.getByText("Find sites for new outlets").click();

        assertThat(page.locator(".gap-sites")).containsText("Near Rua dos Mercadores+4,900 people");
        assertThat(page.locator(".gap-panel")).containsText("Only 1 site helps.");
        assertThat(page.locator(".gap-panel")).containsText("points on streets, not vacant spaces");
        assertThat(page.locator("output")).hasText("3 outlets");
        screenshot(page, "gap-study");
        assertThat(Browsers.obstacles(page)).isEmpty();
        button(page, "Start project").click();
        page.getByLabel("Owner").fill("Health office");
        button(page, "Start the project").click();

        assertThat(api.received("POST /v1/projects").path("title").asString())
                .isEqualTo("Pharmacy, Rua dos Mercadores");
    }

    @Test
    void findsASiteForOneGapByKeyboardOnAPhone() {
        Page page = open(390);

        button(page, "Category").press("Enter");
        assertThat(page.locator(".gap-menu")).containsText("11,000");
        page.keyboard().press("Escape");
        assertThat(button(page, "Category")).isFocused();
        button(page, "1: São Domingos, 4,100 people").press("Enter");
        assertThat(page.locator(".gap-panel")).isFocused();
        assertThat(page.locator(".gap-panel h2")).hasText("São Domingos");
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.getByText("Find a site for this gap").press("Enter");

        var question = api.received("POST /v1/site-studies");
        assertThat(question.path("gap")).isEqualTo(json("{'lat': 41.1425, 'lng': -8.6155}"));
        assertThat(question.path("count").asInt()).isEqualTo(1);
        assertThat(page.locator(".gap-sites")).containsText("Their walk: 11 → 5 min");
        screenshot(page, "gap-study-phone");
    }

    @Test
    void repeatsAFailedStudyOnRequestAndPrintsItOnOneSheet() {
        platform.stubs.put("POST /v1/site-studies", _ -> Reply.problem(422, "people_unknown"));
        Page page = open(1366);
        page.getByText("Where to open").click();
        assertThat(page.locator(".gap-panel [role=alert]")).isVisible();
        api.stub("POST /v1/site-studies", STUDY);
        button(page, "Suggest sites").click();
        assertThat(page.locator(".gap-sites")).isVisible();

        page.getByText("Print or save one page").click();

        assertThat(page.locator(".gap-sheet li")).containsText(new String[] {"São Domingos", "Rua dos Mercadores"});
        assertThat(page.locator(".gap-sheet footer")).containsText("Estimated from the map’s homes");
        assertThat(Browsers.obstacles(page)).isEmpty();
        String pdf = new String(page.pdf(new Page.PdfOptions().setFormat("Letter")), StandardCharsets.ISO_8859_1);
        assertThat(Pattern.compile("/Type /Page\\b").matcher(pdf).results()).hasSize(1);
    }

    @Test
    void aStudyForShortWalksShowsTheAverageWalkAndTheWholeCategory() {
        api.stub("GET /v1/rulebook", """
                {'rules': {'categories': [{'code': 'pharmacy', 'tier': 'basic', 'minutes': 8,
                                           'name': {'en': 'Pharmacy or medicine counter'}}]}}""");
        api.stub(
                "POST /v1/site-studies",
                STUDY.replace("'spaces': 0", "'spaces': 0, 'aim': 'walk', 'walkBefore': 12.4, 'walkAfter': 10.1"));
        Page page = open(1366);

        page.getByText("Where to open").click();

        assertThat(page.locator(".gap-headline strong")).hasText("12.4 → 10.1 min");
        for (int width : new int[] {1366, 1024, 600}) {
            page.setViewportSize(width, 768);
            assertThat(button(page, "With 1 more")).isVisible();
            assertThat(page.locator(".gap-kind > span:not(.sr)")
                            .evaluate("name => name.scrollWidth - name.clientWidth"))
                    .isEqualTo(0);
            screenshot(page, "gap-study-" + width);
        }
    }

    @Test
    void theHeadlineWarnsOfThinDataAndOfManyPeopleLeftOut() {
        api.stub("GET /v1/gap-summary", """
                {'category': 'pharmacy', 'minutes': 8, 'pace': 'usual', 'bounds': %s,
                 'people': {'near': 0, 'within': 1000, 'beyond': 5000, 'far': 20000, 'unknown': 14000},
                 'categories': [{'category': 'pharmacy', 'minutes': 8, 'outlets': 2, 'isThin': true}]}""".formatted(BOUNDS));
        Page page = open(390);

        assertThat(page.locator(".gap-panel > :first-child"))
                .containsText("The data is thin. Only 2 outlets are known for 40,000 people");
        assertThat(page.locator(".gap-unknown")).containsText("14,000 people (35 %)");
        assertThat(page.getByText("Import the register")).hasAttribute("href", Pattern.compile("tab=register"));
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.getByText("Print or save one page").click();

        assertThat(page.locator(".gap-sheet")).containsText("The data is thin.");
        assertThat(page.locator(".gap-sheet")).containsText("14,000 people (35 %)");
    }

    @Test
    void sitesOfOneStreetHaveDistinctNamesAndMarkersThatNothingCovers() {
        api.stub("POST /v1/site-studies", STUDY.replace("'streetSites': [", """
                'streetSites': [
                 {'rank': 2, 'name': 'Rua Nova', 'point': {'lat': 41.16, 'lng': -8.6155}, 'people': 900},
                 {'rank': 3, 'name': 'Rua Nova', 'point': {'lat': 41.1429, 'lng': -8.6141}, 'people': 800},"""));
        Page page = open(390);

        page.getByText("Where to open").click();

        assertThat(page.locator(".gap-sites li"))
                .containsText(new String[] {"Near Rua Nova (north)", "Near Rua Nova (south)"});
        assertThat(button(page, "B +900 people: Rua Nova (north)")).isVisible();
        page.waitForFunction(MARKERS_ARE_CLEAR, 3);
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.getByText("Print or save one page").click();
        page.waitForFunction(MARKERS_ARE_CLEAR, 4);
    }

    @Test
    void aCirclesPublicPageSaysThatItsGradeIsAnEstimate() {
        String circle = """
                {'circleId': 'ribeira', 'name': {'zh': 'Ribeira', 'en': 'Ribeira'}, 'point': {'lat': 41.14, 'lng': -8.61},
                 'people': 12345, 'grade': 'basic', 'isPopulationEstimated': true, 'version': 1,
                 'versions': [{'version': 1, 'grade': 'basic', 'isPopulationEstimated': true}]}""";
        api.lists("/v1/circles", circle);
        api.stub("GET /v1/circles/ribeira", circle);

        Page page = browsers.open(platform.uri() + "/circle/", 390, "en-GB");

        assertThat(page.locator("h2:has(.estimate)")).containsText("Grade: basic Estimate");
        assertThat(page.locator("dd:has(.estimate)")).hasText("12,000 Estimate");
        assertThat(page.locator(".versions .estimate")).hasCount(1);
    }

    private Page open(int width) {
        return browsers.open(platform.uri() + "/city/?view=missing", width, "en-GB");
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }
}
