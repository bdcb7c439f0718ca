package io.yike.booking.imports.inventory;

import io.yike.booking.facilities.ManageResources;
import io.yike.booking.facilities.ManageResources.Creation;
import io.yike.booking.facilities.ManageResources.ParentRefusal;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.WaitingListOffers;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Resource.Profile;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.imports.ImportCounts;
import io.yike.booking.imports.ListKind;
import io.yike.booking.wire.Refusals;
import io.yike.facts.CityFacts;
import io.yike.kit.wire.WireValues;
import io.yike.tables.Columns;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Imports rooms with their capacities, their prices and the halls that they are parts of.
@Component
class RoomList implements ListKind {

    /// Matches the numbers of a cell such as "2-6" or "1,200 standing", also in full-width digits.
    private static final Pattern NUMBER = Pattern.compile("(?U)\\d{1,3}[,.\\u00A0\\u202F]\\d{3}(?!\\d)|\\d{1,9}");

    private final Resources resources;
    private final ManageResources manageResources;
    private final WaitingListOffers waitingListOffers;
    private final CityFacts city;

    RoomList(
            Resources resources, ManageResources manageResources, WaitingListOffers waitingListOffers, CityFacts city) {
        this.resources = resources;
        this.manageResources = manageResources;
        this.waitingListOffers = waitingListOffers;
        this.city = city;
    }

    @Override
    public String name() {
        return "rooms";
    }

    @Override
    public Columns fields() {
        return InventoryColumns.ROOMS;
    }

    @Override
    public void chooseColumns(ColumnChoice choice) {
        InventoryColumns.chooseForRooms(choice);
    }

    @Override
    public int rank(Set<String> fields) {
        if (!fields.contains("name")) {
            return 0;
        }
        return fields.contains("capacity") ? 2 : 1;
    }

    @Override
    public ImportCounts save(Facility facility, ListFile file, EarlierImports earlier) throws IOException {
        ListedPrices prices = ListedPrices.ask(file, city, "hour", "booking", "day", "deposit", "none");
        boolean withDetails = InventoryCells.publishesDetails(file);
        waitingListOffers.lockForOffers(facility.id());
        Map<String, Resource> rooms = new HashMap<>();
        Map<String, Resource> byId = resources.list(facility.id()).stream()
                .filter(room -> room.kind() == Kind.ROOM)
                .collect(Collectors.toMap(
                        room -> room.id().toString(), room -> room, (first, _) -> first, LinkedHashMap::new));
        byId.values()
                .forEach(room -> rooms.merge(
                        InventoryCells.key(room.profile().name()),
                        room,
                        (first, other) -> first.retired() ? other : first));
        for (TableRow row : file.rows()) {
            // The keeper may have renamed the room.
            earlier.find(key(row, "name")).map(byId::get).ifPresent(room -> rooms.putIfAbsent(key(row, "name"), room));
        }
        Set<UUID> checkedHalls = new HashSet<>();
        int added = 0;
        int changed = 0;
        int unchanged = 0;
        for (TableRow row : hallsFirst(usableRows(file, prices))) {
            Resource room = rooms.get(key(row, "name"));
            Resource hall = rooms.get(hallKey(row));
            if (hall == null && !hallKey(row).isEmpty()) {
                file.skip(row, "parent_unknown");
                continue;
            }
            ListedResource listed = ListedResource.of(List.of(row), prices, withDetails);
            TableRow stated = room == null
                    ? row
                    : listed.changesTo(
                                    room,
                                    earlier,
                                    rows -> rows.getFirst().fields().containsKey("partOf")
                                            ? hall != null && !hall.id().equals(room.parentId())
                                            : !profile(room, rows.getFirst(), prices, withDetails)
                                                    .equals(room.profile()))
                            .getFirst();
            UUID parentId = hall != null && stated.fields().containsKey("partOf")
                    ? hall.id()
                    : room == null ? null : room.parentId();
            Profile profile = profile(room, stated, prices, withDetails);
            Optional<ParentRefusal> refusal = Optional.empty();
            if (room == null) {
                switch (manageResources.create(facility, Kind.ROOM, parentId, profile, checkedHalls)) {
                    case Creation.Created(var created) -> {
                        rooms.put(key(row, "name"), created);
                        added++;
                    }
                    case Creation.Denied(var why) -> refusal = Optional.of(why);
                }
            } else if (profile.equals(room.profile()) && Objects.equals(parentId, room.parentId())) {
                unchanged++;
            } else {
                refusal = manageResources.checkNewParent(room, parentId);
                if (refusal.isEmpty()) {
                    Optional<Resource> edited = manageResources.edit(room, parentId, profile, room.retired(), 0);
                    if (edited.isEmpty()) {
                        throw Refusals.changedMeanwhile();
                    }
                    changed++;
                }
            }
            if (refusal.isPresent()) {
                file.skip(row, WireValues.wireValue(refusal.get()));
            } else {
                earlier.remember(
                        key(row, "name"),
                        Objects.requireNonNull(rooms.get(key(row, "name"))).id(),
                        listed.values());
                file.used(row, () -> preview(row, prices));
            }
        }
        return new ImportCounts(added, changed, unchanged, null);
    }

