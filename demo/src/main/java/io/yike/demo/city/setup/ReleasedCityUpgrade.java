package io.yike.demo.city.setup;

import io.yike.contracts.dispatch.model.CourierProfileJson;
import io.yike.contracts.store.model.ItemPageJson;
import io.yike.demo.city.Parallel;
import io.yike.demo.city.Registry;
import io.yike.demo.city.RegistryKeys;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.District;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/// Updates the names, addresses and prices of the stores, goods and couriers that an earlier release created. Ids and
/// the stock of existing items do not change.
public final class ReleasedCityUpgrade {

    /// The name of this upgrade step in the registry. A new city marks it as done from the start.
    public static final String STEP = "bilingual stores, addresses and couriers";

    private static final int PARALLELISM = 8;

    private ReleasedCityUpgrade() {}

    public static void run(District district, ApiClient operator, Registry registry) {
        Parallel.map(district.shops(), PARALLELISM, shop -> {
            var storeId = registry.getId(RegistryKeys.of(shop));
            operator.replace(
                    "/v1/stores/" + storeId,
                    StoreRequests.profile(shop, registry.getId(shop.chain().title())));
            var existingSkus = skusOf(operator, storeId);
            StoreSetup.importItems(
                    operator,
                    shop,
                    storeId,
                    "upgrade-" + UUID.randomUUID(),
                    item -> !existingSkus.contains(item.sku()));
            return shop;
        });
        Parallel.map(
                district.riders(),
                PARALLELISM,
                rider -> operator.replace(
                        "/v1/couriers/" + registry.getId(RegistryKeys.of(rider)),
                        new CourierProfileJson(rider.name().local(), Couriers.CAPACITY).phone(rider.phone())));
    }

    private static Set<String> skusOf(ApiClient operator, UUID storeId) {
        var skus = new HashSet<String>();
        String cursor = null;
        do {
            var page = operator.get(
                            "/v1/stores/" + storeId + "/items?limit=200" + (cursor == null ? "" : "&cursor=" + cursor),
                            ItemPageJson.class)
                    .get();
            page.getItems().forEach(item -> skus.add(item.getSku()));
            cursor = page.getNextCursor();
        } while (cursor != null);
        return skus;
    }
}
