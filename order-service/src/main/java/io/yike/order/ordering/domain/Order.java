package io.yike.order.ordering.domain;

import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An order and its lifecycle. It holds no names, phone numbers or addresses. Those are in [Contacts],
/// which only the code that needs them reads.
///
/// Each trigger is a method that returns the order's decision for its current state. The switches have no
/// default branch, so a new state does not compile until it handles every trigger.
///
/// @param deliveryFee as quoted, or zero after a change to a pickup; never raised
/// @param agreement the other agreed terms
/// @param storeHandedOverAt when the order's store last changed hands; null if it never has
/// @param sequence the number of events recorded so far
public record Order(
        UUID id,
        Placement placement,
        Fulfilment fulfilment,
        Money deliveryFee,
        PaymentMethod payBy,
        @Nullable Window window,
        Agreement agreement,
        @Nullable Instant storeHandedOverAt,
        Instant updatedAt,
        long sequence,
        Delivery delivery,
        OrderState state) {

    /// How long before its window an order needs to be packed, at most.
    private static final Duration PACKING_LEAD = Duration.ofHours(2);

    public Buyer buyer() {
        return placement.buyer();
    }

    public List<Line> lines() {
        return placement.lines();
    }

    /// Returns the buyer's current total: as ordered, or for the goods that the store supplies.
    public Money total() {
        return goods().plus(deliveryFee);
    }

    /// Returns the total that the order was placed with.
    public Money totalAsPlaced() {
        Money droppedFee = agreement.changes().droppedFee();
        return placement.goodsTotal().plus(droppedFee == null ? deliveryFee : droppedFee);
    }

    /// Whether the order was placed as a delivery, and is now a pickup.
    public boolean isChangedToPickup() {
        return agreement.changes().changedToPickupAt() != null;
    }

    /// Returns the store that is the order's buyer, because it took the order at its counter or entered it; or null.
    public @Nullable UUID buyingStoreId() {
        return buyer().role() == Buyer.Role.STORE ? buyer().id() : null;
    }

    /// Whether a store or its organiser entered the order in a round, for a buyer without an account.
    public boolean isEntered() {
        return placement.kind() == Kind.ROUTED && buyingStoreId() != null;
    }

    /// Whether the order's store had another owner at that time.
    public boolean wasUnderFormerOwner(Instant at) {
        return storeHandedOverAt != null && at.isBefore(storeHandedOverAt);
    }

    /// Returns when the store last postponed the window, or null.
    public @Nullable Instant postponedAt() {
        return agreement.changes().postponedAt();
    }

    /// Whether the window is so far away that the store need not have packed yet. Packing earlier is its own choice,
    /// which must not raise the buyer's fee or start a timeout.
    boolean isAheadOfWindow(Instant at) {
        return window != null && at.isBefore(window.start().minus(PACKING_LEAD));
    }

    /// Returns whether the store delivers this order itself; null if only couriers do, as for a locker.
    public @Nullable OwnDelivery ownDelivery() {
        return fulfilment == Fulfilment.PICKUP || placement.toLocker()
                ? null
                : state.findAcceptance().map(Acceptance::ownDelivery).orElse(null);
    }

    /// Whether a store has accepted the order with alcohol or tobacco.
    public boolean isAgeRestricted() {
        return state.findAcceptance().filter(Acceptance::isAgeRestricted).isPresent();
    }

    /// Whether a vending machine or a micro-market has accepted the order.
    public boolean isAtUnattendedStore() {
        return state.findAcceptance().filter(Acceptance::isAtUnattendedStore).isPresent();
    }

    /// Returns since when the buyer can collect a pickup order. A machine packs nothing in advance.
    public Optional<Instant> findCollectableAt() {
        return state.findReadyAt()
                .or(() -> state.findAcceptance()
                        .filter(Acceptance::isAtUnattendedStore)
                        .map(Acceptance::expectedReadyAt));
    }

    /// Returns the buyer's choice, except that age-restricted goods are never left at the door.
    public IfUnreachable ifUnreachable() {
        return isAgeRestricted() ? IfUnreachable.RETURN : placement.unreachable();
    }

    /// Returns the amount that the buyer currently pays for goods.
    public Money goods() {
        return state.findAcceptance().map(Acceptance::goodsTotal).orElse(placement.goodsTotal());
    }

    /// Returns the amount owed to the store for its goods. If the buyer pays store prices, the store gets
    /// what the buyer pays and any subsidy, so that no other party has to pay a difference.
    public Money owedToStore(Acceptance acceptance) {
        return switch (buyer().pricedBy()) {
            case PLATFORM -> acceptance.storeTotal();
            case STORE -> acceptance.goodsTotal().plus(Subsidies.paid(this));
        };
    }

    /// Returns the platform whose order this is: the buyer, or the office of its programme.
    public @Nullable UUID platformId() {
        ProgrammeTerms programme = agreement.reduction().programme();
        return programme == null ? buyer().platformId() : programme.officeId();
    }

    /// Returns the discount. Under a programme or with a coupon, it is the part that falls on the supplied goods.
    public @Nullable Money discount() {
        Money agreed = agreement.reduction().discount();
        Acceptance bag = state.findAcceptance().orElse(null);
        if (agreed == null || bag == null || !agreement.hasProgrammeOrCoupon()) {
            return agreed;
        }
        return bag.lines().stream()
                .filter(line -> agreement.discounts(line.sku()))
                .map(FilledLine::discount)
                .reduce(zero(), Money::plus)
                .max(zero())
                .min(agreed);
    }

    /// Returns the routing deadline: the end of the window if there is one, otherwise `timeout` after placing.
    public Instant routeUntil(Duration timeout) {
        return window == null ? placement.placedAt().plus(timeout) : window.end();
    }

    /// Returns why the recipient details cannot be corrected, or null if they can.
    public @Nullable OrderRefusal correctionRefusal() {
        if (fulfilment != Fulfilment.DELIVERY) {
            return OrderRefusal.NOT_BROUGHT;
        }
        if (delivery.isInTransit()) {
            return OrderRefusal.ON_ITS_WAY;
        }
        return state instanceof OrderState.Ended ? OrderRefusal.ORDER_FINAL : null;
    }

    /// Whether this is a test order, which reaches no real store, courier or payment provider.
    public boolean isTest() {
        return agreement.testRun() != null;
    }

    /// Returns the party at fault when the buyer cancels.
    public Fault buyersFault() {
        return switch (buyer().role()) {
            case PLATFORM -> Fault.PLATFORM;
            case RESIDENT, STORE -> Fault.RESIDENT;
        };
    }

    public BasketLine item(int lineNumber) {
        return lines().get(lineNumber - 1).item();
    }

    /// Handles an authorised payment, or one that is due at the door. A routed order then searches for a
    /// store until `routeUntil`; a counter order already has one.
    public Decision authorise(Instant at, Instant routeUntil) {
        return switch (state) {
            case OrderState.Placed() -> {
                OrderState next = placement.takenAt() == null
                        ? new OrderState.Authorised(routeUntil)
                        : new OrderState.Taken(placement.takenAt(), at);
                yield transition(next, at, new OrderEvent.Authorised(at, Actor.SYSTEM, routeUntil));
            }
            case OrderState.Waiting _, OrderState.UnderWay _, OrderState.Ended _ -> ignored();
        };
    }

    /// Handles a payment that was refused or timed out.
    public Decision refusePayment(Instant at) {
        return state instanceof OrderState.Placed
                ? cancelled("payment_refused", buyersFault(), zero(), Actor.SYSTEM, at)
                : ignored();
    }

    /// Handles an offer that store-service made to a store.
    public Decision offer(Offer offer) {
        return switch (state) {
            case OrderState.Placed() -> new Decision.Early("not authorised yet");
            case OrderState.Authorised authorised ->
                offered(new OrderState.Offered(offer, List.of(), authorised.routeUntil(), null));
            case OrderState.Offered current
            when offer.attempt() > current.offer().attempt() -> offered(current.next(offer));
            case OrderState.Waiting _, OrderState.UnderWay _, OrderState.Ended _ -> ignored();
        };
    }

    /// Handles a later deadline of the current offer.
    public Decision extendOffer(UUID offerId, Instant expiresAt) {
        return switch (state) {
            case OrderState.Placed _, OrderState.Authorised _ -> new Decision.Early("no offer known yet");
            case OrderState.Offered current when !current.knows(offerId) -> new Decision.Early("offer not known yet");
            case OrderState.Offered current
            when current.offer().id().equals(offerId) ->
                Decision.Changed.to(with(delivery, current.extendedTo(expiresAt), sequence, updatedAt));
            case OrderState.Waiting _, OrderState.UnderWay _, OrderState.Ended _ -> ignored();
        };
    }

    private Decision offered(OrderState.Offered next) {
        Instant at = next.offer().offeredAt();
        return transition(next, at, new OrderEvent.Offered(at, Actor.SYSTEM, next.offer()));
    }

    /// Handles a declined offer. The order stays offered until the next offer is made or routing fails.
    public Decision declineOffer(UUID offerId, UUID storeId, String reason, Fault fault, Instant at) {
        return recordOfferOutcome(
                new OrderEvent.OfferDeclined(at, Actor.store(storeId), offerId, storeId, reason, fault));
    }

    /// Handles an offer that the store did not respond to in time.
    public Decision expireOffer(UUID offerId, UUID storeId, Instant at) {
        return recordOfferOutcome(new OrderEvent.OfferExpired(at, Actor.SYSTEM, offerId, storeId));
    }

    /// Records the outcome of an offer, even if it arrives after another store has accepted.
    private Decision recordOfferOutcome(OrderEvent.OfferNotAccepted event) {
        return switch (state) {
            case OrderState.Placed _, OrderState.Authorised _ -> new Decision.Early("no offer known yet");
            case OrderState.Offered current
            when !current.knows(event.offerId()) -> new Decision.Early("offer not known yet");
            case OrderState.UnderWay current when current.acceptance().storeId().equals(event.storeId()) -> ignored();
            case OrderState.Offered _, OrderState.UnderWay _ -> transition(state, event.at(), event);
            case OrderState.Taken _, OrderState.Ended _ -> ignored();
        };
    }

    /// Handles a full or partial acceptance. store-service should forward only changes that the buyer
    /// permitted. If it forwards others, the order can no longer be offered to another store, so it ends
    /// unfulfilled rather than with unwanted goods.
    public Decision acceptOffer(UUID offerId, StoreAnswer answer) {
        return switch (state) {
            case OrderState.Placed _, OrderState.Authorised _ -> new Decision.Early("no offer known yet");
            case OrderState.Offered current
            when current.offer().id().equals(offerId) -> StoreAnswers.accept(this, answer, current);
            case OrderState.Offered current when current.earlier().contains(offerId) -> ignored();
            case OrderState.Offered _ -> new Decision.Early("offer not known yet");
            case OrderState.Accepted current ->
                StoreAnswers.repacked(this, current.acceptance(), answer, OrderState.Accepted::new);
            case OrderState.Ready current ->
                StoreAnswers.repacked(
                        this,
                        current.acceptance(),
                        answer,
                        bag -> new OrderState.Ready(bag, current.readyAt(), current.closed()));
            case OrderState.Taken _ -> new Decision.Early("no reservation known yet");
            case OrderState.Ended _ -> ignored();
        };
    }

    /// Handles the stock reservation that the store of a counter order reports.
    public Decision reserveAtCounter(StoreAnswer answer) {
        return switch (state) {
            case OrderState.Placed _ -> new Decision.Early("not authorised yet");
            case OrderState.Taken _ -> StoreAnswers.accept(this, answer, null);
            case OrderState.Waiting _, OrderState.UnderWay _, OrderState.Ended _ -> ignored();
        };
    }

    /// Returns what the buyer would pay for the goods according to a store's later report; empty if the
    /// report is outdated or not permitted.
    public Optional<Money> goodsAfter(StoreAnswer answer) {
        return state.findAcceptance()
                .flatMap(before -> StoreAnswers.repack(this, before, answer))
                .map(Acceptance::goodsTotal);
    }

    /// Handles failed routing: no store accepted the order, or store-service refused a counter order, for example
    /// for lack of a licence.
    public Decision failRouting(String reason, Instant at) {
        return failRouting(reason, null, at);
    }

    /// Like [#failRouting(String, Instant)], with a store to suggest for a new order.
    public Decision failRouting(String reason, @Nullable NextStore nextStore, Instant at) {
        return switch (state) {
            case OrderState.Placed _ -> new Decision.Early("not authorised yet");
            case OrderState.Authorised _, OrderState.Offered _ -> unfulfilled(reason, nextStore, at);
            case OrderState.Taken _ -> cancelled(reason, Fault.STORE, zero(), Actor.SYSTEM, at);
            case OrderState.UnderWay _, OrderState.Ended _ -> ignored();
        };
    }

    Decision unfulfilled(String reason, Instant at) {
        return unfulfilled(reason, null, at);
    }

    private Decision unfulfilled(String reason, @Nullable NextStore nextStore, Instant at) {
        Ending ending = new Ending(reason, Fault.NOBODY, zero(), total());
        return transition(
                new OrderState.Unfulfilled(ending, at, nextStore),
                at,
                new OrderEvent.Unfulfilled(at, Actor.SYSTEM, ending));
    }

    /// Handles a counter order whose store did not report its reservation in time. The order cannot be
    /// delivered because the pickup location is unknown.
    public Decision timeOutReservation(Instant at) {
        return state instanceof OrderState.Taken
                ? cancelled("store_silent", Fault.STORE, zero(), Actor.SYSTEM, at)
                : ignored();
    }

    /// Handles an order that the store never reported as packed and that was not picked up.
    public Decision timeOutPacking(Instant at) {
        return state instanceof OrderState.Accepted && !delivery.isInTransit()
                ? cancelled("store_silent", Fault.STORE, zero(), Actor.SYSTEM, at)
                : ignored();
    }

    /// Handles the store's report that the order is packed.
    public Decision makeReady(UUID storeId, Instant readyAt, Instant now) {
        return makeReady(storeId, readyAt, null, now);
    }

    /// Like [#makeReady(UUID, Instant, Instant)], for a store that will close.
    public Decision makeReady(UUID storeId, Instant readyAt, @Nullable ClosedTimes closed, Instant now) {
        return switch (state) {
            case OrderState.Waiting _ -> new Decision.Early("not accepted yet");
            case OrderState.Accepted accepted
            when accepted.acceptance().storeId().equals(storeId) -> {
                Instant from = readyFrom(accepted.acceptance(), readyAt);
                yield transition(
                        new OrderState.Ready(accepted.acceptance(), from, closed),
                        now,
                        new OrderEvent.Ready(readyAt, Actor.store(storeId), storeId, from));
            }
            case OrderState.Accepted _ -> new Decision.Ignored("another store has accepted the order");
            case OrderState.Ready _, OrderState.Ended _ -> ignored();
        };
    }

    /// Returns the time from which a packed bag counts as ready. A round or a slot may be packed days early,
    /// so its deliveries are not ready before they are due to leave. Otherwise the courier timeouts would start
    /// too soon.
    private Instant readyFrom(Acceptance acceptance, Instant packedAt) {
        boolean waitsForWindow =
                fulfilment == Fulfilment.DELIVERY && (agreement.roundId() != null || isAheadOfWindow(packedAt));
        return waitsForWindow && packedAt.isBefore(acceptance.expectedReadyAt())
                ? acceptance.expectedReadyAt()
                : packedAt;
    }

    /// Handles a pickup after the resident has shown the code at the store.
    public Decision collect(Actor store, Instant at) {
        if (fulfilment != Fulfilment.PICKUP) {
            return new Decision.Forbidden(OrderRefusal.NOT_A_PICKUP_ORDER);
        }
        return switch (state) {
            case OrderState.Waiting _ -> new Decision.Forbidden(OrderRefusal.NOT_ACCEPTED_YET);
            case OrderState.Accepted _ -> new Decision.Forbidden(OrderRefusal.NOT_READY);
            case OrderState.Ready ready ->
                completed(ready.acceptance(), store, payBy.isAtTheDoor() ? total() : null, at);
            case OrderState.Completed _ -> new Decision.Ignored("already collected");
            case OrderState.Ended _ -> new Decision.Forbidden(OrderRefusal.ORDER_FINAL);
        };
    }

    /// Handles a pickup order that was not collected in time.
    public Decision timeOutPickup(Instant at) {
        return Collecting.timeOut(this, at);
    }

    /// Handles a code that was entered at an unattended store, which may hand out the goods until `until`.
    public Decision startDispensing(Instant at, Instant until) {
        return switch (state) {
            case OrderState.Accepted(Acceptance acceptance) ->
                Decision.Changed.to(
                        with(delivery, new OrderState.Accepted(acceptance.dispensing(until)), sequence, at));
            case OrderState.Ready _ -> new Decision.Ignored("already dispensed");
            case OrderState.Waiting _ -> new Decision.Forbidden(OrderRefusal.NOT_ACCEPTED_YET);
            case OrderState.Ended _ -> new Decision.Forbidden(OrderRefusal.ORDER_FINAL);
        };
    }

    /// Returns the end of the time that an unattended store has for dispensing, if that time is running.
    public Optional<Instant> findDispensingEnd(Instant now) {
        return state instanceof OrderState.Accepted(Acceptance acceptance)
                ? Optional.ofNullable(acceptance.dispensingUntil()).filter(now::isBefore)
                : Optional.empty();
    }

    /// Reminds the resident that the pickup deadline is near.
    public Decision remindOfPickup(Duration remaining, Instant at) {
        return state instanceof OrderState.UnderWay
                        && findCollectableAt().isPresent()
                        && fulfilment == Fulfilment.PICKUP
                ? transition(state, at, new OrderEvent.PickupReminded(at, Actor.SYSTEM, remaining))
                : ignored();
    }

    /// Handles a request for a new pickup code.
    public Decision reissuePickupCode(OrderEvent.PickupCodeReissued event) {
        if (fulfilment != Fulfilment.PICKUP) {
            return new Decision.Forbidden(OrderRefusal.NOT_A_PICKUP_ORDER);
        }
        return switch (state) {
            case OrderState.Waiting _ -> new Decision.Forbidden(OrderRefusal.NOT_ACCEPTED_YET);
            case OrderState.UnderWay _ -> transition(state, event.at(), event);
            case OrderState.Ended _ -> new Decision.Forbidden(OrderRefusal.ORDER_FINAL);
        };
    }

    /// Records a refund. Only captured money can be refunded, and capture happens when the order ends.
    public Decision refunded(Refund refund, Instant at) {
        return transition(state, at, new OrderEvent.Refunded(at, refund.requestedBy(), refund));
    }

    /// Handles the absence of any result from dispatch-service after its own time limit has passed.
    public Decision timeOutCourier(Instant at) {
        return state instanceof OrderState.Ready ready && fulfilment == Fulfilment.DELIVERY && !delivery.hasCourier()
                ? returned(ready.acceptance(), "no_courier", Fault.CARRIER, at)
                : ignored();
    }

    /// Handles a delivery step from dispatch-service.
    public Decision deliver(DeliveryStep step) {
        return DeliverySteps.apply(this, step);
    }

    /// Changes a delivery that has no courier to a pickup without a delivery fee.
    public Decision changeToPickup(Actor buyer, Instant at) {
        if (isChangedToPickup()) {
            return new Decision.Ignored("already changed to a pickup");
        }
        OrderRefusal refusal = pickupChangeRefusal();
        return refusal == null
                ? changedToPickup(state.findAcceptance().orElseThrow(), buyer, at)
                : new Decision.Forbidden(refusal);
    }

    /// Returns why the order cannot be changed to a pickup, or null if it can.
    public @Nullable OrderRefusal pickupChangeRefusal() {
        if (fulfilment != Fulfilment.DELIVERY) {
            return OrderRefusal.NOT_BROUGHT;
        }
        boolean isStoreAboutToDeliver = delivery instanceof Delivery.NotBegun && ownDelivery() == OwnDelivery.ALWAYS;
        return switch (state) {
            case OrderState.Waiting _ -> OrderRefusal.NOT_ACCEPTED_YET;
            case OrderState.UnderWay _ ->
                delivery.hasCourier() || isStoreAboutToDeliver ? OrderRefusal.COURIER_ASSIGNED : null;
            case OrderState.Ended _ -> OrderRefusal.ORDER_FINAL;
        };
    }

    Decision.Changed changedToPickup(Acceptance acceptance, Actor actor, Instant at) {
        Agreement amended = agreement.with(agreement.changes().changedToPickup(at, deliveryFee));
        return withTerms(Fulfilment.PICKUP, zero(), window, amended, payBy)
                .transition(state, at, new OrderEvent.ChangedToPickup(at, actor, acceptance.storeId()));
    }

    /// Records a redirection to a locker cell or back to the door, or a request to choose another locker.
    public Decision redirect(OrderEvent event) {
        return switch (state) {
            case OrderState.Waiting _ -> new Decision.Early("not accepted yet");
            case OrderState.UnderWay _ -> transition(state, event.at(), event);
            case OrderState.Ended _ -> ignored();
        };
    }

    /// Cancels the order. Cancelling a cancelled order has no effect.
    ///
    /// @param feeAtMost the maximum fee that the caller agreed to pay, in minor units
    public Decision cancel(
            CancelReason reason, Fault fault, Actor actor, CancelTerms terms, long feeAtMost, Instant at) {
        if (state instanceof OrderState.Cancelled) {
            return new Decision.Ignored("already cancelled");
        }
        return switch (terms.quote(this, fault, at)) {
            case CancelQuote.NotPossible _ -> new Decision.Forbidden(OrderRefusal.ORDER_FINAL);
            case CancelQuote.Possible possible
            when possible.fee().amount() > feeAtMost -> new Decision.Forbidden(OrderRefusal.TERMS_CHANGED);
            case CancelQuote.Possible possible ->
                cancelled(reason.name().toLowerCase(Locale.ROOT), possible.fault(), possible.fee(), actor, at);
        };
    }

    Decision.Changed cancelled(String reason, Fault fault, Money fee, Actor actor, Instant at) {
        Ending ending = new Ending(reason, fault, fee, total().minus(fee));
        return transition(
                new OrderState.Cancelled(state.status(), state.findAcceptance().orElse(null), ending, at),
                at,
                new OrderEvent.Cancelled(
                        at, actor, state.status(), state.findStoreId().orElse(null), ending, List.of()));
    }

    Decision.Changed completed(Acceptance acceptance, Actor actor, @Nullable Money collected, Instant at) {
        return transition(
                new OrderState.Completed(acceptance, state.findReadyAt().orElse(null), total(), at),
                at,
                new OrderEvent.Completed(at, actor, acceptance.storeId(), total(), collected));
    }

    Decision.Changed returned(Acceptance acceptance, String reason, Fault fault, Instant at) {
        Money fee = fault.isBuyerSide() ? total() : zero();
        Ending ending = new Ending(reason, fault, fee, total().minus(fee));
        return transition(
                new OrderState.Returned(acceptance, state.findReadyAt().orElse(null), ending, at),
                at,
                new OrderEvent.Returned(at, Actor.SYSTEM, acceptance.storeId(), ending));
    }

    Money zero() {
        return Money.zero(placement.goodsTotal().currency());
    }

    Decision ignored() {
        return new Decision.Ignored("the order is " + state.status().name().toLowerCase(Locale.ROOT));
    }

    Decision.Changed transition(OrderState next, Instant at, OrderEvent event) {
        return Decision.Changed.to(with(delivery, next, sequence, at), event);
    }

    /// Returns a copy of this order with its event sequence set to `newSequence`.
    public Order withSequence(long newSequence) {
        return with(delivery, state, newSequence, updatedAt);
    }

    /// Returns a copy of this order with a newer state of its delivery.
    public Order with(Delivery newer) {
        return with(newer, state, sequence, updatedAt);
    }

    Order withTerms(
            Fulfilment nextFulfilment,
            Money nextFee,
            @Nullable Window nextWindow,
            Agreement nextAgreement,
            PaymentMethod nextPayBy) {
        return new Order(
                id,
                placement,
                nextFulfilment,
                nextFee,
                nextPayBy,
                nextWindow,
                nextAgreement,
                storeHandedOverAt,
                updatedAt,
                sequence,
                delivery,
                state);
    }

    Order with(Delivery nextDelivery, OrderState nextState, long nextSequence, Instant at) {
        return new Order(
                id,
                placement,
                fulfilment,
                deliveryFee,
                payBy,
                window,
                agreement,
                storeHandedOverAt,
                at.isAfter(updatedAt) ? at : updatedAt,
                nextSequence,
                nextDelivery,
                nextState);
    }
}
