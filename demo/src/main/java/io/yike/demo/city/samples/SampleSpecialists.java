package io.yike.demo.city.samples;

import io.yike.demo.city.Players;
import io.yike.demo.city.Registry;
import io.yike.demo.city.RegistryKeys;
import io.yike.demo.city.StoreTerminal;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.Item;
import io.yike.demo.city.district.Item.Shelf;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.load.Workloads;
import io.yike.demo.city.setup.StoreSetup;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// A greengrocer and a bakery near the demo's resident. No other store has their goods, so a cart with both makes two
/// orders. The simulated customers do not order there.
record SampleSpecialists(Workloads city, Registry registry) {

    /// Longer than at the featured shop, which thus stays the fastest.
    private static final Duration PREPARATION = Duration.ofMinutes(10);

    private static final int REACH_METRES = 1_500;
    private static final int LOAD_CAP = 20;
    private static final int PIECES = 200;

    /// The columns are the Chinese name, English name, size, category, picture and price in fen.
    private static final String GREENS = """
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
            法棍,Baguette,250 g,烘焙,bread/gold,1200
            可颂,Croissant,60 g,烘焙,bread/orange,800
            核桃欧包,Walnut loaf,300 g,烘焙,bread/cocoa,1800
            菠萝包,Pineapple bun,80 g,烘焙,bun/gold,650
            肉松小贝,Pork floss puffs,4 个,烘焙,bun/orange,1500
            葡式蛋挞,Custard tarts,4 个,烘焙,cake/orange,1600
            蝴蝶酥,Palmiers,150 g,零食,bag/gold,1380
            桃酥,Walnut shortbread,250 g,零食,box/cocoa,1280
            """;

    /// Creates what is missing, and starts the clerks.
    void open() {
        var town = city.town();
        var setup = new StoreSetup(town.district(), town.operator(), registry);
        for (var shop : List.of(
                shop(new Name("阿芳菜店", "Fang's Greengrocer"), Shop.Chain.GREEN_GATE, 0.001, GREENS),
                shop(new Name("麦香面包房", "Wheatfield Bakery"), Shop.Chain.LANTERN, -0.001, BREADS))) {
            setup.openShop(shop);
            var client = new ApiClient(city.connection(), registry.getClient(RegistryKeys.terminalOf(shop)));
            city.people()
                    .execute(new StoreTerminal(
                            town,
                            registry.getId(RegistryKeys.of(shop)),
                            shop,
                            client,
                            city.workforce().recipients(),
                            city.people()));
        }
    }

    private Shop shop(Name name, Shop.Chain chain, double degreesEast, String goods) {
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
                goods.lines().map(SampleSpecialists::stocked).toList(),
                new Shop.Behaviour(0, 0, 0, Duration.ZERO));
    }

    /// The goods count as packaged food, because a shop with the fresh shelf also gets the chains' weighed goods.
    private static Shop.Stocked stocked(String row) {
        var cells = row.split(",", -1);
        long priceFen = Long.parseLong(cells[5]);
        var sku = cells[1].toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", "-");
        var item = new Item(
                sku,
                new Name(cells[0], cells[1]),
                cells[2],
                cells[3],
                "goods/" + cells[4],
                List.of(),
                Shelf.SNACKS,
                priceFen,
                false);
        return new Shop.Stocked(item, PIECES, priceFen);
    }
}
