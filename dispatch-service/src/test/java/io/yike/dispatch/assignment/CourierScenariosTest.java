package io.yike.dispatch.assignment;

import static io.yike.dispatch.assignment.Facts.NOW;
import static io.yike.dispatch.assignment.Facts.at;
import static io.yike.dispatch.assignment.Facts.bag;
import static io.yike.dispatch.assignment.Facts.idle;
import static io.yike.dispatch.assignment.Facts.minutes;
import static io.yike.dispatch.assignment.Facts.street;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.dispatch.assignment.Plan.Match;
import io.yike.dispatch.assignment.Plan.Route;
import io.yike.dispatch.assignment.Situation.AvailableCourier;
import io.yike.dispatch.assignment.Situation.Stop;
import io.yike.dispatch.assignment.Situation.WaitingDelivery;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// What published problem sets lack, on a street of one minute's riding per letter: `c` is a courier, `P` a store,
/// `D` a door. Handling takes no time.
class CourierScenariosTest {

    private static final UUID C1 = new UUID(1, 1);
    private static final UUID C2 = new UUID(1, 2);
    private static final UUID D1 = new UUID(2, 1);
    private static final UUID D2 = new UUID(2, 2);

    private final LeastTotalLateness policy = new LeastTotalLateness(
            minutes(1),
            minutes(30),
            minutes(0),
            minutes(0),
            minutes(60),
            new Bundling(minutes(1), minutes(8), minutes(3)));

    /// `c1 - P1 - P2 - - - D1 D2`: one trip, both stores first.
    @Test
    void scenario1TwoStoresOnOneTrip() {
        Plan plan = policy.plan(street(List.of(bag(D1, 2, 8, 0, 9), bag(D2, 4, 9, 0, 10)), List.of(idle(C1, 0, 3))));

        assertThat(places(plan, C1)).containsExactly(2, 4, 8, 9);
    }

    /// The same, but one bag fills the box: each has a trip of its own. What c1 carries already fills it as well.
    @Test
    void scenario2LitresAndKilogramsDecideWhatFits() {
        Goods bulky = new Goods(40_000, 3_000, false, 1);
        Goods heavy = new Goods(5_000, 18_000, false, 1);
        Vehicle box = new Vehicle(60_000, 20_000, true, null);
        AvailableCourier full = new AvailableCourier(
                C1, 0, NOW, true, 2, List.of(new Stop.Dropoff(D1, 6, at(30), bulky)), box, null, 0);

        assertThat(places(policy.plan(street(twoOf(bulky), List.of(on(box, C1, 0)))), C1))
                .containsExactly(2, 8, 4, 9);
        assertThat(places(policy.plan(street(twoOf(heavy), List.of(on(box, C1, 0)))), C1))
                .containsExactly(2, 8, 4, 9);
        assertThat(places(policy.plan(street(twoOf(Goods.PLAIN), List.of(on(box, C1, 0)))), C1))
                .containsExactly(2, 4, 8, 9);
        assertThat(places(policy.plan(street(List.of(with(bag(D2, 2, 8, 0, 30), bulky)), List.of(full))), C1))
                .containsExactly(6, 2, 8);
        assertThat(places(policy.plan(street(List.of(bag(D2, 2, 8, 0, 30)), List.of(full))), C1))
                .containsExactly(2, 6, 8);
    }

    /// `c1 P - - - - D . . c2`: c1 is nearer and has no cool box, so c2 goes; not from the other end of the town.
    @Test
    void scenario3ColdGoodsGoIntoACoolBox() {
        Vehicle warm = new Vehicle(60_000, 20_000, false, null);
        WaitingDelivery iceCream = with(bag(D1, 1, 6, 0, 40), new Goods(0, 0, true, 1));

        assertThat(couriers(policy.plan(street(List.of(iceCream), List.of(on(warm, C1, 0), idle(C2, 9, 3))))))
                .containsExactly(C2);
        assertThat(couriers(policy.plan(street(List.of(iceCream), List.of(on(warm, C1, 0), idle(C2, 30, 3))))))
                .containsExactly(C1);
    }

