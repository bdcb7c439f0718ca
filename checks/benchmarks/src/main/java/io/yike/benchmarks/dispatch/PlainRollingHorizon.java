package io.yike.benchmarks.dispatch;

import java.util.ArrayList;
import java.util.List;

/// A baseline that solves one assignment problem per minute for the waiting orders and free couriers, without bundles
/// or lookahead. It assigns as many orders as possible, with the earliest drop-offs.
final class PlainRollingHorizon implements Dispatcher {

    private static final int UNASSIGNED_COST = 1_000_000;

    @Override
    public List<Instruction> decide(Moment moment) {
        List<OnDuty> freeCouriers = moment.couriers().stream()
                .filter(courier -> courier.isFree(moment.minute()))
                .toList();
        int orders = moment.waiting().size();
        long[][] cost = new long[orders][freeCouriers.size() + orders];
        for (int row = 0; row < orders; row++) {
            int order = moment.waiting().get(row);
            for (int column = 0; column < cost[row].length; column++) {
                cost[row][column] = column < freeCouriers.size() && moment.canPickUp(freeCouriers.get(column), order)
                        ? pickup(moment, freeCouriers.get(column), order) - moment.minute()
                        : UNASSIGNED_COST;
            }
        }
        int[] columnOf = LeastCostAssignment.solve(cost);
        List<Instruction> instructions = new ArrayList<>();
        for (int row = 0; row < orders; row++) {
            if (cost[row][columnOf[row]] < UNASSIGNED_COST) {
                instructions.add(new Instruction(
                        freeCouriers.get(columnOf[row]).index(),
                        moment.waiting().get(row)));
            }
        }
        return instructions;
    }

    private static int pickup(Moment moment, OnDuty courier, int order) {
        int arrival = moment.minute() + moment.minutesToRestaurant(courier, order);
        return Math.max(
                moment.order(order).readyAt(), arrival + moment.instance().pickupMinutes() / 2);
    }
}
