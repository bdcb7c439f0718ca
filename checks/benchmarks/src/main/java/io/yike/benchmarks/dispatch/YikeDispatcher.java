package io.yike.benchmarks.dispatch;

import io.yike.dispatch.assignment.AssignmentInput;
import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.AssignmentInput.Stop;
import io.yike.dispatch.assignment.AssignmentInput.WaitingDelivery;
import io.yike.dispatch.assignment.AssignmentPolicy;
import io.yike.dispatch.assignment.Bundling;
import io.yike.dispatch.assignment.LeastTotalLateness;
import io.yike.dispatch.assignment.Plan;
import io.yike.dispatch.assignment.Plan.Match;
import io.yike.dispatch.assignment.Plan.Route;
import io.yike.dispatch.assignment.Vehicle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// Adapts dispatch-service's assignment policy to a benchmark instance.
///
/// The data set has no promises. Each order is therefore promised for the time at which a courier waiting at the
/// restaurant would deliver it. Lateness is then the avoidable part of the click-to-door time.
final class YikeDispatcher implements Dispatcher {

    private static final Instant MIDNIGHT = Instant.EPOCH;

    /// New orders are expected at the restaurants that had orders in this many past minutes.
    private static final int RECENT_MINUTES = 60;

    /// The data set allows one restaurant per bundle, and a courier takes a new bundle only after delivering the
    /// previous one.
    private static final Bundling ONE_RESTAURANT =
            new Bundling(Duration.ofMinutes(1), Duration.ofMinutes(8), Duration.ZERO);

    private static final int MAX_BAGS = 3;

    private final AssignmentPolicy policy;
    private final MealDeliveryTravelTimes travelTimes;
    private List<Route> previousRoutes = List.of();

    private YikeDispatcher(AssignmentPolicy policy, MealDeliveryTravelTimes travelTimes) {
        this.policy = policy;
        this.travelTimes = travelTimes;
    }

    /// Creates the policy with dispatch-service's defaults, except for three values. Handling times come from the
    /// instance. The travel limit is the data set's, whose cities are larger than a 15-minute circle. Couriers
    /// need no time to accept an offer, so they are assigned just when they must leave.
    static YikeDispatcher of(MealDelivery instance) {
        return new YikeDispatcher(
                new LeastTotalLateness(
                        Duration.ZERO,
                        Duration.ofMinutes(90),
                        Duration.ofMinutes(instance.pickupMinutes()),
                        Duration.ofMinutes(instance.dropoffMinutes()),
                        Duration.ofMinutes(60),
                        ONE_RESTAURANT),
                new MealDeliveryTravelTimes(instance));
    }

    @Override
    public List<Instruction> decide(Moment moment) {
        List<WaitingDelivery> deliveries =
                moment.waiting().stream().map(order -> delivery(moment, order)).toList();
        List<AvailableCourier> couriers = moment.couriers().stream()
                .map(courier -> courier(moment, courier))
                .toList();
        List<Integer> stores = moment.recent(RECENT_MINUTES).stream()
                .map(travelTimes::restaurant)
                .toList();
        Plan plan = policy.plan(
                new AssignmentInput(at(moment.minute()), deliveries, couriers, travelTimes, stores, previousRoutes));
        previousRoutes = plan.routes();
        List<Instruction> instructions = new ArrayList<>();
        for (Match match : plan.matches()) {
            for (int order : bundle(plan, match)) {
                instructions.add(new Instruction((int) match.courierId().getLeastSignificantBits(), order));
            }
        }
        return instructions;
    }

    /// Returns the orders that the courier picks up together with the matched one, in delivery order. The service
    /// offers them one by one, but here couriers never decline.
    private static List<Integer> bundle(Plan plan, Match match) {
        Route route = plan.routes().stream()
                .filter(candidate -> candidate.courierId().equals(match.courierId()))
                .findFirst()
                .orElseThrow();
        List<Integer> bundle = new ArrayList<>();
        int carriedOrderCount = 0;
        for (Stop stop : route.stops()) {
            if (stop instanceof Stop.Pickup) {
                carriedOrderCount++;
            } else {
                carriedOrderCount--;
                bundle.add((int) stop.deliveryId().getLeastSignificantBits());
            }
            if (carriedOrderCount == 0) {
                break;
            }
        }
        return bundle;
    }

    private AvailableCourier courier(Moment moment, OnDuty courier) {
        return new AvailableCourier(
                new UUID(1, courier.index()),
                travelTimes.place(courier.place()),
                at(Math.max(moment.minute(), courier.freeAt())),
                courier.isFree(moment.minute()),
                MAX_BAGS,
                List.of(),
                Vehicle.ANY,
                at(moment.instance().couriers().get(courier.index()).offAt()),
                0,
                Duration.ofMinutes(Math.max(0, moment.minute() - courier.freeAt())));
    }

    private WaitingDelivery delivery(Moment moment, int index) {
        MealDelivery instance = moment.instance();
        MealDelivery.Order order = moment.order(index);
        int earliestDeliveryMinute = order.readyAt()
                + instance.pickupMinutes() / 2
                + instance.minutes(order.restaurant(), order.door())
                + instance.dropoffMinutes() / 2;
        return new WaitingDelivery(
                new UUID(2, index),
                travelTimes.restaurant(index),
                travelTimes.place(order.door()),
                at(order.readyAt()),
                at(earliestDeliveryMinute),
                Set.of());
    }

    private static Instant at(int minute) {
        return MIDNIGHT.plus(Duration.ofMinutes(minute));
    }
}
