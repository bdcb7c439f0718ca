package io.yike.order.ordering.domain;

import static io.yike.order.ordering.domain.OrderFixtures.COURIER;
import static io.yike.order.ordering.domain.OrderFixtures.DELIVERY;
import static io.yike.order.ordering.domain.OrderFixtures.NEXT_OFFER;
import static io.yike.order.ordering.domain.OrderFixtures.NEXT_STORE;
import static io.yike.order.ordering.domain.OrderFixtures.OFFER;
import static io.yike.order.ordering.domain.OrderFixtures.ROUTE_UNTIL;
import static io.yike.order.ordering.domain.OrderFixtures.STORE;
import static io.yike.order.ordering.domain.OrderFixtures.TERMS;
import static io.yike.order.ordering.domain.OrderFixtures.accepted;
import static io.yike.order.ordering.domain.OrderFixtures.acceptedForPickup;
import static io.yike.order.ordering.domain.OrderFixtures.after;
import static io.yike.order.ordering.domain.OrderFixtures.answer;
import static io.yike.order.ordering.domain.OrderFixtures.at;
import static io.yike.order.ordering.domain.OrderFixtures.authorised;
import static io.yike.order.ordering.domain.OrderFixtures.cancelled;
import static io.yike.order.ordering.domain.OrderFixtures.changed;
import static io.yike.order.ordering.domain.OrderFixtures.completed;
import static io.yike.order.ordering.domain.OrderFixtures.fullAcceptance;
import static io.yike.order.ordering.domain.OrderFixtures.offer;
import static io.yike.order.ordering.domain.OrderFixtures.offered;
import static io.yike.order.ordering.domain.OrderFixtures.offeredToTheNext;
import static io.yike.order.ordering.domain.OrderFixtures.onTheRoad;
import static io.yike.order.ordering.domain.OrderFixtures.placed;
import static io.yike.order.ordering.domain.OrderFixtures.ready;
import static io.yike.order.ordering.domain.OrderFixtures.readyForPickup;
import static io.yike.order.ordering.domain.OrderFixtures.resident;
import static io.yike.order.ordering.domain.OrderFixtures.returned;
import static io.yike.order.ordering.domain.OrderFixtures.step;
import static io.yike.order.ordering.domain.OrderFixtures.taken;
import static io.yike.order.ordering.domain.OrderFixtures.unfulfilled;
import static io.yike.order.ordering.domain.OrderFixtures.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.order.ordering.domain.DeliveryStep.Detail;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.Substitution;
import io.yike.payments.Money;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OrderTest {

    @Test
    void looksForAStoreOnceItIsPaidFor() {
        Order order = after(placed().authorise(at(1), ROUTE_UNTIL));

        assertThat(order.state()).isEqualTo(new OrderState.Authorised(ROUTE_UNTIL));
        assertThat(order.state().status()).isEqualTo(OrderStatus.PLACED);
    }

    @Test
    void hasItsStoreAtOnceWhenTakenAtACounter() {
        assertThat(taken().state()).isEqualTo(new OrderState.Taken(STORE, at(1)));
        assertThat(taken().state().status()).isEqualTo(OrderStatus.ACCEPTED);
    }

    @Test
    void isCancelledWithoutAFeeWhenThePaymentIsRefused() {
        Order order = after(placed().refusePayment(at(60)));

        assertThat(order.state().findEnding())
                .contains(new Ending("payment_refused", Fault.PLATFORM, yuan(0), yuan(29)));
    }

    @Test
    void ignoresARefusalThatComesAfterTheAuthorisation() {
        assertThat(authorised().refusePayment(at(61))).isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void ignoresAnAuthorisationThatComesAfterTheEnd() {
        Order order = after(placed().refusePayment(at(60)));

        assertThat(order.authorise(at(61), ROUTE_UNTIL)).isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void goesToTheNextStoreOnALaterAttempt() {
        Order order = offeredToTheNext();

        assertThat(order.state().findStoreId()).contains(NEXT_STORE);
        assertThat(order.acceptOffer(OFFER, fullAcceptance())).isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void ignoresAnOfferThatComesAgainOrAfterALaterOne() {
        assertThat(offered().offer(offer(OFFER, STORE, 1))).isInstanceOf(Decision.Ignored.class);
        assertThat(offeredToTheNext().offer(offer(OFFER, STORE, 1))).isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void defersAResponseThatArrivesBeforeItsOffer() {
        assertThat(authorised().acceptOffer(OFFER, fullAcceptance())).isInstanceOf(Decision.Early.class);
        assertThat(offered().acceptOffer(NEXT_OFFER, fullAcceptance())).isInstanceOf(Decision.Early.class);
        assertThat(offered().declineOffer(NEXT_OFFER, NEXT_STORE, "store_too_busy", Fault.STORE, at(9)))
                .isInstanceOf(Decision.Early.class);
    }

    @Test
    void staysOfferedWhenTheStoreDeclinesOrTimesOut() {
        Order declined = after(offered().declineOffer(OFFER, STORE, "store_too_busy", Fault.STORE, at(9)));
        Order expired = after(offered().expireOffer(OFFER, STORE, at(61)));

        assertThat(declined.state().status()).isEqualTo(OrderStatus.OFFERED);
        assertThat(expired.state().status()).isEqualTo(OrderStatus.OFFERED);
    }

    /// A late decline must be recorded, or the timeline would suggest that the store never responded.
    @Test
    void recordsADeclineAfterAnotherStoreHasAccepted() {
        Decision lateDecline = accepted().declineOffer(NEXT_OFFER, NEXT_STORE, "store_too_busy", Fault.STORE, at(9));

        assertThat(lateDecline)
                .isInstanceOfSatisfying(
                        Decision.Changed.class,
                        decision -> assertThat(decision.events())
                                .singleElement()
                                .isInstanceOf(OrderEvent.OfferDeclined.class));
        assertThat(after(lateDecline).state()).isEqualTo(accepted().state());
        assertThat(accepted().declineOffer(OFFER, STORE, "store_too_busy", Fault.STORE, at(9)))
                .isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void costsWhatWasOrderedWhenAcceptedWhole() {
        Order order = accepted();

        assertThat(order.total()).isEqualTo(yuan(29));
        assertThat(order.state().findAcceptance().orElseThrow().storeTotal()).isEqualTo(yuan(22.80));
    }

    @Test
    void costsLessWhenAPermittedLineIsReduced() {
        Order order = after(offered()
                .acceptOffer(
                        OFFER,
                        answer(
                                new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00)),
                                new StoreAnswer.Line(2, "water", 4, FilledLine.LineOutcome.REDUCED, yuan(1.80)))));

        assertThat(order.total()).isEqualTo(yuan(25));
    }

    @Test
    void neverCostsMoreForASubstitute() {
        Order costlier = substituted(yuan(3.00));
        Order cheaper = substituted(yuan(1.50));

        assertThat(costlier.total()).isEqualTo(yuan(29));
        assertThat(cheaper.total()).isEqualTo(yuan(26));
    }

    @Test
    void takesFewerPiecesWithASubstituteForTheRest() {
        var tea = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00));
        var fewer = new StoreAnswer.Line(2, "water", 4, FilledLine.LineOutcome.REDUCED, yuan(1.80));
        var rest = new StoreAnswer.Line(2, "small-water", 3, FilledLine.LineOutcome.SUBSTITUTED, yuan(1.00));

        Order order = after(offered().acceptOffer(OFFER, answer(tea, rest, fewer)));

        assertThat(order.goods()).isEqualTo(yuan(2 * 6.50 + 4 * 2.00 + 3 * 1.00));
        assertThat(order.state().findAcceptance().orElseThrow().lines())
                .extracting(FilledLine::outcome)
                .containsExactly(
                        FilledLine.LineOutcome.AS_ORDERED,
                        FilledLine.LineOutcome.REDUCED,
                        FilledLine.LineOutcome.SUBSTITUTED);
    }

    @Test
    void chargesALargerSubstituteAtMostAsMuchAsThePiecesThatItReplaces() {
        var tea = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00));
        var fewer = new StoreAnswer.Line(2, "water", 4, FilledLine.LineOutcome.REDUCED, yuan(1.80));
        var large = new StoreAnswer.Line(2, "large-water", 1, FilledLine.LineOutcome.SUBSTITUTED, yuan(3.50));
        var costly = new StoreAnswer.Line(2, "large-water", 1, FilledLine.LineOutcome.SUBSTITUTED, yuan(4.50));

        assertThat(after(offered().acceptOffer(OFFER, answer(tea, fewer, large)))
                        .goods())
                .isEqualTo(yuan(2 * 6.50 + 4 * 2.00 + 3.50));
        assertThat(after(offered().acceptOffer(OFFER, answer(tea, fewer, costly)))
                        .goods())
                .isEqualTo(yuan(2 * 6.50 + 6 * 2.00));
    }

    @Test
    void takesMoreSmallerPiecesButNeverForMoreThanTheLineCost() {
        var tea = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00));
        var twelve = new StoreAnswer.Line(2, "small-water", 12, FilledLine.LineOutcome.SUBSTITUTED, yuan(1.00));
        var thirteen = new StoreAnswer.Line(2, "small-water", 13, FilledLine.LineOutcome.SUBSTITUTED, yuan(1.00));

        assertThat(after(offered().acceptOffer(OFFER, answer(tea, twelve))).goods())
                .isEqualTo(yuan(25));
        assertThat(after(offered().acceptOffer(OFFER, answer(tea, thirteen)))
                        .state()
                        .status())
                .isEqualTo(OrderStatus.UNFULFILLED);
    }

    private static Order substituted(Money storePrice) {
        return after(offered()
                .acceptOffer(
                        OFFER,
                        answer(
                                new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00)),
                                new StoreAnswer.Line(
                                        2, "spring-water", 6, FilledLine.LineOutcome.SUBSTITUTED, storePrice))));
    }

    @Test
    void endsUnfulfilledAfterAForbiddenSubstitution() {
        Order order = after(offered()
                .acceptOffer(
                        OFFER,
                        answer(
                                new StoreAnswer.Line(1, "coffee", 2, FilledLine.LineOutcome.SUBSTITUTED, yuan(6.00)),
                                new StoreAnswer.Line(2, "water", 6, FilledLine.LineOutcome.AS_ORDERED, yuan(1.80)))));

        assertThat(order.state().findEnding().orElseThrow().reason()).isEqualTo("partial_not_permitted");
    }

    @Test
    void keepsAtLeastOnePiece() {
        Order water = after(offered()
                .acceptOffer(
                        OFFER,
                        answer(
                                new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00)),
                                new StoreAnswer.Line(2, "water", 0, FilledLine.LineOutcome.DROPPED, yuan(1.80)))));

        assertThat(water.goods()).isEqualTo(yuan(13));
    }

    @Test
    void forbidsALineThatIsMissingTwiceOrUnknown() {
        var tea = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00));
        var water = new StoreAnswer.Line(2, "water", 6, FilledLine.LineOutcome.AS_ORDERED, yuan(1.80));
        var unknown = new StoreAnswer.Line(3, "beer", 1, FilledLine.LineOutcome.AS_ORDERED, yuan(5.00));

        assertThat(after(offered().acceptOffer(OFFER, answer(tea))).state().status())
                .isEqualTo(OrderStatus.UNFULFILLED);
        assertThat(after(offered().acceptOffer(OFFER, answer(tea, water, water)))
                        .state()
                        .status())
                .isEqualTo(OrderStatus.UNFULFILLED);
        assertThat(after(offered().acceptOffer(OFFER, answer(tea, water, unknown)))
                        .state()
                        .status())
                .isEqualTo(OrderStatus.UNFULFILLED);
    }

    @Test
    void costsLessWhenTheStoreTakesSomethingOutWhilePacking() {
        var tea = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00));
        var four = new StoreAnswer.Line(2, "water", 4, FilledLine.LineOutcome.REDUCED, yuan(1.80));
        var six = new StoreAnswer.Line(2, "water", 6, FilledLine.LineOutcome.AS_ORDERED, yuan(1.80));

        Order lighter = after(accepted().acceptOffer(OFFER, changed(100, tea, four)));

        assertThat(lighter.total()).isEqualTo(yuan(25));
        assertThat(lighter.acceptOffer(OFFER, fullAcceptance())).isInstanceOf(Decision.Ignored.class);
        assertThat(lighter.acceptOffer(OFFER, changed(99, tea, six))).isInstanceOf(Decision.Ignored.class);
        assertThat(lighter.acceptOffer(OFFER, changed(101, tea, six))).isInstanceOf(Decision.Ignored.class);
        assertThat(after(ready().acceptOffer(OFFER, changed(301, tea, four))).total())
                .isEqualTo(yuan(25));
    }

    @Test
    void isCompletedThoughTheStoreNeverSaidReady() {
        Order order = after(accepted().deliver(step(5, new Detail.Delivered(COURIER, null, null))));

        assertThat(order.state().status()).isEqualTo(OrderStatus.COMPLETED);
    }

    @Test
    void keepsTheLatestStepOfItsDelivery() {
        Order order = after(onTheRoad().deliver(step(2, new Detail.AtPickup(COURIER))));

        assertThat(order.delivery())
                .isInstanceOfSatisfying(
                        Delivery.Begun.class, begun -> assertThat(begun.phase()).isEqualTo(Delivery.Phase.PICKED_UP));
    }

    @Test
    void isReturnedAtTheResidentsExpenseIfTheRecipientIsUnreachable() {
        assertThat(returned().state().findEnding())
                .contains(new Ending("recipient_unreachable", Fault.RESIDENT, yuan(29), yuan(0)));
    }

    @Test
    void isReturnedWithoutAFeeWhenNoCourierCame() {
        Order order = after(ready().deliver(step(4, new Detail.NoCourier())));

        assertThat(order.state().findEnding()).contains(new Ending("no_courier", Fault.CARRIER, yuan(0), yuan(29)));
    }

    @Test
    void ignoresTheCourierTimeoutOnceACourierIsAssigned() {
        Order assigned = after(ready().deliver(step(2, new Detail.Assigned(COURIER, null, null, null))));

        assertThat(assigned.timeOutCourier(at(1700))).isInstanceOf(Decision.Ignored.class);
        assertThat(ready().timeOutCourier(at(1700))).isInstanceOf(Decision.Changed.class);
    }

    @Test
    void isReturnedIfItIsNotCollected() {
        Order order = after(readyForPickup().timeOutPickup(at(7500)));

        assertThat(order.state().findEnding()).contains(new Ending("not_collected", Fault.RESIDENT, yuan(25), yuan(0)));
    }

    @Test
    void canBeCollectedOnlyAsAPackedPickupOrder() {
        assertThat(offered().collect(Actor.store(STORE), at(9)))
                .isEqualTo(new Decision.Forbidden(OrderRefusal.NOT_A_PICKUP_ORDER));
        assertThat(acceptedForPickup().collect(Actor.store(STORE), at(9)))
                .isEqualTo(new Decision.Forbidden(OrderRefusal.NOT_READY));
        assertThat(after(readyForPickup().collect(Actor.store(STORE), at(400)))
                        .state()
                        .status())
                .isEqualTo(OrderStatus.COMPLETED);
    }

    @Test
    void isFreeToCancelBeforeAStoreAccepts() {
        for (Order order : List.of(placed(), authorised(), offered())) {
            assertThat(TERMS.quote(order, Fault.PLATFORM, at(60)))
                    .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(0), yuan(29)));
        }
    }

    @Test
    void costsAFifthOfTheGoodsToCancelWhileTheStorePrepares() {
        assertThat(TERMS.quote(accepted(), Fault.PLATFORM, at(60)))
                .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(5), yuan(24)));
        assertThat(new CancelTerms(20, 300, Duration.ofMinutes(10)).quote(accepted(), Fault.PLATFORM, at(60)))
                .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(3), yuan(26)));
    }

    @Test
    void costsTheTotalToCancelOncePackedOrInTransit() {
        Order pickedUpEarly = after(accepted().deliver(step(3, new Detail.PickedUp(COURIER))));

        for (Order order : List.of(ready(), onTheRoad(), pickedUpEarly)) {
            assertThat(TERMS.quote(order, Fault.PLATFORM, at(60)))
                    .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(29), yuan(0)));
        }
    }

    @Test
    void isFreeToCancelIfAnotherPartyIsAtFault() {
        for (Fault fault : List.of(Fault.STORE, Fault.COURIER, Fault.CARRIER, Fault.NOBODY)) {
            assertThat(TERMS.quote(ready(), fault, at(60)))
                    .isEqualTo(new CancelQuote.Possible(fault, yuan(0), yuan(29)));
        }
    }

    /// The offer showed 12 minutes after placing. A slightly later promise keeps the fee until the first one has
    /// passed. A much later promise makes cancelling free at once.
    @Test
    void letsNoStorePostponeThePromiseAtTheBuyersExpense() {
        Order littleLater = after(offered().acceptOffer(OFFER, OrderFixtures.promising(900)));
        Order muchLater = after(offered().acceptOffer(OFFER, OrderFixtures.promising(720 + 601)));

        assertThat(TERMS.quote(littleLater, Fault.PLATFORM, at(720)))
                .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(5), yuan(24)));
        assertThat(TERMS.quote(littleLater, Fault.PLATFORM, at(721)))
                .isEqualTo(new CancelQuote.Possible(Fault.STORE, yuan(0), yuan(29)));
        assertThat(TERMS.quote(muchLater, Fault.PLATFORM, at(60)))
                .isEqualTo(new CancelQuote.Possible(Fault.STORE, yuan(0), yuan(29)));
    }

    @Test
    void isFreeToCancelAfterThePromisedTime() {
        Order packedLate = after(accepted().makeReady(STORE, at(721), at(721)));
        Order onTheRoadStill = onTheRoad();

        assertThat(TERMS.quote(accepted(), Fault.PLATFORM, at(720)))
                .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(5), yuan(24)));
        assertThat(TERMS.quote(accepted(), Fault.PLATFORM, at(721)))
                .isEqualTo(new CancelQuote.Possible(Fault.STORE, yuan(0), yuan(29)));
        assertThat(TERMS.quote(packedLate, Fault.PLATFORM, at(800)))
                .isEqualTo(new CancelQuote.Possible(Fault.STORE, yuan(0), yuan(29)));
        for (Order order : List.of(ready(), onTheRoadStill)) {
            assertThat(TERMS.quote(order, Fault.PLATFORM, at(721)))
                    .isEqualTo(new CancelQuote.Possible(Fault.CARRIER, yuan(0), yuan(29)));
        }
    }

    @Test
    void costsTheTotalToCancelIfThePromiseWasKept() {
        Order atTheDoor = after(onTheRoad().deliver(step(5, new Detail.AtDropoff(COURIER))));
        Order waiting = readyForPickup();

        assertThat(TERMS.quote(atTheDoor, Fault.PLATFORM, at(999)))
                .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(29), yuan(0)));
        assertThat(TERMS.quote(waiting, Fault.PLATFORM, at(999)))
                .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(25), yuan(0)));
    }

    @Test
    void costsTheBuyerNothingWhenTheCourierGaveUpWithoutProof() {
        Order comingBack =
                after(onTheRoad().deliver(step(5, new Detail.Returning("recipient_unreachable", Fault.COURIER))));
        Order back = after(comingBack.deliver(step(6, new Detail.Returned("recipient_unreachable", Fault.COURIER))));

        assertThat(TERMS.quote(comingBack, Fault.PLATFORM, at(400)))
                .isEqualTo(new CancelQuote.Possible(Fault.COURIER, yuan(0), yuan(29)));
        assertThat(back.state().findEnding())
                .contains(new Ending("recipient_unreachable", Fault.COURIER, yuan(0), yuan(29)));
    }

    @Test
    void isCancelledOnlyWithinTheBuyersFeeLimit() {
        CancelReason why = CancelReason.CHANGED_MIND;

        assertThat(ready().cancel(why, Fault.PLATFORM, Actor.SYSTEM, TERMS, yuan(5).amount(), at(400)))
                .isEqualTo(new Decision.Forbidden(OrderRefusal.TERMS_CHANGED));
        assertThat(accepted().cancel(why, Fault.PLATFORM, Actor.SYSTEM, TERMS, yuan(5).amount(), at(60)))
                .isInstanceOf(Decision.Changed.class);
    }

    @Test
    void costsAResidentWhatTheStoreAsks() {
        Order order = after(offeredTo(resident()).acceptOffer(OFFER, fullAcceptance()));

        assertThat(order.goods()).isEqualTo(yuan(22.80));
        assertThat(order.owedToStore(order.state().findAcceptance().orElseThrow()))
                .isEqualTo(yuan(22.80));
    }

    /// One line may cost more than the buyer was shown, as long as the total does not.
    @Test
    void neverCostsAResidentMoreInAllThanTheySaw() {
        var tea = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(7.00));
        var cheapWater = new StoreAnswer.Line(2, "water", 6, FilledLine.LineOutcome.AS_ORDERED, yuan(1.80));
        var expensiveWater = new StoreAnswer.Line(2, "water", 6, FilledLine.LineOutcome.AS_ORDERED, yuan(2.00));

        Order cheaper = after(offeredTo(resident()).acceptOffer(OFFER, answer(tea, cheapWater)));
        Order costlier = after(offeredTo(resident()).acceptOffer(OFFER, answer(tea, expensiveWater)));

        assertThat(cheaper.goods()).isEqualTo(yuan(24.80));
        assertThat(costlier.state().findEnding().orElseThrow().reason()).isEqualTo("price_higher");
    }

    /// The city is the seller for residents, and would otherwise pay what the store charges above the buyer's price.
    @Test
    void letsTheStoreBearTheExtraCostOfASubstitute() {
        var tea = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.50));
        var wine = new StoreAnswer.Line(2, "wine", 6, FilledLine.LineOutcome.SUBSTITUTED, yuan(90.00));

        Order order = after(offeredTo(resident()).acceptOffer(OFFER, answer(tea, wine)));

        assertThat(order.goods()).isEqualTo(yuan(25));
        assertThat(order.owedToStore(order.state().findAcceptance().orElseThrow()))
                .isEqualTo(yuan(25));
    }

    /// Three pieces cost 10.00, so two cost 6.66, and a substitute for the third costs at most the rest.
    @Test
    void proratesALineTotalOverTheSuppliedPieces() {
        Order placed = OrderFixtures.platformOrder(
                new BasketLine("tea", null, 3, yuan(3.34), Substitution.ALLOWED, yuan(10), null));
        var two = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.REDUCED, yuan(3.00));
        var other = new StoreAnswer.Line(1, "milk", 1, FilledLine.LineOutcome.SUBSTITUTED, yuan(5.00));

        Order whole = after(offeredTo(placed)
                .acceptOffer(
                        OFFER,
                        answer(new StoreAnswer.Line(1, "tea", 3, FilledLine.LineOutcome.AS_ORDERED, yuan(3.00)))));
        Order fewer = after(offeredTo(placed).acceptOffer(OFFER, answer(two)));
        Order replaced = after(offeredTo(placed).acceptOffer(OFFER, answer(two, other)));

        assertThat(whole.goods()).isEqualTo(yuan(10));
        assertThat(fewer.goods()).isEqualTo(yuan(6.66));
        assertThat(replaced.goods()).isEqualTo(yuan(10));
    }

    @Test
    void letsAPlatformLimitTheStoresPrice() {
        Order placed = OrderFixtures.platformOrder(
                new BasketLine("tea", null, 2, yuan(6.50), Substitution.ALLOWED, null, yuan(6.00)));
        var expensive = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.01));
        var cheap = new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00));

        assertThat(after(offeredTo(placed).acceptOffer(OFFER, answer(expensive)))
                        .state()
                        .findEnding()
                        .orElseThrow()
                        .reason())
                .isEqualTo("price_higher");
        assertThat(after(offeredTo(placed).acceptOffer(OFFER, answer(cheap))).goods())
                .isEqualTo(yuan(13));
    }

    private static Order offeredTo(Order placed) {
        return after(after(placed.authorise(at(1), ROUTE_UNTIL)).offer(offer(OFFER, STORE, 1)));
    }

    @Test
    void cannotBeCancelledOnceItHasEnded() {
        for (Order order : List.of(completed(), unfulfilled(), returned())) {
            assertThat(order.cancel(
                            CancelReason.CHANGED_MIND, Fault.PLATFORM, Actor.SYSTEM, TERMS, Long.MAX_VALUE, at(999)))
                    .isEqualTo(new Decision.Forbidden(OrderRefusal.ORDER_FINAL));
        }
        assertThat(cancelled()
                        .cancel(
                                CancelReason.CHANGED_MIND,
                                Fault.PLATFORM,
                                Actor.SYSTEM,
                                TERMS,
                                Long.MAX_VALUE,
                                at(999)))
                .isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void neverLeavesAFinalState() {
        for (Order order : List.of(completed(), cancelled(), unfulfilled(), returned())) {
            List<Decision> decisions = List.of(
                    order.authorise(at(999), ROUTE_UNTIL),
                    order.refusePayment(at(999)),
                    order.offer(offer(UUID.randomUUID(), STORE, 9)),
                    order.declineOffer(OFFER, STORE, "store_too_busy", Fault.STORE, at(999)),
                    order.expireOffer(OFFER, STORE, at(999)),
                    order.acceptOffer(OFFER, fullAcceptance()),
                    order.reserveAtCounter(fullAcceptance()),
                    order.failRouting("no_candidate", at(999)),
                    order.timeOutReservation(at(999)),
                    order.timeOutPacking(at(999)),
                    order.timeOutCourier(at(999)),
                    order.timeOutPickup(at(999)),
                    order.makeReady(STORE, at(999), at(999)));

            assertThat(decisions).allSatisfy(decision -> assertThat(decision).isInstanceOf(Decision.Ignored.class));
        }
    }

    @Test
    void staysCancelledWhenDeliveryEventsArrive() {
        Order order = after(cancelled().deliver(step(9, new Detail.Delivered(COURIER, null, null))));

        assertThat(order.state()).isEqualTo(cancelled().state());
        assertThat(order.delivery())
                .isInstanceOfSatisfying(
                        Delivery.Begun.class, begun -> assertThat(begun.id()).isEqualTo(DELIVERY));
    }

    @Test
    void takesACounterStoresOwnPricesButNeverMoreThanWasAuthorised() {
        Order order = after(taken().reserveAtCounter(answer(
                new StoreAnswer.Line(1, "tea", 2, FilledLine.LineOutcome.AS_ORDERED, yuan(6.00)),
                new StoreAnswer.Line(2, "water", 6, FilledLine.LineOutcome.AS_ORDERED, yuan(2.50)))));

        assertThat(order.goods()).isEqualTo(yuan(24));
    }
}
