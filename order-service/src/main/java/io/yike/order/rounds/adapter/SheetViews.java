package io.yike.order.rounds.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.RoundBagJson;
import io.yike.contracts.order.model.RoundSheetJson;
import io.yike.contracts.order.model.RoundSheetLineJson;
import io.yike.csv.Csv;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.rounds.domain.BagHandler;
import io.yike.order.rounds.domain.PackingSheet;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundTerms;
import io.yike.order.wire.Wire;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A round's packing sheet as JSON and as CSV.
final class SheetViews {

    private static final String[] COLUMNS = {
        "row", "number", "orderId", "state", "fulfilment", "sku", "name", "quantity", "weightGrams", "due", "bagName"
    };

    private SheetViews() {}

    /// @param handlers who has handed over the bags, by order
    static RoundSheetJson view(Round round, PackingSheet sheet, Map<UUID, BagHandler> handlers) {
        return new RoundSheetJson(
                        round.id(),
                        lines(round, sheet.totals()),
                        sheet.bags().stream()
                                .map(bag -> view(
                                        round, bag, handlers.get(bag.order().id())))
                                .toList())
                .dropped(
                        sheet.dropped().isEmpty()
                                ? null
                                : sheet.dropped().stream()
                                        .map(bag -> view(round, bag, null))
                                        .toList());
    }

    private static RoundBagJson view(Round round, PackingSheet.Bag bag, @Nullable BagHandler handler) {
        Order order = bag.order();
        return new RoundBagJson(
                        order.id(),
                        OrderStateJson.fromValue(
                                WireValues.wireValue(order.state().status())),
                        FulfilmentJson.fromValue(WireValues.wireValue(order.fulfilment())),
                        lines(round, bag.goods()))
                .number(bag.number())
                .due(Wire.moneyOrNull(bag.due()))
                .taken(
                        order.fulfilment() == Fulfilment.PICKUP
                                        && order.payBy().isAtTheDoor()
                                        && order.state() instanceof OrderState.Completed
                                ? Wire.money(order.total())
                                : null)
                .bagName(bag.name())
                .entered(order.isEntered() ? Boolean.TRUE : null)
                .ageRestricted(order.isAgeRestricted() ? Boolean.TRUE : null)
                .missing(bag.missing().isEmpty() ? null : lines(round, bag.missing()))
                .handedOverBy(
                        handler == null
                                ? null
                                : RoundBagJson.HandedOverByEnum.fromValue(WireValues.wireValue(handler)));
    }

    private static List<RoundSheetLineJson> lines(Round round, List<PackingSheet.Goods> goods) {
        return goods.stream()
                .map(line -> new RoundSheetLineJson(line.sku(), name(round, line), line.quantity())
                        .secondName(round.terms()
                                .findItem(line.sku())
                                .map(RoundTerms.Item::secondName)
                                .orElse(line.substitute().secondName()))
                        .weightGrams(line.grams() == 0 ? null : line.grams()))
                .toList();
    }

    private static String name(Round round, PackingSheet.Goods line) {
        return round.terms()
                .findItem(line.sku())
                .map(RoundTerms.Item::name)
                .orElseGet(() -> Objects.requireNonNullElse(line.substitute().name(), line.sku()));
    }

    static String csv(RoundSheetJson sheet) {
        // A sheet without names has no column for them.
        int columns = COLUMNS.length - (sheet.getBags().stream().anyMatch(bag -> bag.getBagName() != null) ? 0 : 1);
        StringBuilder file =
                new StringBuilder(Csv.header(Arrays.stream(COLUMNS, 0, columns).toArray(String[]::new)));
        sheet.getTotals().forEach(line -> file.append(row(null, line, null, columns)));
        for (RoundBagJson bag : sheet.getBags()) {
            MoneyJson due = bag.getDue();
            for (RoundSheetLineJson line : bag.getLines()) {
                file.append(row(bag, line, due, columns));
                due = null;
            }
        }
        return file.toString();
    }

    private static String row(
            @Nullable RoundBagJson bag, RoundSheetLineJson line, @Nullable MoneyJson due, int columns) {
        @Nullable Object[] cells = {
            bag == null ? "total" : "bag",
            bag == null ? null : bag.getNumber(),
            bag == null ? null : bag.getOrderId(),
            bag == null ? null : bag.getState().getValue(),
            bag == null ? null : bag.getFulfilment().getValue(),
            line.getSku(),
            line.getName(),
            line.getQuantity(),
            line.getWeightGrams(),
            due == null ? null : Csv.major(due.getAmount(), due.getCurrency()),
            bag == null ? null : bag.getBagName()
        };
        return Csv.row(Arrays.copyOf(cells, columns));
    }
}
