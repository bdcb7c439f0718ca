package io.yike.demo.stack;

import io.yike.cli.ClientCredentials;
import io.yike.cli.engine.Folders;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.GatewayClient;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// The demo's platform and its API client, registered through the gateway like any other.
public final class DemoPlatform {

    /// The name of the demo platform's organisation.
    public static final String NAME = "Demo platform";

    private final URI gateway;
    private final ClientCredentials operator;
    private final DataFolder data;

    public DemoPlatform(URI gateway, ClientCredentials operator, DataFolder data) {
        this.gateway = gateway;
        this.operator = operator;
        this.data = data;
    }

    /// Registers the platform and its client, or returns the credentials of an earlier run.
    public ClientCredentials register() throws IOException, StartFailed {
        var file = Folders.createPrivate(data.of("demo")).resolve("platform.properties");
        if (Files.exists(file)) {
            var stored = read(file);
            if (new GatewayClient(gateway, stored).token().isSuccess()) {
                return stored;
            }
        }
        var api = new GatewayClient(gateway, operator);
        var party = api.post("/v1/organisations", Map.of("kind", "platform", "name", NAME))
                .get("party");
        var client =
                api.post("/v1/clients", Map.of("name", NAME, "roles", List.of("platform"), "parties", List.of(party)));
        var credentials = new ClientCredentials(client.get("clientId"), client.get("clientSecret"));
        write(file, credentials);
        return credentials;
    }

    private static ClientCredentials read(Path file) throws IOException {
        var stored = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            stored.load(in);
        }
        return new ClientCredentials(
                String.valueOf(stored.getProperty("clientId")), String.valueOf(stored.getProperty("clientSecret")));
    }

    private static void write(Path file, ClientCredentials credentials) throws IOException {
        var stored = new Properties();
        stored.setProperty("clientId", credentials.clientId());
        stored.setProperty("clientSecret", credentials.clientSecret());
        try (var text = new StringWriter()) {
            stored.store(text, null);
            Folders.writePrivate(file, text.toString());
        }
    }
}
