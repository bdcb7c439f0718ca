package io.yike.store.registering;

import io.yike.kit.jdbc.Row;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Standing;
import io.yike.store.registering.domain.Store;
import java.time.Instant;
import java.util.UUID;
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
                        UPDATE retired_chain SET suspended = suspended || :store,
                            closed = CASE WHEN :wasClosed THEN closed || :store ELSE closed END
                        WHERE chain_id = :chain""")
                        .param("store", branch.id())
                        .param("wasClosed", before.state() != Availability.State.OPEN && before.until() == null)
                        .param("chain", chainId)
                        .update();
                availability.changeStanding(branch.id(), Standing.SUSPENDED, null);
            }
        }
    }

    /// Reinstates the branches that [#retire] suspended, except those about which an operator has decided since.
    public void restore(UUID chainId, Instant at) {
        if (!recordChange(chainId, at)) {
            return;
        }
        record Suspended(UUID storeId, boolean wasClosed) {}
        var branches = jdbc.sql("""
                SELECT id, id = ANY (closed) AS was_closed FROM retired_chain JOIN store USING (chain_id)
                WHERE chain_id = :chain AND id = ANY (suspended) ORDER BY id""")
                .param("chain", chainId)
                .query(Row.to(row -> new Suspended(row.uuid("id"), row.flag("was_closed"))))
                .list();
        for (Suspended branch : branches) {
            Availability current = stores.lock(branch.storeId()).orElseThrow().availability();
            if (current.standing() == Standing.SUSPENDED && current.standingReason() == null) {
                availability.changeStanding(branch.storeId(), Standing.ACTIVE, null);
                if (branch.wasClosed()) {
                    availability.change(branch.storeId(), Availability.State.CLOSED, null);
                }
            }
        }
        jdbc.sql("UPDATE retired_chain SET suspended = '{}', closed = '{}' WHERE chain_id = :chain")
                .param("chain", chainId)
                .update();
    }

    /// Locks the chain's row. Returns false if a later change is already known.
    private boolean recordChange(UUID chainId, Instant at) {
        return jdbc.sql("""
                INSERT INTO retired_chain (chain_id, changed_at) VALUES (:chain, :at)
                ON CONFLICT (chain_id) DO UPDATE SET changed_at = EXCLUDED.changed_at
                WHERE retired_chain.changed_at <= EXCLUDED.changed_at""").param("chain", chainId).param("at", Row.utc(at)).update() == 1;
    }
}
