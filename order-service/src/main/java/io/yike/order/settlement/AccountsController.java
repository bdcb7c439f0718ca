package io.yike.order.settlement;

import io.yike.contracts.common.model.TransferReversalJson;
import io.yike.contracts.order.api.AccountsApi;
import io.yike.contracts.order.model.AccountStatementJson;
import io.yike.contracts.order.model.AccountTransferJson;
import io.yike.contracts.order.model.AccountTransferKindJson;
import io.yike.contracts.order.model.AccountTransferPageJson;
import io.yike.contracts.order.model.JointSettlementJson;
import io.yike.contracts.order.model.NewAccountTransferJson;
import io.yike.contracts.order.model.NewJointSettlementJson;
import io.yike.contracts.order.model.PartyAccountJson;
import io.yike.contracts.order.model.PartyAccountPageJson;
import io.yike.contracts.order.model.SettledAccountJson;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Party;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import io.yike.payments.ledger.Accounts;
import io.yike.payments.ledger.Statements;
import io.yike.payments.ledger.Transfer;
import io.yike.payments.ledger.Transfers;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AccountsController implements AccountsApi {

    private final AccountAccess access;
    private final AccountViews views;
    private final Accounts accounts;
    private final Transfers transfers;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final OrderSettings settings;
    private final Ids ids;
    private final Clock clock;
    private final SettleTogether settleTogether;

    AccountsController(
            AccountAccess access,
            AccountViews views,
            Accounts accounts,
            Transfers transfers,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            OrderSettings settings,
            Ids ids,
            Clock clock,
            SettleTogether settleTogether) {
        this.settleTogether = settleTogether;
        this.access = access;
        this.views = views;
        this.accounts = accounts;
        this.transfers = transfers;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<PartyAccountPageJson> listAccounts(
            @Nullable String kind, @Nullable String cursor, Integer limit, @Nullable UUID organisationId) {
        Caller caller = currentCaller.get();
        caller.require(Role.FLEET, Role.CHAIN, Role.OPERATOR);
        if (caller.has(Role.OPERATOR)) {
            return ResponseEntity.ok(
                    organisationId == null
                            ? views.unsettled(List.of("%"), Set.of(), kind, cursor, limit)
                            : views.unsettled(List.of(), access.accountsOf(organisationId), kind, cursor, limit));
        }
        List<String> couriers = caller.idsOf(Role.FLEET).stream()
                .filter(id -> organisationId == null && id.matches("[0-9a-f-]+"))
                .map(id -> Parties.ofFleetCourier(Parties.FLEET + id, "%"))
                .toList();
        return ResponseEntity.ok(
                views.unsettled(couriers, access.accountsOfChains(caller, organisationId), kind, cursor, limit));
    }

    @Override
    public ResponseEntity<PartyAccountJson> getAccount(String party) {
        return ResponseEntity.ok(views.account(access.readableAccount(party)));
    }

    @Override
    public ResponseEntity<AccountStatementJson> getAccountStatement(
            String party,
            LocalDate from,
            LocalDate to,
            @Nullable String cursor,
            Integer limit,
            @Nullable List<UUID> orderId) {
        String account = access.readableAccount(party);
        return ResponseEntity.ok(views.statement(
                account,
                access.visibleRange(account, Statements.range(from, to), settings.zone()),
                orderId == null
                        ? List.of()
                        : orderId.stream().filter(Objects::nonNull).toList(),
                cursor,
                limit));
    }

    @Override
    public ResponseEntity<AccountTransferPageJson> listTransfers(
            @Nullable String party, @Nullable AccountTransferKindJson kind, @Nullable String cursor, Integer limit) {
        Caller caller = access.reader();
        String account = party == null && caller.has(Role.OPERATOR)
                ? null
                : access.readableAccount(party == null ? ownParty(caller) : party);
        Transfer.Kind kindFilter = kind == null ? null : kind(kind);
        Instant visibleFrom = account == null
                ? Instant.EPOCH
                : access.findVisibleFrom(account).orElse(Instant.EPOCH);
        Page<Transfer> page = Page.of(
                limit,
                fetchLimit -> party == null && account != null && Parties.isFleet(account)
                        ? transfers.listWithSubAccounts(account, kindFilter, Page.after(cursor), fetchLimit)
                        : transfers.list(account, kindFilter, Page.after(cursor), fetchLimit).stream()
                                .filter(transfer -> !transfer.recordedAt().isBefore(visibleFrom))
                                .toList(),
                transfer -> new Cursor(transfer.recordedAt(), transfer.id()));
        return ResponseEntity.ok(
                new AccountTransferPageJson(page.map(AccountsController::view)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<AccountTransferJson> recordTransfer(String idempotencyKey, NewAccountTransferJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.FLEET, Role.OPERATOR);
        return idempotency.once(
                "recordTransfer",
                idempotencyKey,
                request,
                AccountTransferJson.class,
                () -> ResponseEntity.status(HttpStatus.CREATED).body(view(record(request, caller))));
    }

    /// Records a transfer in the caller's transaction. Looking up the account blocks all other transfers until the
    /// commit.
    private Transfer record(NewAccountTransferJson request, Caller caller) {
        String account = access.accountOf(request.getParty());
        if (!AccountAccess.settles(caller, account)) {
            throw new ProblemException(Problem.notFound());
        }
        Transfer.Kind kind = kind(request.getKind());
        Money amount =
                new Money(request.getAmount().getAmount(), request.getAmount().getCurrency());
        String reference = Transfer.stripToNull(request.getReference());
        Instant now = clock.instant();
        LocalDate day = LocalDate.ofInstant(now, settings.zone());
        Money keptPay = request.getKeptPay() == null
                ? null
                : new Money(
                        request.getKeptPay().getAmount(), request.getKeptPay().getCurrency());
        if (keptPay != null && (kind != Transfer.Kind.CASH_HAND_IN || keptPay.amount() > amount.amount())) {
            throw Wire.refused("amount_not_due", "The pay can be kept only out of cash that is handed in", "keptPay");
        }
        boolean inCash = keptPay != null || Boolean.TRUE.equals(request.getInCash());
        String fleet = Parties.fleetOf(account);
        String counterAccount = fleet == null ? Parties.TREASURY : Parties.payroll(fleet);
        Balance balance = views.balance(account);
        var transfer = new Transfer(ids.next(), account, kind, amount, reference, inCash, caller.subject(), day, now);
        transfers.record(transfer, settings.currency(), balance.due(kind), counterAccount);
        if (keptPay != null) {
            // Handing in cash does not change what is payable, so the balance that was read above still holds.
            var payout = new Transfer(
                    ids.next(), account, Transfer.Kind.PAYOUT, keptPay, null, true, caller.subject(), day, now);
            transfers.record(payout, settings.currency(), balance.payable(), counterAccount);
        }
        return transfer;
    }

    @Override
    public ResponseEntity<JointSettlementJson> settleTogether(String idempotencyKey, NewJointSettlementJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        Map<String, Money> payable = new LinkedHashMap<>();
        for (SettledAccountJson account : request.getAccounts()) {
            var amount = new Money(
                    account.getPayable().getAmount(), account.getPayable().getCurrency());
            if (payable.put(account.getParty(), amount) != null) {
                throw new ProblemException(Problem.malformed("accounts", "invalid", "must name each account once"));
            }
        }
        Set<String> own = access.accountsOf(request.getOrganisationId());
        return idempotency.once("settleTogether", idempotencyKey, request, JointSettlementJson.class, () -> {
            List<Transfer> recorded =
                    settleTogether.settle(own, payable, request.getReference().strip(), caller.subject());
            Money net = payable.values().stream().reduce(Money::plus).orElseThrow();
            return ResponseEntity.status(HttpStatus.CREATED)
                    .body(new JointSettlementJson(
                            Wire.money(net),
                            recorded.stream().map(AccountsController::view).toList()));
        });
    }

    @Override
    public ResponseEntity<AccountTransferJson> reverseTransfer(
            UUID transferId, String idempotencyKey, TransferReversalJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.FLEET, Role.OPERATOR);
        Transfer transfer = transfers
                .find(transferId)
                .filter(found -> AccountAccess.settles(caller, found.party()))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        return idempotency.once(
                "reverseTransfer", idempotencyKey, List.of(transferId, request), AccountTransferJson.class, () -> {
                    accounts.sumUp();
                    var reversal = new Transfer.Reversal(request.getReason(), caller.subject(), clock.instant());
                    LocalDate day = LocalDate.ofInstant(reversal.at(), settings.zone());
                    return ResponseEntity.ok(view(transfers.reverse(transfer, reversal, ids.next(), day)));
                });
    }

    private static String ownParty(Caller caller) {
        return caller.parties().stream()
                .filter(caller::actsAs)
                // A platform that is also a chain has its account as a platform.
                .filter(party -> !caller.has(Role.PLATFORM)
                        || party.kind().equals(Role.PLATFORM.claim())
                        || !caller.has(Role.CHAIN))
                .map(Party::toString)
                .sorted()
                .findFirst()
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private static Transfer.Kind kind(AccountTransferKindJson kind) {
        return WireValues.constant(Transfer.Kind.class, kind.getValue());
    }

    private static AccountTransferJson view(Transfer transfer) {
        Transfer.Reversal reversal = transfer.reversal();
        return new AccountTransferJson(
                        transfer.id(),
                        Parties.owner(transfer.party()),
                        AccountTransferKindJson.fromValue(transfer.kind().code()),
                        Wire.money(transfer.amount()),
                        transfer.day(),
                        WireValues.time(transfer.recordedAt()))
                .settlesWith(Parties.fleetOf(transfer.party()))
                .reference(transfer.reference())
                .inCash(transfer.inCash() ? Boolean.TRUE : null)
                .reversedAt(reversal == null ? null : WireValues.time(reversal.at()))
                .reversalReason(reversal == null ? null : reversal.reason());
    }
}
