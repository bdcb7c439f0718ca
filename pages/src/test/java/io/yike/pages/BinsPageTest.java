package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Materials, bins and their schedules in the console, the resident's app and the crew's app.
class BinsPageTest extends PageTest {

    private static final String GREEN = "'material': 'glass', 'materialCode': 'green', 'materialName': 'Vidro verde',"
            + " 'materialSecondName': 'Green glass'";

    private final LocalDate today = LocalDate.now(ZoneId.of("Europe/Lisbon"));
    private final String point = """
            {'pointId': 'gate', 'name': 'Praça da Batalha', 'place': {'lat': 41.145, 'lng': -8.606}, 'hours': [],
             'registeredAt': '2026-12-01T08:00:00Z', 'streams': [], 'bins': [
              {'binId': 'paper', 'material': 'paper', 'materialCode': 'paper', 'volumeLitres': 2500, 'state': 'known',
               'fillPercent': 42, 'hasDevice': true, 'lastReportedAt': '%2$s', 'lastEmptiedAt': '2026-12-30T09:10:00Z',
               'visitWeekdays': ['mon', 'wed', 'fri'], 'nextVisit': '%3$s', 'causes': []},
              {'binId': 'first', %1$s, 'volumeLitres': 1500, 'state': 'unknown', 'hasDevice': true,
               'sensorIgnoredUntil': '%2$s', 'causes': ['requested']},
              {'binId': 'second', %1$s, 'volumeLitres': 1500, 'state': 'unknown', 'opensByCode': true,
               'schedule': {'weekdays': ['tue']}, 'nextVisit': '%4$s', 'causes': ['scheduled']},
              {'binId': 'rest', 'material': 'residual', 'materialCode': 'residual', 'volumeLitres': 1100,
               'state': 'unknown'}]}""".formatted(GREEN, Instant.now(), today.plusDays(2), today.minusDays(2));

    private FakeRecycling api;

