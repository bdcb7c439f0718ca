package io.yike.order.programmes.adapter;

import io.yike.facts.CityFacts;
import io.yike.facts.PhoneNumbers;
import io.yike.order.programmes.domain.ListedMember;
import io.yike.tables.Columns;
import io.yike.tables.CurrencySigns;
import io.yike.tables.Figure;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.PersonCells;
import io.yike.tables.lists.TotalRows;
import io.yike.tables.lists.UnusableRow;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the rows of an office's member list.
final class MemberColumns {

    /// The headings that are recognised for each field. Identity card numbers are not imported.
    private static final Columns COLUMNS = new Columns(Map.of(
                    "name",
                    PersonCells.NAME_HEADINGS,
                    "reference",
                    PersonCells.NUMBER_HEADINGS,
                    "phone",
                    PersonCells.PHONE_HEADINGS,
                    "household",
                    List.of(
                            "户号",
                            "家庭编号",
                            "家庭",
                            "family",
                            "agregado",
                            "agregado familiar",
                            "房号",
                            "家庭住址",
                            "住址",
                            "地址",
                            "address",
                            "morada",
                            "endereço"),
                    "subsidy",
                    List.of(
                            "补贴",
                            "补贴金额",
                            "补贴标准",
                            "每日补贴",
                            "每周补贴",
                            "补助",
                            "补助金额",
                            "daily subsidy",
                            "weekly subsidy",
                            "allowance",
                            "subsídio",
                            "comparticipação",
                            "apoio"),
                    "first",
                    List.of("优先", "是否优先", "优先对象", "priority", "prioridade", "prioritário"),
                    "residentId",
                    List.of()))
            .withNumbers("subsidy");

    static final ListLayout LAYOUT = new ListLayout() {
        @Override
        public Columns fields() {
            return COLUMNS;
        }

        @Override
        public boolean isTotal(TableRow row) {
            return TotalRows.isTotalOfPeople(row);
        }

        // A note such as "ramp required" looks like an instruction, and a skipped member would count as absent.
        @Override
        public boolean mayBeTemplate() {
            return false;
        }

        // A household's subsidy must not be paid to each of its members.
        @Override
        public boolean sharesMergedCell(String field) {
            return field.equals("household");
        }
    };

    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_REFERENCE_LENGTH = 64;
    private static final long HIGHEST_SUBSIDY = 100_000_000;
    private static final Pattern ID = Pattern.compile("(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Set<String> YES =
            Set.of("1", "true", "yes", "y", "x", "是", "√", "✓", "优先", "sim", "s", "verdadeiro");
    private static final Set<String> NO = Set.of("0", "false", "no", "n", "否", "×", "不是", "não", "nao", "falso");

    private final PhoneNumbers phones;
    private final Currency currency;
    private final Table table;

    MemberColumns(CityFacts city, Table table) {
        this.phones = city.phoneNumbers();
        this.currency = city.currency();
        this.table = table;
    }

    /// Returns the usable rows in their order, and skips the others.
    Map<TableRow, ListedMember> read(ListFile file) {
        file.require("No column has the members' names", "name");
        Map<TableRow, ListedMember> listed = new LinkedHashMap<>();
        for (TableRow row : file.rows()) {
            try {
                listed.put(row, read(row));
            } catch (UnusableRow unusable) {
                file.skip(row, unusable.reason());
            }
        }
        return listed;
    }

    private ListedMember read(TableRow row) {
        String name = text(row, "name", MAX_NAME_LENGTH);
        if (name == null) {
            throw new UnusableRow("name_missing");
        }
        return new ListedMember(
                residentId(PersonCells.value(row, "residentId")),
                name,
                code(text(row, "reference", MAX_REFERENCE_LENGTH)),
                phone(code(PersonCells.value(row, "phone"))),
                code(text(row, "household", MAX_NAME_LENGTH)),
                subsidy(row),
                first(row));
    }

    private static @Nullable String text(TableRow row, String field, int maxLength) {
        String text = PersonCells.value(row, field);
        if (text != null && text.length() > maxLength) {
            throw new UnusableRow("text_too_long");
        }
        return text;
    }

    private static @Nullable String code(@Nullable String cell) {
        return cell == null ? null : PersonCells.repairCode(cell).orElseThrow(() -> new UnusableRow("code_mangled"));
    }

    private @Nullable String phone(@Nullable String cell) {
        return cell == null ? null : phones.toE164(cell).orElseThrow(() -> new UnusableRow("phone_invalid"));
    }

    private static @Nullable UUID residentId(@Nullable String cell) {
        if (cell != null && !ID.matcher(cell).matches()) {
            throw new UnusableRow("resident_invalid");
        }
        return cell == null ? null : UUID.fromString(cell);
    }

    /// Reads the subsidy in minor units. A dash or "none" is zero. An empty cell gives null, which keeps the
    /// stored subsidy.
    private @Nullable Long subsidy(TableRow row) {
        String cell = row.fields().get("subsidy");
        if (cell == null) {
            return null;
        }
        if (PersonCells.saysNone(cell)) {
            return 0L;
        }
        Figure figure = Figure.read(cell, table.decimalMark()).orElseThrow(() -> new UnusableRow("subsidy_invalid"));
        String sign = figure.sign().isEmpty()
                ? CurrencySigns.inHeading(table.heading().text("subsidy")).orElse("")
                : figure.sign();
        if (!CurrencySigns.allows(sign, currency.getCurrencyCode())) {
            throw new UnusableRow("currency_other");
        }
        BigDecimal minor = figure.value().movePointRight(Math.max(0, currency.getDefaultFractionDigits()));
        if (minor.signum() < 0
                || minor.stripTrailingZeros().scale() > 0
                || minor.compareTo(BigDecimal.valueOf(HIGHEST_SUBSIDY)) > 0) {
            throw new UnusableRow("subsidy_invalid");
        }
        return minor.longValueExact();
    }

    /// Reads whether the member has priority; null if the list has no such column. An empty cell means no.
    private @Nullable Boolean first(TableRow row) {
        if (!table.heading().has("first")) {
            return null;
        }
        String cell = code(PersonCells.value(row, "first"));
        if (cell != null && !YES.contains(folded(cell)) && !NO.contains(folded(cell))) {
            throw new UnusableRow("first_invalid");
        }
        return cell != null && YES.contains(folded(cell));
    }

    private static String folded(String cell) {
        return Normalizer.normalize(cell, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }
}
