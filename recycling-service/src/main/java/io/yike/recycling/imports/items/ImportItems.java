package io.yike.recycling.imports.items;

import io.yike.facts.CityFacts;
import io.yike.kit.name.BilingualName;
import io.yike.payments.Money;
import io.yike.recycling.imports.ImportReport;
import io.yike.recycling.imports.ListedTexts;
import io.yike.recycling.pickups.Catalogue;
import io.yike.recycling.pickups.domain.CatalogueItem;
import io.yike.recycling.pickups.domain.Condition;
import io.yike.recycling.pickups.domain.Terms;
import io.yike.recycling.wire.Wire;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.UnclearList;
import io.yike.tables.lists.Upload;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Imports bulky items with their fees. An existing item is found by its name, and keeps what the file does not say.
@Component
public class ImportItems {

    /// Residents' apps load the whole catalogue.
    private static final int MAX_ITEMS = 2_000;

    private static final int LONGEST_KEYWORDS = 200;

    private final Catalogue catalogue;
    private final ListImports lists;
    private final CityFacts city;

    ImportItems(Catalogue catalogue, ListImports lists, CityFacts city) {
        this.catalogue = catalogue;
        this.lists = lists;
        this.city = city;
    }

    public ImportReport run(Upload upload) {
        return lists.run(new ItemColumns(), "bulky items", upload, this::save);
    }

    private ImportReport save(ListFile file, EarlierImports earlier) {
        List<ItemRow> rows = ItemRow.readAll(file, city);
        if (rows.size() > MAX_ITEMS) {
            throw UnclearList.tooLarge(MAX_ITEMS, "items");
        }
        Map<String, List<CatalogueItem>> byName = new HashMap<>();
        Map<String, CatalogueItem> byCode = new HashMap<>();
        for (CatalogueItem item : catalogue.listWithRetired()) {
            byCode.put(item.code(), item);
            item.names().all().stream()
                    .forEach(name -> byName.computeIfAbsent(ItemRow.key(name), _ -> new ArrayList<>())
                            .add(item));
        }
        for (ItemRow row : rows) {
            // The operator may have renamed the item.
            String key = ItemRow.key(row.name());
            earlier.find(key).map(byCode::get).ifPresent(item -> byName.putIfAbsent(key, List.of(item)));
        }
        Set<String> codes = new HashSet<>(byCode.keySet());
        Function<ItemRow, ItemEstimate> estimates = estimator(rows);
        Map<ItemRow, CatalogueItem> existing = match(rows, byName);
        int added = 0;
        int changed = 0;
        int unchanged = 0;
        for (ItemRow row : rows) {
            CatalogueItem before = existing.get(row);
            if (before != null && before.retiredAt() != null) {
                file.skip(row.row(), "retired");
                continue;
            }
            Map<String, String> values = row.values(file, city);
            CatalogueItem item = before == null
                    ? updated(blank(row, estimates.apply(row), codes), row, file, values.keySet())
                    : updated(
                            before,
                            row,
                            file,
                            earlier.changes(
                                    before.code(),
                                    row.name(),
                                    values,
                                    field -> !updated(before, row, file, Set.of(field))
                                            .equals(before)));
            earlier.remember(ItemRow.key(row.name()), item.code(), values);
            file.used(row.row(), () -> preview(item, row));
            if (item.equals(before)) {
                unchanged++;
                continue;
            }
            added += before == null ? 1 : 0;
            changed += before == null ? 0 : 1;
            if (!file.isDryRun()
                    && catalogue.put(item, version -> version == item.version()).isEmpty()) {
                throw Wire.unprocessable("nothing_imported", "A listed item has just been edited", "body");
            }
        }
        return new ImportReport(
                added, changed, unchanged, file.questions().list(), file.table().reading(), null);
    }

