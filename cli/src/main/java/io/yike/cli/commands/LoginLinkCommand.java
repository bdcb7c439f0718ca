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
        name = "login-link",
        description = {
            "Prints a link with which a locked-out operator sets a new password.",
            "The city must be running. The link works once, within an hour, and also ends a lockout of the account.",
            "If there are several operators, the command lists them; run it again with a user name.",
            "If there is no operator yet, it prints an invitation for the first one.",
            "With Compose, run `deploy/compose login-link`.",
            "On Kubernetes, call `POST /v1/password-links` with the operator client's token."
        })
final class LoginLinkCommand implements Callable<Integer> {

    @Mixin
    private DataOption data = new DataOption();

    @Parameters(paramLabel = "USERNAME", arity = "0..1", description = "The operator. Default: the only one.")
    private String username = "";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, StartFailed {
        PrintWriter out = spec.commandLine().getOut();
        out.println(request(OperatorApi.of(data.folder()), username));
        out.flush();
        return Yike.OK;
    }

    static String request(GatewayClient api, String username) throws StartFailed {
        var link = api.postOnce(
                "/v1/password-links", username.isBlank() ? Map.of() : Map.of("username", username.strip()));
        if (link.isSuccess()) {
            return "Open this link within an hour to set a new password for %s. Keep it private.%n%s"
                    .formatted(link.get("username"), link.get("link"));
        }
        if (link.status() == 422) {
            var invitation = api.postOnce("/v1/invitations", Map.of("role", "operator", "firstOperator", true));
            if (invitation.isSuccess()) {
                return "The city has no operator. Open this link to create one. Keep it private.%n%s"
                        .formatted(invitation.get("link"));
            }
        }
        throw new StartFailed("no link was created: " + OperatorApi.reason(link));
    }
}
