package io.yike.webhook.notifications;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.publishing.EventLog;
import io.yike.webhook.publishing.PartyAccess;
import io.yike.webhook.publishing.domain.Party;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Stores a user's choices about notifications. An erased resident's token stays valid for some minutes, and must not
/// store new data.
@Component
class ChangeSubscriber {

    private final EventLog events;

    ChangeSubscriber(EventLog events) {
        this.events = events;
    }

    /// Applies the change, or fails with 403 if the resident was erased.
    @Transactional
    <T> T unlessErased(Caller user, Function<Subscriber, T> change) {
        Optional<Party> resident = PartyAccess.ownParties(user).stream()
                .filter(party -> party.kind().equals(App.RESIDENT.partyKind()))
                .findAny();
        if (resident.filter(events::isErased).isPresent()) {
            throw new ProblemException(Problem.forbidden());
        }
        return change.apply(
                new Subscriber(user.subject(), resident.map(Party::toString).orElse(null)));
    }
}
