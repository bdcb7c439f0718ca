package io.yike.recycling.pickups.adapter;

import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.mandates.Mandates;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.wire.Access;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Loads a pickup if the caller has access to it. Any other pickup is not found.
@Component
class PickupAccess {

    private final Pickups pickups;
    private final Mandates mandates;
    private final CurrentCaller currentCaller;

    PickupAccess(Pickups pickups, Mandates mandates, CurrentCaller currentCaller) {
        this.pickups = pickups;
        this.mandates = mandates;
        this.currentCaller = currentCaller;
    }

    /// Loads the pickup if the caller is its resident, has their mandate, or is an operator.
    Pickup readable(UUID pickupId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.OPERATOR, Role.AGENT);
        return pickups.find(pickupId)
                .filter(pickup -> caller.has(Role.OPERATOR) || actsForResidentOf(pickup, caller))
                .orElseThrow(Access::notFound);
    }

    /// Loads the pickup if the caller is its resident, who alone may pay by checkout.
    Pickup payable(UUID pickupId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT);
        return pickups.find(pickupId)
                .filter(pickup -> caller.is(Role.RESIDENT, pickup.residentId()))
                .orElseThrow(Access::notFound);
    }

    boolean actsForResidentOf(Pickup pickup, Caller caller) {
        return caller.is(Role.RESIDENT, pickup.residentId())
                || mandates.actingFor(pickup.residentId(), caller).is(Role.RESIDENT, pickup.residentId());
    }

    /// Loads the pickup if the caller is an operator.
    Pickup forOperator(UUID pickupId) {
        currentCaller.get().require(Role.OPERATOR);
        return pickups.find(pickupId).orElseThrow(Access::notFound);
    }

    /// Returns the caller as the actor of a change.
    Actor actor() {
        Caller caller = currentCaller.get();
        return new Actor(caller.has(Role.OPERATOR) ? Actor.Kind.OPERATOR : Actor.Kind.RESIDENT, caller.subject());
    }
}
