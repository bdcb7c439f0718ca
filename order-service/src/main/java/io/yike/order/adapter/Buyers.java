package io.yike.order.adapter;

import io.yike.contracts.order.model.KindJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.mandates.Mandates;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.rounds.RoundRequests;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Determines the buyer for whom a caller requests a quote or an order.
@Component
class Buyers {

    private final Mandates mandates;
    private final ChainStores chainStores;
    private final RoundRequests rounds;

    Buyers(Mandates mandates, ChainStores chainStores, RoundRequests rounds) {
        this.rounds = rounds;
        this.chainStores = chainStores;
        this.mandates = mandates;
    }

    /// Returns whose prices the caller pays.
    ///
    /// @param kind null for a routed order
    static PricedBy pricedBy(Caller caller, @Nullable KindJson kind, @Nullable Boolean entered) {
        boolean isStoresOwn = kind == KindJson.COUNTER || Boolean.TRUE.equals(entered);
        return !isStoresOwn && caller.has(Role.PLATFORM) ? PricedBy.PLATFORM : PricedBy.STORE;
    }

    /// Returns the buyer. Do not call it in a transaction, because it checks a named resident's mandate with
    /// identity-service.
    ///
    /// @param platformId required if the caller acts for several platforms
    /// @param residentId the resident whom the request names, if any
    /// @throws ProblemException 403 if the caller's role cannot buy this kind of order; 422 if the caller does not
    ///     act for the named party
    /// @throws ServiceUnavailable if the mandate cannot be checked
    Buyer of(
            Caller caller,
            RequestedBasket requested,
            @Nullable UUID platformId,
            @Nullable UUID residentId,
            @Nullable Boolean entered,
            @Nullable String card) {
        if (Boolean.TRUE.equals(entered)) {
            if (platformId != null || residentId != null) {
                throw RoundRequests.notPossibleIfEntered(platformId == null ? "residentId" : "platformId");
            }
            return rounds.buyerOfEntered(chainStores.expand(caller), requested, card != null);
        }
        UUID counter = requested.storeId();
        Caller acting = counter == null ? caller : chainStores.expandFor(counter, caller);
        Buyer buyer = requestedBuyer(mandates.actingForIfHeld(residentId, acting), requested, platformId, residentId);
        String holder = switch (buyer.role()) {
            case PLATFORM -> buyer.party();
            // A clerk can name a resident only as an agent with a mandate.
            case STORE -> Mandates.holder(caller);
            case RESIDENT -> null;
        };
        if (holder != null && buyer.residentId() != null && !mandates.holds(holder, buyer.residentId())) {
            throw residentUnknown();
        }
        return buyer;
    }

    /// Returns the chain to whose stores a request with `ownStores` is limited; null for any other request.
    ///
    /// @throws ProblemException 422 unless the buyer is a platform, and the caller also acts for it as a chain
    static @Nullable UUID ownChain(Caller caller, Buyer buyer, @Nullable Boolean ownStores) {
        if (!Boolean.TRUE.equals(ownStores)) {
            return null;
        }
        if (buyer.role() != Buyer.Role.PLATFORM || !caller.is(Role.CHAIN, buyer.id())) {
            throw Wire.refused(
                    "own_stores_not_possible", "Only a platform that is also a chain has own stores", "ownStores");
        }
        return buyer.id();
    }

    private static Buyer requestedBuyer(
            Caller caller, RequestedBasket requested, @Nullable UUID platformId, @Nullable UUID residentId) {
        return switch (requested.kind()) {
            case COUNTER -> store(caller, requested.storeId(), residentId);
            case ROUTED -> {
                caller.require(Role.PLATFORM, Role.RESIDENT, Role.AGENT);
                if (caller.has(Role.PLATFORM)) {
                    yield platform(caller, platformId, residentId);
                }
                if (caller.has(Role.RESIDENT)) {
                    yield resident(caller, platformId, residentId);
                }
                throw residentId == null
                        ? Wire.refused("resident_required", "The resident must be specified", "residentId")
                        : residentUnknown();
            }
        };
    }

    private static Buyer store(Caller caller, @Nullable UUID storeId, @Nullable UUID residentId) {
        caller.require(Role.STORE);
        if (storeId == null || !caller.is(Role.STORE, storeId)) {
            throw Wire.refused("store_unknown", "No such store", "storeId");
        }
        return new Buyer(Buyer.Role.STORE, storeId, residentId);
    }

    private static Buyer platform(Caller caller, @Nullable UUID platformId, @Nullable UUID residentId) {
        Set<UUID> callerPartyIds = Wire.partyIds(caller, Role.PLATFORM);
        if (platformId != null) {
            if (!callerPartyIds.contains(platformId)) {
                throw Wire.refused("platform_unknown", "No such platform", "platformId");
            }
            return new Buyer(Buyer.Role.PLATFORM, platformId, residentId);
        }
        if (callerPartyIds.size() != 1) {
            throw Wire.refused("platform_required", "The platform must be specified", "platformId");
        }
        return new Buyer(Buyer.Role.PLATFORM, callerPartyIds.iterator().next(), residentId);
    }

    private static Buyer resident(Caller caller, @Nullable UUID platformId, @Nullable UUID residentId) {
        Set<UUID> callerPartyIds = Wire.partyIds(caller, Role.RESIDENT);
        if (platformId != null) {
            throw Wire.refused("platform_unknown", "No such platform", "platformId");
        }
        if (callerPartyIds.isEmpty()) {
            throw new ProblemException(Problem.forbidden());
        }
        UUID self = residentId == null ? callerPartyIds.iterator().next() : residentId;
        if (!callerPartyIds.contains(self)) {
            throw residentUnknown();
        }
        return new Buyer(Buyer.Role.RESIDENT, self, self);
    }

    private static ProblemException residentUnknown() {
        return Wire.refused("resident_unknown", "No such resident", "residentId");
    }
}
