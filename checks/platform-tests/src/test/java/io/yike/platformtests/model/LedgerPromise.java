package io.yike.platformtests.model;

import static io.yike.platformtests.model.Sale.amount;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Once an order and its deliveries have ended, the ledger holds what really happened. No money is created, and no
/// party pays for another's fault.
record LedgerPromise(District district, Sale sale) {
    private static final List<String> MOVEMENTS = List.of("payment_held", "payment_lost", "refund_due");
    private static final List<String> RUINED = List.of("goods_damaged", "bag_lost");

    private record Entry(String account, String code, long amount) {}

    void check() {
        List<Entry> entries = district.services.orders.sql().rows("""
                        select party, code, amount from ledger_entry join ledger_journal journal on journal.id = journal_id
                         where reference = ?""", sale.id).stream()
                .map(row -> new Entry(row.get(0), row.get(1), Long.parseLong(row.get(2))))
                .toList();
        assertThat(entries.stream().mapToLong(Entry::amount).sum())
                .as("%s creates no money: %s", sale, entries)
                .isZero();
        assertThat(entries.stream()
                        .filter(entry -> entry.code().equals("delivery_fee"))
                        .map(Entry::account))
                .as("Each trip of %s is paid once, unless its carrier was at fault", sale)
                .containsExactlyInAnyOrderElementsOf(sale.paidTrips);
        if (!sale.moneyHolder.isEmpty()) {
            assertThat(sums(entries, entry -> entry.code().equals("payment_held") && !isWithinFleet(entry)))
                    .as("The payment for %s is owed by the party that took it", sale)
                    .isEqualTo(Map.of(sale.moneyHolder, -amount(sale.seen, "total")));
        }
        if (sale.is("returned")
                && RUINED.contains(sale.text("reason"))
                && !sale.seen.path("delivery").has("handledBy")) {
            assertThat(sums(entries, entry -> entry.code().equals("compensation"))
                            .getOrDefault(sale.shop.party(), 0L))
                    .as("The carrier pays the store for the goods of %s: %s", sale, entries)
                    .isPositive();
        }
        Map<String, Long> earnings = sums(entries, LedgerPromise::isEarning);
        earnings.forEach((account, earned) -> assertThat(earned > 0 || sale.liable.contains(account))
                .as("%s loses on %s only by its own fault: %s", account, sale, entries)
                .isTrue());
        if (sale.unpaid > 0 && sale.buyer.startsWith("resident:") && earnings.getOrDefault(sale.shop.party(), 0L) > 0) {
            JsonNode account = district.services
                    .orders
                    .get(District.OPERATOR, "/v1/accounts/" + sale.shop.party())
                    .ok();
            assertThat(account.has("withheld") || amount(account, "payable") <= 0)
                    .as("The city does not pay out what the buyer of %s owes: %s", sale, account)
                    .isTrue();
        }
    }

    private static boolean isEarning(Entry entry) {
        return !MOVEMENTS.contains(entry.code()) && entry.account().matches("(store|fleet|courier):[^/]*");
    }

    private static boolean isWithinFleet(Entry entry) {
        return entry.account().contains("/") || entry.account().startsWith("payroll:");
    }

    /// Returns each account's sum, unless it is zero.
    private static Map<String, Long> sums(List<Entry> entries, Predicate<Entry> included) {
        Map<String, Long> sums = entries.stream()
                .filter(included)
                .collect(Collectors.groupingBy(Entry::account, Collectors.summingLong(Entry::amount)));
        sums.values().removeIf(sum -> sum == 0);
        return sums;
    }
}
