package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.CancellationRates;
import io.yike.payments.Money;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What was agreed when an order was placed, beside what each order has. Kept whole, as JSON: what is added here is
/// stored and read without another line of code.
///
/// @param discount taken off the goods; the lines' totals are without it
/// @param totalAtMost what the buyer agreed to pay in all
/// @param testRun how it is to go, if it is a test
/// @param cancellation the rates that the order was placed with; null for orders of earlier releases
/// @param settlement the terms between seller, store and carrier; null for orders of earlier releases
/// @param quoted the price and time that it was placed on; null for orders of earlier releases
/// @param namedStore null if the order names no store
/// @param ageConfirmed whether the buyer confirmed being of legal age; null if the client did not ask
/// @param programme null if the order is under none
public record Agreement(
        @Nullable Money discount,
        @Nullable Money totalAtMost,
        @Nullable TestRun testRun,
        @Nullable CancellationRates cancellation,
        @Nullable SettlementTerms settlement,
        @Nullable QuotedTerms quoted,
        @Nullable NamedStore namedStore,
        @Nullable Boolean ageConfirmed,
        @Nullable ProgrammeTerms programme) {

    public static final Agreement NOTHING_MORE = new Agreement(null, null, null, null, null, null, null, null, null);

    public Agreement with(TestRun run) {
        return new Agreement(
                discount, totalAtMost, run, cancellation, settlement, quoted, namedStore, ageConfirmed, programme);
    }

    public Agreement with(CancellationRates rates, SettlementTerms terms) {
        return new Agreement(discount, totalAtMost, testRun, rates, terms, quoted, namedStore, ageConfirmed, programme);
    }

    public Agreement with(QuotedTerms terms) {
        return new Agreement(
                discount, totalAtMost, testRun, cancellation, settlement, terms, namedStore, ageConfirmed, programme);
    }

    public Agreement with(@Nullable NamedStore store) {
        return new Agreement(
                discount, totalAtMost, testRun, cancellation, settlement, quoted, store, ageConfirmed, programme);
    }

    public Agreement with(ProgrammeTerms terms, Money subsidy) {
        return new Agreement(
                subsidy, totalAtMost, testRun, cancellation, settlement, quoted, namedStore, ageConfirmed, terms);
    }

    public @Nullable UUID programmeId() {
        return programme == null ? null : programme.programmeId();
    }

    public boolean isAgeConfirmed() {
        return Boolean.TRUE.equals(ageConfirmed);
    }

    public @Nullable UUID onlyStoreId() {
        return namedStore == null ? null : namedStore.id();
    }

    public @Nullable UUID roundId() {
        return namedStore == null ? null : namedStore.roundId();
    }

    /// The store that the buyer pays directly; null if there is none.
    public @Nullable UUID payeeStoreId() {
        return namedStore != null && namedStore.payee() ? namedStore.id() : null;
    }

    public QuotedTerms quotedTerms() {
        return quoted == null ? QuotedTerms.UNKNOWN : quoted;
    }
}