    /// `c1 P - - - c2 D`: c1 is on foot, three times as slow, so c2 rides to the store and back. Nobody walks for
    /// half an hour, and no car goes where none may.
    @Test
    void scenario4VehiclesAreOfKinds() {
        Vehicle feet = vehicle((from, to) -> 3 * Facts.along(from, to));
        Vehicle car = vehicle((from, to) -> to == 6 ? TravelTimeMatrix.NONE : Facts.along(from, to));
        List<WaitingDelivery> open = List.of(bag(D1, 1, 6, 0, 30));

        assertThat(couriers(policy.plan(street(open, List.of(on(feet, C1, 0), idle(C2, 5, 3))))))
                .containsExactly(C2);
        assertThat(couriers(policy.plan(street(open, List.of(on(feet, C1, 0))))))
                .containsExactly(C1);
        assertThat(policy.plan(street(List.of(bag(D1, 1, 12, 0, 60)), List.of(on(feet, C1, 0))))
                        .routes())
                .isEmpty();
        assertThat(couriers(policy.plan(street(open, List.of(on(car, C1, 0), idle(C2, 9, 3))))))
                .containsExactly(C2);
    }

    /// c1 had it in mind, and declined: the plan of before does not bring it back to them.
    @Test
    void scenario5WhoDeclinedIsNotAskedAgainBecauseOfAnEarlierPlan() {
        List<AvailableCourier> couriers = List.of(idle(C1, 0, 3), idle(C2, 6, 3));
        WaitingDelivery open = bag(D1, 1, 4, 0, 30);
        Plan before = policy.plan(street(List.of(open), couriers));
        WaitingDelivery declined =
                new WaitingDelivery(D1, open.pickup(), open.dropoff(), open.readyAt(), open.promiseAt(), Set.of(C1));

        Plan after =
                policy.plan(new Situation(NOW, List.of(declined), couriers, Facts::along, List.of(), before.routes()));

        assertThat(couriers(before)).containsExactly(C1);
        assertThat(couriers(after)).containsExactly(C2);
    }

    /// c1 fell silent and is no longer among the facts: what they were to bring next goes to c2 at once.
    @Test
    void scenario6WhoFallsSilentLeavesNothingBehind() {
        List<WaitingDelivery> open = List.of(bag(D1, 1, 4, 0, 30));
        List<Route> before = policy.plan(street(open, List.of(idle(C1, 0, 3), idle(C2, 6, 3))))
                .routes();

        Plan after = policy.plan(new Situation(NOW, open, List.of(idle(C2, 6, 3)), Facts::along, List.of(), before));

        assertThat(couriers(after)).containsExactly(C2);
    }

    /// `D1 - P1 - c1 - P2 - D2`: equally far, both promised for 4; one courier, so one is late. Medicine is not.
    @Test
    void scenario7MedicineGoesFirst() {
        WaitingDelivery left = bag(D1, 8, 6, 0, 4);
        WaitingDelivery right = bag(D2, 12, 14, 0, 4);
        Goods medicine = new Goods(0, 0, false, 5);
        List<AvailableCourier> couriers = List.of(idle(C1, 10, 3));

        assertThat(policy.plan(street(List.of(left, with(right, medicine)), couriers))
                        .matches())
                .extracting(Match::deliveryId)
                .containsExactly(D2);
        assertThat(policy.plan(street(List.of(with(left, medicine), right), couriers))
                        .matches())
                .extracting(Match::deliveryId)
                .containsExactly(D1);
    }

