package io.yike.order.coupons;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.order.OrderSettings;
import io.yike.order.coupons.domain.Campaign;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores campaigns.
@Repository
public class Campaigns {

    /// Coupons that have expired but are not marked yet do not count as issued.
    private static final String SELECT = """
            select c.*, c.store_ids::text[] as stores,
                c.issued - case when c.ends_on < :today or c.valid_days is null then 0 else (
                    select count(*)::int from coupon
                    where campaign_id = c.id and state = 'available' and expires_at <= :now) end as issued_now
            from campaign c
            """;

    /// The conditions of a list. A null matches every campaign.
    ///
    /// @param storeIds matches a campaign with one of these stores; empty for all
    /// @param festivalsOnly whether to leave out campaigns without a festival
    /// @param all whether to include paused and ended campaigns
    public record Filter(
            List<UUID> storeIds,
            @Nullable UUID festivalId,
            boolean festivalsOnly,
            @Nullable String payer,
            boolean all) {}

    private final JdbcClient jdbc;
    private final ZoneId zone;

    Campaigns(JdbcClient jdbc, OrderSettings settings) {
        this.jdbc = jdbc;
        this.zone = settings.zone();
    }

    public void add(Campaign campaign) {
        Campaign.Terms terms = campaign.terms();
        withSettings("""
                        insert into campaign (id, title, second_title, payer, amount, minimum, currency, quantity,
                            store_ids, starts_on, ends_on, valid_days, uses_per_store, customers_only, festival_id,
                            paused, version, created_at)
                        values (:id, :title, :secondTitle, :payer, :amount, :minimum, :currency, :quantity, :storeIds,
                            :from, :until, :validDays, :usesPerStore, :customersOnly, :festivalId, :paused, :version,
                            :createdAt)
                        """, campaign.id(), campaign.settings())
                .param("payer", terms.payer())
                .param("amount", terms.amount().amount())
                .param("minimum", terms.minimum().amount())
                .param("currency", terms.amount().currency())
                .param("from", terms.from())
                .param("until", terms.until())
                .param("validDays", terms.validDays())
                .param("customersOnly", terms.customersOnly())
                .param("festivalId", terms.festivalId())
                .param("version", campaign.version())
                .param("createdAt", Row.utc(campaign.createdAt()))
                .update();
    }

    /// Saves the settings of a locked campaign as its next version.
    public void save(UUID id, Campaign.Settings settings) {
        withSettings("""
                update campaign set title = :title, second_title = :secondTitle, quantity = :quantity,
                    store_ids = :storeIds, uses_per_store = :usesPerStore, paused = :paused, version = version + 1
                where id = :id
                """, id, settings).update();
    }

    public Optional<Campaign> find(UUID id, Instant now) {
        return select("where c.id = :id", now)
                .param("id", id)
                .query(Row.to(row -> campaign(row, "issued_now")))
                .optional();
    }

    /// Locks a campaign until the transaction ends, and frees the places of its expired coupons.
    ///
    /// It skips a coupon that an order or an erasure has locked, because that may be waiting for the campaign.
    public Campaign lock(UUID id, Instant now) {
        jdbc.sql("select id from campaign where id = :id for no key update")
                .param("id", id)
                .query(UUID.class)
                .single();
        jdbc.sql("""
                        update coupon set state = 'expired' where id = any(array(
                            select id from coupon where campaign_id = :id and state = 'available' and expires_at <= :now
                            for update skip locked))
                        """).param("id", id).param("now", Row.utc(now)).update();
        return select("where c.id = :id", now)
                .param("id", id)
                .query(Row.to(row -> campaign(row, "issued")))
                .single();
    }

