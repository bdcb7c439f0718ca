package io.yike.demo.city;

import io.yike.cli.stack.DataFolder;
import io.yike.demo.Bins;
import io.yike.demo.DemoCity;
import io.yike.demo.Player;
import io.yike.demo.StackAddresses;
import io.yike.demo.Tour;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.api.RequestObserver;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.DistrictMap;
import io.yike.demo.city.load.ChargedFees;
import io.yike.demo.city.load.Corrections;
import io.yike.demo.city.load.DeliveringStores;
import io.yike.demo.city.load.IndependentShops;
import io.yike.demo.city.load.IndependentShopsRush;
import io.yike.demo.city.load.SideLoad;
import io.yike.demo.city.load.VoucherRush;
import io.yike.demo.city.load.Workloads;
import io.yike.demo.city.samples.SampleData;
import io.yike.demo.city.samples.SampleVisits;
import io.yike.demo.city.setup.CityOfficeSetup;
import io.yike.demo.city.setup.CrewSetup;
import io.yike.demo.city.setup.FacilitySetup;
import io.yike.demo.city.setup.StoreSetup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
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

/// The demo city: a district generated from a seed, whose simulated people use the public API.
public final class SyntheticCity implements DemoCity {

    private static final System.Logger LOG = System.getLogger(SyntheticCity.class.getName());

    private static final Duration PEOPLE_STOP_WITHIN = Duration.ofSeconds(5);

    private final StackAddresses stack;
    private final Clock clock;
    private final District district;
    private final Connection connection;
    private final Pace pace = new Pace(Pace.SHOWING);
    private final CancellableWait waits = new CancellableWait();
    private final ExecutorService people = Executors.newVirtualThreadPerTaskExecutor();
    private final ShownOrder shownOrder;
    private @Nullable FirstOrderTown firstOrderTown;
    private @Nullable Town town;
    private volatile @Nullable Registry loadedRegistry;
    private @Nullable Workforce workforce;
    private volatile @Nullable SharedFacilities facilities;
    private @Nullable Workloads workloads;
    private @Nullable VendingCloud vendingCloud;
    private volatile @Nullable SampleData sampleData;
    private @Nullable VisitorRoles visitor;
    private List<RecyclingCrews.Crew> crews = List.of();

    public SyntheticCity(StackAddresses stack, long seed, Clock clock) {
        this(stack, seed, clock, RequestObserver.NONE);
    }

    /// @param observer is notified of every request that the simulated people send
    public SyntheticCity(StackAddresses stack, long seed, Clock clock, RequestObserver observer) {
        this(stack, seed, clock, new Connection(stack.gateways(), clock, observer));
    }

    /// @param connection the connection to the API, which is closed when this city is closed
    public SyntheticCity(StackAddresses stack, long seed, Clock clock, Connection connection) {
        this.stack = stack;
        this.clock = clock;
        this.district = District.of(seed);
        this.connection = connection;
        this.shownOrder = new ShownOrder(district, clock);
    }

    /// Refuses a data folder whose demo city has another seed. Call it before the platform's slow start.
    public static void requireSeed(DataFolder data, long seed) {
        Registry.in(data.of("demo"), seed);
    }

    @Override
    public void prepareFirstOrder() {
        var registry = Registry.in(stack.demoFolder(), district.seed());
        if (StoreSetup.isDone(registry)) {
            return;
        }
        var small = FirstOrderTown.open(
                district,
                new ApiClient(connection, stack.operator()),
                registry,
                connection,
                stack.platform(),
                clock,
                pace,
                this::shared,
                people);
        firstOrderTown = small;
        // This quote also warms up the services.
        shownOrder.awaitStore(small.town());
    }

    @Override
    public boolean showFirstOrder(Consumer<String> line) {
        var small = firstOrderTown;
        if (small == null) {
            loadTown();
            openForOrdersOnly();
            return showOneOrder(line);
        }
        try (small) {
            var begun = new CountDownLatch(1);
            var whole = small.startCourier(begun::countDown);
            Workforce.await(begun);
            return shownOrder.show(whole, small.recipients(), line);
        }
    }

