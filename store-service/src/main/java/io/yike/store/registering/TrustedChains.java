package io.yike.store.registering;

import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which chains an operator has marked as trusted.
@Repository
public class TrustedChains {

    private final JdbcClient jdbc;

    TrustedChains(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public boolean contains(UUID chainId) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM trusted_chain WHERE chain_id = :chain)")
                .param("chain", chainId)
                .query(Boolean.class)
                .single();
    }

    void add(UUID chainId, String operator, Instant now) {
        jdbc.sql("""
                        INSERT INTO trusted_chain (chain_id, trusted_by, trusted_at) VALUES (:chain, :operator, :now)
                        ON CONFLICT (chain_id) DO NOTHING""")
                .param("chain", chainId)
                .param("operator", operator)
                .param("now", Row.utc(now))
                .update();
    }

    void remove(UUID chainId) {
        jdbc.sql("DELETE FROM trusted_chain WHERE chain_id = :chain")
                .param("chain", chainId)
                .update();
    }
}
