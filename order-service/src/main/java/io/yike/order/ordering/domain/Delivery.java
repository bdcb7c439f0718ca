package io.yike.order.ordering.domain;

import io.yike.order.ordering.domain.DeliveryStep.Detail;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The progress of an order's delivery. It is independent of the preparation, so a courier may be assigned before or
/// after the bag is ready.
public sealed interface Delivery {

    /// No delivery event has arrived from dispatch-service.
    record NotBegun() implements Delivery {}

    /// dispatch-service has created the delivery.
    ///
    /// @param sequence the sequence of the latest event; an older event changes nothing
    /// @param fleetId the courier's fleet; null for a courier without one
    /// @param pickupEta when the courier is expected at the store
    /// @param dropoffEta when the courier is expected at the door
    /// @param atDropoffAt when the courier first reached the door
    /// @param failedBy the party at fault for returning the bag, until a carrier takes it out again
    /// @param byStore true if the store's own staff deliver, and otherwise null
    /// @param courierWantedAt when the lack of a courier was reported; null if it was not, or one was found since
    /// @param timedAt when `dropoffEta` was last set; an older estimate changes nothing
    /// @param replaced the order's deliveries that ended while the order went on; null for none
    record Begun(
            UUID id,
            long sequence,
            Phase phase,
            @Nullable UUID courierId,
            @Nullable UUID fleetId,
            @Nullable Instant pickupEta,
            @Nullable Instant dropoffEta,
            @Nullable Instant atDropoffAt,
            @Nullable Fault failedBy,
            @Nullable Boolean byStore,
            @Nullable Instant courierWantedAt,
            @Nullable Instant timedAt,
            @Nullable List<UUID> replaced)
            implements Delivery {

        private static Begun pending(UUID id, @Nullable List<UUID> replaced) {
            return new Begun(id, 0, Phase.PENDING, null, null, null, null, null, null, null, null, null, replaced);
        }

        private List<UUID> replacedWithThis() {
            return Stream.concat(replaced == null ? Stream.empty() : replaced.stream(), Stream.of(id))
                    .toList();
        }

        private Begun copy(Consumer<Copy> change) {
            Copy next = new Copy();
            change.accept(next);
            return new Begun(
                    id,
                    next.sequence,
                    next.phase,
                    next.courierId,
                    next.fleetId,
                    next.pickupEta,
                    next.dropoffEta,
                    next.atDropoffAt,
                    next.failedBy,
                    next.byStore,
                    next.courierWantedAt,
                    next.timedAt,
                    next.replaced);
        }

        /// The components that a copy may replace.
        private final class Copy {
            long sequence = sequence();
            Phase phase = phase();

            @Nullable UUID courierId = courierId();

            @Nullable UUID fleetId = fleetId();

            @Nullable Instant pickupEta = pickupEta();

            @Nullable Instant dropoffEta = dropoffEta();

            @Nullable Instant atDropoffAt = atDropoffAt();

            @Nullable Fault failedBy = failedBy();

            @Nullable Boolean byStore = byStore();

            @Nullable Instant courierWantedAt = courierWantedAt();

            @Nullable Instant timedAt = timedAt();

            @Nullable List<UUID> replaced = replaced();

            void expect(@Nullable Instant eta, Instant at) {
                if (timedAt == null || !at.isBefore(timedAt)) {
                    dropoffEta = eta;
                    timedAt = at;
                }
            }

            void carriedBy(@Nullable UUID courier, @Nullable UUID fleet) {
                courierId = courier;
                fleetId = fleet;
                failedBy = null;
                byStore = null;
            }

            void reach(Phase next, UUID courier) {
                phase = next;
                courierId = courier;
                failedBy = null;
            }

            void apply(DeliveryStep step) {
                sequence = step.sequence();
                switch (step.detail()) {
                    case Detail.Assigned assigned -> {
                        phase = Phase.ASSIGNED;
                        carriedBy(assigned.courierId(), assigned.fleetId());
                        pickupEta = assigned.pickupEta();
                        expect(assigned.dropoffEta(), step.at());
                    }
                    // dispatch-service warns only about a pending delivery, so an earlier event may still be on its
                    // way.
                    case Detail.Unassigned _, Detail.CourierWanted _ -> {
                        phase = Phase.PENDING;
                        carriedBy(null, null);
                        pickupEta = null;
                        expect(null, step.at());
                        courierWantedAt = step.detail() instanceof Detail.CourierWanted ? step.at() : null;
                    }
                    case Detail.AtPickup reached -> reach(Phase.AT_PICKUP, reached.courierId());
                    case Detail.PickedUp picked -> {
                        reach(Phase.PICKED_UP, picked.courierId());
                        if (picked.dropoffEta() != null) {
                            expect(picked.dropoffEta(), step.at());
                        }
                    }
                    case Detail.AtDropoff reached -> {
                        reach(Phase.AT_DROPOFF, reached.courierId());
                        atDropoffAt = atDropoffAt == null ? step.at() : atDropoffAt;
                    }
                    case Detail.Delivered delivered -> {
                        reach(Phase.DELIVERED, delivered.courierId());
                        fleetId = delivered.fleetId() == null ? fleetId : delivered.fleetId();
                    }
                    case Detail.Returning returning -> {
                        phase = Phase.RETURNING;
                        failedBy = returning.fault();
                    }
                    case Detail.Undone undone -> {
                        reach(undone.to(), undone.courierId());
                        atDropoffAt = undone.from() == Phase.AT_DROPOFF ? null : atDropoffAt;
                    }
                    case Detail.Returned _, Detail.SentAgain _ -> phase = Phase.RETURNED;
                    case Detail.Cancelled _, Detail.NoCourier _ -> phase = Phase.CANCELLED;
                    case Detail.Created _,
                            Detail.PaymentCorrected _,
                            Detail.IncidentRaised _,
                            Detail.IncidentResolved _ -> {}
                }
                courierWantedAt = phase == Phase.PENDING ? courierWantedAt : null;
                byStore = step.byStore() ? Boolean.TRUE : byStore;
            }
        }
    }

