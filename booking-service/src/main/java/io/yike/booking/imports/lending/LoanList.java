package io.yike.booking.imports.lending;

import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Unit;
import io.yike.booking.imports.ImportCounts;
import io.yike.booking.imports.ListKind;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.DeskLoan;
import io.yike.booking.reserving.lending.DeskPlan;
import io.yike.booking.reserving.lending.LendAtDesk;
import io.yike.booking.wire.Refusals;
import io.yike.facts.CityFacts;
import io.yike.kit.time.Span;
import io.yike.tables.Columns;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.PersonCells;
import io.yike.tables.lists.TotalRows;
import io.yike.tables.lists.UnusableRow;
import io.yike.tables.lists.YesOrNo;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Imports the loans that are running, as loans that began earlier. A borrower whom the facility does not know is
/// added.
@Component
class LoanList implements ListKind {

    private final Borrowers borrowers;
    private final Resources resources;
    private final Claims claims;
    private final Bookings bookings;
    private final LendAtDesk lendAtDesk;
    private final CityFacts city;
    private final Clock clock;

    LoanList(
            Borrowers borrowers,
            Resources resources,
            Claims claims,
            Bookings bookings,
            LendAtDesk lendAtDesk,
            CityFacts city,
            Clock clock) {
        this.borrowers = borrowers;
        this.resources = resources;
        this.claims = claims;
        this.bookings = bookings;
        this.lendAtDesk = lendAtDesk;
        this.city = city;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "loans";
    }

    @Override
    public boolean isTotal(TableRow row) {
        return TotalRows.isTotalOfPeople(row);
    }

    @Override
    public Columns fields() {
        return LendingColumns.LOANS;
    }

    @Override
    public void chooseColumns(ColumnChoice choice) {
        LendingColumns.chooseForLoans(choice);
    }

    @Override
    public int rank(Set<String> fields) {
        return fields.contains("label")
                        && Stream.of("name", "lastName", "reference").anyMatch(fields::contains)
                ? fields.size()
                : 0;
    }

    @Override
    public ImportCounts save(Facility facility, ListFile file, EarlierImports earlier) throws IOException {
        ListedDates dates = ListedDates.ask(file, "start", "due", "returned");
        ListedPeople people = new ListedPeople(borrowers.lockAll(facility.id()), city.phoneNumbers());
        Map<UUID, Resource> tools = resources.list(facility.id()).stream()
                .filter(Resource::isLent)
                .collect(Collectors.toMap(Resource::id, tool -> tool));
        Map<String, List<Unit>> unitsByLabel = tools.values().stream()
                .flatMap(tool -> tool.units().stream())
                .collect(Collectors.groupingBy(unit -> unit.code().toLowerCase(Locale.ROOT)));
        EarlierImports earlierPeople = earlier.of(Borrowers.importedList(facility.id()));
        Set<UUID> listed = new HashSet<>();
        List<UUID> unitIds = unitsByLabel.values().stream()
                .flatMap(List::stream)
                .map(Unit::id)
                .toList();
        Map<UUID, Booking> loansByUnit = runningLoans(unitIds);
        Set<UUID> everReturned = claims.everReturned(unitIds);
        List<Borrower> newBorrowers = new ArrayList<>();
        List<DeskPlan.Request> added = new ArrayList<>();
        for (TableRow row : file.rows()) {
            try {
                Borrower.Details person = people.read(row);
                if (isReturned(row)) {
                    throw new UnusableRow("loan_returned");
                }
                Unit unit = unit(row, unitsByLabel);
                if (listed.contains(unit.id())) {
                    throw new UnusableRow("label_twice");
                }
                Optional<Borrower> exact = people.find(person, earlierPeople);
                Optional<Borrower> known = exact.isPresent() ? exact : people.findByName(person);
                Resource tool = Objects.requireNonNull(tools.get(unit.resourceId()));
                Optional<Span> running = runningTime(loansByUnit.get(unit.id()), known);
                String key = String.join(
                        " ",
                        unit.id().toString(),
                        person.key(),
                        day(row, "start", dates).map(String::valueOf).orElse(""),
                        day(row, "due", dates).map(String::valueOf).orElse(""));
                if (running.isEmpty() && earlier.had(key)) {
                    throw new UnusableRow("loan_returned");
                }
                Span span = running.isPresent()
                        ? running.get()
                        : time(facility, tool, unit, known, everReturned.contains(unit.id()), row, dates);
                if (running.isEmpty()) {
                    if (known.isEmpty() && person.name().isEmpty()) {
                        throw new UnusableRow("name_missing");
                    }
                    if (known.isEmpty() && earlierPeople.wasErased(person.keys())) {
                        throw new UnusableRow("removed_since");
                    }
                    Borrower borrower = known.orElseGet(() -> borrowers.newBorrower(facility.id(), person, List.of()));
                    if (known.isEmpty()) {
                        newBorrowers.add(borrower);
                        people.remember(borrower);
                        earlierPeople.remember(person.keys(), borrower.residentId(), ListedPeople.preview(person));
                    }
                    added.add(
                            new DeskPlan.Request(borrower, new DeskLoan.Earlier(unit.id(), span.start(), span.end())));
                }
                listed.add(unit.id());
                earlier.remember(key, unit.id(), Map.of());
                file.used(
                        row,
                        () -> preview(facility, known.map(Borrower::details).orElse(person), unit, span));
            } catch (UnusableRow unusable) {
                file.skip(row, unusable.reason());
            }
        }
        // A dry run lends nothing, because an earlier loan that has passed the checks above is never refused.
        if (!file.isDryRun()) {
            borrowers.addAll(newBorrowers);
            earlierPeople.save();
            if (lendAtDesk.recordAll(facility, added, file.upload().actor()).isPresent()) {
                throw Refusals.changedMeanwhile();
            }
        }
        return new ImportCounts(added.size(), 0, listed.size() - added.size(), null);
    }

