package io.yike.order.sandbox;

import static io.yike.order.wire.EventValues.as;
import static io.yike.order.wire.EventValues.money;
import static io.yike.order.wire.EventValues.point;

import io.yike.contracts.event.Candidate;
import io.yike.contracts.event.Collection;
import io.yike.contracts.event.DeliveryAssigned;
import io.yike.contracts.event.DeliveryAtDropoff;
import io.yike.contracts.event.DeliveryAtPickup;
import io.yike.contracts.event.DeliveryCourierWanted;
import io.yike.contracts.event.DeliveryCreated;
import io.yike.contracts.event.DeliveryDelivered;
import io.yike.contracts.event.DeliveryNoCourier;
import io.yike.contracts.event.DeliveryPickedUp;
import io.yike.contracts.event.DeliveryReturned;
import io.yike.contracts.event.DeliveryReturning;
import io.yike.contracts.event.Fault;
import io.yike.contracts.event.StoreLine;
import io.yike.contracts.event.StoreOfferAccepted;
import io.yike.contracts.event.StoreOfferDeclined;
import io.yike.contracts.event.StoreOfferExpired;
import io.yike.contracts.event.StoreOfferMade;
import io.yike.contracts.event.StoreOrderReady;
import io.yike.contracts.event.StoreRoutingFailed;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.IfUnreachable;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Offer;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.TestRun.Scenario;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Substitution;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;

/// Chooses the next action of a test order's store, courier or buyer. The action follows from the order's state, so the
/// simulator stores nothing.
final class SandboxSimulator {

    private static final String STORES = "/store-service";
    private static final String DISPATCH = "/dispatch-service";
    private static final String UNREACHABLE = "recipient_unreachable";

    private static final List<UUID> SHOPS = List.of(
            UUID.fromString("5a9d0000-0000-4000-8000-000000000001"),
            UUID.fromString("5a9d0000-0000-4000-8000-000000000002"));
    private static final UUID COURIER = UUID.fromString("5a9d0000-0000-4000-8000-0000000000c1");

    private static final Duration OFFER_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PACKING_TIME = Duration.ofMinutes(5);
    private static final Duration DELIVERY_TIME = Duration.ofMinutes(15);
    private static final int METRES = 400;
    /// The store's distance from the destination, in degrees of latitude.
    private static final double LATITUDE_OFFSET = 0.0036;

    private final Order order;
    private final Scenario scenario;
    private final Instant now;
    private final Supplier<UUID> ids;

    SandboxSimulator(Order order, Instant now, Supplier<UUID> ids) {
        this.order = order;
        this.scenario = Objects.requireNonNull(order.agreement().testRun(), "a test order")
                .course();
        this.now = now;
        this.ids = ids;
    }

    /// An action of a simulated party.
    sealed interface Action {

        /// The store or the courier causes these events.
        record Publish(List<SimulatedEvent> events) implements Action {}

        /// The buyer collects the order.
        record Collect(UUID storeId) implements Action {}

        /// The buyer never collects the order.
        record NeverCollect() implements Action {}

        /// Nothing happens, because the order has ended or is not paid yet.
        record Idle() implements Action {}
    }

    /// A simulated event of another service.
    ///
    /// @param sequence the event's position within its subject
    record SimulatedEvent(String source, String type, UUID subject, long sequence, Object data) {}

    Action next() {
        return switch (order.state()) {
            case OrderState.Authorised _ ->
                scenario == Scenario.NO_STORE ? noStore() : new Action.Publish(List.of(offer(1)));
            case OrderState.Offered offered -> respond(offered.offer());
            case OrderState.Accepted accepted ->
                isDelivery() && scenario != Scenario.NO_COURIER && order.delivery() instanceof Delivery.NotBegun
                        ? new Action.Publish(assigned())
                        : ready(accepted.acceptance().storeId());
            case OrderState.Ready ready ->
                isDelivery() ? deliver() : collect(ready.acceptance().storeId());
            case OrderState.Placed _, OrderState.Taken _, OrderState.Ended _ -> new Action.Idle();
        };
    }

    private boolean isDelivery() {
        return order.fulfilment() == Fulfilment.DELIVERY;
    }

    private Action noStore() {
        return stores(StoreRoutingFailed.TYPE, 1, new StoreRoutingFailed(order.id(), "no_store", List.of()));
    }

