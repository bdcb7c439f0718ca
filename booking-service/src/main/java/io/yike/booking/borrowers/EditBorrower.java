package io.yike.booking.borrowers;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.domain.Borrower;
import java.util.UUID;
import java.util.function.Function;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Changes a borrower's details. The phone number of a record that is linked to an account cannot be replaced.
@Component
public class EditBorrower {

    private final Borrowers borrowers;

    EditBorrower(Borrowers borrowers) {
        this.borrowers = borrowers;
    }

    /// What became of an edit.
    public sealed interface EditResult {
        record Edited(Borrower borrower) implements EditResult {}

        record Unknown() implements EditResult {}

        record PhoneIsLinked() implements EditResult {}
    }

    /// Applies the edit under the record's lock.
    ///
    /// @throws Borrowers.NumberTaken if the member number is taken
    @Transactional
    public EditResult edit(UUID facilityId, UUID residentId, Function<Borrower, Borrower.Details> edit) {
        Borrower borrower = borrowers.findLocked(facilityId, residentId).orElse(null);
        if (borrower == null) {
            return new EditResult.Unknown();
        }
        Borrower.Details details = edit.apply(borrower);
        return borrower.isLinked()
                        && details.phone() != null
                        && !details.phone().equals(borrower.details().phone())
                ? new EditResult.PhoneIsLinked()
                : new EditResult.Edited(borrowers.edit(borrower, details));
    }
}
