package io.yike.booking.settlement;

import io.yike.contracts.booking.api.FacilityAccountsApi;
import io.yike.contracts.common.model.LedgerAccountJson;
import io.yike.contracts.common.model.LedgerAccountPageJson;
import io.yike.contracts.common.model.LedgerStatementJson;
import io.yike.contracts.common.model.LedgerTransferJson;
import io.yike.contracts.common.model.LedgerTransferKindJson;
import io.yike.contracts.common.model.LedgerTransferPageJson;
import io.yike.contracts.common.model.NewLedgerTransferJson;
import io.yike.contracts.common.model.TransferReversalJson;
import io.yike.payments.ledger.AccountEndpoints;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
@Import(AccountEndpoints.class)
class AccountsController implements FacilityAccountsApi {

    private final AccountEndpoints accounts;
    private final AccountAccess access;

    AccountsController(AccountEndpoints accounts, AccountAccess access) {
        this.accounts = accounts;
        this.access = access;
    }

    @Override
    public ResponseEntity<LedgerAccountPageJson> listFacilityAccounts(@Nullable String cursor, Integer limit) {
        return accounts.listAccounts(cursor, limit);
    }

    @Override
    public ResponseEntity<LedgerAccountJson> getFacilityAccount(String party) {
        access.require(party);
        return accounts.getAccount(party);
    }

    @Override
    public ResponseEntity<LedgerStatementJson> getFacilityAccountStatement(
            String party, LocalDate from, LocalDate to, @Nullable String cursor, Integer limit) {
        return accounts.getStatement(party, access.require(party), from, to, cursor, limit);
    }

    @Override
    public ResponseEntity<LedgerTransferPageJson> listFacilityTransfers(
            @Nullable String party, @Nullable LedgerTransferKindJson kind, @Nullable String cursor, Integer limit) {
        return accounts.listTransfers(access.listableParty(party), kind, cursor, limit);
    }

    @Override
    public ResponseEntity<LedgerTransferJson> recordFacilityTransfer(
            String idempotencyKey, NewLedgerTransferJson request) {
        return accounts.recordTransfer("recordFacilityTransfer", idempotencyKey, request, access::require);
    }

    @Override
    public ResponseEntity<LedgerTransferJson> reverseFacilityTransfer(
            UUID transferId, String idempotencyKey, TransferReversalJson request) {
        return accounts.reverseTransfer(
                "reverseFacilityTransfer", idempotencyKey, transferId, request, access::require);
    }
}
