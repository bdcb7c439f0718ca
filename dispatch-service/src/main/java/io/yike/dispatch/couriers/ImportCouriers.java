package io.yike.dispatch.couriers;

import io.yike.dispatch.couriers.CourierList.ListedCourier;
import io.yike.dispatch.couriers.domain.Courier;
import io.yike.dispatch.couriers.domain.Equipment;
import io.yike.tables.TableRow;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.UnusableRow;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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

/// Registers and updates the couriers of a list. A row finds its courier by phone number, or else by name, and only
/// within the fleet.
@Component
public class ImportCouriers {

    private final Couriers couriers;
    private final RegisterCourier registerCourier;

    ImportCouriers(Couriers couriers, RegisterCourier registerCourier) {
        this.couriers = couriers;
        this.registerCourier = registerCourier;
    }

    /// What a row does.
    public enum RowEffect {
        ADDED,
        CHANGED,
        UNCHANGED
    }

    /// An accepted row.
    ///
    /// @param listed the values that the courier has afterwards
    /// @param courierId null for a new courier in a dry run
    public record Imported(
            long line,
            ListedCourier listed,
            RowEffect effect,
            @Nullable UUID courierId) {}

    /// Imports the rows in the caller's transaction.
    ///
    /// @param fleetId null for independent couriers
    public List<Imported> run(@Nullable UUID fleetId, CourierList reader, ListFile file, EarlierImports earlier) {
        return new Run(fleetId, file, earlier, reader.read(file)).importAll();
    }

    private final class Run {

        private final @Nullable UUID fleetId;
        private final ListFile file;
        private final EarlierImports earlier;
        private final Map<TableRow, ListedCourier> rows;
        private final Set<String> listedPhones;
        private final Set<String> phonesInFleets;

        /// By id, by phone number and by name.
        private final Map<String, List<Courier>> known = new HashMap<>();

        private final Set<Object> seen = new HashSet<>();

        private Run(@Nullable UUID fleetId, ListFile file, EarlierImports earlier, Map<TableRow, ListedCourier> rows) {
            this.fleetId = fleetId;
            this.file = file;
            this.earlier = earlier;
            this.rows = rows;
            this.listedPhones = rows.values().stream()
                    .flatMap(listed -> Stream.ofNullable(listed.phone()))
                    .collect(Collectors.toSet());
            // Only an operator imports independent couriers, and may learn who rides for a fleet.
            this.phonesInFleets = fleetId == null ? couriers.findPhonesInFleets(listedPhones) : Set.of();
            // A courier who has returned has a retired record too.
            couriers.listOfFleet(fleetId).stream()
                    .sorted(Comparator.comparing(Courier::retired))
                    .forEach(courier -> Stream.of(courier.id().toString(), courier.phone(), comparable(courier.name()))
                            .filter(Objects::nonNull)
                            .forEach(key -> known.computeIfAbsent(key, _ -> new ArrayList<>())
                                    .add(courier)));
        }

        private List<Imported> importAll() {
            List<Imported> imported = new ArrayList<>();
            for (Map.Entry<TableRow, ListedCourier> row : rows.entrySet()) {
                ListedCourier listed = row.getValue();
                try {
                    Courier match = find(listed);
                    if (!seen.add(Objects.requireNonNullElse(listed.phone(), comparable(listed.name())))
                            || (match != null && !seen.add(match.id()))) {
                        throw new UnusableRow("listed_twice");
                    }
                    long line = row.getKey().line();
                    Imported result = match == null ? add(line, listed) : update(line, listed, match);
                    Optional.ofNullable(result.courierId())
                            .ifPresent(id -> earlier.remember(key(listed), id, listed.values()));
                    imported.add(result);
                    file.used(row.getKey(), result.listed()::values);
                } catch (UnusableRow unusable) {
                    file.skip(row.getKey(), unusable.reason());
                }
            }
            return imported;
        }

        private @Nullable Courier find(ListedCourier listed) {
            Optional<Courier> same = earlier.find(key(listed))
                    .flatMap(id -> known(id).stream().findFirst())
                    .filter(courier -> !courier.retired());
            if (same.isPresent()) {
                return same.get();
            }
            if (listed.phone() != null && known(listed.phone()).isEmpty() && phonesInFleets.contains(listed.phone())) {
                throw new UnusableRow("courier_in_fleet");
            }
            List<Courier> matches = matches(listed);
            if (matches.size() > 1) {
                throw new UnusableRow("courier_unclear");
            }
            if (matches.isEmpty()) {
                if (earlier.had(key(listed))) {
                    throw new UnusableRow("removed_since");
                }
                return findWithFormerPhone(listed);
            }
            Courier match = matches.getFirst();
            if (match.retired()) {
                throw new UnusableRow("courier_retired");
            }
            // A mistyped number must not give one courier's login and pay to another.
            if (!comparable(match.name()).equals(comparable(listed.name()))) {
                throw new UnusableRow("phone_of_another");
            }
            return match;
        }

