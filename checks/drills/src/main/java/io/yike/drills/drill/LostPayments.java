package io.yike.drills.drill;

import io.yike.demo.city.api.SimulatorClient;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Checks the report of `yike after-restore` against the simulated providers' complete records.
final class LostPayments {

    private static final Pattern PERIOD = Pattern.compile("from (\\S+Z) to (\\S+Z)");

    private final DrillRun run;
    private final SimulatorClient provider;
    private final Set<JsonNode> atTarget;

    /// Takes a snapshot of the provider's payments. Call it just before the time to which the databases will be
    /// restored.
    LostPayments(DrillRun run) throws IOException {
        this.run = run;
        this.provider = new SimulatorClient(
                run.addresses().paymentProvider(), run.data().secrets().get("payment-provider"));
        this.atTarget = Set.copyOf(provider.list("authorizations"));
    }

    /// Records the goals. Call it before the restored services start.
    ///
    /// @param report the lines of the CSV file
    /// @return the references that the report leaves to the operator
    Set<String> check(List<String> report, Instant target) throws IOException, SQLException {
        var references = checkTokens(report);
        references.addAll(checkWallets(report, target));
        return references;
    }

    private Set<String> checkTokens(List<String> report) throws IOException, SQLException {
        var listed = new HashSet<String>();
        report.stream().filter(line -> line.startsWith("payment,")).forEach(line -> listed.add(line.split(",", -1)[2]));
        var holds = referencesInStates("'pending', 'doubtful', 'authorised', 'capturing', 'releasing'");
        var captures = referencesInStates("'capturing', 'captured', 'refunding'");
        var lostReferences = provider.list("authorizations").stream()
                .filter(payment -> !atTarget.contains(payment))
                .filter(payment -> switch (payment.path("status").asString("")) {
                    case "authorized" -> !holds.contains(reference(payment));
                    case "captured" ->
                        payment.path("captured").asLong()
                                        > payment.path("refunded").asLong()
                                && !captures.contains(reference(payment));
                    default -> false;
                })
                .map(LostPayments::reference)
                .toList();
        long found = lostReferences.stream().filter(listed::contains).count();
        run.goal(
                "The report lists every hold and capture by token that the restore has lost",
                found > 0 && found == lostReferences.size(),
                found + " of " + lostReferences.size());
        return listed;
    }

    /// The references of the services' payments in these states.
    private Set<String> referencesInStates(String states) throws SQLException {
        var references = new HashSet<String>();
        for (var service : List.of("order-service", "booking-service", "recycling-service")) {
            references.addAll(ServiceQueries.read(
                    run.addresses().database(service),
                    "SELECT %s FROM payment WHERE state IN (%s)"
                            .formatted(service.equals("order-service") ? "order_id" : "id", states)));
        }
        return references;
    }

    /// Checks that each lost wallet payment falls in a period that the report lists. A wallet has no bill before
    /// the next day, so the report cannot list the payments themselves.
    private Set<String> checkWallets(List<String> report, Instant target) throws IOException {
        var covered = new HashSet<String>();
        int moved = 0;
        for (var trade : provider.list("trades")) {
            var times = Stream.concat(
                            Stream.of(trade.path("paidAt")),
                            trade.path("refunds").valueStream().map(refund -> refund.path("at")))
                    .filter(JsonNode::isString)
                    .map(time -> Instant.parse(time.asString()))
                    .filter(target::isBefore)
                    .toList();
            var wallet = trade.at("/order/wallet").asString("").replace("_", "").toLowerCase(Locale.ROOT);
            if (!times.isEmpty()) {
                moved++;
                if (times.stream().allMatch(time -> asksToLookUp(report, wallet, time))) {
                    covered.add(trade.at("/order/reference").asString(""));
                }
            }
        }
        run.goal(
                "Every later wallet payment and refund is in a period that the report gives for its wallet",
                moved > 0 && covered.size() == moved,
                covered.size() + " of " + moved);
        return covered;
    }

    private static boolean asksToLookUp(List<String> report, String wallet, Instant time) {
        return report.stream()
                .filter(line -> line.startsWith("look_up,," + wallet + ","))
                .flatMap(line -> PERIOD.matcher(line).results())
                .anyMatch(period -> !time.isBefore(Instant.parse(String.valueOf(period.group(1))))
                        && !time.isAfter(Instant.parse(String.valueOf(period.group(2)))));
    }

    private static String reference(JsonNode payment) {
        return payment.path("reference").asString("");
    }
}
