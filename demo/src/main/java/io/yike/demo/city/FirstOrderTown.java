package io.yike.demo.city;

import io.yike.cli.ClientCredentials;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.District;
import io.yike.demo.city.setup.StoreSetup;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// A minimal town of one store and one courier, each with their own API client. They deliver the first order of a new
/// city before the rest is loaded, and stop afterwards.
///
/// @param town contains the store; the courier joins later
/// @param recipients the simulated recipients of the orders
record FirstOrderTown(
        StoreSetup setup, Registry registry, Connection connection, Town town, Recipients recipients, Executor people)
        implements AutoCloseable {

    /// Creates the store and starts its simulated clerk. No courier works yet.
    ///
    /// @param whole the district, of which only the smallest part is used
    static FirstOrderTown open(
            District whole,
            ApiClient operator,
            Registry registry,
            Connection connection,
            ClientCredentials platform,
            Clock clock,
            Pace pace,
            Supplier<SharedFacilities> facilitiesSupplier,
            Executor people) {
        var district = whole.smallest();
        var shop = district.shops().getFirst();
        var setup = new StoreSetup(district, operator, registry);
        setup.openShop(shop);
        var storeId = registry.getId(RegistryKeys.of(shop));
        var buyer = new ApiClient(connection, platform);
        var town = new Town(
                district,
                clock,
                pace,
                new CancellableWait(),
                Map.of(storeId, shop),
                Map.of(),
                Map.of(shop.chain(), new ApiClient(connection, registry.getClient(RegistryKeys.terminalOf(shop)))),
                Map.of(),
                buyer,
                buyer,
                operator);
        var recipients = new Recipients(town, facilitiesSupplier);
        people.execute(new StoreTerminal(town, storeId, shop, recipients, people));
        return new FirstOrderTown(setup, registry, connection, town, recipients, people);
    }

    /// Starts the courier's shift.
    ///
    /// @param begun called once the courier is on shift and has reported a position
    /// @return the town with the store and the courier
    Town startCourier(Runnable begun) {
        var rider = town.district().riders().getFirst();
        setup.registerCourier(rider);
        var courierId = registry.getId(RegistryKeys.of(rider));
        var whole =
                town.with(courierId, rider, new ApiClient(connection, registry.getClient(RegistryKeys.phoneOf(rider))));
        people.execute(new CourierShift(whole, courierId, rider, recipients, new VisitorPriority(whole), begun));
        return whole;
    }

    @Override
    public void close() {
        town.waits().cancel();
    }
}
