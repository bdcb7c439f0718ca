package io.yike.demo.city;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.yike.demo.city.district.Rider;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The courier gets an offer during a ride to a store. The shift ends with the poll after that ride.
@Timeout(30)
class CourierShiftTest {

    private final UUID orderId = UUID.randomUUID();
    private final List<String> answers = new CopyOnWriteArrayList<>();
    private StubTown stub;
    private VisitorPriority priority;
    private CourierShift shift;
    private volatile boolean isTakenOverOnTheWay;

    @BeforeEach
    void start() throws IOException {
        stub = new StubTown();
        var known = stub.town.district().riders().getFirst();
        var rider = new Rider("", known.name(), known.phone(), known.fleet(), known.home(), Duration.ZERO, 0, 0);
        var courierId = UUID.randomUUID();
        var town = stub.town.with(courierId, rider, stub.town.operator());
        // A stretch of 2 s at 5.5 m/s covers nearly all of the ride, so the courier sees the offer once.
        var store = town.district().riders().getLast().home();
        double metres = town.district().streets().between(rider.home(), store).metres();
        town.pace().setSpeedUp(metres / 11 / 1.01);
        priority = new VisitorPriority(town);
        var recipients = new Recipients(town, () -> fail("No order goes to a locker"));
        shift = new CourierShift(town, courierId, rider, recipients, priority, () -> {});

        var offerId = UUID.randomUUID();
        var polls = new AtomicInteger();
        var courier = "/v1/couriers/" + courierId;
        stub.respond("/v1/deliveries", "{}");
        stub.respond(courier + "/shift/start", "{}");
        stub.respond(courier + "/next-task", () -> {
            if (polls.getAndIncrement() > 0) {
                town.waits().cancel();
                return "{\"kind\": \"none\"}";
            }
            return """
                    {"kind": "go_to_pickup", "delivery": {"deliveryId": "%s", "pickup": {"lat": %s, "lng": %s}}}
                    """.formatted(UUID.randomUUID(), store.latitude(), store.longitude());
        });
        stub.respond(courier + "/positions", () -> {
            if (isTakenOverOnTheWay && polls.get() > 0) {
                shift.leaveToVisitor();
            }
            return """
                    {"nextTask": {"kind": "offer", "offer": {"offerId": "%s", "orderId": "%s"}}}
                    """.formatted(offerId, orderId);
        });
        for (var answer : List.of("accept", "decline")) {
            stub.respond("/v1/courier-offers/" + offerId + "/" + answer, () -> {
                answers.add(answer);
                return "{}";
            });
        }
    }

    @AfterEach
    void stop() {
        stub.close();
    }

    @Test
    void acceptsAnOfferOnTheWay() {
        shift.run();

        assertThat(answers).containsExactly("accept");
    }

    @Test
    void declinesItAfterAVisitorHasTakenOver() {
        isTakenOverOnTheWay = true;

        shift.run();

        assertThat(answers).containsExactly("decline");
    }

    @Test
    void leavesTheVisitorsOwnOrderUnanswered() {
        isTakenOverOnTheWay = true;
        priority.visitorsOrders().add(orderId);

        shift.run();

        assertThat(answers).isEmpty();
    }
}
