package io.yike.order.ordering;

import static io.yike.order.ordering.OrderParties.buyer;
import static io.yike.order.ordering.OrderParties.debtor;
import static io.yike.order.ordering.OrderParties.seller;
import static io.yike.order.ordering.OrderParties.store;
import static io.yike.order.ordering.OrderParties.storeId;

import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.DeliveryStep;
import io.yike.order.ordering.domain.DeliveryStep.Detail;
import io.yike.order.ordering.domain.Ending;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.SettlementTerms;
import io.yike.order.ordering.domain.Subsidies;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.settlement.EndedOrder;
import io.yike.order.settlement.EndedOrder.Kind;
import io.yike.order.settlement.Parties;
import io.yike.order.settlement.SettleOrder;
import io.yike.order.settlement.Shares;
import io.yike.order.settlement.StaffOrders;
import io.yike.order.settlement.Trip;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Translates what happens to an order into ledger postings. A test order has none.
@Component
public class PostToLedger {

    private final SettleOrder settleOrder;
    private final PostRefund postRefund;
    private final StaffOrders staffOrders;
    private final OrderListeners listeners;
    private final AnnounceCashRefund cashRefunds;

    PostToLedger(
            SettleOrder settleOrder,
            PostRefund postRefund,
            StaffOrders staffOrders,
            OrderListeners listeners,
            AnnounceCashRefund cashRefunds) {
        this.cashRefunds = cashRefunds;
        this.settleOrder = settleOrder;
        this.postRefund = postRefund;
        this.staffOrders = staffOrders;
        this.listeners = listeners;
    }

    /// Posts what follows from the events of one change.
    void post(Order order, List<OrderEvent> events) {
        if (order.isTest()) {
            return;
        }
        Trip completingTrip = null;
        for (OrderEvent event : events) {
            if (event instanceof OrderEvent.Delivering delivering) {
                completingTrip = delivering(order, delivering.step(), delivering.at());
            } else if (event instanceof OrderEvent.PaidOtherwise paid) {
                paymentCorrected(order, paid.step());
            } else if (event instanceof OrderEvent.Completed completed) {
                completed(order, completed.collected(), completingTrip, completed.at());
            } else if (event instanceof OrderEvent.Cancelled cancelled) {
                settle(order, Kind.CANCELLATION, debtor(order), null, cancelled.at());
            } else if (event instanceof OrderEvent.Returned returned) {
                settle(order, Kind.RETURN, debtor(order), null, returned.at());
            } else if (event instanceof OrderEvent.Refunded refunded) {
                postRefund.paid(order, refunded.refund(), refunded.at());
            }
        }
        if (order.payBy() == PaymentMethod.PAID_ALREADY && events.stream().anyMatch(OrderEvent::endsOrder)) {
            Money rest = order.totalAsPlaced().minus(Charge.of(order).total());
            settleOrder
                    .prepaidTooMuch(
                            order.id(),
                            rest,
                            buyer(order),
                            order.state().findEndedAt().orElseThrow())
                    .ifPresent(refund -> cashRefunds.announce(order, refund));
        }
        listeners.afterPostings(order);
    }

    /// Posts a trip that has ended, unless it completed the order.
    ///
    /// @return the trip that completed the order, to be posted with it
    private @Nullable Trip delivering(Order order, DeliveryStep step, Instant at) {
        if (step.detail() instanceof Detail.Delivered delivered) {
            Money collected = delivered.collected();
            Money cash = collected != null && order.payBy() == PaymentMethod.CASH ? collected : zero(order);
            Trip trip = step.byStore()
                    ? storeTrip(order, delivered.courierId(), cash)
                    : trip(order, delivered.courierId(), delivered.fleetId(), delivered.courierPay(), cash, true);
            if (order.state() instanceof OrderState.Completed) {
                return trip;
            }
            settleOrder.tripEnded(order.id(), trip, tripPayer(order), at);
            if (collected != null && order.payBy().isAtTheDoor()) {
                Money debt = Charge.of(order).total().minus(postRefund.waived(order));
                settleOrder
                        .collectedLate(order.id(), collected, collector(order, trip), buyer(order), debt, at)
                        .ifPresent(refund -> cashRefunds.announce(order, refund));
            }
        } else if (step.detail() instanceof Detail.Returned returned && returned.fault() != Fault.COURIER) {
            if (step.byStore()) {
                returnedByStore(order, returned, at);
            } else {
                returned(order, returned, at);
            }
        } else if (step.detail() instanceof Detail.SentAgain again && !step.byStore()) {
            sentAgain(order, step, again);
        }
        return null;
    }

