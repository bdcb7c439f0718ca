package io.yike.dispatch.assignment;

import static io.yike.dispatch.assignment.TestInputs.NOW;
import static io.yike.dispatch.assignment.TestInputs.at;
import static io.yike.dispatch.assignment.TestInputs.bag;
import static io.yike.dispatch.assignment.TestInputs.idle;
import static io.yike.dispatch.assignment.TestInputs.minutes;
import static io.yike.dispatch.assignment.TestInputs.street;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.AssignmentInput.Stop;
import io.yike.dispatch.assignment.AssignmentInput.WaitingDelivery;
import io.yike.dispatch.assignment.Plan.Match;
import io.yike.dispatch.assignment.Plan.Route;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Scenarios that published benchmark sets lack. In the diagrams each character is one minute of riding: `c` is a
/// courier, `P` a store and `D` a door. Handling takes no time.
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

    /// `c1 - P1 - P2 - - - D1 D2`: one trip, which visits both stores first.
    @Test
    void scenario1TwoStoresOnOneTrip() {
        Plan plan = policy.plan(street(List.of(bag(D1, 2, 8, 0, 9), bag(D2, 4, 9, 0, 10)), List.of(idle(C1, 0, 3))));

        assertThat(places(plan, C1)).containsExactly(2, 4, 8, 9);
    }

    /// As in scenario 1, but one bag fills the box, so each needs its own trip. A bag that c1 already carries also
    /// counts.
    @Test
    void scenario2LitresAndKilogramsDecideWhatFits() {
        Goods bulky = new Goods(40_000, 3_000, false, 1);
        Goods heavy = new Goods(5_000, 18_000, false, 1);
        Vehicle box = new Vehicle(60_000, 20_000, true, null);
        AvailableCourier full = new AvailableCourier(
                C1, 0, NOW, true, 2, List.of(new Stop.Dropoff(D1, 6, at(30), bulky)), box, null, 0, minutes(0));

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

    /// `c1 P - - - - D . . c2`: c1 is nearer but has no cool box, so c2 is chosen, unless c2 is much farther away.
    @Test
    void scenario3ColdGoodsGoIntoACoolBox() {
        Vehicle warm = new Vehicle(60_000, 20_000, false, null);
        WaitingDelivery iceCream = with(bag(D1, 1, 6, 0, 40), new Goods(0, 0, true, 1));

        assertThat(couriers(policy.plan(street(List.of(iceCream), List.of(on(warm, C1, 0), idle(C2, 9, 3))))))
                .containsExactly(C2);
        assertThat(couriers(policy.plan(street(List.of(iceCream), List.of(on(warm, C1, 0), idle(C2, 30, 3))))))
                .containsExactly(C1);
    }

    /// `c1 P - - - c2 D`: c1 walks and is three times as slow, so c2 is chosen. No courier gets a walk of over half an
    /// hour, or a route that their vehicle may not use.
    @Test
    void scenario4VehiclesDifferInSpeedAndAccess() {
        Vehicle feet = vehicle((from, to) -> 3 * TestInputs.along(from, to));
        Vehicle car = vehicle((from, to) -> to == 6 ? TravelTimeMatrix.NONE : TestInputs.along(from, to));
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

    /// The previous plan gave the delivery to c1, who declined. Starting from that plan must not offer it to c1 again.
    @Test
    void scenario5AnEarlierPlanDoesNotOverrideADecline() {
        List<AvailableCourier> couriers = List.of(idle(C1, 0, 3), idle(C2, 6, 3));
        WaitingDelivery open = bag(D1, 1, 4, 0, 30);
        Plan before = policy.plan(street(List.of(open), couriers));
        WaitingDelivery declined =
                new WaitingDelivery(D1, open.pickup(), open.dropoff(), open.readyAt(), open.promiseAt(), Set.of(C1));

        Plan after = policy.plan(
                new AssignmentInput(NOW, List.of(declined), couriers, TestInputs::along, List.of(), before.routes()));

        assertThat(couriers(before)).containsExactly(C1);
        assertThat(couriers(after)).containsExactly(C2);
    }

    /// c1 has stopped reporting and is no longer in the input, so the delivery planned for c1 goes to c2 immediately.
    @Test
    void scenario6ReplansTheDeliveryOfAMissingCourier() {
        List<WaitingDelivery> open = List.of(bag(D1, 1, 4, 0, 30));
        List<Route> before = policy.plan(street(open, List.of(idle(C1, 0, 3), idle(C2, 6, 3))))
                .routes();

        Plan after = policy.plan(
                new AssignmentInput(NOW, open, List.of(idle(C2, 6, 3)), TestInputs::along, List.of(), before));

        assertThat(couriers(after)).containsExactly(C2);
    }

    /// `D1 - P1 - c1 - P2 - D2`: both are equally far and promised for minute 4. One must be late, and it is never the
    /// medicine.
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

    /// c1 is nearer, but c1's shift ends before the bag is ready.
    @Test
    void scenario8NoPickupIsPlannedAfterAShiftEnds() {
        AvailableCourier leaving = courier(C1, 0, Vehicle.ANY, at(5), 0);
        List<WaitingDelivery> late = List.of(bag(D1, 1, 4, 6, 30));

        Plan plan = policy.plan(street(late, List.of(leaving, idle(C2, 8, 3))));

        assertThat(plan.routes()).extracting(Route::courierId).containsExactly(C2);
    }

    /// Both would be on time, and c1 is a minute nearer. c1 was busy all day and c2 idle, so c2 is chosen, but not from
    /// 9 minutes farther away.
    @Test
    void scenario9PrefersTheLessBusyOfSimilarCouriers() {
        List<WaitingDelivery> open = List.of(bag(D1, 10, 14, 0, 30));
        AvailableCourier busy = courier(C1, 8, Vehicle.ANY, null, 1);

        assertThat(couriers(policy.plan(street(open, List.of(busy, idle(C2, 13, 3))))))
                .containsExactly(C2);
        assertThat(couriers(policy.plan(street(open, List.of(busy, idle(C2, 21, 3))))))
                .containsExactly(C1);
    }

    /// The bag is ready at minute 9 and c1 is 3 minutes away. The offer waits until a minute before c1 must set out.
    @Test
    void scenario10AnOfferWaitsUntilTheCourierMustSetOut() {
        List<AvailableCourier> couriers = List.of(idle(C1, 0, 3));

        Plan early = policy.plan(street(List.of(bag(D1, 3, 8, 9, 30)), couriers));
        Plan inTime = policy.plan(street(List.of(bag(D1, 3, 8, 4, 30)), couriers));

        assertThat(early.matches()).isEmpty();
        assertThat(early.routes()).hasSize(1);
        assertThat(couriers(inTime)).containsExactly(C1);
    }

    /// `c2 - - - - - - P1 c1 P P P`: the bag is ready in 10 minutes, so both would be on time. c1 is near the expected
    /// orders and stays there.
    @Test
    void scenario11ACourierNearExpectedOrdersStaysThere() {
        List<WaitingDelivery> open = List.of(bag(D1, 10, 14, 10, 40));
        List<AvailableCourier> couriers = List.of(idle(C1, 11, 3), idle(C2, 3, 3));

        Plan plan = policy.plan(
                new AssignmentInput(NOW, open, couriers, TestInputs::along, List.of(12, 13, 14), List.of()));

        assertThat(plan.routes()).extracting(Route::courierId).containsExactly(C2);
    }

    /// As in scenario 11, c2 gets the first offers. After two other couriers have refused, the nearest one is asked.
    @Test
    void scenario12TheNearestFreeCourierIsAskedAfterTwoRefusals() {
        List<AvailableCourier> couriers = List.of(idle(C1, 11, 3), idle(C2, 3, 3));

        assertThat(planned(refused(bag(D1, 10, 14, 10, 40), 1), couriers)).containsExactly(C2);
        assertThat(planned(refused(bag(D1, 10, 14, 10, 40), 2), couriers)).containsExactly(C1);
    }

    /// The only free courier is 15 minutes away and would be late. c1 hands over a bag next door in a minute.
    @Test
    void scenario13ARefusedDeliveryDoesNotWaitForADistantFreeCourier() {
        AvailableCourier nextDoor = TestInputs.riding(C1, 8, 2, new Stop.Dropoff(D2, 9, at(5)));

        assertThat(planned(refused(bag(D1, 10, 14, 0, 8), 2), List.of(nextDoor, idle(C2, 25, 3))))
                .containsExactly(C1);
    }

    /// As in scenario 11, but c1 has waited much longer than c2. That does not count if the recipient would wait.
    @Test
    void scenario14ACourierWhoHasWaitedMuchLongerIsNotPassedOver() {
        WaitingDelivery later = bag(D1, 10, 14, 10, 40);

        assertThat(planned(later, List.of(waiting(C1, 11, 15), waiting(C2, 3, 5))))
                .containsExactly(C2);
        assertThat(planned(later, List.of(waiting(C1, 11, 25), waiting(C2, 3, 5))))
                .containsExactly(C1);
        assertThat(planned(bag(D1, 10, 14, 0, 40), List.of(waiting(C1, 20, 25), waiting(C2, 10, 5))))
                .containsExactly(C2);
    }

    /// Plans one delivery while the next orders are expected at places 12 to 14.
    private List<UUID> planned(WaitingDelivery bag, List<AvailableCourier> couriers) {
        return policy
                .plan(new AssignmentInput(
                        NOW, List.of(bag), couriers, TestInputs::along, List.of(12, 13, 14), List.of()))
                .routes()
                .stream()
                .map(Route::courierId)
                .toList();
    }

    private static WaitingDelivery refused(WaitingDelivery bag, int times) {
        Set<UUID> others = Set.copyOf(List.of(new UUID(3, 1), new UUID(3, 2)).subList(0, times));
        return new WaitingDelivery(bag.id(), bag.pickup(), bag.dropoff(), bag.readyAt(), bag.promiseAt(), others);
    }

    private static AvailableCourier waiting(UUID id, int place, int idleMinutes) {
        return new AvailableCourier(id, place, NOW, true, 3, List.of(), Vehicle.ANY, null, 0, minutes(idleMinutes));
    }

    private static List<WaitingDelivery> twoOf(Goods goods) {
        return List.of(with(bag(D1, 2, 8, 0, 9), goods), with(bag(D2, 4, 9, 0, 10), goods));
    }

    private static WaitingDelivery with(WaitingDelivery bag, Goods goods) {
        return new WaitingDelivery(
                bag.id(), bag.pickup(), bag.dropoff(), bag.readyAt(), bag.promiseAt(), Set.of(), goods);
    }

    private static Vehicle vehicle(TravelTimeMatrix times) {
        return new Vehicle(60_000, 20_000, true, times);
    }

    private static AvailableCourier on(Vehicle vehicle, UUID id, int place) {
        return courier(id, place, vehicle, null, 0);
    }

    private static AvailableCourier courier(
            UUID id, int place, Vehicle vehicle, @Nullable Instant endsAt, double busy) {
        return new AvailableCourier(id, place, NOW, true, 3, List.of(), vehicle, endsAt, busy, minutes(0));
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
