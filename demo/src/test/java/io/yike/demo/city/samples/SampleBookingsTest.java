package io.yike.demo.city.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.BookingStateJson;
import io.yike.demo.city.StubTown;
import io.yike.demo.city.StubTown.Response;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// `BookingJourneyIT` of booking-service checks that a repeated return is refused with `booking_ended`.
class SampleBookingsTest {

    private static final UUID ID = new UUID(0, 1);
    private static final String PATH = "/v1/bookings/" + ID;
    private static final Response ENDED = new Response(409, "{\"code\": \"booking_ended\"}");

    private final BookingJson inUse =
            new BookingJson().bookingId(ID).lines(List.of()).state(BookingStateJson.IN_USE);

    @Test
    void acceptsAReturnWhoseResponseTheBusyGatewayLost() throws IOException {
        try (var stub = new StubTown()) {
            var requests = new AtomicInteger();
            stub.respondWith(
                    PATH + "/take-back", () -> requests.incrementAndGet() == 1 ? new Response(504, "{}") : ENDED);
            stub.respond(PATH, "{\"state\": \"completed\"}");

            SampleBookings.takeBack(stub.town.operator(), inUse);

            assertThat(requests).hasValue(2);
        }
    }

    @Test
    void reportsABookingThatHasEndedWithoutAReturn() throws IOException {
        try (var stub = new StubTown()) {
            stub.respondWith(PATH + "/take-back", () -> ENDED);
            stub.respond(PATH, "{\"state\": \"cancelled\"}");

            assertThatThrownBy(() -> SampleBookings.takeBack(stub.town.operator(), inUse))
                    .hasMessageStartingWith("409 booking_ended");
        }
    }
}
