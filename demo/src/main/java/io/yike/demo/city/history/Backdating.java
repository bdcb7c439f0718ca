package io.yike.demo.city.history;

import io.yike.demo.StackAddresses;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;

/// Moves sample records into the past, which the API does not allow. Ledger entries cannot change, and keep their day.
public final class Backdating {

    private static final String BOOKING = """
            with given as (select ?::uuid as id, ?::timestamptz as start, ?::timestamptz as "end"),
            claims as (
                update claim set blocked = tstzrange(start, "end") from given where booking_id = given.id),
            handovers as (
                update handover set at = case what when 'out' then start else "end" end
                  from given where booking_id = given.id)
            update booking set during = tstzrange(start, "end"), begun_at = start, created_at = start - interval '1 day'
              from given where booking.id = given.id""";

    private static final String WEIGH_IN = """
            with moved as (
                update weigh_in set weighed_at = given.at, recorded_at = given.at
                  from (select ?::uuid as id, ?::timestamptz as at) given
                 where weigh_in_id = given.id returning drop_off_id, weighed_at)
            update drop_off set created_at = weighed_at - interval '2 minutes',
                                opened_at = weighed_at - interval '1 minute',
                                expires_at = weighed_at + interval '8 minutes'
              from moved where drop_off.drop_off_id = moved.drop_off_id""";

    private static final String WAITING_ORDER = """
            with given as (select ?::uuid as id, ?::timestamptz as at),
            entries as (update timeline_entry set at = given.at from given where order_id = given.id)
            update orders set placed_at = given.at from given where orders.id = given.id""";

    private final StackAddresses stack;

    public Backdating(StackAddresses stack) {
        this.stack = stack;
    }

    /// Moves a completed booking.
    public void booking(UUID bookingId, Instant start, Instant end) {
        update("booking-service", BOOKING, bookingId, start, end);
    }

    /// Moves a weigh-in with its drop-off.
    public void weighIn(UUID weighInId, Instant at) {
        update("recycling-service", WEIGH_IN, weighInId, at);
    }

    /// Moves the placing of an order that waits for its round to close.
    public void waitingOrder(UUID orderId, Instant placedAt) {
        update(OrderTable.ORDER, WAITING_ORDER, orderId, placedAt);
    }

    private void update(String service, String sql, Object... parameters) {
        var address = stack.database(service);
        try (var connection = DriverManager.getConnection(address.jdbcUrl(), address.user(), address.password());
                var statement = connection.prepareStatement(sql)) {
            for (int at = 0; at < parameters.length; at++) {
                statement.setString(at + 1, parameters[at].toString());
            }
            statement.executeUpdate();
        } catch (SQLException failure) {
            throw new IllegalStateException("backdating in " + service + " failed: " + failure.getMessage(), failure);
        }
    }
}
