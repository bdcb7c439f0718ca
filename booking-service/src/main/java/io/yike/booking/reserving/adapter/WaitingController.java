package io.yike.booking.reserving.adapter;

import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.reserving.ManageWaitingList;
import io.yike.booking.reserving.ManageWaitingList.JoinResult;
import io.yike.booking.reserving.WaitingLists;
import io.yike.booking.reserving.domain.WaitingListEntry;
import io.yike.booking.reserving.domain.WaitingState;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.WaitingApi;
import io.yike.contracts.booking.model.NewWaitingJson;
import io.yike.contracts.booking.model.WaitingJson;
import io.yike.contracts.booking.model.WaitingPageJson;
import io.yike.contracts.booking.model.WaitingStateJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class WaitingController implements WaitingApi {

    private final ManageWaitingList manageWaitingList;
    private final WaitingLists lists;
    private final Facilities facilities;
    private final Resources resources;
    private final Mandates mandates;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    WaitingController(
            ManageWaitingList manageWaitingList,
            WaitingLists lists,
            Facilities facilities,
            Resources resources,
            Mandates mandates,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.manageWaitingList = manageWaitingList;
        this.lists = lists;
        this.facilities = facilities;
        this.resources = resources;
        this.mandates = mandates;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<WaitingJson> joinWaitingList(String idempotencyKey, NewWaitingJson request) {
        UUID resident = resident(request.getResidentId());
        return idempotency.once("joinWaitingList", idempotencyKey, request, WaitingJson.class, () -> {
            Resource resource = resources
                    .find(request.getResourceId())
                    .orElseThrow(() -> Refusals.unprocessable(
                            "resource_unknown", "The resource does not exist here", "resourceId"));
            if (resource.isVisit()) {
                throw Refusals.visitNotPossible("resourceId");
            }
            Span span = Span.find(
                            WireValues.instant("start", request.getStart()),
                            WireValues.instant("end", request.getEnd()))
                    .orElseThrow(() ->
                            Refusals.unprocessable("end_before_start", "The time range ends before it starts", "end"));
            return switch (manageWaitingList.join(
                    facilities.find(resource.facilityId()).orElseThrow(),
                    resource,
                    resident,
                    new ManageWaitingList.Wish(
                            span,
                            Objects.requireNonNullElse(request.getQuantity(), 1),
                            Objects.requireNonNullElse(request.getPeople(), 1),
                            request.getResidentName(),
                            request.getSign()))) {
                case JoinResult.Joined(var waiting) ->
                    ResponseEntity.created(URI.create("/v1/waiting-list/" + waiting.id()))
                            .body(wire(waiting, lists.positions(List.of(waiting))));
                case JoinResult.AlreadyWaiting() ->
                    throw Refusals.conflict(
                            "waiting_already", "The resident is already on the waiting list", "resourceId");
                case JoinResult.NotBookable(var why) -> throw BookingProblems.refused(why, "");
                case JoinResult.BadTime(var why) -> throw BookingProblems.refused(why);
            };
        });
    }

    @Override
    public ResponseEntity<WaitingPageJson> listWaiting(
            @Nullable UUID residentId, @Nullable String cursor, Integer limit) {
        UUID resident = resident(residentId);
        var page = Page.of(
                limit,
                fetchLimit -> lists.list(resident, Page.after(cursor), fetchLimit),
                waiting -> new Cursor(waiting.createdAt(), waiting.id()));
        Map<UUID, Integer> positions = lists.positions(page.items());
        return ResponseEntity.ok(
                new WaitingPageJson(page.map(waiting -> wire(waiting, positions))).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<WaitingJson> leaveWaitingList(UUID waitingId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        var waiting = lists.find(waitingId)
                .filter(it -> mandates.actingFor(it.residentId(), caller).is(Role.RESIDENT, it.residentId()))
                .orElseThrow(Refusals::notFound);
        return ResponseEntity.ok(wire(
                manageWaitingList
                        .leave(waiting.id())
                        .orElseThrow(() -> Refusals.conflict("not_waiting", "The entry is no longer waiting")),
                Map.of()));
    }

    private UUID resident(@Nullable UUID requestedResidentId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT);
        return requestedResidentId == null
                ? Refusals.onlyResident(caller)
                : Refusals.resident(mandates.actingFor(requestedResidentId, caller), requestedResidentId);
    }

    private static WaitingJson wire(WaitingListEntry waiting, Map<UUID, Integer> positions) {
        return new WaitingJson(
                        waiting.id(),
                        waiting.resourceId(),
                        waiting.residentId(),
                        WireValues.time(waiting.span().start()),
                        WireValues.time(waiting.span().end()),
                        waiting.quantity(),
                        WaitingStateJson.fromValue(waiting.state().wireValue()),
                        WireValues.time(waiting.createdAt()))
                .position(positions.get(waiting.id()))
                .sign(waiting.sign())
                .bookingId(bookingId(waiting.state()));
    }

    private static @Nullable UUID bookingId(WaitingState state) {
        return switch (state) {
            case WaitingState.Offered(UUID bookingId) -> bookingId;
            case WaitingState.Accepted(UUID bookingId) -> bookingId;
            case WaitingState.OfferExpired(UUID bookingId) -> bookingId;
            case WaitingState.Waiting _, WaitingState.Left _, WaitingState.Passed _ -> null;
        };
    }
}
