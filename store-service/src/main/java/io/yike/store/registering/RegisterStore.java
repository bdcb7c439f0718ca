package io.yike.store.registering;

import io.yike.kit.holidays.CityHolidays;
import io.yike.kit.id.Ids;
import io.yike.kit.time.OpeningHours;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Claim;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Seller;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Premises;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Registers stores and applies their edits. A new store is open within its hours. A place or licence takes effect when
/// an operator confirms it. Until then the previously confirmed ones apply, and a store that was never confirmed is not
/// in the index.
@Service
@Transactional
public class RegisterStore {

    private final Stores stores;
    private final Claims claims;
    private final FormerSellers formerSellers;
    private final TrustedChains trustedChains;
    private final ChangeAvailability availability;
    private final CityHolidays holidays;
    private final Ids ids;
    private final OwnerDepartures departures;
    private final Clock clock;

    RegisterStore(
            Stores stores,
            Claims claims,
            FormerSellers formerSellers,
            TrustedChains trustedChains,
            ChangeAvailability availability,
            CityHolidays holidays,
            Ids ids,
            Clock clock,
            OwnerDepartures departures) {
        this.departures = departures;
        this.stores = stores;
        this.claims = claims;
        this.formerSellers = formerSellers;
        this.trustedChains = trustedChains;
        this.availability = availability;
        this.holidays = holidays;
        this.ids = ids;
        this.clock = clock;
    }

    public Store register(Profile stated, Editor editor) {
        Profile profile = stated.withHolidays(holidays.lockDates());
        Instant now = clock.instant();
        Availability open = new Availability(Availability.State.OPEN, null, now);
        if (editor instanceof Editor.Operator(String subject)) {
            Store store = new Store(ids.next(), profile, open, 1, now);
            stores.add(store, subject);
            return store;
        }
        Claim claim = Claim.of(profile);
        Profile unlicensed = profile.with(claim.withLicences(Map.of()));
        Store store = new Store(ids.next(), unlicensed, open, 1, now);
        stores.add(store, null);
        claims.put(store.id(), claim, now);
        return withTrustedPlace(store);
    }

    /// The outcome of an edit or a review.
    public sealed interface StoreEdit {

        record Edited(Store store) implements StoreEdit {}

        /// The store was edited after the caller read it.
        record Stale() implements StoreEdit {}

        /// The store tried to change its own place or licences, which needs an operator.
        record OperatorRequired(String field) implements StoreEdit {}

        /// Another store of the chain has the reference.
        record ReferenceTaken() implements StoreEdit {}

        record NothingProposed() implements StoreEdit {}
    }

    public StoreEdit edit(UUID storeId, long version, Profile profile, Editor editor) {
        if (stores.isReferenceTaken(profile, storeId)) {
            return new StoreEdit.ReferenceTaken();
        }
        Store store = stores.lock(storeId).orElseThrow();
        if (store.version() != version) {
            return new StoreEdit.Stale();
        }
        Claim confirmed = Claim.of(store.profile());
        Claim claim = Claim.of(profile);
        Instant now = clock.instant();
        return switch (editor) {
            case Editor.Operator(String subject) -> {
                if (!claim.isSameAs(confirmed)) {
                    claims.remove(storeId);
                } else if (!stores.isConfirmed(storeId)) {
                    // An edit of other fields is no review.
                    yield new StoreEdit.Edited(save(store, profile.with(confirmed)));
                }
                yield confirmed(store, profile, subject);
            }
            case Editor.Chain _ -> {
                boolean isAlreadyProposed = claims.find(storeId)
                        .filter(unconfirmed -> unconfirmed.claim().isSameAs(claim))
                        .isPresent();
                if (!isAlreadyProposed && !claim.isSameAs(confirmed)) {
                    claims.put(storeId, claim, now);
                }
                yield new StoreEdit.Edited(withTrustedPlace(save(store, profile.with(confirmed))));
            }
            case Editor.StoreItself _ -> {
                if (!claim.isSamePlaceAs(confirmed)) {
                    yield new StoreEdit.OperatorRequired(changedField(claim, confirmed));
                }
                yield claim.isSameAs(confirmed)
                        ? new StoreEdit.Edited(save(store, profile.with(confirmed)))
                        : new StoreEdit.OperatorRequired("licences");
            }
        };
    }

    /// Like [#edit], for an operator's edit that gives the store another owner.
    public StoreEdit handOver(UUID storeId, long version, Profile profile, Editor editor) {
        StoreEdit outcome = edit(storeId, version, profile, editor);
        if (outcome instanceof StoreEdit.Edited) {
            departures.publish(storeId, false, clock.instant());
        }
        return outcome;
    }

