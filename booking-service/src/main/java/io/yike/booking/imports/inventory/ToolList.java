package io.yike.booking.imports.inventory;

import io.yike.booking.facilities.ManageResources;
import io.yike.booking.facilities.ManageResources.Creation.Created;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.WaitingListOffers;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Resource.Profile;
import io.yike.booking.facilities.domain.Unit;
import io.yike.booking.imports.ImportCounts;
import io.yike.booking.imports.ListKind;
import io.yike.booking.imports.inventory.ToolRows.ToolRow;
import io.yike.booking.reserving.desk.ManageUnits;
import io.yike.booking.wire.Refusals;
import io.yike.facts.CityFacts;
import io.yike.kit.id.Ids;
import io.yike.tables.Columns;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Imports tools with their units, labels and categories.
///
/// A row whose label belongs to another tool is skipped, because moving the unit would change what residents booked.
@Component
class ToolList implements ListKind {

    private static final int MAX_CATEGORIES = 20;

    private final Resources resources;
    private final ManageResources manageResources;
    private final ManageUnits manageUnits;
    private final WaitingListOffers waitingListOffers;
    private final CityFacts city;
    private final Ids ids;

    ToolList(
            Resources resources,
            ManageResources manageResources,
            ManageUnits manageUnits,
            WaitingListOffers waitingListOffers,
            CityFacts city,
            Ids ids) {
        this.resources = resources;
        this.manageResources = manageResources;
        this.manageUnits = manageUnits;
        this.waitingListOffers = waitingListOffers;
        this.city = city;
        this.ids = ids;
    }

    private record NewUnit(String label, Condition condition) {}

    @Override
    public String name() {
        return "tools";
    }

    @Override
    public Columns fields() {
        return InventoryColumns.TOOLS;
    }

    @Override
    public void chooseColumns(ColumnChoice choice) {
        InventoryColumns.chooseForTools(choice);
    }

    @Override
    public int rank(Set<String> fields) {
        if (!fields.contains("name")) {
            return 0;
        }
        return Collections.disjoint(fields, Set.of("label", "quantity", "categories")) ? 1 : 2;
    }

    @Override
    public ImportCounts save(Facility facility, ListFile file, EarlierImports earlier) throws IOException {
        UnitStatus ofUnknownWords = UnitStatus.askAboutUnknownWords(file);
        ListedPrices prices = ListedPrices.ask(file, city, "none", "booking", "day", "hour", "deposit");
        boolean withDetails = InventoryCells.publishesDetails(file);

        List<Resource> existing = resources.list(facility.id());
        Map<String, String> toolByLabel = new HashMap<>();
        Map<String, String> spellings = new HashMap<>();
        Map<String, Resource> byName = new HashMap<>();
        for (Resource resource : existing) {
            String name =
                    resource.isLent() ? InventoryCells.key(resource.profile().name()) : "";
            resource.units().forEach(unit -> toolByLabel.put(InventoryCells.key(unit.code()), name));
            resource.profile()
                    .description()
                    .categories()
                    .forEach(each -> spellings.putIfAbsent(InventoryCells.key(each), each));
            byName.merge(name, resource, (first, other) -> first.retired() ? other : first);
        }
        Map<String, Resource> byId =
                existing.stream().collect(Collectors.toMap(tool -> tool.id().toString(), tool -> tool));
        for (TableRow row : file.rows()) {
            String name = InventoryCells.key(ListFile.cell(row, "name"));
            Resource renamed = byName.containsKey(name)
                    ? null
                    : earlier.find(name).map(byId::get).orElse(null);
            if (renamed != null) {
                byName.put(name, renamed);
                renamed.units().forEach(unit -> toolByLabel.put(InventoryCells.key(unit.code()), name));
            }
        }
        Map<String, List<ToolRow>> tools = new LinkedHashMap<>();
        Set<String> listedLabels = new HashSet<>();
        for (ToolRow row : new ToolRows(file, prices, ofUnknownWords, toolByLabel).read()) {
            tools.computeIfAbsent(InventoryCells.key(row.name()), _ -> new ArrayList<>())
                    .add(row);
            row.labels().forEach(label -> listedLabels.add(InventoryCells.key(label)));
        }
        Iterator<String> freeNumbers = Stream.iterate(1, number -> number + 1)
                .map(String::valueOf)
                .filter(label -> !toolByLabel.containsKey(label) && !listedLabels.contains(label))
                .iterator();

        if (!file.isDryRun()) {
            waitingListOffers.lockForOffers(facility.id());
        }
        int added = 0;
        int changed = 0;
        int unitsAdded = 0;
        for (Map.Entry<String, List<ToolRow>> listed : tools.entrySet()) {
            List<ToolRow> rows = listed.getValue();
            List<TableRow> cells = rows.stream().map(ToolList::withCategories).toList();
            Resource tool = byName.get(listed.getKey());
            Profile before = tool == null
                    ? Profile.named(rows.getFirst().name(), ListedRules.OF_NEW_TOOL.withLoan(facility.loanDefaults()))
                    : tool.profile();
            Function<List<TableRow>, Profile> edited = stated -> before.with(
                    InventoryCells.describe(
                            before.description(), stated, categories(before, stated, spellings), withDetails),
                    ListedRules.withLoanTerms(before.rules(), stated),
                    prices.apply(before.pricing(), stated));
            ListedResource values = ListedResource.of(cells, prices, withDetails);
            Profile after = edited.apply(
                    tool == null
                            ? cells
                            : values.changesTo(
                                    tool,
                                    earlier,
                                    stated -> !edited.apply(stated).equals(before)));
            List<NewUnit> units =
                    newUnits(rows, tool == null ? List.of() : tool.units(), toolByLabel.keySet(), freeNumbers);
            added += tool == null ? 1 : 0;
            changed += tool != null && !(units.isEmpty() && after.equals(before)) ? 1 : 0;
            unitsAdded += units.size();
            if (file.isDryRun()) {
                continue;
            }
            UUID id = tool == null ? create(facility, after, units) : update(tool, after, units);
            earlier.remember(listed.getKey(), id, values.values());
        }
        return new ImportCounts(added, changed, tools.size() - added - changed, unitsAdded);
    }

