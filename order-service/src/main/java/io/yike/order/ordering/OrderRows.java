package io.yike.order.ordering;

import io.yike.kit.jdbc.DeferredWrite;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.Contacts.Person;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.IfUnreachable;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.Placement;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.ItemSource;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.Listing;
import io.yike.order.quoting.domain.Substitution;
import io.yike.order.quoting.domain.Window;
import io.yike.order.wire.Rows;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Converts between orders and their rows.
final class OrderRows {

    /// Updates the columns of [#mutableColumns]. If a transaction saves an order several times, the last save wins.
    static final DeferredWrite<Order> CHANGED = DeferredWrite.<Order>of("changed_order")
            .column("id", "uuid", Order::id)
            .column("sequence", "bigint", Order::sequence)
            .column("state", "text", order -> WireValues.wireValue(State.of(order.state())))
            .column("detail", "jsonb", order -> Rows.json(order.state()))
            .column("store_id", "uuid", order -> order.state().findStoreId().orElse(null))
            .column("delivery", "jsonb", OrderRows::delivery)
            .time("updated_at", Order::updatedAt)
            .time("ended_at", order -> order.state().findEndedAt().orElse(null))
            .flushedBeforeUseOf("orders")
            .writtenBy("""
                    saved_order as (
                        update orders
                        set updated_at = latest.updated_at, sequence = latest.sequence, state = latest.state,
                            detail = latest.detail, store_id = latest.store_id, delivery = latest.delivery,
                            ended_at = latest.ended_at
                        from (select distinct on (id) * from changed_order order by id, number desc) latest
                        where orders.id = latest.id)""");

    private OrderRows() {}

    private record LineRow(
            int line,
            String sku,
            @Nullable String name,
            int quantity,
            long unitPrice,
            String substitution,
            @Nullable Long forAll,
            @Nullable Long storePriceAtMost,
            @Nullable Integer weightGrams,
            @Nullable Listing listing,
            @Nullable ItemSource source) {

        static LineRow of(Line line) {
            BasketLine item = line.item();
            return new LineRow(
                    line.number(),
                    item.sku(),
                    item.name(),
                    item.quantity(),
                    item.unitPrice().amount(),
                    WireValues.wireValue(item.substitution()),
                    amount(item.forAll()),
                    amount(item.storePriceAtMost()),
                    item.weightGrams(),
                    item.listing(),
                    item.source());
        }

        private static @Nullable Long amount(@Nullable Money money) {
            return money == null ? null : money.amount();
        }

        Line toLine(String currency) {
            return new Line(
                    line,
                    new BasketLine(
                            sku,
                            name,
                            quantity,
                            new Money(unitPrice, currency),
                            WireValues.constant(Substitution.class, substitution),
                            forAll == null ? null : new Money(forAll, currency),
                            storePriceAtMost == null ? null : new Money(storePriceAtMost, currency),
                            weightGrams,
                            listing,
                            source));
        }
    }

    static Order order(Row row) throws SQLException {
        String currency = row.text("currency");
        Double latitude = row.findReal("latitude").orElse(null);
        Double longitude = row.findReal("longitude").orElse(null);
        Instant windowStart = row.findInstant("window_start").orElse(null);
        Instant windowEnd = row.findInstant("window_end").orElse(null);
        Agreement agreement =
                row.findText("agreement").map(AgreementColumn::read).orElse(Agreement.EMPTY);
        Kind kind = WireValues.constant(Kind.class, row.text("kind"));
        return new Order(
                row.uuid("id"),
                new Placement(
                        kind,
                        buyer(row, agreement),
                        kind == Kind.COUNTER ? row.uuid("taken_at") : null,
                        Arrays.stream(Rows.read(row.text("lines"), LineRow[].class))
                                .map(line -> line.toLine(currency))
                                .toList(),
                        new Money(row.number("goods_total"), currency),
                        latitude == null || longitude == null ? null : new Coordinate(latitude, longitude),
                        WireValues.constant(IfUnreachable.class, row.text("unreachable")),
                        row.findUuid("quote_id").orElse(null),
                        row.findText("reference").orElse(null),
                        row.flag("to_locker"),
                        row.flag("has_take_back"),
                        row.instant("placed_at")),
                WireValues.constant(Fulfilment.class, row.text("fulfilment")),
                new Money(row.number("delivery_fee"), currency),
                WireValues.constant(PaymentMethod.class, row.text("pay_by")),
                windowStart == null || windowEnd == null ? null : new Window(windowStart, windowEnd),
                agreement,
                row.findInstant("store_handed_over_at").orElse(null),
                row.instant("updated_at"),
                row.number("sequence"),
                row.findText("delivery").isEmpty()
                        ? new Delivery.NotBegun()
                        : Rows.read(row.text("delivery"), Delivery.Begun.class),
                state(row));
    }

    /// Reads the buyer from a row. Under a programme, the row names the office, so that it can list the order like
    /// any platform. The real buyer is then the member, or the store that took or entered the order.
    private static Buyer buyer(Row row, Agreement agreement) throws SQLException {
        UUID residentId = row.findUuid("resident_id").orElse(null);
        if (agreement.reduction().programme() == null) {
            return new Buyer(
                    WireValues.constant(Buyer.Role.class, row.text("buyer_role")), row.uuid("buyer_id"), residentId);
        }
        UUID counter = row.findUuid("taken_at").orElse(null);
        return counter == null
                ? new Buyer(Buyer.Role.RESIDENT, row.uuid("resident_id"), residentId)
                : new Buyer(Buyer.Role.STORE, counter, residentId);
    }

