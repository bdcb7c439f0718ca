package io.yike.tables.lists;

import io.yike.tables.Cells;
import io.yike.tables.TableRow;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The headings and cells that lists of people share: name, member number and phone number.
public final class PersonCells {

    public static final List<String> NAME_HEADINGS =
            List.of("姓名", "老人姓名", "居民姓名", "成员姓名", "full name", "member name", "member", "nome", "nome completo");

    /// A running number (序号) is not among them, because it changes from list to list.
    public static final List<String> NUMBER_HEADINGS = List.of(
            "编号",
            "成员编号",
            "会员编号",
            "人员编号",
            "档案号",
            "member number",
            "member no",
            "member id",
            "ref",
            "número",
            "n.º de utente",
            "número de utente",
            "referência");

    public static final List<String> PHONE_HEADINGS = List.of(
            "手机号",
            "手机号码",
            "手机",
            "联系电话",
            "电话",
            "联系方式",
            "mobile",
            "phone number",
            "telephone",
            "tel",
            "telemóvel",
            "telefone",
            "celular");

    private static final Pattern ZERO_FRACTION = Pattern.compile("^([0-9]+)[.,]0+$");
    private static final Pattern GROUPED = Pattern.compile("[0-9]{1,3}(,[0-9]{3}){2,}");
    private static final Pattern EXPONENT = Pattern.compile("[0-9]([.,][0-9]+)?[Ee]\\+[0-9]+");
    private static final Set<String> NONE = Set.of("-", "--", "—", "–", "/", "无", "暂无", "n/a", "none");

    private PersonCells() {}

    /// Returns a field's cell; null if it is empty, a placeholder, or a word for "none".
    public static @Nullable String value(TableRow row, String field) {
        String cell = row.fields().get(field);
        return cell == null || Cells.isPlaceholder(cell) || saysNone(cell) ? null : cell;
    }

    /// Whether the cell is a dash or a word such as 无.
    public static boolean saysNone(String cell) {
        return NONE.contains(Normalizer.normalize(cell, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT));
    }

    /// Returns the person's name from one column, or from those of the first and last name. It may be empty.
    public static String name(TableRow row) {
        String whole = Objects.toString(value(row, "name"), "");
        // Beside a last name, "Name" is the first name.
        String first = Objects.toString(value(row, "firstName"), whole);
        String last = Objects.toString(value(row, "lastName"), "");
        String name = !whole.isEmpty() && whole.contains(last)
                ? whole
                : Hint.isWrittenWithoutSpaces(last) ? last + first : first + " " + last;
        return name.replaceAll("\\s+", " ").strip();
    }

    /// Reads a cell's phone number, or the first of several.
    ///
    /// @param toE164 returns a valid number in international form
    public static Optional<String> phone(String cell, Function<String, Optional<String>> toE164) {
        return Stream.of(cell, cell.split("[/;,、；，]| (?:ou|or|或) ", 2)[0].strip())
                .flatMap(text -> repairCode(text).flatMap(toE164).stream())
                .findFirst();
    }

    /// Repairs a member or phone number that a spreadsheet took for a number; empty if digits are lost.
    public static Optional<String> repairCode(String cell) {
        if (EXPONENT.matcher(cell).matches()) {
            return Optional.empty();
        }
        return Optional.of(
                GROUPED.matcher(cell).matches()
                        ? cell.replace(",", "")
                        : ZERO_FRACTION.matcher(cell).replaceFirst("$1"));
    }
}
