package io.yike.benchmarks.store;

import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.osm.Earth;
import io.yike.payments.Money;
import io.yike.store.ranking.CourierArrivals;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.Label;
import io.yike.store.ranking.Need;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.StoreScope;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Reach;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Generates the stores of many cities from a seed. Stores are densest in each city's centre, and each stocks some of
/// 4,096 articles. A store is derived from its number alone, so the generator adds no memory to the measured index.
/// @param stores the total number of stores
/// @param cities the number of cities, which all have the same number of stores
record NationwideStores(int stores, int cities, long seed) implements CourierArrivals {

    static final int ARTICLES = 4_096;
    static final double LONGEST_REACH_METRES = 3_000;
    static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");
    private static final double DENSE_METRES = 4_500;
    private static final double SOUTH = 22;
    private static final double WEST = 100;
    private static final double CITY_SPACING_DEGREES = 2;
    private static final int CITIES_IN_A_ROW = 10;

    /// Each has about 70 of a city's 3,500 stores.
    private static final List<UUID> CHAINS =
            IntStream.range(0, 10).mapToObj(chain -> new UUID(1, chain)).toList();

    static final List<ShelfItem> ITEMS = IntStream.range(0, ARTICLES)
            .mapToObj(article -> new ShelfItem(
                    3, new Money(300 + article, "CNY"), null, null, Label.of("Article " + article, null, null)))
            .toList();
    static final List<String> SKUS = IntStream.range(0, ARTICLES)
            .mapToObj(article -> "69" + (10_000 + article))
            .toList();
    private static final Map<String, Integer> ARTICLE_NUMBER_BY_SKU =
            IntStream.range(0, ARTICLES).boxed().collect(Collectors.toUnmodifiableMap(SKUS::get, Function.identity()));

    /// The share of stores that stock each article, from 90 % for the first to 10 % for the last.
    private static final long[] SHARES = IntStream.range(0, ARTICLES)
            .mapToLong(article -> (long) ((0.9 - 0.8 * article / ARTICLES) * (1L << Integer.SIZE)))
            .toArray();

    private static final List<OpeningHours> HOURS = List.of(
            OpeningHours.always(),
            daily(new Opening(7 * 60, 23 * 60)),
            daily(new Opening(8 * 60 + 30, 22 * 60)),
            daily(new Opening(17 * 60, 2 * 60)));
    private static final List<Reach> REACHES = IntStream.rangeClosed(2, 6)
            .mapToObj(half -> (Reach) new Reach.Radius(500 * half))
            .toList();
    private static final List<Duration> PREPARATIONS = IntStream.range(4, 24)
            .mapToObj(half -> Duration.ofSeconds(30L * half))
            .toList();
    private static final List<Availability> AVAILABILITIES = Arrays.stream(Availability.State.values())
            .map(state -> new Availability(state, null, NOW))
            .toList();

    /// Generates a store whose stock is computed on demand.
    IndexedStore outlet(int number) {
        Random random = new Random(hash(number, 0));
        int availabilityIndex = random.nextInt(20);
        Store store = new Store(
                id(number),
                new Profile(
                        "Store " + number,
                        chain(number),
                        "",
                        place(number % cities, random),
                        ZONE,
                        HOURS.get(Math.max(0, random.nextInt(10) - 6)),
                        Map.of(),
                        REACHES.get(random.nextInt(REACHES.size())),
                        Map.of(),
                        PREPARATIONS.get(random.nextInt(PREPARATIONS.size())),
                        10,
                        false,
                        0),
                AVAILABILITIES.get(availabilityIndex < AVAILABILITIES.size() ? availabilityIndex : 0),
                1,
                NOW);
        return new IndexedStore(store, random.nextInt(11), new Shelf(this, number));
    }

    /// Returns the store's chain. One store in five belongs to a chain.
    private @Nullable UUID chain(int number) {
        int drawn = Math.floorMod(hash(number, -1), 5 * CHAINS.size());
        return drawn < CHAINS.size() ? CHAINS.get(drawn) : null;
    }

    /// Returns the same order for the own stores of one of the chains.
    RankingRequest withinAChain(RankingRequest order, Random random) {
        return order.within(StoreScope.of(CHAINS.get(random.nextInt(CHAINS.size()))));
    }

    UUID id(int number) {
        return new UUID(hash(number, 1), number);
    }

    /// Finds the best store by scanning every store of the destination's city.
    @Nullable IndexedStore first(RankingRequest request, List<IndexedStore> outlets) {
        IndexedStore best = null;
        double metresToBest = 0;
        long soonest = Long.MAX_VALUE;
        int city = (int) Math.round((request.destination().latitude() - SOUTH) / CITY_SPACING_DEGREES) * CITIES_IN_A_ROW
                + (int) Math.round((request.destination().longitude() - WEST) / CITY_SPACING_DEGREES);
        for (int i = city; i < outlets.size(); i += cities) {
            IndexedStore indexedStore = outlets.get(i);
            if (request.terms().scope() instanceof StoreScope.OfChain(UUID chainId) && !chainId.equals(chain(i))) {
                continue;
            }
            double metres = indexedStore.store().profile().point().metresTo(request.destination());
            long promise = promise(request, indexedStore, metres);
            if (promise >= 0 && (promise < soonest || (promise == soonest && metres < metresToBest))) {
                best = indexedStore;
                soonest = promise;
                metresToBest = metres;
            }
        }
        return best;
    }