    private SimulatedEvent offer(int attempt) {
        UUID shop = Objects.requireNonNullElse(order.agreement().onlyStoreId(), SHOPS.get(attempt - 1));
        String name = name(attempt);
        return store(
                StoreOfferMade.TYPE,
                attempt * 2L - 1,
                new StoreOfferMade(
                        order.id(),
                        ids.get(),
                        shop,
                        name,
                        attempt,
                        now,
                        now.plus(OFFER_TIMEOUT),
                        now.plus(DELIVERY_TIME),
                        List.of(new Candidate(
                                shop, name, METRES, PACKING_TIME.toSeconds(), Candidate.Verdict.OFFERED))));
    }

    /// Returns the event after a failed first offer: a second offer, or failed routing if the order names its
    /// store.
    private SimulatedEvent afterFirstOffer() {
        return order.agreement().onlyStoreId() == null
                ? offer(2)
                : store(StoreRoutingFailed.TYPE, 3, new StoreRoutingFailed(order.id(), "stores_declined", List.of()));
    }

    private static String name(int attempt) {
        return "Test shop " + attempt;
    }

    /// Responds to an offer. In some scenarios, the first store declines or times out.
    private Action respond(Offer offer) {
        long sequence = offer.attempt() * 2L;
        if (offer.attempt() == 1 && scenario == Scenario.STORE_DECLINES) {
            return new Action.Publish(List.of(
                    store(
                            StoreOfferDeclined.TYPE,
                            sequence,
                            new StoreOfferDeclined(
                                    order.id(), offer.id(), offer.storeId(), "store_too_busy", Fault.STORE)),
                    afterFirstOffer()));
        }
        if (offer.attempt() == 1 && scenario == Scenario.STORE_SILENT) {
            return new Action.Publish(List.of(
                    store(
                            StoreOfferExpired.TYPE,
                            sequence,
                            new StoreOfferExpired(order.id(), offer.id(), offer.storeId())),
                    afterFirstOffer()));
        }
        List<StoreLine> bag = bag();
        return stores(
                StoreOfferAccepted.TYPE,
                sequence,
                new StoreOfferAccepted(
                        order.id(),
                        offer.id(),
                        offer.storeId(),
                        name(offer.attempt()),
                        point(storeLocation()),
                        bag,
                        money(bag.stream()
                                .map(line -> price(order.item(line.line())).times(line.quantity()))
                                .reduce(Money.zero(order.total().currency()), Money::plus)),
                        now.plus(PACKING_TIME),
                        offer.promiseAt(),
                        false,
                        now));
    }

    /// Returns the simulated store's location, which is close to the destination.
    private Coordinate storeLocation() {
        Coordinate door =
                Objects.requireNonNull(order.placement().destination(), "a routed order must have a destination");
        double north = door.latitude() > 0 ? door.latitude() - LATITUDE_OFFSET : door.latitude() + LATITUDE_OFFSET;
        return new Coordinate(north, door.longitude());
    }

    private List<StoreLine> bag() {
        List<StoreLine> bag = new ArrayList<>();
        boolean hasShortageLeft = scenario == Scenario.ACCEPTED_IN_PART;
        for (Line line : order.lines()) {
            int orderedQuantity = line.item().quantity();
            boolean isShort = hasShortageLeft
                    && line.item().substitution() == Substitution.ALLOWED
                    && (orderedQuantity > 1 || order.lines().size() > 1);
            int supplied = isShort ? orderedQuantity - 1 : orderedQuantity;
            StoreLine.Outcome outcome = isShort
                    ? supplied == 0 ? StoreLine.Outcome.DROPPED : StoreLine.Outcome.REDUCED
                    : StoreLine.Outcome.AS_ORDERED;
            bag.add(new StoreLine(line.number(), line.item().sku(), supplied, outcome, money(price(line.item())))
                    .weightGrams(supplied == 0 ? null : line.item().weightGrams()));
            hasShortageLeft &= !isShort;
        }
        return bag;
    }

    /// Returns the highest price that the order permits, so that the store is never skipped for its price.
    private static Money price(BasketLine item) {
        Money priceLimit = item.storePriceAtMost();
        return priceLimit == null ? item.unitPrice() : priceLimit;
    }

    private Action ready(UUID storeId) {
        // The sequence follows that of the last possible offer and its response.
        return stores(StoreOrderReady.TYPE, SHOPS.size() * 2L + 1, new StoreOrderReady(order.id(), storeId, now));
    }

