package io.yike.order.ordering.adapter;

import io.yike.contracts.order.model.PaymentInstructionJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.facts.PhoneNumbers;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.wire.WireValues;
import io.yike.order.invoicing.InvoiceDetails;
import io.yike.order.ordering.OrderDraft;
import io.yike.order.ordering.PlacingRefusal;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.Contacts.Person;
import io.yike.order.ordering.domain.NamedStore;
import io.yike.order.ordering.domain.QuotedTerms;
import io.yike.order.ordering.domain.Unreachable;
import io.yike.order.paying.domain.PaymentMethod;
import io.yike.order.quoting.PriceOrder;
import io.yike.order.quoting.domain.BasketRules;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.renewing.TakeBackWish;
import io.yike.order.wire.Baskets;
import io.yike.order.wire.Buyers;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What somebody who orders has filled in, and what is wrong with it.
final class OrderForms {

    private OrderForms() {}

    static BasketRules.Wish wish(Caller caller, PlaceOrderRequestJson request) {
        var destination = request.getDestination();
        return Baskets.wish(
                Buyers.pricedBy(caller, request.getKind()),
                request.getKind(),
                request.getFulfilment(),
                request.getStoreId(),
                request.getLines(),
                request.getDiscount(),
                destination == null ? null : destination.getPoint(),
                request.getWindow(),
                new StoreChoice(request.getOnlyStoreId(), List.of()));
    }

    static OrderDraft draft(
            PlaceOrderRequestJson request, Buyer buyer, PriceOrder.Price.Known price, StoreChoice stores) {
        var recipient = request.getRecipient();
        var invoice = request.getInvoice();
        var payer = request.getPayer();
        var destination = request.getDestination();
        var unreachable = request.getUnreachable();
        UUID onlyStoreId = stores.only();
        return new OrderDraft(
                buyer,
                price.basket(),
                request.getQuoteId(),
                payBy(request.getPayment()),
                request.getPayment().getToken(),
                new Contacts(
                        recipient == null
                                ? null
                                : new Person(
                                        recipient.getName(),
                                        phone("recipient.phone", recipient.getPhone()),
                                        recipient.getNote()),
                        destination == null ? null : destination.getAddress(),
                        payer == null
                                ? null
                                : new Person(payer.getName(), phone("payer.phone", payer.getPhone()), null)),
                unreachable == null
                        ? Unreachable.RETURN
                        : WireValues.constant(Unreachable.class, unreachable.getValue()),
                LockerViews.choice(request.getLocker()),
                request.getReference(),
                new Agreement(
                        Wire.amountOrNull(request.getDiscount()),
                        Wire.amountOrNull(request.getTotalAtMost()),
                        SandboxController.run(request.getSandbox()),
                        null,
                        null,
                        new QuotedTerms(price.storeId(), null, null),
                        onlyStoreId == null
                                ? null
                                : new NamedStore(onlyStoreId, null, false, List.of(), stores.roundId()),
                        request.getAgeConfirmed(),
                        null),
                price.deliveryFee(),
                price.metres(),
                price.ageRestricted(),
                takeBack(request),
                invoice == null
                        ? null
                        : new InvoiceDetails(invoice.getTitle(), invoice.getTaxNumber(), invoice.getEmail()));
    }

    private static PaymentMethod payBy(PaymentInstructionJson payment) {
        PaymentMethod method =
                WireValues.constant(PaymentMethod.class, payment.getMethod().getValue());
        boolean paidAlready = Boolean.TRUE.equals(payment.getPaidAlready());
        boolean checkout = Boolean.TRUE.equals(payment.getCheckout());
        if (!paidAlready && !checkout) {
            return method;
        }
        if (method != PaymentMethod.PROVIDER || (paidAlready && checkout)) {
            throw refused(new PlacingRefusal(PlacingRefusal.Rule.PAYMENT_METHOD_NOT_POSSIBLE, "payment.method"));
        }
        return checkout ? PaymentMethod.CHECKOUT : PaymentMethod.PAID_ALREADY;
    }

