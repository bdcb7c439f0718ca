package io.yike.drills.fuzz;

import io.yike.cli.ClientCredentials;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import java.io.IOException;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// Creates an API client for each role, for existing parties of the city, and gets their tokens.
public final class RoleTokens {

    private final Connection connection;
    private final ApiClient operator;

    private RoleTokens(Connection connection, ClientCredentials operator) {
        this.connection = connection;
        this.operator = new ApiClient(connection, operator);
    }

    /// Creates the clients and returns their access tokens by role.
    public static Map<String, String> create(StackAddresses stack) throws IOException {
        try (var connection = new Connection(List.of(stack.gateway()), Clock.systemUTC())) {
            return new RoleTokens(connection, stack.operator()).create(stack.platform());
        }
    }

    private Map<String, String> create(ClientCredentials platform) throws IOException {
        var parties = new LinkedHashMap<String, List<String>>();
        parties.put("store", ids("/v1/stores?limit=3", "id", "store"));
        parties.put("courier", ids("/v1/couriers?limit=3", "courierId", "courier"));
        for (var role : List.of("chain", "fleet", "resident", "agent", "crew", "plant", "device")) {
            parties.put(role, List.of(role + ":" + UUID.randomUUID()));
        }
        parties.put("keeper", List.of("facility:" + UUID.randomUUID()));
        var organisations = items("/v1/organisations?limit=200");
        organisations.forEach(organisation -> parties.put(
                organisation.path("kind").asString(),
                List.of(organisation.path("party").asString())));
        var tokens = new LinkedHashMap<String, String>();
        tokens.put("operator", operator.bearer());
        // Uses the demo platform's own client, because it has orders.
        tokens.put("platform", new ApiClient(connection, platform).bearer());
        parties.remove("platform");
        for (var entry : parties.entrySet()) {
            tokens.put(
                    entry.getKey(),
                    createClient(entry.getKey(), entry.getValue()).bearer());
        }
        return tokens;
    }

    private List<String> ids(String path, String field, String kind) {
        var ids = items(path)
                .valueStream()
                .map(item -> kind + ":" + item.path(field).asString())
                .toList();
        return ids.isEmpty() ? List.of(kind + ":" + UUID.randomUUID()) : ids;
    }

    private JsonNode items(String path) {
        return operator.get(path, JsonNode.class).get().path("items");
    }

    private ApiClient createClient(String role, List<String> parties) {
        var request = Map.of("name", "Intruder, " + role, "roles", List.of(role), "parties", parties);
        var made = operator.post("/v1/clients", UUID.randomUUID().toString(), request, JsonNode.class)
                .get();
        return new ApiClient(
                connection,
                new ClientCredentials(
                        made.path("clientId").asString(),
                        made.path("clientSecret").asString()));
    }
}
