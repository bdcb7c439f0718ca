package io.yike.payments.paidfirst;

import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.contracts.common.model.CheckoutActionJson;
import io.yike.contracts.common.model.CheckoutJson;
import io.yike.contracts.common.model.CheckoutRefundJson;
import io.yike.contracts.common.model.CheckoutWayJson;
import io.yike.contracts.common.model.FeeTaxJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.kit.json.StoredJson;
import io.yike.payments.Money;
import io.yike.payments.checkout.Action;
import io.yike.payments.checkout.Way;
import io.yike.payments.ledger.Sale;
import io.yike.payments.ledger.TaxLine;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Builds the API's views of checkouts.
final class CheckoutViews {

    private static final JsonMapper JSON = JsonMapper.shared();

    private CheckoutViews() {}

    /// Returns the payer's action as the JSON that is stored.
    static String stored(Action action) {
        ObjectNode view = JSON.createObjectNode();
        return (switch (action) {
                    case Action.Redirect(URI url) ->
                        view.put("type", "redirect").put("url", url.toString());
                    case Action.Qr(String text) -> view.put("type", "qr").put("text", text);
                    case Action.Wechat(Map<String, String> fields) -> {
                        ObjectNode signed = view.put("type", "wechat").putObject("fields");
                        fields.forEach(signed::put);
                        yield view;
                    }
                })
                .toString();
    }

    /// @param refunds may include those of other checkouts
    /// @param payable whether to show the action; the stored state lags behind the end of a payment
    static CheckoutJson checkout(StoredCheckout checkout, List<StoredRefund> refunds, boolean payable) {
        boolean ended = checkout.state() == StoredCheckout.State.OPEN && !payable;
        String action = checkout.action();
        StoredCheckout.Receipt receipt = checkout.receipt();
        return new CheckoutJson()
                .checkoutId(checkout.id())
                .way(way(checkout.way()))
                .state(CheckoutJson.StateEnum.fromValue(
                        wireValue(ended ? StoredCheckout.State.CLOSING : checkout.state())))
                .amount(money(checkout.amount()))
                .until(time(checkout.until()))
                .createdAt(time(checkout.createdAt()))
                .action(action != null && payable ? action(action) : null)
                .failure(checkout.failure())
                .outcome(receipt == null ? null : CheckoutJson.OutcomeEnum.fromValue(wireValue(receipt.use())))
                .refunds(refunds.stream()
                        .filter(refund -> refund.checkoutId().equals(checkout.id()))
                        .map(CheckoutViews::refund)
                        .toList());
    }

    static CheckoutWayJson way(Way way) {
        return CheckoutWayJson.fromValue(wireValue(way));
    }

    static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }

    /// @param line of a fee that has a rate
    static FeeTaxJson feeTax(TaxLine line) {
        Sale sale = line.sale();
        return new FeeTaxJson()
                .kind(sale.kind())
                .taxRate(Objects.requireNonNull(sale.rate()))
                .refund(sale.isRefund())
                .gross(sale.gross().amount())
                .tax(line.tax())
                .currency(sale.gross().currency());
    }

    private static CheckoutActionJson action(String stored) {
        CheckoutActionJson action = StoredJson.read(JSON, stored, CheckoutActionJson.class);
        String text = action.getText();
        return text == null ? action : action.svg(QrCodes.svg(text));
    }

    private static CheckoutRefundJson refund(StoredRefund refund) {
        return new CheckoutRefundJson(
                        refund.id(),
                        money(refund.amount()),
                        CheckoutRefundJson.StateEnum.fromValue(wireValue(refund.state())),
                        time(refund.createdAt()))
                .doneAt(timeOrNull(refund.doneAt()));
    }
}
