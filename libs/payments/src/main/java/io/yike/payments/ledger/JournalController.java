package io.yike.payments.ledger;

import io.yike.contracts.checkouts.api.JournalApi;
import io.yike.contracts.checkouts.model.JournalTotalJson;
import io.yike.contracts.checkouts.model.JournalTotalListJson;
import io.yike.contracts.checkouts.model.LedgerPostingEntryJson;
import io.yike.contracts.checkouts.model.LedgerPostingJson;
import io.yike.contracts.checkouts.model.LedgerPostingPageJson;
import io.yike.contracts.common.model.TaxLineJson;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

/// The operator's API for this service's journal. The API calls a [Journal] a posting.
///
/// The operator's page merges the journals of all services, and adds names and headings. No service could do that
/// alone: the ledgers store only ids, and only the web apps have every language.
@RestController
public class JournalController implements JournalApi {

    private static final int LAST_YEAR = 9999;

    private final Journals journals;
    private final Taxes taxes;
    private final BankReferences bankReferences;
    private final Adjustments adjustments;
    private final OrderLabels orderLabels;
    private final SubjectLabels subjectLabels;
    private final CurrentCaller caller;
    private final String ownName;

    JournalController(
            JdbcClient jdbc,
            ObjectProvider<OrderLabels> orderLabels,
            ObjectProvider<SubjectLabels> subjectLabels,
            CurrentCaller caller,
            @Value("${spring.application.name}") String ownName) {
        this.journals = new Journals(jdbc);
        this.taxes = new Taxes(jdbc);
        this.bankReferences = new BankReferences(jdbc);
        this.adjustments = new Adjustments(jdbc);
        this.orderLabels = orderLabels.getIfAvailable(() -> _ -> Map.of());
        this.subjectLabels = subjectLabels.getIfAvailable(() -> _ -> Map.of());
        this.caller = caller;
        this.ownName = ownName;
    }

    @Override
    public ResponseEntity<LedgerPostingPageJson> listPostings(
            String service, LocalDate from, LocalDate to, @Nullable String cursor, Integer limit) {
        DayRange range = permittedRange(service, from, to);
        Page<Journal> page =
                Page.of(limit, fetchLimit -> journals.list(range, Page.after(cursor), fetchLimit), Journals::cursor);
        List<String> references = page.map(Journal::reference);
        Map<String, OrderLabels.Label> orders = orderLabels.of(references);
        Map<String, SubjectLabels.Label> subjects = subjectLabels.of(references);
        Map<String, BankReferences.Details> banks = bankReferences.of(references);
        Map<String, List<TaxLine>> taxLines = taxes.byJournal(page.map(Journal::id));
        List<String> adjusted = page.items().stream()
                .filter(journal -> journal.kind().equals(Adjustment.CODE))
                .map(Journal::reference)
                .toList();
        Map<UUID, Adjustment> adjustmentsById =
                adjustments.of(adjusted).stream().collect(Collectors.toMap(Adjustment::id, each -> each));
        return ResponseEntity.ok(new LedgerPostingPageJson(page.map(journal -> posting(
                                journal,
                                orders.get(journal.reference()),
                                subjects.get(journal.reference()),
                                banks.get(journal.reference()),
                                adjustmentsById.get(journal.id()))
                        .taxes(views(taxLines.getOrDefault(journal.id().toString(), List.of())))))
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<JournalTotalListJson> getJournalTotals(String service, LocalDate from, LocalDate to) {
        DayRange range = permittedRange(service, from, to);
        return ResponseEntity.ok(new JournalTotalListJson(journals.totals(range).stream()
                        .map(total -> new JournalTotalJson(
                                PartyAccounts.party(total.accountKind()),
                                total.code(),
                                total.amount().amount(),
                                total.amount().currency()))
                        .toList())
                .taxes(views(taxes.totals(range))));
    }

    private static List<TaxLineJson> views(List<TaxLine> lines) {
        return lines.stream()
                .map(line -> line.view().account(PartyAccounts.party(line.sale().party())))
                .toList();
    }

    /// Requires an operator, this service's name and a possible range.
    private DayRange permittedRange(String service, LocalDate from, LocalDate to) {
        caller.get().require(Role.OPERATOR);
        if (!service.equals(ownName)) {
            throw new ProblemException(Problem.notFound());
        }
        if (to.isBefore(from) || from.isBefore(LocalDate.EPOCH) || to.getYear() > LAST_YEAR) {
            String code = "range_not_possible";
            throw new ProblemException(Problem.unprocessable(
                    code, "The range of days is not possible", new FieldProblem("to", code, null)));
        }
        return new DayRange(from, to);
    }

    private static LedgerPostingJson posting(
            Journal journal,
            OrderLabels.@Nullable Label order,
            SubjectLabels.@Nullable Label subject,
            BankReferences.@Nullable Details bank,
            @Nullable Adjustment adjustment) {
        var view = new LedgerPostingJson(
                journal.id(),
                journal.day(),
                WireValues.time(journal.postedAt()),
                journal.kind(),
                journal.reference(),
                journal.entries().stream()
                        .map(entry -> new LedgerPostingEntryJson(
                                PartyAccounts.party(entry.party()),
                                entry.code(),
                                entry.amount().amount(),
                                entry.amount().currency()))
                        .toList());
        if (order != null) {
            OrderLabels.Voucher voucher = order.voucher();
            view.orderNumber(order.number())
                    .voucherTitle(voucher == null ? null : voucher.title())
                    .orderPlacedAt(WireValues.time(order.placedAt()))
                    .storeName(order.storeName())
                    .storeSecondName(order.storeSecondName())
                    .reference(order.reference());
        }
        if (subject != null) {
            view.subjectName(subject.name())
                    .subjectSecondName(subject.secondName().equals(subject.name()) ? null : subject.secondName())
                    .subjectAt(WireValues.time(subject.at()));
        }
        if (adjustment != null) {
            view.reason(adjustment.reason()).postedBy(adjustment.postedBy());
        }
        if (bank != null) {
            view.reference(bank.reference()).inCash(bank.inCash() ? Boolean.TRUE : null);
        }
        return view;
    }
}
