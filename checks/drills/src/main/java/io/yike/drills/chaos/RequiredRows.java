package io.yike.drills.chaos;

import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.util.List;

/// The invariants for which every chaos run creates rows. Without any, an invariant holds but proves nothing.
final class RequiredRows {

    static final List<String> STATEMENTS = List.of(
            "Nobody pays twice at a wallet",
            "What a wallet took equals what was kept, refunded and is still owed",
            "Every acknowledged refund is in the ledger once",
            "Every acknowledged adjustment is in the ledger once",
            "Every acknowledged refund of a booking is paid and posted once",
            "Every acknowledged refund of a pickup is paid and posted once",
            "No round is oversold",
            "Every order of a failed round is cancelled and refunded once",
            "No allowance is exceeded",
            "No campaign exceeds its budget, and no resident has two of its coupons",
            "No coupon is spent twice",
            "Every acknowledged coupon is stored");

    private RequiredRows() {}

    /// Lists the required invariants that had no rows, or were not checked at all.
    static List<String> missingIn(List<Invariant> invariants) {
        return STATEMENTS.stream()
                .filter(statement -> invariants.stream()
                        .noneMatch(invariant -> invariant.statement().equals(statement) && invariant.rowsChecked() > 0))
                .toList();
    }
}
