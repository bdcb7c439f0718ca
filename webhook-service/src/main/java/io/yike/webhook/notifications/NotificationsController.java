package io.yike.webhook.notifications;

import io.yike.contracts.webhook.api.NotificationsApi;
import io.yike.contracts.webhook.model.NewPushSubscriptionJson;
import io.yike.contracts.webhook.model.NotificationChannelJson;
import io.yike.contracts.webhook.model.NotificationPreferencesEditJson;
import io.yike.contracts.webhook.model.NotificationPreferencesJson;
import io.yike.contracts.webhook.model.PushSubscriptionJson;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.messages.PushSubscription;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.notifications.domain.Channel;
import io.yike.webhook.subscribing.domain.EndpointUrl;
import java.net.URI;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class NotificationsController implements NotificationsApi {

    private final ChangeSubscriber changeSubscriber;
    private final Preferences preferences;
    private final PushSubscriptions subscriptions;
    private final Senders senders;
    private final EndpointUrl.Rules urlRules;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    NotificationsController(
            ChangeSubscriber changeSubscriber,
            Preferences preferences,
            PushSubscriptions subscriptions,
            Senders senders,
            EndpointUrl.Rules urlRules,
            CurrentCaller currentCaller,
            Clock clock) {
        this.changeSubscriber = changeSubscriber;
        this.preferences = preferences;
        this.subscriptions = subscriptions;
        this.senders = senders;
        this.urlRules = urlRules;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<NotificationPreferencesJson> getNotificationPreferences(@Nullable String app) {
        return response(
                reader().subject(),
                app == null ? senders.channels() : senders.channels(WireValues.constant(App.class, app)));
    }

    @Override
    public ResponseEntity<NotificationPreferencesJson> setNotificationPreferences(
            NotificationPreferencesEditJson edit) {
        Set<Channel> disabled = edit.getDisabled().stream()
                .map(channel -> WireValues.constant(Channel.class, channel.getValue()))
                .collect(Collectors.toSet());
        return changeSubscriber.unlessErased(reader(), subscriber -> {
            preferences.save(subscriber, disabled);
            if (edit.getAnnouncementsOff() != null) {
                preferences.setAnnouncementsOff(subscriber, edit.getAnnouncementsOff());
            }
            return response(subscriber.userId(), senders.channels());
        });
    }

    @Override
    public ResponseEntity<PushSubscriptionJson> savePushSubscription(NewPushSubscriptionJson request) {
        Caller user = user();
        if (senders.pushKey().isEmpty()) {
            throw new ProblemException(Problem.conflict("push_not_configured", "Web Push is not configured"));
        }
        var subscription =
                new PushSubscription(endpoint(request.getEndpoint()), request.getP256dh(), request.getAuth());
        if (!subscription.hasValidKeys()) {
            throw invalid("p256dh", "keys_invalid");
        }
        App app = WireValues.constant(App.class, request.getApp().getValue());
        UUID id = changeSubscriber.unlessErased(
                user,
                subscriber ->
                        subscriptions.save(subscriber, app, subscription, request.getLanguage(), clock.instant()));
        return ResponseEntity.ok(new PushSubscriptionJson(id, user.subject()));
    }

    @Override
    public ResponseEntity<Void> deletePushSubscription(UUID subscriptionId) {
        if (!subscriptions.delete(user().subject(), subscriptionId)) {
            throw new ProblemException(Problem.notFound());
        }
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<Void> deletePushSubscriptions() {
        subscriptions.deleteAll(user().subject());
        return ResponseEntity.noContent().build();
    }

    /// Crews and operators get email, but their apps have no push.
    private Caller reader() {
        Caller caller = currentCaller.get();
        return caller.has(Role.CREW) || caller.has(Role.OPERATOR) ? caller : user();
    }

    private Caller user() {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.STORE, Role.COURIER, Role.KEEPER);
        return caller;
    }

    private URI endpoint(String url) {
        return switch (EndpointUrl.parse(url, urlRules)) {
            case EndpointUrl.Parsed.Good(EndpointUrl good) -> good.uri();
            case EndpointUrl.Parsed.Bad(var why) -> throw invalid("endpoint", WireValues.wireValue(why));
        };
    }

    private static ProblemException invalid(String field, String reason) {
        return new ProblemException(Problem.unprocessable(
                "push_subscription_invalid",
                "The push subscription is not valid",
                new FieldProblem(field, reason, null)));
    }

    private ResponseEntity<NotificationPreferencesJson> response(String userId, List<Channel> available) {
        return ResponseEntity.ok(new NotificationPreferencesJson(wire(available), wire(preferences.disabledBy(userId)))
                .announcementsOff(preferences.hasAnnouncementsOff(userId) ? Boolean.TRUE : null)
                .pushKey(senders.pushKey().orElse(null)));
    }

    private static List<NotificationChannelJson> wire(Collection<Channel> channels) {
        return channels.stream()
                .sorted()
                .map(channel -> NotificationChannelJson.fromValue(WireValues.wireValue(channel)))
                .toList();
    }
}
