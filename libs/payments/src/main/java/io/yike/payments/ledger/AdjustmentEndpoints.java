package io.yike.payments.ledger;

import io.yike.contracts.common.model.AdjustmentJson;
import io.yike.contracts.common.model.AdjustmentListJson;
import io.yike.contracts.common.model.NewAdjustmentJson;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The API operations that post and list the adjustments of an order, booking or pickup. Both require an operator.
public final class AdjustmentEndpoints {

    private final Adjustments adjustments;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Ids ids;
    private final Clock clock;

    AdjustmentEndpoints(JdbcClient jdbc, Idempotency idempotency, CurrentCaller currentCaller, Ids ids, Clock clock) {
        this.adjustments = new Adjustments(jdbc);
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.ids = ids;
        this.clock = clock;
    }

    /// The order, booking or pickup that is adjusted.
    ///
    /// @param accounts the ledger accounts of its parties; empty while it cannot be adjusted
    /// @param zone the time zone of its ledger's days
    /// @param afterPosting receives the adjustment's journal, in its transaction
    public record Subject(List<String> accounts, String currency, ZoneId zone, Consumer<Journal> afterPosting) {}

    /// Posts an adjustment, once per idempotency key.
    ///
    /// @param operation the contract's operationId
    /// @param lock locks the subject in the transaction, or throws a `ProblemException` if it does not exist
    public ResponseEntity<AdjustmentJson> post(
            String operation, String key, UUID subjectId, NewAdjustmentJson request, Supplier<Subject> lock) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        return idempotency.once(operation, key, List.of(subjectId, request), AdjustmentJson.class, () -> {
            Subject subject = lock.get();
            if (subject.accounts().size() < 2) {
                throw new ProblemException(
                        Problem.conflict("adjustment_not_possible", "There are no accounts to adjust yet"));
            }
            String payer = account(subject, request.getFrom(), "from");
            String payee = account(subject, request.getTo(), "to");
            if (payer.equals(payee)) {
                throw refused("parties_equal", "An adjustment needs two different parties", "to");
            }
            if (!request.getAmount().getCurrency().equals(subject.currency())) {
                throw refused("currency_mismatch", "The accounts are in another currency", "amount.currency");
            }
            Instant now = clock.instant();
            Adjustment adjustment = new Adjustment(
                    ids.next(),
                    subjectId,
                    payer,
                    payee,
                    new Money(request.getAmount().getAmount(), subject.currency()),
                    request.getReason(),
                    caller.subject(),
                    LocalDate.ofInstant(now, subject.zone()),
                    now);
            subject.afterPosting().accept(adjustments.post(adjustment));
            return ResponseEntity.status(HttpStatus.CREATED).body(view(adjustment));
        });
    }

    /// Lists a subject's adjustments, and the parties between which one can be posted.
    ///
    /// @param find reads the subject, or throws a `ProblemException` if it does not exist
    public ResponseEntity<AdjustmentListJson> list(UUID subjectId, Supplier<Subject> find) {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(new AdjustmentListJson(
                find.get().accounts().stream().map(PartyAccounts::party).toList(),
                adjustments.of(List.of(subjectId.toString())).stream()
                        .map(AdjustmentEndpoints::view)
                        .toList()));
    }

    private static String account(Subject subject, String party, String field) {
        return subject.accounts().stream()
                .filter(account -> PartyAccounts.party(account).equals(party))
                .findFirst()
                .orElseThrow(() -> refused("party_not_involved", "The party has no part in this", field));
    }

    private static AdjustmentJson view(Adjustment adjustment) {
        return new AdjustmentJson()
                .adjustmentId(adjustment.id())
                .from(PartyAccounts.party(adjustment.payer()))
                .to(PartyAccounts.party(adjustment.payee()))
                .amount(AccountViews.money(adjustment.amount()))
                .reason(adjustment.reason())
                .postedBy(adjustment.postedBy())
                .postedAt(WireValues.time(adjustment.postedAt()));
    }

    private static ProblemException refused(String code, String title, String field) {
        return new ProblemException(Problem.unprocessable(code, title, new FieldProblem(field, code, null)));
    }
}
