package io.yike.payments.ledger;

import io.yike.contracts.common.model.TaxLineJson;
import java.util.List;

/// One or several sales with the tax that they include.
///
/// @param sale with the rate that applied, also for a fee
/// @param tax in minor units, with the sign of the sale
public record TaxLine(Sale sale, long tax) {

    /// Returns the API's view of the lines, without their accounts.
    public static List<TaxLineJson> views(List<TaxLine> lines) {
        return lines.stream().map(TaxLine::view).toList();
    }

    TaxLineJson view() {
        return new TaxLineJson()
                .kind(sale.kind())
                .taxRate(sale.rate())
                .refund(sale.isRefund())
                .gross(sale.gross().amount())
                .tax(tax)
                .currency(sale.gross().currency());
    }
}
