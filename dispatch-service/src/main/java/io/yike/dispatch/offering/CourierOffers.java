package io.yike.dispatch.offering;

import io.yike.dispatch.earnings.PayRule;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.dispatch.offering.domain.CourierOffer.BundledDelivery;
import io.yike.dispatch.offering.domain.CourierOffer.DeclineReason;
import io.yike.dispatch.offering.domain.CourierOffer.State;
import io.yike.kit.jdbc.NewestIds;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores offers to couriers. The database allows only one open offer per delivery and one per courier.
@Repository
public class CourierOffers {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final JdbcClient jdbc;

    CourierOffers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Adds an open offer.
    ///
    /// @param rule the tariff that its pay was calculated with
    /// @return false if the delivery or the courier has an open one
    public boolean add(CourierOffer offer, PayRule rule) {
        boolean added = jdbc.sql("""
                INSERT INTO courier_offer (offer_id, delivery_id, courier_id, state, attempt, pickup_eta, dropoff_eta,
                    pay_amount, pay_currency, pay_base, pay_base_metres, pay_per_kilometre,
                    added_seconds, offered_at, expires_at, kept_open)
                VALUES (:id, :deliveryId, :courierId, :state, :attempt, :pickupEta, :dropoffEta,
                    :payAmount, :payCurrency, :payBase, :payBaseMetres, :payPerKilometre,
                    :addedSeconds, :offeredAt, :expiresAt, :keptOpen)
                ON CONFLICT DO NOTHING
                """)
                        .param("id", offer.id())
                        .param("deliveryId", offer.deliveryId())
                        .param("courierId", offer.courierId())
                        .param("state", WireValues.wireValue(offer.state()))
                        .param("attempt", offer.attempt())
                        .param("pickupEta", Row.utc(offer.pickupEta()))
                        .param("dropoffEta", Row.utc(offer.dropoffEta()))
                        .param("payAmount", offer.pay().amount())
                        .param("payCurrency", offer.pay().currency())
                        .param("payBase", rule.base().amount())
                        .param("payBaseMetres", rule.baseMetres())
                        .param("payPerKilometre", rule.perKilometre().amount())
                        .param("addedSeconds", offer.added().toSeconds())
                        .param("offeredAt", Row.utc(offer.offeredAt()))
                        .param("expiresAt", Row.utc(offer.expiresAt()))
                        .param("keptOpen", offer.keptOpen())
                        .update()
                == 1;
        if (added) {
            offer.beside().forEach(beside -> addBundledDelivery(offer.id(), beside));
        }
        return added;
    }

