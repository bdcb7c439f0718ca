package io.yike.dispatch.delivering;

import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryRefusal;
import io.yike.dispatch.delivering.domain.LockerCell;
import io.yike.kit.time.ReportedTime;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs a caller's action on a delivery, in a transaction of its own.
@Component
public class ActOnDelivery {

    private final ChangeDelivery changeDelivery;
    private final DeliveryAccess access;
    private final Couriers couriers;
    private final TransactionTemplate transactions;

    ActOnDelivery(
            ChangeDelivery changeDelivery, DeliveryAccess access, Couriers couriers, TransactionTemplate transactions) {
        this.changeDelivery = changeDelivery;
        this.access = access;
        this.couriers = couriers;
        this.transactions = transactions;
    }

    /// An action's decision, and the delivery as it was before.
    public record Step(Delivery before, Decision decision) {}

    /// Takes a step at the reported time. A refusal also commits, because it may have counted a wrong code.
    ///
    /// @param lock checks the caller's access, and locks the delivery
    /// @param time is read after that check
    @Transactional
    public Step takeStep(
            Supplier<Delivery> lock,
            Supplier<ReportedTime> time,
            BiFunction<Delivery, ReportedTime, Decision> command,
            Instant now) {
        Delivery locked = lock.get();
        Decision decision = applyAtReportedTime(locked, time.get(), command);
        locked.state()
                .findActiveAssignment()
                .filter(_ -> access.isCarrier(locked))
                .ifPresent(assignment -> couriers.recordContact(assignment.courierId(), now));
        return new Step(locked, decision);
    }

    /// Makes a change of which a refusal leaves nothing.
    ///
    /// @param lock locks the delivery
    public Step changeOrRollBack(Supplier<Delivery> lock, Function<Delivery, Decision> change) {
        return Objects.requireNonNull(transactions.execute(transaction -> {
            Delivery locked = lock.get();
            Decision decision = change.apply(locked);
            if (decision instanceof Decision.NotPossible) {
                transaction.setRollbackOnly();
            }
            return new Step(locked, decision);
        }));
    }

    @Transactional
    public void recordCellOpened(Delivery unlocked, LockerCell cell, Instant now) {
        changeDelivery.change(
                unlocked.id(),
                access.actor(unlocked),
                now,
                delivery -> delivery.atTheDoor().cellOpened(cell.holdId(), now));
    }

    /// Rejects a change that is reported for a time before the delivery's last step. A repeated action is ignored
    /// whatever its time.
    private Decision applyAtReportedTime(
            Delivery locked, ReportedTime reported, BiFunction<Delivery, ReportedTime, Decision> command) {
        Optional<ReportedTime> inOrder = reported.after(locked.state().at());
        ReportedTime reportedTime = inOrder.orElse(reported);
        return changeDelivery.change(locked, access.actor(locked), reportedTime.at(), delivery -> {
            Decision decision = command.apply(delivery, reportedTime);
            return inOrder.isEmpty() && decision instanceof Decision.Changed
                    ? new Decision.NotPossible(delivery, DeliveryRefusal.HAPPENED_AT_INVALID)
                    : decision;
        });
    }
}