    /// Posts a courier's trip whose bag goes out again. The buyer pays for one trip only, so the party that grants them
    /// a second one pays for the first. A store that carried the bag itself is paid once, for its last trip.
    private void sentAgain(Order order, DeliveryStep step, Detail.SentAgain again) {
        Detail.Returned returned = again.returned();
        Fault fault = returned.fault();
        if (fault != Fault.COURIER) {
            boolean paid = returned.fleetId() == null || fault != Fault.CARRIER;
            Trip trip = trip(
                    order,
                    Objects.requireNonNull(returned.courierId()),
                    returned.fleetId(),
                    returned.courierPay(),
                    zero(order),
                    paid);
            boolean isStoresCost = fault == Fault.STORE || (fault.isBuyerSide() && !again.byOperator());
            settleOrder.tripRepeated(
                    order.id(), step.deliveryId(), trip, isStoresCost ? store(order) : Parties.CITY, step.at());
        }
    }

    /// Posts a correction of the way of paying. A store that delivers holds the money either way.
    private void paymentCorrected(Order order, DeliveryStep step) {
        if (step.detail() instanceof Detail.PaymentCorrected paid && !step.byStore()) {
            Trip trip = new Trip(paid.courierId(), paid.fleetId(), zero(order), zero(order), paid.collected());
            settleOrder.paymentCorrected(order.id(), trip, paid.paidBy() == PaymentMethod.CASH, step.at());
        }
    }

    /// Posts the trip of a returned bag. If the event, from an earlier release, names no courier, the delivery's
    /// courier is used. A fleet at fault is not paid, but pays its courier.
    private void returned(Order order, Detail.Returned returned, Instant at) {
        UUID courierId = returned.courierId();
        UUID fleetId = returned.fleetId();
        if (courierId == null && order.delivery() instanceof Delivery.Begun begun) {
            courierId = begun.courierId();
            fleetId = begun.fleetId();
        }
        if (courierId != null) {
            boolean paid = fleetId == null || returned.fault() != Fault.CARRIER;
            Trip trip = trip(order, courierId, fleetId, returned.courierPay(), zero(order), paid);
            settleOrder.tripEnded(order.id(), trip, tripPayer(order), at);
        }
    }

    /// Posts the trip of a bag that the store has brought back, unless the trip failed by the store's own fault.
    private void returnedByStore(Order order, Detail.Returned returned, Instant at) {
        UUID courierId = returned.courierId();
        if (courierId != null && returned.fault() != Fault.STORE && returned.fault() != Fault.CARRIER) {
            settleOrder.tripEnded(order.id(), storeTrip(order, courierId, zero(order)), tripPayer(order), at);
        }
    }

    /// Builds a trip of the store's own staff. The store earns the tariff, and pays its staff outside this ledger. For
    /// an order from its own counter or staff, it earns only what the buyer is charged, so the city pays nothing.
    private Trip storeTrip(Order order, UUID courierId, Money cash) {
        SettlementTerms terms = order.agreement().cityTerms().settlement();
        UUID storeId = Objects.requireNonNull(storeId(order));
        Money tariff = terms == null ? order.deliveryFee() : terms.deliveryTariff();
        Money charged = Charge.of(order).deliveryFee();
        boolean isPaidByCity = tariff.isGreaterThan(charged) && order.buyer().platformId() == null;
        boolean isUnpaid =
                isPaidByCity && (order.buyingStoreId() != null || staffOrders.isByStaffOf(storeId, order.id()));
        return new Trip(courierId, null, isUnpaid ? charged : tariff, zero(order), cash, storeId);
    }

    /// Builds a trip with the carrier's and the courier's pay. A courier without a fleet is owed exactly the pay
    /// that dispatch-service offered. Orders of earlier releases have no tariff, so their fleet gets the buyer's
    /// fee, and at least its courier's pay.
    private static Trip trip(
            Order order, UUID courierId, @Nullable UUID fleetId, @Nullable Money pay, Money cash, boolean paid) {
        SettlementTerms terms = order.agreement().cityTerms().settlement();
        Money courierPay = Objects.requireNonNullElse(pay, zero(order));
        Money tariff = terms == null ? order.deliveryFee().max(courierPay) : terms.deliveryTariff();
        Money carrierPay = fleetId == null && pay != null ? pay : tariff;
        return new Trip(courierId, fleetId, paid ? carrierPay : zero(order), courierPay, cash);
    }

