package io.yike.demo.city.tours;

import io.yike.demo.city.Parallel;
import io.yike.demo.city.Players;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.district.Item;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.setup.StoreSetup;
import io.yike.travel.Coordinate;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The stores that compete for the tour's order, and the few with which the tour explains the choice.
final class TourCandidates {

    private static final int SHOWN = 3;
    private static final int PARALLELISM = 4;
    private static final Comparator<Candidate> NEAREST_FIRST = Comparator.comparingInt(Candidate::metres);

    /// A store that is compared for the order.
    ///
    /// @param route from the store to the resident's home, along the streets
    /// @param verdict as in the order's routing: `offered`, `eligible` or `passed_over`; before the order, `quoted`
    ///     stands for `offered`
    /// @param reason why the store was skipped
    record Candidate(
            String name,
            String secondName,
            Coordinate point,
            List<Coordinate> route,
            int metres,
            String verdict,
            @Nullable String reason,
            int promiseSeconds,
            boolean lacksItems) {}

    private TourCandidates() {}

    /// Marks the item as sold out at every other store that may deliver to the home. An order with it then rings on
    /// the visitor's tablet, and waits there as long as an order does that no other store can take.
    static void sellOutAtRivals(Town town, Coordinate home, Item item) {
        var rivals = town.district().shops().stream()
                .filter(shop -> !shop.equals(Players.shop(town.district())))
                .filter(shop -> !(shop.reach() instanceof Shop.Reach.Radius(int metres))
                        || shop.address().point().metresTo(home) <= metres)
                .toList();
        Parallel.map(rivals, PARALLELISM, shop -> {
            shop.stock().stream()
                    .filter(each -> each.item().equals(item))
                    .forEach(stocked -> StoreSetup.importTable(
                            town.operator(),
                            shop,
                            town.storeId(shop),
                            "tour-" + UUID.randomUUID(),
                            StoreRequests.stock(new Shop.Stocked(item, 0, stocked.priceFen()))));
            return shop;
        });
    }

    /// The featured store and the stores nearest to the home, as [#sellOutAtRivals] leaves them.
    static List<Candidate> near(Town town, Coordinate home) {
        var featured = Players.shop(town.district());
        return town.district().shops().stream()
                .sorted(Comparator.comparing((Shop shop) -> !shop.equals(featured))
                        .thenComparingDouble(shop -> shop.address().point().metresTo(home)))
                .limit(SHOWN)
                .map(shop -> shop.equals(featured)
                        ? candidate(town, shop, home, "quoted", null, 0, false)
                        : candidate(town, shop, home, "passed_over", null, 0, true))
                .sorted(NEAREST_FIRST)
                .toList();
    }

    /// The chosen store and the nearest others, from the order's routing. Empty until a store is chosen.
    static List<Candidate> of(Town town, UUID orderId, Coordinate home) {
        var attempts = town.operator()
                .get("/v1/orders/" + orderId + "/routing", JsonNode.class)
                .get()
                .path("attempts");
        return attempts.path(attempts.size() - 1)
                .path("candidates")
                .valueStream()
                .filter(each -> each.has("distanceMetres"))
                .sorted(Comparator.comparing((JsonNode each) ->
                                !"offered".equals(each.path("verdict").asString()))
                        .thenComparingInt(each -> each.path("distanceMetres").asInt()))
                .flatMap(each -> Stream.ofNullable(town.shops()
                                .get(UUID.fromString(each.path("storeId").asString())))
                        .map(shop -> candidate(
                                town,
                                shop,
                                home,
                                each.path("verdict").asString(),
                                each.path("reason").asString(""),
                                each.path("promiseSeconds").asInt(0),
                                !each.path("missing").isEmpty())))
                .limit(SHOWN)
                .sorted(NEAREST_FIRST)
                .toList();
    }

    private static Candidate candidate(
            Town town,
            Shop shop,
            Coordinate home,
            String verdict,
            @Nullable String reason,
            int promiseSeconds,
            boolean lacksItems) {
        var point = shop.address().point();
        return new Candidate(
                shop.name().zh(),
                shop.name().en(),
                point,
                town.district().streets().between(point, home).corners(),
                (int) point.metresTo(home),
                verdict,
                reason,
                promiseSeconds,
                lacksItems);
    }
}