    /// Generates an order near stores, with one to five articles. Common articles are more likely.
    RankingRequest order(Random random) {
        TreeMap<String, Need> needs = new TreeMap<>();
        int lines = 1 + random.nextInt(5);
        while (needs.size() < lines) {
            double drawn = random.nextDouble();
            needs.put(SKUS.get((int) (drawn * drawn * ARTICLES)), Need.of(1));
        }
        Coordinate place = place(random.nextInt(cities), random);
        return new RankingRequest(Fulfilment.DELIVERY, needs, place, null, NOW, Duration.ofMinutes(60), Map.of());
    }

    /// Simulated courier arrival times of 1 to 8 minutes, constant within each area of about 1.2 km.
    @Override
    public Duration expectedArrival(Coordinate at) {
        long area = (long) Math.floor(at.latitude() * 90) * 31 + (long) Math.floor(at.longitude() * 90);
        return Duration.ofSeconds(60 + Math.floorMod(area * 97, 420));
    }

    @Override
    public Duration soonestArrival() {
        return Duration.ofSeconds(60);
    }

    /// An independent implementation of the promise for an immediate order. Returns the seconds until delivery, or -1
    /// if the store is not eligible.
    long promise(RankingRequest request, IndexedStore indexedStore, double metres) {
        Profile profile = indexedStore.store().profile();
        if (metres > ((Reach.Radius) profile.reach()).metres()
                || indexedStore.store().availability().state() != Availability.State.OPEN
                || indexedStore.openOrders() >= profile.loadCap()) {
            return -1;
        }
        for (String sku : request.needs().keySet()) {
            if (indexedStore.find(sku) == null) {
                return -1;
            }
        }
        long ready = Math.max(
                profile.preparation().toSeconds(),
                expectedArrival(profile.point()).toSeconds());
        boolean open = indexedStore.store().isWithinHoursAt(request.now())
                && indexedStore.store().isWithinHoursAt(request.now().plusSeconds(ready));
        return open ? ready + travelSeconds(metres) : -1;
    }

    /// Returns a lower bound, in seconds, for the promise of any store at this distance.
    static long soonest(double metres) {
        return PREPARATIONS.getFirst().toSeconds() + travelSeconds(metres);
    }

    private static long travelSeconds(double metres) {
        return StraightLineTravelTimes.DEFAULTS
                .over(metres, Mode.RIDING)
                .duration()
                .toSeconds();
    }

    boolean stocksArticle(int store, int article) {
        return hash(store, article + 2) >>> Integer.SIZE < SHARES[article];
    }

    static int number(String sku) {
        return Objects.requireNonNull(ARTICLE_NUMBER_BY_SKU.get(sku));
    }

    /// Returns a store's stock as a hexadecimal bit set with one bit per article.
    String stock(int store) {
        byte[] bits = new byte[ARTICLES / 8];
        for (int article = 0; article < ARTICLES; article++) {
            bits[article / 8] |= (byte) (stocksArticle(store, article) ? 1 << article % 8 : 0);
        }
        return HexFormat.of().formatHex(bits);
    }

    private Coordinate place(int city, Random random) {
        int row = city / CITIES_IN_A_ROW;
        double south = SOUTH + row * CITY_SPACING_DEGREES;
        double west = WEST + city % CITIES_IN_A_ROW * CITY_SPACING_DEGREES;
        return new Coordinate(
                south + random.nextGaussian() * DENSE_METRES / Earth.METRES_PER_DEGREE,
                west
                        + random.nextGaussian()
                                * DENSE_METRES
                                / Earth.METRES_PER_DEGREE
                                / Math.cos(Math.toRadians(south)));
    }

    /// SplitMix64: a deterministic pseudo-random number for the arguments.
    private long hash(long store, long salt) {
        long bits = seed * 0x9E3779B97F4A7C15L + store * 0xBF58476D1CE4E5B9L + salt * 0x94D049BB133111EBL;
        bits = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
        return bits ^ bits >>> 31;
    }

    private static OpeningHours daily(Opening opening) {
        return new OpeningHours(
                Arrays.stream(DayOfWeek.values()).collect(Collectors.toMap(day -> day, _ -> List.of(opening))),
                Map.of());
    }

    /// A store's stock, computed on demand and never stored.
    private static final class Shelf extends AbstractMap<String, ShelfItem> {

        private final NationwideStores nation;
        private final int store;

        Shelf(NationwideStores nation, int store) {
            this.nation = nation;
            this.store = store;
        }

        @Override
        public @Nullable ShelfItem get(@Nullable Object sku) {
            Integer article = sku == null ? null : ARTICLE_NUMBER_BY_SKU.get(sku);
            return article != null && nation.stocksArticle(store, article) ? ITEMS.get(article) : null;
        }

        /// The inherited method would list the whole stock.
        @Override
        public boolean containsKey(@Nullable Object sku) {
            return get(sku) != null;
        }

        /// Ignores the update, so that only the index's work is measured.
        @Override
        public @Nullable ShelfItem put(String sku, ShelfItem item) {
            return item;
        }

        @Override
        public void forEach(BiConsumer<? super String, ? super ShelfItem> action) {
            for (int article = 0; article < ARTICLES; article++) {
                if (nation.stocksArticle(store, article)) {
                    action.accept(SKUS.get(article), ITEMS.get(article));
                }
            }
        }

        @Override
        public Set<Entry<String, ShelfItem>> entrySet() {
            return IntStream.range(0, ARTICLES)
                    .filter(article -> nation.stocksArticle(store, article))
                    .boxed()
                    .collect(Collectors.toUnmodifiableMap(SKUS::get, ITEMS::get))
                    .entrySet();
        }
    }
}
