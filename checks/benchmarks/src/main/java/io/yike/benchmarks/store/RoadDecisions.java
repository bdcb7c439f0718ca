package io.yike.benchmarks.store;

import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.StoreMap;
import io.yike.travel.Coordinate;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/// The stores of [SyntheticCity] at real places, and three ways to choose one for an order.
public final class RoadDecisions {

    private final List<IndexedStore> outlets = new ArrayList<>();
    private final StoreMap map = new StoreMap();
    private final Ranking byRoad;
    private final Ranking byStraightLine = new Ranking(new SyntheticCity.Areas(), StraightLineTravelTimes.DEFAULTS);
    private final Random random;

    public RoadDecisions(List<Coordinate> stores, TravelTimes roads, Random random) {
        this.random = random;
        this.byRoad = new Ranking(new SyntheticCity.Areas(), roads);
        for (Coordinate place : stores) {
            IndexedStore indexedStore = SyntheticCity.outlet(outlets.size(), () -> place, random);
            outlets.add(indexedStore);
            map.put(indexedStore.store(), indexedStore.openOrders());
            indexedStore
                    .shelf()
                    .forEach((sku, item) -> map.put(indexedStore.store().id(), sku, item));
        }
    }

    public Order order(Coordinate door) {
        return new Order(SyntheticCity.order(() -> door, random));
    }

    /// One order, for which each public method chooses a store by a different algorithm.
    public final class Order {

        private final RankingRequest request;

        private Order(RankingRequest request) {
            this.request = request;
        }

        public Optional<UUID> byRanking() {
            return first(byRoad);
        }

        public Optional<UUID> byStraightLine() {
            return first(byStraightLine);
        }

        public Optional<UUID> byFullScan() {
            return outlets.stream()
                    .map(indexedStore -> byRoad.rankOne(request, indexedStore))
                    .filter(Candidate::isEligible)
                    .min(FullScan.ORDER)
                    .map(Candidate::storeId);
        }

        private Optional<UUID> first(Ranking ranking) {
            return ranking.rank(request, map, 1).stream()
                    .filter(Candidate::isEligible)
                    .findFirst()
                    .map(Candidate::storeId);
        }
    }
}
