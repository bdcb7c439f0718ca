package io.yike.booking.settlement;

import io.yike.booking.payments.CashRefunds;
import io.yike.booking.payments.CashRefunds.CashRefund;
import io.yike.contracts.booking.api.FacilityRefundsApi;
import io.yike.contracts.booking.model.FacilityCashRefundJson;
import io.yike.contracts.booking.model.FacilityCashRefundPageJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CashRefundsController implements FacilityRefundsApi {

    private final CashRefunds cashRefunds;
    private final AccountAccess access;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    CashRefundsController(
            CashRefunds cashRefunds,
            AccountAccess access,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.cashRefunds = cashRefunds;
        this.access = access;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<FacilityCashRefundPageJson> listFacilityCashRefunds(
            String party, @Nullable String cursor, Integer limit) {
        access.require(party);
        Page<CashRefund> page = Page.of(
                limit,
                fetchLimit -> cashRefunds.listDue(facilityOf(party), Page.after(cursor), fetchLimit),
                refund -> new Cursor(refund.dueAt(), refund.id()));
        return ResponseEntity.ok(
                new FacilityCashRefundPageJson(page.map(CashRefundsController::view)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<FacilityCashRefundJson> payFacilityCashRefund(
            String party, UUID refundId, String idempotencyKey) {
        ZoneId zone = access.require(party);
        if (cashRefunds
                .find(refundId)
                .filter(refund -> refund.facilityId().equals(facilityOf(party)))
                .isEmpty()) {
            throw new ProblemException(Problem.notFound());
        }
        return idempotency.once(
                "payFacilityCashRefund",
                idempotencyKey,
                List.of(refundId),
                FacilityCashRefundJson.class,
                () -> cashRefunds
                        .pay(refundId, currentCaller.get().subject(), zone, clock.instant())
                        .map(paid -> ResponseEntity.ok(view(paid)))
                        .orElseThrow(() -> new ProblemException(
                                Problem.conflict("refund_settled", "The refund was already paid"))));
    }

    /// Returns the facility id of a party. An internal account has no refunds, and so gives 404.
    private static UUID facilityOf(String party) {
        if (!party.contains(":")) {
            throw new ProblemException(Problem.notFound());
        }
        return UUID.fromString(party.substring(party.indexOf(':') + 1));
    }

    private static FacilityCashRefundJson view(CashRefund refund) {
        return new FacilityCashRefundJson(
                        refund.id(),
                        refund.bookingId(),
                        new MoneyJson(refund.amount().amount(), refund.amount().currency()),
                        WireValues.time(refund.dueAt()))
                .paidAt(WireValues.timeOrNull(refund.paidAt()));
    }
}