    private static String key(TableRow row, String field) {
        return InventoryCells.key(ListFile.cell(row, field));
    }

    /// Some lists repeat a hall's own name as its "Part of".
    private static String hallKey(TableRow row) {
        return key(row, "partOf").equals(key(row, "name")) ? "" : key(row, "partOf");
    }

    /// Returns the rows that name a room, by the key of its name.
    private static Map<String, TableRow> usableRows(ListFile file, ListedPrices prices) {
        Map<String, TableRow> rows = new LinkedHashMap<>();
        for (TableRow row : file.rows()) {
            Optional<String> flaw = InventoryCells.findFlaw(row);
            if (flaw.isPresent()) {
                file.skip(row, flaw.get());
            } else if (prices.isUnreadable(row)) {
                file.skip(row, "price_invalid");
            } else if (prices.hasUnusableWeekendPrice(row)) {
                file.skip(row, "weekend_price_unusable");
            } else if (rows.putIfAbsent(key(row, "name"), row) != null) {
                file.skip(row, "room_twice");
            }
        }
        return rows;
    }

    /// Orders the rows so that a hall comes before its parts.
    private static List<TableRow> hallsFirst(Map<String, TableRow> rows) {
        List<TableRow> ordered = new ArrayList<>();
        Set<Long> placed = new HashSet<>();
        for (TableRow row : rows.values()) {
            int position = ordered.size();
            for (TableRow next = row; next != null && placed.add(next.line()); next = rows.get(hallKey(next))) {
                ordered.add(position, next);
            }
        }
        return ordered;
    }

    private static Profile profile(@Nullable Resource room, TableRow row, ListedPrices prices, boolean withDetails) {
        Profile before =
                room == null ? Profile.named(ListFile.cell(row, "name"), ListedRules.OF_NEW_ROOM) : room.profile();
        return before.with(
                InventoryCells.describe(
                        before.description(), List.of(row), before.description().categories(), withDetails),
                ListedRules.withCapacity(
                        before.rules(), capacity(row).orElse(before.rules().capacity())),
                prices.apply(before.pricing(), List.of(row)));
    }

    /// Returns the largest number in the cell, because "2-6" and "60 seated, 100 standing" name the limit with it.
    private static Optional<Integer> capacity(TableRow row) {
        return NUMBER.matcher(ListFile.cell(row, "capacity"))
                .results()
                .map(number -> Integer.valueOf(number.group().replaceAll("(?U)\\D", "")))
                .filter(people -> people > 0 && people <= Rules.NO_CAPACITY)
                .max(Comparator.naturalOrder());
    }

    private static Map<String, String> preview(TableRow row, ListedPrices prices) {
        Map<String, String> values = InventoryCells.preview(row, "name", "secondName", "partOf");
        capacity(row).ifPresent(people -> values.put("capacity", people.toString()));
        values.putAll(prices.preview(row));
        return values;
    }
}
