package io.yike.benchmarks.quiet;

import io.yike.travel.Mode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The one person who delivers for a store. They take up to three packed bags: first those that are assigned to the
/// store, then those that no courier accepted in time.
record StoreCarrier(Day day, Store store) implements Runnable {

    private static final double WAITS_FOR_COURIER_MINUTES = 3;
    private static final int MOST_BAGS = 3;

    @Override
    public void run() {
        while (day.clock().isRunning()) {
            day.clock().pass(1);
            deliver(takeBags());
        }
    }

    private List<JsonNode> takeBags() {
        List<JsonNode> taken = new ArrayList<>(packedBags("assigned")
                .filter(delivery -> delivery.path("handledBy").asString("").equals("store"))
                .limit(MOST_BAGS)
                .toList());
        List<JsonNode> waiting = packedBags("pending")
                .filter(delivery -> day.clock().now() - packedAt(delivery) >= WAITS_FOR_COURIER_MINUTES)
                .limit(MOST_BAGS - taken.size())
                .toList();
        for (JsonNode delivery : waiting) {
            if (day.tryPost(store.api(), Carrier.pathOf(delivery) + "/take-over")) {
                taken.add(day.get(store.api(), Carrier.pathOf(delivery)));
            }
        }
        return taken;
    }

    /// Lists the packed bags that the store may deliver, oldest first.
    private Stream<JsonNode> packedBags(String state) {
        return day.get(store.api(), "/v1/deliveries?state=" + state + "&storeId=" + store.id())
                .path("items")
                .valueStream()
                .filter(delivery -> delivery.path("ready").asBoolean(false) && delivery.has("ownDelivery"))
                .sorted(Comparator.comparingDouble(this::packedAt));
    }

    private double packedAt(JsonNode delivery) {
        return day.clock().minuteOf(Instant.parse(delivery.path("readyAt").asString()));
    }

    private void deliver(List<JsonNode> bags) {
        Carrier carrier = new Carrier(day, store.api());
        bags.forEach(carrier::pickUp);
        Place place = store.place();
        for (JsonNode bag : bags) {
            Place door = Place.of(bag.path("dropoff"));
            day.clock().pass(place.minutesTo(door, Mode.RIDING));
            place = door;
            carrier.report(bag.path("courierId").asString(), door, false);
            day.tryPost(store.api(), Carrier.pathOf(bag) + "/arrive-at-dropoff");
            day.clock().pass(Carrier.MINUTES_AT_DOOR);
            carrier.handOver(bag);
        }
        day.clock().pass(place.minutesTo(store.place(), Mode.RIDING));
    }
}