    private Action collect(UUID storeId) {
        return scenario == Scenario.RECIPIENT_UNREACHABLE ? new Action.NeverCollect() : new Action.Collect(storeId);
    }

    /// Returns an id that starts like the test courier's. dispatch-service has no test deliveries, and recognises them
    /// by this prefix when their recipient code is requested.
    private UUID newDeliveryId() {
        return UUID.fromString("5a9d0000" + ids.get().toString().substring(8));
    }

    private List<SimulatedEvent> assigned() {
        UUID delivery = newDeliveryId();
        return List.of(
                courier(DeliveryCreated.TYPE, delivery, 1, new DeliveryCreated(delivery, order.id(), now)),
                courier(
                        DeliveryAssigned.TYPE,
                        delivery,
                        2,
                        new DeliveryAssigned(
                                delivery,
                                order.id(),
                                now,
                                COURIER,
                                now.plus(PACKING_TIME),
                                now.plus(DELIVERY_TIME),
                                1)));
    }

    private Action deliver() {
        if (!(order.delivery() instanceof Delivery.Begun begun)) {
            return scenario == Scenario.NO_COURIER ? courierWanted() : new Action.Publish(assigned());
        }
        UUID delivery = begun.id();
        UUID id = order.id();
        return switch (begun.phase()) {
            case PENDING -> step(DeliveryNoCourier.TYPE, begun, new DeliveryNoCourier(delivery, id, now));
            case ASSIGNED -> step(DeliveryAtPickup.TYPE, begun, new DeliveryAtPickup(delivery, id, now, COURIER));
            case AT_PICKUP -> step(DeliveryPickedUp.TYPE, begun, new DeliveryPickedUp(delivery, id, now, COURIER));
            case PICKED_UP -> step(DeliveryAtDropoff.TYPE, begun, new DeliveryAtDropoff(delivery, id, now, COURIER));
            case AT_DROPOFF ->
                scenario == Scenario.RECIPIENT_UNREACHABLE && order.placement().unreachable() == IfUnreachable.RETURN
                        ? step(
                                DeliveryReturning.TYPE,
                                begun,
                                new DeliveryReturning(delivery, id, now, UNREACHABLE, Fault.RESIDENT))
                        : step(DeliveryDelivered.TYPE, begun, delivered(delivery));
            case RETURNING ->
                step(
                        DeliveryReturned.TYPE,
                        begun,
                        new DeliveryReturned(delivery, id, now, UNREACHABLE, Fault.RESIDENT));
            case DELIVERED, RETURNED, CANCELLED -> new Action.Idle();
        };
    }

    private Action courierWanted() {
        UUID delivery = newDeliveryId();
        return new Action.Publish(List.of(
                courier(DeliveryCreated.TYPE, delivery, 1, new DeliveryCreated(delivery, order.id(), now)),
                courier(
                        DeliveryCourierWanted.TYPE,
                        delivery,
                        2,
                        new DeliveryCourierWanted(delivery, order.id(), now))));
    }

    private DeliveryDelivered delivered(UUID delivery) {
        DeliveryDelivered.Proof proof = scenario == Scenario.RECIPIENT_UNREACHABLE
                ? DeliveryDelivered.Proof.LEFT_AT_DOOR
                : DeliveryDelivered.Proof.RECIPIENT_CODE;
        DeliveryDelivered handedOver = new DeliveryDelivered(delivery, order.id(), now, COURIER, proof);
        return order.payBy().isAtTheDoor()
                ? handedOver.collected(new Collection(as(Collection.Method.class, order.payBy()), money(order.total())))
                : handedOver;
    }

    private Action stores(String type, long sequence, Object data) {
        return new Action.Publish(List.of(store(type, sequence, data)));
    }

    private SimulatedEvent store(String type, long sequence, Object data) {
        return new SimulatedEvent(STORES, type, order.id(), sequence, data);
    }

    private static Action step(String type, Delivery.Begun begun, Object data) {
        return new Action.Publish(List.of(courier(type, begun.id(), begun.sequence() + 1, data)));
    }

    private static SimulatedEvent courier(String type, UUID delivery, long sequence, Object data) {
        return new SimulatedEvent(DISPATCH, type, delivery, sequence, data);
    }
}
