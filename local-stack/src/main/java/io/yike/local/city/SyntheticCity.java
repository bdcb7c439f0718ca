package io.yike.local.city;

import io.yike.local.DemoCity;
import io.yike.local.Player;
import io.yike.local.StackAddresses;
import io.yike.local.city.api.ApiClient;
import io.yike.local.city.api.ApiException;
import io.yike.local.city.api.CancellableWait;
import io.yike.local.city.api.Connection;
import io.yike.local.city.api.Witness;
import io.yike.local.city.district.District;
import io.yike.local.city.district.DistrictMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The demo city: a district made from a seed, and its people at work on the public API.
public final class SyntheticCity implements DemoCity {

    private static final System.Logger LOG = System.getLogger(SyntheticCity.class.getName());

    private static final Duration PEOPLE_STOP_WITHIN = Duration.ofSeconds(5);

    private final StackAddresses stack;
    private final Clock clock;
    private final District district;
    private final Connection connection;
    private final Pace pace = new Pace(Pace.SHOWING);
    private final CancellableWait patience = new CancellableWait();
    private final ExecutorService people = Executors.newVirtualThreadPerTaskExecutor();
    private final ShownOrder shownOrder;
    private @Nullable SmallTown smallTown;
    private @Nullable Town town;
    private @Nullable Workforce workforce;
    private volatile @Nullable Sharing sharing;
    private @Nullable Workloads workloads;
    private @Nullable VendingCloud vendingCloud;
    private volatile @Nullable SampleData sampleData;
    private List<Collecting.Crew> crews = List.of();

    public SyntheticCity(StackAddresses stack, long seed, Clock clock) {
        this(stack, seed, clock, Witness.NOBODY);
    }

    /// @param witness hears of every request that its people send
    public SyntheticCity(StackAddresses stack, long seed, Clock clock, Witness witness) {
        this(stack, seed, clock, new Connection(stack.gateways(), clock, witness));
    }

    /// @param connection the city closes it
    public SyntheticCity(StackAddresses stack, long seed, Clock clock, Connection connection) {
        this.stack = stack;
        this.clock = clock;
        this.district = District.of(seed);
        this.connection = connection;
        this.shownOrder = new ShownOrder(district, clock);
    }

    @Override
    public void prepareFirstOrder() {
        var registry = Registry.in(stack.demoFolder(), district.seed());
        if (Founding.isDone(registry)) {
            return;
        }
        var small = SmallTown.open(
                district,
                new ApiClient(connection, stack.operator()),
                registry,
                connection,
                stack.platform(),
                clock,
                pace,
                this::shared,
                people);
        smallTown = small;
        // Also the first question that the services answer.
        shownOrder.serviceableWish(small.town());
    }

    @Override
    public boolean showFirstOrder(Consumer<String> line) {
        var small = smallTown;
        if (small == null) {
            loadTown();
            openForOrdersOnly();
            return showOneOrder(line);
        }
        try (small) {
            var begun = new CountDownLatch(1);
            var whole = small.engageCourier(begun::countDown);
            Workforce.await(begun);
            return shownOrder.show(whole, small.visitors(), line);
        }
    }

    @Override
    public String load() {
        loadTown();
        var operator = new ApiClient(connection, stack.operator());
        var registry = Registry.in(stack.demoFolder(), district.seed());
        new SharingFounding(district, operator, registry, clock).found();
        var shared = Sharing.of(district, registry, connection);
        sharing = shared;
        var binWatch = new BinWatch(shared, clock, patience, district.seed());
        var founded = new CollectingFounding(district, operator, registry, clock);
        founded.found();
        workloads = new Workloads(known(town), known(workforce), shared, binWatch, founded, connection, people);
        crews = Collecting.of(registry, connection).crews();
        new OfficeFounding(district, operator, registry).found();
        DocsCalls.fill(stack, district, registry, samples());
        return "%d stores, %d couriers, %,d items in stock; a house with %d rooms, %d tools and %d locker cells; %d bins, %d crews"
                .formatted(
                        district.shops().size(),
                        district.riders().size(),
                        district.shops().stream()
                                .mapToInt(shop -> shop.stock().size())
                                .sum(),
                        shared.things().keySet().stream()
                                .filter(thing -> !thing.isTool())
                                .count(),
                        shared.things().keySet().stream()
                                .mapToInt(Amenities.Amenity::units)
                                .sum(),
                        Sharing.cells().size(),
                        shared.bins().size(),
                        crews.size());
    }

    /// Whoever orders, sells and delivers.
    private void loadTown() {
        if (town != null) {
            return;
        }
        var operator = new ApiClient(connection, stack.operator());
        var registry = Registry.in(stack.demoFolder(), district.seed());
        var founding = new Founding(district, operator, registry);
        founding.found();
        var loaded = townOf(registry);
        if (!founding.stands(loaded)) {
            // The databases were emptied and the memory of the city was not: it is made anew.
            registry = registry.forgotten();
            founding = new Founding(district, operator, registry);
            founding.found();
            loaded = townOf(registry);
        }
        upgrade(operator, registry);
        drawStreets();
        town = loaded;
        workforce = new Workforce(loaded, new Visitors(loaded, this::shared), people);
    }

