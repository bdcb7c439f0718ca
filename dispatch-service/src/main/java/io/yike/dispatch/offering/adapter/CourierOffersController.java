package io.yike.dispatch.offering.adapter;

import io.yike.contracts.dispatch.api.CourierOffersApi;
import io.yike.contracts.dispatch.model.CourierOfferDeclineJson;
import io.yike.contracts.dispatch.model.CourierOfferJson;
import io.yike.contracts.dispatch.model.CourierOfferPageJson;
import io.yike.contracts.dispatch.model.CourierOfferStateJson;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.RideDistances;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.wire.DeliveryWire;
import io.yike.dispatch.offering.AcceptOffer;
import io.yike.dispatch.offering.CourierOffers;
import io.yike.dispatch.offering.CourierOffers.Filter;
import io.yike.dispatch.offering.DeclineOffer;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.dispatch.offering.domain.CourierOffer.DeclineReason;
import io.yike.dispatch.offering.domain.CourierOffer.State;
import io.yike.dispatch.wire.Access;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CourierOffersController implements CourierOffersApi {

    private final CourierOffers offers;
    private final Couriers couriers;
    private final AcceptOffer acceptOffer;
    private final DeclineOffer declineOffer;
    private final Deliveries deliveries;
    private final RideDistances distances;
    private final CurrentCaller currentCaller;

    CourierOffersController(
            CourierOffers offers,
            Couriers couriers,
            AcceptOffer acceptOffer,
            DeclineOffer declineOffer,
            Deliveries deliveries,
            RideDistances distances,
            CurrentCaller currentCaller) {
        this.offers = offers;
        this.couriers = couriers;
        this.acceptOffer = acceptOffer;
        this.declineOffer = declineOffer;
        this.deliveries = deliveries;
        this.distances = distances;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<CourierOfferPageJson> listCourierOffers(
            @Nullable UUID courierId,
            @Nullable UUID deliveryId,
            @Nullable CourierOfferStateJson state,
            @Nullable String cursor,
            @Nullable Integer limit) {
        Caller caller = currentCaller.get();
        caller.require(Role.COURIER, Role.FLEET, Role.OPERATOR);
        Filter filter = new Filter(
                caller.has(Role.OPERATOR) ? null : Access.ids(caller, Role.COURIER),
                Access.ids(caller, Role.FLEET),
                courierId,
                deliveryId,
                state == null ? null : WireValues.constant(State.class, state.getValue()));
        Page<CourierOffer> page = Page.of(
                limit,
                size -> offers.list(filter, Page.after(cursor), size),
                offer -> new Cursor(offer.offeredAt(), offer.id()));
        return ResponseEntity.ok(new CourierOfferPageJson(toJson(page.items())).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<CourierOfferJson> getCourierOffer(UUID offerId) {
        return ResponseEntity.ok(toJson(own(offerId).offer()));
    }

    @Override
    public ResponseEntity<DeliveryJson> acceptCourierOffer(UUID offerId) {
        OwnOffer own = own(offerId);
        return switch (acceptOffer.accept(own.offer(), own.actor())) {
            case AcceptOffer.Acceptance.Accepted(var delivery) -> ResponseEntity.ok(DeliveryWire.of(delivery, true));
            case AcceptOffer.Acceptance.Closed(State state) -> throw closed(state);
        };
    }

    @Override
    public ResponseEntity<CourierOfferJson> declineCourierOffer(UUID offerId, CourierOfferDeclineJson request) {
        DeclineReason reason =
                WireValues.constant(DeclineReason.class, request.getReason().getValue());
        var offer = declineOffer.decline(own(offerId).offer(), reason);
        if (offer.state() != State.DECLINED || offer.reason() != reason) {
            throw closed(offer.state());
        }
        return ResponseEntity.ok(toJson(offer));
    }

    private CourierOfferJson toJson(CourierOffer offer) {
        return toJson(List.of(offer)).getFirst();
    }

    /// Converts a page of offers, and loads their deliveries with one query.
    private List<CourierOfferJson> toJson(List<CourierOffer> page) {
        Map<UUID, Delivery> found =
                deliveries.find(page.stream().map(CourierOffer::deliveryId).collect(Collectors.toSet()));
        return page.stream()
                .map(offer -> OfferWire.of(offer, Objects.requireNonNull(found.get(offer.deliveryId())), distances))
                .toList();
    }

    private record OwnOffer(CourierOffer offer, String actor) {}

    /// Returns the offer if the caller is its courier, the courier's fleet or an operator; otherwise responds with 404.
    private OwnOffer own(UUID offerId) {
        Caller caller = currentCaller.get();
        caller.require(Role.COURIER, Role.FLEET, Role.OPERATOR);
        return offers.find(offerId)
                .flatMap(offer -> couriers.findEmployment(offer.courierId())
                        .filter(courier -> Access.actsFor(caller, courier.courierId(), courier.fleetId()))
                        .map(courier ->
                                new OwnOffer(offer, Access.actor(caller, courier.courierId(), courier.fleetId()))))
                .orElseThrow(Access::notFound);
    }

    private static ProblemException closed(State state) {
        return new ProblemException(
                switch (state) {
                    case ACCEPTED -> Problem.conflict("offer_accepted", "The offer was accepted");
                    case DECLINED -> Problem.conflict("offer_declined", "The offer was declined");
                    case WITHDRAWN -> Problem.conflict("offer_withdrawn", "The offer was withdrawn");
                    case EXPIRED, OPEN -> Problem.conflict("offer_expired", "The offer has expired");
                });
    }
}
