package io.yike.payments.ledger;

import io.yike.payments.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;

/// Money that an operator moves between two parties, for a case that no rule covers.
///
/// @param id also the id of its journal
/// @param subjectId the order, booking or pickup
/// @param payer the account that is debited
/// @param payee the account that is credited
/// @param amount always positive
/// @param postedBy the subject of the operator's login
public record Adjustment(
        UUID id,
        UUID subjectId,
        String payer,
        String payee,
        Money amount,
        String reason,
        String postedBy,
        LocalDate day,
        Instant postedAt) {

    /// The code of its entries, and the kind of its journal before the id.
    public static final String CODE = "adjustment";
}
