package io.yike.city;

import static io.yike.kit.testing.AccessWalk.severalTimes;
import static io.yike.kit.testing.OwnersCall.by;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.Tokens;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;

/// Checks the access rules of every operation by calling it in every role.
class CityAccessIT extends MappedCityTestBase {

    private static final Caller OPERATOR = Tokens.operator();
    private static final String REGISTER =
            "网点名称,业态,详细地址,纬度,经度\n青禾药房%s,药店,青禾路 12 号,31.2885,121.4783\n没有地方的店%s,药店,青禾路 13 号,,\n";

    @TestFactory
    List<DynamicNode> enforcesTheAccessRulesOfEveryOperation() {
        city.importPopulation(100, 100);
        city.circle("walked");
        AccessWalk walk = new AccessWalk(api);
        outlets(walk);
        imports(walk);
        places(walk);
        plans(walk);
        residents(walk);
        longLists(walk);
        return walk.on("getResidentRecord")
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/residents/" + UUID.randomUUID() + "/record"))
                .tests();
    }

    private void longLists(AccessWalk walk) {
        walk.on("listOutletImportLines")
                .withRows(() -> {
                    String rows = REGISTER.formatted("c", "d") + "没有地方的店e,药店,青禾路 14 号,,\n";
                    UUID id = CityFixture.id(
                            city.operator().post("/v1/outlet-imports?datum=gcj02", rows, "text/csv"), "/importId");
                    return by(OPERATOR).get("/v1/outlet-imports/" + id + "/lines");
                })
                .on("listOutlets")
                .withRows(() -> by(OPERATOR).get("/v1/outlets?category=repair&lat=31.23&lng=121.47"))
                .on("listWalks")
                .withRows(() -> by(OPERATOR)
                        .get("/v1/walks?lat=31.23&lng=121.47&to=31.231,121.471;31.232,121.471;31.233,121.471"))
                .on("listCircles")
                .withRows(() -> {
                    severalTimes(i -> city.circle("listed-" + i));
                    return by(OPERATOR).get("/v1/circles");
                })
                .on("listHolidays")
                .hasFewRows("the holidays are one setting of the city, which other tests share");
    }

