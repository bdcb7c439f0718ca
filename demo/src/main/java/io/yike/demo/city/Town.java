package io.yike.demo.city;

import io.yike.cli.ClientCredentials;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Rider;
import io.yike.demo.city.district.Rider.Fleet;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.district.Shop.Chain;
import io.yike.demo.city.setup.StoreSetup;
import java.time.Clock;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The district with its ids in the API, and the API clients of its organisations.
///
/// @param shops the shops, by their id in store-service
/// @param riders the couriers, by their id in dispatch-service
/// @param platform the large platform, which places most orders
/// @param smallPlatform a second platform, which cannot see the orders of the first
/// @param operator the operator's client, used for stores that the demo did not register
public record Town(
        District district,
        Clock clock,
        Pace pace,
        CancellableWait waits,
        Map<UUID, Shop> shops,
        Map<UUID, Rider> riders,
        Map<Chain, ApiClient> chains,
        Map<Fleet, ApiClient> fleets,
        ApiClient platform,
        ApiClient smallPlatform,
        ApiClient operator) {

    static Town of(
            District district,
            Registry registry,
            Connection connection,
            ClientCredentials platform,
            ClientCredentials operator,
            Clock clock,
            Pace pace,
            CancellableWait waits) {
        return new Town(
                district,
                clock,
                pace,
                waits,
                district.shops().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                shop -> registry.getId(RegistryKeys.of(shop)), Function.identity())),
                district.riders().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                rider -> registry.getId(RegistryKeys.of(rider)), Function.identity())),
                clients(Chain.values(), Chain::title, registry, connection),
                clients(Fleet.values(), Fleet::title, registry, connection),
                new ApiClient(connection, platform),
                new ApiClient(connection, registry.getClient(StoreSetup.SMALL_PLATFORM)),
                new ApiClient(connection, operator));
    }

    /// A copy whose only courier is this one.
    Town with(UUID courierId, Rider rider, ApiClient phone) {
        return new Town(
                district,
                clock,
                pace,
                waits,
                shops,
                Map.of(courierId, rider),
                chains,
                Map.of(rider.fleet(), phone),
                platform,
                smallPlatform,
                operator);
    }

    public UUID storeId(Shop shop) {
        return shops.entrySet().stream()
                .filter(entry -> entry.getValue().equals(shop))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    /// The API client of the shop's point of sale.
    public ApiClient storeClientOf(Shop shop) {
        return client(chains, shop.chain());
    }

    public ApiClient fleetClientOf(Rider rider) {
        return client(fleets, rider.fleet());
    }

    private static <E> Map<E, ApiClient> clients(
            E[] all, Function<E, String> title, Registry registry, Connection connection) {
        return Arrays.stream(all)
                .collect(Collectors.toUnmodifiableMap(
                        Function.identity(), each -> new ApiClient(connection, registry.getClient(title.apply(each)))));
    }

    private static <E> ApiClient client(Map<E, ApiClient> clients, E of) {
        var client = clients.get(of);
        if (client == null) {
            throw new IllegalStateException("no client acts for " + of);
        }
        return client;
    }
}
