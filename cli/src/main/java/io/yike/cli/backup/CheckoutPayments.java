package io.yike.cli.backup;

import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Finds the lost payments and refunds of WeChat Pay, Alipay and Stripe in the daily bills that the services have
/// downloaded. A checkout that is still in the database needs no check, because its service queries the provider
/// again.
final class CheckoutPayments {

    private static final String UNKNOWN_LINES = """
            SELECT bill.provider, bill.day, line.kind, line.reference, line.amount, line.currency
            FROM checkout_bill AS bill JOIN bill_line AS line ON line.bill_id = bill.id
            WHERE bill.ends_at > ? AND bill.starts_at < ? AND line.kind IN ('payment', 'refund')
              AND NOT EXISTS (SELECT FROM checkout WHERE reference = line.reference)
              AND NOT EXISTS (SELECT FROM checkout_refund WHERE reference = line.reference)
              AND NOT EXISTS (SELECT FROM checkout_refund
                              WHERE former_references <> '{}' AND former_references @> ARRAY[line.reference])
            ORDER BY bill.day, bill.provider, line.line
            """;

    /// The providers in use whose bills do not yet reach the end of the gap.
    private static final String NOT_BILLED = """
            SELECT provider FROM (SELECT DISTINCT provider FROM checkout WHERE created_at > ?) AS used
            WHERE NOT EXISTS (SELECT FROM checkout_bill WHERE provider = used.provider AND ends_at >= ?)
               OR EXISTS (SELECT FROM checkout_bill WHERE provider = used.provider AND fetched_at IS NULL
                                                      AND ends_at > ? AND starts_at < ?)
            """;

    private CheckoutPayments() {}

    static List<Finding> find(Sessions sessions, Gap gap) throws SQLException {
        var from = gap.from().atOffset(ZoneOffset.UTC);
        var until = gap.until().atOffset(ZoneOffset.UTC);
        var findings = new ArrayList<Finding>();
        var notBilled = new TreeSet<String>();
        for (var each : sessions.byService().entrySet()) {
            var session = each.getValue();
            if (!session.has("checkout_bill")) {
                continue;
            }
            findings.addAll(session.rows(
                    UNKNOWN_LINES,
                    row -> new Finding(
                            Finding.Kind.PAYMENT,
                            each.getKey(),
                            row.text(4),
                            "",
                            Finding.amount(row.number(5), row.text(6)),
                            "The bill of %s for %s has this %s, and Yike does not"
                                    .formatted(row.text(1), row.text(2), row.text(3)),
                            row.text(3).equals("payment")
                                    ? "Refund it, or pay the seller by hand if the buyer was served"
                                    : "Find its payment in the provider's console, and do not refund that again"),
                    from,
                    until));
            notBilled.addAll(session.texts(NOT_BILLED, from.minus(Gap.PROVIDER_IN_USE_WINDOW), until, from, until));
        }
        notBilled.forEach(provider -> findings.add(new Finding(
                Finding.Kind.LOOK_UP,
                "",
                provider,
                "",
                "",
                "Yike does not have the provider's bill for the whole period yet",
                "In its console, check the payments and refunds " + gap + ", or repeat this report tomorrow")));
        return findings;
    }
}
