package io.yike.payments.ledger;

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
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The API operations for the accounts, statements and transfers in a service's [PartyAccounts].
///
/// A service's controller imports this bean, checks the caller's access to the account, and then calls it. Each
/// parameter `type` is the service's generated class for the response.
public final class AccountEndpoints {

    /// The contract's pattern for a party, for controllers that do not implement a generated interface.
    public static final String PARTY_PATTERN =
            "city|provider|treasury|(facility|crew):[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    /// Converts views to the generated API classes. It fails if a view has a field that the contract lacks.
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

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
    public <T> ResponseEntity<T> listAccounts(@Nullable String cursor, int limit, Class<T> type) {
        currentCaller.get().require(Role.OPERATOR);
        return ok(AccountViews.page(books.unsettled(cursor, limit), views::account), type);
    }

    public <T> ResponseEntity<T> getAccount(String party, Class<T> type) {
        return ok(views.account(books.balance(party)), type);
    }

    /// Returns one page of a statement.
    ///
    /// @param zone the time zone of the account's days
    public <T> ResponseEntity<T> getStatement(
            String party,
            ZoneId zone,
            LocalDate from,
            LocalDate to,
            @Nullable String cursor,
            int limit,
            Class<T> type) {
        DayRange range = PartyAccounts.range(from, to);
        PartyAccounts.StatementPeriod period = books.statement(party, range, cursor, limit);
        return ok(
                views.statement(
                        party,
                        range,
                        zone,
                        period,
                        books.bankReferences(period.lines().items()),
                        books.adjustmentReasons(party, range, period.lines().items())),
                type);
    }

    /// Streams a whole statement as a CSV file.
    ///
    /// @param zone the time zone of the account's days
    public void exportStatement(String party, ZoneId zone, LocalDate from, LocalDate to, HttpServletResponse response)
            throws IOException {
        DayRange range = PartyAccounts.range(from, to);
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, StatementCsv.disposition(party, range));
        books.export(party, range, zone, response.getWriter());
    }

    /// Lists transfers, newest first.
    ///
    /// @param party null for all parties
    /// @param kind the API's value; null for all kinds
    public <T> ResponseEntity<T> listTransfers(
            @Nullable String party, @Nullable String kind, @Nullable String cursor, int limit, Class<T> type) {
        Page<Transfer> page = books.transfers(party, kind == null ? null : kind(kind), cursor, limit);
        return ok(AccountViews.page(page, AccountViews::transfer), type);
    }

    /// Records a transfer, once per idempotency key. Requires an operator.
    ///
    /// @param operation the contract's operationId
    /// @param request the service's generated class for the schema `NewLedgerTransfer`
    /// @param requireAccount checks access to a party's account, and returns the time zone of its days
    public <T> ResponseEntity<T> recordTransfer(
            String operation, String key, Object request, Function<String, ZoneId> requireAccount, Class<T> type) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        JsonNode fields = JSON.valueToTree(request);
        String party = fields.path("party").asString();
        ZoneId zone = requireAccount.apply(party);
        return idempotency.once(operation, key, request, type, () -> {
            Instant now = clock.instant();
            JsonNode amount = fields.path("amount");
            Transfer transfer = new Transfer(
                    ids.next(),
                    party,
                    kind(fields.path("kind").asString()),
                    new Money(
                            amount.path("amount").asLong(),
                            amount.path("currency").asString()),
                    Transfer.stripToNull(
                            fields.path("reference").stringValueOpt().orElse(null)),
                    fields.path("inCash").booleanValue(false),
                    caller.subject(),
                    LocalDate.ofInstant(now, zone),
                    now);
            books.record(transfer);
            return ResponseEntity.status(HttpStatus.CREATED)
                    .body(JSON.treeToValue(AccountViews.transfer(transfer), type));
        });
    }

    /// Reverses a transfer, once per idempotency key. Requires an operator.
    ///
    /// @param operation the contract's operationId
    /// @param request the service's generated class for the schema `TransferReversal`
    /// @param requireAccount checks access to a party's account, and returns the time zone of its days
    public <T> ResponseEntity<T> reverseTransfer(
            String operation,
            String key,
            UUID transferId,
            Object request,
            Function<String, ZoneId> requireAccount,
            Class<T> type) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        Transfer transfer = books.transfer(transferId);
        ZoneId zone = requireAccount.apply(transfer.party());
        JsonNode fields = JSON.valueToTree(request);
        return idempotency.once(operation, key, List.of(transferId, request), type, () -> {
            var reversal = new Transfer.Reversal(fields.path("reason").asString(), caller.subject(), clock.instant());
            return ok(AccountViews.transfer(books.reverse(transfer, reversal, ids.next(), zone)), type);
        });
    }

    private static Transfer.Kind kind(String value) {
        return WireValues.constant(Transfer.Kind.class, value);
    }

    private static <T> ResponseEntity<T> ok(JsonNode view, Class<T> type) {
        return ResponseEntity.ok(JSON.treeToValue(view, type));
    }
}
