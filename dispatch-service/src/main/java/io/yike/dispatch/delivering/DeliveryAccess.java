package io.yike.dispatch.delivering;

import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.couriers.Couriers.Employment;
import io.yike.dispatch.delivering.Deliveries.Owners;
import io.yike.dispatch.delivering.domain.CourierAssignment;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.wire.Access;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Decides which deliveries the caller may see and act on.
@Component
public class DeliveryAccess {

    private static final Role[] READER_ROLES = {
        Role.COURIER, Role.FLEET, Role.STORE, Role.PLATFORM, Role.RESIDENT, Role.OPERATOR, Role.SERVICE
    };

    private final Deliveries deliveries;
    private final Couriers couriers;
    private final CurrentCaller currentCaller;
    private final StoreChains storeChains;

    DeliveryAccess(Deliveries deliveries, Couriers couriers, CurrentCaller currentCaller, StoreChains storeChains) {
        this.storeChains = storeChains;
        this.deliveries = deliveries;
        this.couriers = couriers;
        this.currentCaller = currentCaller;
    }

    /// Returns the parties whose deliveries the caller may see; null for all.
    public @Nullable Owners owners() {
        Caller caller = caller();
        caller.require(READER_ROLES);
        if (caller.has(Role.OPERATOR) || caller.has(Role.SERVICE)) {
            return null;
        }
        return new Owners(
                Access.ids(caller, Role.COURIER),
                Access.ids(caller, Role.FLEET),
                Access.ids(caller, Role.STORE),
                Access.ids(caller, Role.PLATFORM),
                Access.ids(caller, Role.RESIDENT));
    }

    /// Returns the delivery if the caller may see it; otherwise responds with 404.
    public Delivery visible(UUID deliveryId) {
        Caller caller = caller();
        caller.require(READER_ROLES);
        return deliveries
                .find(deliveryId)
                .filter(delivery -> caller.has(Role.SERVICE)
                        || isCarrier(caller, delivery)
                        || isStore(caller, delivery)
                        || isBuyer(caller, delivery))
                .orElseThrow(Access::notFound);
    }

    /// The deliveries, by id, of which the caller may see a detail.
    ///
    /// @param dropoff every party of a delivery may see the destination, but the store only while it is the carrier
    /// @param courierName only the store and operators may see it; the buyer gets it from order-service
    public record Details(Set<UUID> dropoff, Set<UUID> courierName) {}

    public Details detailsOf(List<Delivery> visible) {
        Caller caller = caller();
        Set<UUID> dropoff = visible.stream()
                .filter(delivery -> caller.has(Role.SERVICE)
                        || actsForCourier(caller, delivery)
                        || isBuyer(caller, delivery)
                        || (!delivery.state().isFinal() && isCarrier(caller, delivery)))
                .map(Delivery::id)
                .collect(Collectors.toSet());
        Set<UUID> courierName = (caller.has(Role.OPERATOR) ? visible : ofStore(caller, visible))
                .stream()
                        .filter(delivery -> !delivery.isHandledByStore())
                        .map(Delivery::id)
                        .collect(Collectors.toSet());
        return new Details(dropoff, courierName);
    }

    /// Returns the delivery if the caller may see its courier's position; otherwise responds with 404.
    public Delivery trackable(UUID deliveryId) {
        Caller caller = caller();
        caller.require(Role.FLEET, Role.SERVICE, Role.OPERATOR);
        return deliveries
                .find(deliveryId)
                .filter(delivery -> caller.has(Role.SERVICE) || isCarrier(caller, delivery))
                .orElseThrow(Access::notFound);
    }

    /// Returns the delivery if the caller is its courier, the courier's fleet, the store that delivers it, or an
    /// operator; otherwise responds with 404.
    public Delivery requireCourierAccess(UUID deliveryId) {
        return requireCourierAccess(deliveryId, deliveries::find);
    }

    /// Like [#requireCourierAccess(UUID)], but locks the delivery until the transaction ends.
    public Delivery lockWithCourierAccess(UUID deliveryId) {
        return requireCourierAccess(deliveryId, deliveries::findLocked);
    }

    private Delivery requireCourierAccess(UUID deliveryId, Function<UUID, Optional<Delivery>> find) {
        Caller caller = caller();
        caller.require(Role.COURIER, Role.FLEET, Role.STORE, Role.OPERATOR);
        return find.apply(deliveryId)
                .filter(delivery -> isCarrier(caller, delivery) || wasLastCourier(caller, delivery))
                .orElseThrow(Access::notFound);
    }

    /// Locks and returns the delivery if the caller is its courier, fleet or store, or an operator; otherwise responds
    /// with 404.
    public Delivery lockWithReturnAccess(UUID deliveryId) {
        Caller caller = caller();
        caller.require(Role.COURIER, Role.FLEET, Role.STORE, Role.OPERATOR);
        return deliveries
                .findLocked(deliveryId)
                .filter(delivery -> isCarrier(caller, delivery) || isStore(caller, delivery))
                .orElseThrow(Access::notFound);
    }

    /// Returns the delivery's courier or, if it is pending, the courier who was unassigned last.
    public UUID courierOf(Delivery delivery) {
        if (delivery.state() instanceof DeliveryState.Pending pending) {
            return Optional.ofNullable(pending.leftBy()).orElseThrow(Access::notFound);
        }
        return delivery.state()
                .findAssignment()
                .map(CourierAssignment::courierId)
                .orElseThrow(Access::notFound);
    }

