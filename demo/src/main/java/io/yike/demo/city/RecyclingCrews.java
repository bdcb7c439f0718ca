package io.yike.demo.city;

import io.yike.contracts.recycling.model.CrewSkillJson;
import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.PickupConditionJson;
import io.yike.contracts.recycling.model.PickupItemKindJson;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.Name;
import java.util.List;
import java.util.UUID;

/// The demo's recycling crews, which empty bins and collect bulky items.
public record RecyclingCrews(List<Crew> crews) {

    public static final String PLANT = "Plant by the ring road";

    private static final List<String> CREWS = List.of("Crew 1", "Crew 2");

    /// A vehicle with its team, and the API client of its app.
    public record Crew(String name, UUID id, ApiClient app) {}

    /// A kind of item that crews collect.
    ///
    /// @param feeFen the fee for collecting a broken one
    /// @param worthFen the credit for a working one; with 0, the condition does not matter
    public record PickupItem(
            String code,
            Name name,
            String picture,
            String keywords,
            PickupItemKindJson kind,
            int litres,
            int grams,
            boolean twoPersons,
            long feeFen,
            long worthFen) {

        public PickupConditionJson condition(boolean works) {
            return works && worthFen > 0 ? PickupConditionJson.WORKING : PickupConditionJson.BROKEN;
        }
    }

    public static List<String> crewNames() {
        return CREWS;
    }

    /// The Chinese and English name of one of [#crewNames()].
    public static Name crewName(String key) {
        return new Name("清运 %d 组".formatted(CREWS.indexOf(key) + 1), key);
    }

    public static List<PickupItem> pickupItems() {
        return List.of(
                new PickupItem(
                        "fridge",
                        new Name("冰箱", "Fridge"),
                        "goods/fridge/sky",
                        "refrigerator, freezer, 冰柜, 家电",
                        PickupItemKindJson.APPLIANCE,
                        600,
                        65_000,
                        true,
                        1_500,
                        5_000),
                new PickupItem(
                        "washer",
                        new Name("洗衣机", "Washing machine"),
                        "goods/washer/navy",
                        "washer, dryer, 烘干机, 家电",
                        PickupItemKindJson.APPLIANCE,
                        350,
                        70_000,
                        true,
                        1_200,
                        4_000),
                new PickupItem(
                        "mattress",
                        new Name("床垫", "Mattress"),
                        "goods/mattress/plum",
                        "bed, 床, 家具",
                        PickupItemKindJson.BULKY,
                        500,
                        25_000,
                        true,
                        2_000,
                        0),
                new PickupItem(
                        "chair",
                        new Name("椅子", "Chair"),
                        "goods/chair/rose",
                        "stool, furniture, 凳子, 家具",
                        PickupItemKindJson.BULKY,
                        150,
                        6_000,
                        false,
                        500,
                        0),
                new PickupItem(
                        "table",
                        new Name("桌子", "Table"),
                        "goods/table/pine",
                        "desk, furniture, 书桌, 餐桌, 家具",
                        PickupItemKindJson.BULKY,
                        400,
                        18_000,
                        false,
                        1_500,
                        0),
                new PickupItem(
                        "power-tool",
                        new Name("电动工具", "Power tool"),
                        "goods/drill/gold",
                        "drill, saw, sander, 电钻, 电锯",
                        PickupItemKindJson.APPLIANCE,
                        10,
                        2_000,
                        false,
                        0,
                        300));
    }

    /// The materials that both crews carry: all of them.
    public static List<MaterialJson> materials() {
        return List.of(MaterialJson.values());
    }

    public static List<CrewSkillJson> skills() {
        return List.of(CrewSkillJson.values());
    }

    static RecyclingCrews of(Registry registry, Connection connection) {
        return new RecyclingCrews(CREWS.stream()
                .map(name -> new Crew(name, registry.getId(name), new ApiClient(connection, registry.getClient(name))))
                .toList());
    }
}
