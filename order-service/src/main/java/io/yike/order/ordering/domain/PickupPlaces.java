package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Fulfilment;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Follows the place of a pickup order from its quote to the store that accepts it. The agreement keeps the place that
/// the buyer was last given, so that a change can be announced.
public final class PickupPlaces {

    private PickupPlaces() {}

    /// Returns the one place that every page and message names; empty while a store is being sought.
    public static Optional<PickupPlace> of(Order order) {
        if (order.fulfilment() != Fulfilment.PICKUP) {
            return Optional.empty();
        }
        PickupPlace given = order.agreement().sourcing().pickupPlace();
        if (given != null && given.storeId() == null) {
            return Optional.of(given);
        }
        return order.state()
                .findAcceptance()
                .map(bag -> keepingChange(PickupPlace.of(bag), given))
                .or(() -> Optional.ofNullable(given).filter(place -> !hasLeft(order, place)));
    }

    /// An acceptance has the location that its store had then.
    private static PickupPlace keepingChange(PickupPlace store, @Nullable PickupPlace given) {
        return given == null || given.changedAt() == null
                ? store
                : store.changed(given.point() == null ? store.point() : given.point(), given.changedAt());
    }

    private static boolean hasLeft(Order order, PickupPlace place) {
        return order.state() instanceof OrderState.Ended
                || PassingOn.wasPassedOnBy(order, place::isStore)
                || (order.state() instanceof OrderState.Offered(Offer offer, var _, var _, var _)
                        && !place.isStore(offer.storeId())
                        && !place.isNewerThan(offer.offeredAt()));
    }

    /// Handles a store that holds the order for a later window.
    public static Decision held(Order order, PickupPlace store) {
        Instant at = Objects.requireNonNull(store.since());
        PickupPlace given = order.agreement().sourcing().pickupPlace();
        if (order.state() instanceof OrderState.Placed) {
            return new Decision.Early("not authorised yet");
        }
        boolean isOutdated = !(order.state() instanceof OrderState.Waiting)
                || (given != null && given.isNewerThan(at))
                || (order.state() instanceof OrderState.Offered offered
                        && offered.offer().offeredAt().isAfter(at));
        if (isOutdated || (given != null && given.storeId() == null)) {
            return order.ignored();
        }
        return given == null || given.isStore(store.storeId())
                ? Decision.Changed.to(at(order, keepingChange(store, given)))
                : moved(Decision.Changed.to(order), store);
    }

    /// Adds the change of place to an acceptance, if the buyer was given another store.
    static Decision.Changed accepted(Decision.Changed change, Acceptance bag) {
        PickupPlace given = change.order().agreement().sourcing().pickupPlace();
        return given == null || given.storeId() == null || given.isStore(bag.storeId())
                ? change
                : moved(change, PickupPlace.of(bag));
    }

    /// Handles a store that has a new address.
    public static Decision storeMoved(Order order, UUID storeId, @Nullable Coordinate point, Instant at) {
        PickupPlace place = of(order)
                .or(() -> Optional.ofNullable(order.agreement().sourcing().pickupPlace()))
                .orElse(new PickupPlace(storeId, null, null, null, at, null, null));
        return order.state() instanceof OrderState.Ended || !place.isStore(storeId)
                ? order.ignored()
                : at(order, place.changed(point, at))
                        .transition(order.state(), at, new OrderEvent.PickupMoved(at, Actor.store(storeId), null));
    }

    private static Decision.Changed moved(Decision.Changed change, PickupPlace store) {
        Instant at = Objects.requireNonNull(store.since());
        return new Decision.Changed(
                at(change.order(), store.changed(store.point(), at)),
                Stream.concat(change.events().stream(), Stream.of(new OrderEvent.PickupMoved(at, Actor.SYSTEM, store)))
                        .toList());
    }

    private static Order at(Order order, PickupPlace place) {
        return order.withTerms(
                order.fulfilment(),
                order.deliveryFee(),
                order.window(),
                order.agreement().with(place),
                order.payBy());
    }
}
