package io.yike.dispatch.couriers;

import io.yike.dispatch.couriers.domain.VehicleKind;
import io.yike.facts.PhoneNumbers;
import io.yike.kit.wire.WireValues;
import io.yike.tables.Cells;
import io.yike.tables.Columns;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.PersonCells;
import io.yike.tables.lists.TotalRows;
import io.yike.tables.lists.UnusableRow;
import io.yike.tables.lists.WordFile;
import io.yike.tables.lists.YesOrNo;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the columns and rows of a list of couriers.
public final class CourierList implements ListLayout {

    private static final int MAX_ROWS = 5_000;
    private static final int LONGEST_NAME = 80;
    private static final int WORDS_SHOWN = 10;
    private static final double MOST = 0.5;
    private static final Map<String, Hint> HINTS = Hint.read(CourierList.class, "words.txt");

    /// "Cargo bike" also has the word for a bicycle, so the more specific kinds come first.
    private static final List<VehicleKind> VEHICLES = List.of(
            VehicleKind.CARGO_BIKE, VehicleKind.E_BIKE, VehicleKind.BICYCLE, VehicleKind.CAR, VehicleKind.ON_FOOT);

    private final PhoneNumbers phones;

    public CourierList(PhoneNumbers phones) {
        this.phones = phones;
    }

    /// A courier as a row states them. A null value keeps the current one.
    public record ListedCourier(
            String name,
            @Nullable String phone,
            @Nullable VehicleKind vehicle,
            @Nullable Integer capacity,
            @Nullable Boolean coolBox) {

        /// Returns the stated values by field.
        Map<String, String> values() {
            Map<String, String> values = new HashMap<>(Map.of("name", name));
            values.compute("phone", (_, _) -> phone);
            values.compute("vehicle", (_, _) -> WireValues.wireValueOrNull(vehicle));
            values.compute("capacity", (_, _) -> Objects.toString(capacity, null));
            values.compute("coolBox", (_, _) -> Objects.toString(coolBox, null));
            return values;
        }
    }

    @Override
    public int maxRows() {
        return MAX_ROWS;
    }

    @Override
    public boolean isTotal(TableRow row) {
        return TotalRows.isTotalOfPeople(row);
    }

    @Override
    public Columns fields() {
        Map<String, List<String>> headings = new TreeMap<>(Objects.requireNonNull(
                WordFile.read(CourierList.class, "words.txt").get("headings")));
        headings.merge("name", PersonCells.NAME_HEADINGS, CourierList::concat);
        headings.merge("phone", PersonCells.PHONE_HEADINGS, CourierList::concat);
        return new Columns(headings);
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Override
    public void chooseColumns(ColumnChoice choice) {
        choice.reserve(
                choice.free().filter(column -> column.hints(hint("notPerson"))).toList());
        choice.take("phone", column -> column.hints(hint("phone")));
        choice.take("phone", column -> column.share(cell -> phone(cell) != null) > MOST);
        choice.take(
                "vehicle",
                column -> column.share(cell ->
                                vehicle(cell) != null || hint("motorcycle").isIn(cell))
                        > MOST);
        if (!choice.has("lastName")) {
            choice.take("name", column -> column.hints(hint("person")) && column.wordShare() > MOST);
            choice.take(
                    "name", column -> column.heading().isEmpty() && choice.has("phone") && column.wordShare() > MOST);
        }
    }

    private static Hint hint(String key) {
        return Objects.requireNonNull(HINTS.get(key));
    }

    /// Returns the usable rows in their order, and skips the others.
    Map<TableRow, ListedCourier> read(ListFile file) {
        file.require("No column has the couriers' names", "name", "lastName");
        VehicleKind otherVehicle = askAboutOtherVehicles(file);
        Map<TableRow, ListedCourier> listed = new LinkedHashMap<>();
        for (TableRow row : file.rows()) {
            try {
                listed.put(row, read(row, otherVehicle));
            } catch (UnusableRow unusable) {
                file.skip(row, unusable.reason());
            }
        }
        return listed;
    }

    /// Asks the question `otherVehicle` if the file has words such as "motorcycle", which are none of Yike's kinds.
    private static @Nullable VehicleKind askAboutOtherVehicles(ListFile file) {
        List<Example> words = file.rows().stream()
                .flatMap(row -> Stream.ofNullable(PersonCells.value(row, "vehicle")))
                .distinct()
                .filter(cell -> vehicle(cell) == null)
                .limit(WORDS_SHOWN)
                .map(cell -> new Example("", Cells.cut(cell, LONGEST_NAME)))
                .toList();
        if (words.isEmpty()) {
            return null;
        }
        List<Option> options = Stream.concat(
                        Stream.of(new Option("none", "", words)),
                        VEHICLES.stream().map(kind -> new Option(WireValues.wireValue(kind), "", List.of())))
                .toList();
        String answer =
                file.ask("otherVehicle", "The vehicle \"" + words.getFirst().value() + "\" is unknown", options);
        return answer.equals("none") ? null : WireValues.constant(VehicleKind.class, answer);
    }

    private ListedCourier read(TableRow row, @Nullable VehicleKind otherVehicle) {
        String name = PersonCells.name(row);
        String phone = PersonCells.value(row, "phone");
        String vehicle = PersonCells.value(row, "vehicle");
        String capacity = Optional.ofNullable(PersonCells.value(row, "capacity"))
                .map(PhoneNumbers::plain)
                .orElse(null);
        String coolBox = PersonCells.value(row, "coolBox");
        if (name.codePoints().noneMatch(Character::isLetter)) {
            throw new UnusableRow("name_missing");
        }
        if (name.length() > LONGEST_NAME) {
            throw new UnusableRow("text_too_long");
        }
        if (phone != null && phone(phone) == null) {
            throw new UnusableRow("phone_invalid");
        }
        if (capacity != null && !capacity.matches("[1-5]([.,]0+)?")) {
            throw new UnusableRow("deliveries_invalid");
        }
        // For a cool box, 无 is an answer and no missing value.
        Boolean hasCoolBox = switch (row.fields().getOrDefault("coolBox", "")) {
            case "有" -> Boolean.TRUE;
            case "无", "没有" -> Boolean.FALSE;
            default -> coolBox == null ? null : YesOrNo.read(coolBox);
        };
        if (coolBox != null && hasCoolBox == null) {
            throw new UnusableRow("yes_or_no");
        }
        return new ListedCourier(
                name,
                phone == null ? null : phone(phone),
                vehicle == null ? null : Optional.ofNullable(vehicle(vehicle)).orElse(otherVehicle),
                capacity == null ? null : Integer.valueOf(capacity.substring(0, 1)),
                hasCoolBox);
    }

    private @Nullable String phone(String cell) {
        return PersonCells.phone(cell, phones::toE164).orElse(null);
    }

    private static @Nullable VehicleKind vehicle(String cell) {
        return VEHICLES.stream()
                .filter(kind -> hint(kind.name()).isIn(cell))
                .findFirst()
                .orElse(null);
    }
}
