package io.yike.booking.imports.lending;

import io.yike.kit.wire.WireValues;
import io.yike.tables.Conventions.DateOrder;
import io.yike.tables.LocalTimes;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the dates of a list in one order of day and month. It asks for the order only if both fit all dates.
record ListedDates(DateOrder order) {

    /// Matches a date with a year of two digits, such as `3/4/27`.
    private static final Pattern SHORT_YEAR =
            Pattern.compile("^([0-9]{1,2}[-/.][0-9]{1,2}[-/.])([0-9]{2})(?![-/.0-9])");

    /// Matches the offset of an ISO time. The day is taken as written.
    private static final Pattern OFFSET = Pattern.compile("(?<=:[0-9]{2})(\\.[0-9]+)? ?(Z|[-+][0-9]{2}:?[0-9]{2})$");

    static ListedDates ask(ListFile file, String... fields) {
        ListedDates dayFirst = new ListedDates(DateOrder.DAY);
        ListedDates monthFirst = new ListedDates(DateOrder.MONTH);
        List<String> cells =
                file.rows().stream().flatMap(row -> cells(row, fields)).toList();
        long byDay =
                cells.stream().filter(cell -> dayFirst.read(cell).isPresent()).count();
        long byMonth =
                cells.stream().filter(cell -> monthFirst.read(cell).isPresent()).count();
        Predicate<String> isAmbiguous = cell -> !dayFirst.read(cell).equals(monthFirst.read(cell));
        if (byDay != byMonth || cells.stream().noneMatch(isAmbiguous)) {
            return byDay >= byMonth ? dayFirst : monthFirst;
        }
        List<Option> options = Stream.of(dayFirst, monthFirst)
                .map(dates -> new Option(
                        WireValues.wireValue(dates.order()),
                        "",
                        cells.stream()
                                .filter(isAmbiguous)
                                .distinct()
                                .limit(3)
                                .map(cell -> new Example(
                                        cell,
                                        dates.read(cell)
                                                .map(LocalDate::toString)
                                                .orElse("")))
                                .toList()))
                .toList();
        return new ListedDates(WireValues.constant(
                DateOrder.class, file.ask("dateOrder", "The dates can be read in two ways", options)));
    }

    private static Stream<String> cells(TableRow row, String... fields) {
        return Stream.of(fields).map(field -> ListFile.cell(row, field)).filter(cell -> !cell.isEmpty());
    }

    static boolean isDate(String cell) {
        return Stream.of(DateOrder.DAY, DateOrder.MONTH)
                .anyMatch(order -> new ListedDates(order).read(cell).isPresent());
    }

    Optional<LocalDate> read(String cell) {
        String text = SHORT_YEAR.matcher(OFFSET.matcher(cell).replaceFirst("")).replaceFirst("$1\\20$2");
        return LocalTimes.read(text, order).map(LocalDateTime::toLocalDate);
    }
}
