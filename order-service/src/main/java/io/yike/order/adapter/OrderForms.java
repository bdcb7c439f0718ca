package io.yike.order.adapter;

import io.yike.contracts.order.model.PaymentInstructionJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.contracts.order.model.TestOutcomeJson;
import io.yike.contracts.order.model.TestRunJson;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderDraft;
import io.yike.order.ordering.PlacingRefusal;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.BuyerStatements;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.Contacts.Person;
import io.yike.order.ordering.domain.IfUnreachable;
import io.yike.order.ordering.domain.NamedStore;
import io.yike.order.ordering.domain.QuotedTerms;
import io.yike.order.ordering.domain.Sourcing;
import io.yike.order.ordering.domain.TestRun;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.PriceOrder;
import io.yike.order.quoting.domain.BasketRules;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.takeback.TakeBackRequest;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Converts an order request to a draft, and refusals to HTTP problems.
final class OrderForms {

    private OrderForms() {}

    static BasketRules.BasketInput basketInput(Caller caller, PlaceOrderRequestJson request) {
        var destination = request.getDestination();
        return Baskets.input(
                Buyers.pricedBy(caller, request.getKind(), request.getEntered()),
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
                                        Wire.phone("recipient.phone", recipient.getPhone()),
                                        recipient.getNote()),
                        destination == null ? null : destination.getAddress(),
                        payer == null
                                ? null
                                : new Person(payer.getName(), Wire.phone("payer.phone", payer.getPhone()), null)),
                unreachable == null
                        ? IfUnreachable.RETURN
                        : WireValues.constant(IfUnreachable.class, unreachable.getValue()),
                request.getLocker() != null,
                request.getReference(),
                Agreement.requested(
                        new BuyerStatements(Wire.amountOrNull(request.getTotalAtMost()), request.getAgeConfirmed()),
                        Wire.amountOrNull(request.getDiscount()),
                        new Sourcing(
                                onlyStoreId == null
                                        ? null
                                        : new NamedStore(onlyStoreId, null, false, List.of(), stores.roundId(), null),
                                stores.chainId(),
                                null),
                        testRun(request.getSandbox()),
                        new QuotedTerms(price.storeId(), price.pricedAtStoreId(), null, null, price.slot())),
                price.deliveryFee(),
                price.metres(),
                price.ageRestricted(),
                request.getTakeBack() != null);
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
            throw new PlacingRefusal(PlacingRefusal.Rule.PAYMENT_METHOD_NOT_POSSIBLE, "payment.method").problem();
        }
        return checkout ? PaymentMethod.CHECKOUT : PaymentMethod.PAID_ALREADY;
    }

    static @Nullable TakeBackRequest takeBack(PlaceOrderRequestJson request) {
        var takeBack = request.getTakeBack();
        if (takeBack == null) {
            return null;
        }
        var standing = takeBack.getStanding();
        return new TakeBackRequest(
                takeBack.getItems().stream()
                        .map(item -> new TakeBackRequest.Item(
                                item.getLine(),
                                item.getCode(),
                                item.getCondition().getValue()))
                        .toList(),
                new TakeBackRequest.Location(
                        standing.getFloor(),
                        standing.getLift(),
                        standing.getWhere().getValue(),
                        standing.getAssisted()));
    }

    static Fulfilment fulfilment(String value) {
        return WireValues.constant(Fulfilment.class, value);
    }

    /// Returns the 409 problem for a total above the buyer's maximum.
    static ProblemException totalTooHigh(Money total) {
        return new ProblemException(Problem.conflict(
                        "terms_changed",
                        "The amount exceeds the agreed maximum",
                        new FieldProblem("totalAtMost", "terms_changed", null))
                .withDetail("The total is " + total.amount() + " " + total.currency() + " in minor units"));
    }

    private static @Nullable TestRun testRun(@Nullable TestRunJson json) {
        if (json == null) {
            return null;
        }
        TestOutcomeJson outcome = json.getOutcome();
        return new TestRun(
                outcome == null
                        ? TestRun.Scenario.DELIVERED
                        : WireValues.constant(TestRun.Scenario.class, outcome.getValue()),
                Boolean.TRUE.equals(json.getPaused()));
    }
}
