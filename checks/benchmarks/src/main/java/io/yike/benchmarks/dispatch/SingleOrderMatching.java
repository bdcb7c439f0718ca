package io.yike.benchmarks.dispatch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// A baseline without bundles. Each minute it solves one assignment problem for the waiting orders and all couriers,
/// including those who will soon be free. It minimises lateness first, then time. A courier gets at most one order, and
/// only once they would wait no more than five minutes at the restaurant.
final class SingleOrderMatching implements Dispatcher {

    private static final int LONGEST_WAIT = 5;
    private static final int MAX_ARRIVAL_MINUTES = 90;

    /// The expected extra delay, in minutes, of an order that is left for the next round.
    private static final int DEFERRAL_MINUTES = 10;

    /// The cost of one minute of lateness, which outweighs all other costs.
    private static final long LATENESS_WEIGHT = 1_000;

    private static final long UNASSIGNED_COST = 1L << 42;
    private static final long IMPOSSIBLE = 1L << 50;

    @Override
    public List<Instruction> decide(Moment moment) {
        List<Integer> orders = moment.waiting().stream()
                .sorted(Comparator.<Integer>comparingInt(order -> earliestDeliveryMinute(moment, order))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        List<OnDuty> couriers = moment.couriers();
        long[][] cost = new long[orders.size()][couriers.size() + orders.size()];
        for (int row = 0; row < cost.length; row++) {
            int order = orders.get(row);
            Arrays.fill(cost[row], IMPOSSIBLE);
            for (int column = 0; column < couriers.size(); column++) {
                cost[row][column] = cost(moment, couriers.get(column), order);
            }
            int ready = moment.order(order).readyAt();
            cost[row][couriers.size() + row] =
                    UNASSIGNED_COST + LATENESS_WEIGHT * Math.max(0, moment.minute() + DEFERRAL_MINUTES - ready);
        }
        int[] columnOf = LeastCostAssignment.solve(cost);
        List<Instruction> instructions = new ArrayList<>();
        for (int row = 0; row < columnOf.length; row++) {
            if (columnOf[row] < couriers.size()) {
                OnDuty courier = couriers.get(columnOf[row]);
                int order = orders.get(row);
                boolean soon = moment.minute() + moment.minutesToRestaurant(courier, order) + LONGEST_WAIT
                        >= moment.order(order).readyAt();
                if (soon && courier.isFree(moment.minute())) {
                    instructions.add(new Instruction(courier.index(), order));
                }
            }
        }
        instructions.sort(Comparator.comparingInt(Instruction::courier));
        return instructions;
    }

    /// Returns the earliest minute at which the order could reach its door, ignoring handling time.
    private static int earliestDeliveryMinute(Moment moment, int index) {
        MealDelivery.Order order = moment.order(index);
        return order.readyAt() + moment.instance().minutes(order.restaurant(), order.door());
    }

    private static long cost(Moment moment, OnDuty courier, int index) {
        int free = Math.max(moment.minute(), courier.freeAt());
        int arrival = free + moment.minutesToRestaurant(courier, index);
        if (!moment.canPickUp(courier, index) || arrival > moment.minute() + MAX_ARRIVAL_MINUTES) {
            return IMPOSSIBLE;
        }
        MealDelivery instance = moment.instance();
        MealDelivery.Order order = moment.order(index);
        int pickup = Math.max(order.readyAt(), arrival + instance.pickupMinutes() / 2);
        int handedOver = pickup
                + instance.pickupMinutes() / 2
                + instance.minutes(order.restaurant(), order.door())
                + instance.dropoffMinutes() / 2;
        int underWay = handedOver + instance.dropoffMinutes() / 2 - free;
        return LATENESS_WEIGHT * (pickup - order.readyAt()) + underWay + handedOver - moment.minute();
    }
}
