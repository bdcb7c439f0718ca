package io.yike.store.registering;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Standing;
import io.yike.store.registering.domain.Store;
import java.sql.Types;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Suspends the branches of a retired chain, and reinstates them when it is restored. It works in the caller's
/// transaction.
@Component
public class RetiredChains {

    private final Stores stores;
    private final ChangeAvailability availability;
    private final JdbcClient jdbc;

    RetiredChains(Stores stores, ChangeAvailability availability, JdbcClient jdbc) {
        this.stores = stores;
        this.availability = availability;
        this.jdbc = jdbc;
    }

    /// Suspends the active branches. They get no more offers, and can finish the orders that they have accepted.
    public void retire(UUID chainId, Instant at) {
        if (!recordChange(chainId, at)) {
            return;
        }
        for (Store listed : stores.listOfChain(chainId)) {
            Store branch = stores.lock(listed.id()).orElseThrow();
            if (branch.isActive()) {
                Availability before = branch.availability();
                jdbc.sql("""
                        INSERT INTO retired_branch (chain_id, store_id, state, until) VALUES (:chain, :store, :state, :until)
                        ON CONFLICT (chain_id, store_id) DO UPDATE SET state = EXCLUDED.state, until = EXCLUDED.until""")
                        .param("chain", chainId)
                        .param("store", branch.id())
                        .param("state", WireValues.wireValue(before.state()))
                        .param("until", WireValues.timeOrNull(before.until()), Types.TIMESTAMP_WITH_TIMEZONE)
                        .update();
                availability.changeStanding(branch.id(), Standing.SUSPENDED, null);
            }
        }
    }

    /// Puts the branches back as they were, except those about which an operator has decided since.
    public void restore(UUID chainId, Instant at) {
        if (!recordChange(chainId, at)) {
            return;
        }
        record Suspended(
                UUID storeId,
                Availability.State state,
                @Nullable Instant until) {}
        var branches = jdbc.sql("""
                WITH taken AS (DELETE FROM retired_branch WHERE chain_id = :chain RETURNING *)
                SELECT taken.* FROM taken JOIN store ON store.id = store_id AND store.chain_id = :chain ORDER BY store_id""")
                .param("chain", chainId)
                .query(Row.to(row -> new Suspended(
                        row.uuid("store_id"),
                        WireValues.constant(Availability.State.class, row.text("state")),
                        row.findInstant("until").orElse(null))))
                .list();
        for (Suspended branch : branches) {
            Availability current = stores.lock(branch.storeId()).orElseThrow().availability();
            if (current.standing() == Standing.SUSPENDED && current.standingReason() == null) {
                availability.changeStanding(branch.storeId(), Standing.ACTIVE, null);
                // A pause whose end has passed is over, and its deadline stores that.
                availability.change(branch.storeId(), branch.state(), branch.until());
            }
        }
    }

    /// Locks the chain's row. Returns false if a later change is already known.
    private boolean recordChange(UUID chainId, Instant at) {
        return jdbc.sql("""
                INSERT INTO retired_chain (chain_id, changed_at) VALUES (:chain, :at)
                ON CONFLICT (chain_id) DO UPDATE SET changed_at = EXCLUDED.changed_at
                WHERE retired_chain.changed_at <= EXCLUDED.changed_at""").param("chain", chainId).param("at", Row.utc(at)).update() == 1;
    }
}
