package io.yike.store.holidays;

import io.yike.kit.time.OpeningHours;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.OwnDelivery;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.ComingOrders;
import io.yike.store.routing.domain.ComingOrder;
import io.yike.store.supply.DeliveryHours;
import io.yike.store.supply.StoredDeliveryHours;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Service;

/// Finds the orders held for later that new holidays would affect, and what those days would close.
@Service
public class FindHolidayOrders {

    private final Stores stores;
    private final ComingOrders comingOrders;
    private final StoredDeliveryHours deliveryHours;
    private final Clock clock;

    FindHolidayOrders(Stores stores, ComingOrders comingOrders, StoredDeliveryHours deliveryHours, Clock clock) {
        this.stores = stores;
        this.comingOrders = comingOrders;
        this.deliveryHours = deliveryHours;
        this.clock = clock;
    }

    /// An affected order.
    ///
    /// @param storeCloses false if the store stays open, and only the couriers rest
    public record Affected(ComingOrder order, Store store, boolean storeCloses) {}

    /// A store that would close, with the days in order.
    public record Closure(Store store, List<LocalDate> dates) {}

    /// Returns the stores that would close, by name.
    public List<Closure> closures(Set<LocalDate> dates) {
        return allStores().stream()
                .filter(store -> !store.isRetired() && !store.profile().unattended())
                .map(store -> new Closure(store, store.profile().hours().closedBy(dates)))
                .filter(closure -> !closure.dates().isEmpty())
                .sorted(Comparator.comparing(
                        closure -> closure.store().profile().name()))
                .toList();
    }

    /// Whether one of the days would lose its delivery hours.
    public boolean stopsDeliveries(Set<LocalDate> dates) {
        OpeningHours hours = deliveryHours.get().hours();
        return hours != null && !hours.closedBy(dates).isEmpty();
    }

    /// Returns the orders, earliest first.
    public List<Affected> on(Set<LocalDate> dates) {
        Instant now = clock.instant();
        DeliveryHours couriers = deliveryHours.get();
        List<Affected> affected = new ArrayList<>();
        Map<UUID, List<ComingOrder>> held = comingOrders.byStore();
        for (Store store : allStores()) {
            OpeningHours before = store.profile().hours();
            OpeningHours after = store.profile()
                    .withHolidays(before.holidays().plus(dates).dates())
                    .hours();
            for (ComingOrder order : held.getOrDefault(store.id(), List.of())) {
                boolean storeCloses = order.fits(before, store, now) && !order.fits(after, store, now);
                boolean needsCourier = order.fulfilment() != Fulfilment.PICKUP
                        && store.profile().ownDelivery() == OwnDelivery.NEVER;
                if (storeCloses
                        || (needsCourier && couriers.wouldExclude(order.window().start(), dates))) {
                    affected.add(new Affected(order, store, storeCloses));
                }
            }
        }
        affected.sort(Comparator.comparing(each -> each.order().window().start()));
        return affected;
    }

    private List<Store> allStores() {
        return stores.list(null, null, false, null, null, Integer.MAX_VALUE);
    }
}
