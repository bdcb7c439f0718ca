package io.yike.webhook.notifications;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.webhook.notifications.AlertRecipients.AlertRecipient;
import io.yike.webhook.notifications.AlertedParties.ListedParty;
import io.yike.webhook.notifications.ReachClient.Person;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.notifications.domain.ChannelState;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.publishing.domain.EventType;
import io.yike.webhook.publishing.domain.Party;
import io.yike.webhook.publishing.domain.TypeFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Decides whether a store, facility or courier gets its alerts while its pages are closed.
@Component
class AlertChannels {

    private static final String SMS = "sms";
    private static final String PRINTER = "printer";
    private static final String WEBHOOK = "webhook";
    private static final int PAGE_SIZE = 1000;

    /// The best state of each of a party's channels, by the channel's name in the API.
    record PartyChannels(Map<String, ChannelState> states) {

        /// An SMS does not count, because it is sent only for an order that is about to be lost.
        boolean isReachable() {
            return states.entrySet().stream()
                    .anyMatch(each -> each.getValue() == ChannelState.READY
                            && !each.getKey().equals(SMS));
        }

        private void add(String channel, ChannelState state) {
            states.merge(channel, state, ChannelState::orBetter);
        }
    }

    private record PartyWebhook(Party party, TypeFilter types, ChannelState state) {}

    private final ReachClient reach;
    private final AlertRecipients recipients;
    private final AlertedParties parties;
    private final AlertPrinters printers;
    private final Senders senders;
    private final JdbcClient jdbc;

    AlertChannels(
            ReachClient reach,
            AlertRecipients recipients,
            AlertedParties parties,
            AlertPrinters printers,
            Senders senders,
            JdbcClient jdbc) {
        this.reach = reach;
        this.recipients = recipients;
        this.parties = parties;
        this.printers = printers;
        this.senders = senders;
        this.jdbc = jdbc;
    }

    PartyChannels of(Party party) {
        Moment alert = Moment.findAlertOf(party.kind()).orElseThrow();
        var channels = new PartyChannels(new LinkedHashMap<>());
        senders.channels(alert.app())
                .forEach(channel -> channels.add(WireValues.wireValue(channel), ChannelState.NOT_SET_UP));
        if (alert.app() == App.STORE && printers.isAvailable()) {
            channels.add(PRINTER, ChannelState.NOT_SET_UP);
        }
        if (alert.app() == App.STORE && parties.hasStoreSms()) {
            channels.add(SMS, ChannelState.NOT_SET_UP);
        }
        addStates(
                Map.of(party, channels),
                alert,
                recipients.of(party, alert, reach.find(party.toString()).people()));
        return channels;
    }

    List<ListedParty> listUnreachable(String partyKind) {
        Moment alert = Moment.findAlertOf(partyKind).orElseThrow();
        List<ListedParty> listed = parties.list(alert.app());
        Map<Party, PartyChannels> channels = new HashMap<>();
        listed.forEach(each -> channels.put(each.party(), new PartyChannels(new HashMap<>())));
        Map<Party, List<Person>> staff = staffOf(alert.app());
        staff.keySet().retainAll(channels.keySet());
        addStates(channels, alert, recipients.ofMembers(alert, staff));
        channels.values().removeIf(PartyChannels::isReachable);
        return listed.stream()
                .filter(each -> channels.containsKey(each.party()))
                .toList();
    }

    private void addStates(Map<Party, PartyChannels> channels, Moment alert, List<AlertRecipient> found) {
        Function<Party, PartyChannels> of = party -> Objects.requireNonNull(channels.get(party));
        found.forEach(recipient ->
                of.apply(recipient.party()).add(WireValues.wireValue(recipient.channel()), recipient.state()));
        printers.statesOf(channels.keySet())
                .forEach((party, state) -> of.apply(party).add(PRINTER, state));
        // A till may subscribe to the order's events instead of the offer's.
        List<String> types = alert.app() == App.STORE
                ? List.of(
                        alert.eventType(),
                        EventType.STORE_OFFER_ACCEPTED.wire(),
                        EventType.ORDER_OFFERED.wire(),
                        EventType.ORDER_ACCEPTED.wire())
                : List.of(alert.eventType());
        webhooksOf(channels.keySet()).stream()
                .filter(webhook -> types.stream().anyMatch(webhook.types()::match))
                .forEach(webhook -> of.apply(webhook.party()).add(WEBHOOK, webhook.state()));
    }

    private List<PartyWebhook> webhooksOf(Set<Party> owners) {
        return jdbc.sql("""
                        select party, types, case
                            when endpoint.state = 'paused' then 'turned_off'
                            when endpoint.state = 'disabled' or lane.failing_since is not null then 'failing'
                            else 'ready' end as state
                        from endpoint join lane on lane.endpoint_id = endpoint.id
                        where party = any(:parties) and endpoint.state <> 'deleted'
                        """)
                .param("parties", owners.stream().map(Party::toString).toArray(String[]::new))
                .query(Row.to(row -> new PartyWebhook(
                        Party.parse(row.text("party")),
                        new TypeFilter(row.texts("types")),
                        WireValues.constant(ChannelState.class, row.text("state")))))
                .list();
    }

    private Map<Party, List<Person>> staffOf(App app) {
        String roles = app == App.STORE ? "store,chain" : "keeper";
        Map<Party, List<Person>> staff = new HashMap<>();
        List<Person> page = List.of();
        do {
            page = reach.listByRole(
                            roles, page.isEmpty() ? null : page.getLast().userId(), PAGE_SIZE)
                    .people();
            for (Person person : page) {
                for (String party : Objects.requireNonNullElse(person.parties(), List.<String>of())) {
                    staff.computeIfAbsent(Party.parse(party), _ -> new ArrayList<>())
                            .add(person);
                }
            }
        } while (page.size() == PAGE_SIZE);
        return staff;
    }
}
