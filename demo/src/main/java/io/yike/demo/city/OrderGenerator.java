package io.yike.demo.city;

import io.yike.demo.city.PlannedOrder.Fulfilment;
import io.yike.demo.city.PlannedOrder.Line;
import io.yike.demo.city.PlannedOrder.Payment;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Household;
import io.yike.demo.city.district.Item;
import io.yike.demo.city.district.Item.Shelf;
import io.yike.demo.city.district.SeededRandom;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.district.Shop.Reach;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Generates the households' orders of a day. The same seed gives the same orders every day, with other references.
public final class OrderGenerator {

    private static final Set<Shelf> EVERYDAY = Set.of(Shelf.DRINKS, Shelf.SNACKS, Shelf.HOUSEHOLD);
    private static final int MOST_LINES = 4;
    private static final double EVERYDAY_LINE_PROBABILITY = 0.88;
    private static final double SCARCE_LINE_PROBABILITY = 0.006;

    private final District district;
    private final String day;
    private final List<Item> everyday;
    private final List<Item> special;
    private final List<Item> scarce;

    /// @param day a prefix that makes the references of two days differ
    public OrderGenerator(District district, String day) {
        this.district = district;
        this.day = day;
        this.everyday = district.catalogue().stream()
                .filter(item -> !item.scarce() && EVERYDAY.contains(item.shelf()))
                .toList();
        this.special = district.catalogue().stream()
                .filter(item -> !item.scarce() && !EVERYDAY.contains(item.shelf()))
                .toList();
        this.scarce = district.catalogue().stream().filter(Item::scarce).toList();
    }

    public PlannedOrder plannedOrder(int number) {
        var random = SeededRandom.of(district.seed(), "wish/" + number);
        var household = random.oneOf(district.households());
        int kind = random.between(0, 99);
        var lines = lines(random);
        boolean leaveAtDoor = random.chance(0.3);
        boolean small = random.chance(0.1);
        Optional<Duration> cancels =
                random.chance(0.02) ? Optional.of(Duration.ofMillis(random.between(200, 12_000))) : Optional.empty();
        String reference = "%s-%05d".formatted(day, number);
        if (kind < 78) {
            return new PlannedOrder(
                    reference,
                    new Fulfilment.AsSoonAsPossible(),
                    household,
                    lines,
                    provider(random),
                    leaveAtDoor,
                    small,
                    cancels);
        } else if (kind < 84) {
            return new PlannedOrder(
                    reference,
                    new Fulfilment.AsSoonAsPossible(),
                    household,
                    lines,
                    new Payment.Cash(),
                    false,
                    small,
                    cancels);
        } else if (kind < 86) {
            return new PlannedOrder(
                    reference,
                    new Fulfilment.AsSoonAsPossible(),
                    household,
                    lines,
                    new Payment.CardAtDoor(),
                    false,
                    small,
                    cancels);
        } else if (kind < 95) {
            return new PlannedOrder(
                    reference,
                    new Fulfilment.Pickup(),
                    household,
                    lines,
                    provider(random),
                    false,
                    small,
                    Optional.empty());
        } else if (kind < 97) {
            var window = new Fulfilment.InWindow(Duration.ofMinutes(1), Duration.ofMinutes(30));
            return new PlannedOrder(reference, window, household, lines, provider(random), leaveAtDoor, small, cancels);
        }
        var shop = nearestShop(household);
        return new PlannedOrder(
                reference,
                new Fulfilment.AtCounter(shop),
                household,
                atCounter(random, shop),
                new Payment.Cash(),
                false,
                false,
                Optional.empty());
    }

    /// An ordinary order that most nearby stores can fulfil, for the demonstration.
    public PlannedOrder simpleOrder(int number) {
        var random = SeededRandom.of(district.seed(), "simple wish/" + number);
        return new PlannedOrder(
                "%s-%05d".formatted(day, number),
                new Fulfilment.AsSoonAsPossible(),
                random.oneOf(district.households()),
                random.sample(2, everyday).stream()
                        .map(item -> new Line(item, random.between(1, 2), true))
                        .toList(),
                new Payment.Provider("tok_ok"),
                true,
                false,
                Optional.empty());
    }

    /// Picks a payment token. Most succeed; a few provoke a provider failure or a decline.
    private static Payment provider(SeededRandom random) {
        int chance = random.between(0, 199);
        return new Payment.Provider(
                switch (chance) {
                    case 0 -> "tok_declined";
                    case 1 -> "tok_lost";
                    case 2 -> "tok_flaky";
                    default -> "tok_ok";
                });
    }

    private List<Line> lines(SeededRandom random) {
        var lines = new ArrayList<Line>();
        for (var item : random.sample(random.between(1, MOST_LINES), everyday)) {
            Item chosenItem = random.chance(EVERYDAY_LINE_PROBABILITY) ? item : random.oneOf(special);
            if (random.chance(SCARCE_LINE_PROBABILITY) && !scarce.isEmpty()) {
                chosenItem = random.oneOf(scarce);
            }
            var line = new Line(chosenItem, random.between(1, 3), random.chance(0.7));
            if (lines.stream().noneMatch(other -> other.item().equals(line.item()))) {
                lines.add(line);
            }
        }
        return lines;
    }

    private static List<Line> atCounter(SeededRandom random, Shop shop) {
        return random
                .sample(
                        random.between(1, 2),
                        shop.stock().stream()
                                .map(Shop.Stocked::item)
                                .filter(item -> EVERYDAY.contains(item.shelf()) && !item.scarce())
                                .toList())
                .stream()
                .map(item -> new Line(item, 1, true))
                .toList();
    }

    /// The nearest store that never closes and delivers within a radius.
    private Shop nearestShop(Household household) {
        return district.shops().stream()
                .filter(shop -> shop.neverCloses() && shop.reach() instanceof Reach.Radius)
                .min(Comparator.comparingDouble(shop ->
                        shop.address().point().metresTo(household.address().point())))
                .orElseThrow();
    }
}
