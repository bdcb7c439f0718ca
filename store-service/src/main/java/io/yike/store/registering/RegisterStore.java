package io.yike.store.registering;

import io.yike.kit.id.Ids;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Claim;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Store;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Registers stores and takes in their edits. A new store is open, within its hours. Where it is and what it may sell
/// count once an operator has confirmed them: until then the confirmed place and licences hold, and a store without
/// any is on no map.
@Service
@Transactional
public class RegisterStore {

    private final Stores stores;
    private final Claims claims;
    private final TrustedChains trustedChains;
    private final Ids ids;
    private final Clock clock;

    RegisterStore(Stores stores, Claims claims, TrustedChains trustedChains, Ids ids, Clock clock) {
        this.stores = stores;
        this.claims = claims;
        this.trustedChains = trustedChains;
        this.ids = ids;
        this.clock = clock;
    }

    public Store register(Profile profile, Editor by) {
        Instant now = clock.instant();
        Availability open = new Availability(Availability.State.OPEN, null, now);
        if (by instanceof Editor.Operator(String subject)) {
            Store store = new Store(ids.next(), profile, open, 1, now);
            stores.add(store, subject);
            return store;
        }
        Claim claim = Claim.of(profile);
        Profile unlicensed = profile.with(new Claim(claim.address(), claim.point(), Map.of()));
        Store store = new Store(ids.next(), unlicensed, open, 1, now);
        stores.add(store, null);
        claims.put(store.id(), claim, now);
        return withTrustedPlace(store);
    }

    /// What became of an edit or a review.
    public sealed interface StoreEdit {

        record Edited(Store store) implements StoreEdit {}

        /// The store was edited since the version that was seen.
        record Stale() implements StoreEdit {}

        /// A store changes neither its place nor its licences.
        record OperatorRequired(String field) implements StoreEdit {}

        record NothingProposed() implements StoreEdit {}
    }

    public StoreEdit edit(UUID storeId, long version, Profile profile, Editor by) {
        Store store = stores.lock(storeId).orElseThrow();
        if (store.version() != version) {
            return new StoreEdit.Stale();
        }
        Claim confirmed = Claim.of(store.profile());
        Claim claim = Claim.of(profile);
        Instant now = clock.instant();
        return switch (by) {
            case Editor.Operator(String subject) -> {
                if (!claim.isSameAs(confirmed) || !stores.isConfirmed(storeId)) {
                    claims.remove(storeId);
                }
                yield confirmed(store, profile, subject);
            }
            case Editor.Chain _ -> {
                boolean known = claims.find(storeId)
                        .filter(unconfirmed -> unconfirmed.claim().isSameAs(claim))
                        .isPresent();
                if (!known && !claim.isSameAs(confirmed)) {
                    claims.put(storeId, claim, now);
                }
                yield new StoreEdit.Edited(withTrustedPlace(save(store, profile.with(confirmed))));
            }
            case Editor.Till _ -> {
                if (!claim.isSamePlaceAs(confirmed)) {
                    yield new StoreEdit.OperatorRequired(
                            claim.address().equals(confirmed.address()) ? "point" : "address");
                }
                yield claim.isSameAs(confirmed)
                        ? new StoreEdit.Edited(save(store, profile.with(confirmed)))
                        : new StoreEdit.OperatorRequired("licences");
            }
        };
    }

    /// Submits the store's licences for review. A proposed place that still waits stays in the claim.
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
        Claim claim = new Claim(place.address(), place.point(), licences);
        if (isConfirmed && claim.isSameAs(current)) {
            claims.remove(storeId);
        } else {
            claims.put(storeId, claim, clock.instant());
        }
        return new StoreEdit.Edited(save(store, store.profile()));
    }

    /// Confirms the waiting place of a store whose chain has just become trusted.
    void confirmTrustedPlace(UUID storeId) {
        withTrustedPlace(stores.lock(storeId).orElseThrow());
    }

    /// Confirms the place that a trusted chain claims; claimed licences keep waiting. A store that holds a
    /// licence does not move this way, because a licence is issued for its premises.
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
        Store saved = save(store, store.profile().with(new Claim(claim.address(), claim.point(), Map.of())));
        stores.confirm(saved, "trusted chain " + chainId);
        return saved;
    }

    /// An operator's decision about what the chain or the store claims.
    ///
    /// @param refusal why not; null confirms it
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

    private Store save(Store store, Profile profile) {
        Store saved = new Store(store.id(), profile, store.availability(), store.version() + 1, store.registeredAt());
        stores.save(saved);
        return saved;
    }
}
