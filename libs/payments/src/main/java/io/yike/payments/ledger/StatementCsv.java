package io.yike.payments.ledger;

import io.yike.csv.Csv;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Formats a statement as CSV, with amounts in major units.
///
/// @param codes the columns of amounts; the last two columns, `other` and `net`, cover all codes
/// @param notes further columns of amounts that are not part of `net`
public record StatementCsv(List<String> codes, List<String> notes, String currency, ZoneId zone) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    public StatementCsv {
        codes = List.copyOf(codes);
        notes = List.copyOf(notes);
    }

    /// Returns the `Content-Disposition` header. The file's name includes the party, so that two statements differ.
    ///
    /// @param party the party's name in the API
    public static String disposition(String party, DayRange range) {
        return "attachment; filename=\"statement-%s-%s-%s.csv\""
                .formatted(range.from(), range.to(), party.replace(':', '-'));
    }

    public String header() {
        List<String> cells = new ArrayList<>(List.of("day", "time", "id", "kind", "currency"));
        cells.addAll(codes);
        cells.addAll(List.of("other", "net"));
        cells.addAll(notes);
        return Csv.header(cells.toArray(String[]::new));
    }

    /// Formats one line.
    ///
    /// @param noteAmounts an amount in minor units for each of `notes`
    public String line(AccountLine line, List<Long> noteAmounts) {
        AccountTotals totals = line.totals();
        List<Object> cells = new ArrayList<>(List.of(
                line.day().toString(),
                TIME.format(line.postedAt().atZone(zone)),
                line.reference(),
                line.kind(),
                currency));
        codes.forEach(code -> cells.add(major(totals.amount(List.of(code)))));
        cells.add(major(totals.net() - totals.amount(codes)));
        cells.add(major(totals.net()));
        noteAmounts.forEach(amount -> cells.add(major(amount)));
        return Csv.row(cells.toArray());
    }

    private BigDecimal major(long minor) {
        return Csv.major(minor, currency);
    }
}
