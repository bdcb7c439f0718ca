package io.yike.order.links;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.dispatch.model.DeliveryPositionJson;
import io.yike.contracts.order.api.TrackingLinksApi;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.PaymentMethodJson;
import io.yike.contracts.order.model.TrackedOrderJson;
import io.yike.contracts.order.model.TrackingLookupJson;
import io.yike.contracts.order.model.UnreachableJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.courier.CourierPositions;
import io.yike.order.courier.RecipientCodes;
import io.yike.order.erasure.Erasures;
import io.yike.order.lockers.LockerDrop;
import io.yike.order.lockers.LockerDrops;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Collecting;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.ExpectedArrival;
import io.yike.order.ordering.domain.LockerCell;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.PickupPlaces;
import io.yike.order.ordering.wire.PickupPlaceWire;
import io.yike.order.pickup.PickupCode;
import io.yike.order.pickup.PickupCodes;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Window;
import io.yike.order.tracking.Timeline;
import io.yike.order.wire.Wire;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Shows an order to the holder of its tracking link. It never reads the order's contacts.
@RestController
class TrackingLookupController implements TrackingLinksApi {

    private static final Logger log = LoggerFactory.getLogger(TrackingLookupController.class);

    private final TrackingLinks links;
    private final Orders orders;
    private final Erasures erasures;
    private final Timeline timeline;
    private final PickupCodes pickupCodes;
    private final LockerDrops lockerDrops;
    private final RecipientCodes recipientCodes;
    private final CourierPositions positions;
    private final OrderSettings settings;

    TrackingLookupController(
            TrackingLinks links,
            Orders orders,
            Erasures erasures,
            Timeline timeline,
            PickupCodes pickupCodes,
            LockerDrops lockerDrops,
            RecipientCodes recipientCodes,
            CourierPositions positions,
            OrderSettings settings) {
        this.links = links;
        this.orders = orders;
        this.erasures = erasures;
        this.timeline = timeline;
        this.pickupCodes = pickupCodes;
        this.lockerDrops = lockerDrops;
        this.recipientCodes = recipientCodes;
        this.positions = positions;
        this.settings = settings;
    }

    @Override
    public ResponseEntity<TrackedOrderJson> findOrderByTrackingToken(TrackingLookupJson request) {
        Order order = links.verify(request.getToken())
                .flatMap(orders::find)
                .filter(found -> !links.hasExpired(found) && !isErased(found))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        TrackedOrderJson view = view(order);
        if (order.fulfilment() == Fulfilment.PICKUP) {
            addPickup(view, order);
        } else if (order.delivery() instanceof Delivery.Begun delivery && !delivery.isReplaced(delivery.id())) {
            addDelivery(view, order, delivery);
        }
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(view);
    }

    private boolean isErased(Order order) {
        UUID residentId = order.buyer().residentId();
        return residentId == null
                ? erasures.isErasedThroughLink(order.id())
                : !erasures.erasedAmong(Set.of(residentId)).isEmpty();
    }

    private static TrackedOrderJson view(Order order) {
        TrackedOrderJson view = new TrackedOrderJson(
                        OrderStateJson.fromValue(
                                WireValues.wireValue(order.state().status())),
                        FulfilmentJson.fromValue(WireValues.wireValue(order.fulfilment())),
                        WireValues.time(order.placement().placedAt()))
                .readyAt(WireValues.timeOrNull(order.state().findReadyAt().orElse(null)))
                .endedAt(WireValues.timeOrNull(order.state().findEndedAt().orElse(null)))
                .test(order.isTest() ? Boolean.TRUE : null);
        Window window = order.window();
        if (window != null) {
            view.window(new TimeWindowJson(WireValues.time(window.start()), WireValues.time(window.end())));
        }
        order.state()
                .findAcceptance()
                .ifPresent(acceptance -> view.number(acceptance.number())
                        .storeName(acceptance.storeName())
                        .storeSecondName(acceptance.storeSecondName())
                        .unattended(acceptance.unattended()));
        if (order.state() instanceof OrderState.UnderWay underWay) {
            Acceptance acceptance = underWay.acceptance();
            ExpectedArrival.of(order)
                    .ifPresent(arrival -> view.expectedAt(WireValues.time(arrival.at()))
                            .delayed(arrival.delayed() ? Boolean.TRUE : null));
            view.ageRestricted(acceptance.ageRestricted());
            if (order.payBy().isAtTheDoor() && order.total().isPositive()) {
                view.due(Wire.money(order.total()))
                        .dueBy(PaymentMethodJson.fromValue(WireValues.wireValue(order.payBy())));
            }
        }
        return view;
    }

    private void addPickup(TrackedOrderJson view, Order order) {
        if (!(order.state() instanceof OrderState.Ended)) {
            PickupPlaces.of(order).map(PickupPlaceWire::of).ifPresent(view::pickupPlace);
        }
        if (!(order.state() instanceof OrderState.UnderWay underWay)) {
            return;
        }
        pickupCodes.find(order.id()).map(PickupCode::digits).ifPresent(view::code);
        order.findCollectableAt()
                .map(ready -> WireValues.time(
                        Collecting.deadline(order, ready, settings.waits().pickup())))
                .ifPresent(view::collectBy);
        // A round may be handed out at another place than its store.
        if (order.agreement().roundId() == null) {
            view.storePoint(Wire.point(underWay.acceptance().storePoint()));
        }
    }

    private void addDelivery(TrackedOrderJson view, Order order, Delivery.Begun delivery) {
        Optional<LockerCell> cell = findCell(order);
        view.deliveryState(WireValues.wireValue(delivery.phase()))
                .handledBy(delivery.handledByTheStore() ? "store" : null)
                .lockerName(cell.map(LockerCell::facilityName).orElse(null))
                .lockerSecondName(cell.map(LockerCell::facilitySecondName).orElse(null))
                .pickedUpAt(WireValues.timeOrNull(
                        timeline.findLatest(order.id(), "delivery.picked_up").orElse(null)))
                .arrivedAt(WireValues.timeOrNull(delivery.atDropoffAt()));
        if (!(order.state() instanceof OrderState.UnderWay)) {
            return;
        }
        view.unreachable(UnreachableJson.fromValue(WireValues.wireValue(order.ifUnreachable())));

        try {
            if (cell.isEmpty()) {
                recipientCodes.find(order).ifPresent(view::code);
            }
            if (delivery.isInTransit()) {
                positions.find(order).ifPresent(location -> addCourier(view, location));
            }
        } catch (ServiceUnavailable unavailable) {
            log.warn("Tracking order {} without its code or position: {}", order.id(), unavailable.toString());
        }
    }

    private static void addCourier(TrackedOrderJson view, DeliveryPositionJson location) {
        view.unreachableFrom(location.getUnreachableFrom());
        var position = location.getPosition();
        if (position != null) {
            view.courierPoint(position.getPoint());
        }
    }

    private Optional<LockerCell> findCell(Order order) {
        Optional<LockerDrop> drop = order.placement().toLocker() ? lockerDrops.find(order.id()) : Optional.empty();
        return drop.map(LockerDrop::state).flatMap(state -> switch (state) {
            case LockerDrop.State.Held(LockerCell cell) -> Optional.of(cell);
            case LockerDrop.State.Stored(LockerCell cell) -> Optional.of(cell);
            case LockerDrop.State.Wanted _,
                    LockerDrop.State.Requested _,
                    LockerDrop.State.Choosing _,
                    LockerDrop.State.AtDoor _ -> Optional.empty();
        });
    }
}