    private void outlets(AccessWalk walk) {
        walk.on("listOutlets")
                .asThePublic(() -> by(OPERATOR).get("/v1/outlets"))
                .on("getOutlet")
                .asThePublic(() -> by(OPERATOR).get("/v1/outlets/" + city.outlet("repair", 10)))
                .on("addOutlet")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/outlets", CityFixture.newOutlet("repair", 10)))
                .as(
                        Role.RESIDENT,
                        () -> by(CityFixture.resident(UUID.randomUUID()))
                                .post("/v1/outlets", CityFixture.newOutlet("repair", 10)))
                .as(
                        Role.COURIER,
                        () -> by(CityFixture.courier())
                                .post("/v1/outlets", CityFixture.newOutlet("courier_station", 10)))
                .on("splitOutlet")
                .free("sourceId", "the sources of outlets are public")
                .as(Role.OPERATOR, this::split)
                .on("editOutlet")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .put("/v1/outlets/" + city.outlet("repair", 10), CityFixture.newOutlet("repair", 20))
                                .withHeader("If-Match", "\"1\""))
                .on("reportSighting")
                .as(Role.COURIER, () -> {
                    UUID station = city.outlet("courier_station", 10);
                    return by(CityFixture.courier())
                            .post("/v1/outlets/" + station + "/sightings", Map.of("seen", "open"));
                })
                .as(
                        Role.RESIDENT,
                        () -> by(CityFixture.resident(UUID.randomUUID())).post(sightings(), Map.of("seen", "open")))
                .as(Role.OPERATOR, () -> by(OPERATOR).post(sightings(), Map.of("seen", "open")))
                .on("listHolidays")
                .asThePublic(() -> by(OPERATOR).get("/v1/holidays"))
                .on("setHolidays")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .withHeader("If-Match", api.get("/v1/holidays").header("ETag"))
                                .put("/v1/holidays", Map.of("items", List.of())))
                .on("readHolidayCalendar")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post("/v1/holiday-import-trials", "BEGIN:VCALENDAR\nEND:VCALENDAR\n")
                                .ofType("text/calendar"))
                .on("getRulebook")
                .asThePublic(() -> by(OPERATOR).get("/v1/rulebook"))
                .on("editRulebook")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .put(
                                        "/v1/rulebook",
                                        api.get("/v1/rulebook").json().path("rules"))
                                .withHeader("If-Match", api.get("/v1/rulebook").header("ETag")));
    }

    private OwnersCall split() {
        UUID store = UUID.randomUUID();
        UUID outlet = city.mergedOutlet(store, "Pharmacy " + store, 25_000);
        return by(OPERATOR).post("/v1/outlets/" + outlet + "/splits", Map.of("sourceId", store));
    }

    private String sightings() {
        return "/v1/outlets/" + city.outlet("repair", 10) + "/sightings";
    }

    private UUID imported() {
        String name = UUID.randomUUID().toString().substring(0, 8);
        return CityFixture.id(
                city.operator().post("/v1/outlet-imports?datum=gcj02", REGISTER.formatted(name, name), "text/csv"),
                "/importId");
    }

    private void imports(AccessWalk walk) {
        walk.on("importOutlets")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post("/v1/outlet-imports?datum=gcj02", REGISTER.formatted("a", "b"))
                                .ofType("text/csv"))
                .on("listOutletImports")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/outlet-imports"))
                .on("exportMapOutlets")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/map-outlets"))
                .on("getOutletImport")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/outlet-imports/" + imported()))
                .on("listOutletImportLines")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/outlet-imports/" + imported() + "/lines"))
                .on("decideOutletImportLine")
                .free("outletId", "outlets are public")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/outlet-imports/" + imported() + "/lines/3/decision",
                                        Map.of("decision", "refuse")))
                .on("importPopulation")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post("/v1/population-imports?datum=wgs84", "lat,lng,people\n31.23,121.47,100\n")
                                .ofType("text/csv"));
    }

    private void places(AccessWalk walk) {
        walk.on("searchPlaces")
                .asThePublic(() -> by(OPERATOR).post("/v1/place-searches", Map.of("text", "Willow Lane")))
                .on("lookUpPlaces")
                .asThePublic(() -> by(OPERATOR).post("/v1/place-lookups", Map.of("point", CityFixture.point(0))))
                .on("importAddresses")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post("/v1/address-imports?datum=gcj02", "小区,经度,纬度\n柳园,121.47,31.23\n")
                                .ofType("text/csv"))
                .on("getAddressList")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/address-list"))
                .on("clearAddressList")
                .as(Role.OPERATOR, () -> by(OPERATOR).delete("/v1/address-list"));
    }

    private void plans(AccessWalk walk) {
        walk.on("listSpaces")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/spaces"))
                .on("addSpace")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/spaces", CityFixture.newSpace(100)))
                .on("importSpaces")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post("/v1/space-imports?datum=gcj02", "名称,经度,纬度\nKiosk,121.47,31.23\n")
                                .ofType("text/csv"))
                .on("removeSpace")
                .as(Role.OPERATOR, () -> by(OPERATOR).delete("/v1/spaces/" + city.space(100)))
                .on("getReach")
                .asThePublic(() -> by(OPERATOR).get("/v1/reach?lat=31.23&lng=121.47"))
                .on("listWalks")
                .asThePublic(() -> by(OPERATOR).get("/v1/walks?lat=31.23&lng=121.47&to=31.231,121.471"))
                .on("getCoverage")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/coverage"))
                .on("getCoverageHistory")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/coverage-history?category=pharmacy"))
                .on("getGaps")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/gaps?category=pharmacy"))
                .on("getPopulation")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/population"))
                .on("estimatePopulation")
                .as(Role.OPERATOR, () -> {
                    removePopulationFile();
                    return by(OPERATOR).post("/v1/population-estimates", Map.of("people", 1_000));
                })
                .on("getGapSummary")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/gap-summary"))
                .on("getHomes")
                .free("studyId", "studies are the city's")
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/homes?bbox=121.47,31.23,121.48,31.24"))
                .on("studySites")
                .free("spaces", "idle spaces are the city's")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/site-studies", study()))
                .on("getSiteStudy")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .get("/v1/site-studies/"
                                        + CityFixture.id(
                                                city.operator().post("/v1/site-studies", study()), "/studyId")))
                .on("listProjects")
                .asThePublic(() -> by(OPERATOR).get("/v1/projects"))
                .on("addNeed")
                .free("wishId", "wishes are public")
                .free("studyId", "studies are the city's")
                .as(Role.OPERATOR, () -> by(OPERATOR).post("/v1/projects", CityFixture.newNeed("repair", 0)))
                .on("getProject")
                .asThePublic(() -> by(OPERATOR).get("/v1/projects/" + city.need("repair", 0)))
                .on("stepProject")
                .free("spaceId", "idle spaces are the city's")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post("/v1/projects/" + city.need("repair", 0) + "/steps", CityFixture.takeUp()));
    }

    private Map<String, Object> study() {
        city.space(200);
        return Map.of("category", "repair", "count", 1);
    }

    private void residents(AccessWalk walk) {
        UUID resident = UUID.randomUUID();
        UUID mandateGiver = UUID.randomUUID();
        Caller agent = new Caller("helper", "phone-desk", Set.of(Role.AGENT), Set.of());
        giveMandate("helper", mandateGiver);
        walk.on("listWishes")
                .asThePublic(() -> by(OPERATOR).get("/v1/wishes"))
                .on("makeWish")
                .free("residentId", "RefusalsIT tests an agent without a mandate")
                .as(
                        Role.RESIDENT,
                        () -> by(CityFixture.resident(UUID.randomUUID()))
                                .post("/v1/wishes", CityFixture.newWish("repair", 0))
                                .forThemselves())
                .as(
                        Role.AGENT,
                        () -> by(agent).post("/v1/wishes?residentId=" + mandateGiver, CityFixture.newWish("repair", 0)))
                .on("voteForWish")
                .as(
                        Role.RESIDENT,
                        () -> by(CityFixture.resident(UUID.randomUUID()))
                                .post("/v1/wishes/" + city.wish(resident, "repair", 0) + "/votes")
                                .forThemselves())
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .post("/v1/wishes/" + city.wish(resident, "repair", 0) + "/votes?residentId="
                                        + mandateGiver)
                                .naming("residentId", UUID.randomUUID()))
                .on("mergeWish")
                .free("into", "wishes are public")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post(
                                        "/v1/wishes/" + city.wish(resident, "repair", 0) + "/merge",
                                        Map.of("into", city.wish(UUID.randomUUID(), "repair", 0))))
                .on("removeWish")
                .as(Role.OPERATOR, () -> by(OPERATOR).delete("/v1/wishes/" + city.wish(resident, "repair", 0)))
                .on("listSurveys")
                .as(
                        Role.RESIDENT,
                        () -> by(CityFixture.resident(resident))
                                .get("/v1/surveys")
                                .forThemselves())
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .get("/v1/surveys?residentId=" + mandateGiver)
                                .naming("residentId", UUID.randomUUID()))
                .as(Role.OPERATOR, () -> by(OPERATOR).get("/v1/surveys"))
                .on("addSurvey")
                .free("projectId", "projects are public")
                .as(
                        Role.OPERATOR,
                        () -> by(OPERATOR)
                                .post("/v1/surveys", Map.of("question", "Good?", "projectId", city.need("repair", 0))))
                .on("answerSurvey")
                .as(
                        Role.RESIDENT,
                        () -> by(CityFixture.resident(resident))
                                .post("/v1/surveys/" + city.surveyOf("walked") + "/answers", Map.of("satisfied", true))
                                .forThemselves())
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .post(
                                        "/v1/surveys/" + city.surveyOf("walked") + "/answers?residentId="
                                                + mandateGiver,
                                        Map.of("satisfied", true))
                                .naming("residentId", UUID.randomUUID()))
                .on("listCircles")
                .asThePublic(() -> by(OPERATOR).get("/v1/circles"))
                .on("getCircle")
                .asThePublic(() -> by(OPERATOR).get("/v1/circles/walked"))
                .on("putCircle")
                .as(Role.OPERATOR, () -> by(OPERATOR).put("/v1/circles/walked", CityFixture.newCircle()))
                .on("getCircleTable")
                .asThePublic(() -> by(OPERATOR).get("/v1/circles/walked/table"));
    }
}
