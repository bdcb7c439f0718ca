package io.yike.order.ordering.domain;

import io.yike.order.payments.domain.PaymentMethod;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An event from dispatch-service about the delivery of an order.
///
/// @param sequence the event's position within its delivery
/// @param at when the step happened
/// @param byStore whether the event says that the store's own staff deliver
public record DeliveryStep(UUID deliveryId, long sequence, Instant at, Detail detail, boolean byStore) {

    /// Creates a step of a courier's delivery.
    public DeliveryStep(UUID deliveryId, long sequence, Instant at, Detail detail) {
        this(deliveryId, sequence, at, detail, false);
    }

    public sealed interface Detail {
        record Created() implements Detail {}

        record Assigned(
                UUID courierId,
                @Nullable UUID fleetId,
                @Nullable Instant pickupEta,
                @Nullable Instant dropoffEta) implements Detail {}

        record Unassigned(UUID courierId, String reason) implements Detail {}

        record AtPickup(UUID courierId) implements Detail {}

        /// The carrier has the bag.
        ///
        /// @param dropoffEta null if the time stays
        record PickedUp(UUID courierId, @Nullable Instant dropoffEta) implements Detail {

            public PickedUp(UUID courierId) {
                this(courierId, null);
            }
        }

        record AtDropoff(UUID courierId) implements Detail {}

        /// The recipient has the bag.
        ///
        /// @param collected what the recipient paid at the door; null if nothing was due there
        /// @param courierPay what the courier earned; null in events of earlier releases
        /// @param paidBy how the recipient paid; null if nothing was due
        record Delivered(
                UUID courierId,
                @Nullable UUID fleetId,
                @Nullable Money collected,
                @Nullable Money courierPay,
                @Nullable PaymentMethod paidBy)
                implements Detail {

            public Delivered(
                    UUID courierId, @Nullable UUID fleetId, @Nullable Money collected, @Nullable Money courierPay) {
                this(courierId, fleetId, collected, courierPay, null);
            }

            public Delivered(UUID courierId, @Nullable UUID fleetId, @Nullable Money collected) {
                this(courierId, fleetId, collected, null);
            }
        }

        record Returning(String reason, Fault fault) implements Detail {}

        /// The bag is back at the store. Events of earlier releases name no courier.
        ///
        /// @param courierPay what the courier earned, if anything
        record Returned(
                String reason,
                Fault fault,
                @Nullable UUID courierId,
                @Nullable UUID fleetId,
                @Nullable Money courierPay)
                implements Detail {

            public Returned(String reason, Fault fault) {
                this(reason, fault, null, null, null);
            }
        }

        /// The bag is back at the store, and goes out again with another delivery.
        ///
        /// @param byOperator false if the store decided so
        record SentAgain(Returned returned, UUID nextDeliveryId, Instant dropoffEta, boolean byOperator)
                implements Detail {}

        /// A step was recorded by mistake, and has been taken back.
        record Undone(UUID courierId, Delivery.Phase from, Delivery.Phase to, boolean byOperator) implements Detail {}

        /// The recipient paid in another way than was recorded at the hand-over.
        record PaymentCorrected(
                UUID courierId, @Nullable UUID fleetId, PaymentMethod paidBy, Money collected, boolean byOperator)
                implements Detail {}

        record Cancelled(String reason) implements Detail {

            /// The reason if the store passes the order on.
            public static final String PASSED_ON = "passed_on";

            /// The reason if the buyer collects the order instead.
            public static final String CHANGED_TO_PICKUP = "changed_to_pickup";
        }

        /// No courier has been found for a while. The store can still deliver, or the buyer can collect.
        record CourierWanted() implements Detail {}

        /// No courier was found within twenty minutes after the order was ready, and the search has ended.
        record NoCourier() implements Detail {}

        record IncidentRaised(@Nullable UUID courierId, String reason) implements Detail {}

        record IncidentResolved(String decision) implements Detail {}
    }
}
