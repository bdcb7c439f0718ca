package io.yike.webhook.notifications;

import io.yike.kit.wire.WireValues;
import io.yike.webhook.notifications.FailedAlerts.FailedAlert;
import io.yike.webhook.notifications.PushSubscriptions.Device;
import io.yike.webhook.notifications.ReachClient.Person;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.notifications.domain.Channel;
import io.yike.webhook.notifications.domain.ChannelState;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.publishing.domain.Party;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Lists the addresses and devices to which a party's alerts go. The pages' status and the test alert both use it.
@Component
class AlertRecipients {

    /// An address or a browser.
    ///
    /// @param id the recipient as attempts and failures store it
    /// @param device null unless the channel is push
    record AlertRecipient(
            Party party,
            Channel channel,
            String id,
            Person person,
            @Nullable Device device,
            ChannelState state) {}

    private final Senders senders;
    private final Preferences preferences;
    private final PushSubscriptions subscriptions;
    private final FailedAlerts failedAlerts;
    private final AlertedParties parties;

    AlertRecipients(
            Senders senders,
            Preferences preferences,
            PushSubscriptions subscriptions,
            FailedAlerts failedAlerts,
            AlertedParties parties) {
        this.senders = senders;
        this.preferences = preferences;
        this.subscriptions = subscriptions;
        this.failedAlerts = failedAlerts;
        this.parties = parties;
    }

    /// Lists the recipients of one party, including a store's own phone.
    List<AlertRecipient> of(Party party, Moment alert, List<Person> members) {
        List<AlertRecipient> recipients = new ArrayList<>(ofMembers(alert, Map.of(party, members)));
        if (alert.app() == App.STORE && parties.hasStoreSms()) {
            parties.findMobileOf(party).ifPresent(phone -> {
                ChannelState state = stateOf(
                        new FailedAlert(party, Channel.SMS, party.toString()),
                        List.of(),
                        failedAlerts.of(Set.of(party)));
                recipients.add(new AlertRecipient(party, Channel.SMS, party.toString(), phone, null, state));
            });
        }
        return recipients;
    }

    /// Lists the recipients among the members of any number of parties, with three queries.
    List<AlertRecipient> ofMembers(Moment alert, Map<Party, List<Person>> members) {
        List<String> userIds = members.values().stream()
                .flatMap(List::stream)
                .map(AlertRecipients::userIdOf)
                .distinct()
                .toList();
        Map<String, List<String>> disabled = preferences.disabledBy(userIds);
        Map<String, List<Device>> devices = senders.pushKey().isEmpty()
                ? Map.of()
                : subscriptions.of(userIds, alert.app()).stream().collect(Collectors.groupingBy(Device::userId));
        Set<FailedAlert> failed = failedAlerts.of(members.keySet());

        List<AlertRecipient> recipients = new ArrayList<>();
        members.forEach((party, people) -> people.forEach(person -> {
            String userId = userIdOf(person);
            List<String> turnedOff = disabled.getOrDefault(userId, List.of());
            Instant loggedOutAt = Objects.requireNonNullElse(person.loggedOutAt(), Instant.MIN);
            for (Device device : devices.getOrDefault(userId, List.of())) {
                if (!device.renewedAt().isBefore(loggedOutAt)) {
                    String id = device.id().toString();
                    ChannelState state = stateOf(new FailedAlert(party, Channel.PUSH, id), turnedOff, failed);
                    recipients.add(new AlertRecipient(party, Channel.PUSH, id, person, device, state));
                }
            }
            for (Channel channel : Channel.FALLBACK_ORDER) {
                if (senders.reaches(channel, alert, person)) {
                    ChannelState state = stateOf(new FailedAlert(party, channel, userId), turnedOff, failed);
                    recipients.add(new AlertRecipient(party, channel, userId, person, null, state));
                }
            }
        }));
        return recipients;
    }

    private static ChannelState stateOf(FailedAlert key, List<String> turnedOff, Set<FailedAlert> failed) {
        if (turnedOff.contains(WireValues.wireValue(key.channel()))) {
            return ChannelState.TURNED_OFF;
        }
        return failed.contains(key) ? ChannelState.FAILING : ChannelState.READY;
    }

    private static String userIdOf(Person staff) {
        return Objects.requireNonNull(staff.userId(), "Staff always have a login");
    }
}
