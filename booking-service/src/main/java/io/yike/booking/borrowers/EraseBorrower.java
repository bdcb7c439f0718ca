package io.yike.booking.borrowers;

import io.yike.booking.erasure.EraseResident;
import io.yike.booking.erasure.EraseResident.ErasureObstacle;
import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Erases the record of a borrower without an account, on request or after two years without use.
@Component
public class EraseBorrower {

    private static final Period KEPT_UNUSED = Period.ofYears(2);

    private final Borrowers borrowers;
    private final BorrowerLinks links;
    private final EraseResident eraseResident;
    private final TransactionTemplate transactions;

    EraseBorrower(
            Borrowers borrowers, BorrowerLinks links, EraseResident eraseResident, TransactionTemplate transactions) {
        this.borrowers = borrowers;
        this.links = links;
        this.eraseResident = eraseResident;
        this.transactions = transactions;
    }

    public enum ErasureOutcome {
        ERASED,
        UNKNOWN,
        LINKED,
        HAS_LOANS,
        IS_OWED_CASH
    }

    /// Erases a borrower at a keeper's request.
    ///
    /// @param cancelsAtMost see [EraseResident#eraseLocal]
    public ErasureOutcome erase(UUID facilityId, UUID residentId, int cancelsAtMost) {
        return erase(facilityId, residentId, cancelsAtMost, () -> true);
    }

    /// Erases the record if `isDue` still holds once it is locked.
    private ErasureOutcome erase(UUID facilityId, UUID residentId, int cancelsAtMost, BooleanSupplier isDue) {
        return Objects.requireNonNull(transactions.execute(transaction -> {
            Optional<Borrower> borrower = borrowers.findLocked(facilityId, residentId);
            if (borrower.isEmpty() || borrower.get().isLinked()) {
                return borrower.isEmpty() ? ErasureOutcome.UNKNOWN : ErasureOutcome.LINKED;
            }
            links.lockBookings(borrower.get());
            Optional<ErasureObstacle> obstacle = isDue.getAsBoolean()
                    ? eraseResident.eraseLocal(residentId, cancelsAtMost)
                    : Optional.of(ErasureObstacle.IN_USE);
            if (obstacle.isEmpty()) {
                return ErasureOutcome.ERASED;
            }
            transaction.setRollbackOnly();
            return switch (obstacle.get()) {
                case IN_USE -> ErasureOutcome.HAS_LOANS;
                case CASH_OWED -> ErasureOutcome.IS_OWED_CASH;
            };
        }));
    }

    @Bean
    Recurring eraseUnusedBorrowersJob() {
        return Deadlines.every(Duration.ofDays(1), "erase-unused-borrowers", this::eraseUnused);
    }

    /// Erases each unused record in a transaction of its own, and the wrong names that no longer count.
    public void eraseUnused(Instant now) {
        links.deleteWrongNames(now.minus(LinkBorrower.TRIES_WITHIN));
        Instant since = now.atOffset(ZoneOffset.UTC).minus(KEPT_UNUSED).toInstant();
        for (Borrower unused : borrowers.unusedSince(since, null)) {
            erase(
                    unused.facilityId(),
                    unused.residentId(),
                    Integer.MAX_VALUE,
                    () -> !borrowers.unusedSince(since, unused.residentId()).isEmpty());
        }
    }
}