    /// Gives each item to at most one row. Items with both of a row's names go first, because two items may have the
    /// same translation.
    private static Map<ItemRow, CatalogueItem> match(List<ItemRow> rows, Map<String, List<CatalogueItem>> byName) {
        Map<ItemRow, CatalogueItem> matches = new HashMap<>();
        Set<String> taken = new HashSet<>();
        for (boolean needsBoth : List.of(true, false)) {
            for (ItemRow row : rows) {
                row.names().all().stream()
                        .flatMap(name -> byName.getOrDefault(ItemRow.key(name), List.of()).stream())
                        .filter(item -> !matches.containsKey(row) && !taken.contains(item.code()))
                        .filter(item -> !needsBoth
                                || (item.name().equals(row.name())
                                        && Objects.equals(item.secondName(), row.secondName())))
                        .min(Comparator.comparing(item -> item.retiredAt() != null))
                        .ifPresent(item -> {
                            matches.put(row, item);
                            taken.add(item.code());
                        });
            }
        }
        return matches;
    }

    private static Function<ItemRow, ItemEstimate> estimator(List<ItemRow> rows) {
        long[] fees = rows.stream()
                .mapToLong(ItemRow::fee)
                .filter(fee -> fee > 0)
                .sorted()
                .toArray();
        long lowFee = fees.length == 0 || fees[0] == fees[fees.length - 1] ? 0 : fees[fees.length / 4];
        Map<ItemEstimate, Long> highest = new HashMap<>();
        rows.forEach(row -> row.common().ifPresent(kind -> highest.merge(kind, row.fee(), Math::max)));
        return row -> row.common()
                .map(kind -> kind.scaled(row.fee(), highest.getOrDefault(kind, 0L)))
                .orElseGet(() -> ItemEstimate.bySize(
                        row.fee(), lowFee, row.names().all().stream().anyMatch(ItemColumns.hint("appliance")::isIn)));
    }

    private CatalogueItem blank(ItemRow row, ItemEstimate estimate, Set<String> codes) {
        String base = "item-" + ListedTexts.fingerprint(row.name());
        String code = base;
        for (int suffix = 2; !codes.add(code); suffix++) {
            code = base + "-" + suffix;
        }
        Money zero = Money.zero(city.currency().getCurrencyCode());
        int grams = row.gramsInName().orElse(estimate.grams());
        return new CatalogueItem(
                code,
                row.names(),
                estimate.picture(),
                estimate.noun(),
                estimate.kind(),
                estimate.litres(),
                grams,
                grams >= ItemEstimate.TWO_PERSONS_GRAMS,
                Map.of(Condition.WORKING, new Terms(zero, zero), Condition.BROKEN, new Terms(zero, zero)),
                null,
                0);
    }

    /// A condition that earns credit keeps it, because a fee list says nothing about trade-ins.
    private static CatalogueItem updated(CatalogueItem item, ItemRow row, ListFile file, Set<String> fields) {
        Map<Condition, Terms> terms = new EnumMap<>(item.terms());
        terms.replaceAll((_, before) -> before.credit().isPositive() || !fields.contains("fee")
                ? before
                : new Terms(new Money(row.fee(), before.price().currency()), before.credit()));
        String listed = fields.contains("keywords") ? ListFile.cell(row.row(), "keywords") : "";
        String keywords = Objects.requireNonNullElse(item.keywords(), "");
        String joined = keywords.contains(listed) ? keywords : keywords.isEmpty() ? listed : keywords + ", " + listed;
        int grams = row.grams(file).filter(_ -> fields.contains("kilograms")).orElse(item.grams());
        return new CatalogueItem(
                item.code(),
                new BilingualName(
                        item.name(),
                        fields.contains("secondName")
                                        && item.secondName() == null
                                        && item.name().equals(row.name())
                                ? row.secondName()
                                : item.secondName()),
                item.picture(),
                joined.isEmpty() || joined.length() > LONGEST_KEYWORDS ? item.keywords() : joined,
                item.kind(),
                row.litres(file).filter(_ -> fields.contains("litres")).orElse(item.litres()),
                grams,
                grams == item.grams() ? item.twoPersons() : grams >= ItemEstimate.TWO_PERSONS_GRAMS,
                terms,
                null,
                item.version());
    }

    private static Map<String, String> preview(CatalogueItem item, ItemRow row) {
        return Map.of(
                "name", item.name(),
                "secondName", Objects.requireNonNullElse(item.secondName(), ""),
                "fee", String.valueOf(row.fee()),
                "kilograms",
                        BigDecimal.valueOf(item.grams(), 3).stripTrailingZeros().toPlainString(),
                "litres", String.valueOf(item.litres()));
    }
}
