package io.yike.webhook.publishing;

import io.yike.contracts.event.StoreListed;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.kit.jdbc.Row;
import io.yike.webhook.publishing.domain.Party;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores each store's chain, and when it last changed hands. [EventLog] adds the chain to an event's recipients in the
/// statement that stores the event, which cannot wait for store-service. Earlier events stay in the earlier chain's
/// feed.
@Repository
public class StoreChains {

    private final JdbcClient jdbc;

    StoreChains(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// A listing is no public event. It names the chain that receives the store's events from then on.
    @Bean
    static EventHandler<StoreListed> storeListed(StoreChains chains) {
        return EventHandler.of(
                StoreListed.TYPE,
                StoreListed.class,
                StoreListed::storeId,
                event -> chains.putIfNewer(event.data().storeId(), event.data().chainId(), event.sequence())
                        ? EventOutcome.applied()
                        : EventOutcome.ignored("the listing is outdated"));
    }

    /// Stores a store's chain, unless a later listing is stored.
    ///
    /// @param chainId null for an independent store
    boolean putIfNewer(UUID storeId, @Nullable UUID chainId, long sequence) {
        return jdbc.sql("""
                        insert into store_chain (store, chain, sequence) values (:store, :chain, :sequence)
                        on conflict (store) do update set chain = excluded.chain, sequence = excluded.sequence
                        where store_chain.sequence < excluded.sequence
                        """)
                        .param("store", Party.store(storeId).toString())
                        .param(
                                "chain",
                                chainId == null ? null : Party.chain(chainId).toString())
                        .param("sequence", sequence)
                        .update()
                > 0;
    }

    /// Stores that a store has changed hands.
    public void recordHandover(UUID storeId, Instant at) {
        jdbc.sql("""
                        insert into store_chain (store, sequence, owner_since) values (:store, 0, :at)
                        on conflict (store) do update set owner_since = greatest(store_chain.owner_since, :at)
                        """)
                .param("store", Party.store(storeId).toString())
                .param("at", Row.utc(at))
                .update();
    }

    /// Returns when the store last changed hands.
    public Optional<Instant> findHandover(UUID storeId) {
        return jdbc.sql("select owner_since from store_chain where store = :store and owner_since is not null")
                .param("store", Party.store(storeId).toString())
                .query(Row.to(row -> row.instant("owner_since")))
                .optional();
    }
}
