package io.yike.benchmarks.dispatch;

import io.yike.dispatch.assignment.TravelTimeMatrix;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// The travel times of an instance. Places are numbered in the order of their first use.
final class MealDeliveryTravelTimes implements TravelTimeMatrix {

    private static final int UNKNOWN = -2;
    private static final int MINUTE = 60_000;

    /// The minimum travel time between distinct places. Two restaurants may share an address, but a trip must still
    /// have only one restaurant.
    private static final int MIN_TRAVEL_MILLIS = 1;

    private final MealDelivery instance;
    private final Map<Object, Integer> numbers = new HashMap<>();
    private final MealDelivery.Place[] places;
    private final int[][] travelMillis;

    MealDeliveryTravelTimes(MealDelivery instance) {
        this.instance = instance;
        int maxPlaces = 2 * instance.orders().size() + instance.couriers().size();
        this.places = new MealDelivery.Place[maxPlaces];
        this.travelMillis = new int[maxPlaces][];
    }

    int restaurant(int order) {
        MealDelivery.Order mealOrder = instance.orders().get(order);
        return number(mealOrder.restaurantId(), mealOrder.restaurant());
    }

    /// Returns the index of a door or of a courier's starting point.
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
        int[] row = travelMillis[from];
        if (row == null) {
            row = new int[travelMillis.length];
            Arrays.fill(row, UNKNOWN);
            travelMillis[from] = row;
        }
        if (row[to] == UNKNOWN) {
            row[to] = Math.max(MIN_TRAVEL_MILLIS, instance.minutes(places[from], places[to]) * MINUTE);
        }
        return row[to];
    }
}
