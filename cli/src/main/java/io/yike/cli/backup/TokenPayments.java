package io.yike.cli.backup;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Compares the token payment provider's records for a lost period with the payments that the services have stored.
final class TokenPayments {

    /// The form of Yike's payment references. Any other reference belongs to another system on the same provider
    /// account.
    private static final Pattern REFERENCE = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /// A service's `payment` table.
    ///
    /// @param reference the column that the provider gets as the reference
    private record Table(String service, String reference, String subject) {}

    private static final List<Table> TABLES = List.of(
            new Table("order-service", "order_id", "order_id"),
            new Table("booking-service", "id", "booking_id"),
            new Table("recycling-service", "id", "pickup_id"));

    /// A payment as a service has it, with amounts in minor units.
    record Stored(
            String service, String reference, String subject, String state, String amount, long moved, long refunded) {}

    private TokenPayments() {}

    static List<Finding> find(Sessions sessions, Gap gap, Optional<TokenProvider> provider) throws SQLException {
        if (provider.isEmpty()) {
            return storedPayments(
                                    sessions,
                                    "%s >= ? LIMIT 1",
                                    Gap.firstIdAt(gap.from().minus(Gap.PROVIDER_IN_USE_WINDOW)))
                            .isEmpty()
                    ? List.of()
                    : findingsWithoutProviderList(sessions, gap, "its URL is not known");
        }
        List<TokenProvider.Payment> changed;
        try {
            changed = provider.get().changedSince(gap.from().minus(Gap.CLOCK_SKEW)).stream()
                    .filter(payment -> REFERENCE.matcher(payment.reference()).matches())
                    .toList();
        } catch (IOException e) {
            return findingsWithoutProviderList(
                    sessions, gap, Objects.requireNonNullElse(e.getMessage(), "it is unreachable"));
        }
        var references = changed.stream().map(TokenProvider.Payment::reference).toList();
        Map<String, Stored> storedByReference = new HashMap<>();
        storedPayments(sessions, "%s = ANY (CAST(? AS uuid[]))", "{" + String.join(",", references) + "}")
                .forEach(payment -> storedByReference.put(payment.reference(), payment));
        return changed.stream()
                .flatMap(payment -> Optional.ofNullable(storedByReference.get(payment.reference()))
                        .map(stored -> compare(payment, stored))
                        .orElseGet(() -> findingForUnknownPayment(payment))
                        .stream())
                .toList();
    }

    /// The finding for a payment that only the provider has. Empty if no money is held or captured any more.
    static Optional<Finding> findingForUnknownPayment(TokenProvider.Payment payment) {
        boolean isHeld = payment.status().equals("authorized");
        long amount = isHeld ? payment.amount() : payment.captured() - payment.refunded();
        return amount == 0
                ? Optional.empty()
                : Optional.of(new Finding(
                        Finding.Kind.PAYMENT,
                        "",
                        payment.reference(),
                        "",
                        Finding.amount(amount, payment.currency()),
                        "The provider " + (isHeld ? "holds" : "has captured") + " it, and Yike has no such payment",
                        isHeld
                                ? "Release the hold, or capture it if the buyer was served"
                                : "Refund it, or pay the seller by hand if the buyer was served"));
    }

    /// Returns a finding if the stored payment disagrees with the provider's. A stored step in progress counts as
    /// agreeing, because its retry with the same key reaches the provider's state.
    static Optional<Finding> compare(TokenProvider.Payment payment, Stored stored) {
        boolean agrees = switch (payment.status()) {
            case "declined" -> true;
            case "authorized" ->
                Set.of("pending", "doubtful", "authorised", "capturing", "releasing")
                        .contains(stored.state());
            case "voided" ->
                Set.of("doubtful", "releasing", "released", "never_held").contains(stored.state());
            case "captured" ->
                Set.of("capturing", "captured", "refunding").contains(stored.state())
                        && payment.captured() == stored.moved()
                        && payment.refunded() == stored.refunded();
            default -> false;
        };
        if (agrees) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Finding.Kind.PAYMENT,
                stored.service(),
                stored.reference(),
                stored.subject(),
                stored.amount(),
                "At the provider it is %s, with %s captured and %s refunded; in Yike it is %s"
                        .formatted(
                                payment.status().replaceAll("\\W", ""),
                                Finding.amount(payment.captured(), payment.currency()),
                                Finding.amount(payment.refunded(), payment.currency()),
                                stored.state()),
                "Find out how it ended, so that it is neither served nor refunded twice"));
    }

    /// The findings if the provider's list of payments is unavailable. Then every open hold is reported, because
    /// it may have been captured or released during the lost period.
    private static List<Finding> findingsWithoutProviderList(Sessions sessions, Gap gap, String reason)
            throws SQLException {
        var findings = new ArrayList<Finding>();
        findings.add(new Finding(
                Finding.Kind.LOOK_UP,
                "",
                "",
                "",
                "",
                "The provider of payments by token did not list its payments: " + reason,
                "In its console, check the holds, captures and refunds " + gap));
        for (var stored :
                storedPayments(sessions, "state IN ('pending', 'authorised') AND %s < ?", Gap.firstIdAt(gap.until()))) {
            findings.add(new Finding(
                    Finding.Kind.PAYMENT,
                    stored.service(),
                    stored.reference(),
                    stored.subject(),
                    stored.amount(),
                    "In Yike it is " + stored.state() + ", and it may have ended since",
                    "Look it up at the provider"));
        }
        return findings;
    }

    /// @param condition SQL in which `%s` is the reference's column
    private static List<Stored> storedPayments(Sessions sessions, String condition, Object... parameters)
            throws SQLException {
        var stored = new ArrayList<Stored>();
        for (var table : TABLES) {
            var session = sessions.byService().get(table.service());
            if (session == null || !session.has("payment")) {
                continue;
            }
            // Not every service and release has the columns `refunded` and `method`.
            var query = """
                    SELECT %s, %s, state, amount, currency, coalesce(moved, 0),
                           coalesce((to_jsonb(payment) ->> 'refunded')::bigint, 0)
                    FROM payment WHERE coalesce(to_jsonb(payment) ->> 'method', 'provider') = 'provider' AND %s
                    """.formatted(table.reference(), table.subject(), condition.replace("%s", table.reference()));
            stored.addAll(session.rows(
                    query,
                    row -> new Stored(
                            table.service(),
                            row.text(1),
                            row.text(2),
                            row.text(3),
                            Finding.amount(row.number(4), row.text(5)),
                            row.number(6),
                            row.number(7)),
                    parameters));
        }
        return stored;
    }
}
