package io.yike.webhook.notifications;

import io.yike.contracts.webhook.api.AlertsApi;
import io.yike.contracts.webhook.model.AlertChannelJson;
import io.yike.contracts.webhook.model.AlertChannelListJson;
import io.yike.contracts.webhook.model.AlertChannelNameJson;
import io.yike.contracts.webhook.model.NewTestAlertJson;
import io.yike.contracts.webhook.model.TestAlertJson;
import io.yike.contracts.webhook.model.TestAlertResultJson;
import io.yike.contracts.webhook.model.UnreachablePartyJson;
import io.yike.contracts.webhook.model.UnreachablePartyListJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.messages.SendResult;
import io.yike.webhook.notifications.AlertChannels.PartyChannels;
import io.yike.webhook.notifications.AlertedParties.ListedParty;
import io.yike.webhook.notifications.SendTestAlert.TestedRecipient;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.notifications.domain.Channel;
import io.yike.webhook.publishing.PartyAccess;
import io.yike.webhook.publishing.domain.Party;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AlertsController implements AlertsApi {

    private static final int MAX_LISTED = 200;

    private final AlertChannels channels;
    private final SendTestAlert sendTestAlert;
    private final AlertPrinters printers;
    private final CurrentCaller currentCaller;

    AlertsController(
            AlertChannels channels, SendTestAlert sendTestAlert, AlertPrinters printers, CurrentCaller currentCaller) {
        this.channels = channels;
        this.sendTestAlert = sendTestAlert;
        this.printers = printers;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<AlertChannelListJson> getAlertChannels(String party) {
        PartyChannels found = channels.of(ownParty(party));
        return ResponseEntity.ok(new AlertChannelListJson(
                found.isReachable(),
                found.states().entrySet().stream()
                        .map(each -> new AlertChannelJson(
                                AlertChannelNameJson.fromValue(each.getKey()),
                                AlertChannelJson.StateEnum.fromValue(WireValues.wireValue(each.getValue()))))
                        .toList()));
    }

    @Override
    public ResponseEntity<TestAlertJson> sendTestAlert(NewTestAlertJson request) {
        Party party = ownParty(request.getParty());
        List<TestedRecipient> tested = sendTestAlert
                .send(party)
                .orElseThrow(() -> new ProblemException(
                        Problem.conflict("too_many_test_alerts", "The daily limit of test alerts is reached")));
        var response =
                new TestAlertJson(tested.stream().map(AlertsController::wire).toList());
        if (party.kind().equals(App.STORE.partyKind())) {
            printers.printTestPage(UUID.fromString(party.id())).ifPresent(response::ticketId);
        }
        return ResponseEntity.ok(response);
    }

    @Override
    public ResponseEntity<UnreachablePartyListJson> listUnreachableParties(String kind) {
        currentCaller.get().require(Role.OPERATOR);
        List<ListedParty> all = channels.listUnreachable(kind);
        return ResponseEntity.ok(new UnreachablePartyListJson(
                all.size(),
                all.stream()
                        .limit(MAX_LISTED)
                        .map(each -> new UnreachablePartyJson(
                                        UUID.fromString(each.party().id()), each.name())
                                .secondName(each.secondName())
                                .phone(each.phone()))
                        .toList()));
    }

    private Party ownParty(String party) {
        Caller caller = currentCaller.get();
        caller.require(Role.STORE, Role.KEEPER, Role.COURIER, Role.OPERATOR);
        return PartyAccess.reader(caller, party);
    }

    private static TestAlertResultJson wire(TestedRecipient tested) {
        Channel channel = tested.recipient().channel();
        var json = new TestAlertResultJson()
                .channel(AlertChannelNameJson.fromValue(WireValues.wireValue(channel)))
                .recipient(masked(channel, tested.recipient().person().address(channel)));
        return switch (tested.result()) {
            case null -> json.outcome(TestAlertResultJson.OutcomeEnum.LIMIT_REACHED);
            case SendResult.Sent _ -> json.outcome(TestAlertResultJson.OutcomeEnum.SENT);
            case SendResult.Failure failure ->
                json.outcome(TestAlertResultJson.OutcomeEnum.FAILED).error(failure.errorForLog());
        };
    }

    /// Colleagues see only enough of an address to recognise their own.
    private static @Nullable String masked(Channel channel, @Nullable String address) {
        if (address == null || channel == Channel.WECHAT) {
            return null;
        }
        return channel == Channel.SMS
                ? "•••• " + address.substring(address.length() - 4)
                : Character.toString(address.codePointAt(0)) + "•••" + address.substring(address.indexOf('@'));
    }
}
