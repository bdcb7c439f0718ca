package io.yike.booking.borrowers;

import io.yike.booking.erasure.PersonalData;
import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.kit.idempotency.Idempotency;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Links a facility's record to the account of a resident who has verified its phone number and knows its name. The
/// number alone is not enough, because it may be mistyped or have a new owner.
///
/// Lookups go only from an account to its verified number. If a typed number found an account, any keeper could learn
/// who has one, and could block it with an overdue loan.
@Component
public class LinkBorrower {

    static final Duration TRIES_WITHIN = Duration.ofDays(1);

    private static final int TRIES = 5;

    private final Borrowers borrowers;
    private final BorrowerLinks links;
    private final PersonalData personalData;
    private final Idempotency idempotency;
    private final Clock clock;

    LinkBorrower(
            Borrowers borrowers, BorrowerLinks links, PersonalData personalData, Idempotency idempotency, Clock clock) {
        this.borrowers = borrowers;
        this.links = links;
        this.personalData = personalData;
        this.idempotency = idempotency;
        this.clock = clock;
    }

    /// A resident who asks about a facility's records.
    ///
    /// @param phones the resident's verified numbers
    public record Claimant(UUID residentId, List<String> phones, UUID facilityId) {}

    public sealed interface NameCheck {
        record Matches(Borrower borrower) implements NameCheck {}

        record Differs() implements NameCheck {}

        record Blocked(Duration retryAfter) implements NameCheck {}

        record NoRecord() implements NameCheck {}
    }

    /// Finds the record with this name, and counts a wrong name.
    @Transactional
    public NameCheck check(Claimant claimant, String name) {
        Instant now = clock.instant();
        List<Instant> wrong = links.lockWrongNames(claimant.residentId(), now.minus(TRIES_WITHIN));
        List<Borrower> records = lockRecords(claimant);
        if (records.isEmpty()) {
            return new NameCheck.NoRecord();
        }
        if (wrong.size() >= TRIES) {
            return new NameCheck.Blocked(Duration.between(now, wrong.getFirst().plus(TRIES_WITHIN)));
        }
        Optional<Borrower> match =
                records.stream().filter(borrower -> borrower.isCalled(name)).findFirst();
        if (match.isEmpty()) {
            links.addWrongName(claimant.residentId(), now);
            return new NameCheck.Differs();
        }
        return new NameCheck.Matches(match.get());
    }

    /// Links the record with this name. Its former id then gets no new rows, so a concurrent booking cannot be left
    /// behind.
    @Transactional
    public NameCheck link(Claimant claimant, String name) {
        NameCheck check = check(claimant, name);
        if (check instanceof NameCheck.Matches(Borrower borrower)) {
            links.lockBookings(borrower);
            personalData.blockNewRows(borrower.residentId(), clock.instant());
            links.move(borrower, claimant.residentId());
            // The account's erasure would not find the responses that have only the former id.
            idempotency.eraseResponses(List.of(borrower.residentId()));
        }
        return check;
    }

    /// Hides the facility's present records from the resident, and returns false if there is none.
    @Transactional
    public boolean dismiss(Claimant claimant) {
        List<Borrower> records = lockRecords(claimant);
        records.forEach(borrower -> links.dismiss(borrower, claimant.residentId()));
        return !records.isEmpty();
    }

    private List<Borrower> lockRecords(Claimant claimant) {
        return borrowers.linkableBy(claimant.residentId(), claimant.phones()).stream()
                .filter(borrower -> borrower.facilityId().equals(claimant.facilityId()))
                .flatMap(borrower -> borrowers.findLocked(borrower.facilityId(), borrower.residentId()).stream())
                .filter(borrower -> claimant.phones().stream()
                        .anyMatch(phone -> phone.equals(borrower.details().phone())))
                .toList();
    }
}
