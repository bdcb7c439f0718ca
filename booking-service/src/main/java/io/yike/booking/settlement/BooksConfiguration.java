package io.yike.booking.settlement;

import io.yike.booking.BookingSettings;
import io.yike.booking.payments.CashRefunds;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.jdbc.Row;
import io.yike.payments.ledger.AccountLine;
import io.yike.payments.ledger.PartyAccounts;
import io.yike.payments.ledger.SubjectLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;

@Configuration(proxyBeanMethods = false)
class BooksConfiguration {

    @Bean
    PartyAccounts books(JdbcClient jdbc, PlatformTransactionManager transactions, BookingSettings settings) {
        PartyAccounts.ChartOfAccounts chart = new PartyAccounts.ChartOfAccounts(
                "facility",
                List.of("booking_fee", "kept_deposit", CashRefunds.REFUND),
                List.of("collected_cash", "captured", CashRefunds.REFUND_DUE),
                List.of(),
                List.of("booking_paid"),
                List.of(CashRefunds.REFUND),
                lines -> byBooking(jdbc, lines));
        return new PartyAccounts(jdbc, transactions, chart, settings.currency());
    }

    /// Journals of earlier releases refer to the payment, not to its booking.
    @Bean
    SubjectLabels bookingLabels(JdbcClient jdbc) {
        return SubjectLabels.fromQuery(jdbc, """
                select s.id, lower(b.during) as at,
                    string_agg(r.name || times, ', ' order by l.line) as name,
                    string_agg(coalesce(r.second_name, r.name) || times, ', ' order by l.line) as second_name
                from unnest(:ids::uuid[]) s (id)
                left join payment p on p.id = s.id
                join booking b on b.id = coalesce(p.booking_id, s.id)
                join booking_line l on l.booking_id = b.id
                join resource r on r.id = l.resource_id
                cross join coalesce(' × ' || nullif(l.quantity, 1), '') times
                group by s.id, b.id
                """);
    }

    @Bean
    Recurring sumUpLedger(PartyAccounts books) {
        return Deadlines.every(Duration.ofHours(1), "sum-up-ledger", _ -> books.sumUp());
    }

    /// Replaces payment ids in statement lines with their booking ids. Journals of earlier releases refer to the
    /// payment.
    private static List<AccountLine> byBooking(JdbcClient jdbc, List<AccountLine> lines) {
        Map<String, String> bookings = jdbc
                .sql("select id, booking_id from payment where id = any(:ids::uuid[])")
                .param("ids", lines.stream().map(AccountLine::reference).toArray(String[]::new))
                .query(Row.to(row -> Map.entry(row.text("id"), row.text("booking_id"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return lines.stream()
                .map(line -> new AccountLine(
                        bookings.getOrDefault(line.reference(), line.reference()),
                        line.kind(),
                        line.day(),
                        line.postedAt(),
                        line.journalId(),
                        line.totals()))
                .toList();
    }
}
