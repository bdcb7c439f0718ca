package io.yike.payments.ledger;

import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The API operations that post and list the adjustments of an order, booking or pickup. Both require an operator.
/// Each parameter `type` is the service's generated class for the response.
public final class AdjustmentEndpoints {

    private static final JsonMapper JSON = JsonMapper.shared();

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
    /// @param afterPosting runs in the transaction of the adjustment
    public record Subject(List<String> accounts, String currency, ZoneId zone, Runnable afterPosting) {}

    /// Posts an adjustment, once per idempotency key.
    ///
    /// @param operation the contract's operationId
    /// @param request the service's generated class for the schema `NewAdjustment`
    /// @param lock locks the subject in the transaction, or throws a `ProblemException` if it does not exist
    public <T> ResponseEntity<T> post(
            String operation, String key, UUID subjectId, Object request, Supplier<Subject> lock, Class<T> type) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        JsonNode fields = JSON.valueToTree(request);
        return idempotency.once(operation, key, List.of(subjectId, request), type, () -> {
            Subject subject = lock.get();
            if (subject.accounts().size() < 2) {
                throw new ProblemException(
                        Problem.conflict("adjustment_not_possible", "There are no accounts to adjust yet"));
            }
            String payer = account(subject, fields, "from");
            String payee = account(subject, fields, "to");
            if (payer.equals(payee)) {
                throw refused("parties_equal", "An adjustment needs two different parties", "to");
            }
            if (!fields.at("/amount/currency").asString().equals(subject.currency())) {
                throw refused("currency_mismatch", "The accounts are in another currency", "amount.currency");
            }
            Instant now = clock.instant();
            Adjustment adjustment = new Adjustment(
                    ids.next(),
                    subjectId,
                    payer,
                    payee,
                    new Money(fields.at("/amount/amount").asLong(), subject.currency()),
                    fields.path("reason").asString(),
                    caller.subject(),
                    LocalDate.ofInstant(now, subject.zone()),
                    now);
            adjustments.post(adjustment);
            subject.afterPosting().run();
            return ResponseEntity.status(HttpStatus.CREATED).body(JSON.treeToValue(view(adjustment), type));
        });
    }

    /// Lists a subject's adjustments, and the parties between which one can be posted.
    ///
    /// @param find reads the subject, or throws a `ProblemException` if it does not exist
    public <T> ResponseEntity<T> list(UUID subjectId, Supplier<Subject> find, Class<T> type) {
        currentCaller.get().require(Role.OPERATOR);
        ObjectNode view = JSON.createObjectNode();
        ArrayNode parties = view.putArray("parties");
        find.get().accounts().stream().map(PartyAccounts::party).forEach(parties::add);
        ArrayNode items = view.putArray("items");
        adjustments.of(List.of(subjectId.toString())).forEach(each -> items.add(view(each)));
        return ResponseEntity.ok(JSON.treeToValue(view, type));
    }

    private static String account(Subject subject, JsonNode request, String field) {
        return subject.accounts().stream()
                .filter(account ->
                        PartyAccounts.party(account).equals(request.path(field).asString()))
                .findFirst()
                .orElseThrow(() -> refused("party_not_involved", "The party has no part in this", field));
    }

    private static ObjectNode view(Adjustment adjustment) {
        ObjectNode view = JSON.createObjectNode()
                .put("adjustmentId", adjustment.id().toString())
                .put("from", PartyAccounts.party(adjustment.payer()))
                .put("to", PartyAccounts.party(adjustment.payee()))
                .put("reason", adjustment.reason())
                .put("postedBy", adjustment.postedBy())
                .put("postedAt", adjustment.postedAt().toString());
        view.putObject("amount")
                .put("amount", adjustment.amount().amount())
                .put("currency", adjustment.amount().currency());
        return view;
    }

    private static ProblemException refused(String code, String title, String field) {
        return new ProblemException(Problem.unprocessable(code, title, new FieldProblem(field, code, null)));
    }
}
