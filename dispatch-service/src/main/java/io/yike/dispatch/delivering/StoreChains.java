package io.yike.dispatch.delivering;

import io.yike.contracts.event.StoreListed;
import io.yike.contracts.event.StoreOwnerLeft;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores each store's chain, and when it last changed hands. Access is checked inside transactions, which cannot wait
/// for store-service.
@Repository
class StoreChains {

    private final JdbcClient jdbc;

    StoreChains(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Bean
    static EventHandler<StoreListed> storeListed(StoreChains chains) {
        return EventHandler.of(
                StoreListed.TYPE,
                StoreListed.class,
                StoreListed::storeId,
                event -> chains.putIfNewer(event.data(), event.sequence())
                        ? EventOutcome.applied()
                        : EventOutcome.ignored("the listing is outdated"));
    }

    /// A retired store has no new owner, and keeps its deliveries.
    @Bean
    static EventHandler<StoreOwnerLeft> storeOwnerLeft(StoreChains chains) {
        return EventHandler.of(StoreOwnerLeft.TYPE, StoreOwnerLeft.class, StoreOwnerLeft::storeId, event -> {
            if (event.data().retired()) {
                return EventOutcome.ignored("the store has no new owner");
            }
            chains.recordHandover(event.data().storeId(), event.data().at());
            return EventOutcome.applied();
        });
    }

    void recordHandover(UUID storeId, Instant at) {
        jdbc.sql("""
                INSERT INTO store_chain (store_id, sequence, owner_since) VALUES (:store, 0, :at)
                ON CONFLICT (store_id) DO UPDATE SET owner_since = greatest(store_chain.owner_since, :at)""").param("store", storeId).param("at", Row.utc(at)).update();
    }

    /// Returns when each of these stores last changed hands. A store that never did is absent.
    Map<UUID, Instant> handovers(List<UUID> storeIds) {
        if (storeIds.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql(
                        "SELECT store_id, owner_since FROM store_chain WHERE store_id = ANY (:stores) AND owner_since IS NOT NULL")
                .param("stores", storeIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("store_id"), row.instant("owner_since"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    boolean putIfNewer(StoreListed store, long sequence) {
        return jdbc.sql("""
                        INSERT INTO store_chain (store_id, chain_id, sequence) VALUES (:store, :chain, :sequence)
                        ON CONFLICT (store_id) DO UPDATE SET chain_id = excluded.chain_id, sequence = excluded.sequence
                         WHERE store_chain.sequence < excluded.sequence""")
                        .param("store", store.storeId())
                        .param("chain", store.chainId())
                        .param("sequence", sequence)
                        .update()
                > 0;
    }

    List<UUID> listStores(Set<UUID> chainIds) {
        return jdbc.sql("SELECT store_id FROM store_chain WHERE chain_id = ANY (:chains)")
                .param("chains", chainIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("store_id")))
                .list();
    }
}