    @BeforeEach
    void setUp() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        api = new FakeRecycling(platform);
        api.lists(
                "/v1/materials",
                "{'code': 'paper', 'material': 'paper', 'gramsPerLitre': 60, 'bins': 579, 'schedule': {'timesAWeek': 3}}",
                "{'code': 'plastic', 'material': 'plastic', 'gramsPerLitre': 60, 'bins': 0}",
                "{'code': 'glass', 'material': 'glass', 'gramsPerLitre': 300, 'bins': 0}",
                "{'code': 'green', 'material': 'glass', 'name': 'Vidro verde', 'secondName': 'Green glass',"
                        + " 'gramsPerLitre': 300, 'bins': 1158}",
                "{'code': 'residual', 'material': 'residual', 'gramsPerLitre': 120, 'bins': 1}");
        api.stub("GET /v1/recycling-points/gate", point);
        api.lists("/v1/recycling-points", point);
    }

    @Test
    void aLinkOpensAMaterialsScheduleAndANewMaterialGetsAFreeCode() {
        api.stub("PUT /v1/materials/green", "{}");
        api.stub("PUT /v1/materials/glass_2", "{}");
        Page page = open("/city/?view=recycling&section=materials&id=green", 1280, "en-GB");
        select(page, "schedule").selectOption("On fixed weekdays");
        save(page);
        assertThat(page.locator("dialog .wrong")).containsText("Select at least one day");
        field(page, "Thu").check();
        look(page, "material-form-en");
        save(page);
        assertThat(api.received("PUT /v1/materials/green")).isEqualTo(json("""
                {'material': 'glass', 'name': 'Vidro verde', 'secondName': 'Green glass', 'gramsPerLitre': 300,
                 'schedule': {'weekdays': ['thu']}}"""));
        assertThat(page.locator("dialog")).hasCount(0);
        look(page, "materials-en");

        press(page, "New material");
        page.locator("dialog [name=name]").fill("棕色玻璃");
        select(page, "material").selectOption("Glass");
        select(page, "schedule").selectOption("Every 2 weeks");
        save(page);

        assertThat(api.received("PUT /v1/materials/glass_2").path("schedule")).isEqualTo(json("{'everyWeeks': 2}"));
    }

    @Test
    void aPointsPageSendsACrewTrustsASensorAndChangesBins() {
        for (String request : new String[] {
            "POST /v1/bins/second/send-crew",
            "POST /v1/bins/first/withdraw-request",
            "POST /v1/bins/first/trust-sensor",
            "PUT /v1/bins/second",
            "DELETE /v1/bins/rest",
            "POST /v1/recycling-points/gate/bins"
        }) {
            api.stub(request, point);
        }
        Page page = open("/city/?view=points&id=gate", 1440, "en-GB");
        assertThat(page.locator("tbody tr").first()).containsText("3 times a weekMon, Wed, Fri");
        assertThat(page.locator("tbody tr").nth(2)).containsText("Due since");
        look(page, "point-en");

        press(page, "Send a crew");
        field(page, "Green glass 2").check();
        look(page, "send-en");
        save(page);
        platform.waitFor("POST /v1/bins/second/send-crew");
        press(page, "Withdraw: Green glass 1");
        platform.waitFor("POST /v1/bins/first/withdraw-request");
        press(page, "Trust the sensor again");
        platform.waitFor("POST /v1/bins/first/trust-sensor");

        press(page, "Edit: Green glass 2");
        select(page, "schedule").selectOption("As its material");
        save(page);
        assertThat(api.received("PUT /v1/bins/second"))
                .isEqualTo(json("{'materialCode': 'green', 'volumeLitres': 1500, 'schedule': null}"));
        press(page, "Add a bin");
        select(page, "materialCode").selectOption("Paper");
        save(page);
        assertThat(api.received("POST /v1/recycling-points/gate/bins"))
                .isEqualTo(json("{'materialCode': 'paper', 'volumeLitres': 1100}"));
        press(page, "Edit: Residual waste");
        press(page, "Remove");
        assertThat(page.locator("dialog")).containsText("Its schedule ends");
        save(page);
        platform.waitFor("DELETE /v1/bins/rest");
    }

    @Test
    void aNewPointNeedsAVolumeAndACrewCanTakeOneMaterialOfAFamily() {
        api.stub("POST /v1/recycling-points", point);
        api.stub("POST /v1/crews", "{}");
        api.lists("/v1/plants", "{'plantId': 'north', 'name': 'Ecocentro', 'place': {'lat': 41.16, 'lng': -8.63}}");
        Page page = open("/city/?view=points&id=new", 1280, "en-GB");
        page.locator("[name=name]").fill("Praça");
        page.getByLabel("Latitude").fill("41.15");
        page.getByLabel("Longitude").fill("-8.61");
        press(page, "Add it");
        assertThat(page.locator("form .wrong")).containsText("at least one bin");
        page.getByLabel("Green glass (litres)").fill("2500");
        look(page, "new-point-en");
        press(page, "Add it");
        assertThat(api.received("POST /v1/recycling-points").path("bins"))
                .isEqualTo(json("[{'materialCode': 'green', 'volumeLitres': 2500}]"));

        page.navigate(platform.uri() + "/city/?view=recycling&section=crews");
        press(page, "New crew");
        page.locator("dialog [name=name]").fill("Vidro 1");
        field(page, "Sun").uncheck();
        field(page, "Paper").check();
        field(page, "Green glass").check();
        look(page, "crew-form-en");
        save(page);

        assertThat(api.received("POST /v1/crews").path("materials")).isEqualTo(json("['paper', 'glass']"));
        assertThat(api.received("POST /v1/crews").path("materialCodes")).isEqualTo(json("['green']"));
        assertThat(api.received("POST /v1/crews").path("weekdays")).hasSize(6);
    }

    @Test
    void aSensorsBinIsFoundByTheServicesSearch() {
        platform.handlers.put("GET /v1/recycling-points", request -> {
            int number = request.uri().getQuery().contains("q=317") ? 317 : 1;
            String found = point.replace("'gate'", "'p" + number + "'")
                    .replace("Praça da Batalha", "Ecoponto " + number)
                    .replace("'hasDevice': true", "'hasDevice': false");
            return json("{'items': [" + found + "], 'nextCursor': 'more'}");
        });
        String network = """
                {'networkId': 'lora', 'name': 'LoRa', 'preset': 'chirpstack',
                 'mapping': {'deviceId': '/id', 'fillPercent': '/fill'},
                 'unknownDevices': [{'externalId': 'a1', 'messageCount': 2, 'lastMessageAt': '2026-12-01T08:00:00Z'}]}""";
        api.lists("/v1/sensor-networks", network);
        api.stub("GET /v1/sensor-networks/lora", network);
        api.lists("/v1/recycling-points/p317/devices");
        api.stub("POST /v1/recycling-points/p317/devices", "{}");
        Page page = open("/city/?view=recycling&section=sensors&id=lora", 1280, "en-GB");

        press(page, "Connect: a1");
        assertThat(select(page, "bin")).hasValue("");
        page.locator("dialog [type=search]").fill("317");
        look(page, "connect-en");
        press(page, "Ecoponto 317: Green glass 2");
        save(page);

        assertThat(api.received("POST /v1/recycling-points/p317/devices")
                        .path("binId")
                        .asString())
                .isEqualTo("second");
    }

    @Test
    void aResidentSeesTheCitysMaterialsAndGetsACodeForTheBinWithALock() {
        platform.party = "resident:1";
        api.offers("{'points': true, 'dropOffs': true}");
        api.stub("POST /v1/drop-offs", "{}");
        Page page = open("/resident/away/#/point/gate/paper", 390, "en-GB");
        assertThat(page.locator(".bins b")).hasText(new String[] {"Paper", "Green glass", "Residual waste"});
        assertThat(page.getByText("Next emptying")).isVisible();
        look(page, "resident-en");

        page.locator(".bins").getByText("Green glass").click();
        press(page, "Get a bin code");

        assertThat(api.received("POST /v1/drop-offs"))
                .isEqualTo(json("{'pointId': 'gate', 'material': 'glass', 'binId': 'second'}"));
    }

    @Test
    void aCrewReportsAPointsJobsOnOneCardWithEstimatesUnlessItChangesThem() {
        Page page = openCrewApp("planned", "en-GB");
        assertThat(page.locator(".stop")).containsText("Paper, Green glass × 2");
        assertThat(page.locator(".later li")).hasCount(2);
        look(page, "crew-route-en");
        press(page, "I have arrived");
        assertThat(page.getByLabel("Paper: weight")).hasValue("105");

        page.getByLabel("Green glass × 2: weight").fill("700");
        look(page, "crew-stop-en");
        press(page, "All collected");

        assertThat(api.received("POST /v1/stops/one/finish")
                        .path("weightEstimated")
                        .asBoolean())
                .isTrue();
        assertThat(api.received("POST /v1/stops/two/finish").path("weightGrams").asInt())
                .isEqualTo(700_000);
        assertThat(api.received("POST /v1/stops/two/finish").has("weightEstimated"))
                .isFalse();
        assertThat(platform.requests)
                .containsSubsequence(
                        "POST /v1/stops/one/finish", "POST /v1/stops/two/arrive", "POST /v1/stops/two/finish");
    }

    @Test
    void aProblemWithTheSecondMaterialLeavesTheFirstCollected() {
        Page page = openCrewApp("arrived", "en-GB");
        press(page, "Report a problem");
        assertThat(page.getByText("Problem with: Paper")).isVisible();
        look(page, "crew-problem-en");
        page.context().setOffline(true);

        press(page, "Collected. The problem is with the next bin");

        assertThat(page.locator(".stop .grow > b")).hasText("Green glass × 2");
        assertThat(page.getByText("Wrong waste inside")).isVisible();
        page.context().setOffline(false);
        assertThat(api.received("POST /v1/stops/one/finish").path("outcome").asString())
                .isEqualTo("collected");
    }

    @Test
    void aCrewAtTheEndOfALoadSeesThatMoreStopsFollow() {
        FakeCrew.logIn(platform);
        api.stub(
                "GET /v1/crews/" + FakeCrew.ID + "/route",
                "{'load': {'kilograms': 7900, 'litres': 9000}, 'stops': [], 'laterStops': 26}");

        Page page = open("/crew/", 390, "en-GB");

        assertThat(page.locator(".empty")).containsText("Time to unload");
        assertThat(page.locator(".empty")).containsText("about 26 more stops");
        look(page, "crew-unload-en");
    }

    @Test
    void theListOfPointsShowsTheNextVisitOfAPointWithoutSensors() {
        api.lists(
                "/v1/recycling-points",
                point.replace("'hasDevice': true", "'hasDevice': false").replace("'known'", "'unknown'"));

        Page page = open("/city/?view=points", 1280, "en-GB");

        assertThat(page.locator("tbody tr")).containsText("No sensor");
        assertThat(page.locator("tbody tr"))
                .containsText(String.valueOf(today.minusDays(2).getDayOfMonth()));
        assertThat(page.locator("tbody tr")).not().containsText("No schedule");
        look(page, "points-en");
    }

    @Test
    void aBuildingsOwnPointIsShownOnlyByItsLink() {
        api.lists("/v1/recycling-points", point);
        api.stub(
                "GET /v1/recycling-points/yard",
                point.replace("'gate'", "'yard', 'residentsOnly': true").replace("Praça da Batalha", "Pátio"));
        platform.party = "resident:1";
        api.offers("{'points': true, 'dropOffs': true}");

        assertThat(open("/resident/away/#/point/yard", 390, "en-GB").locator(".mapcard h2"))
                .hasText("Pátio");
    }

    @Test
    void theScreensFitAPhoneInChinese() {
        platform.city.set(Map.of());
        Page page = open("/city/?view=points&id=gate", 390, "zh-CN");
        assertThat(page.getByText("已人工派车")).isVisible();
        look(page, "point-zh");
        page.navigate(platform.uri() + "/city/?view=recycling&section=materials");
        assertThat(page.getByText("每周 3 次")).isVisible();
        look(page, "materials-zh");
        platform.party = "resident:1";
        api.offers("{'points': true, 'dropOffs': true}");
        page = open("/resident/away/#/point/gate/paper", 390, "zh-CN");
        assertThat(page.getByText("下次清运")).isVisible();
        look(page, "resident-zh");
        page = openCrewApp("arrived", "zh-CN");
        assertThat(page.getByText("这是估算值")).hasCount(2);
        look(page, "crew-stop-zh");
    }

    private Page openCrewApp(String state, String locale) {
        FakeCrew.logIn(platform);
        String stop = """
                {'stopId': '%1$s', 'jobId': '%1$s', 'pointId': '%2$s', 'name': 'Ecoponto %2$s', 'state': '%3$s',
                 'place': {'lat': %4$s, 'lng': -8.606}, 'plannedAt': '%5$s', 'expectedGrams': %6$s, 'bins': [%7$s]}""";
        String paper = "{'material': 'paper', 'cause': 'scheduled'}";
        String green = "{" + GREEN + ", 'cause': 'full'}";
        Instant soon = Instant.now().plusSeconds(300);
        api.stub(
                "GET /v1/crews/" + FakeCrew.ID + "/route",
                "{'origin': {'lat': 41.14, 'lng': -8.61}, 'stops': [%s, %s, %s]}"
                        .formatted(
                                stop.formatted("one", "a", state, 41.145, soon, 105_000, paper),
                                stop.formatted("two", "a", "planned", 41.145, soon, 630_000, green + "," + green),
                                stop.formatted("three", "b", "planned", 41.15, soon, 105_000, paper)));
        for (String step : new String[] {"one/arrive", "one/finish", "two/arrive", "two/finish"}) {
            api.stub("POST /v1/stops/" + step, "{}");
        }
        return open("/crew/", 390, locale);
    }

    private Page open(String path, int width, String locale) {
        return browsers.open(platform.uri() + path, width, locale);
    }

    private static Locator field(Page page, String label) {
        return page.locator("dialog").getByLabel(label, new Locator.GetByLabelOptions().setExact(true));
    }

    private static Locator select(Page page, String name) {
        return page.locator("dialog select[name=" + name + "]");
    }

    private static void save(Page page) {
        page.locator("dialog form > button.big").click();
    }

    private static void look(Page page, String name) {
        // Contrast is measured wrongly while a dialog or a toast fades in.
        page.waitForFunction("() => document.getAnimations().every(each => each.animationName !== 'rise')");
        screenshot(page, "bins-" + name, page.locator("dialog").count() == 0);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }
}
