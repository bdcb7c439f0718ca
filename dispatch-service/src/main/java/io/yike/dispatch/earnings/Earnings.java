package io.yike.dispatch.earnings;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the entries of couriers' ledgers.
@Repository
public class Earnings {

    private final JdbcClient jdbc;

    Earnings(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Adds the entry. The database allows one per delivery and kind.
    public void add(Earning earning) {
        jdbc.sql("""
                INSERT INTO earning (entry_id, courier_id, fleet_id, delivery_id, kind, amount, currency, day, at)
                VALUES (:id, :courierId, :fleetId, :deliveryId, :kind, :amount, :currency, :day, :at)
                """)
                .param("id", earning.id())
                .param("courierId", earning.courierId())
                .param("fleetId", earning.fleetId())
                .param("deliveryId", earning.deliveryId())
                .param("kind", WireValues.wireValue(earning.kind()))
                .param("amount", earning.amount().amount())
                .param("currency", earning.amount().currency())
                .param("day", earning.day())
                .param("at", Row.utc(earning.at()))
                .update();
    }

    /// Removes the cash of a delivery that was paid by card after all. The delivery's history keeps both reports.
    void removeCash(UUID deliveryId) {
        jdbc.sql("DELETE FROM earning WHERE delivery_id = :deliveryId AND kind = 'cash_collected'")
                .param("deliveryId", deliveryId)
                .update();
    }

    /// Returns each courier's earnings in their current shift, in minor units. Couriers without earnings are omitted.
    ///
    /// @param zone the time zone of the ledger's days
    public Map<UUID, Long> ofShifts(ZoneId zone) {
        Map<UUID, Long> earned = new HashMap<>();
        jdbc.sql("""
                SELECT courier_id, earned FROM courier CROSS JOIN LATERAL (
                            SELECT sum(amount)::bigint AS earned FROM earning
                            WHERE earning.courier_id = courier.courier_id AND kind <> 'cash_collected'
                              AND day BETWEEN (shift_started_at AT TIME ZONE :zone)::date AND 'infinity'
                              AND at >= shift_started_at) AS shift
                        WHERE shift_started_at IS NOT NULL AND earned IS NOT NULL
                """)
                .param("zone", zone.getId())
                .query(Row.to(row -> Map.entry(row.uuid("courier_id"), row.number("earned"))))
                .list()
                .forEach(entry -> earned.put(entry.getKey(), entry.getValue()));
        return earned;
    }

    /// Lists the courier's ledger entries of one day, oldest first.
    public List<Earning> list(UUID courierId, LocalDate day) {
        return jdbc.sql("SELECT * FROM earning WHERE courier_id = :courierId AND day = :day ORDER BY at, entry_id")
                .param("courierId", courierId)
                .param("day", day)
                .query(Row.to(row -> new Earning(
                        row.uuid("entry_id"),
                        row.uuid("courier_id"),
                        row.findUuid("fleet_id").orElse(null),
                        row.uuid("delivery_id"),
                        WireValues.constant(Earning.Kind.class, row.text("kind")),
                        new Money(row.number("amount"), row.text("currency")),
                        LocalDate.parse(row.text("day")),
                        row.instant("at"))))
                .list();
    }
}
