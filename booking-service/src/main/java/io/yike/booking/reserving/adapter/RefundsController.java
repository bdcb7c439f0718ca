package io.yike.booking.reserving.adapter;

import io.yike.booking.BookingSettings;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.payments.RefundParts;
import io.yike.booking.reserving.BookingNotices;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.refunds.PlanRefund;
import io.yike.booking.reserving.refunds.RefundBooking;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.BookingRefundsApi;
import io.yike.contracts.booking.model.BookingRefundJson;
import io.yike.contracts.booking.model.BookingRefundRequestJson;
import io.yike.contracts.common.model.AdjustmentJson;
import io.yike.contracts.common.model.AdjustmentListJson;
import io.yike.contracts.common.model.NewAdjustmentJson;
import io.yike.contracts.common.model.RefundPreviewJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.payments.Money;
import io.yike.payments.ledger.AdjustmentEndpoints;
import io.yike.payments.refund.RefundChoice;
import io.yike.payments.refund.RefundProblems;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// HTTP endpoints for refunds, waivers and adjustments.
@RestController
class RefundsController implements BookingRefundsApi {

    private final RefundBooking refundBooking;
    private final PlanRefund planRefund;
    private final AdjustmentEndpoints adjustments;
    private final Bookings bookings;
    private final BookingNotices notices;
    private final Facilities facilities;
    private final BookingAccess access;
    private final BookingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    RefundsController(
            RefundBooking refundBooking,
            PlanRefund planRefund,
            AdjustmentEndpoints adjustments,
            Bookings bookings,
            BookingNotices notices,
            Facilities facilities,
            BookingAccess access,
            BookingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.refundBooking = refundBooking;
        this.planRefund = planRefund;
        this.adjustments = adjustments;
        this.bookings = bookings;
        this.notices = notices;
        this.facilities = facilities;
        this.access = access;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<BookingRefundJson> refundBooking(
            String idempotencyKey, UUID bookingId, BookingRefundRequestJson request) {
        access.forStaff(bookingId);
        return idempotency.once(
                "refundBooking",
                idempotencyKey,
                List.of(bookingId, request),
                BookingRefundJson.class,
                () -> switch (refundBooking.refund(bookingId, read(request))) {
                    case RefundBooking.Answer.Refunded(var refund) ->
                        ResponseEntity.status(HttpStatus.CREATED).body(BookingWire.wire(refund, true));
                    case RefundBooking.Answer.Denied(var why) -> throw RefundProblems.of(why);
                });
    }

    @Override
    public ResponseEntity<RefundPreviewJson> previewBookingRefund(UUID bookingId, BookingRefundRequestJson request) {
        access.forStaff(bookingId);
        return switch (planRefund.preview(bookingId, read(request))) {
            case PlanRefund.Plan plan -> ResponseEntity.ok(plan.preview().view());
            case PlanRefund.Denied(var why) -> throw RefundProblems.of(why);
        };
    }

    private PlanRefund.Request read(BookingRefundRequestJson request) {
        Caller caller = currentCaller.get();
        var amount = request.getAmount();
        return new PlanRefund.Request(
                Stream.ofNullable(request.getItems())
                        .flatMap(List::stream)
                        .map(item -> new RefundChoice.Ticked(item.getItemId(), item.getQuantity()))
                        .toList(),
                amount == null ? null : new Money(amount.getAmount(), amount.getCurrency()),
                request.getReason().getValue(),
                request.getBearer(),
                caller.has(Role.OPERATOR),
                caller.subject());
    }

    @Override
    public ResponseEntity<AdjustmentJson> adjustBooking(
            String idempotencyKey, UUID bookingId, NewAdjustmentJson request) {
        return adjustments.post(
                "adjustBooking", idempotencyKey, bookingId, request, () -> subject(bookings.findLocked(bookingId)));
    }

    @Override
    public ResponseEntity<AdjustmentListJson> listBookingAdjustments(UUID bookingId) {
        return adjustments.list(bookingId, () -> subject(bookings.find(bookingId)));
    }

    private AdjustmentEndpoints.Subject subject(Optional<Booking> found) {
        Booking booking = found.orElseThrow(Refusals::notFound);
        return new AdjustmentEndpoints.Subject(
                Stream.of(RefundParts.Bearer.values())
                        .map(party -> PlanRefund.account(booking, party))
                        .toList(),
                settings.currency(),
                facilities.find(booking.facilityId()).orElseThrow().zone(),
                journal -> notices.publishAdjusted(booking, journal));
    }
}
