package io.yike.benchmarks.store;

import io.yike.engines.TemporaryPostgres;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.StoreMap;
import io.yike.travel.StraightLineTravelTimes;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/// Measures ranking all candidate stores for one order, with their figures and reasons.
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class RankingBenchmark {

    private static final int ORDERS = 1_000;
    private static final long SEED = 20_261_123;

    @Param({"60", "5000", "100000"})
    public int stores = 60;

    private final StoreMap map = new StoreMap();
    private List<RankingRequest> orders = List.of();
    private List<IndexedStore> outlets = List.of();
    private Ranking ranking = new Ranking(_ -> Duration.ZERO, StraightLineTravelTimes.DEFAULTS);
    private int next;

    @Setup
    public void build() {
        SyntheticCity city = SyntheticCity.of(stores, ORDERS, SEED);
        orders = city.orders();
        outlets = city.outlets();
        ranking = new Ranking(city.couriers(), StraightLineTravelTimes.DEFAULTS);
        for (IndexedStore indexedStore : outlets) {
            map.put(indexedStore.store(), indexedStore.openOrders());
            indexedStore
                    .shelf()
                    .forEach((sku, item) -> map.put(indexedStore.store().id(), sku, item));
        }
    }

    @Benchmark
    public List<Candidate> ranking() {
        return rank(order());
    }

    /// A baseline that evaluates every store of the city and sorts the eligible ones.
    @Benchmark
    public List<Candidate> fullScan() {
        return fullScan(order());
    }

    /// A baseline with one query, on an otherwise idle PostgreSQL that has all its pages in memory.
    @Benchmark
    public List<UUID> postgresql(Database database) throws SQLException {
        return database.ranking().rank(order());
    }

    List<RankingRequest> orders() {
        return orders;
    }

    List<Candidate> rank(RankingRequest request) {
        return ranking.rank(request, map);
    }

    List<Candidate> fullScan(RankingRequest request) {
        return outlets.stream()
                .map(indexedStore -> ranking.rankOne(request, indexedStore))
                .filter(Candidate::isEligible)
                .sorted(FullScan.ORDER)
                .limit(Ranking.MOST_CANDIDATES)
                .toList();
    }

    private RankingRequest order() {
        next = (next + 1) % orders.size();
        return orders.get(next);
    }

    /// A dedicated PostgreSQL with the city's stores and items.
    @State(Scope.Benchmark)
    public static class Database {

        private @Nullable TemporaryPostgres postgres;
        private @Nullable SqlRanking ranking;

        @Setup
        public void load(RankingBenchmark city) throws IOException, SQLException {
            postgres = TemporaryPostgres.start("shared_buffers=512MB");
            ranking = new SqlRanking(postgres.dataSource().getConnection());
            ranking.load(city.outlets);
        }

        @TearDown
        public void stop() throws IOException, SQLException {
            ranking().close();
            Objects.requireNonNull(postgres).close();
        }

        SqlRanking ranking() {
            return Objects.requireNonNull(ranking);
        }
    }
}
