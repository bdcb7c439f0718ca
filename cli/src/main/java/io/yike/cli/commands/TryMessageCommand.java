package io.yike.cli.commands;

import io.yike.cli.stack.GatewayClient;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "try-message",
        description = {
            "Sends one test SMS or email through the running city's provider.",
            "It uses the provider that sends verification codes.",
            "If the provider refuses, the command prints the error and exits with 1.",
            "The setup checklist under Settings can send the same test."
        })
final class TryMessageCommand implements Callable<Integer> {

    @Mixin
    private DataOption data = new DataOption();

    @Parameters(paramLabel = "RECIPIENT", description = "A phone number such as +8613800138000, or an email address.")
    private String recipient = "";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, StartFailed {
        GatewayClient api = OperatorApi.of(data.folder());
        var contact = Map.of(recipient.contains("@") ? "email" : "phone", recipient.strip());
        var response = api.postOnce("/v1/message-channels/test", Map.of("contact", contact));
        if (response.status() != 204) {
            throw new StartFailed("the message was not sent: " + OperatorApi.reason(response));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("The provider accepted the message. Check that it arrives at " + recipient.strip() + ".");
        out.flush();
        return Yike.OK;
    }
}
