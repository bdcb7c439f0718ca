package io.yike.benchmarks.dispatch;

import io.yike.dispatch.assignment.TravelTimeMatrix;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// The ways of an instance, between its places in the order in which they are first named.
final class MealDeliveryWays implements TravelTimeMatrix {

    private static final int UNKNOWN = -2;
    private static final int MINUTE = 60_000;

    /// Restaurants may stand at one address: a trip has one restaurant all the same.
    private static final int NEXT_DOOR = 1;

    private final MealDelivery instance;
    private final Map<Object, Integer> numbers = new HashMap<>();
    private final MealDelivery.Place[] places;
    private final int[][] ways;

    MealDeliveryWays(MealDelivery instance) {
        this.instance = instance;
        int most = 2 * instance.orders().size() + instance.couriers().size();
        this.places = new MealDelivery.Place[most];
        this.ways = new int[most][];
    }

    int restaurant(int order) {
        MealDelivery.Order wanted = instance.orders().get(order);
        return number(wanted.restaurantId(), wanted.restaurant());
    }

    /// Of a door, or where a courier begins.
    int place(MealDelivery.Place place) {
        return number(place, place);
    }

    private int number(Object key, MealDelivery.Place place) {
        return numbers.computeIfAbsent(key, _ -> {
            places[numbers.size()] = place;
            return numbers.size();
        });
    }

    @Override
    public long millis(int from, int to) {
        if (from == to) {
            return 0;
        }
        int[] row = ways[from];
        if (row == null) {
            row = new int[ways.length];
            Arrays.fill(row, UNKNOWN);
            ways[from] = row;
        }
        if (row[to] == UNKNOWN) {
            row[to] = Math.max(NEXT_DOOR, instance.minutes(places[from], places[to]) * MINUTE);
        }
        return row[to];
    }
}
