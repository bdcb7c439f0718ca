package io.yike.order.ordering;

import io.yike.order.invoicing.InvoiceDetails;
import io.yike.order.ordering.PlacingRefusal.Rule;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.LockerDrop;
import io.yike.order.ordering.domain.ProgrammeTerms;
import io.yike.order.ordering.domain.TestRun;
import io.yike.order.ordering.domain.Unreachable;
import io.yike.order.paying.domain.PaymentMethod;
import io.yike.order.programmes.domain.Granting;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Substitution;
import io.yike.order.renewing.TakeBackWish;
import io.yike.payments.Money;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What somebody wants to order; the basket has been judged already.
///
/// @param token what the buyer pays with; only for the provider
/// @param locker into which it is to be put instead of to the door
/// @param feeWithoutQuote the delivery fee if no quote says otherwise
/// @param metresWithoutQuote the distance that this fee is based on
/// @param ageRestrictedWithoutQuote whether the basket has alcohol or tobacco, as far as is known without a quote
/// @param takeBack old appliances that go along, null for none
/// @param invoice null if the buyer wants none
public record OrderDraft(
        Buyer buyer,
        Basket basket,
        @Nullable UUID quoteId,
        PaymentMethod payBy,
        @Nullable String token,
        Contacts contacts,
        Unreachable unreachable,
        LockerDrop.@Nullable Choice locker,
        @Nullable String reference,
        Agreement agreement,
        Money feeWithoutQuote,
        long metresWithoutQuote,
        boolean ageRestrictedWithoutQuote,
        @Nullable TakeBackWish takeBack,
        @Nullable InvoiceDetails invoice) {

    /// What forbids it, whatever its quote says; null if nothing does.
    ///
    /// @param takeBackFrom what a new one costs at least for which an old one is fetched, minor units
    @Nullable PlacingRefusal refusal(long takeBackFrom) {
        PlacingRefusal refusal = handOverRefusal();
        if (refusal == null) {
            refusal = paymentRefusal();
        }
        return refusal == null ? takeBackRefusal(takeBackFrom) : refusal;
    }

    /// The same order as a test.
    OrderDraft asTest() {
        return agreement.testRun() != null ? this : with(buyer, basket, agreement.with(TestRun.DELIVERED));
    }

    /// The same order for a member of a programme, less the subsidy.
    OrderDraft under(Granting.Granted granted, boolean handedOver) {
        Programme programme = granted.allowance().programme();
        return with(
                new Buyer(buyer.role(), buyer.id(), granted.allowance().member().residentId()),
                basket.less(granted.subsidy()),
                agreement.with(
                        new ProgrammeTerms(programme.id(), programme.platformId(), handedOver), granted.subsidy()));
    }

    private OrderDraft with(Buyer newBuyer, Basket newBasket, Agreement newAgreement) {
        return new OrderDraft(
                newBuyer,
                newBasket,
                quoteId,
                payBy,
                token,
                contacts,
                unreachable,
                locker,
                reference,
                newAgreement,
                feeWithoutQuote,
                metresWithoutQuote,
                ageRestrictedWithoutQuote,
                takeBack,
                invoice);
    }

    /// What keeps it from being the test that it is to be. Cells and pickups of old appliances are real ones.
    @Nullable PlacingRefusal testRefusal(boolean mayTest) {
        TestRun run = agreement.testRun();
        if (run == null) {
            return null;
        }
        if (!mayTest) {
            return new PlacingRefusal(Rule.SANDBOX_NOT_POSSIBLE, "sandbox");
        }
        if (locker != null) {
            return new PlacingRefusal(Rule.LOCKER_NOT_POSSIBLE, "locker");
        }
        if (takeBack != null) {
            return new PlacingRefusal(Rule.TAKE_BACK_NOT_POSSIBLE, "takeBack");
        }
        if (agreement.roundId() != null) {
            return new PlacingRefusal(Rule.SANDBOX_NOT_POSSIBLE, "roundId");
        }
        boolean canGoSo = switch (run.course()) {
            case NO_COURIER -> basket.fulfilment() == Fulfilment.DELIVERY;
            case ACCEPTED_IN_PART ->
                basket.lines().stream()
                        .anyMatch(line -> line.substitution() == Substitution.ALLOWED
                                && (line.quantity() > 1 || basket.lines().size() > 1));
            case DELIVERED, NO_STORE, STORE_DECLINES, STORE_SILENT, RECIPIENT_UNREACHABLE -> true;
        };
        return canGoSo ? null : new PlacingRefusal(Rule.SANDBOX_NOT_POSSIBLE, "sandbox.outcome");
    }

    /// Checks an order of age-restricted goods. Clients of earlier releases do not ask for the age, so their
    /// orders are accepted, and are handed over in person whatever they chose.
    @Nullable PlacingRefusal ageRefusal() {
        if (agreement.ageConfirmed() == null) {
            return null;
        }
        if (!agreement.isAgeConfirmed()) {
            return new PlacingRefusal(Rule.AGE_NOT_CONFIRMED, "ageConfirmed");
        }
        if (unreachable == Unreachable.LEAVE_AT_DOOR) {
            return new PlacingRefusal(Rule.LEAVE_AT_DOOR_NOT_POSSIBLE, "unreachable");
        }
        return locker == null ? null : new PlacingRefusal(Rule.LOCKER_NOT_POSSIBLE, "locker");
    }

    private @Nullable PlacingRefusal handOverRefusal() {
        boolean delivered = basket.fulfilment() == Fulfilment.DELIVERY;
        if (delivered && contacts.recipient() == null) {
            return new PlacingRefusal(Rule.RECIPIENT_REQUIRED, "recipient");
        }
        if (delivered && contacts.address() == null) {
            return new PlacingRefusal(Rule.ADDRESS_REQUIRED, "destination.address");
        }
        boolean mustBeMet = !delivered || payBy.isAtTheDoor();
        if (unreachable == Unreachable.LEAVE_AT_DOOR && mustBeMet) {
            return new PlacingRefusal(Rule.LEAVE_AT_DOOR_NOT_POSSIBLE, "unreachable");
        }
        if (locker != null && mustBeMet) {
            return new PlacingRefusal(Rule.LOCKER_NOT_POSSIBLE, "locker");
        }
        return null;
    }

    private @Nullable PlacingRefusal paymentRefusal() {
        Money agreed = agreement.totalAtMost();
        if (agreed != null && !agreed.currency().equals(feeWithoutQuote.currency())) {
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

    /// What the old ones are recycling-service knows; that there is a new one for each is known here.
    private @Nullable PlacingRefusal takeBackRefusal(long takeBackFrom) {
        TakeBackWish wish = takeBack;
        if (wish == null) {
            return null;
        }
        if (basket.fulfilment() != Fulfilment.DELIVERY || buyer.residentId() == null) {
            return new PlacingRefusal(Rule.TAKE_BACK_NOT_POSSIBLE, "takeBack");
        }
        for (int index = 0; index < wish.items().size(); index++) {
            int line = wish.items().get(index).line();
            String field = "takeBack.items[" + index + "].line";
            long oldOnes = wish.items().subList(0, index + 1).stream()
                    .filter(item -> item.line() == line)
                    .count();
            if (line > basket.lines().size()) {
                return new PlacingRefusal(Rule.TAKE_BACK_LINE_UNKNOWN, field);
            }
            if (oldOnes > basket.lines().get(line - 1).quantity()) {
                return new PlacingRefusal(Rule.TAKE_BACK_MORE_THAN_NEW, field);
            }
            if (basket.lines().get(line - 1).unitPrice().amount() < takeBackFrom) {
                return new PlacingRefusal(Rule.TAKE_BACK_NEW_ONE_TOO_CHEAP, field);
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return "OrderDraft[…]";
    }
}