    /// Changes only the opening hours, starting from the latest ones.
    public void changeHours(UUID storeId, UnaryOperator<OpeningHours> change) {
        Store store = stores.lock(storeId).orElseThrow();
        save(store, store.profile().withHours(change.apply(store.profile().hours())));
    }

    private static String changedField(Claim claim, Claim confirmed) {
        if (!claim.address().equals(confirmed.address())) {
            return "address";
        }
        return Objects.equals(claim.secondAddress(), confirmed.secondAddress()) ? "point" : "secondAddress";
    }

    /// Submits the store's licences for review. A proposed address and location that still await review stay in
    /// the proposal.
    public StoreEdit proposeLicences(UUID storeId, long version, Map<Licence, Profile.HeldLicence> licences) {
        Store store = stores.lock(storeId).orElseThrow();
        if (store.version() != version) {
            return new StoreEdit.Stale();
        }
        Claim current = Claim.of(store.profile());
        boolean isConfirmed = stores.isConfirmed(storeId);
        Claim place = claims.find(storeId)
                .filter(unconfirmed -> unconfirmed.refusedBecause() == null || !isConfirmed)
                .map(Claims.Unconfirmed::claim)
                .orElse(current);
        Claim claim = place.withLicences(licences);
        if (isConfirmed && claim.isSameAs(current)) {
            claims.remove(storeId);
        } else {
            claims.put(storeId, claim, clock.instant());
        }
        return new StoreEdit.Edited(save(store, store.profile()));
    }

    /// Confirms the proposed address and location of a store whose chain has just become trusted.
    void confirmTrustedPlace(UUID storeId) {
        withTrustedPlace(stores.lock(storeId).orElseThrow());
    }

    /// Confirms the address and location that a trusted chain proposes; proposed licences still await review. A
    /// store that holds a licence does not move this way, because a licence is issued for its premises.
    private Store withTrustedPlace(Store store) {
        UUID chainId = store.profile().chainId();
        if (chainId == null || !store.profile().licences().isEmpty() || !trustedChains.contains(chainId)) {
            return store;
        }
        Claim claim = claims.find(store.id())
                .filter(unconfirmed -> unconfirmed.refusedBecause() == null)
                .map(Claims.Unconfirmed::claim)
                .orElse(null);
        if (claim == null || (stores.isConfirmed(store.id()) && claim.isSamePlaceAs(Claim.of(store.profile())))) {
            return store;
        }
        if (claim.licences().isEmpty()) {
            claims.remove(store.id());
        }
        Store saved = save(store, store.profile().with(claim.withLicences(Map.of())));
        stores.confirm(saved, "trusted chain " + chainId);
        return saved;
    }

    /// Applies an operator's decision on a proposed place and licences.
    ///
    /// @param refusal the reason for rejecting them; null confirms them
    public StoreEdit review(UUID storeId, long version, @Nullable String refusal, String subject) {
        Store store = stores.lock(storeId).orElseThrow();
        if (store.version() != version) {
            return new StoreEdit.Stale();
        }
        Claims.Unconfirmed unconfirmed = claims.find(storeId).orElse(null);
        if (unconfirmed == null) {
            return new StoreEdit.NothingProposed();
        }
        if (refusal != null) {
            claims.refuse(storeId, refusal);
            return new StoreEdit.Edited(save(store, store.profile()));
        }
        claims.remove(storeId);
        return confirmed(store, store.profile().with(unconfirmed.claim()), subject);
    }

    private StoreEdit confirmed(Store store, Profile profile, String subject) {
        Store saved = save(store, profile);
        stores.confirm(saved, subject);
        return new StoreEdit.Edited(saved);
    }

    private Store save(Store store, Profile edited) {
        // A change of the holidays that is not committed yet waits for this store's lock, and then updates it.
        Profile profile = edited.withHolidays(holidays.dates());
        Store saved = new Store(store.id(), profile, store.availability(), store.version() + 1, store.registeredAt());
        stores.save(saved);
        Seller seller = Seller.of(store.profile());
        if (!seller.equals(Seller.of(profile))) {
            formerSellers.add(store.id(), seller, clock.instant());
        }
        if (new Premises(profile.point(), profile.address())
                .isElsewhereThan(
                        new Premises(store.profile().point(), store.profile().address()))) {
            availability.announceMove(store.id());
        }
        if (!profile.hours().equals(store.profile().hours())
                || !profile.zone().equals(store.profile().zone())) {
            availability.recheckOrders(store.id());
        }
        return saved;
    }
}
