package io.yike.demo.city.samples;

import io.yike.contracts.order.model.NewRatingJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderPageJson;
import io.yike.contracts.order.model.RatingJson;
import io.yike.contracts.order.model.RatingReplyJson;
import io.yike.demo.city.Parallel;
import io.yike.demo.city.Players;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.district.Shop;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Ratings for the stores that have completed orders. No store gets the same comment twice.
final class SampleRatings {

    private static final int PARALLELISM = 4;
    private static final int AT_OTHER_SHOPS = 3;

    private record Opinion(
            int stars, String comment, @Nullable String reply) {}

    private static final List<Opinion> OPINIONS = List.of(
            new Opinion(5, "Here in ten minutes.", null),
            new Opinion(4, "东西新鲜，价格和店里差不多。", null),
            new Opinion(3, "饮料不够冰。", "抱歉，冰柜已经修好了。"),
            new Opinion(5, "Carefully packed.", null),
            new Opinion(5, "They even deliver at midnight.", null),
            new Opinion(4, "希望多进些无糖的。", "谢谢建议，下周到货。"),
            new Opinion(5, "给父母买的，骑手送到了家门口。", null));

    private SampleRatings() {}

    static void add(Town town) {
        var byStore =
                town
                        .platform()
                        .get("/v1/orders?state=completed&limit=200", OrderPageJson.class)
                        .get()
                        .getItems()
                        .stream()
                        .collect(Collectors.groupingBy(order -> Objects.requireNonNull(order.getStoreId())));
        var featured = Players.shop(town.district());
        Parallel.map(town.shops().entrySet(), PARALLELISM, store -> {
            var shop = store.getValue();
            var orders = byStore.getOrDefault(store.getKey(), List.of());
            int count = Math.min(orders.size(), shop.equals(featured) ? OPINIONS.size() : AT_OTHER_SHOPS);
            for (int at = 0; at < count; at++) {
                rate(
                        town,
                        shop,
                        orders.get(at),
                        OPINIONS.get(Math.floorMod(shop.key().hashCode() + at, OPINIONS.size())));
            }
            return store;
        });
    }

    private static void rate(Town town, Shop shop, OrderJson order, Opinion opinion) {
        var rated = town.platform()
                .put(
                        "/v1/orders/" + order.getOrderId() + "/rating",
                        new NewRatingJson(opinion.stars()).comment(opinion.comment()),
                        RatingJson.class);
        var reply = opinion.reply();
        if (reply != null && rated instanceof Success<RatingJson>(var rating, var _)) {
            town.storeClientOf(shop)
                    .put(
                            "/v1/ratings/" + rating.getRatingId() + "/reply",
                            new RatingReplyJson(reply),
                            RatingJson.class);
        }
    }
}