    enum Phase {
        PENDING,
        ASSIGNED,
        AT_PICKUP,
        PICKED_UP,
        AT_DROPOFF,
        DELIVERED,
        RETURNING,
        RETURNED,
        CANCELLED;

        /// Whether the courier has the bag.
        public boolean hasTheBag() {
            return switch (this) {
                case PICKED_UP, AT_DROPOFF, RETURNING -> true;
                case PENDING, ASSIGNED, AT_PICKUP, DELIVERED, RETURNED, CANCELLED -> false;
            };
        }

        /// Whether a courier is assigned, before or after the pickup.
        public boolean hasACourier() {
            return switch (this) {
                case ASSIGNED, AT_PICKUP, PICKED_UP, AT_DROPOFF, RETURNING -> true;
                case PENDING, DELIVERED, RETURNED, CANCELLED -> false;
            };
        }
    }

    /// Whether this step, or a later one, was already applied.
    default boolean hasApplied(DeliveryStep step) {
        return isReplaced(step.deliveryId())
                || (this instanceof Begun begun
                        && begun.id().equals(step.deliveryId())
                        && begun.sequence() >= step.sequence());
    }

    /// Whether that delivery has ended while the order went on.
    default boolean isReplaced(UUID deliveryId) {
        return this instanceof Begun begun
                && begun.replaced() != null
                && begun.replaced().contains(deliveryId);
    }

    /// Whether that delivery follows the current one, whose end has not been processed yet.
    default boolean precedes(UUID deliveryId) {
        return this instanceof Begun begun
                && !begun.id().equals(deliveryId)
                && !isReplaced(deliveryId)
                && !isReplaced(begun.id());
    }

    private Begun orPending(UUID deliveryId) {
        return switch (this) {
            case Begun begun -> begun.id().equals(deliveryId) ? begun : Begun.pending(deliveryId, begun.replaced());
            case NotBegun() -> Begun.pending(deliveryId, null);
        };
    }

    /// Returns the delivery after this step. A step with another delivery id starts a new delivery.
    default Begun after(DeliveryStep step) {
        Begun before = orPending(step.deliveryId());
        if (!(step.detail() instanceof Detail.SentAgain again)) {
            return before.copy(next -> next.apply(step));
        }
        // A buyer who was not at home has had their bag on time. Any other buyer may now cancel for free.
        boolean byBuyer = again.returned().fault().isBuyerSide();
        return Begun.pending(again.nextDeliveryId(), before.replacedWithThis()).copy(next -> {
            next.expect(again.dropoffEta(), step.at());
            next.failedBy = byBuyer ? again.returned().fault() : Fault.NOBODY;
            next.atDropoffAt = byBuyer ? before.atDropoffAt() : null;
        });
    }

