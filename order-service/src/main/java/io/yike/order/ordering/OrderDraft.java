package io.yike.order.ordering;

import io.yike.order.ordering.PlacingRefusal.Rule;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.IfUnreachable;
import io.yike.order.ordering.domain.TestRun;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Substitution;
import io.yike.payments.Money;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// An order that is not placed yet. Its basket has passed the basket rules.
///
/// @param token the buyer's payment token; only for payment through the provider
/// @param feeWithoutQuote the delivery fee that applies if the order has no quote
/// @param metresWithoutQuote the distance that this fee is based on
/// @param ageRestrictedWithoutQuote whether the basket has alcohol or tobacco, as far as is known without a quote
public record OrderDraft(
        Buyer buyer,
        Basket basket,
        @Nullable UUID quoteId,
        PaymentMethod payBy,
        @Nullable String token,
        Contacts contacts,
        IfUnreachable unreachable,
        boolean toLocker,
        @Nullable String reference,
        Agreement agreement,
        Money feeWithoutQuote,
        long metresWithoutQuote,
        boolean ageRestrictedWithoutQuote,
        boolean hasTakeBack) {

    /// Returns the first rule that the draft breaks regardless of its quote, or null.
    @Nullable PlacingRefusal refusal() {
        PlacingRefusal refusal = handOverRefusal();
        return refusal == null ? paymentRefusal() : refusal;
    }

    /// Returns the same draft as a test order.
    OrderDraft asTest() {
        return agreement.testRun() != null ? this : with(buyer, basket, agreement.with(TestRun.DELIVERED));
    }

    public OrderDraft with(Buyer newBuyer, Basket newBasket, Agreement newAgreement) {
        return new OrderDraft(
                newBuyer,
                newBasket,
                quoteId,
                payBy,
                token,
                contacts,
                unreachable,
                toLocker,
                reference,
                newAgreement,
                feeWithoutQuote,
                metresWithoutQuote,
                ageRestrictedWithoutQuote,
                hasTakeBack);
    }

    /// Returns why the draft cannot be the requested test order, or null. Locker cells and take-backs cannot be
    /// simulated.
    @Nullable PlacingRefusal testRefusal(BooleanSupplier mayTest) {
        TestRun run = agreement.testRun();
        if (run == null) {
            return null;
        }
        if (!mayTest.getAsBoolean()) {
            return new PlacingRefusal(Rule.SANDBOX_NOT_POSSIBLE, "sandbox");
        }
        if (toLocker) {
            return new PlacingRefusal(Rule.LOCKER_NOT_POSSIBLE, "locker");
        }
        if (hasTakeBack) {
            return new PlacingRefusal(Rule.TAKE_BACK_NOT_POSSIBLE, "takeBack");
        }
        if (agreement.roundId() != null) {
            return new PlacingRefusal(Rule.SANDBOX_NOT_POSSIBLE, "roundId");
        }
        boolean canSimulate = switch (run.course()) {
            case NO_COURIER -> basket.fulfilment() == Fulfilment.DELIVERY;
            case ACCEPTED_IN_PART ->
                basket.lines().stream()
                        .anyMatch(line -> line.substitution() == Substitution.ALLOWED
                                && (line.quantity() > 1 || basket.lines().size() > 1));
            case DELIVERED, NO_STORE, STORE_DECLINES, STORE_SILENT, RECIPIENT_UNREACHABLE -> true;
        };
        return canSimulate ? null : new PlacingRefusal(Rule.SANDBOX_NOT_POSSIBLE, "sandbox.outcome");
    }

    /// Returns why an order of age-restricted goods is refused, or null. The clerk of a counter order need not ask,
    /// because the store itself sells the goods. The age is checked at every hand-over.
    @Nullable PlacingRefusal ageRefusal() {
        if (agreement.statements().ageConfirmed() == null && buyer.role() == Buyer.Role.STORE) {
            return null;
        }
        if (!agreement.isAgeConfirmed()) {
            return new PlacingRefusal(Rule.AGE_NOT_CONFIRMED, "ageConfirmed");
        }
        if (unreachable == IfUnreachable.LEAVE_AT_DOOR) {
            return new PlacingRefusal(Rule.LEAVE_AT_DOOR_NOT_POSSIBLE, "unreachable");
        }
        return toLocker ? new PlacingRefusal(Rule.LOCKER_NOT_POSSIBLE, "locker") : null;
    }

    private @Nullable PlacingRefusal handOverRefusal() {
        boolean delivered = basket.fulfilment() == Fulfilment.DELIVERY;
        if (delivered && contacts.recipient() == null) {
            return new PlacingRefusal(Rule.RECIPIENT_REQUIRED, "recipient");
        }
        if (delivered && contacts.address() == null) {
            return new PlacingRefusal(Rule.ADDRESS_REQUIRED, "destination.address");
        }
        boolean inPerson = !delivered || payBy.isAtTheDoor();
        if (unreachable == IfUnreachable.LEAVE_AT_DOOR && inPerson) {
            return new PlacingRefusal(Rule.LEAVE_AT_DOOR_NOT_POSSIBLE, "unreachable");
        }
        if (toLocker && inPerson) {
            return new PlacingRefusal(Rule.LOCKER_NOT_POSSIBLE, "locker");
        }
        return null;
    }

    private @Nullable PlacingRefusal paymentRefusal() {
        Money totalLimit = agreement.statements().totalAtMost();
        if (totalLimit != null && !totalLimit.currency().equals(feeWithoutQuote.currency())) {
            return new PlacingRefusal(Rule.CURRENCY_MISMATCH, "totalAtMost.currency");
        }
        if (payBy == PaymentMethod.CARD_AT_DOOR && basket.fulfilment() == Fulfilment.PICKUP) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_POSSIBLE, "payment.method");
        }
        if (payBy == PaymentMethod.CREDIT && buyer.role() != Buyer.Role.RESIDENT) {
            return new PlacingRefusal(Rule.PAYMENT_METHOD_NOT_POSSIBLE, "payment.method");
        }
        if (payBy == PaymentMethod.PROVIDER && token == null) {
            return new PlacingRefusal(Rule.PAYMENT_TOKEN_REQUIRED, "payment.token");
        }
        if (payBy != PaymentMethod.PROVIDER && token != null) {
            return new PlacingRefusal(Rule.PAYMENT_TOKEN_NOT_POSSIBLE, "payment.token");
        }
        return null;
    }

    @Override
    public String toString() {
        return "OrderDraft[…]";
    }
}
