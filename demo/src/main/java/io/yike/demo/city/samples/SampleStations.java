package io.yike.demo.city.samples;

import io.yike.contracts.city.model.DayJson;
import io.yike.contracts.city.model.HoursJson;
import io.yike.contracts.city.model.OutletEditJson;
import io.yike.contracts.city.model.OutletJson;
import io.yike.contracts.city.model.WeeklyOpeningJson;
import io.yike.contracts.common.model.GeoPointJson;
import io.yike.demo.city.Players;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.SeededRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Adds the demo's courier stations, and counter services to two shops near the resident's home.
final class SampleStations {

    private static final String CATEGORY = "courier_station";

    private record Station(Name name, String opens, String closes, List<String> skills) {}

    private static final List<Station> STATIONS = List.of(
            new Station(
                    new Name("老城工会驿站", "Old Town Union Station"),
                    "00:00",
                    "24:00",
                    List.of("rest.water", "rest.charging", "rest.toilet")),
            new Station(new Name("暖心小哥驿站", "Riders' Corner"), "00:00", "24:00", List.of("rest.water", "rest.charging")),
            new Station(new Name("邻里骑手驿站", "Neighbourhood Rest Stop"), "00:00", "24:00", List.of("rest.water")),
            new Station(
                    new Name("居委会骑手驿站", "Community Office Rest Room"),
                    "08:30",
                    "17:30",
                    List.of("rest.water", "rest.toilet")));

    private final District district;
    private final ApiClient operator;

    SampleStations(District district, ApiClient operator) {
        this.district = district;
        this.operator = operator;
    }

    void add() {
        // A visitor may have removed the category.
        JsonNode rulebook = operator.get("/v1/rulebook", JsonNode.class).get();
        if (rulebook.findValuesAsString("code").contains(CATEGORY)) {
            for (int at = 0; at < STATIONS.size(); at++) {
                add(STATIONS.get(at), "station-" + at);
            }
            offerAtNearest("parcel_point", "pay.bills", "pay.cash");
            offerAtNearest("supermarket", "pay.bills", "pay.cash", "pay.foreign_card", "desk.staffed");
        }
    }

    private void add(Station station, String key) {
        var house = district.streets().house(SeededRandom.of(district.seed(), key));
        var week = Arrays.stream(DayJson.values())
                .map(day ->
                        new WeeklyOpeningJson().day(day).opens(station.opens()).closes(station.closes()))
                .toList();
        var outlet = new OutletEditJson()
                .name(station.name().zh())
                .secondName(station.name().en())
                .address(house.text())
                .secondAddress(house.english())
                .point(new GeoPointJson(house.point().latitude(), house.point().longitude()))
                .categories(List.of(CATEGORY))
                .skills(station.skills())
                .hours(new HoursJson().weekly(week));
        operator.post("/v1/outlets", "office-" + district.seed() + "-" + key, outlet, OutletJson.class)
                .get();
    }

    private void offerAtNearest(String category, String... skills) {
        var home = Players.home(district).point();
        String search = String.format(
                Locale.ROOT,
                "/v1/outlets?category=%s&lat=%.6f&lng=%.6f&limit=1",
                category,
                home.latitude(),
                home.longitude());
        for (JsonNode shop : operator.get(search, JsonNode.class).get().path("items")) {
            String path = "/v1/outlets/" + shop.path("outletId").asString();
            ObjectNode edit = ((ObjectNode) shop)
                    .retain("name", "address", "point", "categories", "phone", "squareMetres", "hours", "skills");
            var existingSkills = edit.path("skills")
                    .valueStream()
                    .map(skill -> skill.asString(""))
                    .toList();
            Arrays.stream(skills)
                    .filter(skill -> !existingSkills.contains(skill))
                    .forEach(edit.withArrayProperty("skills")::add);
            operator.replace(path, edit).get();
        }
    }
}
