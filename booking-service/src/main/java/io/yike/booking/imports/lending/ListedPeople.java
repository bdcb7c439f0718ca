package io.yike.booking.imports.lending;

import io.yike.booking.facilities.domain.Borrower;
import io.yike.facts.PhoneNumbers;
import io.yike.tables.TableRow;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.PersonCells;
import io.yike.tables.lists.UnusableRow;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the people of a list, and finds them among a facility's borrowers: by member number, or else by name and
/// phone.
final class ListedPeople {

    private static final int LONGEST_NAME = 120;
    private static final int LONGEST_NUMBER = 64;

    private final PhoneNumbers phones;
    private final Map<String, Borrower> byNumber = new HashMap<>();
    private final Map<UUID, Borrower> byId = new HashMap<>();
    private final Map<Namesakes, Set<UUID>> byName = new HashMap<>();

    /// The borrowers with one name who can be the person of a row.
    ///
    /// @param phone their phone number, which is empty if they have none; null for any
    /// @param lackNumber whether only those without a member number count
    private record Namesakes(String name, @Nullable String phone, boolean lackNumber) {

        static Namesakes of(Borrower.Details person, boolean withPhone, boolean lackNumber) {
            return new Namesakes(
                    Borrower.comparable(person.name()),
                    withPhone ? Objects.toString(person.phone(), "") : null,
                    lackNumber);
        }

        static Stream<Namesakes> including(Borrower.Details person) {
            return Stream.of(false, person.number() == null)
                    .distinct()
                    .flatMap(lackNumber -> Stream.of(of(person, true, lackNumber), of(person, false, lackNumber)));
        }
    }

    ListedPeople(List<Borrower> known, PhoneNumbers phones) {
        this.phones = phones;
        known.forEach(this::remember);
    }

    /// Notes a borrower who was added or changed.
    void remember(Borrower borrower) {
        String number = borrower.details().number();
        if (number != null) {
            byNumber.put(number.toLowerCase(Locale.ROOT), borrower);
        }
        Borrower former = byId.put(borrower.residentId(), borrower);
        if (former != null) {
            Namesakes.including(former.details()).forEach(key -> idsOf(key).remove(former.residentId()));
        }
        Namesakes.including(borrower.details()).forEach(key -> idsOf(key).add(borrower.residentId()));
    }

    private Set<UUID> idsOf(Namesakes key) {
        return byName.computeIfAbsent(key, _ -> new LinkedHashSet<>());
    }

    /// Returns a row's person, whose name may be empty. A cell that is no phone number is left out.
    Borrower.Details read(TableRow row) {
        String name = PersonCells.name(row);
        String cell = PersonCells.value(row, "reference");
        String number =
                cell == null ? null : PersonCells.repairCode(cell).orElseThrow(() -> new UnusableRow("code_mangled"));
        if (name.length() > LONGEST_NAME || (number != null && number.length() > LONGEST_NUMBER)) {
            throw new UnusableRow("text_too_long");
        }
        return new Borrower.Details(
                name,
                Optional.ofNullable(PersonCells.value(row, "phone"))
                        .flatMap(phone -> PersonCells.phone(phone, phones::toE164))
                        .orElse(null),
                number);
    }

    /// Finds the borrower whom an earlier file's row with these details meant, even if the record was corrected since.
    /// Otherwise it searches the present details.
    Optional<Borrower> find(Borrower.Details person, EarlierImports earlier) {
        return earlier.find(person.key()).map(UUID::fromString).map(byId::get).or(() -> find(person));
    }

    /// Finds the borrower with the member number, or else the one with this name and phone and no other number.
    private Optional<Borrower> find(Borrower.Details person) {
        String number = person.number();
        Borrower numbered = number == null ? null : byNumber.get(number.toLowerCase(Locale.ROOT));
        if (numbered != null) {
            // A renumbered list must not give one person's loans to another.
            if (!person.name().isEmpty() && !hasSameWords(numbered, person.name())) {
                throw new UnusableRow("reference_taken");
            }
            return Optional.of(numbered);
        }
        return only(Namesakes.of(person, true, number != null));
    }

    /// Finds the one borrower with this name, for a row without a phone number.
    Optional<Borrower> findByName(Borrower.Details person) {
        return person.phone() == null ? only(Namesakes.of(person, false, person.number() != null)) : Optional.empty();
    }

    /// Whether the names are equal, also as "Silva, Ana" and "Ana Silva".
    private static boolean hasSameWords(Borrower borrower, String name) {
        Function<String, List<String>> words = text -> Stream.of(text.split("[ ,]+", -1))
                .map(Borrower::comparable)
                .sorted()
                .toList();
        return borrower.isCalled(name)
                || words.apply(name).equals(words.apply(borrower.details().name()));
    }

    private Optional<Borrower> only(Namesakes key) {
        Set<UUID> found = idsOf(key);
        if (found.size() > 1) {
            throw new UnusableRow("member_unclear");
        }
        return found.stream().findFirst().map(byId::get);
    }

    static Map<String, String> preview(Borrower.Details person) {
        Map<String, String> values = new HashMap<>();
        values.put("name", person.name());
        values.put("reference", Objects.toString(person.number(), ""));
        values.put("phone", Objects.toString(person.phone(), ""));
        values.values().removeIf(String::isEmpty);
        return values;
    }
}