    private void addBundledDelivery(UUID offerId, BundledDelivery beside) {
        jdbc.sql("""
                INSERT INTO courier_offer_beside (offer_id, delivery_id, pickup_eta, dropoff_eta)
                VALUES (:offerId, :deliveryId, :pickupEta, :dropoffEta)
                """)
                .param("offerId", offerId)
                .param("deliveryId", beside.deliveryId())
                .param("pickupEta", WireValues.timeOrNull(beside.pickupEta()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("dropoffEta", Row.utc(beside.dropoffEta()))
                .update();
    }

    public void save(CourierOffer offer) {
        jdbc.sql("""
                UPDATE courier_offer SET state = :state, reason = :reason, answered_at = :answeredAt
                WHERE offer_id = :id
                """)
                .param("state", WireValues.wireValue(offer.state()))
                .param("reason", WireValues.wireValueOrNull(offer.reason()))
                .param("answeredAt", WireValues.timeOrNull(offer.answeredAt()))
                .param("id", offer.id())
                .update();
    }

    /// Extends an open offer, and marks it as kept open.
    public void keepOpen(UUID offerId, Instant until) {
        jdbc.sql("UPDATE courier_offer SET kept_open = true, expires_at = :until WHERE offer_id = :id")
                .param("until", Row.utc(until))
                .param("id", offerId)
                .update();
    }

    public Optional<CourierOffer> find(UUID offerId) {
        return jdbc.sql("SELECT * FROM whole_offer WHERE offer_id = :id")
                .param("id", offerId)
                .query(Row.to(CourierOffers::offer))
                .optional();
    }

    public Optional<CourierOffer> findOpenTo(UUID courierId) {
        return jdbc.sql("SELECT * FROM whole_offer WHERE courier_id = :courierId AND state = 'open'")
                .param("courierId", courierId)
                .query(Row.to(CourierOffers::offer))
                .optional();
    }

    public Optional<CourierOffer> findOpenFor(UUID deliveryId) {
        return jdbc.sql("SELECT * FROM whole_offer WHERE delivery_id = :deliveryId AND state = 'open'")
                .param("deliveryId", deliveryId)
                .query(Row.to(CourierOffers::offer))
                .optional();
    }

    /// Returns the open offers by the id of their delivery.
    Map<UUID, CourierOffer> openFor(List<UUID> deliveryIds) {
        return jdbc
                .sql("SELECT * FROM whole_offer WHERE delivery_id = ANY (:ids) AND state = 'open'")
                .param("ids", deliveryIds.toArray(UUID[]::new))
                .query(Row.to(CourierOffers::offer))
                .list()
                .stream()
                .collect(Collectors.toMap(CourierOffer::deliveryId, offer -> offer));
    }

    /// Counts the offers that were made for each delivery. A delivery without any is absent.
    public Map<UUID, Integer> countFor(Set<UUID> deliveryIds) {
        return jdbc
                .sql("""
                SELECT delivery_id, count(*)::integer AS offers FROM courier_offer
                WHERE delivery_id = ANY (:ids)
                GROUP BY delivery_id
                """)
                .param("ids", deliveryIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("delivery_id"), row.integer("offers"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns one page of the matching rows, newest first.
    public List<CourierOffer> list(Filter filter, @Nullable Cursor after, int limit) {
        NewestIds newest = new NewestIds("courier_offer", "offered_at", "offer_id");
        Set<UUID> couriers = couriers(filter);
        // Filters by delivery or by open state match few offers, so their indexes beat the index by courier.
        boolean byCourier = filter.deliveryId() == null && filter.state() != State.OPEN;
        if (couriers != null && byCourier) {
            newest.ownedBy("courier_id", couriers);
        }
        String ids = newest.sql("""
                (:couriers::uuid[] IS NULL OR courier_id = ANY (:couriers::uuid[]))
                AND (:deliveryId::uuid IS NULL OR delivery_id = :deliveryId)
                AND (:state::text IS NULL OR state = :state)
                AND (:afterId::uuid IS NULL OR (offered_at, offer_id) < (:afterAt, :afterId))""");
        return jdbc.sql("SELECT * FROM whole_offer WHERE offer_id = ANY (" + ids
                        + ") ORDER BY offered_at DESC, offer_id DESC")
                .params(newest.parameters())
                .param("couriers", couriers == null || byCourier ? null : couriers.toArray(UUID[]::new))
                .param("deliveryId", filter.deliveryId())
                .param("state", WireValues.wireValueOrNull(filter.state()))
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("limit", limit)
                .query(Row.to(CourierOffers::offer))
                .list();
    }

    /// Returns the ids of the couriers whose offers the caller may see and the filter selects; null for all.
    private @Nullable Set<UUID> couriers(Filter filter) {
        UUID requestedCourierId = filter.courierId();
        if (filter.couriers() == null) {
            return requestedCourierId == null ? null : Set.of(requestedCourierId);
        }
        Set<UUID> visible = new HashSet<>(filter.couriers());
        if (!filter.fleets().isEmpty()) {
            visible.addAll(jdbc.sql("SELECT courier_id FROM courier WHERE fleet_id = ANY (:fleets)")
                    .param("fleets", filter.fleets().toArray(UUID[]::new))
                    .query(Row.to(row -> row.uuid("courier_id")))
                    .list());
        }
        if (requestedCourierId != null) {
            visible.retainAll(Set.of(requestedCourierId));
        }
        return visible;
    }

    /// Lists all open offers.
    public List<CourierOffer> listOpen() {
        return jdbc.sql("SELECT * FROM whole_offer WHERE state = 'open' ORDER BY offer_id")
                .query(Row.to(CourierOffers::offer))
                .list();
    }

    /// Returns when each courier on shift began it, last had an offer or last earned something, whichever is latest.
    /// Offers count, so that a courier who refuses them all does not seem overlooked.
    ///
    /// @param zone the time zone of the ledger's days
    Map<UUID, Instant> lastActivityInShift(ZoneId zone) {
        Map<UUID, Instant> times = new HashMap<>();
        jdbc.sql("""
                SELECT courier_id, greatest(
                           shift_started_at,
                           (SELECT max(offered_at) FROM courier_offer WHERE courier_id = courier.courier_id),
                           (SELECT max(at) FROM earning
                             WHERE courier_id = courier.courier_id
                               AND day BETWEEN (shift_started_at AT TIME ZONE :zone)::date AND 'infinity')) AS at
                  FROM courier WHERE shift_started_at IS NOT NULL
                """)
                .param("zone", zone.getId())
                .query(Row.to(row -> Map.entry(row.uuid("courier_id"), row.instant("at"))))
                .list()
                .forEach(entry -> times.put(entry.getKey(), entry.getValue()));
        return times;
    }

    /// Returns, by delivery, the couriers who declined it, let its offer expire or were unassigned after that time.
    public Map<UUID, Set<UUID>> refusedSince(Set<UUID> deliveryIds, Instant since) {
        record RefusalRow(UUID deliveryId, UUID courierId) {}
        Map<UUID, Set<UUID>> refused = new HashMap<>();
        jdbc.sql("""
                SELECT delivery_id, courier_id FROM courier_offer
                WHERE delivery_id = ANY (:ids) AND state IN ('declined', 'expired') AND answered_at > :since
                UNION
                SELECT delivery_id, left_by FROM delivery
                WHERE delivery_id = ANY (:ids) AND left_by IS NOT NULL AND changed_at > :since
                """)
                .param("ids", deliveryIds.toArray(UUID[]::new))
                .param("since", Row.utc(since))
                .query(Row.to(row -> new RefusalRow(row.uuid("delivery_id"), row.uuid("courier_id"))))
                .list()
                .forEach(row -> refused.computeIfAbsent(row.deliveryId(), _ -> new HashSet<>())
                        .add(row.courierId()));
        return refused;
    }

    /// Returns the couriers who declined the delivery or were unassigned from it after that time.
    public Set<UUID> declinedSince(UUID deliveryId, Instant since) {
        return Set.copyOf(jdbc.sql("""
                SELECT courier_id FROM courier_offer
                WHERE delivery_id = :id AND state = 'declined' AND answered_at > :since
                UNION
                SELECT left_by FROM delivery WHERE delivery_id = :id AND left_by IS NOT NULL AND changed_at > :since
                """)
                .param("id", deliveryId)
                .param("since", Row.utc(since))
                .query(Row.to(row -> row.uuid("courier_id")))
                .list());
    }

    private static CourierOffer offer(Row row) throws SQLException {
        return new CourierOffer(
                row.uuid("offer_id"),
                row.uuid("delivery_id"),
                row.uuid("courier_id"),
                WireValues.constant(State.class, row.text("state")),
                row.integer("attempt"),
                row.instant("pickup_eta"),
                row.instant("dropoff_eta"),
                new Money(row.number("pay_amount"), row.text("pay_currency")),
                Duration.ofSeconds(row.number("added_seconds")),
                row.findText("beside")
                        .map(beside -> List.of(JSON.readValue(beside, BundledDelivery[].class)))
                        .orElse(List.of()),
                WireValues.constantOrNull(
                        DeclineReason.class, row.findText("reason").orElse(null)),
                row.instant("offered_at"),
                row.instant("expires_at"),
                row.findInstant("answered_at").orElse(null),
                row.flag("kept_open"));
    }

    /// Selects the offers to list.
    ///
    /// @param couriers only offers to these couriers, and to those of `fleets`; null for all
    public record Filter(
            @Nullable Set<UUID> couriers,
            Set<UUID> fleets,
            @Nullable UUID courierId,
            @Nullable UUID deliveryId,
            CourierOffer.@Nullable State state) {}
}
