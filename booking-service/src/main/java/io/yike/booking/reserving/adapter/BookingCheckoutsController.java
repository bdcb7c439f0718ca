package io.yike.booking.reserving.adapter;

import io.yike.contracts.booking.api.BookingCheckoutsApi;
import io.yike.contracts.common.model.CheckoutJson;
import io.yike.contracts.common.model.CheckoutListJson;
import io.yike.contracts.common.model.CheckoutRequestJson;
import io.yike.payments.paidfirst.CheckoutEndpoints;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BookingCheckoutsController implements BookingCheckoutsApi {

    private final CheckoutEndpoints checkouts;
    private final BookingAccess access;

    BookingCheckoutsController(CheckoutEndpoints checkouts, BookingAccess access) {
        this.checkouts = checkouts;
        this.access = access;
    }

    @Override
    public ResponseEntity<CheckoutJson> createBookingCheckout(
            String idempotencyKey, UUID bookingId, CheckoutRequestJson request) {
        return checkouts.create(
                "createBookingCheckout",
                idempotencyKey,
                access.forOwnerOrAgent(bookingId).id(),
                request);
    }

    @Override
    public ResponseEntity<CheckoutListJson> listBookingCheckouts(UUID bookingId) {
        return ResponseEntity.ok(
                checkouts.list(access.forOwnerAgentOrOperator(bookingId).id()));
    }
}