    /// Returns the delivery if the caller is its store or an operator; otherwise responds with 404.
    public Delivery requireStoreAccess(UUID deliveryId) {
        Caller caller = caller();
        caller.require(Role.STORE, Role.OPERATOR);
        return deliveries
                .find(deliveryId)
                .filter(delivery -> caller.has(Role.OPERATOR) || isStore(caller, delivery))
                .orElseThrow(Access::notFound);
    }

    /// Like [#requireStoreAccess], but also admits a service, which prints the bag code on the store's ticket.
    public Delivery requireBagCodeAccess(UUID deliveryId) {
        return caller().has(Role.SERVICE) ? visible(deliveryId) : requireStoreAccess(deliveryId);
    }

    /// Returns the delivery if the caller is its order's platform or resident, an operator or a service; otherwise
    /// responds with 404. The store acts for the customer of an entered order, or an anonymous one.
    public Delivery requireBuyerAccess(UUID deliveryId) {
        Caller caller = caller();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.OPERATOR, Role.SERVICE);
        return deliveries
                .find(deliveryId)
                .filter(delivery -> caller.has(Role.OPERATOR)
                        || caller.has(Role.SERVICE)
                        || isBuyer(caller, delivery)
                        || (isStore(caller, delivery) && delivery.order().isStoreActingForCustomer()))
                .orElseThrow(Access::notFound);
    }

    /// Returns the party that the delivery's history records for the caller.
    public String actor(Delivery delivery) {
        Caller caller = caller();
        CourierAssignment assignment = delivery.state().findAssignment().orElse(null);
        if (assignment != null && Access.actsFor(caller, assignment.courierId(), assignment.fleetId())) {
            return Access.actor(caller, assignment.courierId(), assignment.fleetId());
        }
        return isStore(caller, delivery) ? "store:" + delivery.order().storeId() : "operator";
    }

    public boolean isCarrier(Delivery delivery) {
        return isCarrier(caller(), delivery);
    }

    public boolean mayPlaceTestOrders() {
        Caller caller = caller();
        return caller.has(Role.PLATFORM) || caller.has(Role.OPERATOR);
    }

    public boolean isOperator() {
        return caller().has(Role.OPERATOR);
    }

    public boolean isStoreOrOperator(Delivery delivery) {
        Caller caller = caller();
        return caller.has(Role.OPERATOR) || isStore(caller, delivery);
    }

    /// Returns the caller. A chain gets the rights of its stores.
    private Caller caller() {
        Caller caller = currentCaller.get();
        return caller.has(Role.CHAIN)
                ? caller.actingFor(Role.STORE, storeChains.listStores(Access.ids(caller, Role.CHAIN)))
                : caller;
    }

    private boolean isCarrier(Caller caller, Delivery delivery) {
        return actsForCourier(caller, delivery) || (delivery.isHandledByStore() && isStore(caller, delivery));
    }

    private static boolean actsForCourier(Caller caller, Delivery delivery) {
        return caller.has(Role.OPERATOR)
                || delivery.state()
                        .findAssignment()
                        .filter(assignment -> Access.actsFor(caller, assignment.courierId(), assignment.fleetId()))
                        .isPresent();
    }

    /// Whether the caller acts for the courier who was unassigned last, who may repeat the withdrawal.
    private boolean wasLastCourier(Caller caller, Delivery delivery) {
        if (!(delivery.state() instanceof DeliveryState.Pending pending)) {
            return false;
        }
        UUID leftBy = pending.leftBy();
        if (leftBy == null) {
            return false;
        }
        if (delivery.wasLeftByStore()) {
            return isStore(caller, delivery);
        }
        UUID fleetId = couriers.findEmployment(leftBy).map(Employment::fleetId).orElse(null);
        return Access.actsFor(caller, leftBy, fleetId);
    }

    private boolean isStore(Caller caller, Delivery delivery) {
        return !ofStore(caller, List.of(delivery)).isEmpty();
    }

    /// A new owner finishes the deliveries that are under way, but does not see those that had ended.
    private List<Delivery> ofStore(Caller caller, List<Delivery> candidates) {
        List<Delivery> own = candidates.stream()
                .filter(delivery -> caller.has(Role.STORE)
                        && caller.is("store", delivery.order().storeId()))
                .toList();
        Map<UUID, Instant> handovers = storeChains.handovers(own.stream()
                .filter(delivery -> delivery.state().isFinal())
                .map(delivery -> delivery.order().storeId())
                .toList());
        return own.stream()
                .filter(delivery -> !delivery.state().isFinal()
                        || handovers
                                .getOrDefault(delivery.order().storeId(), Instant.MIN)
                                .isBefore(delivery.state().at()))
                .toList();
    }

    private static boolean isBuyer(Caller caller, Delivery delivery) {
        UUID platformId = delivery.order().platformId();
        UUID residentId = delivery.order().residentId();
        return (platformId != null && caller.has(Role.PLATFORM) && caller.is("platform", platformId))
                || (residentId != null && caller.has(Role.RESIDENT) && caller.is("resident", residentId));
    }
}
