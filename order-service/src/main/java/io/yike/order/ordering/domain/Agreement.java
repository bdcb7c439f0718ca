package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The further terms that an order was placed with. They are stored as one flat JSON object, so a new component of a
/// group needs no SQL, but its name must be unique among all groups.
///
/// @param testRun the scenario of a test order; null for a real order
/// @param quoted the price and time that the order was placed on; null for orders of earlier releases
/// @param amendments null if the terms have not changed since
public record Agreement(
        BuyerStatements statements,
        Reduction reduction,
        Sourcing sourcing,
        CityTerms cityTerms,
        @Nullable TestRun testRun,
        @Nullable QuotedTerms quoted,
        @Nullable Amendments amendments) {

    public static final Agreement EMPTY =
            new Agreement(BuyerStatements.NONE, Reduction.NONE, Sourcing.ANY, CityTerms.NONE, null, null, null);

    /// The terms of a request, to which placing adds the city's.
    public static Agreement requested(
            BuyerStatements statements,
            @Nullable Money discount,
            Sourcing sourcing,
            @Nullable TestRun testRun,
            QuotedTerms quoted) {
        return new Agreement(
                statements, new Reduction(discount, null, null), sourcing, CityTerms.NONE, testRun, quoted, null);
    }

    public Agreement with(TestRun run) {
        return new Agreement(statements, reduction, sourcing, cityTerms, run, quoted, amendments);
    }

    public Agreement with(CityTerms terms) {
        return new Agreement(statements, reduction, sourcing, terms, testRun, quoted, amendments);
    }

    public Agreement with(QuotedTerms terms) {
        return new Agreement(statements, reduction, sourcing, cityTerms, testRun, terms, amendments);
    }

    Agreement with(Amendments changes) {
        return new Agreement(statements, reduction, sourcing, cityTerms, testRun, quoted, changes);
    }

    private Agreement with(Reduction next) {
        return new Agreement(statements, next, sourcing, cityTerms, testRun, quoted, amendments);
    }

    private Agreement with(Sourcing next) {
        return new Agreement(statements, reduction, next, cityTerms, testRun, quoted, amendments);
    }

    public Agreement with(ProgrammeTerms terms, Money subsidy) {
        return with(new Reduction(subsidy, terms, reduction.coupon()));
    }

    public Agreement with(CouponTerms terms) {
        return with(new Reduction(terms.amount(), reduction.programme(), terms));
    }

    public Agreement with(@Nullable NamedStore store) {
        return with(new Sourcing(store, sourcing.chainId(), sourcing.pickupPlace()));
    }

    public Agreement with(PickupPlace place) {
        return with(new Sourcing(sourcing.namedStore(), sourcing.chainId(), place));
    }

    public Agreement withinChain(UUID id) {
        return with(new Sourcing(sourcing.namedStore(), id, sourcing.pickupPlace()));
    }

    Amendments changes() {
        return amendments == null ? Amendments.NONE : amendments;
    }

    public @Nullable UUID programmeId() {
        ProgrammeTerms programme = reduction.programme();
        return programme == null ? null : programme.programmeId();
    }

    /// Whether the order has the prices of its store, less a programme's subsidy or a coupon.
    public boolean hasProgrammeOrCoupon() {
        return reduction.programme() != null || reduction.coupon() != null;
    }

    /// Whether the discount applies to this item. Only a programme limits it to some.
    boolean discounts(String sku) {
        ProgrammeTerms programme = reduction.programme();
        return programme == null || programme.covers(sku);
    }

    /// Whether the buyer has taken the goods from the counter already.
    boolean isHandedOver() {
        ProgrammeTerms programme = reduction.programme();
        CouponTerms coupon = reduction.coupon();
        return (programme != null && programme.handedOver()) || (coupon != null && coupon.handedOver());
    }

    public boolean isAgeConfirmed() {
        return Boolean.TRUE.equals(statements.ageConfirmed());
    }

    public @Nullable UUID onlyStoreId() {
        return findNamedStore().map(NamedStore::id).orElse(null);
    }

    public @Nullable UUID roundId() {
        return findNamedStore().map(NamedStore::roundId).orElse(null);
    }

    /// True if the order has joined a meal, and otherwise null.
    public @Nullable Boolean meal() {
        return findNamedStore().map(NamedStore::meal).orElse(null);
    }

    /// The pickup point at which the buyer collects the order; null for any other order.
    public @Nullable UUID pickupPointId() {
        PickupPlace place = sourcing.pickupPlace();
        return place == null ? null : place.pickupPointId();
    }

    /// The store that the buyer pays directly; null if there is none.
    public @Nullable UUID payeeStoreId() {
        return findNamedStore().filter(NamedStore::payee).map(NamedStore::id).orElse(null);
    }

    public QuotedTerms quotedTerms() {
        return quoted == null ? QuotedTerms.UNKNOWN : quoted;
    }

    private Optional<NamedStore> findNamedStore() {
        return Optional.ofNullable(sourcing.namedStore());
    }
}
