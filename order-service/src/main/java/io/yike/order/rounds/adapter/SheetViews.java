package io.yike.order.rounds.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.RoundBagJson;
import io.yike.contracts.order.model.RoundSheetJson;
import io.yike.contracts.order.model.RoundSheetLineJson;
import io.yike.csv.Csv;
import io.yike.kit.wire.WireValues;
import io.yike.order.rounds.domain.PackingSheet;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundTerms;
import io.yike.order.wire.Wire;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A round's packing sheet as JSON and as CSV.
final class SheetViews {

    private static final String HEADER = Csv.header(
            "row", "number", "orderId", "state", "fulfilment", "sku", "name", "quantity", "weightGrams", "due");

    private SheetViews() {}

    static RoundSheetJson view(Round round, PackingSheet sheet) {
        return new RoundSheetJson(
                round.id(),
                lines(round, sheet.totals()),
                sheet.bags().stream()
                        .map(bag -> new RoundBagJson(
                                        bag.orderId(),
                                        OrderStateJson.fromValue(WireValues.wireValue(bag.status())),
                                        FulfilmentJson.fromValue(WireValues.wireValue(bag.fulfilment())),
                                        lines(round, bag.goods()))
                                .number(bag.number())
                                .due(Wire.moneyOrNull(bag.due())))
                        .toList());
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
        StringBuilder file = new StringBuilder(HEADER);
        sheet.getTotals().forEach(line -> file.append(row(null, line, null)));
        for (RoundBagJson bag : sheet.getBags()) {
            MoneyJson due = bag.getDue();
            for (RoundSheetLineJson line : bag.getLines()) {
                file.append(row(bag, line, due));
                due = null;
            }
        }
        return file.toString();
    }

    private static String row(@Nullable RoundBagJson bag, RoundSheetLineJson line, @Nullable MoneyJson due) {
        return Csv.row(
                bag == null ? "total" : "bag",
                bag == null ? null : bag.getNumber(),
                bag == null ? null : bag.getOrderId(),
                bag == null ? null : bag.getState().getValue(),
                bag == null ? null : bag.getFulfilment().getValue(),
                line.getSku(),
                line.getName(),
                line.getQuantity(),
                line.getWeightGrams(),
                due == null ? null : Csv.major(due.getAmount(), due.getCurrency()));
    }
}