    /// Returns the row with its categories in their cell, also if a section or a sheet has named them.
    private static TableRow withCategories(ToolRow tool) {
        Map<String, String> fields = new HashMap<>(tool.row().fields());
        fields.put("categories", String.join(",", tool.categories()));
        return new TableRow(tool.row().line(), tool.row().cells(), fields, null);
    }

    /// Adds the rows' categories to the tool's, as the facility already spells them.
    private static List<String> categories(Profile tool, List<TableRow> rows, Map<String, String> spellings) {
        return Stream.concat(
                        tool.description().categories().stream(),
                        rows.stream()
                                .flatMap(row -> ToolRows.split(ListFile.cell(row, "categories")).stream())
                                .map(category ->
                                        spellings.computeIfAbsent(InventoryCells.key(category), _ -> category)))
                .distinct()
                .limit(MAX_CATEGORIES)
                .toList();
    }

    /// Returns the listed units that the facility lacks. A tool's units whose labels the list does not have stand for
    /// its rows without a label.
    private static List<NewUnit> newUnits(
            List<ToolRow> rows, List<Unit> present, Set<String> knownLabels, Iterator<String> freeNumbers) {
        Set<String> listed = rows.stream()
                .flatMap(row -> row.labels().stream())
                .map(InventoryCells::key)
                .collect(Collectors.toSet());
        long unlisted = present.stream()
                .filter(unit -> !listed.contains(InventoryCells.key(unit.code())))
                .count();
        List<NewUnit> units = new ArrayList<>();
        for (ToolRow row : rows) {
            row.labels().stream()
                    .filter(label -> !knownLabels.contains(InventoryCells.key(label)))
                    .forEach(label -> units.add(new NewUnit(label, row.condition())));
            for (int i = row.labels().size(); i < row.quantity(); i++) {
                if (--unlisted < 0) {
                    units.add(new NewUnit(freeNumbers.next(), row.condition()));
                }
            }
        }
        return units;
    }

    private UUID create(Facility facility, Profile profile, List<NewUnit> units) {
        if (!(manageResources.create(facility, Kind.ITEMS, null, profile) instanceof Created(Resource tool))) {
            throw new IllegalStateException("Only a part of a room can be refused");
        }
        unitsOf(tool, units).forEach(unit -> requireSaved(resources.addUnit(unit)));
        return tool.id();
    }

    private UUID update(Resource tool, Profile profile, List<NewUnit> units) {
        if (!profile.equals(tool.profile())) {
            requireSaved(
                    manageResources.edit(tool, null, profile, tool.retired(), 0).isPresent());
        }
        if (!units.isEmpty()) {
            requireSaved(manageUnits.addAll(tool, unitsOf(tool, units)));
        }
        return tool.id();
    }

    private List<Unit> unitsOf(Resource tool, List<NewUnit> units) {
        return units.stream()
                .map(unit -> new Unit(ids.next(), tool.id(), tool.facilityId(), unit.label(), unit.condition(), false))
                .toList();
    }

    private static void requireSaved(boolean isSaved) {
        if (!isSaved) {
            throw Refusals.changedMeanwhile();
        }
    }
}