    @Override
    public String load() {
        loadTown();
        var operator = new ApiClient(connection, stack.operator());
        var registry = Registry.in(stack.demoFolder(), district.seed());
        loadedRegistry = registry;
        new FacilitySetup(district, operator, registry, clock).setUp();
        var shared = SharedFacilities.of(district, registry, connection);
        facilities = shared;
        var binSensors = new BinSensors(shared, clock, waits, district.seed());
        var crewSetup = new CrewSetup(district, operator, registry, clock);
        crewSetup.setUp();
        workloads = new Workloads(
                requireLoaded(town), requireLoaded(workforce), shared, binSensors, crewSetup, connection, people);
        crews = RecyclingCrews.of(registry, connection).crews();
        new CityOfficeSetup(district, operator, registry).setUp();
        DocsExamples.fill(stack, district, registry, samples());
        return "%d stores, %d couriers, %,d items in stock; a house with %d rooms, %d tools and %d locker cells; %d bins, %d crews"
                .formatted(
                        district.shops().size(),
                        district.riders().size(),
                        district.shops().stream()
                                .mapToInt(shop -> shop.stock().size())
                                .sum(),
                        shared.amenities().keySet().stream()
                                .filter(amenity -> !amenity.isTool())
                                .count(),
                        shared.amenities().keySet().stream()
                                .mapToInt(Amenities.Amenity::units)
                                .sum(),
                        SharedFacilities.cells().size(),
                        shared.bins().size(),
                        crews.size());
    }

    /// Creates the platforms, stores and couriers.
    private void loadTown() {
        if (town != null) {
            return;
        }
        var operator = new ApiClient(connection, stack.operator());
        var registry = Registry.in(stack.demoFolder(), district.seed());
        var setup = new StoreSetup(district, operator, registry);
        setup.setUp();
        var loaded = townOf(registry);
        if (!setup.stillExists(loaded)) {
            // The databases were emptied but the registry was not, so create the city again.
            registry = registry.emptied();
            setup = new StoreSetup(district, operator, registry);
            setup.setUp();
            loaded = townOf(registry);
        }
        DocumentedItem.stock(loaded);
        drawStreets();
        town = loaded;
        workforce = new Workforce(loaded, new Recipients(loaded, this::shared), people);
    }