    /// Returns the number, or rejects one that no courier could call.
    static String phone(String field, String e164) {
        if (!PhoneNumbers.canExist(e164)) {
            throw new ProblemException(Problem.malformed(field, "malformed", "must be a phone number that can exist"));
        }
        return e164;
    }

    private static @Nullable TakeBackWish takeBack(PlaceOrderRequestJson request) {
        var wish = request.getTakeBack();
        if (wish == null) {
            return null;
        }
        var standing = wish.getStanding();
        return new TakeBackWish(
                wish.getItems().stream()
                        .map(item -> new TakeBackWish.Item(
                                item.getLine(),
                                item.getCode(),
                                item.getCondition().getValue()))
                        .toList(),
                new TakeBackWish.Standing(
                        standing.getFloor(),
                        standing.getLift(),
                        standing.getWhere().getValue(),
                        standing.getAssisted()));
    }

    static Fulfilment fulfilment(String word) {
        return WireValues.constant(Fulfilment.class, word);
    }

    /// 409: the buyer agreed to less.
    static ProblemException tooMuch(Money total) {
        return new ProblemException(Problem.conflict(
                        "terms_changed",
                        "The amount exceeds the agreed maximum",
                        new FieldProblem("totalAtMost", "terms_changed", null))
                .withDetail("The total is " + total.amount() + " " + total.currency() + " in minor units"));
    }

    /// 422 with the rule's code.
    static ProblemException refused(PlacingRefusal refusal) {
        return Wire.refused(WireValues.word(refusal.rule()), title(refusal.rule()), refusal.field());
    }

    private static String title(PlacingRefusal.Rule rule) {
        return switch (rule) {
            case RECIPIENT_REQUIRED -> "A delivery requires a recipient";
            case ADDRESS_REQUIRED -> "A delivery needs an address";
            case LEAVE_AT_DOOR_NOT_POSSIBLE -> "The order cannot be left at the door";
            case AGE_NOT_CONFIRMED -> "The buyer must confirm being of legal age";
            case LOCKER_NOT_POSSIBLE -> "The order cannot be delivered to a locker";
            case PAYMENT_METHOD_NOT_POSSIBLE -> "The payment method is not allowed for this order";
            case PAYMENT_METHOD_NOT_OFFERED -> "This city has no online payment; pay at the door or at the store";
            case PAID_ALREADY_NOT_ALLOWED ->
                "Only a counter, or a platform that the operator lists, may place an order that is paid already";
            case QUOTE_REQUIRED -> "A checkout pays the store directly, so the order requires a quote";
            case STORE_REQUIRED -> "A checkout pays the store directly, so the order must name the store of its quote";
            case STORE_NOT_PAYABLE_ONLINE -> "The store takes payment at the door only";
            case CURRENCY_MISMATCH -> "The order is paid in another currency";
            case PAYMENT_TOKEN_REQUIRED -> "The payment provider requires a token";
            case PAYMENT_TOKEN_NOT_POSSIBLE -> "A token is allowed only for payment through the provider";
            case QUOTE_UNKNOWN -> "No such quote";
            case QUOTE_EXPIRED -> "The quote has expired";
            case QUOTE_NOT_SERVICEABLE -> "The quoted basket is not serviceable";
            case QUOTE_FOR_ANOTHER_BASKET -> "The quote does not match the order";
            case QUOTE_USED -> "The quote has been used";
            case TAKE_BACK_NOT_POSSIBLE ->
                "Old ones are taken only where new ones are brought to a resident who is known";
            case TAKE_BACK_LINE_UNKNOWN -> "The order has no such line";
            case TAKE_BACK_MORE_THAN_NEW -> "There are more old appliances than new ones";
            case TAKE_BACK_NEW_ONE_TOO_CHEAP -> "The new appliance is below the minimum price for a take-back";
            case SANDBOX_NOT_POSSIBLE -> "This cannot be a test order";
        };
    }
}
