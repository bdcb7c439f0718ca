package io.yike.recycling.custody.adapter;

import io.yike.kit.name.BilingualName;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.custody.domain.CustodyEntry;
import io.yike.recycling.custody.domain.Holder;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.pickups.domain.Pickup;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;

/// Renders a pickup's chain of custody as a printable HTML page.
final class CertificatePage {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    private CertificatePage() {}

    static String of(Pickup pickup, List<CustodyEntry> entries, Map<Holder, BilingualName> names, ZoneId zone) {
        StringBuilder rows = new StringBuilder();
        for (CustodyEntry entry : entries) {
            rows.append("<tr><td>")
                    .append(TIME.format(entry.at().atZone(zone)))
                    .append("</td><td>")
                    .append(holder(entry.giver(), names))
                    .append("</td><td>")
                    .append(holder(entry.taker(), names))
                    .append("</td><td>")
                    .append(escapeHtml(entry.item() == null ? WireValues.wireValue(entry.stream()) : entry.item()))
                    .append(nextLine(secondItem(entry, pickup)))
                    .append(nextLine(entry.reversedId()
                            .map(_ -> "Reverses a wrong entry: " + entry.shownReason())
                            .orElse(null)))
                    .append("</td><td>")
                    .append(entry.acceptedGrams() / 1000.0)
                    .append(" kg</td><td>")
                    .append(
                            entry.refusedGrams() == 0
                                    ? ""
                                    : entry.refusedGrams() / 1000.0 + " kg: " + escapeHtml(entry.shownReason()))
                    .append("</td><td><code>")
                    .append(entry.hash())
                    .append("</code></td></tr>\n");
        }
        return """
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <title>Where it went</title>
                <style>
                body { font-family: sans-serif; margin: 2rem; }
                table { border-collapse: collapse; }
                td, th { border: 1px solid #999; padding: 0.3rem 0.6rem; text-align: left; }
                code { font-size: 0.7rem; }
                </style>
                </head>
                <body>
                <h1>Where it went</h1>
                <p>Pickup %s</p>
                <table>
                <tr><th>When</th><th>From</th><th>To</th><th>What</th><th>Taken</th><th>Refused</th><th>Hash</th></tr>
                %s</table>
                </body>
                </html>
                """.formatted(pickup.id(), rows);
    }

    /// Returns the entry's item in the second language. It comes from the pickup's line, because the entry's hash
    /// covers only the first name.
    static @Nullable String secondItem(CustodyEntry entry, Pickup pickup) {
        for (Line line : pickup.lines()) {
            if (line.secondName() != null && line.describe(line.name()).equals(entry.item())) {
                return line.describe(line.secondName());
            }
        }
        return null;
    }

    private static String holder(Holder holder, Map<Holder, BilingualName> names) {
        BilingualName known = names.get(holder);
        return known == null
                ? escapeHtml(holder.name())
                : escapeHtml(known.first()) + nextLine(known.second()) + nextLine(holder.name());
    }

    private static String nextLine(@Nullable String text) {
        return text == null ? "" : "<br>" + escapeHtml(text);
    }

    private static String escapeHtml(@Nullable String value) {
        return value == null ? "" : HtmlUtils.htmlEscape(value);
    }
}
