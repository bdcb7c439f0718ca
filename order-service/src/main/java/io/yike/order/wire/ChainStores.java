package io.yike.order.wire;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.yike.contracts.store.client.StoresApi;
import io.yike.contracts.store.model.StorePageJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Lets a chain act as its stores. It reads them from store-service and not from listings, because a chain may use a
/// store at once after registering it, and a joint settlement must cover exactly the present stores. The list is cached
/// briefly: one page of sales makes dozens of requests.
@Component
public class ChainStores {

    private static final int PAGE = 200;

    private final StoresApi stores;
    private final LoadingCache<UUID, Set<UUID>> byChain = Caffeine.newBuilder()
            .expireAfterWrite(Duration.ofSeconds(10))
            .maximumSize(1_000)
            .build(this::list);

    ChainStores(ServiceClients clients) {
        this.stores = clients.create(StoresApi.class, "store-service");
    }

    /// Returns a chain with the role `store` for each of its stores, and other callers unchanged. Do not call
    /// it in a transaction.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if store-service does not respond
    public Caller expand(Caller caller) {
        if (!caller.has(Role.CHAIN) || caller.has(Role.OPERATOR)) {
            return caller;
        }
        return caller.actingFor(
                Role.STORE,
                Wire.partyIds(caller, Role.CHAIN).stream()
                        .flatMap(chainId -> byChain.get(chainId).stream())
                        .toList());
    }

    /// Like [#expand], but reloads a list that lacks this store, which may have been registered just now.
    public Caller expandFor(UUID storeId, Caller caller) {
        Caller expanded = expand(caller);
        if (expanded.is(Role.STORE, storeId)) {
            return expanded;
        }
        byChain.invalidateAll(Wire.partyIds(caller, Role.CHAIN));
        return expand(caller);
    }

    /// Returns the chain's stores as they are now. Do not call it in a transaction.
    public Set<UUID> list(UUID chainId) {
        Set<UUID> ids = new HashSet<>();
        String cursor = null;
        do {
            StorePageJson page = Objects.requireNonNull(
                    stores.listStores(null, null, "wgs84", 1_000, null, null, chainId, false, null, cursor, PAGE)
                            .getBody());
            page.getItems().forEach(store -> ids.add(store.getId()));
            cursor = page.getNextCursor();
        } while (cursor != null);
        return ids;
    }
}
