package io.yike.benchmarks.dispatch;

import io.yike.benchmarks.dispatch.DaySimulation.Assignment;
import io.yike.benchmarks.dispatch.MealDelivery.Order;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The score of a day's assignments. It is computed from the data set's rules alone, independently of the dispatcher
/// and of [DaySimulation].
///
/// @param clickToDoorMinutes the mean time from placement to drop-off of the delivered orders
/// @param p90Minutes the 90th percentile of that time
/// @param deliveredPercent the share of all orders that were delivered
/// @param payPerOrder the courier cost per order; each courier gets the higher of per-order and guaranteed hourly pay
record DayScore(double clickToDoorMinutes, double p90Minutes, double deliveredPercent, double payPerOrder) {

    /// @throws IllegalArgumentException if an assignment breaks the data set's rules
    static DayScore of(MealDelivery instance, List<Assignment> log) {
        List<Integer> minutes = new ArrayList<>();
        double pay = 0;
        Set<Integer> delivered = new HashSet<>();
        for (Assignment assignment : log) {
            require(delivered.add(assignment.order()), assignment, "the order is brought already");
        }
        for (int courier = 0; courier < instance.couriers().size(); courier++) {
            int index = courier;
            TreeMap<Integer, List<Assignment>> bundles = log.stream()
                    .filter(assignment -> assignment.courier() == index)
                    .collect(Collectors.groupingBy(Assignment::minute, TreeMap::new, Collectors.toList()));
            MealDelivery.Courier shift = instance.couriers().get(courier);
            int before = minutes.size();
            MealDelivery.Place at = shift.start();
            int freeAtMinute = shift.onAt();
            for (List<Assignment> bundle : bundles.values()) {
                freeAtMinute = deliver(instance, shift, at, freeAtMinute, bundle, minutes);
                at = instance.orders().get(bundle.getLast().order()).door();
            }
            pay += Math.max(
                    instance.payPerOrder() * (minutes.size() - before),
                    instance.guaranteedPayPerHour() * (shift.offAt() - shift.onAt()) / 60);
        }
        require(minutes.size() == log.size(), null, "an instruction is for no courier of the instance");
        minutes.sort(Comparator.naturalOrder());
        return new DayScore(
                minutes.stream().mapToInt(Integer::intValue).average().orElse(0),
                minutes.isEmpty() ? 0 : minutes.get((minutes.size() * 9 + 9) / 10 - 1),
                100.0 * minutes.size() / instance.orders().size(),
                pay / instance.orders().size());
    }

    /// Averages the scores, with equal weight for each instance.
    static DayScore mean(List<DayScore> scores) {
        return new DayScore(
                mean(scores, DayScore::clickToDoorMinutes),
                mean(scores, DayScore::p90Minutes),
                mean(scores, DayScore::deliveredPercent),
                mean(scores, DayScore::payPerOrder));
    }

    private static double mean(List<DayScore> scores, ToDoubleFunction<DayScore> figure) {
        return scores.stream().mapToDouble(figure).average().orElse(0);
    }

    /// Simulates one bundle: its orders are picked up together and delivered in sequence.
    ///
    /// @return the minute at which the courier is free again
    private static int deliver(
            MealDelivery instance,
            MealDelivery.Courier shift,
            MealDelivery.Place from,
            int freeAtMinute,
            List<Assignment> bundle,
            List<Integer> minutes) {
        Assignment first = bundle.getFirst();
        Order firstOrder = instance.orders().get(first.order());
        require(first.minute() >= freeAtMinute, first, "the courier is not on duty, or executing another assignment");
        int pickup = first.minute() + instance.minutes(from, firstOrder.restaurant()) + instance.pickupMinutes() / 2;
        for (Assignment assignment : bundle) {
            Order order = instance.orders().get(assignment.order());
            require(assignment.minute() >= order.placedAt(), assignment, "the order is not placed yet");
            require(order.restaurantId().equals(firstOrder.restaurantId()), assignment, "a bundle has one restaurant");
            pickup = Math.max(pickup, order.readyAt());
        }
        require(pickup <= shift.offAt(), first, "the courier is off duty before the pickup");
        int departureMinute = pickup + (instance.pickupMinutes() - instance.pickupMinutes() / 2);
        MealDelivery.Place at = firstOrder.restaurant();
        for (Assignment assignment : bundle) {
            Order order = instance.orders().get(assignment.order());
            int atDoor = departureMinute + instance.minutes(at, order.door());
            minutes.add(atDoor + instance.dropoffMinutes() / 2 - order.placedAt());
            departureMinute = atDoor + instance.dropoffMinutes();
            at = order.door();
        }
        return departureMinute;
    }

    private static void require(boolean satisfied, @Nullable Assignment assignment, String rule) {
        if (!satisfied) {
            throw new IllegalArgumentException(rule + (assignment == null ? "" : ": " + assignment));
        }
    }
}
