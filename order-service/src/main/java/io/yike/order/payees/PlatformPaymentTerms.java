package io.yike.order.payees;

import io.yike.kit.jdbc.Row;
import io.yike.order.SandboxSettings;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which platforms may place orders that are paid already, and which may place test orders.
@Repository
public class PlatformPaymentTerms {

    private final JdbcClient jdbc;
    private final SandboxSettings sandbox;

    PlatformPaymentTerms(JdbcClient jdbc, SandboxSettings sandbox) {
        this.jdbc = jdbc;
        this.sandbox = sandbox;
    }

    public boolean allowsPaidAlready(UUID platformId) {
        return jdbc.sql("select exists (select from platform_payment_terms where platform_id = :id and paid_already)")
                .param("id", platformId)
                .query(Boolean.class)
                .single();
    }

    /// Whether the settings or an operator allow it.
    public boolean allowsTestOrders(@Nullable UUID platformId) {
        return sandbox.mayTest(platformId)
                || jdbc.sql(
                                "select exists (select from platform_payment_terms where platform_id = :id::uuid and test_orders)")
                        .param("id", platformId)
                        .query(Boolean.class)
                        .single();
    }

    /// @param testOrders null leaves it unchanged
    void save(UUID platformId, boolean paidAlready, @Nullable Boolean testOrders, String changedBy, Instant at) {
        jdbc.sql("""
                insert into platform_payment_terms (platform_id, paid_already, test_orders, changed_by, changed_at)
                values (:id, :paidAlready, coalesce(:testOrders::boolean, false), :by, :at)
                on conflict (platform_id) do update set paid_already = :paidAlready, changed_by = :by, changed_at = :at,
                    test_orders = coalesce(:testOrders::boolean, platform_payment_terms.test_orders)
                """)
                .param("id", platformId)
                .param("paidAlready", paidAlready)
                .param("testOrders", testOrders)
                .param("by", changedBy)
                .param("at", Row.utc(at))
                .update();
    }
}
