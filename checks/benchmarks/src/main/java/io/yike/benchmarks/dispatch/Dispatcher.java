package io.yike.benchmarks.dispatch;

import java.util.List;
import java.util.stream.IntStream;

/// Assigns orders to couriers. It is called once per minute and sees only the orders placed by then.
interface Dispatcher {

    List<Instruction> decide(Moment moment);

    /// Assigns an order to a courier now. Both are indexes into the instance's lists. Several instructions for one
    /// courier form a bundle, which is picked up at one restaurant and delivered in sequence.
    record Instruction(int courier, int order) {}

    /// The state that a dispatcher sees at one minute.
    ///
    /// @param waiting the unassigned orders, oldest first
    /// @param couriers the couriers on duty
    record Moment(int minute, MealDelivery instance, List<Integer> waiting, List<OnDuty> couriers) {

        MealDelivery.Order order(int index) {
            return instance.orders().get(index);
        }

        /// Returns the orders placed in the last `minutes` minutes, including the current one.
        List<Integer> recent(int minutes) {
            return IntStream.range(0, instance.orders().size())
                    .filter(order ->
                            order(order).placedAt() <= minute && order(order).placedAt() > minute - minutes)
                    .boxed()
                    .toList();
        }

        /// Returns the travel minutes from the courier's next free position to the order's restaurant.
        int minutesToRestaurant(OnDuty courier, int order) {
            return instance.minutes(courier.place(), order(order).restaurant());
        }

        /// Whether the courier could pick up the order before the end of their shift.
        boolean canPickUp(OnDuty courier, int order) {
            int arrival = Math.max(minute, courier.freeAt()) + minutesToRestaurant(courier, order);
            int pickup = Math.max(order(order).readyAt(), arrival + instance.pickupMinutes() / 2);
            return pickup <= instance.couriers().get(courier.index()).offAt();
        }
    }

    /// A courier on duty.
    ///
    /// @param place the courier's position after finishing the current assignment
    /// @param freeAt the first minute at which the courier can take a new assignment
    record OnDuty(int index, MealDelivery.Place place, int freeAt) {

        boolean isFree(int minute) {
            return freeAt <= minute;
        }
    }
}
