package io.yike.local.city;

import io.yike.contracts.city.model.CircleEditJson;
import io.yike.contracts.city.model.CircleJson;
import io.yike.contracts.city.model.GeoPointJson;
import io.yike.contracts.city.model.NewSpaceJson;
import io.yike.contracts.city.model.OutletImportJson;
import io.yike.contracts.city.model.PopulationJson;
import io.yike.contracts.city.model.SpaceJson;
import io.yike.contracts.city.model.WordsJson;
import io.yike.local.city.api.ApiClient;
import io.yike.local.city.district.Address;
import io.yike.local.city.district.District;
import io.yike.local.city.district.SeededRandom;
import io.yike.travel.Coordinate;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the office of the city knows: where people live, the outlets that are not on the platform, idle spaces and
/// circles. North of the district is an estate that has no pharmacy; [MissingPharmacy] tells what comes of it.
final class OfficeFounding {

    /// Of the estate.
    static final String CIRCLE = "north-gate";

    static final String KIOSK = "Idle kiosk at the north gate";

    private static final String FOUNDED = "office";
    private static final int IN_A_HOUSE = 130;
    private static final int IN_A_NEW_HOUSE = 500;

    /// Kinds of outlets as a register calls them, with how many the old district has.
    private static final Map<String, Integer> KINDS = Map.ofEntries(
            Map.entry("综合超市", 3),
            Map.entry("菜市场", 2),
            Map.entry("菜店", 8),
            Map.entry("早餐", 12),
            Map.entry("洗衣店", 4),
            Map.entry("理发", 10),
            Map.entry("打印复印", 4),
            Map.entry("家政服务", 3),
            Map.entry("修鞋配钥匙", 5),
            Map.entry("快递驿站", 9),
            Map.entry("再生资源回收", 3),
            Map.entry("洗车店", 2),
            Map.entry("前置仓", 2),
            Map.entry("面包店", 4),
            Map.entry("健身房", 3),
            Map.entry("书店", 1),
            Map.entry("咖啡", 5));

    private final District district;
    private final ApiClient operator;
    private final Registry registry;

    OfficeFounding(District district, ApiClient operator, Registry registry) {
        this.district = district;
        this.operator = operator;
        this.registry = registry;
    }

    void found() {
        if (registry.done(FOUNDED)) {
            return;
        }
        var estate = district.streets().estate();
        operator.postText("/v1/population-imports", key("people"), "text/csv", people(), PopulationJson.class)
                .get();
        operator.postText(
                        "/v1/outlet-imports?datum=wgs84&name=register.csv",
                        key("register"),
                        "text/csv",
                        register(),
                        OutletImportJson.class)
                .get();
        space(KIOSK, estate.middle());
        IntStream.range(0, 6).forEach(number -> {
            var house = district.streets().house(SeededRandom.of(district.seed(), "space/" + number));
            space("Idle shop, " + house.text(), house.point());
        });
        circle(CIRCLE, "北门新村", "North Gate", estate.middle());
        circle("old-town", "老城", "Old town", district.streets().centre());
        registry.markDone(FOUNDED);
        registry.save();
    }

    private String key(String what) {
        return "office-" + district.seed() + "-" + what.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    }

    private void space(String name, Coordinate place) {
        operator.post("/v1/spaces", key(name), new NewSpaceJson(name, point(place)).squareMetres(24), SpaceJson.class)
                .get();
    }

    private void circle(String id, String zh, String en, Coordinate place) {
        operator.put("/v1/circles/" + id, new CircleEditJson(new WordsJson(zh, en), point(place), 15), CircleJson.class)
                .get();
    }

    private static GeoPointJson point(Coordinate at) {
        return new GeoPointJson(at.latitude(), at.longitude());
    }

    private String people() {
        return Stream.concat(
                        district.households().stream()
                                .map(household -> household(household.address(), IN_A_HOUSE, "老城街道")),
                        district.streets().estate().houses().stream()
                                .map(house -> household(house, IN_A_NEW_HOUSE, "北门街道")))
                .collect(Collectors.joining("\n", "lat,lng,people,街道\n", "\n"));
    }

    private static String household(Address house, int people, String office) {
        return "%.6f,%.6f,%d,%s"
                .formatted(house.point().latitude(), house.point().longitude(), people, office);
    }

    /// As an office keeps it. The estate has one of each.
    private String register() {
        var houses = district.streets().estate().houses();
        var kinds = KINDS.keySet().stream().sorted().toList();
        return Stream.concat(
                        IntStream.range(0, kinds.size())
                                .mapToObj(kind -> line(
                                        "北门" + kinds.get(kind), kinds.get(kind), houses.get(kind % houses.size()))),
                        kinds.stream()
                                .flatMap(kind -> IntStream.rangeClosed(1, KINDS.getOrDefault(kind, 0))
                                        .mapToObj(number -> line(
                                                "老城%s%d号店".formatted(kind, number),
                                                kind,
                                                district.streets()
                                                        .house(SeededRandom.of(
                                                                district.seed(), "outlet/" + kind + number))))))
                .collect(Collectors.joining("\n", "网点名称,业态,详细地址,纬度,经度,经营面积,是否连锁\n", "\n"));
    }

    private static String line(String name, String kind, Address house) {
        int some = Math.floorMod(name.hashCode(), 10);
        return "%s,%s,%s,%.6f,%.6f,%d,%s"
                .formatted(
                        name,
                        kind,
                        house.text(),
                        house.point().latitude(),
                        house.point().longitude(),
                        20 * (some + 1),
                        some < 3 ? "是" : "否");
    }
}
