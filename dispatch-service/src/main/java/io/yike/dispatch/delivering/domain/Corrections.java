package io.yike.dispatch.delivering.domain;

import io.yike.dispatch.delivering.domain.Decision.Changed;
import io.yike.dispatch.delivering.domain.Decision.Ignored;
import io.yike.dispatch.delivering.domain.Decision.NotPossible;
import io.yike.dispatch.delivering.domain.DeliveryState.Assigned;
import io.yike.dispatch.delivering.domain.DeliveryState.AtDropoff;
import io.yike.dispatch.delivering.domain.DeliveryState.AtPickup;
import io.yike.dispatch.delivering.domain.DeliveryState.Delivered;
import io.yike.dispatch.delivering.domain.DeliveryState.Ended;
import io.yike.dispatch.delivering.domain.DeliveryState.Pending;
import io.yike.dispatch.delivering.domain.DeliveryState.PickedUp;
import io.yike.dispatch.delivering.domain.DeliveryState.Returning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The commands that correct what was recorded by mistake. The carrier has a few minutes for them, and an operator has
/// no limit. A final state is never left.
public record Corrections(Delivery delivery) {

    private static final Duration CARRIERS_TIME = Duration.ofMinutes(5);

    /// A request for a correction.
    ///
    /// @param note the reason; null if none was given
    public record Request(boolean byOperator, @Nullable String note, Instant at) {}

    /// What the delivery's history says about its steps.
    ///
    /// @param pickedUpAt when the bag left the store; null if it has not
    /// @param lastByOperator whether an operator recorded the current state
    public record Steps(@Nullable Instant pickedUpAt, boolean lastByOperator) {}

    /// Returns until when the carrier may undo the last step or correct its payment; empty if there is none to correct.
    public Optional<Instant> findCarriersDeadline() {
        boolean isCorrectable = switch (delivery.state()) {
            case Delivered delivered -> delivered.collected() != null;
            case Returning returning ->
                returning.resumable() && returning.failure().reason() != ReturnReason.CALLED_BACK;
            case AtPickup _, PickedUp _, AtDropoff _ -> !delivery.atTheDoor().isCellOpened();
            case Pending _, Assigned _, Ended _ -> false;
        };
        return isCorrectable ? Optional.of(delivery.state().at().plus(CARRIERS_TIME)) : Optional.empty();
    }

    /// Takes back the step that led to the state `step`. The earlier state keeps its time, so that undoing one step
    /// does not renew the time for the one before.
    ///
    /// @param newBagCode replaces the code of a bag that is back at the store, which the carrier knows
    public Decision undo(DeliveryStatus step, Steps steps, String newBagCode, Request request) {
        DeliveryState state = delivery.state();
        if (state.status() != step) {
            return isUndone(step) ? new Ignored("undone already") : delivery.notPossible();
        }
        Instant pickedUpAt = Objects.requireNonNullElse(steps.pickedUpAt(), state.at());
        Delivery before = switch (state) {
            case AtPickup atPickup -> delivery.with(new Assigned(atPickup.assignment(), request.at()));
            case PickedUp pickedUp ->
                delivery.with(new AtPickup(pickedUp.assignment(), request.at()))
                        .withBagCode(HandOverCode.of(newBagCode));
            case AtDropoff atDropoff -> delivery.with(new PickedUp(atDropoff.assignment(), pickedUpAt));
            case Returning returning
            when returning.resumable() -> delivery.with(new PickedUp(returning.assignment(), pickedUpAt));
            case Pending _, Assigned _, Returning _, Ended _ -> null;
        };
        if (before == null || delivery.atTheDoor().isCellOpened()) {
            return delivery.notPossible();
        }
        return steps.lastByOperator() && !request.byOperator()
                ? new NotPossible(delivery, DeliveryRefusal.CORRECTION_TOO_LATE)
                : corrected(before, request);
    }

    /// Whether the delivery has reached this state again since that time. Clients may keep only milliseconds.
    public boolean wasRepeated(DeliveryStatus step, Instant takenAt) {
        return delivery.state().status() == step && delivery.state().at().toEpochMilli() > takenAt.toEpochMilli();
    }

    private boolean isUndone(DeliveryStatus step) {
        return switch (delivery.state()) {
            case Assigned _ -> step == DeliveryStatus.AT_PICKUP;
            case AtPickup _ -> step == DeliveryStatus.PICKED_UP;
            case PickedUp _ -> step == DeliveryStatus.AT_DROPOFF || step == DeliveryStatus.RETURNING;
            case Pending _, AtDropoff _, Returning _, Ended _ -> false;
        };
    }

    /// Changes the way in which the recipient is recorded to have paid.
    public Decision correctPayment(Collection.Method method, Request request) {
        if (!(delivery.state() instanceof Delivered delivered)) {
            return delivery.notPossible();
        }
        Collection recorded = delivered.collected();
        if (recorded == null) {
            return new NotPossible(delivery, DeliveryRefusal.NOTHING_TO_COLLECT);
        }
        if (recorded.method() == method) {
            return new Ignored("recorded so already");
        }
        if (!request.byOperator() && !delivery.order().accepts(method)) {
            return new NotPossible(delivery, DeliveryRefusal.MUST_BE_COLLECTED);
        }
        Collection paid = new Collection(method, recorded.amount());
        return corrected(
                delivery.with(delivery.order().withAmountDue(paid))
                        .with(new Delivered(
                                delivered.assignment(), delivered.at(), delivered.proof(), delivered.photoId(), paid)),
                request);
    }

    private Decision corrected(Delivery after, Request request) {
        return request.byOperator()
                        || findCarriersDeadline().filter(request.at()::isBefore).isPresent()
                ? new Changed(
                        after,
                        List.of(new DeliveryEvent.Corrected(
                                delivery.state().status(), request.byOperator(), request.note())))
                : new NotPossible(delivery, DeliveryRefusal.CORRECTION_TOO_LATE);
    }
}
