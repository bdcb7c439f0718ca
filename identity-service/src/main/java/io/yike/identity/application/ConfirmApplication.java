package io.yike.identity.application;

import io.yike.identity.membership.GiveRole;
import io.yike.identity.membership.domain.Giving;
import io.yike.identity.membership.domain.SubjectKind;
import io.yike.identity.organisation.domain.Authority;
import io.yike.kit.http.ServiceUnavailable;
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
    private static final int AT_ONCE = 20;

    private final Applications applications;
    private final PartyRegistry registry;
    private final GiveRole giveRole;
    private final TransactionTemplate transactions;

    ConfirmApplication(
            Applications applications, PartyRegistry registry, GiveRole giveRole, TransactionTemplate transactions) {
        this.applications = applications;
        this.registry = registry;
        this.giveRole = giveRole;
        this.transactions = transactions;
    }

    /// The result of confirming.
    public enum Confirmation {
        CONFIRMED,
        /// Refused, withdrawn or erased before.
        CLOSED,
        REGISTRATION_REFUSED,
        TOO_MANY_PARTIES
    }

    /// Calls another service, so it must not run in a transaction.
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
        for (Application application : applications.list(null, Application.State.CONFIRMING, null, AT_ONCE)) {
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
        // Stored by itself: the other service remembers the idempotency key for only a day.
        applications.setParty(application.id(), partyId.get());
        Application.Kind kind = application.details().kind();
        return Objects.requireNonNull(transactions.execute(transaction -> {
            if (!applications.finishConfirming(application.id())) {
                return Confirmation.CONFIRMED;
            }
            Giving giving = giveRole.give(
                    new Authority.Operator(),
                    SubjectKind.USER,
                    application.applicantId().toString(),
                    kind.role(),
                    kind.party(partyId.get()));
            if (giving == Giving.GivingRefusal.TOO_MANY_PARTIES) {
                transaction.setRollbackOnly();
                return Confirmation.TOO_MANY_PARTIES;
            }
            return Confirmation.CONFIRMED;
        }));
    }
}
