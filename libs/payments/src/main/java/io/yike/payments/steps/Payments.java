package io.yike.payments.steps;

import io.yike.payments.HeldPayment;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Stores a service's payments and their due steps.
public interface Payments<P extends HeldPayment<P>> {

    /// How long a pending authorisation may still appear after its order, booking or pickup has ended.
    Duration QUIET_PERIOD = Duration.ofHours(1);

    /// Inserts a new payment.
    ///
    /// @param due when its first step is due
    void add(P payment, Instant due);

    /// Returns the payments of each order, booking or pickup, oldest first.
    Map<UUID, List<P>> list(Collection<UUID> subjectIds);

    /// Locks the subject's payments until the transaction ends, and returns them oldest first. The caller must have
    /// locked the subject.
    List<P> lockAll(UUID subjectId);

    /// Locks the payment until the transaction ends.
    P lock(UUID paymentId);

    /// Saves a payment's new state and releases its lease.
    ///
    /// @param due when its next step is due, if it has one
    void save(P payment, Instant due);

    /// Postpones a leased step whose outcome is unknown, and releases its lease. Does nothing if [#save] has released
    /// the lease meanwhile, because that made the step due for a reason that the attempt did not see.
    void retryLater(UUID paymentId, Instant due);

    /// Leases at most `limit` due steps to the caller for the duration `lease`, except those of an unavailable
    /// provider. It runs in its own transaction, so that another instance takes over if the caller dies.
    List<P> lease(Instant now, Duration lease, int limit);

    /// Schedules the capture of `due` and the release of the rest. Does nothing if the payment is already settled.
    ///
    /// @param locked a payment that [#lockAll(UUID)] returned
    default void settle(P locked, Money due, Instant now) {
        P settled = locked.settle(due, now.plus(QUIET_PERIOD));
        if (!settled.equals(locked)) {
            save(settled, now);
        }
    }
}
