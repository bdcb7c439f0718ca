package io.yike.demo;

import io.yike.cli.ClientCredentials;
import io.yike.cli.DatabaseAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The addresses and credentials of the parts of a running stack.
///
/// @param gateways the public base URLs, one per gateway instance
/// @param operator the client of the city operator, with role `operator`
/// @param platform the client of the demo platform, with role `platform`
/// @param databases by service name, e.g. `order-service`
/// @param services base URLs of the instances, by service name, e.g. `order-service`; the gateway included
/// @param demoFolder where the demo city stores its state between runs; only the owner can read it
public record StackAddresses(
        List<URI> gateways,
        ClientCredentials operator,
        ClientCredentials platform,
        Map<String, DatabaseAddress> databases,
        Map<String, List<URI>> services,
        URI paymentProvider,
        Path demoFolder) {

    public StackAddresses {
        gateways = List.copyOf(gateways);
        databases = Map.copyOf(databases);
        services = Map.copyOf(services);
    }

    public URI gateway() {
        return gateways.getFirst();
    }

    /// A copy with other gateway URLs.
    public StackAddresses withGateways(List<URI> otherGateways) {
        return new StackAddresses(otherGateways, operator, platform, databases, services, paymentProvider, demoFolder);
    }

    /// A copy with every database on another PostgreSQL server, such as a promoted standby.
    ///
    /// @param server `host:port`
    public StackAddresses withDatabasesAt(String server) {
        var moved = new HashMap<>(databases);
        moved.replaceAll((_, database) -> new DatabaseAddress(
                database.jdbcUrl().replaceFirst("//[^/]+/", "//" + server + "/"),
                database.user(),
                database.password()));
        return new StackAddresses(gateways, operator, platform, moved, services, paymentProvider, demoFolder);
    }

    /// The OpenStreetMap extract from which the gateway reads the demo's streets.
    public Path streets() {
        return demoFolder.resolve("streets.osm.pbf");
    }

    /// The file with the sample values for the calls on the gateway's docs page.
    public Path docs() {
        return demoFolder.resolve("docs.json");
    }

    public URI tokenUri() {
        return gateway().resolve("/oauth2/token");
    }

    public DatabaseAddress database(String service) {
        var database = databases.get(service);
        if (database == null) {
            throw new IllegalArgumentException(service + " has no database");
        }
        return database;
    }
}
