package io.yike.order.coupons;

import io.yike.kit.jdbc.Row;
import io.yike.order.ordering.domain.CouponTerms;
import io.yike.order.ordering.domain.Order;
import io.yike.order.quoting.domain.QuotedStore;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which order has used which coupon. The index `coupon_is_used_once` allows one unreleased use of a coupon.
///
/// The lock order is the order, its coupon, and then the count of its store.
@Repository
class CouponUses {

    private final JdbcClient jdbc;

    CouponUses(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Counts one more use at a store.
    ///
    /// @return false if the store has reached the campaign's limit
    boolean count(UUID campaignId, QuotedStore store) {
        return jdbc.sql("""
                        insert into campaign_store as s (campaign_id, store_id, uses, name, second_name)
                        values (:campaign, :store, 1, :name, :secondName)
                        on conflict (campaign_id, store_id) do update
                        set uses = s.uses + 1, name = excluded.name, second_name = excluded.second_name
                        where not exists (select from campaign where id = :campaign and uses_per_store <= s.uses)
                        """)
                        .param("campaign", campaignId)
                        .param("store", store.id())
                        .param("name", store.name())
                        .param("secondName", store.secondName())
                        .update()
                == 1;
    }

    /// Marks the locked coupon as used by this order.
    ///
    /// @param goods the value that was compared with the minimum
    void add(Order order, CouponTerms coupon, UUID storeId, Money goods) {
        jdbc.sql("""
                        with used as (update coupon set state = 'used' where id = :coupon)
                        insert into coupon_use
                            (order_id, coupon_id, campaign_id, store_id, at_counter, used_at, amount, goods_ordered)
                        values (:order, :coupon, :campaign, :store, :atCounter, :at, :amount, :goods)
                        """)
                .param("order", order.id())
                .param("coupon", coupon.couponId())
                .param("campaign", coupon.campaignId())
                .param("store", storeId)
                .param("atCounter", order.placement().takenAt() != null)
                .param("at", Row.utc(order.placement().placedAt()))
                .param("amount", coupon.amount().amount())
                .param("goods", goods.amount())
                .update();
    }

    /// Records what the store is credited for an ended order, and what its coupon costs, in minor units.
    void settle(UUID orderId, long goods, long paid) {
        jdbc.sql("update coupon_use set ended = true, goods = :goods, paid = :paid where order_id = :order")
                .param("order", orderId)
                .param("goods", goods)
                .param("paid", paid)
                .update();
    }

    /// Returns an order's coupon to its resident. Repeating it changes nothing, also if another order has used the
    /// coupon since. The coupon of an erased resident expires.
    void release(UUID orderId, CouponTerms coupon, Instant now) {
        Optional<UUID> storeId = jdbc.sql("""
                        update coupon_use set ended = true, goods = 0, paid = 0, released_at = :now
                        where order_id = :order and released_at is null returning store_id
                        """)
                .param("order", orderId)
                .param("now", Row.utc(now))
                .query(UUID.class)
                .optional();
        if (storeId.isPresent()) {
            jdbc.sql("""
                    update coupon set state = case when resident_id is null then 'expired' else 'available' end
                    where id = :coupon
                    """).param("coupon", coupon.couponId()).update();
            jdbc.sql("update campaign_store set uses = uses - 1 where campaign_id = :campaign and store_id = :store")
                    .param("campaign", coupon.campaignId())
                    .param("store", storeId.get())
                    .update();
        }
    }
}
