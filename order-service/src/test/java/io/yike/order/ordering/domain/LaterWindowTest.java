package io.yike.order.ordering.domain;

import static io.yike.order.ordering.domain.OrderFixtures.COURIER;
import static io.yike.order.ordering.domain.OrderFixtures.OFFER;
import static io.yike.order.ordering.domain.OrderFixtures.STORE;
import static io.yike.order.ordering.domain.OrderFixtures.TERMS;
import static io.yike.order.ordering.domain.OrderFixtures.after;
import static io.yike.order.ordering.domain.OrderFixtures.at;
import static io.yike.order.ordering.domain.OrderFixtures.promising;
import static io.yike.order.ordering.domain.OrderFixtures.step;
import static io.yike.order.ordering.domain.OrderFixtures.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.order.ordering.domain.DeliveryStep.Detail;
import io.yike.order.quoting.domain.Window;
import org.junit.jupiter.api.Test;

/// The fees and times of a delivery whose window starts in two days.
class LaterWindowTest {

    private static final int DAY = 86_400;
    private static final int START = 2 * DAY;
    private static final int PROMISE = START + 600;
    private static final Window POSTPONED = new Window(at(START + DAY), at(START + DAY + 1800));

    @Test
    void chargesForAPackedBagInFullOnlyFromTwoHoursBeforeTheWindow() {
        assertThat(terms(packed(), START - 7201))
                .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(5), yuan(24)));
        assertThat(terms(packed(), START - 7200))
                .isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(29), yuan(0)));
    }

    @Test
    void waitsForACourierOnlyOnceTheBagIsDue() {
        assertThat(packed().state().findReadyAt()).contains(at(PROMISE - 60));
    }

    @Test
    void movesEveryTimeWithTheWindow() {
        Order postponed = postponed(packed());

        assertThat(postponed.window()).isEqualTo(POSTPONED);
        assertThat(postponed.state().findReadyAt()).contains(at(PROMISE + DAY - 60));
        assertThat(postponed.state().findAcceptance().orElseThrow().agreedPromiseAt())
                .isEqualTo(at(PROMISE + DAY));
        assertThat(Postponements.apply(postponed, POSTPONED, Actor.SYSTEM, at(900)))
                .isInstanceOf(Decision.Ignored.class);
    }

    @Test
    void letsTheBuyerLeaveForFreeUntilTheBagLeavesTheStore() {
        Order postponed = postponed(packed());
        Order pickedUp = after(postponed.deliver(step(3, new Detail.PickedUp(COURIER))));

        assertThat(terms(postponed, START + DAY)).isEqualTo(new CancelQuote.Possible(Fault.STORE, yuan(0), yuan(29)));
        assertThat(terms(pickedUp, START + DAY)).isEqualTo(new CancelQuote.Possible(Fault.PLATFORM, yuan(29), yuan(0)));
    }

    @Test
    void correctsAnAcceptanceThatCrossedThePostponement() {
        for (int promised : new int[] {PROMISE, PROMISE + DAY}) {
            Order accepted = after(postponed(offered()).acceptOffer(OFFER, promising(promised)));

            assertThat(accepted.state().findAcceptance().orElseThrow().agreedPromiseAt())
                    .isEqualTo(at(PROMISE + DAY));
        }
    }

    @Test
    void leavesABagInTransitAndAnEndedOrderAlone() {
        Order pickedUp = after(packed().deliver(step(3, new Detail.PickedUp(COURIER))));
        Order ended = after(offered().failRouting("no_candidate", at(90)));

        assertThat(Postponements.apply(pickedUp, POSTPONED, Actor.SYSTEM, at(900)))
                .isInstanceOf(Decision.Ignored.class);
        assertThat(Postponements.apply(ended, POSTPONED, Actor.SYSTEM, at(900))).isInstanceOf(Decision.Ignored.class);
    }

    private static Order offered() {
        Order order = OrderFixtures.authorised();
        return after(order.withTerms(
                        order.fulfilment(),
                        order.deliveryFee(),
                        new Window(at(START), at(START + 1800)),
                        order.agreement(),
                        order.payBy())
                .offer(new Offer(OFFER, STORE, null, null, 1, at(1), at(61), at(PROMISE))));
    }

    private static Order packed() {
        return after(after(offered().acceptOffer(OFFER, promising(PROMISE))).makeReady(STORE, at(300), at(300)));
    }

    private static Order postponed(Order order) {
        return after(Postponements.apply(order, POSTPONED, Actor.store(STORE), at(600)));
    }

    private static CancelQuote terms(Order order, int second) {
        return TERMS.quote(order, Fault.PLATFORM, at(second));
    }
}
