package io.yike.benchmarks.quiet;

import io.yike.benchmarks.quiet.People.Shift;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.SeededRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/// A courier, who announces the end of each shift. After missing an offer, the courier looks at the phone again 1 to 3
/// minutes later.
final class Courier implements Runnable {

    private static final double STEP_MINUTES = 0.15;

    private final Day day;
    private final ApiClient api;
    private final Carrier carrier;
    private final SeededRandom random;
    private final String id;
    private final String path;

    /// The minute at which the courier notices an offer, by its id.
    private final Map<String, Double> noticedAt = new HashMap<>();

    private final AtomicInteger offers = new AtomicInteger();
    private final AtomicInteger missed = new AtomicInteger();
    private Place place = Place.CENTRE;
    private Place target = Place.CENTRE;
    private double readsListAt;
    private double leavesStopAt;

    Courier(Day day, District.Rider rider) {
        this.day = day;
        this.api = rider.api();
        this.id = rider.id();
        this.carrier = new Carrier(day, api);
        this.random = day.random("courier");
        this.path = "/v1/couriers/" + id;
    }

    static String summary(List<Courier> couriers) {
        return "Couriers got %s offers and missed %s."
                .formatted(
                        couriers.stream().mapToInt(each -> each.offers.get()).sum(),
                        couriers.stream().mapToInt(each -> each.missed.get()).sum());
    }

    @Override
    public void run() {
        for (Shift shift : day.people().shifts()) {
            day.clock().passUntil(shift.from());
            day.tryPost(api, path + "/shift/start?until=" + day.clock().instantOf(shift.until()));
            day.note("the courier starts a shift");
            work(shift);
            day.note("the courier ends the shift");
        }
    }

    private void work(Shift shift) {
        double movedAt = day.clock().now();
        while (true) {
            double now = day.clock().now();
            place = place.towards(target, now - movedAt);
            movedAt = now;
            JsonNode task = carrier.report(id, place, true);
            String kind = task.path("kind").asString();
            if (kind.equals("offer")) {
                answer(task.path("offer").path("offerId").asString(), now);
            } else if (!kind.equals("none")) {
                deliver(kind, task.path("delivery"), now);
            } else if (now < shift.until()) {
                takeFromList(now);
            } else if (day.tryPost(api, path + "/shift/end")) {
                return;
            }
            day.clock().passUntil(now + STEP_MINUTES);
        }
    }

    private void answer(String offerId, double now) {
        if (noticedAt.computeIfAbsent(offerId, _ -> drawNoticeTime(now)) <= now
                && day.tryPost(api, "/v1/courier-offers/" + offerId + "/accept")) {
            day.note("the courier accepts an offer");
        }
    }

    private double drawNoticeTime(double now) {
        offers.incrementAndGet();
        if (!random.chance(day.people().missedShare())) {
            return now;
        }
        missed.incrementAndGet();
        day.note("the courier misses an offer");
        readsListAt = now + random.between(1.0, 3.0);
        return readsListAt;
    }

    private void takeFromList(double now) {
        if (now < readsListAt) {
            return;
        }
        readsListAt = now + 1;
        JsonNode open = day.get(api, path + "/open-deliveries").path("items");
        if (!open.isEmpty()) {
            String deliveryId = open.path(0).path("deliveryId").asString();
            if (day.tryPost(api, path + "/open-deliveries/" + deliveryId + "/take")) {
                day.note("the courier takes a delivery from the list");
            }
        }
    }

    private void deliver(String kind, JsonNode delivery, double now) {
        if (now < leavesStopAt) {
            return;
        }
        switch (kind) {
            case "go_to_pickup" -> ride(delivery, "pickup", now + Carrier.MINUTES_AT_STORE);
            case "go_to_dropoff" -> ride(delivery, "dropoff", now + Carrier.MINUTES_AT_DOOR);
            case "pick_up" -> {
                if (delivery.path("ready").asBoolean(false)) {
                    carrier.pickUp(delivery);
                }
            }
            case "hand_over" -> carrier.handOver(delivery);
            default -> throw new IllegalStateException("the courier got the unexpected task " + kind);
        }
    }

    private void ride(JsonNode delivery, String stop, double leavesAt) {
        target = Place.of(delivery.path(stop));
        if (place.equals(target) && day.tryPost(api, Carrier.pathOf(delivery) + "/arrive-at-" + stop)) {
            leavesStopAt = leavesAt;
            if (stop.equals("dropoff")) {
                day.arrivals()
                        .put(delivery.path("orderId").asString(), day.clock().now());
            }
        }
    }
}