        private List<Courier> known(@Nullable String key) {
            return known.getOrDefault(key, List.of());
        }

        private List<Courier> matches(ListedCourier listed) {
            return known(listed.phone()).isEmpty()
                    ? known(comparable(listed.name())).stream()
                            .filter(courier -> listed.phone() == null || courier.phone() == null)
                            .toList()
                    : known(listed.phone()).subList(0, 1);
        }

        /// A namesake whose number the file lacks may be the same person, or another.
        private @Nullable Courier findWithFormerPhone(ListedCourier listed) {
            List<Courier> namesakes = known(comparable(listed.name())).stream()
                    .filter(courier -> !courier.retired() && !listedPhones.contains(courier.phone()))
                    .toList();
            if (namesakes.isEmpty()) {
                return null;
            }
            Example example = new Example(listed.name(), namesakes.getFirst().phone() + " → " + listed.phone());
            List<Option> options =
                    List.of(new Option("other", "", List.of()), new Option("same", "", List.of(example)));
            if (file.ask("newPhone", "A courier's name has another phone number", options)
                    .equals("other")) {
                return null;
            }
            if (namesakes.size() > 1) {
                throw new UnusableRow("courier_unclear");
            }
            return namesakes.getFirst();
        }

        private Imported add(long line, ListedCourier listed) {
            UUID id = file.isDryRun()
                    ? null
                    : registerCourier
                            .register(
                                    listed.name(),
                                    listed.phone(),
                                    fleetId,
                                    Objects.requireNonNullElse(listed.capacity(), RegisterCourier.DEFAULT_CAPACITY),
                                    Equipment.UNKNOWN.with(listed.vehicle(), listed.coolBox()))
                            .id();
            return new Imported(line, listed, RowEffect.ADDED, id);
        }

        private Imported update(long line, ListedCourier listed, Courier before) {
            Set<String> changes = earlier.changes(
                    before.id(),
                    listed.name(),
                    listed.values(),
                    field -> !edited(before, listed, Set.of(field)).equals(before));
            // An edit that was made meanwhile wins.
            boolean isChanged = !changes.isEmpty()
                    && (file.isDryRun()
                            || couriers.edit(edited(before, listed, changes)).isPresent());
            Courier after = isChanged ? edited(before, listed, changes) : before;
            ListedCourier stored = new ListedCourier(
                    after.name(),
                    after.phone(),
                    listed.vehicle() == null ? null : after.equipment().vehicle(),
                    listed.capacity() == null ? null : after.capacity(),
                    listed.coolBox() == null ? null : after.equipment().coolBox());
            return new Imported(line, stored, isChanged ? RowEffect.CHANGED : RowEffect.UNCHANGED, before.id());
        }
    }

    private static Courier edited(Courier before, ListedCourier listed, Set<String> fields) {
        return before.edited(
                before.name(),
                fields.contains("phone") ? listed.phone() : before.phone(),
                fields.contains("capacity") ? Objects.requireNonNull(listed.capacity()) : before.capacity(),
                before.equipment()
                        .with(
                                fields.contains("vehicle") ? listed.vehicle() : null,
                                fields.contains("coolBox") ? listed.coolBox() : null),
                false);
    }

    private static String key(ListedCourier listed) {
        return key(listed.name(), listed.phone());
    }

    /// Returns the text by which the next file's row is recognised as this courier's.
    public static String key(String name, @Nullable String phone) {
        return comparable(name) + ' ' + phone;
    }

    /// Returns the name under which imports remember a fleet's list.
    public static String importedList(@Nullable UUID fleetId) {
        return "couriers " + fleetId;
    }

    private static String comparable(String name) {
        return Stream.of(Normalizer.normalize(name, Normalizer.Form.NFKC)
                        .toLowerCase(Locale.ROOT)
                        .split("[\\s,]+", -1))
                .sorted(Hint.isWrittenWithoutSpaces(name) ? (_, _) -> 0 : Comparator.<String>naturalOrder())
                .collect(Collectors.joining());
    }
}
