package io.yike.payments.ledger;

import io.yike.contracts.common.model.LedgerAccountJson;
import io.yike.contracts.common.model.LedgerAccountPageJson;
import io.yike.contracts.common.model.LedgerAmountJson;
import io.yike.contracts.common.model.LedgerStatementJson;
import io.yike.contracts.common.model.LedgerTransferJson;
import io.yike.contracts.common.model.LedgerTransferKindJson;
import io.yike.contracts.common.model.LedgerTransferPageJson;
import io.yike.contracts.common.model.NewLedgerTransferJson;
import io.yike.contracts.common.model.TransferReversalJson;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/// The API operations for the accounts, statements and transfers in a service's [PartyAccounts].
///
/// A service's controller imports this bean, checks the caller's access to the account, and then calls it.
public final class AccountEndpoints {

    /// The contract's pattern for a party, for controllers that do not implement a generated interface.
    public static final String PARTY_PATTERN =
            "city|provider|treasury|(facility|crew):[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    private final PartyAccounts books;
    private final AccountViews views;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Ids ids;
    private final Clock clock;

    AccountEndpoints(PartyAccounts books, Idempotency idempotency, CurrentCaller currentCaller, Ids ids, Clock clock) {
        this.books = books;
        this.views = new AccountViews(books.chart(), books.currency());
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.ids = ids;
        this.clock = clock;
    }

    /// Lists the accounts that have a balance or hold cash. Requires an operator.
    public ResponseEntity<LedgerAccountPageJson> listAccounts(@Nullable String cursor, int limit) {
        currentCaller.get().require(Role.OPERATOR);
        Page<PartyAccounts.Balance> page = books.unsettled(cursor, limit);
        return ResponseEntity.ok(new LedgerAccountPageJson(page.map(views::account)).nextCursor(page.nextCursor()));
    }

    public ResponseEntity<LedgerAccountJson> getAccount(String party) {
        return ResponseEntity.ok(views.account(books.balance(party)));
    }

    /// Returns one page of a statement.
    ///
    /// @param zone the time zone of the account's days
    public ResponseEntity<LedgerStatementJson> getStatement(
            String party, ZoneId zone, LocalDate from, LocalDate to, @Nullable String cursor, int limit) {
        DayRange range = Statements.range(from, to);
        return ResponseEntity.ok(views.statement(party, range, zone, books.statement(party, range, cursor, limit)));
    }

    /// Streams a whole statement as a CSV file.
    ///
    /// @param zone the time zone of the account's days
    public void exportStatement(String party, ZoneId zone, LocalDate from, LocalDate to, HttpServletResponse response)
            throws IOException {
        DayRange range = Statements.range(from, to);
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, StatementCsv.disposition(party, range));
        books.export(party, range, zone, response.getWriter());
    }

    /// Lists transfers, newest first.
    ///
    /// @param party null for all parties
    /// @param kind null for all kinds
    public ResponseEntity<LedgerTransferPageJson> listTransfers(
            @Nullable String party, @Nullable LedgerTransferKindJson kind, @Nullable String cursor, int limit) {
        Page<Transfer> page = books.transfers(party, kind == null ? null : kind(kind), cursor, limit);
        return ResponseEntity.ok(
                new LedgerTransferPageJson(page.map(AccountViews::transfer)).nextCursor(page.nextCursor()));
    }

    /// Records a transfer, once per idempotency key. Requires an operator.
    ///
    /// @param operation the contract's operationId
    /// @param requireAccount checks access to a party's account, and returns the time zone of its days
    public ResponseEntity<LedgerTransferJson> recordTransfer(
            String operation, String key, NewLedgerTransferJson request, Function<String, ZoneId> requireAccount) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        String party = request.getParty();
        ZoneId zone = requireAccount.apply(party);
        return idempotency.once(operation, key, request, LedgerTransferJson.class, () -> {
            Instant now = clock.instant();
            LedgerAmountJson amount = request.getAmount();
            Transfer transfer = new Transfer(
                    ids.next(),
                    party,
                    kind(request.getKind()),
                    new Money(amount.getAmount(), amount.getCurrency()),
                    Transfer.stripToNull(request.getReference()),
                    Boolean.TRUE.equals(request.getInCash()),
                    caller.subject(),
                    LocalDate.ofInstant(now, zone),
                    now);
            books.record(transfer);
            return ResponseEntity.status(HttpStatus.CREATED).body(AccountViews.transfer(transfer));
        });
    }

    /// Reverses a transfer, once per idempotency key. Requires an operator.
    ///
    /// @param operation the contract's operationId
    /// @param requireAccount checks access to a party's account, and returns the time zone of its days
    public ResponseEntity<LedgerTransferJson> reverseTransfer(
            String operation,
            String key,
            UUID transferId,
            TransferReversalJson request,
            Function<String, ZoneId> requireAccount) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        Transfer transfer = books.transfer(transferId);
        ZoneId zone = requireAccount.apply(transfer.party());
        return idempotency.once(operation, key, List.of(transferId, request), LedgerTransferJson.class, () -> {
            var reversal = new Transfer.Reversal(request.getReason(), caller.subject(), clock.instant());
            return ResponseEntity.ok(AccountViews.transfer(books.reverse(transfer, reversal, ids.next(), zone)));
        });
    }

    private static Transfer.Kind kind(LedgerTransferKindJson kind) {
        return WireValues.constant(Transfer.Kind.class, kind.getValue());
    }
}