    /// Writes the OpenStreetMap extract that is used for maps, address search and travel times.
    private void drawStreets() {
        try {
            DistrictMap.write(district.streets(), stack.streets());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Town townOf(Registry registry) {
        return Town.of(district, registry, connection, stack.platform(), stack.operator(), clock, pace, waits);
    }

    @Override
    public void open() {
        openForOrdersOnly();
        requireLoaded(workforce).startCrews(crews, requireLoaded(workloads).binSensors());
    }

    /// Like [#open()], but only stores and couriers start work.
    public void openForOrdersOnly() {
        requireLoaded(workforce).startClerksAndCouriers();
    }

    @Override
    public boolean makeOneVisit() {
        var centre = new CommunityCentre(requireLoaded(town), shared());
        return new SampleVisits(requireLoaded(workloads), centre, registry()).makeOneVisit();
    }

    @Override
    public SampleRequests samples() {
        var planned = new OrderGenerator(district, "sample").simpleOrder(1);
        return new SampleRequests(
                connection.write(OrderRequests.quote(planned)),
                connection.write(OrderRequests.order(planned, requireLoaded(town)::storeId, clock.instant())));
    }

    @Override
    public List<Player> players() {
        var operator = new ApiClient(connection, stack.operator());
        return new Players(district, operator, registry()).all();
    }

    @Override
    public Map<String, Tour> tours() {
        return visitor().tours();
    }

    @Override
    public Tour.Scene scene() {
        return Players.scene(district);
    }

    @Override
    public Bins bins() {
        return visitor().bins();
    }

    @Override
    public List<String> courierCodes() {
        return visitor().courier().codes();
    }

    private synchronized VisitorRoles visitor() {
        if (visitor == null) {
            visitor = new VisitorRoles(requireLoaded(workloads), crews, registry(), stack.gateway());
        }
        return visitor;
    }

    @Override
    public String enter(Player player, String language) {
        if (!player.name().equals(Players.RESIDENT_LOGIN)) {
            return player.page();
        }
        return player.page() + Players.homeQuery(Players.home(district), language);
    }

    @Override
    public void handOverTo(Player player) {
        requireLoaded(workforce).handOver(player.name());
    }

    @Override
    public void leaveDeliveriesToVisitor() {
        requireLoaded(workforce).priority().beginBreak();
    }

    @Override
    public void prepareWorkFor(Player player, String language) {
        var samples = sampleData;
        if (player.name().equals(Players.CLERK)) {
            var buyer = new NearbyBuyer(
                    requireLoaded(town), requireLoaded(workforce).recipients(), Players.shop(district));
            people.execute(() -> buyer.order(language));
        } else if (samples != null) {
            people.execute(() -> {
                try {
                    samples.prepareWorkFor(player, language);
                } catch (ApiException failure) {
                    LOG.log(Level.DEBUG, () -> "no work could be prepared for the " + player.name(), failure);
                }
            });
        }
    }

    @Override
    public void addSampleData(String providerKey, Consumer<String> line) {
        var samples = new SampleData(stack, registry(), requireLoaded(workloads), visitor());
        sampleData = samples;
        people.execute(() -> {
            try {
                line.accept(samples.add(providerKey, this::connectVendingMachine));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void connectVendingMachine() {
        vendingCloud();
    }

    @Override
    public Dispensed enterAtVendingMachine(String code, boolean jams) {
        return vendingCloud().enter(code, jams);
    }

    private synchronized VendingCloud vendingCloud() {
        var cloud = vendingCloud;
        if (cloud == null) {
            cloud = VendingCloud.connect(requireLoaded(town), registry(), connection);
            vendingCloud = cloud;
            people.execute(cloud);
        }
        return cloud;
    }

    @Override
    public boolean showOneOrder(Consumer<String> line) {
        requireLoaded(workforce).awaitShifts();
        return shownOrder.show(requireLoaded(town), requireLoaded(workforce).recipients(), line);
    }

    @Override
    public boolean isShownOrderInEventFeed(Consumer<String> line) {
        return shownOrder.isInEventFeed(new ApiClient(connection, stack.platform()), line);
    }

    @Override
    public DayResult day(int orders, DayProgress progress) {
        // `yike init --adopt` refuses a folder with this step.
        registry().once("sample day", () -> {});
        return requireLoaded(workloads).day(orders, progress);
    }

    /// The clients of the chains and fleets, by the id of each store and courier that they act for.
    public Map<UUID, ApiClient> clientsByParty() {
        var loaded = requireLoaded(town);
        var clients = new HashMap<UUID, ApiClient>();
        loaded.shops().forEach((id, shop) -> clients.put(id, loaded.storeClientOf(shop)));
        loaded.riders().forEach((id, rider) -> clients.put(id, loaded.fleetClientOf(rider)));
        return clients;
    }

    /// Places that many orders and waits for their end, without checkouts, restocking, bookings or recycling.
    public DayResult ordersOnly(int orders) {
        return requireLoaded(workloads).ordersOnly(orders);
    }

    @Override
    public RushResult rush(double ordersPerSecond, Duration time) {
        return requireLoaded(workloads)
                .rush(ordersPerSecond, time, Duration.ZERO, elapsed -> elapsed.compareTo(time) <= 0);
    }

    /// Opens short group-buying rounds, and returns when buyers have competed for their places.
    public SideLoad startRounds() {
        return requireLoaded(workloads).startRounds();
    }

    /// Opens a meal programme, and returns when members have competed for their allowances.
    public SideLoad startLunches() {
        return requireLoaded(workloads).startLunches();
    }

    public SideLoad startIndependentShops() {
        return IndependentShopsRush.start(new IndependentShops(requireLoaded(workloads), registry()));
    }

    /// Opens a campaign, and returns when residents have competed for its vouchers and spent them.
    public VoucherRush startVouchers() {
        return requireLoaded(workloads).startVouchers();
    }

    public ChargedFees chargedFees() {
        return requireLoaded(workloads).chargedFees();
    }

    /// Lets some stores deliver their own orders, whenever they are faster than a courier.
    public DeliveringStores startDeliveringStores() {
        return requireLoaded(workloads).workforce().startDeliveringStores();
    }

    /// Returns the load that corrects some orders and deliveries.
    public Corrections corrections() {
        return requireLoaded(workloads).workforce().corrections();
    }

    /// Like [#rush], for as long as the condition holds.
    public RushResult rushWhile(double ordersPerSecond, BooleanSupplier condition) {
        return requireLoaded(workloads)
                .rush(ordersPerSecond, Duration.ofMinutes(1), Duration.ZERO, _ -> condition.getAsBoolean());
    }

    /// Like [#rushWhile(double, BooleanSupplier)], with the bookings and drop-offs spread over the expected time.
    public RushResult rushWhile(double ordersPerSecond, Duration expected, BooleanSupplier condition) {
        return requireLoaded(workloads).rush(ordersPerSecond, expected, expected, _ -> condition.getAsBoolean());
    }

    @Override
    public void stockUp() {
        requireLoaded(workloads).stockUp();
    }

    /// Returns the shared facility, or throws if it is not loaded yet. A courier with a locker delivery from an
    /// earlier run retries until it is loaded.
    private SharedFacilities shared() {
        var opened = facilities;
        if (opened == null) {
            throw new ApiException("the shared house is not open yet");
        }
        return opened;
    }

    /// All that follows the loading shares one registry, because each copy would overwrite the others' entries.
    private Registry registry() {
        var loaded = loadedRegistry;
        return loaded == null ? Registry.in(stack.demoFolder(), district.seed()) : loaded;
    }

    private static <T> T requireLoaded(@Nullable T loaded) {
        if (loaded == null) {
            throw new IllegalStateException("the city is not loaded");
        }
        return loaded;
    }

    @Override
    public void close() {
        waits.cancel();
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
