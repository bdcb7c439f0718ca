package io.yike.cli.commands;

import io.yike.cli.ClientCredentials;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.GatewayClient;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.net.URI;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Calls the API of a running city with the operator's client, whose secret is in the data folder.
final class OperatorApi {

    private OperatorApi() {}

    static GatewayClient of(DataFolder folder) throws IOException, StartFailed {
        URI gateway = folder.findRunning("gateway|services")
                .orElseThrow(() -> new StartFailed(
                        "no city is running in " + folder.root() + "; start it first with `yike serve`"));
        return new GatewayClient(
                gateway, new ClientCredentials("operator", folder.secrets().get("operator")));
    }

    /// Returns why a request failed.
    static String reason(GatewayClient.Response response) {
        try {
            JsonNode problem = JsonMapper.shared().readTree(response.body());
            return problem.path("detail").asString(problem.path("title").asString("status " + response.status()));
        } catch (JacksonException notJson) {
            return "status " + response.status();
        }
    }
}
