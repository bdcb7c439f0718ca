package io.yike.order.quoting.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What somebody wants, where and when, before it is known what it costs. Made by [BasketRules], so that all there is
/// keeps the rules.
///
/// @param storeId the store of a counter order, else null
/// @param destination where the goods go, or where the resident who fetches them is; null only for counter pickups
/// @param window null for as soon as possible
/// @param underProgramme whether the store's kept items can be bought without a round
/// @param prepaid whether the buyer has said that they pay in advance, which a vending machine requires
public record Wanted(
        PricedBy pricedBy,
        Kind kind,
        Fulfilment fulfilment,
        @Nullable UUID storeId,
        List<WantedLine> lines,
        @Nullable Coordinate destination,
        @Nullable Window window,
        StoreChoice stores,
        boolean underProgramme,
        boolean prepaid) {

    public Wanted {
        lines = List.copyOf(lines);
    }

    /// What it costs: a platform's prices are its own, everybody else pays the store's.
    ///
    /// @param atStore by item, what one costs at the store that is asked first, as far as that is known
    /// @return empty while nobody has said what one of the items costs
    public Optional<Basket> cost(Map<Article, Money> atStore) {
        return at(line -> {
            Money price = pricedBy == PricedBy.PLATFORM ? null : atStore.get(line.article());
            return price == null ? line.named() : price;
        });
    }

    /// Without the pieces that are missing.
    public Wanted less(List<Missing> missing) {
        Map<String, Integer> gone = new HashMap<>();
        missing.forEach(line -> gone.put(line.sku(), line.quantity()));
        List<WantedLine> there = new ArrayList<>();
        for (WantedLine line : lines) {
            int lacking = gone.getOrDefault(line.sku(), 0);
            int less = Math.min(line.quantity(), lacking);
            gone.put(line.sku(), lacking - less);
            if (less < line.quantity()) {
                there.add(line.less(less));
            }
        }
        return new Wanted(
                pricedBy, kind, fulfilment, storeId, there, destination, window, stores, underProgramme, prepaid);
    }

    /// The same for a buyer who pays in advance.
    public Wanted paidInAdvance() {
        return new Wanted(
                pricedBy, kind, fulfilment, storeId, lines, destination, window, stores, underProgramme, true);
    }

    /// The same under a programme. Prices that the buyer named do not count, because the office pays a share.
    public Wanted forProgramme() {
        List<WantedLine> unpriced = lines.stream()
                .map(line -> new WantedLine(
                        line.sku(),
                        line.name(),
                        line.quantity(),
                        null,
                        line.substitution(),
                        null,
                        null,
                        line.weightGrams()))
                .toList();
        return new Wanted(pricedBy, kind, fulfilment, storeId, unpriced, destination, window, stores, true, prepaid);
    }

    /// What of it earns a free delivery: a price that a buyer names for what no store is known to have counts nothing.
    public Optional<Basket> worth(Map<Article, Money> atStore, String currency) {
        return pricedBy == PricedBy.PLATFORM
                ? cost(atStore)
                : at(line -> atStore.getOrDefault(line.article(), Money.zero(currency)));
    }

    /// What it may cost in the end. Whoever named a price pays no more, whichever store fills the order. At a counter
    /// nobody but the store has a say.
    ///
    /// @param shown by item, what the buyer was shown, or would have been
    /// @return empty while nobody has said what one of the items costs
    public Optional<Basket> most(Map<Article, Money> shown) {
        return kind == Kind.COUNTER
                ? cost(shown)
                : at(line -> line.named() == null ? shown.get(line.article()) : line.named());
    }

    /// At no price, to say that nobody serves it.
    public Basket unpriced(String currency) {
        return at(line -> line.named() == null ? Money.zero(currency) : line.named())
                .orElseThrow();
    }

    private Optional<Basket> at(Function<WantedLine, @Nullable Money> price) {
        List<BasketLine> priced = new ArrayList<>();
        for (WantedLine line : lines) {
            Money unitPrice = price.apply(line);
            if (unitPrice == null) {
                return Optional.empty();
            }
            priced.add(line.at(unitPrice));
        }
        return Optional.of(new Basket(kind, fulfilment, storeId, priced, destination, window));
    }
}
