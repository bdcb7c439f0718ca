package io.yike.booking.reserving.lending;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.DeskLoan;
import io.yike.booking.reserving.domain.PriceLimit;
import io.yike.booking.reserving.lending.DeskPlan.Request;
import io.yike.payments.Money;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Books, confirms and hands out units in one step, and records loans that began earlier.
@Component
public class LendAtDesk {

    private final PlanDeskLoans planDeskLoans;
    private final SaveDeskLoans saveDeskLoans;
    private final Borrowers borrowers;

    LendAtDesk(PlanDeskLoans planDeskLoans, SaveDeskLoans saveDeskLoans, Borrowers borrowers) {
        this.planDeskLoans = planDeskLoans;
        this.saveDeskLoans = saveDeskLoans;
        this.borrowers = borrowers;
    }

    /// Who takes the units.
    public sealed interface Person {

        /// One of the facility's borrowers.
        record Known(UUID residentId) implements Person {}

        /// A person who gets a new record.
        ///
        /// @param isOtherPerson whether the keeper has confirmed that no similar record is theirs
        record New(Borrower.Details details, boolean isOtherPerson) implements Person {}
    }

    /// The outcome of a loan or of its preview.
    public sealed interface LoanResult {

        record Planned(Borrower borrower, DeskPlan plan) implements LoanResult {}

        record Denied(BookingRefusal why) implements LoanResult {}
    }

    /// Returns what would become of each unit, and changes nothing.
    ///
    /// @param residentId null for a person without a record
    /// @param name that of a person without a record; may be empty
    @Transactional
    public LoanResult preview(
            Facility facility, @Nullable UUID residentId, String name, List<DeskLoan> loans, String actor) {
        Person person = residentId == null
                ? new Person.New(new Borrower.Details(name, null, null), true)
                : new Person.Known(residentId);
        return plan(facility, person, loans, actor);
    }

    /// Lends all units or none.
    ///
    /// @param cashAtMost the fees and deposits that the borrower has agreed to
    /// @throws Borrowers.NumberTaken if a new borrower's member number is taken
    @Transactional
    public LoanResult lend(
            Facility facility, Person person, List<DeskLoan> loans, PriceLimit cashAtMost, String actor) {
        LoanResult result = plan(facility, person, loans, actor);
        if (!(result instanceof LoanResult.Planned(Borrower borrower, DeskPlan plan))) {
            return result;
        }
        Money cash = plan.total(Charges::fee).plus(plan.total(Charges::deposit));
        Optional<BookingRefusal> refusal = plan.findRefusal()
                .or(() -> findSimilar(facility, person))
                .or(() -> cashAtMost.allows(cash) ? Optional.empty() : Optional.of(new BookingRefusal.CostsMore(cash)));
        if (refusal.isPresent()) {
            return new LoanResult.Denied(refusal.get());
        }
        if (person instanceof Person.New) {
            borrowers.addAll(List.of(borrower));
        }
        saveDeskLoans.save(facility, plan, actor);
        return result;
    }

    /// Records the earlier loans of stored borrowers, all or none.
    ///
    /// @return the refusal; empty on success
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<BookingRefusal> recordAll(Facility facility, List<Request> requests, String actor) {
        DeskPlan plan = planDeskLoans.plan(facility, requests, actor);
        Optional<BookingRefusal> refusal = plan.findRefusal();
        if (refusal.isEmpty()) {
            saveDeskLoans.save(facility, plan, actor);
        }
        return refusal;
    }

    private LoanResult plan(Facility facility, Person person, List<DeskLoan> loans, String actor) {
        Optional<Borrower> found = switch (person) {
            case Person.Known known -> borrowers.findLocked(facility.id(), known.residentId());
            case Person.New added -> Optional.of(borrowers.newBorrower(facility.id(), added.details(), List.of()));
        };
        return found.<LoanResult>map(borrower -> new LoanResult.Planned(
                        borrower,
                        planDeskLoans.plan(
                                facility,
                                loans.stream()
                                        .map(loan -> new Request(borrower, loan))
                                        .toList(),
                                actor)))
                .orElse(new LoanResult.Denied(BookingRefusal.LoanRefusal.BORROWER_UNKNOWN));
    }

    private Optional<BookingRefusal> findSimilar(Facility facility, Person person) {
        List<UUID> similar = person instanceof Person.New(var details, boolean isOtherPerson) && !isOtherPerson
                ? borrowers.similarTo(facility.id(), details)
                : List.of();
        return similar.isEmpty() ? Optional.empty() : Optional.of(new BookingRefusal.BorrowerExists(similar));
    }
}
