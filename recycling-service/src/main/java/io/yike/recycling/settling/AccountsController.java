package io.yike.recycling.settling;

import io.yike.contracts.common.model.LedgerAccountJson;
import io.yike.contracts.common.model.LedgerAccountPageJson;
import io.yike.contracts.common.model.LedgerStatementJson;
import io.yike.contracts.common.model.LedgerTransferJson;
import io.yike.contracts.common.model.LedgerTransferKindJson;
import io.yike.contracts.common.model.LedgerTransferPageJson;
import io.yike.contracts.common.model.NewLedgerTransferJson;
import io.yike.contracts.common.model.TransferReversalJson;
import io.yike.contracts.recycling.api.RecyclingAccountsApi;
import io.yike.payments.ledger.AccountEndpoints;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
@Import(AccountEndpoints.class)
class AccountsController implements RecyclingAccountsApi {

    private final AccountEndpoints accounts;
    private final AccountAccess access;

    AccountsController(AccountEndpoints accounts, AccountAccess access) {
        this.accounts = accounts;
        this.access = access;
    }

    @Override
    public ResponseEntity<LedgerAccountPageJson> listRecyclingAccounts(@Nullable String cursor, Integer limit) {
        return accounts.listAccounts(cursor, limit);
    }

    @Override
    public ResponseEntity<LedgerAccountJson> getRecyclingAccount(String party) {
        access.require(party);
        return accounts.getAccount(party);
    }

    @Override
    public ResponseEntity<LedgerStatementJson> getRecyclingAccountStatement(
            String party, LocalDate from, LocalDate to, @Nullable String cursor, Integer limit) {
        return accounts.getStatement(party, access.require(party), from, to, cursor, limit);
    }

    @Override
    public ResponseEntity<LedgerTransferPageJson> listRecyclingTransfers(
            @Nullable String party, @Nullable LedgerTransferKindJson kind, @Nullable String cursor, Integer limit) {
        return accounts.listTransfers(access.listableParty(party), kind, cursor, limit);
    }

    @Override
    public ResponseEntity<LedgerTransferJson> recordRecyclingTransfer(
            String idempotencyKey, NewLedgerTransferJson request) {
        return accounts.recordTransfer("recordRecyclingTransfer", idempotencyKey, request, access::require);
    }

    @Override
    public ResponseEntity<LedgerTransferJson> reverseRecyclingTransfer(
            UUID transferId, String idempotencyKey, TransferReversalJson request) {
        return accounts.reverseTransfer(
                "reverseRecyclingTransfer", idempotencyKey, transferId, request, access::require);
    }
}
