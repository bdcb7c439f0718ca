package io.yike.order.coupons;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.order.coupons.domain.Coupon;
import io.yike.order.ordering.domain.CouponTerms;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores coupons. The constraint `budget_is_not_exceeded` limits their number.
@Repository
public class Coupons {

    private static final String SELECT = """
            select k.*, k.code_staff_of::text[] as staff_of, c.title, c.second_title, c.payer, c.amount, c.minimum,
                c.currency, c.festival_id, c.store_ids::text[] as stores, u.order_id, u.used_at, u.at_counter,
                array(
                    select store_id::text from campaign_store
                    where campaign_id = c.id and c.uses_per_store is not null and uses >= c.uses_per_store
                ) as full_stores
            from coupon k join campaign c on c.id = k.campaign_id
                left join coupon_use u on u.coupon_id = k.id and u.released_at is null
            """;

    private final JdbcClient jdbc;

    Coupons(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void add(UUID id, UUID campaignId, UUID residentId, Instant takenAt, Instant expiresAt) {
        jdbc.sql("""
                        insert into coupon (id, campaign_id, resident_id, state, taken_at, expires_at)
                        values (:id, :campaign, :resident, 'available', :takenAt, :expiresAt)
                        """)
                .param("id", id)
                .param("campaign", campaignId)
                .param("resident", residentId)
                .param("takenAt", Row.utc(takenAt))
                .param("expiresAt", Row.utc(expiresAt))
                .update();
    }

    public Optional<Coupon> find(UUID id) {
        return findWhere("k.id = ?", id);
    }

    Optional<Coupon> find(UUID campaignId, UUID residentId) {
        return findWhere("k.resident_id = ? and k.campaign_id = ?", residentId, campaignId);
    }

    /// Finds the coupon whose latest code this is. The code may have expired.
    public Optional<Coupon> findByCode(String digits) {
        return findWhere("k.code = ?", digits);
    }

    /// Locks a coupon until the transaction ends.
    Optional<Coupon> findLocked(UUID id) {
        return findWhere("k.id = ? for update of k", id);
    }

    /// Like [#findByCode], and locks the coupon until the transaction ends.
    Optional<Coupon> findLockedByCode(String digits) {
        return findWhere("k.code = ? for update of k", digits);
    }

    /// Lists the coupons of these residents, newest first.
    ///
    /// @param availableAt lists only the coupons that are available at this time; null for all
    public List<Coupon> list(Set<UUID> residentIds, @Nullable Instant availableAt, @Nullable Cursor after, int limit) {
        return jdbc.sql(SELECT + """
                        where k.resident_id = any(:residents::uuid[])
                            and (:at::timestamptz is null or (k.state = 'available' and k.expires_at > :at::timestamptz))
                            and (:afterId::uuid is null or (k.taken_at, k.id) < (:afterAt::timestamptz, :afterId::uuid))
                        order by k.taken_at desc, k.id desc limit :limit
                        """)
                .param("residents", residentIds.toArray(UUID[]::new))
                .param("at", WireValues.timeOrNull(availableAt))
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("limit", limit)
                .query(Row.to(Coupons::coupon))
                .list();
    }

    /// Replaces the code of a locked coupon.
    ///
    /// @return false if another coupon has these digits
    boolean saveCode(UUID id, Coupon.Code code) {
        return jdbc.sql("""
                        update coupon set code = :code, code_expires_at = :expiresAt, code_staff_of = :staffOf::uuid[]
                        where id = :id and not exists (select from coupon where code = :code and id <> :id)
                        """)
                        .param("id", id)
                        .param("code", code.digits())
                        .param("expiresAt", Row.utc(code.expiresAt()))
                        .param("staffOf", code.staffOf().toArray(UUID[]::new))
                        .update()
                == 1;
    }

    private Optional<Coupon> findWhere(String condition, Object... values) {
        return jdbc.sql(SELECT + "where " + condition)
                .params(values)
                .query(Row.to(Coupons::coupon))
                .optional();
    }

    private static Coupon coupon(Row row) throws SQLException {
        String currency = row.text("currency");
        String digits = row.findText("code").orElse(null);
        UUID orderId = row.findUuid("order_id").orElse(null);
        return new Coupon(
                new CouponTerms(
                        row.uuid("id"),
                        row.uuid("campaign_id"),
                        row.text("title"),
                        row.findText("second_title").orElse(null),
                        row.text("payer"),
                        new Money(row.number("amount"), currency),
                        new Money(row.number("minimum"), currency),
                        false),
                row.findUuid("resident_id").orElse(null),
                row.findUuid("festival_id").orElse(null),
                WireValues.constant(Coupon.State.class, row.text("state")),
                row.instant("taken_at"),
                row.instant("expires_at"),
                Campaigns.ids(row, "stores"),
                Set.copyOf(Campaigns.ids(row, "full_stores")),
                digits == null
                        ? null
                        : new Coupon.Code(
                                digits, row.instant("code_expires_at"), Set.copyOf(Campaigns.ids(row, "staff_of"))),
                orderId == null ? null : new Coupon.Use(orderId, row.instant("used_at"), row.flag("at_counter")));
    }
}
