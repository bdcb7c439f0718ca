package io.yike.store.routing;

import static io.yike.kit.wire.WireValues.constant;

import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import io.yike.payments.Money;
import io.yike.store.inventory.domain.Load;
import io.yike.store.ranking.Weight;
import io.yike.store.routing.domain.ItemSnapshot;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferTerms;
import io.yike.store.routing.domain.OfferedLine;
import io.yike.store.routing.domain.OrderNumber;
import io.yike.store.routing.domain.PackedLine;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Maps offers to and from database rows.
final class OfferRows {

    /// The columns of an offer. Some have aliases, because `routing` has columns of the same name and both tables
    /// are read together.
    static final String COLUMNS = """
            offer.id, offer.order_id, offer.store_id AS offer_store, offer.attempt, offer.state AS offer_state,
            offer.automatic, offer.lines AS offer_lines, offer.accepted_lines, offer.reason AS offer_reason,
            offer.travel_seconds, offer.courier_seconds, offer.offered_at, offer.expires_at, offer.answered_at,
            offer.ready_at, offer.promise_at, offer.age_restricted, offer.number_day, offer.number, offer.last_store,
            offer.store_delivers
            """;

    private final JsonMapper json;

    OfferRows(JsonMapper json) {
        this.json = json;
    }

    String lines(Offer offer) {
        return write(offer.terms().lines());
    }

    String write(List<OfferedLine> lines) {
        return json.writeValueAsString(lines.stream().map(OfferedLineRow::of).toList());
    }

    List<OfferedLine> read(String lines) {
        return Arrays.stream(StoredJson.read(json, lines, OfferedLineRow[].class))
                .map(OfferedLineRow::toLine)
                .toList();
    }

    @Nullable String packed(Offer offer) {
        return offer.packed() == null
                ? null
                : json.writeValueAsString(
                        offer.packed().stream().map(PackedLineRow::of).toList());
    }

    Offer offer(Row row) throws SQLException {
        String packed = row.findText("accepted_lines").orElse(null);
        return new Offer(
                row.uuid("id"),
                row.uuid("order_id"),
                row.uuid("offer_store"),
                new OfferTerms(
                        row.integer("attempt"),
                        read(row.text("offer_lines")),
                        row.integer("courier_seconds"),
                        row.integer("travel_seconds"),
                        row.instant("offered_at"),
                        row.flag("age_restricted"),
                        row.flag("last_store"),
                        row.flag("store_delivers")),
                constant(Offer.State.class, row.text("offer_state")),
                row.flag("automatic"),
                packed == null
                        ? null
                        : Arrays.stream(StoredJson.read(json, packed, PackedLineRow[].class))
                                .map(PackedLineRow::toLine)
                                .toList(),
                row.findText("offer_reason").orElse(null),
                row.findInstant("expires_at").orElse(null),
                row.findInstant("answered_at").orElse(null),
                row.findInstant("ready_at").orElse(null),
                row.instant("promise_at"),
                number(row));
    }

    private static @Nullable OrderNumber number(Row row) throws SQLException {
        Integer number = row.findInteger("number").orElse(null);
        return number == null ? null : new OrderNumber(LocalDate.parse(row.text("number_day")), number);
    }

    private static @Nullable Load nullIfUnknown(Load load) {
        return load.equals(Load.UNKNOWN) ? null : load;
    }

    private static @Nullable ItemSnapshot nullIfNone(ItemSnapshot item) {
        return item.equals(ItemSnapshot.NONE) ? null : item;
    }

    private static @Nullable Weight weight(@Nullable Integer grams, @Nullable Long amountPerKg, String currency) {
        return grams == null || amountPerKg == null ? null : new Weight(grams, new Money(amountPerKg, currency));
    }

    private record OfferedLineRow(
            int line,
            String sku,
            String name,
            int quantity,
            @Nullable Integer reserved,
            long buyerAmount,
            String buyerCurrency,
            long storeAmount,
            String storeCurrency,
            boolean changeable,
            @Nullable Load load,
            @Nullable String orderedAs,
            @Nullable Integer grams,
            @Nullable Long amountPerKg,
            @Nullable ItemSnapshot item) {

        static OfferedLineRow of(OfferedLine line) {
            return new OfferedLineRow(
                    line.line(),
                    line.sku(),
                    line.name(),
                    line.quantity(),
                    line.reserved(),
                    line.buyerUnitPrice().amount(),
                    line.buyerUnitPrice().currency(),
                    line.storeUnitPrice().amount(),
                    line.storeUnitPrice().currency(),
                    line.changeable(),
                    nullIfUnknown(line.load()),
                    line.orderedAs().equals(line.sku()) ? null : line.orderedAs(),
                    line.weight() == null ? null : line.weight().grams(),
                    line.weight() == null ? null : line.weight().pricePerKg().amount(),
                    nullIfNone(line.item()));
        }

        OfferedLine toLine() {
            return new OfferedLine(
                    line,
                    sku,
                    name,
                    quantity,
                    reserved == null ? quantity : reserved,
                    new Money(buyerAmount, buyerCurrency),
                    new Money(storeAmount, storeCurrency),
                    changeable,
                    load == null ? Load.UNKNOWN : load,
                    orderedAs == null ? sku : orderedAs,
                    weight(grams, amountPerKg, storeCurrency),
                    item == null ? ItemSnapshot.NONE : item);
        }
    }

    private record PackedLineRow(
            int line,
            String sku,
            @Nullable String name,
            int quantity,
            PackedLine.LineOutcome outcome,
            @Nullable String substituteFor,
            long amount,
            String currency,
            @Nullable Load load,
            @Nullable Integer grams,
            @Nullable Long amountPerKg,
            @Nullable Boolean weighed,
            @Nullable ItemSnapshot item) {

        static PackedLineRow of(PackedLine line) {
            return new PackedLineRow(
                    line.line(),
                    line.sku(),
                    line.name(),
                    line.quantity(),
                    line.outcome(),
                    line.substituteFor(),
                    line.storeUnitPrice().amount(),
                    line.storeUnitPrice().currency(),
                    nullIfUnknown(line.load()),
                    line.weight() == null ? null : line.weight().grams(),
                    line.weight() == null ? null : line.weight().pricePerKg().amount(),
                    line.weighed() ? Boolean.TRUE : null,
                    nullIfNone(line.item()));
        }

        PackedLine toLine() {
            return new PackedLine(
                    line,
                    sku,
                    name,
                    quantity,
                    outcome,
                    substituteFor,
                    new Money(amount, currency),
                    load == null ? Load.UNKNOWN : load,
                    weight(grams, amountPerKg, currency),
                    Boolean.TRUE.equals(weighed),
                    item == null ? ItemSnapshot.NONE : item);
        }
    }
}
