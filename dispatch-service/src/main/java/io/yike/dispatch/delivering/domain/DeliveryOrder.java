package io.yike.dispatch.delivering.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The order data of a delivery: what to deliver, from where, to where and by when.
///
/// @param platformId the platform that placed the order
/// @param residentId the resident who placed the order
/// @param promiseAt the promised arrival time
/// @param notBefore the start of the time window, if one was chosen
/// @param load the bag's weight, volume and transport needs
/// @param cell the locker cell at `dropoff`; null for a door
/// @param redirection the sequence number of the order event that last changed the destination; 0 for none
/// @param collect the payment that the courier collects at the door
/// @param tariff what the seller owes the carrier; null for orders of earlier releases
/// @param ownDelivery the store's setting when it accepted the order
/// @param cardPossible whether the recipient may pay by card at the door, whichever way they chose
/// @param previousDeliveryId the order's delivery that this one replaces; null for its first
public record DeliveryOrder(
        UUID orderId,
        UUID storeId,
        @Nullable UUID platformId,
        @Nullable UUID residentId,
        Coordinate pickup,
        Coordinate dropoff,
        Instant promiseAt,
        @Nullable Instant notBefore,
        @Nullable Collection collect,
        Unreachable unreachable,
        Load load,
        @Nullable LockerCell cell,
        long redirection,
        @Nullable Money tariff,
        BagLabel label,
        OwnDelivery ownDelivery,
        boolean cardPossible,
        @Nullable UUID previousDeliveryId) {

    /// Whether the store acts for the customer: it has entered the order, or the customer has neither a platform nor an
    /// account.
    public boolean isStoreActingForCustomer() {
        return label.entered() || (platformId == null && residentId == null);
    }

    /// Whether the store may deliver the order itself. An order for a locker cell always goes to couriers.
    public boolean allowsOwnDelivery() {
        return ownDelivery != OwnDelivery.NEVER && cell == null;
    }

    /// Whether a payment at the door can be made in this way. Cash always can, because it needs no terminal.
    public boolean accepts(Collection.Method method) {
        return method == Collection.Method.CASH || cardPossible || (collect != null && collect.method() == method);
    }

    /// Whether the buyer allows leaving the bag at the door. That never applies to a delivery to a locker cell.
    boolean mayBeLeft() {
        return unreachable == Unreachable.LEAVE_AT_DOOR && cell == null;
    }

    boolean mayBeLeftAtDoor() {
        return mayBeLeft() && collect == null;
    }

    /// Whether the bag must be left at the door instead of being returned for this reason.
    boolean isLeftAtDoorInstead(ReturnReason reason) {
        return reason == ReturnReason.RECIPIENT_UNREACHABLE && mayBeLeftAtDoor();
    }

    /// Returns when the wait for the recipient starts: at the courier's arrival, or at the start of the chosen
    /// time window if that is later.
    public Instant recipientExpectedFrom(Instant arrivedAt) {
        return isBeforeWindow(arrivedAt) ? Objects.requireNonNull(notBefore) : arrivedAt;
    }

    boolean isBeforeWindow(Instant at) {
        return notBefore != null && at.isBefore(notBefore);
    }

    /// Returns a copy whose locker cell has been opened for the bag.
    DeliveryOrder opened(LockerCell opened) {
        return redirected(redirection, dropoff, opened);
    }

    /// Returns a copy with another payment at the door.
    public DeliveryOrder withAmountDue(Collection due) {
        return copy(next -> next.collect = due);
    }

    DeliveryOrder postponed(Instant windowStart, Instant nextPromiseAt) {
        return copy(next -> {
            next.notBefore = windowStart;
            next.promiseAt = nextPromiseAt;
        });
    }

    DeliveryOrder withAgeChecked() {
        return copy(next -> next.label = label.withAgeChecked());
    }

    /// Returns a copy with another destination.
    ///
    /// @param to the locker cell there; null for a door
    public DeliveryOrder redirected(long sequence, Coordinate place, @Nullable LockerCell to) {
        return copy(next -> {
            next.redirection = sequence;
            next.dropoff = place;
            next.cell = to;
        });
    }

    /// Returns a copy for the delivery that replaces an ended one, whose destination it keeps.
    public DeliveryOrder replacing(Delivery ended) {
        DeliveryOrder before = ended.order();
        return redirected(before.redirection, before.dropoff, before.cell)
                .copy(next -> next.previousDeliveryId = ended.id());
    }

    /// Returns a copy for a second trip, which any store may make itself.
    public DeliveryOrder forSecondTrip(Instant nextPromiseAt) {
        return copy(next -> {
            next.promiseAt = nextPromiseAt;
            next.ownDelivery = ownDelivery == OwnDelivery.NEVER ? OwnDelivery.OPTIONAL : ownDelivery;
        });
    }

    private DeliveryOrder copy(Consumer<Copy> change) {
        Copy next = new Copy();
        change.accept(next);
        return new DeliveryOrder(
                orderId,
                storeId,
                platformId,
                residentId,
                pickup,
                next.dropoff,
                next.promiseAt,
                next.notBefore,
                next.collect,
                unreachable,
                load,
                next.cell,
                next.redirection,
                tariff,
                next.label,
                next.ownDelivery,
                cardPossible,
                next.previousDeliveryId);
    }

    /// The components that a copy may replace.
    private final class Copy {
        Coordinate dropoff = dropoff();
        Instant promiseAt = promiseAt();

        @Nullable Instant notBefore = notBefore();

        @Nullable Collection collect = collect();

        @Nullable LockerCell cell = cell();

        long redirection = redirection();
        BagLabel label = label();
        OwnDelivery ownDelivery = ownDelivery();

        @Nullable UUID previousDeliveryId = previousDeliveryId();
    }
}
