package io.yike.booking.imports.lending;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.imports.ImportCounts;
import io.yike.booking.imports.ListKind;
import io.yike.facts.CityFacts;
import io.yike.tables.Columns;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.PersonCells;
import io.yike.tables.lists.TotalRows;
import io.yike.tables.lists.UnusableRow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Imports borrowers with their phone numbers, member numbers and groups. It stores no other column, and looks no
/// number up among accounts.
@Component
class BorrowerList implements ListKind {

    private static final Pattern BETWEEN_GROUPS = Pattern.compile("[,;|、，；\\p{Cntrl}]");
    private static final int LONGEST_GROUP = 40;
    private static final int MAX_GROUPS = 20;

    /// Each group counts as a field of its own, so that a new one does not restore a withdrawn one.
    private static final String GROUP = "group ";

    /// The groups that the web apps translate, by their names there.
    private static final Map<String, String> STANDARD_GROUPS = Map.of(
            "老年人", "elderly",
            "older residents", "elderly",
            "残障人士", "disabled",
            "residents with a disability", "disabled",
            "低收入家庭", "low_income",
            "low-income households", "low_income");

    private final Borrowers borrowers;
    private final Facilities facilities;
    private final Resources resources;
    private final CityFacts city;

    BorrowerList(Borrowers borrowers, Facilities facilities, Resources resources, CityFacts city) {
        this.borrowers = borrowers;
        this.facilities = facilities;
        this.resources = resources;
        this.city = city;
    }

    @Override
    public String name() {
        return "borrowers";
    }

    @Override
    public boolean isTotal(TableRow row) {
        return TotalRows.isTotalOfPeople(row);
    }

    @Override
    public Columns fields() {
        return LendingColumns.BORROWERS;
    }

    @Override
    public void chooseColumns(ColumnChoice choice) {
        LendingColumns.chooseForPeople(choice);
    }

    @Override
    public int rank(Set<String> fields) {
        return fields.contains("name") || fields.contains("lastName") ? fields.size() : 0;
    }

    @Override
    public ImportCounts save(Facility facility, ListFile file, EarlierImports earlier) throws IOException {
        ListedPeople people = new ListedPeople(borrowers.lockAll(facility.id()), city.phoneNumbers());
        Map<String, String> groupNames = new HashMap<>(STANDARD_GROUPS);
        resources.list(facility.id()).stream()
                .flatMap(resource -> resource.profile().rules().groups().stream())
                .forEach(group -> groupNames.put(group.toLowerCase(Locale.ROOT), group));
        Set<UUID> listed = new HashSet<>();
        List<Borrower> added = new ArrayList<>();
        int changed = 0;
        for (TableRow row : file.rows()) {
            try {
                Borrower.Details person = read(people, row);
                Borrower known = people.find(person, earlier).orElse(null);
                if (known == null && (earlier.had(person.key()) || earlier.wasErased(person.keys()))) {
                    throw new UnusableRow("removed_since");
                }
                if (known != null && listed.contains(known.residentId())) {
                    throw new UnusableRow("member_twice");
                }
                List<String> listedGroups = groups(row, groupNames);
                Map<String, String> values = ListedPeople.preview(person);
                listedGroups.forEach(group -> values.put(GROUP + group, group));
                Set<String> changes = known == null
                        ? values.keySet()
                        : earlier.changes(
                                known.residentId(), person.name(), values, field -> differs(known, person, field));
                List<String> groups = Stream.concat(
                                known == null ? Stream.<String>empty() : known.groups().stream(),
                                listedGroups.stream().filter(group -> changes.contains(GROUP + group)))
                        .toList();
                if (groups.size() > MAX_GROUPS) {
                    throw new UnusableRow("groups_invalid");
                }
                Borrower saved = known == null
                        ? borrowers.newBorrower(
                                facility.id(), person, groups.stream().sorted().toList())
                        : update(known, edited(known, person, changes));
                earlier.remember(person.keys(), saved.residentId(), values);
                boolean hasNewGroups = groups.size() > saved.groups().size();
                if (hasNewGroups) {
                    facilities.setGroups(facility.id(), saved.residentId(), Set.copyOf(groups));
                }
                if (known == null) {
                    added.add(saved);
                }
                changed += known != null && (hasNewGroups || !saved.equals(known)) ? 1 : 0;
                people.remember(saved);
                listed.add(saved.residentId());
                file.used(row, () -> preview(saved.details(), groups));
            } catch (UnusableRow unusable) {
                file.skip(row, unusable.reason());
            }
        }
        borrowers.addAll(added);
        return new ImportCounts(added.size(), changed, listed.size() - added.size() - changed, null);
    }

    private static Borrower.Details read(ListedPeople people, TableRow row) {
        Borrower.Details person = people.read(row);
        if (person.name().isEmpty()) {
            throw new UnusableRow("name_missing");
        }
        if (person.phone() == null && PersonCells.value(row, "phone") != null) {
            throw new UnusableRow("phone_invalid");
        }
        return person;
    }

    private static boolean differs(Borrower known, Borrower.Details person, String field) {
        return field.startsWith(GROUP)
                ? !known.groups().contains(field.substring(GROUP.length()))
                : !edited(known, person, Set.of(field)).equals(known.details());
    }

    /// Fills in the numbers. A linked record keeps the phone number with which it was linked.
    private static Borrower.Details edited(Borrower known, Borrower.Details person, Set<String> fields) {
        Borrower.Details before = known.details();
        return new Borrower.Details(
                before.name(),
                fields.contains("phone") && !known.isLinked() ? person.phone() : before.phone(),
                fields.contains("reference") && before.number() == null ? person.number() : before.number());
    }

    private Borrower update(Borrower known, Borrower.Details after) {
        return after.equals(known.details()) ? known : borrowers.edit(known, after);
    }

    /// Returns the row's groups.
    ///
    /// @param names the spelling of each group so far, by its name in lower case
    private static List<String> groups(TableRow row, Map<String, String> names) {
        List<String> groups = BETWEEN_GROUPS
                .splitAsStream(Objects.toString(PersonCells.value(row, "groups"), ""))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(name -> names.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> name))
                .distinct()
                .toList();
        if (groups.size() > MAX_GROUPS || groups.stream().anyMatch(group -> group.length() > LONGEST_GROUP)) {
            throw new UnusableRow("groups_invalid");
        }
        return groups;
    }

    private static Map<String, String> preview(Borrower.Details person, List<String> groups) {
        Map<String, String> values = ListedPeople.preview(person);
        if (!groups.isEmpty()) {
            values.put("groups", String.join(";", groups));
        }
        return values;
    }
}
