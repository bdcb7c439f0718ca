package io.yike.payments.paidfirst;

import io.yike.contracts.checkouts.api.CheckoutRefundsApi;
import io.yike.contracts.checkouts.api.PaymentIssuesApi;
import io.yike.contracts.checkouts.api.ProviderBillsApi;
import io.yike.contracts.checkouts.model.BillDifferenceJson;
import io.yike.contracts.checkouts.model.PaymentIssueJson;
import io.yike.contracts.checkouts.model.PaymentIssuePageJson;
import io.yike.contracts.checkouts.model.ProviderBillJson;
import io.yike.contracts.checkouts.model.ProviderBillListJson;
import io.yike.contracts.checkouts.model.ProviderRefundJson;
import io.yike.contracts.checkouts.model.ProviderRefundPageJson;
import io.yike.contracts.checkouts.model.ProviderRefundStateJson;
import io.yike.contracts.checkouts.model.RepaymentRequestJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The operator's API for this service's refunds, bills and payment issues.
@RestController
class CheckoutOperatorController implements CheckoutRefundsApi, ProviderBillsApi, PaymentIssuesApi {

    private static final int MAX_DIFFERENCES = 500;

    private final SubjectKind kind;
    private final Checkouts checkouts;
    private final CheckoutRefunds refunds;
    private final ResolveStuckRefund resolve;
    private final Bills bills;
    private final PaymentIssues issues;
    private final CurrentCaller caller;
    private final String currency;

    CheckoutOperatorController(
            PaidSubjects<?> subjects,
            Checkouts checkouts,
            CheckoutRefunds refunds,
            ResolveStuckRefund resolve,
            Bills bills,
            PaymentIssues issues,
            CurrentCaller caller,
            @Value("${yike.city.currency}") String currency) {
        this.kind = subjects.kind();
        this.checkouts = checkouts;
        this.refunds = refunds;
        this.resolve = resolve;
        this.bills = bills;
        this.issues = issues;
        this.caller = caller;
        this.currency = currency;
    }

    @Override
    public ResponseEntity<ProviderRefundPageJson> listCheckoutRefunds(
            String service, @Nullable ProviderRefundStateJson state, @Nullable String cursor, Integer limit) {
        requireOperator(service);
        StoredRefund.State stateFilter =
                state == null ? null : WireValues.constant(StoredRefund.State.class, state.getValue());
        Page<StoredRefund> page = Page.of(
                limit,
                fetchLimit -> refunds.list(stateFilter, Page.after(cursor), fetchLimit),
                refund -> new Cursor(refund.createdAt(), refund.id()));
        Map<UUID, StoredCheckout> refunded = checkouts.findAll(page.map(StoredRefund::checkoutId));
        return ResponseEntity.ok(new ProviderRefundPageJson(
                        page.map(refund -> refund(refund, Objects.requireNonNull(refunded.get(refund.checkoutId())))))
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<ProviderRefundJson> resendCheckoutRefund(String service, UUID refundId) {
        requireOperator(service);
        return ResponseEntity.ok(refund(resolve.resend(refundId)));
    }

    @Override
    public ResponseEntity<ProviderRefundJson> recordRepayment(
            String service, UUID refundId, RepaymentRequestJson request) {
        return ResponseEntity.ok(
                refund(resolve.recordRepayment(refundId, requireOperator(service), request.getReference())));
    }

    @Override
    public ResponseEntity<ProviderBillListJson> listProviderBills(String service, LocalDate day) {
        requireOperator(service);
        return ResponseEntity.ok(
                new ProviderBillListJson(bills.of(day).stream().map(this::bill).toList()));
    }

    @Override
    public ResponseEntity<PaymentIssuePageJson> listPaymentIssues(
            String service, @Nullable String cursor, Integer limit) {
        requireOperator(service);
        Page<PaymentIssues.Issue> page = Page.of(
                limit,
                fetchLimit -> issues.list(Page.after(cursor), fetchLimit),
                issue -> new Cursor(issue.createdAt(), issue.id()));
        return ResponseEntity.ok(
                new PaymentIssuePageJson(page.map(CheckoutOperatorController::issue)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<Void> acknowledgePaymentIssue(String service, UUID issueId) {
        requireOperator(service);
        if (!issues.acknowledge(issueId)) {
            throw new ProblemException(Problem.notFound());
        }
        return ResponseEntity.noContent().build();
    }

    /// Requires an operator and this service's name, and returns the subject of the operator's token.
    private String requireOperator(String service) {
        caller.get().require(Role.OPERATOR);
        if (!service.equals(kind.service())) {
            throw new ProblemException(Problem.notFound());
        }
        return caller.get().subject();
    }

    private ProviderRefundJson refund(StoredRefund refund) {
        return refund(refund, checkouts.get(refund.checkoutId()));
    }

    private static ProviderRefundJson refund(StoredRefund refund, StoredCheckout checkout) {
        return new ProviderRefundJson(
                        refund.id(),
                        checkout.subjectId(),
                        checkout.way().provider(),
                        refund.reference(),
                        checkout.reference(),
                        Objects.requireNonNull(checkout.receipt()).transactionId(),
                        money(refund.amount()),
                        ProviderRefundStateJson.fromValue(WireValues.wireValue(refund.state())),
                        WireValues.time(refund.createdAt()))
                .payee(checkout.payeeName())
                .failure(refund.failure())
                .doneAt(WireValues.timeOrNull(refund.doneAt()))
                .repaidBy(refund.repaidBy())
                .repaymentReference(refund.repaymentReference());
    }

    private ProviderBillJson bill(Bills.StoredBill bill) {
        Bills.Sums sums = bills.sums(bill.id(), currency);
        boolean overdue = bills.hasNext(bill);
        return new ProviderBillJson(
                        bill.provider(),
                        bill.day(),
                        bill.fetchedAt() == null
                                ? ProviderBillJson.StateEnum.PENDING
                                : ProviderBillJson.StateEnum.FETCHED,
                        sums.payments(),
                        sums.refunds(),
                        new MoneyJson(sums.paid(), currency),
                        new MoneyJson(sums.refunded(), currency),
                        new MoneyJson(sums.fees(), currency),
                        bills.differences(bill.id()).stream()
                                .limit(MAX_DIFFERENCES)
                                .map(difference -> difference(difference, overdue))
                                .toList())
                .deducted(new MoneyJson(sums.deducted(), currency))
                .disputed(new MoneyJson(sums.disputed(), currency))
                .payee(bill.payeeName())
                .fetchedAt(WireValues.timeOrNull(bill.fetchedAt()));
    }

    private static BillDifferenceJson difference(Bills.Difference difference, boolean overdue) {
        Money billed = difference.billed();
        Money recorded = difference.recorded();
        return new BillDifferenceJson(
                        BillDifferenceJson.TypeEnum.fromValue(difference.type()),
                        BillDifferenceJson.KindEnum.fromValue(difference.kind()),
                        difference.reference(),
                        overdue)
                .subjectId(difference.subjectId())
                .billed(billed == null ? null : money(billed))
                .recorded(recorded == null ? null : money(recorded));
    }

    private static PaymentIssueJson issue(PaymentIssues.Issue issue) {
        return new PaymentIssueJson(
                        issue.id(),
                        issue.kind(),
                        issue.state(),
                        issue.subjectId(),
                        issue.provider(),
                        issue.checkoutReference(),
                        issue.transactionId(),
                        money(issue.amount()),
                        WireValues.time(issue.createdAt()))
                .payee(issue.payeeName())
                .reason(issue.reason())
                .respondBy(WireValues.timeOrNull(issue.respondBy()));
    }

    private static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }
}
