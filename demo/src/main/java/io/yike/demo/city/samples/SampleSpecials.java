package io.yike.demo.city.samples;

import io.yike.contracts.store.model.ItemJson;
import io.yike.demo.city.Players;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiResult.Refused;
import java.time.LocalDate;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Gives a few goods of the featured shop a special price. That shop is the fastest for the demo's resident, so the
/// resident sees them under Specials.
final class SampleSpecials {

    /// The reductions in percent, by an item's English name.
    private static final Map<String, Integer> PERCENT_OFF = Map.of(
            "Wholemeal toast", 30,
            "Sponge cakes", 20,
            "Black grapes", 25,
            "Peach yoghurt", 30,
            "Dark chocolate", 20,
            "Cold brew coffee", 20);

    private static final int DAYS = 30;

    private SampleSpecials() {}

    static void add(Town town) {
        var shop = Players.shop(town.district());
        var client = town.storeClientOf(shop);
        var until = LocalDate.ofInstant(town.clock().instant(), StoreRequests.ZONE)
                .plusDays(DAYS)
                .atTime(22, 0)
                .atZone(StoreRequests.ZONE)
                .toInstant();
        for (var stocked : shop.stock()) {
            Integer percent = PERCENT_OFF.get(stocked.item().name().en());
            if (percent != null) {
                var path = "/v1/stores/" + town.storeId(shop) + "/items/"
                        + stocked.item().sku();
                // A visitor may have removed the item or changed its price.
                var item = client.get(path, ItemJson.class);
                if (item instanceof Refused<ItemJson> refused && refused.status() == 404) {
                    continue;
                }
                // The special price is rounded down to ten fen.
                long regular = item.get().getPrice().getAmount();
                var price =
                        Map.of("amount", regular * (100 - percent) / 1_000 * 10, "currency", StoreRequests.CURRENCY);
                var set = client.put(
                        path + "/special-price", Map.of("price", price, "until", until.toString()), JsonNode.class);
                if (!set.refusedWith("special_price_not_lower")) {
                    set.get();
                }
            }
        }
    }
}
