package io.yike.benchmarks.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.RankingRequest;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Checks that the ranking and its baselines choose the same stores.
class RankingBenchmarkTest {

    @Test
    void rankingAndBaselinesReturnTheSameStoresInTheSameOrder() throws Exception {
        RankingBenchmark city = new RankingBenchmark();
        city.stores = 600;
        city.build();
        RankingBenchmark.Database database = new RankingBenchmark.Database();
        database.load(city);
        int named = 0;

        try {
            for (RankingRequest request : city.orders().subList(0, 60)) {
                List<UUID> eligible = city.rank(request).stream()
                        .filter(Candidate::isEligible)
                        .map(Candidate::storeId)
                        .toList();
                // Up to five of the sixty candidates may be nearer stores that are not eligible.
                List<UUID> scanned =
                        city.fullScan(request).stream().map(Candidate::storeId).toList();
                assertThat(eligible).hasSizeGreaterThanOrEqualTo(Math.min(55, scanned.size()));
                assertThat(scanned).startsWith(eligible.toArray(UUID[]::new));
                assertThat(database.ranking().rank(request)).isEqualTo(scanned);
                named += eligible.size();
            }
        } finally {
            database.stop();
        }

        assertThat(named).isGreaterThan(600);
    }
}
