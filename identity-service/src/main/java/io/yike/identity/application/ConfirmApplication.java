package io.yike.identity.application;

import io.yike.identity.membership.GrantRole;
import io.yike.identity.membership.domain.GrantResult;
import io.yike.identity.membership.domain.SubjectKind;
import io.yike.identity.organisation.domain.Authority;
import io.yike.kit.problem.ServiceUnavailable;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Confirms an application in three steps: store the decision, register the store or courier, give the role.
///
/// Each step is committed before the next and can be repeated. After a crash, a second request or [#resumeAll]
/// continues where the first stopped.
@Component
public class ConfirmApplication {

    private static final Logger log = LoggerFactory.getLogger(ConfirmApplication.class);
    private static final int BATCH_SIZE = 20;

    private final Applications applications;
    private final PartyRegistry registry;
    private final GrantRole grantRole;
    private final TransactionTemplate transactions;

    ConfirmApplication(
            Applications applications, PartyRegistry registry, GrantRole grantRole, TransactionTemplate transactions) {
        this.applications = applications;
        this.registry = registry;
        this.grantRole = grantRole;
        this.transactions = transactions;
    }

    /// The result of confirming an application.
    public enum Confirmation {
        CONFIRMED,
        /// The application was already refused, withdrawn or erased.
        CLOSED,
        REGISTRATION_REFUSED,
        TOO_MANY_PARTIES
    }

    /// Confirms the application. It calls another service, so it must not run in a transaction.
    public Confirmation confirm(UUID id, Application.@Nullable Place place, String operator) {
        applications.startConfirming(id, place, operator);
        return applications
                .find(id)
                .map(application -> switch (application.state()) {
                    case CONFIRMING -> complete(application);
                    case CONFIRMED -> Confirmation.CONFIRMED;
                    case PENDING -> Confirmation.REGISTRATION_REFUSED;
                    case REFUSED -> Confirmation.CLOSED;
                })
                .orElse(Confirmation.CLOSED);
    }

    /// Completes confirmations that a crash or an outage interrupted.
    public void resumeAll() {
        for (Application application : applications.list(null, Application.State.CONFIRMING, null, BATCH_SIZE)) {
            try {
                log.info("Resumed confirming application {}: {}", application.id(), complete(application));
            } catch (ServiceUnavailable unavailable) {
                log.warn(
                        "Confirming application {} failed and will be retried: {}",
                        application.id(),
                        unavailable.getMessage());
            }
        }
    }

    private Confirmation complete(Application application) {
        Optional<UUID> partyId = Optional.ofNullable(application.partyId()).or(() -> registry.register(application));
        if (partyId.isEmpty()) {
            applications.reopen(application.id());
            return Confirmation.REGISTRATION_REFUSED;
        }
        // Commits the party id separately, because a retry after the other service's idempotency key has
        // expired (one day) would register a second party.
        applications.setParty(application.id(), partyId.get());
        Application.Kind kind = application.details().kind();
        return Objects.requireNonNull(transactions.execute(transaction -> {
            if (!applications.finishConfirming(application.id())) {
                return Confirmation.CONFIRMED;
            }
            GrantResult grantResult = grantRole.grant(
                    new Authority.Operator(),
                    SubjectKind.USER,
                    application.applicantId().toString(),
                    kind.role(),
                    kind.party(partyId.get()));
            if (grantResult == GrantResult.GrantRefusal.TOO_MANY_PARTIES) {
                transaction.setRollbackOnly();
                return Confirmation.TOO_MANY_PARTIES;
            }
            return Confirmation.CONFIRMED;
        }));
    }
}