    private static boolean isReturned(TableRow row) {
        String returned = Objects.toString(PersonCells.value(row, "returned"), "");
        String status = ListFile.cell(row, "status");
        return ListedDates.isDate(returned)
                || YesOrNo.isYes(returned)
                || Set.of("x", "X", "√", "✓").contains(returned)
                || Stream.of(returned, status)
                        .anyMatch(cell -> LendingColumns.hint("back").isIn(cell)
                                && !LendingColumns.hint("notBack").isIn(cell));
    }

    /// Case matters only if two labels differ in nothing else.
    private static Unit unit(TableRow row, Map<String, List<Unit>> unitsByLabel) {
        String cell = ListFile.cell(row, "label");
        String label = unitsByLabel.containsKey(cell.toLowerCase(Locale.ROOT))
                ? cell
                : PersonCells.repairCode(cell).orElse(cell);
        List<Unit> matches = unitsByLabel.getOrDefault(label.toLowerCase(Locale.ROOT), List.of());
        return matches.stream()
                .filter(unit -> matches.size() == 1 || unit.code().equals(label))
                .findFirst()
                .orElseThrow(() -> new UnusableRow("label_unknown"));
    }

    /// Returns the bookings to which these units are handed out, by unit id.
    private Map<UUID, Booking> runningLoans(List<UUID> unitIds) {
        Map<UUID, UUID> bookingIds = claims.bookingIdsByUnit(unitIds);
        Map<UUID, Booking> byId = bookings.findAll(bookingIds.values()).stream()
                .collect(Collectors.toMap(Booking::id, booking -> booking));
        return bookingIds.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> Objects.requireNonNull(byId.get(entry.getValue()))));
    }

    /// Returns the time for which this borrower has the unit already.
    private static Optional<Span> runningTime(@Nullable Booking ofUnit, Optional<Borrower> borrower) {
        Optional<Booking> loan = Optional.ofNullable(ofUnit);
        if (loan.isPresent() && !borrower.map(Borrower::residentId).equals(loan.map(Booking::residentId))) {
            throw new UnusableRow("unit_is_out");
        }
        return loan.map(Booking::span);
    }

    /// A loan without a first day counts from today, or from its due day if that has passed.
    private Span time(
            Facility facility,
            Resource tool,
            Unit unit,
            Optional<Borrower> borrower,
            boolean wasEverReturned,
            TableRow row,
            ListedDates dates) {
        if (tool.retired() || unit.retired() || unit.condition() == Condition.DAMAGED) {
            throw new UnusableRow("unit_out_of_service");
        }
        Instant now = clock.instant();
        LoanCalendar calendar = LoanCalendar.of(facility);
        LocalDate today = calendar.dayOf(now);
        Optional<LocalDate> due = day(row, "due", dates);
        Optional<LocalDate> first = day(row, "start", dates).or(() -> due.filter(today::isAfter));
        Span span = new DeskLoan.Earlier(
                        unit.id(),
                        calendar.startOn(first.orElse(today), now),
                        due.map(calendar::endOn).orElse(null))
                .time(tool.profile().rules(), calendar, now)
                .orElseThrow(() -> new UnusableRow("loan_dates_invalid"));
        // The loan may have been entered at the desk, and have come back since.
        if (wasEverReturned
                && claims.wasReturnedFrom(
                        unit.id(),
                        first.isPresent() ? span.start() : null,
                        due.isPresent() ? span.end() : null,
                        borrower.map(Borrower::residentId).orElse(null))) {
            throw new UnusableRow("loan_returned");
        }
        return span;
    }

    private static Optional<LocalDate> day(TableRow row, String field, ListedDates dates) {
        String cell = PersonCells.value(row, field);
        return cell == null
                ? Optional.empty()
                : Optional.of(dates.read(cell).orElseThrow(() -> new UnusableRow("date_invalid")));
    }

    private static Map<String, String> preview(Facility facility, Borrower.Details person, Unit unit, Span span) {
        LoanCalendar calendar = LoanCalendar.of(facility);
        Map<String, String> values = ListedPeople.preview(person);
        values.put("label", unit.code());
        values.put("start", calendar.dayOf(span.start()).toString());
        values.put("due", calendar.dueDayOf(span.end()).toString());
        return values;
    }
}
