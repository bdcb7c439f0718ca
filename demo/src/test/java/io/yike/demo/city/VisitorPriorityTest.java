package io.yike.demo.city;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.dispatch.model.CourierOfferJson;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VisitorPriorityTest {

    private final UUID visitor = UUID.randomUUID();
    private final CourierOfferJson offer = new CourierOfferJson()
            .orderId(UUID.randomUUID())
            .deliveryId(UUID.randomUUID())
            .pickup(new GeoPointJson(31.0, 121.0));
    private StubTown stub;
    private VisitorPriority priority;

    /// The visitor waits at the store, and has an offer of another order.
    @BeforeEach
    void start() throws IOException {
        stub = new StubTown();
        stub.respond("/v1/couriers/" + visitor, """
                {"onShift": true, "openDeliveries": 1, "position": {"point": {"lat": 31, "lng": 121}, "ageSeconds": 1}}
                """);
        priority = new VisitorPriority(stub.town);
        priority.courierIsVisitor(visitor);
    }

    @AfterEach
    void stop() {
        stub.close();
    }

    @Test
    void keepsOnlyTheirOwnOrderForAVisitorWithAnotherOffer() {
        stub.respond("/v1/courier-offers", "{\"items\": []}");
        assertThat(priority.isForVisitor(offer)).isFalse();

        priority.visitorsOrders().add(offer.getOrderId());

        assertThat(priority.isForVisitor(offer)).isTrue();
    }

    @Test
    void releasesTheirOwnOrderOnceItWasOfferedToThem() {
        stub.respond("/v1/courier-offers", "{\"items\": [{\"courierId\": \"%s\"}]}".formatted(visitor));
        priority.visitorsOrders().add(offer.getOrderId());

        assertThat(priority.isForVisitor(offer)).isFalse();
    }
}
