package io.yike.local.stack;

import io.yike.local.ClientCredentials;
import io.yike.local.engine.Folders;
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

    /// Of its organisation.
    public static final String NAME = "Demo platform";

    private final URI gateway;
    private final ClientCredentials operator;
    private final DataFolder data;

    public DemoPlatform(URI gateway, ClientCredentials operator, DataFolder data) {
        this.gateway = gateway;
        this.operator = operator;
        this.data = data;
    }

    /// Makes the platform and its client, or finds them from an earlier run.
    public ClientCredentials admit() throws IOException, StartFailed {
        var file = Folders.createPrivate(data.of("demo")).resolve("platform.properties");
        if (Files.exists(file)) {
            var kept = read(file);
            if (new GatewayClient(gateway, kept).token().isSuccess()) {
                return kept;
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
        var kept = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            kept.load(in);
        }
        return new ClientCredentials(
                String.valueOf(kept.getProperty("clientId")), String.valueOf(kept.getProperty("clientSecret")));
    }

    private static void write(Path file, ClientCredentials credentials) throws IOException {
        var kept = new Properties();
        kept.setProperty("clientId", credentials.clientId());
        kept.setProperty("clientSecret", credentials.clientSecret());
        try (var text = new StringWriter()) {
            kept.store(text, null);
            Folders.writePrivate(file, text.toString());
        }
    }
}
