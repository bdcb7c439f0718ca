package io.yike.dispatch.delivering.domain;

import io.yike.dispatch.delivering.domain.Decision.Changed;
import io.yike.dispatch.delivering.domain.Decision.Ignored;
import io.yike.dispatch.delivering.domain.Decision.NotPossible;
import io.yike.dispatch.delivering.domain.DeliveryState.Bringing;
import io.yike.dispatch.delivering.domain.DeliveryState.Cancelled;
import io.yike.dispatch.delivering.domain.DeliveryState.Delivered;
import io.yike.dispatch.delivering.domain.DeliveryState.Ended;
import io.yike.dispatch.delivering.domain.DeliveryState.Fetching;
import io.yike.dispatch.delivering.domain.DeliveryState.Pending;
import io.yike.dispatch.delivering.domain.DeliveryState.Returned;
import io.yike.dispatch.delivering.domain.DeliveryState.Returning;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands for a bag that is not handed over: it returns to its store, or is declared lost.
public record ReturnTrip(Delivery delivery) {

    /// Starts the return; the caller must already have checked the fault. A new bag code is issued, which the store
    /// shows when it receives the bag.
    public Decision fail(DeliveryFailure failure, String newBagCode, Instant now) {
        return switch (delivery.state()) {
            case Bringing bringing -> fail(bringing.assignment(), failure, true, newBagCode, now);
            case Returning(var _, var _, DeliveryFailure recordedFailure, var _)
            when isSame(recordedFailure, withEffectiveFault(failure)) -> new Ignored("on its way back already");
            case Pending _, Fetching _, Returning _, Ended _ -> delivery.notPossible();
        };
    }

    private static boolean isSame(DeliveryFailure one, DeliveryFailure other) {
        return one.reason() == other.reason() && one.fault() == other.fault();
    }

    private Decision fail(
            CourierAssignment assignment, DeliveryFailure failure, boolean resumable, String newBagCode, Instant now) {
        if (delivery.order().isLeftAtDoorInstead(failure.reason())) {
            return new NotPossible(delivery, DeliveryRefusal.LEAVE_AT_DOOR_CHOSEN);
        }
        DeliveryFailure effective = withEffectiveFault(failure);
        return new Changed(
                delivery.with(new Returning(assignment, now, effective, resumable))
                        .withBagCode(HandOverCode.of(newBagCode)),
                List.of(new DeliveryEvent.Returning(effective)));
    }

    /// Clears the resident's fault if the destination is a locker, because no recipient is expected there.
    private DeliveryFailure withEffectiveFault(DeliveryFailure failure) {
        return delivery.order().cell() != null
                        && failure.reason().fault() == Fault.RESIDENT
                        && failure.fault() == Fault.RESIDENT
                ? failure.withFault(Fault.NOBODY)
                : failure;
    }

    /// Stops the delivery of an order that ends. A bag in transit returns to the store, unless it may
    /// already be in its locker cell.
    ///
    /// @param fault the party at fault for the end of the order
    public Decision recall(Fault fault, CancelReason reason, String newBagCode, Instant now) {
        return switch (delivery.state()) {
            case Bringing _ when delivery.atTheDoor().isCellOpened() -> new Ignored("the bag may be in its cell");
            case Bringing bringing ->
                fail(
                        bringing.assignment(),
                        DeliveryFailure.of(ReturnReason.CALLED_BACK).withFault(fault),
                        false,
                        newBagCode,
                        now);
            case Returning(var assignment, var at, var failure, boolean resumable)
            when resumable -> new Changed(delivery.with(new Returning(assignment, at, failure, false)), List.of());
            case Pending _, Fetching _, Returning _, Ended _ -> delivery.cancel(reason, fault, now);
        };
    }

    /// Records that the store has the bag again.
    ///
    /// @param code the bag code that the courier enters; null if the store or an operator reports the return
    public Decision returned(@Nullable String code, boolean reportedByCourier, Instant now) {
        return switch (delivery.state()) {
            case Returning returning -> {
                if (!reportedByCourier) {
                    yield returned(returning.assignment(), returning.failure(), now);
                }
                yield code == null
                        ? new NotPossible(delivery, DeliveryRefusal.CODE_REQUIRED)
                        : delivery.ifCodeCorrect(
                                delivery.bagCode().check(code),
                                delivery::withBagCode,
                                () -> returned(returning.assignment(), returning.failure(), now));
            }
            case Returned _ ->
                code == null || delivery.bagCode().check(code) instanceof HandOverCode.Right
                        ? new Ignored("returned already")
                        : new NotPossible(delivery, DeliveryRefusal.WRONG_CODE);
            case Pending _, Fetching _, Bringing _, Delivered _, Cancelled _ -> delivery.notPossible();
        };
    }

    /// Records that the store has the bag again, and that it goes out with a new delivery.
    public Decision sendAgain(SecondTrip trip, Instant now) {
        return switch (delivery.state()) {
            case Returning returning
            when canSendAgain() ->
                new Changed(
                        delivery.with(
                                new Returned(returning.assignment(), now, returning.failure(), trip.deliveryId())),
                        List.of(new DeliveryEvent.Returned(returning.failure(), trip)));
            case Returned returned when returned.nextDeliveryId() != null -> new Ignored("sent again already");
            case Returning _, Returned _ -> new NotPossible(delivery, DeliveryRefusal.CANNOT_SEND_AGAIN);
            case Pending _, Fetching _, Bringing _, Delivered _, Cancelled _ -> delivery.notPossible();
        };
    }

    /// Whether the bag is returning intact, and its order is still open.
    public boolean canSendAgain() {
        return delivery.state() instanceof Returning returning
                && returning.resumable()
                && returning.failure().reason() != ReturnReason.GOODS_DAMAGED;
    }

    /// Writes the bag off as lost, on an operator's decision.
    public Decision declareLost(Instant now) {
        return switch (delivery.state()) {
            case Bringing bringing -> returned(bringing.assignment(), DeliveryFailure.of(ReturnReason.BAG_LOST), now);
            case Returning returning ->
                returned(returning.assignment(), DeliveryFailure.of(ReturnReason.BAG_LOST), now);
            case Pending _, Fetching _, Ended _ -> delivery.notPossible();
        };
    }

    private Changed returned(CourierAssignment assignment, DeliveryFailure failure, Instant now) {
        return new Changed(
                delivery.with(new Returned(assignment, now, failure, null)),
                List.of(new DeliveryEvent.Returned(failure)));
    }
}