    /// Returns the account that pays for a trip that did not complete the order: the seller if the buyer is at
    /// fault, the store if it is at fault, and otherwise the city.
    private static String tripPayer(Order order) {
        return switch (order.state().findEnding().map(Ending::fault).orElse(Fault.NOBODY)) {
            case RESIDENT, PLATFORM -> seller(order);
            case STORE -> store(order);
            case COURIER, CARRIER, NOBODY -> Parties.CITY;
        };
    }

    /// Posts a completed order. If nothing was collected at the door, the buyer owes the total.
    private void completed(Order order, @Nullable Money collected, @Nullable Trip trip, Instant at) {
        if (!order.payBy().isAtTheDoor() || collected == null) {
            settle(order, Kind.COMPLETION, debtor(order), trip, at);
            return;
        }
        String collector = collector(order, trip);
        settle(order, Kind.COMPLETION, collector, trip, at);
        // The courier collected the old total, although the store had removed goods since.
        if (collected.isGreaterThan(order.total())) {
            settleOrder
                    .collectedLate(order.id(), collected.minus(order.total()), collector, buyer(order), zero(order), at)
                    .ifPresent(refund -> cashRefunds.announce(order, refund));
        }
    }

    /// The account that has the money that was paid at the handover. A card payment never reaches the courier,
    /// but a store takes it with its own terminal.
    private static String collector(Order order, @Nullable Trip trip) {
        if (order.fulfilment() == Fulfilment.PICKUP || (trip != null && trip.storeId() != null)) {
            return store(order);
        }
        if (order.payBy() == PaymentMethod.CARD_AT_DOOR) {
            return Parties.CARD_TERMINAL;
        }
        return trip == null ? store(order) : trip.carrier();
    }

    /// Posts an amount that the provider refused to capture as the buyer's debt.
    void unpaid(Order order, Money amount, Instant at) {
        if (!order.isTest()) {
            settleOrder.unpaid(order.id(), amount, debtor(order), buyer(order), at);
        }
    }

    /// Posts a resident's debt that `holder` has received in person.
    public void debtPaid(Order order, Money amount, String holder, Instant at) {
        settleOrder.collectedLate(order.id(), amount, holder, buyer(order), amount, at);
    }

    /// Posts the settlement of an ended order. The store of a counter order that has not yet reported its goods
    /// gets the whole cancellation fee.
    private void settle(Order order, Kind kind, String holder, @Nullable Trip trip, Instant at) {
        Charge charge = Charge.of(order);
        Acceptance acceptance = order.state().findAcceptance().orElse(null);
        UUID storeId = storeId(order);
        SettlementTerms terms = order.agreement().cityTerms().settlement();
        if (storeId != null) {
            settleOrder
                    .settle(new EndedOrder(
                            order.id(),
                            kind,
                            charge.total(),
                            holder,
                            OrderParties.isUnpaidToStore(order),
                            charge.inFull(),
                            storeId,
                            acceptance == null ? charge.total() : order.owedToStore(acceptance),
                            order.deliveryFee(),
                            coupon(order),
                            Objects.requireNonNullElse(Subsidies.payer(order), seller(order)),
                            terms == null ? 0 : terms.commissionBasisPoints(),
                            trip,
                            seller(order),
                            at))
                    .ifPresent(journal -> listeners.charged(order, journal));
        }
    }

    /// Returns a platform's discount, a subsidy or a voucher. It is spread over the lines, so it shrinks when the
    /// store leaves out goods. A store's own coupon only lowers the price of its goods.
    private static Money coupon(Order order) {
        if (order.agreement().hasProgrammeOrCoupon()) {
            return Subsidies.paid(order);
        }
        Money discount =
                Objects.requireNonNullElse(order.agreement().reduction().discount(), zero(order));
        long ordered = order.placement().goodsTotal().amount();
        return ordered == 0
                ? discount
                : new Money(Shares.proRata(discount.amount(), order.goods().amount(), ordered), discount.currency());
    }

    private static Money zero(Order order) {
        return Money.zero(order.total().currency());
    }
}
