package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The operator's view of a day with hundreds of scheduled bins.
class CollectionDayPageTest extends PageTest {

    private FakeRecycling api;

    @BeforeEach
    void aDayWithABrokenGlassTruck() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        api = new FakeRecycling(platform);
        api.offers("{'points': true}");
        api.lists("/v1/crews", "{'crewId': 'c1', 'name': 'Glass 1'}");
        List<String> points = new ArrayList<>();
        List<String> due = new ArrayList<>();
        String bin =
                "{'binId': 'g%1$s', 'pointId': 'p%1$s', 'materialCode': 'glass', 'cause': '%2$s', 'state': '%3$s'%4$s}";
        due.add(bin.formatted(
                0,
                "scheduled",
                "on_route",
                ", 'lateSince': '2020-01-06', 'crewId': 'c1', 'visitAt': '2027-01-05T10:55:00Z'"));
        due.add(bin.formatted(1, "full", "later_today", ", 'fillPercent': 96, 'visitAt': '2027-01-05T13:10:00Z'"));
        due.add(bin.formatted(2, "requested", "unplanned", ", 'unplanned': 'no_crew'"));
        due.add(bin.formatted(3, "full", "later_today", ", 'retryAt': '2099-01-01T10:00:00Z'"));
        var random = new Random(1);
        for (int point = 0; point < 190; point++) {
            double east = random.nextDouble();
            String level = point == 189 ? "'state': 'known', 'fillPercent': 40" : "'state': 'unknown'";
            points.add(String.format(
                    Locale.ROOT, """
                    {'pointId': 'p%1$d', 'name': 'Ecoponto %1$d', 'place': {'lat': %2$f, 'lng': %3$f}, 'hours': [],
                     'bins': [{'binId': 'g%1$d', 'material': 'glass', 'materialCode': 'glass', %4$s}]}""", point, 41.14 + random.nextDouble(0.04), -8.69 + 0.13 * east, level));
            if (point > 3 && point < 189 && east < 0.6) {
                due.add(bin.formatted(point, "scheduled", east < 0.25 ? "emptied" : "later_today", ""));
            }
        }
        api.lists("/v1/recycling-points", points.toArray(String[]::new));
        api.lists(
                "/v1/collection-day/points",
                points.stream()
                        .map(point -> point.replaceFirst("(?s)'hours'.*", "'materialCodes': ['glass']}"))
                        .toArray(String[]::new));
        api.lists("/v1/collection-day/bins", due.toArray(String[]::new));
        api.stub("GET /v1/collection-day", """
                {'points': 579, 'emptiedGrams': 29000000, 'unplannedPickups': [], 'materials': [
                  {'materialCode': 'paper', 'material': 'paper', 'bins': 579, 'emptied': 104, 'onRoute': 45,
                   'laterToday': 146, 'unplanned': 0, 'crews': 6, 'crewsOnShift': 6, 'issues': [],
                   'lastVisitAt': '2027-01-05T14:20:00Z'},
                  {'materialCode': 'packaging', 'material': 'plastic', 'materialName': 'Packaging', 'bins': 579,
                   'emptied': 101, 'onRoute': 40, 'laterToday': 151, 'unplanned': 0, 'crews': 6, 'crewsOnShift': 6,
                   'issues': [], 'lastVisitAt': '2027-01-05T14:45:00Z'},
                  {'materialCode': 'glass', 'material': 'glass', 'bins': 579, 'emptied': 9, 'onRoute': 11,
                   'laterToday': 12, 'unplanned': 17, 'crews': 2, 'crewsOnShift': 1, 'lastVisitAt': '2027-01-05T14:30:00Z',
                   'issues': [{'reason': 'will_not_fit', 'bins': 17, 'workMinutes': 230}]}],
                 'nextDays': [
                  {'date': '2027-01-06', 'bins': 644, 'beyondCapacity': 0, 'isHoliday': false},
                  {'date': '2027-01-07', 'bins': 0, 'beyondCapacity': 0, 'isHoliday': true},
                  {'date': '2027-01-08', 'bins': 675, 'beyondCapacity': 32, 'isHoliday': false},
                  {'date': '2027-01-09', 'bins': 627, 'beyondCapacity': 0, 'isHoliday': false},
                  {'date': '2027-01-10', 'bins': 0, 'beyondCapacity': 0, 'isHoliday': false},
                  {'date': '2027-01-11', 'bins': 627, 'beyondCapacity': 0, 'isHoliday': false},
                  {'date': '2027-01-12', 'bins': 627, 'beyondCapacity': 0, 'isHoliday': false}]}""");
    }

    @Test
    void showsTheDayAndWhyABinHasNoVisit() {
        Page page = open("recycling", "en-GB");

        assertThat(page.locator(".totals b")).hasText(new String[] {"636", "214", "405", "17"});
        assertThat(page.locator(".day-materials")).containsText("6 crews · expected to finish at 14:20");
        assertThat(page.locator(".day-next")).containsText("About 32 bins will not fit on Friday.");
        assertThat(page.locator("tbody tr")).containsText(new String[] {
            "Glass 1 · 10:55", "Later today, about 13:10", "No crew is on shift", "Next attempt after", "Not due yet"
        });
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "collection-day", true);

        page.getByText("Show bins").click();
        assertThat(page.locator("tbody tr")).hasCount(1);
        assertThat(page.locator("tbody tr")).containsText("Ecoponto 2");
        screenshot(page, "collection-day-bins", true);
    }

    @Test
    void showsTheDayInChinese() {
        var city = new HashMap<>(FakeCity.PORTO);
        city.put("languages", "zh,en");
        platform.city.set(city);
        Page page = open("recycling", "zh-CN");

        assertThat(page.locator(".day-materials")).containsText("17 个回收箱今天来不及清运");
        assertThat(page.locator("tbody").first()).containsText("临时派单");
        screenshot(page, "collection-day-zh", true);
    }

    @Test
    void sendsACrewToAPoint() {
        api.stub("POST /v1/bins/g7/send-crew", "{}");
        Page page = open("recycling", "en-GB");

        page.getByText("Send a crew").click();
        page.locator("dialog select[name=pointId]").selectOption("p7");
        page.locator("dialog button.go").click();

        assertThat(page.getByText("The bins are due now")).isVisible();
    }

    @Test
    void needsAttentionHasARowForTheMaterialAndOneForAStuckSensor() {
        api.lists(
                "/v1/alarms", "{'alarmId': 'a', 'pointId': 'p1', 'binId': 'g1', 'material': 'glass', 'kind': 'stuck'}");
        api.stub("POST /v1/bins/g1/trust-sensor", "{}");
        Page page = open("stuck&kind=recycling", "en-GB");

        assertThat(page.locator(".stuck > li")).hasCount(2);
        assertThat(page.locator(".stuck > li").last()).containsText("17 bins will not fit today");
        screenshot(page, "collection-attention", true);
        page.getByText("Trust the sensor again").click();

        assertThat(page.getByText("The sensor counts again")).isVisible();
    }

    @Test
    void needsAttentionShowsAPickupAtOnceAndWhatTheCrewsReported() {
        api.stub("GET /v1/collection-day", """
                {'materials': [], 'unplannedPickups': [{'pickupId': 'k', 'why': 'no_time_left', 'raisedAt': '%1$s'}],
                 'crewsOffRoad': [{'crewId': 'c1', 'name': 'Glass 1', 'reason': 'Flat tyre', 'since': '%1$s',
                                   'loadedGrams': 687000}],
                 'problems': [{'stopId': 's', 'pointId': 'p1', 'crewId': 'c1', 'problem': 'damaged', 'materialCode': 'glass',
                               'reason': 'The lid is off', 'photoIds': [], 'reportedAt': '%1$s'}]}""".formatted(Instant.now()));
        api.stub("POST /v1/stops/s/close-problem", "{}");
        api.lists("/v1/materials", "{'code': 'glass', 'material': 'glass', 'gramsPerLitre': 300, 'bins': 1}");
        Page page = open("stuck&kind=recycling", "en-GB");

        assertThat(page.locator(".stuck > li"))
                .containsText(new String[] {"687 kg on board", "A pickup has no crew", "A bin is damaged"});
        assertThat(page.locator(".stuck > li .where").last()).containsText("Glass");
        screenshot(page, "collection-problems");
        page.getByText("See the report").click();
        assertThat(page.locator("dialog")).containsText("The lid is off");
        page.getByText("Mark as dealt with").click();

        assertThat(page.locator("dialog")).hasCount(0);
        api.received("POST /v1/stops/s/close-problem");
    }

    @Test
    void theServiceSearchesAndSortsTheListOfPoints() {
        List<String> queries = new CopyOnWriteArrayList<>();
        platform.handlers.put("GET /v1/recycling-points", request -> {
            queries.add(request.uri().getQuery());
            return FakeRecycling.json("{'items': [" + FakeRecycling.point() + "], 'nextCursor': 'more'}");
        });
        Page page = open("points&sort=-fill&show=full", "en-GB");

        page.locator("main [type=search]").fill("Praha");
        page.waitForCondition(() -> queries.stream()
                .anyMatch(query -> query.startsWith("q=Praha&order=fullest&reversed=false&level=nearly_full")));
        page.locator(".pager button").last().click();

        page.waitForCondition(() -> queries.getLast().endsWith("cursor=more"));
        assertThat(page.locator("tbody tr")).hasCount(1);
    }

    private Page open(String view, String language) {
        return browsers.open(platform.uri() + "/city/?view=" + view, 1280, language);
    }
}
