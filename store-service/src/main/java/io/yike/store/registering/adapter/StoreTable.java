package io.yike.store.registering.adapter;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.store.model.ReachJson;
import io.yike.contracts.store.model.StoreProfileJson;
import io.yike.facts.CityFacts;
import io.yike.kit.time.OpeningHours;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.wire.ProfileWire;
import io.yike.store.wire.Wire;
import io.yike.tables.Columns;
import io.yike.tables.Figure;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.PersonCells;
import io.yike.tables.lists.UnusableRow;
import io.yike.tables.lists.WordFile;
import io.yike.tables.lists.YesOrNo;
import io.yike.tables.places.ListedPlaces;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the rows of a table of stores as changes to a profile. An empty cell keeps the current value.
///
/// @param hours for a new store whose row has none; null rejects such a row
/// @param radiusMetres for a new store whose row has none, like `chainOnly`
record StoreTable(
        CityFacts city,
        Table table,
        ListedPlaces places,
        @Nullable OpeningHours hours,
        int radiusMetres,
        boolean chainOnly) {

    static final int MAX_ROWS = 5_000;

    private static final Map<String, Hint> HINTS = Hint.read(StoreTable.class, "words.txt");
    static final ListLayout KIND = new ListLayout() {
        private final Columns fields = new Columns(Objects.requireNonNull(
                WordFile.read(StoreTable.class, "words.txt").get("headings")));

        @Override
        public Columns fields() {
            return fields;
        }

        @Override
        public void chooseColumns(ColumnChoice choice) {
            StoreTable.chooseColumns(choice);
        }

        @Override
        public int maxRows() {
            return MAX_ROWS;
        }
    };

    /// The columns that form one value together with another.
    private static final Map<String, String> PARTS =
            Map.of("latitude", "place", "longitude", "place", "opens", "hours", "closes", "hours");

    private static final double MOST = 0.5;

    /// No delivery area is this small in metres, so a smaller radius is in kilometres.
    private static final int SMALLEST_RADIUS = 50;

    private static final double METRES_PER_MILE = 1609.344;
    private static final Map<String, Licence> LICENCES = Map.of(
            "foodLicence", Licence.FOOD,
            "alcoholLicence", Licence.ALCOHOL,
            "tobaccoLicence", Licence.TOBACCO,
            "medicineLicence", Licence.MEDICINE);

    private static void chooseColumns(ColumnChoice choice) {
        choice.reserve(
                choice.free().filter(column -> column.hints(hint("notStore"))).toList());
        for (String field : List.of("latitude", "longitude", "address", "phone")) {
            choice.take(field, column -> column.hints(hint(field)));
        }
        // Columns for single weekdays are not the hours of the whole week.
        if (choice.free().filter(column -> column.hints(hint("hours"))).count() == 1) {
            choice.take("hours", column -> column.hints(hint("hours")));
        }
        choice.take("name", column -> column.hints(hint("name"), Hint.BRANCH) && column.wordShare() > MOST);
        choice.take("storeNumber", column -> column.hints(Hint.BRANCH) && column.share(ColumnContent::isCode) > MOST);
        choice.take(
                "storeNumber",
                column -> column.hints(hint("number")) && column.distinctShare() > MOST && !column.countsRows());
    }

    private static Hint hint(String key) {
        return Objects.requireNonNull(HINTS.get(key));
    }

    static String reference(TableRow row) {
        String cell = PersonCells.value(row, "storeNumber");
        if (cell == null) {
            throw new UnusableRow("reference", "store_number_missing", "The row has no store number");
        }
        return PersonCells.repairCode(cell)
                .orElseThrow(() -> new UnusableRow("reference", "code_mangled", "A spreadsheet has cut the number"));
    }

    /// Returns the row's values by field, in a form that does not depend on how the file writes them.
    Map<String, String> values(TableRow row) {
        Map<String, String> values = new HashMap<>();
        row.fields().keySet().forEach(field -> cell(row, field).ifPresent(cell -> values.put(field, cell)));
        values.keySet().removeAll(PARTS.keySet());
        values.put("storeNumber", reference(row));
        values.computeIfPresent("phone", (_, cell) -> phone(cell));
        values.computeIfPresent(
                "radiusMetres", (_, cell) -> String.valueOf(reach(cell).getRadiusMetres()));
        point(row)
                .ifPresent(
                        at -> values.put("place", String.format(Locale.ROOT, "%.6f, %.6f", at.getLat(), at.getLng())));
        hours(row).ifPresent(read -> values.put("hours", ListedHours.text(read)));
        for (String field : List.of("chainOnly", "autoAccept")) {
            flag(row, field).ifPresent(isSet -> values.put(field, isSet.toString()));
        }
        return values;
    }

    /// Returns a row with its number, and only these of its [#values].
    static TableRow only(TableRow row, Set<String> fields) {
        return ListFile.only(
                row, field -> field.equals("storeNumber") || fields.contains(PARTS.getOrDefault(field, field)));
    }

    /// Returns the request that would register or edit the row's store.
    StoreProfileJson request(TableRow row, @Nullable Profile before) {
        StoreProfileJson request = before == null ? newStore(row) : StoreWire.request(before);
        request.setReference(reference(row));
        cell(row, "name").ifPresent(request::setName);
        cell(row, "secondName").ifPresent(request::setSecondName);
        cell(row, "address").ifPresent(request::setAddress);
        cell(row, "legalName").ifPresent(request::setLegalName);
        cell(row, "registrationNumber").ifPresent(request::setRegistrationNumber);
        cell(row, "phone").map(this::phone).ifPresent(request::setPhone);
        point(row).ifPresent(request::setPoint);
        hours(row)
                .ifPresent(read ->
                        request.getHours().setWeekly(ProfileWire.hours(read).getWeekly()));
        cell(row, "radiusMetres").map(this::reach).ifPresent(request::setReach);
        flag(row, "chainOnly").ifPresent(request::setChainOnly);
        flag(row, "autoAccept").ifPresent(request::setAutoAccept);
        Map<Licence, Profile.HeldLicence> licences = new HashMap<>(before == null ? Map.of() : before.licences());
        LICENCES.forEach((field, licence) -> cell(row, field)
                .ifPresent(number -> licences.merge(
                        licence,
                        new Profile.HeldLicence(number, null, null),
                        (held, stated) -> held.number().equals(number) ? held : stated)));
        return request.licences(ProfileWire.licences(licences));
    }

    private StoreProfileJson newStore(TableRow row) {
        return new StoreProfileJson()
                .name(cell(row, "name").orElseThrow(() -> missing("name")))
                .address(cell(row, "address").orElseThrow(() -> missing("address")))
                .point(point(row).orElseThrow(() -> placeUnusable(row)))
                .timeZone(city.zone().getId())
                .hours(ProfileWire.hours(
                                hours(row).or(() -> Optional.ofNullable(hours)).orElseThrow(() -> missing("hours")))
                        .followsHolidays(null))
                .reach(new ReachJson().radiusMetres(radiusMetres))
                .chainOnly(chainOnly);
    }

    private static UnusableRow missing(String field) {
        return new UnusableRow(field, field + "_missing", "A new store needs this value");
    }

    private static Optional<String> cell(TableRow row, String field) {
        return Optional.ofNullable(PersonCells.value(row, field));
    }

    private static Optional<Boolean> flag(TableRow row, String field) {
        return cell(row, field)
                .map(cell -> Optional.ofNullable(YesOrNo.read(cell))
                        .orElseThrow(() -> new UnusableRow(field, "yes_or_no", "Write yes or no")));
    }

    private String phone(String cell) {
        return PersonCells.phone(cell, city.phoneNumbers()::toE164)
                .orElseThrow(() -> new UnusableRow("phone", "phone_invalid", "The phone number cannot exist"));
    }

    private static Optional<OpeningHours> hours(TableRow row) {
        return cell(row, "hours")
                .or(() -> cell(row, "opens")
                        .map(opens -> ListedHours.clock(opens) + "-"
                                + ListedHours.clock(cell(row, "closes").orElse(""))))
                .map(text -> ListedHours.read(text)
                        .orElseThrow(() -> new UnusableRow(
                                "hours", "hours_unclear", "Write 07:00-23:00, or Mo-Fr 08:00-20:00; Sa 09:00-13:00")));
    }

    private ReachJson reach(String cell) {
        double figure = Figure.find(cell, table.decimalMark())
                .map(BigDecimal::doubleValue)
                .orElse(0.0);
        String words = table.heading().text("radiusMetres") + " " + cell;
        boolean isKilometres = hint("kilometres").isIn(words) || figure < SMALLEST_RADIUS;
        double metres = figure * (hint("miles").isIn(words) ? METRES_PER_MILE : isKilometres ? 1_000 : 1);
        if (metres < SMALLEST_RADIUS || metres > 20_000) {
            throw new UnusableRow("radiusMetres", "radius_invalid", "The radius is 50 to 20,000 m");
        }
        return new ReachJson().radiusMetres((int) Math.round(metres));
    }

    /// Returns empty if the row states no place.
    private Optional<GeoPointJson> point(TableRow row) {
        if (Stream.of("latitude", "longitude", "place")
                .allMatch(field -> cell(row, field).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(Wire.point(places.find(row).orElseThrow(() -> placeUnusable(row))));
    }

    private UnusableRow placeUnusable(TableRow row) {
        return new UnusableRow("point", places.reasonFor(row), "Write the coordinates of a place in the city");
    }
}