    /// c1 is nearer, but off duty before the bag is ready.
    @Test
    void scenario8NobodyIsSentPastTheEndOfTheirShift() {
        AvailableCourier leaving = courier(C1, 0, Vehicle.ANY, at(5), 0);
        List<WaitingDelivery> late = List.of(bag(D1, 1, 4, 6, 30));

        Plan plan = policy.plan(street(late, List.of(leaving, idle(C2, 8, 3))));

        assertThat(plan.routes()).extracting(Route::courierId).containsExactly(C2);
    }

    /// Both would be in time, c1 from a minute nearer. c1 had something to do all day, c2 nothing: c2 goes. Not for
    /// any price: from 9 minutes farther, c1 goes again.
    @Test
    void scenario9WorkIsSharedAmongThoseWhoWouldDoEquallyWell() {
        List<WaitingDelivery> open = List.of(bag(D1, 10, 14, 0, 30));
        AvailableCourier busy = courier(C1, 8, Vehicle.ANY, null, 1);

        assertThat(couriers(policy.plan(street(open, List.of(busy, idle(C2, 13, 3))))))
                .containsExactly(C2);
        assertThat(couriers(policy.plan(street(open, List.of(busy, idle(C2, 21, 3))))))
                .containsExactly(C1);
    }

    /// The bag is ready at 9, c1 is 3 away: nobody is tied to it before 5, when c1 would have to set out a minute
    /// later.
    @Test
    void scenario10NobodyIsTiedToABagBeforeTheyHaveToSetOut() {
        List<AvailableCourier> couriers = List.of(idle(C1, 0, 3));

        Plan early = policy.plan(street(List.of(bag(D1, 3, 8, 9, 30)), couriers));
        Plan inTime = policy.plan(street(List.of(bag(D1, 3, 8, 4, 30)), couriers));

        assertThat(early.matches()).isEmpty();
        assertThat(early.routes()).hasSize(1);
        assertThat(couriers(inTime)).containsExactly(C1);
    }

    /// `c2 - - - - - - P1 c1 P P P`: the bag is ready in 10 minutes, both would be in time. c1 stands where the next
    /// orders are expected, and stays there.
    @Test
    void scenario11WhoStandsWhereTheNextOrdersAreExpectedStays() {
        List<WaitingDelivery> open = List.of(bag(D1, 10, 14, 10, 40));
        List<AvailableCourier> couriers = List.of(idle(C1, 11, 3), idle(C2, 3, 3));

        Plan plan = policy.plan(new Situation(NOW, open, couriers, Facts::along, List.of(12, 13, 14), List.of()));

        assertThat(plan.routes()).extracting(Route::courierId).containsExactly(C2);
    }

    private static List<WaitingDelivery> twoOf(Goods goods) {
        return List.of(with(bag(D1, 2, 8, 0, 9), goods), with(bag(D2, 4, 9, 0, 10), goods));
    }

    private static WaitingDelivery with(WaitingDelivery bag, Goods goods) {
        return new WaitingDelivery(
                bag.id(), bag.pickup(), bag.dropoff(), bag.readyAt(), bag.promiseAt(), Set.of(), goods);
    }

    private static Vehicle vehicle(TravelTimeMatrix ways) {
        return new Vehicle(60_000, 20_000, true, ways);
    }

    private static AvailableCourier on(Vehicle vehicle, UUID id, int place) {
        return courier(id, place, vehicle, null, 0);
    }

    private static AvailableCourier courier(
            UUID id, int place, Vehicle vehicle, @Nullable Instant endsAt, double busy) {
        return new AvailableCourier(id, place, NOW, true, 3, List.of(), vehicle, endsAt, busy);
    }

    private static List<Integer> places(Plan plan, UUID courier) {
        return plan.routes().stream()
                .filter(route -> route.courierId().equals(courier))
                .flatMap(route -> route.stops().stream())
                .map(Stop::place)
                .toList();
    }

    private static List<UUID> couriers(Plan plan) {
        return plan.matches().stream().map(Match::courierId).toList();
    }
}