    /// The extract for maps, address search and travel times.
    private void drawStreets() {
        try {
            DistrictMap.write(district.streets(), stack.streets());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void upgrade(ApiClient operator, Registry registry) {
        registry.once(ReleasedCityUpgrade.STEP, () -> ReleasedCityUpgrade.run(district, operator, registry));
    }

    private Town townOf(Registry registry) {
        return Town.of(district, registry, connection, stack.platform(), stack.operator(), clock, pace, patience);
    }

    @Override
    public void open() {
        openForOrdersOnly();
        known(workforce).startCrews(crews, known(workloads).binWatch());
    }

    /// Like [#open()], but only stores and couriers start work.
    public void openForOrdersOnly() {
        known(workforce).startClerksAndCouriers();
    }

    @Override
    public SampleRequests samples() {
        var wish = new Shopping(district, "sample").simpleWish(1);
        return new SampleRequests(
                connection.write(OrderForms.quote(wish)),
                connection.write(OrderForms.order(wish, known(town)::storeId, clock.instant())));
    }

    @Override
    public List<Player> players() {
        var operator = new ApiClient(connection, stack.operator());
        var registry = Registry.in(stack.demoFolder(), district.seed());
        return new Players(district, operator, registry).all();
    }

    @Override
    public void welcome(Player player) {
        known(workforce).handOver(player.name());
    }

    @Override
    public void leaveRoundToVisitor() {
        known(workforce).priority().beginBreak();
    }

    @Override
    public void prepareWorkFor(Player player) {
        var samples = sampleData;
        if (player.name().equals(Players.CLERK)) {
            people.execute(new NextDoor(known(town), known(workforce).visitors(), Players.shop(district))::order);
        } else if (samples != null) {
            people.execute(() -> {
                try {
                    samples.prepareWorkFor(player);
                } catch (ApiException failure) {
                    LOG.log(Level.DEBUG, () -> "no work could be prepared for the " + player.name(), failure);
                }
            });
        }
    }

    @Override
    public void addSampleData(String providerKey, Consumer<String> line) {
        var registry = Registry.in(stack.demoFolder(), district.seed());
        var samples = new SampleData(stack, registry, known(workloads), crews);
        sampleData = samples;
        people.execute(() -> {
            try {
                vendingCloud(registry);
            } catch (ApiException failure) {
                LOG.log(patience.lasts() ? Level.WARNING : Level.DEBUG, "the vending machine was not added", failure);
            }
        });
        people.execute(() -> {
            try {
                line.accept("sample data added, with %,d orders in the past week".formatted(samples.add(providerKey)));
            } catch (ApiException | IOException | SQLException failure) {
                if (patience.lasts()) {
                    line.accept("the sample data is incomplete: " + failure.getMessage());
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void connectVendingMachine() {
        vendingCloud(Registry.in(stack.demoFolder(), district.seed()));
    }

    @Override
    public String enterAtVendingMachine(String code, boolean jams) {
        return vendingCloud(Registry.in(stack.demoFolder(), district.seed())).enter(code, jams);
    }

    private synchronized VendingCloud vendingCloud(Registry registry) {
        var cloud = vendingCloud;
        if (cloud == null) {
            cloud = VendingCloud.connect(known(town), registry, connection);
            vendingCloud = cloud;
            people.execute(cloud);
        }
        return cloud;
    }

    @Override
    public boolean showOneOrder(Consumer<String> line) {
        known(workforce).awaitShifts();
        return shownOrder.show(known(town), known(workforce).visitors(), line);
    }

    @Override
    public boolean isToldOutside(Consumer<String> line) {
        return shownOrder.isInEventFeed(new ApiClient(connection, stack.platform()), line);
    }

    @Override
    public CityDay day(int orders, DayProgress progress) {
        return known(workloads).day(orders, progress);
    }

    /// The clients of the chains and fleets, by the id of each store and courier that they act for.
    public Map<UUID, ApiClient> clientsByParty() {
        var loaded = known(town);
        var clients = new HashMap<UUID, ApiClient>();
        loaded.shops().forEach((id, shop) -> clients.put(id, loaded.tillOf(shop)));
        loaded.riders().forEach((id, rider) -> clients.put(id, loaded.fleetOf(rider)));
        return clients;
    }

    /// Places that many orders and waits for their end, without checkouts, restocking, bookings or recycling.
    public CityDay ordersOnly(int orders) {
        return known(workloads).ordersOnly(orders);
    }

    @Override
    public Rushed rush(double ordersPerSecond, Duration time) {
        return known(workloads).rush(ordersPerSecond, time, elapsed -> elapsed.compareTo(time) <= 0);
    }

    /// Opens short group-buying rounds, and returns when buyers have competed for their places.
    public SideLoad startRounds() {
        return known(workloads).startRounds();
    }

    /// Opens a meal programme, and returns when members have competed for their allowances.
    public SideLoad startLunches() {
        return known(workloads).startLunches();
    }

    /// Like [#rush], for as long as the condition holds.
    public Rushed rushWhile(double ordersPerSecond, BooleanSupplier condition) {
        return known(workloads).rush(ordersPerSecond, Duration.ofMinutes(1), _ -> condition.getAsBoolean());
    }

    @Override
    public void stockUp() {
        known(workloads).stockUp();
    }

    /// A courier who brings something from an earlier run to the locker waits until the house is there.
    private Sharing shared() {
        var opened = sharing;
        if (opened == null) {
            throw new ApiException("the shared house is not open yet");
        }
        return opened;
    }

    private static <T> T known(@Nullable T loaded) {
        if (loaded == null) {
            throw new IllegalStateException("the city is not loaded");
        }
        return loaded;
    }

    @Override
    public void close() {
        patience.end();
        connection.close();
        people.shutdownNow();
        try {
            if (!people.awaitTermination(PEOPLE_STOP_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, "some simulated people did not stop in time");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