    /// Lists campaigns, newest first.
    public List<Campaign> list(Filter filter, @Nullable Cursor after, int limit, Instant now) {
        return select("""
                        where (cardinality(:storeIds::uuid[]) = 0 or c.store_ids && :storeIds::uuid[])
                            and (not :festivalsOnly or c.festival_id is not null)
                            and (:festivalId::uuid is null or c.festival_id = :festivalId::uuid)
                            and (:payer::text is null or c.payer = :payer::text)
                            and (:all or (c.ends_on >= :today and not c.paused))
                            and (:afterId::uuid is null
                                or (c.created_at, c.id) < (:afterAt::timestamptz, :afterId::uuid))
                        order by c.created_at desc, c.id desc limit :limit
                        """, now)
                .param("storeIds", filter.storeIds().toArray(UUID[]::new))
                .param("festivalsOnly", filter.festivalsOnly())
                .param("festivalId", filter.festivalId())
                .param("payer", filter.payer())
                .param("all", filter.all())
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("limit", limit)
                .query(Row.to(row -> campaign(row, "issued_now")))
                .list();
    }

    /// Records that an account's phone numbers take a voucher. The caller must have locked the campaign.
    ///
    /// @return false, with nothing recorded, if one of the numbers has taken one already
    boolean addPhones(UUID id, Set<String> phones) {
        return jdbc.sql("""
                        with hashed as (
                            select sha256(phone_key || convert_to(phone, 'UTF8')) as phone_hash
                            from campaign, unnest(:phones::text[]) phone where id = :id)
                        insert into campaign_phone (campaign_id, phone_hash)
                        select :id, phone_hash from hashed
                        where not exists (select from campaign_phone join hashed using (phone_hash) where campaign_id = :id)
                        """)
                        .param("id", id)
                        .param("phones", phones.toArray(String[]::new))
                        .update()
                > 0;
    }

    /// Deletes the hashed phone numbers of the campaigns that have ended.
    public void purgePhones(Instant now) {
        int deleted;
        do {
            deleted =
                    jdbc.sql("""
                            delete from campaign_phone where ctid = any(array(
                                select p.ctid from campaign_phone p join campaign c on c.id = p.campaign_id
                                where c.ends_on < :today limit 10000))
                            """).param("today", LocalDate.ofInstant(now, zone)).update();
        } while (deleted > 0);
    }

    /// Whether the resident had a completed order before the campaign was created; if a store pays, at that store.
    boolean hasCustomer(Campaign campaign, UUID residentId) {
        return jdbc.sql("""
                        select exists (
                            select from orders
                            where resident_id = :resident and state = 'completed' and ended_at < :createdAt
                                and (:storeId::uuid is null or store_id = :storeId::uuid)
                                and agreement ->> 'testRun' is null)
                        """)
                .param("resident", residentId)
                .param("createdAt", Row.utc(campaign.createdAt()))
                .param("storeId", campaign.payingStoreId())
                .query(Boolean.class)
                .single();
    }

    private JdbcClient.StatementSpec select(String condition, Instant now) {
        return jdbc.sql(SELECT + condition).param("now", Row.utc(now)).param("today", LocalDate.ofInstant(now, zone));
    }

    private JdbcClient.StatementSpec withSettings(String sql, UUID id, Campaign.Settings settings) {
        return jdbc.sql(sql)
                .param("id", id)
                .param("title", settings.title())
                .param("secondTitle", settings.secondTitle())
                .param("quantity", settings.quantity())
                .param("storeIds", settings.storeIds().toArray(UUID[]::new))
                .param("usesPerStore", settings.usesPerStore())
                .param("paused", settings.paused());
    }

    private static Campaign campaign(Row row, String issuedColumn) throws SQLException {
        String currency = row.text("currency");
        return new Campaign(
                row.uuid("id"),
                new Campaign.Terms(
                        row.text("payer"),
                        new Money(row.number("amount"), currency),
                        new Money(row.number("minimum"), currency),
                        LocalDate.parse(row.text("starts_on")),
                        LocalDate.parse(row.text("ends_on")),
                        row.findInteger("valid_days").orElse(null),
                        row.flag("customers_only"),
                        row.findUuid("festival_id").orElse(null)),
                new Campaign.Settings(
                        row.text("title"),
                        row.findText("second_title").orElse(null),
                        row.integer("quantity"),
                        ids(row, "stores"),
                        row.findInteger("uses_per_store").orElse(null),
                        row.flag("paused")),
                row.integer(issuedColumn),
                row.number("version"),
                row.instant("created_at"));
    }

    static List<UUID> ids(Row row, String column) throws SQLException {
        return row.texts(column).stream().map(UUID::fromString).toList();
    }
}
