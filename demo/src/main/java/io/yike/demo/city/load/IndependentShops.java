package io.yike.demo.city.load;

import io.yike.demo.city.Players;
import io.yike.demo.city.Registry;
import io.yike.demo.city.RegistryKeys;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.StoreTerminal;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.Item.Shelf;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.setup.StoreSetup;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// A greengrocer and a bakery near the demo's resident. Both number their items from 80000001, and neither counts its
/// fresh goods. They share two packaged goods, each in its own wording and at its own price. The chains have none
/// of their goods.
public record IndependentShops(Workloads city, Registry registry) {

    /// At the greengrocer, these numbers are soy milk and a vegetable. At the bakery, they are honey and a pastry.
    static final String FIRST_SKU = "80000001";

    static final String UNCOUNTED_SKU = "80000003";

    /// Longer than at the featured shop, which thus stays the fastest.
    private static final Duration PREPARATION = Duration.ofMinutes(10);

    private static final int REACH_METRES = 1_500;
    private static final int LOAD_CAP = 20;
    private static final int PIECES = 200;

    /// The columns are the Chinese name, English name, size, category, picture and price in fen. Packaged goods
    /// also have a barcode.
    private static final String GREENS = """
            农场豆浆,Farm soy milk,1 L,饮料,carton/leaf,880,6991000000012
            桂花蜜,Osmanthus honey,250 g,调味品,jar/gold,2600,6991000000029
            丝瓜,Sponge gourd,500 g,蔬菜,cucumber/leaf,680
            苦瓜,Bitter melon,400 g,蔬菜,cucumber/pine,590
            荠菜,Shepherd's purse,250 g,蔬菜,greens/pine,750
            豌豆苗,Pea shoots,200 g,蔬菜,greens/leaf,620
            莲藕,Lotus root,600 g,蔬菜,root/cocoa,980
            芋艿,Baby taro,500 g,蔬菜,potato/cocoa,720
            冬枣,Winter jujubes,400 g,水果,fruit/leaf,1380
            金桔,Kumquats,300 g,水果,fruit/gold,990
            石榴,Pomegranates,2 个,水果,fruit/red,1580
            """;

    private static final String BREADS = """
            桂花蜂蜜,Honey with osmanthus,250克,调味品,jar/gold,2480,6991000000029
            原味鲜豆浆,Fresh soy drink,1000 ml,饮料,carton/leaf,1030,6991000000012
            法棍,Baguette,250 g,烘焙,baguette/gold,1200
            可颂,Croissant,60 g,烘焙,croissant/orange,800
            核桃欧包,Walnut loaf,300 g,烘焙,loaf/cocoa,1800
            菠萝包,Pineapple bun,80 g,烘焙,roll/leaf,650
            肉松小贝,Pork floss puffs,4 个,烘焙,puff/rose,1500
            葡式蛋挞,Custard tarts,4 个,烘焙,tart/sky,1600
            蝴蝶酥,Palmiers,150 g,零食,palmier/plum,1380
            桃酥,Walnut shortbread,250 g,零食,biscuit/cocoa,1280
            """;

    /// An open store, with the client of its till.
    public record Opened(UUID storeId, ApiClient till) {}

    /// Creates what is missing, and then starts the clerks, so that a retry starts none twice. The greengrocer comes
    /// first.
    public List<Opened> open() {
        var greengrocer = shop(new Name("阿芳菜店", "Fang's Greengrocer"), Shop.Chain.GREEN_GATE, 0.001);
        var bakery = shop(new Name("麦香面包房", "Wheatfield Bakery"), Shop.Chain.LANTERN, -0.001);
        create(greengrocer, GREENS);
        create(bakery, BREADS);
        return List.of(startClerk(greengrocer), startClerk(bakery));
    }

    private void create(Shop shop, String goods) {
        var town = city.town();
        new StoreSetup(town.district(), town.operator(), registry).openShop(shop, storeId -> {
            int sku = Integer.parseInt(FIRST_SKU);
            for (String row : goods.lines().toList()) {
                town.operator()
                        .put("/v1/stores/" + storeId + "/items/" + sku++, item(row), JsonNode.class)
                        .get();
            }
        });
    }

    private Opened startClerk(Shop shop) {
        UUID storeId = registry.getId(RegistryKeys.of(shop));
        var till = new ApiClient(city.connection(), registry.getClient(RegistryKeys.terminalOf(shop)));
        city.people()
                .execute(new StoreTerminal(
                        city.town(), storeId, shop, till, city.workforce().recipients(), city.people()));
        return new Opened(storeId, till);
    }

    private Shop shop(Name name, Shop.Chain chain, double degreesEast) {
        var district = city.town().district();
        var home = Players.home(district).point();
        return new Shop(
                name.en(),
                name,
                chain,
                district.streets().homeNear(new Coordinate(home.latitude(), home.longitude() + degreesEast)),
                Set.of(Shelf.SNACKS),
                List.of(),
                Set.of(),
                PREPARATION,
                LOAD_CAP,
                true,
                new Shop.Reach.Radius(REACH_METRES),
                List.of(),
                new Shop.Behaviour(0, 0, 0, Duration.ZERO));
    }

    private static Map<String, Object> item(String row) {
        var cells = row.split(",", -1);
        Map<String, Object> item = new HashMap<>(Map.of("name", cells[0], "secondName", cells[1], "size", cells[2]));
        item.putAll(Map.of("category", cells[3], "picture", "goods/" + cells[4], "licence", "food"));
        item.put("price", Map.of("amount", Long.parseLong(cells[5]), "currency", StoreRequests.CURRENCY));
        item.putAll(cells.length > 6 ? Map.of("barcode", cells[6], "onHand", PIECES) : Map.of("uncounted", true));
        return item;
    }
}