    /// Returns the delivery after dispatch-service has reported that the bag is returning. The sequence is
    /// kept, so events that are still to arrive apply as usual.
    default Begun after(DeliveryStop.Returning stop) {
        return orPending(stop.deliveryId()).copy(next -> {
            Boolean byStore = stop.courierId().equals(next.courierId) ? next.byStore : null;
            next.carriedBy(stop.courierId(), stop.fleetId());
            next.phase = Phase.RETURNING;
            next.failedBy = stop.fault();
            next.byStore = byStore;
            next.courierWantedAt = null;
        });
    }

    /// Returns the delivery with a new estimate of the hand-over, unless a later one is known.
    default Begun retimed(UUID deliveryId, Instant dropoffEta, Instant at) {
        return orPending(deliveryId).copy(next -> next.expect(dropoffEta, at));
    }

    /// Returns the delivery that dispatch-service has cancelled, because the store passed the order on.
    default Begun passedOn(UUID deliveryId) {
        return Begun.pending(deliveryId, orPending(deliveryId).replacedWithThis())
                .copy(next -> next.phase = Phase.CANCELLED);
    }

    /// Returns the delivery after its window has moved. The search for a courier starts again when the bag is due.
    default Delivery postponed(Duration by) {
        return !(this instanceof Begun begun)
                ? this
                : begun.copy(next -> {
                    next.pickupEta = next.pickupEta == null ? null : next.pickupEta.plus(by);
                    next.dropoffEta = next.dropoffEta == null ? null : next.dropoffEta.plus(by);
                    next.courierWantedAt = null;
                });
    }

    /// Returns the party that caused a delivery step.
    default Actor actorOf(Detail detail) {
        return switch (detail) {
            case Detail.Created _,
                    Detail.Cancelled _,
                    Detail.CourierWanted _,
                    Detail.NoCourier _,
                    Detail.IncidentRaised _ -> Actor.SYSTEM;
            case Detail.Assigned assigned -> Actor.courier(assigned.courierId());
            case Detail.Unassigned unassigned -> Actor.courier(unassigned.courierId());
            case Detail.AtPickup reached -> Actor.courier(reached.courierId());
            case Detail.PickedUp picked -> Actor.courier(picked.courierId());
            case Detail.AtDropoff reached -> Actor.courier(reached.courierId());
            case Detail.Delivered delivered -> Actor.courier(delivered.courierId());
            case Detail.Returning _, Detail.Returned _ ->
                Actor.courier(this instanceof Begun begun ? begun.courierId() : null);
            case Detail.SentAgain again -> again.byOperator() ? Actor.OPERATOR : new Actor(Actor.Kind.STORE, null);
            case Detail.Undone undone -> undone.byOperator() ? Actor.OPERATOR : Actor.courier(undone.courierId());
            case Detail.PaymentCorrected paid -> paid.byOperator() ? Actor.OPERATOR : Actor.courier(paid.courierId());
            case Detail.IncidentResolved _ -> Actor.OPERATOR;
        };
    }

    default boolean isInTransit() {
        return switch (this) {
            case NotBegun() -> false;
            case Begun begun -> begun.phase().hasTheBag();
        };
    }

    default boolean hasCourier() {
        return switch (this) {
            case NotBegun() -> false;
            case Begun begun -> begun.phase().hasACourier();
        };
    }

    /// Whether the store's own staff deliver. The courier id then stands for the store.
    default boolean handledByTheStore() {
        return this instanceof Begun begun && Boolean.TRUE.equals(begun.byStore());
    }

    /// Returns when the lack of a courier was reported; null unless the delivery still has none.
    default @Nullable Instant courierWantedAt() {
        return null;
    }

    /// Returns when the courier first reached the door, or null.
    default @Nullable Instant atDropoffAt() {
        return null;
    }

    /// Returns the party at fault for returning the bag; null unless it is being returned.
    default @Nullable Fault failedBy() {
        return null;
    }

    /// Returns the party that is paid for the delivery, `fleet:ID` or `courier:ID`; null while no courier is known.
    default @Nullable String carrier() {
        return switch (this) {
            case NotBegun() -> null;
            case Begun begun ->
                begun.fleetId() != null
                        ? "fleet:" + begun.fleetId()
                        : begun.courierId() == null ? null : "courier:" + begun.courierId();
        };
    }
}
