package io.yike.booking.reserving.adapter;

import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.reserving.SendSubstitute;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.SubstitutesApi;
import io.yike.contracts.booking.model.FreeSubstitutesJson;
import io.yike.contracts.booking.model.NewSubstitutionJson;
import io.yike.contracts.booking.model.SubstitutedDateJson;
import io.yike.contracts.booking.model.SubstitutedDatesJson;
import io.yike.kit.wire.WireValues;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// HTTP endpoints with which the office sends a colleague to a visit.
@RestController
class SubstitutesController implements SubstitutesApi {

    private final SendSubstitute sendSubstitute;
    private final Resources resources;
    private final BookingAccess access;

    SubstitutesController(SendSubstitute sendSubstitute, Resources resources, BookingAccess access) {
        this.sendSubstitute = sendSubstitute;
        this.resources = resources;
        this.access = access;
    }

    @Override
    public ResponseEntity<FreeSubstitutesJson> listFreeSubstitutes(UUID bookingId) {
        return ResponseEntity.ok(new FreeSubstitutesJson(sendSubstitute.findFree(visit(bookingId)).stream()
                .map(Resource::id)
                .toList()));
    }

    @Override
    public ResponseEntity<SubstitutedDatesJson> sendSubstitute(UUID bookingId, NewSubstitutionJson request) {
        Booking visit = visit(bookingId);
        Resource substitute = resources
                .find(request.getResourceId())
                .filter(service -> service.isVisit() && service.facilityId().equals(visit.facilityId()))
                .orElseThrow(() -> BookingProblems.refused(BookingRefusal.LineRefusal.RESOURCE_UNKNOWN, ""));
        boolean isForRestOfSeries = Boolean.TRUE.equals(request.getRestOfSeries());
        List<SendSubstitute.TriedDate> dates = sendSubstitute.send(visit, substitute.id(), isForRestOfSeries);
        BookingRefusal refusal = dates.getFirst().refusal();
        if (refusal != null && dates.stream().allMatch(date -> date.refusal() != null)) {
            throw refusal instanceof BookingRefusal.BadLine(var why, int _)
                    ? BookingProblems.refused(why, "")
                    : BookingProblems.refused(refusal);
        }
        return ResponseEntity.ok(new SubstitutedDatesJson(dates.stream()
                .map(date -> new SubstitutedDateJson(
                                date.booking().id(),
                                WireValues.time(date.booking().span().start()))
                        .refused(BookingProblems.code(date.refusal())))
                .toList()));
    }

    private Booking visit(UUID bookingId) {
        return Optional.of(access.forKeeper(bookingId)).filter(Booking::isVisit).orElseThrow(Refusals::notFound);
    }
}
