package io.yike.demo.city;

import io.yike.contracts.store.model.OfferJson;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Item;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.setup.StoreSetup;
import io.yike.travel.Coordinate;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/// The item that the examples in the guides order. It is not in the catalogue, so simulated buyers never use up its
/// stock.
final class DocumentedItem {

    /// The destination of the examples.
    static final Coordinate POINT = new Coordinate(31.2304, 121.4737);

    static final Item ITEM = new Item(
            "6901234567892",
            new Name("冻顶乌龙茶", "Dong Ding oolong tea"),
            "500 ml",
            "酒水饮料",
            "goods/bottle/gold",
            List.of("乌龙"),
            Item.Shelf.DRINKS,
            590,
            false);

    private static final int SELLERS = 3;
    private static final int PIECES = 240;

    private DocumentedItem() {}

    /// The nearest shops that deliver to the examples' destination at all hours. The featured shop is left out, because
    /// its offers may wait for a visitor.
    static List<Shop> sellers(District district) {
        var featured = district.featuredShop();
        return district.shops().stream()
                .filter(shop -> shop.neverCloses() && !shop.equals(featured))
                .filter(shop -> shop.reach() instanceof Shop.Reach.Radius(int metres) && metresAway(shop) < metres)
                .sorted(Comparator.comparingDouble(DocumentedItem::metresAway))
                .limit(SELLERS)
                .toList();
    }

    private static double metresAway(Shop shop) {
        return shop.address().point().metresTo(POINT);
    }

    /// Adds the item to its sellers, or refills their stock.
    static void stock(Town town) {
        var stocked = new Shop.Stocked(ITEM, PIECES, ITEM.shelfPriceFen());
        for (var shop : sellers(town.district())) {
            StoreSetup.importTable(
                    town.operator(),
                    shop,
                    town.storeId(shop),
                    "documented-" + UUID.randomUUID(),
                    StoreRequests.stock(stocked));
        }
    }

    static boolean isIn(OfferJson offer) {
        return offer.getLines().stream().anyMatch(line -> line.getSku().equals(ITEM.sku()));
    }
}
