package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.CancellationRates;
import io.yike.payments.Money;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The further terms that an order was placed with. They are stored as one JSON value, so a new component needs no SQL.
///
/// @param discount the discount on the goods; the totals of the lines are already reduced by it
/// @param totalAtMost the maximum total that the buyer agreed to
/// @param testRun the scenario of a test order; null for a real order
/// @param cancellation the rates that the order was placed with; null for orders of earlier releases
/// @param settlement the terms between seller, store and carrier; null for orders of earlier releases
/// @param quoted the price and time that the order was placed on; null for orders of earlier releases
/// @param namedStore null if the order names no store
/// @param ageConfirmed whether the buyer confirmed being of legal age; null if the client did not ask
/// @param programme null if the order is under no programme
/// @param amendments null if the terms have not changed since
/// @param cardAtDoor true if a buyer who chose cash may pay by card instead, and otherwise null
/// @param coupon null if the order has none
/// @param chainId the chain whose stores alone may fulfil the order; null for all public stores
/// @param pickupPlace the place that the buyer was last given; null if none was before a store accepted
public record Agreement(
        @Nullable Money discount,
        @Nullable Money totalAtMost,
        @Nullable TestRun testRun,
        @Nullable CancellationRates cancellation,
        @Nullable SettlementTerms settlement,
        @Nullable QuotedTerms quoted,
        @Nullable NamedStore namedStore,
        @Nullable Boolean ageConfirmed,
        @Nullable ProgrammeTerms programme,
        @Nullable Amendments amendments,
        @Nullable Boolean cardAtDoor,
        @Nullable CouponTerms coupon,
        @Nullable UUID chainId,
        @Nullable PickupPlace pickupPlace) {

    public static final Agreement EMPTY =
            new Agreement(null, null, null, null, null, null, null, null, null, null, null, null, null, null);

    public Agreement with(TestRun run) {
        return copy(next -> next.testRun = run);
    }

    public Agreement with(CancellationRates rates, SettlementTerms terms) {
        return copy(next -> {
            next.cancellation = rates;
            next.settlement = terms;
        });
    }

    public Agreement with(QuotedTerms terms) {
        return copy(next -> next.quoted = terms);
    }

    public Agreement with(@Nullable NamedStore store) {
        return copy(next -> next.namedStore = store);
    }

    public Agreement with(ProgrammeTerms terms, Money subsidy) {
        return copy(next -> {
            next.programme = terms;
            next.discount = subsidy;
        });
    }

    public Agreement with(CouponTerms terms) {
        return copy(next -> {
            next.coupon = terms;
            next.discount = terms.amount();
        });
    }

    public Agreement with(PickupPlace place) {
        return copy(next -> next.pickupPlace = place);
    }

    public Agreement withinChain(UUID id) {
        return copy(next -> next.chainId = id);
    }

    public Agreement withCardAtDoor() {
        return copy(next -> next.cardAtDoor = true);
    }

    Agreement with(Amendments changes) {
        return copy(next -> next.amendments = changes);
    }

    Amendments changes() {
        return amendments == null ? Amendments.NONE : amendments;
    }

    public @Nullable UUID programmeId() {
        return programme == null ? null : programme.programmeId();
    }

    /// Whether the order has the prices of its store, less a programme's subsidy or a coupon.
    public boolean hasProgrammeOrCoupon() {
        return programme != null || coupon != null;
    }

    /// Whether the discount applies to this item. Only a programme limits it to some.
    boolean discounts(String sku) {
        return programme == null || programme.covers(sku);
    }

    /// Whether the buyer has taken the goods from the counter already.
    boolean isHandedOver() {
        return (programme != null && programme.handedOver()) || (coupon != null && coupon.handedOver());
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

    /// True if the order has joined a meal, and otherwise null.
    public @Nullable Boolean meal() {
        return namedStore == null ? null : namedStore.meal();
    }

    /// The pickup point at which the buyer collects the order; null for any other order.
    public @Nullable UUID pickupPointId() {
        return pickupPlace == null ? null : pickupPlace.pickupPointId();
    }

    /// The store that the buyer pays directly; null if there is none.
    public @Nullable UUID payeeStoreId() {
        return namedStore != null && namedStore.payee() ? namedStore.id() : null;
    }

    public QuotedTerms quotedTerms() {
        return quoted == null ? QuotedTerms.UNKNOWN : quoted;
    }

    private Agreement copy(Consumer<Copy> change) {
        Copy next = new Copy();
        change.accept(next);
        return new Agreement(
                next.discount,
                totalAtMost,
                next.testRun,
                next.cancellation,
                next.settlement,
                next.quoted,
                next.namedStore,
                ageConfirmed,
                next.programme,
                next.amendments,
                next.cardAtDoor,
                next.coupon,
                next.chainId,
                next.pickupPlace);
    }

    /// The components that a copy may replace.
    private final class Copy {
        @Nullable Money discount = discount();

        @Nullable TestRun testRun = testRun();

        @Nullable CancellationRates cancellation = cancellation();

        @Nullable SettlementTerms settlement = settlement();

        @Nullable QuotedTerms quoted = quoted();

        @Nullable NamedStore namedStore = namedStore();

        @Nullable ProgrammeTerms programme = programme();

        @Nullable Amendments amendments = amendments();

        @Nullable Boolean cardAtDoor = cardAtDoor();

        @Nullable CouponTerms coupon = coupon();

        @Nullable UUID chainId = chainId();

        @Nullable PickupPlace pickupPlace = pickupPlace();
    }
}
