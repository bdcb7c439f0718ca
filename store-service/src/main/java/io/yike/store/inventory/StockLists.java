package io.yike.store.inventory;

import static io.yike.kit.wire.WireValues.constantOrNull;

import io.yike.facts.CityFacts;
import io.yike.kit.jdbc.Row;
import io.yike.payments.Money;
import io.yike.search.Best;
import io.yike.store.catalogue.Category;
import io.yike.store.ranking.Pounds;
import io.yike.store.ranking.Weight;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Store;
import io.yike.store.restrictions.StoreRules;
import java.sql.SQLException;
import java.text.Collator;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Groups a store's items by category and stock state. Both depend on rules that the database does not have, so it
/// reads a few columns of every item.
@Repository
public class StockLists {

    /// The most pieces, kilograms or pounds that count as low stock.
    private static final int LOW_STOCK = 5;

    /// The category of items that have none. Other ids have no underscore beside letters.
    private static final Category NONE = new Category("_none", Integer.MAX_VALUE, "", Map.of(), null, List.of());

    /// An item's state, with those that need the staff's attention first.
    public enum State {
        SHORT,
        MISSING,
        BLOCKED,
        LOW,
        IN_STOCK,
        OUT,
        OFF_SALE
    }

    /// An item's place in the list.
    public record Line(String sku, String name, Category category, State state, boolean hasSpecialPrice) {}

    /// Some or all of a store's items.
    public record StockList(List<Line> lines, Locale locale) {

        /// Keeps the items with this category and state; null allows any.
        public StockList only(@Nullable String categoryId, @Nullable State state) {
            return new StockList(
                    lines.stream()
                            .filter(line ->
                                    categoryId == null || line.category().id().equals(categoryId))
                            .filter(line -> state == null || line.state() == state)
                            .toList(),
                    locale);
        }

        public StockList withSpecialPrice() {
            return new StockList(lines.stream().filter(Line::hasSpecialPrice).toList(), locale);
        }

        /// Returns the SKUs of one page, by state and then by name.
        public List<String> page(int offset, int limit) {
            Comparator<Line> order = Comparator.comparing(Line::state)
                    .thenComparing(Line::name, Collator.getInstance(locale))
                    .thenComparing(Line::sku);
            return Best.of(lines, order, offset + limit).stream()
                    .skip(offset)
                    .map(Line::sku)
                    .toList();
        }

        public SortedMap<Category, Integer> countByCategory() {
            SortedMap<Category, Integer> counts = new TreeMap<>(Category.SHOP_ORDER);
            lines.forEach(line -> counts.merge(line.category(), 1, Integer::sum));
            return counts;
        }

        public Map<State, Integer> countByState() {
            Map<State, Integer> counts = new EnumMap<>(State.class);
            lines.forEach(line -> counts.merge(line.state(), 1, Integer::sum));
            return counts;
        }
    }

    private final JdbcClient jdbc;
    private final CityFacts city;
    private final Clock clock;

    StockLists(JdbcClient jdbc, CityFacts city, Clock clock) {
        this.jdbc = jdbc;
        this.city = city;
        this.clock = clock;
    }

    public StockList of(Store store, StoreRules rules) {
        Instant now = clock.instant();
        List<Line> lines = jdbc.sql("""
                        SELECT sku, name, category, licence, capability, on_sale, shortage, unit_grams, price_currency,
                               missing_since IS NOT NULL AS missing, on_hand - reserved AS available, %s AS special,
                               uncounted
                          FROM item WHERE store_id = :store""".formatted(PricingColumns.HAS_SPECIAL))
                .param("store", store.id())
                .query(Row.to(row -> new Line(
                        row.text("sku"),
                        row.text("name"),
                        row.findText("category")
                                .map(Category::of)
                                .filter(category -> !category.isPlaceholder())
                                .orElse(NONE),
                        state(row, store, rules, now),
                        row.flag("special"))))
                .list();
        return new StockList(lines, Locale.forLanguageTag(city.languages().getFirst()));
    }

    private static State state(Row row, Store store, StoreRules rules, Instant now) throws SQLException {
        if (row.integer("shortage") > 0) {
            return State.SHORT;
        }
        if (row.flag("missing") && !row.flag("uncounted")) {
            return State.MISSING;
        }
        if (!row.flag("on_sale")) {
            return State.OFF_SALE;
        }
        Licence licence = constantOrNull(Licence.class, row.findText("licence").orElse(null));
        Capability capability =
                constantOrNull(Capability.class, row.findText("capability").orElse(null));
        if (!rules.of(licence, row.findText("category").orElse(null)).allows(store, now)
                || (capability != null && !store.profile().capabilities().containsKey(capability))) {
            return State.BLOCKED;
        }
        int available = row.integer("available");
        if (available == 0 || row.flag("missing")) {
            return State.OUT;
        }
        return available <= Math.round(LOW_STOCK * stockPerUnit(row)) ? State.LOW : State.IN_STOCK;
    }

    /// Returns 1 for pieces. The stock of weighed goods is in grams.
    private static double stockPerUnit(Row row) throws SQLException {
        if (row.integer("unit_grams") == 0) {
            return 1;
        }
        return Pounds.areUsedFor(Money.zero(row.text("price_currency"))) ? Pounds.GRAMS : Weight.GRAMS_PER_KG;
    }
}
