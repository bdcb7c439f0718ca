package io.yike.demo.city;

import io.yike.demo.city.PlannedOrder.Fulfilment;
import io.yike.demo.city.PlannedOrder.Line;
import io.yike.demo.city.PlannedOrder.Payment;
import io.yike.demo.city.district.Address;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Estate;
import io.yike.demo.city.district.Household;
import io.yike.demo.city.district.Item;
import io.yike.demo.city.district.Item.Shelf;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.district.Shop.Behaviour;
import io.yike.demo.city.district.Shop.Stocked;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The northern estate of the pharmacy scenario: its stores, and its residents' orders for medicine.
final class NorthGate {

    /// The orders come from few houses, so that each map cell has enough cases to be published.
    private static final int HOUSES = 8;

    private final District district;
    private final Estate estate;
    private final List<Item> medicine;

    NorthGate(District district) {
        this.district = district;
        this.estate = district.streets().estate();
        this.medicine = district.catalogue().stream()
                .filter(item -> item.shelf() == Shelf.MEDICINE)
                .toList();
    }

    Coordinate middle() {
        return estate.middle();
    }

    /// A store that lists medicine but has no licence to sell it.
    Shop cornerShop() {
        return shop(new Name("北门小卖部", "Corner shop at the north gate"), estate.at(2_500, 200), Set.of());
    }

    /// The pharmacy that opens in the kiosk.
    Shop pharmacy() {
        return shop(new Name("苓叶药房北门店", "North Gate Pharmacy"), middle(), Set.of(Shelf.MEDICINE));
    }

    private Shop shop(Name name, Coordinate place, Set<Shelf> extraShelves) {
        var shelves = EnumSet.of(Shelf.DRINKS, Shelf.SNACKS);
        shelves.addAll(extraShelves);
        return new Shop(
                name.en(),
                name,
                Shop.Chain.LANTERN,
                new Address("北门新村" + name.zh(), "北门新村", place, "North Gate", "North Gate"),
                shelves,
                List.of(),
                Set.of(),
                Duration.ofMinutes(3),
                500,
                true,
                new Shop.Reach.Radius(1_200),
                district.catalogue().stream()
                        .filter(item -> shelves.contains(item.shelf()) || item.shelf() == Shelf.MEDICINE)
                        .map(item -> new Stocked(item, 500, item.shelfPriceFen()))
                        .toList(),
                new Behaviour(0, 0, 0, Duration.ZERO));
    }

    /// Pickup orders for medicine. Every call returns the same orders, except for their references.
    List<PlannedOrder> plannedOrders(int count, String label) {
        return IntStream.range(0, count)
                .mapToObj(number -> new PlannedOrder(
                        "%s-%02d".formatted(label, number),
                        new Fulfilment.Pickup(),
                        new Household(
                                new Name("邻居 " + number, "Neighbour " + number),
                                "+861990090%04d".formatted(number),
                                estate.houses().get(number % HOUSES)),
                        List.of(new Line(medicine.get(number % medicine.size()), 1, false)),
                        new Payment.Provider("tok_ok"),
                        true,
                        false,
                        Optional.empty()))
                .toList();
    }
}