    private static OrderState state(Row row) throws SQLException {
        return switch (WireValues.constant(State.class, row.text("state"))) {
            case PLACED -> new OrderState.Placed();
            case AUTHORISED -> Rows.read(row.text("detail"), OrderState.Authorised.class);
            case OFFERED -> Rows.read(row.text("detail"), OrderState.Offered.class);
            case TAKEN -> Rows.read(row.text("detail"), OrderState.Taken.class);
            case ACCEPTED -> Rows.read(row.text("detail"), OrderState.Accepted.class);
            case READY -> Rows.read(row.text("detail"), OrderState.Ready.class);
            case COMPLETED -> Rows.read(row.text("detail"), OrderState.Completed.class);
            case CANCELLED -> Rows.read(row.text("detail"), OrderState.Cancelled.class);
            case UNFULFILLED -> Rows.read(row.text("detail"), OrderState.Unfulfilled.class);
            case RETURNED -> Rows.read(row.text("detail"), OrderState.Returned.class);
        };
    }

    private enum State {
        PLACED,
        AUTHORISED,
        OFFERED,
        TAKEN,
        ACCEPTED,
        READY,
        COMPLETED,
        CANCELLED,
        UNFULFILLED,
        RETURNED;

        static State of(OrderState state) {
            return switch (state) {
                case OrderState.Placed _ -> PLACED;
                case OrderState.Authorised _ -> AUTHORISED;
                case OrderState.Offered _ -> OFFERED;
                case OrderState.Taken _ -> TAKEN;
                case OrderState.Accepted _ -> ACCEPTED;
                case OrderState.Ready _ -> READY;
                case OrderState.Completed _ -> COMPLETED;
                case OrderState.Cancelled _ -> CANCELLED;
                case OrderState.Unfulfilled _ -> UNFULFILLED;
                case OrderState.Returned _ -> RETURNED;
            };
        }
    }

    /// Returns the values of the columns that change during an order's lifecycle.
    static Map<String, @Nullable Object> mutableColumns(Order order) {
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("orderId", order.id());
        columns.put("updatedAt", Row.utc(order.updatedAt()));
        columns.put("sequence", order.sequence());
        columns.put("state", WireValues.wireValue(State.of(order.state())));
        columns.put("detail", Rows.json(order.state()));
        columns.put("storeId", order.state().findStoreId().orElse(null));
        columns.put("delivery", delivery(order));
        columns.put("endedAt", WireValues.timeOrNull(order.state().findEndedAt().orElse(null)));
        return columns;
    }

    private static @Nullable String delivery(Order order) {
        return order.delivery() instanceof Delivery.Begun begun ? Rows.json(begun) : null;
    }

    /// Returns the values of the columns that are set when the order is placed. Only an amendment changes some.
    static Map<String, @Nullable Object> fixedColumns(Order order) {
        Coordinate destination = order.placement().destination();
        Window window = order.window();
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("lines", Rows.json(order.lines().stream().map(LineRow::of).toList()));
        columns.put("kind", WireValues.wireValue(order.placement().kind()));
        columns.put("fulfilment", WireValues.wireValue(order.fulfilment()));
        UUID platformId = order.platformId();
        columns.put(
                "buyerRole",
                WireValues.wireValue(platformId == null ? order.buyer().role() : Buyer.Role.PLATFORM));
        columns.put("buyerId", platformId == null ? order.buyer().id() : platformId);
        columns.put("residentId", order.buyer().residentId());
        columns.put("takenAt", order.buyingStoreId());
        columns.put("goodsTotal", order.placement().goodsTotal().amount());
        columns.put("deliveryFee", order.deliveryFee().amount());
        columns.put("currency", order.placement().goodsTotal().currency());
        columns.put("payBy", WireValues.wireValue(order.payBy()));
        columns.put("latitude", destination == null ? null : destination.latitude());
        columns.put("longitude", destination == null ? null : destination.longitude());
        columns.put("windowStart", window == null ? null : Row.utc(window.start()));
        columns.put("windowEnd", window == null ? null : Row.utc(window.end()));
        columns.put("unreachable", WireValues.wireValue(order.placement().unreachable()));
        columns.put("quoteId", order.placement().quoteId());
        columns.put("reference", order.placement().reference());
        columns.put(
                "agreement",
                order.agreement().equals(Agreement.EMPTY) ? null : AgreementColumn.write(order.agreement()));
        columns.put("placedAt", Row.utc(order.placement().placedAt()));
        return columns;
    }

    static Map<String, @Nullable Object> contactColumns(Contacts contacts) {
        Person recipient = contacts.recipient();
        Person payer = contacts.payer();
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("recipientName", recipient == null ? null : recipient.name());
        columns.put("recipientPhone", recipient == null ? null : recipient.phone());
        columns.put("recipientNote", recipient == null ? null : recipient.note());
        columns.put("address", contacts.address());
        columns.put("payerName", payer == null ? null : payer.name());
        columns.put("payerPhone", payer == null ? null : payer.phone());
        return columns;
    }
}
